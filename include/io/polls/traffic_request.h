/* SPDX-License-Identifier: Apache-2.0 */
/* Encodes the requests of a round, and turns their answers into events. Thread: any (pure). */
#ifndef IO_POLLS_TRAFFIC_REQUEST_H
#define IO_POLLS_TRAFFIC_REQUEST_H

#include "core/cluster/event.h"
#include "core/cluster/traffic_answer.h"
#include "wire/api.h"
#include "wire/buf.h"

/* WIRE_APIS: the kind has no request. */
enum wire_api traffic_api(enum traffic_kind kind);
/* As in struct poll_type. */
bool traffic_needs_zookeeper(enum traffic_kind kind);
bool traffic_has_read_zookeeper(const struct traffic_answer *an);
const char *traffic_kind_name(enum traffic_kind kind); /* in traces */
/* How many of the `n` subjects the next request takes. */
size_t traffic_request_size(const struct traffic_subject *v, size_t n, int16_t version);
void traffic_encode(
	struct wire_writer *wr, int16_t version, const struct traffic_subject *v, size_t n);

/*
 * Fills in `ev`, from event_traffic. `first` is the request's first subject. With `keeps_raw`, the
 * event keeps the body for a trace. False: the body is malformed.
 */
bool traffic_decode(struct event *ev, const struct traffic_subject *first, int16_t version,
	struct wire_reader *rd, bool keeps_raw, struct err *err)
	__attribute__((warn_unused_result));

#endif
