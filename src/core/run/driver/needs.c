/* SPDX-License-Identifier: Apache-2.0 */
/* Lists what a run needs brokers to report soon, if no ZooKeeper reports each change. */
#include "drive.h"

enum { MARKS_AGE_MS = 60000, SCAN_MS = 1000 };

static void add(struct run_needs *needs, enum run_need need, struct poll_subject subject)
{
	*array_push(needs->of[need].v, needs->of[need].n, needs->of[need].cap) = subject;
}

/* The leader to ask for signs of a recreated topic, or BROKER_NONE. */
static int32_t broker_with_marks(const struct cluster *cl, const struct run_part *part)
{
	const struct topic *tp = cluster_topic_find(cl, part->target.topic);
	const struct partition *pt = topic_partition_find(tp, part->target.partition);
	const struct broker *br = pt ? cluster_broker_find(cl, pt->leader) : NULL;

	return part->state == PART_WAITING && br && br->up && identity_is_guessed(&tp->identity) &&
			!cluster_broker_is_silent(cl, br)
		? br->id
		: BROKER_NONE;
}

/* Marks grow old, because producers pass an end offset and retention deletes a first record. */
static bool lacks_marks(const struct driver *dr, const struct run_part *part)
{
	return broker_with_marks(dr->cl, part) != BROKER_NONE &&
		drive_is_past(dr,
			topic_marks_asked(cluster_topic_find(dr->cl, part->target.topic),
				part->target.partition),
			MARKS_AGE_MS);
}

static void find_unmarked(struct driver *dr)
{
	dr->scanned_at = dr->now;
	dr->n_unmarked = 0;
	for (size_t i = dr->queue_head; i < dr->run->n_parts && dr->n_unmarked < UNMARKED_MAX; i++)
		if (dr->queue[i]->state == PART_WAITING && lacks_marks(dr, dr->queue[i]))
			dr->unmarked[dr->n_unmarked++] = dr->queue[i];
}

static void add_marks(struct run_needs *needs, const struct driver *dr, const struct run_part *part)
{
	const struct task *task = dr->task_of[part - dr->run->parts];
	int32_t leader = broker_with_marks(dr->cl, part);

	if (leader != BROKER_NONE)
		add(needs, NEEDS_MARKS,
			(struct poll_subject){ part->target.topic, part->target.partition, leader,
				.version = task ? task->added_at.ms : 0 });
}

static void add_task(struct run_needs *needs, const struct driver *dr, const struct task *task)
{
	const struct run *run = dr->run;
	const struct plan_entry *target = &task->part->target;
	bool is_throttled = run->settings.plan.throttle || run->settings.plan.dir_throttle ||
		run->mode == RUN_PAUSED;

	add(needs, NEEDS_PARTITIONS, (struct poll_subject){ .topic = target->topic });
	add_marks(needs, dr, task->part);
	if (is_throttled || gates_need_config(dr, task))
		add(needs, NEEDS_CONFIGS, (struct poll_subject){ .topic = target->topic });
}

void driver_add_needs(struct driver *dr, const struct run_facts *fa, struct run_needs *needs)
{
	const struct run *run = dr->run;

	drive_enter(dr, fa);
	for (size_t i = 0; i < dr->n_tasks; i++)
		add_task(needs, dr, dr->tasks[i]);
	for (size_t i = 0; i < run->n_topics; i++)
		add(needs, NEEDS_CONFIGS, (struct poll_subject){ .topic = run->topics[i].name });
	if (drive_is_past(dr, dr->scanned_at, SCAN_MS))
		find_unmarked(dr);
	for (size_t i = 0; i < dr->n_unmarked; i++)
		if (!dr->task_of[dr->unmarked[i] - run->parts] && lacks_marks(dr, dr->unmarked[i]))
			add_marks(needs, dr, dr->unmarked[i]);
}

void run_needs_fini(struct run_needs *needs)
{
	for (int i = 0; i < RUN_NEEDS; i++)
		mem_free(&needs->of[i].v);
}
