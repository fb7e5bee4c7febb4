/* SPDX-License-Identifier: Apache-2.0 */
/*
 * IncrementalAlterConfigs (44), versions 0 and 1. Sets each item's setting to `after`, or deletes
 * it if that is NULL. Only a broker itself accepts a request for its settings. Source:
 * IncrementalAlterConfigsRequest.json, IncrementalAlterConfigsResponse.json, 2.5 to 3.9.
 */
#include "base/str.h"
#include "wire/pass.h"
#include "wire/change.h"
#include "wire/configs.h"

enum { OPERATION_SET = 0, OPERATION_DELETE = 1 };

static void encode(struct wire_writer *wr, const struct request *rq)
{
	char broker[16];

	str_printf(broker, sizeof(broker), "%d", rq->broker);
	wire_put_count(wr, wire_count_topics(rq), "resources");
	for (size_t i = 0; i < rq->n;) {
		bool is_topic = *rq->items[i].topic != '\0';
		size_t end = wire_topic_end(rq, i);

		wire_put_i8(wr, is_topic ? WIRE_RESOURCE_TOPIC : WIRE_RESOURCE_BROKER);
		wire_put_string(wr, is_topic ? rq->items[i].topic : broker, "resource");
		wire_put_count(wr, end - i, "settings");
		for (; i < end; i++) {
			wire_put_string(wr, rq->items[i].setting, "setting");
			wire_put_i8(wr, rq->items[i].after ? OPERATION_SET : OPERATION_DELETE);
			wire_put_string(wr, rq->items[i].after, "value");
			wire_put_tags(wr);
		}
		wire_put_tags(wr);
	}
	wire_put_bool(wr, false); /* validate only */
	wire_put_tags(wr);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct wire_results *results = out;

	results->throttle_ms = wire_get_i32(ps->rd, "throttle time");
	for (uint32_t n = wire_get_count(ps->rd, 7, 6, "resources"); n > 0; n--) {
		struct wire_result *result = wire_result_next(ps, results);

		result->error = wire_get_i16(ps->rd, "resource's error code");
		result->message = wire_get_text_or_null(ps->rd, ps->ar, "error message");
		result->is_broker = wire_get_i8(ps->rd, "resource type") == WIRE_RESOURCE_BROKER;
		result->name = wire_get_name(ps->rd, ps->ar, "resource");
		wire_skip_tags(ps->rd);
	}
	wire_skip_tags(ps->rd);
}

static const struct wire_meaning meanings[] = {
	{ 0, OUTCOME_DONE, "the config is updated", 0 },
	{ 29, OUTCOME_REFUSED, "no permission: the topic's ACL for ALTER_CONFIGS is missing", 0 },
	{ 31, OUTCOME_REFUSED, "no permission: the cluster's ACL for ALTER_CONFIGS is missing", 0 },
	{ 40, OUTCOME_REFUSED, "the config would be invalid", 0 },
	{ 42, OUTCOME_REFUSED, "the request or the resulting config is invalid", 0 },
	{ 0 },
};

const struct wire_change wire_alter_configs = {
	.api = WIRE_ALTER_CONFIGS,
	.noun = "setting",
	.encode = encode,
	.read = read_answer,
	.meanings = meanings,
	.find_out = "the current config shows whether the request was executed",
};
