/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The groups that commit to /consumers in ZooKeeper, as Kafka's old consumer and Secor do. No
 * broker knows them. One thread makes the list, and then hands it on. Pure.
 */
#ifndef CORE_ZOOKEEPER_ZKCONSUMERS_H
#define CORE_ZOOKEEPER_ZKCONSUMERS_H

#include <stddef.h>

/* A node /consumers/GROUP/offsets/TOPIC. */
struct zk_reader {
	const char *topic, *group;
	bool is_running; /* a member owns a partition of the topic */
};

struct zk_consumers {
	struct arena *ar;    /* owns the texts */
	struct zk_reader *v; /* after zk_consumers_finish, sorted by topic and group */
	size_t n, cap;
	size_t n_reads;      /* what the list has cost ZooKeeper */
	const char *failure; /* why groups may be missing, as a clause; NULL: none is */
};

struct zk_readers {
	const struct zk_reader *v;
	size_t n;
};

struct zk_consumers *zk_consumers_new(void);
void zk_consumers_free(struct zk_consumers **pp);
/* Copies `topic`, and borrows `group`. Returns the index of the new reader. */
size_t zk_consumers_add(struct zk_consumers *all, const char *group, const char *topic);
/* Keeps the first failure. */
void zk_consumers_fail(struct zk_consumers *all, const char *path, const char *why);
void zk_consumers_finish(struct zk_consumers *all);

/* In both, `all` is NULL if kafops has no ZooKeeper. */
struct zk_readers zk_consumers_of(const struct zk_consumers *all, const char *topic);
const char *zk_consumers_failure(const struct zk_consumers *all);

#endif
