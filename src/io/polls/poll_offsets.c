/* SPDX-License-Identifier: Apache-2.0 */
/* The polls of end offsets and first records. A request can name a partition only once. */
#include "wire/offsets.h"

#include "base/mem.h"
#include "base/str.h"
#include "io/polls/poll.h"
#include "wire/code.h"

static void encode(struct wire_writer *wr, const struct poll_request *request, int64_t time)
{
	struct wire_topic_parts topics[POLL_SUBJECTS_MAX];
	int32_t partitions[POLL_SUBJECTS_MAX];
	size_t n = 0;

	for (size_t i = 0; i < request->n; i++) {
		if (n == 0 || !str_same(topics[n - 1].topic, request->topics[i]))
			topics[n++] =
				(struct wire_topic_parts){ request->topics[i], &partitions[i], 0 };
		partitions[i] = request->subjects[i].partition;
		topics[n - 1].n_partitions++;
	}
	wire_offsets_encode(wr, request->version,
		&(struct wire_offsets_query){ .topics = topics, .n = n, .time = time });
}

static void encode_ends(struct wire_writer *wr, const struct poll_request *request)
{
	encode(wr, request, WIRE_OFFSET_END);
}

/* Unlike the log's start offset, a search by time also returns the record's timestamp. */
static void encode_firsts(struct wire_writer *wr, const struct poll_request *request)
{
	encode(wr, request, 0);
}

static struct event *decode(
	const struct poll_answer *answer, struct arena *scratch, struct err *err)
{
	struct reported_offsets body;

	if (!wire_offsets_decode(answer->rd, answer->version, scratch, &body, err))
		return NULL;
	struct event *ev = poll_event(answer, NULL);
	struct offset_list *list = &ev->u.offsets;

	list->v = mem_array(body.n + 1, sizeof(*list->v));
	for (uint32_t i = 0; i < body.n; i++)
		if (body.v[i].error == WIRE_NO_ERROR)
			list->v[list->n++] = (struct listed_offset){ mem_strdup(body.v[i].topic),
				body.v[i].partition, { body.v[i].offset, body.v[i].timestamp } };
	return ev;
}

#define OFFSETS_POLL(encoder) \
	{ \
		.api = WIRE_LIST_OFFSETS, .target = POLL_TO_EACH, .when = POLL_SWEEP, \
		.pace = { .every = 2000 }, .is_only_alone = true, .encode = (encoder), \
		.decode = decode \
	}

const struct poll_type poll_end_offsets = OFFSETS_POLL(encode_ends);
const struct poll_type poll_first_records = OFFSETS_POLL(encode_firsts);
