/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A screen is a view (view/list/view.h) with its query and cursor; a stack of them is what is open.
 *
 * The first screen of the stack is the overview, or the view asked for by --view; another view stands above it, an opened thing above that. Going back
 * comes to the row one came from, for the screens below keep cursor, scroll and filter. Nobody looks into a screen that another one covers.
 * A screen of the stack owns the other panes that are shown with it (ui/views/panes.h).
 * Thread: UI thread.
 */
#ifndef UI_VIEWS_SCREEN_H
#define UI_VIEWS_SCREEN_H

#include <stddef.h>
#include <stdint.h>

#include "base/units.h"
#include "ui/terminal/layout.h"
#include "ui/views/frozen.h"
#include "ui/views/journal_source.h"
#include "ui/views/tablewin.h"
#include "view/list/view.h"

enum { SCREENS_MAX = 16, PANE_ROWS_MAX = 6 };

/* A screen's panes, in the order of Tab. PANE_GRID is the first of view_type.panes. */
enum { PANE_MAIN, PANE_SECOND, PANE_PROGRESS, PANE_GRID, PANES_MAX = PANE_GRID + 2 * PANE_ROWS_MAX };

struct screen {
	const struct view_type *type;
	struct view *view;
	struct journal_source journal;
	struct query qu;
	struct tablewin tw;
	bool is_filtered_by_row; /* its filter came from the row that opened it, and was not typed */
	bool is_behind;          /* something changed while another screen covered it: the next update is of the whole */
	struct frozen *frozen;   /* while paused */
	wall_ms frozen_at;
	struct rect rect;        /* all zero: not shown. The first of several lines is the rule */
	struct pane_lines lines; /* that it wants; they stay while it is paused */
	unsigned selection_jobs; /* the bits of enum selection_job that its selected rows were given to */
	int table_y;             /* the line of the column titles in `rect`, as last painted */
	struct tablewin text_tw; /* of view->text_below */
	int end_y;               /* the line in `rect` after that text, as last painted */

	/* Only in a screen of the stack. */
	struct screen *panes[PANES_MAX]; /* PANE_MAIN is the screen itself, unless its grid replaces it */
	int focus;                       /* the index of a pane that exists */
	bool is_focus_chosen;            /* by Tab or a click */
	bool is_arranged;
};

/* Starts cleared, but for `world`. */
struct screens {
	const struct world_facts *world;
	struct screen *v[SCREENS_MAX]; /* v[n - 1] is on view */
	size_t n;
	int width, height;  /* of a screen that has no other panes; 0: unknown */
	bool is_ascii;
	bool hides_panes;
	bool is_scrolling;  /* a key is held, so the details stay until the cursor rests */
	unsigned n_details; /* counts the details that were opened */
};

void screens_fini(struct screens *st);
/* The last screen of the stack, and its focused pane, on which keys act. Never NULL after the first push. */
struct screen *screens_main(const struct screens *st);
struct screen *screens_top(const struct screens *st);
/* Opens a screen on top and fills it. A full stack gives up the one under the top. */
struct screen *screens_push(struct screens *st, const struct view_type *type, const char *arg, wall_ms now);
/* Returns the focus to the main pane, or else closes the screen; what comes up is brought up to date. False when it is the last. */
bool screens_pop(struct screens *st, wall_ms now);
bool screens_can_pop(const struct screens *st);
/* Down to the screen of that kind, likewise; false, and nothing done, when none is open. */
bool screens_pop_to(struct screens *st, const struct view_type *type, wall_ms now);
/* Brings the top one up to date. Those that it covers cost nothing: they are left behind, and may point to what is gone, until they come
 * up. True when the top one may look different. */
bool screens_update(struct screens *st, const struct changes *ch, wall_ms now);
/* Pauses or resumes the focused pane, or a whole grid. */
void screens_toggle_pause(struct screens *st, wall_ms now);
/* All panes of the last screen. */
void screens_resume(struct screens *st);

/* It is empty until screen_requery. */
struct screen *screen_new(const struct screens *st, const struct view_type *type, const char *arg);
void screen_free(struct screen **pp);
/* The panes of its view_type replace it, and its own view isn't updated. */
bool screen_is_grid(const struct screen *sc);
void screen_focus(struct screen *sc, int pane);
/* What Enter opens for the row under the cursor. False if nothing. */
bool screen_target(const struct screen *sc, struct view_target *to);
/* What is shown: the table, or its frozen copy. */
const struct table *screen_table(const struct screen *sc);
/* At most VIEW_HEAD_MAX lines above the table. */
size_t screen_head(const struct screen *sc, struct cell *lines);
/* NULL if it has none, or is paused. */
const char *screen_legend(const struct screen *sc);
/* The key of the row under the cursor, in a page too; "" if there is none. */
const char *screen_key(const struct screen *sc);
/* Moves the cursor, or scrolls the text below a list without rows. */
void screen_move(struct screen *sc, long rows);
/* The text below a list scrolls first, as far as it can. */
void screen_move_pages(struct screen *sc, long pages);
/* Applies the query at once, outside the turn of the frame. */
void screen_requery(struct screen *sc, wall_ms now);

#endif
