/* SPDX-License-Identifier: Apache-2.0 */
/* What the list of offline partitions and `kafops rescue` share. */
#ifndef VIEW_TOPICS_RESCUE_TEXT_H
#define VIEW_TOPICS_RESCUE_TEXT_H

#include "core/rescue/offline.h"

/* Of the offline partitions of a topic, or of more. All zero: none. */
struct offline_total {
	struct rescue_sum sum;
	struct ids waiting_for, stopped_copies;
	size_t n_stranded; /* they have lost their eligible replicas */
	/* Of those for which rescue_comes_first(). */
	size_t n_returned;
	struct ids returned, eligible;
	int64_t cut; /* at most; -1: unknown */
};

/* The last leader is back, and may have more than the replica that Kafka waits for. */
static inline bool rescue_comes_first(const struct rescue_option *op)
{
	return op->returned != BROKER_NONE && op->cut != 0;
}

void offline_total_add(struct offline_total *total, const struct rescue_option *op);
void offline_total_fini(struct offline_total *total);
/* The ways out, the one that loses least first. Each paragraph ends with a newline. May be "". */
const char *rescue_advice(
	const struct cluster *cl, const struct offline_total *total, struct arena *ar);
/* The start of a sentence that goes on with the rescue: "If that is impossible". */
const char *rescue_condition(const struct offline_total *total);

#endif
