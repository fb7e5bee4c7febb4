/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/views/screen.h"

#include <assert.h>
#include <string.h>

#include "base/mem.h"
#include "core/model/model.h"
#include "view/list/table.h"

/* ---- one --------------------------------------------------------------------- */

static struct screen *screen_new(const struct world_facts *world, const struct view_type *type, const char *arg)
{
	struct screen *sc = mem_zalloc(sizeof(*sc));

	sc->type = type;
	sc->view = view_new(type, world, arg);
	query_init(&sc->qu);
	tablewin_init(&sc->tw, !type->is_text);
	return sc;
}

static void screen_free(struct screen **pp)
{
	struct screen *sc = *pp;

	frozen_free(&sc->frozen);
	view_free(&sc->view);
	tablewin_fini(&sc->tw);
	journal_source_fini(&sc->journal);
	mem_free(pp);
}

const struct table *screen_table(const struct screen *sc)
{
	return sc->frozen ? &sc->frozen->tb : view_table(sc->view);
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

void screen_freeze(struct screen *sc, wall_ms now)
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

/* ---- the stack ------------------------------------------------------------------- */

void screens_fini(struct screens *st)
{
	while (st->n)
		screen_free(&st->v[--st->n]);
}

struct screen *screens_top(const struct screens *st)
{
	assert(st->n > 0);
	return st->v[st->n - 1];
}

struct screen *screens_push(struct screens *st, const struct view_type *type, const char *arg, wall_ms now)
{
	struct screen *sc = screen_new(st->world, type, arg);

	if (st->n == SCREENS_MAX)
		screen_free(&st->v[--st->n]);
	if (st->width > 0)
		view_resize(sc->view, st->width);
	st->v[st->n++] = sc;
	screen_requery(sc, now);
	return sc;
}

/* Keeps `n` screens. The one that comes up is updated at once: a key that comes in the same turn may read it. */
static void screens_keep(struct screens *st, size_t n, wall_ms now)
{
	while (st->n > n)
		screen_free(&st->v[--st->n]);
	if (screens_top(st)->is_behind)
		screen_requery(screens_top(st), now);
}

bool screens_pop(struct screens *st, wall_ms now)
{
	if (st->n <= 1)
		return false;
	screens_keep(st, st->n - 1, now);
	return true;
}

bool screens_pop_to(struct screens *st, const struct view_type *type, wall_ms now)
{
	size_t i = st->n;

	while (i > 0 && st->v[i - 1]->type != type)
		i--;
	if (i > 0)
		screens_keep(st, i, now);
	return i > 0;
}

bool screens_update(struct screens *st, const struct changes *ch, wall_ms now)
{
	for (size_t i = 0; ch->bits && i + 1 < st->n; i++)
		st->v[i]->is_behind = true;
	return screen_update(screens_top(st), ch, now);
}
