/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Sends the reads that need ZooKeeper on the broker: one at a time, on a connection of their own,
 * and only when the note that all processes share allows it (io/files/unanswered).
 * A request has no time-out. It is reported as overdue, and the connection keeps waiting.
 * Thread: the kafka thread.
 */
#ifndef IO_KAFKA_GUARDED_H
#define IO_KAFKA_GUARDED_H

#include "core/cluster/metadata.h"
#include "request.h"

struct guarded *guarded_new(struct kclient *kc);
/* Waits a moment for an open request, so that a normal exit leaves nothing in the note. */
void guarded_free(struct guarded **pp);
/* After each Metadata answer about all topics. */
void guarded_take_metadata(struct guarded *guard, const struct metadata *md);
/* As in sender.h. */
void guarded_send(struct guarded *guard, const struct read_call *call);
void guarded_withdraw(struct guarded *guard, const void *ctx);
void guarded_turn(struct guarded *guard);
void guarded_watch(const struct guarded *guard); /* as kclient_watch */

#endif
