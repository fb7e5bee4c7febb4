/* SPDX-License-Identifier: Apache-2.0 */
/* The form in which a trace stores the searches for a next record. */
#include "base/mem.h"
#include "wire/groups.h"

enum { SEARCH_BYTES = 14 + ISOLATIONS * 17 };

#define NUMBER_MAX (INT64_MAX / 4) /* so that sums can't overflow */

void wire_searches_encode(struct wire_writer *wr, const struct reported_search *v, size_t n)
{
	wire_put_count(wr, n, "searches");
	for (size_t i = 0; i < n; i++) {
		wire_put_string(wr, v[i].topic, "topic");
		wire_put_i32(wr, v[i].partition);
		wire_put_i64(wr, v[i].search.from);
		for (int level = 0; level < ISOLATIONS; level++) {
			const struct found_record *found = &v[i].search.found[level];

			wire_put_i8(wr, (int8_t)found->kind);
			wire_put_i64(wr, found->offset);
			wire_put_i64(wr, found->timestamp.ms);
		}
	}
}

static struct found_record read_found(struct wire_reader *rd)
{
	int8_t kind = wire_get_i8(rd, "kind");
	int64_t offset = wire_get_i64(rd, "offset");
	int64_t timestamp = wire_get_i64(rd, "timestamp");

	if (kind < 0 || kind > FOUND_RECORD || offset < 0 || offset > NUMBER_MAX)
		return (struct found_record){ .kind = FOUND_FAILURE };
	/* A producer can set any time. */
	if (timestamp < 0 || timestamp > NUMBER_MAX)
		timestamp = 0;
	return (struct found_record){ (enum found_kind)kind, offset, { timestamp } };
}

bool wire_searches_decode(struct wire_reader *rd, struct traffic_answer *out, struct err *err)
{
	uint32_t n = wire_get_count(rd, SEARCH_BYTES, SEARCH_BYTES, "searches");

	out->n_searches = 0;
	out->searches = arena_alloc(out->ar, (n + 1) * sizeof(*out->searches));
	for (uint32_t i = 0; i < n && wire_reader_ok(rd); i++) {
		struct reported_search *place = &out->searches[out->n_searches];

		place->topic = wire_get_name(rd, out->ar, "topic");
		place->partition = wire_get_partition(rd, "partition");
		place->search.from = wire_get_i64(rd, "from");
		for (int level = 0; level < ISOLATIONS; level++)
			place->search.found[level] = read_found(rd);
		if (place->partition >= 0)
			out->n_searches++;
	}
	return wire_reader_end(rd, err);
}
