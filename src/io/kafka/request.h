/* SPDX-License-Identifier: Apache-2.0 */
/* The request of a poll or a round, and its answer, on any connection. Thread: kafka. */
#ifndef IO_KAFKA_REQUEST_H
#define IO_KAFKA_REQUEST_H

#include "core/cluster/traffic_answer.h"
#include "kclient_parts.h"
#include "kconn.h"

/* As kconn_choose. */
bool request_choose(const struct kclient *kc, const struct kconn *conn, enum wire_api api,
	int16_t *version, struct err *err);
/* Begins the request on `conn`. `*next` is the first subject to take, and moves on. */
void request_encode(const struct kclient *kc, enum poll_kind kind, int32_t broker, size_t *next,
	struct kconn *conn, int16_t version);
/* As poll_decode. Also passes a quota to the schedule. `id` is the schedule's id of the broker. */
struct event *request_decode(struct kclient *kc, enum poll_kind kind, int32_t id, mono_ms sent,
	const struct kconn_answer *answer, struct err *err);
/* The same for a round. `first` is the request's first subject. */
struct event *request_decode_traffic(struct kclient *kc, const struct traffic_subject *first,
	const struct kconn_answer *answer, struct err *err);
/* For an answer that isn't decoded. */
void request_take_quota(struct kclient *kc, int32_t id, const struct kconn_answer *answer);
/* Queues an unreadable event for this poll. */
void request_fail(
	struct kclient *kc, enum poll_kind kind, int32_t broker, enum doubt doubt, const char *why);

#endif
