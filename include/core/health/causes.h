/* SPDX-License-Identifier: Apache-2.0 */
/* The causes behind the findings of a health report, and what each one hurts. Pure. */
#ifndef CORE_HEALTH_CAUSES_H
#define CORE_HEALTH_CAUSES_H

#include "core/health/report.h"

/* The first three lead the list. The others are sorted by their hurt, then in this order. */
enum health_cause_kind {
	CAUSE_NO_CONTROLLER,
	CAUSE_PROBLEM, /* a critical one */
	CAUSE_INTERNAL_DELETING,
	CAUSE_BROKER_DOWN,
	CAUSE_DIR_OFFLINE,
	CAUSE_BROKER_SILENT,
	CAUSE_NO_BROKERS,
	CAUSE_CONTROLLER_LOST,
	CAUSE_NO_LEADER,    /* although no replica that could lead is known to have failed */
	CAUSE_MOVE_HOLDS,   /* the ISR stays too small until an added replica joins it */
	CAUSE_FEW_REPLICAS, /* fewer than min ISR */
	CAUSE_DIR_FULL,
	CAUSE_LISTENER_MISSING,
	CAUSE_LAGGING,
	CAUSE_MOVE_STUCK,
	CAUSE_DELETION_WAITING,
	CAUSE_RUN_UNFINISHED,
	CAUSE_KINDS
};

/* A partition counts only for its worst hurt, but can have several causes. */
enum hurt_kind {
	HURT_OFFLINE,
	/* The leader's replica is in a failed log dir, and a KRaft controller doesn't know that:
	 * always before Kafka 3.7, and on 4.4.0 for a replica that has just been moved. */
	HURT_UNUSABLE,
	HURT_UNDER_MIN,
	HURT_UNDER,
	HURT_KINDS
};

/* Of replicas that are out of sync on a broker that works. */
struct backlog {
	int64_t bytes;    /* at least */
	int64_t throttle; /* the lowest, in bytes/s; INT64_MAX: none */
	bool is_unexplained, is_unmeasured;
};

/* What each cause does to one topic. {0} is empty. */
struct topic_hurts {
	struct topic_hurt {
		enum health_cause_kind kind;
		int32_t broker;
		uint32_t n_partitions[HURT_KINDS];
		uint32_t
			fewest_in_sync[HURT_KINDS]; /* of those partitions; 0 if they are offline */
		struct backlog backlog;
	} *v;
	size_t n;
};

/* `failed` lists the brokers with an offline log dir. If empty, healthy topics are skipped. */
void topic_hurts_find(struct topic_hurts *hurts, const struct cluster *cl, const struct topic *tp,
	const struct ids *failed);
void topic_hurts_fini(struct topic_hurts *hurts);

enum { HURT_NAMED = 8 };

struct hurt {
	size_t n_partitions, n_topics;
	struct hurt_topic {
		const char *name;
		uint32_t n_partitions, fewest_in_sync;
	} worst[HURT_NAMED]; /* nearest to an outage first, then by partitions */
};

/* Borrows from the health input. */
struct health_cause {
	enum health_cause_kind kind;
	int32_t broker; /* or BROKER_NONE */
	size_t variant; /* tells causes of one kind and broker apart */
	struct hurt hurt[HURT_KINDS];
	struct backlog backlog;
	bool is_lost_controller;     /* the broker is also a controller */
	size_t n_moves, n_deletions; /* that it blocks */
	/* The first of each, or NULL. */
	const struct move *move;
	const struct deletion *deletion;
	const struct problem *problem;
	const struct run_entry *run;
	const struct disk_dir *full_dir;
};

/* {0} is empty. */
struct health_causes {
	struct health_cause *v;
	size_t n, cap;
};

/* The caller keeps the sum over all topics until a topic's hurts change. */
void health_causes_add(
	struct health_causes *sum, const char *topic, const struct topic_hurts *hurts);
/* Replaces `out` with all causes, worst first. Reads no partitions. */
void health_causes_of(struct health_causes *out, const struct health_causes *sum,
	const struct health_input *in, const struct health_report *report);
void health_causes_fini(struct health_causes *causes);

#endif
