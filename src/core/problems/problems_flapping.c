/* SPDX-License-Identifier: Apache-2.0 */
/* Finds replicas that keep leaving their ISR. A move or a restart begins the count again. */
#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "problems_parts.h"

enum {
	FLAPPING_RETURNS = 3,
	CALM_MS = 300000, /* without a change; then the count ends */
	SWEEP_MS = 30000,
	FLAP_KEY_MAX = ZNODE_NAME_MAX + 2 * UNITS_TEXT_MAX
};

struct dropped_replica {
	char *topic;
	int32_t partition, broker;
	uint32_t n_returns;
	bool is_out;
	wall_ms first_drop;
	mono_ms changed;
};

static void free_replica(void *value)
{
	struct dropped_replica *replica = value;

	mem_free(&replica->topic);
	mem_free(&replica);
}

static const char *key_of(char key[FLAP_KEY_MAX], const struct transition *tr, int32_t broker)
{
	str_printf(key, FLAP_KEY_MAX, "%d %d %s", broker, tr->partition, tr->topic);
	return key;
}

static void forget(struct flaps *flaps, const char *key)
{
	struct dropped_replica *replica = map_remove(flaps->replicas, key);

	if (!replica)
		return;
	flaps->has_news |= replica->n_returns >= FLAPPING_RETURNS;
	free_replica(replica);
}

static void take_drop(struct flaps *flaps, const struct transition *tr, int32_t broker, mono_ms now)
{
	char key[FLAP_KEY_MAX];
	struct dropped_replica *replica = map_find(flaps->replicas, key_of(key, tr, broker));

	if (!replica) {
		replica = mem_zalloc(sizeof(*replica));
		*replica = (struct dropped_replica){ .topic = mem_strdup(tr->topic),
			.partition = tr->partition,
			.broker = broker,
			.first_drop = tr->at };
		map_set(flaps->replicas, key, replica);
	}
	replica->is_out = true;
	replica->changed = now;
}

static void take_member(
	struct flaps *flaps, const struct transition *tr, int32_t broker, mono_ms now)
{
	char key[FLAP_KEY_MAX];
	struct dropped_replica *replica = map_find(flaps->replicas, key_of(key, tr, broker));

	if (!replica || !replica->is_out)
		return;
	replica->is_out = false;
	replica->changed = now;
	replica->n_returns++;
	flaps->has_news |= replica->n_returns >= FLAPPING_RETURNS;
}

static void take_isr(
	struct flaps *flaps, const struct cluster *cl, const struct transition *tr, mono_ms now)
{
	const struct topic *tp = cluster_topic_find(cl, tr->topic);
	const struct partition *pt = topic_partition_find(tp, tr->partition);

	if (!pt || tp->deleting)
		return;
	for (size_t i = 0; i < pt->n_replicas; i++) {
		int32_t broker = pt->ids[i];
		bool is_added = ids_has(partition_adding(pt), pt->n_adding, broker);

		if (is_added || cluster_broker_alive(cl, broker) != KNOW_PRESENT)
			continue;
		if (ids_has(tr->after.ids, tr->after.n_ids, broker))
			take_member(flaps, tr, broker, now);
		else if (ids_has(tr->before.ids, tr->before.n_ids, broker))
			take_drop(flaps, tr, broker, now);
	}
}

static void forget_broker(struct flaps *flaps, int32_t broker)
{
	const char *key;
	void *value;

	for (struct map_iter it = map_iter(flaps->replicas); map_next(&it, &key, &value);)
		if (((struct dropped_replica *)value)->broker == broker)
			forget(flaps, key);
}

void flaps_take(
	struct flaps *flaps, const struct cluster *cl, const struct transition *tr, mono_ms now)
{
	char key[FLAP_KEY_MAX];

	if (tr->kind == TRANSITION_ISR) {
		take_isr(flaps, cl, tr, now);
	} else if (tr->kind == TRANSITION_BROKER_DOWN) {
		forget_broker(flaps, tr->broker);
	} else if (tr->kind == TRANSITION_ASSIGNMENT) {
		for (uint32_t i = 0; i < tr->before.n_ids; i++)
			forget(flaps, key_of(key, tr, tr->before.ids[i]));
	}
}

dur_ms flaps_wait(const struct flaps *flaps, mono_ms now)
{
	if (map_count(flaps->replicas) == 0)
		return -1;
	return dur_longer(SWEEP_MS - mono_since(now, flaps->swept), 0);
}

static void sweep(struct flaps *flaps, const struct cluster *cl, mono_ms now)
{
	const char *key;
	void *value;

	flaps->swept = now;
	for (struct map_iter it = map_iter(flaps->replicas); map_next(&it, &key, &value);) {
		const struct dropped_replica *replica = value;
		bool is_calm = mono_since(now, replica->changed) >= CALM_MS;

		if (is_calm || !cluster_topic_find(cl, replica->topic))
			forget(flaps, key);
	}
}

bool flaps_update(struct flaps *flaps, const struct cluster *cl, mono_ms now)
{
	if (flaps_wait(flaps, now) == 0)
		sweep(flaps, cl, now);
	bool has_news = flaps->has_news;

	flaps->has_news = false;
	return has_news;
}

void flaps_clear(struct flaps *flaps)
{
	map_clear(flaps->replicas, free_replica);
	flaps->swept.ms = 0;
}

void scan_flaps(const struct problem_scan *scan)
{
	void *value;

	for (struct map_iter it = map_iter(scan->flaps->replicas); map_next(&it, NULL, &value);) {
		const struct dropped_replica *replica = value;
		struct sighting si = { .kind = PROBLEM_FLAPPING,
			.topic = replica->topic,
			.partition = replica->partition,
			.broker = replica->broker,
			.since = replica->first_drop };

		if (replica->n_returns >= FLAPPING_RETURNS)
			problems_see(scan->tr, &si,
				"The replica has left and rejoined the ISR %u times while its "
				"broker was up.",
				replica->n_returns);
	}
}
