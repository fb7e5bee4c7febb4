/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the live replicas of an offline partition hold, which of them is the best, and what its
 * election costs. The facts come from a round with SURVEY_OFFLINE. Pure.
 */
#ifndef CORE_RESCUE_OFFLINE_H
#define CORE_RESCUE_OFFLINE_H

#include "core/groups/next.h"

#define REMOTE_METADATA_TOPIC "__remote_log_metadata"
#define REMOTE_METADATA_PRICE \
	"Kafka forgets each remote segment whose entry is lost, in any tiered topic. Consumers " \
	"can't read those records any more."

/* -1 or {0}: unknown. */
struct replica_log {
	int32_t broker;
	int32_t epoch; /* of its last batch */
	int64_t end, high_watermark;
	wall_ms newest;
	int32_t n_transactions; /* open */
	int16_t error;
	enum { BATCH_UNREAD, BATCH_FOUND, BATCH_NONE } batch;
	bool is_remote;      /* only remote storage has the last batch */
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
	struct ids waiting_for;         /* the replicas that could lead without a rescue */
	struct ids stopped_copies;      /* the other replicas on brokers that are down */
	struct replica_log *candidates; /* the live replicas, best first; none: recreate */
	size_t n_candidates;
	int32_t leader, kafka_choice; /* BROKER_NONE: there is none */
	int64_t end;                  /* of the log afterwards; -1: unknown */
	int64_t lost;                 /* at least; -1: unknown */
	bool has_failed_disk;         /* under another replica, which may be better */
	bool has_lost_eligible;
	enum know remote_data;
	/* The last leader, if it runs again but Kafka waits for another replica. Else BROKER_NONE.
	 */
	int32_t returned;
	int64_t cut; /* at most, from its log when that replica returns; -1: unknown */
	enum rescue_obstacle obstacle;
	const char *why; /* the obstacle, in sentences */
};

/* The partition is offline. The arena owns the result's lists and texts. */
struct rescue_option rescue_option_of(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, struct arena *ar);

/* No replica is missing, and none is known to have had more than the best one. */
bool rescue_keeps_all(const struct rescue_option *op);

/* A broker that starts, or gets a replica, may then not find the segments in remote storage. */
bool remote_metadata_is_offline(const struct cluster *cl);

/* Of an offline partition. BROKER_NONE: unknown. */
int32_t partition_last_leader(const struct partition *pt);
/* Kafka has erased which replicas may lead, so only a rescue ends the outage (KAFKA-16540). */
bool partition_has_lost_eligible(const struct partition *pt);

/* What the return of a broker, or of its disk, does to the offline partitions of all topics. */
struct start_risk {
	size_t n_cut;        /* it would lead them, and may have less than their last leader */
	int32_t last_leader; /* of one of these; one that is still away, if there is any */
	bool is_back;        /* `last_leader` is */
	bool is_mutual;      /* `last_leader` should in turn wait for this broker */
	size_t n_stranded;   /* they have lost their eligible replicas, so they stay offline */
};
struct start_risk start_risk_of(const struct cluster *cl, int32_t broker);

/* Of some options. All zero: none. */
struct rescue_sum {
	size_t n, n_blocked;
	size_t n_recreated, n_emptied;   /* those without a live replica; those that start empty */
	size_t n_tiered, n_maybe_tiered; /* of those that start empty */
	size_t n_whole,
		n_losing;   /* rescue_keeps_all(); they keep records and lose some for certain */
	size_t n_undated;   /* they keep records, and the time of the last is unknown */
	int64_t lost;       /* at least; 0: unknown */
	wall_ms kept_until; /* the earliest; {0}: none is known */
};
void rescue_sum_add(struct rescue_sum *sum, const struct rescue_option *op);
/* What is lost, in sentences. */
const char *rescue_price(const struct rescue_sum *sum, wall_ms now, struct arena *ar);

const char *rescue_obstacle_name(enum rescue_obstacle obstacle);
/* What the group gets next when the log has been cut to `end`, which may be -1. */
struct next_read group_after_rescue(
	const struct consumer_group *gr, const char *topic, int32_t partition, int64_t end);
bool group_is_beyond(
	const struct consumer_group *gr, const char *topic, int32_t partition, int64_t end);
/* The outcomes for groups beyond the end, in sentences. Share groups have no policy for this. */
const char *rescue_reader_outcomes(bool has_policy, int64_t at_stake, struct arena *ar);

/* ---- for the rounds ---- */

struct next_step;

/* Adds step `stage` of the survey, from 0. False: no step follows. */
bool query_offline(struct next_step *ns, int stage);
void offline_take(const struct cluster *cl, const struct event *ev);
void offline_publish(struct traffic *tr);

#endif
