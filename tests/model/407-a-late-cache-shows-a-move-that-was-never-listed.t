# The move began and ended between two lists, and the broker's cache is 20 s late.
scene a-on-two-of-three-alone
reassigning 1
at 2000
lives 1 2 3
says a 0 leader=1 epoch=5 replicas=1,3,2 isr=1,2
metadata 1 all controller=1
reassigning 1
at 3000
lives 1 2 3
says a 0 leader=1 epoch=5 replicas=1,3,2 isr=1,2
metadata 1 all controller=1
reassigning 1
at 22000
lives 1 2 3
says a 0 leader=1 epoch=5 replicas=1,3,2 isr=1,2
metadata 1 all controller=1
reassigning 1
expect partition a 0 replicas 2
expect total under 0
at 23000
lives 1 2 3
says a 0 leader=1 epoch=7 replicas=1,3 isr=1,3
metadata 1 all controller=1
reassigning 1
expect partition a 0 replicas 2
expect total under 0
