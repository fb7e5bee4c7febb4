/* SPDX-License-Identifier: Apache-2.0 */
/*
 * One group: why it has its state, what happens next, what helps, and its partitions. These are
 * also the fields of `kafops groups --partitions`. it->of is a struct group_partition, and
 * it->extra its group.
 */
#include <string.h>

#include "base/utf8.h"
#include "core/groups/next.h"
#include "view/groups/group_text.h"
#include "view/list/advice.h"
#include "view/list/duty_lines.h"
#include "view/list/sparkline.h"
#include "view/list/view_needs.h"
#include "view/topics/partition_fields.h"

enum {
	LABEL_COLUMNS = 8,
	PARAGRAPH_LINES = 3,
	TALL_ROWS = 30,
	USUAL_WIDTH = 80,
	MEMBERS_NAMED = 3
};

/* ---- partitions ---- */

static const struct group_partition *part(const struct item *it)
{
	return it->of;
}

static struct value offset_value(const struct item *it, int64_t offset)
{
	return value_of_group(it, it->extra, value_if(offset >= 0, VALUE_COUNT, offset));
}

static struct value get_group(const struct item *it)
{
	return value_text(((const struct consumer_group *)it->extra)->name);
}

static struct value get_topic(const struct item *it)
{
	return value_text(part(it)->log->topic);
}

static struct value get_partition(const struct item *it)
{
	return value_of(VALUE_NUMBER, part(it)->log->partition);
}

static struct value get_committed(const struct item *it)
{
	return part(it)->offset < 0 ? value_none(true) : offset_value(it, part(it)->offset);
}

static struct value get_start(const struct item *it)
{
	return offset_value(it, part(it)->log->range.start);
}

static struct value get_end(const struct item *it)
{
	return offset_value(it, part(it)->log->range.end);
}

static struct value get_lag(const struct item *it)
{
	return offset_value(it, part(it)->lag);
}

static struct value get_lost(const struct item *it)
{
	return offset_value(it, part(it)->lost);
}

static struct value get_behind(const struct item *it)
{
	return value_of_group(
		it, it->extra, value_duration(it, partition_behind(it->of, it->cl->traffic->seen)));
}

static struct value rate_value(const struct item *it, double rate)
{
	return offset_value(it, rate < 0 ? -1 : (int64_t)(rate + 0.5));
}

static struct value get_read(const struct item *it)
{
	const struct consumer_group *gr = it->extra;
	bool stands_still = part(it)->is_stuck || part(it)->is_blocked || part(it)->is_left ||
		gr->state == GROUP_STOPPED;

	return rate_value(it, stands_still ? 0 : (double)part(it)->rate);
}

static struct value get_written(const struct item *it)
{
	return rate_value(it, log_rate(part(it)->log, WINDOW_MINUTES));
}

static const struct group_member *member_of(const struct item *it)
{
	const struct consumer_group *gr = it->extra;

	return part(it)->member != NO_MEMBER ? &gr->members[part(it)->member] : NULL;
}

static struct value get_member(const struct item *it)
{
	const struct group_member *member = member_of(it);

	if (!member)
		return part(it)->is_left && !item_is_batch(it) ? value_ranked(0, CELL_DIM, "left")
							       : value_none(true);
	return value_of_group(
		it, it->extra, value_text(item_is_batch(it) ? member->id : member->client_id));
}

static struct value get_client_id(const struct item *it)
{
	return value_of_group(
		it, it->extra, value_text(member_of(it) ? member_of(it)->client_id : NULL));
}

static struct value get_host(const struct item *it)
{
	if (!member_of(it))
		return value_none(true);
	return value_of_group(it, it->extra,
		value_text(item_is_batch(it) ? member_of(it)->host : member_host(member_of(it))));
}

static struct value is_outside(const struct item *it)
{
	return value_of(VALUE_BOOL, partition_depends_on_policy(it->of));
}

#define MEMBER(name) .arg = offsetof(struct group_partition, name)

static const struct field fields[] = {
	{ get_topic, "TOPIC", "topic", FIELD_NAME | FIELD_BY_TEXT | FIELD_SEARCH, .min = 8,
		.fit = 30, .max = 249, .json = "topic" },
	{ get_partition, "PART", "partition", FIELD_RIGHT, .min = 4, .fit = 7,
		.json = "partition" },
	{ get_committed, "COMMITTED", "committed", FIELD_AMOUNT, .min = 9, .fit = 25, .need = 2,
		.json = "committed" },
	{ get_end, "END", "end", FIELD_AMOUNT, .min = 9, .fit = 25, .need = 5, .json = "end" },
	{ get_lag, "LAG", "lag", FIELD_AMOUNT, .min = 7, .fit = 25, .json = "lag" },
	{ get_behind, "BEHIND", "behind", FIELD_AMOUNT, .min = 6, .json = "seconds_behind" },
	{ get_read, "READ/S", "read", FIELD_AMOUNT, .min = 6, .need = 3 },
	{ get_written, "IN/S", "written", FIELD_AMOUNT, .min = 6, .need = 4 },
	{ get_lost, "LOST", "lost", FIELD_AMOUNT, .min = 7, .fit = 25, .need = 6, .json = "lost" },
	{ get_member, "MEMBER", "member", FIELD_NAME | FIELD_BY_TEXT | FIELD_SEARCH, .min = 12,
		.fit = 20, .max = 80, .need = 1, .json = "member" },
	{ get_host, "HOST", "host", FIELD_BY_TEXT | FIELD_SEARCH, .min = 9, .fit = 40, .need = 7,
		.json = "host" },
	{ get_group, .json = "group" },
	{ get_start, .json = "log_start" },
	{ get_client_id, .json = "client_id" },
	{ field_bool, MEMBER(is_left), .json = "left", .word = "left",
		"the group has an offset, but no longer reads the partition" },
	{ field_bool, MEMBER(is_stuck), .word = "stuck", "has lag, and makes no progress" },
	{ is_outside, .word = "outside", "the commit is missing, or outside the log" },
	{ 0 },
};

static const struct consumer_group *group_of(const struct view *view)
{
	return traffic_group(view->cl->traffic, view->arg + strlen(GROUP_KEY));
}

static bool load(struct item *it)
{
	const struct consumer_group *gr = it->extra = group_of(it->view);

	it->of = gr && it->at < gr->n_parts ? &gr->parts[it->at] : NULL;
	return it->of != NULL;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	*partition = part(it)->log->partition;
	return part(it)->log->topic;
}

static bool place(const struct item *it, struct row_place *out)
{
	*out = (struct row_place){ .topic = part(it)->log->topic,
		.partition = part(it)->log->partition,
		.broker = BROKER_NONE };
	return true;
}

static bool has_alarm(const struct group_partition *pa)
{
	return pa->is_losing || pa->is_blocked || pa->is_stuck;
}

/* Only a problem changes a row's place. kafops fetches a record where a partition stands still. */
static int rank_of(const struct group_partition *pa)
{
	if (pa->is_losing)
		return 0;
	if (has_alarm(pa))
		return 1;
	if (pa->is_left)
		return 5;
	if (pa->lag < 0)
		return 2;
	return pa->member != NO_MEMBER && group_next_read(pa, READ_COMMITTED).kind == NEXT_RECORD
		? 3
		: 4;
}

static struct value order(const struct item *it)
{
	return value_of(VALUE_NUMBER, rank_of(it->of));
}

static void style(const struct item *it, struct row *row)
{
	if (has_alarm(part(it)))
		row->cells[view_column(&group_page, "lag")].style = CELL_WRONG;
	else if (part(it)->is_left)
		row->style = CELL_DIM;
}

/* ---- the head ---- */

static size_t text_columns(const struct view *view)
{
	return view->page.width > 4 * LABEL_COLUMNS ? (size_t)view->page.width - LABEL_COLUMNS - 2
						    : 3 * LABEL_COLUMNS;
}

static void labelled_line(struct view *view, const char *label, struct cell text)
{
	struct cell line = { 0 };

	cell_printf(&line, view->page.text, CELL_DIM, "%-*s", LABEL_COLUMNS, label);
	cell_append(&line, view->page.text, text);
	view_line_cell(view, line);
}

/* The last line takes the rest, which the screen cuts. */
static void paragraph(struct view *view, const char *label, enum cell_style style, const char *text)
{
	bool is_slim = view->height >= TALL_ROWS || view->page.width < USUAL_WIDTH;
	int most = is_slim ? 2 * PARAGRAPH_LINES : PARAGRAPH_LINES;

	for (int line = 1; text && *text; line++, label = "") {
		size_t n = line < most ? utf8_fit_words(text, text_columns(view)) : strlen(text);

		labelled_line(view, label, cell_of(style, arena_strndup(view->page.text, text, n)));
		text += n + strspn(text + n, " ");
	}
}

static void describe_title(struct view *view, const struct consumer_group *gr)
{
	const char *state = group_state_name(group_state_of(gr));

	view_title(view, "%s", state ? state : "state unknown");
	if (state && (gr->since.exact || gr->state < GROUP_OK))
		view_title(view, " for %s%s", gr->since.exact ? "" : ">",
			UNITS_AGE(view->now.ms - gr->since.at.ms));
	if (state && gr->state <= GROUP_SLOW)
		view_title_highlight(
			view, group_style(gr), arena_printf(view->page.text, "   %s", state));
	if (!gr->is_current)
		return;
	bool is_whole = gr->sum.n_unknown == 0 && gr->n_parts > 0;

	view_title(view, "   lag %s", UNITS_COUNT_SO_FAR(gr->sum.lag, is_whole));
	if (gr->sum.behind > 0)
		view_title(view, "   %s behind", UNITS_DUR(gr->sum.behind));
}

static void describe_members(struct view *view, const struct consumer_group *gr)
{
	size_t n_idle = gr->n_parts > 0 ? gr->n_members : 0;
	bool *reads = arena_alloc(view->page.text, gr->n_members + 1);
	SCOPED_STRBUF(out);

	for (size_t i = 0; i < gr->n_parts; i++) {
		n_idle -= gr->parts[i].member != NO_MEMBER && !reads[gr->parts[i].member + 1];
		reads[gr->parts[i].member + 1] = true;
	}
	strbuf_printf(&out, "%s, %s, %s, coordinator %d",
		view_counted(view, gr->n_members, "member"), group_type_name(gr), gr->kafka_state,
		gr->coordinator);
	for (size_t i = 0, n = 0; i < gr->n_members && n <= MEMBERS_NAMED; i++) {
		if (reads[i + 1] || (gr->n_parts > 0 && !gr->has_assignments))
			continue;
		strbuf_put(&out, n > 0 ? ", " : n_idle > 0 ? "; without partitions: " : ": ");
		strbuf_put(&out,
			n++ < MEMBERS_NAMED ? member_text(&gr->members[i], view->page.text)
					    : "...");
	}
	paragraph(view, "GROUP", CELL_NORMAL, out.s);
}

static void describe_past(struct view *view, const struct consumer_group *gr)
{
	const char *failure = view->cl->traffic->past_failure;
	SCOPED_STRBUF(out);

	if (gr->committed.ms)
		strbuf_printf(&out, "; last commit %s", UNITS_MOMENT(gr->committed, view->now));
	else if (gr->past.from.ms)
		strbuf_printf(&out, "; no commit since %s", UNITS_MOMENT(gr->past.from, view->now));
	if (gr->past.interval > 0)
		strbuf_printf(&out, "; commits every %s", UNITS_DUR(gr->past.interval + 500));
	if (gr->past.n_rebalances > 0)
		strbuf_printf(&out, "; %s within an hour",
			view_counted(view, gr->past.n_rebalances, "rebalance"));
	if (gr->departed.id && gr->state != GROUP_REBALANCING)
		strbuf_printf(&out, "; %s left %s", member_text(&gr->departed, view->page.text),
			UNITS_MOMENT(gr->departed_at, view->now));
	if (failure && !gr->past.read.ms)
		strbuf_printf(&out, "; earlier commits are unknown: %s", failure);
	paragraph(view, "PAST", CELL_NORMAL, out.len > 0 ? out.s + strlen("; ") : NULL);
}

static void describe_chart(struct view *view, const struct consumer_group *gr)
{
	size_t room = text_columns(view) / (view->page.width < USUAL_WIDTH ? 3 : 2),
	       n = gr->n_samples < room ? gr->n_samples : room;
	const struct group_sample *first = gr->samples + gr->n_samples - n;
	int64_t lags[GROUP_SAMPLES];
	struct sparkline line = { lags, (int)n, .height = view->height >= TALL_ROWS ? 3 : 1,
		.is_ascii = view->is_ascii };
	struct arena *ar = view->page.text;

	if (view->n_head + (size_t)line.height > VIEW_HEAD_MAX)
		line.height = 1;
	for (size_t i = 0; i < n; i++) {
		lags[i] = first[i].lag;
		line.top = lags[i] > line.top ? lags[i] : line.top;
	}
	for (int y = line.height - 1; n > 1 && line.top > 0 && y >= 0; y--) {
		struct cell chart = sparkline_cell(ar, CELL_CHART, &line, y);
		bool is_top = y == line.height - 1;

		if (is_top)
			cell_printf(&chart, ar, CELL_DIM, "  up to %s in the last %s",
				UNITS_COUNT(line.top),
				UNITS_AGE(first[n - 1].at.ms - first->at.ms));
		labelled_line(view, is_top ? "LAG" : "", chart);
	}
}

static void describe(struct view *view)
{
	const struct consumer_group *gr = group_of(view);
	struct arena *ar = view->page.text;

	view_title(view, "%s   ",
		names_cut(view_names(view), view->arg + strlen(GROUP_KEY), text_columns(view) / 2,
			ar));
	if (!gr) {
		view_title(view, "not listed");
		view_empty(view, "No broker lists this group any more.");
		return;
	}
	describe_title(view, gr);
	duty_lines_of_group(view, gr->name);
	paragraph(view, "WHY", gr->state <= GROUP_SLOW ? CELL_HEADING : CELL_NORMAL,
		group_why(view->cl, gr, (struct topic_filter){ 0 }, false, ar));
	paragraph(view, "NEXT", CELL_NORMAL, group_next_text(view->cl, gr, view->now, ar));
	paragraph(
		view, "DO", CELL_NORMAL, advice_text(view, group_help_text(view->cl, gr, ar), ar));
	if (gr->is_current)
		describe_members(view, gr);
	describe_past(view, gr);
	if (gr->n_samples > 0)
		describe_chart(view, gr);
	if (view_is_large(view))
		view_line(view, CELL_NORMAL, "%s", "");
	view_empty(view, "%s",
		gr->is_current ? "The group has no offsets." : "Its offsets are unknown.");
}

static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	if (str_starts(view->arg, GROUP_KEY))
		need_group(needs, view->arg + strlen(GROUP_KEY));
}

const struct view_type group_page = {
	.tab = "groups",
	.where = IN_GROUP,
	.asks = ASK_METADATA,
	.rebuild_on = CHG_GROUPS,
	.describe_on = VIEW_WIDTH,
	.describe = describe,
	.opens = &partition_page,
	.fields = fields,
	.noun = "partition",
	.load = load,
	.key = key_of,
	.place = place,
	.order = order,
	.order_text = "worst first",
	.tie_text = "partition",
	.style = style,
	.needs = add_needs,
};
