/* SPDX-License-Identifier: Apache-2.0 */
/*
 * DescribeTopicPartitions (75), version 0: the eligible leader replicas of partitions (KIP-966).
 * A broker answers one page, in the order of topic name and partition.
 * Source: DescribeTopicPartitionsRequest.json and its response, of 4.4. Thread: any (pure).
 */
#ifndef WIRE_ELIGIBLE_H
#define WIRE_ELIGIBLE_H

#include "wire/buf.h"

struct wire_eligible_part {
	int32_t partition, leader, leader_epoch;
	const int32_t *eligible, *last_known;
	uint32_t n_eligible, n_last_known;
};

struct wire_eligible_topic {
	int16_t error;
	const char *name; /* may be NULL */
	struct wire_eligible_part *parts;
	uint32_t n_parts;
};

/* All pointers lead into the arena. */
struct wire_eligible {
	struct wire_eligible_topic *topics;
	uint32_t n_topics, n_parts;
};

/* `topics` is sorted and not empty. The page begins at partition `first` of the first topic. */
void wire_eligible_encode(
	struct wire_writer *wr, const char *const *topics, size_t n, int32_t first);
bool wire_eligible_decode(struct wire_reader *rd, int16_t version, struct arena *ar,
	struct wire_eligible *out, struct err *err) __attribute__((warn_unused_result));

#endif
