# Its partitions are in sync.
scene three-brokers
children /config/topics pay
znode /config/topics/pay {"version":1,"config":{"retention.ms":1}}
expect topic pay unreadable
znode /config/topics/pay {"version":1,"config":{"retention.ms":"1"}}
expect topic pay ok
