# Without a topic id, a lower end offset or another first record means a new topic.
alone
lives 1
says t 0 leader=1 epoch=0 replicas=1 isr=1
metadata 1 all controller=1
expect topic t serial 2
end-offset 1 t 0 offset=50
first-record 1 t 0 offset=0 time=1000
# Producers and retention change both.
end-offset 1 t 0 offset=70
first-record 1 t 0 offset=20 time=2000
lives 1
says t 0 leader=1 epoch=0 replicas=1 isr=1
metadata 1 all controller=1
expect topic t serial 2
first-record 1 t 0 offset=20 time=9000
lives 1
says t 0 leader=1 epoch=0 replicas=1 isr=1
metadata 1 all controller=1
expect topic t serial 3
end-offset 1 t 0 offset=70
end-offset 1 t 0 offset=5
lives 1
says t 0 leader=1 epoch=0 replicas=1 isr=1
metadata 1 all controller=1
expect topic t serial 4
# After an election, the log may only have been truncated.
end-offset 1 t 0 offset=70
lives 1
says t 0 leader=1 epoch=1 replicas=1 isr=1
metadata 1 all controller=1
end-offset 1 t 0 offset=5
lives 1
says t 0 leader=1 epoch=1 replicas=1 isr=1
metadata 1 all controller=1
expect topic t serial 4
