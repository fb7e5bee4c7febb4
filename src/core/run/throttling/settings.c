/* SPDX-License-Identifier: Apache-2.0 */
/* Tracks the writes of rates and lists, because the facts show each write late. */
#include "core/run/driver/drive.h"

struct setting_memo *setting_memo(
	struct driver *dr, const char *topic, int32_t broker, const char *setting)
{
	const char *key = broker == BROKER_NONE ? topic : drive_text(dr, "%d/%s", broker, setting);
	struct setting_memo *memo = map_find(dr->settings, key);

	if (!memo) {
		memo = mem_zalloc(sizeof(*memo));
		map_set(dr->settings, key, memo);
	}
	/* A refusal ends the partitions that wait for the setting. Moving ones still need it. */
	if (memo->attempt.error && dr->n_tasks > 0 &&
		drive_is_past(dr, memo->attempt.not_before, PATIENCE_MS))
		memo->attempt = (struct retry){ 0 };
	return memo;
}

void setting_memo_free(void *memo)
{
	struct setting_memo *me = memo;

	mem_free(&me->before);
	mem_free(&me->after);
	mem_free(&me);
}

bool setting_is_current(
	const struct driver *dr, const struct setting_memo *memo, const struct fact *fact)
{
	/* A run that has ended before this one began is not among the others. */
	mono_ms written =
		mono_latest(mono_latest(dr->not_before, dr->began_at), dr->others_sent_at);

	return fact_is_current(dr->cl, fact, mono_latest(written, memo->answered_at), dr->now);
}

bool setting_is_awaited(
	struct driver *dr, struct setting_memo *memo, const char *present, mono_ms as_of)
{
	if (memo->is_awaited && as_of.ms < memo->answered_at.ms)
		return true;
	memo->is_unseen &= !str_same(present, memo->after);
	if (!memo->is_awaited)
		return false;
	/* A broker that has answered nothing since may still have the request in its queue. */
	const struct broker *br = cluster_broker_find(dr->cl, memo->broker);

	if (memo->attempt.is_in_doubt && br && br->up &&
		br->settings_fact.seen.ms <= memo->answered_at.ms &&
		!str_same(present, memo->after)) {
		if (dr->settings_from.ms <= memo->answered_at.ms)
			dr->settings_from = dr->now;
		if (cluster_broker_is_silent(dr->cl, br))
			drive_block(dr,
				drive_text(dr,
					"Broker %d doesn't answer. It may still change a throttle, "
					"so kafops waits.",
					br->id));
		return true;
	}
	/* A third value may have replaced ours before the facts could show it. */
	dur_ms early = str_same(present, memo->before) ? 0 : SETTLE_MS - LAG_MS;

	if (str_same(present, memo->after) || is_past_at(as_of, memo->attempt.not_before, -early)) {
		memo->is_awaited = false;
		memo->attempt.not_before.ms = 0;
	}
	return memo->is_awaited;
}

/* Another run may be about to write a value that it has computed from older facts. */
bool setting_stays_clean(
	const struct driver *dr, struct setting_memo *memo, bool is_clean, mono_ms as_of)
{
	bool may_take_effect = memo->is_accepted || memo->attempt.is_in_doubt;

	/* The last write may still arrive, or late facts show what it has replaced. */
	if (may_take_effect && memo->is_unseen && !is_past_at(as_of, memo->answered_at, SETTLE_MS))
		is_clean = false;
	if (!is_clean)
		memo->clean_since.ms = 0;
	else if (!memo->clean_since.ms)
		memo->clean_since = dr->now;
	/* The last write of the previous process may still arrive. */
	return is_clean && is_past_at(as_of, dr->began_at, 0) &&
		is_past_at(as_of, dr->forwarded_until, 0) &&
		is_past_at(as_of, dr->not_before, SETTLE_MS - LAG_MS) &&
		(drive_is_past(dr, dr->others_seen_at, SETTLE_MS) ||
			is_past_at(as_of, memo->clean_since, LAG_MS));
}

void setting_sent(struct driver *dr, const struct command_item *it)
{
	struct setting_memo *memo = setting_memo(dr, it->topic, it->broker, it->setting);
	bool is_repeated = memo->is_accepted && str_same(memo->after, it->after);

	memo->n_repeats = is_repeated ? memo->n_repeats + 1 : 0;
	memo->is_awaited = attempt_record(dr, &memo->attempt, it);
	/* The wait counts from the request, so that a lost write is repeated soon. */
	if (memo->attempt.is_in_doubt) {
		mono_ms settled =
			mono_latest((mono_ms){ dr->sent_at.ms + SETTLE_MS }, dr->forwarded_until);

		memo->attempt.not_before = mono_latest(settled, (mono_ms){ dr->now.ms + LAG_MS });
	}
	memo->is_accepted = it->state == ITEM_DONE;
	memo->is_unseen |= memo->is_awaited;
	memo->answered_at = dr->now;
	memo->broker = request_receiver(dr, it);
	if (it->state == ITEM_DONE)
		memo->n_repairs = dr->n_repairs + 1;
	mem_free(&memo->before);
	mem_free(&memo->after);
	memo->before = mem_strdup_or_null(it->before);
	memo->after = mem_strdup_or_null(it->after);
	if (memo->attempt.error)
		run_note(dr->run, dr->wall, SEVERITY_ERROR, "Can't change %s: %s", it->name,
			memo->attempt.error);
}

void setting_hold_task(struct driver *dr, const struct setting_memo *memo, struct task *task)
{
	struct run_part *part = task->part;

	task->lacks_throttle = true;
	if (!memo->attempt.error)
		return;
	const char *why = drive_text(dr, "Can't set the throttle: %s", memo->attempt.error);

	if (part->state == PART_WAITING || (part->has_arrived && !part->dirs_sent_at.ms))
		drive_end(dr, part, PART_REFUSED, why);
	else
		drive_block(dr, why);
}
