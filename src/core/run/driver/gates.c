/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether the cluster can take another partition of a run. */
#include "core/cluster/health.h"
#include "core/run/driver/drive.h"

enum { UNHEALTHY = PT_UNDER | PT_UNDER_MIN };

struct topic_health {
	size_t n;
	uint32_t flags[];
};

bool gates_has_unhealthy(const struct topic_counts *counts)
{
	return topic_count(counts, PT_UNDER) + topic_count(counts, PT_UNDER_MIN) > 0;
}

/* Accepts the cluster as it is. Only what gets worse from here on closes a gate. */
void gates_set(struct driver *dr)
{
	const struct cluster *cl = dr->cl;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		struct broker_memo *memo = drive_broker(dr, cl->brokers[i]->id);

		memo->was_up = cl->brokers[i]->up;
		memo->was_reachable = false;
	}
	map_clear(dr->unhealthy, map_free_block);
	for (size_t t = 0; t < cl->n_topics; t++) {
		const struct topic *tp = cl->topics[t];
		struct topic_health *health;

		if (!gates_has_unhealthy(&tp->counts))
			continue;
		health = mem_alloc(sizeof(*health) + tp->n_parts * sizeof(*health->flags));
		health->n = tp->n_parts;
		for (size_t i = 0; i < tp->n_parts; i++)
			health->flags[i] = tp->parts[i].flags |
				(tp->parts[i].flags & PT_MIN_UNKNOWN ? PT_UNDER_MIN : 0);
		map_set(dr->unhealthy, tp->name, health);
	}
}

static bool needs_broker(const struct driver *dr, const struct run_part *part, size_t i)
{
	int32_t id = part->target.replicas[i];
	const char *wanted = plan_dir(&part->target, i);

	return part_adds(part, id) ||
		(wanted && !str_same(wanted, part_logs(dr->cl, &part->target, id).dir));
}

void gates_await_targets(struct driver *dr)
{
	for (size_t p = 0; p < dr->run->n_parts; p++) {
		const struct run_part *part = &dr->run->parts[p];
		bool may_need_request = part->state < PART_COPYING; /* a request can get lost */

		for (size_t i = 0; may_need_request && i < part->target.n_replicas; i++)
			if (needs_broker(dr, part, i))
				drive_broker(dr, part->target.replicas[i])->was_up = true;
	}
}

static const char *gate_of_topic(struct driver *dr, const struct topic *tp)
{
	const struct topic_health *health = map_find(dr->unhealthy, tp->name);

	for (size_t i = 0; i < tp->n_parts; i++) {
		const struct partition *pt = &tp->parts[i];
		int worse =
			pt->flags & UNHEALTHY & ~(health && i < health->n ? health->flags[i] : 0);

		/* At the end of a move, the old replicas leave the ISR before they leave the list.
		 */
		if (!worse || partition_is_moving(pt))
			continue;
		const struct run_part *part = run_find(dr->run, tp->name, pt->id);

		if (!part || part->state == PART_WAITING || part->state >= PART_DONE)
			return drive_text(dr,
				"%s:%d is now %s. The run waits until the partition recovers, or "
				"until you resume the run.",
				tp->name, pt->id,
				worse & PT_UNDER_MIN ? "under min ISR" : "under-replicated");
	}
	return NULL;
}

static const char *gate_of_broker(struct driver *dr, struct broker_memo *memo)
{
	const struct broker *br = cluster_broker_find(dr->cl, memo->id);
	bool is_silent = br && cluster_broker_is_silent(dr->cl, br);

	memo->was_up |= br && br->up;
	memo->was_reachable |= br && br->up && br->link.state == LINK_UP && !is_silent;
	if (!(memo->was_up && cluster_broker_alive(dr->cl, memo->id) != KNOW_PRESENT) &&
		!(memo->was_reachable && is_silent))
		return NULL;
	return drive_text(dr,
		"Broker %d is %s. The run waits until the broker returns, or until you resume "
		"the run without it.",
		memo->id, is_silent ? "unreachable" : "down");
}

const char *gates_of_cluster(struct driver *dr)
{
	const struct cluster *cl = dr->cl;
	const char *why = NULL;

	if (dr->run->is_unconfirmed)
		return RUN_UNCONFIRMED;
	if (dr->run->is_throttle_broken)
		return "The throttle doesn't hold, so no more partitions start.";
	for (size_t i = 0; i < cl->n_brokers; i++)
		drive_broker(dr, cl->brokers[i]->id);
	for (size_t i = dr->n_brokers; i-- > 0;) {
		const char *gate = gate_of_broker(dr, dr->brokers[i]);

		why = gate ? gate : why;
	}
	if (why)
		return why;
	if (cl->controller_fact.know == KNOW_ABSENT)
		return "The cluster has no controller. The run waits for one.";
	for (size_t t = 0; !why && gates_has_unhealthy(&cl->totals) && t < cl->n_topics; t++)
		if (gates_has_unhealthy(&cl->topics[t]->counts) && !cl->topics[t]->deleting)
			why = gate_of_topic(dr, cl->topics[t]);
	return why ? why : pace_gate(dr);
}

static const char *refuse(struct driver *dr, struct run_part *part, const char *why)
{
	drive_end(dr, part, PART_FAILED, drive_text(dr, "%s Plan this partition again.", why));
	return why;
}

static const char *gate_of_replica(struct driver *dr, struct run_part *part, size_t i)
{
	int32_t id = part->target.replicas[i];
	const char *wanted = plan_dir(&part->target, i);
	bool is_added = part_adds(part, id);

	if (!needs_broker(dr, part, i))
		return NULL;
	const struct broker *br = cluster_broker_find(dr->cl, id);

	if (!br || !br->up) {
		const char *why = drive_text(dr, "Broker %d is down.", id);

		return drive_broker(dr, id)->was_up ? why : refuse(dr, part, why);
	}
	if (cluster_broker_is_silent(dr->cl, br))
		return drive_text(
			dr, "Broker %d is unreachable. Its partitions wait until it answers.", id);
	if (!br->disks)
		return NULL;
	const struct disk_dir *dir = wanted ? disks_dir(br->disks, wanted) : NULL;
	const struct topic *tp = cluster_topic_find(dr->cl, part->target.topic);

	if (is_added && !part->reuses_old_copy && !dr->fa->reuses_old_copies &&
		plan_old_copy(dr->cl, tp, part_lookup(dr->cl, &part->target), id) ==
			OLD_COPY_UNKNOWN)
		return refuse(dr, part,
			drive_text(dr,
				"Broker %d has an old copy of the partition, which may be of an "
				"earlier topic. A move there can expose data of that topic.",
				id));
	if (wanted && (!dir || disk_dir_is_offline(dir)))
		return refuse(dr, part,
			drive_text(dr, "Log dir %s of broker %d %s.", wanted, id,
				dir ? "is offline" : "doesn't exist"));
	if (is_added ? broker_may_refuse_replicas(br) : disks_offline(br->disks) > 0)
		return refuse(dr, part,
			drive_text(dr,
				"No copy can start on broker %d while one of its log dirs is "
				"offline.",
				id));
	return NULL;
}

bool gates_need_config(const struct driver *dr, const struct task *task)
{
	const struct run_part *part = task->part;
	const struct partition *pt = part_lookup(dr->cl, &part->target);

	if (part->target.n_replicas < part->original.n_replicas)
		return true;
	/* A config that can't be requested only delays a move that keeps enough replicas. */
	return pt && part->state == PART_WAITING && !part_keeps_replicas(part) &&
		kafka_caps_min_isr(dr->cl, pt->leader) == KNOW_PRESENT &&
		!drive_is_past(dr, task->added_at, SETTLE_MS);
}

/* After a resume, the leader's version can be unknown for a moment. */
static const char *gate_of_outage(struct driver *dr, const struct task *task)
{
	if (!part_would_stop(task->part, dr->cl) || drive_accepts_outage(dr, task))
		return NULL;
	if (kafka_caps_min_isr(dr->cl, task->pt->leader) == KNOW_UNKNOWN)
		return drive_text(dr, "The move may stop %s:%d. It waits until broker %d answers.",
			task->tp->name, task->pt->id, task->pt->leader);
	return refuse(dr, task->part,
		drive_text(dr, "min.insync.replicas is now %d, so the move would stop %s.",
			cluster_min_isr(dr->cl, task->tp, task->pt),
			kafka_stopped_clients(dr->cl, task->pt->leader)));
}

const char *gates_of_task(struct driver *dr, const struct task *task)
{
	struct run_part *part = task->part;
	int32_t min_isr = cluster_min_isr(dr->cl, task->tp, task->pt);
	const char *why = part_map_refusal(dr->run, part, dr->cl, dr->scratch);

	if (!topic_is(task->tp, &part->identity)) {
		dr->run->gen += !dr->run->is_unconfirmed;
		dr->run->is_unconfirmed = true;
		return RUN_UNCONFIRMED;
	}
	if (part->target.n_replicas < min_isr &&
		part->target.n_replicas < part->original.n_replicas)
		return refuse(dr, part,
			drive_text(dr, "The plan has fewer replicas than min.insync.replicas (%d).",
				min_isr));
	for (size_t i = 0; !why && i < part->target.n_replicas; i++)
		why = gate_of_replica(dr, part, i);
	if (!why && (task->pt->flags & PT_OFFLINE))
		why = drive_text(dr,
			"%s:%d has no leader to copy from. Bring a replica back, or cancel this "
			"partition.",
			task->tp->name, task->pt->id);
	return why ? why : gate_of_outage(dr, task);
}

/* Kafka's choice for a new log (LogManager.nextLogDirs). */
static const struct disk_dir *dir_with_fewest(const struct disks *ds)
{
	const struct disk_dir *best = NULL;

	for (size_t d = 0; d < ds->n_dirs; d++)
		if (!ds->dirs[d].error && (!best || ds->dirs[d].n_replicas < best->n_replicas))
			best = &ds->dirs[d];
	return best;
}

const struct disk_dir *gates_target_dir(
	const struct driver *dr, const struct run_part *part, size_t i)
{
	bool is_new = !part->has_arrived && part_adds(part, part->target.replicas[i]);
	const char *wanted = plan_dir(&part->target, i);

	if (!is_new && !wanted)
		return NULL;
	struct replica_logs logs = part_logs(dr->cl, &part->target, part->target.replicas[i]);

	if (!logs.br || !logs.br->disks || (!is_new && (!logs.dir || str_same(logs.dir, wanted))))
		return NULL;
	if (is_new && logs.current)
		return &logs.br->disks->dirs[logs.current->dir];
	return wanted ? disks_dir(logs.br->disks, wanted) : dir_with_fewest(logs.br->disks);
}

static bool is_full(struct volume vo, int64_t more)
{
	return vo.total > 0 &&
		((double)vo.used + (double)more) * 100 >= (double)vo.total * PLAN_FULL_PERCENT;
}

const char *gates_of_dir(
	struct driver *dr, int32_t broker, const struct disk_dir *dir, int64_t more)
{
	const struct plan_facts fa = { .cl = dr->cl, .settings = dr->run->settings.plan };
	const struct broker_memo *memo = drive_broker(dr, broker);
	const struct broker *br = cluster_broker_find(dr->cl, broker);
	struct volume vo = plan_volume(&fa, broker, dir);

	if (br && br->disks_asked.ms <= memo->arrived_at.ms)
		more = disk_bytes_plus(more, memo->arrived);
	bool is_over_limit = vo.limit >= 0 && vo.used > vo.limit && !dr->accepts_fill;

	if (is_full(vo, more) || is_over_limit) {
		dr->lacks_room = true;
		dr->full_broker = broker;
	}
	if (is_full(vo, more))
		return drive_text(dr,
			"The next copy would fill %s of broker %d to %d %% or more. Free space "
			"there, or cancel the run.",
			dir->path, broker, PLAN_FULL_PERCENT);
	if (is_over_limit) {
		dr->is_at_fill_limit = true;
		return drive_text(dr,
			"%s of broker %d is more than %d %% full. Free space there, or resume "
			"the run up to %d %%.",
			dir->path, broker, plan_fill_percent(&fa), PLAN_FULL_PERCENT);
	}
	return NULL;
}

const char *gates_full_dir(struct driver *dr, const struct task *task)
{
	const struct plan_facts fa = { .cl = dr->cl, .settings = dr->run->settings.plan };
	const struct run_part *part = task->part;

	if (part->state == PART_WAITING || part->state >= PART_DONE || part->is_cancelling)
		return NULL;
	for (size_t i = 0; i < part->target.n_replicas; i++) {
		int32_t id = part->target.replicas[i];
		const struct disk_dir *dir = part->has_arrived || part_adds(part, id)
			? gates_target_dir(dr, part, i)
			: NULL;

		if (dir && is_full(plan_volume(&fa, id, dir), 0))
			return drive_text(dr,
				"%s of broker %d is at least %d %% full. Paused copies still grow: "
				"cancel the copies into this log dir, or free space.%s",
				dir->path, id, PLAN_FULL_PERCENT,
				!part->has_arrived &&
						broker_keeps_cancelled_copies(
							cluster_broker_find(dr->cl, id))
					? " On this Kafka version a cancel frees no space."
					: "");
	}
	return NULL;
}
