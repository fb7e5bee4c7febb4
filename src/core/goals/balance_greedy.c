/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The heuristic for the objective of balance.c. A copy of weight w brings the loads at most 2 w
 * nearer to the band. An attempt makes those copies first, from the fullest node to the emptiest,
 * and then the copies that gain w. Single moves and pairs of moves improve the result.
 *
 * The first attempt takes the replicas in a shuffled order, so that a new broker gets a sample of
 * all sizes and not only the busiest partitions. The second takes the heaviest first, which packs
 * better. Both handle huge replicas badly, so further attempts decide about those first.
 */
#include <string.h>

#include "balancer.h"
#include "base/array.h"

enum { ATTEMPTS_MAX = 200, LARGE_SET = 1000, HUGE_SET = 100000 };
enum { ALL_STEPS = 10000000, ATTEMPT_STEPS = 50000, LAST_ATTEMPT_STEPS = 3000000 };
enum { PREFETCH = 24 }; /* replicas ahead; by weight, they are scattered in memory */

/* A part of greedy.queue: the replicas whose home is one node. */
struct range {
	size_t first, next, end;
};

struct queued {
	struct replica *re;
	int64_t weight; /* saves two cache misses for each replica that is too heavy */
};

struct greedy {
	struct placement *pm;
	struct replicas set;
	struct band band, leader_band;
	struct score score;
	int64_t floor; /* no plan that reaches the band copies less */
	int *order;    /* the nodes that are up, emptiest first */
	int n_up;
	struct queued *queue;
	struct range *ranges;
	uint64_t random;
	long steps;
};

static int64_t load_of(const struct greedy *gr, int node)
{
	return gr->pm->nodes[node].load;
}

static bool is_fuller(const struct node *a, const struct node *b)
{
	return a->load != b->load ? a->load > b->load : a->other_load > b->other_load;
}

/* The node comes before its equals, or after them. */
static void insert_node(struct greedy *gr, int node, bool is_first)
{
	const struct node *nodes = gr->pm->nodes, *new = &nodes[node];
	int *order = gr->order;

	if (!new->is_up)
		return;
	size_t n = (size_t)gr->n_up++;
	size_t at = lower_bound(i, n,
		is_first ? is_fuller(new, &nodes[order[i]]) : !is_fuller(&nodes[order[i]], new));

	memmove(&order[at + 1], &order[at], (n - at) * sizeof(*order));
	order[at] = node;
}

/* After a move, the order is that of a stable sort, at a fraction of its cost. */
static void reorder(struct greedy *gr, int from, int to)
{
	int n = 0, *order = gr->order;

	for (int i = 0, end = gr->n_up; i < end; i++) {
		int node = order[n] = order[i];

		n += (node != from) & (node != to);
	}
	gr->n_up = n;
	insert_node(gr, from, false);
	insert_node(gr, to, true);
}

static inline struct score score_after(const struct greedy *gr, const struct replica *re, int node)
{
	int64_t weight = re->part->weight, from = load_of(gr, re->node), to = load_of(gr, node);
	struct score score = gr->score;

	score.distance += band_distance(gr->band, from - weight) - band_distance(gr->band, from);
	score.distance += band_distance(gr->band, to + weight) - band_distance(gr->band, to);
	score.copied += weight * ((node != re->home) - replica_is_copy(re));
	return score;
}

static void move(struct greedy *gr, struct replica *re, int node)
{
	int from = re->node;

	gr->score = score_after(gr, re, node);
	placement_move(gr->pm, re, node);
	reorder(gr, from, node);
}

/* Moves the replica home or to the emptiest node, if the score then beats `bar`. */
static bool move_to_beat(struct greedy *gr, struct replica *re, struct score bar)
{
	int best = NOWHERE;

	gr->steps--;
	if (replica_is_copy(re) && score_is_better(score_after(gr, re, re->home), bar) &&
		placement_allows(gr->pm, re, re->home)) {
		best = re->home;
		bar = score_after(gr, re, best);
	}
	for (int i = 0; i < gr->n_up && score_is_better(score_after(gr, re, gr->order[i]), bar);
		i++) {
		gr->steps--;
		if (placement_allows(gr->pm, re, gr->order[i])) {
			best = gr->order[i];
			break;
		}
	}
	if (best != NOWHERE)
		move(gr, re, best);
	return best != NOWHERE;
}

/* A preferred leader should only move if the balance of the leaders gains from that too. */
static bool is_needed_leader(const struct greedy *gr, const struct replica *re)
{
	int here = gr->pm->nodes[re->node].n_leaders, there = gr->pm->nodes[gr->order[0]].n_leaders;

	return re->part->n > 1 && replica_leads(re) &&
		here <= (there < gr->leader_band.low ? gr->leader_band.low : gr->leader_band.high);
}

static bool give_one(struct greedy *gr, int node, int gain, bool spares_leaders)
{
	struct range *range = &gr->ranges[node];
	int64_t excess = above(load_of(gr, node), gr->band.high);
	int64_t deficit = above(gr->band.low, load_of(gr, gr->order[0]));
	int64_t heaviest = excess + deficit - (gain == 2 ? larger(excess, deficit) : 0);

	if (!gr->pm->counts_replicas && heaviest > gr->pm->budget)
		heaviest = gr->pm->budget;
	while (heaviest > 0 && load_of(gr, node) > gr->band.low && range->next < range->end) {
		struct queued next = gr->queue[range->next++];
		struct score bar = { .distance = gr->score.distance - gain * next.weight,
			.copied = gr->score.copied + next.weight + 1 };
		struct replica *re = next.re;

		if (next.weight > heaviest)
			continue;
		if (!replica_is_copy(re) && !(spares_leaders && is_needed_leader(gr, re)) &&
			move_to_beat(gr, re, bar))
			return true;
	}
	return false;
}

/* Makes the copies that gain at least `gain` times their weight. */
static void copy_to_emptiest(struct greedy *gr, int gain, bool spares_leaders)
{
	for (int i = 0; i < gr->pm->n_nodes; i++)
		gr->ranges[i].next = gr->ranges[i].first;
	for (int i = gr->n_up; i-- > 0;)
		if (give_one(gr, gr->order[i], gain, spares_leaders))
			i = gr->n_up;
}

/* In a large placement, the last percent isn't worth the time. */
static bool is_good_enough(const struct greedy *gr, struct score score)
{
	return score.distance == 0 &&
		score.copied <= gr->floor + (gr->set.n > LARGE_SET ? gr->floor / 100 : 0);
}

static bool improve_singly(struct greedy *gr)
{
	bool has_moved = false;

	for (size_t i = gr->set.n; i-- > 0 && gr->steps > 0 && !is_good_enough(gr, gr->score);)
		has_moved |= move_to_beat(gr, gr->set.v[i], gr->score);
	return has_moved;
}

/* Makes a move, and keeps it if a second move off its target or onto its source pays for it. */
static bool try_pair(struct greedy *gr, struct replica *first, int node)
{
	struct score bar = gr->score;
	struct spot was = replica_spot(first);

	move(gr, first, node);
	for (size_t i = gr->set.n; i-- > 0; gr->steps--) {
		struct replica *re = gr->set.v[i];

		if (re->node == node && move_to_beat(gr, re, bar))
			return true;
		if (score_is_better(score_after(gr, re, was.node), bar) &&
			placement_allows(gr->pm, re, was.node)) {
			move(gr, re, was.node);
			return true;
		}
	}
	placement_put(gr->pm, first, was);
	reorder(gr, node, was.node);
	gr->score = bar;
	return false;
}

static bool improve_in_pairs(struct greedy *gr)
{
	bool has_moved = false;

	for (size_t i = gr->set.n; i-- > 0 && gr->steps > 0 && !is_good_enough(gr, gr->score);)
		for (int node = 0; node < gr->pm->n_nodes && gr->steps-- > 0; node++) {
			struct replica *re = gr->set.v[i];
			bool is_promising = node == re->home || load_of(gr, node) < gr->band.low ||
				load_of(gr, re->node) > gr->band.high;

			if (is_promising && placement_allows(gr->pm, re, node))
				has_moved |= try_pair(gr, re, node);
		}
	return has_moved;
}

static void fill_queue(struct greedy *gr, bool shuffles)
{
	bool takes_smallest = gr->pm->takes_smallest;

	for (int i = 0; i < gr->pm->n_nodes; i++)
		gr->ranges[i].end = gr->ranges[i].first;
	for (size_t i = 0; i < gr->set.n; i++) {
		struct replica *re = gr->set.v[takes_smallest ? gr->set.n - 1 - i : i];
		struct range *range = &gr->ranges[re->home];
		size_t last = range->end++;
		size_t at = shuffles && !takes_smallest
			? range->first + placement_random(&gr->random, range->end - range->first)
			: last;

		if (i + 2 * PREFETCH < gr->set.n) {
			__builtin_prefetch(gr->set.v[i + 2 * PREFETCH]);
			__builtin_prefetch(&gr->set.v[i + PREFETCH]->part->weight);
		}
		gr->queue[last] = gr->queue[at];
		gr->queue[at] = (struct queued){ re, re->part->weight };
	}
}

/* Where a node's heaviest replicas alone exceed `limit`, one of them leaves at any cost. */
static void split_heaviest(struct greedy *gr, int64_t limit, bool by_chance)
{
	fill_queue(gr, false);
	for (const struct range *range = gr->ranges; range < gr->ranges + gr->pm->n_nodes;
		range++) {
		int64_t kept = 0;

		for (size_t i = range->first; i < range->end; i++) {
			struct queued next = gr->queue[i];

			if (next.weight <= gr->band.high - gr->band.low)
				break;

			if (kept == 0 || kept + next.weight <= limit ||
				(by_chance && placement_random(&gr->random, 2)) ||
				!move_to_beat(gr, next.re, (struct score){ INT64_MAX, 0 }))
				kept += next.weight;
		}
	}
}

/* Repeats the `n` heaviest copies of the best plan, except the copy with the number `omitted`. */
static void repeat_best(struct greedy *gr, const struct spot *best, size_t n, size_t omitted)
{
	for (size_t i = 0, seen = 0; i < gr->set.n && seen < n; i++)
		if (best[i].node != gr->set.v[i]->home && seen++ != omitted &&
			placement_allows(gr->pm, gr->set.v[i], best[i].node))
			move(gr, gr->set.v[i], best[i].node);
}

/* Completes the plan, keeps it if it is the best, and undoes it. Returns the steps that it took. */
static long attempt(struct greedy *gr, struct balancer *ba, bool shuffles, long budget)
{
	gr->steps = 0;
	fill_queue(gr, shuffles);
	for (int gain = 2; gain > 0; gain--) {
		if (shuffles)
			copy_to_emptiest(gr, gain, true);
		copy_to_emptiest(gr, gain, false);
	}
	long spent = 16 * (long)gr->set.n - gr->steps;

	gr->steps = budget;
	while (improve_singly(gr) || improve_in_pairs(gr))
		continue;
	bool is_best = score_is_better(gr->score, ba->best_score);

	if (is_best)
		ba->best_score = gr->score;
	for (size_t i = 0; i < gr->set.n; i++) {
		if (is_best)
			ba->best[i] = replica_spot(gr->set.v[i]);
		if (replica_is_copy(gr->set.v[i]))
			move(gr, gr->set.v[i], gr->set.v[i]->home);
	}
	return spent + budget - gr->steps;
}

static void prepare(struct greedy *gr)
{
	struct placement *pm = gr->pm;
	int64_t excess = 0, deficit = 0;
	size_t first = 0;

	gr->order = placement_array(pm, pm->n_nodes, int);
	gr->ranges = placement_array(pm, pm->n_nodes, struct range);
	for (int i = 0; i < pm->n_nodes; i++) {
		if (!pm->nodes[i].is_up)
			continue;
		insert_node(gr, i, false);
		gr->ranges[i].first = first;
		first += (size_t)pm->nodes[i].n_replicas;
		excess += above(load_of(gr, i), gr->band.high);
		deficit += above(gr->band.low, load_of(gr, i));
	}
	gr->queue = mem_array(first + 1, sizeof(*gr->queue));
	gr->floor = larger(excess, deficit);
	gr->leader_band = placement_leader_band(pm);
}

/* If each topic must stay even, often no replica may go anywhere. */
static bool has_move(const struct greedy *gr)
{
	for (size_t i = 0; i < gr->set.n; i++)
		for (int node = 0; node < gr->pm->n_nodes; node++)
			if (placement_allows(gr->pm, gr->set.v[i], node))
				return true;
	return false;
}

void balance_greedily(struct balancer *ba)
{
	struct greedy gr = { ba->pm, ba->set, ba->band, .score = ba->best_score };
	long steps = larger(ALL_STEPS / ba->pm->n_sharing, 1);
	long each = (steps < ATTEMPT_STEPS ? steps : ATTEMPT_STEPS) + (long)gr.set.n;

	if (!has_move(&gr))
		return;
	prepare(&gr);
	for (int i = 0; i < ATTEMPTS_MAX && steps > 0 && !is_good_enough(&gr, ba->best_score);
		i++) {
		size_t n = 1 + placement_random(&gr.random, 2 * (size_t)gr.n_up);

		if (i > 1 && i % 2 == 0)
			split_heaviest(&gr, i % 4 ? gr.band.high : gr.band.low, i > 4);
		else if (i > 1)
			repeat_best(&gr, ba->best, n, placement_random(&gr.random, 2 * n));
		steps -= attempt(&gr, ba, i % 3 == 0, each);
	}
	if (gr.set.n < HUGE_SET && !is_good_enough(&gr, ba->best_score)) {
		repeat_best(&gr, ba->best, SIZE_MAX, SIZE_MAX);
		attempt(&gr, ba, false, LAST_ATTEMPT_STEPS / ba->pm->n_sharing);
	}
	mem_free(&gr.queue);
}
