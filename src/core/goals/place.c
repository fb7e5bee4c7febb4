/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Places the replicas that a goal must copy. Objective, in this order: the fewest replicas without
 * a place, the best rack spread, the fewest on silent brokers, even loads, even numbers of
 * leaders and of replicas.
 *
 * The heaviest replica goes first, to the emptiest node. If disks are in the way, other copies
 * make room, and tight packing is tried. A few replicas are also searched exhaustively.
 */
#include <string.h>

#include "optimise.h"

enum { SEARCH_REPLICAS_MAX = 48, SEARCH_STEPS = 1500000, EVICT_STEPS = 3000000 };
enum { IMPROVE_REPLICAS_MAX = 100000 }; /* with more, the first pass is even enough */
enum { UNPLACED, CROWDING, ON_SILENT, LOADS, LEADERS, COUNTS, CRITERIA };

struct placer {
	struct placement *pm;
	struct replicas set;
	struct spot *best;
	int64_t best_score[CRITERIA];
	bool lacks_room; /* a full disk has kept a replica from its best rack, or from any node */
	long steps;
};

static bool is_unplaced(const struct replica *re)
{
	return re->node == NOWHERE;
}

static bool ends_partition(struct replicas set, size_t i)
{
	return i + 1 == set.n || set.v[i + 1]->part != set.v[i]->part;
}

static void keep_if_best(struct placer *pl)
{
	const struct placement *pm = pl->pm;
	int64_t score[CRITERIA] = { [LOADS] = placement_unevenness(pm) };

	for (size_t i = 0; i < pl->set.n; i++) {
		score[UNPLACED] += is_unplaced(pl->set.v[i]);
		if (ends_partition(pl->set, i))
			score[CROWDING] += placement_crowding(pm, pl->set.v[i]->part);
	}
	for (const struct node *node = pm->nodes; node < pm->nodes + pm->n_nodes; node++) {
		score[ON_SILENT] += node->is_silent ? node->n_replicas : 0;
		score[LEADERS] += (int64_t)node->n_leaders * node->n_leaders;
		score[COUNTS] += (int64_t)node->n_replicas * node->n_replicas;
	}
	if (ranks_before(score, pl->best_score, CRITERIA)) {
		memcpy(pl->best_score, score, sizeof(score));
		placement_save(pl->set, pl->best);
	}
}

static void unplace_all(struct placer *pl)
{
	for (size_t i = 0; i < pl->set.n; i++)
		placement_move(pl->pm, pl->set.v[i], NOWHERE);
}

/* The fewest rack mates that the replica could have if disks were endless; -1: no candidate. */
static int fewest_mates(const struct placement *pm, const struct replica *re)
{
	int fewest = -1;

	for (int node = 0; node < pm->n_nodes && fewest != 0; node++)
		if (pm->nodes[node].is_open &&
			(fewest < 0 || placement_rack_mates(pm, re, node) < fewest) &&
			placement_is_candidate(pm, re, node))
			fewest = placement_rack_mates(pm, re, node);
	return fewest;
}

/* Tries to place a replica where it has at most `mates` rack mates. */
typedef bool place_fn(struct placement *pm, struct replica *re, int mates);

static bool place_evenly(struct placement *pm, struct replica *re, int mates)
{
	int best = NOWHERE;

	for (int node = 0; node < pm->n_nodes; node++)
		if (pm->nodes[node].is_open &&
			(best == NOWHERE || even_prefers(pm, re, node, best)) &&
			placement_rack_mates(pm, re, node) <= mates &&
			placement_accepts(pm, re, node))
			best = node;
	placement_move(pm, re, best);
	return best != NOWHERE;
}

static bool place_tightly(struct placement *pm, struct replica *re, int mates)
{
	struct spot best = { NOWHERE, NOWHERE };
	int64_t least = INT64_MAX;

	for (struct spot at = { 0, 0 }; at.node < pm->n_nodes; at.node++)
		for (at.disk = 0; at.disk < pm->nodes[at.node].n_disks; at.disk++) {
			const struct disk *disk = &pm->nodes[at.node].disks[at.disk];
			int64_t room = disk->has_limit ? disk->room : -1;

			if (room < least && placement_fits(pm, re->part, at) &&
				placement_rack_mates(pm, re, at.node) <= mates &&
				placement_is_candidate(pm, re, at.node)) {
				least = room;
				best = at;
			}
		}
	placement_put(pm, re, best);
	return best.node != NOWHERE;
}

/* Gives the replica the place of another copy that can go elsewhere. */
static bool place_by_evicting(struct placer *pl, struct replica *re, int mates)
{
	struct placement *pm = pl->pm;

	for (size_t i = pl->set.n; i-- > 0 && pl->steps > 0; pl->steps--) {
		struct replica *other = pl->set.v[i];
		struct spot was = replica_spot(other);

		if (is_unplaced(other) || placement_rack_mates(pm, re, was.node) > mates)
			continue;
		int other_mates = placement_rack_mates(pm, other, was.node);

		placement_move(pm, other, NOWHERE);
		if (placement_accepts(pm, re, was.node)) {
			pl->steps -= pm->n_nodes;
			placement_move(pm, re, was.node);
			if (place_evenly(pm, other, other_mates))
				return true;
			placement_move(pm, re, NOWHERE);
		}
		placement_put(pm, other, was);
	}
	return false;
}

static void place_in_best_rack(struct placer *pl, struct replica *re, place_fn *place)
{
	int mates = fewest_mates(pl->pm, re);

	if (mates >= 0 && !place(pl->pm, re, mates) && !place_by_evicting(pl, re, mates))
		pl->lacks_room = true;
}

static void place_in_any_rack(struct placer *pl, struct replica *re, place_fn *place)
{
	if (!place(pl->pm, re, re->part->n)) {
		place_by_evicting(pl, re, re->part->n);
		return;
	}
	placement_move(pl->pm, re, NOWHERE);
	for (int mates = 0; is_unplaced(re); mates++)
		place(pl->pm, re, mates);
}

static void place_greedily(struct placer *pl, place_fn *place)
{
	struct replica **v = pl->set.v;

	pl->steps = EVICT_STEPS / pl->pm->n_sharing;
	for (size_t i = 0; i < pl->set.n; i++)
		if (v[i]->only != NOWHERE)
			place_in_best_rack(pl, v[i], place);
	for (size_t i = 0; i < pl->set.n; i++)
		if (v[i]->only == NOWHERE)
			place_in_best_rack(pl, v[i], place);
	for (size_t i = 0; i < pl->set.n && pl->lacks_room; i++)
		if (is_unplaced(v[i]))
			place_in_any_rack(pl, v[i], place);
}

/* Tries every place for the replicas from `i` on. Stops if they can't beat the best score. */
static void search(struct placer *pl, size_t i, int64_t unplaced, int64_t crowding)
{
	struct placement *pm = pl->pm;
	int64_t bound[] = { [UNPLACED] = unplaced, [CROWDING] = crowding };

	if (pl->steps <= 0 || ranks_before(pl->best_score, bound, ON_SILENT))
		return;
	pl->steps -= pm->n_nodes;
	if (i == pl->set.n) {
		keep_if_best(pl);
		return;
	}
	struct replica *re = pl->set.v[i];
	int64_t others = crowding - placement_crowding(pm, re->part);

	for (struct spot at = { 0, 0 }; at.node < pm->n_nodes; at.node++) {
		if (!placement_is_candidate(pm, re, at.node))
			continue;
		int roomiest = placement_best_disk(pm, re->part, at.node);

		for (at.disk = 0; at.disk < pm->nodes[at.node].n_disks; at.disk++) {
			if (pl->lacks_room ? !placement_fits(pm, re->part, at)
					   : at.disk != roomiest)
				continue;
			placement_put(pm, re, at);
			search(pl, i + 1, unplaced, others + placement_crowding(pm, re->part));
			placement_move(pm, re, NOWHERE);
		}
	}
	/* A plan that leaves a replica out can't run, so only an optional copy is worth leaving. */
	if (pm->needs_own_rack)
		search(pl, i + 1, unplaced + 1, crowding);
}

static void place_exhaustively(struct placer *pl)
{
	int64_t crowding = 0;

	unplace_all(pl);
	for (size_t i = 0; i < pl->set.n; i++)
		if (ends_partition(pl->set, i))
			crowding += placement_crowding(pl->pm, pl->set.v[i]->part);
	pl->steps = (pl->lacks_room ? 10 * SEARCH_STEPS : SEARCH_STEPS) / pl->pm->n_sharing;
	search(pl, 0, 0, crowding);
}

static void even_out_best(struct placer *pl)
{
	placement_restore(pl->pm, pl->set, pl->best);
	even_out(pl->pm, pl->set);
}

void place_replicas(struct placement *pm)
{
	struct placer pl = { pm, placement_select(pm, is_unplaced), .best_score = { INT64_MAX } };

	pl.best = placement_array(pm, pl.set.n, struct spot);
	place_greedily(&pl, place_evenly);
	if (!pl.lacks_room && pl.set.n * (size_t)pm->n_sharing > IMPROVE_REPLICAS_MAX)
		return;
	keep_if_best(&pl);
	if (pl.lacks_room) {
		unplace_all(&pl);
		place_greedily(&pl, place_tightly);
		keep_if_best(&pl);
	}
	even_out_best(&pl);
	if (pl.set.n <= SEARCH_REPLICAS_MAX) {
		keep_if_best(&pl);
		place_exhaustively(&pl);
		even_out_best(&pl);
	}
}
