/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ListOffsets (2), version 5 (Kafka 2.2): one offset of each partition, from its leader.
 * Source: ListOffsetsRequest.json and ListOffsetsResponse.json of 3.9. Thread: any (pure).
 */
#ifndef WIRE_OFFSETS_H
#define WIRE_OFFSETS_H

#include "wire/buf.h"

enum { WIRE_OFFSET_END = -1 }; /* in place of a time: the high watermark */

struct wire_offset {
	const char *topic;
	int32_t partition;
	int16_t error;
	int64_t timestamp, offset; /* -1: no record has such a time */
};

/* All pointers lead into the arena. */
struct wire_offsets {
	int32_t throttle_ms;
	struct wire_offset *v;
	uint32_t n;
};

/* Asks for the first record whose timestamp is at least `time`. */
void wire_offsets_encode(
	struct wire_writer *wr, const struct wire_topic_parts *topics, size_t n, int64_t time);
bool wire_offsets_decode(struct wire_reader *rd, int16_t version, struct arena *ar,
	struct wire_offsets *out, struct err *err) __attribute__((warn_unused_result));

#endif
