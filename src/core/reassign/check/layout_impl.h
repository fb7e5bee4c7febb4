/* SPDX-License-Identifier: Apache-2.0 */
/* What the files that measure a layout share. */
#ifndef CORE_REASSIGN_CHECK_LAYOUT_IMPL_H
#define CORE_REASSIGN_CHECK_LAYOUT_IMPL_H

#include "core/reassign/measures.h"
#include "core/reassign/plan_goal.h"
#include "core/reassign/plan_layout.h"
#include "core/reassign/shares.h"

enum { NO_PLACE = -1 };

struct layout_replica {
	int64_t bytes; /* of its log */
	int node;
	int dir; /* an index into the layout's dirs; NO_PLACE: unknown, or Kafka chooses */
	bool can_lead;
};

struct replica_list {
	const struct layout_replica *v;
	int n;
};

struct layout_part {
	struct replica_list lists[LAYOUT_SIDES]; /* the same array if the plan has no entry */
	int64_t bytes;                           /* 0 if it is unknown */
	int32_t id;
	bool is_unsized;
	bool is_busy; /* moving, offline or queued for deletion */
};

/* The sums of a large topic, or of a topic of coordinators. */
struct topic_spread {
	bool is_large, coordinates;
	int64_t *replicas[LAYOUT_SIDES], *leaders[LAYOUT_SIDES]; /* of each node */
	struct shares *shares[LAYOUT_SIDES];
};

struct layout_topic {
	const char *name;
	struct layout_part *parts; /* sorted by id */
	size_t n_parts;
	int64_t bytes;
	struct topic_spread *spread; /* NULL: the topic isn't measured on its own */
};

struct dir_sums {
	int64_t bytes, replicas, large_replicas;
};

struct layout_dir {
	const char *path;
	int node;
	bool takes_part;
	struct share_disks disks;
	int volume;          /* the first log dir that shares its space; an index like `dir` */
	int64_t room;        /* below the fill limit, now */
	int64_t other_bytes; /* of logs that belong to no assignment */
	struct dir_sums sums[LAYOUT_SIDES];
};

struct node_sums {
	struct layout_load load;
	int64_t n_unsized, n_unsized_led;
	struct dir_sums unplaced; /* the replicas without a log dir */
};

/* A broker. */
struct layout_node {
	int32_t id;
	bool is_up, has_rack;
	bool is_usable;   /* up, and neither cordoned nor excluded */
	bool is_relieved; /* a goal takes replicas from it */
	bool is_demoted, is_target;
	int first_dir, n_dirs;
	struct node_sums sums[LAYOUT_SIDES];
	int64_t sent, received;

	/* While a slice of the cluster is read. */
	const struct disks *disks;
	size_t next_log;
	const char *log_topic; /* the broker's copy of the name of the topic being read */
	size_t log_topic_at;   /* the number of that topic, from 1 */
};

/* The values of one measure at its places, which are nodes or log dirs. */
struct layout_gauge {
	enum measure measure;
	const struct layout_topic *topic; /* NULL: all topics */
	bool is_of_dirs;
	int n;
	int64_t *values[LAYOUT_SIDES];
	double *ideals[LAYOUT_SIDES]; /* negative: the place takes no part */
};

/* A place that is outside the limit of its measure. */
struct uneven_case {
	struct layout_gauge gauge;
	int place;
	int64_t limit; /* that the value is beyond */
	double excess; /* how far, as a part of the ideal */
	bool is_high, is_worse;
};

struct plan_layout {
	const struct plan *plan;
	const struct plan_facts *fa;
	const struct goal *goal; /* the last one; NULL: none */
	bool is_past;
	bool is_balance; /* of bytes between brokers, so every replica may move */
	struct arena *ar;

	struct layout_node *nodes; /* sorted by id */
	int n_nodes;
	struct layout_dir *dirs;
	int n_dirs;
	struct layout_topic *topics; /* sorted by name */
	size_t n_topics, cap_topics;
	bool is_read;
	bool lacks_sizes; /* a broker that is up hasn't reported them */
	int64_t n_parts, bytes, largest;

	/* These sums need no shares. */
	int32_t *heirs[LAYOUT_SIDES]; /* partitions, by their first and then their second node */
	int64_t n_changed, copied, n_copies;

	/* These depend on who takes part. They include the first `n_shared` topics. */
	size_t n_shared;
	struct share_node *members[LAYOUT_SIDES];
	struct shares *byte_shares[LAYOUT_SIDES], *replica_shares[LAYOUT_SIDES];
	int n_members[LAYOUT_SIDES], n_racks[LAYOUT_SIDES];
	int64_t n_crowded; /* partitions that could be in more racks after the plan */

	/* Valid until the next edit. */
	bool is_judged;
	struct arena *judged;
	struct layout_verdict verdict;
	struct uneven_case worst;
	struct uneven_case worst_bytes; /* valid if `uneven` has MEASURE_BYTES */
	unsigned uneven;                /* a bit for each measure that is outside its limit */
	double *fair_bytes;
};

/* Why a partition can't even out a case. Each is harder to remove than the one before. */
enum obstacle {
	OBSTACLE_NONE,
	OBSTACLE_PINNED,
	OBSTACLE_MAX_BYTES,
	OBSTACLE_SELECTION,
	OBSTACLE_OUT_OF_SYNC,
	OBSTACLE_BUSY,
	OBSTACLE_DOWN,
	OBSTACLE_NO_TARGET,
	OBSTACLE_FULL,
	OBSTACLE_TOO_LARGE,
	OBSTACLE_RACKS,
	OBSTACLE_NO_REPLICA,
	OBSTACLE_GIANT, /* one partition is larger than a share */
	OBSTACLES
};

struct uneven_cause {
	enum obstacle obstacle;
	/* A partition that has this obstacle; NULL with OBSTACLE_NONE. */
	const struct layout_topic *topic;
	const struct layout_part *part;
};

/* layout.c */
/* Counts the shares again if an edit has changed who takes part. */
void layout_update_members(struct plan_layout *lay);
/* The replica on a node, or NULL. */
const struct layout_replica *replica_on(struct replica_list list, int node);
/* The node that the new replicas copy from, if a leader that has the data is elected first. */
int layout_sender(const struct layout_part *part);

/* layout_judge.c */
bool measure_is_of_leaders(enum measure measure);
bool measure_is_in_bytes(enum measure measure);
/* The goal tries to bring the measure inside its limit. */
bool layout_repairs(const struct plan_layout *lay, enum measure measure, bool is_of_dirs);
/* The goal balances brokers, and the verdict leaves out none of its measures. */
bool layout_is_whole_balance(const struct plan_layout *lay);
/* The node whose loss gives the most leaders to `heir`. */
int layout_worst_loss(const struct plan_layout *lay, enum layout_side side, int heir);

/* layout_cause.c */
struct uneven_cause layout_cause(const struct plan_layout *lay, const struct plan_marks *pins);

#endif
