# The controller ignores a node that isn't JSON, but the node blocks the plans of older tools.
scene three-brokers
stat mtime=1000000
znode /admin/reassign_partitions {'version': 1, 'partitions': [{'topic': 'pay', 'partition': 0, 'replicas': [3, 2]}]}
tick 30000
expect truth leftover reassignment entry: /admin/reassign_partitions
expect its poison no
expect its what The controller ignores the node
expect its what bad JSON at line 1 column 2
expect its next kafka-reassign-partitions --zookeeper refuses new plans
absent /admin/reassign_partitions
expect no truths
