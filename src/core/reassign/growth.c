/* SPDX-License-Identifier: Apache-2.0 */
/* Measures produce rates and copy rates from the sizes that brokers report. */
#include "core/reassign/growth.h"

#include "base/array.h"
#include "base/map.h"
#include "base/str.h"
#include "core/rates/rates.h"
#include "core/throttles/throttle.h"

/* Bytes gained, until they cover enough time for a rate. */
struct window {
	int64_t bytes;
	dur_ms time;
};

struct partition_growth {
	int64_t size, rate;
	mono_ms seen;              /* {0}: never */
	struct window window, all; /* `all` is for the mean */
	int32_t leader;
	bool has_rate, is_estimated;
};

struct topic_growth {
	struct identity identity;
	size_t n;
	struct partition_growth parts[]; /* in the order of the topic's */
};

struct broker_growth {
	int32_t id;
	mono_ms seen;
	dur_ms measured;    /* for the means */
	struct map *copies; /* "partition topic" to the last size of a replica being added */
	struct window window;
	bool is_past_burst;
	int64_t highest_rate; /* 0: none */
};

struct growth {
	struct map *topics;
	uint64_t topics_gen;
	struct broker_growth *brokers; /* sorted by id */
	size_t n_brokers;
};

struct growth *growth_new(void)
{
	struct growth *gr = mem_zalloc(sizeof(*gr));

	gr->topics = map_new();
	return gr;
}

void growth_free(struct growth **pp)
{
	if (!*pp)
		return;
	for (size_t i = 0; i < (*pp)->n_brokers; i++)
		map_free(&(*pp)->brokers[i].copies, map_free_block);
	mem_free(&(*pp)->brokers);
	map_free(&(*pp)->topics, map_free_block);
	mem_free(pp);
}

/* Returns true with a rate, and starts again, when the window is long enough. */
static bool window_add(struct window *window, int64_t bytes, dur_ms time, int64_t *rate)
{
	window->bytes = disk_bytes_plus(window->bytes, bytes);
	window->time += time;
	if (window->time < QUOTA_WINDOW_MS)
		return false;
	*rate = (int64_t)((double)window->bytes * 1000 / (double)window->time);
	*window = (struct window){ 0 };
	return true;
}

static bool is_current(const struct topic_growth *topic, const struct topic *tp)
{
	return topic && !topic_replaces(tp, &topic->identity) && topic->n == tp->n_parts;
}

static struct topic_growth *topic_of(struct growth *gr, const struct topic *tp)
{
	struct topic_growth *topic = map_find(gr->topics, tp->name);

	if (!is_current(topic, tp)) {
		topic = mem_zalloc(sizeof(*topic) + tp->n_parts * sizeof(*topic->parts));
		topic->n = tp->n_parts;
		map_free_block(map_set(gr->topics, tp->name, topic));
	}
	topic->identity = tp->identity;
	return topic;
}

/* The broker has reported more often than growth_sample was called. */
static bool is_gap(const struct broker *br, mono_ms last)
{
	return !last.ms ||
		mono_since(br->disks_fact.seen, last) > 2 * br->disks->apart + TRAFFIC_ON_VIEW_MS;
}

/* Once retention hides bytes, the earlier sizes may have hidden some too. */
static void add_to_mean(struct partition_growth *part, struct rate rate, struct window gained)
{
	if (rate.is_estimate && rate.per_s >= 0) {
		double bytes = rate.per_s * (double)gained.time / 1000;

		part->all = part->is_estimated ? part->all : (struct window){ 0 };
		part->is_estimated = true;
		gained.bytes = bytes < (double)INT64_MAX / 2 ? (int64_t)bytes : -1;
	}
	if (gained.bytes >= 0)
		part->all = (struct window){ disk_bytes_plus(part->all.bytes, gained.bytes),
			part->all.time + gained.time };
}

/* A time in which retention shrank the log, or the leader changed, says nothing about writes. */
static void sample_leader(
	struct partition_growth *part, const struct broker *br, const struct disk_replica *re)
{
	dur_ms time = mono_since(br->disks_fact.seen, part->seen);
	int64_t size = re->size_bytes;

	if (part->leader == br->id && is_gap(br, part->seen))
		part->all = (struct window){ 0 };
	else if (part->leader == br->id && time > 0)
		add_to_mean(
			part, rate_of_replica(br, re), (struct window){ size - part->size, time });
	if (part->seen.ms && time > 0 && part->leader == br->id && size >= part->size)
		part->has_rate |= window_add(&part->window, size - part->size, time, &part->rate);
	part->seen = br->disks_fact.seen;
	part->leader = br->id;
	part->size = size;
}

/* Stores the size in `now`, and returns the bytes gained since `before`. */
static int64_t sample_copy(const struct map *before, struct map *now, const struct disk_replica *re)
{
	char key[ZNODE_NAME_MAX + UNITS_TEXT_MAX];
	const int64_t *size;

	str_printf(key, sizeof(key), "%d %s", re->partition, re->topic);
	size = map_find(before, key);
	map_free_block(map_set(now, key, mem_dup(&re->size_bytes, sizeof(re->size_bytes))));
	return size ? re->size_bytes - *size : 0;
}

/* Also true if a config is unknown. */
static bool may_limit(const struct cluster *cl, const struct topic *tp, int32_t partition,
	int32_t broker, bool as_leader)
{
	struct throttle_list list;
	int64_t rate;
	bool is_limited;

	if (throttle_rate_on(
		    cl, broker, as_leader ? THROTTLE_LEADER_RATE : THROTTLE_FOLLOWER_RATE, &rate) &&
		rate == INT64_MAX)
		return false;
	is_limited = !throttle_list_of(tp,
			     as_leader ? THROTTLE_LEADER_LIST : THROTTLE_FOLLOWER_LIST, &list) ||
		throttle_list_has(&list, partition, broker);
	throttle_list_fini(&list);
	return is_limited;
}

/* A throttled rate says nothing about the broker. The first window covers only a part of a copy. */
static void add_copied(struct broker_growth *broker, int64_t bytes, dur_ms time, bool has_throttle)
{
	int64_t rate;

	if (map_count(broker->copies) == 0 || time < 0 || has_throttle) {
		broker->window = (struct window){ 0 };
		broker->is_past_burst = false;
	} else if (window_add(&broker->window, bytes, time, &rate)) {
		if (broker->is_past_burst && rate > broker->highest_rate)
			broker->highest_rate = rate;
		broker->is_past_burst = true;
	}
}

static void sample_broker(struct growth *gr, struct broker_growth *broker, const struct cluster *cl,
	const struct broker *br)
{
	struct map *copies = map_new();
	struct topic_growth *topic = NULL;
	const struct topic *tp = NULL;
	int64_t copied = 0;
	bool has_throttle = false;

	for (size_t i = 0; i < br->disks->n_replicas; i++) {
		const struct disk_replica *re = &br->disks->replicas[i];
		const struct partition *pt;

		if (i == 0 || re->topic != re[-1].topic) {
			tp = cluster_topic_find(cl, re->topic);
			topic = tp ? topic_of(gr, tp) : NULL;
		}
		pt = topic_partition_find(tp, re->partition);
		if (!pt || re->is_future || re->size_bytes < 0)
			continue;
		if (pt->leader == br->id)
			sample_leader(&topic->parts[pt - tp->parts], br, re);
		else if (ids_has(partition_adding(pt), pt->n_adding, br->id) &&
			!ids_has(pt->isr, pt->n_isr, br->id)) {
			copied = disk_bytes_plus(copied, sample_copy(broker->copies, copies, re));
			has_throttle = has_throttle || may_limit(cl, tp, pt->id, br->id, false) ||
				may_limit(cl, tp, pt->id, pt->leader, true);
		}
	}
	add_copied(broker, copied, mono_since(br->disks_fact.seen, broker->seen), has_throttle);
	map_free(&broker->copies, map_free_block);
	broker->copies = copies;
	broker->measured = is_gap(br, broker->seen)
		? 0
		: broker->measured + mono_since(br->disks_fact.seen, broker->seen);
	broker->seen = br->disks_fact.seen;
}

static void forget_deleted(struct growth *gr, const struct cluster *cl)
{
	struct map_iter it = map_iter(gr->topics);
	const char *name;

	while (map_next(&it, &name, NULL))
		if (!cluster_topic_find(cl, name))
			map_free_block(map_remove(gr->topics, name));
	gr->topics_gen = cl->topics_gen;
}

void growth_sample(struct growth *gr, const struct cluster *cl)
{
	if (gr->topics_gen != cl->topics_gen)
		forget_deleted(gr, cl);
	for (size_t b = 0; b < cl->n_brokers; b++) {
		const struct broker *br = cl->brokers[b];
		size_t at = lower_bound(i, gr->n_brokers, gr->brokers[i].id < br->id);

		if (!br->disks || br->disks_fact.know != KNOW_PRESENT)
			continue;
		if (at == gr->n_brokers || gr->brokers[at].id != br->id) {
			array_insert(gr->brokers, gr->n_brokers, at);
			gr->brokers[at] =
				(struct broker_growth){ .id = br->id, .copies = map_new() };
		}
		if (gr->brokers[at].seen.ms != br->disks_fact.seen.ms)
			sample_broker(gr, &gr->brokers[at], cl, br);
	}
}

const struct topic_growth *growth_topic(const struct growth *gr, const struct topic *tp)
{
	const struct topic_growth *topic = gr ? map_find(gr->topics, tp->name) : NULL;

	return is_current(topic, tp) ? topic : NULL;
}

int64_t growth_writes(const struct topic_growth *topic, size_t at)
{
	return topic && topic->parts[at].has_rate ? topic->parts[at].rate : -1;
}

int64_t growth_mean(const struct topic_growth *topic, size_t at)
{
	struct window all = topic ? topic->parts[at].all : (struct window){ 0 };

	return all.time < GAUGE_LEAST_MS ? -1
					 : (int64_t)((double)all.bytes * 1000 / (double)all.time);
}

void growth_restart(struct growth *gr)
{
	void *value;

	for (struct map_iter it = map_iter(gr->topics); map_next(&it, NULL, &value);) {
		struct topic_growth *topic = value;

		for (size_t i = 0; i < topic->n; i++)
			topic->parts[i].all = (struct window){ 0 };
	}
	for (size_t i = 0; i < gr->n_brokers; i++)
		gr->brokers[i].measured = 0;
}

static dur_ms measured_on(const struct growth *gr, int32_t id)
{
	size_t at = gr ? lower_bound(i, gr->n_brokers, gr->brokers[i].id < id) : 0;

	return gr && at < gr->n_brokers && gr->brokers[at].id == id ? gr->brokers[at].measured : 0;
}

const struct broker *growth_unmeasured(const struct growth *gr, const struct cluster *cl)
{
	const struct broker *found = NULL;

	for (size_t i = 0; i < cl->n_brokers && (!found || found->disks); i++)
		if (cl->brokers[i]->up && measured_on(gr, cl->brokers[i]->id) < GROWTH_LEAST_MS)
			found = cl->brokers[i];
	return found;
}

dur_ms growth_measured(const struct growth *gr, const struct cluster *cl)
{
	dur_ms least = -1;

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->up)
			least = dur_sooner(least, measured_on(gr, cl->brokers[i]->id));
	return least < GROWTH_LEAST_MS ? 0 : least;
}

int64_t growth_copy_rate(const struct growth *gr, int32_t broker)
{
	for (size_t i = 0; gr && i < gr->n_brokers; i++)
		if (gr->brokers[i].id == broker && gr->brokers[i].highest_rate > 0)
			return gr->brokers[i].highest_rate;
	return -1;
}
