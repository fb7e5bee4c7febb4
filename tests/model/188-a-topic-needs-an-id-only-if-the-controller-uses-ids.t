scene three-brokers
settings 1 inter.broker.protocol.version=2.7-IV2
tick 20000
expect no truths
settings 1 inter.broker.protocol.version=2.8-IV1
tick 20000
expect truth topic id missing: pay
# Another topic had an id under the last controller, so the next one replaces a lost id.
children /brokers/topics pay other
stat czxid=6 ctime=900000 mtime=900000
znode /brokers/topics/other {"version":3,"topic_id":"ZkS7jq0yT3GJm1bVt5cW2A","partitions":{}}
stat ctime=1040000 mtime=1040000 owner=12
znode /controller {"version":1,"brokerid":2,"timestamp":"1040000"}
stat czxid=5 ctime=900000 mtime=1040000
znode /brokers/topics/pay {"version":3,"topic_id":"Rk1hZ2ljVG9waWNJZFh4eA","partitions":{"0":[3,1],"1":[2,1]}}
expect truth topic id changed: pay
