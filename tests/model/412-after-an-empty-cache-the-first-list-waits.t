# Without an earlier list of topics, only time shows that the cache is filled.
alone
at 1000
link 1 up
metadata 1 all
at 2000
lives 1
says a 0 leader=1 epoch=4 replicas=1 isr=1
metadata 1 all controller=1
reassigning 1
expect stale
at 12000
lives 1
says a 0 leader=1 epoch=4 replicas=1 isr=1
metadata 1 all controller=1
expect live
expect topic a partitions 1
