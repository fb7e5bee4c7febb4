# The controller's last answer is older than its pass. Only a new controller can forget a deletion.
scene a-on-three-brokers
at 1010000
children /brokers/ids 1 2
at 1020000
children /admin/delete_topics a
stat czxid=30 ctime=1020000
znode /admin/delete_topics/a
lives 1 2
says a 0 leader=1 replicas=1,2,3 isr=1,2
metadata 1 some controller=1
at 1020050
stat mtime=1020050
znode /brokers/topics/a/partitions/0/state {"controller_epoch":5,"leader":-1,"version":1,"leader_epoch":6,"isr":[2]}
at 1020900
children /admin/delete_topics
stat czxid=21 ctime=600000 mtime=600000
znode /brokers/topics/a {"version":2,"partitions":{"0":[1,2,3]},"adding_replicas":{},"removing_replicas":{}}
expect deletion a marker-removed likely T10a
at 1022000
lives 1 2
says-unknown a
metadata 1 some controller=1
expect deletion a waiting certain T10a broker-down 3 certain forgotten - certain
