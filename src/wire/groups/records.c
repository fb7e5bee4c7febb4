/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the records of __consumer_offsets: commits, and the rebalances of classic groups. */
#include "base/mem.h"
#include "wire/groups.h"

enum { KEY_GROUP = 2, VALUE_FLEXIBLE = 4, TAIL_BYTES = 8 + 4 + 4, RECORD_BYTES = 8 + 4 + 4 };

static bool read_key(struct wire_span key, struct arena *ar, struct past_record *out)
{
	struct wire_reader rd;

	wire_reader_init(&rd, key.s, key.n, false);
	int16_t version = wire_get_i16(&rd, "version");

	if (version < 0 || version > KEY_GROUP)
		return false;
	out->group = wire_get_id(&rd, ar, "group");
	if (version < KEY_GROUP) {
		out->topic = wire_get_id(&rd, ar, "topic");
		out->partition = wire_get_partition(&rd, "partition");
	}
	return wire_reader_ok(&rd) && out->partition >= 0;
}

const char *wire_record_group(struct wire_span key, struct arena *ar)
{
	struct past_record record = { 0 };

	return read_key(key, ar, &record) ? record.group : NULL;
}

/* A value's own time is the client's before Kafka 2.1, so the record's time counts. */
static bool read_value(struct wire_span value, struct past_record *out)
{
	struct wire_reader rd;

	wire_reader_init(&rd, value.s, value.n, false);
	int16_t version = wire_get_i16(&rd, "version");

	rd.is_flexible = version >= VALUE_FLEXIBLE;
	if (out->topic) {
		out->offset = wire_get_i64(&rd, "offset");
		return wire_reader_ok(&rd);
	}
	wire_get_string(&rd, "protocol type");
	wire_get_i32(&rd, "generation");
	wire_get_string_or_null(&rd, "protocol");
	wire_get_string_or_null(&rd, "leader");
	if (version >= 2)
		wire_get_i64(&rd, "time of the state");
	out->n_members = rd.is_flexible ? (int32_t)(wire_get_uvarint(&rd, "members") - 1)
					: wire_get_i32(&rd, "members");
	return wire_reader_ok(&rd);
}

static void read_tail(struct wire_reader *rd, struct arena *ar, struct past_tail *tail)
{
	tail->from.ms = wire_get_i64(rd, "oldest record");
	tail->n_groups = wire_get_count(rd, 2, 2, "groups");
	tail->groups = arena_alloc(ar, (tail->n_groups + 1) * sizeof(*tail->groups));
	for (uint32_t i = 0; i < tail->n_groups; i++)
		tail->groups[i] = wire_get_id(rd, ar, "group");
	uint32_t n = wire_get_count(rd, RECORD_BYTES, RECORD_BYTES, "records");

	tail->records = arena_alloc(ar, (n + 1) * sizeof(*tail->records));
	for (; n > 0 && wire_reader_ok(rd); n--) {
		struct past_record record = { .at.ms = wire_get_i64(rd, "time") };
		struct wire_span key = wire_get_bytes(rd, "key");
		struct wire_span value = wire_get_bytes(rd, "value");

		if (record.at.ms > 0 && read_key(key, ar, &record) && read_value(value, &record))
			tail->records[tail->n_records++] = record;
	}
}

bool wire_tails_decode(
	struct wire_reader *rd, struct arena *ar, struct traffic_answer *out, struct err *err)
{
	out->n_tails = wire_get_count(rd, TAIL_BYTES, TAIL_BYTES, "tails");
	out->tails = arena_alloc(ar, (out->n_tails + 1) * sizeof(*out->tails));
	for (uint32_t i = 0; i < out->n_tails && wire_reader_ok(rd); i++)
		read_tail(rd, ar, &out->tails[i]);
	return wire_reader_end(rd, err);
}
