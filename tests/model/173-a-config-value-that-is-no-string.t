# It stops elections of leaders, of other topics too: one cause, with the override to correct.
scene three-brokers
children /config/topics pay
stat mtime=1000000
znode /config/topics/pay {"version":1,"config":{"cleanup.policy":null,"retention.ms":"1000"}}
expect truth config that Kafka can't read: pay, cleanup.policy
expect its poison yes
expect its what cleanup.policy is null
expect its command zookeeper-shell HOST:PORT get /config/topics/pay
expect its what Correct or remove the override cleanup.policy.
dir /d1
holds pay 0 size=1
disks 1
children /brokers/ids 1 2
tick 60000
expect truths 1
expect truth config that Kafka can't read: pay, cleanup.policy
expect its parts stuck leader elections: /controller
# Corrected: what is left is an election, which another controller brings.
stat mtime=1061000
znode /config/topics/pay {"version":1,"config":{"retention.ms":"1000"}}
expect truths 1
expect truth stuck leader elections: /controller
expect its moves yes
# Of brokers, no value is shown.
children /config/brokers 2
stat mtime=1062000
znode /config/brokers/2 {"version":1,"config":{"log.retention.ms":5,"ssl.key.password":"secret"}}
expect truth config that Kafka can't read: broker 2, /config/brokers/2
expect its what log.retention.ms is
expect its command get /config/brokers/2
