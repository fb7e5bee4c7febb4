/* SPDX-License-Identifier: Apache-2.0 */
/* Counts the copies of each disk and broker, to see whether they can take another partition. */
#include "schedule.h"

enum {
	DIR_QUEUE_SECONDS = 10, /* of moves between log dirs that may wait on a broker */
	DIR_SPEED = 10 << 20    /* assumed for that, without a throttle */
};

struct disk_load {
	size_t n_copies;
	int64_t incoming;
};

struct broker_copies {
	struct disk_load *dirs; /* NULL: no copy so far */
	size_t n_new_replicas;
	size_t n_dir_moves;
	int64_t dir_move_bytes;
};

struct load {
	struct driver *dr;
	struct broker_copies *brokers; /* in the order of the cluster's brokers */
};

struct disk_use {
	enum { USE_SOURCE, USE_NEW_REPLICA, USE_OTHER_DIR } kind;
	const struct broker *br;
	struct broker_copies *broker;
	struct disk_load *disk;
	const struct disk_dir *dir; /* that receives `bytes`; NULL: a source, or unknown */
	int64_t bytes;
};

static struct disk_use use_of(struct load *load, const struct broker *br, size_t dir)
{
	struct broker_copies *broker = &load->brokers[cluster_broker_place(load->dr->cl, br->id)];
	size_t n_dirs = br->disks ? br->disks->n_dirs : 0;

	if (!broker->dirs)
		broker->dirs = arena_alloc(load->dr->scratch, (n_dirs + 1) * sizeof(*broker->dirs));
	return (struct disk_use){ .br = br, .broker = broker, .disk = &broker->dirs[dir] };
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
	struct replica_logs from = is_new ? part_logs(cl, target, task->pt->leader) : to;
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

const char *load_gate_of_room(struct driver *dr, struct disk_uses uses)
{
	const char *gate = NULL;

	for (const struct disk_use *use = uses.v; !gate && use < uses.v + uses.n; use++)
		if (use->dir)
			gate = gates_of_dir(dr, use->br->id, use->dir,
				disk_bytes_plus(use->disk->incoming, use->bytes));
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
	int64_t speed = settings->plan.dir_throttle ? settings->plan.dir_throttle : DIR_SPEED;
	bool has_few = n_moves < 2 || n_moves < use->br->disks->n_dirs / 2;

	return settings->no_wait || has_few || bytes / DIR_QUEUE_SECONDS <= speed;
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
