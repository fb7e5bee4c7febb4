/* SPDX-License-Identifier: Apache-2.0 */
/* Finds what happened in a gap, from ZooKeeper's times and from the last saved state. */
#ifndef CORE_TIMELINE_RECONSTRUCT_H
#define CORE_TIMELINE_RECONSTRUCT_H

#include "core/timeline/saved_state.h"
#include "core/timeline/store.h"
#include "core/world/world_facts.h"

enum { SHORTEST_GAP_MS = 5000 }; /* a shorter gap is an event only if something changed in it */

struct timeline_gap {
	wall_ms from, to; /* from {0}: nothing was ever recorded */
	const char *why;
	struct saved_state before; /* may be empty */
	dur_ms lost;       /* before `from`: the history file ends earlier than the saved state */
	const char *login; /* of this process, as in a saved state */
	mono_ms saved; /* the time of `before`; {0}: it is older than all facts of this process */
};

/* Adds the gap and its events. Of the facts, it reads the cluster and the runs. */
void reconstruct_gap(
	struct timeline *tl, const struct world_facts *facts, struct timeline_gap *gap);
/* Afterwards, compares the configs and log dirs that have been read since. False: none remain. */
bool reconstruct_more(struct timeline *tl, const struct world_facts *facts,
	struct timeline_gap *gap, wall_ms now);

#endif
