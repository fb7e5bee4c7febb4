/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the panes that the terminal has room for, and gives each its rectangle. */
#include "ui/views/panes.h"

#include <assert.h>
#include <limits.h>

#include "base/minmax.h"

enum {
	/* The terminal's columns from which a second pane is at the right. */
	SIDE_FROM = 120,
	DETAILS_FROM = 150,
	WIDE_LIST_DETAILS_FROM = 220,

	/* A narrow terminal of this size shows the panes of a grid one below the other. */
	STACK_COLUMNS = 60,
	STACK_LINES = 44,

	SIDE_COLUMNS_MAX = 60,
	MAIN_COLUMNS_MIN = 80,
	DETAILS_COLUMNS_MIN = 54,
	DETAILS_PERCENT = 45,
	DETAILS_SHARE = 3,  /* below a long list, they take a third of the lines */
	DETAILS_LINES = 15, /* or up to so many */
	KEPT_DETAILS_SHARE = 4,
	LIST_LINES_MIN = 8,
	PROGRESS_SHARE = 5 /* at most a fifth of the lines */
};

/* Lists with many short rows. Other lists need their columns more than their lines. */
static const uint64_t long_lists = IN_TOPICS | IN_GROUPS;

struct arrangement {
	struct screens *st;
	struct screen *sc; /* owns the panes */
	struct pane_room room;
	wall_ms now;
	bool is_wanted[PANES_MAX];
	struct layout_row rows[PANES_MAX];
	struct screen *left[PANES_MAX], *right[PANES_MAX];
	size_t n_rows;
	bool has_refitted;
};

/* ---- the focus ---- */

struct screen *panes_shown(const struct screens *st, int pane)
{
	struct screen *sc = screens_main(st)->panes[pane];

	return sc && sc->rect.height > 0 ? sc : NULL;
}

bool panes_are_several(const struct screens *st)
{
	int n = 0;

	for (int i = 0; i < PANES_MAX; i++) {
		const struct screen *sc = panes_shown(st, i);

		n += sc && sc->rect.height > 1;
	}
	return n > 1;
}

bool panes_have_legends(const struct screens *st)
{
	return panes_shown(st, PANE_MAIN) && panes_are_several(st);
}

static bool can_have_focus(const struct screens *st, int pane)
{
	const struct screen *sc = panes_shown(st, pane);
	bool is_side = pane == PANE_SECOND && screens_main(st)->type->side;

	return sc && sc->rect.height > 1 && !is_side;
}

int panes_next(const struct screens *st)
{
	for (int step = 1; step < PANES_MAX; step++) {
		int pane = (screens_main(st)->focus + step) % PANES_MAX;

		if (can_have_focus(st, pane))
			return pane;
	}
	return -1;
}

static bool contains(struct rect rect, int x, int y)
{
	return x >= rect.x && x < rect.x + rect.width && y >= rect.y && y < rect.y + rect.height;
}

int panes_at(const struct screens *st, int x, int y)
{
	for (int i = 0; i < PANES_MAX; i++)
		if (can_have_focus(st, i) && contains(screens_main(st)->panes[i]->rect, x, y))
			return i;
	return -1;
}

void panes_choose(struct screens *st, int pane)
{
	struct screen *sc = screens_main(st);

	if (pane == PANE_SECOND) /* the list's cursor stays on this entity from now on */
		tablewin_move(&sc->tw, screen_table(sc), 0);
	sc->is_focus_chosen = true;
	screen_focus(sc, pane);
}

/* Until the user works in a pane, the first one has the focus, also if it has just appeared. */
static void settle_focus(struct screens *st)
{
	struct screen *sc = screens_main(st);
	const struct screen *focused = screens_top(st);
	bool is_used =
		sc->is_focus_chosen || focused->tw.key || focused->qu.text[0] || focused->frozen;
	int first = 0;

	if (is_used && can_have_focus(st, sc->focus))
		return;
	while (first < PANES_MAX && !can_have_focus(st, first))
		first++;
	assert(first < PANES_MAX);
	sc->is_focus_chosen = false;
	screen_focus(sc, first);
}

/* ---- which panes there are ---- */

static struct screen *want_pane(
	struct arrangement *ar, int pane, const struct view_type *type, const char *arg)
{
	struct screen **sc = &ar->sc->panes[pane];

	if (!type)
		return NULL;
	if (!*sc) {
		*sc = screen_new(ar->st, type, arg);
		(*sc)->view->owner = ar->sc->view;
		screen_requery(*sc, ar->now);
	}
	ar->is_wanted[pane] = true;
	return *sc;
}

static struct pane_lines usual_lines(const struct screen *sc)
{
	int n_rows = (int)screen_table(sc)->n_rows;
	int above = (int)sc->view->n_head + !sc->type->is_dense;

	if (n_rows == 0)
		return (struct pane_lines){ .least = 1, .most = 1 };
	return (struct pane_lines){ .least = above + 1, .most = above + n_rows };
}

static struct pane_lines lines_of(struct screen *sc)
{
	if (!sc)
		return (struct pane_lines){ 0 };
	if (sc->frozen)
		return sc->lines;
	sc->lines = sc->type->lines ? sc->type->lines(sc->view) : usual_lines(sc);
	if (sc->qu.text[0]) /* it stays, so that the user can clear the filter */
		sc->lines.most = MAX(sc->lines.most, 1);
	return sc->lines;
}

static void add_row(struct arrangement *ar, struct screen *left, int least, int most)
{
	assert(ar->n_rows < PANES_MAX);
	ar->left[ar->n_rows] = left;
	ar->rows[ar->n_rows++] = (struct layout_row){ .least = least, .most = most };
}

static void add_right(struct arrangement *ar, struct screen *right, int columns)
{
	ar->right[ar->n_rows - 1] = right;
	ar->rows[ar->n_rows - 1].right_columns = columns;
}

static void add_grid(struct arrangement *ar)
{
	int pane = PANE_GRID;

	for (const struct pane_row *row = ar->sc->type->panes; row->left; row++) {
		assert(pane < PANES_MAX);
		struct screen *left = want_pane(ar, pane++, row->left, NULL);
		struct screen *right = want_pane(ar, pane++, row->right, NULL);
		struct pane_lines a = lines_of(left), b = lines_of(right);

		if (a.most > 0 && b.most > 0 && ar->room.area.width >= PANES_WIDE) {
			add_row(ar, left, MAX(a.least, b.least), MAX(a.most, b.most));
			add_right(ar, right, (ar->room.area.width - LAYOUT_DIVIDER) / 2);
			continue;
		}
		if (a.most > 0)
			add_row(ar, left, a.least, a.most);
		if (b.most > 0)
			add_row(ar, right, b.least, b.most);
	}
}

/* The new details keep the filter and the order of those before them. */
static void open_details(struct arrangement *ar, const struct view_target *to)
{
	struct screen *old = ar->sc->panes[PANE_SECOND];
	bool is_same_type = old && old->type == to->type;

	if (is_same_type && str_same(old->view->arg, to->arg))
		return;
	struct screen *details = screen_new(ar->st, to->type, to->arg);

	details->view->owner = ar->sc->view;
	if (is_same_type)
		details->qu = old->qu;
	screen_free(&old);
	ar->sc->panes[PANE_SECOND] = details;
	ar->st->n_details++;
}

/* Focused details stay, even if their row is gone: a key must not act on another entity. */
static struct screen *want_details(struct arrangement *ar)
{
	struct screen *list = ar->sc;
	struct view_target to;
	bool awaits_rest = ar->st->is_scrolling && list->panes[PANE_SECOND];

	if (list->focus != PANE_SECOND && !awaits_rest) {
		tablewin_sync(&list->tw, screen_table(list), MAX(list->tw.page, 1));
		if (!screen_target(list, &to))
			return NULL;
		open_details(ar, &to);
	}
	ar->is_wanted[PANE_SECOND] = true;
	return list->panes[PANE_SECOND];
}

/* The list keeps all its columns, so that a wider terminal never shows fewer. 0: too few are left.
 */
static int details_columns(const struct arrangement *ar)
{
	int width = ar->room.area.width;
	int list = MAX((int)table_wanted_columns(screen_table(ar->sc)), MAIN_COLUMNS_MIN);
	int spare = MIN(width - list - LAYOUT_DIVIDER, width * DETAILS_PERCENT / 100);

	if (width < DETAILS_FROM || spare < DETAILS_COLUMNS_MIN)
		return 0;
	bool has_long_rows =
		!(ar->sc->type->where & long_lists) && ar->room.terminal_height >= PANES_TALL;

	return has_long_rows && width < WIDE_LIST_DETAILS_FROM ? 0 : spare;
}

static void add_details(struct arrangement *ar)
{
	bool is_beside = details_columns(ar) > 0;

	if (!is_beside && ar->room.terminal_height < PANES_TALL)
		return;
	struct screen *details = want_details(ar);

	if (details && is_beside) {
		add_right(ar, details, details_columns(ar));
	} else if (details) {
		const struct view *list = ar->sc->view;
		int lines =
			usual_lines(ar->sc).most + (int)list->n_foot + (list->legend != NULL) + 1;

		ar->rows[0].most = MAX(lines, LIST_LINES_MIN);
		int height = ar->room.area.height,
		    share = MAX(height / DETAILS_SHARE, DETAILS_LINES);

		add_row(ar, details, 1, height - ar->rows[0].most > share ? INT_MAX : share);
	}
}

/* Their height doesn't depend on their text, so that a fault moves no row of the list. */
static void add_kept_details(struct arrangement *ar)
{
	struct screen *details = want_details(ar);

	if (!details)
		return;
	ar->rows[0].most = MAX(usual_lines(ar->sc).most + 1, LIST_LINES_MIN);
	add_row(ar, details, 1, ar->room.area.height / KEPT_DETAILS_SHARE);
}

static int side_columns(int width)
{
	return MIN(MIN(width / 3, width - MAIN_COLUMNS_MIN - LAYOUT_DIVIDER), SIDE_COLUMNS_MAX);
}

int panes_main_columns(const struct screens *st)
{
	if (st->hides_panes || st->width < SIDE_FROM)
		return st->width;
	return st->width - side_columns(st->width) - LAYOUT_DIVIDER;
}

static void add_side(struct arrangement *ar)
{
	struct screen *side = want_pane(ar, PANE_SECOND, ar->sc->type->side, ar->sc->view->arg);

	if (lines_of(side).most > 0)
		add_right(ar, side, side_columns(ar->room.area.width));
}

static void add_progress(struct arrangement *ar)
{
	struct screen *progress = want_pane(ar, PANE_PROGRESS, ar->room.progress, NULL);
	struct rect *area = &ar->room.area;
	int lines = lines_of(progress).most;

	if (lines == 0)
		return;
	if (ar->room.terminal_height >= PANES_TALL) {
		lines = MIN(lines, area->height / PROGRESS_SHARE);
		add_row(ar, progress, lines, lines);
	} else if (ar->room.has_spare_line || area->height > LIST_LINES_MIN) {
		area->height -= !ar->room.has_spare_line;
		progress->rect = (struct rect){
			.y = area->y + area->height, .width = area->width, .height = 1
		};
		tablewin_reset(&progress->tw);
	}
}

static bool fits_grid(const struct pane_room *room)
{
	if (room->area.width >= PANES_WIDE)
		return room->terminal_height >= PANES_TALL;
	return room->area.width >= STACK_COLUMNS && room->terminal_height >= STACK_LINES;
}

static void add_panes(struct arrangement *ar)
{
	struct screen *sc = ar->sc;
	bool is_alone = ar->st->hides_panes || sc->type->fills_screen;

	if (sc->type->panes && fits_grid(&ar->room) && !is_alone)
		add_grid(ar);
	if (ar->n_rows > 0)
		return;
	sc->panes[PANE_MAIN] = sc;
	ar->is_wanted[PANE_MAIN] = true;
	add_row(ar, sc, 1, INT_MAX);
	if (is_alone)
		return;
	if (sc->type->keeps_details)
		add_kept_details(ar);
	else if (sc->type->has_details)
		add_details(ar);
	else if (sc->type->side && ar->room.area.width >= SIDE_FROM)
		add_side(ar);
	add_progress(ar);
}

/* ---- where they are ---- */

static void hide_all(struct screen *sc)
{
	for (int i = 0; i < PANES_MAX; i++)
		if (sc->panes[i])
			sc->panes[i]->rect = (struct rect){ 0 };
}

static void place_rows(struct arrangement *ar)
{
	layout_panes(ar->rows, ar->n_rows, ar->room.area);
	for (size_t i = 0; i < ar->n_rows; i++) {
		ar->left[i]->rect = ar->rows[i].left;
		if (ar->right[i])
			ar->right[i]->rect = ar->rows[i].right;
	}
}

static void close_unwanted(struct arrangement *ar)
{
	if (!ar->is_wanted[PANE_MAIN]) {
		ar->sc->panes[PANE_MAIN] = NULL;
		frozen_free(&ar->sc->frozen);
	}
	for (int i = PANE_SECOND; i < PANES_MAX; i++)
		if (!ar->is_wanted[i])
			screen_free(&ar->sc->panes[i]);
}

static void fit_view(struct arrangement *ar, struct screen *pane)
{
	if (pane->rect.height > 0) {
		pane->view->has_side = pane->type->side && pane->panes[PANE_SECOND];
		view_resize(pane->view, pane->rect.width);
		view_set_terminal(pane->view, MAX(pane->rect.height - 1, 1), ar->st->is_ascii);
	}
	if (pane->view->reasons || pane->is_behind || !pane->view->is_built) {
		screen_requery(pane, ar->now);
		ar->has_refitted = true;
	}
}

bool panes_arrange(struct screens *st, const struct pane_room *room, wall_ms now)
{
	struct screen *sc = screens_main(st);
	struct arrangement ar = { .st = st, .sc = sc, .room = *room, .now = now };

	st->width = room->area.width;
	st->height = room->area.height - 1;
	hide_all(sc);
	add_panes(&ar);
	place_rows(&ar);
	if (!room->holds_focus) {
		settle_focus(st);
	} else if (!can_have_focus(st, sc->focus)) {
		hide_all(sc);
		screens_top(st)->rect = room->area;
		ar.is_wanted[sc->focus] = true;
	}
	close_unwanted(&ar);
	for (int i = 0; i < PANES_MAX; i++)
		if (sc->panes[i])
			fit_view(&ar, sc->panes[i]);
	sc->is_arranged = true;
	return ar.has_refitted;
}
