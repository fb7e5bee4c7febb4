/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Places the replicas that a goal must copy. Objective, in this order: the fewest replicas without
 * a place, the best rack spread, even loads, even numbers of leaders and of replicas.
 *
 * The heaviest replica goes first, to the emptiest node. If disks are in the way, other copies
 * make room, and tight packing is tried. A few replicas are also searched exhaustively.
 */
#include <string.h>

#include "optimise.h"

enum { SEARCH_REPLICAS_MAX = 48, SEARCH_STEPS = 1500000, EVICT_STEPS = 3000000 };
enum { UNPLACED, CROWDING, LOADS, LEADERS, COUNTS, CRITERIA };

struct placer {
	struct layout *la;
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
	const struct layout *la = pl->la;
	int64_t score[CRITERIA] = { [LOADS] = layout_unevenness(la) };

	for (size_t i = 0; i < pl->set.n; i++) {
		score[UNPLACED] += is_unplaced(pl->set.v[i]);
		if (ends_partition(pl->set, i))
			score[CROWDING] += layout_crowding(la, pl->set.v[i]->part);
	}
	for (const struct node *node = la->nodes; node < la->nodes + la->n_nodes; node++) {
		score[LEADERS] += (int64_t)node->n_leaders * node->n_leaders;
		score[COUNTS] += (int64_t)node->n_replicas * node->n_replicas;
	}
	if (ranks_before(score, pl->best_score, CRITERIA)) {
		memcpy(pl->best_score, score, sizeof(score));
		layout_save(pl->set, pl->best);
	}
}

static void unplace_all(struct placer *pl)
{
	for (size_t i = 0; i < pl->set.n; i++)
		layout_move(pl->la, pl->set.v[i], NOWHERE);
}

/* The fewest rack mates that the replica could have if disks were endless; -1: no candidate. */
static int fewest_mates(const struct layout *la, const struct replica *re)
{
	int fewest = -1;

	for (int node = 0; node < la->n_nodes && fewest != 0; node++)
		if ((fewest < 0 || layout_rack_mates(la, re, node) < fewest) &&
			layout_is_candidate(la, re, node))
			fewest = layout_rack_mates(la, re, node);
	return fewest;
}

/* Tries to place a replica where it has at most `mates` rack mates. */
typedef bool place_fn(struct layout *la, struct replica *re, int mates);

static bool place_evenly(struct layout *la, struct replica *re, int mates)
{
	int best = NOWHERE;

	for (int node = 0; node < la->n_nodes; node++)
		if ((best == NOWHERE || even_prefers(la, re, node, best)) &&
			layout_rack_mates(la, re, node) <= mates && layout_accepts(la, re, node))
			best = node;
	layout_move(la, re, best);
	return best != NOWHERE;
}

static bool place_tightly(struct layout *la, struct replica *re, int mates)
{
	struct spot best = { NOWHERE, NOWHERE };
	int64_t least = INT64_MAX;

	for (struct spot at = { 0, 0 }; at.node < la->n_nodes; at.node++)
		for (at.disk = 0; at.disk < la->nodes[at.node].n_disks; at.disk++) {
			const struct disk *disk = &la->nodes[at.node].disks[at.disk];
			int64_t room = disk->has_limit ? disk->room : -1;

			if (room < least && layout_fits(la, re->part, at) &&
				layout_rack_mates(la, re, at.node) <= mates &&
				layout_is_candidate(la, re, at.node)) {
				least = room;
				best = at;
			}
		}
	layout_put(la, re, best);
	return best.node != NOWHERE;
}

/* Gives the replica the place of another copy that can go elsewhere. */
static bool place_by_evicting(struct placer *pl, struct replica *re, int mates)
{
	struct layout *la = pl->la;

	for (size_t i = pl->set.n; i-- > 0 && pl->steps > 0; pl->steps--) {
		struct replica *other = pl->set.v[i];
		struct spot was = replica_spot(other);

		if (is_unplaced(other) || layout_rack_mates(la, re, was.node) > mates)
			continue;
		int other_mates = layout_rack_mates(la, other, was.node);

		layout_move(la, other, NOWHERE);
		if (layout_accepts(la, re, was.node)) {
			pl->steps -= la->n_nodes;
			layout_move(la, re, was.node);
			if (place_evenly(la, other, other_mates))
				return true;
			layout_move(la, re, NOWHERE);
		}
		layout_put(la, other, was);
	}
	return false;
}

static void place_in_best_rack(struct placer *pl, struct replica *re, place_fn *place)
{
	int mates = fewest_mates(pl->la, re);

	if (mates >= 0 && !place(pl->la, re, mates) && !place_by_evicting(pl, re, mates))
		pl->lacks_room = true;
}

static void place_in_any_rack(struct placer *pl, struct replica *re, place_fn *place)
{
	if (!place(pl->la, re, re->part->n)) {
		place_by_evicting(pl, re, re->part->n);
		return;
	}
	layout_move(pl->la, re, NOWHERE);
	for (int mates = 0; is_unplaced(re); mates++)
		place(pl->la, re, mates);
}

static void place_greedily(struct placer *pl, place_fn *place)
{
	struct replica **v = pl->set.v;

	pl->steps = EVICT_STEPS;
	unplace_all(pl);
	for (size_t i = 0; i < pl->set.n; i++)
		if (v[i]->only != NOWHERE)
			place_in_best_rack(pl, v[i], place);
	for (size_t i = 0; i < pl->set.n; i++)
		if (v[i]->only == NOWHERE)
			place_in_best_rack(pl, v[i], place);
	for (size_t i = 0; i < pl->set.n && pl->lacks_room; i++)
		if (is_unplaced(v[i]))
			place_in_any_rack(pl, v[i], place);
	keep_if_best(pl);
}

/* Tries every place for the replicas from `i` on. `bound` is the least that they can score. */
static void search(struct placer *pl, size_t i, int64_t unplaced, int64_t crowding)
{
	struct layout *la = pl->la;
	int64_t bound[] = { [UNPLACED] = unplaced, [CROWDING] = crowding };

	if (pl->steps <= 0 || ranks_before(pl->best_score, bound, LOADS))
		return;
	pl->steps -= la->n_nodes;
	if (i == pl->set.n) {
		keep_if_best(pl);
		return;
	}
	struct replica *re = pl->set.v[i];
	int64_t others = crowding - layout_crowding(la, re->part);

	for (struct spot at = { 0, 0 }; at.node < la->n_nodes; at.node++) {
		if (!layout_is_candidate(la, re, at.node))
			continue;
		int roomiest = layout_best_disk(la, re->part, at.node);

		for (at.disk = 0; at.disk < la->nodes[at.node].n_disks; at.disk++) {
			if (pl->lacks_room ? !layout_fits(la, re->part, at) : at.disk != roomiest)
				continue;
			layout_put(la, re, at);
			search(pl, i + 1, unplaced, others + layout_crowding(la, re->part));
			layout_move(la, re, NOWHERE);
		}
	}
	/* A plan that leaves a replica out can't run, so only an optional copy is worth leaving. */
	if (la->needs_own_rack)
		search(pl, i + 1, unplaced + 1, crowding);
}

static void place_exhaustively(struct placer *pl)
{
	int64_t crowding = 0;

	unplace_all(pl);
	for (size_t i = 0; i < pl->set.n; i++)
		if (ends_partition(pl->set, i))
			crowding += layout_crowding(pl->la, pl->set.v[i]->part);
	pl->steps = pl->lacks_room ? 10 * SEARCH_STEPS : SEARCH_STEPS;
	search(pl, 0, 0, crowding);
}

static void even_out_best(struct placer *pl)
{
	layout_restore(pl->la, pl->set, pl->best);
	even_out(pl->la, pl->set);
}

void place_replicas(struct layout *la)
{
	struct placer pl = { la, layout_select(la, is_unplaced), .best_score = { INT64_MAX } };

	pl.best = layout_array(la, pl.set.n, struct spot);
	place_greedily(&pl, place_evenly);
	if (pl.lacks_room)
		place_greedily(&pl, place_tightly);
	even_out_best(&pl);
	if (pl.set.n <= SEARCH_REPLICAS_MAX) {
		keep_if_best(&pl);
		place_exhaustively(&pl);
		even_out_best(&pl);
	}
}
