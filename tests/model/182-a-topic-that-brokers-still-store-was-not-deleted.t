# Topic nodes disappear without markers.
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
children /brokers/topics pay
# One answer can be older than a fast deletion.
dir /d1
holds a 0 size=9
holds b 0 size=9
holds c 0 size=9
disks 1
tick 30000
expect no truths
expect deletions 3
dir /d1
holds a 0 size=9
holds b 0 size=9
holds c 0 size=9
disks 1
tick 60000
expect truths 1
expect truth topics missing in ZooKeeper: /brokers/topics
expect its mends Delete nothing
expect deletions 0
