/* SPDX-License-Identifier: Apache-2.0 */
/* What Enter does in the menu of goals and on its pages, and the plans that start from a run. */
#include <string.h>

#include "base/oddchar.h"
#include "base/typed.h"
#include "core/run/unmet.h"
#include "planner_parts.h"

/* ---- limits ---- */

/* Balancing takes every limit, so it can check all of them together. */
static bool set_limit(struct console *co, const char *text, struct err *err)
{
	struct plan_ui *pl = co->planner;
	char **limits = pl->form.limits, *before = limits[pl->limit];
	struct goal goal;

	text = oddchar_skip_blanks(text);
	limits[pl->limit] = *text ? mem_strdup(text) : NULL;
	if (!goal_parse(&goal, GOAL_REBALANCE, goal_limits_text(&pl->form, GOAL_KINDS, co->key_ar),
		    co->key_ar, err)) {
		mem_free(&limits[pl->limit]);
		limits[pl->limit] = before;
		return false;
	}
	mem_free(&before);
	return true;
}

static void ask_limit(struct console *co, const char *name)
{
	struct plan_ui *pl = co->planner;

	for (pl->limit = 0; !str_same(name, goal_limit_name(pl->limit)); pl->limit++)
		continue;
	const struct goal_row *row = &limit_rows[pl->limit];
	const char *value = pl->form.limits[pl->limit];

	console_ask(co,
		(struct ui_question){ row->question,
			arena_printf(co->key_ar, "%s%s", row->help,
				value ? " Ctrl-U and Enter remove the limit." : ""),
			row->input, .answer = set_limit },
		value ? value : "");
}

/* ---- goals ---- */

/* Selects the rows that were selected where R was pressed, so that an edit applies to all. */
static void edit_by_hand(struct console *co)
{
	struct plan_form *form = &co->planner->form;
	const struct plan_scope *scope = &form->scope;

	if (co->planner->adds) {
		strset_fini(&form->topics);
		console_show(co, &plan_list);
	} else {
		planner_begin(co, plan_editor_new(plan_new(), &form->fa), "by-hand", NULL);
	}
	form->shows_all = true;
	form->rows_gen++;
	map_clear(form->selected, NULL);
	for (size_t i = 0; i < scope->n_replicas; i++) {
		struct plan_key row = { scope->replicas[i].topic, scope->replicas[i].partition };
		const char *key = plan_key_text(row, co->key_ar);

		if (scope->n_replicas > 1)
			map_set(form->selected, key, form->selected);
		if (i == 0)
			console_move_to(co, key);
	}
}

static void move_replicas(struct console *co)
{
	const char *origin = co->planner->form.scope.origin;

	if (strchr(origin, ':'))
		planner_start_goal(co, GOAL_FREE, arena_printf(co->key_ar, "%s=all", origin));
	else
		planner_start_goal(co, GOAL_DRAIN, origin);
}

static void start_row(struct console *co, const char *key, bool adds)
{
	co->planner->adds = adds;
	if (!adds && !planner_may_drop(co))
		return;
	if (str_same(key, PLAN_ROW_BY_HAND))
		edit_by_hand(co);
	else if (str_same(key, PLAN_ROW_TRAFFIC))
		planner_start_goal(co, GOAL_REBALANCE, "--by traffic");
	else if (str_same(key, PLAN_ROW_REPLICAS))
		move_replicas(co);
	else
		planner_ask_goal(co, goal_of_row(key));
}

static bool answer_add(struct console *co, const char *text, struct err *err)
{
	bool adds = console_is_yes(text);

	if (!adds && !typed_is(text, SIZE_MAX, "n") && !typed_is(text, SIZE_MAX, "no"))
		return err_set(err, ERR_USAGE, "Type yes or no.");
	if (adds && plan_edit_source_error(co->planner->form.ed))
		return err_set(err, ERR_REFUSED,
			"The open plan is incomplete. Press Esc and 7, and fix its errors first.");
	start_row(co, co->planner->subject, adds);
	return true;
}

static void ask_add(struct console *co, const char *key)
{
	const struct plan_form *form = &co->planner->form;

	co->planner->subject = key;
	console_ask(co,
		(struct ui_question){ "Add to the open plan? (yes or no) ",
			arena_printf(co->key_ar,
				"The plan %s has %s. With no, kafops starts a new plan, and the "
				"open plan stays %s.",
				form->name, str_counted(co->key_ar, form->ed->plan->n, "partition"),
				form->is_saved ? "in its file" : "as a draft"),
			.answer = answer_add },
		plan_edit_source_error(form->ed) ? "no" : "yes");
	co->pr.is_proposed = true;
}

void planner_choose(struct console *co)
{
	const char *key = arena_strdup(co->key_ar, screen_key(screens_top(&co->st)));

	if (str_same(key, PLAN_ROW_CONTINUE))
		console_show(co, &plan_list);
	else if (str_starts(key, PLAN_ROW_RUN))
		runs_open(co, key + strlen(PLAN_ROW_RUN));
	else if (str_same(key, PLAN_ROW_DRAFTS))
		console_show(co, &draft_page);
	else if (str_same(key, PLAN_ROW_RUNS))
		console_show(co, &runs_list);
	else if (str_same(key, PLAN_ROW_LOAD))
		planner_load(co, "");
	else if (str_starts(key, "--"))
		ask_limit(co, key + strlen("--"));
	else if (key[0] == '/')
		planner_open_draft(co, key);
	else if (*key && planner_can_add(co))
		ask_add(co, key);
	else if (*key)
		start_row(co, key, false);
}

void planner_plan_for(struct console *co, enum goal_kind kind, const char *argument,
	const struct replica_name *replicas, size_t n)
{
	struct plan_ui *pl = co->planner;

	if (!planner_may_drop(co))
		return;
	plan_scope_fini(&pl->form.scope);
	planner_scope_replicas(co, replicas, n);
	pl->adds = false;
	pl->caller = screens_top(&co->st)->type;
	planner_start_goal(co, kind, argument);
}

/* ---- from a run ---- */

/* The inverse needs no edits, so it starts at the check. */
void planner_undo_run(struct console *co)
{
	const struct run_entry *entry = runs_entry_here(co);

	if (planner_may_drop(co)) {
		planner_enter(co, false);
		planner_begin(co,
			plan_editor_new(run_inverse(entry->run, session_cluster(co->ss)),
				&co->planner->form.fa),
			arena_printf(co->ar, "undo-%s", run_entry_name(entry, co->ar)), NULL);
		console_show(co, &check_page);
	}
}

void planner_plan_again(struct console *co)
{
	const struct run_entry *entry = runs_entry_here(co);
	struct plan_goal goal = entry && entry->run ? entry->run->goal : (struct plan_goal){ 0 };

	if (!planner_may_drop(co))
		return;
	planner_enter(co, false);
	if (goal.n == 0)
		return;
	if (goal.v->had_selection)
		console_say(co, false,
			"The run was for a selection. Select the rows again, and press R there.");
	else
		planner_propose_goal(co, goal.v->kind, goal_argument(goal.v, co->key_ar));
	if (goal.later && !goal.v->had_selection)
		console_say(co, false, "This is the run's first goal. Then came --%s.", goal.later);
}
