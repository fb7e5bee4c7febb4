# kafops starts after the controller has written a new id, and broker 3 has restarted.
scene three-brokers
stat ctime=950000 mtime=950000 owner=12
znode /controller {"version":1,"brokerid":2,"timestamp":"950000"}
stat czxid=5 ctime=900000 mtime=950200
znode /brokers/topics/pay {"version":3,"topic_id":"Rk1hZ2ljVG9waWNJZFh4eA","partitions":{"0":[3,1],"1":[2,1]}}
stat mtime=960000
znode /brokers/topics/pay/partitions/0/state {"controller_epoch":5,"leader":1,"version":1,"leader_epoch":1,"isr":[1]}
tick 30000
expect no truths
stat ctime=970000 mtime=970000 owner=14
znode /brokers/ids/3 {"version":1,"host":"k3.example","port":9092,"jmx_port":-1,"timestamp":"970000"}
tick 30000
expect truth topic id changed: pay
expect its poison no
expect its what may have a new id
# The repair is no new problem.
stat czxid=5 ctime=900000 mtime=1060000
znode /brokers/topics/pay {"version":3,"topic_id":"ZkS7jq0yT3GJm1bVt5cW2A","partitions":{"0":[3,1],"1":[2,1]}}
expect no truths
