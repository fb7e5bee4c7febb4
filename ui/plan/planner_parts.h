/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of the planner share. Each calls only the files that are listed before it. */
#ifndef UI_PLAN_PLANNER_PARTS_H
#define UI_PLAN_PLANNER_PARTS_H

#include "app/draftfile.h"
#include "ui/plan/planner.h"
#include "ui/runs/runs.h"
#include "view/plans/goal_menu.h"

struct plan_ui {
	struct plan_form form;
	struct draftfile *draft;
	struct arena *drafts_ar;        /* for form.drafts */
	bool has_warned;                /* that the plan has no draft and would be lost */
	enum action last_action;        /* only repeating it confirms the warning */
	bool is_reassign;               /* R has opened the menu, and no plan was made since */
	bool adds;                      /* the chosen goal adds to the open plan */
	const struct view_type *caller; /* of planner_plan_for; else NULL */

	struct plan_key row; /* that the open question is about */
	const char *subject; /* the file or the goal's argument that it is about */
	enum goal_kind goal;
	enum goal_limit limit;
	wall_ms sizes_since; /* the goal waits for reports from this time on */
	mono_ms measured_since;
	char waiting[128];  /* the question's help while the data is stale, or is measured */
	struct strbuf text; /* being loaded */
	bool continues;     /* to step 4 after the answer */
	size_t n_warnings;  /* when the confirmation of the start was asked */
};

/* planner_draft.c */
/* Takes the editor and opens the form. `path` is the file that has this plan, or NULL. */
void planner_begin(struct console *co, struct plan_editor *ed, const char *name, const char *path);
/* Forgets the plan and its draft. No screen of the plan may be open. */
void planner_close(struct console *co);
void planner_keep_draft(struct console *co);
void planner_list_drafts(struct console *co);
void planner_open_draft(struct console *co, const char *path);
/* A file's name without folder and extensions. */
const char *planner_stem(const char *path, struct arena *ar);

/* planner_edit.c */
/* Replaces the uncommitted edits by the text of the cell that is being typed. */
bool planner_stage_cell(struct console *co, const char *text, struct err *err);
/* Moves the form's cursor to the row, if necessary without the filter. */
void planner_reveal(struct console *co, const char *key);

/* planner_scope.c */
void planner_scope_replicas(struct console *co, const struct replica_name *replicas, size_t n);
bool planner_can_add(const struct console *co);
/* Limits the goals to a topic's name, or to a pattern. */
bool planner_scope_topics(struct console *co, const char *text, struct err *err);

/* planner_prompt.c: for a question whose answer Tab completes from the cluster. */
void planner_answer_key(struct console *co, const struct term_event *ev);

/* planner_goal.c */
/* Asks all that the goal needs. */
void planner_ask_goal(struct console *co, enum goal_kind kind);
/* Lets the operator correct the argument, if the goal has one. */
void planner_propose_goal(struct console *co, enum goal_kind kind, const char *argument);
/* Asks nothing. `argument` must last until the next action. */
void planner_start_goal(struct console *co, enum goal_kind kind, const char *argument);
void planner_goal_update(struct console *co);

/* planner_load.c */
void planner_load(struct console *co, const char *path);
void planner_paste(struct console *co, const struct term_event *ev);

/* planner_menu.c has only actions, which are in planner.h. */

/* planner_start.c */
void planner_start_update(struct console *co);
void planner_offer_start(struct console *co);

#endif
