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

/*
 * Outside the band, one byte less of distance is worth so many copied bytes. A shift between two
 * nodes counts at both, so copies must shift at least 1 % of their size.
 */
enum { COPIED_PER_DISTANCE = 50 };

static inline bool score_is_better(struct score a, struct score b)
{
	if (a.distance == b.distance)
		return a.copied < b.copied;
	if (a.distance <= 0 || b.distance <= 0)
		return a.distance < b.distance;
	if (a.distance < b.distance)
		return b.distance - a.distance > (a.copied - b.copied) / COPIED_PER_DISTANCE;
	return a.distance - b.distance <= (b.copied - a.copied) / COPIED_PER_DISTANCE;
}

/* Both begin and end with every replica at home, and update `best` if they find a better one. */
void balance_greedily(struct balancer *ba);
void balance_exactly(struct balancer *ba); /* does nothing in a large placement */

#endif
