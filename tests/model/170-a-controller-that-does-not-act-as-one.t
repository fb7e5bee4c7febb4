# /controller names broker 2, which itself names broker 1; and a partition stays without a leader though broker 1 is in sync and up.
scene three-brokers
stat ctime=1000000 mtime=1000000 owner=99
znode /controller {"version":1,"brokerid":2,"timestamp":"1000000"}
lives 1 2 3
says pay 0 leader=3 replicas=3,1 isr=3,1
says pay 1 leader=2 replicas=2,1 isr=2,1
metadata 2 all controller=1
tick 5000
children /brokers/ids 1 2
children /admin/delete_topics ghost
lives 1 2 3
says pay 0 leader=3 replicas=3,1 isr=3,1
says pay 1 leader=2 replicas=2,1 isr=2,1
metadata 2 all controller=1
tick 5000
lives 1 2 3
says pay 0 leader=3 replicas=3,1 isr=3,1
says pay 1 leader=2 replicas=2,1 isr=2,1
metadata 2 all controller=1
tick 15000
expect truth no working controller: /controller
expect its poison yes
expect its moves yes
expect its what names broker 2, but this broker itself names broker 1
expect its what 1 partition has no leader although an in-sync replica is up: pay 0
expect its mends Move the controller: {move-controller|use the console}.
expect its mends Don't restart
expect truths 1
# What waits for a controller is a part of it, and has no advice of its own.
tick 60000
expect truths 1
expect truth no working controller: /controller
expect its parts deletion marker without a topic: ghost
# Another broker works as controller.
stat ctime=1090000 mtime=1090000 owner=11
znode /controller {"version":1,"brokerid":1,"timestamp":"1090000"}
znode /controller_epoch 6
stat mtime=1090100
znode /brokers/topics/pay/partitions/0/state {"controller_epoch":6,"leader":1,"version":1,"leader_epoch":1,"isr":[1]}
children /admin/delete_topics
lives 1 2
says pay 0 leader=1 replicas=3,1 isr=1
says pay 1 leader=2 replicas=2,1 isr=2,1
metadata 2 all controller=1
expect no truths
