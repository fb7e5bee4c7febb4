/* SPDX-License-Identifier: Apache-2.0 */
/* Says which broker to start for the offline partitions of a KRaft cluster. */
#ifndef VIEW_POLLED_ELIGIBLE_TEXT_H
#define VIEW_POLLED_ELIGIBLE_TEXT_H

#include "core/cluster/cluster.h"

struct view;

/* How many offline partitions are waiting for each broker. {0} is empty. */
struct start_order {
	uint32_t *n_waiting; /* by the broker's place in the cluster */
	uint32_t most;       /* 0: there is no advice */
	int32_t first;       /* the lowest broker for which `most` partitions are waiting */
};

/* Adds nothing in a cluster with ZooKeeper. */
void start_order_add(
	struct start_order *order, const struct cluster *cl, const struct partition *pt);
void start_order_fini(struct start_order *order);
/* "Start broker 3 first: 2 offline partitions are waiting for it.", or NULL. */
const char *start_order_text(const struct start_order *order, struct arena *ar);

/* A head line with the broker to start first. */
void eligible_describe(struct view *view, const struct topic *tp);

#endif
