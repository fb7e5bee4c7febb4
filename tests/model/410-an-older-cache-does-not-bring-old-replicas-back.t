# Broker 2 answers for the first time, and its cache lacks the move.
alone
at 1000
link 1 up
lives 1 2 3
says a 0 leader=1 epoch=7 replicas=1,3 isr=1,3 id=1
metadata 1 all controller=1
reassigning 1
at 2000
lives 1 2 3
says a 0 leader=1 epoch=4 replicas=1,2 isr=1,2 id=1
metadata 2 all controller=1
reassigning 1
expect total under 0
