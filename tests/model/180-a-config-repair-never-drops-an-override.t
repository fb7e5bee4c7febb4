# Without the override the brokers' default applies, which can delete records.
scene three-brokers
children /config/topics pay
znode /config/topics/pay {"version":1,"config":{"retention.ms":-1,"preallocate":true,"min.cleanable.dirty.ratio":0.1}}
expect truth config that Kafka can't read: pay, min.cleanable.dirty.ratio
expect its command set /config/topics/pay '{"version":1,"config":{"min.cleanable.dirty.ratio":"0.1","preallocate":"true","retention.ms":"-1"}}'
znode /config/topics/pay {"version":1,"config":{"cleanup.policy":"Compact"}}
expect truth config value that Kafka rejects: pay, cleanup.policy
expect its command set /config/topics/pay '{"version":1,"config":{"cleanup.policy":"compact"}}'
znode /config/topics/pay {"version":1,"config":{"cleanup.policy":["Compact","delete"],"message.timestamp.type":"createtime"}}
expect truth config that Kafka can't read: pay, cleanup.policy
expect its command set /config/topics/pay '{"version":1,"config":{"cleanup.policy":"compact,delete","message.timestamp.type":"CreateTime"}}'
# One value is not evident, or is secret: the command only reads.
znode /config/topics/pay {"version":1,"config":{"flush.ms":5,"retention.ms":"30d"}}
expect truth config that Kafka can't read: pay, flush.ms
expect its what Correct or remove the override retention.ms.
expect its command zookeeper-shell HOST:PORT get /config/topics/pay
znode /config/topics/pay {"version":1,"config":{"cleanup.policy":[]}}
expect truth config that Kafka can't read: pay, cleanup.policy
expect its command zookeeper-shell HOST:PORT get /config/topics/pay
znode /config/topics/pay {"version":1,"config":{"cleanup.policy":"Compact","ssl.key.password":"x"}}
expect truth config value that Kafka rejects: pay, cleanup.policy
expect its command zookeeper-shell HOST:PORT get /config/topics/pay
