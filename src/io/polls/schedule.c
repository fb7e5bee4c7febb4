/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the schedule's state: its brokers, the open requests and the first round. */
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "schedule_parts.h"

static struct slot *find_slot(struct schedule *sched, enum poll_kind kind, int32_t id)
{
	struct polled_broker *br = target_find(sched, id);

	if (poll_types[kind]->read.target != READ_TO_EACH)
		return &sched->cluster[kind];
	return br ? &br->slots[kind] : NULL;
}

void schedule_answered(struct schedule *sched, enum poll_kind kind, int32_t id, size_t bytes,
	bool is_refused, mono_ms now)
{
	struct slot *slot = find_slot(sched, kind, id);

	if (!slot || !slot->is_open || (slot->at != id && !is_guarded(sched, slot)))
		return;
	kraft_note_view(sched, slot, now);
	slot->is_refused = is_refused;
	slot_plan(sched, slot, bytes, now);
	slot->n_not_controller = 0;
	if (is_refused)
		slot->n_left = 0;
	slot->is_open = slot->is_overdue = slot->is_given_up = slot->is_unreached = false;
	if (slot == sched->metadata)
		sched->kraft.has_dropped = id != BROKER_NONE && kraft_drops_metadata(sched, id);
	if (slot == sched->metadata && !slot->is_first_over && kraft_lacks_offset(sched, slot, id))
		slot->timer.due = (mono_ms){ 0 };
	else
		slot->is_first_over = true;
	if (slot == sched->metadata)
		sched->begun = (mono_ms){ 0 };
	if (!slot->owner && slot->type->read.api == WIRE_METADATA)
		sched->controller_asked = slot->timer.sent;
	if (slot == sched->metadata || slot->type->when == POLL_ON_DEMAND)
		sched->seeks_controller = false;
}

void schedule_useless(struct schedule *sched, enum poll_kind kind, int32_t id, mono_ms now)
{
	struct polled_broker *br = target_find(sched, id);
	struct slot *slot = &sched->cluster[kind];

	if (slot == sched->metadata)
		sched->source.next = BROKER_NONE;
	if (br && slot == sched->metadata && !slot->is_first_over && slot->is_open) {
		br->is_useless = true;
		slot->is_open = false;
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

void schedule_unreached(struct schedule *sched, enum poll_kind kind)
{
	sched->cluster[kind].is_unreached = true;
}

unsigned schedule_overdue(struct schedule *sched)
{
	unsigned held = 0;

	for (int k = 0; k < POLL_KINDS; k++) {
		struct slot *slot = &sched->cluster[k];

		slot->is_overdue = is_guarded(sched, slot) &&
			(slot->is_open ||
				(slot->timer.has_subjects && (sched->polls >> slot->kind & 1)));
		held |= (unsigned)slot->is_overdue << k;
	}
	return held;
}

bool schedule_not_controller(struct schedule *sched, enum poll_kind kind, int32_t id, mono_ms now)
{
	struct slot *slot = &sched->cluster[kind], *metadata = sched->metadata;
	bool is_first = !slot->is_first_over;
	int times = slot->n_not_controller;
	/* Rule H7. A command that reads once has rule G1 instead. */
	bool may_wait = !is_first || (sched->times.is_alone && !sched->once);
	dur_ms lag = may_wait ? CACHE_SPREAD_MS : 0;

	/* Metadata from before the first refusal, or just after it, names the old controller. */
	if (times == 0)
		slot->not_controller_at = now;
	if (times == 0 || slot->controller_as_of.ms >= slot->not_controller_at.ms + lag)
		times++;
	slot->n_left = 0;
	schedule_answered(sched, kind, id, 0, false, now);
	slot->n_not_controller = times;
	slot->not_controller = id;
	if (sched->controller == id)
		sched->controller = BROKER_NONE;
	if (is_first && times > 1)
		return false;
	if (is_first)
		slot->is_first_over = metadata->is_first_over = false;
	if (times == 1)
		slot->timer.due.ms = dur_longer(slot->not_controller_at.ms + lag, now.ms + lag / 4);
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
		if (slot->type->when == POLL_SWEEP)
			slot->n_left = slot->n_subjects;
		if (slot->is_first_over && !sched->times.is_alone)
			slot->timer.wait = dur_longer(slot->timer.wait, wait);
		if (slot->owner)
			slot->timer.due = (mono_ms){ 0 };
	}
}

void schedule_silent(struct schedule *sched, int32_t id, bool is_silent, mono_ms now)
{
	struct polled_broker *br = target_find(sched, id);

	if (!br || !sched->times.is_alone)
		return;
	br->is_silent = is_silent;
	if (is_silent && target_best(sched, now))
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
	enum poll_when when = slot->type->when;

	if (kraft_omits(sched, slot) || slot->kind == POLL_PEER_METADATA)
		return false;
	if (slot == sched->kraft.applied)
		return kraft_awaits_offset(sched, false);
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
	struct polled_broker *br = target_find(sched, id);
	unsigned given_up = 0;

	if (!br)
		return 0;
	/* Rule S15. */
	if (link == LINK_FAILED && !br->has_failed && id == sched->controller)
		first_lose_controller(sched, br->link == LINK_UP, now);
	if (link == LINK_FAILED && !br->has_failed && !is_bootstrap(br)) {
		br->has_failed = true;
		first_lose_broker(sched);
	}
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

		if (slot->owner || slot->is_open || is_guarded(sched, slot) ||
			source_delays(sched, slot) || !is_awaited(sched, slot) ||
			!target_is_lost(sched, slot))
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
	return sched->has_brokers && !source_is_unconfirmed(sched);
}

/* Lists the slots of a broker, or of the cluster if `owner` is NULL. */
static void list_slots(struct schedule *sched, struct polled_broker *owner)
{
	for (int k = 0; k < POLL_KINDS; k++) {
		struct slot *slot = owner ? &owner->slots[k] : &sched->cluster[k];

		slot->kind = (enum poll_kind)k;
		slot->type = poll_types[k];
		slot->timer.pace = &sched->times.pace[k];
		if ((poll_types[k]->read.target == READ_TO_EACH) != (owner != NULL) ||
			(owner && is_bootstrap(owner) && k != POLL_PEER_METADATA))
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
	struct polled_broker *br = target_find(sched, id);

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
	sched->metadata_from = needs->metadata_from;
	if (sched->question.ms <= sched->source.asked.ms)
		sched->source.questioned = needs->question;
	bool is_new_question =
		needs->question.ms > mono_latest(sched->question, sched->source.whole_asked).ms;

	if (is_new_question && sched->source.whole != WHOLE_BOTH)
		sample_compare_whole(sched);
	sched->question = mono_latest(sched->question, needs->question);
	sched->sizes_from = needs->sizes_from;
	sched->settings_from = needs->settings_from;
	sched->named_controller = needs->has_controller ? needs->controller : BROKER_NONE;
	for (size_t i = 0; i < sched->n_slots; i++) {
		struct slot *slot = sched->slots[i];
		unsigned often =
			1u << slot->kind | (sched->times.is_alone ? 0 : slot->type->often_with);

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

void schedule_changed(struct schedule *sched, enum poll_kind kind, int32_t id, mono_ms now)
{
	struct slot *slot = find_slot(sched, kind, id);

	if (slot && slot->timer.pace->after_change)
		timer_note_change(&slot->timer, now);
}

struct schedule *schedule_new(
	const struct poll_times *times, unsigned polls, bool once, uint64_t seed)
{
	struct schedule *sched = mem_zalloc(sizeof(*sched));

	*sched = (struct schedule){ .times = *times, .asks = polls, .once = once, .seed = seed };
	sched->controller = sched->named_controller = BROKER_NONE;
	sched->source.next = BROKER_NONE;
	sched->metadata = &sched->cluster[POLL_METADATA];
	sched->kraft.applied = &sched->cluster[POLL_APPLIED];
	sched->kraft.quorum = &sched->cluster[POLL_QUORUM];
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
	poll_subjects_fini(&(*pp)->source.sample);
	short_isrs_fini(&(*pp)->source.short_isrs);
	mem_free(&(*pp)->slots);
	mem_free(pp);
}
