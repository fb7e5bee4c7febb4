/* SPDX-License-Identifier: Apache-2.0 */
/* What the cluster shows about one partition of a run. */
#ifndef CORE_RUN_PART_H
#define CORE_RUN_PART_H

#include "core/run/driver.h"

/* A replica in the last report of its broker. Each pointer may be NULL. */
struct replica_logs {
	const struct broker *br;
	const struct disk_replica *current, *future;
	const char *dir, *future_dir;
};

struct replica_logs part_logs(
	const struct cluster *cl, const struct plan_entry *entry, int32_t broker);
/* What a follower fetches of one partition at once. `br` may be NULL. */
int64_t broker_fetch_bytes(const struct broker *br);
/* NULL if the cluster has no such partition. */
const struct partition *part_lookup(const struct cluster *cl, const struct plan_entry *entry);
/* The run among fa->others in which the partition hasn't ended, or NULL. */
const struct run *part_other_run(const struct run_facts *fa, const struct plan_entry *entry);
/* Names each of `partitions` (NULL: all) that moves between brokers or log dirs. Free the plan. */
struct plan *part_list_moving(const struct plan *partitions, const struct cluster *cl);
/* Why a move can't be cancelled, with the kind of the finding; NULL: it can. */
const char *part_cancel_refusal(
	const struct cluster *cl, const struct plan_entry *entry, const char **kind);
/* The partition needs a change on a broker whose id kafops can't check. NULL: it doesn't. */
const char *part_map_refusal(const struct run *run, const struct run_part *part,
	const struct cluster *cl, struct arena *ar);
/* Its start would put the partition under min ISR until a copy is in sync. */
bool part_would_stop(const struct run_part *part, const struct cluster *cl);
/* Reports what forbids both a run and a cancel. */
void part_check_cluster(struct plan *out, const struct cluster *cl);

static inline bool part_heads_for(const struct partition *pt, const struct plan_entry *entry)
{
	return partition_heads_for(pt, entry->replicas, entry->n_replicas);
}

static inline bool part_is_at(const struct partition *pt, const struct plan_entry *entry)
{
	return partition_is_at(pt, entry->replicas, entry->n_replicas);
}

static inline bool part_adds(const struct run_part *part, int32_t broker)
{
	return plan_entry_has(&part->target, broker) && !plan_entry_has(&part->original, broker);
}

static inline bool part_keeps_replicas(const struct run_part *part)
{
	return ids_same(part->target.replicas, part->target.n_replicas, part->original.replicas,
		part->original.n_replicas);
}
/* The added replicas have raised the min ISR in force, and the other replicas are healthy. */
bool move_stops_clients(const struct cluster *cl, const struct partition *pt);

#endif
