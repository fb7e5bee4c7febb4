/* SPDX-License-Identifier: Apache-2.0 */
/*
 * DescribeQuorum (55), version 1 (Kafka 3.3): the controllers of a KRaft cluster, as their leader
 * sees them. A broker forwards the request.
 * Source: DescribeQuorumRequest.json and DescribeQuorumResponse.json of 3.9. Thread: any (pure).
 */
#ifndef WIRE_QUORUM_H
#define WIRE_QUORUM_H

#include "wire/buf.h"

/* -1: the replica hasn't fetched from this leader yet. Times are by the leader's clock. */
struct wire_voter {
	int32_t id;
	int64_t end_offset, last_fetch;
};

/* All pointers lead into the arena. */
struct wire_quorum {
	int16_t error; /* of the request, or else of the metadata log */
	int32_t leader, epoch;
	int64_t high_watermark;
	struct wire_voter *voters, *observers;
	uint32_t n_voters, n_observers;
};

void wire_quorum_encode(struct wire_writer *wr);
bool wire_quorum_decode(struct wire_reader *rd, int16_t version, struct arena *ar,
	struct wire_quorum *out, struct err *err) __attribute__((warn_unused_result));

#endif
