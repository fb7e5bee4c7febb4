# /migration exists before a migration and after its rollback.
scene three-brokers
stat mtime=1000000
znode /migration {"version":0,"kraft_controller_id":-1,"kraft_controller_epoch":-1,"kraft_metadata_offset":-1,"kraft_metadata_epoch":-1}
tick 60000
expect no migration
expect no truths
# The new offset can arrive before the new /controller.
stat mtime=1060000
znode /migration {"version":0,"kraft_controller_id":3000,"kraft_controller_epoch":5,"kraft_metadata_offset":12,"kraft_metadata_epoch":5}
expect no truths
stat ctime=1059000 mtime=1059000 owner=0
znode /controller {"version":2,"brokerid":3000,"timestamp":"1059000","kraftControllerEpoch":5}
tick 60000
expect migration
expect no truths
absent /controller
stat ctime=1120000 mtime=1120000 owner=12
znode /controller {"version":2,"brokerid":2,"timestamp":"1120000","kraftControllerEpoch":-1}
expect no migration
expect truth /migration is left from a rollback: /migration
expect its poison no
expect its command delete /migration
absent /migration
expect no truths
