/* SPDX-License-Identifier: Apache-2.0 */
/* Makes a plan for a goal. The same cluster and goal give the same plan. Pure. */
#ifndef CORE_GOALS_GOAL_H
#define CORE_GOALS_GOAL_H

#include "base/err.h"
#include "base/strset.h"
#include "core/reassign/plan.h"
#include "core/reassign/plan_facts.h"

enum goal_kind {
	GOAL_DRAIN,          /* "8,9" */
	GOAL_REPLACE,        /* "8=11" or "8=11,9=12" */
	GOAL_ADD,            /* "11,12" */
	GOAL_FACTOR,         /* "3" */
	GOAL_FIX_RACKS,      /* no argument */
	GOAL_SPREAD_LEADERS, /* no argument */
	GOAL_DRAIN_DIR,      /* "3:/data/d2" */
	GOAL_BALANCE_DIRS,   /* "3" or "3,4" */
	GOAL_KAFKA_LAYOUT,   /* "1,2,3" */
	GOAL_KINDS
};

struct goal {
	enum goal_kind kind;
	struct ids brokers;      /* in the order given */
	struct ids replacements; /* one for each of `brokers` */
	char *dir;
	int32_t factor;

	/* The caller sets these after goal_parse. */
	const struct strset *topics; /* only these may move; borrowed; NULL: all */
	int32_t start, shift;        /* of Kafka's layout; -1: kafops chooses */
	bool ignores_racks;          /* in Kafka's layout */
	bool any_log_dir;            /* Kafka chooses the log dirs of added replicas */
};

/* The option's name: "drain", "replication-factor", "broker-list". */
const char *goal_name(enum goal_kind kind);
/* Checks only the argument's form. On failure there is nothing to free. */
bool goal_parse(struct goal *goal, enum goal_kind kind, const char *arg, struct err *err);
void goal_fini(struct goal *goal);
/*
 * Adds an entry for each partition that changes, and sets plan->goal. A partition with a replica
 * that can't be placed gets an entry and an error. A goal that doesn't fit the cluster gives an
 * error about the whole plan.
 */
void goal_plan(struct plan *plan, const struct goal *goal, const struct plan_facts *fa);

#endif
