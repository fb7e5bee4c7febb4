/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the log dirs of the copies, once their brokers are known. */
#include <stdlib.h>

#include "optimise.h"

/* The last small copy that a node got. */
struct disk_turn {
	const struct topic *tp;
	int disk;
};

/* The small copies of one topic take turns, because they may all grow. */
static int next_disk(
	const struct placement *pm, const struct part *part, int node, struct disk_turn last)
{
	int n_disks = pm->nodes[node].n_disks;

	for (int i = 1; last.tp == part->tp && i <= n_disks; i++) {
		struct spot spot = { .node = node, .disk = (last.disk + i) % n_disks };

		if (placement_fits(pm, part, spot))
			return spot.disk;
	}
	return placement_best_disk(pm, part, node);
}

static int in_plan_order(const void *a, const void *b)
{
	const struct replica *x = *(struct replica *const *)a;
	const struct replica *y = *(struct replica *const *)b;

	if (x->part != y->part)
		return x->part < y->part ? -1 : 1;
	return (x > y) - (x < y);
}

/* False if a copy doesn't fit. */
static bool place_again(struct placement *pm, struct replicas copies, const struct spot *spots)
{
	struct disk_turn *turns = placement_array(pm, pm->n_nodes, struct disk_turn);

	for (size_t i = 0; i < copies.n; i++) {
		const struct part *part = copies.v[i]->part;
		struct spot to = { .node = spots[i].node };

		to.disk = next_disk(pm, part, to.node, turns[to.node]);
		if (to.disk == NOWHERE)
			return false;
		placement_put(pm, copies.v[i], to);
		if (placement_is_small(pm, part))
			turns[to.node] = (struct disk_turn){ .tp = part->tp, .disk = to.disk };
	}
	return true;
}

/* The largest copy chooses first. If the copies then don't fit, they keep the search's disks. */
void choose_disks(struct placement *pm)
{
	struct replicas copies = placement_select(pm, replica_is_copy);
	struct spot *spots = placement_array(pm, copies.n, struct spot);
	size_t n_large = 0;

	while (n_large < copies.n && !placement_is_small(pm, copies.v[n_large]->part))
		n_large++;
	qsort(copies.v + n_large, copies.n - n_large, sizeof(*copies.v), in_plan_order);
	for (size_t i = 0; i < copies.n; i++) {
		spots[i] = replica_spot(copies.v[i]);
		placement_put(pm, copies.v[i], NO_SPOT);
	}
	if (place_again(pm, copies, spots))
		return;
	for (size_t i = 0; i < copies.n; i++)
		placement_put(pm, copies.v[i], spots[i]);
}
