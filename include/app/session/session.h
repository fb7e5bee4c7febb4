/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Opens the ports (ZooKeeper, or a trace being played), drains the queue into the model,
 * writes the trace, collects change bits. The write port is there only when it is asked for.
 * Thread: UI thread.
 */
#ifndef APP_SESSION_SESSION_H
#define APP_SESSION_SESSION_H

#include <stddef.h>

#include "app/options.h"
#include "base/units.h"
#include "core/model/model.h"
#include "core/needs/need.h"

struct appraisal;
struct command;
struct err;
struct outcome;
struct port_write;
struct reach;
struct request;
struct round_limits;
struct session;

/* Who is asked, and what of. */
struct session_ask {
	bool zookeeper;
	bool only_brokers;       /* of ZooKeeper nothing but who the brokers are */
	bool counts_config_changes;
	bool reads_consumers;    /* the command is going to read the groups that commit to ZooKeeper */
	bool no_states;          /* of ZooKeeper neither states of partitions nor configs */
	bool memory;             /* what was seen of deletions is read from the state folder and kept there (io/files/memory) */
	bool watch;              /* of a command: go on looking after the first answer */
	bool operate;            /* changes are allowed (policy.operate): the write port is made. Never in a replay */
	bool expects_configs;    /* without ZooKeeper, the command is going to read topic configs */
	bool only_looks;         /* the command can answer without topic configs (io/files/unanswered) */
	bool judges;             /* the command gives a verdict on the cluster */
	bool permits_stop;       /* that verdict needs more than a sample of the partitions */
	bool judges_only;        /* the brokers' settings serve only the state of partitions */
	bool fills_configs;      /* and those of all other topics, slowly, as a console does */
	bool diagnoses;          /* as in struct kclient_options */
	unsigned brokers;        /* ASK_* (core/cluster/event.h), 0: not at all */
	dur_ms patience_ms;      /* a broker that is silent for so long is given up; 0: request.timeout.ms */
};
extern const struct session_ask session_ask_all;

/* `reach` is borrowed until session_free; NULL in a replay, where `ask` has no meaning. */
struct session *session_new(const struct options *opt, struct reach *reach, struct session_ask ask, struct err *err)
	__attribute__((warn_unused_result));
void session_free(struct session **pp);
/* Begins to close the connections to the brokers, for good. The cluster stays readable. */
void session_stop_polls(struct session *ss);

/* Poll for reading; -1 in a replay. A command that answers once isn't woken for each event (evq_gather), so it must also look once a second. */
int session_fd(const struct session *ss);
/* Applies what is queued, up to about 5 ms worth so that keys are answered; true when more is left. */
bool session_drain(struct session *ss);

/* For the gate; NULL: there is none, and nothing that could write. Until session_free. */
const struct port_write *session_port(const struct session *ss);
/* What came of a request that changes the cluster is handed to `fn` (gate_outcome), between the facts before and after it. NULL: to nobody. */
void session_on_outcome(struct session *ss, void (*fn)(void *ctx, const struct outcome *oc), void *ctx);
/* Call it before DeleteTopics is sent. Without ZooKeeper, it saves the replicas of the topics, which no broker shows afterwards. */
void session_note_deletion(struct session *ss, const struct request *rq);
/* Call it before AlterPartitionReassignments is sent. It saves the stray folders that the moves will leave. */
void session_note_moves(struct session *ss, const struct request *rq);
/* Forgets the stray folders of the deletion with this request id. */
void session_dismiss_strays(struct session *ss, const char *topic, uint64_t request_id);
/* The saved deletions can't be read, so some may be missing. */
bool session_lacks_deletions(const struct session *ss);
/* Saves the deletions now, and waits for the disk. */
bool session_save_deletions(struct session *ss, struct err *err) __attribute__((warn_unused_result));

/* kafops can query the readers and the writes of topics. False in a replay, or without brokers. */
bool session_can_inquire(const struct session *ss);
/*
 * Checks the command's topics, and calls `fn` with each result until session_inquire_end or the next
 * inquiry. Returns false if it can't start now. With `is_brief`, it watches only as long as a topic
 * has a new record, and finds no dates.
 */
bool session_inquire(struct session *ss, const struct command *cm, bool is_brief, void (*fn)(void *ctx, const struct appraisal *ap), void *ctx, struct err *err)
	__attribute__((warn_unused_result));
void session_inquire_end(struct session *ss);
/* Queries this login's rights on the cluster and on these topics. Without a topic, it ends that. */
void session_ask_rights(struct session *ss, const char *const *topics, size_t n);

/* Replaces the needs of `owner`, which is any address, and leaves `needs` empty. Repeating a call sends nothing. */
void session_declare(struct session *ss, const void *owner, struct need_list *needs);
/* The same with one need, and with none. */
void session_need(struct session *ss, const void *owner, struct need need);
void session_withdraw(struct session *ss, const void *owner);
/* Of all owners, and of one. Valid until the next declaration. */
const struct need_list *session_needs(const struct session *ss);
const struct need_list *session_needs_of(const struct session *ss, const void *owner);
void session_limit_rounds(struct session *ss, const struct round_limits *limits);
/* A round begins after this time at the latest. Returns the number of the next round that begins. */
uint32_t session_refresh_groups(struct session *ss, dur_ms after);
/* The log dirs that the last round has requested are still to come. */
bool session_awaits_sizes(const struct session *ss);
bool session_reads_past(const struct session *ss); /* tails of __consumer_offsets are being read */
struct peek;
/* Copies `wanted`, which has no result yet, and fills in the copy. The last round must have the partition. The copy lasts until the next call of either. */
struct peek *session_peek(struct session *ss, const struct peek *wanted, dur_ms patience);
void session_peek_end(struct session *ss);

/* Only the session applies events to it. */
struct model *session_model(const struct session *ss);
const struct cluster *session_cluster(const struct session *ss);
struct changes session_changes(const struct session *ss);

/* An answer about the eligible leader replicas is still to come, if ASK_ELIGIBLE is on. */
bool session_awaits_eligible(const struct session *ss);
/* Without ZooKeeper, brokers are asked only for the topic configs that are needed. */
bool session_polls_configs(const struct session *ss);
/* Of the owner's topics with NEED_OVERRIDES: those without an answer yet, and those that the broker has refused. NULL: of all owners. */
struct config_counts { size_t n_unread, n_refused; const struct topic *first_refused; };
struct config_counts session_count_configs(const struct session *ss, const void *owner);
/* A request of any process is overdue (io/files/unanswered). */
bool session_has_overdue_request(const struct session *ss);
/* While the console is in the background, kafops queries no broker, unless a need is urgent. */
void session_set_away(struct session *ss, bool is_away);
/* Then, and only without ZooKeeper, kafops sees no changes. */
bool session_is_looking_away(const struct session *ss);
/* Connects to brokers again at once, also where a refused login is waited for. */
void session_reconnect(struct session *ss);

/* This turn's time: the real clock, or the trace's. Taken once a turn by session_tick. */
wall_ms session_now(const struct session *ss);
mono_ms session_mono(const struct session *ss);
void session_tick(struct session *ss);
/* Milliseconds until the session itself needs a turn (the next event of a replay; memory to be written); -1: never. */
dur_ms session_wait(const struct session *ss);

/* Replay. */
struct replay_info {
	bool is_replay, paused, at_end;
	dur_ms at, length;
	dur_ms next; /* the time of the next line of the trace; `length` after the last */
	double speed;
};
struct replay_info session_replay(const struct session *ss);
void session_replay_pause(struct session *ss, bool paused);
void session_replay_seek(struct session *ss, dur_ms to);
/* session_drain calls `fn` as it passes through a trace's time, so that hold times run as they did live. */
void session_on_replay_step(struct session *ss, void (*fn)(void *ctx), void *ctx);

/* The ensemble and chroot as given, for titles. */
const char *session_zookeeper(const struct session *ss);
/* For screens: the ZooKeeper servers, or else the bootstrap servers. */
const char *session_address(const struct session *ss);
/* A message for the operator that came up outside any screen (trace can't be written, ...); "" when none; cleared by reading. */
bool session_take_message(struct session *ss, char *out, size_t size);

/* Watches held and reads done, for `info`; false in a replay. */
struct session_stats { size_t watches; unsigned long long reads; };
bool session_stats(const struct session *ss, struct session_stats *out);

#endif
