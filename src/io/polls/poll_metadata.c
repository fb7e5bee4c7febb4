/* SPDX-License-Identifier: Apache-2.0 */
/* The polls of Metadata: all topics, the topics on view, no topic, queued deletions, and rights. */
#include "base/mem.h"
#include "io/polls/poll.h"
#include "wire/metadata.h"

enum { BYTES_PER_S = 100 * 1000, ALONE_BYTES_PER_S = 500 * 1000 };

static void encode_all(struct wire_writer *wr, const struct poll_request *request)
{
	wire_metadata_encode(wr, request->version, NULL, 0);
}

static void encode_named(struct wire_writer *wr, const struct poll_request *request)
{
	wire_metadata_encode(wr, request->version, request->topics, request->n);
}

static void encode_rights(struct wire_writer *wr, const struct poll_request *request)
{
	wire_metadata_encode_rights(wr, request->version, request->topics, request->n);
}

static struct event *decode(
	const struct poll_answer *answer, struct arena *scratch, struct err *err)
{
	struct event *ev = poll_event(answer, NULL);
	struct metadata_answer *payload = mem_zalloc(sizeof(*payload));

	ev->u.metadata = payload;
	payload->arena = arena_new(0);
	payload->is_all = answer->poll == POLL_METADATA;
	if (wire_metadata_decode(answer->rd, answer->version, payload->arena, &payload->md, err))
		metadata_sort(&payload->md);
	else
		event_free(&ev);
	return ev;
}

const struct poll_type poll_metadata = {
	.api = WIRE_METADATA,
	.target = POLL_TO_ANY,
	.pace = { .every = 5000, .bytes_per_s = BYTES_PER_S, .quiet_bytes_per_s = 25 * 1000 },
	.pace_alone = { .every = 1000,
		.slow = 20,
		.bytes_per_s = ALONE_BYTES_PER_S,
		.after_change = 100 },
	/* Changes come as hints, so the regular request only covers a missed one. */
	.pace_kraft = { .every = 5000, .slow = 50, .after_change = 1, .apart = 50 },
	.view = POLL_VIEW_CURRENT,
	.follows_hints = true,
	.encode = encode_all,
	.decode = decode,
};

const struct poll_type poll_topics = {
	.api = WIRE_METADATA,
	.target = POLL_TO_ANY,
	.when = POLL_BETWEEN_METADATA,
	.pace = { .every = 5000, .bytes_per_s = BYTES_PER_S },
	.pace_alone = { .every = 1000, .bytes_per_s = ALONE_BYTES_PER_S, .after_change = 100 },
	.pace_kraft = { .every = 60000, .hot = 1000, .after_change = 1, .apart = 300 },
	.view = POLL_VIEW_KNOWN,
	.follows_hints = true,
	.asked_with = ASK_METADATA,
	.encode = encode_named,
	.decode = decode,
};

const struct poll_type poll_controller = {
	.api = WIRE_METADATA,
	.target = POLL_TO_ANY,
	.when = POLL_ON_DEMAND,
	.view = POLL_VIEW_KNOWN,
	.encode = encode_named,
	.decode = decode,
};

/* Other brokers may still list a topic that the controller is deleting. */
const struct poll_type poll_queued = {
	.api = WIRE_METADATA,
	.target = POLL_TO_NAMED_CONTROLLER,
	.when = POLL_WITH_SUBJECTS,
	.pace = { .every = 5000, .hot = 2000, .bytes_per_s = BYTES_PER_S },
	.asked_with = ASK_METADATA,
	.encode = encode_named,
	.decode = decode,
};

/* The broker checks every operation on every topic, so this asks only before a deletion. */
const struct poll_type poll_rights = {
	.api = WIRE_METADATA,
	.target = POLL_TO_ANY,
	.when = POLL_SWEEP,
	.pace = { .every = 60000 },
	.asked_with = ASK_METADATA,
	.is_second_round = true,
	.encode = encode_rights,
	.decode = decode,
};
