/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of the planner share with each other and with ui/runs. */
#ifndef UI_PLAN_PLANNER_PARTS_H
#define UI_PLAN_PLANNER_PARTS_H

#include "app/draftfile.h"
#include "app/session/session.h"
#include "base/map.h"
#include "ui/console/console_parts.h"
#include "ui/plan/planner.h"
#include "view/plans/plan_form.h"

struct plan_question {
	const char *label, *help;
	enum plan_input input;
	/* On failure the question stays open. On success it may have asked the next question. */
	bool (*answer)(struct console *co, const char *text, struct err *err);
	/* For a cell, which is checked after each key. */
	const char *column;
	bool (*stage)(
		struct plan_editor *ed, struct plan_key key, const char *text, struct err *err);
	bool must_be_typed; /* it confirms a change, so pasted text is no answer */
};

struct plan_ui {
	struct plan_form form;
	struct draftfile *draft;
	struct arena *ar;        /* cleared before each action */
	struct arena *drafts_ar; /* for form.drafts */
	bool has_warned;         /* that the plan has no draft and would be lost */
	enum action last_action; /* only repeating it confirms the warning */
	char *origin_row;        /* the partition where R was pressed, or NULL */

	struct plan_question question; /* while the prompt is PROMPT_PLAN */
	struct err mistake;            /* in the answer */
	struct plan_key row;           /* that the question is about */
	const char *subject;           /* the file or the goal's argument that it is about */
	enum goal_kind goal;
	wall_ms sizes_since; /* the goal waits for reports from this time on */
	struct strbuf text;  /* being loaded */
	bool continues;      /* to step 4 after the answer */
};

/* planner.c */
struct screen *planner_show(struct console *co, const struct view_type *type);
bool planner_move_to(struct console *co, const char *key);
void planner_continue(struct console *co);

/* planner_prompt.c */
void planner_ask(struct console *co, struct plan_question question, const char *text);
bool planner_is_yes(const char *text);

/* planner_goal.c */
void planner_enter(struct console *co, bool has_origin);
void planner_choose(struct console *co);
void planner_ask_goal(struct console *co, enum goal_kind kind);
void planner_goal_update(struct console *co);

/* planner_edit.c */
bool planner_edit(struct console *co, enum action a);
/* Moves the form's cursor to the row, if necessary without the filter. */
void planner_reveal(struct console *co, const char *key);

/* planner_file.c */
/* Takes the editor and opens the form. `path` is the file that has this plan, or NULL. */
void planner_begin(struct console *co, struct plan_editor *ed, const char *name, const char *path);
/* Returns to the menu, and forgets the plan and its draft. */
void planner_close(struct console *co);
void planner_keep_draft(struct console *co);
/* A paste counts as ACTION_NONE. */
void planner_note_action(struct console *co, enum action a);
void planner_list_drafts(struct console *co);
void planner_open_draft(struct console *co, const char *path);
void planner_ask_discard(struct console *co);
void planner_save(struct console *co, const char *path);
void planner_load(struct console *co, const char *path);
void planner_paste(struct console *co, const struct term_event *ev);

#endif
