/* SPDX-License-Identifier: Apache-2.0 */
/*
 * OffsetCommit (8) and OffsetDelete (47), for one group without members. Only versions 2 to 4 of
 * OffsetCommit carry a retention time. Without it, a reset expires with the group's old offsets.
 */
#include <stdlib.h>

#include "base/base64.h"
#include "base/str.h"
#include "wire/change.h"
#include "wire/pass.h"

enum { NO_GENERATION = -1, NO_LEADER_EPOCH = -1 };

static void put_offset(struct wire_writer *wr, const struct command_item *it)
{
	SCOPED_STRBUF(metadata);

	if (it->metadata_after && !base64_read(&metadata, it->metadata_after))
		strbuf_clear(&metadata);
	wire_put_i64(wr, strtoll(it->after, NULL, 10));
	if (wr->version >= 6)
		wire_put_i32(wr, NO_LEADER_EPOCH);
	wire_put_id(wr, metadata.s, "metadata");
}

static void encode_commit(struct wire_writer *wr, const struct request *rq)
{
	wire_put_id(wr, rq->items[0].consumer_group, "group");
	wire_put_i32(wr, NO_GENERATION);
	wire_put_string(wr, "", "member");
	if (wr->version >= 7)
		wire_put_string(wr, NULL, "group instance");
	if (wr->version <= WIRE_LAST_COMMIT_WITH_RETENTION)
		wire_put_i64(wr, rq->retention_ms);
	wire_put_partitions(wr, rq, put_offset);
}

static void read_commit(struct wire_pass *ps, void *out)
{
	struct wire_results *results = out;

	results->throttle_ms = wire_get_i32(ps->rd, "throttle time");
	wire_read_partitions(ps, results, false);
}

static void encode_delete(struct wire_writer *wr, const struct request *rq)
{
	wire_put_id(wr, rq->items[0].consumer_group, "group");
	wire_put_partitions(wr, rq, NULL);
}

static void read_delete(struct wire_pass *ps, void *out)
{
	struct wire_results *results = out;

	results->error = wire_get_i16(ps->rd, "error code");
	read_commit(ps, out);
}

#define HAS_MEMBERS "the group has members now. Stop them, then try again"
#define MOVES "the group's coordinator is moving or loading. Try again in a moment"

/* 15 and 16 also follow a write that wasn't replicated in time, and that may still count. */
static const struct wire_meaning meanings[] = {
	{ 0, OUTCOME_DONE, "reset", 0 },
	{ 3, OUTCOME_REFUSED, "the broker doesn't know the partition", 0 },
	{ 14, OUTCOME_REFUSED, MOVES, 0 },
	{ 15, OUTCOME_UNKNOWN, "the coordinator couldn't replicate the offsets in time", 0 },
	{ 16, OUTCOME_UNKNOWN, "the broker is no longer the group's coordinator", 0 },
	{ 22, OUTCOME_REFUSED, HAS_MEMBERS, 0 },
	{ 25, OUTCOME_REFUSED, HAS_MEMBERS, 0 },
	{ 27, OUTCOME_REFUSED, HAS_MEMBERS, 0 },
	{ 28, OUTCOME_REFUSED, "too many offsets for one record batch. Select fewer partitions",
		0 },
	{ 29, OUTCOME_REFUSED, "no permission: the ACL for READ on the topic is missing", 0 },
	{ 30, OUTCOME_REFUSED,
		"no permission: a reset needs READ on the group. Removing an offset needs DELETE",
		0 },
	{ 68, OUTCOME_REFUSED, HAS_MEMBERS, 0 },
	{ 69, OUTCOME_REFUSED, "the group no longer exists", 0 },
	{ 86, OUTCOME_REFUSED, HAS_MEMBERS, 0 },
	{ 0 },
};

#define FIND_OUT "kafops groups --partitions shows the offsets"

const struct wire_change wire_offset_commit = { WIRE_OFFSET_COMMIT, "partition", encode_commit,
	read_commit, meanings, FIND_OUT, .is_local = true };
const struct wire_change wire_offset_delete = { WIRE_OFFSET_DELETE, "partition", encode_delete,
	read_delete, meanings, FIND_OUT, .is_local = true };
