/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/views/screen.h"

#include <assert.h>
#include <string.h>

#include "base/mem.h"
#include "core/model/model.h"
#include "ui/views/frozen.h"
#include "view/list/table.h"

enum { SCREEN_MAGIC = 0x5343524e };

/* ---- one --------------------------------------------------------------------- */

static struct screen *screen_new(const struct world_facts *world, const struct view_type *type, const char *arg)
{
	struct screen *sc = mem_zalloc(sizeof(*sc));

	sc->magic = SCREEN_MAGIC;
	sc->type = type;
	sc->view = view_new(type, world, arg);
	query_init(&sc->qu);
	tablewin_init(&sc->tw, !type->is_text);
	return sc;
}

static void screen_free(struct screen **pp)
{
	struct screen *sc = *pp;

	if (!sc)
		return;
	assert(sc->magic == SCREEN_MAGIC);
	frozen_free(&sc->frozen);
	view_free(&sc->view);
	tablewin_fini(&sc->tw);
	journal_source_fini(&sc->journal);
	sc->magic = 0;
	mem_free(pp);
}

const struct table *screen_table(const struct screen *sc)
{
	return sc->frozen ? frozen_table(sc->frozen) : view_table(sc->view);
}

const char *screen_key(const struct screen *sc)
{
	const char *key = tablewin_key(&sc->tw, screen_table(sc));

	return key ? key : "";
}

size_t screen_head(const struct screen *sc, struct cell *lines)
{
	const struct cell *head;
	size_t n;

	if (!sc->frozen)
		return view_head(sc->view, screen_key(sc), lines);
	head = frozen_head(sc->frozen, &n);
	if (n)
		memcpy(lines, head, n * sizeof(*lines));
	return n;
}

void screen_freeze(struct screen *sc, bool on, wall_ms now)
{
	struct cell head[VIEW_HEAD_MAX];
	size_t n;

	if (on == (sc->frozen != NULL))
		return;
	if (!on) {
		frozen_free(&sc->frozen);
		return;
	}
	n = screen_head(sc, head);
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

void screens_init(struct screens *st, const struct world_facts *world)
{
	*st = (struct screens){ .world = world };
}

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

/* At once: a key that comes in the same turn may read it. */
static void screens_come_up(struct screens *st, wall_ms now)
{
	struct screen *sc = screens_top(st);

	if (sc->is_behind)
		screen_requery(sc, now);
}

bool screens_pop(struct screens *st, wall_ms now)
{
	if (st->n <= 1)
		return false;
	screen_free(&st->v[--st->n]);
	screens_come_up(st, now);
	return true;
}

bool screens_pop_to(struct screens *st, const struct view_type *type, wall_ms now)
{
	size_t i = st->n;

	while (i > 0 && st->v[i - 1]->type != type)
		i--;
	if (!i)
		return false;
	while (st->n > i)
		screen_free(&st->v[--st->n]);
	screens_come_up(st, now);
	return true;
}

bool screens_update(struct screens *st, const struct changes *ch, wall_ms now)
{
	for (size_t i = 0; ch->bits && i + 1 < st->n; i++)
		st->v[i]->is_behind = true;
	return screen_update(screens_top(st), ch, now);
}
