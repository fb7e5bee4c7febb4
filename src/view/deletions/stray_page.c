/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The page of a deletion in KRaft mode: its outcome, and how to remove its stray folders.
 * The key of a row is the number of its place. A command has no key, so that it can be copied from
 * the screen without the cursor.
 */
#include <stdlib.h>
#include <string.h>

#include "view/deletions/deletion_text.h"
#include "view/deletions/deletion_views.h"
#include "view/list/advice.h"

enum { LABEL_COLUMNS = 6, PARTITIONS_NAMED = 12 };

static void put_place(struct page *pg, const struct stray_place *place, size_t at)
{
	SCOPED_STRBUF(partitions);

	ids_put(&partitions, &(struct ids){ place->partitions, (uint32_t)place->n },
		PARTITIONS_NAMED);
	page_gap(pg);
	page_text_keyed(pg, arena_printf(pg->text, "%zu", at), "STRAY",
		arena_printf(pg->text, "%s: partition%s %s", stray_place_text(pg->text, place),
			place->n == 1 ? "" : "s", partitions.s),
		CELL_BUSY);
	page_text(pg, "DO", place->advice, CELL_NORMAL);
	if (place->command)
		page_command(pg, "", place->command, "-/{");
}

static void describe(struct view *view)
{
	const struct deletion *de = deletion_by_key(view->world->deletions, view->arg);
	struct page *pg = &view->page;

	view_empty(view, "kafops doesn't follow this deletion any more");
	view_title(view, "%.*s", (int)strcspn(view->arg, "/"), view->arg);
	if (!de)
		return;
	view_title(view, "   %s   requested %s ago", deletion_state_name(de->state),
		UNITS_DUR(view->now.ms - de->marked_at.ms));
	page_text(pg, "RESULT", de->end_reason ? de->end_reason : de->next, CELL_NORMAL);
	if (de->space_free_at.ms > view->now.ms)
		page_printf(pg, "NEXT", CELL_NORMAL, "The disk space is free in %s.",
			UNITS_DUR(de->space_free_at.ms - view->now.ms));
	page_text(pg, "DO", de->act, CELL_NORMAL);
	for (size_t i = 0; i < de->strays.n; i++)
		put_place(pg, &de->strays.v[i], i);
	if (de->strays.n == 0)
		return;
	page_gap(pg);
	page_text(pg, "NOTE",
		view_advice(view,
			STRAYS_UNSEEN
			" A broker that was only paused or cut off leaves none. {Dismiss} to "
			"dismiss the entry when you are done."),
		CELL_DIM);
}

/* The command of the place under the cursor, else the topic's name. */
static void copy(const struct view *view, const char *key, struct strbuf *out)
{
	const struct deletion *de = deletion_by_key(view->world->deletions, view->arg);
	size_t at = strtoul(key, NULL, 10);

	if (de && at < de->strays.n && de->strays.v[at].command)
		strbuf_put(out, de->strays.v[at].command);
	else
		strbuf_putn(out, view->arg, strcspn(view->arg, "/"));
}

const struct view_type stray_page = {
	.tab = "deletions",
	.where = IN_STRAYS,
	.asks = ASK_DISKS,
	.describe_on = VIEW_ANY_CHANGE,
	.describe = describe,
	.label_columns = LABEL_COLUMNS,
	.copy = copy,
};
