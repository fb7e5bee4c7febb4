/* SPDX-License-Identifier: Apache-2.0 */
/*
 * DeleteTopics (20), versions 1 to 5. The controller answers when the topics have left its metadata
 * cache, which is the beginning of a deletion. Version 6 names topics by id.
 * Source: DeleteTopicsRequest.json, DeleteTopicsResponse.json, KafkaApis, 2.5 to 3.9.
 */
#include "wire/pass.h"
#include "wire/change.h"

static void encode(struct wire_writer *wr, const struct request *rq)
{
	wire_put_count(wr, rq->n, "topics");
	for (size_t i = 0; i < rq->n; i++)
		wire_put_string(wr, rq->items[i].topic, "topic");
	wire_put_i32(wr, (int32_t)rq->timeout_ms);
	wire_put_tags(wr);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct wire_results *results = out;

	results->throttle_ms = wire_get_i32(ps->rd, "throttle time");
	for (uint32_t n = wire_get_count(ps->rd, 2 + 2, 1 + 2 + 1, "topics"); n > 0; n--) {
		struct wire_result *result = wire_result_next(ps, results);

		result->name = wire_get_name(ps->rd, ps->ar, "topic");
		result->error = wire_get_i16(ps->rd, "topic's error code");
		if (ps->version >= 5)
			result->message = wire_get_text_or_null(ps->rd, ps->ar, "error message");
		wire_skip_tags(ps->rd);
	}
	wire_skip_tags(ps->rd);
}

static const char disabled[] = "deletion is disabled: delete.topic.enable is false on the "
			       "controller. Set it to true there and restart that broker";

static const struct wire_meaning meanings[] = {
	{ 0, OUTCOME_DONE, "queued for deletion", 0 },
	{ 3, OUTCOME_REFUSED,
		"the broker doesn't know this topic: it is deleted, is being deleted, or never had "
		"a leader",
		0 },
	{ 7, OUTCOME_DONE, "queued for deletion, but not started within the time-out", 0 },
	{ 29, OUTCOME_REFUSED, "no permission: the ACL for DELETE on this topic is missing", 0 },
	{ 42, OUTCOME_REFUSED, disabled, 3 },
	{ 73, OUTCOME_REFUSED, disabled, 0 },
	{ 0 },
};

const struct wire_change wire_delete_topics = {
	.api = WIRE_DELETE_TOPICS,
	.noun = "topic",
	.encode = encode,
	.read = read_answer,
	.meanings = meanings,
	.find_out =
		"if the topic is queued for deletion or no longer exists, the request was executed",
};
