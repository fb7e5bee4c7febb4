# The replication factor rose between two polls.
scene a-on-two-of-three-alone
reassigning 1
at 2000
lives 1 2 3
says a 0 leader=1 epoch=6 replicas=1,3,2 isr=1,2,3
metadata 1 all controller=1
at 2100
reassigning 1
expect partition a 0 replicas 2
at 3000
lives 1 2 3
says a 0 leader=1 epoch=6 replicas=1,3,2 isr=1,2,3
metadata 1 all controller=1
expect partition a 0 replicas 3
expect partition a 0 moving no
expect total under 0
