/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of ui/runs share. */
#ifndef UI_RUNS_RUNS_PARTS_H
#define UI_RUNS_RUNS_PARTS_H

#include "app/runs/runner.h"
#include "core/run/run_check.h"
#include "ui/plan/planner_parts.h"
#include "ui/runs/runs.h"
#include "view/runs/run_views.h"

struct run_ui {
	struct runner *runner; /* the world's */
	const struct run_list *list;
	struct run_form form;
	uint64_t plan_version; /* that form.run was made from */
	size_t n_warnings;     /* of the plan, when the confirmation was asked */
	struct map *driven;    /* the ids of the runs whose end is still to be announced */
	struct map *offered;   /* the ids of the runs that need no more offer to resume */
	mono_ms quit_at;       /* at the latest, if a request stays unanswered; {0}: not quitting */

	/* The last message about a run. It ends when the run changes. */
	struct {
		char text[CONSOLE_MESSAGE_MAX], id[VIEW_ARG_MAX];
		uint64_t fact; /* 0: our request is pending */
		bool is_offer;
	} said;

	/* What the open question is about. */
	char subject[VIEW_ARG_MAX]; /* a run's id or a move's key */
	enum run_verb verb;
};

/* runs.c */
/* Call it after each change of the runner. */
void runs_changed(struct console *co);
/* Ties the present message to the state of a run, or to the outcome of our request for it. */
void runs_tie_message(struct console *co, const char *id);
/* Returns false, and says why, if nothing can be sent. */
bool runs_may_write(struct console *co);
/* The move under the cursor or on the page, or NULL. */
const struct move *runs_move_here(const struct console *co);
/* The run that the keys apply to, or NULL. */
const struct run_entry *runs_entry_here(const struct console *co);
/* Checks a typed confirmation. */
bool runs_is_count(const char *text, size_t n, struct err *err);

/* runs_start.c */
void runs_ask_start(struct console *co);
void runs_toggle_additional(struct console *co);

/* runs_cancel.c */
void runs_offer_cancel(struct console *co, bool wants_all);
void runs_ask_cancel(struct console *co);

/* runs_steer.c */
void runs_steer(struct console *co, enum run_verb verb);
void runs_ask_throttle(struct console *co);

#endif
