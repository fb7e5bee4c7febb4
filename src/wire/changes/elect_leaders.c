/* SPDX-License-Identifier: Apache-2.0 */
/*
 * ElectLeaders (43), versions 1 and 2. The list of partitions is never null, which would mean all
 * partitions.
 * Source: ElectLeadersRequest.json, ElectLeadersResponse.json, KafkaController, 2.5 to 3.9.
 */
#include "wire/change.h"
#include "wire/pass.h"

enum { ELECTION_PREFERRED = 0, ELECTION_UNCLEAN = 1 };

static void encode(struct wire_writer *wr, const struct request *rq)
{
	wire_put_i8(wr, rq->api == REQUEST_ELECT_UNCLEAN ? ELECTION_UNCLEAN : ELECTION_PREFERRED);
	wire_put_partitions(wr, rq, NULL);
	wire_put_i32(wr, (int32_t)rq->timeout_ms);
	wire_put_tags(wr);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct wire_results *results = out;

	results->throttle_ms = wire_get_i32(ps->rd, "throttle time");
	results->error = wire_get_i16(ps->rd, "error code");
	wire_read_partitions(ps, results, true);
	wire_skip_tags(ps->rd);
}

static const struct wire_meaning meanings[] = {
	{ 0, OUTCOME_DONE, "elected", 0 },
	{ 31, OUTCOME_REFUSED, "no permission: the ACL for ALTER on the cluster is missing", 0 },
	{ 80, OUTCOME_REFUSED, "the preferred replica is down or not in sync", 0 },
	{ 83, OUTCOME_REFUSED, "the controller knows no live replica", 0 },
	{ 84, OUTCOME_DONE, "elected before this request", 0 },
	{ 0 },
};

const struct wire_change wire_elect_leaders = {
	.api = WIRE_ELECT_LEADERS,
	.noun = "partition",
	.encode = encode,
	.read = read_answer,
	.meanings = meanings,
	.find_out = "the controller may still execute the request. The partition's leader "
		    "shows whether the request was executed",
};
