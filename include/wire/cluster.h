/* SPDX-License-Identifier: Apache-2.0 */
/*
 * DescribeCluster (60), version 2 (Kafka 4.0): the registered brokers, including the fenced ones.
 * Source: DescribeClusterRequest.json and DescribeClusterResponse.json of 4.4. Thread: any (pure).
 */
#ifndef WIRE_CLUSTER_H
#define WIRE_CLUSTER_H

#include "core/cluster/metadata.h"
#include "wire/buf.h"

/* All pointers lead into the arena. */
struct wire_cluster {
	int16_t error;
	const char *message; /* may be NULL */
	struct metadata md;  /* without topics */
};

void wire_cluster_encode(struct wire_writer *wr);
bool wire_cluster_decode(struct wire_reader *rd, int16_t version, struct arena *ar,
	struct wire_cluster *out, struct err *err) __attribute__((warn_unused_result));

#endif
