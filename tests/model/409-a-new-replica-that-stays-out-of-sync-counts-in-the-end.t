# The replication factor rose between two polls, and the new replica fell out of sync.
scene a-on-two-of-three-alone
reassigning 1
at 2000
lives 1 2 3
says a 0 leader=1 epoch=5 replicas=1,3,2 isr=1,2
metadata 1 all controller=1
reassigning 1
at 63000
lives 1 2 3
says a 0 leader=1 epoch=5 replicas=1,3,2 isr=1,2
metadata 1 all controller=1
reassigning 1
at 64000
lives 1 2 3
says a 0 leader=1 epoch=5 replicas=1,3,2 isr=1,2
metadata 1 all controller=1
reassigning 1
expect partition a 0 replicas 3
expect total under 1
