/* SPDX-License-Identifier: Apache-2.0 */
/* Fetches the record that the operator wants to see. */
#include "base/mem.h"
#include "core/groups/peek.h"
#include "io/rdk/rdk.h"
#include "session_parts.h"

void session_peek_end(struct session *ss)
{
	struct peeking *pe = &ss->live.peeking;

	rdk_end(&pe->reading);
	if (pe->answer)
		event_free(&pe->answer);
	arena_free(&pe->ar);
	pe->peek = NULL;
}

static void fetch(struct session *ss, struct peek *pk, int64_t from, dur_ms patience)
{
	struct peeking *pe = &ss->live.peeking;
	struct rdk_options opt = {
		.patience = patience, .peek_id = ++pe->id, .keeps_contents = pk->wants_contents
	};
	struct err err = { 0 };

	pe->reading = live_connect_reading(ss, opt, TRAFFIC_RECORDS, &err);
	pk->is_fetching = pe->reading != NULL;
	if (!pe->reading) {
		pk->failure = arena_strdup(pe->ar, err.text);
		return;
	}
	struct traffic_step step = { arena_new(0), mem_zalloc(sizeof(*step.v)), .n = 1, .cap = 1 };

	*step.v = (struct traffic_subject){ .kind = TRAFFIC_RECORDS,
		.name = arena_strdup(step.ar, pk->topic),
		.partition = pk->partition,
		.number = from };
	rdk_start(pe->reading, mem_dup(&step, sizeof(step)));
	rdk_release(pe->reading);
}

struct peek *session_peek(struct session *ss, const struct peek *wanted, dur_ms patience)
{
	const struct cluster *cl = session_cluster(ss);
	const struct partition_log *log =
		traffic_log(cl->traffic, wanted->topic, wanted->partition);
	struct arena *ar = arena_new(0);
	struct peek *pk = arena_alloc(ar, sizeof(*pk));

	*pk = *wanted;
	pk->topic = arena_strdup(ar, wanted->topic);
	pk->group = wanted->group ? arena_strdup(ar, wanted->group) : NULL;
	session_peek_end(ss);
	ss->live.peeking.ar = ar;
	ss->live.peeking.peek = pk;
	struct partition_log unread = {
		.topic = pk->topic, .partition = pk->partition, .range = { -1, -1, -1 }
	};

	if (!log)
		log = &unread;
	pk->range = log->range;
	pk->search.from = -1;
	struct next_read next = peek_next(pk, READ_UNCOMMITTED);

	if (next.kind == NEXT_UNKNOWN)
		pk->failure = arena_strdup(ar, log_failure(cl, log));
	else if (!ss->live.kafka)
		pk->failure = "a recording doesn't have the contents of records";
	else if (next.kind != NEXT_NOTHING)
		fetch(ss, pk, next.offset, patience);
	return pk;
}

void peek_take(struct session *ss, struct event *ev)
{
	struct peeking *pe = &ss->live.peeking;
	const struct traffic_answer *an = ev->u.traffic;

	ev->next = NULL;
	if (!pe->reading || an->peek_id != pe->id) {
		event_free(&ev);
		return;
	}
	rdk_end(&pe->reading);
	pe->answer = ev;
	pe->peek->is_fetching = false;
	pe->peek->failure = ev->why;
	if (ev->why)
		return;
	pe->peek->search = an->searches->search;
	for (int level = 0; level < ISOLATIONS; level++)
		pe->peek->contents[level] = an->contents[level];
}
