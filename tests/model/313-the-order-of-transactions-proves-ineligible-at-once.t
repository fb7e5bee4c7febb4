# Broker 3 left before the pass, so the topic is ineligible while the other brokers still delete.
scene a-on-three-brokers
at 1020000
stat pzxid=29
children /brokers/ids 1 2
children /admin/delete_topics a
stat czxid=30 ctime=1020000
znode /admin/delete_topics/a
expect deletion a ineligible no unknown
stat mzxid=31 mtime=1020050
znode /brokers/topics/a/partitions/0/state {"controller_epoch":5,"leader":-1,"version":1,"leader_epoch":6,"isr":[2]}
expect deletion a ineligible yes certain
# The list of brokers has changed since, so broker 3 may have been back.
stat pzxid=33
children /brokers/ids 1 2
expect deletion a ineligible yes likely
# The controller has rewritten the state node after that change.
at 1026000
stat mzxid=34 mtime=1026000
znode /brokers/topics/a/partitions/0/state {"controller_epoch":5,"leader":-1,"version":1,"leader_epoch":7,"isr":[3]}
expect deletion a ineligible yes certain
