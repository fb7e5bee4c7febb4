/* SPDX-License-Identifier: Apache-2.0 */
/* DeleteRecords (21), to the leader. It answers when the live followers have the new start too. */
#include <stdlib.h>

#include "wire/change.h"
#include "wire/pass.h"

/* The offset -1 would also delete the records that arrive after the check. */
static void put_offset(struct wire_writer *wr, const struct command_item *it)
{
	wire_put_i64(wr, strtoll(it->after, NULL, 10));
	wire_put_tags(wr);
}

static void encode(struct wire_writer *wr, const struct request *rq)
{
	wire_put_partitions(wr, rq, put_offset);
	wire_put_i32(wr, (int32_t)rq->timeout_ms);
	wire_put_tags(wr);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct wire_results *results = out;

	results->throttle_ms = wire_get_i32(ps->rd, "throttle time");
	for (uint32_t n = wire_get_count(ps->rd, 2 + 4, 1 + 1 + 1, "topics"); n > 0; n--) {
		const char *topic = wire_get_name(ps->rd, ps->ar, "topic");

		for (uint32_t k = wire_get_count(ps->rd, 14, 15, "partitions"); k > 0; k--) {
			struct wire_result *result = wire_result_next(ps, results);

			result->name = topic;
			result->partition = wire_get_i32(ps->rd, "partition");
			wire_get_i64(ps->rd, "low watermark");
			result->error = wire_get_i16(ps->rd, "partition's error code");
			wire_skip_tags(ps->rd);
		}
		wire_skip_tags(ps->rd);
	}
	wire_skip_tags(ps->rd);
}

#define NEW_LEADER "the partition's leader has changed. Run the command again"

static const struct wire_meaning meanings[] = {
	{ 0, OUTCOME_DONE, "trimmed", 0 },
	{ 1, OUTCOME_REFUSED, "the offset is now beyond the end of the log", 0 },
	{ 3, OUTCOME_REFUSED, "the broker doesn't know the partition", 0 },
	{ 6, OUTCOME_UNKNOWN, NEW_LEADER, 0 },
	{ 7, OUTCOME_UNKNOWN, "a follower hasn't confirmed the new start in time", 0 },
	{ 17, OUTCOME_REFUSED, "Kafka deletes no records of an internal topic", 0 },
	{ 29, OUTCOME_REFUSED, "no permission: the ACL for DELETE on this topic is missing", 0 },
	{ 44, OUTCOME_REFUSED, "the topic's cleanup.policy doesn't include delete", 0 },
	{ 56, OUTCOME_UNKNOWN, "the leader's log dir is offline", 0 },
	{ 0 },
};

const struct wire_change wire_delete_records = {
	.api = WIRE_DELETE_RECORDS,
	.noun = "partition",
	.encode = encode,
	.read = read_answer,
	.meanings = meanings,
	.find_out = "a dry run shows the start of the log",
	.is_local = true,
};
