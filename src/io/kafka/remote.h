/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Sends requests that can wait for another server on a second connection to each broker: a search
 * by time with tiered storage, and the offsets of share groups. On the link, such a request would
 * block the polls, so a healthy broker would look silent.
 *
 * Before Kafka 4.0, a remote read also occupies one of the broker's request threads. So an overdue
 * request stays open, and the broker gets no further one until it answers. Thread: kafka.
 */
#ifndef IO_KAFKA_REMOTE_H
#define IO_KAFKA_REMOTE_H

#include "request.h"

struct klink;

struct remote_conn {
	struct kconn *conn; /* NULL: none */
	struct call_queue calls;
	mono_ms used_at, retry_at;
	bool is_ready; /* takes part in the next turn */
};

/* Connects if necessary. False: the connection has just failed, and its calls get no result. */
bool remote_connect(struct klink *ln);
bool remote_is_ready(const struct klink *ln);
/* The connection waits for an answer that its caller has given up. */
bool remote_is_overdue(const struct klink *ln);
void remote_send(struct klink *ln, struct read_call call);
void remote_turn(struct klink *ln);
void remote_close(struct klink *ln);

#endif
