/* SPDX-License-Identifier: Apache-2.0 */
/* The next record of a group's partition, and what a skip of that record waits for. */
#include <string.h>

#include "core/pattern/policy.h"
#include "view/groups/group_text.h"
#include "view/groups/peek_text.h"
#include "view/list/advice.h"
#include "view/list/view_needs.h"

enum { LABEL_COLUMNS = 7 };

/* In the head, which doesn't scroll. */
static void describe_skip(struct view *view, const struct peek *pk)
{
	const struct consumer_group *gr = traffic_group(view->cl->traffic, pk->group);

	if (!gr || gr->n_members == 0) {
		view_line(view, CELL_NORMAL, "Reading the group's offsets.");
		return;
	}
	view_line(view, CELL_NORMAL,
		"Stop the group's consumers now. Kafka refuses a skip while they run.");
	view_line(view, CELL_NORMAL, "Waiting for %s: %s%s",
		view_counted(view, gr->n_members, "member"),
		member_text(gr->members, view->page.text), gr->n_members > 1 ? ", ..." : "");
	view_line(view, CELL_NORMAL, "A killed member stays until its session times out.");
	view_line(view, CELL_NORMAL,
		"Then confirm the skip here, and start them again. Esc cancels.");
}

static void describe_record(struct view *view, const struct peek *pk)
{
	struct page *pg = &view->page;
	SCOPED_STRBUF(text);

	peek_put_record(&text, pk, page_columns(pg) + LABEL_COLUMNS, view->is_ascii);
	for (char *rest = arena_strdup(pg->text, text.s); rest && *rest;)
		page_wide_row(pg, strsep(&rest, "\n"), CELL_NORMAL);
	if (text.len > 0 && !pk->wants_contents)
		page_text(pg, "VALUE",
			view->world->policy->forbids_peek
				? PEEK_FORBIDDEN
				: view_advice(view, "{Peek} to see the contents."),
			CELL_DIM);
}

static void describe(struct view *view)
{
	const struct peek *pk = view->world->peek;
	struct page *pg = &view->page;

	view_empty(view, "Fetching the record.");
	if (!pk)
		return;
	const char *difference = peek_isolation_text(pk, pg->text);

	view_title(view, "Next record of %s in %s %d", pk->group, pk->topic, pk->partition);
	if (pk->is_fetching)
		return;
	if (difference)
		view_title(view, ", with %s",
			pk->isolation == READ_COMMITTED ? "read_committed" : "read_uncommitted");
	if (pk->is_skipping && (!difference || pk->is_isolation_chosen))
		describe_skip(view, pk);
	page_text(pg, "ERROR", peek_failure_text(pk, pg->text), CELL_WRONG);
	page_text(pg, "WARNING", peek_place_text(pk, view->cl->traffic, pg->text), CELL_WRONG);
	page_text(pg, "NEXT", peek_absence_text(pk, pg->text), CELL_NORMAL);
	page_text(pg, "NOTE", difference, CELL_NORMAL);
	if (peek_next(pk, pk->isolation).kind == NEXT_RECORD)
		page_text(pg, "NOTE",
			"A consumer that commits in batches may have failed at a later offset.",
			CELL_DIM);
	describe_record(view, pk);
}

static void add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	const struct peek *pk = view->world->peek;

	need_group(needs, pk->group);
	if (pk->is_skipping)
		need_add(needs,
			(struct need){ .facts = NEED_LAG,
				.every = TRAFFIC_RESETTING_MS,
				.group = pk->group });
}

const struct view_type peek_page = {
	.tab = "groups",
	.where = IN_PEEK,
	.is_text = true,
	.rebuild_on = VIEW_ALWAYS,
	.describe = describe,
	.label_columns = LABEL_COLUMNS,
	.needs = add_needs,
};
