/* SPDX-License-Identifier: Apache-2.0 */
/* The consumer groups of mdserve. A group is named by its number, and has one member and no lag. */
#include <stdlib.h>

#include "base/str.h"
#include "tests/bench/answers.h"

enum { FIRST_END = 1000, EARLIEST = -2 };

/* Writes the group's only topic, and the length of its list. Returns the first partition. */
static int32_t begin_partitions(const struct answers *an, struct wire_writer *wr, int64_t group)
{
	wire_put_count(wr, 1, "topics");
	answers_put_topic_name(an, wr, group * an->share / an->partitions % an->topics);
	wire_put_count(wr, (size_t)an->share, "partitions");
	return (int32_t)(group * an->share % an->partitions);
}

/* Copies a name from the request to the answer, and returns the number at its start. */
static int64_t repeat_name(struct wire_writer *wr, struct wire_reader *request)
{
	struct wire_span span = wire_get_string(request, "name");
	char name[256];

	str_printf(name, sizeof(name), "%.*s", (int)span.n, span.s ? span.s : "");
	wire_put_string(wr, name, "name");
	return strtol(name, NULL, 10);
}

static uint32_t repeat_count(struct wire_writer *wr, struct wire_reader *request)
{
	uint32_t n = wire_get_count(request, 1, 1, "items");

	wire_put_count(wr, n, "items");
	return n;
}

void answers_groups(const struct answers *an, struct wire_writer *wr, int64_t broker)
{
	int64_t first = an->groups * (broker - 1) / an->brokers;
	int64_t end = an->groups * broker / an->brokers;
	char name[32];

	answers_begin(wr, WIRE_LIST_GROUPS, ANSWERS_VERSION_GROUPS);
	wire_put_i32(wr, 0); /* throttle time */
	wire_put_i16(wr, 0);
	wire_put_count(wr, (size_t)(end - first), "groups");
	for (int64_t group = first; group < end; group++) {
		str_printf(name, sizeof(name), "%05d-reader", (int)group);
		wire_put_string(wr, name, "group");
		wire_put_string(wr, "consumer", "protocol type");
	}
}

static void put_member(const struct answers *an, struct wire_writer *wr, int64_t group)
{
	struct wire_writer assignment;

	wire_writer_init(&assignment, WIRE_FRAME_MAX_BYTES);
	wire_put_i16(&assignment, 0); /* version */
	int32_t first = begin_partitions(an, &assignment, group);

	for (int32_t p = first; p < first + an->share; p++)
		wire_put_i32(&assignment, p);
	wire_put_bytes(&assignment, "", 0, "user data");

	wire_put_string(wr, "reader-1", "member");
	wire_put_string(wr, "reader", "client");
	wire_put_string(wr, "/127.0.0.1", "host");
	wire_put_bytes(wr, "", 0, "subscription");
	wire_put_bytes(wr, assignment.data, assignment.n, "assignment");
	wire_writer_fini(&assignment);
}

void answers_members(const struct answers *an, struct wire_writer *wr, struct wire_reader *request)
{
	answers_begin(wr, WIRE_DESCRIBE_GROUPS, ANSWERS_VERSION_GROUPS);
	wire_put_i32(wr, 0); /* throttle time */
	uint32_t n_groups = repeat_count(wr, request);

	for (uint32_t i = 0; i < n_groups; i++) {
		wire_put_i16(wr, 0);
		int64_t group = repeat_name(wr, request);

		wire_put_string(wr, "Stable", "state");
		wire_put_string(wr, "consumer", "protocol type");
		wire_put_string(wr, "range", "protocol");
		wire_put_count(wr, 1, "members");
		put_member(an, wr, group);
	}
}

static void put_commits(const struct answers *an, struct wire_writer *wr, int64_t group)
{
	int32_t first = begin_partitions(an, wr, group);

	for (int32_t p = first; p < first + an->share; p++) {
		wire_put_i32(wr, p);
		wire_put_i64(wr, FIRST_END + an->written);
		wire_put_i32(wr, 0); /* leader epoch */
		wire_put_string(wr, "", "metadata");
		wire_put_i16(wr, 0);
		wire_put_tags(wr);
	}
	wire_put_tags(wr);
}

void answers_commits(const struct answers *an, struct wire_writer *wr, struct wire_reader *request)
{
	answers_begin(wr, WIRE_OFFSET_FETCH, ANSWERS_VERSION_COMMITS);
	wire_put_i32(wr, 0); /* throttle time */
	uint32_t n_groups = repeat_count(wr, request);

	for (uint32_t i = 0; i < n_groups; i++) {
		int64_t group = repeat_name(wr, request);

		wire_get_uvarint(request, "topics"); /* null: all */
		wire_skip_tags(request);
		put_commits(an, wr, group);
		wire_put_i16(wr, 0);
		wire_put_tags(wr);
	}
	wire_put_tags(wr);
}

/* The records are one second apart. */
static void put_search(const struct answers *an, struct wire_writer *wr, int64_t time)
{
	int64_t last = FIRST_END + an->written - 1;
	int64_t n_later = (an->newest_ms - time) / 1000;
	bool is_found = time <= an->newest_ms;

	if (n_later > last)
		n_later = last;
	wire_put_i64(wr, is_found ? an->newest_ms - n_later * 1000 : -1);
	wire_put_i64(wr, is_found ? last - n_later : -1);
}

static void put_offset(
	const struct answers *an, struct wire_writer *wr, struct wire_reader *request)
{
	int32_t partition = wire_get_i32(request, "partition");
	int64_t time = wire_get_i64(request, "time");

	wire_put_i32(wr, partition);
	wire_put_i16(wr, 0);
	if (an->newest_ms > 0 && time >= 0) {
		put_search(an, wr, time);
		return;
	}
	wire_put_i64(wr, -1); /* timestamp */
	wire_put_i64(wr, time == EARLIEST ? 0 : FIRST_END + an->written);
}

void answers_offsets(const struct answers *an, struct wire_writer *wr, struct wire_reader *request)
{
	wire_get_i32(request, "replica");
	wire_get_i8(request, "isolation level");
	answers_begin(wr, WIRE_LIST_OFFSETS, ANSWERS_VERSION_OFFSETS);
	wire_put_i32(wr, 0); /* throttle time */
	uint32_t n_topics = repeat_count(wr, request);

	for (uint32_t t = 0; t < n_topics; t++) {
		repeat_name(wr, request);
		uint32_t n_partitions = repeat_count(wr, request);

		for (uint32_t p = 0; p < n_partitions; p++)
			put_offset(an, wr, request);
	}
}
