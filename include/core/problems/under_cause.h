/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Why partitions are under-replicated: for each replica that should be in the ISR and isn't, the first cause that the facts show,
 * and the brokers where it is. Copying again is named as the cause only when nothing that stops it was found, for then patience helps
 * and nothing else does.
 *
 * Partitions with one cause are counted together, so that a broker that is down is one cause and not a thousand.
 * Pure. Thread: UI thread. Costs: the under-replicated partitions of the topic.
 */
#ifndef CORE_PROBLEMS_UNDER_CAUSE_H
#define CORE_PROBLEMS_UNDER_CAUSE_H

#include <stddef.h>
#include <stdint.h>

#include "core/throttles/held_replicas.h"

/* In the order in which they are named. */
enum under_cause {
	UNDER_BROKER_DOWN,   /* the replica's broker isn't registered; or it is, and the leader that it would copy from can only be one that
	                      * isn't */
	UNDER_MOVE_WAITS,    /* the same, and a reassignment whose new replicas are complete ends only when it is back */
	UNDER_NO_LEADER,     /* there is no leader to copy from, although in-sync replicas are on brokers that are up */
	UNDER_DIR_OFFLINE,   /* the replica lies in a log dir that is offline */
	UNDER_SILENT,        /* its broker is registered and doesn't answer, while others do */
	UNDER_THROTTLED,     /* a replication throttle limits the copy */
	UNDER_COPYING,       /* nothing of all that; it has bytes to copy, and its size has changed since it dropped out */
	UNDER_UNMEASURED,    /* it has bytes to copy, and only another report of sizes can show whether it does */
	UNDER_UNKNOWN,       /* nothing of all that is known */
	UNDER_CAUSES
};

/* A cause on one broker. */
struct under_item {
	int32_t broker;          /* BROKER_NONE: none in particular */
	uint32_t n_partitions;
	uint8_t cause;           /* enum under_cause */
	uint8_t sides;           /* of UNDER_THROTTLED: which lists of the topic limit it, UNDER_LEADER_LIST, UNDER_FOLLOWER_LIST */
	bool is_needed;          /* of UNDER_THROTTLED: a reassignment may still need the throttle */
	bool has_all_bytes;      /* `bytes` is all that is left to copy; false: at least that */
	int64_t rate;            /* of UNDER_THROTTLED: bytes/s, the lowest */
	int64_t bytes;           /* that the replicas lack, by the sizes that the brokers report */
};

struct under_causes {
	struct under_item *v;    /* sorted by cause, broker */
	size_t n;
	uint32_t n_partitions[UNDER_CAUSES]; /* each once, on however many brokers it has the cause */
	uint32_t n_topics[UNDER_CAUSES];
};

/* {0} is an empty one. */
void under_causes_fini(struct under_causes *uc);
/* Adds the causes of one partition, or of a whole topic. */
void under_causes_add_partition(struct under_causes *uc, const struct cluster *cl, const struct topic *tp, const struct partition *pt);
void under_causes_add_topic(struct under_causes *uc, const struct cluster *cl, const struct topic *tp);
/* The items of one cause, *n of them; NULL when there is none. */
const struct under_item *under_causes_of(const struct under_causes *uc, enum under_cause cause, size_t *n);
/* All partitions have the same cause. */
bool under_causes_is_one(const struct under_causes *uc);

/* A topic's lists of throttled replicas, read once for all its partitions. */
struct under_lists {
	struct throttle_list leader, follower;
	bool is_known;
};

struct under_lists under_lists_of(const struct topic *tp);
void under_lists_fini(struct under_lists *li);
/* Fills in why the replica on it->broker is out of sync. Its broker and the leader must be up. */
void under_cause_of_replica(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, const struct under_lists *li, struct under_item *it);

#endif
