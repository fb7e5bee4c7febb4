/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Passes the reads of one step of a round to the sender, several at a time for each broker. Each
 * answer and each failure becomes an event, and TRAFFIC_STEP_ENDED follows the last. A silent
 * broker is given up after a few seconds, so that the other brokers' groups stay current. Thread:
 * kafka.
 */
#ifndef IO_KAFKA_STEPS_H
#define IO_KAFKA_STEPS_H

#include "kclient_parts.h"

/* Takes `step`. The step before it has ended. */
void steps_begin(struct kclient *kc, struct traffic_step *step);
/* The step still needs a connection to this broker. */
bool steps_need(const struct kclient *kc, int32_t broker);
void steps_turn(struct kclient *kc);
void steps_watch(struct kclient *kc); /* as kclient_watch */
void steps_end(struct kclient *kc);

#endif
