/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The overview: the verdict as its title, its causes, counters, other problems, and the wall.
 * It uses the list engine for its columns, but isn't sorted. it->of is a struct overview_line.
 */
#include <string.h>

#include "base/array.h"
#include "base/utf8.h"
#include "cause_rows.h"
#include "core/health/report.h"
#include "core/problems/problems.h"
#include "overview_lines.h"
#include "recent.h"
#include "view/groups/group_text.h"
#include "view/overview/overview_views.h"
#include "view/polled/polled_text.h"
#include "view/runs/run_views.h"
#include "wall.h"

enum { PROBLEM_COLUMNS = 52 }; /* for a problem's kind and subject, before its details */
enum { LABEL_COLUMNS = 17, COUNT_COLUMNS = 5, MARKS_AND_GAPS = 6 };
/* The causes leave room for all counters only if they still get CAUSE_ROWS. */
enum { CAUSE_ROWS = 15, FEWEST_COUNTER_ROWS = 3, ALL_COUNTER_ROWS = 20 };

struct overview_state {
	struct overview_sums sums;
	struct overview_look look;
	struct health_report report; /* its texts are in view->kept */
	struct health_causes causes;
	struct overview_rows rows;
	const char *recent, *losses; /* for the headline */
};

static const struct overview_line *line_of(const struct item *it)
{
	return it->of;
}

static struct value get_count(const struct item *it)
{
	return value_ranked(0, line_of(it)->count_style, line_of(it)->count);
}

/* Room for the largest count with a "?", and for "11/12" brokers. */
static size_t count_width(const struct item *it)
{
	const struct cluster *cl = it->cl;
	size_t most = table_count_columns(
		cl->n_topics > cl->n_partitions ? cl->n_topics : cl->n_partitions);
	size_t brokers = 2 * (size_t)table_count_columns(cl->n_brokers);

	return (most > brokers ? most : brokers) + 1;
}

/* Bold and colour are never the only sign. */
static struct value get_mark(const struct item *it)
{
	const struct overview_line *line = it->of;

	if (line->continues)
		return value_text("");
	if (line->count_style == CELL_WRONG || line->text_style == CELL_WRONG)
		return value_ranked(0, CELL_WRONG, "!");
	if (line->count_style == CELL_DEGRADED || line->text_style == CELL_DEGRADED)
		return value_ranked(0, CELL_DEGRADED, "!");
	return value_text("");
}

/* The count and the mark carry the colour. */
static struct value get_text(const struct item *it)
{
	const struct overview_line *line = it->of;

	return value_ranked(0, line->text_style == CELL_DIM ? CELL_DIM : CELL_NORMAL, line->text);
}

static const struct field fields[] = {
	{ field_text, "", "line", .min = LABEL_COLUMNS,
		.arg = offsetof(struct overview_line, label) },
	{ get_count, "", "count", FIELD_RIGHT, .min = COUNT_COLUMNS, .fit = 24,
		.width = count_width },
	{ get_mark, "", "mark", .min = 1, .need = 1 },
	{ get_text, "", "text", FIELD_GROWS, .min = 14, .max = 400 },
	{ 0 },
};

static bool is_text(const struct view *view)
{
	return str_same(view->arg, OVERVIEW_AS_TEXT);
}

/* For the text of a counter. A narrow terminal cuts it, because rows are scarce there too. */
static size_t text_columns(const struct view *view)
{
	size_t count = count_width(&(struct item){ .cl = view->cl });

	if (is_text(view) || view->page.width < OVERVIEW_NARROW)
		return INT16_MAX;
	return (size_t)view->page.width - LABEL_COLUMNS - MARKS_AND_GAPS -
		(count > COUNT_COLUMNS ? count : COUNT_COLUMNS) - view->is_ascii; /* for "<=" */
}

/* "03:09:51  ! orphan replica: payments 3 on broker 2" */
static struct overview_line problem_line(const struct view *view, const struct problem *problem)
{
	const char *text = arena_printf(view->kept, "%s%s%s", problem_kind_name(problem->kind),
		*problem->subject ? ": " : "", problem->subject);

	if (view->page.width >= OVERVIEW_WIDE) {
		int gap = PROBLEM_COLUMNS - (int)utf8_columns(text);
		const char *longer = arena_printf(
			view->kept, "%s%*s%s", text, gap > 3 ? gap : 3, "", problem->what);

		text = utf8_columns(longer) <= text_columns(view) ? longer : text;
	}
	return (struct overview_line){ .key = arena_printf(view->kept, "problem:%s", problem->key),
		.label = arena_printf(view->kept, "  %s",
			UNITS_SINCE(problem->since, problem->since_exact, view->now)),
		.count = "",
		.text = text,
		.count_style = CELL_DEGRADED };
}

static void close_overview(struct view *view)
{
	struct overview_state *ov = view->state;

	overview_sums_fini(&ov->sums);
	health_causes_fini(&ov->causes);
	mem_free(&ov->rows.v);
}

/* The sums follow every change, so that the lines cost little. */
static bool is_outdated(struct view *view, const struct changes *ch)
{
	struct overview_state *ov = view->state;

	overview_sums_update(&ov->sums, view, ch);
	return view->reasons & VIEW_ANY_CHANGE;
}

static void find_causes(struct view *view)
{
	struct overview_state *ov = view->state;
	const struct world_facts *world = view->world;
	struct health_input in = { view->cl, world->policy, world->problems, world->deletions,
		world->moves, ov->sums.throttles.n_left, ov->sums.n_unlisted, world->runs };

	ov->report = health_report_of(&in, view->kept);
	health_causes_of(&ov->causes, &ov->sums.causes, &in, &ov->report);
	ov->rows.n = 0;
}

static void find_other_problems(struct view *view)
{
	size_t n = problems_count(view->world->problems);
	struct overview_state *ov = view->state;

	ov->look.others = arena_alloc(view->kept, (n + 1) * sizeof(const struct problem *));
	for (size_t i = 0; i < n; i++) {
		const struct problem *problem = problems_at(view->world->problems, i);
		bool is_cause = false;

		for (size_t j = 0; j < ov->causes.n; j++)
			is_cause |= ov->causes.v[j].problem == problem;
		if (!is_cause)
			ov->look.others[ov->look.n_others++] = problem;
	}
}

/* Wraps the line's text. */
static void put_line(struct view *view, struct overview_line line)
{
	struct overview_state *ov = view->state;
	const char *rest = line.text;

	do {
		size_t n = overview_fit(rest, text_columns(view));

		line.text = arena_strndup(view->kept, rest, n);
		*array_push(ov->rows.v, ov->rows.n, ov->rows.cap) = line;
		rest += n + strspn(rest + n, " \n");
		line.key = line.label = line.count = "";
		line.continues = true;
	} while (*rest);
}

static enum overview_rank rank_of(const struct overview_line *line)
{
	bool is_empty = line->count_style == CELL_DIM && !*line->text;

	if (line->text_style == CELL_WRONG && line->count_style != CELL_WRONG)
		return RANK_ACTIVE; /* something can't be read */
	return line->rank == RANK_ACTIVE && is_empty ? RANK_EMPTY : line->rank;
}

static void put_counters(
	struct view *view, const struct overview_line *lines, size_t n, enum overview_rank least)
{
	const struct overview_state *ov = view->state;

	for (size_t i = 0; i < n; i++)
		if (rank_of(&lines[i]) >= least)
			put_line(view, lines[i]);
	for (size_t i = 0; i < ov->look.n_others; i++)
		put_line(view, problem_line(view, ov->look.others[i]));
}

/* Rows beyond the usual ones come from the events first, so that the rest stays in place. */
static void put_wall(struct view *view, size_t n_usual)
{
	struct overview_state *ov = view->state;
	struct wall_layout layout =
		wall_layout_of(view->height - (int)n_usual, view->cl->n_brokers);

	layout.events -= (int)(ov->rows.n - n_usual);
	if (layout.events < WALL_EVENTS_MIN)
		layout = wall_layout_of(view->height - (int)ov->rows.n, view->cl->n_brokers);
	if (is_text(view))
		layout = (struct wall_layout){ .events = view->height, .is_text = true };
	if (!view->world->timeline || view->height <= 0)
		return;
	array_reserve(ov->rows.v, ov->rows.cap, ov->rows.n + (size_t)view->height);
	ov->rows.n += wall_rows(view, layout, ov->rows.v + ov->rows.n);
}

static size_t room_for_causes(int height, size_t n_problems)
{
	if (height >= CAUSE_ROWS + ALL_COUNTER_ROWS + (int)n_problems)
		return (size_t)height - ALL_COUNTER_ROWS - n_problems;
	if (height >= CAUSE_ROWS + FEWEST_COUNTER_ROWS)
		return CAUSE_ROWS;
	return height > FEWEST_COUNTER_ROWS ? (size_t)height - FEWEST_COUNTER_ROWS : 1;
}

static size_t count(struct view *view)
{
	bool is_limited = view->height > 0 && !is_text(view) && !*view->qu.text;
	struct overview_line lines[OVERVIEW_LINES_MAX];
	struct overview_state *ov = view->state;
	enum overview_rank least = RANK_EMPTY;
	size_t n, first;

	find_causes(view);
	ov->look = (struct overview_look){ view->cl, view->world, &ov->sums,
		overview_dirs(view->cl), view->now, view->page.width, .text = view->kept };
	find_other_problems(view);
	n = overview_lines(&ov->look, lines);
	ov->recent = recent_describe(view, lines, n);
	ov->losses = recent_losses(view);
	cause_rows_put(&ov->rows, view, &ov->causes,
		is_limited ? room_for_causes(view->height, ov->look.n_others) : 0);
	if (ov->rows.n > 0 &&
		(!is_limited || ov->rows.n + FEWEST_COUNTER_ROWS < (size_t)view->height))
		put_line(view, (struct overview_line){ "", "", "", .text = "" });
	first = ov->rows.n;
	put_counters(view, lines, n, least);
	while (is_limited && first > 0 && ov->rows.n > (size_t)view->height &&
		least < RANK_ACTIVE) {
		ov->rows.n = first;
		put_counters(view, lines, n, ++least);
	}
	if (least == RANK_EMPTY)
		put_wall(view, n);
	return ov->rows.n;
}

static size_t count_causes(struct view *view)
{
	struct overview_state *ov = view->state;

	find_causes(view);
	cause_rows_put(&ov->rows, view, &ov->causes, 0);
	return ov->rows.n;
}

/* The filter is plain text here, because the lines contain the filter words. Rows that continue
 * each other pass or fail together. */
static bool load(struct item *it)
{
	const struct overview_state *ov = it->view->state;
	const struct overview_line *line = &ov->rows.v[it->at];
	const char *filter = it->view->qu.text;

	it->of = line;
	while (line->continues)
		line--;
	if (!*filter || !*line->key)
		return !*filter;
	do {
		if (str_casefind(item_printf(it, "%s %s %s", line->label, line->count, line->text),
			    filter))
			return true;
	} while (++line < ov->rows.v + ov->rows.n && line->continues);
	return false;
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return line_of(it)->key;
}

static void style(const struct item *it, struct row *row)
{
	row->is_wide = line_of(it)->is_wide;
	if (row->is_wide)
		row->cells[0].style = line_of(it)->text_style;
	row->from = (uint16_t)line_of(it)->from;
	row->to = (uint16_t)line_of(it)->to;
	if (cluster_is_stale(it->cl) && cluster_was_read(it->cl) && !line_of(it)->is_live)
		row_set_old(row);
}

static void set_headline(struct view *view)
{
	static const uint8_t styles[] = { [HEADLINE_HEALTHY] = CELL_NORMAL,
		[HEADLINE_UNHEALTHY] = CELL_WRONG,
		[HEADLINE_UNKNOWN] = CELL_DEGRADED };
	const struct overview_state *ov = view->state;
	const struct health_report *report = &ov->report;
	const char *first, *second;

	view_title_style(view, styles[report->headline]);
	/* A narrow title loses its end, and a problem that lasts matters more than a past one. */
	first = report->headline == HEADLINE_HEALTHY ? ov->recent : report->summary;
	second = report->headline == HEADLINE_HEALTHY ? report->summary : ov->recent;
	/* No cause below the headline shows lost records. */
	if (*ov->losses) {
		first = ov->losses;
		second = report->summary;
	}
	view_title(view, "%s%s%s%s%s", headline_word(report->headline),
		*first || *second ? "   " : "", first, *first && *second ? "; " : "", second);
	if (traffic_in_trouble(view->cl->traffic) > 0 && !is_text(view))
		view_title(view, "%sgroups: %s", *first || *second ? "; " : "   ",
			group_counts_text(view->cl->traffic, GROUP_SLOW, view->page.text));
	view->page.tb.title_styled = strlen(headline_word(report->headline));
}

static void describe(struct view *view)
{
	const struct overview_state *ov = view->state;

	set_headline(view);
	view_empty(view, "no line matches /%s/", view->qu.text);
	for (size_t i = 0; i < ov->rows.n; i++) {
		const struct overview_line *line = &ov->rows.v[i];

		if (line->count[0] != '?' && str_ends(line->count, "?"))
			view_legend(view, "1? there might be more");
		if (strstr(line->text, "≤") || strstr(line->label, "≤"))
			view_legend(view, "≤ at that time or earlier");
		if (line->is_reconstructed)
			view_legend(view, "r reconstructed");
	}
}

static const struct view_type *view_named(const char *name)
{
	static const struct view_type *const types[] = {
#define LIST(id, type, title, words) &type,
#include "view/list/views.def"
	};

	for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++)
		if (str_same(types[i]->name, name))
			return types[i];
	return NULL;
}

static void describe_causes(struct view *view)
{
	const struct overview_state *ov = view->state;

	view_title(view, "%s, worst first", view_counted(view, ov->causes.n, "cause"));
	if (ov->causes.n > 0)
		view_empty(view, "no cause matches /%s/", view->qu.text);
}

static const struct overview_line *line_find(const struct overview_state *ov, const char *key)
{
	for (size_t i = 0; *key && i < ov->rows.n; i++)
		if (str_same(ov->rows.v[i].key, key))
			return &ov->rows.v[i];
	return NULL;
}

/* A line opens the topics that it counts, the events that it recalls, or the list of its name. */
static bool enter(const struct view *view, const char *key, struct view_target *to)
{
	static const struct {
		const char *key, *filter;
	} topics[] = { { "offline", "offline" }, { "under-min", "under-min" }, { "under", "under" },
		{ "only-moving", "moving" }, { "at-min", "at-min" },
		{ "not-preferred", "not-preferred" } };
	const struct overview_line *line = line_find(view->state, key);
	const struct cluster *cl = view->cl;

	if (str_starts(key, "problem:"))
		return view_target_set(to, &problem_page, key + strlen("problem:"));
	if (line && line->opens)
		return view_target_set(to, line->opens, line->arg);
	if (str_starts(key, "event:"))
		return view_target_set(to, &event_row_list, key + strlen("event:"));
	if (str_starts(key, "run:"))
		return view_target_set(to, &progress_page, key + strlen("run:"));
	if (str_starts(key, "broker:"))
		return view_enter_named(view, key, to);
	if (str_same(key, "controller") && behaviour_of(cl)->has_quorum)
		return view_target_set(to, &broker_list, "");
	if (str_same(key, "controller") && cl->controller_fact.know == KNOW_PRESENT) {
		to->type = &broker_replica_list;
		return str_printf(to->arg, sizeof(to->arg), "%d", cl->controller.broker);
	}
	if (line && line->is_past) {
		*to = (struct view_target){ &event_list,
			.filter = str_same(key, "offline") ? "offline" : "" };
		return true;
	}
	to->type = view_named(key);
	for (size_t i = 0; i < sizeof(topics) / sizeof(topics[0]); i++)
		if (str_same(key, topics[i].key))
			*to = (struct view_target){ &topic_list, .filter = topics[i].filter };
	return to->type != NULL;
}

const struct view_type overview_page = {
	.tab = "overview",
	.where = IN_OVERVIEW,
	.state_size = sizeof(struct overview_state),
	.close = close_overview,
	.is_outdated = is_outdated,
	.describe = describe,
	.enter = enter,
	.fields = fields,
	.count = count,
	.load = load,
	.key = key_of,
	.style = style,
};

const struct view_type cause_page = {
	.tab = "overview",
	.where = IN_OVERVIEW,
	.state_size = sizeof(struct overview_state),
	.close = close_overview,
	.is_outdated = is_outdated,
	.describe = describe_causes,
	.enter = enter,
	.fields = fields,
	.count = count_causes,
	.load = load,
	.key = key_of,
	.style = style,
};
