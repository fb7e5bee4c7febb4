/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Counts the copies of each disk and broker, to see whether they can take another partition.
 *
 * A copy also receives what producers write. These writes stay below a quarter of a target's rate
 * and half of a leader's. Until they are measured, a target gets one copy at a time if the copy
 * needs more than a quota window. It gets one large partition for each 512 KiB/s of its rate.
 * A broker gets two moves between log dirs at once, or one for every two log dirs, unless all
 * together are short.
 */
#include "core/configs/retention.h"
#include "schedule.h"

/* Of moves between log dirs that may wait on a broker: more than two reports of sizes. */
enum { DIR_QUEUE_SECONDS = 30 };

struct disk_load {
	size_t n_copies;
	int64_t incoming;
};

struct broker_copies {
	struct disk_load *dirs; /* NULL: no copy so far */
	size_t *n_tiered;       /* its new replicas, by the place of their leader; NULL: none */
	size_t n_new_replicas;
	size_t n_dir_moves;
	int64_t dir_move_bytes;
};

struct load {
	struct driver *dr;
	struct broker_copies *brokers; /* in the order of the cluster's brokers */
	bool has_tiered;
};

struct disk_use {
	enum { USE_SOURCE, USE_NEW_REPLICA, USE_OTHER_DIR } kind;
	const struct broker *br;
	struct broker_copies *broker;
	struct disk_load *disk;
	const struct disk_dir *dir; /* that receives `bytes`; NULL: a source, or unknown */
	int64_t bytes;
	size_t *n_tiered; /* the count that includes this copy; NULL: it reads no remote storage */
};

static struct disk_use use_of(struct load *load, const struct broker *br, size_t dir)
{
	struct broker_copies *broker = &load->brokers[cluster_broker_place(load->dr->cl, br->id)];
	size_t n_dirs = br->disks ? br->disks->n_dirs : 0;

	if (!broker->dirs)
		broker->dirs = arena_alloc(load->dr->scratch, (n_dirs + 1) * sizeof(*broker->dirs));
	return (struct disk_use){ .br = br, .broker = broker, .disk = &broker->dirs[dir] };
}

static bool may_be_tiered(const struct cluster *cl, const struct topic *tp)
{
	return topic_remote_data(cl, tp) != KNOW_ABSENT;
}

/* A copy reads remote storage again if it falls behind. But --no-wait can't wait for its end. */
static bool may_block_fetcher(
	const struct driver *dr, const struct task *task, struct replica_logs to)
{
	bool has_begun =
		task->part->state == PART_COPYING && to.current && to.current->size_bytes > 0;

	if (dr->run->settings.no_wait && has_begun)
		return false;
	return task_copies_to(task, to.br->id) && may_be_tiered(dr->cl, task->tp);
}

static size_t *tiered_count(struct load *load, struct broker_copies *target, int32_t leader)
{
	const struct cluster *cl = load->dr->cl;

	if (!target->n_tiered)
		target->n_tiered =
			arena_alloc(load->dr->scratch, (cl->n_brokers + 1) * sizeof(size_t));
	load->has_tiered = true;
	return &target->n_tiered[plan_broker_index(cl, leader)];
}

/* Adds both ends of the copy for target replica `i`, if it needs one. */
static void add_uses(struct load *load, struct disk_uses *uses, const struct task *task, size_t i)
{
	const struct cluster *cl = load->dr->cl;
	const struct plan_entry *target = &task->part->target;
	const struct disk_dir *dir = gates_target_dir(load->dr, task->part, i);
	bool is_new = !task->part->has_arrived && part_adds(task->part, target->replicas[i]);

	if (!dir && !is_new)
		return;
	struct replica_logs to = part_logs(cl, target, target->replicas[i]);
	struct replica_logs from =
		is_new ? part_logs(cl, target, backlog_sender(load->dr, task)) : to;
	const struct disk_replica *copy = is_new ? to.current : to.future;

	if (from.br)
		uses->v[uses->n++] = use_of(load, from.br, from.current ? from.current->dir : 0);
	if (!to.br)
		return;
	struct disk_use use = use_of(load, to.br, dir ? (size_t)(dir - to.br->disks->dirs) : 0);

	use.kind = is_new ? USE_NEW_REPLICA : USE_OTHER_DIR;
	use.dir = dir;
	use.bytes = disk_bytes_plus(0, plan_partition_bytes(cl, task->tp, task->pt));
	if (copy && copy->size_bytes > 0)
		use.bytes -= copy->size_bytes;
	if (may_block_fetcher(load->dr, task, to))
		use.n_tiered = tiered_count(load, use.broker, task->pt->leader);
	uses->v[uses->n++] = use;
}

struct disk_uses load_uses(struct load *load, const struct task *task)
{
	size_t n_replicas = task->part->target.n_replicas;
	struct disk_uses uses = { 0 };

	uses.v = arena_alloc(load->dr->scratch, 2 * n_replicas * sizeof(*uses.v));
	for (size_t i = 0; i < n_replicas; i++)
		add_uses(load, &uses, task, i);
	return uses;
}

void load_add(struct disk_uses uses)
{
	for (const struct disk_use *use = uses.v; use < uses.v + uses.n; use++) {
		struct broker_copies *broker = use->broker;

		use->disk->n_copies++;
		use->disk->incoming = disk_bytes_plus(use->disk->incoming, use->bytes);
		if (use->n_tiered)
			(*use->n_tiered)++;
		if (use->kind == USE_NEW_REPLICA)
			broker->n_new_replicas++;
		if (use->kind == USE_OTHER_DIR) {
			broker->n_dir_moves++;
			broker->dir_move_bytes =
				disk_bytes_plus(broker->dir_move_bytes, use->bytes);
		}
	}
}

struct load *load_of_tasks(struct driver *dr)
{
	struct load *load = arena_alloc(dr->scratch, sizeof(*load));

	load->dr = dr;
	load->brokers = arena_alloc(dr->scratch, (dr->cl->n_brokers + 1) * sizeof(*load->brokers));
	for (size_t i = 0; i < dr->n_tasks; i++)
		if (dr->tasks[i]->pt)
			load_add(load_uses(load, dr->tasks[i]));
	return load;
}

size_t load_busiest(struct disk_uses uses)
{
	size_t most = 0;

	for (size_t i = 0; i < uses.n; i++)
		if (uses.v[i].disk->n_copies > most)
			most = uses.v[i].disk->n_copies;
	return most;
}

const char *load_why_fetcher_busy(const struct load *load, const struct run_part *part)
{
	const struct cluster *cl = load->dr->cl;

	if (!load->has_tiered)
		return NULL;
	const struct topic *tp = cluster_topic_find(cl, part->target.topic);
	const struct partition *pt = topic_partition_find(tp, part->target.partition);

	for (size_t i = 0; pt && i < part->target.n_replicas; i++) {
		int32_t id = part->target.replicas[i];
		const size_t *counts = load->brokers[plan_broker_index(cl, id)].n_tiered;
		bool is_full =
			counts && counts[plan_broker_index(cl, pt->leader)] >= TIERED_AT_ONCE;

		if (is_full && part_adds(part, id) && may_be_tiered(cl, tp))
			return "Tiered partitions move a few at a time, because each one delays "
			       "other topics.";
	}
	return NULL;
}

/* With the copies into the log dirs that share its volume. */
static int64_t incoming_to(const struct driver *dr, const struct disk_use *use)
{
	const struct plan_facts fa = { .cl = dr->cl, .settings = dr->run->settings.plan };
	const struct disks *ds = use->br->disks;
	int64_t bytes = use->bytes;

	for (size_t i = 0; i < ds->n_dirs; i++)
		if (plan_dirs_share_space(&fa, use->br->id, use->dir, &ds->dirs[i]))
			bytes = disk_bytes_plus(bytes, use->broker->dirs[i].incoming);
	return bytes;
}

const char *load_gate_of_room(struct driver *dr, struct disk_uses uses)
{
	const char *gate = NULL;

	for (const struct disk_use *use = uses.v; !gate && use < uses.v + uses.n; use++)
		if (use->dir)
			gate = gates_of_dir(dr, use->br->id, use->dir, incoming_to(dr, use));
	return gate;
}

const char *load_gate_of_excess(struct driver *dr, struct disk_uses uses)
{
	const char *gate = NULL;

	for (const struct disk_use *use = uses.v; !gate && use < uses.v + uses.n; use++) {
		if (use->kind == USE_NEW_REPLICA)
			gate = measure_gate(dr, use->br->id, THROTTLE_FOLLOWER_RATE,
				use->broker->n_new_replicas);
		if (use->kind == USE_OTHER_DIR)
			gate = measure_gate(
				dr, use->br->id, THROTTLE_DIR_RATE, use->broker->n_dir_moves);
	}
	return gate;
}

/* A broker copies one replica per thread. Retention is off for those that wait, too. */
static bool fits_dir_queue(const struct run_settings *settings, const struct disk_use *use)
{
	size_t n_moves = use->broker->n_dir_moves;
	int64_t bytes = disk_bytes_plus(use->broker->dir_move_bytes, use->bytes);
	bool has_few = n_moves < 2 || n_moves < use->br->disks->n_dirs / 2;

	return settings->no_wait || has_few || bytes / DIR_QUEUE_SECONDS <= dirs_speed(settings);
}

const char *load_why_busy(struct driver *dr, struct disk_uses uses)
{
	for (const struct disk_use *use = uses.v; use < uses.v + uses.n; use++) {
		bool is_dir_move = use->kind == USE_OTHER_DIR;
		enum throttle_setting setting =
			is_dir_move ? THROTTLE_DIR_RATE : THROTTLE_FOLLOWER_RATE;

		if (use->kind != USE_SOURCE && measure_is_ahead(dr, use->br->id, setting))
			return AHEAD_OF_THROTTLE;
		if (is_dir_move && !fits_dir_queue(&dr->run->settings, use))
			return "A broker gets few moves between log dirs at once, because they "
			       "switch retention off.";
	}
	return NULL;
}
