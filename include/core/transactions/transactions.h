/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The transactions that hold back readers with read_committed, and whether a coordinator will end
 * them. The facts come from a round with SURVEY_TRANSACTIONS. Ids may be hostile. Pure.
 */
#ifndef CORE_TRANSACTIONS_TRANSACTIONS_H
#define CORE_TRANSACTIONS_TRANSACTIONS_H

#include "core/traffic/traffic.h"

enum transaction_state { TRANSACTION_UNKNOWN, TRANSACTION_OPEN, TRANSACTION_HANGING };

/* One producer's transaction in one partition. All is borrowed until the next round ends. */
struct open_transaction {
	const char *topic;
	int32_t partition;
	struct transaction_marker marker; /* producer id -1: only the stable offset is known */
	int64_t start;
	int64_t held;       /* the partition's high watermark less its last stable offset */
	wall_ms last_write; /* by the producer's clock; {0}: unknown */
	wall_ms times_out;  /* of an open one, by the coordinator's clock; {0}: unknown */
	const char *id;     /* transactional; NULL: no coordinator lists the producer */
	enum transaction_state state;
	const char *why;
};

/*
 * Sorted by topic, partition and start. A transaction is hanging only if its producer has been
 * silent for `silence`; -1: for longer than transaction.max.timeout.ms. The arena owns the array.
 */
struct open_transaction *transactions_open(
	const struct cluster *cl, dur_ms silence, size_t *n, struct arena *ar);
/* The largest transaction.max.timeout.ms of the running brokers; -1: unknown. */
dur_ms transactions_longest(const struct cluster *cl);
const char *transaction_state_name(enum transaction_state state);

/* ---- for the rounds ---- */

struct next_step;

/* Adds step `stage` of the survey, from 0. False: no step follows. */
bool query_transactions(struct next_step *ns, int stage);
void transactions_take(const struct cluster *cl, const struct event *ev);
void transactions_publish(struct traffic *tr);

#endif
