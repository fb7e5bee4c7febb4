# ZooKeeper lost them: one finding that deletes nothing, and not a word of removing directories.
scene three-brokers
dir /d1
holds pay 0 size=1
holds a 0 size=1048576
holds b 0 size=1
holds c 0 size=1
disks 1
dir /d1
holds pay 1 size=1
holds a 0 size=1048576
holds c 0 size=1
disks 2
tick 10000
expect no truths
tick 5000
expect truth topics missing in ZooKeeper: /brokers/topics
expect its poison yes
expect its what 3 topics are on the disks of 2 brokers (2.0 MiB), but not in ZooKeeper: a, b, c
expect its mends Delete nothing
expect its mends If the ids differ
expect truths 1
tick 30000
dir /d1
holds pay 0 size=1
holds a 0 size=1048576
holds b 0 size=1
holds c 0 size=1
disks 1
tick 60000
expect truths 1
expect truth topics missing in ZooKeeper: /brokers/topics
expect its joins 4
expect its parts orphan replica: a 0 on broker 1, /d1
