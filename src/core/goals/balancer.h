/* SPDX-License-Identifier: Apache-2.0 */
/* The state that the heuristic and the exact search for a balance share. */
#ifndef CORE_GOALS_BALANCER_H
#define CORE_GOALS_BALANCER_H

#include "placement.h"

struct score {
	int64_t distance; /* from the band, summed over the nodes */
	int64_t copied;   /* weight */
};

struct balancer {
	struct placement *pm;
	struct replicas set; /* those that may move */
	struct band band;
	struct spot *best; /* for each of `set` */
	struct score best_score;
};

static inline bool score_is_better(struct score a, struct score b)
{
	return a.distance != b.distance ? a.distance < b.distance : a.copied < b.copied;
}

/* Both begin and end with every replica at home, and update `best` if they find a better one. */
void balance_greedily(struct balancer *ba);
void balance_exactly(struct balancer *ba); /* does nothing in a large placement */

#endif
