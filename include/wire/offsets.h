/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ListOffsets (2), versions 2 to 5: one offset of each partition.
 * Source: ListOffsetsRequest.json and ListOffsetsResponse.json of 3.9. Thread: any (pure).
 */
#ifndef WIRE_OFFSETS_H
#define WIRE_OFFSETS_H

#include "core/cluster/traffic_answer.h"
#include "wire/buf.h"

/* In place of a time: the high watermark, and the start of the log. */
enum { WIRE_OFFSET_END = -1, WIRE_OFFSET_START = -2 };

struct wire_offsets_query {
	const struct wire_topic_parts *topics;
	size_t n;
	int64_t time;       /* asks for the first record whose timestamp is at least this */
	bool is_of_replica; /* any replica answers, with the end of its own log */
	bool is_stable;     /* the end is where the first open transaction begins */
};

void wire_offsets_encode(
	struct wire_writer *wr, int16_t version, const struct wire_offsets_query *query);
/* All pointers lead into the arena. Timestamp and offset are -1 if no record has such a time. */
bool wire_offsets_decode(struct wire_reader *rd, int16_t version, struct arena *ar,
	struct reported_offsets *out, struct err *err) __attribute__((warn_unused_result));

#endif
