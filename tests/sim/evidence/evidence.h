/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The histories of evidence (tests/sim/README): what their files share.
 * All times are milliseconds on the clock of sim.c. A broker is its index, and a set of brokers is
 * a bit mask.
 */
#ifndef TESTS_SIM_EVIDENCE_EVIDENCE_H
#define TESTS_SIM_EVIDENCE_EVIDENCE_H

#include "tests/sim/sim.h"

struct timeline;
struct wire_writer;

enum {
	MOST_BROKERS = 6,
	MOST_REPLICAS = 4,
	MOST_TOPICS = 220,
	MOST_PARTITIONS = 260,
	MOST_STATES = 48,
	NOBODY = -1,
	FIRST_PORT = 9000,
	KAFKA_MS = 2000,   /* until the brokers know a change */
	PROBE_MS = 10000,  /* until a watcher has probed a controller, and has given up */
	COMPARE_MS = 4000, /* until a watcher has compared an old cache with two others */
	HEALTHY_MS = 5000  /* `wait` wants to see HEALTHY for so long */
};

static const int64_t NEVER = INT64_MAX / 2;

static inline unsigned bit(int broker)
{
	return broker == NOBODY ? 0 : 1u << broker;
}

/* ---- the true cluster ---- */

struct true_topic {
	char name[250];
	int first, n_partitions; /* in true_state.partitions */
	int min_isr;
};

struct true_partition {
	int8_t replicas[MOST_REPLICAS], n_replicas;
	int8_t leader, adding, removing; /* or NOBODY */
	uint8_t isr;
	int32_t epoch;
};

enum outage { OUTAGE_OFFLINE, OUTAGE_UNDER_MIN, OUTAGE_UNDER, OUTAGE_MOVING, OUTAGES };

struct true_state {
	int64_t since, until;
	int64_t offset; /* of the metadata log, at `since` */

	/* What the controller writes, and the caches repeat. */
	struct true_partition partitions[MOST_PARTITIONS];
	bool has_topic[MOST_TOPICS];
	unsigned unregistered;
	int controller;

	unsigned dead, paused;
	unsigned cut_off; /* from ZooKeeper or the controllers */
	unsigned frozen, lagging;
	unsigned unreachable; /* the network drops the packets between them and kafops */
	bool controller_hangs;
	bool controller_loads; /* it is new, and answers nothing yet */
	bool is_suspended;     /* the console */

	/* Derived. */
	unsigned down, silent, out_of_sync;
	unsigned needed; /* a stop would take a partition below its min ISR */
	bool lacks_controller, has_move;
};

struct true_cluster {
	bool is_kraft;
	int n_brokers, first_id;
	struct true_topic topics[MOST_TOPICS];
	int n_topics, n_partitions;
	struct true_state states[MOST_STATES];
	int n_states;
	int64_t lag;                        /* of a lagging cache */
	int64_t usual_lag[MOST_BROKERS];    /* of each cache */
	int64_t cached_until[MOST_BROKERS]; /* the cache shows the state of that time */
};

/* ---- kafops and its network ---- */

struct link {
	int64_t delay;    /* of each answer */
	int64_t transfer; /* of the full Metadata */
	int64_t work;     /* of a broker, for each answer */
	int64_t lookup;   /* of a host name */
};

enum watcher_kind { WATCHER_CONSOLE, WATCHER_STATUS, WATCHER_STOP, WATCHER_WAIT, WATCHER_KINDS };

/* One process of kafops at a time, behind a link of its own. */
struct watcher {
	struct history *history;
	enum watcher_kind kind;
	struct task *task;
	uint64_t random;
	FILE *output; /* its standard output and standard error; NULL: ours */
	int signal;
	int64_t link_free; /* when its link has carried all answers so far */
	int64_t answered;  /* when it put the last question that has an answer */
};

struct history {
	struct sim *sim;
	char title[100];
	const char *wanted; /* the history is played only if its title has this pattern */
	struct true_cluster cluster;
	uint64_t random; /* of the steps, so that a change of kafops doesn't change them */
	struct link link;
	bool has_link; /* until then, the link is fast */
	size_t metadata_bytes;
	/* The fault hits `victim`, which makes `partner` unsafe to stop. */
	int victim, partner;
	int stale; /* has the old cache, or is NOBODY */
	struct watcher console, command;
	bool hides_shrink; /* the controller's old cache lacks a short ISR, and so may the sample */
	bool has_ended;
	bool is_verbose;    /* the tape has each answer of a broker */
	uint64_t n_answers; /* that the judge has compared with the truth */
};

/* ---- system.c: threads, descriptors and clocks for the real program ---- */

/* `watcher` may be NULL. */
struct task *task_start(struct watcher *watcher, void (*run)(void *arg), void *arg);
bool task_is_done(const struct task *task);
void task_sleep(int64_t ms);
/* Ends the present sleep or poll of the task. */
void task_wake(struct task *task);
struct watcher *task_watcher(void);
/* Runs `script` and the tasks that it starts, until all have ended. */
void system_run(struct history *history, void (*script)(void *history));

/* An eventfd, or a socket if it has a connection. */
struct descriptor {
	struct connection *connection;
	uint64_t counter;
	struct task *waiter;
};

int descriptor_open(struct connection *connection);
/* NULL: it is a real one. */
struct descriptor *descriptor_find(int fd);
void descriptor_notify(struct descriptor *descriptor);

/* ---- network.c: sockets, and the brokers' side of them ---- */

void network_begin(struct history *history);
void network_end(void);
/* The true state has changed. */
void network_follow(void);
short connection_events(const struct connection *connection);
void connection_close(struct connection *connection);

/* ---- answers.c ---- */

enum request_kind {
	REQUEST_LOCAL,
	REQUEST_FOR_CONTROLLER,
	REQUEST_FOR_ZOOKEEPER /* on KRaft, it is local */
};

/* `frame` has no size prefix. */
enum request_kind request_kind_of(const char *frame, size_t n);
/* Writes the answer with its size prefix. Returns a few words for the tape. */
const char *answer_request(
	struct history *history, int broker, const char *frame, size_t n, struct wire_writer *out);
size_t answer_metadata_bytes(const struct true_cluster *cluster);

/* ---- cluster.c ---- */

void cluster_begin(struct history *history, int n_long_names);
static inline struct true_state *true_now(struct true_cluster *cluster)
{
	return &cluster->states[cluster->n_states - 1];
}

/* Returns a copy of the true state. Edit it, and call change_end. */
struct true_state *change_begin(struct history *history);
void change_end(struct history *history, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* The state that the broker's cache shows, and its applied offset. */
const struct true_state *cached_state(struct history *history, int broker, int64_t *offset);
int64_t offset_at(const struct true_state *state, int64_t time);
unsigned replicas_of(const struct true_partition *partition);
bool has_outage(const struct true_cluster *cluster, const struct true_state *state, int topic,
	int number, enum outage outage);
/* Kafka itself needs the session's time to notice a pause. */
bool state_is_healthy(const struct true_state *state);
/* Nothing justifies an alarm or a doubt. */
bool state_is_calm(const struct true_state *state);

/* ---- history.c ---- */

/* A number from `least` to `most`. */
int64_t draw(uint64_t *random, int64_t least, int64_t most);
/* Metadata shares the link, and may wait for the request before it. */
int64_t link_reading(const struct link *link);
/* Of a screen that names no age. */
int64_t link_most_age(const struct link *link);
/* Until a console sees that the cluster is healthy. */
int64_t link_patience(const struct link *link);
/* A new process also connects, and reads the log dirs and the configs. */
int64_t link_first_patience(const struct link *link);
void history_play(void *arg);

/* ---- watchers.c ---- */

extern const char *const watcher_names[WATCHER_KINDS];

void watcher_start(struct watcher *watcher, struct history *history, enum watcher_kind kind);
void watcher_end(struct watcher *watcher);
/* Has the judge read the report of an incident. */
void watcher_report(struct watcher *watcher);

/* ---- judge.c ---- */

enum question_kind { IS_HEALTHY, IS_SAFE, HAS_MOVED };

struct answer {
	const char *question; /* for a failure */
	enum question_kind kind;
	int broker; /* of IS_SAFE */
	int64_t asked;
	bool is_yes;
	const char *text;
	int64_t age;          /* that a screen shows */
	int64_t needs_ms;     /* a command takes so long by design */
	bool has_seen_health; /* a console has ended its first reading */
};

/* Each judges an answer of this moment. */
void judge_command(struct history *history, const struct answer *answer);
void judge_screen(struct history *history, const struct answer *answer);
void judge_text(struct history *history, const char *source, const char *text);
void judge_events(struct history *history, const struct timeline *timeline);

#endif
