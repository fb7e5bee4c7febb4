/* SPDX-License-Identifier: Apache-2.0 */
/* The console's runs: reports on them, and takes the keys that steer them. */
#ifndef UI_RUNS_RUNS_H
#define UI_RUNS_RUNS_H

#include "app/runs/runner.h"
#include "base/map.h"
#include "core/run/run_check.h"
#include "ui/console/console.h"
#include "view/runs/run_views.h"

struct run_ui {
	wall_ms opened_at;  /* the console's start */
	wall_ms last_end;   /* of a run, or else the console's start */
	mono_ms sizes_from; /* earlier log dirs may lack the result of that run */
	const struct run_list *list;
	struct run_form form;
	uint64_t plan_version; /* that form.run was made from */
	struct map *offered;   /* the ids of the runs that need no more offer to resume */
	bool may_open;         /* a detached run replaces the first view */
	bool interrupts;       /* the console quits, and ends the processes that it has started */

	/* For line 1. It costs a pass over the run, so a large run keeps it for a while. */
	struct {
		char id[VIEW_ARG_MAX];
		int value;
		wall_ms at;
	} percent;

	/* The last message about a run. It ends when the run changes. */
	struct {
		char text[CONSOLE_MESSAGE_MAX], id[VIEW_ARG_MAX];
		uint64_t fact; /* 0: our request is pending */
		bool is_offer;
		bool awaits_order; /* the message is about `order` */
		struct run_order order;
		bool is_end; /* of a process; it is said only once, so it stays until a key */
	} said;

	/* The page before a cancel. form.cancel follows the moves. */
	struct {
		/* It limits the partitions, and has the kinds of findings to accept. */
		struct plan *offer;
		size_t n_at_first; /* partitions */
		struct ids counts; /* that the title has had */
		mono_ms next_check;
	} cancel;

	/* What the open question is about. */
	char subject[VIEW_ARG_MAX]; /* a run's id or a move's key */
	enum run_verb verb;
};

void runs_init(struct console *co);
void runs_fini(struct console *co);
/* Call with each turn, also without a frame. */
void runs_follow(struct console *co);
/* "42%" while the open run is running, else its state. */
struct cell runs_state_or_percent(struct console *co, const struct run_entry *entry);
/* Call before each update of the screens. */
void runs_follow_cancel(struct console *co);

/* Shows or hides the batch command on the page before a cancel. */
void runs_toggle_command(struct console *co);
/* Opens the page of a run. */
void runs_open(struct console *co, const char *id);
/* Opens the offered run, else `id` (may be NULL), else ours, else any open one. False: none. */
bool runs_open_unfinished(struct console *co, const char *id);
/* Why kafops can't run a plan itself, or NULL. */
const char *runs_refusal(const struct console *co);
/* Call it after each change of the runner. It starts the process that a run needs. */
void runs_changed(struct console *co);
/* Ties the present message to the state of a run, or to the outcome of our request for it. */
void runs_tie_message(struct console *co, const char *id);
/* The last line of the transcript if it is a warning, or NULL. */
const char *runs_last_warning(const struct run *run);
/* Returns false, and says why, if nothing can be sent. */
bool runs_may_write(struct console *co);
/* The move under the cursor or on the page, or NULL. */
const struct move *runs_move_here(const struct console *co);
/* The run that the keys apply to, or NULL. */
const struct run_entry *runs_entry_here(const struct console *co);

/* runs_quit.c */
/* Says whether a run continues after this console. */
const char *runs_lifetime_text(const struct console *co);
/* Quits, after a question if this console has started the process of a run. */
void runs_quit(struct console *co);
/* Before the screen closes, which a frozen terminal delays. */
void runs_leave(struct console *co);
/* After the screen has closed: prints what continues, or how to resume. */
void runs_report_unfinished(const struct console *co);

/* ---- for the rows of actions.def ---- */

/* runs_cancel.c */
void runs_offer_cancel(struct console *co, bool wants_all);
void runs_ask_cancel(struct console *co);
obstacle_fn runs_cancel_obstacle, runs_cancel_all_obstacle, runs_confirm_obstacle;

/* runs_steer.c */
void runs_steer(struct console *co, enum run_verb verb);
/* Proposes the present rate plus so many quarters of it. 0: proposes nothing. */
void runs_ask_throttle(struct console *co, int quarters);
void runs_steer_pacing(struct console *co, enum run_verb verb);

/* runs_keys.c */
void runs_open_here(struct console *co);
void runs_open_report(struct console *co);
void runs_open_leftovers(struct console *co);
obstacle_fn runs_leftovers_obstacle, runs_entry_obstacle, runs_undo_obstacle,
	runs_steering_obstacle, runs_throttle_obstacle, runs_resume_obstacle, runs_pause_obstacle,
	runs_cancel_full_obstacle, runs_pacing_obstacle, runs_close_obstacle;

#endif
