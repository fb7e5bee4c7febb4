/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What librdkafka is for: reading records, for a step of TRAFFIC_PAST or TRAFFIC_RECORDS.
 * A reading has a thread of its own, because making and ending a handle waits. It pushes one event
 * of that kind, with the answer or with a reason that holds no secret.
 *
 * The handle has no group. So it never looks for a coordinator, and it commits nothing.
 * librdkafka can't log in with a delegation token, a keytab or a named ticket cache, or with TLS 1.3
 * alone. The event then says so.
 *
 * Thread: UI thread; nothing here waits. librdkafka's own threads run none of our code but the
 * callbacks that log, judge certificates, and connect over a route.
 */
#ifndef IO_RDK_RDK_H
#define IO_RDK_RDK_H

#include <stddef.h>

#include "base/units.h"
#include "core/cluster/traffic_answer.h"

struct broker_address;
struct client_config;
struct err;
struct evq;
struct rdk;
struct traffic_step;

enum { RDK_RUNNING_MAX = 8, RDK_PATIENCE_MS = 8000 };

struct rdk_options {
	const struct client_config *config;
	const struct broker_address *servers; /* to begin with; at least one */
	size_t n_servers;
	const char *client_id;
	dur_ms patience; /* for all of it */
	bool keeps_raw;  /* for a trace */
	uint32_t peek_id; /* the answer repeats it */
	bool may_be_remote; /* see kafka_cancels_remote_reads */
	bool keeps_contents; /* of the records, in a step with one subject */
};

/*
 * A reading begins in three parts, so that it can overlap the steps of a round. It connects to one
 * broker at once, reads after rdk_start, and pushes its event after rdk_release.
 * Copies `opt`. NULL: no thread, or too many are ending.
 */
struct rdk *rdk_connect(const struct rdk_options *opt, enum traffic_kind kind, struct evq *q,
	struct err *err) __attribute__((warn_unused_result));
void rdk_start(struct rdk *rd, struct traffic_step *step); /* takes `step`, which has subjects */
void rdk_release(struct rdk *rd);
bool rdk_has_failed(struct rdk *rd); /* before rdk_release */
/* Brokers that accept this login from kafops may refuse it from librdkafka. */
bool rdk_may_be_refused(const struct client_config *config);

/* Nothing is pushed afterwards. The thread ends by itself. *pp may be NULL. */
void rdk_end(struct rdk **pp);

/* No such thread is left. */
bool rdk_are_over(void);
/* exit(3), but without exit handlers while such a thread still uses what they take down. */
void rdk_exit(int status) __attribute__((noreturn));

/* For `kafops --version`: "librdkafka 2.0.2". Static storage; main thread only. */
const char *rdk_library(void);

#endif
