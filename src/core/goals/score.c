/* SPDX-License-Identifier: Apache-2.0 */
/* Says which sums a piece counts for, where it may go, and what it costs there. */
#include "score.h"

#include "base/array.h"
#include "base/minmax.h"
#include "core/reassign/plan_goal.h"

/* Each outweighs the lesser rules of the two pieces that one step of the search moves. */
#define RULE_SILENT INT64_C(1)
#define RULE_RACK_PAIR (INT64_C(1) << 2)
#define RULE_RACK_REPEATED (INT64_C(1) << 18)
#define RULE_UNPLACED (INT64_C(1) << 22)

enum { LOADS_MAX = 8 };

/* The cost of a sum that is twice its ideal, for each unit of that ideal. */
static const double PULL = 0.2;
/* At 1 / CURVE of the ideal outside its band, a sum costs twice as much for each unit. */
static const double CURVE = 10;
/* No gain in another row outweighs a row that is held. */
static const double HELD_URGENCY = 1000;
/* Just enough to pay for a copy. */
static const double MARGIN_SLOPE = 1.5;
/* A small replica fits more easily later, so it is the better one to leave without a place. */
static const double UNPLACED_SLOPE = 1000;

/*
 * The slopes at no pressure and at full pressure. A copy shifts bytes at two nodes, so at 50 it is
 * worth its price if it brings them nearer by 1 % of its size. Only bytes may exceed the price.
 */
static const struct {
	double first, last;
} slopes[MEASURES] = {
	[MEASURE_BYTES] = { 0.2, 50 },
	[MEASURE_REPLICAS] = { 0.3, 3 },
	[MEASURE_TOPIC] = { 1, 5 },
	[MEASURE_DIR_BYTES] = { 0.2, 8 },
	[MEASURE_LEADERS] = { 0.6, 20 },
	[MEASURE_LED] = { 0.2, 3 },
	[MEASURE_TOPIC_LEADERS] = { 1, 20 },
	[MEASURE_COORDINATORS] = { 1, 20 },
	[MEASURE_FAILOVER] = { 1, 5 },
	[MEASURE_SENT] = { 0.2, 3 },
	[MEASURE_COPIED] = { 0.1, 15 },
	[MEASURE_MOVES] = { 0.1, 2 },
};

/* What a piece adds to one tally. */
struct tally_load {
	const struct score_row *row;
	struct score_tally *tally;
	int64_t amount;
};

struct loads {
	struct tally_load v[LOADS_MAX];
	int n;
};

void score_init(struct score *sc, struct placement *pm, enum role role, bool is_balance)
{
	*sc = (struct score){
		.pm = pm, .ar = arena_new(0), .role = role, .is_balance = is_balance
	};
	array_reserve(sc->pieces, sc->cap_pieces, 1); /* so that a loop never starts at NULL */
	sc->pull = PULL * GOAL_TOLERANCE / MAX(pm->tolerance, GOAL_TOLERANCE);
	score_press(sc, 1);
}

void score_add_piece(struct score *sc, struct score_piece piece)
{
	piece.start = piece.at;
	*array_push(sc->pieces, sc->n_pieces, sc->cap_pieces) = piece;
}

void score_fini(struct score *sc)
{
	mem_free(&sc->pieces);
	arena_free(&sc->ar);
}

/* ---- rows ---- */

struct score_row *score_add_row(struct score *sc, enum measure measure, int n, double unit)
{
	struct score_row *row = arena_alloc(sc->ar, sizeof(*row));

	*row = (struct score_row){
		.measure = measure, .n = n, .unit = unit, .urgency = 1, .next = sc->rows
	};
	row->v = arena_alloc(sc->ar, ((size_t)n + 1) * sizeof(*row->v));
	row_release(row);
	sc->rows = row;
	return row;
}

void tally_aim(struct score_tally *tally, double ideal, struct band band)
{
	tally->ideal = ideal;
	tally->per_ideal = 1 / MAX(ideal, 1);
	tally->band = band;
}

void score_aim_row(const struct score *sc, struct score_row *row, const struct share_node *nodes,
	const double *ideals, enum measure limit)
{
	for (int i = 0; i < row->n; i++)
		if (nodes[i].takes_part)
			tally_aim(&row->v[i], ideals[i],
				measure_band(limit, ideals[i], sc->pm->tolerance));
}

void row_release(struct score_row *row)
{
	for (int i = 0; i < row->n; i++)
		row->v[i].band = (struct band){ .low = 0, .high = INT64_MAX };
}

void row_hold(struct score_row *row)
{
	row->urgency = HELD_URGENCY;
	for (struct score_tally *tally = row->v; tally < row->v + row->n; tally++) {
		tally->band.low = MIN(tally->band.low, tally->value);
		tally->band.high = MAX(tally->band.high, tally->value);
	}
}

double row_distance(const struct score_row *row)
{
	double distance = 0;

	for (const struct score_tally *tally = row->v; tally < row->v + row->n; tally++)
		distance += (double)band_distance(tally->band, MAX(tally->value, 0));
	return distance * row->unit * row->urgency;
}

double row_mean_ideal(const struct score_row *row)
{
	double sum = 0;
	int n = 0;

	for (const struct score_tally *tally = row->v; tally < row->v + row->n; tally++) {
		sum += tally->ideal;
		n += tally->per_ideal > 0;
	}
	return sum / MAX(n, 1);
}

double score_distance(const struct score *sc, enum measure measure)
{
	double distance = 0;

	for (const struct score_row *row = sc->rows; row; row = row->next)
		if (row->measure == measure)
			distance += row_distance(row);
	return distance;
}

int score_count_uneven(const struct score *sc)
{
	unsigned uneven = 0;

	for (const struct score_row *row = sc->rows; row; row = row->next)
		if (row_distance(row) > 0)
			uneven |= 1u << row->measure;
	return __builtin_popcount(uneven);
}

struct uneven_topics score_uneven_topics(const struct score *sc)
{
	struct uneven_topics uneven = { 0 };

	for (const struct score_row *row = sc->rows; row; row = row->next)
		if (row->topic && row_distance(row) > 0) {
			uneven.example = row->topic;
			uneven.n++;
		}
	return uneven;
}

void score_insist(struct score *sc, enum measure measure)
{
	sc->insisted |= 1u << measure;
	score_press(sc, 1);
}

void score_press(struct score *sc, double pressure)
{
	/* The reciprocal falls evenly, so most of the time is spent at low slopes. */
	for (int m = 0; m < MEASURES; m++) {
		double last = slopes[m].last * (sc->insisted >> m & 1 ? HELD_URGENCY : 1);

		sc->slopes[m] = 1 / ((1 - pressure) / slopes[m].first + pressure / last);
	}
}

/* ---- what a piece counts for ---- */

static inline void add_load(
	struct loads *loads, const struct score_row *row, int at, int64_t amount)
{
	if (row)
		loads->v[loads->n++] = (struct tally_load){ row, &row->v[at], amount };
}

static inline void add_sent(
	struct loads *loads, const struct score_row *row, const struct part *part, int leader)
{
	int sender = placement_sender(part, leader);
	int n_copies = 0;

	for (int i = 0; i < part->n; i++)
		n_copies += replica_is_copy(&part->replicas[i]);
	if (sender != NOWHERE)
		add_load(loads, row, sender, part->bytes * n_copies);
}

static inline void list_loads(const struct score *sc, const struct score_piece *piece,
	struct spot at, struct loads *loads)
{
	const struct part *part = piece->part;

	loads->n = 0;
	if (at.node == NOWHERE)
		return;
	if (piece->topic)
		add_load(loads, piece->topic, at.node,
			piece->topic->sums_weights ? part->weight : 1);
	switch (sc->role) {
	case ROLE_REPLICA:
		add_load(loads, sc->of[MEASURE_BYTES], at.node, part->weight);
		add_load(loads, sc->of[MEASURE_REPLICAS], at.node, 1);
		if (part->is_of_large_topic)
			add_load(loads, sc->of[MEASURE_TOPIC], at.node, 1);
		if (sc->of[MEASURE_LEADERS] && replica_leads(piece->re))
			add_load(loads, sc->of[MEASURE_LEADERS], at.node, 1);
		if (sc->dirs && at.disk != NOWHERE)
			add_load(loads, sc->dirs[at.node], at.disk, part->bytes);
		if (at.node != piece->home) {
			add_load(loads, sc->of[MEASURE_COPIED], 0, part->weight);
			add_load(loads, sc->of[MEASURE_MOVES], 0, 1);
		}
		break;
	case ROLE_LEADER:
		add_load(loads, sc->of[MEASURE_LEADERS], at.node, 1);
		add_load(loads, sc->of[MEASURE_LED], at.node, part->bytes);
		if (sc->of[MEASURE_SENT])
			add_sent(loads, sc->of[MEASURE_SENT], part, at.node);
		break;
	case ROLE_SUCCESSOR:
		add_load(loads, sc->of[MEASURE_FAILOVER],
			part->replicas[0].node * sc->pm->n_nodes + at.node, 1);
		break;
	}
}

void score_put(struct score *sc, struct score_piece *piece, struct spot to)
{
	struct loads loads;

	list_loads(sc, piece, piece->at, &loads);
	for (int i = 0; i < loads.n; i++)
		loads.v[i].tally->value -= loads.v[i].amount;
	list_loads(sc, piece, to, &loads);
	for (int i = 0; i < loads.n; i++)
		loads.v[i].tally->value += loads.v[i].amount;
	piece->at = to;
	if (piece->re)
		placement_put(sc->pm, piece->re, to);
}

void score_undo(struct score *sc)
{
	for (size_t i = 0; i < sc->n_pieces; i++)
		score_put(sc, &sc->pieces[i], sc->pieces[i].start);
}

/* ---- where it may go ---- */

static bool can_take_role(const struct score *sc, const struct score_piece *piece, int node)
{
	const struct part *part = piece->part;
	int first = sc->role == ROLE_SUCCESSOR ? 1 : 0;

	for (int i = first; i < part->n; i++)
		if (part->replicas[i].node == node)
			return part->replicas[i].can_lead || node == piece->home;
	return false;
}

struct spot score_find_spot(struct score *sc, const struct score_piece *piece, int node)
{
	const struct placement *pm = sc->pm;
	struct spot spot = { .node = node, .disk = NOWHERE };

	if (!piece->re)
		return can_take_role(sc, piece, node) ? spot : NO_SPOT;
	if (sc->is_balance && !placement_keeps_racks(pm, piece->re, node))
		return NO_SPOT;
	if (node == piece->home) {
		spot.disk = piece->re->old_disk;
		return spot;
	}
	if (piece->part->bytes > pm->budget || !placement_is_candidate(pm, piece->re, node))
		return NO_SPOT;
	spot.disk = placement_best_disk(pm, piece->part, node);
	sc->lacks_room |= spot.disk == NOWHERE;
	return spot.disk == NOWHERE ? NO_SPOT : spot;
}

/* ---- what it costs ---- */

static inline double band_cost(const struct score *sc, const struct score_row *row,
	const struct score_tally *tally, int64_t value)
{
	/* A dir's sum can be negative, because a replica that leaves has its leader's size. */
	int64_t beyond = MAX(value, 0) - tally->band.high;

	if (tally->band.low > 0)
		beyond = MAX(beyond, tally->band.low - value);
	if (beyond <= -row->margin)
		return 0;
	double slope = sc->slopes[row->measure] * row->urgency;
	double cost = MIN(slope, MARGIN_SLOPE) * (double)(row->margin + MIN(beyond, 0));
	double distance = (double)beyond;

	if (beyond > 0)
		cost += slope * (row->step + distance * (1 + CURVE * distance * tally->per_ideal));
	return cost;
}

static inline double load_cost(const struct score *sc, const struct tally_load *load)
{
	const struct score_row *row = load->row;
	const struct score_tally *tally = load->tally;
	double amount = (double)load->amount;
	double outside = band_cost(sc, row, tally, tally->value + load->amount) -
		band_cost(sc, row, tally, tally->value);
	/* This is how much the square of the distance from the ideal grows. */
	double squared = amount * (2 * ((double)tally->value - tally->ideal) + amount);

	return row->unit * (outside + sc->pull * squared * tally->per_ideal);
}

static int64_t rack_rules(int64_t n_repeats, int64_t n_pairs)
{
	return n_repeats * RULE_RACK_REPEATED + n_pairs * RULE_RACK_PAIR;
}

/* A balance isn't there to repair the racks, so only a copy that must be made has these rules. */
static bool has_rules(const struct score *sc)
{
	return sc->role == ROLE_REPLICA && !sc->is_balance;
}

/* The part of the cost that doesn't depend on other pieces. */
static struct cost own_cost(const struct score *sc, const struct score_piece *piece, int node)
{
	struct cost cost = { 0 };

	if (node == NOWHERE) {
		cost.rules = RULE_UNPLACED;
		if (!sc->pm->needs_own_rack) /* such a replica can stay at home */
			cost.score = UNPLACED_SLOPE * piece->size;
		return cost;
	}
	if (has_rules(sc) && sc->pm->nodes[node].is_silent)
		cost.rules = RULE_SILENT;
	if (node != piece->home)
		cost.score = piece->price;
	return cost;
}

struct cost score_cost(const struct score *sc, const struct score_piece *piece, struct spot at)
{
	struct cost cost = own_cost(sc, piece, at.node);
	struct loads loads;

	if (at.node != NOWHERE && has_rules(sc)) {
		int mates = placement_rack_mates(sc->pm, piece->re, at.node);

		cost.rules += rack_rules(mates > 0, mates);
	}
	list_loads(sc, piece, at, &loads);
	for (int i = 0; i < loads.n; i++)
		cost.score += load_cost(sc, &loads.v[i]);
	return cost;
}

struct cost score_total(const struct score *sc)
{
	struct cost total = { 0 };

	for (size_t i = 0; i < sc->n_pieces; i++) {
		const struct score_piece *piece = &sc->pieces[i];

		total = cost_plus(total, own_cost(sc, piece, piece->at.node));
		if (has_rules(sc) && (i == 0 || piece[-1].part != piece->part)) {
			int64_t crowding = placement_crowding(sc->pm, piece->part);

			total.rules +=
				rack_rules(crowding / CROWDING_REPEAT, crowding % CROWDING_REPEAT);
		}
	}
	for (const struct score_row *row = sc->rows; row; row = row->next)
		for (const struct score_tally *tally = row->v; tally < row->v + row->n; tally++) {
			double off = (double)tally->value - tally->ideal;
			double outside = band_cost(sc, row, tally, tally->value);

			total.score +=
				row->unit * (outside + sc->pull * off * off * tally->per_ideal);
		}
	return total;
}

static void add_costs(const struct score *sc, const struct score_piece *piece, struct spot at,
	double sign, double by_measure[MEASURES])
{
	struct loads loads;

	list_loads(sc, piece, at, &loads);
	for (int i = 0; i < loads.n; i++)
		by_measure[loads.v[i].row->measure] += sign * load_cost(sc, &loads.v[i]);
}

enum measure score_reason(
	const struct score *sc, const struct score_piece *piece, struct spot own, struct spot rival)
{
	double gains[MEASURES] = { 0 };
	enum measure best = MEASURES;

	add_costs(sc, piece, rival, 1, gains);
	add_costs(sc, piece, own, -1, gains);
	for (enum measure m = 0; m < MEASURES; m++)
		if (gains[m] > (best == MEASURES ? 0 : gains[best]))
			best = m;
	return best;
}
