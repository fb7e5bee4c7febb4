# The next kafops sees neither the topic nor its dead broker.
scene a-requested-alone
at 2100
outcome a done
restart
at 60000
link 1 up
lives 1
metadata 1 all controller=1
reassigning 1
dir /d
disks 1
expect deletion a waiting likely B3 broker-down 2 likely
expect deletion a act Start broker 2.
queue a queued
expect deletion a waiting certain B3 broker-down 2 likely
at 69000
lives 1
metadata 1 all controller=1
at 70000
lives 1 2
metadata 1 all controller=1
expect deletion a running likely B2
expect deletion a attempts 2
at 71000
dir /d
disks 2
expect deletion a finishing certain B2
queue a gone
expect deletion a done certain B5
expect deletion a attempt 0 requested = 1 deleted, 1 left: broker 2 down
