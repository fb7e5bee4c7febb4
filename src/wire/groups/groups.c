/* SPDX-License-Identifier: Apache-2.0 */
/* The requests about groups, and the answers with their list and their offsets. */
#include "wire/groups.h"

#include "wire/pass.h"

void wire_group_list_encode(struct wire_writer *wr, const struct read_request *request)
{
	for (int filter = 4; filter <= request->version; filter++) /* by state, then by type */
		wire_put_count(wr, 0, "filter");
	wire_put_tags(wr);
}

static void put_names(struct wire_writer *wr, const struct read_request *request)
{
	wire_put_count(wr, request->n, "groups");
	for (size_t i = 0; i < request->n; i++)
		wire_put_id(wr, request->subjects[i].name, "group");
}

void wire_classic_groups_encode(struct wire_writer *wr, const struct read_request *request)
{
	put_names(wr, request);
	if (request->version >= 3)
		wire_put_bool(wr, false); /* no authorized operations */
	wire_put_tags(wr);
}

void wire_newer_groups_encode(struct wire_writer *wr, const struct read_request *request)
{
	put_names(wr, request);
	wire_put_bool(wr, false); /* no authorized operations */
	wire_put_tags(wr);
}

static void put_group(struct wire_writer *wr, const char *name)
{
	wire_put_id(wr, name, "group");
	wire_put_null_array(wr); /* all topics */
}

static void put_groups(struct wire_writer *wr, const struct read_request *request)
{
	wire_put_count(wr, request->n, "groups");
	for (size_t i = 0; i < request->n; i++) {
		put_group(wr, request->subjects[i].name);
		wire_put_tags(wr);
	}
}

static void put_offset_fetch(
	struct wire_writer *wr, const struct read_request *request, bool is_stable)
{
	if (request->version >= WIRE_FETCH_MANY_GROUPS)
		put_groups(wr, request);
	else
		put_group(wr, request->subjects[0].name);
	if (request->version >= 7)
		wire_put_bool(wr, is_stable);
	wire_put_tags(wr);
}

void wire_commits_encode(struct wire_writer *wr, const struct read_request *request)
{
	put_offset_fetch(wr, request, false);
}

void wire_stable_commits_encode(struct wire_writer *wr, const struct read_request *request)
{
	put_offset_fetch(wr, request, true);
}

void wire_share_offsets_encode(struct wire_writer *wr, const struct read_request *request)
{
	put_groups(wr, request);
	wire_put_tags(wr);
}

static void read_listed(struct wire_pass *ps, struct reported_group *group)
{
	group->name = wire_get_id(ps->rd, ps->ar, "group");
	group->protocol = wire_get_id(ps->rd, ps->ar, "protocol type");
	if (ps->version >= 4)
		group->state = wire_get_id(ps->rd, ps->ar, "state");
	if (ps->version >= 5)
		group->type = wire_get_id(ps->rd, ps->ar, "type");
}

static void read_commit(struct wire_pass *ps, struct reported_offset *one)
{
	if (ps->version >= 5)
		wire_get_i32(ps->rd, "leader epoch");
	one->metadata = wire_get_id_if_any(ps->rd, ps->ar, "metadata");
	one->error = wire_get_i16(ps->rd, "partition's error code");
}

static void read_share_offset(struct wire_pass *ps, struct reported_offset *one)
{
	wire_get_i32(ps->rd, "leader epoch");
	if (ps->version >= 1)
		one->lag = wire_get_i64(ps->rd, "lag");
	one->error = wire_get_i16(ps->rd, "partition's error code");
	wire_get_string_or_null(ps->rd, "error message");
}

static void read_topics(struct wire_pass *ps, struct reported_group *group, bool is_share)
{
	uint8_t id[WIRE_UUID_BYTES];

	group->offsets.v = wire_pass_here(ps, WIRE_GROUP_OFFSETS);
	for (uint32_t n = wire_get_count(ps->rd, 2 + 4, 3, "topics"); n > 0; n--) {
		const char *topic = wire_get_id(ps->rd, ps->ar, "topic");

		if (is_share)
			wire_get_uuid(ps->rd, id, "topic id");
		for (uint32_t k = wire_get_count(ps->rd, 16, 16, "partitions"); k > 0; k--) {
			struct reported_offset one = { topic, .lag = -1 };

			one.partition = wire_get_partition(ps->rd, "partition");
			one.offset = wire_get_i64(ps->rd, "offset");
			(is_share ? read_share_offset : read_commit)(ps, &one);
			wire_skip_tags(ps->rd);
			if (one.partition < 0)
				continue;
			WIRE_PASS_ADD(ps, WIRE_GROUP_OFFSETS, one);
			group->offsets.n++;
		}
		wire_skip_tags(ps->rd);
	}
	group->error = wire_get_i16(ps->rd, "group's error code");
}

static void read_commits(struct wire_pass *ps, struct reported_group *group)
{
	if (ps->version >= WIRE_FETCH_MANY_GROUPS)
		group->name = wire_get_id(ps->rd, ps->ar, "group");
	read_topics(ps, group, false);
}

static void read_share_offsets(struct wire_pass *ps, struct reported_group *group)
{
	group->name = wire_get_id(ps->rd, ps->ar, "group");
	read_topics(ps, group, true);
	wire_get_string_or_null(ps->rd, "error message");
}

static void (*const readers[WIRE_APIS])(struct wire_pass *ps, struct reported_group *group) = {
	[WIRE_LIST_GROUPS] = read_listed,
	[WIRE_DESCRIBE_GROUPS] = wire_read_classic_group,
	[WIRE_CONSUMER_GROUPS] = wire_read_consumer_group,
	[WIRE_SHARE_GROUPS] = wire_read_share_group,
	[WIRE_STREAMS_GROUPS] = wire_read_streams_group,
	[WIRE_OFFSET_FETCH] = read_commits,
	[WIRE_SHARE_OFFSETS] = read_share_offsets,
};

static void read_answer(struct wire_pass *ps, void *out)
{
	bool is_list = ps->api != WIRE_OFFSET_FETCH || ps->version >= WIRE_FETCH_MANY_GROUPS;
	struct wire_groups *groups = out;

	wire_get_i32(ps->rd, "throttle time");
	if (ps->api == WIRE_LIST_GROUPS)
		groups->error = wire_get_i16(ps->rd, "error code");
	groups->n = is_list ? wire_get_count(ps->rd, 4, 3, "groups") : 1;
	groups->v = wire_pass_here(ps, WIRE_GROUPS);
	for (uint32_t i = 0; i < groups->n && wire_reader_ok(ps->rd); i++) {
		struct reported_group group = { 0 };

		readers[ps->api](ps, &group);
		if (is_list)
			wire_skip_tags(ps->rd);
		WIRE_PASS_ADD(ps, WIRE_GROUPS, group);
	}
	wire_skip_tags(ps->rd);
}

bool wire_groups_decode(enum wire_api api, struct wire_reader *rd, int16_t version,
	struct arena *ar, struct wire_groups *out, struct err *err)
{
	return wire_pass_twice(rd, version, ar, api, read_answer, out, sizeof(*out), err);
}
