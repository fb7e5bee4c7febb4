/* SPDX-License-Identifier: Apache-2.0 */
/* The topics that a plan stops during their copy, and how to avoid that. Pure. */
#ifndef CORE_REASSIGN_PLAN_OUTAGE_H
#define CORE_REASSIGN_PLAN_OUTAGE_H

#include "core/reassign/plan_check.h"

struct plan_outage {
	const char *topic;
	/* Commands that change min.insync.replicas. NULL: kafka_pins_min_isr(). */
	const char *lower, *restore;
	bool is_accepted;
};

struct plan_outages {
	struct plan_outage *v;
	size_t n;
};

/* All lists and texts are in `ar`. */
struct plan_outages plan_outages_of(const struct plan_check *ck, struct arena *ar);
/* The partitions that the plan stops, accepted or not. */
size_t plan_stopped_partitions(const struct plan_check *ck);

#endif
