/* SPDX-License-Identifier: Apache-2.0 */
/* Follows the KRaft log by a broker's applied offset: hints, standstills and lagging brokers. */
#include "base/minmax.h"
#include "core/cluster/behaviour.h"
#include "core/cluster/quorum.h"
#include "schedule_parts.h"

enum { FULL_SOON_MS = 100 };
enum { HINT_BYTES_PER_S = 100 * 1000 }; /* for all brokers together */

static bool is_offset_readable(const struct schedule *sched)
{
	return !sched->kraft.applied->is_refused && !sched->kraft.applied->is_given_up;
}

/* Its last query was neither refused nor lost. */
static bool has_quorum(const struct schedule *sched)
{
	return !sched->kraft.quorum->is_refused && !sched->kraft.has_quorum_failed;
}

mono_ms kraft_due_early(const struct schedule *sched, const struct slot *slot)
{
	mono_ms sent = slot->timer.sent, stepped = sched->kraft.hint.stepped;
	dur_ms rest = dur_longer(
		slot->timer.wait, (dur_ms)sched->bytes[slot->kind] * 1000 / HINT_BYTES_PER_S);
	mono_ms rested = { sent.ms + dur_longer(slot->type->hint_apart, rest) };

	if (!slot->type->hint_apart || !stepped.ms)
		return (mono_ms){ 0 };
	/* Rule Q10. Only the quorum can explain why the offset stands still, or is late. */
	if (slot == sched->kraft.quorum && is_offset_readable(sched))
		return mono_latest(rested, (mono_ms){ stepped.ms + STANDSTILL_CHECK_MS });
	return sent.ms < sched->kraft.hinted.ms + CACHE_LAG_MS ? rested : (mono_ms){ 0 };
}

/* Rule Q12. Without the quorum's answer, only a tick shows that the controllers work. */
static bool awaits_tick(const struct schedule *sched)
{
	const struct hint *hint = &sched->kraft.hint;
	const struct slot *quorum = sched->kraft.quorum;
	bool has_failed_soon =
		sched->kraft.has_quorum_failed && quorum->took < FORWARDED_DEADLINE_MS;

	if (hint->has_stepped || !is_offset_readable(sched))
		return false;
	return (quorum->is_refused || has_failed_soon) &&
		mono_since(sched->kraft.asked, hint->stepped) < TICK_LATE_MS;
}

/* Rule Q5. The last answer lags behind the quorum by more records than ticks can explain. */
static bool is_behind(const struct schedule *sched, const struct slot *slot)
{
	const struct known_offset *least = &sched->kraft.least;
	int64_t n_ticks = dur_longer(least->seen.ms - slot->view.seen.ms, 0) / QUORUM_TICK_MS;

	return slot->type->view == POLL_VIEW_CURRENT && slot->view.seen.ms && !slot->is_refused &&
		slot->view.offset < least->offset - n_ticks;
}

static bool awaits_catch_up(const struct schedule *sched)
{
	for (int k = 0; k < POLL_KINDS; k++)
		if (is_behind(sched, &sched->cluster[k]))
			return is_offset_readable(sched);
	return false;
}

/* The model drops the answer of a broker that is behind another one. */
static bool has_caught_up(const struct schedule *sched)
{
	const struct hint *hint = &sched->kraft.hint;

	return hint->offset >= sched->kraft.least.offset && hint->offset == hint->newest;
}

bool kraft_awaits_offset(const struct schedule *sched, bool is_metadata_open)
{
	return awaits_tick(sched) || (awaits_catch_up(sched) && !is_metadata_open);
}

mono_ms kraft_needs_peers_at(const struct schedule *sched)
{
	const struct slot *quorum = sched->kraft.quorum;

	if (awaits_catch_up(sched) || awaits_tick(sched))
		return sched->source.since;
	if (quorum->is_open && !quorum->is_first_over)
		return (mono_ms){ quorum->timer.sent.ms + QUORUM_TICK_MS };
	return (mono_ms){ 0 };
}

bool kraft_has_newer_view(const struct schedule *sched, const struct slot *slot)
{
	return is_behind(sched, slot) && has_caught_up(sched);
}

bool kraft_lacks_offset(const struct schedule *sched, const struct slot *slot, int32_t id)
{
	enum poll_view view = slot->type->view;

	if (view == POLL_VIEW_ANY || (view == POLL_VIEW_KNOWN_IF_REPEATED && sched->once))
		return false;
	bool is_repeated = has_metadata(sched) || (!sched->once && sched->source.since.ms);

	return sched->kraft.hint.stepped.ms && is_repeated && id != sched->kraft.source;
}

bool kraft_drops_metadata(const struct schedule *sched, int32_t id)
{
	const struct hint *hint = &sched->kraft.hint;

	return kraft_lacks_offset(sched, sched->metadata, id) || hint->offset < hint->newest;
}

/* Until when a cache with this offset has all records, apart from a broker's usual lag. */
static mono_ms complete_until(const struct schedule *sched, int64_t offset)
{
	const struct known_offset *awaited = &sched->kraft.awaited;
	const struct hint *hint = &sched->kraft.hint;
	bool has_ticks =
		hint->has_stepped && mono_since(awaited->seen, hint->stepped) < TICK_LATE_MS;

	if (offset >= awaited->offset + USUAL_LAG_RECORDS)
		return awaited->seen;
	/* With ticks, each missing record is at most one tick of lag. Without, it has any age. */
	int64_t n_missing = MAX(awaited->offset - offset, 0);

	if (!has_ticks || n_missing > awaited->seen.ms / QUORUM_TICK_MS)
		return (mono_ms){ 0 };
	return (mono_ms){ awaited->seen.ms - n_missing * QUORUM_TICK_MS };
}

/* Rule V11. */
static void update_confirmed(struct schedule *sched)
{
	mono_ms until = complete_until(sched, sched->kraft.metadata_offset);

	sched->source.confirmed = mono_latest(sched->source.confirmed, until);
}

bool kraft_needs_confirmation(const struct schedule *sched)
{
	/* A command that reads once has rule Q5 instead. */
	return has_quorum(sched) && is_offset_readable(sched) && !sched->once;
}

bool kraft_can_confirm(const struct schedule *sched)
{
	if (!sched->kraft.is_on || sched->source.confirmed.ms >= sched->question.ms)
		return false;
	return kraft_needs_confirmation(sched) &&
		!kraft_drops_metadata(sched, sched->kraft.source) &&
		complete_until(sched, sched->kraft.hint.offset).ms >= sched->question.ms;
}

void kraft_note_view(struct schedule *sched, struct slot *slot, mono_ms now)
{
	const struct polled_broker *br = target_find(sched, slot->at);

	if (!br)
		return;
	if (!slot->is_first_over)
		slot->view = br->applied;
	else if (br->id == sched->kraft.source && has_caught_up(sched))
		slot->view = (struct known_offset){ sched->kraft.hint.offset, now };
	if (slot == sched->metadata && !kraft_drops_metadata(sched, br->id)) {
		sched->kraft.metadata_offset = br->applied.offset;
		update_confirmed(sched);
	}
}

void schedule_handshake(struct schedule *sched, int32_t id, int version)
{
	struct polled_broker *br = target_find(sched, id);

	if (br)
		br->caps_min_isr = version >= KAFKA_VERSION(3, 7);
}

void schedule_offset(struct schedule *sched, int32_t id, int64_t offset, mono_ms now)
{
	struct polled_broker *br = target_find(sched, id);

	if (!br || offset < 0)
		return;
	if (offset != br->applied.offset || !br->applied_since.ms)
		br->applied_since = now;
	br->applied = (struct known_offset){ offset, now };
}

int64_t schedule_offset_of(const struct schedule *sched, int32_t id)
{
	const struct polled_broker *br = target_find(sched, id);

	return br ? br->applied.offset : 0;
}

/* Rule Q11. */
mono_ms schedule_first_report(const struct schedule *sched, int64_t offset, mono_ms now)
{
	mono_ms first = now;

	for (size_t i = 0; i < sched->n_brokers; i++) {
		const struct polled_broker *br = sched->brokers[i];

		if (br->link == LINK_UP && br->applied.offset >= offset)
			first = mono_earliest(first, br->applied_since);
	}
	return first;
}

bool schedule_is_overtaken(const struct schedule *sched, int64_t offset, mono_ms until)
{
	for (size_t i = 0; i < sched->n_brokers; i++) {
		const struct polled_broker *br = sched->brokers[i];

		if (br->link == LINK_UP && br->applied.offset > offset &&
			br->applied.seen.ms <= until.ms)
			return true;
	}
	return false;
}

/* If a leader caps the min ISR, no setting can make a partition with a full ISR under-min. */
void schedule_omit_settings(struct schedule *sched, const struct metadata *md)
{
	sched->kraft.omits_settings = true;
	for (uint32_t i = 0; i < md->n_partitions; i++) {
		const struct md_partition *pt = &md->partitions[i];

		if (pt->leader < 0 || pt->n_isr < pt->n_replicas)
			sched->kraft.omits_settings = false;
	}
}

/* The poll is due until the handshake, so kafops still reports an unreachable broker. */
bool kraft_omits(const struct schedule *sched, const struct slot *slot)
{
	return slot->kind == POLL_SETTINGS && sched->kraft.omits_settings && slot->owner &&
		slot->owner->caps_min_isr;
}

void schedule_quorum(struct schedule *sched, int64_t least_offset, mono_ms asked, mono_ms now)
{
	struct known_offset *awaited = &sched->kraft.awaited;
	bool is_reached = sched->kraft.metadata_offset >= awaited->offset;
	bool is_awaited =
		sched->metadata->is_open || sched->source.confirmed.ms < sched->question.ms;

	sched->kraft.has_quorum_failed = false;
	if (!sched->kraft.least.seen.ms)
		sched->kraft.least = (struct known_offset){ least_offset, now };
	/* In a busy cluster, no reading would reach an offset that rises with each answer. */
	if (is_reached || !is_awaited || awaited->seen.ms < sched->question.ms)
		*awaited = (struct known_offset){ least_offset, asked };
	update_confirmed(sched);
}

void schedule_quorum_failed(struct schedule *sched)
{
	sched->kraft.has_quorum_failed = true;
}

void kraft_compare_brokers(struct schedule *sched)
{
	struct known_offset *least = &sched->kraft.least, highest = *least;

	if (has_quorum(sched) || schedule_is_first_over(sched))
		return;
	for (size_t i = 0; i < sched->n_brokers; i++) {
		const struct polled_broker *br = sched->brokers[i];
		struct known_offset usual = { br->applied.offset - USUAL_LAG_RECORDS,
			br->applied.seen };

		if (br->id != sched->kraft.source && usual.seen.ms > least->seen.ms &&
			usual.offset > highest.offset)
			highest = usual;
	}
	*least = highest;
}

/* Tries the brokers in turn. When the time is over, the model reports the lag. */
static void seek_newer_view(struct schedule *sched, int32_t id, mono_ms now)
{
	if (mono_since(sched->kraft.asked, sched->kraft.least.seen) >= STANDSTILL_MS)
		sched->kraft.least.offset = 0;
	else
		target_prefer_next(sched, id, now);
}

/* A part of Metadata is needless if all of it comes soon. */
static void take_hint(struct schedule *sched, mono_ms now)
{
	sched->kraft.hinted = now;
	for (struct slot *slot = sched->cluster; slot < sched->cluster + POLL_KINDS; slot++)
		if (slot->type->follows_hints &&
			(slot->type->when != POLL_BETWEEN_METADATA ||
				mono_since(timer_due(&sched->metadata->timer, 0), now) >
					FULL_SOON_MS))
			timer_note_change(&slot->timer, now);
}

static bool has_only_ticks_since_metadata(const struct schedule *sched)
{
	const struct slot *metadata = sched->metadata;

	if (metadata->is_open || sched->kraft.has_dropped || metadata->at != sched->kraft.source)
		return false;
	return metadata->timer.sent.ms >= hint_quiet_since(&sched->kraft.hint).ms;
}

bool schedule_applied(struct schedule *sched, int32_t id, int64_t offset, mono_ms now)
{
	struct hint *hint = &sched->kraft.hint;
	bool is_news = id != sched->kraft.source || offset != hint->offset || !hint->has_stepped;
	bool ends_doubt = sched->once && sched->kraft.has_quorum_failed && awaits_tick(sched);

	if (id != sched->kraft.source)
		sched->kraft.chosen = now;
	sched->kraft.source = id;
	sched->kraft.asked = sched->kraft.applied->timer.sent;
	if (id != sched->kraft.preferred && target_best(sched, now) == target_find(sched, id))
		sched->kraft.preferred = id;
	/* Rule Q1. */
	if (hint_take(hint, offset, now))
		take_hint(sched, now);
	if (has_only_ticks_since_metadata(sched))
		sched->kraft.metadata_offset = offset;
	update_confirmed(sched);
	if (ends_doubt && hint->has_stepped) /* rule V5 needs a reading from after the doubt */
		repeat_in_first_round(sched->metadata);
	is_news |= mono_since(now, hint->stepped) > STANDSTILL_CHECK_MS;
	/* Rule Q2. */
	bool stands_still =
		mono_since(now, mono_latest(hint->stepped, sched->kraft.chosen)) > TICK_LATE_MS;
	mono_ms long_ago = { sched->kraft.asked.ms - TICK_LATE_MS };

	if (stands_still || schedule_is_overtaken(sched, offset, long_ago))
		target_prefer_next(sched, id, now);
	if (awaits_catch_up(sched) && offset < sched->kraft.least.offset) {
		seek_newer_view(sched, id, now);
		is_news = true;
	}
	return is_news;
}

mono_ms schedule_quiet_since(const struct schedule *sched)
{
	return hint_quiet_since(&sched->kraft.hint);
}
