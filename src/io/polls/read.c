/* SPDX-License-Identifier: Apache-2.0 */
#include "io/polls/read.h"

#include <assert.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "io/polls/poll.h"
#include "wire/code.h"

#define POLL(id, type, ...) extern const struct poll_type type;
#define PART(id, type) extern const struct poll_type type;
#define STEP(id, type, ...) extern const struct read_type type;
#define LOCAL STEP
#include "core/cluster/reads.def"

const struct poll_type *const poll_types[POLL_KINDS] = {
#define POLL(id, type, ...) &type,
#define PART(id, type) &type,
#include "core/cluster/reads.def"
};

const struct read_type local_mark = { .api = WIRE_APIS };

const struct read_row read_rows[READ_ROWS] = {
#define POLL(id, type, event, name, ...) \
	[POLL_##id] = { name, &(type).read, event, .poll = POLL_##id },
#define PART(id, type) [POLL_##id] = { NULL, &(type).read, .poll = POLL_##id },
#define LOCAL(id, type, name) \
	[(int)POLL_KINDS + TRAFFIC_##id] = { name, &(type), EV_TRAFFIC, POLL_KINDS, TRAFFIC_##id },
#define STEP(id, type, name, ...) LOCAL(id, type, name)
#include "core/cluster/reads.def"
};

const struct read_row *read_of_poll(enum poll_kind kind)
{
	return &read_rows[kind];
}

const struct read_row *read_of_step(enum traffic_kind kind)
{
	return &read_rows[(int)POLL_KINDS + kind];
}

const struct read_row *read_of_event(const struct event *ev)
{
	if (ev->kind == EV_TRAFFIC)
		return read_of_step(ev->u.traffic->kind);
	for (const struct read_row *row = read_rows; row < read_rows + READ_ROWS; row++)
		if (row->name && row->event == ev->kind)
			return row;
	return NULL;
}

static int16_t key_of(const struct read_row *row)
{
	if (row->type->api == WIRE_APIS)
		return -1;
	return wire_api_get(row->type->api)->key;
}

const struct read_row *read_find(int64_t key, const char *name)
{
	for (const struct read_row *row = read_rows; row < read_rows + READ_ROWS; row++)
		if ((key < 0 || key_of(row) == key) && (!name || str_same(name, row->name)))
			return row;
	return NULL;
}

const struct read_row *read_whole(const struct read_row *row)
{
	while (!row->name)
		row--;
	return row;
}

static void keep_bytes(
	struct event *ev, const struct read_answer *answer, const void *bytes, size_t n)
{
	bool is_all = answer->row->poll == POLL_METADATA;

	event_keep_answer(ev, key_of(answer->row), answer->version, is_all, bytes, n);
	ev->raw->is_alone = answer->is_alone;
}

static void keep_body(struct event *ev, const struct read_answer *answer)
{
	const struct read_type *type = answer->row->type;
	struct wire_writer wr;

	if (!type->censor) {
		keep_bytes(ev, answer, answer->rd->data + answer->rd->at,
			wire_reader_left(answer->rd));
		return;
	}
	wire_writer_init(&wr, WIRE_FRAME_MAX_BYTES);
	type->censor(&wr, answer, ev);
	keep_bytes(ev, answer, wr.data, wr.n);
	wire_writer_fini(&wr);
}

struct event *read_decode(const struct read_answer *answer, struct err *err)
{
	const struct read_type *type = answer->row->type;
	struct wire_reader start = *answer->rd;
	struct arena *scratch = arena_new(0);

	assert(type->api == WIRE_APIS || wire_api_speaks(type->api, answer->version));
	struct event *ev = type->decode(answer, scratch, err);

	arena_free(&scratch);
	*answer->rd = start;
	if (ev && answer->keeps_raw)
		keep_body(ev, answer);
	return ev;
}

/* Before this version, the broker delays the answer itself (KIP-219). Newer APIs have 0. */
static const int16_t client_waits_since[WIRE_APIS] = {
	[WIRE_FETCH] = 8,
	[WIRE_LIST_OFFSETS] = 3,
	[WIRE_METADATA] = 6,
	[WIRE_OFFSET_FETCH] = 4,
	[WIRE_DESCRIBE_GROUPS] = 2,
	[WIRE_LIST_GROUPS] = 2,
	[WIRE_DESCRIBE_ACLS] = 1,
	[WIRE_DESCRIBE_CONFIGS] = 2,
	[WIRE_DESCRIBE_LOG_DIRS] = 1,
	[WIRE_CREATE_PARTITIONS] = 1,
	/* These answers don't begin with a delay. */
	[WIRE_API_VERSIONS] = INT16_MAX,
	[WIRE_DESCRIBE_QUORUM] = INT16_MAX,
};

dur_ms read_quota_delay(enum wire_api api, int16_t version, const struct wire_reader *body)
{
	struct wire_reader rd = *body;

	if (version < client_waits_since[api])
		return 0;
	return dur_longer(wire_get_i32(&rd, "throttle time"), 0);
}

const struct wire_topic_parts *read_topic_parts(
	const struct read_request *request, struct arena *ar, size_t *n_topics)
{
	struct wire_topic_parts *topics = arena_alloc(ar, (request->n + 1) * sizeof(*topics));
	int32_t *partitions = arena_alloc(ar, (request->n + 1) * sizeof(*partitions));
	size_t n = 0;

	for (size_t i = 0; i < request->n; i++) {
		if (i == 0 || !str_same(request->names[i], request->names[i - 1]))
			topics[n++] =
				(struct wire_topic_parts){ request->names[i], &partitions[i], 0 };
		partitions[i] = request->subjects[i].partition;
		topics[n - 1].n_partitions++;
	}
	*n_topics = n;
	return topics;
}

struct event *read_event(const struct read_answer *answer, const char *why)
{
	const struct read_row *row = read_whole(answer->row);

	if (row->event == EV_TRAFFIC)
		return event_traffic(
			row->step, answer->broker, why, answer->seen, answer->seen_wall);
	struct event *ev =
		event_of_broker(row->event, answer->broker, why, answer->seen, answer->seen_wall);

	ev->round_trip =
		(uint16_t)(answer->round_trip < UINT16_MAX ? answer->round_trip : UINT16_MAX);
	return ev;
}

struct event *read_error(
	const struct read_answer *answer, int16_t code, const char *message, struct err *err)
{
	const struct read_type *type = answer->row->type;
	struct err why = { 0 };

	if (wire_code_act(code) == WIRE_ACT_FORBIDDEN) {
		struct event *ev = read_event(answer,
			answer->is_alone && type->forbidden_alone ? type->forbidden_alone
								  : type->forbidden);

		ev->is_forbidden = true;
		return ev;
	}
	if (wire_code_act(code) == WIRE_ACT_CONTROLLER && type->target == READ_TO_CONTROLLER) {
		err_set(err, ERR_NOT_FOUND, "broker %d is not the controller", (int)answer->broker);
		return NULL;
	}
	wire_code_err(code, message, &why);
	err_wrap(&why, "%s", wire_api_get(type->api)->name);
	return read_event(answer, why.text);
}
