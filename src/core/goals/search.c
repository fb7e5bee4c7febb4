/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The search: simulated annealing on the score. A step sends one piece to its best node, or gives
 * it the place of a second piece, which then goes to its best node. In a cycle of steps the
 * pressure rises, and the heat that allows worse steps falls. The best cycle's result stays.
 *
 * Chance comes from a fixed seed, so the same score always gives the same result.
 */
#include <stdlib.h>

#include "base/array.h"
#include "base/minmax.h"
#include "score.h"

enum {
	STAGES = 32,      /* of a cycle; each has its pressure and heat */
	COLD_STAGES = 6,  /* the last ones, at full pressure and without heat */
	NODES_TRIED = 8,  /* for a piece; half as many for one that has lost its place */
	PIECES_TRIED = 8, /* to find a piece of some kind */
	NEIGHBOURS = 20,  /* on each side: the pieces that count as being of about the same size */
};

/* A step may lose this many times its piece's size at the start of a cycle. */
static const double HEAT = 0.5;
/* A surplus of a topic may have to pass several full nodes, and each of these steps has a price. */
static const double SURPLUS_HEAT = 3;
static const double PAIRS_PER_STEP = 0.4;

struct search {
	struct score *sc;
	uint64_t random;
	double heat;
	struct score_piece **away; /* the pieces that aren't at home, and some that have returned */
	size_t n_away, cap_away;
	struct score_piece **watched; /* the pieces whose topic has a row */
	size_t n_watched, cap_watched;
	struct spot *best; /* for each piece */
	struct cost best_cost;
};

struct priced_spot {
	struct spot spot;
	struct cost cost;
};

static size_t random_below(struct search *se, size_t n)
{
	return placement_random(&se->random, n);
}

static double random_part(struct search *se)
{
	return (double)random_below(se, 1 << 24) / (1 << 24);
}

static void put(struct search *se, struct score_piece *piece, struct spot to)
{
	score_put(se->sc, piece, to);
	if (piece->is_away || to.node == piece->home)
		return;
	piece->is_away = true;
	*array_push(se->away, se->n_away, se->cap_away) = piece;
}

/* ---- steps ---- */

static void consider(
	struct search *se, const struct score_piece *piece, int node, struct priced_spot *best)
{
	struct spot spot = score_find_spot(se->sc, piece, node);

	if (spot.node == NOWHERE)
		return;
	struct cost cost = score_cost(se->sc, piece, spot);

	if (cost_is_less(cost, best->cost))
		*best = (struct priced_spot){ .spot = spot, .cost = cost };
}

/* For a piece that is NOWHERE: the best of its home and `n_tried` nodes, other than `except`. */
static struct priced_spot choose(
	struct search *se, const struct score_piece *piece, int n_tried, int except)
{
	const struct part *part = piece->part;
	int n_nodes = se->sc->pm->n_nodes;
	struct priced_spot best = { .spot = NO_SPOT, .cost = score_cost(se->sc, piece, NO_SPOT) };

	if (piece->home != NOWHERE && piece->home != except)
		consider(se, piece, piece->home, &best);
	int n = piece->re ? MIN(n_tried, n_nodes) : part->n;
	int first = n < n_nodes && piece->re ? (int)random_below(se, (size_t)n_nodes) : 0;

	for (int i = 0; i < n; i++) {
		int node = piece->re ? (first + i) % n_nodes : part->replicas[i].node;

		if (node != except && node != piece->home)
			consider(se, piece, node, &best);
	}
	return best;
}

/* The piece is on a node with too much of its topic. */
static bool is_surplus(const struct score_piece *piece)
{
	if (!piece->topic || piece->at.node == NOWHERE)
		return false;
	const struct score_tally *tally = &piece->topic->v[piece->at.node];

	return tally->value > tally->band.high;
}

static double allowed_loss(struct search *se, const struct score_piece *piece)
{
	double chance = random_part(se);
	double heat = se->heat > 0 && is_surplus(piece) ? MAX(se->heat, SURPLUS_HEAT) : se->heat;

	return heat * piece->size * chance * chance;
}

static void relocate(struct search *se, struct score_piece *piece)
{
	struct spot was = piece->at;
	struct cost allowed = { .score = allowed_loss(se, piece) };

	score_put(se->sc, piece, NO_SPOT);
	struct priced_spot next = choose(se, piece, NODES_TRIED, was.node);
	bool moves = next.spot.node != NOWHERE &&
		!cost_is_less(cost_plus(allowed, score_cost(se->sc, piece, was)), next.cost);

	put(se, piece, moves ? next.spot : was);
}

/* Takes the piece from its place, and returns what it has cost there. */
static struct cost lift(struct score *sc, struct score_piece *piece)
{
	struct spot was = piece->at;

	score_put(sc, piece, NO_SPOT);
	return score_cost(sc, piece, was);
}

static void displace(struct search *se, struct score_piece *piece, struct score_piece *other)
{
	struct score *sc = se->sc;
	struct spot was = piece->at;
	struct spot taken = other->at;
	struct cost before = { .score = allowed_loss(se, piece) };

	before = cost_plus(before, lift(sc, piece));
	before = cost_plus(before, lift(sc, other));
	struct spot spot = score_find_spot(sc, piece, taken.node);

	if (spot.node != NOWHERE) {
		struct cost after = score_cost(sc, piece, spot);

		score_put(sc, piece, spot);
		struct priced_spot next = choose(se, other, NODES_TRIED / 2, was.node);

		if (was.node != NOWHERE)
			consider(se, other, was.node, &next);
		if (!cost_is_less(before, cost_plus(after, next.cost))) {
			put(se, piece, spot);
			put(se, other, next.spot);
			return;
		}
	}
	score_put(sc, piece, was);
	score_put(sc, other, taken);
}

/* A piece that has moved may have a better place by now. */
static struct score_piece *pick_away(struct search *se)
{
	while (se->n_away > 0) {
		size_t at = random_below(se, se->n_away);
		struct score_piece *piece = se->away[at];

		if (piece->at.node != piece->home)
			return piece;
		piece->is_away = false;
		se->away[at] = se->away[--se->n_away];
	}
	return &se->sc->pieces[random_below(se, se->sc->n_pieces)];
}

/* The largest pieces are few, and decide much, unless each topic counts. */
static struct score_piece *pick_large(struct search *se)
{
	double part = random_part(se);
	double place = se->sc->pm->evens_each_topic ? part : part * part * part * part;

	return &se->sc->pieces[(size_t)(place * (double)se->sc->n_pieces)];
}

static struct score_piece *pick_surplus(struct search *se)
{
	for (int i = 0; se->n_watched > 0 && i < PIECES_TRIED; i++) {
		struct score_piece *piece = se->watched[random_below(se, se->n_watched)];

		if (is_surplus(piece))
			return piece;
	}
	return pick_large(se);
}

static struct score_piece *pick(struct search *se)
{
	switch (random_below(se, 8)) {
	case 0:
	case 1:
		return pick_away(se);
	case 2:
		return pick_surplus(se);
	case 3:
		return pick_large(se);
	default:
		return &se->sc->pieces[random_below(se, se->sc->n_pieces)];
	}
}

static struct score_piece *pick_neighbour(struct search *se, const struct score_piece *piece)
{
	size_t at = (size_t)(piece - se->sc->pieces);
	size_t first = at - MIN(at, NEIGHBOURS);
	size_t end = MIN(at + NEIGHBOURS + 1, se->sc->n_pieces);

	return &se->sc->pieces[first + random_below(se, end - first)];
}

/* A quick test, which saves most of the work on a pair that can't help. */
static bool may_displace(
	const struct score *sc, const struct score_piece *piece, const struct score_piece *other)
{
	const struct part *part = piece->part;
	int node = other->at.node;

	if (piece == other || node == NOWHERE)
		return false;
	if (node == piece->at.node)
		return sc->lacks_room && other->at.disk != piece->at.disk;
	if (piece->re)
		return part == other->part || placement_rack_mates(sc->pm, piece->re, node) == 0 ||
			placement_crowding(sc->pm, part) > 0 || piece->at.node == NOWHERE;
	for (int i = 0; i < part->n; i++)
		if (part->replicas[i].node == node)
			return true;
	return false;
}

static void step(struct search *se)
{
	struct score_piece *piece = pick(se);
	bool wants_pair = random_part(se) < PAIRS_PER_STEP;

	for (int i = 0; wants_pair && i < PIECES_TRIED; i++) {
		struct score_piece *other = i % 2 ? pick(se) : pick_neighbour(se, piece);

		if (may_displace(se->sc, piece, other)) {
			displace(se, piece, other);
			return;
		}
	}
	relocate(se, piece);
}

/* ---- cycles ---- */

/* The pieces of a partition stay adjacent. */
static int largest_first(const void *a, const void *b)
{
	const struct score_piece *x = a;
	const struct score_piece *y = b;

	if (x->size != y->size)
		return x->size > y->size ? -1 : 1;
	if (x->part != y->part)
		return x->part < y->part ? -1 : 1;
	return (x->re > y->re) - (x->re < y->re);
}

/* Neighbours are then of one topic, so they can swap without making it uneven. */
static int by_topic(const void *a, const void *b)
{
	const struct score_piece *x = a;
	const struct score_piece *y = b;

	if (x->part->tp != y->part->tp)
		return x->part < y->part ? -1 : 1;
	return largest_first(a, b);
}

static void place_greedily(struct search *se)
{
	struct score *sc = se->sc;

	for (struct score_piece *piece = sc->pieces; piece < sc->pieces + sc->n_pieces; piece++)
		if (piece->at.node == NOWHERE)
			put(se, piece, choose(se, piece, sc->pm->n_nodes, NOWHERE).spot);
		else
			put(se, piece, piece->at);
}

static void run_cycle(struct search *se, size_t n_steps, double heat)
{
	for (int stage = 0; stage < STAGES; stage++) {
		double progress = MIN((double)stage / (STAGES - COLD_STAGES), 1);

		score_press(se->sc, progress);
		se->heat = heat * (1 - progress);
		for (size_t i = 0; i < n_steps / STAGES; i++)
			step(se);
	}
}

static void keep_if_best(struct search *se)
{
	const struct score *sc = se->sc;
	struct cost cost = score_total(sc);

	if (!cost_is_less(cost, se->best_cost))
		return;
	se->best_cost = cost;
	for (size_t i = 0; i < sc->n_pieces; i++)
		se->best[i] = sc->pieces[i].at;
}

/* How many steps a search takes. */
struct effort {
	size_t per_piece; /* in one cycle */
	size_t extra;     /* in one cycle, but at most 200 for each piece */
	size_t least;     /* in all, so that a few pieces get several cycles */
	size_t n_heats;   /* each cycle has twice the heat of the last, in series of this length */
};

/*
 * Pieces that have lost their places start from a greedy choice, which is nearly the result. Only
 * tight disks need more cycles, and enough heat to leave the even layouts that don't fit.
 */
static const struct effort balancing = {
	.per_piece = 4, .extra = 80000, .least = 50000, .n_heats = 4
};
static const struct effort placing = {
	.per_piece = 3, .extra = 2000, .least = 2000, .n_heats = 13
};

static bool is_satisfied(const struct search *se)
{
	const struct score *sc = se->sc;

	if (sc->is_balance)
		return score_count_uneven(sc) == 0;
	return !sc->lacks_room || se->best_cost.rules == 0;
}

static void run_cycles(struct search *se)
{
	enum { RETRIES = 2, RETRY_STEPS = 400000, STEPS_MAX = 4000000, CYCLES_MAX = 100 };
	const struct effort *effort = se->sc->is_balance ? &balancing : &placing;
	size_t n = se->sc->n_pieces;
	size_t n_sharing = se->sc->pm->n_sharing;
	size_t n_steps = effort->per_piece * n + MIN(200 * n, effort->extra / n_sharing);
	size_t n_wanted = MAX((1 + RETRIES) * n_steps, RETRY_STEPS / n_sharing);

	n_wanted = MIN(n_wanted, STEPS_MAX / n_sharing);
	for (size_t cycle = 0; cycle < CYCLES_MAX && cycle * n_steps < n_wanted; cycle++) {
		run_cycle(se, n_steps, HEAT * (1 << cycle % effort->n_heats));
		se->sc->pm->n_steps += n_steps;
		keep_if_best(se);
		if (is_satisfied(se))
			n_wanted = effort->least / n_sharing;
	}
}

void search_lower_score(struct score *sc)
{
	struct search se = { .sc = sc, .best_cost = { .rules = INT64_MAX } };

	sc->pm->was_uneven |= sc->is_balance;
	if (sc->n_pieces == 0)
		return;
	qsort(sc->pieces, sc->n_pieces, sizeof(*sc->pieces),
		sc->pm->evens_each_topic ? by_topic : largest_first);
	for (struct score_piece *piece = sc->pieces; piece < sc->pieces + sc->n_pieces; piece++)
		if (piece->topic)
			*array_push(se.watched, se.n_watched, se.cap_watched) = piece;
	se.best = mem_array(sc->n_pieces, sizeof(*se.best));
	place_greedily(&se);
	keep_if_best(&se);
	run_cycles(&se);
	for (size_t i = 0; i < sc->n_pieces; i++)
		score_put(sc, &sc->pieces[i], se.best[i]);
	mem_free(&se.best);
	mem_free(&se.away);
	mem_free(&se.watched);
}

void search_shed_surplus(struct score *sc)
{
	struct search se = { .sc = sc };

	qsort(sc->pieces, sc->n_pieces, sizeof(*sc->pieces), by_topic);
	for (size_t i = sc->n_pieces; i-- > 0;) {
		struct score_piece *piece = &sc->pieces[i];
		struct spot was = piece->at;

		if (!is_surplus(piece) || piece->topic->sums_weights)
			continue;
		struct cost here = lift(sc, piece);
		struct priced_spot next = choose(&se, piece, sc->pm->n_nodes, was.node);

		score_put(sc, piece, cost_is_less(next.cost, here) ? next.spot : was);
	}
}
