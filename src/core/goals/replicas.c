/* SPDX-License-Identifier: Apache-2.0 */
/* Places and balances replicas: which searches run, what each may copy, and which results stay. */
#include "aims.h"
#include "base/minmax.h"
#include "optimise.h"

/* If the band is out of reach, copies must bring the bytes nearer by this part of a share. */
static const double LEAST_GAIN = 0.005;
/* What a balance may copy of all data for another measure than the bytes. */
static const double REPAIR_PRICE = 0.005;
/* The part of the pull that stays when only one measure counts. */
static const double TIE_PULL = 0.1;
/* Logs grow during the run, so the bytes avoid this part of the tolerance if that is cheap. */
static const double MARGIN = 0.1;

/* ---- reasons ---- */

/* The best other place for a piece that is NOWHERE: its home, or else the next best node. */
static struct spot rival_of(struct score *sc, const struct score_piece *piece, int own)
{
	struct cost least = { .rules = INT64_MAX };
	struct spot rival = NO_SPOT;

	if (piece->home != NOWHERE)
		return (struct spot){ .node = piece->home, .disk = piece->re->old_disk };
	for (int node = 0; node < sc->pm->n_nodes; node++) {
		struct spot spot = score_find_spot(sc, piece, node);

		if (node == own || spot.node == NOWHERE)
			continue;
		struct cost cost = score_cost(sc, piece, spot);

		if (cost_is_less(cost, least)) {
			least = cost;
			rival = spot;
		}
	}
	return rival;
}

static void note_reasons(struct score *sc)
{
	if (!sc->pm->wants_reasons)
		return;
	for (struct score_piece *piece = sc->pieces; piece < sc->pieces + sc->n_pieces; piece++) {
		struct spot own = piece->at;

		if (!replica_is_copy(piece->re))
			continue;
		score_put(sc, piece, NO_SPOT);
		piece->re->reason =
			(uint8_t)score_reason(sc, piece, own, rival_of(sc, piece, own.node));
		score_put(sc, piece, own);
	}
}

/* ---- goals that must copy ---- */

static void release_all_but(struct score *sc, enum measure measure)
{
	for (struct score_row *row = sc->rows; row; row = row->next)
		if (row->measure != measure)
			row_release(row);
}

void place_replicas(struct placement *pm)
{
	struct score sc;

	aims_init_score(&sc, pm, false);
	if (pm->evens_each_topic)
		release_all_but(&sc, MEASURE_TOPIC);
	search_lower_score(&sc);
	note_reasons(&sc);
	score_fini(&sc);
}

/* ---- balances ---- */

static void keep_or_undo(struct score *sc, bool is_worth_it)
{
	if (is_worth_it)
		note_reasons(sc);
	else
		score_undo(sc);
}

static double least_change(const struct score *sc, const struct score_row *row)
{
	struct share_gap gap = { .margin = measure_margin(row->measure, sc->pm->tolerance) };

	for (const struct score_tally *tally = row->v; tally < row->v + row->n; tally++)
		if (tally->per_ideal != 0)
			share_gap_add(&gap, tally->value, tally->ideal);
	return share_gap_least_change(&gap);
}

/* Adds the row for MEASURE_COPIED or MEASURE_MOVES. `of` has the same unit. */
static void limit_price(
	struct score *sc, enum measure price, const struct score_row *of, double needed)
{
	struct score_row *row = score_add_row(sc, price, 1, of->unit);

	for (const struct score_piece *piece = sc->pieces; piece < sc->pieces + sc->n_pieces;
		piece++)
		if (piece->at.node != piece->home)
			row->v->value += price == MEASURE_COPIED ? piece->part->weight : 1;
	row->v->band = measure_band(price, needed, sc->pm->tolerance);
	row->step = of->step;
	sc->of[price] = row;
}

/* Aims at all measures at once. True if the bytes get even at the least price. */
static bool even_out_all(struct placement *pm)
{
	struct score sc;

	aims_init_score(&sc, pm, true);
	struct score_row *bytes = sc.of[MEASURE_BYTES];
	struct score_row *replicas = sc.of[MEASURE_REPLICAS];
	bool is_even = score_distance(&sc, MEASURE_BYTES) == 0;

	if (!is_even) {
		double margin = MARGIN * measure_margin(MEASURE_BYTES, pm->tolerance);

		limit_price(&sc, MEASURE_COPIED, bytes, least_change(&sc, bytes));
		if (replicas) {
			limit_price(&sc, MEASURE_MOVES, replicas, least_change(&sc, replicas));
			bytes->margin = (int64_t)(row_mean_ideal(bytes) * margin);
		}
		search_lower_score(&sc);
		is_even = score_distance(&sc, MEASURE_BYTES) == 0 &&
			score_distance(&sc, MEASURE_COPIED) == 0;
		keep_or_undo(&sc, is_even);
	}
	score_fini(&sc);
	return is_even;
}

/* With a budget each gain counts, because the operator wants to get as near as it allows. */
static bool has_gained_bytes(const struct score *sc, double before)
{
	const struct score_row *bytes = sc->of[MEASURE_BYTES];
	double least = sc->pm->has_budget ? 0 : LEAST_GAIN * row_mean_ideal(bytes) * bytes->unit;
	double after = score_distance(sc, MEASURE_BYTES);

	return after == 0 || before - after > least;
}

/* The other measures only decide ties. */
static void aim_only_at(struct score *sc, enum measure measure)
{
	release_all_but(sc, measure);
	sc->pull *= TIE_PULL;
}

/* Returns the weight that the bytes alone need. Keeps those copies only if the bytes get even. */
static double find_true_price(struct placement *pm)
{
	struct score sc;
	double copied = 0;

	aims_init_score(&sc, pm, true);
	aim_only_at(&sc, MEASURE_BYTES);
	search_lower_score(&sc);
	for (const struct score_piece *piece = sc.pieces; piece < sc.pieces + sc.n_pieces; piece++)
		if (piece->at.node != piece->home)
			copied += (double)piece->part->weight;
	keep_or_undo(&sc, score_distance(&sc, MEASURE_BYTES) == 0);
	score_fini(&sc);
	return copied;
}

/* Lowers the budget to at most `bytes`. Returns what the caller must add to it again. */
static int64_t withhold_budget(struct placement *pm, int64_t bytes)
{
	int64_t withheld = MAX(pm->budget - bytes, 0);

	pm->budget -= withheld;
	return withheld;
}

/*
 * Aims at all measures again, at about that price, and at most the allowance more. Returns the rest
 * of the allowance. Even bytes stay even. Bytes that can't get even are no reason to heap small
 * replicas on one node.
 */
static int64_t even_out_at_price(struct placement *pm, double price, int64_t allowance)
{
	struct score sc;
	int64_t withheld = 0;

	if (price == 0)
		return allowance;
	aims_init_score(&sc, pm, true);
	limit_price(&sc, MEASURE_COPIED, sc.of[MEASURE_BYTES], price);
	const struct score_tally *copied = sc.of[MEASURE_COPIED]->v;
	double before = score_distance(&sc, MEASURE_BYTES);

	if (pm->counts_replicas)
		score_insist(&sc, MEASURE_COPIED);
	else
		withheld = withhold_budget(pm, copied->band.high + allowance - copied->value);
	if (before == 0)
		score_insist(&sc, MEASURE_BYTES);
	/* The limit of the log dirs follows each result, so the next plan would find more to do. */
	for (struct score_row *row = sc.rows; row; row = row->next)
		if (row->measure == MEASURE_DIR_BYTES && before > 0)
			row_release(row);
	search_lower_score(&sc);
	keep_or_undo(&sc, has_gained_bytes(&sc, before));
	pm->budget += withheld;
	allowance -= band_distance(copied->band, copied->value);
	score_fini(&sc);
	return MAX(allowance, 0);
}

static bool has_empty_node(const struct placement *pm)
{
	for (const struct node *node = pm->nodes; node < pm->nodes + pm->n_nodes; node++)
		if (node->is_up && node->n_replicas == 0)
			return true;
	return false;
}

/*
 * Brings one more measure inside its limit, if the allowance is enough and no other measure gets
 * worse. Returns the rest of the allowance. This also follows a search for the bytes, or else
 * planning again after the run would find more to do. A new node gets its replicas even if they
 * aren't enough.
 */
static int64_t repair(struct placement *pm, enum measure measure, int64_t allowance)
{
	bool takes_any_gain = measure == MEASURE_REPLICAS && has_empty_node(pm);
	int64_t withheld = withhold_budget(pm, allowance);
	struct score sc;

	aims_init_score(&sc, pm, true);
	if (score_distance(&sc, measure) > 0) {
		for (struct score_row *row = sc.rows; row; row = row->next)
			if (row->measure != measure)
				row_hold(row);
		search_lower_score(&sc);
		keep_or_undo(&sc, takes_any_gain || score_count_uneven(&sc) == 0);
	}
	allowance = pm->budget;
	pm->budget += withheld;
	score_fini(&sc);
	return allowance;
}

/* For a topic whose replicas are counted, this is the cheapest way. The search only comes near. */
static void even_out_counts(struct placement *pm)
{
	struct score sc;

	aims_init_score(&sc, pm, true);
	aim_only_at(&sc, MEASURE_TOPIC);
	search_shed_surplus(&sc);
	note_reasons(&sc);
	score_fini(&sc);
}

/* The search then spends its steps on the other topics, and disturbs no even one. */
static void drop_even_topics(struct score *sc)
{
	const struct score_row *row = NULL;
	bool is_uneven = false;
	size_t n = 0;

	for (size_t i = 0; i < sc->n_pieces; i++) {
		if (sc->pieces[i].topic != row) {
			row = sc->pieces[i].topic;
			is_uneven = row && row_distance(row) > 0;
		}
		if (is_uneven)
			sc->pieces[n++] = sc->pieces[i];
	}
	sc->n_pieces = n;
}

static struct uneven_topics even_out_topics(struct placement *pm)
{
	struct score sc;

	aims_init_score(&sc, pm, true);
	aim_only_at(&sc, MEASURE_TOPIC);
	double before = score_distance(&sc, MEASURE_TOPIC);

	if (before > 0) {
		drop_even_topics(&sc);
		search_lower_score(&sc);
		keep_or_undo(&sc, score_distance(&sc, MEASURE_TOPIC) < before);
	}
	struct uneven_topics uneven = score_uneven_topics(&sc);

	score_fini(&sc);
	return uneven;
}

static void even_out_totals_after_topics(struct placement *pm)
{
	struct score sc;

	aims_init_score(&sc, pm, true);
	for (struct score_row *row = sc.rows; row; row = row->next)
		if (row->measure == MEASURE_TOPIC)
			row_hold(row);
		else if (row->measure != MEASURE_BYTES)
			row_release(row);
	double before = score_distance(&sc, MEASURE_BYTES);

	if (before > 0) {
		search_lower_score(&sc);
		keep_or_undo(&sc, has_gained_bytes(&sc, before));
	}
	score_fini(&sc);
}

struct uneven_topics balance_replicas(struct placement *pm)
{
	struct uneven_topics uneven = { 0 };
	double all_bytes = 0;

	if (pm->evens_each_topic) {
		even_out_counts(pm);
		uneven = even_out_topics(pm);
		even_out_totals_after_topics(pm);
		return uneven;
	}
	for (const struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++)
		all_bytes += (double)part->bytes * part->n;
	int64_t allowance = (int64_t)(all_bytes * REPAIR_PRICE);

	/* Large replicas and full disks raise the price, or put the band out of reach. */
	if (!even_out_all(pm))
		allowance = even_out_at_price(pm, find_true_price(pm), allowance);
	allowance = repair(pm, MEASURE_REPLICAS, allowance);
	repair(pm, MEASURE_TOPIC, allowance);
	return uneven;
}

void shed_weight(struct placement *pm, int64_t weight)
{
	struct score sc;

	score_init(&sc, pm, ROLE_REPLICA, true);
	struct score_row *row = score_add_row(&sc, MEASURE_BYTES, pm->n_nodes, 1);

	sc.of[MEASURE_BYTES] = row;
	row->v[0].value = pm->nodes[0].load;
	row->v[1].band.low = weight;
	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++) {
		double size = (double)part->weight;

		if (part->weight == 0)
			continue;
		score_add_piece(&sc,
			(struct score_piece){ .part = part,
				.re = part->replicas,
				.at = replica_spot(part->replicas),
				.price = size,
				.size = size });
		/* At full pressure, the last missing byte is worth any one replica. */
		row->step = MAX(row->step, 2 * size / sc.slopes[MEASURE_BYTES]);
	}
	search_lower_score(&sc);
	score_fini(&sc);
}
