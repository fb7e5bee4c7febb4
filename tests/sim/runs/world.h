/* SPDX-License-Identifier: Apache-2.0 */
/* The simulator of runs: a cluster and two kafops processes on a virtual clock. See ../README. */
#ifndef TESTS_SIM_RUNS_WORLD_H
#define TESTS_SIM_RUNS_WORLD_H

#include "app/gate.h"
#include "core/change/port_write.h"
#include "core/pattern/policy.h"
#include "core/run/driver.h"
#include "core/run/run_saver.h"

/* Brokers and log dirs are numbered from 1, and 0 means none. Times are ms since the start. */
enum { BROKERS = 30, DIRS = 2, TOPICS = 4, PARTS = 240, PROCESSES = 2, ACTIONS = 64 };
enum { POLLS_METADATA, POLLS_CONFIGS, POLLS_ENDS, POLLS_FIRSTS, CLUSTER_POLLS };
enum { TICK = 100, SECOND = 1000, MB = 1000000 };
enum { FLOOR_RATE = (1 << 20) / 11 }; /* a copy gets one fetch in each quota window */

#define COUNT(array) (sizeof(array) / sizeof(*(array)))
#define BIT(n) (1U << (n))
#define EACH_BROKER(w, id) for (int32_t id = 1; id <= (w)->n_brokers; id++)
#define EACH_PART(w, pt) \
	for (struct sim_part *pt = (w)->parts; pt < (w)->parts + (w)->n_parts; pt++)
#define EACH_PROCESS(w, pr) \
	for (struct process *pr = (w)->processes; pr < (w)->processes + (w)->n_processes; pr++)

struct replicas {
	int32_t v[BROKERS];
	size_t n;
};

struct sim_log {
	int dir, future_dir, remembered_dir;
	int64_t bytes, future_bytes;
	bool is_stalled; /* the future replica never grows */
	bool is_listed;  /* in the topic's follower list */
	bool was_in_sync;
	bool is_short;        /* its broker has deleted the older half of the records */
	bool lacks_retention; /* after a cancelled move between log dirs, until a restart */
};

struct sim_topic {
	const char *name;
	const char *config[THROTTLE_SETTINGS], *config_before[THROTTLE_SETTINGS];
	int32_t n_parts; /* 0: the topic doesn't exist */
	bool is_deleting;
	bool is_born_with_list;  /* which no notification has announced */
	bool is_locked;          /* the controller may not write its node */
	const char *preset_list; /* of followers; stays known after a deletion */
};

struct sim_part {
	struct sim_topic *topic;
	const char *name;
	int32_t id, leader, epoch;
	struct replicas replicas;       /* none: deleted */
	unsigned isr, adding, removing; /* a bit per broker */
	int64_t bytes, writes;          /* writes: bytes per second */
	struct sim_log logs[BROKERS + 1];
	unsigned reported_isr; /* in Metadata */
	int32_t reported_epoch;
	int64_t reported_at;

	/* Only for plans and checks. */
	struct process *owner; /* NULL: in no plan */
	struct replicas original, target, foreign_target;
	int target_dirs[BROKERS + 1];
	int n_submissions, n_leader_changes;
	int32_t replaced_leader; /* by an election during the move; 0: none */
	int64_t unlisted_bytes;  /* copied without an entry in the follower list */
	bool may_be_cancelled;
	int64_t foreign_at; /* when another tool submitted foreign_target */
};

struct sim_dir {
	bool is_offline;
	int64_t other_bytes; /* files that aren't Kafka's */
};

struct sim_quota {
	struct quota_sample {
		int64_t bytes, first_at, last_at;
	} samples[12];
	size_t current;
	int64_t fetch_at[BROKERS + 1]; /* of the fetcher of each leader */
};

struct sim_broker {
	bool is_running, is_registered;
	int64_t died_at;
	struct sim_dir dirs[DIRS + 1];
	const char *config[THROTTLE_SETTINGS], *config_before[THROTTLE_SETTINGS];
	const char *applied[THROTTLE_SETTINGS];
	bool has_marker, shows_marker; /* SETTING_BARRIER */
	size_t n_notices;              /* that it has handled */
	int64_t next_notice_at, slow_until;
	struct sim_quota quota; /* with has_bursts */
};

/* A child of /config/changes. */
struct notice {
	int32_t broker;
	const struct sim_topic *topic;
};

/* What a broker has copied for one run. */
struct copied {
	int64_t total;
	int64_t excess; /* over the throttle, of the copies that Kafka limits */
	int64_t burst;  /* the same of all copies */
};
enum direction { RECEIVED, SENT, BETWEEN_DIRS, DIRECTIONS };

enum fate { ON_TIME, REQUEST_LATE, REQUEST_LOST, ANSWER_LATE, ANSWER_LOST };

/* One run, and the kafops process that drives it at the moment. */
struct process {
	struct world *w;
	int number;
	struct run_settings settings;
	struct run *saved; /* read from saved_text; NULL: the run hasn't started */
	struct strbuf saved_text;
	int64_t starts_at;
	bool is_finished;
	bool awaits_other; /* starts after the other run has ended */

	/* A kill loses these. `md` is NULL while no process exists. */
	struct model *md;
	struct gate *gate;
	struct run *run;
	struct driver *driver;
	struct run_saver saver;
	struct policy policy;
	struct port_write port;
	uint64_t saved_gen, intent_id;
	int64_t step_at;
	bool is_sending, has_save_failed, is_leaving;
	uint32_t session;
	bool is_connected;
	size_t n_seen; /* of world.writes */
	struct poll {
		int64_t at, next_at, sent_at;
		struct event *answer; /* on its way */
		uint8_t link;
		int64_t settings_sent_at;
		int64_t settings_at, changed_at; /* the next poll, and our last write */
	} polls[BROKERS + 1], cluster_polls[CLUSTER_POLLS];
	mono_ms sizes_from, settings_from; /* see struct need */
	int64_t listed_at, list_asked_at;  /* the polls of the controller's reassignments */

	/* Faults. */
	int64_t cut_until, slow_until, no_file_until, no_journal_until, paused_until;
	enum fate next_fate;

	/* Checks. */
	int64_t impaired_at;   /* the last time that it couldn't see or act */
	int64_t excused_until; /* its throttle may be missing */
	bool was_lowered;      /* its throttle, when more copies were running than that allows */
	int n_stops;           /* because the throttle didn't hold */
	struct copied traffic[BROKERS + 1][DIRECTIONS];
	int64_t last_copy_at;
	int64_t forecast_ms;        /* its upper end */
	int64_t stuck_at, alarm_at; /* when it first named a stall, and first needed a person */
	int64_t due, due_at;        /* the scheduled rate, and when no lower one was pending */
};

/* Moments of the first run. With a request, the moment is before the broker gets it. */
enum moment {
	AT_START,
	AT_RATE,
	AT_LIST,
	AT_DIR_REQUEST,
	AT_SUBMISSION,
	AT_ACCEPTED,
	AT_COPYING,
	AT_IN_SYNC,
	AT_DIR_ACCEPTED,
	AT_DIR_COPYING,
	AT_ELECTION,
	AT_RESTORE,
	MOMENTS
};

struct action;
typedef void fault_fn(struct world *w, const struct action *ac);
#define FAULT(name, is_harmless) fault_fn name;
#include "tests/sim/runs/faults.def"

struct action {
	fault_fn *fn; /* NULL: done */
	enum moment moment;
	int64_t delay, duration;
	struct sim_part *pt; /* chooses the brokers and the process */
	int32_t broker;      /* for the end of a fault */
};

/* Defects that the self-test adds, so that each check is seen to fail. */
enum defect {
	NO_DEFECT,
	SAVES_ONCE,
	SKIPS_JOURNAL,
	SENDS_TWICE,
	IGNORES_PARALLEL,
	IGNORES_LISTS,
	DOUBLES_RATE,
	HALVES_RATE,
	HIDES_FULL_DISK,
	NEVER_COMPLETES,
	LEAVES_RATE,
	IGNORES_PACING,
	RAISES_THROTTLE,
	HIDES_SHORT_LOG,
	FORGETS_OLD_LEADER
};

/* The consumer group that the first run may give way to. A time of 0 means never. */
struct sim_group {
	int64_t behind, over_since; /* ms; and since when it is beyond its limit and falls behind */
	int64_t slow_until, deleted_at, unknown_at;
	int64_t tolerates; /* it falls behind under a higher throttle; 0: any */
	bool may_halve;    /* no copy needs more than half of the throttle */
	bool is_overridden;
	/* The operator does this once, when the throttle has fallen to 1 MB/s. */
	void (*when_lowered)(struct world *w, const struct action *ac);
	const struct traffic *traffic;
};

struct world {
	uint64_t random;
	int64_t now;
	struct arena *ar;
	bool is_traced;
	bool is_polled;        /* kafops has no ZooKeeper */
	int overshoot_percent; /* of a follower's rate, as whole fetches cause it */
	bool has_bursts;       /* listed copies grow as under Kafka's quotas, not evenly */
	int64_t copy_speed;    /* the most for one copy that grows evenly; 0: no limit */
	enum defect defect;
	const char *failure; /* the first; it starts with the name of the check */

	int version; /* KAFKA_VERSION */
	int64_t volume;
	int n_early_elections;
	int64_t refuses_elections_until;
	int32_t n_brokers, controller, controller_epoch;
	int64_t election_at;
	int64_t held_until;             /* the controller's event thread */
	bool is_working_off;            /* requests that have waited for it */
	struct sim_part *stalled_parts; /* Metadata shows these until stalled_until */
	int64_t stalled_until;
	int64_t copies_from;    /* no copy between brokers grows before */
	int32_t stalled_target; /* only its copies wait for copies_from; 0: all do */
	int64_t skew;           /* of the processes' wall clock */
	bool hides_rates;       /* as up to Kafka 2.5.0 */
	bool locks_broker_configs, ignores_rates;
	struct notice *notices;
	size_t n_notices, cap_notices;
	struct sim_broker brokers[BROKERS + 1];
	struct sim_topic topics[TOPICS];
	struct sim_part parts[PARTS];
	size_t n_parts;
	struct znode_write *writes; /* ZooKeeper's log */
	size_t n_writes, cap_writes;
	struct flight *flights;
	size_t n_flights, cap_flights, n_requests;

	struct sim_group group;
	struct process processes[PROCESSES];
	int n_processes;
	struct action actions[ACTIONS];
	size_t n_actions;
	int64_t reached_at[MOMENTS]; /* 0: not yet */
	int use_percent;             /* of the throttle, if the scenario measures that */
	int64_t floor_ms;            /* of a long drain; see drains.c */
	int64_t last_fault_at;
	bool may_fail;        /* a fault may have kept a partition from its target */
	bool has_two_folders; /* so the runs don't see each other */
	bool were_throttles_wiped, were_brokers_lost;
};

/* world.c */
struct world *world_new(uint64_t seed, bool is_traced, bool is_polled);
void world_free(struct world **pp);
/* Runs until the runs and the faults have ended, or a check fails. */
void world_run(struct world *w);
void world_schedule(struct world *w, struct action ac);
void world_reach(struct world *w, const struct process *pr, enum moment moment);
int64_t draw(struct world *w, int64_t low, int64_t high);
wall_ms world_wall(const struct world *w);
wall_ms process_wall(const struct world *w);
void trace(struct world *w, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
void fail(struct world *w, const char *fmt, ...) __attribute__((format(printf, 2, 3)));

/* layouts.c */
typedef void layout_fn(struct world *w);
layout_fn small_drain, large_copy, two_runs, wide_drain, busy_drain, queued_dirs, random_layout;
layout_fn drain_of_eight, drain_of_four, unequal_targets;
layout_fn leader_drain, short_successor;
layout_fn short_copies, overshooting_targets, overshooting_targets_at_once, new_leader;
layout_fn unthrottled_copy, copies_to_one_dir, moves_to_one_dir;
layout_fn born_with_list, list_with_empty_item, slow_copies, many_dirs, behind_other_move;
layout_fn two_accounts, two_accounts_with_one_rate, nested_accounts, random_accounts;
layout_fn mixed_drain, small_copies, small_copies_of_two_runs, small_and_busy;
layout_fn growing_copies, small_behind_gate, small_and_one_large, runs_in_a_row;
layout_fn dirs_of_four_brokers;
layout_fn one_by_one, many_waves, two_targets, timed_copies, polite_copies, polite_copy;
void add_brokers(struct world *w, int32_t n, int64_t volume_mb);
/* The run gets the partitions that are added next. A `parallel` of 0 is the default. */
struct process *add_run(struct world *w, int64_t throttle_mb, int64_t parallel);
/* `now` and `then` are like "1,3/2": broker 3 has the replica in log dir 2. `then` may be NULL. */
struct sim_part *layout_add(struct world *w, int topic, const char *now, const char *then, int mb);

/* drains.c */
layout_fn drain_of_minutes, drain_on_slow_link, drain_with_stalled_target;
layout_fn ends_other_target_first, ends_inside_forecast;
/* With three replicas. The seed draws the partitions, and whether the brokers have racks. */
void drain_of_an_hour(struct world *w, int32_t n_brokers);

/* controller.c; the requests return Kafka's error code. */
unsigned replicas_mask(const struct replicas *list);
struct replicas replicas_among(const struct replicas *list, unsigned mask);
bool replicas_same(const struct replicas *a, const struct replicas *b);
bool part_is_moving(const struct sim_part *pt);
/* An empty target cancels. */
int16_t controller_reassign(struct world *w, struct sim_part *pt, struct replicas target);
int16_t controller_elect(struct world *w, struct sim_part *pt);
void controller_resign(struct world *w);
void controller_tick(struct world *w);

/* brokers.c */
extern const char *const dir_paths[DIRS + 1];
bool has_offline_dir(const struct sim_broker *br);
bool replica_is_online(const struct world *w, const struct sim_part *pt, int32_t id);
int64_t dir_used(struct world *w, int32_t id, int dir);
/* INT64_MAX: none. */
int64_t broker_rate(const struct world *w, int32_t id, enum throttle_setting setting);
void broker_kill(struct world *w, int32_t id);
void broker_start(struct world *w, int32_t id);
void broker_fail_dir(struct world *w, int32_t id, int dir);
int16_t broker_move_log(struct world *w, int32_t id, struct sim_part *pt, const char *path);
/* Copies at most so many bytes to the broker, and returns how many. */
int64_t broker_copy(struct world *w, struct sim_part *pt, int32_t id, int64_t most);
void brokers_tick(struct world *w);

/* quota.c. Grows the listed ones among the broker's copies for one tick. */
void quota_fetch(struct world *w, int32_t id, struct sim_part *const *copies, int64_t n);

/* configs.c */
void configs_load(struct world *w, int32_t id);
void configs_notify(struct world *w, int32_t broker, const struct sim_topic *tp);
void configs_tick(struct world *w, int32_t id);

/* znodes.c */
struct znode_write {
	int64_t at;
	const char *path;
	const char *data; /* NULL: deleted. Of a list: its children, each followed by a space */
	struct znode_stat stat;
	bool is_outdated;
};
void publish_cluster(struct world *w);
void publish_controller(struct world *w);
void publish_broker(struct world *w, int32_t id);
void publish_topic(struct world *w, const struct sim_topic *tp);
void publish_state(struct world *w, const struct sim_part *pt);

/* facts.c; false: nothing is due. */
bool facts_deliver(struct process *pr);
int64_t facts_draw_lag(struct process *pr);

/* polled.c */
bool polled_deliver(struct process *pr);
/* The process has written the config of a topic. */
fault_fn cache_stalls;
void polled_hasten_configs(struct process *pr);
void polled_list_moves(struct world *w, struct reassigning_list *list);

/* requests.c */
bool request_send(void *process, const struct request *rq, struct err *err);
/* Gives the fate to the request on its way, or else to the next one. */
void request_doom(struct process *pr, enum fate fate);
void requests_abandon(struct process *pr);
/* The controller's queue has a request from that time or earlier. */
bool requests_are_queued(const struct world *w, int64_t at);
void requests_tick(struct world *w);

/* process.c */
void process_tick(struct process *pr);
void process_kill(struct process *pr, int64_t downtime);
bool process_order(struct process *pr, struct run_order order);

/* checks.c */
void check_sent(struct process *pr, const struct request *rq, const struct command_item *it);
void check_submission(struct world *w, struct sim_part *pt, const struct replicas *target);
/* Before the controller makes the first replica the leader, on request. */
void check_election(struct world *w, struct sim_part *pt);
void check_discarded(struct world *w, const struct sim_part *pt, int32_t id);
void check_copy(struct world *w, const struct sim_part *pt, int32_t id, int64_t bytes);
void check_dir_copy(struct world *w, const struct sim_part *pt, int32_t id, int64_t bytes);
void check_excuse(struct process *pr);
void check_tick(struct world *w);
void check_end(struct world *w);
/* How many notes of the saved run contain `part`. */
size_t count_notes(const struct process *pr, const char *part);

/* faults.c */
void faults_draw(struct world *w);
void fault_apply(struct world *w, const struct action *ac);

/* pacing.c. All of it is about the first run. */
layout_fn pacing_add_timetable, pacing_add_group;
fault_fn group_is_slow, group_stops, group_is_deleted, coordinator_dies, group_needs_bandwidth;
fault_fn quits_for_group, continues_despite_group;
fault_fn operator_quits;
void pacing_tick(struct world *w);
int64_t pacing_due(const struct process *pr);
void pacing_check_start(struct world *w, const struct sim_part *pt);
void pacing_check_left(struct process *pr);
layout_fn follows_each_step, falls_and_returns_once, rarely_tries_again;
layout_fn names_ignored_group, names_deleted_group, names_unknown_group, returns_at_once;

/* scenarios.c */
struct scenario {
	const char *claim;
	layout_fn *layout;
	fault_fn *fault, *next_fault;   /* may be NULL */
	void (*check)(struct world *w); /* in addition; may be NULL */
	unsigned moments;               /* a bit for each; 0: all */
	enum defect defect;
	const char *failure;  /* the check that must find the defect */
	int mean_use_percent; /* the least mean of `use_percent` over all variants */
	int more_rounds;      /* for a random layout */
};
extern const struct scenario scenarios[];
extern const size_t n_scenarios;

#endif
