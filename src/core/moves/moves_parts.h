/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the files of core/moves share.
 * An update finds the moves and samples their copies, then rates the copies, then adds them up.
 */
#ifndef CORE_MOVES_MOVES_PARTS_H
#define CORE_MOVES_MOVES_PARTS_H

#include "core/moves/moves.h"

/* A replica that a move creates. */
struct copy {
	int32_t broker, source;
	int64_t size, source_size; /* as last reported */
	int64_t done, copied;      /* for the progress, and for the meter */
	int64_t writes;
	struct meter meter;
	int64_t metered_throttle; /* when the meter began */
	mono_ms seen, grew;
	bool has_grown;

	/* Set before copy_sample. */
	bool is_complete, is_blocked, has_leader_throttle;
	int64_t throttle; /* INT64_MAX: none */
	dur_ms patience;  /* without growth for this long, the copy has stalled */
};

/* All copies of one kind to a broker. They share its throttle, so one speeds up as others end. */
struct inflow {
	int32_t broker;
	bool is_between_dirs;
	struct meter meter;
	int64_t copied;
	mono_ms received, sent; /* when a copy to the broker, or from it, last grew */

	/* Sums over the running copies in this update. */
	size_t n_copies;
	int64_t left, writes;
};

struct moves {
	struct move **v;
	size_t n, cap;
	struct map *by_key;
	bool is_sorted, is_outdated;
	struct inflow *inflows;
	size_t n_inflows;
	struct growth *growth; /* NULL while nothing moves */
	struct move_totals totals;
	int64_t finished_bytes;
	mono_ms due;

	/* The current update. */
	const struct cluster *cl;
	uint64_t round;
	struct throttle_sharers *sharers; /* NULL until a throttled copy stalls */
	mono_ms mono;
	wall_ms now;
};

/* moves.c */
/* Adds the move if it is missing. A new move has no steps. */
struct move *move_at(struct moves *all, struct replica_name name);
/* Makes it a new move of the same replica. */
void move_reset(struct move *mv);
/* Marks the move as found in this update, with no blocker so far. */
void move_found(struct moves *all, struct move *mv, enum move_phase phase);
void move_block(struct move *mv, enum move_blocker blocker, int32_t broker, struct since since);
/* Returns false if the broker isn't known to be down. */
bool move_block_if_down(const struct cluster *cl, struct move *mv, int32_t broker);
/* If it returns false, an update is due when the time has passed. */
bool moves_has_passed(struct moves *all, wall_ms since, dur_ms time);

/* reassignments.c and dir_moves.c. *_missing decides about a move that wasn't found again. */
void reassignments_find(struct moves *all);
void reassignment_missing(struct moves *all, struct move *mv);
bool dir_moves_exist(const struct broker *br);
void dir_moves_find(struct moves *all);
void dir_move_missing(struct moves *all, struct move *mv);

/* copies.c */
void copies_init(struct move *mv, const int32_t *brokers, size_t n);
void copy_sample(struct moves *all, const struct move *mv, struct copy *copy);
void copies_complete(struct moves *all, struct move *mv);
void inflows_sample(struct moves *all);
void copies_rate(struct moves *all, struct move *mv);
/* Sets the rate and the time of the totals, and clears the sums. */
void inflows_finish(struct moves *all);

#endif
