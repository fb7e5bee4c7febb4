/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The progress of every reassignment and log-dir move in the cluster.
 * Pure. Sizes are bytes, rates are bytes per second, and -1 is unknown.
 */
#ifndef CORE_MOVES_MOVES_H
#define CORE_MOVES_MOVES_H

#include "core/cluster/identity.h"
#include "core/model/model.h"
#include "core/moves/meter.h"

enum { MOVE_STEPS_MAX = 8, MOVE_KEPT_MS = 10 * 60 * 1000 };

/* A command needs so long to find that a copy has stalled. */
#define MOVE_SAMPLE_OPTION "--sample 40s"

/* In the order of the list. */
enum move_phase {
	MOVE_STUCK,
	MOVE_WAITING, /* for a replica that the partition keeps */
	MOVE_COPYING,
	MOVE_FINISHING,
	MOVE_QUEUED,    /* doesn't grow, while other copies of its brokers do */
	MOVE_SUBMITTED, /* only in /admin/reassign_partitions so far, or without any bytes */
	MOVE_LEFTOVER,  /* an entry there that the controller doesn't work on */
	/* The move has ended, and stays in the list for MOVE_KEPT_MS. */
	MOVE_CANCELLED,
	MOVE_REMOVED, /* the topic, the replica or the leftover entry no longer exists */
	MOVE_DONE,
	MOVE_PHASES
};

/*
 * What a move is waiting for. Of several blockers, the one that is last here is reported.
 * Each has a row in doc/stuck-moves.md.
 */
enum move_blocker {
	MOVE_UNBLOCKED,
	MOVE_KEPT_REPLICA,
	MOVE_UNREPORTED, /* the copy may be fine, but its size is unknown */
	MOVE_OTHER_COPIES,
	MOVE_WRITES, /* producers are faster than the copy */
	/* From here on, the move is stuck. */
	MOVE_CONTROLLER,
	MOVE_NO_CONTROLLER,
	MOVE_NOT_IN_ISR,
	MOVE_NO_GROWTH,
	MOVE_DIR_COPY_FAILED, /* a copy between log dirs doesn't grow */
	MOVE_SHARED_RATE,     /* replicas that no move adds use up the target's throttle */
	MOVE_LEADER_THROTTLE,
	MOVE_SMALL_SEGMENTS, /* a batch may be larger than a segment */
	MOVE_REMOTE_STORAGE, /* the copy of a tiered topic hasn't begun */
	MOVE_REFUSED,        /* a broker has a log of the partition, but doesn't use it */
	MOVE_OLD_COPY,       /* the target had a log of the partition before the move */
	MOVE_DIR_OFFLINE,
	MOVE_BROKER_DOWN,
	MOVE_NO_ELECTION, /* the leader is down, and another replica could lead */
	MOVE_NO_LEADER,
	MOVE_NO_ISR,   /* no leader, and no replica is known to have been in sync */
	MOVE_DELETING, /* the deletion of the topic has removed the leader */
	MOVE_BLOCKERS
};

/* What the last update changed. */
enum move_news { MOVE_NO_NEWS, MOVE_NEW_BYTES, MOVE_NEW_PHASE, MOVE_NEW };

struct move_progress {
	int64_t done, total; /* a move's `done` never falls, and never exceeds `total` */
	int64_t rate;
	struct eta eta;
};

struct move {
	char *key, *topic;
	int32_t partition;
	struct identity identity; /* of the topic */

	/* A reassignment. Kafka doesn't store the original order, so `origin` is sorted. */
	struct ids origin, target, adding, removing;
	struct ids result; /* the replicas at the end */
	uint32_t n_synced; /* of `adding` */

	/* A log-dir move. */
	int32_t broker;          /* BROKER_NONE in a reassignment */
	char *from_dir, *to_dir; /* from_dir is NULL if unknown */
	int64_t offset_lag;

	enum move_phase phase;
	enum move_blocker blocker;
	int32_t waits_for;    /* a broker, or BROKER_NONE */
	struct since stalled; /* of a move that is stuck, queued or leftover */
	struct move_progress progress;
	bool has_grown;   /* two reports have shown different sizes of a copy */
	int percent;      /* never falls; 100 only when nothing is left to copy */
	int64_t throttle; /* the lowest rate that limits the move; INT64_MAX: none is known */
	struct move_step {
		enum move_phase phase;
		wall_ms at;
	} steps[MOVE_STEPS_MAX]; /* as kafops saw them: the first, and the latest */
	size_t n_steps;
	enum move_news news;

	/* Private. */
	struct copy *copies;
	size_t n_copies;
	int32_t last_leader; /* that kafops saw; BROKER_NONE: none */
	uint64_t round;      /* the last one that found the move */
	struct anchor {
		wall_ms given,
			at; /* a time from the cluster, and where it is on the present clock */
	} stall, pickup;
};

/* For bytes, rates and times, see progress.h. */
struct move_totals {
	size_t by_phase[MOVE_PHASES];
	size_t n_active;
};

struct moves *moves_new(void);
void moves_free(struct moves **pp);
/* Call it with every change (NULL: unknown), and when moves_wait is over.
 * If the wall clock is set, all times move with it. Returns true if the moves may differ. */
bool moves_update(struct moves *all, const struct cluster *cl, const struct changes *ch,
	mono_ms mono, wall_ms now);
/* The time until an update is due without a change; -1: never. */
dur_ms moves_wait(const struct moves *all, mono_ms mono);

/* Sorted by topic, partition and broker; NULL after the last. Valid until the next update. */
const struct move *moves_at(const struct moves *all, size_t i);
const struct move *moves_find(const struct moves *all, const char *key);
const struct move_totals *moves_totals(const struct moves *all);
/* The size of the move's copy on this broker, as the move's progress counts it; -1: unknown. */
int64_t move_copy_size(const struct move *mv, int32_t broker);
/* A moment, on the wall clock as it is set now. */
wall_ms moves_wall(const struct moves *all, mono_ms at);

static inline bool move_is_between_dirs(const struct move *mv)
{
	return mv->to_dir != NULL;
}

static inline bool move_is_active(const struct move *mv)
{
	return mv->phase < MOVE_LEFTOVER;
}

static inline bool move_has_ended(const struct move *mv)
{
	return mv->phase > MOVE_LEFTOVER;
}

static inline bool move_waits_for_controller(const struct move *mv)
{
	return mv->blocker == MOVE_CONTROLLER || mv->blocker == MOVE_NO_CONTROLLER;
}

static inline wall_ms move_phase_since(const struct move *mv)
{
	return mv->steps[mv->n_steps - 1].at;
}

#endif
