# Metadata omits forbidden and queued topics. A listed topic can have orphans.
alone
at 1000
link 1 up
lives 1 2 3
says a 0 leader=1 epoch=4 replicas=1,2 isr=1,2
metadata 1 all controller=1
dir /d1
holds a 0 size=10
holds hidden 0 size=10
disks 3
expect dir 3 /d1 orphans 0
reassigning 1
expect dir 3 /d1 orphans 1
expect orphan 3 hidden 0 0
