/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the optimisers work on: replicas on nodes. The nodes are the brokers of a cluster, or the
 * log dirs of one broker. Nodes and disks are named by their index.
 */
#ifndef CORE_GOALS_LAYOUT_H
#define CORE_GOALS_LAYOUT_H

#include "base/mem.h"
#include "core/cluster/cluster.h"

enum { NOWHERE = -1 };

/* No sum of sizes in a layout is larger, so the optimisers' arithmetic can't overflow. */
#define LAYOUT_BYTES_MAX (INT64_C(1) << 56)

struct disk {
	const char *path; /* NULL: the plan doesn't name it */
	int64_t room;     /* bytes at the peak, so a replica that leaves frees nothing */
	int64_t bytes;
	int n_empty; /* copies of empty partitions */
	bool has_limit;
};

struct node {
	int64_t load; /* the sum of the weights */
	int n_replicas, n_leaders;
	int32_t id;   /* of a broker */
	int rack;     /* the first node of its rack; a node without a rack is alone in one */
	bool is_up;   /* counts for the mean */
	bool is_open; /* may receive replicas */
	struct disk *disks;
	int n_disks, default_disk; /* what Kafka takes for "any" */
};

struct replica {
	struct part *part;
	int home, node; /* before and after; NOWHERE: added by the goal, or not placed */
	int disk;       /* of a copy */
	int only;       /* the only node that it may go to; NOWHERE: any */
};

struct part {
	const struct topic *tp;
	const struct partition *pt;
	struct replica *replicas;
	int64_t bytes, weight; /* for disks, and for the balance */
	int64_t crowding;      /* layout_crowding before the plan */
	int n, leader;         /* `leader` is the index of the preferred leader */
	bool is_fixed, can_name_dir;
};

struct layout {
	struct node *nodes;
	int n_nodes;
	struct part *parts; /* in the order of a plan */
	size_t n_parts;
	int64_t mean_bytes;   /* of a partition */
	int n_sharing;        /* layouts that share one budget of steps */
	bool counts_replicas; /* each weight is 1 */
	bool needs_own_rack;  /* a copy may only go to a rack that its partition isn't in */
	struct arena *ar;
};

/* Some replicas of a layout, heaviest first. Those of one partition are adjacent. */
struct replicas {
	struct replica **v;
	size_t n;
};

struct spot {
	int node, disk;
};

/* The loads that count as balanced. */
struct band {
	int64_t low, high;
};

/* Cleared, and freed with the layout. `n` may be 0. */
#define layout_array(la, n, type) ((type *)arena_alloc((la)->ar, ((size_t)(n) + 1) * sizeof(type)))

void layout_init(struct layout *la, size_t n_nodes, size_t most_parts);
void layout_fini(struct layout *la);
struct part *layout_add_part(
	struct layout *la, const struct topic *tp, const struct partition *pt, int most_replicas);
struct replica *layout_add_replica(struct layout *la, struct part *part, int home);
void layout_set_weight(struct layout *la, struct part *part, int64_t weight);
/* The wanted replicas of the partitions that aren't fixed. */
struct replicas layout_select(struct layout *la, bool (*is_wanted)(const struct replica *));

/* These keep loads, counts and room up to date, and check no rule. */
void layout_put(struct layout *la, struct replica *re, struct spot to);
void layout_move(struct layout *la, struct replica *re, int node); /* to layout_best_disk */
void layout_set_leader(struct layout *la, struct part *part, int leader);
void layout_save(struct replicas set, struct spot *spots);
void layout_restore(struct layout *la, struct replicas set, const struct spot *spots);

bool layout_fits(const struct layout *la, const struct part *part, struct spot spot);
/* Of the disks that fit, the one with the most room, else the fewest bytes; or NOWHERE. */
int layout_best_disk(const struct layout *la, const struct part *part, int node);
/* The node is open, and no replica of the partition is, was or must be there. */
bool layout_is_candidate(const struct layout *la, const struct replica *re, int node);
/* The node is a candidate and has room. */
bool layout_accepts(const struct layout *la, const struct replica *re, int node);
/* How many of the partition's other replicas are in the node's rack. */
int layout_rack_mates(const struct layout *la, const struct replica *re, int node);
/* 0 if no two replicas share a rack. Fewer racks give more, then more pairs in one rack. */
int64_t layout_crowding(const struct layout *la, const struct part *part);
/* The sum of the squared loads, scaled to fit. Comparable between layouts of equal total load. */
int64_t layout_unevenness(const struct layout *la);

/* Within 5 % of the mean of the nodes that are up, and at least the whole numbers next to it. */
struct band layout_load_band(const struct layout *la);
struct band layout_leader_band(const struct layout *la);

static inline int64_t above(int64_t value, int64_t limit)
{
	return value > limit ? value - limit : 0;
}

static inline int64_t larger(int64_t a, int64_t b)
{
	return a > b ? a : b;
}

static inline int64_t band_distance(struct band band, int64_t load)
{
	return above(load, band.high) + above(band.low, load);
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
