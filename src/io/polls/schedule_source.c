/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Decides which broker's Metadata counts. In ZooKeeper mode, no field shows that a cache is old,
 * and a controller that has lost ZooKeeper still names itself. So the peers can outvote the source.
 */
#include "schedule_parts.h"

enum { WHOLE_EVERY = 10 };   /* answers of the source, in a process that watches */
enum { FIRST_SWITCHES = 3 }; /* of the source, in the first round */

bool source_is_lost(const struct schedule *sched)
{
	const struct source_check *source = &sched->source;

	if (!source->is_settled || source->id == BROKER_NONE || sched->kraft.is_on)
		return false;
	return source->next != BROKER_NONE || !can_answer(target_find(sched, source->id));
}

static void switch_to(struct schedule *sched, int32_t id)
{
	struct source_check *source = &sched->source;

	if (id != source->next && !source->is_settled && source->n_switches++ >= FIRST_SWITCHES)
		return;
	source->next = id;
}

/* Rule S17. The vote was against an earlier answer of the source. */
static void cancel_switch(struct schedule *sched)
{
	struct source_check *source = &sched->source;
	struct polled_broker *br = target_find(sched, source->id);

	if (source->next == BROKER_NONE || !br)
		return;
	source->next = BROKER_NONE;
	br->outvoted.ms = 0;
}

/* NULL unless the broker's view differs from `own`. */
static const struct polled_broker *find_differing_peer(
	const struct schedule *sched, int32_t id, const struct cache_view *own)
{
	const struct polled_broker *br = target_find(sched, id);

	return br && br->differs_since.ms && br->view.digest != own->digest ? br : NULL;
}

static bool is_worse(const struct polled_broker *br, const struct cache_view *own)
{
	return br && br->view.n_lagging > own->n_lagging;
}

static bool is_trusted_alone(const struct polled_broker *br)
{
	return br->view.controller == br->id && !br->outvoted.ms;
}

/* The view of `br` counts, and not `own`. `other` is the second peer. */
static bool outvotes(const struct schedule *sched, const struct polled_broker *br, int32_t other,
	const struct cache_view *own, mono_ms asked)
{
	const struct source_check *source = &sched->source;
	const struct polled_broker *second = find_differing_peer(sched, other, own);
	bool is_repeated = own->digest == source->view.digest;

	if (view_is_newer(own, &br->view))
		return false;
	if (view_is_newer(&br->view, own)) /* rule S3 */
		return is_repeated || is_worse(br, own);
	/* Rule S4. A cache that has just changed may be ahead of the others. */
	if (!is_repeated)
		return false;
	if (is_worse(br, own) && (other == BROKER_NONE || is_worse(second, own)))
		return true;
	bool hides_fault =
		br->view.n_lagging < own->n_lagging || br->view.n_brokers > own->n_brokers;

	if (other == BROKER_NONE) /* rule S16 */
		return br->id == own->controller && is_trusted_alone(br) && !hides_fault;
	if (!second || second->view.digest != br->view.digest)
		return false;
	if (second->differs_since.ms > asked.ms) /* rule S17 */
		return false;
	/* The controller's cache is usually the first to show a fault. */
	return source->id != source->controller || !hides_fault;
}

/* `own` is the source's answer to a request at `asked`. True: another source follows. */
static bool switch_if_outvoted(
	struct schedule *sched, const struct cache_view *own, mono_ms asked, mono_ms now)
{
	const struct source_check *source = &sched->source;
	struct polled_broker *loser = target_find(sched, source->id);

	for (int i = 0; i < 2; i++) {
		const struct polled_broker *br = find_differing_peer(sched, source->peers[i], own);

		if (!br || br->differs_since.ms > asked.ms ||
			!outvotes(sched, br, source->peers[1 - i], own, asked))
			continue;
		if (loser)
			loser->outvoted = now;
		switch_to(sched, br->id);
		return source->next == br->id;
	}
	return false;
}

/* A broker with higher epochs than `view`, or BROKER_NONE. Prefers one that answers. */
static int32_t find_newer(const struct schedule *sched, const struct cache_view *view)
{
	const struct source_check *source = &sched->source;
	bool is_source_newer = view_is_newer(&source->view, view);

	if (is_source_newer && can_answer(target_find(sched, source->id)))
		return source->id;
	for (size_t i = 0; i < sched->n_brokers; i++) {
		const struct polled_broker *br = sched->brokers[i];
		bool agrees = br->view.digest == source->view.digest && !br->outvoted.ms;
		bool is_current = br->differs_since.ms || agrees;

		if (is_current && can_answer(br) && view_is_newer(&br->view, view))
			return br->id;
	}
	return is_source_newer ? source->id : BROKER_NONE;
}

/* A view of another broker than the source, which the epochs don't call older. */
static bool seems_older(
	const struct schedule *sched, const struct polled_broker *br, const struct cache_view *view)
{
	const struct source_check *source = &sched->source;
	const struct slot *probe = &sched->cluster[POLL_REASSIGNING];
	bool is_worse = view->n_lagging > source->view.n_lagging;

	if (!source->is_settled || view->digest == source->view.digest)
		return false;
	if (view_is_newer(view, &source->view) || is_worse)
		return false;
	/* The source's last change may not have reached this cache yet. */
	if (mono_since(sched->metadata->timer.sent, source->since) < SLOW_ANSWER_MS)
		return true;
	if (br->id == source->next)
		return false;
	bool has_controller =
		can_answer(target_find(sched, source->controller)) && probe->n_not_controller == 0;

	if (view->controller == source->former_controller && has_controller)
		return true;
	bool has_differed = br->differs_since.ms && view->digest == br->view.digest &&
		mono_since(br->compared, source->since) >= CACHE_SPREAD_MS;

	if (!has_differed)
		return false;
	if (source->asked.ms > br->differs_since.ms) /* the source has repeated its answer since */
		return true;
	/* No vote can decide, so the model keeps the source's answer for a while. */
	return !target_has_other(sched, br->id) &&
		mono_since(sched->metadata->timer.sent, source->asked) < LONG_CACHE_LAG_MS;
}

/* True: the answer mustn't be used, and another one follows. */
static bool replace_answer(
	struct schedule *sched, int32_t id, const struct metadata *md, mono_ms now)
{
	struct source_check *source = &sched->source;
	struct polled_broker *br = target_find(sched, id);

	if (!source->since.ms || sched->kraft.is_on || !br)
		return false;
	struct cache_view view = view_of(md, source);

	if (id == source->id)
		return switch_if_outvoted(sched, &view, sched->metadata->timer.sent, now);
	if (seems_older(sched, br, &view)) {
		if (id != source->next)
			br->outvoted = now;
		return true;
	}
	int32_t newer = find_newer(sched, &view);
	/* A recreated topic also has lower epochs, so a second answer may have to count. */
	bool is_last_resort = br->outvoted.ms && !can_answer(target_find(sched, source->id)) &&
		(newer == id || !can_answer(target_find(sched, newer)));

	/* Rule S6. */
	if (is_last_resort || newer == BROKER_NONE)
		return false;
	br->outvoted = source->disputed = now;
	source->next = BROKER_NONE;
	switch_to(sched, newer);
	return source->next == newer;
}

bool schedule_drop_if_old(
	struct schedule *sched, int32_t id, const struct metadata *md, size_t bytes, mono_ms now)
{
	struct slot *slot = sched->metadata;

	if (!replace_answer(sched, id, md, now))
		return false;
	slot_plan(sched, slot, bytes, now);
	slot->is_open = false;
	if (!slot->is_first_over)
		repeat_in_first_round(slot);
	return true;
}

/* The source's controller has refused the probe. An earlier answer may name its predecessor. */
static bool has_answered_since_refusal(const struct schedule *sched, const struct polled_broker *br)
{
	const struct slot *probe = &sched->cluster[POLL_REASSIGNING];

	if (probe->n_not_controller == 0 || probe->not_controller != sched->source.controller)
		return false;
	return br->compared.ms >= probe->not_controller_at.ms;
}

/* Rule S5. The source's cache is old, or can't be read again, and this peer knows a successor. */
static bool knows_successor(const struct schedule *sched, const struct polled_broker *br)
{
	const struct source_check *source = &sched->source;
	const struct slot *probe = &sched->cluster[POLL_REASSIGNING];

	if (br->view.controller < 0 || br->view.controller == source->controller)
		return false;
	if (view_is_newer(&source->view, &br->view))
		return false;
	if (br->outvoted.ms && !view_is_newer(&br->view, &source->view))
		return false;
	if (has_answered_since_refusal(sched, br))
		return true;
	if (br->omits_controller)
		return true;
	if (can_answer(target_find(sched, source->controller)) && !probe->is_unreached)
		return false;
	return br->view.controller != source->former_controller &&
		can_answer(target_find(sched, br->view.controller));
}

/* BROKER_NONE: no peer knows a successor of the source's controller. */
static int32_t find_peer_with_successor(const struct schedule *sched)
{
	const struct source_check *source = &sched->source;

	for (int i = 0; i < 2; i++) {
		const struct polled_broker *br =
			find_differing_peer(sched, source->peers[i], &source->view);

		if (can_answer(br) && br->id != source->id && knows_successor(sched, br))
			return br->id;
	}
	return BROKER_NONE;
}

bool source_has_next(const struct schedule *sched)
{
	return sched->source.next != BROKER_NONE || find_peer_with_successor(sched) != BROKER_NONE;
}

static void follow_successor(struct schedule *sched, mono_ms now)
{
	struct polled_broker *loser = target_find(sched, sched->source.id);
	int32_t next = find_peer_with_successor(sched);

	if (sched->source.next != BROKER_NONE || next == BROKER_NONE)
		return;
	if (loser)
		loser->outvoted = now;
	switch_to(sched, next);
}

/* Rule S14. Both peers show fewer replicas out of sync, so a move may have ended since. */
static bool is_fault_unconfirmed(const struct schedule *sched)
{
	const struct source_check *source = &sched->source;

	for (int i = 0; i < 2; i++) {
		const struct polled_broker *br =
			find_differing_peer(sched, source->peers[i], &source->view);

		if (!br || br->view.n_lagging >= source->view.n_lagging)
			return false;
	}
	return true;
}

static void take_difference(struct schedule *sched, const struct polled_broker *br, mono_ms now)
{
	const struct source_check *source = &sched->source;
	bool is_trusted = br->id == source->controller && !br->outvoted.ms &&
		!view_is_newer(&source->view, &br->view);

	follow_successor(sched, now);
	if (source->next != BROKER_NONE)
		return;
	/* After the first round, a difference counts only if the source repeats its answer. */
	if (source->is_settled)
		switch_if_outvoted(sched, &source->view, source->asked, now);
	else if (is_trusted)
		switch_to(sched, br->id);
	else if (!switch_if_outvoted(sched, &source->view, now, now) && is_fault_unconfirmed(sched))
		repeat_in_first_round(sched->metadata);
}

void schedule_peer_metadata(
	struct schedule *sched, int32_t id, const struct metadata *md, mono_ms now)
{
	struct source_check *source = &sched->source;
	struct polled_broker *br = target_find(sched, id);

	if (!br)
		return;
	if (!md || md->n_brokers == 0) {
		br->useless_as_peer = now;
		return;
	}
	br->compared = br->slots[POLL_PEER_METADATA].timer.sent;
	struct cache_view view = view_of(md, source);
	bool is_known = br->differs_since.ms && view.digest == br->view.digest;
	bool may_be_spreading = mono_since(br->compared, source->since) < CACHE_SPREAD_MS &&
		!view_is_newer(&view, &source->view);

	br->view = view;
	br->omits_controller = !metadata_lists_broker(md, source->controller);
	if (br->is_asked_whole)
		sample_take_whole(sched, br, &view, now);
	if (view.digest == source->view.digest) {
		br->differs_since.ms = 0;
		if (mono_since(now, br->outvoted) >= LONG_CACHE_LAG_MS)
			br->outvoted.ms = 0;
		return;
	}
	/* A single reading has no later chance, so a late difference continues its first round. */
	if (sched->once && source->judges && source->is_settled) {
		source->is_settled = false;
		source->wait_from = now;
	}
	if (source->is_settled && may_be_spreading && !knows_successor(sched, br))
		return;
	/* Rule S8. A cache that lags passes through old states, and may agree by chance. */
	if (id == source->controller && source->is_settled && view_is_newer(&source->view, &view))
		br->outvoted = now;
	if (is_known)
		return;
	br->differs_since = source->disputed = now;
	take_difference(sched, br, now);
}

static void take_new_view(struct schedule *sched, bool is_other_source, mono_ms now)
{
	struct source_check *source = &sched->source;
	bool confirms_again = is_other_source && !source->is_settled;

	source->since = now;
	if (source->whole == WHOLE_BOTH)
		sample_end_whole(sched);
	if (confirms_again && source->begins_whole)
		sample_compare_whole(sched);
	if (confirms_again)
		source->wait_from.ms = now.ms + CONNECT_TRIPS * sched->metadata->took;
	for (size_t i = 0; i < sched->n_brokers; i++) {
		sched->brokers[i]->differs_since.ms = 0;
		if (confirms_again)
			repeat_in_first_round(&sched->brokers[i]->slots[POLL_PEER_METADATA]);
	}
}

void schedule_source_metadata(
	struct schedule *sched, int32_t id, const struct metadata *md, bool judges, mono_ms now)
{
	struct source_check *source = &sched->source;
	bool is_first = !source->since.ms, is_other_source = is_first || id != source->id;

	if (judges && !sched->kraft.is_on && (is_first || source->is_settled))
		sample_choose(source, md);
	uint64_t lagging_before = source->short_isrs.all.digest;

	if (judges && !sched->kraft.is_on && !source->compares_all)
		short_isrs_take(&source->short_isrs, md);
	source->judges = judges && !sched->kraft.is_on;
	struct cache_view view = view_of(md, source);
	bool is_repeated = !is_first && view.digest == source->view.digest &&
		source->short_isrs.all.digest == lagging_before;

	if (++source->n_sampled >= WHOLE_EVERY && source->whole == WHOLE_NONE)
		sample_compare_whole(sched);
	if (id == source->next && target_find(sched, id))
		target_find(sched, id)->outvoted.ms = 0; /* it has won a later vote */
	if (is_first || id == source->next)
		source->next = BROKER_NONE;
	if (!is_other_source && !is_repeated && source->is_settled)
		cancel_switch(sched);
	source->id = id;
	source->asked = sched->metadata->timer.sent;
	source->view = view;
	if (is_first || (!is_repeated && !sched->kraft.is_on))
		take_new_view(sched, is_other_source, now);
	source->moves = judges ? first_count_moves(md) : (struct move_signs){ 0 };
	if (sched->kraft.is_on)
		return;
	if (!source->is_settled && md->controller != source->controller)
		repeat_in_first_round(&sched->cluster[POLL_REASSIGNING]);
	if (is_first || md->controller != source->controller)
		source->former_controller = is_first ? BROKER_NONE : source->controller;
	source->controller = md->controller;
	/* A verdict needs the controller's answer also for the topics outside the sample. */
	if (is_first && judges && !source->compares_all && id != md->controller)
		switch_to(sched, md->controller);
}

void source_update(struct schedule *sched, mono_ms now)
{
	struct source_check *source = &sched->source;

	if (!source->since.ms)
		return;
	for (size_t i = 0; i < sched->n_brokers; i++)
		if (mono_since(now, sched->brokers[i]->useless_as_peer) >= CONFIRM_WAIT_MS)
			sched->brokers[i]->useless_as_peer.ms = 0;
	if (sched->kraft.is_on)
		kraft_compare_brokers(sched);
	else
		follow_successor(sched, now);
	peers_update(sched);
	for (int i = 0; i < 2; i++) {
		struct polled_broker *peer = target_find(sched, source->peers[i]);

		if (peer && sample_owes_whole(source, peer) &&
			!peer->slots[POLL_PEER_METADATA].is_open)
			repeat_in_first_round(&peer->slots[POLL_PEER_METADATA]);
	}
	for (size_t i = 0; i < sched->n_brokers; i++)
		unlisted_confirm(sched, sched->brokers[i]);
	if (source->next != BROKER_NONE && !can_answer(target_find(sched, source->next))) {
		source->next = BROKER_NONE;
		if (sched->once) /* the source has still lost its vote */
			repeat_in_first_round(sched->metadata);
	}
	bool is_switching = source->next != BROKER_NONE && sched->metadata->is_open;

	if (!is_switching && now.ms >= source_deadline(sched).ms)
		source->is_settled = true;
}
