/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Sends the reads that a KRaft broker forwards to the controllers. Without a controller, such a
 * request blocks its connection for 60 s. So these reads have their own connection, which is closed
 * after a short deadline. Thread: the kafka thread.
 */
#ifndef IO_KAFKA_FORWARDED_H
#define IO_KAFKA_FORWARDED_H

#include "request.h"

struct forwarded *forwarded_new(struct kclient *kc);
void forwarded_free(struct forwarded **pp);
/* As in sender.h. Any broker may get the call. */
void forwarded_send(struct forwarded *fw, const struct read_call *call);
void forwarded_withdraw(struct forwarded *fw, const void *ctx);
void forwarded_turn(struct forwarded *fw);
void forwarded_watch(const struct forwarded *fw); /* as kclient_watch */

#endif
