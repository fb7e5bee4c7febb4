/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The bytes, the rate and the time left of a run, or of all moves. Every screen and batch takes
 * them from here. Pure. Rates are bytes per second, and -1 is unknown.
 */
#ifndef CORE_MOVES_PROGRESS_H
#define CORE_MOVES_PROGRESS_H

#include "core/moves/moves.h"
#include "core/run/run_list.h"
#include "core/throttles/bottleneck.h"

struct progress {
	/* A run's `done` never falls. Runs and other moves have no common start, so together they
	 * have no `done` and `total`. */
	struct move_progress sum;
	int64_t left;  /* bytes */
	int64_t floor; /* the rate that the present copies get under any throttle */
	size_t n_stuck;
	const struct move *stuck;  /* the first one; NULL: none */
	const struct move *outrun; /* the first one that is slower than its writes; NULL: none */
	/* The lowest leader throttle that holds a copy below its run's throttle. Runs set none. */
	int64_t leader_rate; /* 0: none */
	int32_t leader;
	struct bottleneck bottleneck; /* of what is left */
	bool has_all_sizes;
	bool has_all_times; /* if not, only sum.eta.earliest holds */
	bool is_partial;    /* the moves are of another account's run, whose plan is unknown */
	bool has_work;      /* a partition is moving or waiting, perhaps an empty one */
};

enum { HISTORY_STEPS = 60, HISTORY_STEP_MS = 20000 };

/* The copies of a run to one broker, or between its log dirs. They share a throttle. */
struct run_lane {
	int32_t broker;
	bool is_between_dirs;
	bool has_work, has_started; /* a copy remains; one of those was requested */
	bool has_all_sizes;
	bool is_measuring;  /* the rate needs more readings */
	bool shares_leader; /* so the run has set a rate below its throttle */
	bool is_at_floor;   /* the rate exceeds a throttle that is too low for Kafka */
	int64_t left;
	int64_t rate; /* of all copies under this throttle, also those of other runs and tools */
	int64_t throttle; /* of this broker now, which may be below the run's; 0: none */
	int64_t history[HISTORY_STEPS]; /* of the rate, as this process saw it; the last is now */
};

struct run_lanes {
	struct run_lane *v; /* sorted by broker */
	size_t n;
};

/* Of the run `only`. If that is NULL: of all moves, and of what `runs` (may be NULL) will move. */
struct progress progress_of(const struct moves *all, const struct run_list *runs,
	const struct run_entry *only, wall_ms now);
/* The same of one run, also for each broker. The lanes are in `ar`. */
struct progress progress_by_broker(const struct moves *all, const struct run_entry *entry,
	wall_ms now, struct run_lanes *lanes, struct arena *ar);

/* The active moves of no run: all reassignments, or the log-dir moves of one broker. */
struct move_group {
	size_t n, n_topics;       /* may be 0 */
	const struct move *worst; /* by phase */
	bool has_one_route;       /* between the same two log dirs */
	struct progress progress; /* also of the group's moves that are done */
};

size_t move_groups_count(const struct moves *all);
struct move_group move_group_at(
	const struct moves *all, size_t at, const struct run_list *runs, wall_ms now);

#endif
