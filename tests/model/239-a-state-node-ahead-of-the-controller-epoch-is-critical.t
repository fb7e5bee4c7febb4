# The controller elects no leader for a state node with a higher epoch than its own.
scene three-brokers
expect no truths
# In an election, a state node can arrive before the epoch.
tick 10000
stat mtime=1010000
znode /brokers/topics/pay/partitions/0/state {"controller_epoch":6,"leader":1,"version":1,"leader_epoch":1,"isr":[3,1]}
tick 2000
expect no truths
stat mtime=1009990
znode /controller_epoch 6
tick 60000
expect no truths
# A state node that was written after the epoch counts at once, if the epoch is read later.
stat mtime=1065000
znode /brokers/topics/pay/partitions/1/state {"controller_epoch":7,"leader":2,"version":1,"leader_epoch":0,"isr":[2,1]}
stat mtime=1009990
znode /controller_epoch 6
expect truth controller epoch too low: /controller_epoch
stat mtime=1066000
znode /brokers/topics/pay/partitions/1/state {"controller_epoch":5,"leader":2,"version":1,"leader_epoch":0,"isr":[2,1]}
expect no truths
# The epoch was deleted, and an election has created it again.
stat mtime=1070000
znode /controller_epoch 1
expect truth controller epoch too low: /controller_epoch
expect its poison yes
expect its what /controller_epoch is 1, but the state node of pay 0 has the controller epoch 6. 2 partitions
expect its command set /controller_epoch 1006
# A rollback leaves /migration.
znode /migration {"version":0,"kraft_controller_id":3000,"kraft_controller_epoch":5,"kraft_metadata_offset":12,"kraft_metadata_epoch":5}
expect truth controller epoch too low: /controller_epoch
absent /migration
# The repair is no storm of elections.
znode /controller_epoch 1006
expect no truths
znode /controller_epoch 1007
expect no truths
absent /controller_epoch
tick 5000
expect truth controller epoch too low: /controller_epoch
expect its command create /controller_epoch 1006
# An epoch that is no number has its own problem.
znode /controller_epoch abc
expect truth controller epoch that Kafka can't read: /controller_epoch
expect truths 1
# No epoch is left above a damaged state node.
znode /controller_epoch 7
znode /brokers/topics/pay/partitions/1/state {"controller_epoch":2147483647,"leader":2,"version":1,"leader_epoch":0,"isr":[2,1]}
tick 5000
expect truth controller epoch too low: /controller_epoch
expect its command get /brokers/topics/pay/partitions/1/state
# A state node that can't be read has no epoch.
znode /brokers/topics/pay/partitions/1/state {"controller_epoch":
tick 5000
expect no truths
# A KRaft controller doesn't compare the epochs.
znode /controller {"version":2,"brokerid":3000,"timestamp":"1000000","kraftControllerEpoch":5}
znode /controller_epoch 1
tick 5000
expect no truths
