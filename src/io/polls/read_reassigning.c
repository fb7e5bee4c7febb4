/* SPDX-License-Identifier: Apache-2.0 */
/* The poll of the reassignments that the controller has in progress. */
#include <stdlib.h>

#include "base/mem.h"
#include "core/cluster/error_codes.h"
#include "io/polls/poll.h"
#include "wire/code.h"
#include "wire/reassign.h"

static void encode(struct wire_writer *wr, const struct read_request *request)
{
	wire_reassign_encode_list(wr, request->version, (int32_t)request->timeout, NULL, 0);
}

static struct ids copy_ids(const int32_t *v, uint32_t n)
{
	return (struct ids){ n > 0 ? mem_dup(v, n * sizeof(*v)) : NULL, n };
}

static void add_moves(struct reassigning_list *list, const struct wire_reassign_topic *tp)
{
	for (uint32_t i = 0; i < tp->n_partitions; i++) {
		const struct wire_reassignment *from = &tp->partitions[i];

		/* Kafka omits such a partition, but some compatible servers list each one. */
		if (from->n_adding + from->n_removing == 0)
			continue;
		struct reassigning *move = &list->v[list->n++];

		move->topic = mem_strdup(tp->name);
		move->as.partition = from->partition;
		move->as.replicas = copy_ids(from->replicas, from->n_replicas);
		move->as.adding = copy_ids(from->adding, from->n_adding);
		move->as.removing = copy_ids(from->removing, from->n_removing);
	}
}

static int move_cmp(const void *a, const void *b)
{
	const struct reassigning *x = a, *y = b;
	int by = topic_name_cmp(x->topic, y->topic);

	return by ? by : (x->as.partition > y->as.partition) - (x->as.partition < y->as.partition);
}

/* A controller that times out doesn't work. After other errors, its state is unknown. */
static struct event *decode_error(
	const struct read_answer *answer, const struct wire_reassignments *body, struct err *err)
{
	struct event *ev = read_error(answer, body->error, body->message, err);

	if (ev && answer->is_alone && body->error == ERROR_TIMED_OUT)
		ev->doubt = DOUBT_CONTROLLER;
	return ev;
}

static struct event *decode(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct wire_reassignments body;
	struct reassigning_list *list;
	struct event *ev;

	if (!wire_reassign_decode_list(answer->rd, answer->version, scratch, &body, err))
		return NULL;
	if (body.error != WIRE_NO_ERROR)
		return decode_error(answer, &body, err);
	ev = read_event(answer, NULL);
	list = &ev->u.reassigning;
	list->round_trip = answer->round_trip;
	list->v = mem_array(body.n_partitions + 1, sizeof(*list->v));
	for (uint32_t i = 0; i < body.n_topics; i++)
		add_moves(list, &body.topics[i]);
	qsort(list->v, list->n, sizeof(*list->v), move_cmp);
	return ev;
}

const struct poll_type poll_reassigning = {
	.read.api = WIRE_LIST_REASSIGNMENTS,
	.read.target = READ_TO_CONTROLLER,
	.read.is_forwarded = true,
	.read.forbidden =
		"no permission for ListPartitionReassignments (needs DESCRIBE on the cluster). "
		"kafops reads reassignments only from ZooKeeper",
	.read.forbidden_alone = "this login needs DESCRIBE on the cluster",
	.read.encode = encode,
	.read.decode = decode,
	.pace = { .every = 5000 },
	.pace_alone = { .every = 2000, .bytes_per_s = 500 * 1000 },
	.pace_kraft = { .every = 5000, .bytes_per_s = 500 * 1000, .after_change = 1, .apart = 250 },
	.follows_hints = true,
	/* Metadata alone shows a replica that is being added as out of sync. */
	.follows_metadata = true,
	.is_optional = true, /* before Kafka 2.4 */
};
