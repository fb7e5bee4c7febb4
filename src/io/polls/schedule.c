/* SPDX-License-Identifier: Apache-2.0 */
#include "io/polls/schedule.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "io/polls/hint.h"

enum { HICCUP_MS = 250, HICCUP_TIMES = 4 };
/* On KRaft. A broker whose applied offset stands for LEAVE_MS may be busy. */
enum { LEAVE_MS = 1500, FULL_SOON_MS = 100, STANDSTILL_REPORT_MS = 200 };
/* Other brokers may apply a change HINT_SPREAD_MS later. The rate is for all brokers together. */
enum { HINT_SPREAD_MS = 500, HINT_BYTES_PER_S = 100 * 1000 };

/* A broker's applied offset. `seen` {0}: unknown. */
struct known_offset {
	int64_t offset;
	mono_ms seen;
};

/* One poll, at one broker or for the cluster. */
struct slot {
	enum poll_kind kind;
	struct timer timer;
	struct polled_broker *owner; /* NULL: the cluster's */
	int32_t at;                  /* the broker that has the open request */
	int n_not_controller;        /* such answers in a row */
	size_t n_subjects, n_left;   /* of a sweep: all, and those not yet sent */
	dur_ms took;                 /* the last answer */
	struct known_offset view;    /* the last answer is at least this new */
	bool is_open, is_overdue, is_refused, is_first_over, is_given_up;
};

struct polled_broker {
	int32_t id;
	enum link_state link;
	bool has_failed; /* since it was listed or last up */
	bool is_useless; /* its Metadata was */
	bool is_silent;  /* it gets no more requests until it answers */
	mono_ms throttled_until;
	struct known_offset handshake;
	struct slot slots[POLL_KINDS];
};

struct schedule {
	struct poll_times times;
	unsigned asks, polls; /* all that are wanted, and those that fit the cluster */
	bool once, has_brokers, is_idle, is_unread;
	uint64_t seed, takes;
	mono_ms taken; /* when `takes` last rose */
	mono_ms quiet_from;
	mono_ms begun;            /* of the search for a broker that gives Metadata; {0}: none */
	size_t bytes[POLL_KINDS]; /* of the last answers of all brokers */
	int32_t controller, named_controller;
	bool seeks_controller;
	struct {
		bool is_on;
		int32_t source; /* the broker whose applied offset is followed, and which gives
				   Metadata */
		int32_t preferred;
		struct hint hint;
		mono_ms chosen;            /* when `preferred` last changed */
		mono_ms hinted;            /* the last change hint */
		mono_ms reported;          /* when the model last got an offset */
		struct known_offset least; /* by the first answer of the quorum */
	} kraft;
	struct slot cluster[POLL_KINDS];
	struct polled_broker **brokers;
	size_t n_brokers;
	struct slot **slots; /* all that are in use: the cluster's, then each broker's */
	size_t n_slots;
};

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

static bool is_guarded(const struct schedule *sched, const struct slot *slot)
{
	return poll_types[slot->kind]->needs_zookeeper && !sched->kraft.is_on;
}

static bool is_forwarded(const struct schedule *sched, const struct slot *slot)
{
	return poll_types[slot->kind]->is_forwarded && sched->kraft.is_on;
}

static bool goes_to_any(const struct schedule *sched, const struct slot *slot)
{
	return poll_types[slot->kind]->target == POLL_TO_ANY || is_forwarded(sched, slot);
}

static bool is_bootstrap(const struct polled_broker *br)
{
	return br->id < BROKER_NONE;
}

static struct polled_broker *find(const struct schedule *sched, int32_t id)
{
	for (size_t i = 0; i < sched->n_brokers; i++)
		if (sched->brokers[i] && sched->brokers[i]->id == id)
			return sched->brokers[i];
	return NULL;
}

static struct slot *find_slot(struct schedule *sched, enum poll_kind kind, int32_t id)
{
	struct polled_broker *br = find(sched, id);

	if (poll_types[kind]->target != POLL_TO_EACH)
		return &sched->cluster[kind];
	return br ? &br->slots[kind] : NULL;
}

static bool has_metadata(const struct schedule *sched)
{
	return sched->cluster[POLL_METADATA].is_first_over;
}

/* ---- when ---- */

/* {0}: the last poll has shown the last change. */
static mono_ms due_after_hint(const struct schedule *sched, const struct slot *slot)
{
	dur_ms apart = poll_types[slot->kind]->hint_apart;
	dur_ms rest = dur_longer(
		slot->timer.wait, (dur_ms)sched->bytes[slot->kind] * 1000 / HINT_BYTES_PER_S);

	if (!apart || !sched->kraft.hinted.ms ||
		slot->timer.sent.ms >= sched->kraft.hinted.ms + HINT_SPREAD_MS)
		return (mono_ms){ 0 };
	return (mono_ms){ slot->timer.sent.ms + dur_longer(apart, rest) };
}

/* {0}: no request for the applied offset is open. */
static mono_ms offset_late_at(const struct schedule *sched)
{
	const struct slot *slot = &sched->cluster[POLL_APPLIED];
	mono_ms last = mono_latest(slot->timer.sent, sched->kraft.reported);

	if (!slot->is_open || !sched->kraft.hint.stepped.ms)
		return (mono_ms){ 0 };
	return (mono_ms){ dur_longer(sched->kraft.hint.stepped.ms + STANDSTILL_CHECK_MS,
		last.ms + STANDSTILL_REPORT_MS) };
}

static mono_ms due_at(const struct schedule *sched, const struct slot *slot)
{
	const struct timer *timer = &slot->timer;
	/* Metadata slows down only where the topics on view have a poll of their own. */
	bool is_quiet = sched->quiet_from.ms && timer->sent.ms >= sched->quiet_from.ms &&
		(slot->owner || timer->wait > sched->times.pace[POLL_TOPICS].every);

	if (slot->n_left > 0 && !slot->is_refused)
		return (mono_ms){ 0 };
	mono_ms due = timer_due(timer, is_quiet ? sched->bytes[slot->kind] : 0);

	return due.ms ? mono_earliest(due, due_after_hint(sched, slot)) : due;
}

static bool is_guard_busy(const struct schedule *sched)
{
	for (int k = 0; k < POLL_KINDS; k++)
		if (poll_types[k]->needs_zookeeper && sched->cluster[k].is_open)
			return true;
	return false;
}

/* A login that may not query the quorum knows only by a tick that the controllers work. */
static bool awaits_tick(const struct schedule *sched)
{
	const struct hint *hint = &sched->kraft.hint;
	const struct slot *slot = &sched->cluster[POLL_APPLIED];

	return sched->cluster[POLL_QUORUM].is_refused && !hint->has_stepped && !slot->is_refused &&
		!slot->is_given_up &&
		mono_since(sched->kraft.reported, hint->stepped) < FIRST_TICK_MS;
}

/* The last answer lags behind the quorum by more records than ticks can explain. */
static bool is_behind(const struct schedule *sched, enum poll_kind kind)
{
	const struct slot *slot = &sched->cluster[kind];
	const struct known_offset *least = &sched->kraft.least;
	int64_t n_ticks = dur_longer(least->seen.ms - slot->view.seen.ms, 0) / QUORUM_TICK_MS;

	return (kind == POLL_METADATA || kind == POLL_FENCED) && slot->view.seen.ms &&
		!slot->is_refused && slot->view.offset < least->offset - n_ticks;
}

static bool awaits_catch_up(const struct schedule *sched)
{
	const struct slot *slot = &sched->cluster[POLL_APPLIED];

	return !slot->is_refused && !slot->is_given_up &&
		(is_behind(sched, POLL_METADATA) || is_behind(sched, POLL_FENCED));
}

/* The model drops the answer of a broker that is behind another one. */
static bool has_caught_up(const struct schedule *sched)
{
	const struct hint *hint = &sched->kraft.hint;

	return hint->offset >= sched->kraft.least.offset && hint->offset == hint->newest;
}

static bool needs_offset_once(const struct schedule *sched)
{
	return awaits_tick(sched) ||
		(awaits_catch_up(sched) && !sched->cluster[POLL_METADATA].is_open);
}

static bool is_due(const struct schedule *sched, const struct slot *slot, mono_ms now)
{
	enum poll_when when = poll_types[slot->kind]->when;
	bool is_watched = !sched->is_idle && !sched->is_unread;
	dur_ms metadata_interval = timer_interval(&sched->cluster[POLL_METADATA].timer);

	if (when == POLL_ON_DEMAND)
		return sched->seeks_controller && is_watched && !slot->is_open;
	if (slot->kind == POLL_APPLIED && sched->once)
		return !slot->is_open && needs_offset_once(sched) &&
			now.ms >= due_at(sched, slot).ms;
	if (is_behind(sched, slot->kind) && has_caught_up(sched))
		return !slot->is_open;
	if (slot->is_open || !(sched->polls >> slot->kind & 1) ||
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

/* ---- to which broker ---- */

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

static int preference(const struct schedule *sched, const struct polled_broker *br)
{
	/* Brokers' caches differ, so the model would jump back and forth between them. */
	bool was_last = sched->times.is_alone && br->id == sched->cluster[POLL_METADATA].at;

	if (sched->kraft.is_on)
		return is_bootstrap(br) ? 0 : br->id == sched->kraft.preferred ? 3 : 1;
	return is_bootstrap(br) ? 0 : br->id == latest_controller(sched) ? 3 : was_last ? 2 : 1;
}

static struct polled_broker *best_connected(const struct schedule *sched, mono_ms now)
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
		int lead = preference(sched, other) - preference(sched, br);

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
		return find(sched, sched->kraft.preferred);
	if (poll_types[slot->kind]->target == POLL_TO_CONTROLLER)
		return has_metadata(sched) ? find(sched, sched->controller) : NULL;
	return find(sched, latest_controller(sched));
}

bool schedule_needs(const struct schedule *sched, int32_t id, mono_ms now)
{
	const struct polled_broker *br = find(sched, id);

	for (int k = 0; br && k < POLL_KINDS; k++) {
		enum poll_target target = poll_types[k]->target;
		const struct slot *slot =
			target == POLL_TO_EACH ? &br->slots[k] : &sched->cluster[k];

		if (is_guarded(sched, slot) || !is_due(sched, slot, now))
			continue;
		if (!is_bootstrap(br) && target_of(sched, slot) == br)
			return true;
		if (goes_to_any(sched, slot) && !best_connected(sched, now) &&
			is_candidate(sched, br, now))
			return true;
	}
	return false;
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
	if (poll_types[slot->kind]->when == POLL_SWEEP) {
		size_t n = slot->n_left > 0 ? slot->n_left : slot->n_subjects;

		slot->n_left = n > POLL_SUBJECTS_MAX ? n - POLL_SUBJECTS_MAX : 0;
	}
}

/* The next connected broker gets the polls for any broker. */
static void prefer_next(struct schedule *sched, int32_t id, mono_ms now)
{
	size_t at = 0;

	while (at < sched->n_brokers && sched->brokers[at]->id != id)
		at++;
	sched->kraft.chosen = now;
	for (size_t i = 1; i < sched->n_brokers; i++) {
		const struct polled_broker *br = sched->brokers[(at + i) % sched->n_brokers];

		if (takes_requests(br, now) && !is_bootstrap(br)) {
			sched->kraft.preferred = br->id;
			return;
		}
	}
}

/* The model must know how new a broker's view is. A batch command reads it only once. */
static bool lacks_offset(
	const struct schedule *sched, const struct slot *slot, const struct polled_broker *br)
{
	bool needs_offset = poll_whole(slot->kind) == POLL_METADATA || slot->kind == POLL_FENCED ||
		(slot->kind == POLL_TOPIC_CONFIGS && !sched->once);

	return needs_offset && sched->kraft.hint.stepped.ms && has_metadata(sched) &&
		br->id != sched->kraft.source;
}

bool schedule_next(struct schedule *sched, mono_ms now, enum poll_kind *kind, int32_t *id)
{
	for (size_t i = 0; i < sched->n_slots; i++) {
		struct slot *slot = sched->slots[i];
		const struct polled_broker *br;

		if (!is_due(sched, slot, now))
			continue;
		br = goes_to_any(sched, slot) ? best_connected(sched, now) : target_of(sched, slot);
		if (is_guarded(sched, slot)
				? br && now.ms < br->throttled_until.ms
				: !br || !takes_requests(br, now) || lacks_offset(sched, slot, br))
			continue;
		*kind = slot->kind;
		*id = is_guarded(sched, slot) || is_forwarded(sched, slot) ? BROKER_NONE : br->id;
		open_slot(sched, slot, *id, now);
		if (sched->times.is_alone && poll_whole(*kind) == POLL_METADATA)
			hasten_followers(sched, now);
		return true;
	}
	return false;
}

mono_ms schedule_deadline(const struct schedule *sched, mono_ms now)
{
	dur_ms step = dur_longer(sched->times.next_candidate, 1);
	dur_ms steps = mono_since(now, sched->begun) / step + 1;
	mono_ms first = offset_late_at(sched);

	/* A poll that is due now waits for a connection. */
	for (size_t i = 0; i < sched->n_slots; i++) {
		mono_ms at = due_at(sched, sched->slots[i]);

		if (at.ms > now.ms && is_due(sched, sched->slots[i], at))
			first = mono_earliest(first, at);
	}
	for (size_t i = 0; i < sched->n_brokers; i++)
		if (sched->brokers[i]->throttled_until.ms > now.ms)
			first = mono_earliest(first, sched->brokers[i]->throttled_until);
	if (sched->begun.ms && (size_t)steps < sched->n_brokers && is_any_usable(sched) &&
		is_due(sched, &sched->cluster[POLL_METADATA], now) && !best_connected(sched, now))
		first = mono_earliest(first, (mono_ms){ sched->begun.ms + steps * step });
	return first;
}

/* ---- answers and connections ---- */

/* The least time between two requests, by how long the answer took. */
static dur_ms rest_after(const struct schedule *sched, const struct slot *slot, dur_ms took)
{
	/* The answer may have waited for another request, for ZooKeeper or for a controller. */
	if (is_guarded(sched, slot) || is_forwarded(sched, slot) || slot->kind == POLL_APPLIED)
		return 0;
	if (!slot->timer.pace->slow)
		return took * sched->times.slow;
	/* One pause of the broker must not freeze the view for minutes. */
	if (slot->is_first_over)
		took = dur_sooner(took, dur_longer(slot->took * HICCUP_TIMES, HICCUP_MS));
	return (took + 1) * slot->timer.pace->slow; /* times are rounded down */
}

static void note_view(const struct schedule *sched, struct slot *slot, mono_ms now)
{
	const struct polled_broker *br = find(sched, slot->at);

	if (br && !slot->is_first_over)
		slot->view = br->handshake;
	else if (br && br->id == sched->kraft.source && has_caught_up(sched))
		slot->view = (struct known_offset){ sched->kraft.hint.offset, now };
}

void schedule_answered(struct schedule *sched, enum poll_kind kind, int32_t id, size_t bytes,
	bool is_refused, mono_ms now)
{
	struct slot *slot = find_slot(sched, kind, id);
	int64_t rate = sched->times.pace[kind].bytes_per_s;
	struct timer *timer;

	if (!slot || !slot->is_open || (slot->at != id && !is_guarded(sched, slot)))
		return;
	note_view(sched, slot, now);
	timer = &slot->timer;
	sched->bytes[kind] -= timer->bytes;
	timer->bytes = is_refused ? 0 : bytes;
	sched->bytes[kind] += timer->bytes;
	timer->wait = dur_longer(rate ? (int64_t)bytes * 1000 / rate : 0,
		rest_after(sched, slot, mono_since(now, timer->sent)));
	slot->took = mono_since(now, timer->sent);
	slot->is_refused = is_refused;
	slot->n_not_controller = 0;
	if (is_refused)
		slot->n_left = 0;
	if (is_refused)
		timer->wait = dur_longer(timer->wait, sched->times.refused);
	timer_plan(timer, slot->owner && !slot->is_first_over, &sched->seed);
	slot->is_open = slot->is_overdue = slot->is_given_up = false;
	slot->is_first_over = true;
	if (kind == POLL_METADATA)
		sched->begun = (mono_ms){ 0 };
	if (kind == POLL_METADATA || kind == POLL_CONTROLLER)
		sched->seeks_controller = false;
}

void schedule_handshake(struct schedule *sched, int32_t id, int64_t offset, mono_ms now)
{
	struct polled_broker *br = find(sched, id);

	if (br && offset >= 0)
		br->handshake = (struct known_offset){ offset, now };
}

void schedule_quorum(struct schedule *sched, int64_t least_offset, mono_ms now)
{
	if (!sched->kraft.least.seen.ms)
		sched->kraft.least = (struct known_offset){ least_offset, now };
}

/* Tries the brokers in turn. When the time is over, the model reports the lag. */
static void seek_newer_view(struct schedule *sched, int32_t id, mono_ms now)
{
	if (mono_since(now, sched->kraft.least.seen) >= STANDSTILL_MS)
		sched->kraft.least.offset = 0;
	else
		prefer_next(sched, id, now);
}

bool schedule_applied(struct schedule *sched, int32_t id, int64_t offset, mono_ms now)
{
	struct polled_broker *br = find(sched, id);
	struct timer *metadata = &sched->cluster[POLL_METADATA].timer;
	struct hint *hint = &sched->kraft.hint;
	bool is_news = id != sched->kraft.source || offset != hint->offset || !hint->has_stepped;

	if (id != sched->kraft.source)
		sched->kraft.chosen = now;
	sched->kraft.source = id;
	if (id != sched->kraft.preferred && best_connected(sched, now) == br)
		sched->kraft.preferred = id;
	if (hint_take(hint, offset, now)) {
		sched->kraft.hinted = now;
		timer_note_change(metadata, now);
		timer_note_change(&sched->cluster[POLL_REASSIGNING].timer, now);
		timer_note_change(&sched->cluster[POLL_FENCED].timer, now);
		if (mono_since(timer_due(metadata, 0), now) > FULL_SOON_MS)
			timer_note_change(&sched->cluster[POLL_TOPICS].timer, now);
	}
	if (mono_since(now, hint->stepped) > STANDSTILL_CHECK_MS) {
		timer_note_change(&sched->cluster[POLL_QUORUM].timer, now);
		is_news |= mono_since(now, sched->kraft.reported) >= STANDSTILL_REPORT_MS;
	}
	if (mono_since(now, mono_latest(hint->stepped, sched->kraft.chosen)) > LEAVE_MS)
		prefer_next(sched, id, now);
	if (awaits_catch_up(sched) && offset < sched->kraft.least.offset) {
		seek_newer_view(sched, id, now);
		is_news = true;
	}
	if (is_news)
		sched->kraft.reported = now;
	return is_news;
}

bool schedule_report_late_offset(struct schedule *sched, mono_ms now)
{
	mono_ms at = offset_late_at(sched);

	if (!at.ms || now.ms < at.ms)
		return false;
	timer_note_change(&sched->cluster[POLL_QUORUM].timer, now);
	sched->kraft.reported = now;
	return true;
}

void schedule_useless(struct schedule *sched, enum poll_kind kind, int32_t id, mono_ms now)
{
	struct polled_broker *br = find(sched, id);

	if (br && kind == POLL_METADATA && !has_metadata(sched) && sched->cluster[kind].is_open) {
		br->is_useless = true;
		sched->cluster[kind].is_open = false;
	} else {
		schedule_answered(sched, kind, id, 0, true, now);
	}
}

void schedule_failed(struct schedule *sched, enum poll_kind kind, mono_ms now)
{
	sched->cluster[kind].n_left = 0;
	sched->cluster[kind].timer.sent = now;
	schedule_answered(sched, kind, BROKER_NONE, 0, false, now);
}

unsigned schedule_overdue(struct schedule *sched)
{
	unsigned held = 0;

	for (int k = 0; k < POLL_KINDS; k++) {
		struct slot *slot = &sched->cluster[k];

		slot->is_overdue = is_guarded(sched, slot) &&
			(slot->is_open || (slot->timer.has_subjects && (sched->polls >> k & 1)));
		held |= (unsigned)slot->is_overdue << k;
	}
	return held;
}

void schedule_throttled(struct schedule *sched, int32_t id, dur_ms wait, mono_ms now)
{
	struct polled_broker *br = find(sched, id);
	mono_ms until = { now.ms + dur_sooner(wait, SCHEDULE_THROTTLE_MAX_MS) };

	if (br && wait > 0)
		br->throttled_until = mono_latest(br->throttled_until, until);
}

bool schedule_not_controller(struct schedule *sched, enum poll_kind kind, int32_t id, mono_ms now)
{
	struct slot *slot = &sched->cluster[kind], *metadata = &sched->cluster[POLL_METADATA];
	bool is_first = !slot->is_first_over;
	int times = slot->n_not_controller + 1;

	slot->n_left = 0;
	schedule_answered(sched, kind, id, 0, false, now);
	slot->n_not_controller = times;
	if (sched->controller == id)
		sched->controller = BROKER_NONE;
	if (is_first && times > 1)
		return false;
	if (is_first) {
		slot->is_first_over = metadata->is_first_over = false;
		slot->timer.due = (mono_ms){ 0 };
	}
	if (is_first || metadata->timer.wait <= metadata->timer.pace->every)
		metadata->timer.due = (mono_ms){ 0 };
	else
		sched->seeks_controller = true;
	return times == 1 || !sched->times.is_alone;
}

/* The requests that are open at this broker are due again. With a link, its own stay open. */
static void recall(struct schedule *sched, int32_t id, bool has_link, mono_ms now)
{
	for (size_t i = 0; i < sched->n_slots; i++) {
		struct slot *slot = sched->slots[i];
		dur_ms wait = mono_since(now, slot->timer.sent) * sched->times.slow;

		if (!slot->is_open || slot->at != id || (has_link && slot->owner))
			continue;
		slot->is_open = false;
		if (poll_types[slot->kind]->when == POLL_SWEEP)
			slot->n_left = slot->n_subjects;
		if (slot->is_first_over && !sched->times.is_alone)
			slot->timer.wait = dur_longer(slot->timer.wait, wait);
		if (slot->owner)
			slot->timer.due = (mono_ms){ 0 };
	}
}

void schedule_silent(struct schedule *sched, int32_t id, bool is_silent, mono_ms now)
{
	struct polled_broker *br = find(sched, id);

	if (!br || !sched->times.is_alone)
		return;
	br->is_silent = is_silent;
	if (is_silent && best_connected(sched, now))
		recall(sched, id, true, now);
}

bool schedule_is_open(struct schedule *sched, enum poll_kind kind, int32_t id)
{
	const struct slot *slot = find_slot(sched, kind, id);

	return slot && slot->is_open && slot->at == id;
}

/* The first round waits for it. A console doesn't wait for polls that need subjects. */
static bool is_awaited(const struct schedule *sched, const struct slot *slot)
{
	enum poll_when when = poll_types[slot->kind]->when;

	if (slot->kind == POLL_APPLIED)
		return awaits_tick(sched) || awaits_catch_up(sched);
	if (when == POLL_SWEEP)
		return sched->once && (sched->polls >> slot->kind & 1) && !slot->is_overdue &&
			!slot->is_refused &&
			(slot->is_open || slot->n_left > 0 ||
				(!slot->is_first_over && slot->n_subjects > 0));
	return !slot->is_overdue && !slot->is_first_over && (sched->polls >> slot->kind & 1) &&
		(when == POLL_ALWAYS ||
			(when == POLL_WITH_SUBJECTS && sched->once && slot->timer.has_subjects));
}

unsigned schedule_link(struct schedule *sched, int32_t id, enum link_state link, mono_ms now)
{
	struct polled_broker *br = find(sched, id);
	unsigned given_up = 0;

	if (!br)
		return 0;
	if (link != LINK_UP)
		recall(sched, id, false, now);
	for (int k = 0; k < POLL_KINDS && !is_bootstrap(br); k++) {
		struct slot *slot = &br->slots[k];

		if (link == LINK_UP && br->link != LINK_UP && poll_types[k]->follows_reconnect)
			slot->timer.due = (mono_ms){ 0 };
		if (link == LINK_FAILED && slot->owner && is_awaited(sched, slot)) {
			given_up |= 1u << k;
			slot->n_left = 0;
			slot->is_first_over = true;
		}
	}
	br->link = link;
	br->is_silent = false;
	br->has_failed = link == LINK_FAILED || (br->has_failed && link != LINK_UP);
	return given_up;
}

unsigned schedule_give_up(struct schedule *sched)
{
	unsigned given_up = 0;

	for (size_t i = 0; sched->has_brokers && i < sched->n_slots; i++) {
		struct slot *slot = sched->slots[i];
		const struct polled_broker *br;

		if (slot->owner || slot->is_open || is_guarded(sched, slot) ||
			!is_awaited(sched, slot))
			continue;
		br = target_of(sched, slot);
		if (goes_to_any(sched, slot) ? is_any_usable(sched)
					     : !has_metadata(sched) || (br && !br->has_failed))
			continue;
		slot->is_first_over = slot->is_given_up = true;
		slot->n_left = 0;
		given_up |= 1u << slot->kind;
	}
	return given_up;
}

bool schedule_is_first_over(const struct schedule *sched)
{
	for (size_t i = 0; i < sched->n_slots; i++)
		if (is_awaited(sched, sched->slots[i]) &&
			!poll_types[sched->slots[i]->kind]->is_second_round)
			return false;
	return sched->has_brokers;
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

/* ---- input ---- */

/* Lists the slots of a broker, or of the cluster if `owner` is NULL. */
static void list_slots(struct schedule *sched, struct polled_broker *owner)
{
	for (int k = 0; k < POLL_KINDS; k++) {
		struct slot *slot = owner ? &owner->slots[k] : &sched->cluster[k];

		slot->kind = (enum poll_kind)k;
		slot->timer.pace = &sched->times.pace[k];
		if ((poll_types[k]->target == POLL_TO_EACH) != (owner != NULL) ||
			(owner && is_bootstrap(owner)))
			continue;
		slot->owner = owner;
		sched->slots = mem_realloc_array(sched->slots, sched->n_slots + 1, sizeof(slot));
		sched->slots[sched->n_slots++] = slot;
		sched->bytes[k] += slot->timer.bytes;
	}
}

/* Moves the broker out of the schedule's list, or creates it. */
static struct polled_broker *take_broker(struct schedule *sched, int32_t id)
{
	struct polled_broker *br = find(sched, id);

	for (size_t i = 0; i < sched->n_brokers; i++)
		if (sched->brokers[i] == br)
			sched->brokers[i] = NULL;
	if (br)
		return br;
	/* What was given up gets another chance with a new broker. */
	for (int k = 0; k < POLL_KINDS; k++)
		if (sched->cluster[k].is_given_up && poll_types[k]->when == POLL_ALWAYS)
			sched->cluster[k].is_first_over = sched->cluster[k].is_given_up = false;
	br = mem_zalloc(sizeof(*br));
	br->id = id;
	return br;
}

static void free_brokers(struct schedule *sched)
{
	while (sched->n_brokers > 0)
		mem_free(&sched->brokers[--sched->n_brokers]);
	mem_free(&sched->brokers);
}

void schedule_brokers(struct schedule *sched, const int32_t *ids, size_t n, mono_ms now)
{
	struct polled_broker **brokers = mem_array(n + 1, sizeof(struct polled_broker *));

	for (size_t i = 0; i < n; i++)
		brokers[i] = take_broker(sched, ids[i]);
	for (size_t i = 0; i < sched->n_brokers; i++)
		if (sched->brokers[i])
			recall(sched, sched->brokers[i]->id, false, now);
	free_brokers(sched);
	sched->brokers = brokers;
	sched->n_brokers = n;
	sched->n_slots = 0;
	memset(sched->bytes, 0, sizeof(sched->bytes));
	list_slots(sched, NULL);
	for (size_t i = 0; i < n; i++)
		list_slots(sched, brokers[i]);
	sched->has_brokers = true;
	if (!sched->begun.ms && !has_metadata(sched))
		sched->begun = now;
}

static void follow_subjects(struct slot *slot, const struct poll_subjects *subjects)
{
	slot->n_subjects = 0;
	slot->timer.hot_until = (mono_ms){ 0 };
	for (size_t i = 0; i < subjects->n; i++) {
		if (slot->owner && subjects->v[i].broker != slot->owner->id)
			continue;
		slot->n_subjects++;
		slot->timer.hot_until =
			mono_latest(slot->timer.hot_until, subjects->v[i].hot_until);
	}
	slot->timer.has_subjects = slot->n_subjects > 0;
	if (slot->n_left > slot->n_subjects)
		slot->n_left = slot->n_subjects;
}

void schedule_follow(struct schedule *sched, const struct needs *needs)
{
	sched->is_idle = needs->is_idle;
	sched->quiet_from = needs->quiet_from;
	sched->named_controller = needs->has_controller ? needs->controller : BROKER_NONE;
	for (size_t i = 0; i < sched->n_slots; i++) {
		struct slot *slot = sched->slots[i];
		unsigned often = 1u << slot->kind |
			(sched->times.is_alone ? 0 : poll_types[slot->kind]->often_with);

		slot->timer.is_often = needs->often & often;
		follow_subjects(slot, &needs->subjects[slot->kind]);
	}
}

static bool is_new(const struct poll_subject *subject, const struct poll_subjects *old)
{
	const struct poll_subject *found = old->n > 0
		? bsearch(subject, old->v, old->n, sizeof(*subject), poll_subject_cmp)
		: NULL;

	return !found || found->version != subject->version;
}

void schedule_compare(struct schedule *sched, const struct needs *old, const struct needs *needs)
{
	for (enum poll_kind k = 0; k < POLL_KINDS; k++) {
		const struct poll_subjects *subjects = &needs->subjects[k];

		for (size_t i = 0; poll_types[k]->when == POLL_SWEEP && i < subjects->n; i++) {
			struct slot *slot = find_slot(sched, k, subjects->v[i].broker);

			if (slot && is_new(&subjects->v[i], &old->subjects[k]))
				slot->n_left = slot->n_subjects;
		}
	}
}

static void choose_polls(struct schedule *sched, enum poll_on_kraft unfit)
{
	sched->polls = sched->asks;
	for (int k = 0; k < POLL_KINDS; k++)
		if (poll_types[k]->on_kraft == unfit)
			sched->polls &= ~(1u << k);
}

void schedule_kraft(struct schedule *sched)
{
	sched->kraft.is_on = true;
	choose_polls(sched, POLL_NOT_ON_KRAFT);
	for (int k = 0; k < POLL_KINDS; k++)
		if (poll_types[k]->pace_kraft.every)
			sched->times.pace[k] = poll_types[k]->pace_kraft;
}

void schedule_controller(struct schedule *sched, int32_t id)
{
	sched->controller = id;
}

void schedule_changed(struct schedule *sched, enum poll_kind kind, int32_t id, mono_ms now)
{
	struct slot *slot = find_slot(sched, kind, id);

	if (slot && slot->timer.pace->after_change)
		timer_note_change(&slot->timer, now);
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

struct schedule *schedule_new(
	const struct poll_times *times, unsigned polls, bool once, uint64_t seed)
{
	struct schedule *sched = mem_zalloc(sizeof(*sched));

	*sched = (struct schedule){ .times = *times, .asks = polls, .once = once, .seed = seed };
	sched->controller = sched->named_controller = BROKER_NONE;
	sched->kraft.source = sched->kraft.preferred = BROKER_NONE;
	choose_polls(sched, POLL_ONLY_ON_KRAFT);
	list_slots(sched, NULL);
	return sched;
}

void schedule_free(struct schedule **pp)
{
	if (*pp == NULL)
		return;
	free_brokers(*pp);
	mem_free(&(*pp)->slots);
	mem_free(pp);
}
