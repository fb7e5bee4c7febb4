/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Sends the reads that a broker passes on to a controller, on a connection of their own. Without a
 * KRaft controller, such a request blocks its connection for 60 s, so it has a short deadline. In
 * ZooKeeper mode, it waits in the controller's queue, for seconds while many moves start.
 * A controller that neither answers nor changes any partition hangs. It keeps the socket of each
 * request that it hasn't answered, so it gets only one. core/cluster/rules.md has the rules.
 * Thread: the kafka thread.
 */
#ifndef IO_KAFKA_FORWARDED_H
#define IO_KAFKA_FORWARDED_H

#include "core/cluster/metadata.h"
#include "request.h"

struct forwarded *forwarded_new(struct kclient *kc);
void forwarded_free(struct forwarded **pp);
/* As in sender.h. On KRaft, any broker may get the call. */
void forwarded_send(struct forwarded *fw, const struct read_call *call);
void forwarded_withdraw(struct forwarded *fw, const void *ctx);
/* Without ZooKeeper, only Metadata shows the controller's progress. */
void forwarded_take_metadata(struct forwarded *fw, const struct metadata *md, mono_ms asked);
void forwarded_turn(struct forwarded *fw);
void forwarded_watch(const struct forwarded *fw); /* as kclient_watch */

#endif
