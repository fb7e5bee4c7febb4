/* SPDX-License-Identifier: Apache-2.0 */
#include "wire/offsets.h"

#include "wire/pass.h"

enum { CONSUMER = -1, DEBUGGER = -2, ANY_EPOCH = -1 };
enum { TOPIC_BYTES = 2 + 4, PARTITION_BYTES = 4 + 2 + 8 + 8 }; /* at least */

void wire_offsets_encode(
	struct wire_writer *wr, int16_t version, const struct wire_offsets_query *query)
{
	const struct wire_topic_parts *topics = query->topics;

	wire_put_i32(wr, query->is_of_replica ? DEBUGGER : CONSUMER);
	wire_put_i8(wr, query->is_stable); /* the isolation level */
	wire_put_count(wr, query->n, "topics");
	for (size_t t = 0; t < query->n; t++) {
		wire_put_string(wr, topics[t].topic, "topic");
		wire_put_count(wr, topics[t].n_partitions, "partitions");
		for (size_t i = 0; i < topics[t].n_partitions; i++) {
			wire_put_i32(wr, topics[t].partitions[i]);
			if (version >= 4)
				wire_put_i32(wr, ANY_EPOCH);
			wire_put_i64(wr, query->time);
		}
	}
}

static void read_topic(struct wire_pass *ps)
{
	const char *topic = wire_get_name(ps->rd, ps->ar, "topic");
	uint32_t n = wire_get_count(ps->rd, PARTITION_BYTES, PARTITION_BYTES, "partitions");

	for (uint32_t i = 0; i < n && wire_reader_ok(ps->rd); i++) {
		struct reported_offset one = { .topic = topic };

		one.partition = wire_get_partition(ps->rd, "partition");
		one.error = wire_get_i16(ps->rd, "error code");
		one.timestamp = wire_get_i64(ps->rd, "timestamp");
		one.offset = wire_get_i64(ps->rd, "offset");
		if (ps->version >= 4)
			wire_get_i32(ps->rd, "leader epoch");
		if (one.partition >= 0)
			WIRE_PASS_ADD(ps, 0, one);
	}
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct reported_offsets *offsets = out;

	offsets->v = wire_pass_here(ps, 0);
	wire_get_i32(ps->rd, "throttle time");
	uint32_t n = wire_get_count(ps->rd, TOPIC_BYTES, TOPIC_BYTES, "topics");

	for (uint32_t i = 0; i < n && wire_reader_ok(ps->rd); i++)
		read_topic(ps);
	offsets->n = ps->kinds[0].n;
}

bool wire_offsets_decode(struct wire_reader *rd, int16_t version, struct arena *ar,
	struct reported_offsets *out, struct err *err)
{
	return wire_pass_twice(
		rd, version, ar, WIRE_LIST_OFFSETS, read_answer, out, sizeof(*out), err);
}
