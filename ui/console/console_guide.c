/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the keys that lead from a page to an action, for advice. */
#include "ui/console/console.h"
#include "ui/views/panes.h"

/* The keys so far: "press Tab, then x". */
struct way {
	const struct console *co;
	struct strbuf *out;
	bool has_step;
};

static void add_step(struct way *way, uint64_t where, enum action a)
{
	const char *key = keymap_way(where, a, way->co->ar);

	if (where == IN_START && !key[1]) /* a field would take the letter as text */
		key = arena_printf(way->co->ar, ":%s", keymap_row(a)->name);
	if (way->has_step)
		strbuf_put(way->out, ", then ");
	if (key[0] == ':')
		strbuf_put(way->out, "type ");
	else if (!way->has_step)
		strbuf_put(way->out, "press ");
	strbuf_put(way->out, key);
	way->has_step = true;
}

static void add_focus(struct way *way, const struct view *view)
{
	const struct screen *sc = screens_main(&way->co->st);

	for (int i = 0; i < PANES_MAX; i++) {
		if (i == sc->focus || !sc->panes[i] || sc->panes[i]->view != view)
			continue;
		if (i == PANE_SECOND && sc->focus == PANE_MAIN)
			add_step(way, view->type->where, ACTION_NEXT_PANE);
		else
			strbuf_put(way->out, "Tab to this pane and ");
	}
}

static const struct tab *tab_with(const struct action_row *row)
{
	for (size_t i = 0; tab_at(i); i++)
		if (row->where & tab_at(i)->type->where)
			return tab_at(i);
	return NULL;
}

/* Adds the keys up to a page that has the action, and returns the place of that page. */
static uint64_t add_approach(struct way *way, const struct view *view, const struct action_row *row)
{
	const struct view_type *opens = view->type->opens;
	uint64_t here = view->type->where;
	bool is_near = (row->where & here) || (opens && (row->where & opens->where));
	const struct tab *tab = tab_with(row);

	if (row->where == IN_ALL && row->id != ACTION_ACTS)
		return here;
	if (!is_near && tab) {
		add_step(way, here, tab->action);
		return tab->type->where;
	}
	add_focus(way, view);
	if (row->where & here)
		return here;
	add_step(way, here, ACTION_OPEN);
	return row->where;
}

bool console_put_way(void *ctx, const struct view *view, const char *action, const char *argument,
	struct strbuf *out)
{
	struct way way = { .co = ctx, .out = out };
	enum action a = keymap_by_name(IN_ALL, action);

	if (a == ACTION_NONE)
		return false;
	if (*argument) {
		strbuf_printf(out, "type :%s %s", action, argument);
		return true;
	}
	const struct action_row *row = keymap_row(a);
	uint64_t where = add_approach(&way, view, row);

	add_step(&way, where, row->flags & ADVISES_MENU ? ACTION_ACTS : a);
	return true;
}

const char *console_advice(const struct console *co, const char *text)
{
	return advice_text(screens_top(&co->st)->view, text, co->ar);
}
