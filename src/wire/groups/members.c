/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the description of a group of each type: its members, and the partitions of each. */
#include <string.h>

#include "wire/groups.h"
#include "wire/pass.h"

/* A streams group's tasks times their topics. The rest of a larger group stays unknown. */
enum { TASK_PARTITIONS_MAX = 1000000 };

static void skip_strings(struct wire_reader *rd, const char *what)
{
	for (uint32_t n = wire_get_count(rd, 2, 1, what); n > 0; n--)
		wire_get_string(rd, what);
}

/* Adds each number of an array as a partition of `topic`. `member` NULL: only skips the array. */
static void read_partitions(struct wire_pass *ps, struct wire_reader *rd, const char *topic,
	struct reported_member *member)
{
	for (uint32_t n = wire_get_count(rd, 4, 4, "partitions"); n > 0; n--) {
		struct reported_offset one = { .topic = topic,
			.partition = wire_get_partition(rd, "partition") };

		if (!member || one.partition < 0)
			continue;
		WIRE_PASS_ADD(ps, WIRE_GROUP_OFFSETS, one);
		member->assigned.n++;
	}
}

/* `member` NULL: only skips the array. */
static void read_subscribed(
	struct wire_pass *ps, struct wire_reader *rd, struct reported_member *member)
{
	if (!member) {
		skip_strings(rd, "subscribed topics");
		return;
	}
	member->subscribed = wire_pass_here(ps, WIRE_SUBSCRIBED);
	member->n_subscribed = wire_get_count(rd, 2, 1, "subscribed topics");
	for (uint32_t i = 0; i < member->n_subscribed; i++) {
		const char *topic = wire_get_id(rd, ps->ar, "subscribed topics");

		WIRE_PASS_ADD(ps, WIRE_SUBSCRIBED, topic);
	}
}

static struct reported_member begin_member(struct wire_pass *ps)
{
	return (struct reported_member){ .id = wire_get_id(ps->rd, ps->ar, "member"),
		.assigned.v = wire_pass_here(ps, WIRE_GROUP_OFFSETS) };
}

static void read_client(struct wire_pass *ps, struct reported_member *member)
{
	member->client_id = wire_get_id(ps->rd, ps->ar, "client id");
	member->host = wire_get_id(ps->rd, ps->ar, "host");
}

static void end_member(struct wire_pass *ps, struct reported_member member)
{
	wire_skip_tags(ps->rd);
	WIRE_PASS_ADD(ps, WIRE_MEMBERS, member);
}

static uint32_t begin_members(struct wire_pass *ps, struct reported_group *group)
{
	group->members = wire_pass_here(ps, WIRE_MEMBERS);
	return group->n_members = wire_get_count(ps->rd, 14, 6, "members");
}

static void read_head(struct wire_pass *ps, struct reported_group *group, bool has_message)
{
	group->error = wire_get_i16(ps->rd, "error code");
	if (has_message)
		wire_get_string_or_null(ps->rd, "error message");
	group->name = wire_get_id(ps->rd, ps->ar, "group");
	group->state = wire_get_id(ps->rd, ps->ar, "state");
}

/* ---- classic ---- */

/* The group's leader wrote these bytes. Each version begins with the same fields. */
static bool read_assignment(
	struct wire_pass *ps, struct wire_span bytes, struct reported_member *member)
{
	struct wire_reader rd;

	wire_reader_init(&rd, bytes.s, bytes.n, false);
	wire_get_i16(&rd, "version");
	for (uint32_t n = wire_get_count(&rd, 2 + 4, 2 + 4, "topics"); n > 0; n--)
		read_partitions(ps, &rd, wire_get_id(&rd, member ? ps->ar : NULL, "topic"), member);
	return wire_reader_ok(&rd);
}

/* The member wrote these bytes. */
static bool read_subscription(
	struct wire_pass *ps, struct wire_span bytes, struct reported_member *member)
{
	struct wire_reader rd;

	wire_reader_init(&rd, bytes.s, bytes.n, false);
	wire_get_i16(&rd, "version");
	read_subscribed(ps, &rd, member);
	return wire_reader_ok(&rd);
}

void wire_read_classic_group(struct wire_pass *ps, struct reported_group *group)
{
	read_head(ps, group, false);
	struct wire_span protocol = wire_get_string(ps->rd, "protocol type");
	bool has_consumers =
		protocol.n == strlen("consumer") && memcmp(protocol.s, "consumer", protocol.n) == 0;

	wire_get_string(ps->rd, "protocol");
	for (uint32_t n = begin_members(ps, group); n > 0; n--) {
		struct reported_member member = begin_member(ps);

		if (ps->version >= 4)
			wire_get_string_or_null(ps->rd, "instance id");
		read_client(ps, &member);
		struct wire_span subscription = wire_get_bytes(ps->rd, "subscription");
		struct wire_span bytes = wire_get_bytes(ps->rd, "assignment");

		if (has_consumers && read_subscription(ps, subscription, NULL))
			read_subscription(ps, subscription, &member);
		if (has_consumers && read_assignment(ps, bytes, NULL))
			read_assignment(ps, bytes, &member);
		else
			member.is_opaque = !has_consumers || bytes.n > 0;
		end_member(ps, member);
	}
	if (ps->version >= 3)
		wire_get_i32(ps->rd, "authorized operations");
}

/* ---- KIP-848 and share groups ---- */

static void read_epochs(struct wire_pass *ps, struct reported_group *group)
{
	read_head(ps, group, true);
	group->epoch = wire_get_i32(ps->rd, "group epoch");
	wire_get_i32(ps->rd, "assignment epoch");
}

static void read_topics(struct wire_pass *ps, struct reported_member *member)
{
	uint8_t id[WIRE_UUID_BYTES];

	for (uint32_t n = wire_get_count(ps->rd, 19, 19, "assigned topics"); n > 0; n--) {
		wire_get_uuid(ps->rd, id, "topic id");
		read_partitions(
			ps, ps->rd, wire_get_id(ps->rd, member ? ps->ar : NULL, "topic"), member);
		wire_skip_tags(ps->rd);
	}
	wire_skip_tags(ps->rd);
}

static void read_subscriber(struct wire_pass *ps, bool is_share)
{
	struct reported_member member = begin_member(ps);

	if (!is_share)
		wire_get_string_or_null(ps->rd, "instance id");
	wire_get_string_or_null(ps->rd, "rack");
	wire_get_i32(ps->rd, "member epoch");
	read_client(ps, &member);
	read_subscribed(ps, ps->rd, &member);
	if (!is_share)
		wire_get_string_or_null(ps->rd, "subscribed pattern");
	read_topics(ps, &member);
	if (!is_share)
		read_topics(ps, NULL); /* the target */
	if (!is_share && ps->version >= 1)
		wire_get_i8(ps->rd, "member type");
	end_member(ps, member);
}

static void read_subscribers(struct wire_pass *ps, struct reported_group *group, bool is_share)
{
	read_epochs(ps, group);
	wire_get_string(ps->rd, "assignor");
	for (uint32_t n = begin_members(ps, group); n > 0; n--)
		read_subscriber(ps, is_share);
	wire_get_i32(ps->rd, "authorized operations");
}

void wire_read_consumer_group(struct wire_pass *ps, struct reported_group *group)
{
	read_subscribers(ps, group, false);
}

void wire_read_share_group(struct wire_pass *ps, struct reported_group *group)
{
	read_subscribers(ps, group, true);
}

/* ---- streams groups: a task reads one partition of each source topic of its subtopology ---- */

static void skip_pairs(struct wire_reader *rd)
{
	for (uint32_t n = wire_get_count(rd, 3, 3, "pairs"); n > 0; n--) {
		wire_get_string(rd, "key");
		wire_get_string(rd, "value");
		wire_skip_tags(rd);
	}
}

/* An active task of `member`. The next bytes of `partitions` are the task's partitions. */
struct streams_task {
	struct wire_pass *ps;
	struct wire_reader partitions;
	struct reported_member *member;
};

static void read_source(struct wire_reader *rd, const struct streams_task *task)
{
	const char *topic = wire_get_id(rd, task ? task->ps->ar : NULL, "source topic");

	if (!task)
		return;
	struct wire_reader partitions = task->partitions;

	if (task->ps->kinds[WIRE_GROUP_OFFSETS].n < TASK_PARTITIONS_MAX)
		read_partitions(task->ps, &partitions, topic, task->member);
	else
		task->member->is_opaque = true;
}

static void read_internal_topics(struct wire_reader *rd, const struct streams_task *task)
{
	for (uint32_t n = wire_get_count(rd, 9, 9, "internal topics"); n > 0; n--) {
		read_source(rd, task);
		wire_get_i32(rd, "partitions");
		wire_get_i16(rd, "replication factor");
		skip_pairs(rd);
		wire_skip_tags(rd);
	}
}

/* Adds the task's partitions for the subtopology `id`. `task` NULL: only skips the topology. */
static void read_subtopologies(
	struct wire_reader *rd, struct wire_span id, const struct streams_task *task)
{
	for (uint32_t n = wire_get_count(rd, 6, 6, "subtopologies"); n > 0; n--) {
		struct wire_span own = wire_get_string(rd, "subtopology");
		bool is_it = task && own.s && own.n == id.n && memcmp(own.s, id.s, id.n) == 0;

		for (uint32_t k = wire_get_count(rd, 1, 1, "source topics"); k > 0; k--)
			read_source(rd, is_it ? task : NULL);
		skip_strings(rd, "repartition sinks");
		read_internal_topics(rd, NULL); /* changelogs */
		read_internal_topics(rd, is_it ? task : NULL);
		wire_skip_tags(rd);
		if (is_it)
			return;
	}
}

/* Returns a reader at the start of the subtopologies. It has no bytes if there are none. */
static struct wire_reader read_topology(struct wire_reader *rd)
{
	struct wire_reader at = { 0 };

	if (wire_get_i8(rd, "topology") < 0)
		return at;
	wire_get_i32(rd, "topology epoch");
	if (wire_reader_left(rd) > 0 && rd->data[rd->at] == 0) {
		wire_get_i8(rd, "null subtopologies");
	} else {
		at = *rd;
		read_subtopologies(rd, (struct wire_span){ 0 }, NULL);
	}
	wire_skip_tags(rd);
	return at;
}

/* The active, standby and warm-up tasks. Only the active tasks read source topics. */
static void read_tasks(
	struct wire_pass *ps, const struct wire_reader *topology, struct reported_member *member)
{
	for (int role = 0; role < 3; role++) {
		for (uint32_t n = wire_get_count(ps->rd, 3, 3, "tasks"); n > 0; n--) {
			struct wire_span id = wire_get_string(ps->rd, "subtopology");
			struct streams_task task = { ps, *ps->rd, member };
			struct wire_reader rd = *topology;

			read_partitions(ps, ps->rd, NULL, NULL);
			if (member && role == 0 && rd.data && wire_reader_ok(ps->rd))
				read_subtopologies(&rd, id, &task);
			wire_skip_tags(ps->rd);
		}
	}
	wire_skip_tags(ps->rd);
}

static void skip_task_offsets(struct wire_reader *rd)
{
	for (uint32_t n = wire_get_count(rd, 14, 14, "task offsets"); n > 0; n--) {
		wire_get_string(rd, "subtopology");
		wire_get_i32(rd, "partition");
		wire_get_i64(rd, "offset");
		wire_skip_tags(rd);
	}
}

static void read_streams_member(struct wire_pass *ps, const struct wire_reader *topology)
{
	struct reported_member member = begin_member(ps);

	member.is_opaque = !topology->data;
	wire_get_i32(ps->rd, "member epoch");
	wire_get_string_or_null(ps->rd, "instance id");
	wire_get_string_or_null(ps->rd, "rack");
	read_client(ps, &member);
	wire_get_i32(ps->rd, "topology epoch");
	wire_get_string(ps->rd, "process id");
	if (wire_get_i8(ps->rd, "endpoint") >= 0) {
		wire_get_string(ps->rd, "endpoint's host");
		wire_get_i16(ps->rd, "endpoint's port");
		wire_skip_tags(ps->rd);
	}
	skip_pairs(ps->rd);
	skip_task_offsets(ps->rd);
	skip_task_offsets(ps->rd); /* their ends */
	read_tasks(ps, topology, &member);
	read_tasks(ps, topology, NULL); /* the target */
	wire_get_bool(ps->rd, "is classic");
	end_member(ps, member);
}

void wire_read_streams_group(struct wire_pass *ps, struct reported_group *group)
{
	read_epochs(ps, group);
	struct wire_reader topology = read_topology(ps->rd);

	for (uint32_t n = begin_members(ps, group); n > 0; n--)
		read_streams_member(ps, &topology);
	wire_get_i32(ps->rd, "authorized operations");
}
