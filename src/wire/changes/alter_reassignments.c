/* SPDX-License-Identifier: Apache-2.0 */
/*
 * AlterPartitionReassignments (45), version 0. An item without a target cancels the move.
 * Source: AlterPartitionReassignmentsRequest.json and its response, KafkaController, 2.5 to 3.9.
 */
#include "wire/pass.h"
#include "wire/change.h"

static void put_target(struct wire_writer *wr, const struct command_item *it)
{
	if (it->target.n == 0)
		wire_put_null_array(wr);
	else
		wire_put_count(wr, it->target.n, "replicas");
	for (size_t i = 0; i < it->target.n; i++)
		wire_put_i32(wr, it->target.v[i]);
	wire_put_tags(wr);
}

static void encode(struct wire_writer *wr, const struct request *rq)
{
	wire_put_i32(wr, (int32_t)rq->timeout_ms);
	wire_put_partitions(wr, rq, put_target);
	wire_put_tags(wr);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct wire_results *results = out;

	results->throttle_ms = wire_get_i32(ps->rd, "throttle time");
	results->error = wire_get_i16(ps->rd, "error code");
	results->message = wire_get_text_or_null(ps->rd, ps->ar, "error message");
	wire_read_partitions(ps, results, true);
	wire_skip_tags(ps->rd);
}

static const struct wire_meaning meanings[] = {
	{ 0, OUTCOME_DONE, "submitted", 0 },
	{ 3, OUTCOME_REFUSED, "the partition doesn't exist, or its topic is being deleted", 0 },
	{ 31, OUTCOME_REFUSED, "no permission: the ACL for ALTER on the cluster is missing", 0 },
	{ 39, OUTCOME_REFUSED, "an added broker is down, or the list of replicas is invalid", 0 },
	{ 85, OUTCOME_DONE, "nothing to cancel: the partition isn't moving", 0 },
	{ 0 },
};

const struct wire_change wire_alter_reassignments = {
	.api = WIRE_ALTER_REASSIGNMENTS,
	.noun = "partition",
	.encode = encode,
	.read = read_answer,
	.meanings = meanings,
	.find_out = "the partition's replicas show whether the request was executed",
};
