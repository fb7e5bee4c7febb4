# At the old address, or with the replicas of the old id on its disks.
scene three-brokers
children /brokers/ids 1 2
stat mtime=1000100
znode /brokers/topics/pay/partitions/0/state {"controller_epoch":5,"leader":1,"version":1,"leader_epoch":1,"isr":[1]}
tick 1000
children /brokers/ids 1 1001 2
stat ctime=1001000 mtime=1001000 owner=14
znode /brokers/ids/1001 {"version":1,"host":"k3.example","port":9092,"jmx_port":-1,"timestamp":"1001000"}
tick 15000
expect truths 1
expect truth broker with a new id: broker 1001, before: broker 3
expect its what Broker 3 is down, and broker 1001 is up in its place: it has the same address
expect its mends Give the broker its old id back
stat ctime=1002000 mtime=1002000 owner=15
znode /brokers/ids/1001 {"version":1,"host":"k4.example","port":9092,"jmx_port":-1,"timestamp":"1002000"}
expect no truths
dir /d1
holds pay 0 size=5
disks 1001
tick 30000
dir /d1
holds pay 0 size=5
disks 1001
tick 60000
expect truths 1
expect truth broker with a new id: broker 1001, before: broker 3
expect its what it has 1 replica on its disks that is assigned to broker 3
expect its parts orphan replica of an existing topic: pay 0 on broker 1001, /d1
# The replica of a topic that is being deleted counts too.
children /brokers/topics old pay
znode /brokers/topics/old {"version":1,"partitions":{"0":[3]}}
children /admin/delete_topics old
dir /d1
holds old 0 size=5
holds pay 0 size=5
disks 1001
expect truth broker with a new id: broker 1001, before: broker 3
