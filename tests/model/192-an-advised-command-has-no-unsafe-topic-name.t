# Operators paste advised commands into a shell, so a placeholder replaces a name that could act as code or as an option.
scene three-brokers
children /brokers/topics pay x;rm
znode /brokers/topics/x;rm [1]
expect truth topic data that Kafka can't read: x;rm
expect its command get /brokers/topics/TOPIC
absent /brokers/topics/x;rm
children /brokers/topics pay -h
znode /brokers/topics/-h [1]
expect truth topic data that Kafka can't read: -h
expect its command get /brokers/topics/TOPIC
