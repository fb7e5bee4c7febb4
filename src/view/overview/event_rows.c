/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the overview's last events. A row's key is "event:ID". */
#include "event_rows.h"

#include "base/minmax.h"
#include "base/utf8.h"
#include "core/timeline/recovery.h"
#include "event_lines.h"
#include "line_list.h"
#include "panes.h"
#include "recent.h"
#include "view/events/event_views.h"
#include "view/overview/overview_views.h"

enum { MARGIN = 2, TIME_COLUMNS = 11, CLOCK_COLUMNS = 8 };
/* The pane's filter searches so many events. */
enum { EVENTS_MAX = 100 };
enum { USUAL_EVENTS = 3, COLUMNS_PER_EVENT = 20 };
/* Times age, and a throttle may stay after its moves. */
enum { QUIET_MS = 10000 };

struct event_state {
	struct overview_rows rows;
	int n_wanted;
	wall_ms made;
};

/* Batch output keeps the kind. */
static void append_kind_and_text(
	struct cell *row, const struct timeline_event *ev, struct recovery end, struct arena *ar)
{
	struct cell sign = event_sign(ev);

	cell_printf(row, ar, sign.style, "%1s %-*s ", sign.text, EVENT_KIND_COLUMNS,
		timeline_kind_name(ev->kind));
	cell_append(row, ar, cell_of(CELL_NORMAL, event_text(ev, ar)));
	if (end.has_ended)
		cell_append(row, ar, cell_of(CELL_NORMAL, " (ended)"));
}

static void append_sentence(struct cell *row, const struct timeline_event *ev, struct recovery end,
	const struct view *view)
{
	struct cell sign = event_sign(ev);
	struct arena *ar = view->kept;
	const char *sentence = event_sentence(ev, ar);

	if (end.has_ended) {
		sign = cell_of(CELL_NORMAL, ev->is_reconstructed ? sign.text : "");
		sentence = event_ended_sentence(ev, end.length, ar);
	}
	/* The sentence of a gap needs no sign. */
	cell_printf(row, ar, sign.style, "%1s ", ev->kind == TIMELINE_GAP ? "" : sign.text);
	int room = view->page.width - MARGIN - (int)utf8_columns(row->text) - view->is_ascii;

	cell_append(row, ar,
		cell_of(sign.style == CELL_DIM ? CELL_DIM : CELL_NORMAL,
			line_clauses(ar, sentence, room)));
}

static struct cell time_cell(const struct view *view, const struct timeline_event *ev)
{
	struct arena *ar = view->kept;
	const char *time = event_time_text(ev, view->now, ar);
	bool is_aligned = line_list_is_text(view) || view->page.width >= OVERVIEW_WIDE;
	int used = (int)utf8_columns(time) + (view->is_ascii && str_starts(time, "≤")); /* "<=" */
	int columns = is_aligned || used > CLOCK_COLUMNS ? TIME_COLUMNS : CLOCK_COLUMNS;
	struct cell row = { 0 };

	cell_printf(&row, ar, CELL_DIM, "%s%*s ", time, clamped(columns - used, 0, columns), "");
	return row;
}

/* "Moves of orders since 03:09:51: 8 ended, 33 throttle changes" */
static void put_fold(struct view *view, const struct event_line *folded)
{
	const struct timeline *tl = view->world->timeline;
	const struct event_fold *fold = &folded->fold;
	const struct timeline_event *first = timeline_at(tl, fold->first);
	struct cell row = time_cell(view, timeline_at(tl, folded->index));
	struct arena *ar = view->kept;
	SCOPED_STRBUF(text);

	strbuf_put(&text, "  Moves");
	if (fold->topic)
		strbuf_printf(&text, " of %s",
			names_cut(view_names(view), fold->topic, (size_t)view->page.width / 4, ar));
	strbuf_printf(&text, " since %s: ", event_time_text(first, view->now, ar));
	if (fold->n_started > fold->n_ended)
		strbuf_printf(&text, "%s started, ", UNITS_COUNT(fold->n_started));
	strbuf_printf(&text, "%s ended", UNITS_COUNT(fold->n_ended));
	if (fold->n_throttles > 0)
		strbuf_printf(&text, ", %s", str_counted(ar, fold->n_throttles, "throttle change"));
	int room = view->page.width - MARGIN - (int)utf8_columns(row.text) - view->is_ascii;

	cell_append(
		&row, ar, cell_of(CELL_NORMAL, line_clauses(ar, arena_strdup(ar, text.s), room)));
	const char *key = arena_printf(ar, "moves:%llu", (unsigned long long)first->id);
	struct overview_line *line = line_put_wide(view, key, row);

	line->is_live = true;
	line->opens = &event_list;
	line->arg = "";
}

static void put_event(struct view *view, size_t index)
{
	const struct timeline_event *ev = timeline_at(view->world->timeline, index);
	struct recovery end = recovery_of(view->world->timeline, view->cl, index);
	struct cell row = time_cell(view, ev);
	struct arena *ar = view->kept;

	if (line_list_is_text(view))
		append_kind_and_text(&row, ev, end, ar);
	else
		append_sentence(&row, ev, end, view);

	const char *key = arena_printf(ar, "event:%llu", (unsigned long long)ev->id);
	struct overview_line *line = line_put_wide(view, key, row);

	line->is_live = true;
	line->kind = timeline_kind_name(ev->kind);
}

/* The newest of the worst events of the last hour. SIZE_MAX: none was a problem. */
static size_t recent_problem(const struct view *view)
{
	const struct timeline *tl = view->world->timeline;
	enum severity severity = SEVERITY_INFO;
	size_t worst = SIZE_MAX;

	for (size_t i = timeline_count(tl); i-- > 0;) {
		const struct timeline_event *ev = timeline_at(tl, i);

		if (view->now.ms - ev->at.ms > RECENT_MS)
			break;
		if (!timeline_is_future(ev->at, view->now) && timeline_severity(ev) > severity) {
			severity = timeline_severity(ev);
			worst = i;
		}
	}
	return worst;
}

static bool has_only_gaps(const struct timeline *tl)
{
	for (size_t i = 0; tl && i < timeline_count(tl); i++)
		if (timeline_at(tl, i)->kind != TIMELINE_GAP)
			return false;
	return true;
}

/* Batch output and a filter get each event. */
static struct event_lines find_lines(const struct view *view, int most)
{
	if (most <= 0 || has_only_gaps(view->world->timeline))
		return (struct event_lines){ 0 };
	return event_lines_of(view, (size_t)most, !line_list_is_text(view) && !*view->qu.text);
}

/* A recent problem keeps the last row, so that its recovery doesn't push it out. */
static void put_lines(struct view *view, struct event_lines lines, size_t room)
{
	size_t problem = lines.n > 0 ? recent_problem(view) : SIZE_MAX;

	for (size_t i = 0; i < lines.n && i < room; i++) {
		if (i + 1 == room && problem < lines.v[i].index)
			put_event(view, problem);
		else if (lines.v[i].is_fold)
			put_fold(view, &lines.v[i]);
		else
			put_event(view, lines.v[i].index);
	}
}

void event_rows_put(struct view *view, int room)
{
	struct event_lines lines = find_lines(view, room);

	put_lines(view, lines, (size_t)MAX(room, 0));
}

/* ---- the pane ---- */

static bool is_outdated(struct view *view, const struct changes *ch)
{
	const struct event_state *pane = view->state;
	bool may_end_fault = ch && (ch->bits & (CHG_CONN | CHG_DISKS | CHG_LINKS));

	return may_end_fault || view->now.ms / QUIET_MS != pane->made.ms / QUIET_MS;
}

/* The other panes need spare lines more than old events do. */
static int count_wanted(const struct view *view, struct event_lines lines, int most)
{
	int n = 0;

	for (; n < (int)lines.n && n < most; n++) {
		const struct timeline_event *ev =
			timeline_at(view->world->timeline, lines.v[n].index);

		if (n >= USUAL_EVENTS && view->now.ms - ev->at.ms > RECENT_MS)
			break;
	}
	return n;
}

static size_t count(struct view *view)
{
	struct event_state *pane = view->state;
	int room = *view->qu.text ? EVENTS_MAX : view->height;
	int most = view->page.width / COLUMNS_PER_EVENT; /* a wide terminal is usually tall too */
	struct event_lines lines = find_lines(view, MAX(room, most));

	pane->made = view->now;
	pane->n_wanted = count_wanted(view, lines, most);
	pane->rows.n = 0;
	put_lines(view, lines, (size_t)room);
	return pane->rows.n;
}

static void describe(struct view *view)
{
	const struct timeline *tl = view->world->timeline;
	size_t n = tl ? timeline_count(tl) : 0;

	view_title(view, "Events");
	if (tl && timeline_warning(tl)) {
		view_title(view, ": %s", timeline_warning(tl));
		view_title_style(view, CELL_WRONG);
	}
	line_describe(view);
	if (n == 0)
		view_empty(view, "No event yet.");
	else if (has_only_gaps(tl))
		view_empty(view, "No event since %s.",
			event_time_text(timeline_at(tl, n - 1), view->now, view->page.text));
}

static struct pane_lines lines(const struct view *view)
{
	const struct event_state *pane = view->state;

	return (struct pane_lines){ .least = 1, .most = MAX(pane->n_wanted, 1) };
}

const struct view_type event_pane = {
	LINE_LIST,
	.is_dense = true,
	.state_size = sizeof(struct event_state),
	.close = line_close,
	.rebuild_on = VIEW_EVENTS | VIEW_WIDTH,
	.is_outdated = is_outdated,
	.describe = describe,
	.lines = lines,
	.count = count,
};
