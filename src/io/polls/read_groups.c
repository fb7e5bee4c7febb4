/* SPDX-License-Identifier: Apache-2.0 */
/* The reads about groups: their list, members and offsets, and the records that io/rdk fetches. */
#include "base/mem.h"
#include "io/polls/read.h"
#include "wire/groups.h"

static struct event *decode(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	const struct read_type *type = answer->row->type;
	struct event *ev = read_event(answer, NULL);
	struct traffic_answer *an = ev->u.traffic;
	struct wire_groups body;

	if (!wire_groups_decode(type->api, answer->rd, answer->version, an->ar, &body, err)) {
		event_free(&ev);
		return NULL;
	}
	an->error = body.error;
	an->groups = body.v;
	an->n_groups = body.n;
	/* An answer about one group doesn't name it. */
	if (answer->version < type->many_since && answer->first)
		an->group = arena_strdup(an->ar, answer->first->name);
	return ev;
}

const struct read_type step_list = {
	.api = WIRE_LIST_GROUPS,
	.encode = wire_group_list_encode,
	.decode = decode,
};

const struct read_type step_classic = {
	.api = WIRE_DESCRIBE_GROUPS,
	.encode = wire_classic_groups_encode,
	.decode = decode,
};

const struct read_type step_consumer = {
	.api = WIRE_CONSUMER_GROUPS,
	.encode = wire_newer_groups_encode,
	.decode = decode,
};

const struct read_type step_share = {
	.api = WIRE_SHARE_GROUPS,
	.encode = wire_newer_groups_encode,
	.decode = decode,
};

const struct read_type step_streams = {
	.api = WIRE_STREAMS_GROUPS,
	.encode = wire_newer_groups_encode,
	.decode = decode,
};

const struct read_type step_commits = {
	.api = WIRE_OFFSET_FETCH,
	.many_since = WIRE_FETCH_MANY_GROUPS,
	.encode = wire_commits_encode,
	.decode = decode,
};

const struct read_type step_stable_commits = {
	.api = WIRE_OFFSET_FETCH,
	.many_since = WIRE_FETCH_MANY_GROUPS,
	.encode = wire_stable_commits_encode,
	.decode = decode,
};

const struct read_type step_share_offsets = {
	.api = WIRE_SHARE_OFFSETS,
	.is_passed_on = true,
	.encode = wire_share_offsets_encode,
	.decode = decode,
};

static struct event *decode_tails(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct event *ev = read_event(answer, NULL);

	if (!wire_tails_decode(answer->rd, ev->u.traffic->ar, ev->u.traffic, err))
		event_free(&ev);
	return ev;
}

const struct read_type local_tails = {
	.api = WIRE_APIS,
	.decode = decode_tails,
};

static struct event *decode_searches(
	const struct read_answer *answer, struct arena *scratch, struct err *err)
{
	struct event *ev = read_event(answer, NULL);

	if (!wire_searches_decode(answer->rd, ev->u.traffic, err))
		event_free(&ev);
	return ev;
}

const struct read_type local_searches = {
	.api = WIRE_APIS,
	.decode = decode_searches,
};
