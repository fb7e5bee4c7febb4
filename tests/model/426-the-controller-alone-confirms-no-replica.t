# Broker 2 refuses DescribeLogDirs, so only the controller shows the end.
scene a-requested-alone
at 2100
outcome a done
lives 1 2
metadata 1 all controller=1
dir /d
disks 1
refuses-disks 2
expect deletion a why log dirs unreadable
queue a gone
expect deletion a done certain B5
expect deletion a orphans -1
