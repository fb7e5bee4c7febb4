/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Sends the reads that can wait for remote storage, on a second connection to each broker. On its
 * link, they would block the polls, and a healthy broker would look silent.
 *
 * Before Kafka 4.0, such a read also occupies one of the broker's request threads. So an overdue
 * request stays open, and the broker gets no further one until it answers. Thread: kafka.
 */
#ifndef IO_KAFKA_REMOTE_H
#define IO_KAFKA_REMOTE_H

#include "request.h"

struct klink;

struct remote_line {
	struct kconn *conn; /* NULL: none */
	struct call_queue calls;
	mono_ms retry_at; /* the next connection waits until then */
};

/* Connects if necessary. True: the line takes a request now. */
bool remote_prepare(struct klink *ln);
/* The line waits for an answer that its caller has given up. */
bool remote_is_overdue(const struct klink *ln);
void remote_send(struct klink *ln, struct read_call call);
void remote_turn(struct klink *ln);
/* The open calls get no result. */
void remote_close(struct klink *ln);

#endif
