/* SPDX-License-Identifier: Apache-2.0 */
/* The menu of actions for the focused pane's row or selection. Thread: UI thread. */
#ifndef UI_MENU_H
#define UI_MENU_H

#include "ui/console/console.h"

struct layout;

struct menu_entry {
	enum action action;
	const char *obstacle; /* NULL: none; in scratch memory */
};

/* The actions that match the typed text. The best matches and the usable actions come first. */
struct menu {
	struct menu_entry v[ACTION_COUNT];
	size_t n, cursor;
};

void menu_open(struct console *co);
void menu_list(const struct console *co, struct menu *menu);
/* Returns the chosen action, after the menu has closed; else ACTION_NONE. */
enum action menu_key(struct console *co, const struct term_event *ev);
/* Over the last lines of the content, if the menu is open. */
void menu_paint(const struct console *co, const struct layout *lo);

#endif
