/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the files of core/moves share.
 * An update finds the moves and samples their copies, then rates the copies, then adds them up.
 */
#ifndef CORE_MOVES_MOVES_PARTS_H
#define CORE_MOVES_MOVES_PARTS_H

#include "core/moves/progress.h"
#include "core/throttles/throttle_effect.h"

/* One fetch takes at most 10 MiB, so only as many copies get THROTTLE_FLOOR. */
enum { FLOOR_COPIES_PER_LEADER = 10 };

/* A replica that a move creates. */
struct copy {
	int32_t broker, source;
	int64_t size, source_size; /* as last reported */
	int64_t done, copied;      /* for the progress, and for the meter */
	int64_t writes;
	int64_t floor; /* its share of the rate that no throttle prevents */
	int64_t ahead; /* what its broker copies in all until this copy is complete */
	struct meter meter;
	int64_t metered_throttle; /* when the meter began */
	mono_ms seen;
	mono_ms grew; /* {0}: the copy isn't running, or its broker doesn't report */
	bool has_grown, is_between_dirs;

	/* Set before copy_sample. */
	bool is_complete, is_blocked, has_leader_throttle;
	bool has_old_log;
	int64_t throttle, broker_throttle; /* the lowest, and the target's; INT64_MAX: none */
	dur_ms patience;                   /* without growth for this long, the copy has stalled */
};

/* All copies of one kind to a broker. They share its throttle, so one speeds up as others end. */
struct inflow {
	int32_t broker;
	bool is_between_dirs;
	struct meter meter;
	int64_t copied;
	mono_ms received, sent;   /* when a copy to the broker, or from it, last grew */
	mono_ms used;             /* when it last had a copy */
	int64_t metered_throttle; /* the lowest since the meter began */
	struct meter steady;      /* since the throttle last changed */
	int64_t steady_throttle;
	mono_ms lowered; /* when the throttle last fell */
	mono_ms counted; /* the last report whose unseen moves are in `copied` */
	double excess;   /* the share by which whole fetches exceed the throttle, as measured */
	int64_t history[HISTORY_STEPS]; /* a ring of rates, by the number of the step */
	int64_t first_step, last_step;  /* that it has had; 0: none */

	/* Sums over the running copies in this update. */
	size_t n_copies;
	int64_t left, writes, floor;
	int64_t throttle; /* what it allows, with the floor; INT64_MAX: a copy has none */
};

/* A struct move_group exists while one of its moves is active. */
struct active_move_group {
	int32_t broker;   /* as in its moves */
	int64_t finished; /* bytes of its moves that are done */
	uint64_t round;   /* the last one with an active move */
};

struct moves {
	struct move **v;
	size_t n, cap;
	struct map *by_key;
	bool is_sorted, is_outdated;
	struct inflow *inflows;
	size_t n_inflows;
	struct active_move_group *groups; /* sorted by broker */
	size_t n_groups;
	struct move_totals totals;
	int64_t ended_done, ended_total; /* of moves that finished while others still ran */
	dur_ms clock;                    /* wall time minus monotonic time */
	mono_ms due;

	/* The current update. */
	const struct cluster *cl;
	struct copy **running;
	size_t n_running, cap_running;
	uint64_t round;
	struct throttle_sharers *sharers; /* NULL until a throttled copy stalls */
	mono_ms mono;
	wall_ms now;
};

/* moves.c */
/* Adds the move if it is missing. A new move has no steps. */
struct move *move_at(struct moves *all, struct replica_name name);
/* NULL if there is none. */
const struct move *move_named(const struct moves *all, struct replica_name name);
/* Makes it a new move of the same replica. */
void move_reset(struct move *mv);
/* Marks the move as found in this update, with no blocker so far. */
void move_found(struct moves *all, struct move *mv, enum move_phase phase);
void move_block(struct move *mv, enum move_blocker blocker, int32_t broker, struct since since);
/* Returns false if the broker isn't known to be down. */
bool move_block_if_down(const struct cluster *cl, struct move *mv, int32_t broker);
/* Keeps the age of a time from the cluster when the wall clock is set. */
wall_ms anchor_at(const struct moves *all, struct anchor *anchor, wall_ms given);
/* If it returns false, an update is due when the time has passed. */
bool moves_has_passed(struct moves *all, wall_ms since, dur_ms time);

/* reassignments.c and dir_moves.c. *_missing decides about a move that wasn't found again. */
void reassignments_find(struct moves *all);
void reassignment_missing(struct moves *all, struct move *mv);
void dir_moves_find(struct moves *all);
void dir_move_missing(struct moves *all, struct move *mv);

/* copies.c */
bool broker_reports_sizes(const struct cluster *cl, int32_t broker);
/* The broker has reported sizes earlier and is unreachable now, but Kafka still lists it. */
bool broker_has_stopped_answering(const struct cluster *cl, int32_t broker);
void copies_init(struct move *mv, const int32_t *brokers, size_t n);
/* NULL if the move has no copy on the broker. */
struct copy *copy_on(const struct move *mv, int32_t broker);
int64_t copy_left(const struct copy *copy);
void copy_sample(struct moves *all, const struct move *mv, struct copy *copy);
void copies_complete(struct moves *all, struct move *mv);
void copies_rate(struct moves *all, struct move *mv);

/* stalls.c. Returns false if the copy grows, or may still begin to. */
bool move_block_if_stalled(struct moves *all, struct move *mv, const struct copy *copy);

/* inflows.c. A pointer to an inflow is valid until the next inflow_of. */
struct inflow *inflow_of(struct moves *all, int32_t broker, bool is_between_dirs);
/* NULL if the broker has had no copy lately. */
const struct inflow *inflow_find(const struct moves *all, int32_t broker, bool is_between_dirs);
/* Adds up all->running. */
void inflows_sample(struct moves *all);
/* The rate to show. -1: unknown. */
int64_t inflow_rate(const struct inflow *inflow);
/* Fills in the history of the lane. */
void inflow_read_history(const struct moves *all, mono_ms now, struct run_lane *lane);
/* The rate to expect if the throttle allows `limit` from now on. `inflow` may be NULL. */
struct pace inflow_pace(const struct inflow *inflow, int64_t limit);
/* `limit` plus the share `excess`. */
int64_t limit_with(int64_t limit, double excess);
/* Small copies end early, and take their share of the floor with them. */
int64_t floor_over_time(int64_t floor, int64_t left, int64_t largest);
/* The old rate says nothing after a throttle has more than doubled or halved. */
bool throttle_has_changed(int64_t before, int64_t now);
struct meter meter_after_burst(mono_ms now);

#endif
