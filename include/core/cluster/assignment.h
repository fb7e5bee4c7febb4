/* SPDX-License-Identifier: Apache-2.0 */
/* The rules about a partition's replicas and its reassignment. Lists are in Kafka's order. */
#ifndef CORE_CLUSTER_ASSIGNMENT_H
#define CORE_CLUSTER_ASSIGNMENT_H

#include "core/cluster/cluster.h"

static inline bool partition_is_moving(const struct partition *pt)
{
	return pt->n_adding + pt->n_removing > 0;
}

/* Writes the present replicas, or the target of a partition that is moving. Returns how many. */
uint16_t partition_target(const struct partition *pt, int32_t out[REPLICAS_MAX]);
/* Writes the replicas that Kafka's cancel leaves. Returns how many. */
uint16_t partition_origin(const struct partition *pt, int32_t out[REPLICAS_MAX]);
/* The partition has these replicas, or is moving to them. */
bool partition_heads_for(const struct partition *pt, const int32_t *target, size_t n);
/* The partition has these replicas, and isn't moving. */
bool partition_is_at(const struct partition *pt, const int32_t *target, size_t n);
/* A replica that is being added isn't in sync yet. */
bool partition_is_copying(const struct partition *pt);

/* The replica is in an offline log dir. */
bool partition_is_offline_on(const struct partition *pt, int32_t broker);
/* The replica is in sync and online, and its broker is known to be up. */
bool partition_is_served_by(const struct cluster *cl, const struct partition *pt, int32_t broker);
/* A new target for the move in progress could lose records. An empty target is Kafka's cancel. */
bool partition_cancel_loses_data(
	const struct cluster *cl, const struct partition *pt, const int32_t *target, size_t n);

#endif
