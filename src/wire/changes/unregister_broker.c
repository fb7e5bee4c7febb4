/* SPDX-License-Identifier: Apache-2.0 */
/*
 * UnregisterBroker (64), version 0. The controller doesn't check that the broker is down.
 * Source: UnregisterBrokerRequest.json, UnregisterBrokerResponse.json, 3.3 to 4.4.
 */
#include "wire/change.h"
#include "wire/pass.h"

enum { NOT_REGISTERED = 102 };

static void encode(struct wire_writer *wr, const struct request *rq)
{
	wire_put_i32(wr, rq->items[0].retired->id);
	wire_put_tags(wr);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct wire_results *results = out;

	results->throttle_ms = wire_get_i32(ps->rd, "throttle time");
	results->error = wire_get_i16(ps->rd, "error code");
	results->message = wire_get_text_or_null(ps->rd, ps->ar, "error message");
	wire_skip_tags(ps->rd);
	*wire_result_next(ps, results) = (struct wire_result){ .name = "", .is_broker = true };
}

static void conclude(const struct request *rq, struct outcome *oc)
{
	oc->has_unregistered =
		oc->items[0].code == OUTCOME_DONE || oc->items[0].kafka_error == NOT_REGISTERED;
	oc->unregistered = rq->items[0].retired->id;
}

static const struct wire_meaning meanings[] = {
	{ 0, OUTCOME_DONE, "unregistered", 0 },
	{ 31, OUTCOME_REFUSED, "no permission: the ACL for ALTER on the cluster is missing", 0 },
	{ NOT_REGISTERED, OUTCOME_REFUSED, "no broker with this id is registered", 0 },
	{ 0 },
};

const struct wire_change wire_unregister_broker = {
	.api = WIRE_UNREGISTER_BROKER,
	.noun = "broker",
	.encode = encode,
	.read = read_answer,
	.meanings = meanings,
	.find_out = "repeat the command to see whether the broker is still registered",
	.conclude = conclude,
};
