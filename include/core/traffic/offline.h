/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the live replicas of an offline partition hold, which of them is the best, and what its
 * election costs. The facts come from a round with SURVEY_OFFLINE. Pure.
 */
#ifndef CORE_TRAFFIC_OFFLINE_H
#define CORE_TRAFFIC_OFFLINE_H

#include "core/traffic/traffic.h"

/* -1 or {0}: unknown. */
struct replica_log {
	int32_t broker;
	int32_t epoch; /* of its last batch */
	int64_t end, high_watermark;
	wall_ms newest;
	int32_t n_transactions; /* open */
	int16_t error;
	enum { BATCH_UNREAD, BATCH_FOUND, BATCH_NONE } batch;
	const char *failure; /* of a request */
};

enum rescue_obstacle {
	RESCUE_POSSIBLE,
	RESCUE_UNREAD, /* a live replica can't be compared */
	RESCUE_ELECTING,
	RESCUE_NEVER_LED,
	RESCUE_MOVING /* `leader` is valid */
};

/* The way out for one offline partition. */
struct rescue_option {
	struct ids waiting_for;         /* the replicas that could lead without loss */
	struct replica_log *candidates; /* the live replicas, best first; none: recreate */
	size_t n_candidates;
	int32_t leader, kafka_choice; /* BROKER_NONE: there is none */
	int64_t end;                  /* of the log afterwards; -1: unknown */
	int64_t lost;                 /* at least; -1: unknown */
	bool has_failed_disk;         /* under another replica, which may be better */
	enum rescue_obstacle obstacle;
	const char *why; /* the obstacle, in sentences */
};

/* The partition is offline. The arena owns the result's lists and texts. */
struct rescue_option rescue_option_of(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, struct arena *ar);

/* Of some options. All zero: none. */
struct rescue_sum {
	size_t n, n_blocked;
	size_t n_recreated, n_emptied; /* those without a live replica; those that start empty */
	size_t n_undated;              /* they keep records, and the time of the last is unknown */
	int64_t lost;                  /* at least; 0: unknown */
	wall_ms kept_until;            /* the earliest; {0}: none is known */
};
void rescue_sum_add(struct rescue_sum *sum, const struct rescue_option *op);
/* What is lost, in sentences. */
const char *rescue_price(const struct rescue_sum *sum, wall_ms now, struct arena *ar);

const char *rescue_obstacle_name(enum rescue_obstacle obstacle);
/* The group's offset is known to be above `end`. */
bool group_is_beyond(
	const struct consumer_group *gr, const char *topic, int32_t partition, int64_t end);

#endif
