/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What io/zookeeper/zk.c (owner and UI side), io/zookeeper/zk_session.c and io/zookeeper/zk_reads.c (completion side), io/zookeeper/zk_lanes.c (more
 * sessions to read by), io/zookeeper/zk_near.c (where Kafka is when it isn't here), io/zookeeper/zk_rounds.c (between sessions), io/zookeeper/zk_log.c (the library's log), io/zookeeper/zk_relayed.c (the relay's reports), io/zookeeper/zk_tell.c (the state of the connection) and io/zookeeper/zk_write.c
 * (what is changed) share. For these and io/zookeeper/zk_consumers.c only. The story is at the head of zk.c.
 */
#ifndef IO_ZOOKEEPER_ZK_PARTS_H
#define IO_ZOOKEEPER_ZK_PARTS_H

#include <pthread.h>
#include <stdatomic.h>
#include <zookeeper/zookeeper.h>

#include "base/secret.h"
#include "core/cluster/event.h"
#include "io/net/resolve.h"
#include "io/zookeeper/zk.h"
#include "zk_watch.h"

struct zk_change;
struct zk_consumer_scan;
struct zk_near;
struct zk_read;
struct zk_refused;
struct zk_relay;

enum { ZK_MAGIC = 0x7a6b3031, HANDLE_MAGIC = 0x7a6b6831, TELL_FAILURE_EVERY_MS = 500 /* of attempts to connect */ };

enum root_state { ROOT_UNKNOWN, ROOT_ABSENT, ROOT_PRESENT, ROOT_UNREADABLE };

enum { ZK_LANES_MORE = 3 };

/* KeeperException.Code.SESSIONCLOSEDREQUIRESASLAUTH of servers from 3.6 on: they take nobody who hasn't logged in. */
enum { ZK_LOGIN_DEMANDED = -124 };

/* A session by which is read. */
struct zk_lane {
	struct zk_handle *h;
	zhandle_t *own;         /* to be closed; NULL of the first, which is the handle's */
	zhandle_t *zh;          /* under the turn; NULL until it is up */
	size_t out;             /* under the turn: reads that it owes an answer to */
};

/* All that hangs on one library handle. Freed by the owner when the handle's threads are joined. */
struct zk_handle {
	uint32_t magic;
	struct zk *zk;
	uint32_t epoch;
	bool with_readonly;

	zhandle_t *owners_zh;   /* owner */
	bool is_up;             /* under zk->lock */
	atomic_bool is_closing; /* set by the owner: ask for nothing more */
	atomic_bool is_probing;
	atomic_llong probe_at;
	atomic_size_t out;      /* calls that the library owes an answer to */
	atomic_llong answer_at, answer_boot; /* monotonic; the clock that runs on in suspend */
	atomic_llong silence_boot;           /* when an answer came after a silence longer than the session time-out */
	atomic_int timeout_ms;  /* negotiated */

	/* One completion thread at a time, for a batch command may have several. Before zk->lock. */
	pthread_mutex_t turn;
	/* under the turn */
	struct zk_lane lanes[1 + ZK_LANES_MORE];
	size_t n_lanes, n_up;   /* begun besides the first, and those of them that came up */
	zhandle_t *zh;
	bool is_dead;
	struct zk_watch *watch; /* NULL until the root is there */
	struct zk_read *reads, *free_reads;
	struct zk_refused *refused;
	size_t n_refused, cap_refused;
	unsigned want_seen;
	struct zk_consumer_scan *scan; /* of /consumers; NULL: none is in progress */

	/* under the turn: the chroot */
	enum root_state root;
	size_t root_len;        /* bytes of the prefix that `root` is about */
	size_t prefix_len;      /* bytes of the prefix being looked at */
	bool is_root_reading, is_root_dirty;
	enum root_state searched_state; /* to be told when the search for Kafka elsewhere is over */
	struct zk_near *near;   /* the last search for Kafka elsewhere; NULL: none */
};

/* What the relay has reported about the attempt under way. */
struct zk_relayed {
	enum link_step step;
	unsigned rejections;    /* failures that other settings or certificates would fix */
	bool is_rejected;       /* by all reachable servers, or a login was refused */
};

struct zk {
	uint32_t magic;
	struct zk_options opt;
	struct secret digest;   /* opt.digest is this, or NULL */
	struct zk_relay *relay; /* NULL for a plain connection. With it, `addrs` has its ports and never changes */
	bool has_credentials;   /* of --zk-auth */
	struct thread *owner;
	atomic_bool stop;
	struct zk *next_registered;

	pthread_mutex_t lock;
	pthread_cond_t changed;
	/* under the lock */
	struct zk_handle *h;    /* the one in use */
	bool is_lost;           /* h is to be replaced */
	bool is_all_read;       /* of a batch command: no session is needed any more, unless opt.may_write: then it has one session */
	bool wants_consumers;   /* the owner is to begin a scan */
	struct zk_change *changes; /* without an outcome, oldest first */
	struct conn_info conn;
	uint32_t epoch;
	mono_ms told_at;        /* last EV_CONN */
	bool is_untold;
	char unresolved[160];
	struct resolve_result addrs;
	unsigned failures;      /* of the attempt under way */
	unsigned refusals;      /* those of them after which nothing gets better by waiting */
	mono_ms refused_since;  /* every attempt since then had nothing but refusals; {0}: the last one had not */
	struct zk_relayed relayed;
	bool is_taken;          /* a server took the connection of the attempt under way, and has said nothing yet */
	bool awaits_watcher;    /* the server answered; the session watcher decides whether that is a session */
	/* 1 + a server of opt.connect; 0 none: */
	size_t tried;           /* the last that the library's log named */
	size_t stranger;        /* the last that answered, but not as ZooKeeper does */

	struct {                /* for a server with a quorum, while the session is with one that has none */
		zhandle_t *zh;  /* owner; NULL: no search goes on */
		bool is_found;  /* under the lock */
		mono_ms due;    /* the same: when the next search begins, or this one ends */
	} search;

	pthread_mutex_t out_lock; /* guards q */
	struct evq *q;          /* NULL when nobody listens any more */

	pthread_mutex_t want_lock;
	char **want;
	size_t n_want;
	atomic_uint want_no;

	atomic_size_t n_watches;
	atomic_ullong n_reads;
};

/* ---- zk_tell.c ---- */

/* Takes `ev`. Thread: any. */
void zk_emit(struct zk *zk, struct event *ev);
/* The following: under zk->lock. */
/* Tells the state of the connection as it is now. */
void zk_tell_conn(struct zk *zk);
/* The same for failures, of which there may be many: at most two a second. */
void zk_tell_failure(struct zk *zk);
void zk_set_error(struct zk *zk, enum conn_cause cause, const char *text);
/* "no answer", or what is known besides. */
void zk_set_silence(struct zk *zk);
/* The same in half a second, unless something else is told before: what a good server lets one see for a moment only. */
void zk_tell_later(struct zk *zk);
void zk_set_server(struct zk *zk, size_t server); /* 1 + its number; 0 leaves it */
/* Copies what fits. */
void zk_set_text(char *out, size_t size, const char *s);

/* ---- zk_log.c ---- */

/* Whose failures the log callback tells. */
void zk_register(struct zk *zk);
void zk_unregister(struct zk *zk);
/* Thread: any of the library's, or who calls it. */
void zk_on_log(const char *line);
/* For other connections than the session's: their failures are no news of the session. */
void zk_on_other_log(const char *line);

/* ---- zk_relayed.c ---- */

/* Sets zk->relay and zk->addrs. Before the owner starts. */
bool zk_relayed_start(struct zk *zk, struct err *err);
/* Names the step that takes long. Under zk->lock. */
void zk_relayed_set_silence(struct zk *zk);
/* How long to wait after an attempt was rejected. */
dur_ms zk_relayed_pause(struct zk *zk);

/* ---- zk_session.c ---- */

/* Starts a handle of the library, which copies `hosts`. NULL: errno says why. */
zhandle_t *zk_client_open(const struct zk *zk, const char *hosts, watcher_fn watcher, void *ctx, int flags, log_callback_fn log);
/* The watcher of the session and of every path. Thread: zk completion. */
void zk_on_event(zhandle_t *zh, int type, int state, const char *path, void *ctx);
/* Asks for something small. Thread: owner. */
void zk_handle_probe(struct zk_handle *h);
/* The following five: under the turn. */
/* The handle is of no use any more; the owner is told. */
void zk_handle_lost(struct zk_handle *h, int state);
/* An answer of any kind has come. False when there is nothing more to be done for this handle. */
bool zk_answer_begins(struct zk_handle *h, int rc);
/* A call that the library would not take owes no answer. */
void zk_out_minus_one(struct zk_handle *h);
/* *rc_text is NULL, static or `text`. */
enum znode_rc zk_rc_of(const struct zk_handle *h, int rc, char *text, size_t size, const char **rc_text);
/* The session is lost when a call ends with this. */
bool zk_is_session_gone(int rc);
/* For access lists, before anything is read by this session. */
void zk_say_who(struct zk_handle *h, zhandle_t *zh);

/* ---- zk_rounds.c, thread: owner ---- */

/* A round through all servers brought no session. True when nothing but refusals came of it, or no server has an address (is_refused). */
bool zk_round_failed(struct zk *zk, bool is_refused);
/* Says that there will be no try for so long, unless that is soon. */
void zk_tell_pause(struct zk *zk, dur_ms d);
/* The search is due: it begins, or ends. When a server was found the handle is lost. */
void zk_search_turn(struct zk_handle *h, const char *hosts);
void zk_search_end(struct zk *zk);

/* ---- zk_near.c, under the turn ---- */

/* `text` says where a Kafka cluster is ("There is one at /kafka."); NULL when none was found. */
typedef void zk_near_fn(struct zk_handle *h, const char *text);
/* Searches around the chroot, and calls `done` once when that is over. False: it can't, and won't call. */
bool zk_near_begin(struct zk_handle *h, zk_near_fn *done);
void zk_near_free(struct zk_near **pp);

/* ---- zk_reads.c, under the turn ---- */

/* The chroot is there: reading begins. */
void zk_reads_begin(struct zk_handle *h);
/* Before and after each call into h->watch. */
void zk_reads_take_want(struct zk_handle *h);
void zk_reads_leave(struct zk_handle *h);

/* ---- zk_lanes.c ---- */

/* More sessions with the same server, unless some are under way or there are enough. Under the turn. */
void zk_lanes_open(struct zk_handle *h);
/* The one that has least to do. Under the turn. */
struct zk_lane *zk_lanes_pick(struct zk_handle *h);
/* Joins their threads. Thread: owner, when the handle is closing and before its own are joined. */
void zk_lanes_close(struct zk_handle *h);

/* ---- zk_consumers.c, thread: owner ---- */

/* With the session up. */
void zk_consumers_begin(struct zk_handle *h);
/* Reports a scan that is requested or unfinished as failed. When the handle's threads are joined and zk->h is NULL. */
void zk_consumers_settle(struct zk_handle *h);

/* ---- zk_write.c ---- */

/* The oldest change that is still to be begun, or NULL. Under zk->lock. */
struct zk_change *zk_write_next(const struct zk *zk);
/* Begins them all. Thread: owner, with the session up. */
void zk_write_begin(struct zk_handle *h);
/* Tells what has no outcome yet. Thread: owner, when the handle's threads are joined and zk->h is NULL. */
void zk_write_settle(struct zk *zk);

#endif
