/* SPDX-License-Identifier: Apache-2.0 */
/* Sorts the partitions that wait into large and small, and adds up the work left in each lane. */
#include <stdlib.h>

#include "core/rates/rates.h"
#include "core/run/run_counts.h"
#include "schedule.h"

enum {
	/* A review looks up each partition, so a larger run has fewer reviews. */
	REVIEWED_PARTITIONS = 200,
	REVIEW_MS = 100,
	REVIEW_MOST_MS = 10000
};

static int larger_first(const void *a, const void *b)
{
	const struct run_part *x = *(struct run_part *const *)a, *y = *(struct run_part *const *)b;

	if (x->bytes != y->bytes)
		return x->bytes > y->bytes ? -1 : 1;
	return (x > y) - (x < y);
}

/*
 * Tiny partitions come last, because they would take all slots and leave the throttle unused. They
 * keep the run's order, which spreads a batch over many brokers and few topics.
 */
static int more_urgent_first(const void *a, const void *b)
{
	const struct small_part *x = a, *y = b;

	if (x->is_gated != y->is_gated) /* so that each choice sees their gates */
		return x->is_gated ? -1 : 1;
	if (x->is_tiny != y->is_tiny)
		return x->is_tiny ? 1 : -1;
	if (x->is_tiny)
		return (x->part > y->part) - (x->part < y->part);
	if (x->lane_bytes != y->lane_bytes)
		return x->lane_bytes > y->lane_bytes ? -1 : 1;
	return larger_first(&x->part, &y->part);
}

void backlog_init(struct run_backlog *bl, struct run *run)
{
	bl->all = mem_array(run->n_parts + 1, sizeof(*bl->all));
	bl->large = mem_array(run->n_parts + 1, sizeof(*bl->large));
	bl->small = mem_array(run->n_parts + 1, sizeof(*bl->small));
	bl->is_gated = mem_array(run->n_parts + 1, sizeof(*bl->is_gated));
	for (size_t i = 0; i < run->n_parts; i++)
		bl->all[i] = &run->parts[i];
	qsort(bl->all, run->n_parts, sizeof(*bl->all), larger_first);
}

void backlog_fini(struct run_backlog *bl)
{
	mem_free(&bl->all);
	mem_free(&bl->large);
	mem_free(&bl->small);
	mem_free(&bl->is_gated);
}

struct lane_uses lanes_of(
	struct driver *dr, const struct run_part *part, int32_t leader, int64_t bytes)
{
	int64_t sent = 0;
	size_t n = 0;

	array_reserve(dr->lanes, dr->cap_lanes, (size_t)part->target.n_replicas + 2);
	for (size_t i = 0; i < part->target.n_replicas; i++) {
		int32_t id = part->target.replicas[i];

		if (!part_adds(part, id))
			continue;
		dr->lanes[n++] =
			(struct lane_use){ .lane = &drive_broker(dr, id)->in, .bytes = bytes };
		sent = disk_bytes_plus(sent, bytes);
	}
	if (n > 0 && leader >= 0)
		dr->lanes[n++] =
			(struct lane_use){ .lane = &drive_broker(dr, leader)->out, .bytes = sent };
	return (struct lane_uses){ .v = dr->lanes, .n = n };
}

struct lane_uses lanes_of_task(struct driver *dr, const struct task *task, int64_t bytes)
{
	int32_t leader = task->pt ? task->pt->leader : BROKER_NONE;
	struct lane_uses lanes = lanes_of(dr, task->part, leader, bytes);

	if (task->early.is_expected && !task->budgeted_under) {
		struct broker_memo *successor = drive_broker(dr, task->part->target.replicas[0]);

		dr->lanes[lanes.n++] = (struct lane_use){ .lane = &successor->out };
	}
	return lanes;
}

int64_t lanes_most_bytes(const struct lane_uses *lanes)
{
	int64_t most = 0;

	for (size_t i = 0; i < lanes->n; i++) {
		const struct lane_work *work = &lanes->v[i].lane->work;

		most = larger(most, disk_bytes_plus(work->large_bytes, work->small_bytes));
	}
	return most;
}

bool backlog_is_small(const struct driver *dr, const struct task *task, int64_t price)
{
	const struct run_settings *settings = &dr->run->settings;

	if (price >= 0)
		return true;
	if (settings->plan.parallel)
		return false;
	if (part_count_copies(task->part) == 0)
		return true;
	if (settings->plan.throttle || settings->plan.dir_throttle)
		return false;
	int64_t size = plan_partition_bytes(dr->cl, task->tp, task->pt);

	return size >= 0 && size < UNTHROTTLED_SMALL_BYTES;
}

static bool has_live_copy(const struct driver *dr, const struct task *task)
{
	for (size_t i = 0; i < task->part->target.n_replicas; i++) {
		int32_t id = task->part->target.replicas[i];

		if (task_copies_to(task, id) && cluster_broker_alive(dr->cl, id) == KNOW_PRESENT)
			return true;
	}
	return false;
}

int32_t backlog_sender(const struct driver *dr, const struct task *task)
{
	if (task->part->state == PART_WAITING)
		return run_likely_sender(dr->run, task->part, task->pt->leader);
	return task->early.is_expected ? task->part->target.replicas[0] : task->pt->leader;
}

static void add_large_work(struct driver *dr, const struct task *task)
{
	const struct run_part *part = task->part;
	int64_t writes = rate_whole(rate_of_bytes(dr->cl, task->tp, task->pt, WINDOW_RECENT).per_s);
	int64_t n_copies = larger((int64_t)part_count_copies(part), 1);

	/* A copy of unknown size, or one that is nearly done, still needs a rate. */
	int64_t bytes = larger((part->bytes - part->copied) / n_copies, 1);
	int32_t sender = backlog_sender(dr, task);
	struct lane_uses lanes = lanes_of(dr, part, sender, bytes);

	for (size_t i = 0; i < lanes.n; i++) {
		struct lane_work *work = &lanes.v[i].lane->work;

		work->large_bytes = disk_bytes_plus(work->large_bytes, lanes.v[i].bytes);
		work->most_writes = larger(work->most_writes, writes);
	}
	if (sender != task->pt->leader && task->pt->leader >= 0)
		drive_broker(dr, task->pt->leader)->out.work.has_early_election = true;
}

static void add_small(struct driver *dr, const struct task *task, int64_t price)
{
	struct small_part small = {
		.part = task->part, .leader = task->pt->leader, .price = larger(price, 0)
	};

	small.is_tiny = copy_is_tiny(dr->cl, small.price, run_throttle_now(dr->run));
	small.is_gated = dr->backlog.is_gated[small.part - dr->run->parts];
	dr->backlog.small[dr->backlog.n_small++] = small;
	if (small.is_gated)
		return;
	struct lane_uses lanes = lanes_of(dr, small.part, small.leader, small.price);

	for (size_t i = 0; i < lanes.n; i++) {
		struct lane_work *work = &lanes.v[i].lane->work;

		work->small_bytes = disk_bytes_plus(work->small_bytes, lanes.v[i].bytes);
		work->largest_small = larger(work->largest_small, lanes.v[i].bytes);
	}
}

/* A partition that is unknown counts as large. The gates judge it in its turn. */
static void add_queued(struct driver *dr, struct run_part *part)
{
	struct task task = { .part = part, .tp = cluster_topic_find(dr->cl, part->target.topic) };

	task.pt = topic_partition_find(task.tp, part->target.partition);
	int64_t price = task.pt ? budget_price(dr, &task) : -1;

	if (task.pt && backlog_is_small(dr, &task, price)) {
		add_small(dr, &task, price);
		return;
	}
	dr->backlog.large[dr->backlog.n_large++] = part;
	if (task.pt && !dr->backlog.is_gated[part - dr->run->parts])
		add_large_work(dr, &task);
}

static void sort_small(struct driver *dr)
{
	struct run_backlog *bl = &dr->backlog;

	for (struct small_part *small = bl->small; small < bl->small + bl->n_small; small++) {
		struct lane_uses lanes = lanes_of(dr, small->part, small->leader, small->price);

		small->lane_bytes = lanes_most_bytes(&lanes);
	}
	qsort(bl->small, bl->n_small, sizeof(*bl->small), more_urgent_first);
}

void backlog_review(struct driver *dr)
{
	struct run_backlog *bl = &dr->backlog;
	const struct run *run = dr->run;
	size_t n_open = run->by_state[PART_WAITING] + dr->n_tasks;
	dur_ms every =
		dur_sooner((dur_ms)(n_open / REVIEWED_PARTITIONS) * REVIEW_MS, REVIEW_MOST_MS);

	if (bl->throttle == run_throttle_now(run) && !drive_is_past(dr, bl->reviewed_at, every))
		return;
	bl->reviewed_at = dr->now;
	bl->throttle = run_throttle_now(run);
	bl->n_large = bl->n_small = 0;
	for (size_t i = 0; i < dr->n_brokers; i++)
		dr->brokers[i]->in.work = dr->brokers[i]->out.work = (struct lane_work){ 0 };
	for (size_t i = 0; i < dr->n_tasks; i++) {
		const struct task *task = dr->tasks[i];

		if (task->pt && !task->budgeted_under && has_live_copy(dr, task))
			add_large_work(dr, task);
	}
	for (size_t i = 0; run->mode < RUN_STOPPING && i < run->n_parts; i++)
		if (drive_is_queued(dr, bl->all[i]))
			add_queued(dr, bl->all[i]);
	if (bl->throttle)
		sort_small(dr);
}
