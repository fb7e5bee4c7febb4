# The marker stays, although the controller answers.
scene three-brokers
children /admin/delete_topics ghost
stat ctime=1000000 czxid=30 children=0
znode /admin/delete_topics/ghost
expect deletion ghost why no such topic
tick 30000
expect deletion ghost why no such topic
expect deletion ghost next removes the marker
expect deletion ghost finishing likely T9 no-such-topic - certain
