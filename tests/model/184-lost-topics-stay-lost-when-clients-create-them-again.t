# kafops starts after the loss. The new topics are on broker 1, the old records on broker 2.
scene three-brokers
children /brokers/topics a b c pay
stat czxid=97 ctime=950000 mtime=950000
znode /brokers/topics/a {"version":1,"partitions":{"0":[1]}}
znode /brokers/topics/a/partitions/0/state {"controller_epoch":5,"leader":1,"version":1,"leader_epoch":0,"isr":[1]}
stat czxid=98 ctime=950000 mtime=950000
znode /brokers/topics/b {"version":1,"partitions":{"0":[1]}}
znode /brokers/topics/b/partitions/0/state {"controller_epoch":5,"leader":1,"version":1,"leader_epoch":0,"isr":[1]}
stat czxid=99 ctime=950000 mtime=950000
znode /brokers/topics/c {"version":1,"partitions":{"0":[1]}}
znode /brokers/topics/c/partitions/0/state {"controller_epoch":5,"leader":1,"version":1,"leader_epoch":0,"isr":[1]}
dir /d1
holds a 0 size=0
holds b 0 size=0
holds c 0 size=0
disks 1
dir /d1
holds a 0 size=900
holds b 0 size=900
holds c 0 size=900
disks 2
tick 30000
dir /d1
holds a 0 size=900
holds b 0 size=900
holds c 0 size=900
disks 2
tick 30000
expect truths 1
expect truth topics missing in ZooKeeper: /brokers/topics
expect its mends Delete nothing
expect its what 3 of them
# The new replicas grow, but no move has left the old ones.
dir /d1
holds a 0 size=1000
holds b 0 size=1000
holds c 0 size=1000
disks 1
expect truths 1
expect truth orphan replica of an existing topic: a 0, b 0 and 1 more on broker 2
expect its mends Delete nothing
# After a move, only an orphan that is larger than the assigned replicas must stay.
stat czxid=97 ctime=950000 mtime=990000
znode /brokers/topics/a {"version":1,"partitions":{"0":[1]}}
znode /brokers/topics/a/partitions/0/state {"controller_epoch":5,"leader":1,"version":1,"leader_epoch":0,"isr":[1]}
stat czxid=98 ctime=950000 mtime=990000
znode /brokers/topics/b {"version":1,"partitions":{"0":[1]}}
znode /brokers/topics/b/partitions/0/state {"controller_epoch":5,"leader":1,"version":1,"leader_epoch":0,"isr":[1]}
stat czxid=99 ctime=950000 mtime=990000
znode /brokers/topics/c {"version":1,"partitions":{"0":[1]}}
znode /brokers/topics/c/partitions/0/state {"controller_epoch":5,"leader":1,"version":1,"leader_epoch":0,"isr":[1]}
expect truths 1
expect truth orphan replica of an existing topic: a 0, b 0 and 1 more on broker 2
expect its command mv /d1/a-0
dir /d1
holds a 0 size=5
holds b 0 size=5
holds c 0 size=5
disks 1
expect truths 1
expect truth orphan replica of an existing topic: a 0, b 0 and 1 more on broker 2
expect its next only copy
