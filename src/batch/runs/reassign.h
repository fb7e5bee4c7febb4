/* SPDX-License-Identifier: Apache-2.0 */
/* What the modes of `kafops reassign` share. Each mode returns the exit status. */
#ifndef BATCH_RUNS_REASSIGN_H
#define BATCH_RUNS_REASSIGN_H

#include "app/exit.h"
#include "batch/plan_request.h"
#include "core/moves/moves.h"
#include "core/run/run_check.h"
#include "view/moves/run_text.h"

/* An item of the answer. What it borrows from a run is valid until the next turn. */
struct reassign_row {
	struct plan_entry target;
	enum part_state state;
	const char *error, *run;
	const struct run_part *part; /* NULL: none */
	const char **left_dirs; /* of a cancel: the log dir that each replica is leaving, or NULL */
};

struct reassign {
	struct batch_job *job;
	const struct options *opt;
	const struct reassign_mode *mode;
	struct plan *plan; /* job->plan's: the file's entries, and all findings */
	struct arena *ar;
	bool is_nohup;

	mono_ms begun;
	struct runner *runner; /* the world's */

	struct reassign_row *rows;
	size_t n_rows, cap_rows;
	bool shows_plan;      /* the rows are the entries of the checked plan */
	bool names_open_runs; /* that no process drives, also without an item */
	bool has_started;     /* `rest` has the findings and the forecast from before the start */
	struct command *throttles; /* until its change begins */
	struct printer rest;       /* follows the items */
};

/* cmd_reassign.c */
/* Says why nothing was sent. Returns EXIT_REFUSED. */
int reassign_refuse(struct reassign *re, const char *fmt, ...)
	__attribute__((format(printf, 2, 3)));
int reassign_fail(struct reassign *re, const struct err *err);
/* As runner_find, but the run is readable. NULL: the job has failed. */
const struct run_entry *reassign_find(struct reassign *re, const char *name);
/* A complete command line for this cluster, such as "kafops reassign ... --resume ID". */
const char *reassign_command(
	struct reassign *re, const char *option, const struct run_entry *entry);
/* The same for a command that needs no run, such as "moves". */
const char *reassign_other_command(struct reassign *re, const char *words);
/* " add: --operate --execute". `count` is for --expect-partitions; -1: not needed. */
const char *reassign_missing_options(struct reassign *re, int64_t count);
/* Ends a dry run with these options. */
void reassign_note_dry_run(struct reassign *re, const char *deed, int64_t count, const char *more);

/* reassign_items.c */
extern const char *const reassign_fields[];
void reassign_stream_init(struct reassign *re);
struct reassign_row *reassign_add(
	struct reassign *re, const struct plan_entry *target, enum part_state state);
void reassign_add_run(struct reassign *re, const struct run *run);
/* The answer is also about this run, which is readable. */
bool reassign_names_run(const struct reassign *re, const struct run_entry *entry);
/* Before a change: keeps findings and forecast for the answer, and shows them to a person. */
void reassign_keep_check(struct reassign *re);
/* Warns about what a run leaves, for an answer without the report. */
void reassign_warn_unmet(struct reassign *re, const struct run *run);

/* reassign_follow.c */
/* Drives the runs and prints their progress. Returns EXIT_DONE, or why it has ended early. */
int reassign_wait(struct reassign *re, bool (*is_done)(const struct reassign *re));
/* Stores and prints the report of a run that this process drove, and says what remains. */
void reassign_leave(struct reassign *re, const struct run_entry *entry);
/* Says what is left of each run that no process drives, and how to finish it. */
void reassign_note_open_runs(struct reassign *re);
int reassign_status(const struct run *run, enum driver_phase phase);
/* Names the process that drives the run from now on. */
void reassign_note_process(struct reassign *re, const struct run_entry *entry);
/* Drives a run to its end, or with --detach hands it over, and makes the answer. */
int reassign_follow(struct reassign *re, const char *id);

/* reassign_line.c: the progress line on standard error. */
/* A person watches a terminal that can redraw a line, and kafops is in its foreground. */
bool reassign_line_works(void);
void reassign_line_draw(struct reassign *re, const struct run_entry *entry, struct arena *ar);
bool reassign_line_is_drawn(void);
/* Call it before any other output. Async-signal-safe. */
void reassign_line_erase(void);

/* reassign_start.c */
#define TEXT_NEEDS_COUNT \
	"--execute needs --expect-partitions N, the number of partitions that change. To see " \
	"the number, run the command without --execute"
/* Checks re->plan, and with --execute runs it. */
int reassign_start(struct reassign *re);
int reassign_use_file(struct reassign *re);
int reassign_undo(struct reassign *re);

/* reassign_steer.c */
int reassign_resume(struct reassign *re);
int reassign_control(struct reassign *re);
/* --timeout has passed. */
bool reassign_is_late(const struct reassign *re);
bool reassign_is_carried_out(const struct reassign *re);
/* This process drives a run, and no other process will after its exit. */
bool reassign_is_last_driver(const struct reassign *re);
/* Reports on each run that got an order. `status` is that of the wait. */
int reassign_end_orders(struct reassign *re, int status);

/* reassign_cancel.c */
int reassign_cancel(struct reassign *re);

/* reassign_throttle.c */
bool reassign_may_only_throttle(const struct options *opt);
/* Another tool already makes all changes of the plan. */
bool reassign_repeats_others(const struct reassign *re);
int reassign_throttle(struct reassign *re);
extern const struct batch_change_form reassign_throttle_form;

/* reassign_show.c */
const char *reassign_run_state(const struct run_entry *entry);
int reassign_verify(struct reassign *re);
int reassign_list(struct reassign *re);
int reassign_list_runs(struct reassign *re);
int reassign_report(struct reassign *re);

#endif
