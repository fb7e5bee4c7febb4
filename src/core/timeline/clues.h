/* SPDX-License-Identifier: Apache-2.0 */
/* Collects the changes that were found in a gap, and groups them into events. */
#ifndef CORE_TIMELINE_CLUES_H
#define CORE_TIMELINE_CLUES_H

#include "core/timeline/store.h"

/* Clues make one event if all but their rows and `before` agree, and their times are close. */
struct clue {
	enum timeline_kind kind;
	int32_t broker;
	wall_ms at, from; /* as in an event */
	const char *name, *before, *after;
	struct timeline_row row; /* without a topic: none */
	uint32_t n_partitions;   /* of a row that is a whole topic */
};

struct clues {
	struct clue *v; /* their texts are borrowed */
	size_t n, cap;
};

/* Adds the events, and frees the clues. */
void clues_to_events(struct clues *clues, struct timeline *tl);

#endif
