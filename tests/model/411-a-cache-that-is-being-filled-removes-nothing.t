# After a cold start, a broker's cache is empty. The new controller first sends the brokers,
# and then the partitions in several requests.
alone
at 1000
link 1 up
lives 1
says a 0 leader=1 epoch=4 replicas=1 isr=1
says a 1 leader=1 epoch=4 replicas=1 isr=1
says b 0 leader=1 epoch=4 replicas=1 isr=1
metadata 1 all controller=1
reassigning 1
link 1 failed refused
at 60000
link 1 up
metadata 1 all
expect stale
expect broker 1 up
expect topic b partitions 1
at 90000
lives 1
metadata 1 all controller=1
expect stale
expect topic b partitions 1
at 91000
lives 1
says a 0 leader=1 epoch=5 replicas=1 isr=1
says b 0 leader=1 epoch=5 replicas=1 isr=1
metadata 1 all controller=1
expect stale
expect topic a partitions 2
at 92000
lives 1
says a 0 leader=1 epoch=5 replicas=1 isr=1
says a 1 leader=1 epoch=5 replicas=1 isr=1
says b 0 leader=1 epoch=5 replicas=1 isr=1
metadata 1 all controller=1
expect live
# A poll can miss the empty cache. A topic that stays unlisted for 10 s was deleted.
link 1 failed refused
at 200000
link 1 up
lives 1
says b 0 leader=1 epoch=6 replicas=1 isr=1
metadata 1 all controller=1
expect stale
expect topic a partitions 2
at 210000
lives 1
says b 0 leader=1 epoch=6 replicas=1 isr=1
metadata 1 all controller=1
expect live
expect no topic a
