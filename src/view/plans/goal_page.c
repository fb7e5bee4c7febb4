/* SPDX-License-Identifier: Apache-2.0 */
/* Step 1 of a plan: the menu of goals, and its page of drafts and runs. */
#include <string.h>

#include "view/moves/run_text.h"
#include "view/plans/goal_menu.h"

const struct goal_row goal_rows[GOAL_KINDS] = {
	[GOAL_REBALANCE] = { .title = "Balance the cluster",
		"even out the bytes; asks about empty brokers" },
	[GOAL_ADD] = { .question = "empty brokers to fill: ",
		INPUT_TARGETS,
		"Press Enter to give these brokers their share. If a broker is retired, type only "
		"the other ids, or none." },
	[GOAL_DRAIN] = { "Drain brokers", "move all replicas to other brokers",
		"brokers to drain: ", INPUT_BROKERS,
		"Type the ids of the brokers to empty, for example 8 or 8,9." },
	[GOAL_TO] = { "Move to brokers", "put topics or partitions on the brokers that you name",
		"to brokers: ", INPUT_TARGETS,
		"Type the ids of the brokers that get the replicas, for example 2,4." },
	[GOAL_DEMOTE] = { "Move leaders off", "a broker keeps its data; others lead",
		"move leaders off brokers: ", INPUT_BROKERS,
		"Type the ids of the brokers, for example 3 or 3,4. After the run, u gives the "
		"leaders back." },
	[GOAL_REPLACE] = { "Replace a broker", "give its replicas to another broker",
		"replace OLD=NEW: ", INPUT_BROKERS,
		"Type the old and the new broker id, for example 8=11." },
	[GOAL_REPLACE_LOST] = { .title = "Replace lost replicas",
		"those on dead brokers and failed disks" },
	[GOAL_FACTOR] = { "Set replication factor", "add or remove replicas",
		"replication factor: ", INPUT_OTHER,
		"Type the number of replicas for each partition, for example 3." },
	[GOAL_FIX_RACKS] = { .title = "Fix racks", "spread replicas over the racks" },
	[GOAL_SPREAD_LEADERS] = { .title = "Spread leaders",
		"change only the order of replicas; no data moves" },
	[GOAL_FREE] = { "Free a log dir", "some of its space, or all of it", "log dir to free: ",
		INPUT_PATH, "Type the broker id and the log dir, for example 3:/data/d2." },
	[GOAL_DRAIN_DIR] = { .question = "log dir to drain: ",
		INPUT_PATH,
		"Type the broker id and the log dir, for example 3:/data/d2." },
	[GOAL_BALANCE_DIRS] = { "Balance log dirs",
		"balance one broker with the fewest bytes moved", "brokers to balance: ",
		INPUT_TARGETS, "Type the ids of the brokers, for example 3 or 3,4." },
	[GOAL_KAFKA_LAYOUT] = { "Kafka's own layout",
		"same as kafka-reassign-partitions --generate", "broker list: ", INPUT_TARGETS,
		"Type all brokers for the topics, for example 1,2,3. Most replicas will move." },
};

/* The most frequent jobs come first. */
static const enum goal_kind menu[] = { GOAL_REBALANCE, GOAL_DRAIN, GOAL_TO, GOAL_DEMOTE,
	GOAL_REPLACE, GOAL_REPLACE_LOST, GOAL_FACTOR, GOAL_FIX_RACKS, GOAL_SPREAD_LEADERS,
	GOAL_FREE, GOAL_BALANCE_DIRS, GOAL_KAFKA_LAYOUT };

enum goal_kind goal_of_row(const char *key)
{
	enum goal_kind kind = 0;

	if (str_same(key, PLAN_ROW_TRAFFIC))
		return GOAL_REBALANCE;
	while (kind < GOAL_KINDS && !str_same(key, goal_name(kind)))
		kind++;
	return kind;
}

/* ---- drafts and runs ---- */

static void put_run(struct view *view, const struct run_entry *entry)
{
	struct arena *ar = view->page.text;
	struct cell state = run_entry_state(entry);

	page_row(&view->page, arena_printf(ar, PLAN_ROW_RUN "%s", entry->id),
		entry->held == HELD_BY_NONE ? "Resume a run" : "Follow a run",
		arena_printf(ar, "%s, %s: %s", run_entry_name(entry, ar), state.text,
			run_done_text(entry->run, view->cl, ar)),
		state.style);
}

static void put_draft(struct view *view, const struct draft_info *draft)
{
	struct arena *ar = view->page.text;
	const char *state = draft->is_open ? "open in another console"
					   : arena_printf(ar, "last changed %s ago",
						     UNITS_AGE(view->now.ms - draft->changed.ms));

	page_row(&view->page, arena_strdup(ar, draft->path), "Open a draft",
		arena_printf(ar, "%s, %s", draft->name, state),
		draft->is_open ? CELL_DIM : CELL_NORMAL);
}

static size_t count_runs(const struct view *view)
{
	return view->world->runs ? view->world->runs->n + view->world->runs->n_older : 0;
}

static void describe_drafts(struct view *view)
{
	const struct plan_form *form = view->world->form;
	const struct run_entry *entry;

	plan_describe_step(view, 1);
	if (form->drafts_error.code)
		view_line(view, CELL_WRONG, "Can't list drafts: %s", form->drafts_error.text);
	else
		view_line(view, CELL_NORMAL,
			"kafops keeps each plan that you haven't saved or run as a draft.");
	for (size_t i = 0; (entry = run_entry_open_at(view->world->runs, i)); i++)
		put_run(view, entry);
	for (size_t i = 0; i < form->drafts.n; i++)
		put_draft(view, &form->drafts.v[i]);
	page_row(&view->page, PLAN_ROW_RUNS, "List the runs",
		arena_printf(view->page.text, "%s; read a report, or undo a run",
			view_counted(view, count_runs(view), "run")),
		CELL_NORMAL);
}

/* ---- the menu ---- */

static const char *scope_text(struct view *view, const struct plan_scope *scope)
{
	const struct replica_name *first = scope->replicas;

	if (scope->n_replicas == 0)
		return scope->topics.n == 1 ? scope->topics.v[0]
					    : view_counted(view, scope->topics.n, "topic");
	const char *noun = first->broker == BROKER_NONE ? "partition" : "replica";

	if (scope->n_replicas > 1)
		return view_counted(view, scope->n_replicas, noun);
	return arena_printf(view->page.text, "%s %s-%d", noun, first->topic, first->partition);
}

static size_t count_moving(const struct cluster *cl, const struct plan_scope *scope)
{
	size_t n = 0;

	for (size_t i = 0; i < scope->n_replicas; i++) {
		const struct partition *pt = cluster_partition_find(
			cl, scope->replicas[i].topic, scope->replicas[i].partition);

		n += pt && partition_is_moving(pt);
	}
	return n;
}

static void put_scope(struct view *view, const struct plan_scope *scope)
{
	struct table *tb = &view->page.tb;
	size_t n_moving = count_moving(view->cl, scope);

	tb->sort_text[0] = '\0';
	if (scope->origin[0])
		str_printf(tb->sort_text, sizeof(tb->sort_text), "%s %s",
			strchr(scope->origin, ':') ? "log dir" : "broker", scope->origin);
	if (scope->topics.n == 0)
		view_line(view, CELL_NORMAL,
			"For all topics. To plan for fewer, {reassign on a selection}.");
	else if (n_moving > 0)
		view_line(view, CELL_DEGRADED, "Only for %s. First cancel %s: {cancel}.",
			scope_text(view, scope), view_counted(view, n_moving, "move"));
	else
		view_line(view, CELL_BUSY, "Only for %s. Press 7 to plan for all topics.",
			scope_text(view, scope));
}

/* Always one row, so that the goals keep their places. */
static void put_first_row(struct view *view, const struct plan_form *form)
{
	const struct run_entry *entry = run_entry_open_at(view->world->runs, 0);
	const struct plan_scope *scope = &form->scope;
	struct page *pg = &view->page;

	if (scope->n_replicas > 0 && scope->origin[0])
		page_row(pg, PLAN_ROW_REPLICAS,
			arena_printf(pg->text, "Move %s",
				view_counted(view, scope->n_replicas, "replica")),
			strchr(scope->origin, ':')
				? "off this log dir, to other log dirs or brokers"
				: "off this broker",
			CELL_NORMAL);
	else if (form->ed)
		page_row(pg, PLAN_ROW_CONTINUE, "Continue the plan",
			arena_printf(pg->text, "%s, %s, %s", form->name,
				view_counted(view, form->ed->plan->n, "partition"),
				form->is_saved ? "saved" : "not saved"),
			CELL_NORMAL);
	else if (entry)
		put_run(view, entry);
	else
		page_gap(pg);
}

static void keep_matching_rows(struct view *view)
{
	struct page *pg = &view->page;
	size_t n = 0;

	for (size_t i = 0; i < pg->n_rows; i++) {
		const char *text =
			arena_printf(pg->text, "%s %s", pg->rows[i].label, pg->rows[i].text);
		bool matches = true;

		for (size_t k = 0; k < view->qu.n_words; k++) {
			bool has_word = str_casefind(text, view->qu.words[k].text);

			matches &= has_word != view->qu.words[k].negated;
		}
		if (matches)
			pg->rows[n++] = pg->rows[i];
	}
	pg->n_rows = n;
	view_empty(view, "No goal matches /%s/.", view->qu.text);
}

static void describe(struct view *view)
{
	const struct plan_form *form = view->world->form;
	struct page *pg = &view->page;

	plan_describe_step(view, 1);
	put_scope(view, &form->scope);
	put_first_row(view, form);
	for (size_t i = 0; i < sizeof(menu) / sizeof(*menu); i++) {
		page_row(pg, goal_name(menu[i]), goal_rows[menu[i]].title,
			goal_rows[menu[i]].summary, CELL_DIM);
		if (menu[i] == GOAL_SPREAD_LEADERS)
			page_row(pg, PLAN_ROW_TRAFFIC, "Balance the traffic",
				"relieve a hot broker; measures for 30 seconds", CELL_DIM);
	}
	page_row(pg, PLAN_ROW_LOAD, "Load a file or paste",
		"a plan, a topics-to-move file, output of Kafka's tool", CELL_DIM);
	page_row(pg, PLAN_ROW_BY_HAND, "Edit by hand", "start from the current assignment",
		CELL_DIM);
	page_row(pg, PLAN_ROW_DRAFTS, "Drafts and runs",
		arena_printf(pg->text, "%s, %s",
			view_so_far(view, form->drafts.n, !form->drafts_error.code, "draft"),
			view_counted(view, count_runs(view), "run")),
		form->drafts.n > 0 ? CELL_NORMAL : CELL_DIM);
	keep_matching_rows(view);
}

const struct view_type goal_page = { MENU_PAGE, .is_dense = true, .describe = describe };
const struct view_type draft_page = { MENU_PAGE, .describe = describe_drafts };
