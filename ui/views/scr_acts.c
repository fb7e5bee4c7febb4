/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/views/scr_acts.h"

#include "base/mem.h"
#include "base/str.h"
#include "core/deletion/deletion.h"
#include "ui/terminal/keymap.h"
#include "view/deletions/deletion_text.h"
#include "view/list/page.h"
#include "view/deletions/vm_deletions.h"

enum { SCR_ACTS_LABEL_COLUMNS = 6 };

struct scr_acts {
	char topic[VM_DELETIONS_TOPIC_MAX];
	const struct cluster *cl;
	const struct deletions *ds;
	struct page page;
};

static void *scr_acts_open(const struct cluster *cl, const char *arg)
{
	struct scr_acts *sa = mem_zalloc(sizeof(*sa));
	int64_t czxid;

	sa->cl = cl;
	if (!vm_deletions_key_parse(arg, sa->topic, &czxid))
		sa->topic[0] = '\0';
	page_init(&sa->page, SCR_ACTS_LABEL_COLUMNS);
	str_printf(sa->page.tb.empty, sizeof(sa->page.tb.empty), "kafops doesn't follow this deletion any more");
	return sa;
}

static void scr_acts_close(void **self)
{
	struct scr_acts *sa = *self;

	page_fini(&sa->page);
	mem_free(self);
}

static void scr_acts_take(void *self, const struct deletions *ds)
{
	((struct scr_acts *)self)->ds = ds;
}

static void scr_acts_resize(void *self, int width)
{
	((struct scr_acts *)self)->page.width = width;
}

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
		page_text(pg, "ACTION", "None from kafops.", CELL_NORMAL);
	page_gap(pg);
	page_text(pg, "NOTE", "Don't remove the deletion marker in /admin/delete_topics. That doesn't cancel the deletion, and after the next controller election the topic "
			     "comes back empty.", CELL_DIM);
}

static bool scr_acts_update(void *self, const struct changes *ch, const struct query *qu, wall_ms now)
{
	struct scr_acts *sa = self;
	const struct deletion *de = sa->ds ? deletions_find(sa->ds, sa->topic) : NULL;
	struct table *tb = &sa->page.tb;

	(void)ch, (void)qu, (void)now;
	page_begin(&sa->page);
	if (!str_printf(tb->title, sizeof(tb->title), "%s   %s   actions", sa->topic, de ? deletion_state_name(de->state) : "-"))
		str_printf(tb->title, sizeof(tb->title), "actions");
	if (de)
		scr_acts_put(&sa->page, sa->cl, de);
	page_end(&sa->page);
	return true;
}

static const struct table *scr_acts_table(const void *self)
{
	return &((const struct scr_acts *)self)->page.tb;
}

static void scr_acts_copy(const void *self, const char *key, struct strbuf *out)
{
	(void)key;
	strbuf_put(out, ((const struct scr_acts *)self)->topic);
}

const struct screen_ops scr_acts = {
	.name = "deletions",
	.where = IN_DELETION,
	.has_cursor = true,
	.open = scr_acts_open,
	.close = scr_acts_close,
	.take_deletions = scr_acts_take,
	.resize = scr_acts_resize,
	.update = scr_acts_update,
	.table = scr_acts_table,
	.copy = scr_acts_copy,
};
