# Serials 1 to 3 are the brokers'. Under one id, a lower leader epoch is an old answer.
alone
at 1000
link 1 up
lives 1 2 3
says a 0 leader=1 epoch=4 replicas=1,2 isr=1,2 id=240
metadata 1 all controller=1
expect topic a id 8PHy8_T19vf4-fr7_P3-_w
expect topic a serial 4
lives 1 2 3
says a 0 leader=2 epoch=3 replicas=1,2 isr=1,2 id=240
metadata 1 all controller=1
expect topic a serial 4
expect partition a 0 leader 1
lives 1 2 3
says a 0 leader=1 epoch=4 replicas=1,2 isr=1,2 id=1
metadata 1 all controller=1
expect topic a serial 5
expect topic a id AQIDBAUGBwgJCgsMDQ4PEA
