/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the events that the overview shows, so that no run pushes an outage out of sight. */
#ifndef VIEW_OVERVIEW_EVENT_LINES_H
#define VIEW_OVERVIEW_EVENT_LINES_H

#include "view/list/view.h"

/* The moves and throttles of other accounts and tools, back to a pause of an hour. */
struct event_fold {
	size_t first;      /* the index of its oldest event */
	const char *topic; /* of all its moves; NULL: several or none */
	uint32_t n_started, n_ended, n_throttles;
};

struct event_line {
	size_t index; /* in the timeline; of a fold, its newest event */
	bool is_fold;
	struct event_fold fold;
};

struct event_lines {
	struct event_line *v; /* newest first, in view->kept */
	size_t n;
};

/*
 * With `folds`, a known run has only its start, its last alarm and its end, and other moves share
 * a line. A throttle that stays after its moves, or holds a replica back, keeps its own line.
 */
struct event_lines event_lines_of(const struct view *view, size_t most, bool folds);

#endif
