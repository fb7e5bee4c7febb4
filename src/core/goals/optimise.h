/* SPDX-License-Identifier: Apache-2.0 */
/* The searches that the goals run on a placement. All but disks and traffic lower a score. */
#ifndef CORE_GOALS_OPTIMISE_H
#define CORE_GOALS_OPTIMISE_H

#include "placement.h"

/* replicas.c */
/* Finds a node for each replica that is NOWHERE. A replica that fits nowhere stays so. */
void place_replicas(struct placement *pm);
/* Copies replicas until the nodes are even. No partition's rack spread gets worse. */
struct uneven_topics balance_replicas(struct placement *pm);
/* In a placement of two nodes, moves the least weight that is at least `weight` to node 1. */
void shed_weight(struct placement *pm, int64_t weight);

/* leaders.c: both reorder the lists that aren't fixed. */
/* Changes as few preferred leaders as even leaders need. */
struct uneven_topics balance_leaders(struct placement *pm);
/* Chooses the leader of each partition with `needs_leader`, and changes no other leader. */
void choose_leaders(struct placement *pm);

/* disks.c: gives each copy its disk. */
void choose_disks(struct placement *pm);

/* traffic_balance.c: changes leaders and copies replicas, to lower the highest `led` and `load`. */
void balance_traffic(struct placement *pm);

#endif
