# Old tools write the node without the id, and the next controller makes up a new one.
scene three-brokers
stat czxid=5 ctime=900000 mtime=900000
znode /brokers/topics/pay {"version":3,"topic_id":"ZkS7jq0yT3GJm1bVt5cW2A","partitions":{"0":[3,1],"1":[2,1]}}
expect no truths
stat czxid=5 ctime=900000 mtime=1000000
znode /brokers/topics/pay {"version":2,"partitions":{"0":[3,1],"1":[2,1]}}
expect truth topic id missing: pay
expect its poison yes
expect its what ZkS7jq0yT3GJm1bVt5cW2A
stat czxid=5 ctime=900000 mtime=1000000
znode /brokers/topics/pay {"version":3,"topic_id":"Rk1hZ2ljVG9waWNJZFh4eA","partitions":{"0":[3,1],"1":[2,1]}}
expect truths 1
expect truth topic id changed: pay
expect its poison yes
expect its what ZkS7jq0yT3GJm1bVt5cW2A
stat czxid=5 ctime=900000 mtime=1000000
znode /brokers/topics/pay {"version":3,"topic_id":"ZkS7jq0yT3GJm1bVt5cW2A","partitions":{"0":[3,1],"1":[2,1]}}
expect no truths
# A recreated topic has its own id.
stat czxid=9 ctime=1000000 mtime=1000000
znode /brokers/topics/pay {"version":3,"topic_id":"Rk1hZ2ljVG9waWNJZFh4eA","partitions":{"0":[3,1],"1":[2,1]}}
expect no truths
