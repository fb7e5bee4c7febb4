/* SPDX-License-Identifier: Apache-2.0 */
/* Binds each row of the key table to its functions, and checks the obstacles of its flags. */
#include "ui/action.h"

#include "ui/clusters/cluster_keys.h"
#include "ui/duties/duty_keys.h"
#include "ui/menu.h"
#include "ui/plan/planner.h"
#include "ui/runs/runs.h"
#include "ui/shared_keys.h"
#include "ui/terminal/canvas.h"
#include "ui/terminal/term.h"
#include "view/clusters/cluster_views.h"
#include "view/duties/duty_views.h"
#include "view/events/event_views.h"
#include "view/overview/overview_views.h"
#include "view/plans/goal_form.h"

/* ---- for the hints of the last line ---- */

static bool has_selection(const struct console *co)
{
	return console_count_selected(co) > 0;
}

static bool may_change(const struct console *co)
{
	return co->opt->policy.operate || (co->opt->operate && session_replay(co->ss).is_replay);
}

/* A read-only console still shows the check for a selection. */
static bool may_delete(const struct console *co)
{
	return may_change(co) || has_selection(co);
}

static bool has_chosen_moves(const struct console *co)
{
	return (console_where(co) & (IN_PROGRESS | IN_FOLLOWING)) || has_selection(co);
}

static bool is_unfiltered(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);

	return !sc->qu.text[0] || sc->is_filtered_by_row;
}

static bool has_halted_run(const struct console *co)
{
	const struct run_entry *entry = runs_entry_here(co);

	return run_entry_is_open(entry) &&
		(entry->held == HELD_BY_NONE || entry->run->mode == RUN_PAUSED);
}

static bool has_resumable_run(const struct console *co)
{
	const struct run_entry *entry = runs_entry_here(co);

	return has_halted_run(co) || (run_entry_is_open(entry) && run_entry_allows_takeover(entry));
}

static bool has_active_run(const struct console *co)
{
	return !has_halted_run(co);
}

static bool has_history(const struct console *co)
{
	return co->pr.history[co->pr.kind].n > 0;
}

static bool is_in_menu(const struct console *co)
{
	return co->pr.kind == PROMPT_MENU || co->world.facts.form->choice.kind != CHOICE_CLOSED;
}

static bool has_unknown_cluster(const struct console *co)
{
	const struct screen *sc = screens_top(&co->st);
	struct item it;

	return view_item(sc->view, screen_key(sc), &it) &&
		cluster_row_rank(it.of) == CLUSTER_UNKNOWN && !co->opt->is_demo;
}

static bool has_unseen_demo_list(const struct console *co)
{
	return co->opt->is_demo && !switching_returns_to_list();
}

static const char *matrix_label(const struct console *co)
{
	return screens_top(&co->st)->type == &plan_matrix ? "list" : "matrix";
}

static const char *escape_label(const struct console *co)
{
	if (!is_unfiltered(co))
		return "show all";
	if (console_field_takes(co, 'q'))
		return "back";
	if (!console_is_confirming(co))
		return NULL;
	return change_is_open(co->world.op.change) ? "cancel" : "back";
}

static const char *back_label(const struct console *co)
{
	if (!screens_can_pop(&co->st))
		return switching_returns_to_list() ? "clusters" : "quit";
	return console_is_confirming(co) ? NULL : "back";
}

static const char *completion_label(const struct console *co)
{
	bool is_plain_question = co->pr.kind == PROMPT_QUESTION &&
		co->question.input == INPUT_OTHER && !co->question.is_file;

	if (is_plain_question || co->pr.kind == PROMPT_MENU || co->pr.kind == PROMPT_OVERWRITE)
		return NULL;
	return co->pr.kind == PROMPT_CONFIRM ? "batch command" : "complete";
}

/* ---- the rows ---- */

#define CHANGE(id, name, keys, label, where, help, command, subjects, ...) \
	static const struct command_key change_##id = { ACTION_##id, &command_##command, \
		&(subjects) };
#include "ui/terminal/actions.def"

#define ACTION(id, name, keys, label, where, help, call, ...) \
	static void run_##id(struct console *co, const char *typed) \
	{ \
		call; \
	}
#include "ui/terminal/actions.def"

static const struct action_ops rows[ACTION_COUNT] = {
#define ACTION(id, name, keys, label, where, help, call, flags, ...) \
	[ACTION_##id] = { .run = run_##id, __VA_ARGS__ },
#include "ui/terminal/actions.def"
};

const struct action_ops *action_ops(enum action a)
{
	return &rows[a];
}

/* ---- from a row to its effect ---- */

static unsigned flags_here(const struct console *co, enum action a)
{
	const struct action_row *row = keymap_row(a);
	bool is_general = row->where == IN_ALL || row->where == IN_REPLAY || !*row->label;
	bool begins_duty = a == ACTION_OPEN && (console_where(co) & IN_DUTIES);

	if (is_general)
		return row->flags | WHILE_PAUSED | IGNORES_ROW;
	if (begins_duty)
		return row->flags & ~(unsigned)WHILE_PAUSED;
	return row->flags;
}

static bool lacks_row(const struct console *co, unsigned flags)
{
	bool is_opened = console_where(co) & (IN_TOPIC | IN_CONFIGS | IN_GROUP | IN_PEEK);
	bool needs_rows = (flags & NEEDS_ROWS) || ((flags & NEEDS_SUBJECT) && !is_opened);

	if (*screen_key(screens_top(&co->st)))
		return false;
	return (flags & NEEDS_ROW) || (needs_rows && !has_selection(co));
}

static const char *flag_obstacle(const struct console *co, unsigned flags)
{
	if (!(flags & WHILE_PAUSED) && screens_top(&co->st)->frozen)
		return "The screen is paused. {Pause} to resume.";
	if ((flags & NEEDS_SELECTION) && !has_selection(co) && !co->range_from)
		return "Nothing is selected.";
	if (lacks_row(co, flags))
		return "No row is under the cursor.";
	if ((flags & (NEEDS_RUNNER | STEERS_RUN)) && runs_refusal(co))
		return runs_refusal(co);
	if (flags & STEERS_RUN)
		return runs_steering_obstacle(co);
	return NULL;
}

const char *action_obstacle(const struct console *co, enum action a)
{
	const char *obstacle = flag_obstacle(co, flags_here(co, a));

	if (console_lacks_cluster_for(co, a))
		obstacle = "Open a cluster first.";
	if (!obstacle && rows[a].change)
		obstacle = console_command_obstacle(co, rows[a].change);
	if (!obstacle && rows[a].obstacle)
		obstacle = rows[a].obstacle(co);
	return obstacle ? console_advice(co, obstacle) : NULL;
}

void action_run(struct console *co, enum action a, const char *typed)
{
	unsigned flags = flags_here(co, a);

	if ((flags & TAKES_BROKERS) && typed && *typed)
		flags |= IGNORES_ROW;
	if (!(flags & IGNORES_ROW) && !console_return_to_row(co)) {
		console_say(co, true, "The row is no longer listed. Nothing was done.");
		return;
	}
	const char *obstacle = action_obstacle(co, a);

	if (obstacle) {
		console_say(co, false, "%s", obstacle);
		return;
	}
	arena_clear(co->key_ar);
	if (!(flags & CHOOSES_ACTION))
		planner_note_action(co, a);
	rows[a].run(co, typed);
	if (flags & REFRESHES)
		screen_requery(screens_top(&co->st), session_now(co->ss));
}
