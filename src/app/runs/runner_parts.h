/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of the runner share. kafops-run(5) describes the runs folder. */
#ifndef APP_RUNS_RUNNER_PARTS_H
#define APP_RUNS_RUNNER_PARTS_H

#include <limits.h>

#include "app/runs/runner.h"
#include "app/session/session.h"
#include "base/array.h"
#include "base/json.h"
#include "core/run/run_saver.h"
#include "io/files/lease.h"
#include "io/files/teamfile.h"
#include "runner_states.h"

/* We allow ZooKeeper this time to report the changes of another run. */
enum { RUNNER_SETTLE_MS = 100 };

#define REPORT_SUFFIX ".report.txt"

/* What keeps this process from acting. */
struct process_fault {
	struct err why; /* a predicate: "can't reach any broker: ..." */
	mono_ms since;  /* {0}: it has ended */
	mono_ms seen;
};

/* This process waits until the run's holder has carried out its orders, or until it takes over. */
struct holder_wait {
	enum wait_state state;
	bool is_halting;      /* an order pauses, stops or cancels the run */
	bool needs_throttles; /* a takeover would have to change some */
	mono_ms until, rights_asked;
	struct err obstacle; /* why this process can't take over */
};

/* A run file, and what this process does with it. */
struct run_slot {
	char *id, *path, *report_path;
	struct file_stamp stamp; /* of the version that was read last */
	struct run *run;         /* NULL: unreadable, or ended and not listed */
	struct run_io *io;       /* reads or saves the file; NULL: nothing is in progress */
	bool has_ended;
	bool is_pinned; /* this process has used the run, so it stays listed */
	struct err error;
	char holder[LEASE_HOLDER_MAX];                                    /* "": none */
	bool is_stalled;                                                  /* the holder */
	enum { INTENTS_UNREAD, INTENTS_LOADING, INTENTS_CLOSED } intents; /* in our journal */

	enum hold_state hold;
	enum hold_reason reason;
	struct lease *lease;   /* NULL: this process doesn't hold the run */
	struct driver *driver; /* stays after the lease, until the file changes */
	struct strbuf text;    /* of the last save; new memory would double the time of the next */
	struct run_saver saver;
	uint64_t saved_gen;
	mono_ms renewed, next_step, not_before;

	char **sent; /* paths of our orders that the holder hasn't taken */
	size_t n_sent, cap_sent;
	struct run_process earlier_process; /* of the run, when this process took it */
	struct holder_wait wait;
	struct process_fault fault; /* of its requests and saves */
	bool is_forbidden;          /* its last request that reached a broker */
	bool is_obeying; /* our own driver has taken an order, and still has requests to send */
	struct err refusal;
	bool is_only_saved; /* with a refusal of ERR_TIMEOUT: the order isn't withdrawn */

	char *notice; /* of the lease, as last posted or read; may be NULL */
	struct driver_status posted;
	json_t *posted_texts; /* NULL: the holder has posted no status */

	long launched_pid; /* of the last process that we have started for the run; 0: none */
	bool is_unseen, is_interrupted; /* as in struct run_entry */
};

/* The one run of a process that the launcher has started. */
struct adoption {
	struct run_slot *slot; /* NULL: this isn't such a process */
	mono_ms late_at;       /* for the first reading of the cluster */
};

/* One step of one run. The runs of a cluster take turns, also between processes. */
struct run_turn {
	enum { TURN_READING, TURN_SAVING, TURN_SENDING } stage;
	struct run_slot *slot; /* NULL: no turn is in progress */
	struct lease *lease;
	struct command *cm;    /* until the gate takes it */
	bool is_leaving;       /* the slot was so when its driver made `cm` */
	mono_ms waiting_since; /* for the lease */
	mono_ms sent_at;
	mono_ms renew_at; /* `lease`, during a long request */
	mono_ms next;     /* no turn begins before */
	mono_ms settled;  /* by then our facts show what other runs did, as far as we can tell */
};

struct runner {
	const struct options *opt;
	struct operate *op;
	char *cluster_id;
	char *folder;         /* of this cluster. NULL: `error` says why */
	bool has_left_folder; /* `folder` isn't the one that the options name */
	struct file_stamp stamp;
	mono_ms stamp_seen; /* when `stamp` changed; {0}: the names are up to date */
	struct arena *ar;
	struct err error;
	struct run_slot **slots; /* sorted by id */
	size_t n_slots, cap_list, cap_others;
	struct run_list list;
	const struct run **others;
	struct run_turn turn;
	uint64_t facts_gen;
	uint64_t position;  /* in the transitions */
	int64_t last_order; /* the time in its name */
	mono_ms next_scan, next_poll;
	uint64_t open_runs; /* a hash of what the model knows about them */
	bool has_news, is_stopped;
	bool launches; /* other processes drive the runs */
	struct adoption adoption;
	struct process_fault fault; /* of the connections to the cluster */
	mono_ms unreachable_since;  /* of any broker that is up; {0}: there is none */
};

static inline mono_ms runner_after(const struct runner *rn, dur_ms wait)
{
	return (mono_ms){ session_mono(rn->op->ss).ms + wait };
}

/* 0: the time has come. */
static inline dur_ms runner_until(const struct runner *rn, mono_ms at)
{
	dur_ms left = mono_since(at, session_mono(rn->op->ss));

	return left > 0 ? left : 0;
}

static inline const char *runner_user(const struct runner *rn)
{
	return rn->op->who.login ? rn->op->who.login : "an unknown user";
}

static inline bool slot_is_open(const struct run_slot *slot)
{
	return slot->run != NULL && slot->run->ended_at.ms == 0;
}

/* Steps and orders are for this process, and it can take them now. */
static inline bool slot_is_driven(const struct run_slot *slot)
{
	return slot->hold == HOLD_DRIVING || slot->hold == HOLD_LEAVING;
}

static inline void hold_advance(struct run_slot *slot, enum hold_event event)
{
	slot->hold = hold_after(slot->hold, event);
}

/* runner.c */
void runner_enter_cluster(struct runner *rn, const char *cluster_id);

/* runner_file.c. The path of `name` in the run's work folder; with NULL, that of the folder. */
const char *slot_path(const struct run_slot *slot, const char *name, char out[PATH_MAX]);
/* Reads the run's lock. 0: there is no holder, or the lock has no version. */
long slot_holder_token(const struct run_slot *slot);
/* The path of the run file, with another suffix. */
const char *slot_sibling(const struct run_slot *slot, const char *suffix, char out[PATH_MAX]);
/* The files there that kafops has made: digits and dashes, then `suffix`. */
void slot_list(const struct run_slot *slot, const char *suffix, struct strset *names);
struct run *runfile_read(const char *path, const char *cluster_id, struct err *err);
/* Reads only the start of the file. False if in doubt. */
bool runfile_has_ended(const char *path);
/* These two begin the work, and slot_finish_io takes the result. A failure sets slot->error. */
void slot_load(struct runner *rn, struct run_slot *slot);
void slot_save(struct runner *rn, struct run_slot *slot);
/* False: the work is still in progress. */
bool slot_finish_io(struct runner *rn, struct run_slot *slot, bool waits);
bool slot_save_now(struct runner *rn, struct run_slot *slot);
/* The same, and leaves the file without lines of changes. */
bool slot_save_whole(struct runner *rn, struct run_slot *slot);

/* runner_folder.c */
void folder_open(struct runner *rn, const char *cluster_id);
void folder_close(struct runner *rn);
bool folder_make(const struct runner *rn, struct err *err);
/* Reports that a request has failed because kafops can't write to the folder. Returns false. */
bool folder_fail(const struct err *why, struct err *err);
/* Reads what has changed. False: a file is still being read. */
bool folder_scan(struct runner *rn, bool waits);
struct run_slot *folder_find(const struct runner *rn, const char *id);
/* A `path` of NULL stands for the usual place. */
struct run_slot *folder_add(struct runner *rn, const char *id, const char *path);
void folder_remove(struct runner *rn, struct run_slot *slot);
void folder_refresh(struct runner *rn, struct run_slot *slot, bool waits);

/* runner_list.c. Rebuilds the list. Returns the entry of `wanted`, which may be NULL. */
const struct run_entry *runner_publish(struct runner *rn, const struct run_slot *wanted);
/* Names the run for slot_named in another process. */
const char *slot_argument(const struct runner *rn, const struct run_slot *slot);

/* runner_find.c. Like runner_find. The slot has a run. */
struct run_slot *slot_named(struct runner *rn, const char *name, struct err *err);

/* runner_hold.c. Saves and holds a new run. Takes `run` in any case. */
struct run_slot *hold_new(struct runner *rn, struct run *run, struct err *err);
/* ERR_REFUSED: the journal takes no record, so no request could be sent. */
bool hold_check_journal(struct err *err);
/* The same, with only the cause as the text. */
bool hold_check_journal_file(struct err *err);
/* ERR_REFUSED: another process holds the run. With its `token`, it loses the run; 0: none. */
bool hold_take(struct runner *rn, struct run_slot *slot, long token, struct err *err);
/* The same for a slot without a lease, and without closing the run's intents in the journal. */
bool hold_lock_open(struct runner *rn, struct run_slot *slot, long token, struct err *err);
/* Records that a person has closed a run that has ended with a failure. */
bool hold_close_ended(struct runner *rn, struct run_slot *slot, struct err *err);
/* The next save names this process as the driver. */
void hold_record_process(struct run_slot *slot);
/* Not during the slot's turn. */
void hold_release(struct runner *rn, struct run_slot *slot);
/* Like hold_release, but forgets what isn't saved. */
void hold_drop(struct runner *rn, struct run_slot *slot);
/* False: slot->error says why, and a lost run is released. Not during the slot's turn. */
bool hold_renew(struct runner *rn, struct run_slot *slot);

/* runner_turn.c. The facts are valid until the next call. `slot` may be NULL. */
struct run_facts turn_facts(struct runner *rn, const struct run_slot *slot);
bool turn_may_send(void *ctx, struct err *err);
void turn_update(struct runner *rn, const struct changes *ch);
dur_ms turn_wait(const struct runner *rn);
/* Keeps the folder's lock during a long request, unless this process is cut off. */
void turn_review_lock(struct runner *rn);
/* Closes the gate, and ends the turn in progress. */
void turn_abandon(struct runner *rn);

/* runner_orders.c. Like runner_order, for several orders. One refusal doesn't stop the others. */
bool orders_give(struct runner *rn, struct run_slot *slot, struct run_order *orders, size_t n,
	struct err *err);
/* Takes the orders of other processes. */
void orders_take(struct runner *rn, struct run_slot *slot);
/* Keeps a run that had no driver from starting more partitions.
 * `is_halted`: the operator has paused, stopped or cancelled the run, which ends its alarm. */
void orders_hold_back(struct runner *rn, struct run_slot *slot, bool is_halted);
bool order_halts_run(const struct run_order *order);
/* Takes the holder's answers to our orders. */
void orders_take_answers(struct runner *rn, struct run_slot *slot);
/* False: there was none to withdraw. */
bool orders_withdraw(struct runner *rn, struct run_slot *slot);
/* A new reference to the list of orders, or NULL. */
json_t *orders_read_file(const char *path, struct err *err);
bool orders_read_one(const json_t *item, struct run_order *order, struct err *err);

/* runner_wait.c. Begins to wait for the holder. Without an order, this process wants the run. */
void wait_begin(struct runner *rn, struct run_slot *slot, const struct run_order *order);
/* This process has lost the run before its orders were in force. */
void wait_for_successor(struct runner *rn, struct run_slot *slot);
void wait_follow(struct runner *rn, struct run_slot *slot);
/* Sets slot->refusal. True: an order is withdrawn. */
bool wait_give_up(struct runner *rn, struct run_slot *slot);

/* runner_takeover.c. The holder can't act, and accepts a takeover. */
bool takeover_is_possible(const struct runner *rn, const struct run_slot *slot);
/* False: the holder keeps its run. If it shouldn't, slot->wait.obstacle says why. */
bool takeover_try(struct runner *rn, struct run_slot *slot);

/* runner_faults.c */
void fault_follow(struct runner *rn);
void fault_take_outcome(
	struct runner *rn, struct run_slot *slot, const struct command *cm, const char *refusal);
/* NULL unless it has lasted, so that another process may take over. */
const struct process_fault *fault_of_driver(const struct runner *rn, const struct run_slot *slot);
/* Unlike cluster_broker_is_silent, this also holds if no broker at all is reachable. */
bool fault_has_unreachable_broker(const struct runner *rn);
/* That has lasted longer than the connection to a restarted broker takes. */
bool fault_has_lost_broker(const struct runner *rn);
/* Kafka would have dropped a hung broker by now, so the way to the broker is broken. */
bool fault_has_broken_route(const struct runner *rn);
bool fault_is_alarming(const struct runner *rn, const struct process_fault *fault);
/* False: this process couldn't drive a run now. */
bool fault_check_own(const struct runner *rn, struct err *err);

/* runner_status.c */
void status_post(const struct runner *rn, struct run_slot *slot);
void status_refresh(struct runner *rn, struct run_slot *slot);
void status_forget(struct run_slot *slot);

/* runner_launch.c. True: the holder is a process that we have started. */
bool slot_is_launched(const struct run_slot *slot);
void launch_refresh_mark(struct run_slot *slot);
void launch_follow_reading(struct runner *rn);

#endif
