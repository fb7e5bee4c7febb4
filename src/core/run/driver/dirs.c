/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Brings the replicas of one partition into their planned log dirs. A new replica is placed before
 * it exists. Any other changes its dir after the reassignment, whose leader epochs could end the
 * move.
 */
#include "base/minmax.h"
#include "core/configs/retention.h"
#include "core/run/driver/drive.h"

enum {
	EPOCH_MS = 1000,  /* for the reassignment's last leader epoch to reach the brokers */
	STALL_MS = 15000, /* a throttled copy grows at least every 11 s */
	DOUBLINGS_MAX = 5,
	SOON_SECONDS = 21,   /* the time between regular reports of sizes, and Kafka's burst */
	DIR_SPEED = 10 << 20 /* assumed without a throttle */
};

#define RESUMES " After the broker's restart, Kafka may continue the move without a throttle."

static const char dir_is_offline[] = "The broker has an offline log dir." RESUMES;

struct dir_replica {
	struct task *task;
	struct dir_task *dt;
	int32_t id;
	const char *wanted; /* NULL: any */
	struct replica_logs logs;
};

int64_t dirs_speed(const struct run_settings *settings)
{
	return settings->plan.dir_throttle ? settings->plan.dir_throttle : DIR_SPEED;
}

static const char *wanted_dir(const struct driver *dr, const struct run_part *part, size_t i)
{
	const char *dir = plan_dir(&part->target, i);
	const struct broker *br =
		dir ? cluster_broker_find(dr->cl, part->target.replicas[i]) : NULL;

	return br && br->disks && br->disks->n_dirs == 1 && disks_dir(br->disks, dir) ? NULL : dir;
}

static struct dir_replica replica_of(const struct driver *dr, struct task *task, size_t i)
{
	const struct plan_entry *target = &task->part->target;
	struct dir_replica re = { task, &task->dirs[i], target->replicas[i],
		.wanted = wanted_dir(dr, task->part, i) };

	if (re.wanted)
		re.logs = part_logs(dr->cl, target, re.id);
	return re;
}

static bool is_up(const struct dir_replica *re)
{
	return re->logs.br && re->logs.br->up;
}

static bool is_reported_after(const struct dir_replica *re, mono_ms at)
{
	return re->logs.br && re->logs.br->disks && re->logs.br->disks_asked.ms > at.ms;
}

bool dirs_place(struct driver *dr, struct task *task)
{
	bool is_done = true;

	for (size_t i = 0; i < task->part->target.n_replicas; i++) {
		struct dir_replica re = replica_of(dr, task, i);

		/* A broker continues an old log of the partition where that log is. */
		if (!re.wanted || !part_adds(task->part, re.id) ||
			(re.logs.dir && !str_same(re.logs.dir, re.wanted)) || re.dt->is_placed ||
			re.dt->attempt.error)
			continue;
		re.dt->need = DIR_PLACE;
		is_done = false;
	}
	return is_done;
}

static void give_up(struct driver *dr, const struct dir_replica *re, const char *why)
{
	re->dt->attempt.error = arena_strdup(dr->run->ar, why);
}

/* Another tool's moves count too: they wait in the same queues. */
static void watch_futures(struct driver *dr, struct broker_memo *memo, const struct broker *br)
{
	int64_t bytes = 0;

	if (memo->future_asked.ms == br->disks_asked.ms)
		return;
	for (size_t i = 0; i < br->disks->n_replicas; i++)
		if (br->disks->replicas[i].is_future)
			bytes = disk_bytes_plus(bytes, br->disks->replicas[i].size_bytes);
	if (bytes != memo->future_bytes)
		memo->dir_progress_at = dr->now;
	memo->future_bytes = bytes;
	memo->future_asked = br->disks_asked;
}

/* A move with 0 bytes is queued while another grows. Else a leader epoch has ended it for good. */
static void watch_copy(struct driver *dr, const struct dir_replica *re)
{
	struct broker_memo *memo = drive_broker(dr, re->id);
	struct dir_task *dt = re->dt;
	int doublings = dt->n_restarts < DOUBLINGS_MAX ? dt->n_restarts : DOUBLINGS_MAX;

	watch_futures(dr, memo, re->logs.br);
	if (!dt->has_begun || dr->run->mode == RUN_PAUSED)
		memo->dir_progress_at = dr->now;
	dt->has_begun = true;
	dt->odd_report.ms = 0;
	mono_ms since = mono_latest(memo->dir_progress_at, dt->answered_at);

	if (re->logs.future->size_bytes != 0 ||
		!is_reported_after(re, (mono_ms){ since.ms + (STALL_MS << doublings) }))
		return;
	/* A tiered copy first reads remote storage. A restart would only turn retention off. */
	if (topic_remote_data(dr->cl, re->task->tp) != KNOW_ABSENT &&
		!broker_may_stall_dir_moves(re->logs.br))
		drive_block(dr,
			drive_text(dr,
				"The copy of topic %s on broker %d hasn't begun. Check remote "
				"storage, and the broker's server.log.",
				re->task->tp->name, re->id));
	else
		dt->need = DIR_RETURN;
}

/* A report isn't atomic: during the swap of the two logs it may lack either. So it takes two. */
static void explain_missing_move(struct driver *dr, const struct dir_replica *re)
{
	if (!re->dt->odd_report.ms)
		re->dt->odd_report = re->logs.br->disks_asked;
	if (!is_reported_after(re, re->dt->odd_report))
		return;
	if (re->logs.current && !re->logs.future && disks_offline(re->logs.br->disks) == 0)
		run_set_uncleaned(dr->run, dr->cl, re->task->part, re->id, true);
	if (disks_offline(re->logs.br->disks) > 0)
		re->dt->attempt.error = dir_is_offline;
	else if (re->logs.current && re->logs.future)
		give_up(dr, re,
			drive_text(dr, "A request outside this run moves it to %s.",
				re->logs.future_dir));
	else if (re->logs.current)
		drive_cancelled_elsewhere(dr, re->task->part);
	else if (drive_is_past(dr, re->dt->odd_report, PATIENCE_MS))
		give_up(dr, re, "The broker doesn't report the replica.");
}

/* A restart makes a broker forget a placement. By then, the partition has given up its slot. */
static bool has_slot(const struct driver *dr, const struct run_part *part)
{
	const size_t *n = dr->run->by_state;
	size_t n_taken = n[PART_SUBMITTED] + n[PART_UNKNOWN] + n[PART_COPYING];

	if (part->state != PART_IN_SYNC || !dr->run->settings.plan.parallel)
		return true;
	for (size_t i = 0; i < dr->n_tasks; i++)
		n_taken += dr->tasks[i]->part->state == PART_WAITING; /* it is about to start */
	return n_taken < dr->run->settings.plan.parallel;
}

static bool may_begin(const struct driver *dr, const struct task *task)
{
	return dr->run->mode != RUN_PAUSED && has_slot(dr, task->part) &&
		(part_keeps_replicas(task->part) || drive_is_past(dr, task->arrived_at, EPOCH_MS));
}

static void follow_replica(struct driver *dr, const struct dir_replica *re)
{
	struct dir_task *dt = re->dt;

	if (!is_up(re) && dr->run->mode == RUN_CANCELLING && !re->task->part->dirs_sent_at.ms) {
		give_up(dr, re, "The broker is down, and the run is cancelled.");
	} else if (!is_up(re)) {
		dt->odd_report.ms = 0;
		dt->answered_at = dr->now;
		drive_block(dr,
			drive_text(dr,
				"Broker %d is down. kafops can't check its log dirs until it "
				"returns.",
				re->id));
	} else if (dt->is_restarting) {
		dt->need = DIR_MOVE;
	} else if (re->logs.br->disks_fact.know != KNOW_PRESENT) {
		if (!re->logs.br->disks &&
			drive_is_past(dr, mono_latest(re->task->arrived_at, dt->answered_at),
				PATIENCE_MS))
			give_up(dr, re, "The broker doesn't report its log dirs.");
		drive_block(dr,
			drive_text(dr, "Waiting for broker %d to report its log dirs.", re->id));
	} else if (!is_reported_after(re, dt->answered_at)) {
		return;
	} else if (re->logs.current && str_same(re->logs.future_dir, re->wanted)) {
		watch_copy(dr, re);
	} else if (dt->has_begun || re->logs.future || !re->logs.current) {
		explain_missing_move(dr, re);
	} else if (may_begin(dr, re->task)) {
		dt->need = DIR_MOVE;
	}
}

/* A restart may have met a move that had just finished, and sent the replica back. */
static bool is_in_place(const struct dir_replica *re)
{
	return str_same(re->logs.dir, re->wanted) && !re->dt->is_restarting;
}

/* An offline dir hides a move that an earlier request may have started. */
static const char *failure_of(struct driver *dr, const struct dir_replica *re)
{
	const struct disks *ds = re->logs.br ? re->logs.br->disks : NULL;
	const char *why = re->dt->attempt.error;
	bool may_resume = ds && disks_offline(ds) > 0 && why != dir_is_offline;

	return drive_text(dr, "The replica on broker %d %s %s: %s%s%s", re->id,
		re->logs.current ? "didn't reach" : "wasn't seen in", re->wanted, why,
		str_ends(why, ".") ? "" : ".", may_resume ? RESUMES : "");
}

bool dirs_follow(struct driver *dr, struct task *task)
{
	struct run_part *part = task->part;
	const char *error = NULL;
	bool is_done = true;

	task->holds_slot = false;
	for (size_t i = 0; i < part->target.n_replicas; i++) {
		struct dir_replica re = replica_of(dr, task, i);
		bool was_copying = re.dt->is_copying;

		re.dt->is_copying = false;
		if (!re.wanted || is_in_place(&re)) {
			if (was_copying)
				drive_broker(dr, re.id)->dir_progress_at = dr->now;
		} else if (re.dt->attempt.error) {
			error = failure_of(dr, &re);
		} else {
			follow_replica(dr, &re);
			re.dt->is_copying = re.logs.current || re.dt->has_begun;
			task->holds_slot |= re.dt->is_copying || !part_adds(part, re.id);
			is_done = false;
		}
	}
	if (task->holds_slot && part->dirs_sent_at.ms)
		drive_set_state(dr, part, PART_COPYING);
	else
		drive_set_state(dr, part,
			task->holds_slot && part_keeps_replicas(part) ? PART_SUBMITTED
								      : PART_IN_SYNC);
	if (is_done && error)
		drive_end(dr, part, PART_FAILED, error);
	return is_done && !error;
}

/* The request of the previous process may still be on its way. */
static bool may_begin_late(const struct driver *dr, const struct dir_replica *re)
{
	return !re->dt->attempt.answered_at.ms && !is_in_place(re) &&
		!is_reported_after(re, dr->forwarded_until);
}

/* NULL: the cancel can be sent. */
static const char *why_not_cancelled(
	struct driver *dr, const struct dir_replica *re, bool is_offline)
{
	const char *error = re->dt->attempt.error;

	if (!is_up(re))
		return "The broker is down." RESUMES " Cancel it then.";
	if (is_offline)
		return "A log dir is offline." RESUMES " Cancel it then.";
	if (!error || error == dir_is_offline)
		return error;
	return drive_text(dr, "%s%s Kafka may continue the move without a throttle.", error,
		str_ends(error, ".") ? "" : ".");
}

bool dirs_cancel(struct driver *dr, struct task *task)
{
	const char *error = NULL;
	bool is_done = true;

	if (!task->part->dirs_sent_at.ms && !dr->run->only_cancels)
		return true;
	for (size_t i = 0; i < task->part->target.n_replicas; i++) {
		struct dir_replica re = replica_of(dr, task, i);
		bool is_fresh = is_reported_after(&re, re.dt->answered_at);
		const struct disk_dir *to =
			is_fresh ? disks_dir(re.logs.br->disks, re.wanted) : NULL;
		bool is_hidden = to && disk_dir_is_offline(to);
		const char *why =
			why_not_cancelled(dr, &re, is_fresh && (!re.logs.current || is_hidden));
		/* A request without an answer may still start the move. The cancel queues behind
		 * it. */
		bool is_over = is_fresh && !re.logs.future && !is_hidden &&
			!(re.dt->attempt.is_in_doubt && re.logs.current);

		if (!re.wanted || !ids_has(task->pt->ids, task->pt->n_replicas, re.id))
			continue;
		if (is_over) {
			is_done &= !may_begin_late(dr, &re);
			continue;
		}
		if (why)
			error = drive_text(dr,
				"The move between the log dirs of broker %d wasn't cancelled: %s",
				re.id, why);
		else if (is_fresh)
			re.dt->need = DIR_RETURN;
		is_done &= why != NULL;
	}
	if (is_done && error)
		drive_end(dr, task->part, PART_FAILED, error);
	return is_done && !error;
}

bool dirs_end_soon(struct driver *dr)
{
	int64_t speed = dirs_speed(&dr->run->settings);
	/* Each broker has its own rate. */
	int64_t *left = arena_alloc(dr->scratch, (dr->cl->n_brokers + 1) * sizeof(*left));
	bool is_growing = false;

	for (size_t i = 0; i < dr->n_tasks; i++)
		for (size_t k = 0; k < dr->tasks[i]->part->target.n_replicas; k++) {
			if (!dr->tasks[i]->dirs[k].is_copying)
				continue;
			struct dir_replica re = replica_of(dr, dr->tasks[i], k);

			if (!re.logs.current || !re.logs.future)
				continue;
			size_t at = cluster_broker_place(dr->cl, re.id);

			left[at] = disk_bytes_plus(left[at],
				MAX(re.logs.current->size_bytes - re.logs.future->size_bytes, 0));
			if (left[at] / SOON_SECONDS > speed)
				return false;
			is_growing |= !drive_is_past(
				dr, drive_broker(dr, re.id)->dir_progress_at, STALL_MS);
		}
	return is_growing && dr->run->mode != RUN_PAUSED;
}

/* A new replica that isn't reported yet counts as placed. */
bool dirs_are_as_planned(const struct driver *dr, const struct run_part *part)
{
	for (size_t i = 0; i < part->target.n_replicas; i++) {
		int32_t id = part->target.replicas[i];
		const char *wanted = wanted_dir(dr, part, i),
			   *dir = part_logs(dr->cl, &part->target, id).dir;

		if (wanted && (dir ? !str_same(dir, wanted) : !part_adds(part, id)))
			return false;
	}
	return true;
}
