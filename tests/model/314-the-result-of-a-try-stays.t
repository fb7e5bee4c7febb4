# The broker whose failed log dir has stopped a try is shut down. That doesn't change the try's result.
scene a-on-three-brokers
at 1010000
dir /d1 error=56
dir /d2
disks 3
at 1020000
children /admin/delete_topics a
stat czxid=30 ctime=1020000
znode /admin/delete_topics/a
stat mtime=1020050
znode /brokers/topics/a/partitions/0/state {"controller_epoch":5,"leader":-1,"version":1,"leader_epoch":6,"isr":[2]}
at 1033000
dir /d1
dir /d2
disks 1
dir /d1
dir /d2
disks 2
dir /d1 error=56
dir /d2
disks 3
at 1040000
dir /d1 error=56
dir /d2
disks 3
expect deletion a attempt 0 requested = 2 deleted, 1 ineligible: broker 3: d1 offline
at 1050000
children /brokers/ids 1 2
expect deletion a why broker 3 down
expect deletion a attempt 0 requested = 2 deleted, 1 ineligible: broker 3: d1 offline
