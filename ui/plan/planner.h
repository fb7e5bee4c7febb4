/* SPDX-License-Identifier: Apache-2.0 */
/* The console's plan view: what its keys do. Its last step starts a run. */
#ifndef UI_PLAN_PLANNER_H
#define UI_PLAN_PLANNER_H

#include "core/reassign/plan_goal.h"
#include "ui/console/console.h"

void planner_init(struct console *co);
void planner_fini(struct console *co);
void planner_update(struct console *co, const struct changes *ch);
/* Returns false if the action is not the planner's. */
bool planner_act(struct console *co, enum action a, const char *arg);
/* Sees every key first. Returns true if it took the key: a list, or a pasted plan. */
bool planner_key(struct console *co, const struct term_event *ev);
/* For ui/obstacle.h. */
const char *planner_obstacle(const struct console *co, enum action a);
/* Returns false, and warns, if closing the plan would lose it. Repeating the action confirms. */
bool planner_may_drop(struct console *co);
/* Plans a goal for these replicas, and opens its check. The started run returns to this screen. */
void planner_plan_for(struct console *co, enum goal_kind kind, const char *argument,
	const struct replica_name *replicas, size_t n);

/* After the screen has closed: prints what became of an unsaved plan. */
void planner_report_unsaved(struct console *co);

/* The column that the operator is typing into, or -1. */
int planner_edited_column(const struct console *co);

/* The lines below the table: a paragraph, and one line of completions or advice. In co->ar. */
struct plan_footer {
	struct cell text, hint;
	int height;
};

struct plan_footer planner_footer(const struct console *co);

#endif
