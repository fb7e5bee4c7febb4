/* SPDX-License-Identifier: Apache-2.0 */
/* When a numbered view needs attention, and how the tabs share line 2. */
#include "ui/console/tabs.h"

#include <string.h>

#include "app/audit.h"
#include "base/str.h"
#include "base/typed.h"
#include "core/deletion/deletion.h"
#include "core/groups/groups.h"
#include "core/rates/full_dirs.h"
#include "ui/console/console.h"
#include "ui/terminal/canvas.h"
#include "ui/views/help.h"
#include "view/moves/run_text.h"
#include "view/overview/overview_facts.h"
#include "view/overview/overview_views.h"
#include "view/plans/plan_form.h"

static bool has_degraded_partition(const struct console *co)
{
	const struct topic_counts *totals = &co->world.facts.cl->totals;

	return topic_count(totals, PT_OFFLINE) > 0 || topic_count(totals, PT_UNDER_MIN) > 0 ||
		topic_count(totals, PT_UNDER) > 0;
}

static bool has_broker_down(const struct console *co)
{
	const struct cluster *cl = co->world.facts.cl;

	return cluster_brokers_are_known(cl) &&
		cluster_brokers_up(cl) < cluster_brokers_expected(cl);
}

static bool has_waiting_deletion(const struct console *co)
{
	for (size_t i = 0; i < deletions_count(co->world.deletions); i++) {
		const struct deletion *de = deletions_at(co->world.deletions, i);

		if (de->state == DELETION_WAITING || de->state == DELETION_RESURRECTED)
			return true;
	}
	return false;
}

static bool has_stuck_move(const struct console *co)
{
	return moves_totals(co->world.moves)->by_phase[MOVE_STUCK] > 0;
}

static bool has_offline_or_full_dir(const struct console *co)
{
	const struct cluster *cl = co->world.facts.cl;

	return overview_dirs(cl).n_offline > 0 || full_dirs_of(cl).n > 0;
}

/* Paused, waiting or unfinished. */
static bool has_halted_run(const struct console *co)
{
	const struct run_entry *entry;

	for (size_t i = 0; (entry = run_entry_open_at(co->world.facts.runs, i)); i++)
		if (run_entry_state(entry).style == CELL_DEGRADED)
			return true;
	return false;
}

static bool has_unknown_outcome(const struct console *co)
{
	return co->unknown_at.ms && session_now(co->ss).ms - co->unknown_at.ms < AUDIT_UNKNOWN_MS;
}

static bool has_group_in_trouble(const struct console *co)
{
	return traffic_in_trouble(co->world.facts.cl->traffic) > 0;
}

static const struct tab tabs[N_TABS] = {
#define TAB(id, name, keys, type, help, brief, rank, mark, ...) \
	{ ACTION_VIEW_##id, &(type), brief, rank, mark },
#include "ui/terminal/actions.def"
	{ ACTION_HELP, &help_page, NULL, 0, NULL },
};

const struct tab *tab_at(size_t i)
{
	return i < N_TABS ? &tabs[i] : NULL;
}

const char *tab_name(const struct tab *tab)
{
	return keymap_row(tab->action)->name;
}

const char *tab_key(const struct tab *tab, struct arena *ar)
{
	const char *keys = keymap_row(tab->action)->keys;

	return arena_strndup(ar, keys, strcspn(keys, " "));
}

const struct tab *tab_named(const char *name)
{
	for (size_t i = 0; i < N_TABS; i++)
		if (typed_is(name, SIZE_MAX, tab_name(&tabs[i])))
			return &tabs[i];
	return NULL;
}

struct tab_line {
	struct tab_label {
		const char *key, *name;
		bool is_marked;
	} labels[N_TABS];
	size_t open;       /* N_TABS: none */
	size_t first, end; /* the tabs that are shown */
	bool is_tight;     /* only a marked tab has a column for the mark */
};

/* With the blank before it. */
static int label_width(const struct tab_line *line, size_t i)
{
	const struct tab_label *label = &line->labels[i];
	int mark = label->is_marked || !line->is_tight;

	return (int)(1 + strlen(label->key) + 1 + strlen(label->name)) + mark;
}

static int line_width(const struct tab_line *line)
{
	int width = 0;

	for (size_t i = line->first; i < line->end; i++)
		width += label_width(line, i);
	return width;
}

/* False: all names are short already. */
static bool shorten_next(struct tab_line *line)
{
	const struct tab *next = NULL;

	for (size_t i = 0; i < TAB_HELP; i++) {
		bool is_short = str_same(line->labels[i].name, tabs[i].brief);

		if (!is_short && (!next || tabs[i].rank < next->rank))
			next = &tabs[i];
	}
	if (next)
		line->labels[next - tabs].name = next->brief;
	return next != NULL;
}

/* Keeps the tabs around the open one. */
static void scroll_line(struct tab_line *line, int width)
{
	while (line_width(line) > width && line->first + 1 < line->end) {
		bool has_more_before = 2 * line->open >= line->first + line->end;

		if (has_more_before && line->open < TAB_HELP)
			line->first++;
		else
			line->end--;
	}
}

static void fit_line(struct tab_line *line, int width)
{
	struct tab_line shortened;

	if (line_width(line) > width)
		line->end = TAB_HELP; /* the line of keys names it too */
	line->is_tight = line_width(line) > width;
	shortened = *line;
	while (line_width(&shortened) > width && shorten_next(&shortened))
		continue;
	if (line_width(&shortened) <= width)
		*line = shortened;
	else
		scroll_line(line, width - canvas_columns(" …"));
}

static int put_word(int x, int y, unsigned style, const char *text)
{
	return x + canvas_put(x, y, canvas_columns(text), style, text);
}

static void paint_label(const struct tab_label *label, int x, int y, bool is_open)
{
	x = put_word(x, y, is_open ? STYLE_OPEN_TAB : STYLE_STRONG, label->key);
	x = put_word(x, y, is_open ? STYLE_OPEN_TAB : STYLE_DIM, " ");
	if (is_open)
		x = put_word(x, y, STYLE_OPEN_TAB, label->name);
	else
		x = put_word(x, y, label->is_marked ? STYLE_NORMAL : STYLE_DIM, label->name);
	if (label->is_marked)
		put_word(x, y, STYLE_WRONG, "!");
}

void tabs_paint(struct console *co, int y, int width)
{
	struct tab_line line = { .open = N_TABS, .end = N_TABS };
	int x = 0;

	for (size_t i = 0; i < N_TABS; i++) {
		const struct tab *tab = &tabs[i];

		line.labels[i] = (struct tab_label){ .key = tab_key(tab, co->ar),
			.name = tab_name(tab),
			.is_marked = tab->needs_attention && tab->needs_attention(co) };
		if (str_same(tab_name(tab), screens_main(&co->st)->type->tab))
			line.open = i;
	}
	fit_line(&line, width);
	for (size_t i = 0; i < N_TABS; i++) {
		if (i >= line.first && i < line.end) {
			paint_label(&line.labels[i], x + 1, y, i == line.open);
			x += label_width(&line, i);
		}
		co->tab_ends[i] = x;
	}
	if (line.end < TAB_HELP)
		put_word(x, y, STYLE_DIM, " …");
}

const struct tab *tab_painted_at(const struct console *co, int x)
{
	size_t i = 0;

	while (i < N_TABS && x > co->tab_ends[i])
		i++;
	return i < N_TABS && x < co->tab_ends[i] ? &tabs[i] : NULL;
}
