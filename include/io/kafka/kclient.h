/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The kafka thread: it connects to the brokers, sends the polls (io/polls) and queues the events.
 *
 * It asks the brokers that the needs name, else those that the bootstrap servers name. A poll that
 * fails or is refused gives an unreadable event with the reason. EV_BROKERS_ASKED ends the first
 * round, and comes again after brokers that are named later. EV_LINK reports each state of a
 * connection, and a silent broker long before the time-out. No reason holds a secret.
 * Thread: UI thread. Only kclient_free waits.
 */
#ifndef IO_KAFKA_KCLIENT_H
#define IO_KAFKA_KCLIENT_H

#include <stddef.h>
#include <stdint.h>

#include "core/cluster/event.h"
#include "io/polls/needs.h"

struct client_config;
struct err;
struct evq;
struct kclient;
struct poll_times;
struct net_tls;

enum { KCLIENT_FREE_WAIT_MS = 2000 };

struct kclient_options {
	const struct client_config *config;     /* borrowed until kclient_free */
	struct net_tls *tls;                    /* borrowed likewise; NULL: plain */
	const struct broker_address *bootstrap; /* copied; may be none */
	size_t n_bootstrap;
	const char *client_id; /* copied; NULL: from `config`, else "kafops" */
	unsigned asks;         /* ASK_* */
	bool is_alone;         /* kafops has no ZooKeeper */
	bool once;             /* only the first round */
	bool diagnoses;     /* tries each bootstrap server, and reports each step of a connection */
	dur_ms patience_ms; /* for connecting or an answer; 0: request.timeout.ms */
	bool awaits_brokers;  /* the first round waits for needs.has_brokers */
	bool awaits_subjects; /* with `once`, also for needs.has_subjects */
	bool expects_configs; /* topic configs will be needed, so connect for them early */
	bool only_looks;      /* a read that can block a broker needs a lasting state folder */
	bool judges;          /* without ZooKeeper, other brokers also confirm the partitions */
	bool permits_stop;    /* in the first round, one of them confirms all partitions */
	bool judges_only;     /* the brokers' settings serve only the state of partitions */
	bool may_validate;    /* polls that validate a change are sent, also without may_write */
	bool may_write;       /* without it, io/kafka/kafka_write doesn't exist */
	bool keep_raw;        /* answers keep their bytes, for a trace */
	const struct poll_times *times; /* for tests; copied; NULL: the usual ones */
};

struct kclient *kclient_new(const struct kclient_options *opt, struct evq *q, struct err *err)
	__attribute__((warn_unused_result));
/* The thread closes its connections and ends. Doesn't wait for that. */
void kclient_stop(struct kclient *kc);
/* False: the thread is still in a login and ends later, so `config` and `tls` must stay. */
bool kclient_free(struct kclient **pp);

/* Replaces the snapshot by a copy of `needs`. Repeating a call is cheap. */
void kclient_need(struct kclient *kc, const struct needs *needs);
/* Takes a step of a round (core/rounds/round.h). TRAFFIC_STEP_ENDED follows its answers, and
 * allows the next step. */
void kclient_send_step(struct kclient *kc, struct traffic_step *step);
/* Connects at once to all brokers that failed, also after a refused login. */
void kclient_retry(struct kclient *kc);
/* Checks where new connections through the address map lead. EV_LINK reports a wrong entry. */
void kclient_recheck_map(struct kclient *kc);
/* A broker refused the login, and none has accepted it since. Servers count further attempts. */
bool kclient_is_login_refused(struct kclient *kc, struct err *err);

#endif
