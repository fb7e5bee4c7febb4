/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Keeps exactly the replicas that a run is copying in the follower lists of their topics, except
 * those of the budget. An entry is the run's own if it names a replica that the run adds, and
 * wasn't in the list before.
 */
#include "core/cluster/health.h"
#include "core/configs/owners.h"
#include "core/run/driver/drive.h"

struct list_entries {
	struct replica_name *v;
	size_t n, cap;
};

/* The list of one topic, in this step. */
struct list_view {
	const struct topic *tp;
	struct setting_memo *memo;
	struct throttle_list present;
	struct list_entries add, remove;
	bool is_awaited, is_used, must_write;
	bool is_written; /* by this process. Brokers ignore the list that a topic is created with */
};

static const char *list_text(const struct topic *tp)
{
	return kafka_config_find(&tp->config, throttle_setting_name(THROTTLE_FOLLOWER_LIST));
}

/* An entry in the list of a recreated topic would stay there. */
static bool is_unchecked(const struct driver *dr, const struct task *task)
{
	return task->pt && task->part->state == PART_WAITING && !task->listed_at.ms &&
		!task_is_checked(dr, task);
}

static bool needs_entry(const struct driver *dr, const struct task *task, int32_t broker)
{
	if (!task || !task_copies_to(task, broker) || is_unchecked(dr, task))
		return false;
	return dr->run->mode == RUN_PAUSED ||
		(dr->run->settings.plan.throttle && !task->budgeted_under);
}

static size_t topic_place(const struct run *run, const char *name)
{
	return lower_bound(i, run->n_topics, topic_name_cmp(run->topics[i].name, name) < 0);
}

static const struct run_topic *find_topic(const struct run *run, const struct topic *tp)
{
	size_t at = topic_place(run, tp->name);

	return at < run->n_topics && str_same(run->topics[at].name, tp->name) ? &run->topics[at]
									      : NULL;
}

static void name_unread(struct driver *dr, const struct topic *tp)
{
	if (!fact_is_known(&tp->config_fact))
		drive_block(dr,
			drive_text(dr,
				"Can't set the throttle: the config of topic %s is unknown%s.",
				tp->name, drive_cause(dr, tp->config_why)));
}

static void open_list(struct driver *dr, struct task *task)
{
	const struct topic *tp = task->tp;
	const char *before = list_text(tp);
	struct run *run = dr->run;
	size_t at = topic_place(run, tp->name);

	if (!fact_is_known(&tp->config_fact) ||
		!setting_is_current(
			dr, setting_memo(dr, tp->name, BROKER_NONE, NULL), &tp->config_fact)) {
		task->lacks_throttle = true;
		name_unread(dr, tp);
		return;
	}
	for (size_t i = 0; i < dr->fa->n_others; i++) {
		const struct run_topic *other = find_topic(dr->fa->others[i], tp);

		if (other && !topic_replaces(tp, &other->identity))
			before = other->before;
	}
	array_insert(run->topics, run->n_topics, at);
	run->topics[at] = (struct run_topic){ task->part->target.topic, tp->identity,
		before ? arena_strdup(run->ar, before) : NULL };
	run->gen++;
}

static void push(struct list_entries *names, int32_t partition, int32_t broker)
{
	*array_push(names->v, names->n, names->cap) =
		(struct replica_name){ NULL, partition, broker };
}

static void find_missing(struct driver *dr, struct list_view *lv)
{
	const char *name = lv->tp->name;
	size_t t = lower_bound(
		i, dr->n_tasks, topic_name_cmp(dr->tasks[i]->part->target.topic, name) < 0);

	for (; t < dr->n_tasks && dr->tasks[t]->tp == lv->tp; t++) {
		const struct plan_entry *target = &dr->tasks[t]->part->target;

		for (size_t i = 0; i < target->n_replicas; i++) {
			if (!needs_entry(dr, dr->tasks[t], target->replicas[i]))
				continue;
			bool is_listed = throttle_list_has(
				&lv->present, target->partition, target->replicas[i]);

			lv->is_used = true;
			lv->must_write |= !lv->is_written;
			if (!is_listed)
				push(&lv->add, target->partition, target->replicas[i]);
			if (!is_listed || !lv->is_written ||
				(lv->is_awaited && !dr->tasks[t]->listed_at.ms))
				setting_hold_task(dr, lv->memo, dr->tasks[t]);
		}
	}
}

/* After the run has lost the partition, the same copy may go on for another run or tool. */
static bool serves_another(
	const struct driver *dr, struct list_view *lv, const struct run_part *part, int32_t broker)
{
	const struct partition *pt = topic_partition_find(lv->tp, part->target.partition);
	const struct run *other =
		part->state >= PART_DONE ? part_other_run(dr->fa, &part->target) : NULL;
	const struct run_part *theirs =
		other ? run_find(other, lv->tp->name, part->target.partition) : NULL;

	if (theirs && part_adds(theirs, broker) && find_topic(other, lv->tp))
		return true;
	if (dr->task_of[part - dr->run->parts] || drive_is_closing(dr) || !pt ||
		!ids_has(partition_adding(pt), pt->n_adding, broker))
		return false;
	lv->is_used = true;
	return true;
}

static void find_surplus(
	struct driver *dr, struct list_view *lv, const struct throttle_list *before)
{
	for (size_t i = 0; i < lv->present.n; i++) {
		int32_t partition = lv->present.v[i].partition, broker = lv->present.v[i].broker;
		const struct run_part *part = run_find(dr->run, lv->tp->name, partition);

		if (part && part_adds(part, broker) &&
			(before->is_all || !throttle_list_has(before, partition, broker)) &&
			!needs_entry(dr, dr->task_of[part - dr->run->parts], broker) &&
			!serves_another(dr, lv, part, broker))
			push(&lv->remove, partition, broker);
	}
}

static void edit_list(
	struct driver *dr, struct command *cm, const struct list_view *lv, bool keeps_key)
{
	const struct follower_edit edit = { lv->add.v, lv->remove.v, lv->add.n, lv->remove.n,
		keeps_key, .writes_again = lv->must_write };

	if (lv->memo->was_in_place && lv->present.n == 0 && lv->add.n > 0)
		run_note(dr->run, dr->wall, SEVERITY_WARNING,
			"The throttle of topic %s was removed outside this run. kafops sets it "
			"again.%s",
			lv->tp->name, owner_remark(dr->cl, OWNED_CONFIGS, dr->scratch));
	lv->memo->was_in_place = false;
	command_add_followers(cm, dr->cl, lv->tp->name, &edit);
}

/* True: the list has no entry of the run, and needs none. */
static bool reconcile(
	struct driver *dr, struct command *cm, struct run_topic *topic, const struct topic *tp)
{
	struct list_view lv = { tp, .memo = setting_memo(dr, tp->name, BROKER_NONE, NULL) };
	struct throttle_list before = { 0 };
	mono_ms as_of = fact_as_of(dr->cl, &tp->config_fact, dr->now);
	bool is_current = setting_is_current(dr, lv.memo, &tp->config_fact);

	/* Another tool has removed the list, so all later entries are the run's own. */
	if (topic->before && is_current && fact_is_known(&tp->config_fact) && !list_text(tp)) {
		topic->before = NULL;
		dr->run->gen++;
	}
	bool was_set = topic->before && throttle_list_parse(topic->before, &before);

	lv.is_awaited = setting_is_awaited(dr, lv.memo, list_text(tp), as_of);
	lv.is_written = lv.memo->n_repairs > dr->n_repairs;
	throttle_list_of(tp, THROTTLE_FOLLOWER_LIST, &lv.present);
	find_missing(dr, &lv);
	find_surplus(dr, &lv, &before);
	bool is_settled = fact_is_known(&tp->config_fact) && !lv.is_awaited && !lv.must_write &&
		lv.add.n + lv.remove.n == 0;
	bool is_clean = setting_stays_clean(dr, lv.memo, is_settled && !lv.is_used, as_of);

	if (is_settled)
		lv.memo->was_in_place = lv.is_used;
	else if (is_current && attempt_is_due(dr, &lv.memo->attempt))
		edit_list(dr, cm, &lv, was_set && before.n == 0);
	if (!is_settled && lv.memo->attempt.error) {
		dr->n_unrestorable++;
		dr->status.lacks_throttle = true;
		drive_block(dr,
			drive_text(dr, "Can't change the throttle of topic %s: %s", tp->name,
				lv.memo->attempt.error));
	} else {
		dr->n_restoring += !is_settled || (!lv.is_used && !is_clean);
	}
	throttle_list_fini(&before);
	throttle_list_fini(&lv.present);
	mem_free(&lv.add.v);
	mem_free(&lv.remove.v);
	return is_clean;
}

static bool is_unlisted(const struct driver *dr, const char *name)
{
	const struct run_part *end = dr->run->parts + dr->run->n_parts;

	for (const struct run_part *part = run_find_topic(dr->run, name);
		part && part < end && str_same(part->target.topic, name); part++)
		if (follow_is_unlisted(dr, part))
			return true;
	return false;
}

void lists_reconcile(struct driver *dr, struct command *cm)
{
	struct run *run = dr->run;
	size_t n_kept = 0;

	for (size_t t = 0; t < dr->n_tasks; t++) {
		struct task *task = dr->tasks[t];

		task->lacks_throttle |= is_unchecked(dr, task);
		for (size_t i = 0; task->pt && i < task->part->target.n_replicas; i++)
			if (needs_entry(dr, task, task->part->target.replicas[i]) &&
				!find_topic(run, task->tp))
				open_list(dr, task);
	}
	for (size_t i = 0; i < run->n_topics; i++) {
		const struct topic *tp = cluster_topic_find(dr->cl, run->topics[i].name);
		/* A write during the deletion could leave a config node behind. */
		bool is_deleted = !tp || topic_replaces(tp, &run->topics[i].identity) ||
			(tp->deleting && topic_count(&tp->counts, PT_MOVING) == 0);

		if (!tp && is_unlisted(dr, run->topics[i].name)) {
			dr->n_unrestorable++;
			drive_block(dr,
				drive_text(dr,
					"Can't restore the throttle of topic %s, because brokers "
					"don't list it.",
					run->topics[i].name));
			run->topics[n_kept++] = run->topics[i];
		} else if (!is_deleted && !reconcile(dr, cm, &run->topics[i], tp))
			run->topics[n_kept++] = run->topics[i];
	}
	run->gen += n_kept != run->n_topics;
	run->n_topics = n_kept;
	for (size_t t = 0; t < dr->n_tasks; t++) {
		struct task *task = dr->tasks[t];

		if (task->lacks_throttle || !run->settings.plan.throttle || task->budgeted_under)
			task->listed_at.ms = 0;
		else if (!task->listed_at.ms)
			task->listed_at = dr->now;
	}
}
