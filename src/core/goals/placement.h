/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the goals work on: replicas on nodes. The nodes are the brokers of a cluster, or the
 * log dirs of one broker. Nodes and disks are named by their index.
 */
#ifndef CORE_GOALS_PLACEMENT_H
#define CORE_GOALS_PLACEMENT_H

#include "base/mem.h"
#include "core/cluster/cluster.h"
#include "core/reassign/shares.h"

enum { NOWHERE = -1, CROWDING_REPEAT = REPLICAS_MAX * REPLICAS_MAX };

/* No sum of sizes in a placement is larger, so the searches' arithmetic can't overflow. */
#define PLACEMENT_BYTES_MAX (INT64_C(1) << 56)

struct disk {
	const char *path; /* NULL: the plan doesn't name it */
	int64_t room;     /* bytes at the peak, so a replica that leaves frees nothing */
	int64_t stored;   /* before the plan */
	int64_t bytes;    /* with the copies, and without the replicas that leave */
	int n_replicas;   /* the same */
	struct share_disks volume;
	struct disk *neighbour; /* a ring of the disks that share their room; NULL: none does */
	bool has_limit;
};

struct node {
	int64_t load; /* the sum of the weights */
	int64_t led;  /* only in a balance of traffic: the weights that it leads */
	int n_replicas, n_leaders;
	int64_t other_load; /* of a log dir: the part of `load` that is no partition's */
	int64_t stored;     /* the bytes of its replicas before the plan */
	struct share_disks volume;
	int32_t id;       /* of a broker */
	int rack;         /* the first node of its rack; a node without a rack is alone in one */
	bool is_up;       /* counts for the mean */
	bool is_open;     /* may receive replicas */
	bool is_excluded; /* by a limit or an earlier goal: receives neither replicas nor leaders */
	bool is_cordoned; /* the controller refuses each new replica list with this broker */
	bool is_silent;   /* its disks are unknown, so it is the last choice */
	int n_leaving;    /* replicas that moves in progress remove */
	struct disk *disks;
	int n_disks, default_disk; /* what Kafka takes for "any" */
};

struct replica {
	struct part *part;
	int home, node;  /* before and after; NOWHERE: added by the goal, or not placed */
	int disk;        /* of a copy; at home, `old_disk` */
	int old_disk;    /* where it is today, if the goal has read that; else NOWHERE */
	int home_disk;   /* where the goal has put it at home; else NOWHERE */
	int only;        /* the only node that it may go to; NOWHERE: any */
	uint8_t reason;  /* of a copy: the enum measure that has chosen its node, or MEASURES */
	bool is_unfit;   /* to lead: it is lost, or as a leader it could lose records */
	bool is_evicted; /* it moves only because its broker is cordoned */
	bool can_lead;   /* placement_can_lead, while the order is chosen */
};

/* A node with an old copy of a partition, which may be of an earlier topic. */
struct barred {
	int node;
	struct barred *next;
};

struct part {
	const struct topic *tp;
	const struct partition *pt;
	struct replica *replicas;
	struct barred *barred;
	int64_t bytes, weight; /* for disks, and for the balance */
	int64_t crowding;      /* placement_crowding before the plan */
	int n, leader;         /* `leader` is the index of the preferred leader */
	bool is_fixed;         /* the plan may not change it */
	int sender;            /* the node that leads it today, or NOWHERE */
	bool keeps_nodes;      /* a balance may only reorder it */
	bool needs_leader;     /* the goal takes its preferred leader away */
	bool is_of_large_topic;
	bool needs_entry; /* even if no replica is a copy */
	bool can_name_dir;
};

struct placement {
	struct node *nodes;
	int n_nodes;
	struct part *parts; /* in the order of a plan */
	size_t n_parts;
	int64_t mean_bytes;   /* of a partition */
	int64_t budget;       /* the bytes that may still be copied */
	int tolerance;        /* of the bands, in tenths of a percent */
	size_t n_sharing;     /* so many placements share the steps of one search */
	size_t n_steps;       /* that its searches have taken */
	bool has_budget;      /* the operator has limited `budget` */
	bool counts_replicas; /* each weight is 1 */
	bool has_dirs_as_nodes;
	bool evens_each_topic; /* before the totals */
	bool wants_reasons;
	bool was_uneven;     /* a balance has searched for a better layout */
	bool needs_own_rack; /* a copy may only go to a rack that its partition isn't in */
	struct arena *ar;
};

/* Some replicas of a placement, heaviest first. Those of one partition are adjacent. */
struct replicas {
	struct replica **v;
	size_t n;
};

/* Adjacent partitions. */
struct parts {
	struct part *first, *end;
};

/* The selected topics that stay uneven. */
struct uneven_topics {
	const struct topic *example;
	size_t n;
};

struct spot {
	int node, disk;
};

#define NO_SPOT ((struct spot){ NOWHERE, NOWHERE })

/* Cleared, and freed with the placement. `n` may be 0. */
#define placement_array(pm, n, type) \
	((type *)arena_alloc((pm)->ar, ((size_t)(n) + 1) * sizeof(type)))

void placement_init(struct placement *pm, size_t n_nodes, size_t most_parts);
void placement_fini(struct placement *pm);
struct part *placement_add_part(struct placement *pm, const struct topic *tp,
	const struct partition *pt, int most_replicas);
struct replica *placement_add_replica(struct placement *pm, struct part *part, int home);
void placement_set_weight(struct placement *pm, struct part *part, int64_t weight);
/* The wanted replicas of the partitions that aren't fixed. */
struct replicas placement_select(struct placement *pm, bool (*is_wanted)(const struct replica *));

/* Also takes it from the disks that share their room. Negative bytes give it back. */
void disk_take_room(struct disk *disk, int64_t bytes);

/* These keep loads, counts and room up to date, and check no rule. */
void placement_put(struct placement *pm, struct replica *re, struct spot to);
void placement_move(struct placement *pm, struct replica *re, int node); /* to the best disk */
void placement_set_leader(struct placement *pm, struct part *part, int leader);
/* Moves a replica to another place of its list, whose first replica must be the leader. */
void placement_reorder(struct placement *pm, struct part *part, int from, int to);

struct parts placement_parts(const struct placement *pm);
/* Advances to the next topic, or from a cleared `topic` to the first. False at the end. */
bool placement_next_topic(const struct placement *pm, struct parts *topic);

bool placement_fits(const struct placement *pm, const struct part *part, struct spot spot);
/* A disk is chosen for such a partition by its number of replicas, not by its bytes. */
bool placement_is_small(const struct placement *pm, const struct part *part);
/* Of the disks that fit, the emptiest one; or NOWHERE. */
int placement_best_disk(const struct placement *pm, const struct part *part, int node);
bool placement_is_barred(const struct part *part, int node);
/* The node is open and not barred, and no replica of the partition is, was or must be there. */
bool placement_is_candidate(const struct placement *pm, const struct replica *re, int node);
/* The node is a candidate and has room, and the budget allows the copy. */
bool placement_accepts(const struct placement *pm, const struct replica *re, int node);
bool placement_keeps_racks(const struct placement *pm, struct replica *re, int node);
/* The replica's home, or another node that accepts it, and the rack spread gets no worse. */
bool placement_allows(const struct placement *pm, struct replica *re, int node);
/* The node is up, and the replica is new or in sync. */
bool placement_can_lead(const struct placement *pm, const struct replica *re);
/* How many of the partition's other replicas are in the node's rack. */
int placement_rack_mates(const struct placement *pm, const struct replica *re, int node);
/* 0 if no two replicas share a rack. Fewer racks give more, then more pairs in one rack. */
int64_t placement_crowding(const struct placement *pm, const struct part *part);
/* The partition needs an entry in the plan. */
bool placement_changes(const struct part *part);
/* The node that sends the copies. A new `leader` that has the data can be elected first. */
int placement_sender(const struct part *part, int leader);
struct share_node placement_share_node(const struct placement *pm, int at);

/* A fixed sequence below `n`: Knuth's linear congruential generator for MMIX. */
static inline size_t placement_random(uint64_t *state, size_t n)
{
	*state = *state * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
	return (size_t)((*state >> 33) % n);
}

static inline int64_t larger(int64_t a, int64_t b)
{
	return a > b ? a : b;
}

/* Compares two lists of criteria. The first criterion that differs decides. */
static inline bool ranks_before(const int64_t *a, const int64_t *b, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (a[i] != b[i])
			return a[i] < b[i];
	return false;
}

static inline struct spot replica_spot(const struct replica *re)
{
	return (struct spot){ re->node, re->disk };
}

static inline bool replica_is_copy(const struct replica *re)
{
	return re->node != NOWHERE && re->node != re->home;
}

static inline bool replica_leads(const struct replica *re)
{
	return re == &re->part->replicas[re->part->leader];
}

#endif
