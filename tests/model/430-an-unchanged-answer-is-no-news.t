alone
at 1000
link 1 up
lives 1 2 3
says a 0 leader=1 epoch=4 replicas=1,2 isr=1,2
metadata 1 all controller=1
reassigning 1
clear
at 2000
lives 1 2 3
says a 0 leader=1 epoch=4 replicas=1,2 isr=1,2
metadata 1 all controller=1
reassigning 1
expect news no
lives 1 2 3
says a 0 leader=1 epoch=4 replicas=1,2 isr=1,2
metadata 1 all controller=2
expect news yes
clear
lives 1 2
says a 0 leader=1 epoch=4 replicas=1,2 isr=1,2
metadata 1 all controller=2
expect news yes
clear
lives 1 2
says a 0 leader=1 epoch=4 replicas=1,2 isr=1
metadata 1 all controller=2
expect news yes
expect changed a
