# A broker lists nothing of an offline log dir.
scene a-requested-alone
at 2100
outcome a done
lives 1 2
metadata 1 all controller=1
dir /d
disks 1
dir /d error=56
dir /e
disks 2
expect deletion a waiting likely B3 log-dir-offline 2 likely
