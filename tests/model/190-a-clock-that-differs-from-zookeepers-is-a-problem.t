# A change that kafops sees as it happens has ZooKeeper's time of now.
scene three-brokers
stat mzxid=50 mtime=400000
znode /controller_epoch 5
tick 20000
expect truth clock differs from ZooKeeper's: this host
expect its poison no
expect its what 10m ahead
# An event that arrives in time shows that the first one was only late.
stat mzxid=51 mtime=1020000
znode /controller_epoch 5
expect no truths
stat mzxid=52 mtime=1620000
znode /controller_epoch 5
tick 20000
expect truth clock differs from ZooKeeper's: this host
expect its what 10m behind
