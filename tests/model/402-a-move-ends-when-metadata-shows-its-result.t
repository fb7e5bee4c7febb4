# The list still has the move. Older replicas in Metadata don't end it, but the result does.
scene a-on-two-of-three-alone
reassigns a 0 replicas=1,3,2 adding=3 removing=2
reassigning 1
at 2000
lives 1 2 3
says a 0 leader=1 epoch=4 replicas=1,2 isr=1,2
metadata 1 all controller=1
expect partition a 0 moving yes
at 3000
lives 1 2 3
says a 0 leader=1 epoch=7 replicas=1,3 isr=1,3
metadata 1 all controller=1
expect partition a 0 moving no
