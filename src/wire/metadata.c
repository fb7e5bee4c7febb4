/* SPDX-License-Identifier: Apache-2.0 */
#include "wire/metadata.h"

#include <assert.h>

#include "core/cluster/types/ids.h"
#include "wire/pass.h"

enum { BROKERS, TOPICS, PARTITIONS, IDS };

/* Least bytes of an element, classic and compact, in the versions we read. */
enum {
	BROKER_CLASSIC = 4 + 2 + 4 + 2, BROKER_COMPACT = 4 + 1 + 4 + 1 + 1,
	TOPIC_CLASSIC = 2 + 2 + 1 + 4, TOPIC_COMPACT = 2 + 1 + 1 + 1 + 4 + 1,
	PARTITION_CLASSIC = 2 + 4 + 4 + 4 + 4, PARTITION_COMPACT = 2 + 4 + 4 + 4 + 1 + 1 + 1 + 1
};

/*
 * Up to Kafka 2.7, a request that names a missing internal topic creates it, whatever
 * AllowAutoTopicCreation says (KafkaApis.getTopicMetadata). Version 10 came with Kafka 2.8.
 */
static bool may_name(int16_t version, const char *topic)
{
	return version >= 10 || !topic_is_internal(topic);
}

static void encode(struct wire_writer *wr, int16_t version, const char *const *topics, size_t n, bool with_rights)
{
	size_t n_named = 0;

	assert(version >= 4);
	for (size_t i = 0; topics && i < n; i++)
		n_named += may_name(version, topics[i]);
	if (topics)
		wire_put_count(wr, n_named, "topics");
	else
		wire_put_null_array(wr);
	for (size_t i = 0; topics && i < n; i++) {
		if (!may_name(version, topics[i]))
			continue;
		if (version >= 10)
			wire_put_uuid(wr, NULL);
		wire_put_string(wr, topics[i], "topic");
		wire_put_tags(wr);
	}
	wire_put_bool(wr, false); /* AllowAutoTopicCreation */
	if (version >= 8 && version <= 10)
		wire_put_bool(wr, with_rights); /* IncludeClusterAuthorizedOperations */
	if (version >= 8)
		wire_put_bool(wr, with_rights); /* IncludeTopicAuthorizedOperations */
	wire_put_tags(wr);
}

void wire_metadata_encode(struct wire_writer *wr, int16_t version, const char *const *topics, size_t n)
{
	encode(wr, version, topics, n, false);
}

void wire_metadata_encode_rights(struct wire_writer *wr, int16_t version, const char *const *topics, size_t n)
{
	encode(wr, version, topics, n, true);
}

static void read_broker(struct wire_pass *ps)
{
	struct md_broker *br = wire_pass_next(ps, BROKERS, sizeof(*br));

	br->id = wire_get_i32(ps->rd, "broker id");
	br->host = wire_get_name(ps->rd, ps->ar, "host");
	br->port = wire_get_i32(ps->rd, "port");
	br->rack = wire_get_name_or_null(ps->rd, ps->ar, "rack");
	wire_skip_tags(ps->rd);
}

static void read_partition(struct wire_pass *ps)
{
	struct md_partition pt = { .leader_epoch = -1 };

	pt.error = wire_get_i16(ps->rd, "partition's error code");
	pt.partition = wire_get_partition(ps->rd, "partition");
	pt.leader = wire_get_i32(ps->rd, "leader");
	if (ps->version >= 7)
		pt.leader_epoch = wire_get_i32(ps->rd, "leader epoch");
	pt.n_replicas = wire_pass_ids(ps, IDS, &pt.replicas, "replicas");
	pt.n_isr = wire_pass_ids(ps, IDS, &pt.isr, "in-sync replicas");
	if (ps->version >= 5)
		pt.n_offline = wire_pass_ids(ps, IDS, &pt.offline, "offline replicas");
	wire_skip_tags(ps->rd);
	if (pt.partition >= 0)
		WIRE_PASS_ADD(ps, PARTITIONS, pt);
}

static void read_topic(struct wire_pass *ps)
{
	struct wire_reader *rd = ps->rd;
	struct md_topic tp = { 0 };
	uint32_t n, first;

	tp.error = wire_get_i16(rd, "topic's error code");
	tp.name = wire_get_name(rd, ps->ar, "topic");
	if (ps->version >= 10)
		wire_get_uuid(rd, tp.id, "topic id");
	tp.is_internal = wire_get_bool(rd, "is internal");
	n = wire_get_count(rd, PARTITION_CLASSIC, PARTITION_COMPACT, "partitions");
	first = ps->kinds[PARTITIONS].n;
	tp.partitions = n > 0 ? wire_pass_here(ps, PARTITIONS) : NULL;
	for (uint32_t i = 0; i < n && wire_reader_ok(rd); i++)
		read_partition(ps);
	tp.n_partitions = ps->kinds[PARTITIONS].n - first;
	if (ps->version >= 8)
		tp.operations = wire_get_i32(rd, "topic's authorized operations");
	wire_skip_tags(rd);
	WIRE_PASS_ADD(ps, TOPICS, tp);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct metadata *md = out;
	struct wire_reader *rd = ps->rd;

	md->throttle_ms = wire_get_i32(rd, "throttle time");
	md->brokers = wire_pass_here(ps, BROKERS);
	md->n_brokers = wire_get_count(rd, BROKER_CLASSIC, BROKER_COMPACT, "brokers");
	for (uint32_t i = 0; i < md->n_brokers && wire_reader_ok(rd); i++)
		read_broker(ps);
	md->cluster_id = wire_get_name_or_null(rd, ps->ar, "cluster id");
	md->controller = wire_get_i32(rd, "controller");
	md->topics = wire_pass_here(ps, TOPICS);
	md->partitions = wire_pass_here(ps, PARTITIONS);
	md->n_topics = wire_get_count(rd, TOPIC_CLASSIC, TOPIC_COMPACT, "topics");
	for (uint32_t i = 0; i < md->n_topics && wire_reader_ok(rd); i++)
		read_topic(ps);
	md->n_partitions = ps->kinds[PARTITIONS].n;
	if (ps->version >= 8 && ps->version <= 10)
		md->operations = wire_get_i32(rd, "cluster's authorized operations");
	wire_skip_tags(rd);
}

bool wire_metadata_decode(struct wire_reader *rd, int16_t version, struct arena *ar, struct metadata *out, struct err *err)
{
	return wire_pass_twice(rd, version, ar, WIRE_METADATA, read_answer, out, sizeof(*out), err);
}
