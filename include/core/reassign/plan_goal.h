/* SPDX-License-Identifier: Apache-2.0 */
/* A goal and its limits, and their text, which plans, drafts and run files store. Pure. */
#ifndef CORE_REASSIGN_PLAN_GOAL_H
#define CORE_REASSIGN_PLAN_GOAL_H

#include "base/err.h"
#include "base/strset.h"
#include "core/reassign/plan.h"

struct replica_name;
struct strbuf;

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
	GOAL_REBALANCE,      /* no argument */
	GOAL_TO,             /* "2,4"; needs `topics` or `replicas` */
	GOAL_DEMOTE,         /* "3" or "3,4" */
	GOAL_REPLACE_LOST,   /* no argument */
	GOAL_FREE,           /* "3:/data/d2=500GB", or "3:/data/d2=all" for all that is selected */
	GOAL_KINDS
};

enum goal_limit {
	LIMIT_TO,              /* "11,12" */
	LIMIT_EXCLUDE_BROKERS, /* "3,4" */
	LIMIT_TOLERANCE,       /* "10" or "2.5%" */
	LIMIT_MAX_BYTES,       /* "500GB" */
	LIMIT_EXCLUDE_TOPIC,   /* a pattern */
	LIMIT_BY,              /* "size" or "traffic" */
	LIMIT_FACTOR,          /* "2" */
	LIMIT_EXCLUDE_DIRS,    /* "3:/data/d2,4:/data/d1" */
	GOAL_LIMITS
};

enum { GOAL_TOLERANCE = 50, GOAL_FREE_ALL = -1 };

struct plan_goal;

struct goal_dir {
	int32_t broker;
	const char *path;
};

struct goal {
	enum goal_kind kind;
	struct arena *ar;        /* has the lists and texts */
	struct ids brokers;      /* in the order given */
	struct ids replacements; /* one for each of `brokers` */
	const char *dir;
	int32_t factor;
	int64_t bytes; /* to free, or GOAL_FREE_ALL */

	/* The limits. */
	struct ids targets;             /* only these receive replicas; empty: all */
	struct ids excluded;            /* these receive neither replicas nor leaders */
	struct goal_dir *excluded_dirs; /* these receive no replicas */
	size_t n_excluded_dirs;
	int tolerance;               /* of a balance, in tenths of a percent */
	int64_t max_bytes;           /* that a balance copies; 0: no limit */
	const char *excluded_topics; /* a pattern; NULL: none */
	bool by_traffic;             /* the balance evens out rates, not sizes */
	int32_t most_replicas;       /* of a drained partition; 0: no limit */
	bool has_limit[GOAL_LIMITS];

	/* Set by plan_goal_read, because the text doesn't have the whole selection. */
	bool had_selection; /* the text names selected topics, partitions or replicas */
	bool had_replicas;  /* partitions or replicas */

	/* The caller sets these after goal_parse. */
	const struct strset *topics; /* only these may move; borrowed; NULL: all */
	/*
	 * Only these may move; borrowed, in any order; none: all. The broker BROKER_NONE selects a
	 * whole partition. GOAL_DRAIN, GOAL_REPLACE, GOAL_REPLACE_LOST, GOAL_TO and the goals for
	 * log dirs move single replicas. The other goals may change a selected replica's partition.
	 */
	const struct replica_name *replicas;
	size_t n_replicas;
	int32_t start, shift; /* of Kafka's layout; -1: kafops chooses */
	bool ignores_racks;   /* in Kafka's layout */
	bool any_log_dir;     /* Kafka chooses the log dirs of added replicas */
};

/* The option's name: "drain", "replication-factor", "broker-list". */
const char *goal_name(enum goal_kind kind);
const char *goal_limit_name(enum goal_limit limit);
bool goal_takes_limit(enum goal_kind kind, enum goal_limit limit);
/* The goal brings bytes or leaders near the mean of the brokers. */
bool goal_balances_brokers(enum goal_kind kind);
/* The goal moves replicas off its `brokers`. */
bool goal_drains_brokers(enum goal_kind kind);
/* The goal changes only the order of replicas, so it needs no sizes. */
bool goal_only_reorders(enum goal_kind kind);
bool goal_empties_dir(const struct goal *goal);
/* Of brokers or of log dirs. */
bool goal_is_balance(enum goal_kind kind);
/* The goal is a balance that includes the broker's disks, so none of them should stay full. */
bool goal_balances_disks_of(const struct goal *goal, int32_t broker);
/* The goal moves replicas or leaders off its `brokers`, or out of its log dir. */
bool goal_relieves(const struct goal *goal);
bool goal_excludes_dir(const struct goal *goal, int32_t broker, const char *path);
bool plan_goal_excludes_dir(const struct plan_goal *all, int32_t broker, const char *path);
void goal_put_excluded_dirs(struct strbuf *out, const struct goal *goal); /* as the limit's text */
/* The goal or its limits name the broker as a target. */
bool goal_names_target(const struct goal *goal, int32_t broker);
/* The broker is one of `brokers`. */
bool goal_names(const struct goal *goal, int32_t broker);
bool goal_excludes(const struct goal *goal, int32_t broker);
/* Checks only the argument's form. Limits may follow the argument: "8 --to 11,12". */
bool goal_parse(
	struct goal *goal, enum goal_kind kind, const char *arg, struct arena *ar, struct err *err);
/* Refuses a limit that doesn't fit the goal or contradicts it. */
bool goal_set_limit(struct goal *goal, enum goal_limit limit, const char *arg, struct err *err);

/*
 * Appends a name for a plan or a run, of at most `max` letters, digits and dashes:
 * "free 3:/srv/kafka/d2=all" becomes "free-3-kafka-d2". `text` may be any text, or NULL.
 */
void goal_put_short_name(struct strbuf *out, const char *text, size_t max);

/* These put all of the result into `ar`. `text` may be any text, or NULL. */
struct plan_goal plan_goal_read(const char *text, struct arena *ar);
/* The text before `later`: "drain 8 --to 11". */
const char *plan_goal_first_text(const struct plan_goal *all, struct arena *ar);
/* For a plan that was made in several steps. `earlier` may be cleared. */
struct plan_goal plan_goal_add(
	const struct plan_goal *earlier, const struct goal *goal, struct arena *ar);
struct plan_goal plan_goal_undo(const struct plan_goal *done, struct arena *ar);

#endif
