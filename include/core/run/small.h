/* SPDX-License-Identifier: Apache-2.0 */
/* What counts as a small copy under a throttle, for a run and for its forecast. Pure. */
#ifndef CORE_RUN_SMALL_H
#define CORE_RUN_SMALL_H

#include "core/cluster/cluster.h"

/* A partition is small if all its copies together take at most this time at the throttle. */
enum { SMALL_COPY_SECONDS = 3 };
enum { UNTHROTTLED_SMALL_BYTES = 1 << 20 }; /* one fetch */
/* The other copies get at least so many times the rate of their producers, and of Kafka's floor. */
enum { WRITES_SHARE = 4 };
/* An empty partition holds a slot of --parallel for this time: usually, and at most. */
enum { ONE_MOVE_LIKELY_MS = 800, ONE_MOVE_MOST_MS = 1000 };

/*
 * A new replica of a tiered partition first reads remote storage. That blocks the target's fetcher,
 * which also serves all other partitions of the same leader. So a leader and a target have few
 * such copies at once. Without local bytes, they take these times.
 */
enum { TIERED_AT_ONCE = 3, TIERED_LEAST_MS = 500, TIERED_MOST_MS = 4000 };

/*
 * Kafka moves between this many empty partitions in a second and twice as many, by a few runs on
 * two cores. With ZooKeeper, the controller and the brokers handle one partition at a time.
 */
static inline int partitions_per_second(const struct cluster *cl)
{
	bool has_zookeeper = behaviour_of(cl)->has_znodes || behaviour_of(cl)->hides_zookeeper;

	return has_zookeeper ? 8 : 35;
}

/* `bytes` are those of all copies of a partition. Its leader doesn't change before they end. */
static inline bool copies_are_small(int64_t bytes, int64_t throttle)
{
	if (throttle <= 0)
		return bytes < UNTHROTTLED_SMALL_BYTES;
	return (double)bytes <= (double)throttle * SMALL_COPY_SECONDS;
}

/* The number of such copies decides how long they take, not their bytes. */
static inline bool copy_is_tiny(const struct cluster *cl, int64_t bytes, int64_t throttle)
{
	return bytes <= throttle / 2 / partitions_per_second(cl);
}

#endif
