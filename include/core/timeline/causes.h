/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Makes one event per cause from the model's transitions. An event stays open until its cause has
 * changed nothing for some seconds. Events close in the order in which they began.
 */
#ifndef CORE_TIMELINE_CAUSES_H
#define CORE_TIMELINE_CAUSES_H

#include "core/timeline/silences.h"
#include "core/timeline/store.h"
#include "core/timeline/unread.h"
#include "core/world/world_facts.h"

enum {
	CAUSE_QUIET_MS = 3000,
	CAUSE_FAILOVER_MS = 5000, /* a dead controller's partitions change only after an election */
	CAUSE_LONGEST_MS = 30000
};

/* Only `tl` and `facts` must be set. Of the facts, it reads the cluster and the runs. */
struct causes {
	struct timeline *tl;
	const struct world_facts *facts;
	uint64_t position; /* in the transitions */
	struct open_cause *v;
	size_t n, cap;
	struct map *moves; /* by partition: the moves in progress, and those that have just ended */
	struct state_change **undecided; /* the model doesn't know yet whether they are faults */
	size_t n_undecided, cap_undecided;
	struct silences silences;
	struct unread_peaks unread;
	wall_ms last, next_purge;
	wall_ms skipped_from, skipped_to; /* the last gap; {0}: there was none */
};

/* Reads the new transitions, and closes the events that are complete. */
void causes_read(struct causes *cs, wall_ms now);
/* Skips the transitions of a gap, except those that can't be reconstructed. */
void causes_skip(struct causes *cs, wall_ms from, wall_ms to);
/* When the oldest open event began; `now` if none is open. */
wall_ms causes_open_since(const struct causes *cs, wall_ms now);
/* Until causes_read can close an event; -1: none is open. */
dur_ms causes_wait(const struct causes *cs, wall_ms now);
/* Closes all events. causes_read can go on afterwards. */
void causes_end(struct causes *cs);

#endif
