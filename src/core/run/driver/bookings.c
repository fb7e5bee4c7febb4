/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Gives each lane one large partition at a time, so that its copy has the whole throttle.
 *
 * Kafka divides a target's rate among its copies, and passes no unused share to another target.
 * With several copies in each lane, one busy leader would therefore slow all targets.
 *
 * A partition books its lanes for the time that it needs at the throttle. Kafka's burst lets a copy
 * end sooner. Its booking then stays, or else a leader would send another burst to each new target.
 *
 * One copy may be unable to use the throttle, for example on a slow link. So the copies of a target
 * that falls behind its rate book their lanes for only one quota window. Such a target gets at most
 * its share of the slots, because it may be stuck.
 */
#include "base/minmax.h"
#include "core/run/run_counts.h"
#include "schedule.h"

static dur_ms time_to_copy(const struct driver *dr, const struct broker_lane *lane, int64_t bytes)
{
	enum { LONGEST_MS = INT32_MAX };
	int64_t rate = larger(budget_rest(dr, lane), THROTTLE_FLOOR);
	double ms = (double)bytes * 1000 / (double)rate;

	return ms < LONGEST_MS ? (dur_ms)ms : LONGEST_MS;
}

/* The partition's lanes, with the bytes that it has yet to copy. */
static struct lane_uses remaining_lanes(struct driver *dr, const struct task *task)
{
	const struct run_part *part = task->part;
	int64_t n_copies = larger((int64_t)part_count_copies(part), 1);
	int64_t bytes = larger(part->bytes - part->copied, 0) / n_copies;

	return lanes_of(dr, part, backlog_sender(dr, task), bytes);
}

/* Thousands of small partitions may have to move. An unknown size counts as small. */
static bool needs_booking(struct driver *dr, const struct task *task)
{
	struct lane_uses lanes = remaining_lanes(dr, task);

	return lanes.n > 0 && !copies_are_small(lanes.v[0].bytes, run_throttle_now(dr->run));
}

static bool has_target_that_keeps_up(struct driver *dr, const struct task *task)
{
	for (size_t i = 0; i < task->part->target.n_replicas; i++) {
		int32_t id = task->part->target.replicas[i];
		bool is_up = cluster_broker_alive(dr->cl, id) == KNOW_PRESENT;

		if (is_up && task_copies_to(task, id) && !measure_is_behind(dr, id))
			return true;
	}
	return false;
}

/* The time of the oldest report that the partition's progress comes from. */
static mono_ms progress_reported_at(const struct driver *dr, const struct task *task)
{
	mono_ms at = dr->now;

	for (size_t i = 0; i < task->part->target.n_replicas; i++) {
		const struct broker *br =
			cluster_broker_find(dr->cl, task->part->target.replicas[i]);

		if (br && br->up && task_copies_to(task, br->id))
			at = mono_earliest(at, br->disks_asked);
	}
	return at;
}

static void count_task(struct driver *dr, const struct task *task)
{
	bool fails_to_start =
		task->part->state == PART_WAITING && drive_is_past(dr, task->added_at, PATIENCE_MS);
	bool holds_lanes = !fails_to_start && has_target_that_keeps_up(dr, task);
	bool is_large = needs_booking(dr, task);
	mono_ms reported_at = progress_reported_at(dr, task);
	struct lane_uses lanes = remaining_lanes(dr, task);

	for (size_t i = 0; i < lanes.n; i++) {
		struct booking *bk = &lanes.v[i].lane->booking;

		bk->n_large += is_large;
		if (!holds_lanes)
			continue;
		bk->remaining = disk_bytes_plus(bk->remaining, lanes.v[i].bytes);
		bk->reported_at = mono_earliest(bk->reported_at, reported_at);
	}
}

/* Slow copies extend the booking. A cancel or a higher throttle shortens it. */
static void adjust_booking(const struct driver *dr, struct broker_lane *lane)
{
	struct booking *bk = &lane->booking;
	dur_ms time = time_to_copy(dr, lane, bk->remaining);
	int64_t earliest = bk->reported_at.ms + time - LAG_MS;
	int64_t latest = dr->now.ms + time + QUOTA_WINDOW_MS;

	bk->until.ms = MIN(MAX(bk->until.ms, earliest), latest);
}

void bookings_review(struct driver *dr)
{
	size_t n_targets = 0;

	for (size_t i = 0; i < dr->n_brokers; i++) {
		struct broker_memo *memo = dr->brokers[i];

		memo->in.booking = (struct booking){ .until = memo->in.booking.until };
		memo->out.booking = (struct booking){ .until = memo->out.booking.until };
		n_targets += memo->in.work.large_bytes > 0;
	}
	dr->slots_per_target = MAX(RUN_PARALLEL / MAX(n_targets, 1), 2);
	for (size_t i = 0; i < dr->n_tasks; i++) {
		const struct task *task = dr->tasks[i];

		if (task->pt && !task->budgeted_under && !task->part->has_arrived)
			count_task(dr, task);
	}
	for (size_t i = 0; i < dr->n_brokers; i++) {
		adjust_booking(dr, &dr->brokers[i]->in);
		adjust_booking(dr, &dr->brokers[i]->out);
	}
}

bool bookings_spread(struct driver *dr, const struct task *task)
{
	return needs_booking(dr, task) && has_target_that_keeps_up(dr, task);
}

static bool has_full_target(struct driver *dr, const struct run_part *part)
{
	for (size_t i = 0; i < part->target.n_replicas; i++) {
		int32_t id = part->target.replicas[i];

		if (part_adds(part, id) &&
			drive_broker(dr, id)->in.booking.n_large >= dr->slots_per_target)
			return true;
	}
	return false;
}

/* A start takes seconds, so short copies overlap while they fit into one burst together. */
bool bookings_have_room(struct driver *dr, const struct task *task)
{
	if (!needs_booking(dr, task))
		return true;
	if (has_full_target(dr, task->part))
		return false;
	struct lane_uses lanes = remaining_lanes(dr, task);

	for (size_t i = 0; i < lanes.n; i++) {
		const struct broker_lane *lane = lanes.v[i].lane;
		dur_ms booked = mono_since(lane->booking.until, dr->now);
		dur_ms needed = time_to_copy(dr, lane, lanes.v[i].bytes);

		if (booked > 0 && booked + needed > QUOTA_WINDOW_MS)
			return false;
	}
	return true;
}

void bookings_add(struct driver *dr, const struct task *task)
{
	bool is_large = needs_booking(dr, task);
	struct lane_uses lanes = remaining_lanes(dr, task);
	/* A lane may have been free since the last choice. */
	mono_ms free_since = { dr->now.ms - SCHEDULE_MS };

	for (size_t i = 0; i < lanes.n; i++) {
		struct broker_lane *lane = lanes.v[i].lane;
		struct booking *bk = &lane->booking;

		bk->n_large += is_large;
		bk->until = mono_latest(bk->until, free_since);
		bk->until.ms += time_to_copy(dr, lane, lanes.v[i].bytes);
	}
}
