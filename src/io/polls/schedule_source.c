/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Confirms the Metadata of one broker, the source, with two other brokers. In ZooKeeper mode, no
 * field shows that a cache is old, and a controller that has lost ZooKeeper still names itself. The
 * other brokers report their list of brokers, the controller and a sample of the topics.
 */
#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/minmax.h"
#include "schedule_parts.h"

enum {
	SAMPLE_PARTITIONS = 500,
	SAMPLE_NAME_BYTES = 10 * 1000,
	WHOLE_EVERY = 10,       /* answers of the source, in a process that watches */
	FIRST_SWITCHES = 3,     /* of the source, in the first round */
	CONFIRM_WAIT_MS = 2000, /* the first round waits so long for the other brokers, */
	UNLISTED_WAIT_MS = 300, /* or so long for a broker that is probably down, */
	CONNECT_TRIPS = 6       /* and so many round trips more */
};

/* ---- views of a cache ---- */

/* Kafka's order of brokers and of ISR members means nothing, so digests are sums. */
static uint64_t digest_of_topic(const struct md_topic *mt)
{
	uint64_t digest = 0;

	for (uint32_t i = 0; i < mt->n_partitions; i++) {
		const struct md_partition *mp = &mt->partitions[i];
		uint64_t head = hash_int(hash_int(HASH_START, mp->partition), mp->leader);

		for (uint32_t k = 0; k < mp->n_isr; k++)
			digest += hash_int(hash_int(head, mp->isr[k]), mp->n_replicas);
	}
	return digest;
}

static bool is_sampled(const struct source_check *source, const char *topic)
{
	const struct poll_subjects *sample = &source->sample;
	struct poll_subject key = { .topic = topic };

	if (source->compares_all)
		return true;
	return sample->n > 0 && bsearch(&key, sample->v, sample->n, sizeof(key), poll_subject_cmp);
}

/* Long names can make a sample as large as all Metadata. */
static uint32_t sample_step(const struct metadata *md)
{
	size_t name_bytes = 0;

	for (uint32_t i = 0; i < md->n_topics; i++)
		name_bytes += strlen(md->topics[i].name);
	return 1 + MAX(name_bytes / SAMPLE_NAME_BYTES, md->n_partitions / SAMPLE_PARTITIONS);
}

static size_t lagging_in_topic(const struct md_topic *mt)
{
	size_t n = 0;

	for (uint32_t i = 0; i < mt->n_partitions; i++) {
		const struct md_partition *mp = &mt->partitions[i];

		if (mp->n_isr < mp->n_replicas)
			n += mp->n_replicas - mp->n_isr;
	}
	return n;
}

static struct cache_view view_of(const struct metadata *md, const struct source_check *source)
{
	uint64_t head = hash_int(HASH_START, md->controller);
	struct cache_view view = { .shape = HASH_START, .controller = md->controller };
	struct lag_digest hidden = { 0 };

	view.n_brokers = md->n_brokers;
	for (uint32_t i = 0; i < md->n_brokers; i++)
		view.digest += hash_int(head, md->brokers[i].id);
	for (uint32_t i = 0; i < md->n_topics; i++) {
		const struct md_topic *mt = &md->topics[i];

		if (mt->n_partitions == 0)
			continue;
		if (!is_sampled(source, mt->name)) {
			if (source->judges)
				short_isrs_add_unknown(&source->short_isrs, mt, &hidden);
			continue;
		}
		view.digest = view.digest * 31 + digest_of_topic(mt);
		view.shape = hash_int(hash_text(view.shape, mt->name), mt->n_partitions);
		view.shape = hash_bytes(view.shape, mt->id, sizeof(mt->id));
		view.n_lagging += lagging_in_topic(mt);
		for (uint32_t k = 0; k < mt->n_partitions; k++)
			view.epochs += mt->partitions[k].leader_epoch;
	}
	view.has_hidden_fault = hidden.n > 0;
	view.n_lagging += hidden.n;
	view.digest += hidden.digest;
	return view;
}

/* Only the controller's writes raise an epoch, so many views have no known order. */
static bool is_newer(const struct cache_view *a, const struct cache_view *b)
{
	return a->shape == b->shape && b->epochs >= 0 && a->epochs > b->epochs;
}

/* A request to Kafka 2.7 or older omits internal topics (wire/metadata.h). It has no topic ids. */
static bool can_be_named(const struct md_topic *mt)
{
	static const uint8_t no_id[MD_UUID_BYTES];

	return !topic_is_internal(mt->name) || memcmp(mt->id, no_id, sizeof(no_id)) != 0;
}

/* A topic with a short ISR, or NULL. Prefers one that can be named. */
static const struct md_topic *find_faulty(const struct metadata *md)
{
	const struct md_topic *faulty = NULL;

	for (uint32_t i = 0; i < md->n_topics; i++) {
		if (lagging_in_topic(&md->topics[i]) == 0)
			continue;
		faulty = &md->topics[i];
		if (can_be_named(faulty))
			break;
	}
	return faulty;
}

/* A topic with a short ISR is always among them, so that no other source can hide the fault. */
static void choose_sample(struct source_check *source, const struct metadata *md)
{
	const char *names[POLL_SUBJECTS_MAX] = {};
	const struct md_topic *faulty = find_faulty(md);
	uint32_t step = sample_step(md), room = SAMPLE_PARTITIONS;
	size_t n_chosen = 0, n_named = 0;

	for (uint32_t i = 0; i < md->n_topics; i++) {
		const struct md_topic *mt = &md->topics[i];
		bool fits = n_chosen + 1 < POLL_SUBJECTS_MAX && mt->n_partitions <= room;

		if (mt != faulty && (i % step != 0 || !fits))
			continue;
		if (fits)
			room -= mt->n_partitions;
		n_chosen++;
		if (can_be_named(mt))
			names[n_named++] = mt->name;
	}
	poll_subjects_fill_topics(&source->sample, names, n_named);
	source->compares_all = n_chosen == md->n_topics || (faulty && !can_be_named(faulty));
}

/* Rule S19. A sample can choose a source, but it can't show that no other ISR has shrunk. */
static bool must_list_all(const struct source_check *source, int32_t id)
{
	if (source->compares_all || !source->judges)
		return false;
	return source->whole == WHOLE_BOTH ||
		(source->whole == WHOLE_FIRST && id == source->peers[0]);
}

const struct poll_subjects *schedule_sample(struct schedule *sched, int32_t id)
{
	struct polled_broker *br = target_find(sched, id);
	bool is_whole = must_list_all(&sched->source, id);

	if (br)
		br->is_asked_whole = is_whole;
	return is_whole || sched->source.compares_all ? NULL : &sched->source.sample;
}

void source_compare_whole(struct schedule *sched)
{
	sched->source.whole = WHOLE_FIRST;
	for (size_t i = 0; i < sched->n_brokers; i++)
		sched->brokers[i]->is_asked_whole = false;
}

void schedule_begin_whole(struct schedule *sched)
{
	sched->source.begins_whole = true;
}

/* The peer's answer with all topics is still to come. */
static bool owes_whole(const struct source_check *source, const struct polled_broker *br)
{
	return must_list_all(source, br->id) &&
		(!br->is_asked_whole || br->slots[POLL_PEER_METADATA].is_open);
}

/* One peer can't outvote the source, so a hidden fault needs the second peer's answer too. */
static void take_whole(struct schedule *sched, struct polled_broker *br,
	const struct cache_view *view, mono_ms now)
{
	struct source_check *source = &sched->source;

	source->n_sampled = 0;
	if (view->has_hidden_fault && source->whole == WHOLE_FIRST && !source->is_settled)
		source->wait_from = now;
	if (view->has_hidden_fault && source->whole != WHOLE_NONE) {
		source->whole = WHOLE_BOTH;
		return;
	}
	source->whole = WHOLE_NONE;
	slot_plan(sched, &br->slots[POLL_PEER_METADATA], 0, now); /* a sample follows as usual */
}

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
	/* Rules S2 and S8. If the controller will answer a question, it can't be its own peer. */
	bool takes_over = has_open_question(sched) && source->next == BROKER_NONE &&
		can_answer(named) && !named->outvoted.ms && !source->awaits_new_controller;
	int32_t next = is_switching || takes_over ? source->controller : source->id;

	for (size_t i = 0; i < sched->n_brokers; i++) {
		const struct polled_broker *br = sched->brokers[i];

		if (!can_answer(br) || br->id == next)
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

static void repeat_in_first_round(struct slot *slot)
{
	slot->is_first_over = slot->is_given_up = false;
	slot->timer.due = (mono_ms){ 0 };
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
	if (listed_at > 0 && br->handshake.offset > listed_at) /* the source is the one that lags */
		return false;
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
		agree &= peer->view.n_brokers <= sched->source.view.n_brokers;
	}
	br->stays_unlisted = have_answered && agree;
	if (br->stays_unlisted)
		await_unlisted(sched, br);
	else if (have_answered)
		br->confirm_from.ms = 0;
}

/* ---- moves that end during the first round ---- */

/* Such a partition has more replicas than another of its topic, and a live one is out of sync. */
static size_t count_likely_moves(const struct md_topic *mt)
{
	const struct md_partition *mp = mt->partitions;
	uint32_t fewest = UINT32_MAX;
	size_t n = 0;

	for (uint32_t i = 0; i < mt->n_partitions; i++)
		fewest = MIN(fewest, mp[i].n_replicas);
	for (uint32_t i = 0; i < mt->n_partitions; i++)
		n += mp[i].n_replicas > fewest && mp[i].n_isr + mp[i].n_offline < mp[i].n_replicas;
	return n;
}

/* Moves may have ended while the list waited for the controller's queue, or for a connection. */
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

/* The view of `br` counts, and not `own`. `other` is the second peer. */
static bool outvotes(const struct schedule *sched, const struct polled_broker *br, int32_t other,
	const struct cache_view *own, mono_ms asked)
{
	const struct source_check *source = &sched->source;
	const struct polled_broker *second = find_differing_peer(sched, other, own);
	const struct slot *probe = &sched->cluster[POLL_REASSIGNING];
	bool has_resigned = probe->n_not_controller > 0 && probe->not_controller == own->controller;
	bool is_repeated = own->digest == source->view.digest;

	if (is_newer(own, &br->view))
		return false;
	if (is_newer(&br->view, own))
		return is_repeated || is_worse(br, own);
	if (has_resigned && br->view.controller >= 0 && br->view.controller != own->controller)
		return true;
	bool all_are_worse = is_worse(br, own) && (other == BROKER_NONE || is_worse(second, own));
	bool all_agree = second && second->view.digest == br->view.digest;

	if (all_are_worse)
		return is_repeated || has_open_question(sched);
	/* A cache that has just changed may be ahead of the others. */
	bool is_spreading =
		source->is_settled && mono_since(asked, source->since) < CACHE_SPREAD_MS;

	if (!all_agree || !is_repeated || is_spreading || second->differs_since.ms > asked.ms)
		return false;
	/* The controller's cache is usually the first to show a fault. */
	return source->id != source->controller || br->view.n_lagging >= own->n_lagging;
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
	if (is_newer(&sched->source.view, view))
		return sched->source.id;
	for (size_t i = 0; i < sched->n_brokers; i++) {
		const struct polled_broker *br = sched->brokers[i];

		if (br->differs_since.ms && can_answer(br) && is_newer(&br->view, view))
			return br->id;
	}
	return BROKER_NONE;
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
	/* Without the last source, a second answer counts: a recreated topic also lowers the
	 * epochs. */
	bool is_last_resort = br->outvoted.ms && !can_answer(target_find(sched, source->id));
	int32_t newer = find_newer(sched, &view);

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

static void take_difference(struct schedule *sched, const struct polled_broker *br,
	const struct metadata *md, mono_ms now)
{
	const struct source_check *source = &sched->source;
	bool has_successor = md->controller >= 0 && !metadata_lists_broker(md, source->controller);
	const struct polled_broker *successor = target_find(sched, md->controller);

	if (has_successor && can_answer(successor) && !successor->outvoted.ms) {
		switch_to(sched, md->controller);
		return;
	}
	if (source->next != BROKER_NONE)
		return;
	/* After the first round, a difference counts only if the source repeats its answer. */
	if (source->is_settled)
		switch_if_outvoted(sched, &source->view, source->asked, now);
	else if (has_successor || (br->id == source->controller && !br->outvoted.ms))
		switch_to(sched, br->id);
	else
		switch_if_outvoted(sched, &source->view, now, now);
}

void schedule_peer_metadata(
	struct schedule *sched, int32_t id, const struct metadata *md, mono_ms now)
{
	struct source_check *source = &sched->source;
	struct polled_broker *br = target_find(sched, id);

	if (!br || md->n_brokers == 0)
		return;
	br->compared = br->slots[POLL_PEER_METADATA].timer.sent;
	struct cache_view view = view_of(md, source);
	bool may_be_spreading = mono_since(br->compared, source->since) < CACHE_SPREAD_MS;

	if (br->is_asked_whole)
		take_whole(sched, br, &view, now);
	if (view.digest == source->view.digest) {
		if (id == source->controller)
			source->awaits_new_controller = false;
		br->differs_since.ms = 0;
		br->view = view;
		if (mono_since(now, br->outvoted) >= LONG_CACHE_LAG_MS)
			br->outvoted.ms = 0;
		return;
	}
	/* A single reading has no later chance, so a late difference continues its first round. */
	if (sched->once && source->judges && source->is_settled) {
		source->is_settled = false;
		source->wait_from = now;
	}
	if (source->is_settled && may_be_spreading && !has_open_question(sched))
		return;
	if (br->differs_since.ms && view.digest == br->view.digest)
		return;
	br->differs_since = source->disputed = now;
	br->view = view;
	take_difference(sched, br, md, now);
}

mono_ms source_awaits_peers_until(const struct schedule *sched)
{
	const struct source_check *source = &sched->source;
	mono_ms until = { 0 };

	if (sched->kraft.is_on || !has_open_question(sched))
		return until;
	for (int i = 0; i < 2; i++) {
		const struct polled_broker *br = target_find(sched, source->peers[i]);

		if (!br || (br->compared.ms >= sched->question.ms && !owes_whole(source, br)))
			continue;
		if (br->differs_since.ms && br->compared.ms >= source->questioned.ms)
			continue; /* a series of questions would hold the news back for ever */
		dur_ms wait = CONFIRM_WAIT_MS + 2 * br->slots[POLL_PEER_METADATA].took;

		if (owes_whole(source, br))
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
		source->whole = WHOLE_NONE;
	if (confirms_again && source->begins_whole)
		source_compare_whole(sched);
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
		choose_sample(source, md);
	uint64_t lagging_before = source->short_isrs.all.digest;

	if (judges && !sched->kraft.is_on && !source->compares_all)
		short_isrs_take(&source->short_isrs, md);
	source->judges = judges && !sched->kraft.is_on;
	struct cache_view view = view_of(md, source);
	bool is_repeated = !is_first && view.digest == source->view.digest &&
		source->short_isrs.all.digest == lagging_before;

	if (++source->n_sampled >= WHOLE_EVERY && source->whole == WHOLE_NONE)
		source_compare_whole(sched);
	if (is_first || id == source->next)
		source->next = BROKER_NONE;
	source->id = id;
	source->asked = sched->metadata->timer.sent;
	source->view = view;
	if (is_first || (!is_repeated && !sched->kraft.is_on))
		take_new_view(sched, is_other_source, now);
	source->n_moves = 0;
	for (uint32_t i = 0; judges && i < md->n_topics; i++)
		source->n_moves += count_likely_moves(&md->topics[i]);
	if (sched->kraft.is_on)
		return;
	if (!source->is_settled && md->controller != source->controller)
		repeat_in_first_round(&sched->cluster[POLL_REASSIGNING]);
	if (source->is_settled && md->controller != source->controller)
		source->awaits_new_controller = id != md->controller;
	source->controller = md->controller;
	/* A verdict needs the controller's answer also for the topics outside the sample. */
	if (is_first && judges && !source->compares_all && id != md->controller)
		switch_to(sched, md->controller);
}

/* ---- the first round ---- */

void source_lose_controller(struct schedule *sched, mono_ms now)
{
	const struct source_check *source = &sched->source;

	if (!source->judges || sched->kraft.is_on || schedule_is_first_over(sched))
		return;
	if (mono_since(now, source->asked) > CACHE_SPREAD_MS &&
		can_answer(target_find(sched, source->peers[1])))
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
		if (!is_bootstrap(br) && owes_whole(source, br))
			wait = dur_longer(wait, CONFIRM_WAIT_MS + 2 * sched->metadata->took);
	}
	return (mono_ms){ wait > 0 ? source->wait_from.ms + wait : 0 };
}

void source_update(struct schedule *sched, mono_ms now)
{
	struct source_check *source = &sched->source;

	if (!source->since.ms)
		return;
	choose_peers(sched);
	for (int i = 0; i < 2; i++) {
		struct polled_broker *peer = target_find(sched, source->peers[i]);

		if (peer && owes_whole(source, peer) && !peer->slots[POLL_PEER_METADATA].is_open)
			repeat_in_first_round(&peer->slots[POLL_PEER_METADATA]);
	}
	for (size_t i = 0; i < sched->n_brokers; i++)
		confirm_unlisted(sched, sched->brokers[i]);
	if (!can_answer(target_find(sched, source->next)))
		source->next = BROKER_NONE;
	bool is_switching = source->next != BROKER_NONE && sched->metadata->is_open;

	if (!is_switching && now.ms >= source_deadline(sched).ms)
		source->is_settled = true;
}
