/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/views/screen.h"

#include <assert.h>
#include <string.h>

#include "base/mem.h"
#include "core/model/model.h"
#include "view/list/table.h"

/* ---- one --------------------------------------------------------------------- */

struct screen *screen_new(const struct screens *st, const struct view_type *type, const char *arg)
{
	struct screen *sc = mem_zalloc(sizeof(*sc));

	sc->type = type;
	sc->view = view_new(type, st->world, arg);
	if (st->width > 0)
		view_resize(sc->view, st->width);
	view_set_terminal(sc->view, st->height, st->is_ascii);
	sc->panes[PANE_MAIN] = sc;
	query_init(&sc->qu);
	tablewin_init(&sc->tw, !type->is_text);
	return sc;
}

void screen_free(struct screen **pp)
{
	struct screen *sc = *pp;

	if (!sc)
		return;
	for (int i = PANE_SECOND; i < PANES_MAX; i++)
		screen_free(&sc->panes[i]);
	frozen_free(&sc->frozen);
	view_free(&sc->view);
	tablewin_fini(&sc->tw);
	journal_source_fini(&sc->journal);
	mem_free(pp);
}

bool screen_is_grid(const struct screen *sc)
{
	return !sc->panes[PANE_MAIN];
}

void screen_focus(struct screen *sc, int pane)
{
	if (pane == sc->focus)
		return;
	sc->focus = pane;
	/* Advice names other keys in a pane without the focus, so texts are wrapped again. */
	for (int i = 0; i < PANES_MAX; i++)
		if (sc->panes[i])
			sc->panes[i]->view->reasons |= VIEW_WIDTH;
}

bool screen_target(const struct screen *sc, struct view_target *to)
{
	const char *key = screen_key(sc);

	*to = (struct view_target){ .type = NULL };
	if (!*key)
		return false;
	if (sc->type->enter)
		return sc->type->enter(sc->view, key, to);
	return sc->type->opens && view_target_set(to, sc->type->opens, key);
}

const struct table *screen_table(const struct screen *sc)
{
	return sc->frozen ? &sc->frozen->tb : view_table(sc->view);
}

const char *screen_legend(const struct screen *sc)
{
	return sc->frozen ? NULL : sc->view->legend;
}

const char *screen_key(const struct screen *sc)
{
	const char *key = tablewin_key(&sc->tw, screen_table(sc));

	return key ? key : "";
}

size_t screen_head(const struct screen *sc, struct cell *lines)
{
	if (!sc->frozen)
		return view_head(sc->view, screen_key(sc), lines);
	memcpy(lines, sc->frozen->head, sc->frozen->n_head * sizeof(*lines));
	return sc->frozen->n_head;
}

static void screen_freeze(struct screen *sc, wall_ms now)
{
	struct cell head[VIEW_HEAD_MAX];
	size_t n = screen_head(sc, head);

	sc->frozen_at = now;
	sc->frozen = frozen_new(screen_table(sc), head, n);
}

static bool screen_update(struct screen *sc, const struct changes *ch, wall_ms now)
{
	bool differs;

	if (sc->type->reads_journal)
		journal_source_read(&sc->journal, sc->view, now);
	if (sc->type->follows && sc->view->is_built)
		view_set_cursor(sc->view, screen_key(sc));
	differs = view_update(sc->view, sc->is_behind ? NULL : ch, &sc->qu, now);
	sc->is_behind = false;
	return differs && !sc->frozen;
}

void screen_requery(struct screen *sc, wall_ms now)
{
	static const struct changes none;

	screen_update(sc, &none, now);
	tablewin_sync(&sc->tw, screen_table(sc), sc->tw.page);
}

/* NULL: the view has no text below its list. */
static const struct table *lines_below(const struct screen *sc)
{
	return sc->view->text_below ? sc->view->text_below->lines : NULL;
}

void screen_move(struct screen *sc, long rows)
{
	if (lines_below(sc) && screen_table(sc)->n_rows == 0)
		tablewin_move(&sc->text_tw, lines_below(sc), rows);
	else
		tablewin_move(&sc->tw, screen_table(sc), rows);
}

static void move_pages(struct tablewin *tw, const struct table *tb, long pages)
{
	long shown = (long)tw->page;

	tablewin_move(tw, tb, pages * (shown > 1 ? shown - 1 : 1));
}

void screen_move_pages(struct screen *sc, long pages)
{
	size_t top = sc->text_tw.top;

	if (lines_below(sc))
		move_pages(&sc->text_tw, lines_below(sc), pages);
	if (sc->text_tw.top == top)
		move_pages(&sc->tw, screen_table(sc), pages);
}

/* ---- the stack ------------------------------------------------------------------- */

void screens_fini(struct screens *st)
{
	while (st->n)
		screen_free(&st->v[--st->n]);
}

struct screen *screens_main(const struct screens *st)
{
	assert(st->n > 0);
	return st->v[st->n - 1];
}

struct screen *screens_top(const struct screens *st)
{
	const struct screen *sc = screens_main(st);

	return sc->panes[sc->focus];
}

struct screen *screens_push(struct screens *st, const struct view_type *type, const char *arg, wall_ms now)
{
	struct screen *sc = screen_new(st, type, arg);

	if (st->n == SCREENS_MAX)
		screen_free(&st->v[--st->n]);
	st->v[st->n++] = sc;
	screen_requery(sc, now);
	return sc;
}

/* Keeps `n` screens. The one that comes up is updated at once: a key that comes in the same turn may read it. */
static void screens_keep(struct screens *st, size_t n, wall_ms now)
{
	while (st->n > n)
		screen_free(&st->v[--st->n]);
	for (int i = 0; i < PANES_MAX; i++) {
		struct screen *pane = screens_main(st)->panes[i];

		if (pane && pane->is_behind)
			screen_requery(pane, now);
	}
}

static bool is_focus_aside(const struct screen *sc)
{
	return !screen_is_grid(sc) && sc->focus != PANE_MAIN;
}

bool screens_can_pop(const struct screens *st)
{
	return st->n > 1 || is_focus_aside(screens_main(st));
}

bool screens_pop(struct screens *st, wall_ms now)
{
	if (!screens_can_pop(st))
		return false;
	if (is_focus_aside(screens_main(st)))
		screen_focus(screens_main(st), PANE_MAIN);
	else
		screens_keep(st, st->n - 1, now);
	return true;
}

bool screens_pop_to(struct screens *st, const struct view_type *type, wall_ms now)
{
	size_t i = st->n;

	while (i > 0 && st->v[i - 1]->type != type)
		i--;
	if (i == 0)
		return false;
	screens_keep(st, i, now);
	if (is_focus_aside(screens_main(st)))
		screen_focus(screens_main(st), PANE_MAIN);
	return true;
}

bool screens_update(struct screens *st, const struct changes *ch, wall_ms now)
{
	bool differs = false;

	for (size_t level = 0; level < st->n; level++) {
		st->v[level]->is_behind |= screen_is_grid(st->v[level]);
		for (int i = 0; i < PANES_MAX; i++) {
			struct screen *pane = st->v[level]->panes[i];

			if (pane && level + 1 == st->n)
				differs |= screen_update(pane, ch, now);
			else if (pane && ch->bits)
				pane->is_behind = true;
		}
	}
	return differs;
}

void screens_toggle_pause(struct screens *st, wall_ms now)
{
	const struct screen *sc = screens_main(st);
	bool pauses = !screens_top(st)->frozen;

	for (int i = 0; i < PANES_MAX; i++) {
		struct screen *pane = sc->panes[i];

		if (!pane || (i != sc->focus && !screen_is_grid(sc)))
			continue;
		frozen_free(&pane->frozen);
		screen_requery(pane, now); /* a copy must be of this turn */
		if (pauses)
			screen_freeze(pane, now);
	}
}

void screens_resume(struct screens *st)
{
	for (int i = 0; i < PANES_MAX; i++)
		if (screens_main(st)->panes[i])
			frozen_free(&screens_main(st)->panes[i]->frozen);
}
