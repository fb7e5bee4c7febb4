/* SPDX-License-Identifier: Apache-2.0 */
/* Checks an election as core/change/commands/elect_leaders.c does, but a warning forbids it too. */
#include "core/removal/succession.h"

#include "core/cluster/health.h"
#include "core/removal/newcomer.h"

static bool has_known_size(const struct newcomer *nc, int32_t broker)
{
	return cluster_replica_size(nc->cl, broker, nc->tp->name, nc->pt->id) >= 0;
}

static bool is_partition_sound(const struct newcomer *nc)
{
	const struct partition *pt = nc->pt;

	if (nc->tp->deleting || cluster_topic_id_differs(nc->cl, nc->tp))
		return false;
	if (!(pt->flags & PT_KNOWN) || (pt->flags & (PT_OFFLINE | PT_UNDER_MIN)))
		return false;
	return has_known_size(nc, pt->leader);
}

static bool is_replica_sound(const struct newcomer *nc)
{
	const struct broker *br = cluster_broker_find(nc->cl, nc->broker);

	if (!br || !br->up || cluster_broker_is_silent(nc->cl, br))
		return false;
	if (!ids_has(nc->pt->isr, nc->pt->n_isr, br->id) || !has_known_size(nc, br->id))
		return false;
	return !health_is_in_offline_dir(nc->cl, nc->tp, nc->pt, br->id) &&
		!cluster_replica_is_refused(nc->cl, br->id, nc->tp->name, nc->pt->id);
}

/* Before Kafka 3.8, a new leader epoch pauses the cleaning of a log that is being copied. */
static bool would_stop_cleaning(const struct newcomer *nc)
{
	for (size_t i = 0; i < nc->pt->n_replicas; i++) {
		int32_t id = nc->pt->ids[i];

		if (cluster_disk_replica(nc->cl, id, nc->tp->name, nc->pt->id, true, NULL) &&
			broker_may_stop_cleaning(cluster_broker_find(nc->cl, id)))
			return true;
	}
	return false;
}

enum succession succession_of(const struct newcomer *nc)
{
	if (!is_partition_sound(nc) || !is_replica_sound(nc) || would_stop_cleaning(nc))
		return SUCCESSION_UNSAFE;
	if (newcomer_unknown_broker(nc) != BROKER_NONE || newcomer_differences(nc))
		return SUCCESSION_UNSAFE;
	struct newcomer_loss loss = newcomer_loss_of(nc);

	if (loss.cause != LOSS_NONE)
		return SUCCESSION_UNSAFE;
	return loss.is_unchecked ? SUCCESSION_UNCHECKED : SUCCESSION_SAFE;
}
