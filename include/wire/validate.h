/* SPDX-License-Identifier: Apache-2.0 */
/*
 * CreatePartitions (37), versions 0 to 3, as a question: does this topic exist, is it queued for
 * deletion, or is it gone? The encoder always sets validate_only, and asks for a total of one
 * partition, which can't add a partition either.
 * Source: CreatePartitionsRequest.json, CreatePartitionsResponse.json, KafkaApis, 2.5 to 3.9.
 * Thread: any (pure).
 */
#ifndef WIRE_VALIDATE_H
#define WIRE_VALIDATE_H

#include "wire/buf.h"

struct arena;

struct wire_validated {
	const char *topic;
	const char *message; /* may be NULL */
	int16_t error;
};

struct wire_validation {
	int32_t throttle_ms;
	struct wire_validated *v;
	uint32_t n;
};

void wire_validate_encode(
	struct wire_writer *wr, const char *const *topics, size_t n, int32_t timeout_ms);
/* All pointers of `out` lead into the arena. */
bool wire_validate_decode(struct wire_reader *rd, int16_t version, struct arena *ar,
	struct wire_validation *out, struct err *err) __attribute__((warn_unused_result));

#endif
