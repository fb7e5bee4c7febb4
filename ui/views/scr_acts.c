/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/views/scr_acts.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/deletion/deletion.h"
#include "ui/terminal/keymap.h"
#include "view/deletions/deletion_text.h"
#include "view/list/page.h"
#include "view/deletions/deletion_views.h"

static void scr_acts_put(struct page *pg, const struct cluster *cl, const struct deletion *de)
{
	page_text(pg, "DO", *de->act ? deletion_act_text(cl, de, pg->text) : "You don't need to do anything.", CELL_NORMAL);
	page_text(pg, "NEXT", de->next, CELL_NORMAL);
	if (deletion_state_is_end(de->state))
		return; /* what would help while it waits is no matter any more */
	page_gap(pg);
	if (de->acts & DELETION_ACT_PUT_MARKER)
		page_row(pg, SCR_ACTS_MARKER, "ACTION", "Write the deletion marker again", CELL_NORMAL);
	if (de->acts & DELETION_ACT_MOVE_CONTROLLER)
		page_row(pg, SCR_ACTS_CONTROLLER, "ACTION", "Move the controller to another broker, as the last resort", CELL_NORMAL);
	if (de->acts & (DELETION_ACT_PUT_MARKER | DELETION_ACT_MOVE_CONTROLLER))
		page_text(pg, "", "Enter shows the effect, and what to type. Nothing is sent before that.", CELL_DIM);
	else
		page_text(pg, "ACTION", "kafops has no action for this deletion.", CELL_NORMAL);
	if (!behaviour_of(cl)->has_znodes)
		return;
	page_gap(pg);
	page_text(pg, "NOTE", "Don't remove the deletion marker in /admin/delete_topics. That doesn't cancel the deletion, and after the next controller election the topic "
			     "comes back empty.", CELL_DIM);
}

static void scr_acts_describe(struct view *view)
{
	const char *topic = arena_strndup(view->page.text, view->arg, strcspn(view->arg, "/"));
	const struct deletion *de = view->world->deletions ? deletions_find(view->world->deletions, topic) : NULL;
	struct table *tb = &view->page.tb;

	if (!str_printf(tb->title, sizeof(tb->title), "%s   %s   actions", topic, de ? deletion_state_name(de->state) : "-"))
		str_printf(tb->title, sizeof(tb->title), "actions");
	view_empty(view, "kafops doesn't follow this deletion any more");
	if (de)
		scr_acts_put(&view->page, view->cl, de);
}

static void scr_acts_copy(const struct view *view, const char *key, struct strbuf *out)
{
	strbuf_putn(out, view->arg, strcspn(view->arg, "/"));
}

const struct view_type scr_acts = {
	.tab = "deletions",
	.where = IN_DELETION,
	.describe_on = VIEW_ALWAYS,
	.describe = scr_acts_describe,
	.label_columns = 6,
	.copy = scr_acts_copy,
};
