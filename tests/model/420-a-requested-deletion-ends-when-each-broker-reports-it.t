# Metadata alone proves nothing: a topic leaves it when its deletion begins.
scene a-requested-alone
expect deletion a queued guess B1
at 2100
outcome a done
lives 1 2
metadata 1 all controller=1
expect deletion a running likely B2
at 3000
dir /d
disks 1
expect deletion a running likely B2
expect deletion a replica 0 1 phase done certain
expect deletion a replica 0 2 phase running likely
at 4000
dir /d
disks 2
expect deletion a done likely B5
expect deletion a orphans 0
