/* SPDX-License-Identifier: Apache-2.0 */
#include "wire/eligible.h"

#include "wire/pass.h"

enum { TOPICS, PARTITIONS, IDS };
enum { TOPIC_BYTES = 2 + 1 + WIRE_UUID_BYTES + 1 + 1 + 4 + 1, PARTITION_BYTES = 2 + 3 * 4 + 6 };
enum { PAGE_PARTITIONS = 2000 }; /* the default of max.request.partition.size.limit */

void wire_eligible_encode(
	struct wire_writer *wr, const char *const *topics, size_t n, int32_t first)
{
	wire_put_count(wr, n, "topics");
	for (size_t i = 0; i < n; i++) {
		wire_put_string(wr, topics[i], "topic");
		wire_put_tags(wr);
	}
	wire_put_i32(wr, PAGE_PARTITIONS);
	wire_put_i8(wr, 1); /* the cursor isn't null */
	wire_put_string(wr, topics[0], "cursor");
	wire_put_i32(wr, first);
	wire_put_tags(wr);
	wire_put_tags(wr);
}

/* A null list, which is one zero byte, counts as empty. */
static uint32_t read_ids(struct wire_pass *ps, const int32_t **v, const char *what)
{
	struct wire_reader *rd = ps->rd;

	if (wire_reader_left(rd) == 0 || rd->data[rd->at] != 0)
		return wire_pass_ids(ps, IDS, v, what);
	wire_get_i8(rd, what);
	return 0;
}

static void read_partition(struct wire_pass *ps)
{
	struct wire_eligible_part part = { 0 };
	const int32_t *unused;

	wire_get_i16(ps->rd, "partition's error code");
	part.partition = wire_get_i32(ps->rd, "partition");
	part.leader = wire_get_i32(ps->rd, "leader");
	part.leader_epoch = wire_get_i32(ps->rd, "leader epoch");
	read_ids(ps, &unused, "replicas");
	read_ids(ps, &unused, "ISR");
	part.n_eligible = read_ids(ps, &part.eligible, "eligible leader replicas");
	part.n_last_known = read_ids(ps, &part.last_known, "last known eligible replicas");
	read_ids(ps, &unused, "offline replicas");
	wire_skip_tags(ps->rd);
	WIRE_PASS_ADD(ps, PARTITIONS, part);
}

static void read_topic(struct wire_pass *ps)
{
	struct wire_eligible_topic topic = { .error = wire_get_i16(ps->rd, "error code") };
	uint8_t id[WIRE_UUID_BYTES];

	topic.name = wire_get_name_or_null(ps->rd, ps->ar, "topic");
	wire_get_uuid(ps->rd, id, "topic id");
	wire_get_bool(ps->rd, "is internal");
	topic.n_parts = wire_get_count(ps->rd, PARTITION_BYTES, PARTITION_BYTES, "partitions");
	topic.parts = wire_pass_here(ps, PARTITIONS);
	for (uint32_t i = 0; i < topic.n_parts && wire_reader_ok(ps->rd); i++)
		read_partition(ps);
	wire_get_i32(ps->rd, "authorized operations");
	wire_skip_tags(ps->rd);
	WIRE_PASS_ADD(ps, TOPICS, topic);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct wire_eligible *page = out;
	struct wire_reader *rd = ps->rd;

	wire_get_i32(rd, "throttle time");
	page->n_topics = wire_get_count(rd, TOPIC_BYTES, TOPIC_BYTES, "topics");
	page->topics = wire_pass_here(ps, TOPICS);
	for (uint32_t i = 0; i < page->n_topics && wire_reader_ok(rd); i++)
		read_topic(ps);
	page->n_parts = ps->kinds[PARTITIONS].n;
	if (wire_get_i8(rd, "next cursor") >= 0) {
		wire_get_string(rd, "next topic");
		wire_get_i32(rd, "next partition");
		wire_skip_tags(rd);
	}
	wire_skip_tags(rd);
}

bool wire_eligible_decode(struct wire_reader *rd, int16_t version, struct arena *ar,
	struct wire_eligible *out, struct err *err)
{
	return wire_pass_twice(
		rd, version, ar, WIRE_DESCRIBE_PARTITIONS, read_answer, out, sizeof(*out), err);
}
