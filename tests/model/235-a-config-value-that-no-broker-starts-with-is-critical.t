# Kafka checks the configs of all topics when a broker starts, and the broker exits if one is invalid.
scene three-brokers
children /config/topics pay
stat mtime=1000000
znode /config/topics/pay {"version":1,"config":{"retention.ms":"abc","min.insync.replicas":"1"}}
expect truth config value that Kafka rejects: pay, retention.ms
expect its poison yes
expect its what retention.ms must be a number, -1 or larger
expect its command zookeeper-shell HOST:PORT get /config/topics/pay
znode /config/topics/pay {"version":1,"config":{"min.insync.replicas":"3000000000"}}
expect its what min.insync.replicas must be a number from 1 to 2147483647
znode /config/topics/pay {"version":1,"config":{"unclean.leader.election.enable":"maybe"}}
expect truth config value that Kafka rejects: pay, unclean.leader.election.enable
expect its what must be true or false
znode /config/topics/pay {"version":1,"config":{"cleanup.policy":"compact,remove"}}
expect truth config value that Kafka rejects: pay, cleanup.policy
expect its what must be compact, delete or both
# What Kafka takes.
znode /config/topics/pay {"version":1,"config":{"retention.ms":" +5 ","retention.bytes":"-2","cleanup.policy":" compact , delete ","preallocate":"TRUE","min.insync.replicas":"1","nonsense":"x","segment.ms":"3000000000"}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"cleanup.policy":""}}
expect no truths
