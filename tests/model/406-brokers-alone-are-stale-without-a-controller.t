alone
at 1000
link 1 up
expect stale
lives 1 2 3
says a 0 leader=1 epoch=4 replicas=1,2 isr=1,2
metadata 1 all controller=1
reassigning 1
expect live
link 2 up
link 1 failed refused
expect stale
link 1 up
expect live
lives 1 2 3
says a 0 leader=1 epoch=4 replicas=1,2 isr=1,2
metadata 1 all
expect stale
