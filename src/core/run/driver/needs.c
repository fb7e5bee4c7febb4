/* SPDX-License-Identifier: Apache-2.0 */
/* Declares what a run needs. */
#include "core/run/driver/drive.h"
#include "core/throttles/lag_limit.h"

enum { MARKS_AGE_MS = 60000, SCAN_MS = 1000, FIRST_SAMPLE_MS = 1000, LAST_SAMPLES_MS = 2000 };

struct topic_names {
	const char **v;
	size_t n, cap;
};

/* What brokers must report soon, if no ZooKeeper reports each change. */
struct polled_subjects {
	struct topic_names moving, configured;
	struct poll_subjects marks;
	size_t cap_marks;
};

static void add_name(struct topic_names *names, const char *topic)
{
	*array_push(names->v, names->n, names->cap) = topic;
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
	for (size_t i = 0; i < dr->run->n_parts && dr->n_unmarked < UNMARKED_MAX; i++)
		if (dr->backlog.all[i]->state == PART_WAITING &&
			lacks_marks(dr, dr->backlog.all[i]))
			dr->unmarked[dr->n_unmarked++] = dr->backlog.all[i];
}

static void add_marks(
	struct polled_subjects *polled, const struct driver *dr, const struct run_part *part)
{
	const struct task *task = dr->task_of[part - dr->run->parts];
	int32_t leader = broker_with_marks(dr->cl, part);

	if (leader != BROKER_NONE)
		*array_push(polled->marks.v, polled->marks.n, polled->cap_marks) =
			(struct poll_subject){ part->target.topic, part->target.partition, leader,
				.version = task ? task->added_at.ms : 0 };
}

/* A higher min.insync.replicas would stop the partition's clients until the copy ends. */
static bool depends_on_min_isr(const struct cluster *cl, const struct run_part *part)
{
	const struct partition *pt = part_lookup(cl, &part->target);

	return pt && pt->n_adding > 0 && kafka_caps_min_isr(cl, pt->leader) == KNOW_PRESENT;
}

static void add_task(
	struct polled_subjects *polled, const struct driver *dr, const struct task *task)
{
	const struct run *run = dr->run;
	const struct plan_entry *target = &task->part->target;
	bool is_throttled = run->settings.plan.throttle || run->settings.plan.dir_throttle;
	bool has_list = (is_throttled && !task->budgeted_under) || run->mode == RUN_PAUSED;

	add_name(&polled->moving, target->topic);
	add_marks(polled, dr, task->part);
	if (has_list || gates_need_config(dr, task) || depends_on_min_isr(dr->cl, task->part))
		add_name(&polled->configured, target->topic);
}

/* Gates and report need the min ISR of unhealthy topics, and the scheduler needs the tiering. */
static void need_other_configs(const struct driver *dr, struct need_list *needs)
{
	const struct cluster *cl = dr->cl;
	bool has_tiering = cluster_has_tiering(cl);
	struct topic_names names = { 0 };

	if (!has_tiering && !gates_has_unhealthy(&cl->totals))
		return;
	for (size_t i = 0; i < cl->n_topics; i++) {
		const struct topic *tp = cl->topics[i];
		bool may_be_tiered = has_tiering && !fact_is_known(&tp->config_fact);

		if (gates_has_unhealthy(&tp->counts) ||
			(may_be_tiered && run_find_topic(dr->run, tp->name)))
			add_name(&names, tp->name);
	}
	need_add(needs,
		(struct need){ .facts = NEED_OVERRIDES, .topics = names.v, .n_topics = names.n });
	mem_free(&names.v);
}

static bool is_about_to_start(const struct driver *dr)
{
	for (size_t i = 0; dr->may_start && i < dr->n_tasks; i++)
		if (dr->tasks[i]->part->state < PART_COPYING)
			return true;
	return false;
}

void driver_add_needs(struct driver *dr, const struct run_facts *fa, struct need_list *needs)
{
	struct polled_subjects polled = { 0 };
	const struct run *run = dr->run;

	drive_enter(dr, fa);
	if (dr->sizes_from.ms)
		need_add(needs, (struct need){ .sizes_from = dr->sizes_from });
	early_election_add_needs(dr, needs);
	recheck_add_needs(dr, needs);
	if (!behaviour_of(dr->cl)->is_polled)
		return;
	for (size_t i = 0; i < dr->n_tasks; i++)
		add_task(&polled, dr, dr->tasks[i]);
	for (size_t i = 0; i < run->n_topics; i++)
		add_name(&polled.configured, run->topics[i].name);
	if (drive_is_past(dr, dr->scanned_at, SCAN_MS))
		find_unmarked(dr);
	for (size_t i = 0; i < dr->n_unmarked; i++)
		if (!dr->task_of[dr->unmarked[i] - run->parts] && lacks_marks(dr, dr->unmarked[i]))
			add_marks(&polled, dr, dr->unmarked[i]);
	need_add(needs,
		(struct need){ .facts = NEED_PARTITIONS,
			.is_urgent = true,
			.topics = polled.moving.v,
			.n_topics = polled.moving.n,
			.marks = polled.marks });
	need_add(needs,
		(struct need){ .facts = NEED_OVERRIDES,
			.is_urgent = true,
			.topics = polled.configured.v,
			.n_topics = polled.configured.n });
	if (is_about_to_start(dr))
		need_add(needs, (struct need){ .facts = NEED_RECENT });
	need_other_configs(dr, needs);
	mem_free(&polled.moving.v);
	mem_free(&polled.configured.v);
	mem_free(&polled.marks.v);
}

/* Regular reports are 10 s apart. A run waits for them to learn writes and sizes, and to verify. */
void needs_hasten_sizes(struct driver *dr)
{
	const struct run *run = dr->run;
	bool has_more = run->by_state[PART_WAITING] > 0;
	bool needs_writes = has_more && run->settings.plan.throttle;
	bool is_verifying = !has_more && run->by_state[PART_IN_SYNC] == dr->n_tasks;

	if (is_verifying && dr->arrived_at.ms && dr->n_tasks + dr->n_copies > 0)
		dr->sizes_from.ms = dr->arrived_at.ms + 1;
	else if (needs_writes && drive_is_past(dr, dr->began_at, QUOTA_WINDOW_MS))
		dr->sizes_from.ms = dr->began_at.ms + QUOTA_WINDOW_MS;
	else if (needs_writes && drive_is_past(dr, dr->began_at, FIRST_SAMPLE_MS))
		dr->sizes_from.ms = dr->began_at.ms + FIRST_SAMPLE_MS;
	else if (!has_more && drive_is_past(dr, dr->sizes_from, LAST_SAMPLES_MS) &&
		dirs_end_soon(dr))
		dr->sizes_from = dr->now;
	for (size_t i = 0; dr->may_start && i < dr->n_tasks; i++)
		dr->sizes_from = mono_latest(dr->sizes_from, budget_size_expired(dr, dr->tasks[i]));
}

void run_add_needs(const struct run *run, struct need_list *needs)
{
	need_add(needs, (struct need){ .asks = ASK_DISKS | ASK_SETTINGS, .is_urgent = true });
	lag_limit_add_needs(run->settings.plan.give_way, needs);
}
