/* SPDX-License-Identifier: Apache-2.0 */
/* The rows of the menu of goals, and of its pages for limits and for drafts. Pure. */
#ifndef VIEW_PLANS_GOAL_MENU_H
#define VIEW_PLANS_GOAL_MENU_H

#include "view/plans/plan_form.h"

/* A goal or a limit. Its row's key is goal_name(), or "--" and goal_limit_name(). */
struct goal_row {
	const char *title, *summary;
	const char *question; /* NULL: the goal has no argument */
	enum plan_input input;
	const char *help;
};

/* LIMIT_BY has a row among the goals instead. */
extern const struct goal_row goal_rows[GOAL_KINDS], limit_rows[LIMIT_BY];

/* The keys of other rows. A draft's key is its path. */
#define PLAN_ROW_RUN "run:" /* and its id */
#define PLAN_ROW_REPLICAS "replicas"
#define PLAN_ROW_TRAFFIC "by-traffic"
#define PLAN_ROW_LOAD "load"
#define PLAN_ROW_BY_HAND "by-hand"
#define PLAN_ROW_DRAFTS "drafts"
#define PLAN_ROW_RUNS "runs"

/* "--to 11,12 --max-bytes 1TB", or "". Only those that the goal takes; GOAL_KINDS: all. */
const char *goal_limits_text(const struct plan_form *form, enum goal_kind kind, struct arena *ar);
/* The goal of a row's key, or GOAL_KINDS. */
enum goal_kind goal_of_row(const char *key);

#define MENU_PAGE \
	.tab = "plan", .where = IN_GOALS, .asks = ASK_DISKS, .describe_on = VIEW_ALWAYS, \
	.label_columns = 23

extern const struct view_type limit_page, draft_page;

#endif
