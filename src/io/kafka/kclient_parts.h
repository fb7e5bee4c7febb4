/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What the files of io/kafka/kclient share. Nobody else includes this.
 *
 * One thread: inbox → connections take a turn → what is due is asked → what of the first round is given up is told → poll(2). An answer comes
 * in a connection's turn and becomes an event there; what it says of the list of brokers is taken after the turn, for then connections may go.
 */
#ifndef IO_KAFKA_KCLIENT_PARTS_H
#define IO_KAFKA_KCLIENT_PARTS_H

#include <pthread.h>
#include <stdatomic.h>

#include "base/err.h"
#include "base/units.h"
#include "io/kafka/kclient.h"
#include "io/polls/schedule.h"
#include "kconn.h"
#include "recheck.h"
#include "remote.h"
#include "request.h"

struct event;
struct kafka_write;
struct pollfd;

enum { KCLIENT_MAGIC = 0x6b636c31 };

struct klink;

/* A request that is out, for its answer. */
struct kask {
	struct klink *ln;
	enum poll_kind kind;
	mono_ms asked;
	bool is_out;
	size_t next_subject;      /* of a poll that goes to each broker */
	dur_ms took;              /* the last time, without the wait behind other requests; -1: it was never answered */
};

enum answering {
	ANSWERS_IN_TIME,
	ANSWERS_LATE, /* other brokers take its polls */
	ANSWERS_NOT   /* the model knows that too, and `err` names the request */
};

/* The connection to one broker. */
struct klink {
	struct kclient *kc;
	int32_t id;               /* as schedule has it */
	char *host;
	int port;
	struct kconn *conn;       /* NULL: none */
	bool is_ready;            /* takes part in the next turn */
	bool has_lost;            /* a request, in this turn */
	enum answering answering;
	mono_ms listened;         /* for silence it counts from here: before, we did not listen ourselves */
	uint8_t state;            /* enum link_state */
	uint8_t step;             /* as in struct link_info, like is_held */
	bool is_held, was_tried;
	bool has_lost_probe;      /* it connects again, to show that only its controller hangs */
	bool is_unlisted;         /* a bootstrap server, as in schedule_unlisted */
	bool is_alias;            /* its own Metadata lacks its address, as with a load balancer */
	uint8_t map;              /* enum link_map */
	bool is_settled;          /* it was up or has failed, so the map's first check is over */
	struct err map_err;       /* with LINK_MAP_WRONG */
	int32_t tries;            /* since it was last up */
	dur_ms backoff;           /* of the last failure; 0 once a connection has held */
	mono_ms retry_at;
	bool wants_back;          /* it was lost while in use: back without anything being due */
	mono_ms up_at, last_answer, told_at;
	mono_ms answer_before;    /* the one before the last */
	dur_ms latency;           /* -1 unknown */
	dur_ms connect_time;      /* until it was ready to log in; -1 unless it awaits its turn */
	struct err err;           /* of the last failure */
	bool is_err_own;          /* a connection to this broker has wrapped `err` with its name and address */
	dur_ms login_wait;        /* after this broker alone refused the login; 0: it did not */
	size_t n_tried;           /* listeners, since it was last up */
	unsigned unsupported;     /* bits of enum poll_kind: told that it does not offer it */
	struct kask asks[POLL_KINDS];
	struct kask ping;         /* ApiVersions, only to see that the broker answers */
	struct call_queue calls;  /* open on `conn` */
	struct remote_conn remote;
	mono_ms applied_asked;    /* KRaft: when its last offset was requested, by a handshake, a ping or a poll */
};

/* An answer that has come in part. */
struct arriving {
	mono_ms requested, heard;
};

struct kclient {
	uint32_t magic;
	struct kclient_options opt; /* bootstrap and client_id are not used: below */
	struct address_list bootstrap;
	char *client_id;
	struct poll_times times;

	struct thread *thread;
	int wake;                 /* eventfd */
	atomic_bool stop;
	pthread_mutex_t lock;     /* guards the following */
	struct needs passed;      /* by kclient_need */
	bool is_passed_new;
	struct traffic_step *passed_step;
	struct kafka_write *write; /* NULL: nothing can be changed. Its inbox is under the lock, the rest of it the thread's */
	pthread_mutex_t out_lock; /* guards q */
	struct evq *q;            /* NULL when nobody listens any more */

	/* The kafka thread's. */
	mono_ms now;
	struct schedule *polls;
	struct guarded *guard;
	struct forwarded *forwarded;
	struct recheck recheck;
	struct traffic_step *step; /* NULL: none is open */
	struct step_lane *lanes;  /* of the step, by broker */
	size_t n_lanes;
	struct step_lane *off_link; /* has the step's one call that is not on a link; NULL: none has */
	bool is_kraft;            /* without ZooKeeper, a broker has reported that mode */
	struct klink **links;
	size_t n_links;
	struct needs needs;       /* without brokers in it, `told` and the bootstrap servers count */
	struct address_list told;        /* by the last Metadata of all topics */
	bool is_list_new;         /* to be taken after the turn */
	size_t next_subject[POLL_KINDS]; /* of the cluster's polls */
	struct traffic_subject subjects[POLL_SUBJECTS_MAX]; /* of the poll that is being encoded */
	int32_t controller;       /* as the last Metadata named it */
	char *cluster_id;         /* that the map must lead to: ZooKeeper's, else the first that a broker reports */
	bool has_metadata;        /* some of all topics came */
	bool is_asked_told;
	bool had_first_round;
	mono_ms first_report;     /* when the fastest broker answered a poll about itself; {0}: none has */
	mono_ms next_ping;        /* {0}: none is planned */
	bool was_answered;        /* anything, by anybody */
	dur_ms took[POLL_KINDS]; /* for polls to any broker: the time of the last answer; -1: none yet */
	struct err best;          /* of failures so far the one that helps most */
	bool is_login_proven;     /* a broker has accepted it, and none was alone in refusing it */
	mono_ms next_login;       /* else none begins before that */
	mono_ms login_recheck; /* another process has the turn to log in; {0}: no */
	bool has_shared_turn;
	dur_ms login_wait;        /* after the last refusal; 0: there was none */
	atomic_bool is_login_open; /* a login that no broker has accepted yet awaits its answer */
	atomic_bool wants_retry;  /* kclient_retry was called */
	atomic_bool wants_recheck; /* kclient_recheck_map was called */
	struct err refused;       /* guarded by lock: why the login was refused, as long as no broker accepts it */
	struct pollfd *fds;       /* of the next wait */
	bool **marks;             /* for each of them, what an event sets; may be NULL */
	size_t n_fds, cap_fds, cap_marks;
	mono_ms until;            /* the end of that wait; {0}: none */
	struct arriving *arriving; /* at the start of that wait */
	size_t n_arriving, cap_arriving;
};

/* ---- kclient ---- */
/* Takes `ev`. */
void kclient_emit(struct kclient *kc, struct event *ev);
/* How long a broker may take to connect, or to answer. */
dur_ms kclient_patience(const struct kclient *kc);
/* For a new connection with the client's settings. */
struct kconn_where kclient_where(struct kclient *kc, int32_t broker, const char *host, int port);
/* The next wait ends when `conn` can go on, which also sets *is_ready. Both may be NULL. */
void kclient_watch(struct kclient *kc, const struct kconn *conn, bool *is_ready);
void kclient_wake_at(struct kclient *kc, mono_ms at); /* {0}: never */
/* Ends the wait of the kafka thread. Thread: any. */
void kclient_wake(struct kclient *kc);

/* ---- kclient_links ---- */
/* Makes the connections be those to whom the lists say. */
void klinks_take_list(struct kclient *kc);
void klinks_free(struct kclient *kc);
struct klink *klink_find(const struct kclient *kc, int32_t id);
/* Those that are ready go as far as they can; those that are wanted begin. */
void klinks_turn(struct kclient *kc);
/* ZooKeeper names the cluster. If brokers have named another one, the map is checked again. */
void klinks_take_cluster_id(struct kclient *kc, const char *id);
const struct klink *klinks_find_map(const struct kclient *kc, enum link_map map);
/* `conn` is not a link, and has failed. If its login was refused, all logins pause, and links that are not up end.
 * If it found the map wrong, its link fails, too. */
void klinks_take_failure(struct kclient *kc, const struct kconn *conn, const struct err *why);
/* Fails the links that aren't up. They would be refused too, and each refusal counts. */
void klinks_hold(struct kclient *kc, const struct klink *except, int32_t refuser, const struct err *why);
void klinks_watch(struct kclient *kc); /* as kclient_watch */
void klink_tell(struct klink *ln);
int32_t klink_broker(const struct klink *ln); /* BROKER_NONE for a bootstrap server */
/* ln->err, without the "broker 3: " where the event says which. */
const char *klink_why(const struct klink *ln);

/* ---- kclient_login ---- */
/* When this connection may begin, for the sake of its login; {0}: at any time. */
mono_ms klogin_due(const struct klink *ln);
/* Lets the connections log in that may do so now. */
void klogin_turn(struct kclient *kc);
/* False: the login was refused, and this broker must not get it again yet. */
bool klogin_may_try(const struct kclient *kc, int32_t broker, struct err *err);
void klogin_accepted(struct kclient *kc);
/* No connection may try the login for now. */
void klogin_hold(struct kclient *kc, const struct err *why);
/* The login was refused, as ln->err says. True: no connection may try it for now. */
bool klogin_refused(struct klink *ln);
void klogin_retry(struct kclient *kc);

/* ---- kclient_asks ---- */
/* All that is due. */
void kasks_send(struct kclient *kc);
/* Events for what is given up, bits of enum poll_kind. `ln` NULL: of the cluster's polls. */
void kasks_give_up(struct kclient *kc, const struct klink *ln, unsigned kinds);
/* The end of the first round, once it is there. */
void kasks_settle(struct kclient *kc);
void kasks_give_up_controller(struct klink *ln);
/* After the next attempt to connect. If that has failed too, the whole broker is the cause. */
void kasks_report_lost_probe(struct klink *ln);
/* Keeps the error that helps most. */
void kasks_note(struct kclient *kc, const struct err *err);

/* ---- kclient_silence ---- */
/* From now on, the broker's silence counts. Returns `as`. */
struct kask *kasks_open(struct kask *as);
/* Of a poll or a ping on the broker's own connection. False: the broker hasn't answered. */
bool kasks_note_answer(struct kask *as, const struct call_result *result);
void kasks_send_pings(struct kclient *kc);
/* When the broker becomes late or silent, unless it answers; {0}: never. */
mono_ms kasks_silent_at(const struct klink *ln);
/* The answer to a request from `sent` or before has been arriving, and may fill kafops's link. */
bool kasks_is_behind_answer(const struct kclient *kc, mono_ms sent, mono_ms since);
/* Sends ApiVersions, unless a poll is open. On KRaft, the answer has the applied offset. */
void kasks_ping(struct klink *ln);
/* Marks the broker as late or silent when kasks_silent_at has passed. */
void kasks_note_silence(struct klink *ln);
void kasks_end_silence(struct klink *ln); /* after any answer */
/* Polls can wait behind a slow request of a round. A ping on the second connection then shows that the broker isn't silent. */
void kasks_bypass(struct klink *ln);
mono_ms kasks_bypass_at(const struct klink *ln); /* {0}: no ping is needed */
/* When a batch command goes on without the first answers of this broker; {0}: never. */
mono_ms kasks_too_slow_at(const struct klink *ln);
/* The link waits for the list of moves, much longer than for the broker's other answers. */
bool kasks_is_held_by_controller(const struct klink *ln);

/* ---- kafka_write ---- */
struct kafka_write *kafka_write_new(struct kclient *kc);
/* With all else that is in the inbox, so that a request meets the brokers that were named before it. Under the lock. */
void kafka_write_take_inbox(struct kafka_write *kw);
/* As far as possible without waiting. */
void kafka_write_turn(struct kafka_write *kw);
size_t kafka_write_count(const struct kafka_write *kw); /* requests under way; `kw` may be NULL */
struct kconn *kafka_write_conn(const struct kafka_write *kw, size_t index);
void kafka_write_watch(struct kafka_write *kw); /* as kclient_watch */
/* Tells of all that is not over. To be called before kafka_write_free by the kafka thread when it ends. */
void kafka_write_end(struct kafka_write *kw);
void kafka_write_free(struct kafka_write **pp);

#endif
