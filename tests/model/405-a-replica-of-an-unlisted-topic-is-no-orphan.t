# Metadata omits forbidden and queued topics. A listed topic can have orphans.
scene a-on-two-of-three-alone
dir /d1
holds a 0 size=10
holds hidden 0 size=10
disks 3
expect dir 3 /d1 orphans 0
reassigning 1
expect dir 3 /d1 orphans 1
expect orphan 3 hidden 0 0
