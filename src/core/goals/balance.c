/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Balances brokers or log dirs. Objective, in this order: the smallest total distance of the loads
 * from the band, the least weight copied, even loads. No partition's rack spread gets worse.
 * If the band is out of reach, a smaller distance must be worth its copies (score_is_better).
 */
#include "balancer.h"
#include "optimise.h"

static bool can_help(const struct replica *re)
{
	const struct part *part = re->part;

	return part->weight > 0 && (!part->slack || part->slack[re->home].give >= part->share);
}

bool balance_loads(struct placement *pm)
{
	return balance_into(pm, placement_load_band(pm));
}

bool balance_into(struct placement *pm, struct band band)
{
	struct balancer ba = { .pm = pm, .band = band };

	for (int i = 0; i < pm->n_nodes; i++)
		if (pm->nodes[i].is_up)
			ba.best_score.distance += band_distance(ba.band, pm->nodes[i].load);
	if (ba.best_score.distance == 0)
		return true;
	struct replicas all = placement_select(pm, can_help);

	/* Each pass over the replicas misses the cache, so the loops do all that they can. */
	ba.set.v = all.v;
	ba.best = placement_array(pm, all.n, struct spot);
	for (size_t i = 0; i < all.n; i++)
		if (pm->nodes[all.v[i]->home].is_up) {
			ba.best[ba.set.n] = replica_spot(all.v[i]);
			ba.set.v[ba.set.n++] = all.v[i];
		}
	balance_greedily(&ba);
	balance_exactly(&ba);

	struct replicas copies = { ba.set.v, 0 };

	for (size_t i = 0; i < ba.set.n; i++) {
		placement_put(pm, ba.set.v[i], ba.best[i]);
		if (replica_is_copy(ba.set.v[i]))
			copies.v[copies.n++] = ba.set.v[i];
	}
	even_out(pm, copies);
	for (int i = 0; i < pm->n_nodes; i++)
		if (pm->nodes[i].is_up && band_distance(ba.band, pm->nodes[i].load) > 0)
			return false;
	return true;
}
