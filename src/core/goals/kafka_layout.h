/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The layout of `kafka-reassign-partitions --generate`. Kafka draws two random numbers for each
 * topic, start and shift. For the same two numbers, this layout equals Kafka's. Pure.
 */
#ifndef CORE_GOALS_KAFKA_LAYOUT_H
#define CORE_GOALS_KAFKA_LAYOUT_H

#include "core/goals/goal.h"

struct layout_broker {
	int32_t id;
	const char *rack; /* NULL for all brokers or for none */
	size_t rank;      /* its place within its rack; kafka_layout_of sets it */
};

struct kafka_layout {
	const struct layout_broker *ring;
	size_t n, n_racks; /* brokers without racks count as one rack */
	uint64_t start;    /* the place in the ring of partition 0's leader */
	uint64_t shift;    /* decides how far the followers are from their leader */
};

/* Borrows the brokers. If they have racks, it reorders them so that the racks alternate. */
struct kafka_layout kafka_layout_of(struct layout_broker *brokers, size_t n);
/* Writes `factor` replicas. There must be at least as many brokers. */
void kafka_layout_replicas(
	const struct kafka_layout *layout, int32_t partition, size_t factor, int32_t *out);
/*
 * Adds every partition of the goal's topics, changed or not, and reports bad brokers and topics.
 * The goal's start and shift apply to each topic. If kafops chooses them, a finding names them.
 */
void kafka_layout_plan(struct plan *plan, const struct goal *goal, const struct plan_facts *fa);

#endif
