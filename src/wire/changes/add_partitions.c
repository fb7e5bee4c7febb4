/* SPDX-License-Identifier: Apache-2.0 */
/*
 * CreatePartitions (37), versions 0 to 3, for one topic. The items are its new partitions, in
 * order. Source: CreatePartitionsRequest.json, CreatePartitionsResponse.json, 1.1 to 4.4.
 */
#include "wire/change.h"
#include "wire/pass.h"

static void encode(struct wire_writer *wr, const struct request *rq)
{
	wire_put_count(wr, 1, "topics");
	wire_put_string(wr, rq->items[0].topic, "topic");
	wire_put_i32(wr, rq->items[rq->n - 1].partition + 1);
	wire_put_count(wr, rq->n, "assignments");
	for (size_t i = 0; i < rq->n; i++) {
		wire_put_count(wr, rq->items[i].target.n, "brokers");
		for (uint32_t k = 0; k < rq->items[i].target.n; k++)
			wire_put_i32(wr, rq->items[i].target.v[k]);
		wire_put_tags(wr);
	}
	wire_put_tags(wr);
	wire_put_i32(wr, (int32_t)rq->timeout_ms);
	wire_put_bool(wr, false); /* validate only */
	wire_put_tags(wr);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct wire_results *results = out;

	results->throttle_ms = wire_get_i32(ps->rd, "throttle time");
	for (uint32_t n = wire_get_count(ps->rd, 6, 5, "topics"); n > 0; n--) {
		struct wire_result *result = wire_result_next(ps, results);

		result->name = wire_get_name(ps->rd, ps->ar, "topic");
		results->error = result->error = wire_get_i16(ps->rd, "topic's error code");
		results->message = wire_get_text_or_null(ps->rd, ps->ar, "error message");
		wire_skip_tags(ps->rd);
	}
	wire_skip_tags(ps->rd);
}

static const struct wire_meaning meanings[] = {
	{ 0, OUTCOME_DONE, "added", 0 },
	{ 29, OUTCOME_REFUSED, "no permission: the topic's ACL for ALTER is missing", 0 },
	{ 37, OUTCOME_REFUSED, "the topic has another number of partitions now", 0 },
	{ 39, OUTCOME_REFUSED, "the controller refuses the replicas", 0 },
	{ 60, OUTCOME_REFUSED, "a partition is being reassigned", 0 },
	{ 0 },
};

const struct wire_change wire_add_partitions = {
	.api = WIRE_ADD_PARTITIONS,
	.noun = "partition",
	.encode = encode,
	.read = read_answer,
	.meanings = meanings,
	.has_one_result = true,
	.find_out = "the number of partitions shows whether the request was executed",
};
