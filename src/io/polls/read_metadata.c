/* SPDX-License-Identifier: Apache-2.0 */
/* The polls of Metadata: all topics, the topics on view, no topic, queued deletions, and rights. */
#include "base/mem.h"
#include "io/polls/poll.h"
#include "wire/metadata.h"

enum { BYTES_PER_S = 100 * 1000, ALONE_BYTES_PER_S = 500 * 1000 };

static void encode_all(struct wire_writer *wr, const struct read_request *request)
{
	wire_metadata_encode(wr, request->version, NULL, 0);
}

static void encode_named(struct wire_writer *wr, const struct read_request *request)
{
	if (request->is_all)
		encode_all(wr, request);
	else
		wire_metadata_encode(wr, request->version, request->names, request->n);
}

static void encode_rights(struct wire_writer *wr, const struct read_request *request)
{
	wire_metadata_encode_rights(wr, request->version, request->names, request->n);
}

static struct event *decode(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct event *ev = read_event(answer, NULL);
	struct metadata_answer *payload = mem_zalloc(sizeof(*payload));

	ev->u.metadata = payload;
	payload->arena = arena_new(0);
	payload->is_all = answer->row->poll == POLL_METADATA;
	if (wire_metadata_decode(answer->rd, answer->version, payload->arena, &payload->md, err))
		metadata_sort(&payload->md);
	else
		event_free(&ev);
	return ev;
}

const struct poll_type poll_metadata = {
	.read.api = WIRE_METADATA,
	.read.target = READ_TO_ANY,
	.read.encode = encode_all,
	.read.decode = decode,
	.pace = { .every = 5000, .bytes_per_s = BYTES_PER_S, .quiet_bytes_per_s = 25 * 1000 },
	.pace_alone = { .every = 1000,
		.slow = 20,
		.bytes_per_s = ALONE_BYTES_PER_S,
		.after_change = 100 },
	/* Changes come as hints, so the regular request only covers a missed one. */
	.pace_kraft = { .every = 5000, .slow = 50, .after_change = 1, .apart = 50 },
	.view = POLL_VIEW_CURRENT,
	.follows_hints = true,
};

const struct poll_type poll_topics = {
	.read.api = WIRE_METADATA,
	.read.target = READ_TO_ANY,
	.read.encode = encode_named,
	.read.decode = decode,
	.when = POLL_BETWEEN_METADATA,
	.pace = { .every = 5000, .bytes_per_s = BYTES_PER_S },
	.pace_alone = { .every = 1000, .bytes_per_s = ALONE_BYTES_PER_S, .after_change = 100 },
	.pace_kraft = { .every = 60000, .hot = 1000, .after_change = 1, .apart = 300 },
	.view = POLL_VIEW_KNOWN,
	.follows_hints = true,
	.asked_with = ASK_METADATA,
};

const struct poll_type poll_controller = {
	.read.api = WIRE_METADATA,
	.read.target = READ_TO_ANY,
	.read.encode = encode_named,
	.read.decode = decode,
	.when = POLL_ON_DEMAND,
	.view = POLL_VIEW_KNOWN,
};

/* Other brokers may still list a topic that the controller is deleting. */
const struct poll_type poll_queued = {
	.read.api = WIRE_METADATA,
	.read.target = READ_TO_NAMED_CONTROLLER,
	.read.encode = encode_named,
	.read.decode = decode,
	.when = POLL_WITH_SUBJECTS,
	.pace = { .every = 5000, .hot = 2000, .bytes_per_s = BYTES_PER_S },
	.asked_with = ASK_METADATA,
};

/* schedule_source.c chooses its brokers and topics. */
const struct poll_type poll_peer_metadata = {
	.read.api = WIRE_METADATA,
	.read.target = READ_TO_EACH,
	.read.encode = encode_named,
	.read.decode = decode,
	.pace = { .every = 1500, .bytes_per_s = 10 * 1000 },
	.is_only_alone = true,
	.asked_with = ASK_METADATA,
};

/* The broker checks every operation on every topic, so this asks only when it counts. */
const struct poll_type poll_rights = {
	.read.api = WIRE_METADATA,
	.read.target = READ_TO_ANY,
	.read.most_version = 10, /* the last one with the rights on the cluster */
	.read.encode = encode_rights,
	.read.decode = decode,
	.when = POLL_SWEEP,
	.pace = { .every = 60000 },
	.asked_with = ASK_METADATA,
	.is_second_round = true,
};
