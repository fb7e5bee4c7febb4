/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the keys that lead from a page to an action, for advice. */
#include <string.h>

#include "ui/console/console.h"

/* "press x", or "type :rescue". The menu has a page's actions without a key.
 * After an earlier key, "press" isn't repeated. */
static void put_step(struct strbuf *out, const struct action_row *row, bool is_first)
{
	if (!*row->keys && row->where != IN_ALL)
		row = keymap_row(ACTION_ACTS);
	if (!*row->keys) {
		strbuf_printf(out, "type :%s", row->name);
		return;
	}
	if (is_first)
		strbuf_put(out, "press ");
	strbuf_putn(out, row->keys, strcspn(row->keys, " "));
}

/* The key that leads from the view to a place of the action, or ACTION_NONE. */
static enum action step_before(const struct view *view, const struct action_row *row)
{
	if (row->where & view->type->where)
		return ACTION_NONE;
	if (view->type->opens && (row->where & view->type->opens->where))
		return ACTION_OPEN;
	for (size_t i = 0; tab_at(i); i++)
		if (row->where & tab_at(i)->type->where)
			return tab_at(i)->action;
	return ACTION_OPEN;
}

bool console_put_way(void *ctx, const struct view *view, const char *action, const char *argument,
	struct strbuf *out)
{
	enum action a = keymap_by_name(IN_ALL, action);

	if (a == ACTION_NONE)
		return false;
	if (*argument) {
		strbuf_printf(out, "type :%s %s", action, argument);
		return true;
	}
	enum action before = step_before(view, keymap_row(a));

	if (before != ACTION_NONE) {
		put_step(out, keymap_row(before), true);
		strbuf_put(out, ", then ");
	}
	put_step(out, keymap_row(a), before == ACTION_NONE);
	return true;
}

const char *console_advice(const struct console *co, const char *text)
{
	return advice_text(screens_top(&co->st)->view, text, co->ar);
}
