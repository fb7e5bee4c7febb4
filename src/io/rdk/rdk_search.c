/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds the first record from some offsets. A handle has one isolation level, so there is a pass
 * for each. The second pass is needed only where the first found no record at the offset itself.
 */
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/event.h"
#include "io/clock.h"
#include "io/polls/read.h"
#include "rdk_parts.h"
#include "wire/groups.h"

/* Each wait gets this share of the patience, so that a dead broker leaves time for the others. */
enum { PATIENCE_SHARES = 3, WAIT_MS = 50 };

enum search_state { SEARCH_DUE, SEARCH_FETCHING, SEARCH_OVER };

struct open_search {
	struct reported_search *result;
	enum search_state state;
	rd_kafka_topic_t *topic;
	bool has_offsets_ahead; /* the leader answers, and its end is after `from` */
};

struct search_pass {
	struct rdk *rd;
	enum isolation isolation;
	rd_kafka_queue_t *queue;
	struct open_search *v; /* in the order of the step */
	size_t n, n_open;
	rd_kafka_message_t *kept; /* with keeps_contents */
};

static bool may_wait(const struct rdk *rd, mono_ms since)
{
	return rdk_goes_on(rd) && mono_since(clock_mono(), since) < rd->patience / PATIENCE_SHARES;
}

static bool has_result(struct found_record found)
{
	return found.kind == FOUND_RECORD || found.kind == FOUND_END;
}

static struct found_record failure_of(rd_kafka_resp_err_t code)
{
	if (code == RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED)
		return (struct found_record){ .kind = FOUND_FORBIDDEN };
	return (struct found_record){ .kind = FOUND_FAILURE };
}

static void settle(struct search_pass *ps, struct open_search *se, struct found_record found)
{
	if (se->state == SEARCH_FETCHING)
		rd_kafka_consume_stop(se->topic, se->result->partition);
	se->result->search.found[ps->isolation] = found;
	se->state = SEARCH_OVER;
	ps->n_open--;
}

/* ---- the leaders ---- */

static rd_kafka_resp_err_t leader_error(
	const struct rd_kafka_metadata *md, const struct reported_search *place)
{
	for (int i = 0; i < md->topic_cnt; i++) {
		const struct rd_kafka_metadata_topic *topic = &md->topics[i];

		if (!str_same(topic->topic, place->topic))
			continue;
		if (topic->err)
			return topic->err;
		for (int k = 0; k < topic->partition_cnt; k++)
			if (topic->partitions[k].id == place->partition &&
				topic->partitions[k].leader >= 0)
				return RD_KAFKA_RESP_ERR_NO_ERROR;
	}
	return RD_KAFKA_RESP_ERR_LEADER_NOT_AVAILABLE;
}

/* Settles the searches that have no leader. False: no broker has answered. */
static bool find_leaders(struct search_pass *ps)
{
	const struct rd_kafka_metadata *md;
	mono_ms begun = clock_mono();

	while (!(md = rdk_try_metadata(ps->rd))) {
		if (ps->rd->are_all_down || !may_wait(ps->rd, begun))
			return false;
	}
	for (struct open_search *se = ps->v; se < ps->v + ps->n; se++) {
		rd_kafka_resp_err_t code = leader_error(md, se->result);

		if (code && se->state == SEARCH_DUE)
			settle(ps, se, failure_of(code));
	}
	rd_kafka_metadata_destroy(md);
	return true;
}

/* ---- fetching ---- */

static struct open_search *find(const struct search_pass *ps, const rd_kafka_topic_t *topic,
	int32_t partition, enum search_state state)
{
	for (struct open_search *se = ps->v; se < ps->v + ps->n; se++)
		if (se->state == state && se->topic == topic && se->result->partition == partition)
			return se;
	return NULL;
}

static void start(struct search_pass *ps, struct open_search *se)
{
	const struct reported_search *place = se->result;

	if (rd_kafka_consume_start_queue(
		    se->topic, place->partition, place->search.from, ps->queue))
		settle(ps, se, failure_of(rd_kafka_last_error()));
	else
		se->state = SEARCH_FETCHING;
}

/* A handle has one position in a partition, so the searches of a partition take turns. */
static void finish(struct search_pass *ps, struct open_search *se, struct found_record found)
{
	int64_t from = se->result->search.from;

	settle(ps, se, found);
	while ((se = find(ps, se->topic, se->result->partition, SEARCH_DUE))) {
		int64_t next = se->result->search.from;
		bool is_covered = has_result(found) && from <= next && next <= found.offset;

		if (!is_covered && found.kind != FOUND_FORBIDDEN) {
			start(ps, se);
			return;
		}
		settle(ps, se, found);
	}
}

/* Takes `msg`. */
static void take_message(struct search_pass *ps, rd_kafka_message_t *msg)
{
	struct open_search *se = find(ps, msg->rkt, msg->partition, SEARCH_FETCHING);
	struct found_record found = { .kind = FOUND_RECORD, .offset = msg->offset };

	if (msg->err == RD_KAFKA_RESP_ERR__PARTITION_EOF)
		found.kind = FOUND_END;
	else if (msg->err)
		found = failure_of(msg->err);
	else
		found.timestamp.ms = rd_kafka_message_timestamp(msg, NULL);
	if (se && !msg->err && ps->rd->keeps_contents && !ps->kept)
		ps->kept = msg;
	else
		rd_kafka_message_destroy(msg);
	if (se)
		finish(ps, se, found);
}

/* librdkafka reports the end only exactly there, so never from inside an open transaction. */
static void check_end(struct search_pass *ps, struct open_search *se)
{
	const struct reported_search *place = se->result;
	int64_t low, end = -1;

	rd_kafka_get_watermark_offsets(ps->rd->rk, place->topic, place->partition, &low, &end);
	bool has_leader_answered = end >= 0;

	if (!has_leader_answered ||
		rd_kafka_query_watermark_offsets(
			ps->rd->rk, place->topic, place->partition, &low, &end, RDK_STEP_MS))
		return;
	if (end <= place->search.from)
		finish(ps, se, (struct found_record){ .kind = FOUND_END, .offset = end });
	else
		se->has_offsets_ahead = true;
}

/* False: no message came within `wait_ms`. */
static bool take_next(struct search_pass *ps, int wait_ms)
{
	rd_kafka_message_t *msg = rd_kafka_consume_queue(ps->queue, wait_ms);

	if (!msg)
		return false;
	take_message(ps, msg);
	return true;
}

static void fetch(struct search_pass *ps)
{
	struct open_search *end = ps->v + ps->n;
	mono_ms begun = clock_mono();

	for (struct open_search *se = ps->v; se < end; se++)
		if (se->state == SEARCH_DUE &&
			!find(ps, se->topic, se->result->partition, SEARCH_FETCHING))
			start(ps, se);
	while (ps->n_open > 0 && may_wait(ps->rd, begun)) {
		if (take_next(ps, WAIT_MS))
			continue;
		rd_kafka_poll(ps->rd->rk, 0);
		/* A check takes a round trip, so a message that has arrived goes first. */
		for (struct open_search *se = ps->v; se < end && may_wait(ps->rd, begun); se++) {
			if (take_next(ps, 0))
				break;
			if (se->state == SEARCH_FETCHING && !se->has_offsets_ahead)
				check_end(ps, se);
		}
	}
	while (ps->n_open > 0 && rdk_goes_on(ps->rd) && take_next(ps, 0))
		continue;
	for (struct open_search *se = ps->v; se < end; se++)
		if (se->state == SEARCH_FETCHING && se->has_offsets_ahead)
			settle(ps, se, (struct found_record){ .kind = FOUND_LIMIT });
}

/* ---- the passes ---- */

/* False: no broker has answered. */
static bool run_pass(struct search_pass *ps)
{
	ps->queue = rd_kafka_queue_new(ps->rd->rk);
	ps->n_open = ps->n;
	for (struct open_search *se = ps->v; se < ps->v + ps->n; se++) {
		se->topic = rd_kafka_topic_new(ps->rd->rk, se->result->topic, NULL);
		if (!se->topic || se->result->search.from < 0)
			settle(ps, se, (struct found_record){ .kind = FOUND_FAILURE });
	}
	if (!find_leaders(ps))
		return false;
	fetch(ps);
	return true;
}

/* May wait for a dead broker. */
static void pass_fini(struct search_pass *ps)
{
	if (ps->kept)
		rd_kafka_message_destroy(ps->kept);
	for (struct open_search *se = ps->v; se < ps->v + ps->n; se++) {
		if (se->state == SEARCH_FETCHING)
			rd_kafka_consume_stop(se->topic, se->result->partition);
		if (se->topic)
			rd_kafka_topic_destroy(se->topic);
	}
	if (ps->queue)
		rd_kafka_queue_destroy(ps->queue);
	mem_free(&ps->v);
}

static bool may_differ_uncommitted(const struct record_search *search)
{
	struct found_record found = search->found[READ_COMMITTED];

	if (found.kind == FOUND_RECORD)
		return found.offset != search->from;
	return found.kind == FOUND_END || found.kind == FOUND_LIMIT;
}

static struct record_bytes copy_bytes(const void *data, size_t n, struct arena *ar)
{
	if (!data)
		return (struct record_bytes){ 0 };
	return (struct record_bytes){ memcpy(arena_alloc(ar, n + 1), data, n), n };
}

static const struct record_contents *contents_of(const rd_kafka_message_t *msg, struct arena *ar)
{
	if (!msg)
		return NULL;
	struct record_contents *record = arena_alloc(ar, sizeof(*record));
	rd_kafka_headers_t *headers;
	const char *name;
	const void *value;
	size_t size;

	record->key = copy_bytes(msg->key, msg->key_len, ar);
	record->value = copy_bytes(msg->payload, msg->len, ar);
	if (rd_kafka_message_headers(msg, &headers) != 0)
		return record;
	record->headers =
		arena_alloc(ar, (rd_kafka_header_cnt(headers) + 1) * sizeof(*record->headers));
	while (rd_kafka_header_get_all(headers, record->n_headers, &name, &value, &size) == 0)
		record->headers[record->n_headers++] =
			(struct record_header){ arena_strdup(ar, name),
				copy_bytes(value, size, ar) };
	return record;
}

static void report(struct rdk *rd, const struct reported_search *results,
	const struct search_pass *first, const struct search_pass *second)
{
	struct wire_writer wr;
	struct wire_reader body;
	struct read_answer answer = { .row = read_of_step(TRAFFIC_RECORDS),
		.broker = BROKER_NONE,
		.rd = &body,
		.seen = clock_mono(),
		.seen_wall = clock_wall(),
		.keeps_raw = rd->keeps_raw };

	wire_writer_init(&wr, WIRE_FRAME_MAX_BYTES);
	wire_searches_encode(&wr, results, rd->step->n);
	wire_reader_init(&body, wr.data, wr.n, false);
	struct event *ev = read_decode(&answer, &rd->fatal);

	wire_writer_fini(&wr);
	if (!ev)
		return;
	struct traffic_answer *an = ev->u.traffic;

	an->contents[READ_COMMITTED] = contents_of(first->kept, an->ar);
	an->contents[READ_UNCOMMITTED] =
		second->n > 0 ? contents_of(second->kept, an->ar) : an->contents[READ_COMMITTED];
	rdk_report(rd, ev);
}

void rdk_search(struct rdk *rd)
{
	if (!rdk_open(rd, READ_COMMITTED) || !rdk_await_step(rd))
		return;
	size_t n = rd->step->n;
	struct reported_search *results = mem_array(n, sizeof(*results));
	struct search_pass first = { rd, READ_COMMITTED, .v = mem_array(n, sizeof(*first.v)) };
	struct search_pass second = { rd, READ_UNCOMMITTED, .v = mem_array(n, sizeof(*second.v)) };

	for (size_t i = 0; i < n; i++) {
		const struct traffic_subject *subject = &rd->step->v[i];

		results[i] = (struct reported_search){ subject->name, subject->partition,
			{ .from = subject->number } };
		first.v[first.n++].result = &results[i];
	}
	if (run_pass(&first) && rd->fatal.code == ERR_NONE) {
		for (size_t i = 0; i < n; i++) {
			struct record_search *search = &results[i].search;

			if (may_differ_uncommitted(search))
				second.v[second.n++].result = &results[i];
			else
				search->found[READ_UNCOMMITTED] = search->found[READ_COMMITTED];
		}
		if (second.n == 0 || (rdk_open(rd, READ_UNCOMMITTED) && run_pass(&second)))
			report(rd, results, &first, &second);
	}
	pass_fini(&first);
	pass_fini(&second);
	mem_free(&results);
}
