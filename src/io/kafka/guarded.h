/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Sends the polls and the requests of rounds that need ZooKeeper on the broker: one at a time, on a
 * connection of their own, and only when the note that all processes share allows it
 * (io/files/unanswered).
 * A request has no time-out. It is reported as overdue, and the connection keeps waiting.
 * Thread: the kafka thread.
 */
#ifndef IO_KAFKA_GUARDED_H
#define IO_KAFKA_GUARDED_H

#include "core/cluster/metadata.h"
#include "core/cluster/polls.h"
#include "core/cluster/traffic_answer.h"

struct kclient;

struct guarded *guarded_new(struct kclient *kc);
/* Waits a moment for an open request, so that a normal exit leaves nothing in the note. */
void guarded_free(struct guarded **pp);
/* After each Metadata answer about all topics. */
void guarded_take_metadata(struct guarded *guard, const struct metadata *md);
/* The schedule has opened this poll. */
void guarded_begin(struct guarded *guard, enum poll_kind kind);
/* The step has such a request next (steps.h). No effect while the guard has one of the step. */
void guarded_offer(struct guarded *guard, enum traffic_kind kind, int32_t broker);
/* The step has given up this broker. A request that was sent stays open. */
void guarded_withdraw(struct guarded *guard, int32_t broker);
void guarded_turn(struct guarded *guard);
void guarded_watch(const struct guarded *guard); /* as kclient_watch */

#endif
