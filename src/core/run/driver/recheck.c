/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Compares the brokers' defaults again before a partition starts. Since the check of the plan, a
 * target may have restarted with other settings, or days may have passed.
 */
#include "core/removal/newcomer.h"
#include "drive.h"

enum recheck { MAY_START, MUST_WAIT, HAS_FAILED };

/* The target's replica `i` is new, or will become the leader. */
static bool is_newcomer(const struct driver *dr, const struct task *task, size_t i)
{
	const struct run_part *part = task->part;

	if (part_adds(part, part->target.replicas[i]))
		return true;
	if (i > 0)
		return false;
	return follow_wants_election(dr, task) || !plan_entry_has(&part->target, task->pt->leader);
}

void recheck_watch_brokers(struct driver *dr)
{
	for (size_t i = 0; i < dr->cl->n_brokers; i++) {
		const struct broker *br = dr->cl->brokers[i];

		if (!br->up || br->link.state != LINK_UP)
			drive_broker(dr, br->id)->away_at = dr->now;
	}
}

/* The settings from before a restart stay known until the broker has answered again. */
static bool awaits_settings(struct driver *dr, const struct task *task, int32_t id)
{
	const struct broker *br = cluster_broker_find(dr->cl, id);

	if (!br || !br->up || (br->link.state != LINK_UP && br->link.state != LINK_CONNECTING))
		return false;
	mono_ms away_at = drive_broker(dr, id)->away_at;
	mono_ms since = mono_earliest(mono_latest(away_at, dr->began_at), task->added_at);

	/* A broker that never reports them delays only the first partitions. */
	if (drive_is_past(dr, since, SETTLE_MS))
		return false;
	return br->settings_fact.know == KNOW_UNKNOWN || br->settings_fact.seen.ms < away_at.ms;
}

static bool awaits_config(const struct driver *dr, const struct task *task)
{
	return task->tp->config_fact.know == KNOW_UNKNOWN &&
		!poll_failure(dr->cl, NULL, POLL_TOPIC_CONFIGS) &&
		!drive_is_past(dr, task->added_at, PATIENCE_MS);
}

static enum recheck judge_loss(struct driver *dr, struct task *task, const struct newcomer *nc)
{
	if (!dr->run->refuses_losses || task->part->accepts_loss)
		return MAY_START;
	struct newcomer_loss loss = newcomer_loss_of(nc);

	task->needs_offsets |= loss.needs_offsets;
	if (loss.cause == LOSS_NONE)
		return MAY_START;
	/* As in the check, records that can't be counted aren't safe. */
	if (loss.amount.records < 0 && !drive_is_past(dr, task->added_at, PATIENCE_MS))
		return MUST_WAIT;
	drive_end(dr, task->part, PART_FAILED,
		drive_text(dr, "%s The move wasn't sent. Plan this partition again.",
			newcomer_loss_text(nc, &loss, dr->scratch)));
	return HAS_FAILED;
}

/* One warning for each broker and setting. */
static void note_differences(struct driver *dr, const struct newcomer *nc, uint32_t differences)
{
	struct broker_memo *memo = drive_broker(dr, nc->broker);
	uint32_t fresh = differences & ~memo->noted_differences;

	memo->noted_differences |= fresh;
	for (enum default_id id = 0; id < DEFAULTS; id++)
		if (fresh & 1u << id)
			run_note(dr->run, dr->wall, SEVERITY_WARNING, "%s",
				newcomer_warning_text(nc, id, 1, dr->scratch));
}

static enum recheck compare(struct driver *dr, struct task *task, int32_t id)
{
	if (awaits_settings(dr, task, id) || awaits_settings(dr, task, task->pt->leader))
		return MUST_WAIT;
	struct newcomer nc = newcomer_of(drive_defaults(dr), task->tp, task->pt, id);
	uint32_t differences = newcomer_differences(&nc);

	if (!differences || nc.is_source_guessed)
		return MAY_START;
	task->needs_config = true;
	if (awaits_config(dr, task))
		return MUST_WAIT;
	enum recheck result = judge_loss(dr, task, &nc);

	if (result == MAY_START)
		note_differences(dr, &nc, differences);
	return result;
}

bool recheck_allows(struct driver *dr, struct task *task)
{
	const struct plan_entry *target = &task->part->target;
	bool must_wait = false;

	for (size_t i = 0; i < target->n_replicas; i++) {
		if (!is_newcomer(dr, task, i))
			continue;
		enum recheck result = compare(dr, task, target->replicas[i]);

		if (result == HAS_FAILED)
			return false;
		if (result == MUST_WAIT)
			must_wait = true;
	}
	return !must_wait;
}

void recheck_add_needs(const struct driver *dr, struct need_list *needs)
{
	const char **topics = mem_array(dr->n_tasks + 1, sizeof(*topics));
	struct need configs = { .facts = NEED_OVERRIDES, .is_urgent = true, .topics = topics };
	struct need offsets = { .facts = NEED_NEWCOMERS, .every = TRAFFIC_CONFIRMING_MS };
	size_t cap = 0;

	for (size_t t = 0; t < dr->n_tasks; t++) {
		const struct task *task = dr->tasks[t];
		const struct plan_entry *target = &task->part->target;

		if (task->needs_config)
			topics[configs.n_topics++] = target->topic;
		for (size_t i = 0; task->needs_offsets && i < target->n_replicas; i++) {
			if (i > 0 && !part_adds(task->part, target->replicas[i]))
				continue;
			*array_push(offsets.newcomers.v, offsets.newcomers.n, cap) =
				(struct poll_subject){ .topic = target->topic,
					.partition = target->partition,
					.broker = target->replicas[i] };
		}
	}
	if (configs.n_topics > 0)
		need_add(needs, configs);
	if (offsets.newcomers.n > 0)
		need_add(needs, offsets);
	mem_free(&offsets.newcomers.v);
	mem_free(&topics);
}
