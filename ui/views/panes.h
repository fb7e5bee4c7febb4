/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Decides which panes the current screen has, where they are, and which has the focus.
 *
 * A view is shown alone, with its details, with its side pane, or as a grid of other views. Its
 * struct view_type says which. The progress pane is below it while that has rows.
 * Thread: UI thread.
 */
#ifndef UI_VIEWS_PANES_H
#define UI_VIEWS_PANES_H

#include "ui/views/screen.h"

/* A terminal of this size has room for a grid. */
enum { PANES_WIDE = 120, PANES_TALL = 30 };

struct pane_room {
	int terminal_height;
	struct rect area;
	bool has_spare_line; /* the line below `area` may show the progress */
	/* A prompt is about the focused pane. If that loses its place, it fills `area`. */
	bool holds_focus;
	const struct view_type *progress; /* may be NULL */
};

/* Opens, closes, places and resizes panes. Call it after screens_update. True if a view has
 * changed, so that it may want other lines now. */
bool panes_arrange(struct screens *st, const struct pane_room *room, wall_ms now);
/* NULL if that pane isn't shown. */
struct screen *panes_shown(const struct screens *st, int pane);
/* The width of a view that has a side pane. */
int panes_main_columns(const struct screens *st);
/* The progress in one line doesn't count. */
bool panes_are_several(const struct screens *st);
/* Each pane shows its own legend. Otherwise the line of messages has that of the focused pane. */
bool panes_have_legends(const struct screens *st);
/* The pane that Tab goes to, and the pane at a place. -1: none that can have the focus. */
int panes_next(const struct screens *st);
int panes_at(const struct screens *st, int x, int y);
void panes_choose(struct screens *st, int pane);

#endif
