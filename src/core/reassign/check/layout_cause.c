/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds why the worst case stays uneven. Each partition that could even it out has an obstacle, or
 * none. The cause is the easiest obstacle whose removal would free enough partitions.
 */
#include <string.h>

#include "base/minmax.h"
#include "base/str.h"
#include "core/pattern/pattern.h"
#include "core/reassign/plan_marks.h"
#include "layout_impl.h"

/* The partition can't help, whatever is allowed. */
static const enum obstacle NO_HELP = OBSTACLES;

struct cause_search {
	const struct plan_layout *lay;
	const struct uneven_case *it;
	const struct layout_gauge *gauge;
	const struct plan_marks *pins;
	struct pattern *excluded;
	bool repairs;
	int lost;       /* the node whose loss the case assumes */
	int64_t needed; /* to bring the case inside its limit */
	int64_t weights[OBSTACLES];
	struct uneven_cause examples[OBSTACLES];

	/* Of the topic being read. */
	const struct layout_topic *topic;
	bool is_selected;
};

static enum obstacle easier(enum obstacle a, enum obstacle b)
{
	return a < b ? a : b;
}

static enum obstacle harder(enum obstacle a, enum obstacle b)
{
	return a > b ? a : b;
}

static int64_t weight_of(const struct cause_search *se, const struct layout_part *part)
{
	return measure_is_in_bytes(se->gauge->measure) ? part->bytes : 1;
}

/* What a place has above its ideal. 0 if it takes no part. */
static double surplus_at(const struct cause_search *se, int place)
{
	if (place == NO_PLACE || se->gauge->ideals[LAYOUT_AFTER][place] < 0)
		return 0;
	return (double)se->gauge->values[LAYOUT_AFTER][place] -
		se->gauge->ideals[LAYOUT_AFTER][place];
}

static bool overshoots(
	const struct cause_search *se, const struct layout_part *part, int from, int to)
{
	double gap = surplus_at(se, from) - surplus_at(se, to);

	return measure_is_in_bytes(se->gauge->measure) && (double)part->bytes >= gap;
}

/* ---- leaders ---- */

static enum obstacle obstacle_to_leading(const struct cause_search *se,
	const struct layout_part *part, const struct layout_replica *next)
{
	int leader = part->lists[LAYOUT_AFTER].v[0].node;

	if (se->gauge->measure == MEASURE_LED && overshoots(se, part, leader, next->node))
		return OBSTACLE_TOO_LARGE;
	return next->can_lead ? OBSTACLE_NONE : OBSTACLE_OUT_OF_SYNC;
}

static enum obstacle obstacle_to_order(
	const struct cause_search *se, const struct layout_part *part)
{
	struct replica_list list = part->lists[LAYOUT_AFTER];
	enum obstacle best = OBSTACLE_NO_REPLICA;
	int place = se->it->place;
	int first = 1;

	if (se->gauge->measure == MEASURE_FAILOVER) {
		if (list.n < 2 || list.v[0].node != se->lost || list.v[1].node != place)
			return NO_HELP;
		first = 2;
	} else if (se->it->is_high ? list.v[0].node != place
				   : surplus_at(se, list.v[0].node) <= 0) {
		return NO_HELP;
	}
	for (const struct layout_replica *re = list.v + first; re < list.v + list.n; re++) {
		bool wants = se->it->is_high ? surplus_at(se, re->node) < 0 : re->node == place;

		if (wants || first > 1)
			best = easier(best, obstacle_to_leading(se, part, re));
	}
	return best;
}

static enum obstacle obstacle_to_sending(
	const struct cause_search *se, const struct layout_part *part)
{
	struct replica_list before = part->lists[LAYOUT_BEFORE];
	enum obstacle best = OBSTACLE_NO_REPLICA;

	if (before.v == part->lists[LAYOUT_AFTER].v || layout_sender(part) != se->it->place)
		return NO_HELP;
	for (const struct layout_replica *re = before.v; re < before.v + before.n; re++)
		if (re->node != se->it->place && replica_on(part->lists[LAYOUT_AFTER], re->node))
			best = easier(best, obstacle_to_leading(se, part, re));
	return best;
}

/* ---- replicas ---- */

static int64_t room_in(const struct plan_layout *lay, const struct layout_dir *dir)
{
	const struct layout_node *node = &lay->nodes[dir->node];
	int64_t room = dir->room;

	for (int i = dir->volume; i < node->first_dir + node->n_dirs; i++) {
		const struct dir_sums *sums = lay->dirs[i].sums;

		if (lay->dirs[i].volume == dir->volume)
			room -= MAX(sums[LAYOUT_AFTER].bytes - sums[LAYOUT_BEFORE].bytes, 0);
	}
	return room;
}

static bool has_room(const struct plan_layout *lay, const struct layout_node *node, int64_t bytes)
{
	bytes += node->sums[LAYOUT_AFTER].unplaced.bytes / MAX(node->n_dirs, 1);
	for (int i = node->first_dir; i < node->first_dir + node->n_dirs; i++)
		if (lay->dirs[i].takes_part && room_in(lay, &lay->dirs[i]) >= bytes)
			return true;
	return node->n_dirs == 0;
}

static int count_in_rack(const struct plan_layout *lay, struct replica_list list, int node)
{
	const struct share_node *members = lay->members[LAYOUT_AFTER];
	int n = 0;

	for (int i = 0; i < list.n; i++)
		n += members[list.v[i].node].rack == members[node].rack;
	return n;
}

static bool crowds_rack(const struct plan_layout *lay, struct replica_list list, int from, int to)
{
	const struct share_node *members = lay->members[LAYOUT_AFTER];

	return members[from].rack != members[to].rack &&
		count_in_rack(lay, list, to) >= count_in_rack(lay, list, from);
}

static enum obstacle obstacle_to_copy(
	const struct cause_search *se, const struct layout_part *part, int from, int to)
{
	const struct plan_layout *lay = se->lay;
	const struct goal *goal = lay->goal;
	struct replica_list list = part->lists[LAYOUT_AFTER];

	if (se->gauge->is_of_dirs) {
		if (lay->dirs[from].node != lay->dirs[to].node)
			return NO_HELP;
		if (overshoots(se, part, from, to))
			return OBSTACLE_TOO_LARGE;
		return room_in(lay, &lay->dirs[to]) < part->bytes ? OBSTACLE_FULL : OBSTACLE_NONE;
	}
	if (replica_on(list, to))
		return NO_HELP;
	if (crowds_rack(lay, list, from, to))
		return OBSTACLE_RACKS;
	if (overshoots(se, part, from, to))
		return OBSTACLE_TOO_LARGE;
	if (!has_room(lay, &lay->nodes[to], part->bytes))
		return OBSTACLE_FULL;
	if (!goal)
		return OBSTACLE_NONE;
	bool names_targets = goal->targets.n > 0 || goal->kind == GOAL_TO;

	if (names_targets && !lay->nodes[to].is_target)
		return OBSTACLE_NO_TARGET;
	if (goal->max_bytes > 0 && part->bytes > goal->max_bytes - lay->copied)
		return OBSTACLE_MAX_BYTES;
	return OBSTACLE_NONE;
}

static bool is_copied(const struct layout_part *part, const struct layout_replica *re)
{
	const struct layout_replica *old = replica_on(part->lists[LAYOUT_BEFORE], re->node);

	return !old || old->dir != re->dir;
}

static enum obstacle obstacle_to_move(const struct cause_search *se, const struct layout_part *part)
{
	struct replica_list list = part->lists[LAYOUT_AFTER];
	enum obstacle best = NO_HELP;
	int place = se->it->place;

	for (const struct layout_replica *re = list.v; re < list.v + list.n; re++) {
		int from = se->gauge->is_of_dirs ? re->dir : re->node;

		if (!se->repairs && !is_copied(part, re))
			continue;
		if (!se->it->is_high && surplus_at(se, from) > 0)
			best = easier(best, obstacle_to_copy(se, part, from, place));
		if (!se->it->is_high || from != place)
			continue;
		for (int to = 0; to < se->gauge->n && best != OBSTACLE_NONE; to++)
			if (surplus_at(se, to) < 0)
				best = easier(best, obstacle_to_copy(se, part, from, to));
	}
	return best;
}

/* ---- all partitions ---- */

/* What keeps the whole partition as it is. */
static enum obstacle obstacle_to_change(
	const struct cause_search *se, const struct layout_part *part)
{
	struct replica_list list = part->lists[LAYOUT_AFTER];
	bool only_reorders = se->lay->goal && goal_only_reorders(se->lay->goal->kind);

	for (int i = 0; !only_reorders && !se->gauge->is_of_dirs && i < list.n; i++)
		if (!se->lay->nodes[list.v[i].node].is_up)
			return OBSTACLE_DOWN;
	if (part->is_busy)
		return OBSTACLE_BUSY;
	if (!se->is_selected)
		return OBSTACLE_SELECTION;
	if (se->pins && plan_marks_have(se->pins, se->topic->name, part->id))
		return OBSTACLE_PINNED;
	return OBSTACLE_NONE;
}

static void add_part(struct cause_search *se, const struct layout_part *part)
{
	enum obstacle obstacle = NO_HELP;

	if (weight_of(se, part) == 0)
		return;
	if (se->gauge->measure == MEASURE_SENT)
		obstacle = obstacle_to_sending(se, part);
	else if (measure_is_of_leaders(se->gauge->measure))
		obstacle = obstacle_to_order(se, part);
	else
		obstacle = obstacle_to_move(se, part);
	if (obstacle == NO_HELP)
		return;
	obstacle = harder(obstacle, obstacle_to_change(se, part));
	struct uneven_cause *example = &se->examples[obstacle];

	se->weights[obstacle] += weight_of(se, part);
	if (!example->part || part->bytes < example->part->bytes)
		*example = (struct uneven_cause){ obstacle, se->topic, part };
}

/* The text of a goal doesn't have the whole selection, but the plan's topics belong to it. */
static bool is_selected(const struct cause_search *se, const char *topic)
{
	const struct plan *plan = se->lay->plan;

	if (se->excluded && pattern_test(se->excluded, topic, NULL) != PATTERN_NO)
		return false;
	if (!se->lay->goal || !se->lay->goal->had_selection)
		return true;
	size_t at = plan_place(plan, topic, 0);

	return at < plan->n && str_same(plan->v[at].topic, topic);
}

static void add_topic(struct cause_search *se, const struct layout_topic *topic)
{
	bool is_large = topic->spread && topic->spread->is_large;

	if (se->gauge->topic && se->gauge->topic != topic)
		return;
	if (se->gauge->measure == MEASURE_TOPIC && !is_large)
		return;
	se->topic = topic;
	se->is_selected = is_selected(se, topic->name);
	for (size_t i = 0; i < topic->n_parts; i++)
		add_part(se, &topic->parts[i]);
}

/* The partition alone exceeds its place's limit, or leaves too little for another place. */
static bool is_giant(const struct cause_search *se, const struct layout_part *part)
{
	struct replica_list list = part->lists[LAYOUT_AFTER];
	int n = se->gauge->measure == MEASURE_LED ? 1 : list.n;

	for (const struct layout_replica *re = list.v; re < list.v + n; re++) {
		int place = se->gauge->is_of_dirs ? re->dir : re->node;

		if (se->it->is_high && place == se->it->place)
			return part->bytes > se->it->limit;
		if (se->it->is_high || surplus_at(se, place) <= 0)
			continue;
		double above_share = (double)part->bytes - se->gauge->ideals[LAYOUT_AFTER][place];

		if (above_share >= (double)se->needed)
			return true;
	}
	return false;
}

static struct uneven_cause find_giant(const struct cause_search *se)
{
	const struct plan_layout *lay = se->lay;
	struct uneven_cause giant = { .obstacle = OBSTACLE_GIANT };
	double ideal = se->gauge->ideals[LAYOUT_AFTER][se->it->place];

	if (!measure_is_in_bytes(se->gauge->measure) || se->gauge->measure == MEASURE_SENT ||
		(double)lay->largest <= ideal)
		return giant;
	for (const struct layout_topic *tp = lay->topics; tp < lay->topics + lay->n_topics; tp++)
		for (size_t i = 0; i < tp->n_parts; i++) {
			const struct layout_part *part = &tp->parts[i];

			if ((!giant.part || part->bytes > giant.part->bytes) && is_giant(se, part))
				giant = (struct uneven_cause){ OBSTACLE_GIANT, tp, part };
		}
	return giant;
}

static struct uneven_cause choose_cause(const struct cause_search *se)
{
	const struct goal *goal = se->lay->goal;
	enum obstacle heaviest = OBSTACLE_NONE;
	int64_t sum = se->weights[OBSTACLE_NONE];

	/* Other partitions could make up for the edits, but an edit plans nothing again. */
	if (se->weights[OBSTACLE_PINNED] >= se->needed)
		return se->examples[OBSTACLE_PINNED];
	if (sum >= se->needed) {
		bool exceeds_budget = goal && goal->max_bytes > 0 &&
			se->gauge->measure == MEASURE_BYTES &&
			se->needed > goal->max_bytes - se->lay->copied;

		return (struct uneven_cause){ .obstacle = exceeds_budget ? OBSTACLE_MAX_BYTES
									 : OBSTACLE_NONE };
	}
	for (enum obstacle next = OBSTACLE_PINNED; next < OBSTACLES; next++) {
		sum += se->weights[next];
		if (sum >= se->needed)
			return se->examples[next];
		if (se->weights[next] > se->weights[heaviest])
			heaviest = next;
	}
	return se->examples[se->repairs ? heaviest : OBSTACLE_NONE];
}

static struct uneven_cause cause_of(
	const struct plan_layout *lay, const struct uneven_case *it, const struct plan_marks *pins)
{
	struct cause_search se = { .lay = lay, .it = it, .gauge = &it->gauge, .pins = pins };
	int64_t value = it->gauge.values[LAYOUT_AFTER][it->place];

	if (it->gauge.measure >= MEASURE_COPIED)
		return (struct uneven_cause){ .obstacle = OBSTACLE_NONE };
	se.needed = it->is_high ? value - it->limit : it->limit - value;
	se.repairs = layout_repairs(lay, it->gauge.measure, it->gauge.is_of_dirs);
	if (it->gauge.measure == MEASURE_FAILOVER)
		se.lost = layout_worst_loss(lay, LAYOUT_AFTER, it->place);
	struct uneven_cause giant = find_giant(&se);

	if (giant.part)
		return giant;
	if (lay->goal && lay->goal->excluded_topics)
		se.excluded = pattern_new(lay->goal->excluded_topics, NULL);
	bool has_pins = pins && pins->n > 0;

	for (size_t i = 0; i < lay->n_topics; i++) {
		const struct layout_topic *topic = &lay->topics[i];
		bool has_enough = se.weights[OBSTACLE_NONE] >= se.needed;

		if (!has_enough || (has_pins && plan_marks_have_topic(pins, topic->name)))
			add_topic(&se, topic);
	}
	pattern_free(&se.excluded);
	return choose_cause(&se);
}

/* A balance gives up other measures for bytes that it can't even out, so both have one cause. */
struct uneven_cause layout_cause(const struct plan_layout *lay, const struct plan_marks *pins)
{
	struct uneven_cause cause = cause_of(lay, &lay->worst, pins);
	bool has_uneven_bytes = lay->is_balance && lay->uneven & 1U << MEASURE_BYTES;

	if (!has_uneven_bytes || lay->worst.gauge.measure == MEASURE_BYTES ||
		lay->worst.gauge.measure >= MEASURE_SENT)
		return cause;
	struct uneven_cause of_bytes = cause_of(lay, &lay->worst_bytes, pins);

	if (cause.obstacle == OBSTACLE_NONE || of_bytes.obstacle == OBSTACLE_GIANT)
		return of_bytes;
	return cause;
}
