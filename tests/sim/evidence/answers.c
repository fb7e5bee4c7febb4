/* SPDX-License-Identifier: Apache-2.0 */
/* Encodes the answers of a broker. It offers one version of each API, and has no consumer group. */
#include <assert.h>

#include "base/array.h"
#include "evidence.h"
#include "wire/header.h"

enum { UNKNOWN_TOPIC = 3, LEADER_NOT_AVAILABLE = 5, NOT_CONTROLLER = 41 };
enum { KEY_CONFIGS = 32, KEY_REASSIGNMENTS = 46, KEY_QUORUM = 55, KEY_VERSIONS = 18 };
enum { RESOURCE_TOPIC = 2, FROM_TOPIC = 1, FROM_DEFAULT = 5, FIRST_VOTER = 101, VOTERS = 3 };

static const char cluster_id[] = "simulated-cluster-0001";

struct request {
	struct history *history;
	const struct true_cluster *cluster;
	const struct true_state *truth, *cache;
	int64_t applied;
	int broker;
	struct wire_reader in;
	char name[256]; /* the last one that was taken */
	struct wire_writer *out;
};

struct api {
	const char *name;
	int16_t key, version;
	bool is_flexible, needs_kraft;
	void (*answer)(struct request *request);
};

static int32_t id_of(const struct request *request, int broker)
{
	return broker == NOBODY ? -1 : request->cluster->first_id + broker;
}

static void put_text(struct request *request, const char *text)
{
	wire_put_string(request->out, text, "text");
}

static void put_count(struct request *request, int n)
{
	wire_put_count(request->out, (size_t)n, "count");
}

/* -1: null. */
static int take_count(struct request *request)
{
	if (request->in.is_flexible)
		return (int)wire_get_uvarint(&request->in, "count") - 1;
	return wire_get_i32(&request->in, "count");
}

static void take_name(struct request *request)
{
	struct wire_span name = wire_get_string(&request->in, "name");

	memcpy(request->name, name.s, name.n);
	request->name[name.n] = '\0';
}

static int compare_name(const void *name, const void *topic)
{
	return strcmp(name, ((const struct true_topic *)topic)->name);
}

/* -1: the state lacks the topic. */
static int take_topic(struct request *request, const struct true_state *state)
{
	const struct true_cluster *cluster = request->cluster;

	take_name(request);
	const struct true_topic *topic = bsearch(request->name, cluster->topics,
		(size_t)cluster->n_topics, sizeof(*topic), compare_name);

	if (!topic || !state->has_topic[topic - cluster->topics])
		return -1;
	return (int)(topic - cluster->topics);
}

static const struct true_partition *partition_of(
	const struct request *request, const struct true_state *state, int topic, int number)
{
	return &state->partitions[request->cluster->topics[topic].first + number];
}

/* In the order of the replicas. */
static void put_ids(struct request *request, const struct true_partition *partition, unsigned set)
{
	put_count(request, __builtin_popcount(set & replicas_of(partition)));
	for (int i = 0; i < partition->n_replicas; i++)
		if (set & bit(partition->replicas[i]))
			wire_put_i32(request->out, id_of(request, partition->replicas[i]));
}

static void put_address(struct request *request, int broker)
{
	char host[32];

	str_printf(host, sizeof(host), "kafka-%d.test", id_of(request, broker));
	wire_put_i32(request->out, id_of(request, broker));
	put_text(request, host);
	wire_put_i32(request->out, FIRST_PORT + broker);
	put_text(request, NULL); /* the rack */
}

/* ---- from the cache ---- */

static void put_topic(struct request *request, int topic, const char *name)
{
	const struct true_state *cache = request->cache;
	int n = topic >= 0 ? request->cluster->topics[topic].n_partitions : 0;
	uint8_t id[WIRE_UUID_BYTES] = { n > 0, n > 0 ? (uint8_t)topic : 0 };

	wire_put_i16(request->out, n > 0 ? 0 : UNKNOWN_TOPIC);
	put_text(request, name);
	wire_put_uuid(request->out, id);
	wire_put_bool(request->out, false); /* internal */
	put_count(request, n);
	for (int number = 0; number < n; number++) {
		const struct true_partition *part = partition_of(request, cache, topic, number);

		wire_put_i16(request->out, part->leader == NOBODY ? LEADER_NOT_AVAILABLE : 0);
		wire_put_i32(request->out, number);
		wire_put_i32(request->out, id_of(request, part->leader));
		wire_put_i32(request->out, part->epoch);
		put_ids(request, part, ~0u);
		put_ids(request, part, part->isr);
		put_ids(request, part, cache->unregistered);
		wire_put_tags(request->out);
	}
	wire_put_i32(request->out, INT32_MIN); /* the rights */
	wire_put_tags(request->out);
}

static void put_topics(struct request *request)
{
	const struct true_cluster *cluster = request->cluster;
	int n_named = take_count(request), n_all = 0;
	uint8_t id[WIRE_UUID_BYTES];

	for (int topic = 0; topic < cluster->n_topics; topic++)
		n_all += request->cache->has_topic[topic];
	put_count(request, n_named < 0 ? n_all : n_named);
	for (int topic = 0; n_named < 0 && topic < cluster->n_topics; topic++)
		if (request->cache->has_topic[topic])
			put_topic(request, topic, cluster->topics[topic].name);
	for (int i = 0; i < n_named; i++) {
		wire_get_uuid(&request->in, id, "topic id");
		put_topic(request, take_topic(request, request->cache), request->name);
		wire_skip_tags(&request->in);
	}
}

static void answer_metadata(struct request *request)
{
	unsigned unregistered = request->cache->unregistered;

	wire_put_i32(request->out, 0);
	put_count(request, request->cluster->n_brokers - __builtin_popcount(unregistered));
	for (int broker = 0; broker < request->cluster->n_brokers; broker++) {
		if (unregistered & bit(broker))
			continue;
		put_address(request, broker);
		wire_put_tags(request->out);
	}
	put_text(request, cluster_id);
	wire_put_i32(request->out, id_of(request, request->cache->controller));
	put_topics(request);
	wire_put_i32(request->out, INT32_MIN); /* the rights */
	wire_put_tags(request->out);
}

size_t answer_metadata_bytes(const struct true_cluster *cluster)
{
	size_t bytes = 0;

	for (const struct true_topic *tp = cluster->topics;
		tp < cluster->topics + cluster->n_topics; tp++)
		bytes += 26 + strlen(tp->name) + 40 * (size_t)tp->n_partitions;
	return bytes;
}

static void answer_cluster(struct request *request)
{
	wire_put_i32(request->out, 0);
	wire_put_i16(request->out, 0);
	put_text(request, NULL);
	wire_put_i8(request->out, 1); /* the endpoints of brokers */
	put_text(request, cluster_id);
	wire_put_i32(request->out, id_of(request, request->cache->controller));
	put_count(request, request->cluster->n_brokers);
	for (int broker = 0; broker < request->cluster->n_brokers; broker++) {
		put_address(request, broker);
		wire_put_bool(request->out, request->cache->unregistered & bit(broker));
		wire_put_tags(request->out);
	}
	wire_put_i32(request->out, INT32_MIN);
	wire_put_tags(request->out);
}

/* ---- from the controller ---- */

static int count_moves(const struct request *request, const struct true_state *state, int topic)
{
	int n = 0;

	for (int number = 0; number < request->cluster->topics[topic].n_partitions; number++)
		n += has_outage(request->cluster, state, topic, number, OUTAGE_MOVING);
	return n;
}

static void put_moves(struct request *request, const struct true_state *state, int topic)
{
	put_text(request, request->cluster->topics[topic].name);
	put_count(request, count_moves(request, state, topic));
	for (int number = 0; number < request->cluster->topics[topic].n_partitions; number++) {
		const struct true_partition *part = partition_of(request, state, topic, number);

		if (part->adding == NOBODY)
			continue;
		wire_put_i32(request->out, number);
		put_ids(request, part, ~0u);
		put_ids(request, part, bit(part->adding));
		put_ids(request, part, bit(part->removing));
		wire_put_tags(request->out);
	}
	wire_put_tags(request->out);
}

/* A controller without ZooKeeper doesn't learn of its successor. */
static void answer_reassignments(struct request *request)
{
	bool is_cut_off = request->truth->cut_off & bit(request->broker);
	const struct true_state *state = is_cut_off ? request->cache : request->truth;
	bool is_controller = request->cluster->is_kraft || request->broker == state->controller;
	int n = 0;

	wire_put_i32(request->out, 0);
	wire_put_i16(request->out, is_controller ? 0 : NOT_CONTROLLER);
	put_text(request, NULL);
	for (int topic = 0; is_controller && topic < request->cluster->n_topics; topic++)
		n += count_moves(request, state, topic) > 0;
	put_count(request, n);
	for (int topic = 0; n > 0 && topic < request->cluster->n_topics; topic++)
		if (count_moves(request, state, topic) > 0)
			put_moves(request, state, topic);
	wire_put_tags(request->out);
}

static void answer_quorum(struct request *request)
{
	int64_t end = offset_at(request->truth, request->history->sim->now) + 1;
	int64_t fetched = sim_wall(request->history->sim).ms;

	wire_put_i16(request->out, 0);
	put_count(request, 1);
	put_text(request, "__cluster_metadata");
	put_count(request, 1);
	wire_put_i32(request->out, 0); /* the partition */
	wire_put_i16(request->out, 0);
	wire_put_i32(request->out, FIRST_VOTER); /* the leader */
	wire_put_i32(request->out, 1);           /* its epoch */
	wire_put_i64(request->out, end);
	put_count(request, VOTERS);
	for (int voter = 0; voter < VOTERS; voter++) {
		wire_put_i32(request->out, FIRST_VOTER + voter);
		wire_put_i64(request->out, end);
		wire_put_i64(request->out, fetched);
		wire_put_i64(request->out, fetched);
		wire_put_tags(request->out);
	}
	put_count(request, 0); /* observers */
	for (int depth = 0; depth < 3; depth++)
		wire_put_tags(request->out);
}

/* ---- from the broker itself, or from ZooKeeper ---- */

static void put_config(struct request *request, const char *key, const char *value, int8_t source)
{
	put_text(request, key);
	put_text(request, value);
	wire_put_bool(request->out, false); /* read-only */
	wire_put_i8(request->out, source);
	wire_put_bool(request->out, false); /* sensitive */
	put_count(request, 0);              /* synonyms */
}

static void put_topic_configs(struct request *request)
{
	const struct true_state *state =
		request->cluster->is_kraft ? request->cache : request->truth;
	int topic = take_topic(request, state);

	wire_put_i16(request->out, topic >= 0 ? 0 : UNKNOWN_TOPIC);
	put_text(request, NULL);
	wire_put_i8(request->out, RESOURCE_TOPIC);
	put_text(request, request->name);
	put_count(request, topic >= 0 ? 2 : 0);
	if (topic < 0)
		return;
	char min_isr[] = { (char)('0' + request->cluster->topics[topic].min_isr), '\0' };

	put_config(request, "min.insync.replicas", min_isr, FROM_TOPIC);
	put_config(request, "unclean.leader.election.enable", "false", FROM_DEFAULT);
}

static void put_broker_configs(struct request *request, int8_t type)
{
	take_name(request);
	wire_put_i16(request->out, 0);
	put_text(request, NULL);
	wire_put_i8(request->out, type);
	put_text(request, request->name);
	put_count(request, request->name[0] ? 2 : 0);
	if (!request->name[0])
		return;
	put_config(request, "inter.broker.protocol.version", "2.8", FROM_DEFAULT);
	put_config(request, "min.insync.replicas", "1", FROM_DEFAULT);
}

static void answer_configs(struct request *request)
{
	int n = take_count(request);

	wire_put_i32(request->out, 0);
	put_count(request, n);
	while (n-- > 0) {
		int8_t type = wire_get_i8(&request->in, "type");

		if (type == RESOURCE_TOPIC)
			put_topic_configs(request);
		else
			put_broker_configs(request, type);
		for (int n_keys = take_count(request); n_keys > 0; n_keys--)
			wire_get_string(&request->in, "key");
	}
}

static bool is_stored(const struct request *request, int topic, int number)
{
	const struct true_state *state = request->truth;

	return state->has_topic[topic] &&
		(replicas_of(partition_of(request, state, topic, number)) & bit(request->broker));
}

static void answer_dirs(struct request *request)
{
	struct wire_writer *out = request->out;
	int n_topics = 0;

	wire_put_i32(out, 0);
	put_count(request, 1);
	wire_put_i16(out, 0);
	put_text(request, "/data");
	size_t count_at = out->n;

	put_count(request, 0);
	for (int topic = 0; topic < request->cluster->n_topics; topic++) {
		int n_partitions = request->cluster->topics[topic].n_partitions, n = 0;

		for (int number = 0; number < n_partitions; number++)
			n += is_stored(request, topic, number);
		if (n == 0)
			continue;
		wire_patch_i32(out, count_at, ++n_topics);
		put_text(request, request->cluster->topics[topic].name);
		put_count(request, n);
		for (int number = 0; number < n_partitions; number++) {
			if (!is_stored(request, topic, number))
				continue;
			wire_put_i32(out, number);
			wire_put_i64(out, 0);      /* the size */
			wire_put_i64(out, 0);      /* the lag */
			wire_put_bool(out, false); /* a future replica */
		}
	}
}

static void answer_groups(struct request *request)
{
	wire_put_i32(request->out, 0);
	wire_put_i16(request->out, 0);
	put_count(request, 0);
}

/* Each log is empty. */
static void answer_offsets(struct request *request)
{
	wire_get_i32(&request->in, "replica");
	wire_get_i8(&request->in, "isolation");
	int n_topics = take_count(request);

	wire_put_i32(request->out, 0);
	put_count(request, n_topics);
	while (n_topics-- > 0) {
		take_name(request);
		put_text(request, request->name);
		int n = take_count(request);

		put_count(request, n);
		while (n-- > 0) {
			wire_put_i32(request->out, wire_get_i32(&request->in, "partition"));
			wire_put_i16(request->out, 0);
			wire_put_i64(request->out, -1); /* the timestamp */
			wire_put_i64(request->out, wire_get_i64(&request->in, "time") < 0 ? 0 : -1);
		}
	}
}

/* ---- the table ---- */

static void answer_versions(struct request *request);

static const struct api apis[] = {
	{ "ListOffsets", 2, 2, .answer = answer_offsets },
	{ "Metadata", 3, 10, .is_flexible = true, .answer = answer_metadata },
	{ "ListGroups", 16, 2, .answer = answer_groups },
	{ "ApiVersions", KEY_VERSIONS, 3, .is_flexible = true, .answer = answer_versions },
	{ "DescribeConfigs", KEY_CONFIGS, 1, .answer = answer_configs },
	{ "DescribeLogDirs", 35, 1, .answer = answer_dirs },
	{ "ListPartitionReassignments", KEY_REASSIGNMENTS, 0, .is_flexible = true,
		.answer = answer_reassignments },
	{ "DescribeQuorum", KEY_QUORUM, 1, .is_flexible = true, .needs_kraft = true,
		.answer = answer_quorum },
	{ "DescribeCluster", 60, 2, .is_flexible = true, .needs_kraft = true,
		.answer = answer_cluster },
};

static void answer_versions(struct request *request)
{
	enum { FEATURES_EPOCH_TAG = 1 };
	bool is_kraft = request->cluster->is_kraft;
	int n = 0;

	while (n < (int)array_length(apis) && (is_kraft || !apis[n].needs_kraft))
		n++;
	wire_put_i16(request->out, 0);
	put_count(request, n);
	for (int i = 0; i < n; i++) {
		wire_put_i16(request->out, apis[i].key);
		wire_put_i16(request->out, apis[i].version);
		wire_put_i16(request->out, apis[i].version);
		wire_put_tags(request->out);
	}
	wire_put_i32(request->out, 0);
	wire_put_uvarint(request->out, is_kraft);
	if (!is_kraft)
		return;
	wire_put_uvarint(request->out, FEATURES_EPOCH_TAG);
	wire_put_uvarint(request->out, sizeof(int64_t));
	wire_put_i64(request->out, request->applied);
}

/* Leaves `in` at the body. */
static const struct api *take_header(
	struct wire_reader *in, const char *frame, size_t n, int32_t *correlation)
{
	const struct api *api = apis;

	wire_reader_init(in, frame, n, false);
	for (int16_t key = wire_get_i16(in, "key"); api->key != key; api++)
		assert(api + 1 < apis + array_length(apis));
	wire_get_i16(in, "version");
	*correlation = wire_get_i32(in, "correlation id");
	wire_get_string(in, "client id");
	in->is_flexible = api->is_flexible;
	wire_skip_tags(in);
	return api;
}

enum request_kind request_kind_of(const char *frame, size_t n)
{
	struct wire_reader in;
	int32_t correlation;
	int16_t key = take_header(&in, frame, n, &correlation)->key;

	if (key == KEY_REASSIGNMENTS || key == KEY_QUORUM)
		return REQUEST_FOR_CONTROLLER;
	if (key != KEY_CONFIGS)
		return REQUEST_LOCAL;
	wire_get_i32(&in, "resources");
	return wire_get_i8(&in, "type") == RESOURCE_TOPIC ? REQUEST_FOR_ZOOKEEPER : REQUEST_LOCAL;
}

const char *answer_request(
	struct history *history, int broker, const char *frame, size_t n, struct wire_writer *out)
{
	static char words[100];
	struct request request = { .history = history,
		.cluster = &history->cluster,
		.truth = true_now(&history->cluster),
		.broker = broker,
		.out = out };
	int32_t correlation;
	const struct api *api = take_header(&request.in, frame, n, &correlation);

	request.cache = cached_state(history, broker, &request.applied);
	out->n = 0;
	out->is_flexible = api->is_flexible;
	wire_put_i32(out, 0);
	wire_put_i32(out, correlation);
	if (api->key != KEY_VERSIONS)
		wire_put_tags(out);
	api->answer(&request);
	wire_patch_i32(out, 0, (int32_t)(out->n - WIRE_PREFIX_BYTES));
	if (history->is_verbose)
		str_printf(words, sizeof(words), "%s, %zu bytes (cache of %lld, offset %lld)",
			api->name, out->n, (long long)request.cache->since,
			(long long)request.applied);
	return words;
}
