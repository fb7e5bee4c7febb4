# An election writes /controller and /controller_epoch, and then the state nodes. kafops may read them in any order.
scene three-brokers
# The state node comes first, while kafops still has the old /controller.
tick 600000
stat mtime=1600000
znode /brokers/topics/pay/partitions/0/state {"controller_epoch":6,"leader":3,"version":1,"leader_epoch":1,"isr":[3,1]}
expect no truths
absent /controller
expect no truths
stat ctime=1599900 mtime=1599900 owner=12
znode /controller {"version":1,"brokerid":2,"timestamp":"1599900"}
tick 4000
expect no truths
stat mtime=1599900
znode /controller_epoch 6
tick 600000
expect no truths
# The old epoch was read just before the election, and its answer arrives after the state node was written.
stat mtime=1599900
znode /controller_epoch 6
stat mtime=2203000
znode /brokers/topics/pay/partitions/0/state {"controller_epoch":7,"leader":3,"version":1,"leader_epoch":2,"isr":[3,1]}
expect no truths
stat mtime=2202900
znode /controller_epoch 7
tick 600000
expect no truths
# Two elections follow each other, and the state node is one election ahead of the new epoch.
stat mtime=2804000
znode /brokers/topics/pay/partitions/0/state {"controller_epoch":9,"leader":3,"version":1,"leader_epoch":3,"isr":[3,1]}
stat mtime=2803500
znode /controller_epoch 8
expect no truths
stat mtime=2803900
znode /controller_epoch 9
tick 600000
expect no truths
# The election happened while kafops had no session, and the next session reads the state node first.
conn connecting
tick 60000
epoch 2
conn up
stat ctime=3410000 mtime=3410000 owner=13
znode /controller {"version":1,"brokerid":3,"timestamp":"3410000"}
stat mtime=3410100
znode /brokers/topics/pay/partitions/0/state {"controller_epoch":10,"leader":3,"version":1,"leader_epoch":4,"isr":[3,1]}
tick 30000
expect no truths
stat mtime=3410000
znode /controller_epoch 10
loaded
tick 600000
expect no truths
# If no new epoch follows, it was no election.
stat mtime=4094000
znode /brokers/topics/pay/partitions/0/state {"controller_epoch":11,"leader":3,"version":1,"leader_epoch":5,"isr":[3,1]}
expect no truths
tick 5000
expect truth controller epoch too low: /controller_epoch
