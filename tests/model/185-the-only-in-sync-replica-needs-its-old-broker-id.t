# Broker 3 returns as broker 7 and gets a topic. A partition without a leader can't be moved.
scene three-brokers
children /brokers/topics a new pay
stat czxid=97 ctime=950000 mtime=950000
znode /brokers/topics/a {"version":1,"partitions":{"0":[3]}}
znode /brokers/topics/a/partitions/0/state {"controller_epoch":5,"leader":3,"version":1,"leader_epoch":0,"isr":[3]}
dir /d1
holds a 0 size=900
disks 3
children /brokers/ids 1 2 7
znode /brokers/ids/7 {"version":1,"host":"k3.example","port":9092,"jmx_port":-1,"timestamp":"1001000"}
znode /brokers/topics/a/partitions/0/state {"controller_epoch":5,"leader":-1,"version":1,"leader_epoch":0,"isr":[3]}
znode /brokers/topics/pay/partitions/0/state {"controller_epoch":5,"leader":1,"version":1,"leader_epoch":0,"isr":[1]}
stat czxid=110 ctime=950000 mtime=950000
znode /brokers/topics/new {"version":1,"partitions":{"0":[7]}}
znode /brokers/topics/new/partitions/0/state {"controller_epoch":5,"leader":7,"version":1,"leader_epoch":0,"isr":[7]}
# With empty disks it keeps the new id.
dir /d1
holds new 0 size=0
disks 7
tick 15000
expect truth broker with a new id: broker 7, before: broker 3
expect its command "partitions":[{"topic":"pay","partition":0,"replicas":[7,1]}]}
# With the old disks it gives its new replicas away first.
dir /d1
holds a 0 size=900
holds new 0 size=900
disks 7
tick 30000
dir /d1
holds a 0 size=900
holds new 0 size=900
disks 7
tick 30000
expect truth broker with a new id: broker 7, before: broker 3
expect its mends old id back
expect its command "partitions":[{"topic":"new","partition":0,"replicas":[2]}]}
expect topic a size 900 part
# Afterwards the directories are no orphans of broker 7.
stat czxid=110 ctime=950000 mtime=990000
znode /brokers/topics/new {"version":1,"partitions":{"0":[2]}}
znode /brokers/topics/new/partitions/0/state {"controller_epoch":5,"leader":2,"version":1,"leader_epoch":0,"isr":[2]}
children /brokers/ids 1 2 3
znode /brokers/ids/3 {"version":1,"host":"k3.example","port":9092,"jmx_port":-1,"timestamp":"1001000"}
znode /brokers/topics/a/partitions/0/state {"controller_epoch":5,"leader":3,"version":1,"leader_epoch":0,"isr":[3]}
dir /d1
holds a 0 size=900
disks 3
tick 60000
expect no truths
expect topic a size 900 whole
