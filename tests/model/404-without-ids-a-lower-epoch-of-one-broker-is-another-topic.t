# Another broker may only be behind. Fewer partitions are a sign too.
scene a-on-two-of-three-alone
lives 1 2 3
says a 0 leader=2 epoch=0 replicas=1,2 isr=1,2
metadata 2 all controller=1
expect topic a serial 4
expect partition a 0 leader 1
lives 1 2 3
says a 0 leader=2 epoch=0 replicas=1,2 isr=1,2
says a 1 leader=2 epoch=0 replicas=1,2 isr=1,2
metadata 2 all controller=1
expect topic a serial 5
expect partition a 0 leader 2
lives 1 2 3
says a 0 leader=2 epoch=0 replicas=1,2 isr=1,2
metadata 2 all controller=1
expect topic a serial 6
