# While /controller names a broker, a malformed /migration changes nothing.
scene three-brokers
stat mtime=400000
znode /migration {"version":0,"kraft_controller_id":3000,"kraft_controller_epoch":5,"kraft_metadata_offset":12,"kraft_metadata_epoch":5}
expect truth /migration is left from a rollback: /migration
# The offset of the earlier content no longer counts.
stat mtime=400000
znode /migration {"version":0,"kraft_controller_id":3000,"kraft_controller_epoch":5,"kraft_metadata_offset":"12"}
tick 60000
expect no migration
expect no truths
znode /migration not json
tick 60000
expect no migration
expect no truths
znode /migration
tick 60000
expect no migration
expect no truths
znode /controller_epoch 1
tick 5000
expect truth controller epoch too low: /controller_epoch
expect its what 2 partitions
# A malformed state node has no epoch, and hides no other state node.
znode /brokers/topics/pay/partitions/0/state {"controller_epoch":9,"leader":3,
tick 5000
expect partition pay 0 state unreadable
expect truth controller epoch too low: /controller_epoch
expect its what the state node of pay 1 has the controller epoch 5.
expect its command set /controller_epoch 1005
# A malformed /controller may be that of a KRaft controller, which doesn't compare the epochs.
absent /migration
znode /controller {"version":2,"brokerid":"3000"}
tick 60000
expect no migration
expect no truths
stat owner=11
znode /controller {"version":1,"brokerid":1,"timestamp":"500000"}
tick 5000
expect truth controller epoch too low: /controller_epoch
# A malformed /migration doesn't end a migration either.
stat owner=0
znode /controller {"version":2,"brokerid":3000,"timestamp":"1000000","kraftControllerEpoch":5}
znode /migration not json
tick 60000
expect migration
expect no truths
