/* SPDX-License-Identifier: Apache-2.0 */
/* How many partitions are offline while a broker restarts: now, or after other repairs. Pure. */
#ifndef CORE_HEALTH_RESTART_H
#define CORE_HEALTH_RESTART_H

#include "core/cluster/cluster.h"

/* Both count only the broker's partitions, including those that are offline already. */
struct restart_outage {
	size_t n_now;
	size_t n_later; /* when the stopped brokers run again, and all replicas have caught up */
};

/* The failed log dirs of the brokers in `repaired` count as working for `n_later`. */
struct restart_outage restart_outage_of(
	const struct cluster *cl, int32_t broker, const struct ids *repaired);

#endif
