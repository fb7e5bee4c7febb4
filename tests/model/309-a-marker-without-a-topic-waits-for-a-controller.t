# Nothing is finishing: no controller has seen the marker.
scene three-brokers
absent /controller
children /admin/delete_topics ghost
expect deletions 1
tick 30000
expect deletion ghost waiting likely T9 controller-absent - certain
