# An answer that was on its way during the request still lists the old topic.
scene a-requested-alone
at 2100
outcome a done
lives 1 2
says a 0 leader=1 epoch=4 replicas=1,2 isr=1,2
metadata 1 all controller=1
expect deletion a running likely B2
at 3000
lives 1 2
says a 0 leader=1 epoch=0 replicas=1,2 isr=1,2
metadata 1 all controller=1
expect deletion a recreated likely B6
