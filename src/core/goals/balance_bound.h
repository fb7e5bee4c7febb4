/* SPDX-License-Identifier: Apache-2.0 */
/* Lower bounds for the exact search: the best that the undecided partitions can still achieve. */
#ifndef CORE_GOALS_BALANCE_BOUND_H
#define CORE_GOALS_BALANCE_BOUND_H

#include "balancer.h"

/* A set of nodes is a bit mask. Bit i is the i-th node that is up. */
enum { EXACT_NODES = 8, EXACT_SETS = 1 << EXACT_NODES, EXACT_PARTS = 100 };
enum direction { INWARDS, OUTWARDS, DIRECTIONS };

/* Each total weight that a node can receive or give, ascending. */
struct sums {
	const int64_t *v; /* NULL: too many to list */
	size_t n;
};

/* One partition of the search. An empty level follows the last partition. */
struct level {
	struct part *part;
	unsigned home;
	uint8_t options[EXACT_SETS]; /* the sets that may hold it, fewest copies first */
	int n_options;
	/* Of this partition and all later ones: */
	int64_t gain[EXACT_SETS]; /* the most that a set can gain, and the other nodes lose */
	struct sums sums[DIRECTIONS][EXACT_NODES];
};

/* The loads while the undecided partitions are at home. */
struct node_loads {
	int64_t v[EXACT_NODES];
	int64_t room[EXACT_NODES]; /* the weight that each of `limited` can still receive */
	unsigned limited;
	int n;
	struct band band;
};

/* The least possible distance above and below the band, and the sets of nodes that prove it. */
struct outlook {
	int64_t excess, deficit;
	unsigned too_full, too_empty;
};

/* Fills in `gain` and `sums`, from the options and from the next level. */
void bound_prepare(struct level *level, int n_nodes, struct arena *ar);
struct outlook bound_distance(const struct level *level, const struct node_loads *loads);
/* The least weight to copy for the outlook's distance. The outlook may be an earlier level's. */
int64_t bound_copied(
	const struct level *level, const struct node_loads *loads, const struct outlook *outlook);

#endif
