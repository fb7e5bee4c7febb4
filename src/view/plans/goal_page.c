/* SPDX-License-Identifier: Apache-2.0 */
/* Step 1 of a plan: the menu of goals and drafts. */
#include <string.h>

#include "view/moves/run_text.h"
#include "view/plans/plan_form.h"

const struct goal_row goal_rows[GOAL_KINDS] = {
	[GOAL_DRAIN] = { "Drain brokers", "move all replicas to other brokers",
		"brokers to drain: ", INPUT_BROKERS,
		"Type the ids of the brokers to empty, for example 8 or 8,9." },
	[GOAL_REPLACE] = { "Replace a broker", "give its replicas to another broker",
		"replace OLD=NEW: ", INPUT_BROKERS,
		"Type the old and the new broker id, for example 8=11." },
	[GOAL_ADD] = { "Use new brokers", "balance the cluster with the fewest bytes moved",
		"new brokers: ", INPUT_TARGETS,
		"Type the ids of the brokers to fill, for example 11,12." },
	[GOAL_FACTOR] = { "Set replication factor", "add or remove replicas",
		"replication factor: ", INPUT_OTHER,
		"Type the number of replicas for each partition, for example 3." },
	[GOAL_FIX_RACKS] = { .title = "Fix racks", "spread replicas over the racks" },
	[GOAL_SPREAD_LEADERS] = { .title = "Spread leaders",
		"change only the order of replicas; no data moves" },
	[GOAL_DRAIN_DIR] = { "Drain a log dir", "move its replicas to the broker's other log dirs",
		"log dir to drain: ", INPUT_PATH,
		"Type the broker id and the log dir, for example 3:/data/d2." },
	[GOAL_BALANCE_DIRS] = { "Balance log dirs",
		"balance one broker with the fewest bytes moved", "brokers to balance: ",
		INPUT_TARGETS, "Type the ids of the brokers, for example 3 or 3,4." },
	[GOAL_KAFKA_LAYOUT] = { "Kafka's own layout",
		"same as kafka-reassign-partitions --generate", "broker list: ", INPUT_TARGETS,
		"Type all brokers for the topics, for example 1,2,3. Most replicas will move." },
};

static void put_draft(struct view *view, const struct draft_info *draft)
{
	struct arena *ar = view->page.text;
	char time[UNITS_TEXT_MAX];
	const char *state = draft->is_open
		? "open in another console"
		: arena_printf(ar, "last changed %s ago",
			  units_age(time, view->now.ms - draft->changed.ms));

	page_row(&view->page, arena_strdup(ar, draft->path), "Open a draft",
		arena_printf(ar, "%s, %s", draft->name, state),
		draft->is_open ? CELL_DIM : CELL_NORMAL);
}

static void put_runs(struct view *view)
{
	struct arena *ar = view->page.text;
	const struct run_entry *entry;

	for (size_t i = 0; (entry = run_entry_open_at(view->world->runs, i)); i++) {
		struct cell state = run_entry_state(entry);

		page_row(&view->page, arena_printf(ar, PLAN_ROW_RUN "%s", entry->id),
			entry->held == HELD_BY_NONE ? "Resume a run" : "Follow a run",
			arena_printf(ar, "%s, %s: %s", run_entry_name(entry, ar), state.text,
				run_done_text(entry->run, view->cl, ar)),
			state.style);
	}
}

static void put_scope(struct view *view)
{
	const struct plan_form *form = view->world->form;
	struct table *tb = &view->page.tb;

	tb->sort_text[0] = '\0';
	if (form->origin[0])
		str_printf(tb->sort_text, sizeof(tb->sort_text), "%s %s",
			strchr(form->origin, ':') ? "log dir" : "broker", form->origin);
	if (form->scope.n == 0)
		view_line(view, CELL_NORMAL,
			"For all topics. To plan for fewer, select them in topics and press R.");
	else
		view_line(view, CELL_BUSY, "Only for %s. Press 7 to plan for all topics.",
			form->scope.n == 1 ? form->scope.v[0]
					   : view_counted(view, form->scope.n, "topic"));
}

static void describe(struct view *view)
{
	const struct plan_form *form = view->world->form;
	struct page *pg = &view->page;

	plan_describe_step(view, 1);
	put_scope(view);
	if (form->drafts_error.code)
		view_line(view, CELL_WRONG, "Can't list drafts: %s", form->drafts_error.text);
	put_runs(view);
	if (form->ed)
		page_row(pg, PLAN_ROW_CONTINUE, "Continue the plan",
			arena_printf(pg->text, "%s, %s, %s", form->name,
				view_counted(view, form->ed->plan->n, "partition"),
				form->is_saved ? "saved" : "not saved"),
			CELL_NORMAL);
	if (form->drafts.n > 0)
		put_draft(view, &form->drafts.v[0]);
	for (enum goal_kind kind = 0; kind < GOAL_KINDS && goal_rows[kind].title; kind++)
		page_row(pg, goal_name(kind), goal_rows[kind].title, goal_rows[kind].summary,
			CELL_NORMAL);
	page_row(pg, PLAN_ROW_LOAD, "Load a file or paste",
		"a plan, a topics-to-move file, output of Kafka's tool", CELL_NORMAL);
	page_row(pg, PLAN_ROW_BY_HAND, "Edit by hand", "start from the current assignment",
		CELL_NORMAL);
	if (view->world->runs && (view->world->runs->n > 0 || view->world->runs->error))
		page_row(pg, PLAN_ROW_RUNS, "List the runs", "read a report, or undo a run",
			CELL_NORMAL);
	for (size_t i = 1; i < form->drafts.n; i++) /* so that they can't push the goals away */
		put_draft(view, &form->drafts.v[i]);
}

const struct view_type goal_page = {
	.tab = "plan",
	.where = IN_GOALS,
	.asks = ASK_DISKS,
	.describe_on = VIEW_ALWAYS,
	.describe = describe,
	.label_columns = 23,
};
