/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the files of core/run/driver and core/run/throttling share. Nothing here is saved: it can be
 * lost at any moment.
 */
#ifndef CORE_RUN_DRIVER_DRIVE_H
#define CORE_RUN_DRIVER_DRIVE_H

#include "base/array.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/change/move_commands.h"
#include "core/cluster/unlisted.h"
#include "core/configs/defaults.h"
#include "core/harm/harm.h"
#include "core/pattern/pattern.h"
#include "core/run/part.h"
#include "core/run/shares.h"
#include "core/run/unmet.h"
#include "core/throttles/lag_limit.h"

enum {
	RETRY_MS = 2000,
	LAG_MS = 2000,       /* facts usually show a change within this time */
	SETTLE_MS = 10000,   /* a request that facts don't show by then had no effect */
	PATIENCE_MS = 60000, /* for a fact that should have come long ago */
	TRIES_MAX = 3,
	UNMARKED_MAX = 200 /* partitions whose marks are polled at once, long before their turn */
};

#define THROTTLE_NOT_APPLIED \
	"Broker %d hasn't applied the throttle yet. No copy to it starts until it has."

/* The attempts at one request. */
struct retry {
	mono_ms not_before, answered_at;
	int n_failures;
	const char *error;     /* final; NULL: more attempts may follow */
	bool is_in_doubt;      /* the last attempt has no answer, and may still be executed */
	bool has_server_error; /* it has an answer that leaves its effect open */
};

/* A replica of the target, if the plan names its log dir. */
struct dir_task {
	enum { DIR_NOTHING, DIR_PLACE, DIR_MOVE, DIR_RETURN } need;
	struct retry attempt;
	bool is_placed;      /* the broker remembers the dir */
	bool is_copying;     /* or about to */
	bool has_begun;      /* the broker has accepted or reported the move */
	bool is_restarting;  /* the stalled move is cancelled, and must be requested again */
	bool is_measured[2]; /* the copy from the leader, and that between log dirs */
	int n_restarts;
	mono_ms answered_at;
	mono_ms odd_report; /* the first that lacked the move */
};

enum task_need {
	NEED_NOTHING,
	NEED_START,
	NEED_CANCEL,
	NEED_ORDER,
	NEED_EARLY_ELECTION,
	NEED_ELECTION
};

/* The election of the target's first replica while the partition moves. */
struct early_election {
	bool is_safe;     /* in this step */
	bool is_expected; /* so the copies count against both the leader and that replica */
	bool is_sent;     /* and may have an effect */
	bool is_over;     /* that replica has led, or Kafka has refused */
	bool needs_offsets;
	mono_ms unexpected_at; /* the last step in which the rates didn't allow for it */
};

/* What decides whether a replica can catch up. */
struct sync_state {
	int32_t replica; /* the broker of the replica that is out of sync; BROKER_NONE: none is */
	enum know is_alive;
	int32_t leader, leader_epoch;
};

/* A partition from when it is scheduled until it has ended. */
struct task {
	struct run_part *part;
	const struct topic *tp;     /* valid during a step */
	const struct partition *pt; /* the same; NULL: unknown */
	enum task_need need, last_need;
	struct retry attempt; /* at last_need */
	mono_ms added_at, answered_at, arrived_at;
	mono_ms odd_since;      /* the facts show a change that the run may not have made */
	mono_ms listed_at;      /* since then the follower list names the new replicas */
	mono_ms awaited_at;     /* since then, the finished move waits for a replica */
	int64_t budgeted_under; /* the throttle, if the budget limits its copies; else 0 */
	int64_t price;          /* of one such copy, in bytes */
	bool has_small_slot;    /* so it doesn't count against the default of --parallel */
	bool holds_slot;
	bool lacks_throttle;
	bool is_put_back;
	bool is_outage_noted;
	mono_ms outage_since;             /* the facts show that the move stops clients */
	bool has_tried_cancel;            /* to end that outage, or another harm */
	int32_t source;                   /* the leader before the move; may be BROKER_NONE */
	mono_ms harm_since;               /* the brokers differ in a way that may do harm */
	bool needs_config, needs_offsets; /* in this step, to compare brokers that differ */
	struct early_election early;
	struct sync_state awaited; /* since awaited_at */
	struct dir_task dirs[];
};

/* A copy, from its request until a report of its broker has shown its end. */
struct measured_copy {
	const struct run_part *part;
	size_t replica;
	enum throttle_setting setting;
	int32_t broker, leader;
	int64_t size; /* in the last report; -1: unknown */
	mono_ms ended_at;
	bool is_final, is_budgeted;
};

/* What a broker copies under one of its rates. */
struct gauge {
	size_t n_copies;
	mono_ms from; /* the next report shows the growth since then */
	wall_ms from_wall;
	mono_ms judge_from; /* a changed throttle may not be in force before */
	mono_ms counted_at;
	dur_ms busy_ms;                   /* of copying, since `from` */
	double excess, excess_over_floor; /* bytes */
	bool was_paused;                  /* since then; such a time is left out of mean and peak */
	double lead;                      /* listed bytes ahead of the throttle, at `from` */
	double shortfall;                 /* seconds by which listed copies are behind their rate */
	bool is_behind;
	int64_t excess_bytes, window_bytes; /* copied since there is an excess, and for the peak */
	dur_ms excess_ms, window_ms;
	bool is_window_raised; /* it began when the throttle rose */
	dur_ms trial_ms;       /* that the throttle must still hold, after it was exceeded */
};

/* The copies that remain in a lane, in bytes. Small ones count until they are scheduled. */
struct lane_work {
	int64_t large_bytes, small_bytes, largest_small;
	int64_t most_writes;     /* per second, to one large partition */
	bool has_early_election; /* a large copy uses the lane until its early election */
};

/* Limits the copies of a lane that no follower list names. See budget.c. */
struct budget {
	int portion;  /* tenths of the throttle */
	int withheld; /* from the listed copies: the portion, or more until the debt fits it */
	double debt, in_flight; /* seconds of the throttle */
	mono_ms had_listed_at;  /* the last step in which the lane had a listed copy */
	mono_ms raised_at;      /* when `withheld` last rose in such a step */
	bool is_saving;         /* for a partition that doesn't fit yet */
};

/* How long the large copies of a lane need it. See bookings.c. */
struct booking {
	mono_ms until;
	size_t n_large;      /* copies */
	int64_t remaining;   /* bytes, at the last review */
	mono_ms reported_at; /* of the oldest size that went into `remaining` */
};

/* What a broker receives, or what it sends as a leader. The throttle limits each of the two. */
struct broker_lane {
	struct lane_work work;
	struct budget budget;
	struct booking booking;
};

struct small_part {
	struct run_part *part;
	int32_t leader;
	int64_t price;      /* 0 without a throttle */
	int64_t lane_bytes; /* of its fullest lane */
	bool is_tiny, is_gated;
};

/* The partitions that were queued at the last review. */
struct run_backlog {
	struct run_part **all; /* of the run, largest first */
	struct run_part **large;
	struct small_part *small; /* most urgent first */
	size_t n_large, n_small;
	bool *is_gated; /* at its last try, by the index of a partition; it then counts as no work
			 */
	mono_ms reviewed_at;
	int64_t throttle; /* at that time */
};

/* What a leader sends for listed copies, in bytes. */
struct outflow {
	int64_t reported; /* by some of its targets, and not yet in `lead` */
	double lead;      /* ahead of the throttle */
};

struct broker_memo {
	int32_t id;
	struct broker_lane in, out;
	struct outflow outflow;
	int64_t share;              /* the follower rate that the last step chose; 0: none */
	bool shares_rate;           /* another run or tool also uses its follower rate */
	bool was_up, was_reachable; /* since the gates were set */
	bool is_noted_down;
	mono_ms away_at;            /* the last step in which it may have been restarting */
	uint64_t noted_differences; /* a bit for each default that the transcript has named */
	int64_t arrived;            /* bytes that its last report may lack */
	mono_ms arrived_at;
	int64_t future_bytes; /* of all moves between its log dirs, at future_asked */
	mono_ms slow_at;      /* when it was last seen to apply a config late */
	mono_ms future_asked, dir_progress_at;
	struct gauge gauges[2]; /* of the follower rate, and of the rate between log dirs */
};

/* The changes that show when a broker has applied a throttle. */
struct barrier {
	mono_ms needed, passed; /* it must cover, or covers, what was written by then */
	mono_ms began_at, waiting_since;
	int n_rounds; /* left */
	int64_t probe;
	int64_t had_rate; /* what the broker showed when the round began */
	int n_repeats;
	mono_ms repeated_at;
	bool is_by_marker;
	bool is_in_force; /* the broker shows the wanted rate, or a lower one */
};

/* A rate or a list that the driver writes. */
struct setting_memo {
	struct retry attempt;
	char *before, *after; /* of the last write */
	int32_t broker;       /* that got it */
	bool is_awaited;      /* the facts don't show that write yet */
	bool is_accepted;     /* Kafka has confirmed that write */
	bool is_unseen;       /* the facts have never shown it */
	bool was_in_place, is_foreign;
	bool may_be_borrowed; /* another tool has listed a copy for the previous rate */
	unsigned n_orders;    /* of the driver, when the setting was last in place */
	unsigned n_repeats;   /* of the last write, after Kafka had confirmed it */
	unsigned n_repairs;   /* of the driver plus one, when a list was last written */
	mono_ms answered_at, clean_since;
	unsigned in_force_for;  /* the driver's rate_order, when the broker last showed the rate */
	struct barrier barrier; /* of a rate */
	const struct barrier *marker_user; /* of SETTING_BARRIER: the last one */
};

/* How the run has given way. */
struct pacing {
	uint32_t round; /* the groups of later rounds are still to judge */
	mono_ms lowered_at, raised_at, blocked_at;
	dur_ms rise_every; /* 0: the usual step */
	bool has_unknown;  /* the transcript has reported an unknown lag */
	bool has_judged;
};

/* Whether the run's copies grow. */
struct stuck_watch {
	uint64_t sum; /* of their sizes, at the last review */
	mono_ms reviewed_at, idle_from;
	struct strbuf text; /* empty: they aren't stuck */
	bool is_long;
};

struct driver {
	struct run *run;
	struct driver_status status;
	const struct run_facts *fa; /* with the next three: valid during a call */
	const struct cluster *cl;
	mono_ms now;
	wall_ms wall;                /* for the run file, never for a wait */
	struct arena *scratch;       /* cleared by each step */
	uint64_t noted_error;        /* a hash of the last connection error in the transcript */
	struct strbuf noted;         /* the last blocker in the transcript */
	struct strbuf gate, failure; /* of the last scheduling, and of the last request */
	const char *wait_reason;     /* why fewer partitions move than allowed; static */
	mono_ms began_at, not_before, retry_at, schedule_at, note_at, others_seen_at;
	mono_ms others_sent_at;  /* another run has sent no request since then */
	uint64_t others_hash;    /* of the times of their last requests */
	mono_ms unanswered_at;   /* the controller's queue may hold a request; {0}: it holds none */
	mono_ms flushed_at;      /* when that was ruled out */
	mono_ms uncontrolled_at; /* the last step in which no controller worked */
	mono_ms forwarded_until; /* a KRaft broker may still forward a request without an answer */
	mono_ms watched_at;      /* the last step; {0}: none, or its data was stale */
	mono_ms watch_saved_at, decided_at[2];

	struct task **tasks; /* sorted like the run's partitions */
	size_t n_tasks, cap_tasks;
	struct task **task_of; /* by the index of a partition */
	struct run_backlog backlog;
	struct lane_use *lanes; /* the memory of lanes_of */
	size_t cap_lanes;
	size_t slots_per_target;   /* for large partitions with bookings */
	int n_earned_slots;        /* for small partitions under a throttle */
	int32_t late_broker;       /* a copy has long waited for its throttle; else BROKER_NONE */
	mono_ms rates_in_force_at; /* then no target of a listed copy had too high a rate */
	mono_ms outflows_at;       /* the leads of all leaders are known up to this time */
	mono_ms burst_used_at;     /* by the previous process or run */
	mono_ms paid_at;           /* of the budgets */
	mono_ms started_at, arrived_at; /* of the last partition */
	mono_ms sent_at;                /* of the last request */
	mono_ms sizes_from;    /* the run waits for reports of log dirs from this time on */
	mono_ms settings_from; /* the same for the brokers' settings */
	const struct run_part *unmarked[UNMARKED_MAX];
	size_t n_unmarked;
	mono_ms scanned_at; /* for those */

	struct broker_memo **brokers; /* sorted by id */
	size_t n_brokers;
	struct map *settings;             /* setting_memo */
	struct pattern *accepted;         /* settings.plan.accept; may be NULL */
	struct map *unhealthy;            /* by topic, when the gates were set */
	struct broker_defaults *defaults; /* of this step; NULL: not needed so far */
	struct lag_limit lag_limit;
	struct pacing pacing;
	struct stuck_watch stuck;
	bool is_leaving;
	struct measured_copy *copies;
	size_t n_copies, cap_copies;
	bool is_at_fill_limit, accepts_fill, accepts_excess, accepts_lost_targets;
	bool lacks_room; /* a log dir of `full_broker` holds a partition back */
	int32_t full_broker;
	mono_ms unthrottled_since; /* status.lacks_throttle, until the run is settled */
	bool may_start;            /* the run is active, and the gates of the cluster are open */
	const char *deed;          /* what the command in flight requests, for the transcript */
	unsigned n_orders;         /* that change rates */
	unsigned n_repairs;        /* of throttles that were exceeded */
	unsigned rate_order;       /* rises with each order that the rates must follow */
	bool is_order_pending; /* in this step: a live broker hasn't applied the last such order */
	size_t n_restoring, n_unrestorable; /* settings, in this step */
};

/* drive.c */
void drive_enter(struct driver *dr, const struct run_facts *fa);
/* Valid until the next step. */
#define drive_text(dr, ...) arena_printf((dr)->scratch, __VA_ARGS__)
/* To end a message with the reason that a broker has given: ": why", or "". */
const char *drive_cause(struct driver *dr, const char *why);
/* The first blocker of a step counts. */
void drive_block(struct driver *dr, const char *text);
/* limits.c. Sets run->limit, at the end of a step. */
void limits_record(struct driver *dr);
struct task *drive_add_task(struct driver *dr, struct run_part *part);
void drive_set_state(struct driver *dr, struct run_part *part, enum part_state state);
void drive_end(struct driver *dr, struct run_part *part, enum part_state state, const char *why);
void drive_note_part(
	struct driver *dr, const struct run_part *part, enum severity severity, const char *text);
void drive_cancelled_elsewhere(struct driver *dr, struct run_part *part);
struct broker_memo *drive_broker(struct driver *dr, int32_t id);
/* Valid until the next step. */
const struct broker_defaults *drive_defaults(struct driver *dr);
/* Takes an item that was sent or left out. True: it has, or may have, taken effect. */
bool attempt_record(struct driver *dr, struct retry *at, const struct command_item *it);

/* The bytes ahead of `rate`, after `bytes` more were copied in `time`. */
static inline double drained(double excess, int64_t bytes, double rate, dur_ms time)
{
	excess += (double)bytes - rate * (double)time / 1000;
	return excess > 0 ? excess : 0;
}

/* {0} is long ago. */
static inline bool is_past_at(mono_ms at, mono_ms since, dur_ms time)
{
	return !since.ms || mono_since(at, since) >= time;
}

static inline bool drive_is_past(const struct driver *dr, mono_ms since, dur_ms time)
{
	return is_past_at(dr->now, since, time);
}

/* The facts of the partition show what happened up to `time` after `since`. */
static inline bool task_shows(
	const struct driver *dr, const struct task *task, mono_ms since, dur_ms time)
{
	return is_past_at(partition_as_of(dr->cl, task->pt, dr->now), since, time);
}

static inline bool attempt_is_due(const struct driver *dr, const struct retry *at)
{
	return !at->error && drive_is_past(dr, at->not_before, 0);
}

/* No partition moves, and none will be sent. */
static inline bool drive_is_closing(const struct driver *dr)
{
	return dr->n_tasks == 0 &&
		(dr->run->by_state[PART_WAITING] == 0 || dr->run->mode >= RUN_STOPPING ||
			dr->run->is_throttle_broken || dr->run->is_unconfirmed);
}

static inline bool drive_is_queued(const struct driver *dr, const struct run_part *part)
{
	return part->state == PART_WAITING && !dr->task_of[part - dr->run->parts];
}

/* A run that an earlier release has started has no record of some consents. */
static inline struct consent drive_consent(const struct driver *dr, const struct task *task)
{
	return (struct consent){ .accepts_loss =
					 task->part->accepts_loss || !dr->run->refuses_losses,
		.pattern = dr->accepted };
}

static inline bool drive_accepts_outage(const struct driver *dr, const struct task *task)
{
	struct consent consent = drive_consent(dr, task);

	return !dr->run->refuses_outages || !harm_stops(HARM_OUTAGE, task->tp->name, &consent);
}

/* The broker is receiving a copy from the leader, or is about to. */
static inline bool part_copies_to(
	const struct run_part *part, const struct partition *pt, int32_t broker)
{
	return !part->has_arrived && part_adds(part, broker) &&
		!(pt && ids_has(pt->isr, pt->n_isr, broker));
}

static inline bool task_copies_to(const struct task *task, int32_t broker)
{
	return part_copies_to(task->part, task->pt, broker);
}

/* The rate limits a copy of target replica `i`, now or soon. */
static inline bool task_is_limited_by(
	const struct task *task, size_t i, enum throttle_setting setting)
{
	return setting == THROTTLE_DIR_RATE ? task->dirs[i].is_copying
					    : task_copies_to(task, task->part->target.replicas[i]);
}

static inline int64_t run_throttle(const struct run *run, enum throttle_setting setting)
{
	return setting == THROTTLE_DIR_RATE ? run->settings.plan.dir_throttle
					    : run_throttle_now(run);
}

/* follow.c: compares a partition with the cluster, and sets what it needs. */
bool follow_look_up(struct driver *dr, struct task *task);
/* Brokers don't list the topic, but they have the partition. */
bool follow_is_unlisted(const struct driver *dr, const struct run_part *part);
void follow_task(struct driver *dr, struct task *task);
/* Sets what the task needs. Returns the error if Kafka has refused this request for good. */
const char *follow_require(struct task *task, enum task_need need);
bool follow_wants_election(const struct driver *dr, const struct task *task);

/* early_election.c. Sets task->early, also for a partition that may start. */
void early_election_review(struct driver *dr, struct task *task);
/* While the partition moves. */
void early_election_follow(struct driver *dr, struct task *task);
/* Call it before the run is saved for the request. */
void early_election_note_request(struct task *task);
void early_election_note_answer(struct driver *dr, struct task *task, bool may_have_effect);
/* After a cancel has restored the list. */
void early_election_note_cancel(struct driver *dr, struct task *task);
void early_election_add_needs(const struct driver *dr, struct need_list *needs);

/* recheck.c. Call it in each step, also while the data is stale. */
void recheck_watch_brokers(struct driver *dr);
/* False: the waiting partition needs more facts, or has failed because it would do harm. */
bool recheck_allows_start(struct driver *dr, struct task *task);
/* Cancels the move if it would now do harm. */
void recheck_copy(struct driver *dr, struct task *task);
/* As recheck_allows_start, for the election and the end of a partition that has arrived. */
bool recheck_allows_end(struct driver *dr, struct task *task);
void recheck_add_needs(const struct driver *dr, struct need_list *needs);

/* dirs.c: the same for its log dirs. True: nothing remains to be done. */
bool dirs_place(struct driver *dr, struct task *task);
bool dirs_follow(struct driver *dr, struct task *task);
bool dirs_cancel(struct driver *dr, struct task *task);
/* In bytes per second, on each broker. */
int64_t dirs_speed(const struct run_settings *settings);
/* The moves between log dirs grow, and may all end before the next regular report of sizes. */
bool dirs_end_soon(struct driver *dr);
bool dirs_are_as_planned(const struct driver *dr, const struct run_part *part);

/* gates.c. The texts say why a partition must wait; NULL: it needn't. */
void gates_set(struct driver *dr);
/* Some partition is under-replicated, or under min ISR. */
bool gates_has_unhealthy(const struct topic_counts *counts);
/* A resumed run waits for the brokers that it needs to start its partitions. */
void gates_await_targets(struct driver *dr);
const char *gates_of_cluster(struct driver *dr);
/* gates_of_task compares this task with the min.insync.replicas of its topic. */
bool gates_need_config(const struct driver *dr, const struct task *task);
/* Also ends a partition that can never start. */
const char *gates_of_task(struct driver *dr, const struct task *task);
/* The log dir that receives a copy for target replica `i`, or NULL. */
const struct disk_dir *gates_target_dir(
	const struct driver *dr, const struct run_part *part, size_t i);
const char *gates_of_dir(
	struct driver *dr, int32_t broker, const struct disk_dir *dir, int64_t more);
/* Names a nearly full log dir that the partition is being copied into. */
const char *gates_full_dir(struct driver *dr, const struct task *task);

/* backlog.c */
void backlog_init(struct run_backlog *bl, struct run *run);
void backlog_fini(struct run_backlog *bl);
void backlog_review(struct driver *dr);

/* budget.c. Removes the task from the budget if it is no longer small. */
void budget_follow(struct driver *dr, struct task *task);
/* When the size of a small partition became too old for its start; {0}: it needs no newer one. */
mono_ms budget_size_expired(const struct driver *dr, const struct task *task);
void budget_step(struct driver *dr);

/* needs.c. Sets sizes_from. */
void needs_hasten_sizes(struct driver *dr);

/* schedule.c */
void schedule_tasks(struct driver *dr);
void schedule_note_arrival(struct driver *dr, const struct task *task);
/* The listed copies in progress, and optionally those that are about to start. */
void schedule_shares(struct driver *dr, struct rate_shares *sh, bool with_waiting);

/* settings.c, rates.c and lists.c add what differs to `cm`, and mark tasks that lack a throttle. */
struct setting_memo *setting_memo(
	struct driver *dr, const char *topic, int32_t broker, const char *setting);
void setting_memo_free(void *memo);
/* `fact` is that of the setting's config. True: a write may be based on its value. */
bool setting_is_current(
	const struct driver *dr, const struct setting_memo *memo, const struct fact *fact);
bool setting_is_awaited(
	struct driver *dr, struct setting_memo *memo, const char *present, mono_ms as_of);
/* Call it with each step. True: the setting has stayed restored for long enough. */
bool setting_stays_clean(
	const struct driver *dr, struct setting_memo *memo, bool is_clean, mono_ms as_of);
void setting_sent(struct driver *dr, const struct command_item *it);
void setting_hold_task(struct driver *dr, const struct setting_memo *memo, struct task *task);
void rates_reconcile(struct driver *dr, struct command *cm);
void lists_reconcile(struct driver *dr, struct command *cm);

/* measure.c. Takes the brokers' new reports. */
void measure_step(struct driver *dr);
/* Begins to measure the copies that this step has requested. */
void measure_add_copies(struct driver *dr);
/* The operator has set a throttle, so an earlier excess no longer counts. */
void measure_retry(struct driver *dr);
/* Kafka's last fetches have put the broker ahead of the throttle. */
bool measure_is_ahead(struct driver *dr, int32_t broker, enum throttle_setting setting);
/* The broker's listed copies are slower than the follower rate that the run has given it. */
bool measure_is_behind(struct driver *dr, int32_t broker);
/* Why the broker gets no copy in addition to those that are admitted, or NULL. */
const char *measure_gate(
	struct driver *dr, int32_t broker, enum throttle_setting setting, size_t n_admitted);

/* outflow.c. Call it after measure_step. */
void outflows_step(struct driver *dr);
/* Lowers the limits of the leaders that are ahead of the throttle. */
void outflows_limit(struct driver *dr, struct rate_shares *sh);

/* pace.c. pace_begin reads the groups to give way to. Only rounds after `round` count. */
void pace_begin(struct driver *dr, uint32_t round);
/* `text` is the timetable or the groups. NULL: the option has ended. */
void pace_note_option(struct driver *dr, enum run_verb verb, const char *text);
void pace_step(struct driver *dr);
/* False for a moment at the start, until the lag of the groups is known. */
bool pace_is_ready(const struct driver *dr);
/* Names a group that keeps partitions from starting, or is NULL. */
const char *pace_gate(struct driver *dr);
/* The operator has resumed the run despite that. */
void pace_override(struct driver *dr);

/* stuck.c. Sets status.stuck and status.is_long_stuck, at the end of a step. */
void stuck_step(struct driver *dr);
/* Clears both, while the driver can't see the copies. */
void stuck_forget(struct driver *dr);

/* watch.c. Call it at least once a second, also while the data is stale. */
void watch_cluster(struct driver *dr);
/* Warns once that the move stops its partition. */
void watch_note_outage(struct driver *dr, struct task *task);

/* orders.c. After the requests of a step: notes when the orders are in force. */
void orders_follow(struct driver *dr);

/* requests.c. Finds out whether the controller may still execute a request without an answer. */
void requests_follow_queue(struct driver *dr);
/* The polls show that the topic is still the same. Before that, nothing is sent for it. */
bool task_is_checked(const struct driver *dr, const struct task *task);
struct command *requests_next(struct driver *dr);
/* BROKER_NONE: any broker. */
int32_t request_receiver(const struct driver *dr, const struct command_item *it);
bool request_is_forwarded(const struct driver *dr, const struct command *cm);

#endif
