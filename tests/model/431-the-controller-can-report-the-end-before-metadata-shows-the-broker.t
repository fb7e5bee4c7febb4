# Broker 2 has returned and deleted its replica, but the last Metadata is older.
scene a-requested-alone
at 2100
outcome a done
lives 1
metadata 1 all controller=1
dir /d
disks 1
at 30000
queue a gone
at 31000
lives 1 2
metadata 1 all controller=1
at 31100
dir /d
disks 2
expect deletion a done certain B5
expect deletion a orphans 0
