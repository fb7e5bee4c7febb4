# Neither the size nor the setting is a problem by itself.
at 1000000
conn up
children /brokers/ids 1 2 3
stat ctime=500000 mtime=500000 owner=7
znode /controller {"version":1,"brokerid":1,"timestamp":"500000"}
znode /controller_epoch 5
absent /admin/reassign_partitions
absent /migration
children /admin/delete_topics
children /brokers/topics pay
stat czxid=5 ctime=900000 mtime=900000
znode /brokers/topics/pay {"version":2,"partitions":{"0":[1,2],"1":[2,3]},"adding_replicas":{},"removing_replicas":{}}
stat mtime=910000
znode /brokers/topics/pay/partitions/0/state {"controller_epoch":5,"leader":1,"version":1,"leader_epoch":0,"isr":[1,2]}
stat mtime=910000
znode /brokers/topics/pay/partitions/1/state {"controller_epoch":5,"leader":2,"version":1,"leader_epoch":0,"isr":[2,3]}
loaded
dir /d1
holds pay 0 size=1000000
disks 1
dir /d1
holds pay 0 size=60000000
disks 2
tick 5000
expect no truths
settings 2 log.cleaner.enable=false
tick 5000
expect truth replica not compacted: pay 0 on broker 2
expect its what log.cleaner.enable=false
dir /d1
holds pay 0 size=50000000
disks 1
tick 5000
expect no truths
