/* SPDX-License-Identifier: Apache-2.0 */
/* When a numbered view needs attention, and how the tabs share line 2. */
#include "ui/console/tabs.h"

#include <string.h>

#include "app/audit.h"
#include "base/str.h"
#include "base/typed.h"
#include "core/deletion/deletion.h"
#include "core/groups/groups.h"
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

	return cluster_brokers_are_known(cl) && cluster_brokers_up(cl) < cl->n_brokers;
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

static bool has_offline_dir(const struct console *co)
{
	return overview_dirs(co->world.facts.cl).n_offline > 0;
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

/* The help has the lowest rank, because the line of keys names it too. */
static const struct tab tabs[N_TABS] = {
#define TAB(id, name, keys, type, help, rank, mark) { ACTION_VIEW_##id, &(type), rank, mark },
#include "ui/terminal/actions.def"
	{ ACTION_HELP, &help_page, 10, NULL },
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

struct tab_label {
	const char *name; /* "" if it doesn't fit */
	bool is_open, is_marked;
	int rank;
};

/* The open view keeps its name, and the marked views keep theirs longest. */
static struct tab_label *next_to_shorten(struct tab_label labels[N_TABS])
{
	struct tab_label *next = NULL;

	for (struct tab_label *label = labels; label < labels + N_TABS; label++) {
		if (label->is_open || !*label->name)
			continue;
		if (!next || label->is_marked < next->is_marked ||
			(label->is_marked == next->is_marked && label->rank < next->rank))
			next = label;
	}
	return next;
}

int tabs_paint(struct console *co, int y, int width)
{
	struct tab_label labels[N_TABS], *label;
	int x = 0, used = N_TABS - 1;

	for (size_t i = 0; i < N_TABS; i++) {
		const struct tab *tab = &tabs[i];

		labels[i] = (struct tab_label){ .name = tab_name(tab),
			.is_open = str_same(tab_name(tab), screens_main(&co->st)->type->tab),
			.is_marked = tab->needs_attention && tab->needs_attention(co),
			.rank = tab->rank };
		used += (int)(strlen(tab_key(tab, co->ar)) + strlen(labels[i].name)) +
			labels[i].is_marked;
	}
	while (used > width && (label = next_to_shorten(labels))) {
		used -= (int)strlen(label->name);
		label->name = "";
	}
	for (size_t i = 0; i < N_TABS; i++) {
		const char *text = arena_printf(co->ar, "%s%s%s", tab_key(&tabs[i], co->ar),
			labels[i].name, labels[i].is_marked ? "!" : "");

		x += canvas_put(x, y, canvas_columns(text),
			labels[i].is_open ? STYLE_PLACE : STYLE_NORMAL, text);
		co->tab_ends[i] = x++;
	}
	return x;
}

const struct tab *tab_painted_at(const struct console *co, int x)
{
	size_t i = 0;

	while (i < N_TABS && x > co->tab_ends[i])
		i++;
	return i < N_TABS && x < co->tab_ends[i] ? &tabs[i] : NULL;
}
