/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Elects a partition's new leader as its copy begins.
 *
 * A copy comes from the leader, so a drained broker would send all partitions that it leads. While
 * a partition moves, its list begins with the target, and a preferred election picks that replica.
 * The election is only an optimization: in doubt it is left to the end of the move.
 * A cancel doesn't undo it, because each election can cost producers their last records.
 */
#include "core/removal/succession.h"
#include "core/run/driver/drive.h"
#include "core/run/run_counts.h"
#include "core/run/small.h"

enum { OFFSETS_MS = 30000 }; /* the wait for the offsets of a replica that is smaller */

static enum succession judge(struct driver *dr, struct task *task, int32_t broker)
{
	struct newcomer nc = newcomer_of(drive_defaults(dr), task->tp, task->pt, broker);
	enum succession verdict = succession_of(&nc);

	if (verdict != SUCCESSION_UNCHECKED)
		return verdict;
	if (drive_is_past(dr, task->added_at, OFFSETS_MS))
		return SUCCESSION_UNSAFE;
	task->early.needs_offsets = true;
	return verdict;
}

/* A small copy ends before a new leader could help. */
static bool is_small(const struct driver *dr, const struct task *task)
{
	const struct run_part *part = task->part;
	int64_t size = plan_partition_bytes(dr->cl, task->tp, task->pt);
	int64_t bytes = 0;

	for (size_t i = 0; i < part->target.n_replicas; i++)
		if (task_copies_to(task, part->target.replicas[i]))
			bytes = disk_bytes_plus(bytes, size);
	return task->budgeted_under || copies_are_small(bytes, run_throttle_now(dr->run));
}

static bool is_wanted(const struct driver *dr, const struct task *task)
{
	const struct run_part *part = task->part;

	if (dr->run->settings.no_wait || part->is_cancelling || part->has_arrived)
		return false;
	return follow_wants_election(dr, task) && !part_adds(part, part->target.replicas[0]) &&
		!is_small(dr, task);
}

void early_election_review(struct driver *dr, struct task *task)
{
	struct early_election *early = &task->early;
	int32_t first = task->part->target.replicas[0];
	enum succession verdict = SUCCESSION_UNSAFE;
	bool had_need = early->needs_offsets;

	early->needs_offsets = false;
	/* If the leader changes again, the next election waits for the end of the move. */
	if (task->pt->leader == first)
		early->is_over = true;
	if (!early->is_over && is_wanted(dr, task))
		verdict = judge(dr, task, first);
	/* The next round would forget the offsets, and the partition may not have started yet. */
	if (verdict == SUCCESSION_SAFE && had_need)
		early->needs_offsets = true;
	early->is_safe = verdict == SUCCESSION_SAFE;
	early->is_expected = !early->is_over && (verdict != SUCCESSION_UNSAFE || early->is_sent);
	if (!early->is_expected)
		early->unexpected_at = dr->now;
}

/* A start waits for its rates. A resumed run, or a replica that is safe only now, waits here. */
static bool rates_allow(const struct driver *dr, const struct task *task)
{
	mono_ms since = mono_latest(task->early.unexpected_at, dr->began_at);

	return since.ms < task->added_at.ms || since.ms < dr->rates_in_force_at.ms;
}

void early_election_follow(struct driver *dr, struct task *task)
{
	if (!task->early.is_safe || task->part->is_cancelling || dr->run->mode == RUN_PAUSED)
		return;
	if (!rates_allow(dr, task) || !follow_require(task, NEED_EARLY_ELECTION))
		return;
	drive_note_part(dr, task->part, SEVERITY_WARNING,
		drive_text(dr, "Broker %d still sends the copy, because the election failed: %s",
			task->pt->leader, task->attempt.error));
	task->need = NEED_NOTHING;
	task->early.is_over = true;
}

void early_election_note_request(struct task *task)
{
	task->part->has_moved_leader = true;
}

void early_election_note_answer(struct driver *dr, struct task *task, bool may_have_effect)
{
	if (task->attempt.is_in_doubt && !task->early.is_sent)
		drive_note_part(dr, task->part, SEVERITY_WARNING,
			"The early election got no answer. The copy goes on, and kafops retries.");
	task->early.is_sent |= may_have_effect;
	task->part->has_moved_leader &= task->early.is_sent;
}

/* The partition's error also reaches a cancel that was given in another process. */
void early_election_note_cancel(struct driver *dr, struct task *task)
{
	struct run_part *part = task->part;
	int32_t leader = task->pt->leader;
	int32_t preferred = part->original.replicas[0];

	if (!task->early.is_sent || leader != part->target.replicas[0] || leader == preferred)
		return;
	const char *text = arena_printf(dr->run->ar,
		"After the cancel, broker %d still leads. To make broker %d the leader, use kafops "
		"elect.",
		leader, preferred);

	drive_note_part(dr, part, SEVERITY_INFO, text);
	if (!part->error)
		part->error = text;
}

void early_election_add_needs(const struct driver *dr, struct need_list *needs)
{
	const char **topics = mem_array(dr->n_tasks + 1, sizeof(*topics));
	struct need need = { .facts = NEED_OVERRIDES | NEED_NEWCOMERS,
		.every = TRAFFIC_CONFIRMING_MS,
		.topics = topics };

	need.newcomers.v = mem_array(dr->n_tasks + 1, sizeof(*need.newcomers.v));
	for (size_t i = 0; i < dr->n_tasks; i++) {
		const struct task *task = dr->tasks[i];
		const struct plan_entry *list = &task->part->target;

		if (!task->early.needs_offsets)
			continue;
		topics[need.n_topics++] = list->topic;
		need.newcomers.v[need.newcomers.n++] = (struct poll_subject){ .topic = list->topic,
			.partition = list->partition,
			.broker = list->replicas[0] };
	}
	if (need.n_topics > 0)
		need_add(needs, need);
	mem_free(&need.newcomers.v);
	mem_free(&topics);
}
