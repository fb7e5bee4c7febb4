/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Fair shares: the most even division of bytes, replicas or leaders that racks and disks allow.
 * Nodes are brokers, or the log dirs of one broker, and are named by their index. Pure.
 */
#ifndef CORE_REASSIGN_SHARES_H
#define CORE_REASSIGN_SHARES_H

#include "core/reassign/plan_facts.h"

enum { SHARE_UNPLACED = -1 };

/* The disks of a node. Log dirs that share a volume have equal parts of it. */
struct share_disks {
	int64_t size;    /* -1: unknown */
	int64_t foreign; /* the used bytes that are no replicas */
	int64_t limit;   /* goals fill them up to this */
	/* An empty log dir may be on a shared volume unseen. Sizes differ only beyond that doubt.
	 */
	int64_t least_size, most_size;
};

struct share_node {
	int rack;        /* the index of the rack's first node; a node without a rack is alone */
	bool takes_part; /* the other nodes keep what they have, and have no share */
	struct share_disks disks;
	int64_t stored; /* the bytes of its replicas before the plan */

	/* Set by shares_fit_brokers or shares_fit_dirs. */
	double weight;   /* shares are in proportion to this */
	double most;     /* the largest part of the whole that it may have; 1: no limit */
	bool is_stopped; /* its disks keep its share of the bytes below the others' */
};

/* The sums of some partitions. */
struct shares;

struct share_disks share_disks_of_broker(const struct plan_facts *fa, const struct broker *br);
struct share_disks share_disks_of_dir(
	const struct plan_facts *fa, const struct broker *br, const struct disk_dir *dir);

/*
 * Brokers have equal shares of the `bytes` that they must store. If their disks are unequal, a
 * share stops where its broker would be over half full, and fuller than the fullest broker is
 * today. While other brokers have room, it also stops where the `tolerance` of a goal could take
 * the broker above its limit.
 */
void shares_fit_brokers(struct share_node *nodes, int n, int64_t bytes, int tolerance);
/*
 * Log dirs have equal shares. If their disks are unequal, or if that would take one above its
 * limit without need, the shares make them equally full.
 */
void shares_fit_dirs(struct share_node *nodes, int n, int64_t bytes);

/* Borrows the nodes. */
struct shares *shares_new(const struct share_node *nodes, int n);
void shares_free(struct shares **pp);
/*
 * Adds a partition whose replicas each weigh `weight`; a negative weight takes it back. `list` has
 * the node of each replica. In a balance, each replica may move if the rack spread gets no worse.
 * Otherwise only the SHARE_UNPLACED replicas are free, and go to the best racks.
 */
void shares_add(struct shares *sh, int64_t weight, const int *list, int n, bool is_balance);
/* Writes the share of each node to `out`. */
void shares_divide(const struct shares *sh, double *out);
void shares_clear(struct shares *sh);
/* The same without racks, for leaders. */
void shares_divide_evenly(const struct share_node *nodes, int n, int64_t total, double *out);
/* The same without limits, for log dirs. Writes only the shares of the nodes that take part. */
void shares_divide_by_weight(const struct share_node *nodes, int n, double total, double *out);

/* How far some nodes are from their shares. */
struct share_gap {
	double margin;        /* the part of a share by which a node may differ from it */
	double surplus, lack; /* beyond the margin */
};

void share_gap_add(struct share_gap *gap, int64_t value, double share);
/* The least that must move to close the gap, if replicas could be cut into pieces. */
double share_gap_least_change(const struct share_gap *gap);

#endif
