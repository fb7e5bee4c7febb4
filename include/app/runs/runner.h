/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The runs of a cluster, for console and batch. Reads the runs folder, and drives runs: holds their
 * locks, saves their files before each request, and sends through a gate.
 * A console or --detach drives no run. It holds one only until runner_hand_over.
 */
#ifndef APP_RUNS_RUNNER_H
#define APP_RUNS_RUNNER_H

#include "app/runs/launcher.h"
#include "app/session/operate.h"
#include "core/run/run_list.h"

/* Borrows all arguments. Writes nothing until a run starts. */
struct runner *runner_new(const struct options *opt, struct operate *op);
/* Releases the locks. Open runs can be resumed. */
void runner_free(struct runner **pp);
/* Call with each turn, and when runner_wait is over. True: the list may differ. */
bool runner_update(struct runner *rn, const struct changes *ch);
/* The time until an update is due without a change; -1: never. */
dur_ms runner_wait(const struct runner *rn);
/* The list stays in place. Its entries are valid until the next call that changes the runner. */
const struct run_list *runner_list(const struct runner *rn);
/* For the checks before a start or a cancel. Valid until the next call of the runner. */
struct run_facts runner_facts(struct runner *rn);
/* True while this process holds a run that needs more steps. */
bool runner_is_busy(const struct runner *rn);
/* True while a request is unanswered, or an order still needs requests. */
bool runner_is_sending(const struct runner *rn);
/*
 * Before an exit: still takes the answer to the last request. Sends nothing more, except the
 * throttles that must hold without kafops (driver_leave).
 */
void runner_stop(struct runner *rn);
/* Before an exit that no person has ordered: the open runs of this process then need a person. */
void runner_give_up(struct runner *rn, const char *why);
/* Why new connections fail, although open ones may still answer. NULL: none has failed. */
const char *runner_connection_error(const struct runner *rn);
/* True while those throttles aren't in force. */
bool runner_is_leaving(const struct runner *rn);

/* `name` is an id, the path of a run file, or the name of one run. NULL: the only open run. */
const struct run_entry *runner_find(struct runner *rn, const char *name, struct err *err);
/* Takes a run that the operator has confirmed. NULL: nothing was sent. */
const struct run_entry *runner_start(struct runner *rn, struct run *run, struct err *err);
/*
 * Fails, and names the holder, if another process drives the run. If that process can't act, the
 * entry has `awaits_effect` until this process has taken over, or has a `refusal`.
 */
bool runner_resume(struct runner *rn, const char *id, struct err *err);
/*
 * Passes the order to the process that drives the run, and takes over if that process can't act.
 * If none drives the run, this process does, but only ORDER_CONTINUE lets it start more partitions.
 */
bool runner_order(
	struct runner *rn, const char *id, const struct run_order *order, struct err *err);
/* Cancels the moves of these partitions (NULL: all): through their runs, or else by a new run. */
bool runner_cancel(struct runner *rn, const struct plan *partitions, struct err *err);
/*
 * The operator's two steps before a cancel, as in app/gate.h. `*shown` is from run_check_cancel.
 * GATE_CHANGED: a new check has another kind of finding, and replaces `*shown`.
 * `id` is the run to cancel as a whole, or "".
 */
enum gate_verdict runner_accept_cancel(struct runner *rn, struct plan **shown);
enum gate_verdict runner_confirm_cancel(
	struct runner *rn, struct plan **shown, const char *id, struct err *err);
/* Stops waiting for other processes. True: it has withdrawn an order that they hadn't taken. */
bool runner_withdraw(struct runner *rn);
/* Stores the text next to the run file. Returns the path, which is valid as long as the entry. */
const char *runner_save_report(
	struct runner *rn, const char *id, const struct strbuf *text, struct err *err);

/*
 * Starts a process for each run that this process holds, or, if it drives runs itself, that it has
 * taken over. After a failure, the run can be resumed.
 */
bool runner_hand_over(struct runner *rn, struct err *err);
/*
 * Before an exit: waits briefly until the processes of runner_hand_over have taken our orders. With
 * `interrupts`, it ends them as Ctrl-C ends kafops reassign, and waits for that.
 */
void runner_leave_processes(struct runner *rn, bool interrupts);
/* The user has seen how the run's process has ended. The entries stay valid. */
void runner_mark_seen(struct runner *rn, const char *id);
/*
 * For a process of the launcher. Takes the run at once, and drives it when the cluster is read.
 * The lock stays until runner_free, so that the report is saved before a console looks for it.
 */
const struct run_entry *runner_adopt(
	struct runner *rn, const struct launch *launch, struct err *err);
/* Adds a line to the transcript of the adopted run. */
void runner_note(struct runner *rn, enum severity severity, const char *text);

/* The options in use, also those from variables, with absolute paths. The texts are in `ar`. */
struct run_options runner_options(const struct options *opt, struct arena *ar);

#endif
