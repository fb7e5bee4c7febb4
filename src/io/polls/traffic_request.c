/* SPDX-License-Identifier: Apache-2.0 */
#include "io/polls/traffic_request.h"

#include "base/mem.h"
#include "base/str.h"
#include "wire/groups.h"
#include "wire/offsets.h"
#include "wire/survey.h"

/* In one request, so that no answer blocks the connection for long. */
enum { GROUPS_MAX = 200, PARTITIONS_AT_ONCE = 5000 };

static const struct {
	const char *name;
	enum wire_api api;
	bool needs_zookeeper;
} kinds[TRAFFIC_KINDS] = {
	[TRAFFIC_LIST] = { "groups", .api = WIRE_LIST_GROUPS },
	[TRAFFIC_CLASSIC] = { "classic groups", .api = WIRE_DESCRIBE_GROUPS },
	[TRAFFIC_CONSUMER] = { "consumer groups", .api = WIRE_CONSUMER_GROUPS },
	[TRAFFIC_SHARE] = { "share groups", .api = WIRE_SHARE_GROUPS },
	[TRAFFIC_STREAMS] = { "streams groups", .api = WIRE_STREAMS_GROUPS },
	[TRAFFIC_COMMITS] = { "commits", .api = WIRE_OFFSET_FETCH },
	[TRAFFIC_SHARE_OFFSETS] = { "share offsets", .api = WIRE_SHARE_OFFSETS },
	[TRAFFIC_STABLE_COMMITS] = { "stable commits", .api = WIRE_OFFSET_FETCH },
	[TRAFFIC_CONFIGS] = { "configs", .api = WIRE_DESCRIBE_CONFIGS, .needs_zookeeper = true },
	[TRAFFIC_VALIDATION] = { "validation", .api = WIRE_VALIDATE_CONFIGS,
		.needs_zookeeper = true },
	[TRAFFIC_STARTS] = { "starts", .api = WIRE_LIST_OFFSETS },
	[TRAFFIC_STABLE_ENDS] = { "stable ends", .api = WIRE_LIST_OFFSETS },
	[TRAFFIC_ENDS] = { "ends", .api = WIRE_LIST_OFFSETS },
	[TRAFFIC_BY_TIME] = { "by time", .api = WIRE_LIST_OFFSETS },
	[TRAFFIC_LEADER_ENDS] = { "leader ends", .api = WIRE_LIST_OFFSETS },
	[TRAFFIC_REPLICA_ENDS] = { "replica ends", .api = WIRE_LIST_OFFSETS },
	[TRAFFIC_LAST_BATCHES] = { "last batches", .api = WIRE_FETCH },
	[TRAFFIC_PRODUCERS] = { "producers", .api = WIRE_DESCRIBE_PRODUCERS },
	[TRAFFIC_ACLS] = { "acls", .api = WIRE_DESCRIBE_ACLS },
	[TRAFFIC_LIST_TRANSACTIONS] = { "transactional ids", .api = WIRE_LIST_TRANSACTIONS },
	[TRAFFIC_TRANSACTIONS] = { "transactions", .api = WIRE_DESCRIBE_TRANSACTIONS },
	[TRAFFIC_PAST] = { "past", .api = WIRE_APIS },
	[TRAFFIC_RECORDS] = { "records", .api = WIRE_APIS },
	[TRAFFIC_ROUND_BEGUN] = { "begun", .api = WIRE_APIS },
	[TRAFFIC_TOPICS_BEGUN] = { "topics begun", .api = WIRE_APIS },
	[TRAFFIC_ROUND_ENDED] = { "ended", .api = WIRE_APIS },
	[TRAFFIC_STEP_ENDED] = { "step", .api = WIRE_APIS },
};

enum wire_api traffic_api(enum traffic_kind kind)
{
	return kinds[kind].api;
}

bool traffic_needs_zookeeper(enum traffic_kind kind)
{
	return kinds[kind].needs_zookeeper;
}

/* A broker refuses a topic, or finds it unknown, before it reads ZooKeeper. */
bool traffic_has_read_zookeeper(const struct traffic_answer *an)
{
	for (uint32_t i = 0; i < an->n_topics; i++)
		if (an->topics[i].error == 0)
			return true;
	return false;
}

const char *traffic_kind_name(enum traffic_kind kind)
{
	return kinds[kind].name;
}

static bool takes_one_group(enum traffic_kind kind, int16_t version)
{
	return traffic_api(kind) == WIRE_OFFSET_FETCH && version < WIRE_FETCH_MANY_GROUPS;
}

size_t traffic_request_size(const struct traffic_subject *v, size_t n, int16_t version)
{
	size_t most = v->kind >= TRAFFIC_STARTS ? PARTITIONS_AT_ONCE : GROUPS_MAX;
	size_t size = 1;

	while (!takes_one_group(v->kind, version) && size < n &&
		(size < most || (v[size].key && v[size].number > 0)) && v[size].kind == v->kind &&
		v[size].time == v->time)
		size++;
	return size;
}

static void encode_offsets(
	struct wire_writer *wr, int16_t version, const struct traffic_subject *v, size_t n)
{
	struct wire_topic_parts *topics = mem_array(n, sizeof(*topics));
	int32_t *partitions = mem_array(n, sizeof(*partitions));
	struct wire_offsets_query query = { topics,
		.is_of_replica = v->kind == TRAFFIC_REPLICA_ENDS || v->kind == TRAFFIC_LEADER_ENDS,
		.is_stable = v->kind == TRAFFIC_STABLE_ENDS };

	query.time = v->kind == TRAFFIC_BY_TIME ? v->time
		: v->kind == TRAFFIC_STARTS     ? WIRE_OFFSET_START
						: WIRE_OFFSET_END;
	for (size_t i = 0; i < n; i++) {
		if (i == 0 || !str_same(v[i].name, v[i - 1].name))
			topics[query.n++] =
				(struct wire_topic_parts){ v[i].name, &partitions[i], 0 };
		partitions[i] = v[i].partition;
		topics[query.n - 1].n_partitions++;
	}
	wire_offsets_encode(wr, version, &query);
	mem_free(&partitions);
	mem_free(&topics);
}

void traffic_encode(
	struct wire_writer *wr, int16_t version, const struct traffic_subject *v, size_t n)
{
	if (traffic_api(v->kind) == WIRE_LIST_OFFSETS)
		encode_offsets(wr, version, v, n);
	else if (v->kind == TRAFFIC_CONFIGS)
		wire_descriptions_encode(wr, version, v, n);
	else if (v->kind == TRAFFIC_VALIDATION)
		wire_validation_encode(wr, v, n);
	else if (v->kind == TRAFFIC_LAST_BATCHES)
		wire_batches_encode(wr, v, n);
	else if (v->kind >= TRAFFIC_PRODUCERS)
		wire_transactions_encode(wr, traffic_api(v->kind), v, n);
	else
		wire_groups_encode(wr, traffic_api(v->kind), version, v, n);
}

static bool decode(
	struct traffic_answer *an, int16_t version, struct wire_reader *rd, struct err *err)
{
	enum wire_api api = traffic_api(an->kind);
	struct wire_groups groups;

	if (an->kind == TRAFFIC_PAST)
		return wire_tails_decode(rd, an->ar, an, err);
	if (an->kind == TRAFFIC_RECORDS)
		return wire_searches_decode(rd, an, err);
	if (api == WIRE_LIST_OFFSETS)
		return wire_offsets_decode(rd, version, an->ar, &an->offsets, err);
	if (an->kind == TRAFFIC_CONFIGS)
		return wire_descriptions_decode(rd, version, an, err);
	if (an->kind == TRAFFIC_VALIDATION)
		return wire_validation_decode(rd, version, an, err);
	if (an->kind == TRAFFIC_LAST_BATCHES)
		return wire_batches_decode(rd, version, an, err);
	if (an->kind >= TRAFFIC_PRODUCERS)
		return wire_transactions_decode(api, rd, version, an, err);
	if (!wire_groups_decode(api, rd, version, an->ar, &groups, err))
		return false;
	an->error = groups.error;
	an->groups = groups.v;
	an->n_groups = groups.n;
	return true;
}

static void keep_headers(struct event *ev, int16_t version)
{
	struct wire_writer wr;

	wire_writer_init(&wr, WIRE_FRAME_MAX_BYTES);
	wire_batches_censor(&wr, ev->u.traffic);
	event_keep_answer(ev, -1, version, false, wr.data, wr.n);
	wire_writer_fini(&wr);
}

bool traffic_decode(struct event *ev, const struct traffic_subject *first, int16_t version,
	struct wire_reader *rd, bool keeps_raw, struct err *err)
{
	struct traffic_answer *an = ev->u.traffic;

	an->time = first->time;
	if (takes_one_group(an->kind, version))
		an->group = arena_strdup(an->ar, first->name);
	if (keeps_raw && an->kind != TRAFFIC_LAST_BATCHES)
		event_keep_answer(ev, -1, version, false, rd->data + rd->at, wire_reader_left(rd));
	if (!decode(an, version, rd, err))
		return false;
	if (keeps_raw && an->kind == TRAFFIC_LAST_BATCHES)
		keep_headers(ev, version);
	return true;
}
