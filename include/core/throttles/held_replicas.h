/* SPDX-License-Identifier: Apache-2.0 */
/* The replicas that are out of sync and throttled. All is borrowed until the cluster changes. */
#ifndef CORE_THROTTLES_HELD_REPLICAS_H
#define CORE_THROTTLES_HELD_REPLICAS_H

#include "base/mem.h"
#include "core/throttles/throttle.h"

enum { UNDER_LEADER_LIST = 1, UNDER_FOLLOWER_LIST = 2 };

/* What limits the copy to one follower. */
struct replica_limit {
	uint8_t sides; /* the lists that name it and have a rate */
	int64_t rate;  /* INT64_MAX: none */
	bool is_known; /* the rates that count */
};

struct replica_limit replica_limit_of(const struct cluster *cl, const struct partition *pt,
	int32_t broker, const struct throttle_list *leaders, const struct throttle_list *followers);

struct held_replicas {
	struct held_replica *v; /* sorted by topic; the caller frees it with mem_free */
	size_t n, cap;
};

struct held_replicas held_replicas_of(const struct cluster *cl);
/* The *n replicas that this throttle limits. */
const struct replica_name *held_replicas_by(const struct held_replicas *held,
	const struct cluster *cl, const struct throttle *to, struct arena *ar, size_t *n);

#endif
