/* SPDX-License-Identifier: Apache-2.0 */
/* The replicas that are out of sync and throttled. All is borrowed until the cluster changes. */
#ifndef CORE_PROBLEMS_HELD_REPLICAS_H
#define CORE_PROBLEMS_HELD_REPLICAS_H

#include "base/mem.h"
#include "core/throttles/throttle.h"

struct held_replicas {
	struct held_replica *v; /* sorted by topic; the caller frees it with mem_free */
	size_t n, cap;
};

struct held_replicas held_replicas_of(const struct cluster *cl);
/* The *n replicas that this throttle limits. */
const struct replica_name *held_replicas_by(const struct held_replicas *held,
	const struct cluster *cl, const struct throttle *to, struct arena *ar, size_t *n);

#endif
