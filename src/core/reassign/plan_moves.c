/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the moves in progress in assignments and log dirs. */
#include "core/reassign/plan_moves.h"

#include "core/cluster/health.h"
#include "core/reassign/plan_facts.h"

static int64_t bytes_of(const struct disk_replica *log)
{
	return log && log->size_bytes > 0 ? log->size_bytes : 0;
}

static int64_t rest_of(const struct disk_replica *log, int64_t whole)
{
	return whole > bytes_of(log) ? whole - bytes_of(log) : 0;
}

static void each_reassigned_log(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, pending_log_fn *fn, void *ctx)
{
	for (int i = 0; i < pt->n_adding + pt->n_removing; i++) {
		int32_t id = pt->ids[pt->n_replicas + i];
		const struct disk_replica *log =
			cluster_disk_replica(cl, id, tp->name, pt->id, false, NULL);
		struct pending_log pending = { cluster_broker_find(cl, id), log ? log->dir : -1,
			bytes_of(log), LOG_LEAVES_BROKER };

		if (i < pt->n_adding) {
			pending.type = LOG_ARRIVES;
			pending.bytes = rest_of(log, plan_partition_bytes(cl, tp, pt));
		}
		if (pending.br)
			fn(&pending, ctx);
	}
}

static void each_future_log(const struct broker *br, pending_log_fn *fn, void *ctx)
{
	const struct disks *ds = br->disks;
	size_t n = disks_have_futures(ds) ? ds->n_replicas : 0;

	for (size_t i = 0; i < n; i++) {
		const struct disk_replica *to = &ds->replicas[i];
		const struct disk_replica *from =
			to->is_future ? disks_replica(ds, to->topic, to->partition, false) : NULL;

		if (!from)
			continue;
		fn(&(struct pending_log){ br, to->dir, rest_of(to, bytes_of(from)), LOG_ARRIVES },
			ctx);
		fn(&(struct pending_log){ br, from->dir, bytes_of(from), LOG_LEAVES_DIR }, ctx);
	}
}

void plan_each_pending_log(const struct cluster *cl, pending_log_fn *fn, void *ctx)
{
	for (size_t t = 0; t < cl->n_topics; t++) {
		const struct topic *tp = cl->topics[t];

		if (topic_count(&tp->counts, PT_MOVING) == 0)
			continue;
		for (size_t p = 0; p < tp->n_parts; p++)
			each_reassigned_log(cl, tp, &tp->parts[p], fn, ctx);
	}
	for (size_t i = 0; i < cl->n_brokers; i++)
		each_future_log(cl->brokers[i], fn, ctx);
}
