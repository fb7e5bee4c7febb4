/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Confirms the Metadata of one broker, the source, with two other brokers. In ZooKeeper mode, no
 * field shows that a cache is old, and a controller that has lost ZooKeeper still names itself. The
 * other brokers report their list of brokers, the controller and a sample of the topics.
 */
#include "base/minmax.h"
#include "schedule_parts.h"

enum {
	WHOLE_EVERY = 10,       /* answers of the source, in a process that watches */
	FIRST_SWITCHES = 3,     /* of the source, in the first round */
	CONFIRM_WAIT_MS = 2000, /* the first round waits so long for the other brokers, */
	UNLISTED_WAIT_MS = 300, /* or so long for a broker that is probably down, */
	CONNECT_TRIPS = 6       /* and so many round trips more */
};

/* ---- the other brokers ---- */

static bool can_answer(const struct polled_broker *br)
{
	return br && !is_bootstrap(br) && !br->has_failed && !br->is_silent;
}

/* A verdict waits for the source's next answer. The first round has its own comparison. */
static bool has_open_question(const struct schedule *sched)
{
	const struct source_check *source = &sched->source;

	return source->is_settled && !sched->once && source->asked.ms < sched->question.ms;
}

/* The controller, and brokers with distant ids, which are less likely to share a rack. */
static void choose_peers(struct schedule *sched)
{
	struct source_check *source = &sched->source;
	int32_t lowest = BROKER_NONE, highest = BROKER_NONE, controller = BROKER_NONE;
	/* The controller's peers can answer while it becomes the source. */
	bool is_switching = source->next != BROKER_NONE && source->next == source->controller;
	const struct polled_broker *named = target_find(sched, source->controller);
	/* Rule S2. If the controller will answer a question, it can't be its own peer. */
	bool takes_over = has_open_question(sched) && source->next == BROKER_NONE &&
		can_answer(named) && target_is_trusted_controller(sched, named);
	int32_t next = is_switching || takes_over ? source->controller : source->id;

	for (size_t i = 0; i < sched->n_brokers; i++) {
		const struct polled_broker *br = sched->brokers[i];

		if (!can_answer(br) || br->useless_as_peer.ms || br->id == next)
			continue;
		if (br->id == source->controller) {
			controller = br->id;
			continue;
		}
		if (lowest == BROKER_NONE || br->id < lowest)
			lowest = br->id;
		if (br->id > highest)
			highest = br->id;
	}
	source->peers[0] = controller != BROKER_NONE ? controller : lowest;
	source->peers[1] = highest != source->peers[0] ? highest : BROKER_NONE;
}

bool source_is_lost(const struct schedule *sched)
{
	const struct source_check *source = &sched->source;

	if (!source->is_settled || source->id == BROKER_NONE || sched->kraft.is_on)
		return false;
	return source->next != BROKER_NONE || !can_answer(target_find(sched, source->id));
}

bool source_has_peer(const struct schedule *sched, int32_t id)
{
	const struct source_check *source = &sched->source;

	return source->since.ms && (id == source->peers[0] || id == source->peers[1]);
}

bool source_queries(const struct schedule *sched, const struct polled_broker *br)
{
	if (is_bootstrap(br))
		return br->is_unlisted;
	return !sched->kraft.is_on && source_has_peer(sched, br->id);
}

/* True: the poll has the answer to a request from that time on. An older request is repeated. */
static bool await_answer(struct slot *slot, mono_ms since)
{
	if (slot->is_open)
		return false;
	if (slot->timer.sent.ms >= since.ms)
		return true;
	repeat_in_first_round(slot);
	slot->timer.due = since;
	return false;
}

bool schedule_runs_unlisted(struct schedule *sched, int32_t id, mono_ms now)
{
	struct polled_broker *br = target_find(sched, id);
	int64_t listed_at = MAX(sched->kraft.hint.newest, sched->metadata->view.offset);

	if (!br || !br->is_unlisted)
		return false;
	if (listed_at > 0 && br->applied.offset > listed_at) /* the source is the one that lags */
		return false;
	/* Rule S11. */
	if (!br->confirm_from.ms)
		br->confirm_from.ms = sched->source.disputed.ms = now.ms + CACHE_LAG_MS;
	return br->stays_unlisted;
}

static void await_unlisted(struct schedule *sched, struct polled_broker *br)
{
	const struct slot *metadata = sched->metadata;

	repeat_in_first_round(&br->slots[POLL_PEER_METADATA]);
	if (!sched->once)
		return;
	sched->source.is_settled = false;
	sched->source.wait_from.ms = metadata->timer.sent.ms + CONNECT_TRIPS * metadata->took;
}

void schedule_unlisted(struct schedule *sched, int32_t id, bool is_unlisted)
{
	struct polled_broker *br = target_find(sched, id);

	if (!br)
		return;
	/* On KRaft, the offsets replace an old first answer, after the wait for the peers has
	 * ended. */
	if (is_unlisted && !br->is_unlisted && sched->kraft.is_on)
		await_unlisted(sched, br);
	br->is_unlisted = is_unlisted;
	if (!is_unlisted || br->has_failed) {
		br->confirm_from.ms = 0;
		br->stays_unlisted = false;
	}
}

/* The broker may have registered a moment ago, and the source's cache may lag. */
static void confirm_unlisted(struct schedule *sched, struct polled_broker *br)
{
	if (!br->confirm_from.ms || br->stays_unlisted)
		return;
	if (sched->once)
		await_answer(sched->metadata, br->confirm_from);
	bool have_answered = sched->source.asked.ms >= br->confirm_from.ms, agree = true;

	for (int i = 0; i < 2 && !sched->kraft.is_on; i++) {
		struct polled_broker *peer = target_find(sched, sched->source.peers[i]);

		if (!peer)
			continue;
		have_answered &= await_answer(&peer->slots[POLL_PEER_METADATA], br->confirm_from);
		/* Rule S12. */
		agree &= peer->view.n_brokers <= sched->source.view.n_brokers;
	}
	br->stays_unlisted = have_answered && agree;
	if (br->stays_unlisted)
		await_unlisted(sched, br);
	else if (have_answered)
		br->confirm_from.ms = 0;
}

/* ---- moves that end during the first round ---- */

static bool has_offline_replica(const struct metadata *md)
{
	for (uint32_t i = 0; i < md->n_partitions; i++)
		if (md->partitions[i].n_offline > 0)
			return true;
	return false;
}

static uint32_t fewest_replicas(const struct md_topic *mt)
{
	uint32_t fewest = UINT32_MAX;

	for (uint32_t i = 0; i < mt->n_partitions; i++)
		fewest = MIN(fewest, mt->partitions[i].n_replicas);
	return fewest;
}

/*
 * Such a partition has a live replica out of sync, and usually more replicas than another of its
 * topic. Rule G1 finds the other moves, but not after a broker has failed.
 */
static size_t count_likely_moves(const struct schedule *sched, const struct metadata *md)
{
	bool has_failure = has_offline_replica(md);
	size_t n = 0;

	for (size_t i = 0; i < sched->n_brokers; i++)
		has_failure |= !is_bootstrap(sched->brokers[i]) && !can_answer(sched->brokers[i]);
	for (uint32_t t = 0; t < md->n_topics; t++) {
		const struct md_topic *mt = &md->topics[t];
		uint32_t usual = has_failure ? 0 : fewest_replicas(mt);

		for (uint32_t i = 0; i < mt->n_partitions; i++) {
			const struct md_partition *mp = &mt->partitions[i];

			n += mp->n_replicas > usual && mp->n_isr + mp->n_offline < mp->n_replicas;
		}
	}
	return n;
}

/* Rules S13 and S14. Moves may have ended while the list waited in a queue, or for a connection. */
void schedule_listed_moves(struct schedule *sched, size_t n_moves, mono_ms now)
{
	const struct slot *list = &sched->cluster[POLL_REASSIGNING];
	dur_ms trip = sched->metadata->took;
	dur_ms usual = sched->kraft.is_on ? CONNECT_TRIPS * trip + CACHE_SPREAD_MS
					  : 2 * trip + SLOW_ANSWER_MS;
	bool has_waited = sched->times.is_alone && mono_since(now, list->timer.sent) > usual;

	if (!list->is_first_over && (has_waited || n_moves < sched->source.n_moves))
		repeat_in_first_round(sched->metadata);
}

/* ---- another source ---- */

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

/* A broker that has reported higher epochs than `view`, or BROKER_NONE. */
static int32_t find_newer(const struct schedule *sched, const struct cache_view *view)
{
	if (view_is_newer(&sched->source.view, view))
		return sched->source.id;
	for (size_t i = 0; i < sched->n_brokers; i++) {
		const struct polled_broker *br = sched->brokers[i];

		if (br->differs_since.ms && can_answer(br) && view_is_newer(&br->view, view))
			return br->id;
	}
	return BROKER_NONE;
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
	bool has_lost = br->differs_since.ms && source->asked.ms > br->differs_since.ms &&
		mono_since(br->compared, source->since) >= CACHE_SPREAD_MS;

	return has_lost && view->digest == br->view.digest;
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
	/* Without the last source, a second answer counts: a recreated topic also lowers the
	 * epochs. */
	bool is_last_resort = br->outvoted.ms && !can_answer(target_find(sched, source->id));
	int32_t newer = find_newer(sched, &view);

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

mono_ms source_awaits_peers_until(const struct schedule *sched)
{
	const struct source_check *source = &sched->source;
	mono_ms until = { 0 };

	if (sched->kraft.is_on || !has_open_question(sched))
		return until;
	for (int i = 0; i < 2; i++) {
		const struct polled_broker *br = target_find(sched, source->peers[i]);

		if (!br ||
			(br->compared.ms >= sched->question.ms && !sample_owes_whole(source, br)))
			continue;
		/* Rule S18. */
		if (br->differs_since.ms && br->compared.ms >= source->questioned.ms)
			continue; /* a series of questions would hold the news back for ever */
		dur_ms wait = CONFIRM_WAIT_MS + 2 * br->slots[POLL_PEER_METADATA].took;

		if (sample_owes_whole(source, br))
			wait += 2 * sched->metadata->took;
		until = mono_latest(until, (mono_ms){ sched->question.ms + wait });
	}
	return until;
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
	source->n_moves = judges ? count_likely_moves(sched, md) : 0;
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

/* ---- what the peers have confirmed ---- */

/* The first Metadata arrives before the schedule gets its brokers. */
static bool has_listed_broker(const struct schedule *sched)
{
	for (size_t i = 0; i < sched->n_brokers; i++)
		if (!is_bootstrap(sched->brokers[i]))
			return true;
	return false;
}

/* Rules V11 and V12. Chooses the peers, and notes how far they confirm the source. */
static void update_peers(struct schedule *sched)
{
	struct source_check *source = &sched->source;
	mono_ms as_of = { 0 };
	int n_peers = 0, n_worse = 0;

	choose_peers(sched);
	for (int i = 0; i < 2; i++) {
		const struct polled_broker *br = target_find(sched, source->peers[i]);

		if (!br || br->slots[POLL_PEER_METADATA].is_refused)
			continue;
		bool differs = br->view.digest != source->view.digest;

		if (!br->compared.ms || sample_owes_whole(source, br))
			return;
		if (differs && view_is_newer(&br->view, &source->view))
			return;
		as_of = mono_earliest(as_of, br->compared);
		n_peers++;
		n_worse += is_worse(br, &source->view) && !view_is_newer(&source->view, &br->view);
	}
	if (n_peers == 0 && has_listed_broker(sched))
		source->confirmed = source->asked;
	else if (n_worse < n_peers) /* one old cache must not hold a verdict back */
		source->confirmed = mono_latest(source->confirmed, as_of);
}

/* Rule V11. An earlier confirmation may be of another source, or of another answer. */
static bool are_all_peers_worse(const struct schedule *sched)
{
	const struct source_check *source = &sched->source;
	int n_worse = 0;

	for (int i = 0; i < 2; i++) {
		const struct polled_broker *br = target_find(sched, source->peers[i]);

		if (!br || !br->compared.ms)
			continue;
		if (!is_worse(br, &source->view) || view_is_newer(&source->view, &br->view))
			return false;
		n_worse++;
	}
	return n_worse > 0;
}

/* Only a former controller has refused the probe. */
static bool has_unprobed_successor(const struct schedule *sched)
{
	const struct slot *probe = &sched->cluster[POLL_REASSIGNING];

	return probe->n_not_controller > 0 && sched->controller != BROKER_NONE &&
		sched->controller != probe->not_controller;
}

struct confirmation schedule_confirmation(struct schedule *sched)
{
	const struct source_check *source = &sched->source;

	if (!source->since.ms)
		return (struct confirmation){ 0 };
	if (sched->kraft.is_on)
		return (struct confirmation){ .is_required = kraft_needs_confirmation(sched),
			.as_of = source->confirmed };
	update_peers(sched);
	bool has_next =
		source->next != BROKER_NONE || find_peer_with_successor(sched) != BROKER_NONE;

	return (struct confirmation){ .is_required = true,
		.is_source_changing = has_next || has_unprobed_successor(sched),
		.is_contradicted = are_all_peers_worse(sched),
		.as_of = source->confirmed };
}

/* ---- the first round ---- */

void source_lose_controller(struct schedule *sched, bool was_connected, mono_ms now)
{
	const struct source_check *source = &sched->source;
	bool may_have_moved = was_connected || mono_since(now, source->asked) > CACHE_SPREAD_MS;

	if (!source->judges || sched->kraft.is_on || schedule_is_first_over(sched))
		return;
	for (size_t i = 0; may_have_moved && i < sched->n_brokers; i++)
		if (can_answer(sched->brokers[i]) && sched->brokers[i]->id != sched->controller)
			repeat_in_first_round(sched->metadata);
}

bool source_is_unconfirmed(const struct schedule *sched)
{
	return sched->source.since.ms && !sched->source.is_settled;
}

/* A request that needs ZooKeeper would block a thread of a broker that has lost it. */
bool source_delays(const struct schedule *sched, const struct slot *slot)
{
	if (!source_is_unconfirmed(sched) || sched->kraft.is_on)
		return false;
	/* The model takes the list of moves for the end of the first reading. */
	return is_guarded(sched, slot) || (slot->kind == POLL_REASSIGNING && sched->source.judges);
}

/* An unlisted broker that runs is queried again, after the source and its peers. */
static bool is_compared_in_full(const struct polled_broker *br)
{
	bool awaits_confirmation = br->confirm_from.ms && !br->stays_unlisted;

	return br->slots[POLL_PEER_METADATA].is_first_over && !awaits_confirmation;
}

/* Rule S1. */
mono_ms source_deadline(const struct schedule *sched)
{
	const struct source_check *source = &sched->source;
	dur_ms wait = source->next != BROKER_NONE ? CONFIRM_WAIT_MS : 0;

	if (!source_is_unconfirmed(sched))
		return (mono_ms){ 0 };
	for (size_t i = 0; i < sched->n_brokers; i++) {
		const struct polled_broker *br = sched->brokers[i];

		if (!source_queries(sched, br) || br->has_failed || is_compared_in_full(br))
			continue;
		bool may_be_down = is_bootstrap(br) && !br->confirm_from.ms;

		wait = dur_longer(wait, may_be_down ? UNLISTED_WAIT_MS : CONFIRM_WAIT_MS);
		if (!is_bootstrap(br) && sample_owes_whole(source, br))
			wait = dur_longer(wait, CONFIRM_WAIT_MS + 2 * sched->metadata->took);
	}
	return (mono_ms){ wait > 0 ? source->wait_from.ms + wait : 0 };
}

void source_update(struct schedule *sched, mono_ms now)
{
	struct source_check *source = &sched->source;

	if (!source->since.ms)
		return;
	for (size_t i = 0; i < sched->n_brokers; i++)
		if (mono_since(now, sched->brokers[i]->useless_as_peer) >= CONFIRM_WAIT_MS)
			sched->brokers[i]->useless_as_peer.ms = 0;
	if (sched->kraft.is_on) {
		choose_peers(sched);
		kraft_compare_brokers(sched);
	} else {
		follow_successor(sched, now);
		update_peers(sched);
	}
	for (int i = 0; i < 2; i++) {
		struct polled_broker *peer = target_find(sched, source->peers[i]);

		if (peer && sample_owes_whole(source, peer) &&
			!peer->slots[POLL_PEER_METADATA].is_open)
			repeat_in_first_round(&peer->slots[POLL_PEER_METADATA]);
	}
	for (size_t i = 0; i < sched->n_brokers; i++)
		confirm_unlisted(sched, sched->brokers[i]);
	if (source->next != BROKER_NONE && !can_answer(target_find(sched, source->next))) {
		source->next = BROKER_NONE;
		if (sched->once) /* the source has still lost its vote */
			repeat_in_first_round(sched->metadata);
	}
	bool is_switching = source->next != BROKER_NONE && sched->metadata->is_open;

	if (!is_switching && now.ms >= source_deadline(sched).ms)
		source->is_settled = true;
}
