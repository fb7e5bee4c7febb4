/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of the planner share. */
#ifndef UI_PLAN_PLANNER_PARTS_H
#define UI_PLAN_PLANNER_PARTS_H

#include "app/background.h"
#include "app/draftfile.h"
#include "ui/plan/planner.h"
#include "ui/runs/runs.h"

/* How the page Goal gets its result. */
struct planning {
	struct background *job; /* NULL: none is running */
	mono_ms next_refresh;   /* on the real clock */
	mono_ms sizes_since;    /* the goal waits for reports from this time on */
	mono_ms measured_since;
	bool is_awaited;    /* the plan opens as soon as it is made */
	bool holds_keys;    /* keys that are typed until then are for the plan */
	bool skips_waiting; /* for facts */
};

struct plan_ui {
	struct plan_form form;
	struct planning planning;
	struct draftfile *draft;
	struct shelved_plan *earlier, *later; /* for undo and redo; the nearest comes first */
	struct arena *drafts_ar;              /* for form.drafts */
	bool has_warned;                      /* that the plan has no draft and would be lost */
	uint64_t run_version;                 /* the check_version that Start made its run from */
	enum action last_action;              /* only repeating it confirms the warning */
	const struct view_type *caller;       /* of planner_plan_for; else NULL */

	struct plan_key row; /* that the open question is about */
	const char *subject; /* the file that it is about */
	struct strbuf text;  /* being loaded */
	bool continues;      /* to Kafka's tool after the answer */
	size_t n_warnings;   /* when the operator began to type the confirmation */
};

/* planner_draft.c */
/* Gives the page Goal its first values. */
void planner_reset_goal(struct console *co);
/* Gives the page Goal the values that made this plan, if the plan has them. */
void planner_restore_goal(struct console *co, const struct plan_editor *ed);
/* Takes the editor and opens the form. `path` is the file that has this plan, or NULL. */
void planner_begin(struct console *co, struct plan_editor *ed, const char *name, const char *path);
/* Like planner_begin, but keeps the shelved plans and the file of the draft. */
void planner_take(struct console *co, struct plan_editor *ed, const char *name, const char *path);
/* Forgets the plan and its draft. No screen of the plan may be open. */
void planner_close(struct console *co);
/* Shows the matrix or the list, whichever the operator has chosen, or else the matrix if it fits.
 */
void planner_show_rows(struct console *co);
void planner_keep_draft(struct console *co);
void planner_list_drafts(struct console *co);
void planner_open_draft(struct console *co, const char *path);
/* A file's name without folder and extensions. */
const char *planner_stem(const char *path, struct arena *ar);

/* planner_history.c */
/* Takes the plan of a changed goal, and shelves the open plan. */
void planner_begin_again(struct console *co, struct plan_editor *ed);
void planner_hand_on_choices(const struct plan_editor *from, struct plan_editor *to);
/* The next step to undo or to redo is a change of the goal. */
bool planner_goal_is_next(const struct console *co, bool is_redo);
void planner_undo_goal(struct console *co, bool is_redo);
void planner_forget(struct shelved_plan **shelf);

/* planner_edit.c */
/* The selected partitions, else the one under the cursor. */
struct plan_keys planner_targets(struct console *co);
/* Commits the staged edits, and returns the number of their rows. */
size_t planner_commit(struct console *co);
/* Replaces the uncommitted edits by the text of the cell that is being typed. */
bool planner_stage_cell(struct console *co, const char *text, struct err *err);
/* Moves the form's cursor to the row, if necessary without the filter. */
void planner_reveal(struct console *co, const char *key);

/* planner_matrix.c */
/* Commits the staged edits of cells, and moves the cursor to the broker's cell. */
void planner_commit_cells(struct console *co, int32_t broker);
/* Both panes depend on the cursor. */
void planner_describe_again(const struct console *co);

/* planner_choice.c */
void planner_open_choice(struct console *co, enum choice_kind kind, int32_t subject);
void planner_choice_key(struct console *co, const struct term_event *ev);

/* planner_prompt.c: for a question whose answer Tab completes from the cluster. */
void planner_answer_key(struct console *co, const struct term_event *ev);
/* Opens the cell of the list again, with its text. */
void planner_resume_typing(struct console *co, struct typed_cell cell);

/* planner_goal.c */
/* Call it after each change of a value on the page Goal. */
void planner_goal_changed(struct console *co);
/* Stops the planner and drops its result, because the open plan and the facts may change before
 * the page Goal is shown again. */
void planner_goal_suspend(struct console *co);
/* Returns true while the planner is working. */
bool planner_goal_update(struct console *co);
/* Opens the goal's plan, now or as soon as it is made. */
void planner_review(struct console *co);
/* Moves the cursor to the first field with this id. False: the page has none. */
bool planner_go_to_field(struct console *co, int id);

/* planner_scope.c */
void planner_show_goal(struct console *co);

/* planner_load.c */
void planner_load(struct console *co, const char *path);
void planner_paste(struct console *co, const struct term_event *ev);

/* planner_menu.c */
form_edit_fn planner_edit_goal;

/* planner_start.c */
void planner_start_update(struct console *co);
form_edit_fn planner_edit_start;
/* Returns true, and leads there, if a field or an error of the plan needs the operator first. */
bool planner_show_lack(struct console *co);

#endif
