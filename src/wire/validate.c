/* SPDX-License-Identifier: Apache-2.0 */
#include "wire/validate.h"

#include "wire/pass.h"

void wire_validate_encode(
	struct wire_writer *wr, const char *const *topics, size_t n, int32_t timeout_ms)
{
	wire_put_count(wr, n, "topics");
	for (size_t i = 0; i < n; i++) {
		wire_put_string(wr, topics[i], "topic");
		wire_put_i32(wr, 1);     /* Count */
		wire_put_null_array(wr); /* Assignments */
		wire_put_tags(wr);
	}
	wire_put_i32(wr, timeout_ms);
	wire_put_bool(wr, true); /* ValidateOnly */
	wire_put_tags(wr);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct wire_validation *answer = out;

	answer->v = wire_pass_here(ps, 0);
	answer->throttle_ms = wire_get_i32(ps->rd, "throttle time");
	answer->n = wire_get_count(ps->rd, 2 + 2 + 2, 1 + 2 + 1 + 1, "topics");
	for (uint32_t i = 0; i < answer->n && wire_reader_ok(ps->rd); i++) {
		struct wire_validated *result = wire_pass_next(ps, 0, sizeof(*result));

		result->topic = wire_get_name(ps->rd, ps->ar, "topic");
		result->error = wire_get_i16(ps->rd, "topic's error code");
		result->message = wire_get_text_or_null(ps->rd, ps->ar, "error message");
		wire_skip_tags(ps->rd);
	}
	wire_skip_tags(ps->rd);
}

bool wire_validate_decode(struct wire_reader *rd, int16_t version, struct arena *ar,
	struct wire_validation *out, struct err *err)
{
	return wire_pass_twice(
		rd, version, ar, WIRE_CREATE_PARTITIONS, read_answer, out, sizeof(*out), err);
}
