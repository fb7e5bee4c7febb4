alone
at 1000
link 1 up
lives 1 2
says a 0 leader=-1 epoch=4 replicas=1 isr=1
says b 0 leader=1 epoch=4 replicas=1,2 isr=1 offline=2
metadata 1 all controller=1
reassigning 1
dir /d error=56
dir /e
disks 2
tick 60000
expect truths 2
expect truth stuck leader elections: controller
expect its moves no
expect truth log dir offline: broker 2, /d
expect its what Of the broker's 1 replicas, 1 are
