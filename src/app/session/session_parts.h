/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of app/session share. Each file calls only those that are listed before it, and session.c calls all. */
#ifndef APP_SESSION_SESSION_PARTS_H
#define APP_SESSION_SESSION_PARTS_H

#include "app/session/session.h"
#include "base/err.h"
#include "core/cluster/appraisal.h"
#include "core/groups/peek.h"
#include "core/rounds/round.h"
#include "io/kafka/kclient.h"
#include "io/polls/hint.h"
#include "io/polls/needs.h"

struct evq;
struct memory;
struct port_write;
struct rdk;
struct reach;
struct trace;
struct trace_writer;
struct zk;

/* What is kept of deletions (io/files/memory). */
struct keeper {
	bool is_on;
	bool only_reads;         /* in a watcher, which must not hold the lock */
	struct memory *memory;   /* NULL: the cluster isn't known yet, or nothing can be kept */
	char *cluster_id;        /* whose it is, or would be; NULL: not known yet */
	bool is_due;             /* something is to be written */
	bool is_writing;
	bool has_failed;         /* that was said */
	bool is_unread;          /* the file was damaged or can't be read */
	uint64_t topics_gen;     /* of the cluster at the last reading */
	uint64_t n_away;         /* the replicas that were down or out of sync then */
	mono_ms next;            /* not before */
};

/* The appraisal of topics before their deletion. */
struct inquiry {
	uint64_t id;
	void (*fn)(void *ctx, const struct appraisal *ap); /* NULL: there is none */
	void *ctx;
	struct strset topics;
	uint32_t first_round;
	wall_ms first_seen;
	bool is_brief;
	wall_ms recent;          /* with `is_brief`: the time that the last round has searched for */
	struct appraisal ap;
};

/* The rounds about groups (session_traffic.c). */
/* A reading of records, which may connect before it gets its step. */
struct round_reading {
	struct rdk *rdk;         /* NULL: none */
	mono_ms started;         /* {0}: it has no step */
};

struct rounds {
	struct traffic_round round;
	bool is_open;
	bool awaits_step;        /* of the kafka thread */
	bool awaits_consumers;   /* of ZooKeeper */
	mono_ms consumers_due;   /* for NEED_ACTIVITY */
	mono_ms begun;           /* the last full round; before the first, the first need for one */
	uint32_t n_offline;      /* partitions, when that round began */
	mono_ms topics_begun;    /* the same, also counting rounds without the groups */
	mono_ms requested;       /* a round begins then; {0}: no */
	mono_ms topics_requested; /* the same for a round that may leave the groups out */
	bool has_new_rows;       /* a view shows logs that the last round has left out */
	bool has_due_activity;   /* activity_is_due, after the last round or the last new need */
	bool spares_sizes;       /* rounds_spare_sizes, when the polls last got their needs */
	struct round_reading tails, search;
};

struct peeking {
	struct arena *ar;        /* owns `peek` */
	struct peek *peek;       /* NULL: none */
	uint32_t id;             /* of the last reading */
	struct rdk *reading;
	struct event *answer;    /* owns the contents */
};

/* The topics whose configs are needed (session_configs.c). */
struct config_needs {
	bool is_on;
	bool repeats;            /* the session keeps polling */
	bool fills;              /* a console reads the other topics too */
	struct poll_subjects changed; /* by kafops, and not read since */
	struct poll_subjects fill;
	struct hint hint;
	mono_ms hinted;          /* the last change hint; {0}: the cluster gives none */
	mono_ms next_choice, next_fill;
	uint64_t n_answers;      /* at the last choice */
};

/* The ports, open. */
struct live {
	struct evq *queue;       /* NULL in a replay */
	struct zk *zk;           /* NULL: ZooKeeper is not asked */
	struct kclient *kafka;   /* NULL: brokers are not asked */
	bool may_write;          /* the adapters were made so */
	int64_t n_rights_queries;
	bool may_validate;       /* requests that only validate a change may be sent */
	struct reach *reach;
	struct trace_writer *record;
	struct keeper keeper;
	struct inquiry inquiry;
	struct peeking peeking;
	struct rounds rounds;
	struct event *taken;     /* from the queue, not yet with the model */
	bool is_begun;           /* the first of them is with the model in part */
	struct config_needs configs;
	struct needs needs;      /* the next snapshot for the kafka thread */
	bool is_away;            /* session_set_away */
	mono_ms next_dir_check; /* of need_failed_dirs */
	struct broker_address bootstrap[SERVERS_MAX]; /* if there is any, the brokers are those that these name */
	size_t n_bootstrap;
};

/* A trace being played. */
struct player {
	dur_ms start; /* where playing begins, also after the end */
	struct trace *trace;     /* NULL: live */
	size_t next;             /* index of the first event not yet applied */
	dur_ms at;               /* where the trace's clock stands */
	double rest;             /* the part of a millisecond that it is ahead of that */
	bool paused;
	double speed;
	mono_ms real;            /* when `at` was last moved */
	dur_ms reached;          /* the session's clock; behind `at` until the events up to there are applied */
	void (*on_step)(void *ctx);
	void *step_ctx;
};

struct session {
	struct model *model;
	struct port_write *port; /* NULL: read-only */
	void (*on_outcome)(void *ctx, const struct outcome *oc);
	void *outcome_ctx;
	struct declarations declared;
	struct live live;
	struct player play;
	mono_ms mono;
	wall_ms now;
	char zookeeper[1024];
	char message[ERR_TEXT_MAX];
};

/* session_state.c */
void live_record(struct session *ss, const struct event *ev); /* in the trace */
bool live_is_registered(const struct broker *br);
/* The addresses of the brokers that are registered: each listener for security.protocol. Free the array; the hosts stay the cluster's. */
struct broker_address *live_addresses(const struct session *ss, size_t *n);
/* A static text; NULL when a broker is up. */
const char *live_why_no_brokers(const struct session *ss);

/* session_records.c */
struct rdk_options;
/* rdk_connect, with the session's brokers and login added to `opt`. */
struct rdk *live_connect_reading(struct session *ss, struct rdk_options opt, enum traffic_kind kind, struct err *err);

/* session_peek.c */
void peek_take(struct session *ss, struct event *ev); /* takes `ev` */

/* session_memory.c */
/* Reads what is kept once it is known of which cluster, writes what is new. */
void keeper_turn(struct session *ss);
dur_ms keeper_wait(const struct session *ss); /* until it needs a turn; -1: it doesn't */
/* Writes what was not written yet, and waits for that. */
void keeper_end(struct session *ss);

/* session_configs.c */
void configs_choose(struct session *ss); /* puts the due topics into the snapshot */
void configs_take_applied(struct config_needs *configs, const struct event *ev);
void configs_take_outcome(struct config_needs *configs, const struct event *ev);
void configs_fini(struct config_needs *configs);

/* session_needs.c */
void live_pass_needs(struct session *ss);

/* session_traffic.c */
dur_ms rounds_wait(const struct session *ss); /* until rounds_turn begins one; -1: never */
/* These return true if a round has ended. */
bool rounds_take_consumers(struct session *ss, struct event *ev); /* takes `ev` */
bool rounds_turn(struct session *ss);
bool rounds_take(struct session *ss, enum traffic_kind kind); /* after the model has taken the event */
void rounds_fini(struct rounds *ro);

/* session_consumers.c */
void consumers_init(struct session *ss); /* if it has ZooKeeper */
void consumers_begin_round(struct session *ss, bool has_groups);
void consumers_take(struct session *ss, struct event *ev); /* takes `ev` */

/* session_inquiry.c */
void inquiry_take_round(struct session *ss); /* after its end */

/* session_live.c */
bool live_open(struct session *ss, const struct options *opt, struct reach *reach, struct session_ask ask, struct err *err)
	__attribute__((warn_unused_result));
void live_close(struct live *li);
bool live_drain(struct session *ss);

/* session_replay.c */
bool player_open(struct session *ss, const struct options *opt, struct err *err) __attribute__((warn_unused_result));
void player_tick(struct session *ss); /* moves the trace's clock on by what really went by; it stops at the last event */
bool player_drain(struct session *ss);
dur_ms player_wait(const struct player *pl);

enum { SESSION_DRAIN_MS = 5, SESSION_DRAIN_CHUNK = 256, SESSION_GATHER = 256 /* a batch command: events worth a turn */ };

#endif
