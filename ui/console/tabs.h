/* SPDX-License-Identifier: Apache-2.0 */
/* The numbered views, and their tabs in line 2 of the screen. */
#ifndef UI_CONSOLE_TABS_H
#define UI_CONSOLE_TABS_H

#include <stddef.h>

#include "ui/terminal/keymap.h"

struct arena;
struct console;

enum {
#define TAB(id, ...) TAB_##id,
#include "ui/terminal/actions.def"
	TAB_HELP,
	N_TABS
};

struct tab {
	enum action action; /* its row in actions.def has the view's name and key */
	const struct view_type *type;
	const char *brief; /* the name in a narrow line 2; NULL: the tab is left out */
	int rank;          /* the lowest rank is shortened first */
	bool (*needs_attention)(const struct console *co); /* the tab gets a "!"; may be NULL */
};

/* NULL after the last tab. */
const struct tab *tab_at(size_t i);
const struct tab *tab_named(const char *name);
const char *tab_name(const struct tab *tab);
const char *tab_key(const struct tab *tab, struct arena *ar);
/* Paints the tabs into `width` columns. If the short names don't fit either, the line scrolls. */
void tabs_paint(struct console *co, int y, int width);
/* The tab that was last painted at this column, or NULL. */
const struct tab *tab_painted_at(const struct console *co, int x);

#endif
