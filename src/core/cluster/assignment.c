/* SPDX-License-Identifier: Apache-2.0 */
/* The rules about a partition's replicas follow Kafka's ReplicaAssignment. */
#include "core/cluster/assignment.h"

static uint16_t replicas_without(
	const struct partition *pt, const int32_t *drop, size_t n_drop, int32_t *out)
{
	uint16_t n = 0;

	for (size_t i = 0; i < pt->n_replicas; i++)
		if (!ids_has(drop, n_drop, pt->ids[i]))
			out[n++] = pt->ids[i];
	return n;
}

uint16_t partition_target(const struct partition *pt, int32_t out[REPLICAS_MAX])
{
	return replicas_without(pt, partition_removing(pt), pt->n_removing, out);
}

uint16_t partition_origin(const struct partition *pt, int32_t out[REPLICAS_MAX])
{
	return replicas_without(pt, partition_adding(pt), pt->n_adding, out);
}

bool partition_heads_for(const struct partition *pt, const int32_t *target, size_t n)
{
	int32_t ids[REPLICAS_MAX];

	return ids_same(ids, partition_target(pt, ids), target, n);
}

bool partition_is_at(const struct partition *pt, const int32_t *target, size_t n)
{
	return !partition_is_moving(pt) && partition_heads_for(pt, target, n);
}

bool partition_is_copying(const struct partition *pt)
{
	for (size_t i = 0; i < pt->n_adding; i++)
		if (!ids_has(pt->isr, pt->n_isr, partition_adding(pt)[i]))
			return true;
	return false;
}

bool partition_is_offline_on(const struct partition *pt, int32_t broker)
{
	return pt->reported && ids_has(pt->reported->offline, pt->reported->n_offline, broker);
}

bool partition_is_served_by(const struct cluster *cl, const struct partition *pt, int32_t broker)
{
	return ids_has(pt->isr, pt->n_isr, broker) && !partition_is_offline_on(pt, broker) &&
		cluster_broker_alive(cl, broker) == KNOW_PRESENT;
}

/* The controller deletes added replicas that a new target drops, even the last in-sync ones. */
bool partition_cancel_loses_data(
	const struct cluster *cl, const struct partition *pt, const int32_t *target, size_t n)
{
	bool is_cancel = n == 0 && partition_is_moving(pt);

	for (size_t i = 0; i < pt->n_adding; i++)
		is_cancel |= !ids_has(target, n, partition_adding(pt)[i]);
	for (size_t i = 0; is_cancel && i < pt->n_replicas; i++) {
		int32_t id = pt->ids[i];

		if (partition_is_served_by(cl, pt, id) &&
			(ids_has(target, n, id) ||
				!ids_has(partition_adding(pt), pt->n_adding, id)))
			return false;
	}
	return is_cancel;
}
