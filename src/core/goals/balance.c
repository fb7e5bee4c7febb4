/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Balances brokers or log dirs. Objective, in this order: the smallest total distance of the loads
 * from the band, the least weight copied, even loads. No partition's rack spread gets worse.
 */
#include "balancer.h"
#include "optimise.h"

static bool has_weight(const struct replica *re)
{
	return re->part->weight > 0;
}

bool balance_loads(struct layout *la)
{
	struct balancer ba = { .la = la, .band = layout_load_band(la) };

	for (int i = 0; i < la->n_nodes; i++)
		if (la->nodes[i].is_up)
			ba.best_score.distance += band_distance(ba.band, la->nodes[i].load);
	if (ba.best_score.distance == 0)
		return true;
	struct replicas all = layout_select(la, has_weight);

	ba.set.v = all.v;
	for (size_t i = 0; i < all.n; i++)
		if (la->nodes[all.v[i]->home].is_up)
			ba.set.v[ba.set.n++] = all.v[i];
	ba.best = layout_array(la, ba.set.n, struct spot);
	layout_save(ba.set, ba.best);
	balance_greedily(&ba);
	balance_exactly(&ba);
	layout_restore(la, ba.set, ba.best);

	struct replicas copies = { ba.set.v, 0 };

	for (size_t i = 0; i < ba.set.n; i++)
		if (replica_is_copy(ba.set.v[i]))
			copies.v[copies.n++] = ba.set.v[i];
	even_out(la, copies);
	for (int i = 0; i < la->n_nodes; i++)
		if (la->nodes[i].is_up && band_distance(ba.band, la->nodes[i].load) > 0)
			return false;
	return true;
}
