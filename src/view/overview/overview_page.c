/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The overview: the verdict as its title, fixed lines, one line per problem, and the wall.
 * It uses the list engine for its columns, but isn't sorted. it->of is a struct overview_line.
 */
#include <string.h>

#include "base/utf8.h"
#include "core/health/report.h"
#include "core/problems/problems.h"
#include "core/throttles/throttle.h"
#include "overview_lines.h"
#include "recent.h"
#include "view/overview/overview_facts.h"
#include "view/overview/overview_views.h"
#include "view/polled/polled_text.h"
#include "view/runs/run_views.h"
#include "wall.h"

enum { PROBLEM_COLUMNS = 52 }; /* for a problem's kind and subject, before its details */

struct overview_state {
	struct overview_sums sums;
	struct overview_dirs dirs;
	struct overview_throttles throttles;
	struct throttles_memo memo; /* used while there is no list of problems to share one */
	struct overview_look look;
	struct overview_line *lines;
	size_t n_lines;
	const char *recent; /* for the headline */
	size_t n_unlisted; /* kept, because counting looks up each topic of each broker */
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

	if (line->count_style == CELL_WRONG || line->text_style == CELL_WRONG)
		return value_ranked(0, CELL_WRONG, "!");
	if (line->count_style == CELL_DEGRADED || line->text_style == CELL_DEGRADED)
		return value_ranked(0, CELL_DEGRADED, "!");
	return value_text("");
}

static struct value get_text(const struct item *it)
{
	return value_ranked(0, line_of(it)->text_style, line_of(it)->text);
}

static const struct field fields[] = {
	{ field_text, "", "line", .min = 17, .arg = offsetof(struct overview_line, label) },
	{ get_count, "", "count", FIELD_RIGHT, .min = 5, .fit = 24, .width = count_width },
	{ get_mark, "", "mark", .min = 1, .need = 1 },
	{ get_text, "", "text", FIELD_GROWS, .min = 14, .max = 400 },
	{ 0 },
};

/* "03:09:51  ! orphan replica: payments 3 on broker 2" */
static struct overview_line problem_line(const struct view *view, const struct problem *problem)
{
	uint8_t style = problem->is_poison ? CELL_WRONG : CELL_DEGRADED;
	const char *text = arena_printf(view->kept, "%s%s%s", problem_kind_name(problem->kind),
		*problem->subject ? ": " : "", problem->subject);
	char since[UNITS_TEXT_MAX];

	if (view->page.width >= OVERVIEW_WIDE) {
		int gap = PROBLEM_COLUMNS - (int)utf8_columns(text);

		text = arena_printf(
			view->kept, "%s%*s%s", text, gap > 3 ? gap : 3, "", problem->what);
	}
	units_since(since, problem->since, problem->since_exact, view->now);
	return (struct overview_line){ .key = arena_printf(view->kept, "problem:%s", problem->key),
		.label = arena_printf(view->kept, "  %s", since),
		.count = "",
		.text = text,
		.count_style = style,
		.text_style = style };
}

static void open_overview(struct view *view)
{
	struct overview_state *ov = view->state;

	overview_sums_init(&ov->sums);
	overview_throttles_init(&ov->throttles);
}

static void close_overview(struct view *view)
{
	struct overview_state *ov = view->state;

	overview_sums_fini(&ov->sums);
	overview_throttles_fini(&ov->throttles);
	throttles_memo_fini(&ov->memo);
}

/* The sums follow every change, so that the lines cost little. */
static bool is_outdated(struct view *view, const struct changes *ch)
{
	struct overview_state *ov = view->state;

	if (view->reasons & VIEW_THROTTLE_CHANGES)
		overview_throttles_look(&ov->throttles,
			view->world->problems ? problems_throttles(view->world->problems)
					      : &ov->memo,
			view->cl);
	if (view->reasons & (CHG_DISKS | CHG_TOPICS | CHG_BROKERS | CHG_CLUSTER))
		ov->n_unlisted = unlisted_total(view->cl);
	overview_sums_update(&ov->sums, view->cl, ch);
	return view->reasons & VIEW_ANY_CHANGE;
}

/* Problems take rows from the events first, so that the rest of the wall stays in place. */
static size_t put_below(struct view *view, struct overview_line *out, int room, size_t n_problems)
{
	struct wall_layout layout = wall_layout_of(room, view->cl->n_brokers);

	for (size_t i = 0; i < n_problems; i++)
		out[i] = problem_line(view, problems_at(view->world->problems, i));
	layout.events -= (int)n_problems;
	if (layout.events < WALL_EVENTS_MIN)
		layout = wall_layout_of(room - (int)n_problems, view->cl->n_brokers);
	return n_problems + (view->world->timeline ? wall_rows(view, layout, out + n_problems) : 0);
}

static size_t count(struct view *view)
{
	size_t n_problems = view->world->problems ? problems_count(view->world->problems) : 0, n;
	struct overview_state *ov = view->state;

	ov->dirs = overview_dirs(view->cl);
	ov->look = (struct overview_look){ view->cl, &ov->sums, &ov->dirs, &ov->throttles,
		view->world->problems, view->world->deletions, view->now, view->page.width,
		view->kept, view->world->moves, view->world->runs, ov->n_unlisted };
	n = OVERVIEW_LINES_MAX + n_problems + (size_t)(view->height > 0 ? view->height : 0);
	ov->lines = arena_alloc(view->kept, n * sizeof(*ov->lines));
	n = overview_lines(&ov->look, ov->lines);
	ov->recent = recent_describe(view, ov->lines, n);
	ov->n_lines = n + put_below(view, ov->lines + n, view->height - (int)n, n_problems);
	return ov->n_lines;
}

/* The filter is plain text here, because the lines contain the filter words. */
static bool load(struct item *it)
{
	const struct overview_state *ov = it->view->state;
	const struct overview_line *line = &ov->lines[it->at];
	const char *filter = it->view->qu.text;

	it->of = line;
	return !*filter ||
		(*line->key &&
			str_casefind(
				item_printf(it, "%s %s %s", line->label, line->count, line->text),
				filter));
}

static const char *key_of(const struct item *it, int32_t *partition)
{
	return line_of(it)->key;
}

static void style(const struct item *it, struct row *row)
{
	row->is_wide = line_of(it)->is_wide;
	if (row->is_wide)
		row->style = line_of(it)->text_style;
	if (cluster_is_stale(it->cl) && cluster_was_read(it->cl) && !line_of(it)->is_live)
		row_set_old(row);
}

static void set_headline(struct view *view)
{
	static const uint8_t styles[] = { [HEADLINE_HEALTHY] = CELL_NORMAL,
		[HEADLINE_UNHEALTHY] = CELL_WRONG,
		[HEADLINE_UNKNOWN] = CELL_DEGRADED };
	const struct overview_state *ov = view->state;
	const struct world_facts *world = view->world;
	struct health_input in = { view->cl, world->policy, world->problems, world->deletions,
		world->moves, ov->throttles.n_left, ov->n_unlisted };
	struct arena *ar = arena_new(0);
	struct health_report report = health_report_of(&in, ar);
	const char *first, *second;

	view_title_style(view, styles[report.headline]);
	/* A narrow title loses its end, and a problem that lasts matters more than a past one. */
	first = report.headline == HEADLINE_HEALTHY ? ov->recent : report.summary;
	second = report.headline == HEADLINE_HEALTHY ? report.summary : ov->recent;
	view_title(view, "%s%s%s%s%s", headline_word(report.headline),
		*first || *second ? "   " : "", first, *first && *second ? "; " : "", second);
	arena_free(&ar);
}

static void describe(struct view *view)
{
	const struct overview_state *ov = view->state;

	set_headline(view);
	view_empty(view, "no line matches /%s/", view->qu.text);
	for (size_t i = 0; i < ov->n_lines; i++) {
		const struct overview_line *line = &ov->lines[i];

		if (line->count[0] != '?' && str_ends(line->count, "?"))
			view_legend(view, "? after a number: there might be more");
		if (strstr(line->text, "≤") || strstr(line->label, "≤"))
			view_legend(view, "≤ at that time or earlier");
		if (str_starts(line->key, "event:") && strstr(line->label, " r "))
			view_legend(view, "r reconstructed");
	}
}

const struct view_type *view_named(const char *name)
{
	static const struct view_type *const types[] = {
		&overview_page,
#define LIST(id, type, title, words) &type,
#include "view/list/views.def"
	};

	for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++)
		if (str_same(types[i]->name, name))
			return types[i];
	return NULL;
}

static bool is_past(const struct overview_state *ov, const char *key)
{
	for (size_t i = 0; i < ov->n_lines; i++)
		if (str_same(ov->lines[i].key, key))
			return ov->lines[i].is_past;
	return false;
}

/* A line opens the topics that it counts, the events that it recalls, or the list of its name. */
static bool enter(const struct view *view, const char *key, struct view_target *to)
{
	static const struct {
		const char *key, *filter;
	} topics[] = { { "offline", "offline" }, { "under-min", "under-min" }, { "under", "under" },
		{ "only-moving", "moving" }, { "at-min", "at-min" },
		{ "not-preferred", "not-preferred" } };
	const struct cluster *cl = view->cl;

	if (str_starts(key, "problem:"))
		return view_target_set(to, &problem_page, key + strlen("problem:"));
	if (str_starts(key, "event:"))
		return view_target_set(to, &event_row_list, key + strlen("event:"));
	if (str_starts(key, "run:"))
		return view_target_set(to, &progress_page, key + strlen("run:"));
	if (str_starts(key, "broker:"))
		return view_enter_named(view, key, to);
	if (str_same(key, "controller") && cl->kraft.is_on)
		return view_target_set(to, view_named("brokers"), "");
	if (str_same(key, "controller") && cl->controller_fact.know == KNOW_PRESENT) {
		to->type = &broker_replica_list;
		return str_printf(to->arg, sizeof(to->arg), "%d", cl->controller.broker);
	}
	if (is_past(view->state, key)) {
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
	.name = "overview",
	.tab = "overview",
	.where = IN_OVERVIEW,
	.state_size = sizeof(struct overview_state),
	.open = open_overview,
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
