/* SPDX-License-Identifier: Apache-2.0 */
/* The console's plan view: what its keys do. Its last step starts a run. */
#ifndef UI_PLAN_PLANNER_H
#define UI_PLAN_PLANNER_H

#include "core/reassign/plan_goal.h"
#include "ui/console/console.h"
#include "view/plans/plan_form.h"

void planner_init(struct console *co);
void planner_fini(struct console *co);
void planner_update(struct console *co, const struct changes *ch);
/* Call it when the cursor or the rows may have changed. */
void planner_follow_cursor(struct console *co);
/* Call it before each action. A paste counts as ACTION_NONE. */
void planner_note_action(struct console *co, enum action a);
/* Call it before each key. If the key is typed ahead for a plan, this opens that plan, and
 * returns true. */
bool planner_catch_up(struct console *co);
bool planner_is_choosing(const struct console *co); /* a list of choices is open */
/* Sees every key first. Returns true if it took the key: text, or a pasted plan. */
bool planner_key(struct console *co, const struct term_event *ev);
/* Returns false, and warns, if closing the plan would lose it. Repeating the action confirms. */
bool planner_may_drop(struct console *co);
/* Plans a goal for these replicas, and opens its start. The started run returns to this screen. */
void planner_plan_for(struct console *co, enum goal_kind kind, const char *argument,
	const struct replica_name *replicas, size_t n);

/* After the screen has closed: prints what became of an unsaved plan. */
void planner_report_unsaved(struct console *co);

bool planner_row_has_error(const struct console *co); /* the row under the cursor */

/* The candidates for a cell replace the footer. They take no lines while they are closed. */
int planner_choice_lines(const struct console *co, int content_lines);
void planner_choice_paint(const struct console *co, int y, int lines);

/* The lines below the table: a paragraph, and one line of completions or advice. In co->ar. */
struct plan_footer {
	struct cell text, hint;
	int height;
};

struct plan_footer planner_footer(const struct console *co);

/* ---- for the rows of actions.def ---- */

/* The goals. */
void planner_open_view(struct console *co, const char *path);
void planner_enter(struct console *co, bool is_reassign);
void planner_choose(struct console *co);
const char *planner_choose_label(const struct console *co);
void planner_go_to_limits(struct console *co);
form_edit_fn planner_edit_field;
void planner_ask_discard(struct console *co);
void planner_undo_run(struct console *co);
void planner_plan_again(struct console *co);
obstacle_fn planner_reassign_obstacle, planner_choose_obstacle, planner_discard_obstacle;

/* The form. */
void planner_edit_cell(struct console *co, enum plan_input input);
/* Edits the selected rows, else the row under the cursor. `verb` is for the message. */
void planner_apply(struct console *co, void (*edit)(struct plan_editor *ed, struct plan_key key),
	const char *verb);
void planner_ask_replace(struct console *co);
void planner_remove(struct console *co);
void planner_copy_down(struct console *co);
void planner_undo(struct console *co, bool is_redo);
void planner_compare(struct console *co);
void planner_save(struct console *co, const char *path);
void planner_toggle_unchanged(struct console *co);
void planner_toggle_matrix(struct console *co);
void planner_toggle_pin(struct console *co);
/* In the list, these two ask for a text. In the matrix, they act on the cursor's cell. */
void planner_edit_replicas(struct console *co);
void planner_edit_dirs(struct console *co);
/* These act on the cursor's cell. */
void planner_change_cell(struct console *co);
void planner_next_dir(struct console *co);
void planner_make_leader(struct console *co);
void planner_add_replica(struct console *co);
void planner_remove_replica(struct console *co);
bool planner_move_in_row(struct console *co, bool to_right); /* false: not in the plan */
obstacle_fn planner_typing_obstacle, planner_adding_obstacle, planner_removing_obstacle;
obstacle_fn planner_pin_obstacle, planner_leader_obstacle, planner_dirs_obstacle;
obstacle_fn planner_undo_obstacle, planner_redo_obstacle, planner_save_obstacle;

/* The start. */
void planner_open_start(struct console *co);
void planner_enter_at_start(struct console *co);
const char *planner_start_label(const struct console *co);
void planner_go_to_start(struct console *co);
/* Goes to the field. A box also changes. */
void planner_use_field(struct console *co, enum start_field id);
void planner_toggle_command(struct console *co);
/* Leads to the commands for Kafka's tool, or to the run that has the plan. */
void planner_continue(struct console *co);

#endif
