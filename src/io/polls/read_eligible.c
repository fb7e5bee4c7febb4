/* SPDX-License-Identifier: Apache-2.0 */
/* The poll of eligible leader replicas. A subject is a topic's first partition that needs them. */
#include "base/mem.h"
#include "io/polls/poll.h"
#include "wire/code.h"
#include "wire/eligible.h"

static void encode(struct wire_writer *wr, const struct read_request *request)
{
	wire_eligible_encode(wr, request->names, request->n, request->subjects[0].partition);
}

static struct ids ids_of(const int32_t *v, uint32_t n)
{
	struct ids ids = { 0 };

	for (uint32_t i = 0; i < n && i < REPLICAS_MAX; i++)
		ids_push(&ids, v[i]);
	return ids;
}

static void add_topic(struct eligible_list *list, const struct wire_eligible_topic *topic)
{
	if (topic->error != WIRE_NO_ERROR)
		list->v[list->n++] =
			(struct eligible_entry){ mem_strdup(topic->name), .partition = -1 };
	for (uint32_t i = 0; i < topic->n_parts; i++) {
		const struct wire_eligible_part *part = &topic->parts[i];

		list->v[list->n++] = (struct eligible_entry){ mem_strdup(topic->name),
			part->partition, part->leader_epoch,
			{ .is_known = part->leader < 0,
				.replicas = ids_of(part->eligible, part->n_eligible),
				.last_known = ids_of(part->last_known, part->n_last_known) } };
	}
}

static struct event *decode(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct wire_eligible body;

	if (!wire_eligible_decode(answer->rd, answer->version, scratch, &body, err))
		return NULL;
	struct event *ev = read_event(answer, NULL);
	struct eligible_list *list = &ev->u.eligible;

	list->v = mem_array((size_t)body.n_topics + body.n_parts + 1, sizeof(*list->v));
	for (uint32_t i = 0; i < body.n_topics; i++)
		if (body.topics[i].name)
			add_topic(list, &body.topics[i]);
	return ev;
}

const struct poll_type poll_eligible = {
	.read.api = WIRE_DESCRIBE_PARTITIONS,
	.read.target = READ_TO_ANY,
	.read.encode = encode,
	.read.decode = decode,
	.when = POLL_SWEEP,
	.pace = { .every = ELIGIBLE_REFRESH_MS },
	.on_kraft = POLL_ONLY_ON_KRAFT,
	.is_second_round = true,
	.is_optional = true,
};
