/* SPDX-License-Identifier: Apache-2.0 */
/* Compares each measure of a layout with its limit, and finds the worst case. */
#include "base/mem.h"
#include "base/minmax.h"
#include "layout_impl.h"

enum {
	FEW_CHANGES = 2,    /* partitions; the operator has chosen their places */
	FEW_PARTITIONS = 3, /* for each broker; with fewer, no layout is even */
	FREE_COPIES = 200,  /* a balance may always copy one part in so many of the bytes */
};

static const double NO_IDEAL = -1;
static const double SAME_RATIO = 0.005; /* a smaller rise doesn't make a measure worse */

bool measure_is_of_leaders(enum measure measure)
{
	return measure >= MEASURE_LEADERS && measure <= MEASURE_FAILOVER;
}

bool measure_is_in_bytes(enum measure measure)
{
	return measure == MEASURE_BYTES || measure == MEASURE_DIR_BYTES || measure == MEASURE_LED ||
		measure == MEASURE_SENT || measure == MEASURE_COPIED;
}

static bool has_goal(const struct plan_layout *lay, enum goal_kind kind)
{
	return lay->goal && lay->goal->kind == kind;
}

static int tolerance_of(const struct plan_layout *lay)
{
	return lay->goal && goal_is_balance(lay->goal->kind) ? lay->goal->tolerance
							     : GOAL_TOLERANCE;
}

bool layout_repairs(const struct plan_layout *lay, enum measure measure, bool is_of_dirs)
{
	if (is_of_dirs)
		return has_goal(lay, GOAL_BALANCE_DIRS);
	if (has_goal(lay, GOAL_SPREAD_LEADERS))
		return measure_is_of_leaders(measure);
	return lay->is_balance;
}

/* The other plans don't aim at even totals, so they get at most a note. */
static bool may_warn(const struct plan_layout *lay)
{
	const struct goal *goal = lay->goal;

	if (!goal)
		return !lay->plan->goal.is_undo;
	if (goal->by_traffic || goal->had_selection)
		return false;
	return goal->kind != GOAL_KAFKA_LAYOUT && goal->kind != GOAL_FREE;
}

/* ---- one gauge ---- */

static struct layout_gauge gauge_new(struct plan_layout *lay, enum measure measure, bool is_of_dirs)
{
	struct layout_gauge gauge = { .measure = measure, .is_of_dirs = is_of_dirs };

	gauge.n = is_of_dirs ? lay->n_dirs : lay->n_nodes;
	for (int side = 0; side < LAYOUT_SIDES; side++) {
		size_t n = (size_t)gauge.n + 1;

		gauge.values[side] = arena_alloc(lay->judged, n * sizeof(int64_t));
		gauge.ideals[side] = arena_alloc(lay->judged, n * sizeof(double));
		for (size_t i = 0; i < n; i++)
			gauge.ideals[side][i] = NO_IDEAL;
	}
	return gauge;
}

/* What the goal's tolerance is about. Without sizes, replicas take the place of bytes. */
static bool is_main_measure(const struct plan_layout *lay, enum measure measure)
{
	if (has_goal(lay, GOAL_SPREAD_LEADERS))
		return measure == MEASURE_LEADERS;
	return measure == (lay->verdict.has_sizes ? MEASURE_BYTES : MEASURE_REPLICAS);
}

static enum measure band_measure(const struct plan_layout *lay, enum measure measure)
{
	return measure == MEASURE_REPLICAS && !lay->verdict.has_sizes ? MEASURE_BYTES : measure;
}

/* The highest and the lowest value before the plan, as parts of their ideals. */
struct ratios {
	double high, low;
};

static double ratio_of(enum measure measure, int64_t value, double ideal)
{
	bool rounds = measure == MEASURE_TOPIC || measure == MEASURE_TOPIC_LEADERS ||
		measure == MEASURE_COORDINATORS;

	if (rounds) /* this band ends at the ideal, rounded up */
		ideal = (double)measure_band(MEASURE_BYTES, ideal, 0).high;
	return (double)value / MAX(ideal, 1e-3);
}

static struct ratios ratios_before(const struct layout_gauge *gauge, const double *ideals)
{
	struct ratios ratios = { .high = 1, .low = 1 };

	for (int i = 0; i < gauge->n; i++) {
		if (ideals[i] <= 0)
			continue;
		double ratio = ratio_of(gauge->measure, gauge->values[LAYOUT_BEFORE][i], ideals[i]);

		ratios.high = MAX(ratios.high, ratio);
		ratios.low = MIN(ratios.low, ratio);
	}
	return ratios;
}

/* A goal that doesn't repair the measure may leave it about as it was. */
static struct band lenient_band(
	const struct plan_layout *lay, enum measure measure, double ideal, struct ratios before)
{
	struct band band = measure_band(measure, ideal, tolerance_of(lay));
	double furthest = band.low > 0 ? MAX(before.high, 2 - before.low) : before.high;

	band.high = measure_limit_after(measure, ideal, tolerance_of(lay), furthest);
	band.low = MIN(band.low, (int64_t)MAX(2 * ideal - (double)band.high, 0));
	return band;
}

static bool is_tiny(const struct plan_layout *lay)
{
	return lay->n_parts < (int64_t)FEW_PARTITIONS * lay->n_members[LAYOUT_AFTER];
}

bool layout_is_whole_balance(const struct plan_layout *lay)
{
	if (!layout_repairs(lay, MEASURE_LEADERS, false))
		return false;
	return lay->n_members[LAYOUT_AFTER] > 1 && !is_tiny(lay) && !lay->goal->had_selection;
}

/* One partition is larger than the margin, and the value misses its limit by at most one. */
static bool is_rounding(const struct plan_layout *lay, const struct uneven_case *it)
{
	enum measure measure = it->gauge.measure;
	double ideal = it->gauge.ideals[LAYOUT_AFTER][it->place];
	int64_t value = it->gauge.values[LAYOUT_AFTER][it->place];
	int64_t unit = measure_is_in_bytes(measure) ? lay->largest : 1;
	int64_t beyond = it->is_high ? value - it->limit : it->limit - value;
	double margin = (double)measure_band(measure, ideal, tolerance_of(lay)).high - ideal;

	return (double)unit > margin && beyond <= unit;
}

static bool ranks_higher(const struct plan_layout *lay, const struct uneven_case *it)
{
	const struct uneven_case *worst = &lay->worst;
	bool is_main = is_main_measure(lay, it->gauge.measure);

	if (lay->uneven == 0)
		return true;
	if (it->is_worse != worst->is_worse)
		return it->is_worse;
	if (is_main != is_main_measure(lay, worst->gauge.measure))
		return is_main;
	/* The price matters only if the result is even. */
	if (it->gauge.measure >= MEASURE_SENT && worst->gauge.measure < MEASURE_SENT)
		return false;
	return it->excess > worst->excess;
}

static void add_case(struct plan_layout *lay, const struct uneven_case *it)
{
	if (ranks_higher(lay, it))
		lay->worst = *it;
	bool is_first = !(lay->uneven & 1U << MEASURE_BYTES);

	if (it->gauge.measure == MEASURE_BYTES &&
		(is_first || it->excess > lay->worst_bytes.excess))
		lay->worst_bytes = *it;
	lay->uneven |= 1U << it->gauge.measure;
}

static struct uneven_case case_at(const struct layout_gauge *gauge, int place, struct band band)
{
	int64_t value = gauge->values[LAYOUT_AFTER][place];
	double ideal = MAX(gauge->ideals[LAYOUT_AFTER][place], 1);

	return (struct uneven_case){ .gauge = *gauge,
		.place = place,
		.limit = value > band.high ? band.high : band.low,
		.excess = (double)band_distance(band, value) / ideal,
		.is_high = value > band.high };
}

static void judge_repair(
	struct plan_layout *lay, const struct layout_gauge *gauge, int place, struct ratios before)
{
	enum measure measure = gauge->measure;
	int64_t value = gauge->values[LAYOUT_AFTER][place];
	double ideal = gauge->ideals[LAYOUT_AFTER][place];
	struct band band = measure_band(band_measure(lay, measure), ideal, tolerance_of(lay));

	if (band_distance(band, value) == 0)
		return;
	struct uneven_case it = case_at(gauge, place, band);
	double ratio = ratio_of(measure, value, ideal);
	bool is_promised = is_main_measure(lay, measure) || measure == MEASURE_LEADERS;

	if (!is_promised && (is_tiny(lay) || lay->goal->had_selection))
		return;
	if (is_promised)
		lay->verdict.meets_tolerance = false;
	if (it.is_high)
		it.is_worse = ratio > before.high + SAME_RATIO;
	else
		it.is_worse = ratio < before.low - SAME_RATIO;
	it.is_worse &= may_warn(lay) && !is_rounding(lay, &it);
	add_case(lay, &it);
}

static void judge_side_effect(
	struct plan_layout *lay, const struct layout_gauge *gauge, int place, struct ratios before)
{
	int64_t value = gauge->values[LAYOUT_AFTER][place];
	int64_t old_value = gauge->values[LAYOUT_BEFORE][place];
	struct band band = lenient_band(
		lay, band_measure(lay, gauge->measure), gauge->ideals[LAYOUT_AFTER][place], before);

	if (band_distance(band, value) == 0)
		return;
	struct uneven_case it = case_at(gauge, place, band);
	bool is_new = gauge->ideals[LAYOUT_BEFORE][place] < 0;

	/* A new broker changes the ideals, but that isn't the fault of the plan. */
	if (it.is_high ? value <= old_value : is_new)
		return;
	it.is_worse = may_warn(lay) && !is_rounding(lay, &it);
	add_case(lay, &it);
}

static void judge(struct plan_layout *lay, const struct layout_gauge *gauge)
{
	bool repairs = layout_repairs(lay, gauge->measure, gauge->is_of_dirs);
	bool has_change = false;

	if (measure_is_in_bytes(gauge->measure) && !lay->verdict.has_sizes)
		return;
	for (int i = 0; i < gauge->n; i++)
		has_change |= gauge->values[LAYOUT_BEFORE][i] != gauge->values[LAYOUT_AFTER][i];
	if (!repairs && (!has_change || is_tiny(lay) || lay->n_changed <= FEW_CHANGES))
		return;
	/* A balance starts with its new brokers empty. */
	struct ratios before =
		ratios_before(gauge, gauge->ideals[repairs ? LAYOUT_AFTER : LAYOUT_BEFORE]);

	for (int i = 0; i < gauge->n; i++) {
		if (gauge->ideals[LAYOUT_AFTER][i] < 0)
			continue;
		if (repairs)
			judge_repair(lay, gauge, i, before);
		else
			judge_side_effect(lay, gauge, i, before);
	}
}

/* ---- the price ---- */

/* The least that must move to bring the places from `first` to `end` within `slack`. */
static double needed_moves(const struct layout_gauge *gauge, int first, int end, double slack)
{
	struct share_gap gap = { .margin = slack };

	for (int i = first; i < end; i++) {
		double ideal = gauge->ideals[LAYOUT_AFTER][i];

		if (ideal >= 0)
			share_gap_add(&gap, gauge->values[LAYOUT_BEFORE][i], ideal);
	}
	return share_gap_least_change(&gap);
}

static double needed_for(const struct plan_layout *lay, const struct layout_gauge *gauge)
{
	double slack = measure_margin(gauge->measure, tolerance_of(lay));
	double sum = 0;

	if (!gauge->is_of_dirs)
		return needed_moves(gauge, 0, gauge->n, slack);
	for (const struct layout_node *node = lay->nodes; node < lay->nodes + lay->n_nodes; node++)
		sum += needed_moves(gauge, node->first_dir, node->first_dir + node->n_dirs, slack);
	return sum;
}

/* A high price leaves nothing worse, so it gets a note. */
static void judge_price(
	struct plan_layout *lay, enum measure measure, int place, int64_t value, double ideal)
{
	struct band band = measure_band(measure, ideal, tolerance_of(lay));

	if (value <= band.high || is_tiny(lay) || !may_warn(lay))
		return;
	struct layout_gauge gauge = gauge_new(lay, measure, false);

	gauge.values[LAYOUT_AFTER][place] = value;
	gauge.ideals[LAYOUT_AFTER][place] = ideal;
	struct uneven_case it = case_at(&gauge, place, band);

	if (!is_rounding(lay, &it))
		add_case(lay, &it);
}

static void judge_balance_price(struct plan_layout *lay, const struct layout_gauge *bytes,
	const struct layout_gauge *replicas)
{
	double least_bytes = needed_for(lay, bytes);
	double least_moves = needed_for(lay, replicas);
	int64_t stored = 0;

	if (!lay->plan->goal.only || !lay->verdict.has_sizes)
		return;
	for (int i = 0; i < bytes->n; i++)
		stored += bytes->values[LAYOUT_BEFORE][i];
	if (lay->copied > stored / FREE_COPIES)
		judge_price(lay, MEASURE_COPIED, 0, lay->copied, least_bytes);
	/* If mainly the bytes are uneven, they decide how many replicas must move. */
	double moves_for_bytes = least_bytes * (double)lay->n_parts / (double)lay->bytes;

	if (least_moves > 0 && least_moves * 2 >= moves_for_bytes)
		judge_price(lay, MEASURE_MOVES, 0, lay->n_copies, least_moves);
}

static void judge_drain_price(struct plan_layout *lay)
{
	int64_t most_received = 0;
	int64_t drained = 0;
	int sender = 0;

	for (int i = 0; i < lay->n_nodes; i++) {
		const struct layout_node *node = &lay->nodes[i];

		most_received = MAX(most_received, node->received);
		if (node->sent > lay->nodes[sender].sent)
			sender = i;
		if (node->is_relieved)
			drained += node->sums[LAYOUT_BEFORE].load.bytes;
	}
	if (!lay->plan->goal.only || !lay->verdict.has_sizes)
		return;
	judge_price(lay, MEASURE_SENT, sender, lay->nodes[sender].sent, (double)most_received);
	judge_price(lay, MEASURE_COPIED, 0, lay->copied, (double)drained);
}

/* ---- brokers ---- */

static void divide_by_racks(
	const struct plan_layout *lay, struct layout_gauge *gauge, struct shares *const *shares)
{
	for (int side = 0; side < LAYOUT_SIDES; side++) {
		shares_divide(shares[side], gauge->ideals[side]);
		for (int i = 0; i < gauge->n; i++)
			if (!lay->members[side][i].takes_part)
				gauge->ideals[side][i] = NO_IDEAL;
	}
}

static bool leads(const struct plan_layout *lay, int side, int node)
{
	bool is_demoted = side == LAYOUT_AFTER && lay->nodes[node].is_demoted;

	return lay->members[side][node].takes_part && !is_demoted;
}

static void divide_leaders(const struct plan_layout *lay, struct layout_gauge *gauge)
{
	struct share_node *nodes = mem_array((size_t)gauge->n + 1, sizeof(*nodes));

	for (int side = 0; side < LAYOUT_SIDES; side++) {
		int64_t total = 0;

		for (int i = 0; i < gauge->n; i++) {
			nodes[i] = lay->members[side][i];
			nodes[i].takes_part = leads(lay, side, i);
			total += nodes[i].takes_part ? gauge->values[side][i] : 0;
		}
		shares_divide_evenly(nodes, gauge->n, total, gauge->ideals[side]);
		for (int i = 0; i < gauge->n; i++)
			if (!nodes[i].takes_part)
				gauge->ideals[side][i] = NO_IDEAL;
	}
	mem_free(&nodes);
}

static int64_t load_value(struct layout_load load, enum measure measure)
{
	switch (measure) {
	case MEASURE_BYTES:
		return load.bytes;
	case MEASURE_REPLICAS:
		return load.replicas;
	case MEASURE_LED:
		return load.led_bytes;
	default:
		return load.leaders;
	}
}

static struct layout_gauge broker_gauge(struct plan_layout *lay, enum measure measure)
{
	struct layout_gauge gauge = gauge_new(lay, measure, false);

	for (int side = 0; side < LAYOUT_SIDES; side++)
		for (int i = 0; i < gauge.n; i++)
			gauge.values[side][i] = load_value(lay->nodes[i].sums[side].load, measure);
	if (measure == MEASURE_BYTES)
		divide_by_racks(lay, &gauge, lay->byte_shares);
	else if (measure == MEASURE_REPLICAS)
		divide_by_racks(lay, &gauge, lay->replica_shares);
	else
		divide_leaders(lay, &gauge);
	return gauge;
}

int layout_worst_loss(const struct plan_layout *lay, enum layout_side side, int heir)
{
	int32_t most = 0;
	int worst = NO_PLACE;

	for (int lost = 0; lost < lay->n_nodes; lost++) {
		int32_t n = lay->heirs[side][lost * lay->n_nodes + heir];

		if (n > most && lost != heir && leads(lay, side, lost)) {
			most = n;
			worst = lost;
		}
	}
	return worst;
}

static void judge_failover(struct plan_layout *lay)
{
	struct layout_gauge gauge = broker_gauge(lay, MEASURE_FAILOVER);

	for (int side = 0; side < LAYOUT_SIDES; side++) {
		int n_leading = 0;

		for (int i = 0; i < gauge.n; i++)
			n_leading += leads(lay, side, i);
		for (int i = 0; i < gauge.n; i++) {
			int lost = layout_worst_loss(lay, side, i);

			if (lost == NO_PLACE || !leads(lay, side, i)) {
				gauge.ideals[side][i] = NO_IDEAL;
				continue;
			}
			gauge.values[side][i] += lay->heirs[side][lost * gauge.n + i];
			gauge.ideals[side][i] *= (double)n_leading / (n_leading - 1);
		}
	}
	judge(lay, &gauge);
}

static void judge_topic(
	struct plan_layout *lay, const struct layout_topic *topic, enum measure measure)
{
	const struct topic_spread *spread = topic->spread;
	struct layout_gauge gauge = gauge_new(lay, measure, false);
	int64_t *const *values = measure == MEASURE_TOPIC ? spread->replicas : spread->leaders;

	gauge.topic = topic;
	for (int side = 0; side < LAYOUT_SIDES; side++)
		gauge.values[side] = values[side];
	if (measure == MEASURE_TOPIC)
		divide_by_racks(lay, &gauge, spread->shares);
	else
		divide_leaders(lay, &gauge);
	judge(lay, &gauge);
}

static void judge_topics(struct plan_layout *lay)
{
	for (size_t i = 0; i < lay->n_topics; i++) {
		const struct layout_topic *topic = &lay->topics[i];

		if (!topic->spread)
			continue;
		if (topic->spread->is_large && lay->verdict.has_sizes) {
			judge_topic(lay, topic, MEASURE_TOPIC);
			judge_topic(lay, topic, MEASURE_TOPIC_LEADERS);
		}
		if (topic->spread->coordinates)
			judge_topic(lay, topic, MEASURE_COORDINATORS);
	}
}

/* ---- log dirs ---- */

static int64_t dir_value(struct dir_sums sums, enum measure measure)
{
	if (measure_is_in_bytes(measure))
		return sums.bytes;
	return measure == MEASURE_TOPIC ? sums.large_replicas : sums.replicas;
}

/* Divides `total` among the log dirs of one broker. */
static void divide_dirs(
	const struct plan_layout *lay, const struct layout_node *node, double total, double *ideals)
{
	struct share_node *dirs = mem_array((size_t)node->n_dirs, sizeof(*dirs));

	for (int i = 0; i < node->n_dirs; i++) {
		const struct layout_dir *dir = &lay->dirs[node->first_dir + i];

		dirs[i] = (struct share_node){
			.rack = i, .takes_part = dir->takes_part, .disks = dir->disks
		};
	}
	shares_fit_dirs(dirs, node->n_dirs, node->sums[LAYOUT_AFTER].load.bytes);
	shares_divide_by_weight(dirs, node->n_dirs, total, ideals + node->first_dir);
	mem_free(&dirs);
}

/* Where Kafka chooses the log dirs, the result depends on the order of the moves. */
static bool knows_dirs(const struct layout_node *node)
{
	return node->n_dirs > 1 && node->sums[LAYOUT_AFTER].unplaced.replicas == 0;
}

static void judge_fullest_dir(struct plan_layout *lay, const struct layout_gauge *bytes)
{
	struct layout_gauge gauge = gauge_new(lay, MEASURE_DIR_BYTES, true);

	for (int side = 0; side < LAYOUT_SIDES; side++) {
		for (int i = 0; i < gauge.n; i++)
			gauge.values[side][i] = lay->dirs[i].sums[side].bytes;
		for (int i = 0; i < lay->n_nodes; i++)
			if (knows_dirs(&lay->nodes[i]) && bytes->ideals[side][i] >= 0)
				divide_dirs(lay, &lay->nodes[i], bytes->ideals[side][i],
					gauge.ideals[side]);
	}
	judge(lay, &gauge);
}

/* For plans that move replicas only inside their brokers. */
static struct layout_gauge dir_gauge(struct plan_layout *lay, enum measure measure)
{
	struct layout_gauge gauge = gauge_new(lay, measure, true);

	for (const struct layout_node *node = lay->nodes; node < lay->nodes + lay->n_nodes;
		node++) {
		int64_t total = 0;

		if (!knows_dirs(node) || (lay->goal && !goal_names(lay->goal, node->id)))
			continue;
		for (int i = node->first_dir; i < node->first_dir + node->n_dirs; i++) {
			const struct layout_dir *dir = &lay->dirs[i];
			int64_t other = measure == MEASURE_BYTES ? dir->other_bytes : 0;

			for (int side = 0; side < LAYOUT_SIDES; side++)
				gauge.values[side][i] = dir_value(dir->sums[side], measure) + other;
			if (dir->takes_part)
				total = disk_bytes_plus(total, gauge.values[LAYOUT_AFTER][i]);
		}
		divide_dirs(lay, node, (double)total, gauge.ideals[LAYOUT_AFTER]);
	}
	gauge.ideals[LAYOUT_BEFORE] = gauge.ideals[LAYOUT_AFTER];
	return gauge;
}

static void judge_dirs(struct plan_layout *lay)
{
	struct layout_gauge bytes = dir_gauge(lay, MEASURE_BYTES);
	struct layout_gauge replicas = dir_gauge(lay, MEASURE_REPLICAS);
	struct layout_gauge large = dir_gauge(lay, MEASURE_TOPIC);

	judge(lay, &bytes);
	judge(lay, &replicas);
	judge(lay, &large);
	if (has_goal(lay, GOAL_BALANCE_DIRS))
		judge_balance_price(lay, &bytes, &replicas);
}

/* ---- the verdict ---- */

static void fit_disks(struct plan_layout *lay)
{
	for (int side = 0; side < LAYOUT_SIDES; side++) {
		int64_t bytes = 0;

		for (int i = 0; i < lay->n_nodes; i++)
			if (lay->members[side][i].takes_part)
				bytes += lay->nodes[i].sums[side].load.bytes;
		shares_fit_brokers(lay->members[side], lay->n_nodes, bytes, tolerance_of(lay));
	}
}

static void note_disks_and_racks(struct plan_layout *lay)
{
	bool has_new_rack = lay->n_racks[LAYOUT_AFTER] > lay->n_racks[LAYOUT_BEFORE] &&
		lay->n_racks[LAYOUT_BEFORE] > 0;
	bool uses_shares = lay->is_balance || lay->plan->goal.chooses_brokers;

	for (int i = 0; uses_shares && lay->verdict.has_sizes && i < lay->n_nodes; i++)
		lay->verdict.has[REMARK_SMALL_DISKS] |= lay->members[LAYOUT_AFTER][i].is_stopped;
	if (lay->n_crowded > 0 && !has_goal(lay, GOAL_FIX_RACKS))
		lay->verdict.has[REMARK_MORE_RACKS] = has_new_rack || lay->is_balance;
}

static void judge_brokers(struct plan_layout *lay)
{
	fit_disks(lay);
	struct layout_gauge bytes = broker_gauge(lay, MEASURE_BYTES);
	struct layout_gauge replicas = broker_gauge(lay, MEASURE_REPLICAS);
	struct layout_gauge leaders = broker_gauge(lay, MEASURE_LEADERS);
	struct layout_gauge led = broker_gauge(lay, MEASURE_LED);

	lay->fair_bytes = bytes.ideals[LAYOUT_AFTER];
	judge(lay, &bytes);
	judge(lay, &replicas);
	judge(lay, &leaders);
	judge(lay, &led);
	judge_topics(lay);
	judge_failover(lay);
	judge_fullest_dir(lay, &bytes);
	if (lay->is_balance)
		judge_balance_price(lay, &bytes, &replicas);
	else if (has_goal(lay, GOAL_DRAIN))
		judge_drain_price(lay);
	note_disks_and_racks(lay);
}

/* A plan from a file has no goal, so its moves must show this. */
static bool stays_inside_brokers(const struct plan_layout *lay)
{
	if (lay->goal)
		return has_goal(lay, GOAL_BALANCE_DIRS) || has_goal(lay, GOAL_DRAIN_DIR);
	for (const struct layout_node *node = lay->nodes; node < lay->nodes + lay->n_nodes;
		node++) {
		const struct layout_load *before = &node->sums[LAYOUT_BEFORE].load;
		const struct layout_load *after = &node->sums[LAYOUT_AFTER].load;

		if (node->received > 0 || before->replicas != after->replicas ||
			before->leaders != after->leaders)
			return false;
	}
	return lay->n_copies > 0;
}

/* Without a goal, a plan that empties a log dir is meant to. */
static void leave_out_emptied_dirs(struct plan_layout *lay, bool *took_part)
{
	for (int i = 0; i < lay->n_dirs; i++) {
		struct layout_dir *dir = &lay->dirs[i];

		took_part[i] = dir->takes_part;
		if (!lay->goal && dir->sums[LAYOUT_AFTER].replicas == 0)
			dir->takes_part = false;
	}
}

static void judge_all(struct plan_layout *lay)
{
	bool *took_part = mem_array((size_t)lay->n_dirs + 1, sizeof(*took_part));

	layout_update_members(lay);
	leave_out_emptied_dirs(lay, took_part);
	if (stays_inside_brokers(lay))
		judge_dirs(lay);
	else if (lay->n_members[LAYOUT_AFTER] > 1 && !has_goal(lay, GOAL_DEMOTE))
		judge_brokers(lay);
	for (int i = 0; i < lay->n_dirs; i++)
		lay->dirs[i].takes_part = took_part[i];
	mem_free(&took_part);
}

struct layout_verdict layout_verdict(struct plan_layout *lay)
{
	const struct uneven_case *worst = &lay->worst;

	if (lay->is_judged)
		return lay->verdict;
	arena_clear(lay->judged);
	lay->is_judged = true;
	lay->uneven = 0;
	lay->verdict = (struct layout_verdict){ .broker = BROKER_NONE,
		.has_sizes = !lay->lacks_sizes && lay->bytes > 0,
		.lacks_sizes = lay->lacks_sizes,
		.meets_tolerance = true };
	judge_all(lay);
	if (lay->uneven == 0)
		return lay->verdict;
	int node = worst->gauge.is_of_dirs ? lay->dirs[worst->place].node : worst->place;

	lay->verdict.has[REMARK_UNEVEN] = true;
	lay->verdict.is_worse = worst->is_worse;
	lay->verdict.is_about_leaders = measure_is_of_leaders(worst->gauge.measure);
	if (worst->gauge.measure < MEASURE_COPIED)
		lay->verdict.broker = lay->nodes[node].id;
	return lay->verdict;
}
