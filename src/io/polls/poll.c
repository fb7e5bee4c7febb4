/* SPDX-License-Identifier: Apache-2.0 */
#include "io/polls/poll.h"

#include <assert.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "wire/code.h"

#define POLL(id, type, ...) extern const struct poll_type type;
#define PART(id, type) extern const struct poll_type type;
#include "core/cluster/polls.def"

const struct poll_type *const poll_types[POLL_KINDS] = {
#define POLL(id, type, ...) &type,
#define PART(id, type) &type,
#include "core/cluster/polls.def"
};

enum poll_kind poll_find(int64_t key, const char *name)
{
	for (enum poll_kind kind = 0; kind < POLL_KINDS; kind++)
		if ((key < 0 || wire_api_get(poll_types[kind]->api)->key == key) &&
			(!name || str_same(name, poll_name(kind))))
			return kind;
	return POLL_KINDS;
}

enum poll_kind poll_whole(enum poll_kind kind)
{
	return poll_name(kind) ? kind : poll_whole(kind - 1);
}

enum event_kind poll_event_kind(enum poll_kind kind)
{
	static const enum event_kind events[POLL_KINDS] = {
#define POLL(id, type, event, ...) [POLL_##id] = event,
#include "core/cluster/polls.def"
	};

	return events[poll_whole(kind)];
}

struct event *poll_decode(const struct poll_answer *answer, struct err *err)
{
	struct arena *scratch = arena_new(0);
	struct event *ev;

	assert(wire_api_speaks(poll_types[answer->poll]->api, answer->version));
	ev = poll_types[answer->poll]->decode(answer, scratch, err);
	arena_free(&scratch);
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

struct event *poll_event(const struct poll_answer *answer, const char *why)
{
	struct event *ev = event_of_broker(poll_event_kind(answer->poll), answer->broker, why,
		answer->seen, answer->seen_wall);

	ev->round_trip =
		(uint16_t)(answer->round_trip < UINT16_MAX ? answer->round_trip : UINT16_MAX);
	return ev;
}

struct event *poll_error(
	const struct poll_answer *answer, int16_t code, const char *message, struct err *err)
{
	const struct poll_type *type = poll_types[answer->poll];
	struct err why = { 0 };

	if (wire_code_act(code) == WIRE_ACT_FORBIDDEN) {
		struct event *ev = poll_event(answer,
			answer->is_alone && type->forbidden_alone ? type->forbidden_alone
								  : type->forbidden);

		ev->is_forbidden = true;
		return ev;
	}
	if (wire_code_act(code) == WIRE_ACT_CONTROLLER && type->target == POLL_TO_CONTROLLER) {
		err_set(err, ERR_NOT_FOUND, "broker %d is not the controller", (int)answer->broker);
		return NULL;
	}
	wire_code_err(code, message, &why);
	err_wrap(&why, "%s", wire_api_get(type->api)->name);
	return poll_event(answer, why.text);
}
