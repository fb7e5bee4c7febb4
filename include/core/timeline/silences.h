/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Makes an event for a registered broker that stops answering. A dying broker is silent too, so the
 * event waits until the broker answers again, or has stayed registered for CAUSE_LONGEST_MS. In
 * that case, the event gets its length later.
 */
#ifndef CORE_TIMELINE_SILENCES_H
#define CORE_TIMELINE_SILENCES_H

#include "core/timeline/store.h"

/* The brokers that have answered since their start, by id. All zero: none. */
struct silences {
	struct silence {
		int32_t broker;
		wall_ms since;     /* {0}: it answers */
		mono_ms noticed;   /* the same time */
		wall_ms confirmed; /* another server has answered since, so the network works */
		bool is_listed;
	} *v;
	size_t n;
};

void silences_update(
	struct silences *all, struct timeline *tl, const struct cluster *cl, wall_ms now);
void silences_fini(struct silences *all);

#endif
