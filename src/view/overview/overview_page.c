/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The overview: the verdict as its title, its causes, counters, other problems and events.
 * On a large terminal, panes replace it. The first pane has the causes and the problems.
 */
#include <string.h>

#include "base/utf8.h"
#include "cause_rows.h"
#include "core/health/report.h"
#include "core/problems/problems.h"
#include "core/timeline/timeline.h"
#include "event_rows.h"
#include "line_list.h"
#include "overview_survey.h"
#include "panes.h"
#include "view/groups/group_text.h"
#include "view/overview/overview_views.h"
#include "view/polled/polled_text.h"

enum { PROBLEM_COLUMNS = 52 }; /* for a problem's kind and subject, before its details */
enum { MARGIN = 2, FEWEST_EVENT_ROWS = 2 };
/* The pane gets these rows before the other panes get any. */
enum { NEEDS_ROWS = 9 };
enum { GROUPS_NAMED = 3 }; /* the pane of groups has the others */
/* The causes leave room for all counters only if they still get CAUSE_ROWS. */
enum { CAUSE_ROWS = 15, FEWEST_COUNTER_ROWS = 3, ALL_COUNTER_ROWS = 20 };

/* For the text of a counter. A narrow terminal cuts it, because rows are scarce there too. */
static size_t text_columns(const struct view *view)
{
	if (line_list_is_text(view) || view->page.width < OVERVIEW_NARROW)
		return INT16_MAX;
	return (size_t)(view->page.width - MARGIN - line_indent(view) - view->is_ascii); /* "<=" */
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

static enum overview_rank rank_of(const struct overview_line *line)
{
	if (line->text_style == CELL_WRONG && line->count_style != CELL_WRONG)
		return RANK_ACTIVE; /* something can't be read */
	return line->rank == RANK_ACTIVE && overview_line_is_empty(line) ? RANK_EMPTY : line->rank;
}

static void put_counters(
	struct view *view, const struct overview_line *lines, size_t n, enum overview_rank least)
{
	const struct overview_state *ov = view->state;

	for (size_t i = 0; i < n; i++)
		if (rank_of(&lines[i]) >= least)
			line_put_wrapped(view, lines[i], text_columns(view));
	for (size_t i = 0; i < ov->look.n_others; i++)
		line_put_wrapped(view, problem_line(view, ov->look.others[i]), text_columns(view));
}

static void put_events(struct view *view)
{
	const struct overview_state *ov = view->state;

	if (line_list_is_text(view)) {
		event_rows_put(view, view->height);
		return;
	}
	const struct timeline *tl = view->world->timeline;
	bool has_spare_row = view->height - (int)ov->rows.n > FEWEST_EVENT_ROWS;

	if (has_spare_row && tl && timeline_warning(tl))
		line_put_wide(view, "",
			cell_of(CELL_WRONG, arena_strdup(view->kept, timeline_warning(tl))));
	else if (has_spare_row)
		line_put_gap(view);
	event_rows_put(view, view->height - (int)ov->rows.n);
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
	bool is_limited = view->height > 0 && !line_list_is_text(view) && !*view->qu.text;
	struct overview_line lines[OVERVIEW_LINES_MAX];
	struct overview_state *ov = view->state;
	enum overview_rank least = RANK_EMPTY;
	size_t n = survey_all(view, lines), first;

	cause_rows_put(&ov->rows, view, &ov->causes,
		is_limited ? room_for_causes(view->height, ov->look.n_others) : 0);
	if (ov->rows.n > 0 &&
		(!is_limited || ov->rows.n + FEWEST_COUNTER_ROWS < (size_t)view->height))
		line_put_gap(view);
	first = ov->rows.n;
	put_counters(view, lines, n, least);
	while (is_limited && first > 0 && ov->rows.n > (size_t)view->height &&
		least < RANK_ACTIVE) {
		ov->rows.n = first;
		put_counters(view, lines, n, ++least);
	}
	if (least == RANK_EMPTY)
		put_events(view);
	return ov->rows.n;
}

static size_t count_causes(struct view *view)
{
	struct overview_state *ov = view->state;

	survey_causes(view);
	cause_rows_put(&ov->rows, view, &ov->causes, 0);
	return ov->rows.n;
}

static void put_finding(struct strbuf *out, const char *text)
{
	if (*text)
		strbuf_printf(out, "%s%s", out->len > 0 ? "; " : "", text);
}

/* What follows the verdict. A narrow title loses its end, so the order matters. */
static const char *findings_text(const struct view *view, struct arena *ar)
{
	const struct overview_state *ov = view->state;
	const struct traffic *tr = view->cl->traffic;
	bool counts_groups = view->type == &overview_page && !line_list_is_text(view);
	SCOPED_STRBUF(text);

	if (*ov->losses) {
		put_finding(&text, ov->losses);
		put_finding(&text, ov->report.summary);
	} else if (ov->report.headline == HEADLINE_HEALTHY) {
		put_finding(&text, ov->recent);
		put_finding(&text, ov->report.summary);
	} else {
		put_finding(&text, ov->report.summary);
		put_finding(&text, ov->recent);
	}
	if (traffic_in_trouble(tr) > 0 && counts_groups)
		put_finding(&text,
			arena_printf(ar, "groups: %s", group_counts_text(tr, GROUP_SLOW, ar)));
	return strbuf_to_arena(&text, ar);
}

static void describe(struct view *view)
{
	static const uint8_t styles[] = { [HEADLINE_HEALTHY] = CELL_NORMAL,
		[HEADLINE_UNHEALTHY] = CELL_WRONG,
		[HEADLINE_UNKNOWN] = CELL_DEGRADED,
		[HEADLINE_AT_RISK] = CELL_DEGRADED };
	const struct overview_state *ov = view->state;
	const char *verdict = headline_word(ov->report.headline);
	const char *findings = findings_text(view, view->page.text);
	enum cell_style style = styles[ov->report.headline];

	if (ov->report.headline == HEADLINE_AT_RISK && ov->report.of[HEALTH_DIR_FULL].is_critical)
		style = CELL_WRONG;
	view_title(view, "%s%s%s", verdict, *findings ? "   " : "", findings);
	view_title_highlight(view, style, verdict);
	line_describe(view);
}

static void describe_causes(struct view *view)
{
	const struct overview_state *ov = view->state;

	view_title(view, "%s, worst first", view_counted(view, ov->causes.n, "cause"));
	if (ov->causes.n > 0)
		view_empty(view, "no cause matches /%s/", view->qu.text);
}

/* ---- the pane "Needs you" ---- */

static bool is_named_by_cause(const struct view *view, const struct consumer_group *gr)
{
	const struct overview_state *ov = view->state;

	for (size_t i = 0; i < ov->causes.n; i++)
		if (group_awaits_broker(view->cl, gr, ov->causes.v[i].broker))
			return true;
	return false;
}

static void put_group(struct view *view, const struct consumer_group *gr)
{
	struct arena *ar = view->kept;
	const char *why = group_why(view->cl, gr, (struct topic_filter){ 0 }, true, ar);
	struct cell row = { 0 };

	cell_printf(&row, ar, CELL_NORMAL, "Group %s is ", STR_QUOTE(gr->name, 60));
	cell_printf(&row, ar, group_style(gr), "%s", group_state_name(gr->state));
	if (why)
		cell_printf(&row, ar, CELL_NORMAL, ": %s", why);
	struct overview_line *line =
		line_put_wide(view, arena_printf(ar, GROUP_KEY "%s", gr->name), row);

	line->opens = &group_page;
	line->arg = line->key;
}

static void put_groups(struct view *view)
{
	const struct traffic *tr = view->cl->traffic;
	struct ranking worst = { 0 };

	for (size_t i = 0; i < tr->n_groups; i++) {
		const struct consumer_group *gr = tr->groups[i];

		if (group_state_of(gr) <= GROUP_SLOW && !is_named_by_cause(view, gr))
			ranking_add(&worst, i, -group_rank(gr));
	}
	for (int i = 0; i < worst.n && i < GROUPS_NAMED; i++)
		put_group(view, tr->groups[worst.v[i].at]);
}

/* What needs a person, but has no cause: groups, a filling disk, and other problems. */
static void put_warnings(struct view *view)
{
	const struct overview_state *ov = view->state;
	struct overview_line lines[OVERVIEW_LINES_MAX];
	size_t n = overview_lines(&ov->look, LINES_THAT_WARN, lines), n_warnings = 0;

	for (size_t i = 0; i < n; i++)
		if (lines[i].count_style == CELL_DEGRADED)
			lines[n_warnings++] = lines[i];
	put_groups(view);
	put_counters(view, lines, n_warnings, RANK_EMPTY);
}

/* A cause or a counter shows each of these. */
static bool is_shown_elsewhere(enum health_kind kind)
{
	if (kind == HEALTH_RUN_ATTENTION || kind == HEALTH_DIR_FULL)
		return true;
	return kind >= HEALTH_BROKER_DOWN && kind <= HEALTH_UNDER_REPLICATED;
}

/* An unhealthy cluster has no room for minor findings. */
static bool is_outranked(const struct health_report *report, enum health_kind kind)
{
	if (report->headline != HEADLINE_UNHEALTHY)
		return health_is_outranked(report->of, kind);
	return kind > HEALTH_LISTENER_MISSING && kind != HEALTH_INCOMPLETE &&
		kind != HEALTH_BROKER_SLOW;
}

/* The past, and those findings of the summary that the other rows lack. */
static const char *other_findings_text(const struct view *view)
{
	const struct overview_state *ov = view->state;
	const struct health_report *report = &ov->report;
	SCOPED_STRBUF(text);

	if (report->headline == HEADLINE_UNKNOWN || cluster_is_stale(view->cl))
		return findings_text(view, view->kept);
	if (!*ov->losses)
		put_finding(&text, ov->recent);
	for (enum health_kind kind = 0; kind <= HEALTH_PROBLEM; kind++) {
		const char *finding = report->of[kind].text;
		bool is_repeated = ov->causes.n > 0 && is_shown_elsewhere(kind);

		if (finding && !is_outranked(report, kind) && !is_repeated)
			put_finding(&text, finding);
	}
	return strbuf_to_arena(&text, view->kept);
}

/* What the progress pane can't show, such as stray folders, or that moves are unknown. */
static void put_idle_work(struct view *view)
{
	const struct overview_state *ov = view->state;
	struct overview_line lines[OVERVIEW_LINES_MAX];
	size_t n = overview_lines(&ov->look, LINES_OF_WORK, lines);

	for (size_t i = 0; i < n; i++)
		if (lines[i].count_style == CELL_DIM && *lines[i].text)
			line_put_wrapped(view, lines[i], text_columns(view));
}

/* The verdict's reasons and its past. They are dim below what needs a person. */
static void put_findings(struct view *view)
{
	const struct overview_state *ov = view->state;
	const char *all = other_findings_text(view);
	enum cell_style style = ov->needs_person ? CELL_DIM : CELL_NORMAL;

	for (const char *rest = all; *rest;) {
		size_t n = overview_fit(rest, (size_t)(view->page.width - PANE_MARGIN));
		struct cell text = cell_of(style, arena_strndup(view->kept, rest, n));
		bool is_first = rest == all;
		struct overview_line *line = line_put_wide(view, is_first ? "brokers" : "", text);

		line->is_past = *ov->recent != '\0';
		line->continues = !is_first;
		rest += n + strspn(rest + n, " \n");
	}
}

/* Gives the causes `room` rows, or with 0 all that they want. Returns the rows up to their end. */
static int put_needs(struct view *view, size_t room)
{
	struct overview_state *ov = view->state;

	ov->rows.n = 0;
	ov->n_spare = (int)cause_rows_put(&ov->rows, view, &ov->causes, room);
	int causes_end = (int)ov->rows.n;

	if (*ov->losses) {
		struct cell row = cell_of(CELL_WRONG, "Data loss");

		cell_printf(&row, view->kept, CELL_NORMAL, ": %s", ov->losses);
		line_put_wide(view, "losses", row)->is_past = true;
	}
	put_warnings(view);
	ov->needs_person = ov->rows.n > 0;
	put_findings(view);
	put_idle_work(view);
	return causes_end;
}

static size_t count_needs(struct view *view)
{
	struct overview_line lines[OVERVIEW_LINES_MAX];
	struct overview_state *ov = view->state;

	survey_all(view, lines);
	bool causes_fit = put_needs(view, 0) <= view->height;

	ov->n_wanted = (int)ov->rows.n + ov->n_spare;
	if (!causes_fit && !*view->qu.text)
		put_needs(view, (size_t)view->height);
	return ov->rows.n;
}

static void describe_needs(struct view *view)
{
	const struct overview_state *ov = view->state;

	view_title(view, "%s", ov->needs_person ? "Needs you" : "Health");
	if (*ov->losses && ov->n_wanted > view->height) /* its row may be out of sight */
		view_title(view, ": %s", ov->losses);
	if (ov->report.headline == HEADLINE_UNHEALTHY || ov->report.of[HEALTH_DIR_FULL].is_critical)
		view_title_style(view, CELL_WRONG);
	else if (ov->needs_person)
		view_title_style(view, CELL_DEGRADED);
	pane_note(view, "%s", "");
	if ((int)view_table(view)->n_rows > view->height)
		pane_note(view, "%d of %s lines", view->height, view_shown(view));
	line_describe(view);
}

static struct pane_lines lines_of_needs(const struct view *view)
{
	const struct overview_state *ov = view->state;

	return (struct pane_lines){ .least = clamped(ov->n_wanted, 0, NEEDS_ROWS),
		.most = ov->n_wanted };
}

static const struct view_type needs_pane = {
	LINE_LIST,
	.is_dense = true,
	.state_size = sizeof(struct overview_state),
	.close = survey_close,
	.is_outdated = survey_is_outdated,
	.describe = describe_needs,
	.lines = lines_of_needs,
	.follows = cause_rows_has_key,
	.count = count_needs,
};

static const struct pane_row panes[] = {
	{ .left = &needs_pane },
	{ .left = &partition_pane, .right = &traffic_pane },
	{ .left = &broker_pane, .right = &group_pane },
	{ .left = &work_list },
	{ .left = &event_pane },
	{ 0 },
};

const struct view_type overview_page = {
	LINE_LIST,
	.is_dense = true,
	.panes = panes,
	.follows = cause_rows_has_key,
	.state_size = sizeof(struct overview_state),
	.close = survey_close,
	.is_outdated = survey_is_outdated,
	.describe = describe,
	.count = count,
};

const struct view_type cause_page = {
	LINE_LIST,
	.state_size = sizeof(struct overview_state),
	.close = survey_close,
	.is_outdated = survey_is_outdated,
	.describe = describe_causes,
	.count = count_causes,
};
