/* SPDX-License-Identifier: Apache-2.0 */
/* Says which broker to start for offline partitions, and which start can cost records. */
#ifndef VIEW_POLLED_ELIGIBLE_TEXT_H
#define VIEW_POLLED_ELIGIBLE_TEXT_H

#include "core/cluster/cluster.h"

struct view;

/* How many offline partitions are waiting for each broker. {0} is empty. */
struct start_order {
	uint32_t *n_waiting; /* by the broker's place in the cluster */
	size_t n_stranded;   /* they have lost their eligible replicas */
};

/* Adds nothing in a cluster with ZooKeeper. */
void start_order_add(
	struct start_order *order, const struct cluster *cl, const struct partition *pt);
void start_order_fini(struct start_order *order);
/* "Start broker 3 first: 2 offline partitions are waiting for it.", or NULL. */
const char *start_order_text(
	const struct start_order *order, const struct cluster *cl, struct arena *ar);

/*
 * The advice that replaces "Start broker N" wherever kafops would give that, in sentences.
 * NULL: the start cuts no log that kafops knows of.
 */
const char *start_caution(const struct cluster *cl, int32_t broker, struct arena *ar);
/* The same for view/list/advice.h, like the text of start_order_text. */
const char *start_caution_advice(const struct cluster *cl, int32_t broker, struct arena *ar);
/* Why `n` partitions stay offline although their brokers run. */
const char *lost_eligible_text(size_t n, struct arena *ar);

/* A head line with the broker to start first. */
void eligible_describe(struct view *view, const struct topic *tp);

#endif
