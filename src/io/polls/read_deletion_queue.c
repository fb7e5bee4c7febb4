/* SPDX-License-Identifier: Apache-2.0 */
/* The poll that asks the controller whether deleted topics are still queued. */
#include "base/mem.h"
#include "core/cluster/history.h"
#include "io/polls/poll.h"
#include "wire/code.h"
#include "wire/validate.h"

static void encode(struct wire_writer *wr, const struct read_request *request)
{
	wire_validate_encode(wr, request->names, request->n, (int32_t)request->timeout);
}

static enum queue_state state_of(int16_t error)
{
	switch (error) {
	case WIRE_NO_ERROR:
	case ERROR_INVALID_PARTITIONS:
	case ERROR_REASSIGNING:
		return QUEUE_EXISTS;
	case ERROR_INVALID_TOPIC:
		return QUEUE_QUEUED;
	case ERROR_UNKNOWN_PARTITION:
		return QUEUE_GONE;
	default:
		return wire_code_act(error) == WIRE_ACT_FORBIDDEN ? QUEUE_FORBIDDEN : QUEUE_UNKNOWN;
	}
}

static struct event *decode(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct wire_validation body;
	struct queue_answer *queue;
	struct event *ev;

	if (!wire_validate_decode(answer->rd, answer->version, scratch, &body, err))
		return NULL;
	if (body.n > 0 && wire_code_act(body.v[0].error) == WIRE_ACT_CONTROLLER)
		return read_error(answer, body.v[0].error, body.v[0].message, err);
	ev = read_event(answer, NULL);
	queue = &ev->u.queue;
	queue->round_trip = answer->round_trip;
	queue->v = mem_array(body.n + 1, sizeof(*queue->v));
	for (; queue->n < body.n; queue->n++)
		queue->v[queue->n] = (struct queue_entry){ mem_strdup(body.v[queue->n].topic),
			(uint8_t)state_of(body.v[queue->n].error) };
	return ev;
}

const struct poll_type poll_deletion_queue = {
	.read.api = WIRE_CREATE_PARTITIONS,
	.read.target = READ_TO_CONTROLLER,
	.read.needs_zookeeper = true,
	.read.forbidden = "no permission for CreatePartitions (needs ALTER on the topic)",
	.read.encode = encode,
	.read.decode = decode,
	.when = POLL_SWEEP,
	.pace = { .every = 5000, .hot = 500 },
	.on_kraft = POLL_NOT_ON_KRAFT,
	.is_only_alone = true,
	.needs_operate = true,
	.asked_with = ASK_METADATA,
	.is_optional = true,
};
