/* SPDX-License-Identifier: Apache-2.0 */
/* DeleteGroups (42), to the coordinator, which refuses a group with members. */
#include "wire/change.h"
#include "wire/pass.h"

static void encode(struct wire_writer *wr, const struct request *rq)
{
	wire_put_count(wr, rq->n, "groups");
	for (size_t i = 0; i < rq->n; i++)
		wire_put_id(wr, rq->items[i].consumer_group, "group");
	wire_put_tags(wr);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct wire_results *results = out;

	results->throttle_ms = wire_get_i32(ps->rd, "throttle time");
	for (uint32_t n = wire_get_count(ps->rd, 2 + 2, 1 + 2 + 1, "groups"); n > 0; n--) {
		struct wire_result *result = wire_result_next(ps, results);

		result->name = wire_get_id(ps->rd, ps->ar, "group");
		result->error = wire_get_i16(ps->rd, "group's error code");
		wire_skip_tags(ps->rd);
	}
	wire_skip_tags(ps->rd);
}

/* 15 and 16 also follow a write that wasn't replicated in time, and that may still count. */
static const struct wire_meaning meanings[] = {
	{ 0, OUTCOME_DONE, "deleted", 0 },
	{ 14, OUTCOME_REFUSED, "the group's coordinator is loading. Try again in a moment", 0 },
	{ 15, OUTCOME_UNKNOWN, "the coordinator couldn't replicate the deletion in time", 0 },
	{ 16, OUTCOME_UNKNOWN, "the broker is no longer the group's coordinator", 0 },
	{ 30, OUTCOME_REFUSED, "no permission: the ACL for DELETE on this group is missing", 0 },
	{ 68, OUTCOME_REFUSED, "the group has members now. Stop them, then try again", 0 },
	{ 69, OUTCOME_REFUSED, "the group no longer exists", 0 },
	{ 0 },
};

const struct wire_change wire_delete_groups = {
	.api = WIRE_DELETE_GROUPS,
	.noun = "group",
	.encode = encode,
	.read = read_answer,
	.meanings = meanings,
	.find_out = "kafops groups shows whether the group still exists",
	.is_local = true,
	.answers_by_group = true,
};
