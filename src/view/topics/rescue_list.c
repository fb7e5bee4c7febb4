/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The topics that have offline partitions, and the price of their rescue. With a topic as its
 * argument, the view lists that topic's offline partitions. it->of is a struct offline_row.
 */
#include <string.h>

#include "view/list/view_needs.h"
#include "view/topics/partition_fields.h"
#include "view/topics/rescue_text.h"

/* view->kept owns all of it. */
struct offline_row {
	const char *topic, *waiting_for, *note;
	int32_t partition; /* -1: the whole topic */
	struct rescue_sum sum;
	size_t n_returned;
};

struct offline_rows {
	const struct offline_row **v;
	size_t n;
	struct rescue_sum sum, possible;
	const char *advice, *condition;
	bool is_mixed; /* a rescue comes first for some partitions only */
};

static const struct offline_row *row(const struct item *it)
{
	return it->of;
}

static struct value get_name(const struct item *it)
{
	return value_text(row(it)->partition < 0
			? row(it)->topic
			: item_printf(it, "%s-%d", row(it)->topic, row(it)->partition));
}

static struct value get_count(const struct item *it)
{
	return value_of(VALUE_COUNT, (int64_t)row(it)->sum.n);
}

static const char *way_text(const struct rescue_sum *sum)
{
	if (sum->n_blocked == sum->n)
		return "blocked";
	if (sum->n_recreated == 0)
		return "elect";
	return sum->n_recreated + sum->n_blocked == sum->n ? "recreate" : "both";
}

static struct value get_way(const struct item *it)
{
	const struct rescue_sum *sum = &row(it)->sum;

	if (row(it)->n_returned > 0 && sum->n_blocked == 0)
		return value_text(row(it)->n_returned == sum->n ? "re-elect" : "mixed");
	return value_styled(
		sum->n_recreated > 0 ? CELL_WRONG : CELL_NORMAL, value_text(way_text(sum)));
}

static struct value get_lost(const struct item *it)
{
	int64_t lost = row(it)->sum.lost;

	if (row(it)->sum.n_emptied == row(it)->sum.n)
		return value_ranked(RANK_LAST - 1, CELL_WRONG, "all");
	if (row(it)->sum.n_whole == row(it)->sum.n)
		return value_none(true);
	return lost > 0 ? value_printf(it, lost, CELL_NORMAL, "%s+", UNITS_COUNT(lost))
			: value_unknown();
}

static struct value get_kept_until(const struct item *it)
{
	const struct rescue_sum *sum = &row(it)->sum;

	if (!sum->kept_until.ms)
		return value_none(sum->n_emptied + sum->n_whole == sum->n);
	return value_printf(
		it, sum->kept_until.ms, CELL_NORMAL, "%s", UNITS_MOMENT(sum->kept_until, it->now));
}

#define MEMBER(name) .arg = offsetof(struct offline_row, name)

static const struct field fields[] = {
	{ get_name, "NAME", "name", FIELD_NAME | FIELD_SEARCH, .min = 8, .fit = 30, .max = 260 },
	{ get_count, "OFFLINE", "offline", FIELD_AMOUNT, .min = 7 },
	{ field_text, "WAITS FOR", "waits-for", FIELD_BY_TEXT, MEMBER(waiting_for), .min = 9,
		.fit = 16 },
	{ get_way, "RESCUE", "rescue", FIELD_BY_TEXT | FIELD_SEARCH, .min = 8 },
	{ get_lost, "LOST", "lost", FIELD_AMOUNT, .min = 6, .fit = 16 },
	{ get_kept_until, "KEPT UNTIL", "kept-until", .min = 10, .fit = 19 },
	{ field_text, "NOTE", "note", FIELD_GROWS, MEMBER(note), .min = 20, .max = 200, .need = 1 },
	{ 0 },
};

static const char *note_of(const struct rescue_option *op, struct arena *ar)
{
	if (op->why || op->n_candidates == 0)
		return op->why ? op->why : "no replica is alive";
	if (op->leader == op->kafka_choice)
		return arena_printf(ar, "broker %d", op->leader);
	return arena_printf(ar, "broker %d; Kafka would elect %d", op->leader, op->kafka_choice);
}

/* One row for the partitions from `from` to before `to`. */
static void add_row(struct view *view, struct offline_total *all, const struct topic *tp,
	size_t from, size_t to)
{
	struct offline_rows *rows = view->state;
	struct offline_row *new = arena_alloc(view->kept, sizeof(*new));
	struct offline_total own = { 0 };

	*new = (struct offline_row){ arena_strdup(view->kept, tp->name), .note = "",
		.partition = to - from == 1 && view->arg ? tp->parts[from].id : -1 };
	for (const struct partition *pt = tp->parts + from; pt < tp->parts + to; pt++) {
		if (!(pt->flags & PT_OFFLINE))
			continue;
		struct rescue_option op = rescue_option_of(view->cl, tp, pt, view->kept);

		offline_total_add(&own, &op);
		offline_total_add(all, &op);
		if (op.obstacle == RESCUE_POSSIBLE)
			rescue_sum_add(&rows->possible, &op);
		if (op.why || view->arg || topic_count(&tp->counts, PT_OFFLINE) == 1)
			new->note = note_of(&op, view->kept);
	}
	new->waiting_for = ids_text(own.waiting_for.v, own.waiting_for.n, view->kept);
	new->sum = own.sum;
	new->n_returned = own.n_returned;
	offline_total_fini(&own);
	rows->v[rows->n++] = new;
}

static size_t count(struct view *view)
{
	const struct cluster *cl = view->cl;
	struct offline_rows *rows = view->state;
	struct offline_total all = { 0 };
	size_t room = topic_count(&cl->totals, PT_OFFLINE) + 1;

	*rows = (struct offline_rows){ .v = arena_alloc(
					       view->kept, room * sizeof(struct offline_row *)) };
	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];

		if (!view->arg && topic_count(&tp->counts, PT_OFFLINE) > 0)
			add_row(view, &all, tp, 0, tp->n_parts);
		for (size_t k = 0; str_same(view->arg, tp->name) && k < tp->n_parts; k++)
			if (tp->parts[k].flags & PT_OFFLINE)
				add_row(view, &all, tp, k, k + 1);
	}
	rows->sum = all.sum;
	rows->advice = rescue_advice(cl, &all, view->kept);
	rows->condition = rescue_condition(&all);
	rows->is_mixed = all.n_returned > 0 && all.n_returned < all.sum.n;
	offline_total_fini(&all);
	return rows->n;
}

static bool load(struct item *it)
{
	const struct offline_rows *rows = it->view->state;

	it->of = it->at < rows->n ? rows->v[it->at] : NULL;
	return it->of != NULL;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	*partition = row(it)->partition;
	return row(it)->topic;
}

static void describe(struct view *view)
{
	const struct offline_rows *rows = view->state;
	bool is_whole = cluster_counts_are_whole(view->cl);

	view_title(view, "Rescue%s%s: %s", view->arg ? " of " : "", view->arg ? view->arg : "",
		view_so_far(view, rows->sum.n, is_whole, "offline partition"));
	view_title_highlight(view, rows->sum.n > 0 ? CELL_WRONG : CELL_NORMAL, "offline");
	for (const char *line = rows->advice; line && *line; line = strchr(line, '\n') + 1)
		view_line(view, CELL_HEADING, "%.*s", (int)strcspn(line, "\n"), line);
	if (rows->is_mixed) {
		view_line(view, CELL_NORMAL,
			"To rescue only where the last leader is back, filter by re-elect and "
			"{rescue-now|run kafops rescue}.%s",
			view->arg ? "" : " Do the same inside each mixed topic.");
	} else if (rows->possible.n > 0) {
		view_line(view, CELL_NORMAL,
			"%s, {rescue-now|run kafops rescue} to go on with what is left.",
			rows->condition);
		view_line(view, CELL_NORMAL, "%s",
			rescue_price(&rows->possible, view->now, view->page.text));
	}
	view_empty(view, "%s",
		is_whole ? "No partition is offline. X finishes a rescue that was interrupted."
			 : "Not all partitions are read yet.");
}

/* A topic with one offline partition opens that partition. */
static bool enter(const struct view *view, const char *key, struct view_target *to)
{
	const struct topic *tp = view->arg ? NULL : cluster_topic_find(view->cl, key);

	for (size_t i = 0; tp && topic_count(&tp->counts, PT_OFFLINE) == 1 && i < tp->n_parts; i++)
		if (tp->parts[i].flags & PT_OFFLINE)
			return view_target_set(to, &partition_page,
				arena_printf(view->page.text, "%s-%d", tp->name, tp->parts[i].id));
	return view_target_set(to, view->arg ? &partition_page : &rescue_list, key);
}

static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	if (view->arg)
		need_topic(needs, 0, view->arg);
	else
		need_topic_rows(needs, 0, view, shown);
	need_offline_logs(needs, view->cl);
}

const struct view_type rescue_list = {
	.tab = "topics",
	.where = IN_RESCUE,
	.asks = ASK_METADATA,
	.state_size = sizeof(struct offline_rows),
	.rebuild_on = CHG_GROUPS | CHG_TOPICS | CHG_TOPIC | CHG_BROKERS | CHG_DISKS,
	.describe = describe,
	.enter = enter,
	.fields = fields,
	.noun = "row",
	.count = count,
	.load = load,
	.key = key_of,
	.order_text = "by name",
	.tie_text = "name",
	.needs = add_needs,
};
