/* SPDX-License-Identifier: Apache-2.0 */
/* Turns what the partitions need into commands, and takes their outcomes. */
#include "core/run/driver/drive.h"

enum { POLL_MS = 5000 }; /* of the controller's reassignments */

static void take_partition(struct driver *dr, struct task *task, const struct command_item *it)
{
	struct run_part *part = task->part;
	bool was_sent = attempt_record(dr, &task->attempt, it);

	if (task->attempt.is_in_doubt)
		dr->unanswered_at = dr->now;
	if (task->need == NEED_EARLY_ELECTION)
		early_election_note_answer(dr, task, was_sent);
	if (task->need != NEED_START || part->state != PART_SUBMITTED)
		return;
	task->answered_at = dr->started_at = dr->now;
	part->is_accepted = it->state == ITEM_DONE;
	if (!was_sent)
		part->sent_at.ms = 0;
	if (!part->is_accepted)
		drive_set_state(dr, part, was_sent ? PART_UNKNOWN : PART_WAITING);
}

static void take_dir(
	struct driver *dr, struct task *task, struct dir_task *dt, const struct command_item *it)
{
	if (!attempt_record(dr, &dt->attempt, it)) {
		if (dt->need == DIR_RETURN && dt->n_restarts == 0)
			run_set_uncleaned(dr->run, dr->cl, task->part, it->broker, false);
		return;
	}
	/* If the placement is lost, the replica moves to its dir afterwards. */
	if (dt->need == DIR_PLACE) {
		dt->is_placed = true;
		dt->attempt = (struct retry){ 0 };
		return;
	}
	bool is_accepted = it->state == ITEM_DONE && it->kafka_error == 0;

	if (it->state == ITEM_DONE)
		dt->attempt.not_before.ms = is_accepted ? 0 : dr->now.ms + RETRY_MS;
	dt->answered_at = dr->now;
	dt->odd_report.ms = 0;
	dt->has_begun = is_accepted && dt->need == DIR_MOVE;
	dt->is_restarting = dt->need == DIR_RETURN && !task->part->is_cancelling;
	if (dt->is_restarting && dt->n_restarts++ == 0)
		drive_note_part(dr, task->part, SEVERITY_INFO,
			drive_text(dr,
				"The move between the log dirs of broker %d stays at 0 bytes. "
				"kafops restarts it.",
				it->broker));
}

static void take_item(struct driver *dr, const struct command_item *it, uint64_t journal_id)
{
	const struct run_part *part = run_find(dr->run, it->topic, it->partition);
	struct task *task = part ? dr->task_of[part - dr->run->parts] : NULL;

	if (it->setting)
		setting_sent(dr, it);
	if (!task)
		return;
	if (journal_id)
		task->part->journal_id = journal_id;
	if (it->broker == BROKER_NONE) {
		take_partition(dr, task, it);
		return;
	}
	for (size_t i = 0; i < part->target.n_replicas; i++)
		if (part->target.replicas[i] == it->broker)
			take_dir(dr, task, &task->dirs[i], it);
}

static void take_left_out(struct driver *dr, const struct command *cm)
{
	for (size_t i = 0; i < cm->n_left_out; i++)
		take_item(dr, &cm->left_out[i], 0);
}

int32_t request_receiver(const struct driver *dr, const struct command_item *it)
{
	return it->broker != BROKER_NONE || behaviour_of(dr->cl)->forwards_changes
		? it->broker
		: dr->cl->controller.broker;
}

bool driver_await(struct driver *dr, const struct run_facts *fa, const struct command *cm)
{
	drive_enter(dr, fa);
	watch_cluster(dr);
	for (size_t i = 0; !dr->status.blocker && i < cm->n_items; i++) {
		const struct broker *br =
			cluster_broker_find(dr->cl, request_receiver(dr, &cm->items[i]));

		if (cm->items[i].state != ITEM_SENT || !br || !cluster_broker_is_silent(dr->cl, br))
			continue;
		dr->status.blocker = drive_text(dr,
			"Broker %d doesn't answer. kafops waits for its request before it sends "
			"the next.",
			br->id);
		return true;
	}
	return false;
}

bool request_is_forwarded(const struct driver *dr, const struct command *cm)
{
	return behaviour_of(dr->cl)->forwards_changes && !cm->ops->is_local;
}

static void take_forwarded(struct driver *dr, const struct command *cm)
{
	struct command_totals sum = command_totals(cm);

	if (sum.n_unanswered + sum.n[ITEM_UNKNOWN] > 0) {
		dr->forwarded_until.ms = dr->now.ms + FORWARDED_RETRY_MS;
		dr->run->unanswered_at = dr->wall;
	} else if (drive_is_past(dr, dr->forwarded_until, 0)) {
		dr->run->unanswered_at.ms = 0;
	}
}

void driver_sent(struct driver *dr, const struct run_facts *fa, const struct command *cm,
	uint64_t journal_id, const char *refusal)
{
	drive_enter(dr, fa);
	if (request_is_forwarded(dr, cm))
		take_forwarded(dr, cm);
	take_left_out(dr, cm);
	for (size_t i = 0; i < cm->n_items; i++)
		take_item(dr, &cm->items[i], journal_id);
	if (refusal) {
		strbuf_clear(&dr->failure);
		strbuf_put(&dr->failure, refusal);
		if (command_has_settings(cm) && run_has_varying_rate(dr->run))
			strbuf_printf(&dr->failure, "%s " RUN_RATE_STAYS,
				str_ends(refusal, ".") ? "" : ".");
		dr->retry_at.ms = dr->now.ms + RETRY_MS;
	}
	/* Routine lines must not push the others out of the transcript. */
	if (dr->deed && dr->run->n_notes < RUN_NOTES_MAX / 4 && command_totals(cm).n[ITEM_DONE] > 0)
		run_note(dr->run, dr->wall, SEVERITY_INFO, "Requested %s %s.", dr->deed,
			command_names(dr->scratch, cm))
			->kind = NOTE_REQUEST;
	dr->run->gen++;
}

/* The controller works off one queue, whatever a request's timeout. It answers a poll from there.
 */
void requests_follow_queue(struct driver *dr)
{
	if (!drive_is_past(dr, dr->forwarded_until, 0) && dr->run->by_state[PART_COPYING] == 0)
		drive_block(dr,
			"Kafka may still execute an earlier request within a minute, so kafops "
			"waits.");
	if (!dr->unanswered_at.ms)
		return;
	/* A poll that has waited in the queue may have overtaken a late request. */
	dur_ms round_trip = dr->cl->reassigning.round_trip;
	dur_ms margin = round_trip > LAG_MS ? SETTLE_MS : 0;
	mono_ms heard = mono_latest(
		dr->unanswered_at, (mono_ms){ dr->cl->reassigning_asked.ms + round_trip });

	if (dr->cl->reassigning_asked.ms > dr->unanswered_at.ms + margin) {
		dr->unanswered_at.ms = 0;
		dr->flushed_at = dr->now;
	} else if (dr->n_tasks > 0 && !behaviour_of(dr->cl)->forwards_changes &&
		drive_is_past(dr, heard, 2 * POLL_MS)) {
		drive_block(dr,
			drive_text(dr,
				"The controller (broker %d) doesn't answer. It may still execute "
				"the last request, so kafops waits and keeps the throttles.",
				dr->cl->controller.broker));
	}
}

static struct command *unless_empty(struct driver *dr, struct command *cm, const char *deed)
{
	dr->deed = deed;
	if (cm && cm->n_items == 0) {
		take_left_out(dr, cm);
		command_free(&cm);
	}
	return cm;
}

static bool is_election(enum task_need need)
{
	return need == NEED_EARLY_ELECTION || need == NEED_ELECTION;
}

static void add_partition(struct driver *dr, struct command *cm, struct task *task)
{
	struct run_part *part = task->part;
	const struct plan_entry *to = task->need == NEED_ORDER ? &part->original : &part->target;

	if (task->need == NEED_EARLY_ELECTION)
		early_election_note_request(task);
	if (is_election(task->need))
		command_add_election(cm, dr->cl, to->topic, to->partition);
	else
		command_add_reassignment(cm, dr->cl, to->topic, to->partition, to->replicas,
			task->need == NEED_CANCEL ? 0 : to->n_replicas);
	if (task->need == NEED_START) {
		if (part_would_stop(part, dr->cl))
			watch_note_outage(dr, task);
		drive_set_state(dr, part, PART_SUBMITTED);
		part->sent_at = dr->wall;
		part->epoch = task->pt->leader_epoch;
	}
}

/* The facts are recent, and from the partition's turn. A leader without marks only delays it. */
bool task_is_checked(const struct driver *dr, const struct task *task)
{
	const struct topic *tp = task->tp;

	if (tp->is_replaced || !task_shows(dr, task, task->added_at, -LAG_MS) ||
		!task_shows(dr, task, dr->now, -SETTLE_MS))
		return false;
	if (behaviour_of(dr->cl)->is_polled && tp->config_fact.know == KNOW_UNKNOWN &&
		gates_need_config(dr, task))
		return false;
	return !identity_is_guessed(&tp->identity) ||
		drive_is_past(dr, task->added_at, SETTLE_MS) ||
		topic_marks_asked(tp, task->pt->id).ms >= task->added_at.ms;
}

static bool may_start(const struct driver *dr, const struct task *task)
{
	return !task->lacks_throttle && dr->may_start && !dr->unanswered_at.ms &&
		task_is_checked(dr, task) && !budget_size_expired(dr, task).ms &&
		!evidence_for(dr->cl, EVIDENCE_FOR_START).gap;
}

static struct command *for_partitions(struct driver *dr, enum task_need need, const char *deed)
{
	struct command *cm = NULL;

	for (size_t t = 0; !dr->unanswered_at.ms && t < dr->n_tasks; t++) {
		struct task *task = dr->tasks[t];

		if (task->need != need || !attempt_is_due(dr, &task->attempt) ||
			!task_shows(dr, task, task->attempt.answered_at, 0) ||
			(need == NEED_START && !may_start(dr, task)))
			continue;
		if (!cm)
			cm = command_new(is_election(need) ? &command_elect_leaders
							   : &command_reassign_partitions);
		add_partition(dr, cm, task);
	}
	return unless_empty(dr, cm, deed);
}

static bool dir_is_due(const struct driver *dr, const struct task *task, const struct dir_task *dt)
{
	if (dt->need == DIR_NOTHING || !attempt_is_due(dr, &dt->attempt))
		return false;
	if (dt->need == DIR_PLACE)
		return may_start(dr, task);
	if (dt->need == DIR_RETURN)
		return true;
	if (task->lacks_throttle || task->part->is_cancelling || dr->run->mode == RUN_PAUSED)
		return false;
	if (task->part->sent_at.ms)
		return true;
	return task_is_checked(dr, task) && !evidence_for(dr->cl, EVIDENCE_FOR_START).gap;
}

static void add_dir(struct driver *dr, struct command *cm, struct task *task, size_t i)
{
	struct run_part *part = task->part;
	struct replica_name name = { part->target.topic, part->target.partition,
		part->target.replicas[i] };

	command_add_log_dir(cm, dr->cl, name,
		task->dirs[i].need == DIR_RETURN ? part_logs(dr->cl, &part->target, name.broker).dir
						 : part->target.dirs[i]);
	if (task->dirs[i].need == DIR_PLACE)
		return;
	if (task->dirs[i].need == DIR_RETURN)
		run_set_uncleaned(dr->run, dr->cl, part, name.broker, true);
	part->dirs_sent_at = dr->wall;
	if (!part->sent_at.ms)
		part->sent_at = dr->wall;
}

static struct command *for_dirs(struct driver *dr)
{
	struct command *cm = NULL;

	for (size_t t = 0; t < dr->n_tasks; t++)
		for (size_t i = 0; i < dr->tasks[t]->part->target.n_replicas; i++) {
			if (!dir_is_due(dr, dr->tasks[t], &dr->tasks[t]->dirs[i]))
				continue;
			if (!cm)
				cm = command_new(&command_move_log_dirs);
			add_dir(dr, cm, dr->tasks[t], i);
		}
	return unless_empty(dr, cm, "the log dir of");
}

/* Cancels go first, so that no rate rises for a copy that is about to be cancelled. */
struct command *requests_next(struct driver *dr)
{
	struct command *throttles = command_new(&command_set_throttles), *cm;

	dr->n_restoring = drive_is_closing(dr) && !drive_is_past(dr, dr->forwarded_until, 0);
	dr->n_unrestorable = 0;
	dr->status.lacks_throttle = false;
	lists_reconcile(dr, throttles);
	rates_reconcile(dr, throttles);
	if (dr->is_leaving)
		return unless_empty(dr, throttles, NULL);
	if ((cm = for_partitions(dr, NEED_CANCEL, "the cancel of")) ||
		(cm = for_partitions(dr, NEED_ORDER, "the original order of")) ||
		(cm = for_partitions(dr, NEED_EARLY_ELECTION, "the early election of")) ||
		(cm = for_dirs(dr)) ||
		(cm = for_partitions(dr, NEED_START, "the reassignment of"))) {
		command_free(&throttles);
		return cm;
	}
	cm = unless_empty(dr, throttles, NULL);
	return cm ? cm : for_partitions(dr, NEED_ELECTION, "the election of");
}
