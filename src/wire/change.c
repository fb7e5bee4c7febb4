/* SPDX-License-Identifier: Apache-2.0 */
/* What the codecs of the APIs that change a cluster share. */
#include "wire/change.h"

#include "base/str.h"
#include "pass.h"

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
	return wire_pass_next(ps, 0);
}

bool wire_change_decode(const struct wire_change *codec, struct wire_reader *rd, int16_t version,
	struct arena *ar, struct wire_results *out, struct err *err)
{
	struct wire_pass ps = { .rd = rd, .ar = ar, .version = version };

	ps.kinds[0].element_bytes = sizeof(struct wire_result);
	return wire_pass_twice(&ps, codec->api, codec->read, out, sizeof(*out), err);
}
