/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A run carries out a plan. This is all that its file holds: enough to resume, cancel or undo the
 * run, and to write its report. Pure. Rates are bytes per second.
 */
#ifndef CORE_RUN_RUN_H
#define CORE_RUN_RUN_H

#include "base/err.h"
#include "core/cluster/identity.h"
#include "core/reassign/plan_facts.h"
#include "core/throttles/throttle.h"

enum { RUN_PAUSE_RATE = 1000, RUN_RATE_VALUES = 8, RUN_NOTES_MAX = 500 };

#define RUN_UNCONFIRMED \
	"Can't tell whether the run's topics were deleted and recreated since it started, " \
	"because " \
	"there is no topic id to compare. No waiting partition starts until you confirm that " \
	"they " \
	"are the same topics."

/* Follows the reason why a run with a varying rate can send nothing. */
#define RUN_RATE_STAYS \
	"Until this is fixed, the brokers keep the last throttle, even past its hours or while a " \
	"group falls behind."

/* As `kafops reassign` prints them. */
enum part_state {
	PART_WAITING,
	PART_SUBMITTED, /* a request may have been sent */
	PART_UNKNOWN,   /* its answer was lost, and the cluster doesn't show the outcome yet */
	PART_COPYING,   /* between brokers or log dirs */
	PART_IN_SYNC,   /* the replicas are as planned; log dirs or the election remain */
	/* From here on, the partition has ended. */
	PART_DONE,
	PART_REFUSED,
	PART_FAILED,
	PART_CANCELLED,
	PART_STATES
};

struct run_part {
	struct plan_entry target, original; /* with log dirs, if known */
	struct identity identity;           /* of the topic */
	int64_t bytes;                      /* to copy; -1: unknown */
	int64_t copied;                     /* the most that brokers have reported of `bytes` */
	enum part_state state;
	bool is_cancelling;
	const char *error;   /* NULL: none */
	uint64_t journal_id; /* of its last request; 0: none */
	wall_ms sent_at, ended_at;
	wall_ms dirs_sent_at;   /* of the last request for a move between log dirs */
	int32_t epoch;          /* of the leader at sent_at */
	bool is_accepted;       /* the controller has accepted the reassignment */
	bool is_cancel_ordered; /* by a person, so the cancel is no failure */
	bool has_arrived;       /* the replica list has been as planned */
	bool reuses_old_copy;   /* the check has accepted an old copy on a target */
	bool accepts_loss;      /* the operator has accepted that its topic loses records */
	/* The run may have moved the leader before the end of the copy. */
	bool has_moved_leader;
};

/* A broker's rate that the run has set, or is about to set. */
struct run_rate {
	int32_t broker;
	enum throttle_setting setting;
	const char *before; /* the first run that set it; NULL: it wasn't set */
	int64_t wanted;     /* by this run; 0: no longer needed */
	bool is_restored;
	bool is_borrowed; /* the previous rate was temporary; `before` is NULL once it has ended */
	int64_t values[RUN_RATE_VALUES]; /* that runs may have set, latest first; then 0 */

	/* What the broker has copied for the run, by the sizes that it has reported. */
	int64_t throttle; /* the last one; 0: nothing was measured */
	int64_t copied;
	dur_ms copy_ms;
	int64_t peak;       /* the highest rate of 30 s, or of an excess; 0: none so far */
	const char *excess; /* describes the first one; NULL: the throttle has held */
};

/* A topic whose follower list may have entries of the run. */
struct run_topic {
	const char *name;
	struct identity identity;
	const char *before; /* NULL: the list wasn't set */
};

/* A replica whose move between log dirs was cancelled. Kafka stops its retention and compaction. */
struct run_uncleaned {
	const char *topic;
	int32_t partition, broker;
	struct identity identity; /* of the broker's registration at that time */
};

/* What the plan leaves on a drained broker or in a drained log dir, as the check has announced. */
struct run_staying {
	int32_t broker, n_replicas;
	struct identity identity; /* of the newest topic at the start */
};

/* The partitions of the whole cluster that were offline, or under min ISR, during the run. */
struct run_outage {
	int64_t most;      /* at one time */
	const char *first; /* "orders 3" */
	wall_ms first_at, last_at;
	bool is_undecided; /* at some time, kafops couldn't judge all partitions */
};

/* A group to give way to that isn't known to be within its limit. */
struct run_group {
	const char *name;
	const char *failure; /* why the lag is unknown; the rest is as it was last known */
	const char *state;   /* as `kafops groups` prints it; NULL: unknown */
	dur_ms behind;
	bool is_behind; /* and not catching up */
	bool is_ignored;
	dur_ms best; /* `best` and `improved_at` aren't saved */
	mono_ms improved_at;
};

struct run_settings {
	struct plan_settings plan; /* throttles, sizes of log dirs, fill limit */
	bool no_wait, no_elect, preserves_throttles;
};

enum run_mode { RUN_ACTIVE, RUN_PAUSED, RUN_STOPPING, RUN_CANCELLING };

/* What a run waits for, if only a person can provide it. */
enum run_limit {
	LIMIT_NONE,
	LIMIT_FILL,      /* no partition can start, because a target log dir lacks the room */
	LIMIT_FULL_DISK, /* kafops has paused or stopped the run */
	LIMIT_THROTTLE_BROKEN,
	LIMIT_THROTTLE_REFUSED,
	LIMIT_THROTTLE_REMAINS,
	LIMIT_UNCONFIRMED,
	RUN_LIMITS
};

/* A line of the transcript. */
struct run_note {
	wall_ms at;
	enum severity severity;
	const char *text;
	enum note_kind {
		NOTE_EVENT,
		NOTE_REQUEST,
		NOTE_RATE,     /* repeats `rates`, or is about a throttle without planned copies */
		NOTE_THROTTLE, /* the operator, the timetable or a lag has changed a throttle */
		NOTE_BLOCKED,
		NOTE_UNBLOCKED
	} kind;
	const char *user; /* who has given the order that the line reports; NULL: it reports none */
};

/*
 * The last process that has taken the run. It clears this record when it leaves on purpose, so an
 * open run with a `name` and without a holder has lost its driver.
 */
struct run_process {
	const char *name;    /* "process 4711 on ops1"; NULL: none */
	const char *failure; /* why it gave up, as a sentence; NULL: it didn't */
};

struct run {
	const char *id; /* "drain-8-20260102-030405"; valid as a file name */
	const char *cluster_id;
	struct plan_goal goal;   /* as in the plan */
	const char *user, *host; /* that started the run */
	wall_ms started_at;
	wall_ms ended_at; /* 0 while anything moves, remains to be sent, or must be restored */
	struct run_process process;
	struct run_settings settings;
	enum run_mode mode;
	enum run_limit limit;
	bool has_open_order;         /* an order is saved, but not in force on the brokers yet */
	bool only_cancels;           /* from run_new_cancel */
	bool refuses_outages;        /* unless accepted; false in runs before version 6 */
	bool refuses_losses;         /* the same for lost records, and version 9 */
	bool refuses_leaders;        /* the same for leaders that stop clients, and version 10 */
	bool is_cancelled_elsewhere; /* another tool has cancelled one of its moves */
	bool is_throttle_broken;     /* exceeded twice; the run waits for ORDER_CONTINUE */
	bool is_unconfirmed;    /* its topics can't be identified; it waits for ORDER_SAME_TOPICS */
	wall_ms sent_at;        /* of its last request */
	wall_ms unanswered_at;  /* of the last one that may still arrive; 0: none */
	struct run_part *parts; /* sorted by topic and partition; only partitions that change */
	struct run_rate *rates;
	struct run_topic *topics; /* sorted */
	struct run_note *notes;
	struct run_uncleaned *uncleaned;
	struct run_staying *staying;
	struct run_group *groups; /* sorted by name */
	size_t n_uncleaned, n_staying, n_groups;
	int64_t varied_throttle; /* by timetable and lag; 0: that of the settings */
	int64_t lag_throttle;    /* the most that the groups allow; 0: any */
	bool lacks_groups;       /* none matches the pattern to give way to */
	bool is_closed;      /* the operator has given up the throttles that can't be restored */
	bool is_goal_missed; /* more remains than the check has announced */
	size_t n_parts, n_rates, n_topics, n_notes, cap_rates, cap_notes;
	size_t by_state[PART_STATES];
	size_t n_noted;          /* notes so far, with those that the transcript has lost */
	const char *goal_result; /* "Broker 8 is empty."; NULL: not checked */
	struct run_outage offline, under_min;
	wall_ms watched_until; /* the outages are recorded up to then; 0: the file has no record */
	dur_ms unwatched;      /* before that, without a driver or with stale data */
	bool was_polled;       /* the record has only what brokers have listed in their answers */
	bool lacked_min_isr;   /* of some topics, at some time */
	uint64_t gen;          /* rises with each change that must be saved */
	struct arena *ar;      /* owns all texts and lists */
};

/* What an operator asks of a run. */
struct run_order {
	enum run_verb {
		ORDER_THROTTLE,
		ORDER_DIR_THROTTLE,
		ORDER_PAUSE,
		ORDER_CONTINUE,
		ORDER_STOP, /* after the partitions that are moving; the rest can be resumed */
		ORDER_CANCEL,
		ORDER_CANCEL_FULL, /* the copies into log dirs that are nearly full */
		ORDER_CLOSE,       /* without waiting for brokers that are lost */
		ORDER_SAME_TOPICS, /* the operator confirms that no topic was recreated */
		ORDER_TIMETABLE,
		ORDER_GIVE_WAY
	} verb;
	int64_t rate;      /* 0: no throttle */
	const char *topic; /* to cancel; NULL: all partitions */
	int32_t partition;
	const char *text;        /* the timetable, or the groups and their limit; NULL: none */
	const char *user, *host; /* who gives it; NULL: kafops itself, or an older kafops */
	bool is_automatic;       /* so it gets no user */
};

/* "pause the run", "set the throttle to 5 MB/s" */
const char *run_order_text(const struct run_order *order, struct arena *ar);
/* False: a later order has replaced it. */
bool run_follows_order(const struct run *run, const struct run_order *order);
bool run_verb_changes_rates(enum run_verb verb);

/* Copies a plan that has passed the check. The caller sets `user` and `host`. */
struct run *run_new(const struct plan *plan, const struct cluster *cl,
	const struct run_settings *settings, wall_ms now);
/* Copies the settings, in place of those of a run that hasn't started. */
void run_take_settings(struct run *run, const struct run_settings *settings, wall_ms now);
/* A run that only cancels the moves of the listed partitions, which no open run has started. */
struct run *run_new_cancel(const struct plan *partitions, const struct cluster *cl, wall_ms now);
void run_free(struct run **pp);
const struct run_part *run_find(const struct run *run, const char *topic, int32_t partition);
/* The topic's first partition in the run, or NULL. */
const struct run_part *run_find_topic(const struct run *run, const char *topic);
/* The broker had the replica before the run, or the run began to copy it there. */
bool run_saw_replica(const struct run *run, struct replica_name what, const struct identity *topic);
/* The plan that undoes the run, without topics that were recreated. The caller frees it. */
struct plan *run_inverse(const struct run *run, const struct cluster *cl);
/* The run has ended, and that plan isn't empty. */
bool run_can_undo(const struct run *run);
/* `goal_result`, preceded by the present state if that differs. NULL: not checked. */
const char *run_goal_text(const struct run *run, const struct cluster *cl, struct arena *ar);
/* A run may have set the rate to this value. `rate` may be NULL. */
bool run_rate_has_value(const struct run_rate *rate, int64_t value);
/* As measured; -1: unknown. */
int64_t run_rate_mean(const struct run_rate *rate);
int64_t run_rate_peak(const struct run_rate *rate);
/* The run is paused, or its throttle doesn't hold. Resuming alone starts no partition. */
bool run_needs_continue(const struct run *run);
/* Its last driver holds partitions back until it gets ORDER_SAME_TOPICS. */
bool run_awaits_confirmation(const struct run *run);
/* What `--resume` needs in addition, with a leading space. */
const char *run_resume_options(const struct run *run);
/* A waiting partition whose topic may have been recreated, for all that can be compared; or NULL.
 */
const struct run_part *run_unidentified(const struct run *run, const struct cluster *cl);
/* From now on, the run's topics are those that have these names now, unless they differ. */
void run_adopt_topics(struct run *run, const struct cluster *cl);
extern const char *const part_state_names[PART_STATES], *const run_mode_names[];
/* The blocker that the transcript reports as lasting, or NULL. */
const char *run_noted_blocker(const struct run *run);
/* Adds a line to the transcript. A full transcript loses a line in the middle. */
struct run_note *run_note(struct run *run, wall_ms at, enum severity severity, const char *fmt, ...)
	__attribute__((format(printf, 4, 5)));

/* Between brokers, as the last driver has set it. A pause aside. */
static inline int64_t run_throttle_now(const struct run *run)
{
	return run->varied_throttle ? run->varied_throttle : run->settings.plan.throttle;
}

static inline bool run_group_blocks(const struct run_group *group)
{
	return group->is_behind && !group->is_ignored;
}

/* The first group that the run gives way to now, or NULL. */
struct run_group *run_blocking_group(const struct run *run);
/* A broker has a rate of the run that a timetable or a lag would change. */
bool run_has_varying_rate(const struct run *run);

/* The journal and the run's rates have the same facts. */
static inline bool run_note_is_routine(const struct run_note *note)
{
	return note->kind == NOTE_REQUEST || note->kind == NOTE_RATE;
}

/* The run file. `err` says where the text is damaged, or that a newer kafops wrote it. */
void run_write(const struct run *run, struct strbuf *out);
struct run *run_read(const char *text, size_t len, struct err *err);

#endif
