/* SPDX-License-Identifier: Apache-2.0 */
/* When a poll is due, and when the next one follows an answer. */
#include "schedule_parts.h"

enum { HICCUP_TIMES = 4, SMALL_ANSWER_BYTES = 50 * 1000, SHORT_REST_MS = 1000 };
/*
 * A sign of a change shortens the pause between two Metadata requests. After EARLY_READS short
 * pauses, the longer STORM_ limits apply.
 */
enum { EARLY_TIMES = 2, EARLY_READS = 5 };
enum { STORM_TIMES = 10, STORM_REST_MS = 3000, STORM_BYTES_PER_S = 500 * 1000 };

struct poll_times poll_times_usual(void)
{
	struct poll_times times = {
		.slow = 5,
		.refused = 30000,
		.login_first = 5 * 60 * 1000,
		.login_most = 60 * 60 * 1000,
		.next_candidate = 1000,
		.backoff_first = 250,
		.backoff_most = 30000,
		.idle = 60000,
		.tell = 5000,
		.silent = 5000,
		.ping = 4000,
		.unread = 5000,
		.overdue = 5000,
	};

	for (int k = 0; k < POLL_KINDS; k++)
		times.pace[k] = poll_types[k]->pace;
	return times;
}

struct poll_times poll_times_alone(void)
{
	struct poll_times times = poll_times_usual();

	times.is_alone = true;
	for (int k = 0; k < POLL_KINDS; k++)
		if (poll_types[k]->pace_alone.every)
			times.pace[k] = poll_types[k]->pace_alone;
	return times;
}

static dur_ms storm_rest(const struct slot *slot)
{
	dur_ms rest = dur_longer(slot->took * STORM_TIMES, STORM_REST_MS);

	rest = dur_longer(rest, (dur_ms)slot->timer.bytes * 1000 / STORM_BYTES_PER_S);
	return dur_sooner(rest, slot->timer.wait);
}

/* A small answer costs the broker little. If it is late, the network or a queue is the cause. */
static bool is_little_work(const struct schedule *sched, const struct slot *slot)
{
	return sched->kraft.is_on && slot->timer.bytes <= SMALL_ANSWER_BYTES;
}

/* {0}: no verdict waits for Metadata, and there is no sign of a change. */
static mono_ms metadata_due_early(const struct schedule *sched)
{
	const struct slot *slot = sched->metadata;
	mono_ms sent = slot->timer.sent;
	mono_ms due = { sent.ms + slot->took * EARLY_TIMES };
	mono_ms asked = mono_latest(sched->metadata_from, sched->question);
	bool can_repeat =
		sched->kraft.has_dropped && !kraft_drops_metadata(sched, sched->kraft.source);

	/* Rule Q4. */
	if (sent.ms < asked.ms || (asked.ms && can_repeat) || kraft_can_confirm(sched))
		return is_little_work(sched, slot) ? sent : due;
	bool has_sign = sent.ms < mono_latest(sched->kraft.hint.changed, sched->source.disputed).ms;

	if (!has_sign && !source_is_lost(sched))
		return (mono_ms){ 0 };
	dur_ms rest = dur_longer(storm_rest(slot) / EARLY_READS, SHORT_REST_MS);

	due = mono_latest(due, (mono_ms){ sent.ms + rest });
	return mono_latest(due, (mono_ms){ sched->rested.ms - EARLY_READS * storm_rest(slot) });
}

/* A peer's earlier answer ends no doubt, and can't keep a verdict on the screen (rule V12). */
static mono_ms peers_needed_from(const struct schedule *sched)
{
	mono_ms refused = sched->cluster[POLL_REASSIGNING].not_controller_at;
	mono_ms recent = { dur_longer(sched->metadata_from.ms - DATA_RECENT_MS, 0) };

	return mono_latest(mono_latest(sched->question, refused), recent);
}

static mono_ms due_at(const struct schedule *sched, const struct slot *slot)
{
	const struct timer *timer = &slot->timer;
	/* Metadata slows down only where the topics on view have a poll of their own. */
	bool is_quiet = sched->quiet_from.ms && timer->sent.ms >= sched->quiet_from.ms &&
		(slot->owner || timer->wait > timer->pace->every);

	if (!slot->is_refused &&
		(slot->n_left > 0 ||
			(slot->kind == POLL_DISKS && timer->sent.ms < sched->sizes_from.ms)))
		return (mono_ms){ 0 };
	if (slot->kind == POLL_SETTINGS && !slot->is_refused &&
		timer->sent.ms < sched->settings_from.ms)
		return (mono_ms){ 0 };
	/* A verdict waits for this probe. Without ZooKeeper, the probe follows Metadata. */
	bool is_probe =
		slot->kind == POLL_REASSIGNING && !sched->times.is_alone && !slot->is_refused;

	if (is_probe && timer->sent.ms < sched->metadata_from.ms)
		return (mono_ms){ 0 };
	if (slot->kind == POLL_PEER_METADATA && timer->sent.ms < peers_needed_from(sched).ms)
		return peers_needed_from(sched);
	if (slot == sched->kraft.quorum && !slot->is_refused && timer->sent.ms < sched->question.ms)
		return mono_latest(sched->question, (mono_ms){ timer->sent.ms + SLOW_ANSWER_MS });
	mono_ms due = timer_due(timer, is_quiet ? sched->bytes[slot->kind] : 0);

	if (due.ms && slot == sched->metadata && sched->times.is_alone && !slot->is_refused)
		due = mono_earliest(due, metadata_due_early(sched));
	/* Rule S2. */
	if (slot == sched->metadata)
		due = mono_latest(due, source_awaits_peers_until(sched));
	return due.ms ? mono_earliest(due, kraft_due_early(sched, slot)) : due;
}

static bool is_guard_busy(const struct schedule *sched)
{
	for (int k = 0; k < POLL_KINDS; k++)
		if (poll_types[k]->read.needs_zookeeper && sched->cluster[k].is_open)
			return true;
	return false;
}

static bool is_turned_on(const struct schedule *sched, const struct slot *slot)
{
	unsigned ask = 1u << slot->kind;
	bool is_declared = (ask & ASK_IF_DECLARED) && slot->timer.is_often;

	return (sched->polls & ask) || is_declared;
}

bool slot_is_due(const struct schedule *sched, const struct slot *slot, mono_ms now)
{
	enum poll_when when = slot->type->when;
	bool is_watched = !sched->is_idle && !sched->is_unread;
	dur_ms metadata_interval = timer_interval(&sched->metadata->timer);

	if (kraft_omits(sched, slot) || source_delays(sched, slot))
		return false;
	if (slot->kind == POLL_PEER_METADATA && !source_queries(sched, slot->owner))
		return false;
	if (slot == sched->metadata && target_can_switch(sched, now))
		return !slot->is_open;
	if (when == POLL_ON_DEMAND)
		return sched->seeks_controller && is_watched && !slot->is_open;
	if (slot == sched->kraft.applied && sched->once)
		return !slot->is_open && kraft_awaits_offset(sched, sched->metadata->is_open) &&
			now.ms >= due_at(sched, slot).ms;
	if (kraft_has_newer_view(sched, slot))
		return !slot->is_open;
	if (slot->is_open || !is_turned_on(sched, slot) ||
		(slot->is_first_over && slot->n_left == 0 && (sched->once || !is_watched)))
		return false;
	/* Without ZooKeeper, Metadata of no topic still shows the brokers and the controller. */
	if (when != POLL_ALWAYS && !slot->timer.has_subjects &&
		!(when == POLL_BETWEEN_METADATA && sched->times.is_alone && !sched->once))
		return false;
	if (is_guarded(sched, slot) && (!has_metadata(sched) || is_guard_busy(sched)))
		return false;
	if (when == POLL_BETWEEN_METADATA &&
		(!is_watched || !has_metadata(sched) ||
			(metadata_interval <= slot->timer.pace->every && !sched->kraft.is_on)))
		return false;
	return now.ms >= due_at(sched, slot).ms;
}

static void hasten_followers(struct schedule *sched, mono_ms now)
{
	for (int k = 0; k < POLL_KINDS; k++) {
		struct timer *timer = &sched->cluster[k].timer;
		dur_ms least = dur_longer(timer->wait, timer->pace->every / 4);

		if (poll_types[k]->follows_metadata && mono_since(now, timer->sent) >= least)
			timer->due = (mono_ms){ 0 };
	}
}

static void open_slot(struct schedule *sched, struct slot *slot, int32_t id, mono_ms now)
{
	slot->is_open = true;
	slot->timer.sent = now;
	slot->at = id;
	slot->controller_as_of = sched->controller_asked;
	if (slot->type->when == POLL_SWEEP) {
		size_t n = slot->n_left > 0 ? slot->n_left : slot->n_subjects;

		slot->n_left = n > POLL_SUBJECTS_MAX ? n - POLL_SUBJECTS_MAX : 0;
	}
}

bool schedule_next(struct schedule *sched, mono_ms now, enum poll_kind *kind, int32_t *id)
{
	source_update(sched, now);
	for (size_t i = 0; i < sched->n_slots; i++) {
		struct slot *slot = sched->slots[i];

		if (!slot_is_due(sched, slot, now) || !target_choose(sched, slot, now, id))
			continue;
		*kind = slot->kind;
		open_slot(sched, slot, *id, now);
		if (sched->times.is_alone && read_whole(read_of_poll(*kind))->poll == POLL_METADATA)
			hasten_followers(sched, now);
		return true;
	}
	return false;
}

mono_ms schedule_deadline(const struct schedule *sched, mono_ms now)
{
	mono_ms first = target_deadline(sched, now);

	/* A poll that is due now waits for a connection. */
	for (size_t i = 0; i < sched->n_slots; i++) {
		mono_ms at = due_at(sched, sched->slots[i]);

		if (at.ms > now.ms && slot_is_due(sched, sched->slots[i], at))
			first = mono_earliest(first, at);
	}
	return first;
}

/* The least time between two requests, by how long the answer took. */
static dur_ms rest_after(const struct schedule *sched, const struct slot *slot, dur_ms took)
{
	/* The answer may have waited for another request, for ZooKeeper or for a controller. */
	if (is_guarded(sched, slot) || slot->type->read.is_forwarded ||
		slot == sched->kraft.applied)
		return 0;
	if (!slot->timer.pace->slow)
		return took * sched->times.slow;
	/* One pause of the broker must not freeze the view for minutes. */
	if (slot->is_first_over)
		took = dur_sooner(took, dur_longer(slot->took * HICCUP_TIMES, SLOW_ANSWER_MS));
	dur_ms rest = (took + 1) * slot->timer.pace->slow; /* times are rounded down */

	if (is_little_work(sched, slot))
		return dur_sooner(rest, dur_longer(took * sched->times.slow, SHORT_REST_MS));
	return rest;
}

/* The limit keeps a verdict's many readings from delaying a later change. */
static void charge_rest(struct schedule *sched)
{
	mono_ms sent = sched->metadata->timer.sent;
	dur_ms rest = storm_rest(sched->metadata);
	dur_ms owed = dur_longer(mono_since(sched->rested, sent), 0);

	sched->rested.ms = sent.ms + dur_sooner(owed, EARLY_READS * rest) + rest;
}

void slot_plan(struct schedule *sched, struct slot *slot, size_t bytes, mono_ms now)
{
	struct timer *timer = &slot->timer;
	int64_t rate = timer->pace->bytes_per_s;
	dur_ms waited = mono_since(now, timer->sent), took = waited;

	/* Rule L4. One pause, wherever it was, says nothing about the cost of a poll. */
	if (waited >= sched->times.silent && slot->is_first_over)
		took = dur_sooner(waited, slot->waited);
	slot->waited = waited;
	sched->bytes[slot->kind] -= timer->bytes;
	timer->bytes = slot->is_refused ? 0 : bytes;
	sched->bytes[slot->kind] += timer->bytes;
	timer->wait =
		dur_longer(rate ? (int64_t)bytes * 1000 / rate : 0, rest_after(sched, slot, took));
	if (slot->is_refused)
		timer->wait = dur_longer(timer->wait, sched->times.refused);
	slot->took = took;
	if (slot == sched->metadata)
		charge_rest(sched);
	timer_plan(timer, slot->owner && !slot->is_first_over, &sched->seed);
}

dur_ms schedule_jitter(struct schedule *sched, dur_ms wait)
{
	return pace_jitter(wait, &sched->seed);
}

dur_ms schedule_retry(struct schedule *sched, dur_ms *backoff, bool is_refused, mono_ms now)
{
	dur_ms wait;

	*backoff = dur_doubled(*backoff, sched->times.backoff_first, sched->times.backoff_most);
	wait = is_refused ? dur_longer(*backoff, sched->times.refused) : *backoff;
	return pace_align(now, schedule_jitter(sched, wait), wait);
}

bool schedule_read(struct schedule *sched, bool has_unread, uint64_t takes, mono_ms now)
{
	if (!has_unread || takes != sched->takes || sched->taken.ms == 0) {
		sched->takes = takes;
		sched->taken = now;
	}
	sched->is_unread = mono_since(now, sched->taken) >= sched->times.unread;
	return !sched->is_unread;
}
