/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Improves the targets of copies. Objective, in this order: rack spread, even loads, even numbers
 * of leaders, even numbers of replicas. It moves one copy or swaps two until nothing improves.
 */
#include "optimise.h"

/* With more copies than SWAP_COPIES_MAX, single moves are fine-grained enough. */
enum { MOVE_STEPS = 8000000, SWAP_STEPS = 2000000, SWAP_COPIES_MAX = 5000 };

bool even_prefers(const struct placement *pm, const struct replica *re, int a, int b)
{
	const struct node *x = &pm->nodes[a], *y = &pm->nodes[b];

	if (x->is_silent != y->is_silent)
		return y->is_silent;
	if (re->part->weight > 0 && x->load != y->load)
		return x->load < y->load;
	if (replica_leads(re) && x->n_leaders != y->n_leaders)
		return x->n_leaders < y->n_leaders;
	if (x->n_replicas != y->n_replicas)
		return x->n_replicas < y->n_replicas;
	return x->other_load < y->other_load;
}

static bool try_move(struct placement *pm, struct replica *re)
{
	struct spot was = replica_spot(re);
	int best = was.node, best_mates = placement_rack_mates(pm, re, best);

	placement_move(pm, re, NOWHERE);
	for (int node = 0; node < pm->n_nodes; node++) {
		if (pm->nodes[node].is_open && even_prefers(pm, re, node, best) &&
			placement_rack_mates(pm, re, node) <= best_mates &&
			placement_accepts(pm, re, node)) {
			best = node;
			best_mates = placement_rack_mates(pm, re, node);
		}
	}
	if (best == was.node)
		placement_put(pm, re, was);
	else
		placement_move(pm, re, best);
	return best != was.node;
}

static bool swap_evens(const struct placement *pm, const struct replica *a, const struct replica *b)
{
	const struct node *x = &pm->nodes[a->node], *y = &pm->nodes[b->node];
	int64_t shift = a->part->weight - b->part->weight; /* `a` isn't lighter */

	if (shift > 0)
		return b->part->weight > 0 && shift < x->load - y->load;
	return (replica_leads(a) - replica_leads(b)) * (x->n_leaders - y->n_leaders) > 1;
}

static bool try_swap(struct placement *pm, struct replica *a, struct replica *b)
{
	struct spot x = replica_spot(a), y = replica_spot(b);

	if (!swap_evens(pm, a, b) ||
		placement_rack_mates(pm, a, y.node) > placement_rack_mates(pm, a, x.node) ||
		placement_rack_mates(pm, b, x.node) > placement_rack_mates(pm, b, y.node))
		return false;
	placement_move(pm, a, NOWHERE);
	placement_move(pm, b, NOWHERE);
	if (placement_accepts(pm, a, y.node) && placement_accepts(pm, b, x.node)) {
		placement_move(pm, a, y.node);
		placement_move(pm, b, x.node);
		return true;
	}
	placement_put(pm, a, x);
	placement_put(pm, b, y);
	return false;
}

static void move_all(struct placement *pm, struct replicas copies)
{
	bool has_moved = true;

	for (size_t steps = 0; has_moved && steps < MOVE_STEPS;
		steps += copies.n * (size_t)pm->n_nodes) {
		has_moved = false;
		for (size_t i = 0; i < copies.n; i++)
			if (replica_is_copy(copies.v[i]))
				has_moved |= try_move(pm, copies.v[i]);
	}
}

/* Neighbours come first: they are of similar weight, so their swaps are the likely ones. */
static bool swap_all(struct placement *pm, struct replicas copies, long *steps)
{
	bool has_swapped = false;

	for (size_t gap = 1; *steps > 0 && gap < copies.n; gap++)
		for (size_t i = 0; i + gap < copies.n; i++, --*steps)
			if (replica_is_copy(copies.v[i]) && replica_is_copy(copies.v[i + gap]))
				has_swapped |= try_swap(pm, copies.v[i], copies.v[i + gap]);
	return has_swapped;
}

/* Gives each copy, largest first, the disk with the most room, unless the copies then don't fit. */
static void choose_disks(struct placement *pm, struct replicas copies)
{
	struct spot *was = placement_array(pm, copies.n, struct spot);

	placement_save(copies, was);
	for (size_t i = 0; i < copies.n; i++)
		if (replica_is_copy(copies.v[i]))
			placement_move(pm, copies.v[i], NOWHERE);
	for (size_t i = 0; i < copies.n; i++) {
		if (copies.v[i]->node == was[i].node)
			continue;
		if (placement_best_disk(pm, copies.v[i]->part, was[i].node) == NOWHERE) {
			placement_restore(pm, copies, was);
			return;
		}
		placement_move(pm, copies.v[i], was[i].node);
	}
}

/* False if each copy has only one possible node, as when a broker is replaced. */
static bool has_choice(const struct placement *pm, struct replicas copies)
{
	for (size_t i = 0; i < copies.n; i++) {
		const struct replica *re = copies.v[i];

		for (int k = 0; k < re->part->n; k++) /* two copies of a partition can swap */
			if (&re->part->replicas[k] != re && replica_is_copy(&re->part->replicas[k]))
				return true;
		for (int node = 0; node < pm->n_nodes; node++)
			if (placement_is_candidate(pm, re, node))
				return true;
	}
	return false;
}

void even_out(struct placement *pm, struct replicas copies)
{
	long steps = SWAP_STEPS / pm->n_sharing;

	do
		move_all(pm, copies);
	while (copies.n <= SWAP_COPIES_MAX && has_choice(pm, copies) &&
		swap_all(pm, copies, &steps));
	choose_disks(pm, copies);
}
