/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the topics that the peers report, and reduces an answer to a view of a cache. */
#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/minmax.h"
#include "schedule_parts.h"

enum { SAMPLE_PARTITIONS = 500, SAMPLE_NAME_BYTES = 10 * 1000 };

/* Kafka's order of brokers and of ISR members means nothing, so digests are sums. */
static uint64_t digest_of_topic(const struct md_topic *mt)
{
	uint64_t digest = 0;

	for (uint32_t i = 0; i < mt->n_partitions; i++) {
		const struct md_partition *mp = &mt->partitions[i];
		uint64_t head = hash_int(hash_int(HASH_START, mp->partition), mp->leader);

		for (uint32_t k = 0; k < mp->n_isr; k++)
			digest += hash_term(hash_int(hash_int(head, mp->isr[k]), mp->n_replicas));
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

static void add_to_bucket(struct cache_view *view, const struct md_topic *mt)
{
	uint64_t name = hash_text(HASH_START, mt->name);
	struct topic_bucket *bucket = &view->buckets[name % TOPIC_BUCKETS];

	bucket->shape +=
		hash_term(hash_bytes(hash_int(name, mt->n_partitions), mt->id, sizeof(mt->id)));
	for (uint32_t i = 0; i < mt->n_partitions; i++)
		bucket->epochs += mt->partitions[i].leader_epoch;
}

struct cache_view view_of(const struct metadata *md, const struct source_check *source)
{
	uint64_t head = hash_int(HASH_START, md->controller);
	struct cache_view view = { .controller = md->controller };
	struct lag_digest hidden = { 0 };

	view.n_brokers = md->n_brokers;
	for (uint32_t i = 0; i < md->n_brokers; i++)
		view.digest += hash_term(hash_int(head, md->brokers[i].id));
	for (uint32_t i = 0; i < md->n_topics; i++) {
		const struct md_topic *mt = &md->topics[i];

		if (mt->n_partitions == 0)
			continue;
		if (!is_sampled(source, mt->name)) {
			if (source->judges)
				short_isrs_add_unknown(&source->short_isrs, mt, &hidden);
			continue;
		}
		view.digest = hash_int(view.digest, (int64_t)digest_of_topic(mt));
		view.n_lagging += lagging_in_topic(mt);
		add_to_bucket(&view, mt);
	}
	view.has_hidden_fault = hidden.n > 0;
	view.n_lagging += hidden.n;
	view.digest += hidden.digest;
	return view;
}

bool view_is_newer(const struct cache_view *a, const struct cache_view *b)
{
	bool is_ahead = false;

	for (int i = 0; i < TOPIC_BUCKETS; i++) {
		const struct topic_bucket *of_a = &a->buckets[i], *of_b = &b->buckets[i];

		if (of_a->shape != of_b->shape || of_a->epochs < 0 || of_b->epochs < 0)
			continue;
		if (of_a->epochs < of_b->epochs)
			return false;
		is_ahead |= of_a->epochs > of_b->epochs;
	}
	return is_ahead;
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

/* Rule S10. A topic with a short ISR is always among them, so that no source can hide the fault. */
void sample_choose(struct source_check *source, const struct metadata *md)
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
	/* Rule S9. */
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
	/* A sample would end the peer's contradiction, although the peer may be right. */
	bool contradicts =
		br && br->view.has_hidden_fault && !view_is_newer(&sched->source.view, &br->view);
	bool is_whole = must_list_all(&sched->source, id) || contradicts;

	if (br)
		br->is_asked_whole = is_whole;
	if (br && is_whole)
		sched->source.whole_asked = br->slots[POLL_PEER_METADATA].timer.sent;
	return is_whole || sched->source.compares_all ? NULL : &sched->source.sample;
}

void sample_compare_whole(struct schedule *sched)
{
	sched->source.whole = WHOLE_FIRST;
	for (size_t i = 0; i < sched->n_brokers; i++)
		sched->brokers[i]->is_asked_whole = false;
}

void schedule_begin_whole(struct schedule *sched)
{
	sched->source.begins_whole = true;
}

bool sample_owes_whole(const struct source_check *source, const struct polled_broker *br)
{
	return must_list_all(source, br->id) &&
		(!br->is_asked_whole || br->slots[POLL_PEER_METADATA].is_open);
}

/* A peer rests for the size of its last answer, which would delay the next confirmation. */
void sample_end_whole(struct schedule *sched)
{
	for (size_t i = 0; sched->source.whole == WHOLE_BOTH && i < sched->n_brokers; i++)
		if (sched->brokers[i]->is_asked_whole)
			sched->brokers[i]->slots[POLL_PEER_METADATA].timer.due = (mono_ms){ 0 };
	sched->source.whole = WHOLE_NONE;
}

/* One peer can't outvote the source, so a hidden fault needs the second peer's answer too. */
void sample_take_whole(struct schedule *sched, struct polled_broker *br,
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
	sample_end_whole(sched);
	slot_plan(sched, &br->slots[POLL_PEER_METADATA], 0, now); /* no rest for its size */
}
