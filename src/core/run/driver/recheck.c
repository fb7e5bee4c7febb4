/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Compares the brokers again before a partition starts, during its copy, and before it ends. Since
 * the check of the plan, a broker may have got other settings, or days may have passed.
 */
#include "core/removal/leader_outage.h"
#include "core/removal/newcomer.h"
#include "core/run/driver/drive.h"

enum {
	SETTINGS_AGE_MS = 5000,  /* during a copy, older settings are read again */
	SETTINGS_APART_MS = 1000 /* between two such reads */
};

/* What the new replicas and the next leader would do, apart from what is accepted. */
struct outlook {
	const char *harm;  /* sentences; NULL: none is known */
	bool is_uncounted; /* the harm is a loss, which offsets may still rule out */
	bool awaits_config, awaits_offsets; /* these may still show a harm */
};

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

/* ---- the brokers ---- */

/* The first leader that the task has seen, so that a change of the leader hides no difference. */
static int32_t source_of(struct task *task)
{
	const struct plan_entry *original = &task->part->original;

	if (task->source != BROKER_NONE && task->part->state != PART_WAITING)
		return task->source;
	if (plan_entry_has(original, task->pt->leader))
		task->source = task->pt->leader;
	else if (task->pt->n_isr > 0 && plan_entry_has(original, task->pt->isr[0]))
		task->source = task->pt->isr[0];
	else
		task->source = original->replicas[0];
	return task->source;
}

/* The run or the end of the move makes the target's first replica the leader, or has done so. */
static bool gets_new_leader(const struct driver *dr, struct task *task)
{
	const struct plan_entry *target = &task->part->target;

	if (follow_wants_election(dr, task) || !plan_entry_has(target, task->pt->leader))
		return true;
	return target->replicas[0] == task->pt->leader && task->pt->leader != source_of(task);
}

static bool is_newcomer(const struct driver *dr, struct task *task, size_t i)
{
	if (part_adds(task->part, task->part->target.replicas[i]))
		return true;
	return i == 0 && gets_new_leader(dr, task);
}

static struct newcomer newcomer_at(struct driver *dr, struct task *task, size_t i)
{
	int32_t id = task->part->target.replicas[i];
	struct newcomer nc = newcomer_of(drive_defaults(dr), task->tp, task->pt, id);

	nc.is_added = part_adds(task->part, id);
	if (source_of(task) != id && defaults_are_known(nc.defaults, source_of(task))) {
		nc.source = source_of(task);
		nc.is_source_guessed = false;
	}
	return nc;
}

static bool has_older_settings(const struct driver *dr, int32_t id, mono_ms since)
{
	const struct broker *br = cluster_broker_find(dr->cl, id);

	if (!br || !br->up || br->link.state != LINK_UP || cluster_broker_is_silent(dr->cl, br))
		return false;
	if (br->settings_fact.know != KNOW_PRESENT)
		return false;
	return br->settings_fact.seen.ms - br->settings_fact.round_trip < since.ms;
}

/* Requests new settings if a broker that the task compares has none from `since` on. */
static bool has_settings_from(struct driver *dr, struct task *task, mono_ms since)
{
	const struct plan_entry *target = &task->part->target;
	bool is_old = false;

	for (size_t i = 0; i < target->n_replicas; i++)
		if (is_newcomer(dr, task, i))
			is_old |= has_older_settings(dr, target->replicas[i], since) ||
				has_older_settings(dr, source_of(task), since);
	if (is_old && drive_is_past(dr, dr->settings_from, SETTINGS_APART_MS))
		dr->settings_from = dr->now;
	return !is_old;
}

/* ---- the harms ---- */

static void find_outage(
	struct driver *dr, struct task *task, const struct newcomer *nc, struct outlook *out)
{
	struct consent consent = drive_consent(dr, task);
	const struct plan_entry *target = &task->part->target;
	const struct leader_outage *it =
		leader_outages_of(nc, target->replicas, target->n_replicas, dr->scratch);

	for (; it && dr->run->refuses_leaders; it = it->next) {
		if (!harm_stops(HARM_OUTAGE, leader_outage_name(it, task->tp->name, &consent),
			    &consent))
			continue;
		out->harm = it->text;
		out->is_uncounted = false;
	}
}

static void find_loss(
	struct driver *dr, struct task *task, const struct newcomer *nc, struct outlook *out)
{
	struct consent consent = drive_consent(dr, task);

	if (!harm_stops(HARM_LOSS, task->tp->name, &consent))
		return;
	struct newcomer_loss loss = newcomer_loss_of(nc);

	task->needs_offsets |= loss.needs_offsets;
	task->needs_config |= loss.needs_offsets;
	out->awaits_offsets |= loss.is_unchecked;
	if (loss.cause == LOSS_NONE || (out->harm && !out->is_uncounted))
		return;
	out->harm = newcomer_loss_text(nc, &loss, dr->scratch);
	out->is_uncounted = loss.amount.records < 0;
}

static struct outlook outlook_of(struct driver *dr, struct task *task)
{
	struct outlook out = { 0 };

	for (size_t i = 0; i < task->part->target.n_replicas; i++) {
		if (!is_newcomer(dr, task, i))
			continue;
		struct newcomer nc = newcomer_at(dr, task, i);

		if (nc.is_source_guessed)
			continue;
		/* The topic can lose the override that hides a difference. */
		task->needs_config |= defaults_differ(nc.defaults);
		if (newcomer_differences(&nc) && task->tp->config_fact.know == KNOW_UNKNOWN)
			out.awaits_config |= !poll_failure(dr->cl, NULL, POLL_TOPIC_CONFIGS);
		if (i == 0 && gets_new_leader(dr, task))
			find_outage(dr, task, &nc, &out);
		find_loss(dr, task, &nc, &out);
	}
	return out;
}

/*
 * Brokers report their settings at different moments, so a change for all of them looks like a
 * difference at first. As in the check, records that can't be counted aren't safe.
 */
static bool is_certain(struct driver *dr, struct task *task, const struct outlook *out)
{
	dur_ms patience = task->part->state == PART_WAITING ? PATIENCE_MS : SETTLE_MS;

	if (!out->harm) {
		task->harm_since.ms = 0;
		return false;
	}
	if (!task->harm_since.ms)
		task->harm_since = dr->now;
	if (drive_is_past(dr, task->harm_since, patience))
		return true;
	return has_settings_from(dr, task, task->harm_since) && !out->is_uncounted;
}

/* ---- before, during and after the copy ---- */

/* One warning for each broker and setting. */
static void note_differences(struct driver *dr, const struct newcomer *nc, uint64_t differences)
{
	struct broker_memo *memo = drive_broker(dr, nc->broker);
	uint64_t fresh = differences & ~memo->noted_differences;

	memo->noted_differences |= fresh;
	for (enum default_id id = 0; id < DEFAULTS; id++)
		if (fresh & default_bit(id))
			run_note(dr->run, dr->wall, SEVERITY_WARNING, "%s",
				newcomer_warning_text(nc, id, 1, dr->scratch));
}

static void note_all_differences(struct driver *dr, struct task *task)
{
	for (size_t i = 0; i < task->part->target.n_replicas; i++) {
		if (!is_newcomer(dr, task, i))
			continue;
		struct newcomer nc = newcomer_at(dr, task, i);

		if (!nc.is_source_guessed)
			note_differences(dr, &nc, newcomer_differences(&nc));
	}
}

static bool awaits_any_settings(struct driver *dr, struct task *task)
{
	const struct plan_entry *target = &task->part->target;

	for (size_t i = 0; i < target->n_replicas; i++)
		if (is_newcomer(dr, task, i) &&
			(awaits_settings(dr, task, target->replicas[i]) ||
				awaits_settings(dr, task, task->pt->leader)))
			return true;
	return false;
}

/* Fails the partition with `advice` if it would do harm. The wait for facts began at `since`. */
static bool is_harmless(struct driver *dr, struct task *task, mono_ms since, const char *advice)
{
	if (awaits_any_settings(dr, task))
		return false;
	struct outlook out = outlook_of(dr, task);

	if (is_certain(dr, task, &out))
		drive_end(dr, task->part, PART_FAILED, drive_text(dr, "%s %s", out.harm, advice));
	if (out.harm || (out.awaits_config && !drive_is_past(dr, since, PATIENCE_MS)))
		return false;
	if (out.awaits_offsets && !drive_is_past(dr, since, SETTLE_MS))
		return false;
	note_all_differences(dr, task);
	return true;
}

bool recheck_allows_start(struct driver *dr, struct task *task)
{
	return is_harmless(
		dr, task, task->added_at, "The move wasn't sent. Plan this partition again.");
}

void recheck_copy(struct driver *dr, struct task *task)
{
	struct run_part *part = task->part;
	const char *kind;

	if (part->is_cancelling || task->has_tried_cancel || dr->run->only_cancels)
		return;
	has_settings_from(dr, task, (mono_ms){ dr->now.ms - SETTINGS_AGE_MS });
	struct outlook out = outlook_of(dr, task);

	if (!is_certain(dr, task, &out) || part_cancel_refusal(dr->cl, &part->target, &kind))
		return;
	task->has_tried_cancel = true;
	part->is_cancelling = true;
	part->error = arena_printf(dr->run->ar,
		"%s This began during the copy, so kafops cancels the move. Plan this partition "
		"again.",
		out.harm);
	drive_note_part(dr, part, SEVERITY_ERROR, part->error);
}

bool recheck_allows_end(struct driver *dr, struct task *task)
{
	if (dr->run->only_cancels)
		return true;
	if (!drive_is_past(dr, task->arrived_at, SETTLE_MS) &&
		!has_settings_from(dr, task, task->arrived_at))
		return false;
	return is_harmless(dr, task, task->arrived_at,
		"The replicas are as planned already, and kafops elects no leader. Correct that "
		"broker, or undo the run.");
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
	if (dr->settings_from.ms)
		need_add(needs, (struct need){ .settings_from = dr->settings_from });
	if (configs.n_topics > 0)
		need_add(needs, configs);
	if (offsets.newcomers.n > 0)
		need_add(needs, offsets);
	mem_free(&offsets.newcomers.v);
	mem_free(&topics);
}
