/* SPDX-License-Identifier: Apache-2.0 */
/* What the codecs of the APIs that change a cluster share. */
#include "wire/change.h"

#include "base/str.h"
#include "wire/pass.h"

size_t wire_topic_end(const struct request *rq, size_t from)
{
	size_t end = from + 1;

	while (end < rq->n && str_same(rq->items[end].topic, rq->items[from].topic))
		end++;
	return end;
}

size_t wire_count_topics(const struct request *rq)
{
	size_t n = 0;

	for (size_t i = 0; i < rq->n; i = wire_topic_end(rq, i))
		n++;
	return n;
}

struct wire_result *wire_result_next(struct wire_pass *ps, struct wire_results *results)
{
	if (results->n++ == 0)
		results->v = wire_pass_here(ps, 0);
	return wire_pass_next(ps, 0, sizeof(struct wire_result));
}

bool wire_change_decode(const struct wire_change *codec, struct wire_reader *rd, int16_t version,
	struct arena *ar, struct wire_results *out, struct err *err)
{
	return wire_pass_twice(rd, version, ar, codec->api, codec->read, out, sizeof(*out), err);
}

void wire_put_partitions(struct wire_writer *wr, const struct request *rq, wire_item_fn *put_rest)
{
	wire_put_count(wr, wire_count_topics(rq), "topics");
	for (size_t i = 0; i < rq->n;) {
		size_t end = wire_topic_end(rq, i);

		wire_put_string(wr, rq->items[i].topic, "topic");
		wire_put_count(wr, end - i, "partitions");
		for (; i < end; i++) {
			wire_put_i32(wr, rq->items[i].partition);
			if (put_rest)
				put_rest(wr, &rq->items[i]);
		}
		wire_put_tags(wr);
	}
}

void wire_read_partitions(struct wire_pass *ps, struct wire_results *results, bool has_messages)
{
	for (uint32_t n = wire_get_count(ps->rd, 2 + 4, 1 + 1 + 1, "topics"); n > 0; n--) {
		const char *topic = wire_get_name(ps->rd, ps->ar, "topic");

		for (uint32_t k = wire_get_count(ps->rd, 6, 7, "partitions"); k > 0; k--) {
			struct wire_result *result = wire_result_next(ps, results);

			result->name = topic;
			result->partition = wire_get_i32(ps->rd, "partition");
			result->error = wire_get_i16(ps->rd, "partition's error code");
			if (has_messages)
				result->message =
					wire_get_text_or_null(ps->rd, ps->ar, "error message");
			wire_skip_tags(ps->rd);
		}
		wire_skip_tags(ps->rd);
	}
}
