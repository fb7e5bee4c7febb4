# The results are those of LogConfig.fromProps in Kafka 2.4.1, 2.8.2 and 3.9.1.
scene three-brokers
children /config/topics pay
znode /config/topics/pay {"version":1,"config":{"compression.type":"none"}}
expect truth config value that Kafka rejects: pay, compression.type
znode /config/topics/pay {"version":1,"config":{"compression.type":"GZIP"}}
expect truth config value that Kafka rejects: pay, compression.type
znode /config/topics/pay {"version":1,"config":{"compression.type":""}}
expect truth config value that Kafka rejects: pay, compression.type
znode /config/topics/pay {"version":1,"config":{"compression.type":" zstd "}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"compression.type":"uncompressed"}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"min.cleanable.dirty.ratio":"50"}}
expect truth config value that Kafka rejects: pay, min.cleanable.dirty.ratio
znode /config/topics/pay {"version":1,"config":{"min.cleanable.dirty.ratio":"0,5"}}
expect truth config value that Kafka rejects: pay, min.cleanable.dirty.ratio
znode /config/topics/pay {"version":1,"config":{"min.cleanable.dirty.ratio":""}}
expect truth config value that Kafka rejects: pay, min.cleanable.dirty.ratio
znode /config/topics/pay {"version":1,"config":{"min.cleanable.dirty.ratio":"Infinity"}}
expect truth config value that Kafka rejects: pay, min.cleanable.dirty.ratio
znode /config/topics/pay {"version":1,"config":{"min.cleanable.dirty.ratio":".5"}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"min.cleanable.dirty.ratio":"1."}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"min.cleanable.dirty.ratio":"5e-1"}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"min.cleanable.dirty.ratio":"0.5f"}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"min.cleanable.dirty.ratio":"NaN"}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"min.cleanable.dirty.ratio":"-0"}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"message.timestamp.type":"createtime"}}
expect truth config value that Kafka rejects: pay, message.timestamp.type
znode /config/topics/pay {"version":1,"config":{"message.timestamp.type":""}}
expect truth config value that Kafka rejects: pay, message.timestamp.type
znode /config/topics/pay {"version":1,"config":{"message.timestamp.type":"LogAppendTime"}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"message.format.version":"2"}}
expect truth config value that Kafka rejects: pay, message.format.version
znode /config/topics/pay {"version":1,"config":{"message.format.version":"2.9"}}
expect truth config value that Kafka rejects: pay, message.format.version
znode /config/topics/pay {"version":1,"config":{"message.format.version":"0.10"}}
expect truth config value that Kafka rejects: pay, message.format.version
znode /config/topics/pay {"version":1,"config":{"message.format.version":"2.3-iv1"}}
expect truth config value that Kafka rejects: pay, message.format.version
znode /config/topics/pay {"version":1,"config":{"message.format.version":""}}
expect truth config value that Kafka rejects: pay, message.format.version
znode /config/topics/pay {"version":1,"config":{"message.format.version":"2.3"}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"message.format.version":"2.3.x"}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"message.format.version":"2.3-IV1"}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"message.format.version":"0.10.2.1"}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"message.format.version":"0.8.0"}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"leader.replication.throttled.replicas":"0"}}
expect truth config value that Kafka rejects: pay, leader.replication.throttled.replicas
znode /config/topics/pay {"version":1,"config":{"leader.replication.throttled.replicas":"0:1,*"}}
expect truth config value that Kafka rejects: pay, leader.replication.throttled.replicas
znode /config/topics/pay {"version":1,"config":{"leader.replication.throttled.replicas":"0 :1"}}
expect truth config value that Kafka rejects: pay, leader.replication.throttled.replicas
znode /config/topics/pay {"version":1,"config":{"leader.replication.throttled.replicas":"[0:1]"}}
expect truth config value that Kafka rejects: pay, leader.replication.throttled.replicas
znode /config/topics/pay {"version":1,"config":{"leader.replication.throttled.replicas":":"}}
expect truth config value that Kafka rejects: pay, leader.replication.throttled.replicas
znode /config/topics/pay {"version":1,"config":{"leader.replication.throttled.replicas":" * "}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"leader.replication.throttled.replicas":""}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"leader.replication.throttled.replicas":"0:1, 1:2"}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"leader.replication.throttled.replicas":"0:1,,1:1"}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"follower.replication.throttled.replicas":"-1:1"}}
expect truth config value that Kafka rejects: pay, follower.replication.throttled.replicas
znode /config/topics/pay {"version":1,"config":{"follower.replication.throttled.replicas":"0:1,"}}
expect no truths
znode /config/topics/pay {"version":1,"config":{"cleanup.policy":"compact,"}}
expect truth config value that Kafka rejects: pay, cleanup.policy
znode /config/topics/pay {"version":1,"config":{"cleanup.policy":"compact"}}
expect no truths
