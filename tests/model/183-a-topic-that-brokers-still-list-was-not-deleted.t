# Topic nodes disappear without markers, and log dirs are not queried.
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
lives 1 2 3
says a 0 leader=1 replicas=1 isr=1
says b 0 leader=1 replicas=1 isr=1
says c 0 leader=1 replicas=1 isr=1
metadata 2 all controller=1
tick 6000
expect deletions 3
lives 1 2 3
says a 0 leader=1 replicas=1 isr=1
says b 0 leader=1 replicas=1 isr=1
says c 0 leader=1 replicas=1 isr=1
metadata 2 all controller=1
tick 15000
expect truths 1
expect truth topics missing in ZooKeeper: /brokers/topics
expect its mends Delete nothing
expect deletions 0
