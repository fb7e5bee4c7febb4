/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The optimisers. Each states its objective at the head of its file. Their budgets count steps,
 * not time, so the result is the same on every machine.
 */
#ifndef CORE_GOALS_OPTIMISE_H
#define CORE_GOALS_OPTIMISE_H

#include "placement.h"

/* Finds a node for each replica that is NOWHERE. A replica that fits nowhere stays so. */
void place_replicas(struct placement *pm);
/* Copies replicas until the loads are in their band. False if some load stays outside. */
bool balance_loads(struct placement *pm);
/* The same for a given band. */
bool balance_into(struct placement *pm, struct band band);
/*
 * Chooses each partition's `leader`, which must be 0 or an earlier call's choice. Returns the
 * distance left from the band.
 */
int64_t spread_leaders(struct placement *pm);
/* Changes leaders and copies replicas, to lower the highest `led` and `load` of the nodes. */
void balance_traffic(struct placement *pm);
/* Sends copies to emptier nodes and disks. Copies no more, and makes no rack spread worse. */
void even_out(struct placement *pm, struct replicas copies);
/* Whether `a` is a better node than `b` for a replica that is NOWHERE, racks aside. */
bool even_prefers(const struct placement *pm, const struct replica *re, int a, int b);

#endif
