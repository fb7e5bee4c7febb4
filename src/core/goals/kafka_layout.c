/* SPDX-License-Identifier: Apache-2.0 */
/* Places replicas round-robin, with the results of Kafka's AdminUtils.assignReplicasToBrokers. */
#include "kafka_layout.h"

#include <assert.h>
#include <stdlib.h>

#include "base/hash.h"
#include "base/mem.h"
#include "base/str.h"

/* Java compares UTF-16, where U+E000 to U+FFFF come after all higher code points. */
static int java_weight(char c)
{
	int byte = (unsigned char)c;

	return byte == 0xee || byte == 0xef ? byte + 0x100 : byte;
}

static int by_id(const void *a, const void *b)
{
	const struct layout_broker *x = a, *y = b;

	return ids_cmp(&x->id, &y->id);
}

static int by_rack(const void *a, const void *b)
{
	const struct layout_broker *x = a, *y = b;

	for (size_t i = 0; x->rack[i] || y->rack[i]; i++)
		if (x->rack[i] != y->rack[i])
			return java_weight(x->rack[i]) - java_weight(y->rack[i]);
	return by_id(a, b);
}

static int by_rank(const void *a, const void *b)
{
	const struct layout_broker *x = a, *y = b;

	if (x->rank != y->rank)
		return x->rank < y->rank ? -1 : 1;
	return by_rack(a, b);
}

struct kafka_layout kafka_layout_of(struct layout_broker *brokers, size_t n)
{
	struct kafka_layout layout = { .ring = brokers, .n = n, .n_racks = 1 };

	if (n == 0 || !brokers[0].rack)
		return layout;
	qsort(brokers, n, sizeof(*brokers), by_rack);
	brokers[0].rank = 0;
	for (size_t i = 1; i < n; i++) {
		bool is_new_rack = !str_same(brokers[i].rack, brokers[i - 1].rack);

		brokers[i].rank = is_new_rack ? 0 : brokers[i - 1].rank + 1;
		layout.n_racks += is_new_rack;
	}
	qsort(brokers, n, sizeof(*brokers), by_rank);
	return layout;
}

/* A rack gets a second replica only after every rack has one. */
static bool is_free(const struct kafka_layout *layout, const size_t *taken, size_t n, size_t place)
{
	for (size_t i = 0; i < n; i++) {
		if (taken[i] == place)
			return false;
		if (n < layout->n_racks &&
			str_same(layout->ring[taken[i]].rack, layout->ring[place].rack))
			return false;
	}
	return true;
}

void kafka_layout_replicas(
	const struct kafka_layout *layout, int32_t partition, size_t factor, int32_t *out)
{
	size_t n = layout->n, taken[REPLICAS_MAX];

	assert(factor > 0 && factor <= n && factor <= REPLICAS_MAX);
	uint64_t step = (layout->shift + (uint64_t)partition / n) * layout->n_racks;

	taken[0] = (size_t)((layout->start + (uint64_t)partition) % n);
	for (size_t i = 1; i < factor; i++) {
		do
			taken[i] = (taken[0] + 1 + (size_t)(step++ % (n - 1))) % n;
		while (!is_free(layout, taken, i, taken[i]));
	}
	for (size_t i = 0; i < factor; i++)
		out[i] = layout->ring[taken[i]].id;
}

/* Kafka's tool drops the other brokers silently, and ignores the order of the list. */
static size_t live_brokers(struct plan *plan, const struct goal *goal, const struct cluster *cl,
	struct layout_broker *out)
{
	size_t n = 0;

	for (size_t i = 0; i < goal->brokers.n; i++) {
		int32_t id = goal->brokers.v[i];
		const struct broker *br = cluster_broker_find(cl, id);

		if (!br)
			plan_report_broker(plan, id, SEVERITY_ERROR, "unknown-broker",
				"The cluster has no broker %d. Remove it from the broker list.",
				id);
		else if (!br->up)
			plan_report_broker(plan, id, SEVERITY_WARNING, "broker-left-out",
				"Broker %d was down when this plan was made, so the plan places no "
				"replica on it.",
				id);
		else if (disks_are_cordoned(br->disks))
			plan_report_broker(plan, id, SEVERITY_WARNING, "broker-left-out",
				"All log dirs of broker %d are cordoned, so the plan places no "
				"replica on it.",
				id);
		else
			out[n++] = (struct layout_broker){ id,
				.rack = goal->ignores_racks ? NULL : br->info.rack };
	}
	qsort(out, n, sizeof(*out), by_id);
	return n;
}

static bool check_racks(struct plan *plan, const struct layout_broker *brokers, size_t n)
{
	struct ids rackless = { 0 };

	for (size_t i = 0; i < n; i++)
		if (!brokers[i].rack)
			ids_push(&rackless, brokers[i].id);
	bool is_mixed = rackless.n > 0 && rackless.n < n;

	if (is_mixed)
		plan_report(plan, NULL, SEVERITY_ERROR, "mixed-racks",
			"%s %s %s no rack, unlike the rest of the list. Set broker.rack on every "
			"broker, or ignore racks with --disable-rack-aware.",
			rackless.n == 1 ? "Broker" : "Brokers", ids_listed(&rackless, 10, plan->ar),
			rackless.n == 1 ? "has" : "have");
	ids_fini(&rackless);
	return !is_mixed;
}

static size_t largest_factor(const struct topic *tp)
{
	int32_t replicas[REPLICAS_MAX];
	size_t largest = 0;

	for (size_t i = 0; i < tp->n_parts; i++) {
		size_t factor = partition_target(&tp->parts[i], replicas);

		if (factor > largest)
			largest = factor;
	}
	return largest;
}

/* Reports why a topic can't be laid out on `n` brokers, and then returns NULL. */
static const struct topic *usable_topic(
	struct plan *plan, const struct cluster *cl, const char *name, size_t n)
{
	const struct plan_entry where = { .topic = name, .partition = -1 };
	const struct topic *tp = cluster_topic_find(cl, name);
	size_t factor = tp ? largest_factor(tp) : 0;

	if (!tp)
		plan_report(plan, &where, SEVERITY_ERROR, "unknown-topic",
			"The cluster has no topic %s. Correct the name or remove it.", name);
	else if (factor == 0)
		plan_report(plan, &where, SEVERITY_ERROR, "unreadable-topic",
			"The replicas of this topic are unknown. Plan without this topic.");
	else if (factor > n)
		plan_report(plan, &where, SEVERITY_ERROR, "too-few-brokers",
			"The replication factor is %zu, but the list has %s. Add brokers to the "
			"list.",
			factor, str_counted(plan->ar, n, "live broker"));
	else
		return tp;
	return NULL;
}

static void add_topic(struct plan *plan, const struct kafka_layout *layout, const struct topic *tp)
{
	int32_t from[REPLICAS_MAX], replicas[REPLICAS_MAX];
	struct plan_entry entry = { .topic = tp->name, .replicas = replicas, .from = from };

	for (size_t i = 0; i < tp->n_parts; i++) {
		entry.partition = tp->parts[i].id;
		entry.n_replicas = entry.n_from = partition_target(&tp->parts[i], from);
		if (entry.n_replicas == 0)
			continue;
		kafka_layout_replicas(layout, entry.partition, entry.n_replicas, replicas);
		plan_set(plan, &entry);
	}
}

/*
 * Each topic starts where the previous topic ended, so small topics don't pile up on one broker.
 * The first topic starts at the hash of its name, so that plans for single topics don't either.
 */
static void add_topics(struct plan *plan, const struct goal *goal, const struct cluster *cl,
	struct kafka_layout layout)
{
	size_t n_topics = goal->topics ? goal->topics->n : cl->n_topics;
	uint64_t turn = 0;

	for (size_t i = 0; i < n_topics; i++) {
		const char *name = goal->topics ? goal->topics->v[i] : cl->topics[i]->name;
		const struct topic *tp = usable_topic(plan, cl, name, layout.n);

		if (!tp)
			continue;
		if (i == 0)
			turn = hash_text(HASH_START, name) % UINT32_MAX;
		layout.start = goal->start >= 0 ? (uint64_t)goal->start : turn % layout.n;
		layout.shift =
			goal->shift >= 0 ? (uint64_t)goal->shift : turn / layout.n % layout.n;
		turn += tp->n_parts;
		add_topic(plan, &layout, tp);
		if (goal->start < 0 || goal->shift < 0)
			plan_report(plan, &(struct plan_entry){ .topic = name, .partition = -1 },
				SEVERITY_INFO, "layout", "The layout uses --start %d --shift %d.",
				(int)layout.start, (int)layout.shift);
	}
}

void kafka_layout_plan(struct plan *plan, const struct goal *goal, const struct plan_facts *fa)
{
	struct layout_broker *brokers = mem_array(goal->brokers.n, sizeof(*brokers));
	size_t n = live_brokers(plan, goal, fa->cl, brokers);

	if (check_racks(plan, brokers, n))
		add_topics(plan, goal, fa->cl, kafka_layout_of(brokers, n));
	mem_free(&brokers);
}
