/* SPDX-License-Identifier: Apache-2.0 */
/* Looks up the partitions of a run in the cluster. */
#include "core/run/part.h"

#include "base/mem.h"
#include "base/str.h"
#include "core/change/address_map.h"
#include "core/cluster/health.h"

struct replica_logs part_logs(
	const struct cluster *cl, const struct plan_entry *entry, int32_t broker)
{
	struct replica_logs logs = { .br = cluster_broker_find(cl, broker) };
	const struct disks *ds = logs.br ? logs.br->disks : NULL;

	if (!ds)
		return logs;
	logs.current = disks_replica(ds, entry->topic, entry->partition, false);
	logs.future = disks_replica(ds, entry->topic, entry->partition, true);
	logs.dir = logs.current ? ds->dirs[logs.current->dir].path : NULL;
	logs.future_dir = logs.future ? ds->dirs[logs.future->dir].path : NULL;
	return logs;
}

int64_t broker_fetch_bytes(const struct broker *br)
{
	const char *text = broker_setting(br, "replica.fetch.max.bytes");
	int64_t bytes;

	return text && str_to_i64(text, 1, INT32_MAX, &bytes) ? bytes : 1 << 20;
}

const struct partition *part_lookup(const struct cluster *cl, const struct plan_entry *entry)
{
	return cluster_partition_find(cl, entry->topic, entry->partition);
}

const struct run *part_other_run(const struct run_facts *fa, const struct plan_entry *entry)
{
	for (size_t i = 0; i < fa->n_others; i++) {
		const struct run_part *part =
			run_find(fa->others[i], entry->topic, entry->partition);

		if (part && part->state < PART_DONE)
			return fa->others[i];
	}
	return NULL;
}

static void add_if_listed(struct plan *out, const struct plan *partitions, const struct cluster *cl,
	const char *topic, int32_t partition)
{
	struct plan_entry entry = { .topic = topic, .partition = partition };

	if ((!partitions || plan_find(partitions, topic, partition)) && part_lookup(cl, &entry))
		plan_set(out, &entry);
}

struct plan *part_list_moving(const struct plan *partitions, const struct cluster *cl)
{
	struct plan *out = plan_new();

	for (size_t t = 0; t < cl->n_topics; t++) {
		const struct topic *tp = cl->topics[t];

		for (size_t i = 0; topic_count(&tp->counts, PT_MOVING) && i < tp->n_parts; i++)
			if (partition_is_moving(&tp->parts[i]))
				add_if_listed(out, partitions, cl, tp->name, tp->parts[i].id);
	}
	for (size_t b = 0; b < cl->n_brokers; b++) {
		const struct disks *ds = cl->brokers[b]->up ? cl->brokers[b]->disks : NULL;

		for (size_t i = 0; ds && i < ds->n_replicas; i++)
			if (ds->replicas[i].is_future && !ds->replicas[i].is_orphan)
				add_if_listed(out, partitions, cl, ds->replicas[i].topic,
					ds->replicas[i].partition);
	}
	return out;
}

const char *part_map_refusal(const struct run *run, const struct run_part *part,
	const struct cluster *cl, struct arena *ar)
{
	const struct plan_entry *to = &part->target;

	for (size_t i = 0; i < to->n_replicas; i++) {
		const char *why = map_refusal_of_broker(cl, to->replicas[i], ar);
		bool has_dir = plan_dir(to, i) != NULL;

		if (why &&
			(has_dir ||
				(run->settings.plan.throttle && part_adds(part, to->replicas[i]))))
			return arena_printf(ar, "The run can't set the %s for %s:%d. %s",
				has_dir ? "log dir" : "throttle", to->topic, to->partition, why);
	}
	return NULL;
}

bool move_stops_clients(const struct cluster *cl, const struct partition *pt)
{
	unsigned flags = pt->flags & (PT_UNDER_MIN | PT_UNDER | PT_OFFLINE);

	return pt->n_adding > 0 && flags == PT_UNDER_MIN &&
		kafka_caps_min_isr(cl, pt->leader) == KNOW_PRESENT;
}

bool part_would_stop(const struct run_part *part, const struct cluster *cl)
{
	const struct topic *tp = cluster_topic_find(cl, part->target.topic);
	const struct partition *pt = topic_partition_find(tp, part->target.partition);
	int32_t n_added = 0;

	for (size_t i = 0; pt && i < part->target.n_replicas; i++)
		n_added += !ids_has(pt->ids, pt->n_replicas, part->target.replicas[i]);
	return pt && health_move_stops(cl, tp, pt, n_added);
}
