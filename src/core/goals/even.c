/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Improves the targets of copies. Objective, in this order: rack spread, even loads, even numbers
 * of leaders, even numbers of replicas. It moves one copy or swaps two until nothing improves.
 */
#include "optimise.h"

/* With more copies than SWAP_COPIES_MAX, single moves are fine-grained enough. */
enum { MOVE_STEPS = 8000000, SWAP_STEPS = 2000000, SWAP_COPIES_MAX = 5000 };

bool even_prefers(const struct layout *la, const struct replica *re, int a, int b)
{
	const struct node *x = &la->nodes[a], *y = &la->nodes[b];

	if (re->part->weight > 0 && x->load != y->load)
		return x->load < y->load;
	if (replica_leads(re) && x->n_leaders != y->n_leaders)
		return x->n_leaders < y->n_leaders;
	return x->n_replicas < y->n_replicas;
}

static bool try_move(struct layout *la, struct replica *re)
{
	struct spot was = replica_spot(re);
	int best = was.node, best_mates = layout_rack_mates(la, re, best);

	layout_move(la, re, NOWHERE);
	for (int node = 0; node < la->n_nodes; node++) {
		if (even_prefers(la, re, node, best) &&
			layout_rack_mates(la, re, node) <= best_mates &&
			layout_accepts(la, re, node)) {
			best = node;
			best_mates = layout_rack_mates(la, re, node);
		}
	}
	if (best == was.node)
		layout_put(la, re, was);
	else
		layout_move(la, re, best);
	return best != was.node;
}

static bool swap_evens(const struct layout *la, const struct replica *a, const struct replica *b)
{
	const struct node *x = &la->nodes[a->node], *y = &la->nodes[b->node];
	int64_t shift = a->part->weight - b->part->weight; /* `a` isn't lighter */

	if (shift > 0)
		return b->part->weight > 0 && shift < x->load - y->load;
	return (replica_leads(a) - replica_leads(b)) * (x->n_leaders - y->n_leaders) > 1;
}

static bool try_swap(struct layout *la, struct replica *a, struct replica *b)
{
	struct spot x = replica_spot(a), y = replica_spot(b);

	if (!swap_evens(la, a, b) ||
		layout_rack_mates(la, a, y.node) > layout_rack_mates(la, a, x.node) ||
		layout_rack_mates(la, b, x.node) > layout_rack_mates(la, b, y.node))
		return false;
	layout_move(la, a, NOWHERE);
	layout_move(la, b, NOWHERE);
	if (layout_accepts(la, a, y.node) && layout_accepts(la, b, x.node)) {
		layout_move(la, a, y.node);
		layout_move(la, b, x.node);
		return true;
	}
	layout_put(la, a, x);
	layout_put(la, b, y);
	return false;
}

static void move_all(struct layout *la, struct replicas copies)
{
	bool has_moved = true;

	for (size_t steps = 0; has_moved && steps < MOVE_STEPS;
		steps += copies.n * (size_t)la->n_nodes) {
		has_moved = false;
		for (size_t i = 0; i < copies.n; i++)
			if (replica_is_copy(copies.v[i]))
				has_moved |= try_move(la, copies.v[i]);
	}
}

/* Neighbours come first: they are of similar weight, so their swaps are the likely ones. */
static bool swap_all(struct layout *la, struct replicas copies, long *steps)
{
	bool has_swapped = false;

	for (size_t gap = 1; gap<copies.n && * steps> 0; gap++)
		for (size_t i = 0; i + gap < copies.n; i++, --*steps)
			if (replica_is_copy(copies.v[i]) && replica_is_copy(copies.v[i + gap]))
				has_swapped |= try_swap(la, copies.v[i], copies.v[i + gap]);
	return has_swapped;
}

/* Gives each copy, largest first, the disk with the most room, unless the copies then don't fit. */
static void choose_disks(struct layout *la, struct replicas copies)
{
	struct spot *was = layout_array(la, copies.n, struct spot);

	layout_save(copies, was);
	for (size_t i = 0; i < copies.n; i++)
		if (replica_is_copy(copies.v[i]))
			layout_move(la, copies.v[i], NOWHERE);
	for (size_t i = 0; i < copies.n; i++) {
		if (copies.v[i]->node == was[i].node)
			continue;
		if (layout_best_disk(la, copies.v[i]->part, was[i].node) == NOWHERE) {
			layout_restore(la, copies, was);
			return;
		}
		layout_move(la, copies.v[i], was[i].node);
	}
}

void even_out(struct layout *la, struct replicas copies)
{
	long steps = SWAP_STEPS / la->n_sharing;

	do
		move_all(la, copies);
	while (copies.n <= SWAP_COPIES_MAX && swap_all(la, copies, &steps));
	choose_disks(la, copies);
}
