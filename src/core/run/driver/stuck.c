/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds that no copy of a run grows, although its brokers work.
 *
 * A throttled copy grows at least every 11 s, also at the lowest rate. But a broker serves its
 * copies in turn, so the copies of other runs and tools on the same brokers count as growth too.
 */
#include "core/cluster/health.h"
#include "core/moves/moves.h"
#include "core/run/driver/drive.h"

enum {
	REVIEW_MS = 5000,
	UNWATCHED_MS = 30000, /* between two reviews; a broker may have been down meanwhile */
	STUCK_MS = 60000,
	ALARM_MS = 300000
};

/* The run's copies in progress. */
struct copy_survey {
	struct ids senders, receivers, dir_movers;
	mono_ms reported_at; /* the oldest report of their sizes; {0}: there is no copy */
	bool has_fault;      /* of a broker, which explains why a copy doesn't grow */
	const char *example; /* describes the first copy */
};

static bool broker_works(const struct cluster *cl, const struct partition *pt, int32_t id)
{
	const struct broker *br = cluster_broker_find(cl, id);

	if (!br || !br->up || cluster_broker_is_silent(cl, br))
		return false;
	if (!br->disks || br->disks_fact.know != KNOW_PRESENT)
		return false;
	return disks_offline(br->disks) == 0 && !partition_is_offline_on(pt, id);
}

static void add_copy(struct driver *dr, struct copy_survey *survey, const struct task *task,
	int32_t sender, int32_t receiver)
{
	if (!broker_works(dr->cl, task->pt, sender) || !broker_works(dr->cl, task->pt, receiver)) {
		survey->has_fault = true;
		return;
	}
	const struct broker *br = cluster_broker_find(dr->cl, receiver);
	bool is_between_dirs = sender == receiver;

	survey->reported_at = mono_earliest(survey->reported_at, br->disks_asked);
	if (is_between_dirs) {
		ids_add(&survey->dir_movers, receiver);
	} else {
		ids_add(&survey->senders, sender);
		ids_add(&survey->receivers, receiver);
	}
	if (survey->example)
		return;
	if (is_between_dirs)
		survey->example = drive_text(dr, "%s:%d is stuck between the log dirs of broker %d",
			task->tp->name, task->pt->id, receiver);
	else
		survey->example = drive_text(dr, "%s:%d is stuck on its way from broker %d to %d",
			task->tp->name, task->pt->id, sender, receiver);
}

static void add_task(struct driver *dr, struct copy_survey *survey, const struct task *task)
{
	const struct run_part *part = task->part;

	if (part->state != PART_COPYING || part->is_cancelling || !task->pt)
		return;
	for (size_t i = 0; i < part->target.n_replicas; i++) {
		int32_t id = part->target.replicas[i];

		if (task_copies_to(task, id))
			add_copy(dr, survey, task, task->pt->leader, id);
		else if (task->dirs[i].is_copying && part_logs(dr->cl, &part->target, id).future)
			add_copy(dr, survey, task, id, id);
	}
}

/* An empty log counts too, because an empty copy that ends is progress. */
static uint64_t weight_of(const struct disk_replica *log)
{
	return log ? (uint64_t)log->size_bytes + 1 : 0;
}

/* Of the topic's replicas that catch up, and share a sender or a receiver with the run. */
static uint64_t sum_followers(
	const struct cluster *cl, const struct topic *tp, const struct copy_survey *survey)
{
	uint64_t sum = 0;

	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
		bool shares_sender = ids_has(survey->senders.v, survey->senders.n, pt->leader);

		for (size_t i = 0; i < pt->n_replicas; i++) {
			int32_t id = pt->ids[i];

			if (ids_has(pt->isr, pt->n_isr, id))
				continue;
			if (shares_sender || ids_has(survey->receivers.v, survey->receivers.n, id))
				sum += weight_of(cluster_disk_replica(
					cl, id, tp->name, pt->id, false, NULL));
		}
	}
	return sum;
}

/* Only a change of the sum matters. Retention can shrink a copy that works. */
static uint64_t sum_sizes(const struct cluster *cl, const struct copy_survey *survey)
{
	uint64_t sum = 0;

	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic_counts *counts = &cl->topics[i]->counts;

		if (topic_count(counts, PT_MOVING) > 0 || gates_has_unhealthy(counts))
			sum += sum_followers(cl, cl->topics[i], survey);
	}
	for (size_t i = 0; i < survey->dir_movers.n; i++) {
		const struct disks *ds = cluster_broker_find(cl, survey->dir_movers.v[i])->disks;

		for (size_t k = 0; k < ds->n_replicas; k++)
			if (ds->replicas[k].is_future)
				sum += weight_of(&ds->replicas[k]);
	}
	return sum;
}

/* Returns for how long the brokers' reports show no growth. */
static dur_ms idle_time(struct driver *dr, const struct copy_survey *survey)
{
	struct stuck_watch *watch = &dr->stuck;
	uint64_t sum = sum_sizes(dr->cl, survey) + dr->run->by_state[PART_DONE];
	bool should_grow = survey->reported_at.ms && !survey->has_fault;
	bool was_watched = !drive_is_past(dr, watch->reviewed_at, UNWATCHED_MS);

	if (sum != watch->sum || !should_grow || !was_watched)
		watch->idle_from = dr->now;
	watch->sum = sum;
	watch->reviewed_at = dr->now;
	/* A new copy needs time to begin, and a complete one needs a controller to join the ISR. */
	watch->idle_from = mono_latest(watch->idle_from, dr->started_at);
	watch->idle_from = mono_latest(watch->idle_from, dr->uncontrolled_at);
	return survey->reported_at.ms - watch->idle_from.ms;
}

static void review(struct driver *dr)
{
	struct copy_survey survey = { 0 };

	for (size_t i = 0; i < dr->n_tasks; i++)
		add_task(dr, &survey, dr->tasks[i]);
	dur_ms idle = idle_time(dr, &survey);

	dr->stuck.is_long = idle >= ALARM_MS;
	strbuf_clear(&dr->stuck.text);
	if (idle >= STUCK_MS)
		strbuf_printf(&dr->stuck.text,
			"No copy has grown for over %s. For example, %s. To find the cause, use "
			"kafops moves " MOVE_SAMPLE_OPTION ".",
			dr->stuck.is_long ? "5 minutes" : "a minute", survey.example);
	ids_fini(&survey.senders);
	ids_fini(&survey.receivers);
	ids_fini(&survey.dir_movers);
}

void stuck_forget(struct driver *dr)
{
	dr->status.stuck = NULL;
	dr->status.is_long_stuck = false;
}

void stuck_step(struct driver *dr)
{
	if (dr->run->mode == RUN_PAUSED || dr->run->by_state[PART_COPYING] == 0) {
		dr->stuck.reviewed_at.ms = 0;
		stuck_forget(dr);
		return;
	}
	if (drive_is_past(dr, dr->stuck.reviewed_at, REVIEW_MS))
		review(dr);
	dr->status.stuck = dr->stuck.text.len > 0 ? dr->stuck.text.s : NULL;
	dr->status.is_long_stuck = dr->stuck.is_long;
	drive_block(dr, dr->status.stuck);
}
