/* SPDX-License-Identifier: Apache-2.0 */
/* The reads of ListOffsets. A request can name a partition only once. */
#include "wire/offsets.h"

#include "base/mem.h"
#include "base/str.h"
#include "io/polls/poll.h"
#include "wire/code.h"

/* Adds the request's partitions to `query`. */
static void encode(
	struct wire_writer *wr, const struct read_request *request, struct wire_offsets_query query)
{
	struct arena *ar = arena_new(0);
	size_t n;

	query.topics = read_topic_parts(request, ar, &n);
	query.n = n;
	wire_offsets_encode(wr, request->version, &query);
	arena_free(&ar);
}

static void encode_starts(struct wire_writer *wr, const struct read_request *request)
{
	encode(wr, request, (struct wire_offsets_query){ .time = WIRE_OFFSET_START });
}

static void encode_ends(struct wire_writer *wr, const struct read_request *request)
{
	encode(wr, request, (struct wire_offsets_query){ .time = WIRE_OFFSET_END });
}

static void encode_stable_ends(struct wire_writer *wr, const struct read_request *request)
{
	encode(wr, request,
		(struct wire_offsets_query){ .time = WIRE_OFFSET_END, .is_stable = true });
}

static void encode_replica_starts(struct wire_writer *wr, const struct read_request *request)
{
	encode(wr, request,
		(struct wire_offsets_query){ .time = WIRE_OFFSET_START, .is_of_replica = true });
}

static void encode_replica_ends(struct wire_writer *wr, const struct read_request *request)
{
	encode(wr, request,
		(struct wire_offsets_query){ .time = WIRE_OFFSET_END, .is_of_replica = true });
}

static void encode_by_time(struct wire_writer *wr, const struct read_request *request)
{
	encode(wr, request, (struct wire_offsets_query){ .time = request->subjects[0].time });
}

/* Unlike the log's start offset, a search by time also returns the record's timestamp. */
static void encode_firsts(struct wire_writer *wr, const struct read_request *request)
{
	encode(wr, request, (struct wire_offsets_query){ .time = 0 });
}

static struct event *decode_marks(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct reported_offsets body;

	if (!wire_offsets_decode(answer->rd, answer->version, scratch, &body, err))
		return NULL;
	struct event *ev = read_event(answer, NULL);
	struct offset_list *list = &ev->u.offsets;

	list->v = mem_array(body.n + 1, sizeof(*list->v));
	for (uint32_t i = 0; i < body.n; i++)
		if (body.v[i].error == WIRE_NO_ERROR)
			list->v[list->n++] = (struct listed_offset){ mem_strdup(body.v[i].topic),
				body.v[i].partition, { body.v[i].offset, body.v[i].timestamp } };
	return ev;
}

const struct poll_type poll_end_offsets = {
	.read.api = WIRE_LIST_OFFSETS,
	.read.target = READ_TO_EACH,
	.read.encode = encode_ends,
	.read.decode = decode_marks,
	.when = POLL_SWEEP,
	.pace = { .every = 2000 },
	.is_only_alone = true,
};

const struct poll_type poll_first_records = {
	.read.api = WIRE_LIST_OFFSETS,
	.read.target = READ_TO_EACH,
	.read.encode = encode_firsts,
	.read.decode = decode_marks,
	.when = POLL_SWEEP,
	.pace = { .every = 2000 },
	.is_only_alone = true,
};

static struct event *decode_samples(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct event *ev = read_event(answer, NULL);

	if (!wire_offsets_decode(
		    answer->rd, answer->version, ev->u.traffic->ar, &ev->u.traffic->offsets, err))
		event_free(&ev);
	return ev;
}

const struct read_type step_starts = {
	.api = WIRE_LIST_OFFSETS,
	.most_subjects = READ_PARTITIONS_MAX,
	.encode = encode_starts,
	.decode = decode_samples,
};

const struct read_type step_stable_ends = {
	.api = WIRE_LIST_OFFSETS,
	.most_subjects = READ_PARTITIONS_MAX,
	.encode = encode_stable_ends,
	.decode = decode_samples,
};

const struct read_type step_ends = {
	.api = WIRE_LIST_OFFSETS,
	.most_subjects = READ_PARTITIONS_MAX,
	.encode = encode_ends,
	.decode = decode_samples,
};

const struct read_type step_replica_starts = {
	.api = WIRE_LIST_OFFSETS,
	.most_subjects = READ_PARTITIONS_MAX,
	.encode = encode_replica_starts,
	.decode = decode_samples,
};

const struct read_type step_replica_ends = {
	.api = WIRE_LIST_OFFSETS,
	.most_subjects = READ_PARTITIONS_MAX,
	.encode = encode_replica_ends,
	.decode = decode_samples,
};

static struct event *decode_by_time(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct event *ev = decode_samples(answer, scratch, err);

	if (ev && answer->first)
		ev->u.traffic->time = answer->first->time;
	return ev;
}

const struct read_type step_by_time = {
	.api = WIRE_LIST_OFFSETS,
	.most_subjects = READ_PARTITIONS_MAX,
	.reads_remote = true,
	.encode = encode_by_time,
	.decode = decode_by_time,
};
