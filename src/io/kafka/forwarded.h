/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Sends the polls that a KRaft broker forwards to the controllers. Without a controller, such a
 * request blocks its connection for 60 s. So these polls have their own connection, which is closed
 * after a short deadline. Thread: the kafka thread.
 */
#ifndef IO_KAFKA_FORWARDED_H
#define IO_KAFKA_FORWARDED_H

#include "core/cluster/polls.h"

struct kclient;

struct forwarded *forwarded_new(struct kclient *kc);
void forwarded_free(struct forwarded **pp);
/* The schedule has opened this poll. */
void forwarded_begin(struct forwarded *fw, enum poll_kind kind);
void forwarded_turn(struct forwarded *fw);
void forwarded_watch(const struct forwarded *fw); /* as kclient_watch */

#endif
