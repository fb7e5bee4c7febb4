/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The bytes, the rate and the time left of a run, or of all moves. Every screen and batch takes
 * them from here. Pure. Rates are bytes per second, and -1 is unknown.
 */
#ifndef CORE_MOVES_PROGRESS_H
#define CORE_MOVES_PROGRESS_H

#include "core/moves/moves.h"
#include "core/run/run_list.h"

struct progress {
	/* `done` never falls. Runs and other moves have no common start, so together they have no
	 * `done` and `total`. */
	struct move_progress sum;
	int64_t left;  /* bytes */
	int64_t floor; /* the rate that the present copies get under any throttle */
	size_t n_stuck;
	const struct move *stuck; /* the first one; NULL: none */
	bool has_all_sizes;
	bool has_all_times; /* if not, only sum.eta.earliest holds */
	bool has_work;      /* a partition is moving or waiting, perhaps an empty one */
};

/* Of the run `only`. If that is NULL: of all moves, and of what `runs` (may be NULL) will move. */
struct progress progress_of(const struct moves *all, const struct run_list *runs,
	const struct run_entry *only, wall_ms now);

#endif
