/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Sends the requests of one step of a round (core/rounds/round.h) over the brokers' links, several
 * at a time. Each answer and each failure becomes an event, and TRAFFIC_STEP_ENDED follows the
 * last. A silent broker is given up after a few seconds, so that the other brokers' groups stay
 * current. Like polls, the requests wait for a quota, and go through guarded.h if they need
 * ZooKeeper. Thread: kafka.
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

/* For guarded.c, about the request that guarded_offer took for this broker. */
void steps_encode(struct kclient *kc, int32_t broker, struct kconn *conn, int16_t version);
void steps_take_answer(struct kclient *kc, int32_t broker, struct event *ev); /* takes `ev` */
/* Reports the reason, and goes on with the next kind of request. */
void steps_skip_kind(struct kclient *kc, int32_t broker, const char *why);

#endif
