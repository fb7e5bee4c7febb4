/* SPDX-License-Identifier: Apache-2.0 */
/* The polls of a KRaft cluster: the applied offset and levels, the quorum, and fenced brokers. */
#include <stdlib.h>

#include "base/mem.h"
#include "io/polls/poll.h"
#include "wire/cluster.h"
#include "wire/code.h"
#include "wire/quorum.h"
#include "wire/versions.h"

static void encode_applied(struct wire_writer *wr, const struct read_request *request)
{
	wire_versions_encode(wr, request->version, "kafops", PACKAGE_VERSION);
}

static struct event *decode_applied(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct wire_versions body;
	struct event *ev;

	if (!wire_versions_decode(answer->rd, answer->version, scratch, &body, err))
		return NULL;
	if (body.error != WIRE_NO_ERROR)
		return read_error(answer, body.error, NULL, err);
	if (body.features.epoch < 0)
		return read_event(answer, "the broker reports no applied offset");
	ev = read_event(answer, NULL);
	ev->u.number = body.features.epoch;
	if (body.features.n > 0)
		ev->features = mem_dup(&body.features, sizeof(body.features));
	return ev;
}

/* It needs no right. A slower poll couldn't tell changes from ticks (hint.h). */
const struct poll_type poll_applied = {
	.read.api = WIRE_API_VERSIONS,
	.read.target = READ_TO_ANY,
	.read.forbidden = "the broker refuses ApiVersions",
	.read.encode = encode_applied,
	.read.decode = decode_applied,
	.pace = { .every = 125 },
	.late = STANDSTILL_MS,
	.on_kraft = POLL_ONLY_ON_KRAFT,
	.asked_with = ASK_METADATA,
};

static void encode_quorum(struct wire_writer *wr, const struct read_request *request)
{
	wire_quorum_encode(wr);
}

static int voter_cmp(const void *a, const void *b)
{
	return ids_cmp(&((const struct voter *)a)->id, &((const struct voter *)b)->id);
}

/* The leader reports the time of its answer as its own last fetch. */
static struct quorum quorum_of(const struct wire_quorum *body)
{
	struct quorum quorum = { body->leader, body->epoch, body->high_watermark,
		.voters = mem_array(body->n_voters + 1, sizeof(*quorum.voters)) };
	int64_t now = 0, end = 0;

	quorum.n_voters = body->n_voters;
	for (size_t i = 0; i < quorum.n_voters; i++) {
		const struct wire_voter *from = &body->voters[i];

		now = from->last_fetch > now ? from->last_fetch : now;
		end = from->end_offset > end ? from->end_offset : end;
	}
	for (size_t i = 0; i < quorum.n_voters; i++) {
		const struct wire_voter *from = &body->voters[i];
		dur_ms silence = from->last_fetch < 0 ? -1 : now - from->last_fetch;

		quorum.voters[i] = (struct voter){ from->id,
			from->end_offset < 0 ? -1 : end - from->end_offset,
			from->id == body->leader ? 0 : silence };
	}
	for (size_t i = 0; i < body->n_observers; i++)
		if (body->observers[i].last_fetch >= now - VOTER_LOST_MS)
			ids_push(&quorum.observers, body->observers[i].id);
		else if (body->observers[i].id >= 0)
			ids_push(&quorum.stopped, body->observers[i].id);
	quorum.has_uncommitted = end > body->high_watermark;
	quorum.high_watermark = body->high_watermark < 0 ? 0 : body->high_watermark;
	qsort(quorum.voters, quorum.n_voters, sizeof(*quorum.voters), voter_cmp);
	return quorum;
}

static struct event *decode_quorum(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct wire_quorum body;
	struct event *ev;

	if (!wire_quorum_decode(answer->rd, answer->version, scratch, &body, err))
		return NULL;
	if (body.error == ERROR_NOT_LEADER || (body.error == WIRE_NO_ERROR && body.leader < 0))
		ev = read_event(answer, "the controllers have no leader");
	else if (body.error != WIRE_NO_ERROR)
		ev = read_error(answer, body.error, NULL, err);
	else
		ev = read_event(answer, NULL);
	if (ev->know == KNOW_PRESENT)
		ev->u.quorum = quorum_of(&body);
	else if (wire_code_act(body.error) != WIRE_ACT_FORBIDDEN)
		ev->doubt = DOUBT_CONTROLLER;
	return ev;
}

const struct poll_type poll_quorum = {
	.read.api = WIRE_DESCRIBE_QUORUM,
	.read.target = READ_TO_ANY,
	.read.is_forwarded = true,
	.read.forbidden = "this login needs DESCRIBE on the cluster",
	.read.encode = encode_quorum,
	.read.decode = decode_quorum,
	.pace = { .every = 3000, .often = 700 },
	.hint_apart = 800, /* its hint is a standstill */
	.on_kraft = POLL_ONLY_ON_KRAFT,
	.asked_with = ASK_METADATA,
};

static void encode_fenced(struct wire_writer *wr, const struct read_request *request)
{
	wire_cluster_encode(wr);
}

static struct event *decode_fenced(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct metadata_answer payload = { .arena = arena_new(0) };
	struct wire_cluster body;
	struct event *ev = NULL;

	if (wire_cluster_decode(answer->rd, answer->version, payload.arena, &body, err))
		ev = body.error == WIRE_NO_ERROR
			? read_event(answer, NULL)
			: read_error(answer, body.error, body.message, err);
	payload.md = body.md;
	if (ev && ev->know == KNOW_PRESENT)
		ev->u.metadata = mem_dup(&payload, sizeof(payload));
	else
		arena_free(&payload.arena);
	return ev;
}

/* It needs no right. */
const struct poll_type poll_fenced = {
	.read.api = WIRE_DESCRIBE_CLUSTER,
	.read.target = READ_TO_ANY,
	.read.forbidden = "the broker refuses DescribeCluster",
	.read.encode = encode_fenced,
	.read.decode = decode_fenced,
	.pace = { .every = 5000, .after_change = 1, .apart = 500 },
	.view = POLL_VIEW_CURRENT,
	.follows_hints = true,
	.on_kraft = POLL_ONLY_ON_KRAFT,
	.is_optional = true, /* before Kafka 4.0 */
};
