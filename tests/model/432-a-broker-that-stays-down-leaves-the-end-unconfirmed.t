# Only a change by hand ends a deletion while a broker is down.
scene a-requested-alone
at 2100
outcome a done
lives 1
metadata 1 all controller=1
dir /d
disks 1
at 30000
queue a gone
at 40000
lives 1
metadata 1 all controller=1
expect deletion a done certain B5
expect deletion a orphans -1
