# Moves left larger copies of three topics. Metadata has no times that would show these moves.
# The login may not describe the topic "hidden".
alone
at 1000
link 1 up
lives 1 2
says a 0 leader=1 epoch=4 replicas=1 isr=1
says b 0 leader=1 epoch=4 replicas=1 isr=1
says c 0 leader=1 epoch=4 replicas=1 isr=1
metadata 1 all controller=1
reassigning 1
dir /d
holds a 0 size=5
holds b 0 size=5
holds c 0 size=5
disks 1
dir /d
holds a 0 size=10
holds b 0 size=10
holds c 0 size=10
holds hidden 0 size=10
disks 2
dir /d
holds a 0 size=10
holds b 0 size=10
holds c 0 size=10
holds hidden 0 size=10
disks 2
tick 60000
expect truths 1
expect orphan 2 hidden 0 0
