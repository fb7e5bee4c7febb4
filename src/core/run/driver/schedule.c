/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the partitions that move next: the largest first, spread over the disks. */
#include <stdlib.h>

#include "core/rates/rates.h"
#include "drive.h"

enum {
	SMALL_BYTES = 1 << 20, /* one fetch */
	SMALL_MAX = 2000,      /* small partitions that move at once */
	IDLE_BYTES = 64 << 10, /* a smaller partition is assumed to have no writes */
	CHOICE = 256,          /* candidates beyond the free slots */
	BLOCKED_MAX = 2000,    /* partitions to look past, while others move */
	MEASURE_MS = 30000,    /* writes that aren't measured by then never will be */
	HELD_SECONDS = 10,     /* a log is assumed to hold the writes of at least this time */
	SCHEDULE_MS = 1000,
	DIR_QUEUE_SECONDS = 10, /* of moves between log dirs that may wait on a broker */
	DIR_SPEED = 10 << 20    /* assumed for that, without a throttle */
};

struct disk_load {
	size_t n_copies;
	int64_t incoming;
};

/* The moves between the log dirs of one broker. */
struct dir_queue {
	size_t n;
	int64_t bytes;
};

/* One end of a copy. */
struct disk_use {
	struct disk_load *load;
	int32_t broker;
	const struct disk_dir *dir; /* that receives `bytes`; NULL: a source, or unknown */
	int64_t bytes;
	enum { USE_SOURCE, USE_NEW_REPLICA, USE_OTHER_DIR } kind;
};

struct candidate {
	struct run_part *part; /* NULL: decided */
	const struct topic *tp;
	const struct partition *pt;
	struct disk_use *uses;
	size_t n_uses;
	bool is_small;
};

struct round {
	struct driver *dr;
	struct disk_load **loads; /* by broker, then by log dir */
	struct dir_queue *queues; /* by broker */
	size_t *n_new;            /* replicas, by broker */
	struct shares shares;
	struct candidate *v;
	size_t n, cap;
	int64_t n_free, n_free_small;
	const char *gate;
	bool is_measuring; /* the writes to some candidate */
};

static int larger_first(const void *a, const void *b)
{
	const struct run_part *x = *(struct run_part *const *)a, *y = *(struct run_part *const *)b;

	if (x->bytes != y->bytes)
		return x->bytes > y->bytes ? -1 : 1;
	return (x > y) - (x < y);
}

void schedule_init(struct driver *dr)
{
	dr->queue = mem_array(dr->run->n_parts + 1, sizeof(*dr->queue));
	for (size_t i = 0; i < dr->run->n_parts; i++)
		dr->queue[i] = &dr->run->parts[i];
	qsort(dr->queue, dr->run->n_parts, sizeof(*dr->queue), larger_first);
}

static int64_t writes_of(const struct driver *dr, const struct task *task)
{
	int64_t writes = rate_whole(rate_of_bytes(dr->cl, task->tp, task->pt, WINDOW_QUOTA).per_s);

	if (writes < 0 &&
		(task->part->bytes < IDLE_BYTES || drive_is_past(dr, dr->began_at, MEASURE_MS)))
		return 0;
	/* Copies of under a second would leave the throttle unused if they went one at a time. */
	if (writes < 0 && task->part->bytes < run_throttle_now(dr->run))
		return task->part->bytes / HELD_SECONDS;
	return writes;
}

/* The last copy of a listed partition ends the move. The others only change the ISR. */
static bool copies_may_end_unseen(const struct driver *dr, const struct task *task)
{
	size_t n = 0;

	for (size_t i = 0; i < task->part->target.n_replicas; i++)
		n += task_copies_to(task, task->part->target.replicas[i]);
	return !task->tp || (n > 1 && cluster_isr_delay(dr->cl) > 0);
}

/* Copies without a known leader share the index after the last broker. */
static void add_shares(const struct driver *dr, struct shares *sh, const struct task *task)
{
	const struct cluster *cl = dr->cl;
	bool may_end_unseen = copies_may_end_unseen(dr, task);

	for (size_t i = 0; i < task->part->target.n_replicas; i++) {
		int32_t id = task->part->target.replicas[i];

		if (!task_copies_to(task, id) || cluster_broker_alive(cl, id) != KNOW_PRESENT)
			continue;
		int64_t fetch = broker_fetch_bytes(cluster_broker_find(cl, id));

		if (task->part->bytes >= 0 && task->part->bytes < fetch)
			fetch = task->part->bytes;
		shares_add(sh,
			(struct share_copy){ task->pt && task->pt->leader >= 0
					? cluster_broker_place(cl, task->pt->leader)
					: cl->n_brokers,
				cluster_broker_place(cl, id), task->pt ? writes_of(dr, task) : 0,
				fetch, may_end_unseen });
	}
}

void schedule_shares(const struct driver *dr, struct shares *sh, bool with_waiting)
{
	shares_init(
		sh, dr->cl->n_brokers + 1, run_throttle_now(dr->run), dr->run->settings.no_wait);
	for (size_t i = 0; sh->throttle && i < dr->n_tasks; i++)
		if (with_waiting || dr->tasks[i]->part->state != PART_WAITING)
			add_shares(dr, sh, dr->tasks[i]);
}

static struct disk_load *load_of(struct round *rd, const struct broker *br, size_t dir)
{
	struct disk_load **loads = &rd->loads[cluster_broker_place(rd->dr->cl, br->id)];

	if (!*loads)
		*loads = arena_alloc(rd->dr->scratch,
			(1 + (br->disks ? br->disks->n_dirs : 0)) * sizeof(**loads));
	return &(*loads)[dir];
}

static void add_uses(struct round *rd, struct candidate *ca, size_t i, int64_t size)
{
	const struct plan_entry *target = &ca->part->target;
	const struct disk_dir *dir = gates_target_dir(rd->dr, ca->part, i);
	bool is_new = !ca->part->has_arrived && part_adds(ca->part, target->replicas[i]);

	if (!dir && !is_new)
		return;
	struct replica_logs to = part_logs(rd->dr->cl, target, target->replicas[i]);
	struct replica_logs from = is_new ? part_logs(rd->dr->cl, target, ca->pt->leader) : to;
	const struct disk_replica *copy = is_new ? to.current : to.future;

	if (to.br)
		ca->uses[ca->n_uses++] = (struct disk_use){
			load_of(rd, to.br, dir ? (size_t)(dir - to.br->disks->dirs) : 0), to.br->id,
			dir, size - disk_bytes_plus(0, copy ? copy->size_bytes : 0),
			is_new ? USE_NEW_REPLICA : USE_OTHER_DIR
		};
	if (from.br)
		ca->uses[ca->n_uses++] = (struct disk_use){
			.load = load_of(rd, from.br, from.current ? from.current->dir : 0)
		};
}

static struct candidate candidate_of(struct round *rd, const struct task *task)
{
	const struct run_settings *settings = &rd->dr->run->settings;
	struct candidate ca = { task->part, task->tp, .pt = task->pt };
	int64_t size = plan_partition_bytes(rd->dr->cl, task->tp, task->pt);
	bool is_throttled = settings->plan.throttle || settings->plan.dir_throttle;

	ca.uses = arena_alloc(rd->dr->scratch, sizeof(*ca.uses) * 2 * ca.part->target.n_replicas);
	for (size_t i = 0; i < ca.part->target.n_replicas; i++)
		add_uses(rd, &ca, i, disk_bytes_plus(0, size));
	ca.is_small = !settings->parallel &&
		((ca.n_uses == 0 && ca.part->bytes == 0) ||
			(!is_throttled && size >= 0 && size < SMALL_BYTES));
	return ca;
}

static void occupy(struct round *rd, const struct candidate *ca)
{
	for (const struct disk_use *use = ca->uses; use < ca->uses + ca->n_uses; use++) {
		size_t at = cluster_broker_place(rd->dr->cl, use->broker);

		use->load->n_copies++;
		use->load->incoming = disk_bytes_plus(use->load->incoming, use->bytes);
		rd->n_new[at] += use->kind == USE_NEW_REPLICA;
		if (use->kind == USE_OTHER_DIR) {
			rd->queues[at].n++;
			rd->queues[at].bytes = disk_bytes_plus(rd->queues[at].bytes, use->bytes);
		}
	}
}

static size_t busiest_disk(const struct candidate *ca)
{
	size_t most = 0;

	for (size_t i = 0; i < ca->n_uses; i++)
		if (ca->uses[i].load->n_copies > most)
			most = ca->uses[i].load->n_copies;
	return most;
}

static bool is_open(struct round *rd, const char *gate)
{
	if (!rd->gate)
		rd->gate = gate;
	return gate == NULL;
}

static bool has_room(struct round *rd, const struct candidate *ca)
{
	for (size_t i = 0; i < ca->n_uses; i++) {
		const struct disk_use *use = &ca->uses[i];

		if (use->dir &&
			!is_open(rd,
				gates_of_dir(rd->dr, use->broker, use->dir,
					disk_bytes_plus(use->load->incoming, use->bytes))))
			return false;
	}
	return true;
}

/* A broker copies one replica per thread. Retention is off for those that wait, too. */
static bool fits_dir_queue(struct round *rd, const struct disk_use *use, const struct dir_queue *qu)
{
	const struct run_settings *settings = &rd->dr->run->settings;
	const struct disks *ds = cluster_broker_find(rd->dr->cl, use->broker)->disks;
	int64_t speed = settings->plan.dir_throttle ? settings->plan.dir_throttle : DIR_SPEED;

	if (settings->no_wait || qu->n < 2 || qu->n < ds->n_dirs / 2 ||
		disk_bytes_plus(qu->bytes, use->bytes) / DIR_QUEUE_SECONDS <= speed)
		return true;
	if (!rd->dr->pace)
		rd->dr->pace = "A broker gets few moves between log dirs at once, because they "
			       "switch retention off.";
	return false;
}

static bool fits_broker(struct round *rd, const struct disk_use *use)
{
	size_t at = cluster_broker_place(rd->dr->cl, use->broker);
	bool is_new = use->kind == USE_NEW_REPLICA;
	enum throttle_setting setting = is_new ? THROTTLE_FOLLOWER_RATE : THROTTLE_DIR_RATE;
	size_t n_admitted = is_new ? rd->n_new[at] : rd->queues[at].n;

	if (!is_open(rd, measure_gate(rd->dr, use->broker, setting, n_admitted)))
		return false;
	if (!measure_is_ahead(rd->dr, use->broker, setting))
		return is_new || fits_dir_queue(rd, use, &rd->queues[at]);
	if (!rd->dr->pace)
		rd->dr->pace = "The copies are ahead of the throttle, so the next partition waits.";
	return false;
}

static bool fits_brokers(struct round *rd, const struct candidate *ca)
{
	for (size_t i = 0; i < ca->n_uses; i++)
		if (ca->uses[i].kind != USE_SOURCE && !fits_broker(rd, &ca->uses[i]))
			return false;
	return true;
}

static bool is_queued(const struct driver *dr, const struct run_part *part)
{
	return part->state == PART_WAITING && !dr->task_of[part - dr->run->parts];
}

static bool consider(struct round *rd, struct run_part *part)
{
	struct task task = { .part = part };

	if (!follow_look_up(rd->dr, &task)) {
		if (!task.tp && part->state == PART_WAITING)
			is_open(rd, rd->dr->status.blocker);
		return false;
	}
	const char *gate = gates_of_task(rd->dr, &task);

	if (part->state != PART_WAITING || !is_open(rd, gate))
		return false;
	struct candidate ca = candidate_of(rd, &task);

	if (!has_room(rd, &ca))
		return false;
	*array_push(rd->v, rd->n, rd->cap) = ca;
	return true;
}

static void gather(struct round *rd)
{
	struct driver *dr = rd->dr;
	int64_t n_large = 0, n_small = 0, n_blocked = 0;

	while (dr->queue_head < dr->run->n_parts && !is_queued(dr, dr->queue[dr->queue_head]))
		dr->queue_head++;
	for (size_t i = dr->queue_head; i < dr->run->n_parts; i++) {
		if (!is_queued(dr, dr->queue[i]))
			continue;
		if (!consider(rd, dr->queue[i]))
			n_blocked++;
		else if (rd->v[rd->n - 1].is_small)
			n_small++;
		else
			n_large++;
		if (n_large >= rd->n_free + CHOICE || n_small > rd->n_free_small ||
			(n_blocked > BLOCKED_MAX && dr->n_tasks > 0))
			break;
	}
}

static bool leaves_enough_rate(struct round *rd, const struct candidate *ca)
{
	const struct task task = { ca->part, ca->tp, .pt = ca->pt };
	size_t first = rd->shares.n;

	if (!rd->shares.throttle || rd->shares.is_final)
		return true;
	add_shares(rd->dr, &rd->shares, &task);
	for (size_t i = first; rd->is_measuring && i < rd->shares.n; i++)
		rd->shares.copies[i].writes = -1;
	enum share_limit limit =
		rd->shares.n > first ? shares_admit(&rd->shares, first) : SHARE_ADMITTED;

	if (limit == SHARE_ADMITTED || rd->dr->pace)
		return limit == SHARE_ADMITTED;
	rd->dr->status.is_measuring = limit != SHARE_FETCHES && rd->is_measuring;
	if (limit == SHARE_FETCHES)
		rd->dr->pace = "kafops starts more partitions when these are done. More at once "
			       "would exceed the throttle.";
	else if (rd->is_measuring)
		rd->dr->pace =
			"kafops measures the producers' writes before it sends more partitions.";
	else
		rd->dr->pace = "With more partitions at once, the producers' writes would use too "
			       "much of the throttle.";
	return false;
}

static void admit(struct round *rd, const struct candidate *ca)
{
	int64_t *n_free = ca->is_small ? &rd->n_free_small : &rd->n_free;

	if (*n_free <= 0 || !has_room(rd, ca) || !fits_brokers(rd, ca) ||
		!leaves_enough_rate(rd, ca))
		return;
	struct task *task = drive_add_task(rd->dr, ca->part);

	--*n_free;
	occupy(rd, ca);
	task->is_small = ca->is_small;
	follow_task(rd->dr, task);
}

/* Each pass allows more copies per disk. */
static void choose(struct round *rd)
{
	for (size_t level = 0, n_left = rd->n; n_left > 0 && rd->n_free > 0;
		level += 1 + level / 16)
		for (size_t i = 0; i < rd->n; i++) {
			if (!rd->v[i].part || busiest_disk(&rd->v[i]) > level)
				continue;
			admit(rd, &rd->v[i]);
			rd->v[i].part = NULL;
			n_left--;
		}
}

/* Brokers report at different times. The partitions of the first must not take all slots. */
static bool is_measuring(const struct round *rd)
{
	for (size_t i = 0; rd->shares.throttle && i < rd->n; i++)
		if (writes_of(rd->dr,
			    &(struct task){ rd->v[i].part, rd->v[i].tp, .pt = rd->v[i].pt }) < 0)
			return true;
	return false;
}

static void fill_slots(struct round *rd)
{
	struct driver *dr = rd->dr;

	rd->loads = arena_alloc(dr->scratch, (dr->cl->n_brokers + 1) * sizeof(*rd->loads));
	rd->queues = arena_alloc(dr->scratch, (dr->cl->n_brokers + 1) * sizeof(*rd->queues));
	rd->n_new = arena_alloc(dr->scratch, (dr->cl->n_brokers + 1) * sizeof(*rd->n_new));
	for (size_t i = 0; i < dr->n_tasks; i++)
		if (dr->tasks[i]->pt) {
			struct candidate ca = candidate_of(rd, dr->tasks[i]);

			occupy(rd, &ca);
		}
	schedule_shares(dr, &rd->shares, true);
	gather(rd);
	rd->is_measuring = is_measuring(rd);
	choose(rd);
	shares_fini(&rd->shares);
	mem_free(&rd->v);
}

void schedule_tasks(struct driver *dr)
{
	uint32_t parallel = dr->run->settings.parallel;
	struct round rd = { dr, .n_free = parallel ? parallel : RUN_PARALLEL,
		.n_free_small = SMALL_MAX };

	if (!drive_is_past(dr, dr->schedule_at, 0))
		return;
	for (size_t i = 0; i < dr->n_tasks; i++)
		*(dr->tasks[i]->is_small ? &rd.n_free_small : &rd.n_free) -=
			dr->tasks[i]->holds_slot;
	dr->schedule_at.ms = dr->now.ms + SCHEDULE_MS;
	dr->is_at_fill_limit = dr->status.is_measuring = false;
	dr->pace = NULL;
	/* Small partitions go in large requests. */
	if (rd.n_free > 0 && rd.n_free_small >= SMALL_MAX / 2)
		fill_slots(&rd);
	strbuf_clear(&dr->gate);
	strbuf_put(&dr->gate, rd.gate ? rd.gate : "");
}
