/* SPDX-License-Identifier: Apache-2.0 */
/* Which broker gets a poll, and which brokers need a connection. */
#include "base/minmax.h"
#include "schedule_parts.h"

struct polled_broker *target_find(const struct schedule *sched, int32_t id)
{
	for (size_t i = 0; i < sched->n_brokers; i++)
		if (sched->brokers[i] && sched->brokers[i]->id == id)
			return sched->brokers[i];
	return NULL;
}

bool target_has_other(const struct schedule *sched, int32_t id)
{
	for (size_t i = 0; i < sched->n_brokers; i++)
		if (sched->brokers[i]->id != id && can_answer(sched->brokers[i]))
			return true;
	return false;
}

static bool goes_to_any(const struct schedule *sched, const struct slot *slot)
{
	return slot->type->read.target == READ_TO_ANY || is_forwarded(sched, slot);
}

static bool takes_requests(const struct polled_broker *br, mono_ms now)
{
	return br->link == LINK_UP && !br->is_silent && now.ms >= br->throttled_until.ms;
}

static bool is_usable(const struct polled_broker *br)
{
	return !br->has_failed && !br->is_useless;
}

static bool is_any_usable(const struct schedule *sched)
{
	for (size_t i = 0; i < sched->n_brokers; i++)
		if (is_usable(sched->brokers[i]))
			return true;
	return false;
}

/* If a new controller hangs, the other brokers still report the old one. */
static int32_t latest_controller(const struct schedule *sched)
{
	return sched->named_controller != BROKER_NONE ? sched->named_controller : sched->controller;
}

static bool has_agreed(const struct source_check *source, const struct polled_broker *br)
{
	return br->id == source->id || (br->compared.ms && br->view.digest == source->view.digest);
}

/* Rule S8. In the first round, the controller's turn is decided when it answers as a peer. */
bool target_is_trusted_controller(const struct schedule *sched, const struct polled_broker *br)
{
	const struct source_check *source = &sched->source;

	if (br->outvoted.ms)
		return false;
	if (!source->is_settled)
		return br->id == latest_controller(sched);
	return br->id == source->controller && has_agreed(source, br);
}

/* Brokers' caches differ, so the model would jump back and forth between them. */
static bool was_last(const struct schedule *sched, const struct polled_broker *br)
{
	int32_t at = sched->metadata->at;
	bool was_bootstrap = at < BROKER_NONE;

	return sched->times.is_alone && br->id == (was_bootstrap ? sched->source.id : at);
}

enum preference {
	PREFER_BOOTSTRAP,
	PREFER_OUTVOTED,
	PREFER_OUTVOTED_SOURCE,
	PREFER_ANY,
	PREFER_AGREED,
	PREFER_LAST,
	PREFER_CONTROLLER,
	PREFER_NEXT
};

/* Rules S7 and S8. */
static enum preference preference(const struct schedule *sched, const struct polled_broker *br)
{
	if (is_bootstrap(br))
		return PREFER_BOOTSTRAP;
	if (sched->kraft.is_on)
		return br->id == sched->kraft.preferred ? PREFER_LAST : PREFER_ANY;
	if (br->id == sched->source.next)
		return PREFER_NEXT;
	if (br->outvoted.ms)
		return br->id == sched->source.id ? PREFER_OUTVOTED_SOURCE : PREFER_OUTVOTED;
	if (target_is_trusted_controller(sched, br))
		return PREFER_CONTROLLER;
	if (was_last(sched, br))
		return PREFER_LAST;
	return sched->source.since.ms && has_agreed(&sched->source, br) ? PREFER_AGREED
									: PREFER_ANY;
}

bool target_can_switch(const struct schedule *sched, mono_ms now)
{
	const struct polled_broker *next = target_find(sched, sched->source.next);

	return next && !next->is_useless && takes_requests(next, now);
}

struct polled_broker *target_best(const struct schedule *sched, mono_ms now)
{
	struct polled_broker *best = NULL;

	for (size_t i = 0; i < sched->n_brokers; i++) {
		struct polled_broker *br = sched->brokers[i];

		if (takes_requests(br, now) && (has_metadata(sched) || !br->is_useless) &&
			(!best || preference(sched, br) > preference(sched, best)))
			best = br;
	}
	return best;
}

/* The preferred usable broker is tried first, and one more after each `next_candidate`. */
static bool is_candidate(const struct schedule *sched, const struct polled_broker *br, mono_ms now)
{
	dur_ms rank = 0, tried = 1;
	bool is_earlier = true;

	if (!is_usable(br))
		return !is_any_usable(sched);
	if (sched->begun.ms && sched->times.next_candidate > 0)
		tried += mono_since(now, sched->begun) / sched->times.next_candidate;
	for (size_t i = 0; i < sched->n_brokers; i++) {
		const struct polled_broker *other = sched->brokers[i];
		int lead = (int)preference(sched, other) - (int)preference(sched, br);

		is_earlier = is_earlier && other != br;
		rank += is_usable(other) && (lead > 0 || (lead == 0 && is_earlier));
	}
	return rank < tried;
}

/* The broker that should get the poll, connected or not. NULL: unknown. */
static struct polled_broker *target_of(const struct schedule *sched, const struct slot *slot)
{
	if (slot->owner)
		return slot->owner;
	if (sched->kraft.is_on)
		return target_find(sched, sched->kraft.preferred);
	if (slot->type->read.target == READ_TO_CONTROLLER)
		return has_metadata(sched) ? target_find(sched, sched->controller) : NULL;
	return target_find(sched, latest_controller(sched));
}

bool target_choose(const struct schedule *sched, const struct slot *slot, mono_ms now, int32_t *id)
{
	const struct polled_broker *br =
		goes_to_any(sched, slot) ? target_best(sched, now) : target_of(sched, slot);

	/* Rule S20. */
	if (slot->type->view == POLL_VIEW_KNOWN && source_is_lost(sched))
		return false;
	if (is_guarded(sched, slot) ? br && now.ms < br->throttled_until.ms
				    : !br || !takes_requests(br, now) ||
				kraft_lacks_offset(sched, slot, br->id))
		return false;
	*id = is_guarded(sched, slot) || is_forwarded(sched, slot) ? BROKER_NONE : br->id;
	return true;
}

bool target_is_lost(const struct schedule *sched, const struct slot *slot)
{
	const struct polled_broker *br = target_of(sched, slot);

	if (goes_to_any(sched, slot))
		return !is_any_usable(sched);
	return has_metadata(sched) && (!br || br->has_failed);
}

bool schedule_needs(const struct schedule *sched, int32_t id, mono_ms now)
{
	const struct polled_broker *br = target_find(sched, id);
	mono_ms peers_at = kraft_needs_peers_at(sched);

	if (br && id == sched->source.next)
		return true;
	if (peers_at.ms && now.ms >= peers_at.ms && source_has_peer(sched, id))
		return true;
	for (int k = 0; br && k < POLL_KINDS; k++) {
		enum read_target target = poll_types[k]->read.target;
		const struct slot *slot =
			target == READ_TO_EACH ? &br->slots[k] : &sched->cluster[k];

		if (is_guarded(sched, slot) || !slot_is_due(sched, slot, now))
			continue;
		if (slot->owner || (!is_bootstrap(br) && target_of(sched, slot) == br))
			return true;
		if (goes_to_any(sched, slot) && !target_best(sched, now) &&
			is_candidate(sched, br, now))
			return true;
	}
	return false;
}

mono_ms target_deadline(const struct schedule *sched, mono_ms now)
{
	dur_ms step = dur_longer(sched->times.next_candidate, 1);
	dur_ms steps = mono_since(now, sched->begun) / step + 1;
	mono_ms first = { 0 };

	if (source_deadline(sched).ms > now.ms)
		first = source_deadline(sched);
	if (kraft_needs_peers_at(sched).ms > now.ms)
		first = mono_earliest(first, kraft_needs_peers_at(sched));
	for (size_t i = 0; i < sched->n_brokers; i++)
		if (sched->brokers[i]->throttled_until.ms > now.ms)
			first = mono_earliest(first, sched->brokers[i]->throttled_until);
	if (sched->begun.ms && (size_t)steps < sched->n_brokers && is_any_usable(sched) &&
		slot_is_due(sched, sched->metadata, now) && !target_best(sched, now))
		first = mono_earliest(first, (mono_ms){ sched->begun.ms + steps * step });
	return first;
}

void target_prefer_next(struct schedule *sched, int32_t id, mono_ms now)
{
	const struct polled_broker *next = NULL;
	int64_t highest = sched->kraft.hint.newest;
	size_t at = 0;

	while (at < sched->n_brokers && sched->brokers[at]->id != id)
		at++;
	for (size_t i = 1; i < sched->n_brokers; i++) {
		const struct polled_broker *br = sched->brokers[(at + i) % sched->n_brokers];

		if (!takes_requests(br, now) || is_bootstrap(br))
			continue;
		if (!next || br->applied.offset > highest)
			next = br;
		highest = MAX(highest, br->applied.offset);
	}
	sched->kraft.chosen = now;
	if (next)
		sched->kraft.preferred = next->id;
}

void schedule_controller(struct schedule *sched, int32_t id)
{
	sched->controller = id;
}

void schedule_throttled(struct schedule *sched, int32_t id, dur_ms wait, mono_ms now)
{
	struct polled_broker *br = target_find(sched, id);
	mono_ms until = { now.ms + dur_sooner(wait, SCHEDULE_THROTTLE_MAX_MS) };

	if (br && wait > 0)
		br->throttled_until = mono_latest(br->throttled_until, until);
}

dur_ms schedule_quota_delay(const struct schedule *sched, int32_t id, mono_ms now)
{
	const struct polled_broker *br = target_find(sched, id);

	return br ? dur_longer(mono_since(br->throttled_until, now), 0) : 0;
}
