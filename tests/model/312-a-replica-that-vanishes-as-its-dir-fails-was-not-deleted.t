# A broker unlists a replica, then fails to rename it, and only then reports the dir as offline (seen on 3.9.1).
scene a-on-three-brokers
at 1020000
children /admin/delete_topics a
stat czxid=30 ctime=1020000
znode /admin/delete_topics/a
stat mtime=1020050
znode /brokers/topics/a/partitions/0/state {"controller_epoch":5,"leader":-1,"version":1,"leader_epoch":6,"isr":[2]}
at 1020400
dir /d1
dir /d2
disks 3
expect deletion a replica 0 3 phase done likely state Successful likely rule R2
# The next answer is late.
at 1025400
expect deletion a replica 0 3 phase done likely state Successful likely rule R2
dir /d1 error=56
dir /d2
disks 3
expect seen a 0 3 gone 0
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
expect deletion a waiting certain T5 log-dir-offline 3 certain
expect deletion a why broker 3: d1 offline
