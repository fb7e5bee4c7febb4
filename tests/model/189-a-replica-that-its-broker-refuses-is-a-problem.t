# A broker lists the log with offset lag -1 as long as it doesn't use it.
scene three-brokers
dir /d1
holds pay 0 size=7 lag=-1
disks 3
tick 30000
expect no truths
dir /d1
holds pay 0 size=7 lag=-1
disks 3
expect truth replica refused by its broker: pay 0 on broker 3
expect its poison yes
dir /d1
holds pay 0 size=7
disks 3
expect no truths
