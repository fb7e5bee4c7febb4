/* SPDX-License-Identifier: Apache-2.0 */
/* Fetch (1), version 11, for the header of a replica's last record batch. */
#include "base/str.h"
#include "wire/pass.h"
#include "wire/survey.h"

/*
 * The id with which a broker copies between its own log dirs. It needs only READ on the topic.
 * With the id -2, a fetch stops at the high watermark, and a follower's last batch lies above it.
 * But only that id reads remote storage.
 */
enum { FUTURE_REPLICA = -3, DEBUGGER = -2 };
enum { NO_SESSION = -1, UNKNOWN = -1, ANSWER_BYTES = 16 << 20 };
/* Places in a batch. Formats 0 and 1 have the same place for the format, and no epoch. */
enum { AT_EPOCH = 12, AT_FORMAT = 16, AT_TIME_1 = 18, AT_TIME_2 = 35, HEADER_BYTES = 43 };

void wire_put_subjects(struct wire_writer *wr, const struct traffic_subject *v, size_t n,
	void (*put_rest)(struct wire_writer *wr, const struct traffic_subject *subject))
{
	size_t n_topics = 0;

	for (size_t i = 0; i < n; i++)
		n_topics += i == 0 || !str_same(v[i].name, v[i - 1].name);
	wire_put_count(wr, n_topics, "topics");
	for (size_t from = 0, to = 0; from < n; from = to) {
		while (to < n && str_same(v[to].name, v[from].name))
			to++;
		wire_put_string(wr, v[from].name, "topic");
		wire_put_count(wr, to - from, "partitions");
		for (size_t i = from; i < to; i++) {
			wire_put_i32(wr, v[i].partition);
			if (put_rest)
				put_rest(wr, &v[i]);
		}
		wire_put_tags(wr);
	}
}

static void put_position(struct wire_writer *wr, const struct traffic_subject *subject)
{
	wire_put_i32(wr, UNKNOWN); /* the leader epoch */
	wire_put_i64(wr, subject->number);
	wire_put_i64(wr, UNKNOWN); /* the start of our log */
	wire_put_i32(wr, ANSWER_BYTES);
}

void wire_batches_encode(struct wire_writer *wr, const struct read_request *request)
{
	int32_t remote_wait_ms = request->n > 0 ? (int32_t)request->subjects[0].time : 0;

	wire_put_i32(wr, remote_wait_ms > 0 ? DEBUGGER : FUTURE_REPLICA);
	wire_put_i32(wr, remote_wait_ms);
	wire_put_i32(wr, 0); /* the fewest bytes */
	wire_put_i32(wr, ANSWER_BYTES);
	wire_put_i8(wr, 0);  /* read_uncommitted */
	wire_put_i32(wr, 0); /* the session's id */
	wire_put_i32(wr, NO_SESSION);
	wire_put_subjects(wr, request->subjects, request->n, put_position);
	wire_put_count(wr, 0, "forgotten topics");
	wire_put_string(wr, "", "rack");
}

static int64_t be64(const uint8_t *at)
{
	return (int64_t)((uint64_t)wire_be32(at) << 32 | wire_be32(at + 4));
}

static void read_header(struct wire_span records, struct reported_batch *batch)
{
	const uint8_t *at = (const uint8_t *)records.s;
	int format = records.n >= AT_TIME_1 + 8 ? at[AT_FORMAT] : -1;

	batch->is_found = format >= 0 && (format < 2 || records.n >= HEADER_BYTES);
	if (batch->is_found && format >= 2)
		batch->epoch = (int32_t)wire_be32(at + AT_EPOCH);
	if (batch->is_found && format >= 1)
		batch->newest = be64(at + (format == 1 ? AT_TIME_1 : AT_TIME_2));
}

/* Skips a null in place of an array or of bytes. */
static bool skip_null(struct wire_reader *rd)
{
	return wire_reader_left(rd) >= 4 && wire_be32(rd->data + rd->at) == UINT32_MAX &&
		wire_get_i32(rd, "null") == -1;
}

static void read_partition(struct wire_pass *ps, const char *topic)
{
	struct reported_batch batch = { topic, .epoch = UNKNOWN, .newest = UNKNOWN };

	batch.partition = wire_get_partition(ps->rd, "partition");
	batch.error = wire_get_i16(ps->rd, "partition's error code");
	batch.high_watermark = wire_get_i64(ps->rd, "high watermark");
	wire_get_i64(ps->rd, "last stable offset");
	wire_get_i64(ps->rd, "log start");
	for (uint32_t n = skip_null(ps->rd) ? 0 : wire_get_count(ps->rd, 16, 16, "aborted"); n > 0;
		n--) {
		wire_get_i64(ps->rd, "producer id");
		wire_get_i64(ps->rd, "first offset");
	}
	wire_get_i32(ps->rd, "preferred replica");
	if (!skip_null(ps->rd))
		read_header(wire_get_bytes(ps->rd, "records"), &batch);
	if (batch.partition >= 0)
		WIRE_PASS_ADD(ps, 0, batch);
}

static void read_answer(struct wire_pass *ps, void *out)
{
	struct traffic_answer *an = out;

	wire_get_i32(ps->rd, "throttle time");
	an->error = wire_get_i16(ps->rd, "error code");
	wire_get_i32(ps->rd, "session id");
	an->batches = wire_pass_here(ps, 0);
	for (uint32_t n = wire_get_count(ps->rd, 6, 6, "topics"); n > 0; n--) {
		const char *topic = wire_get_name(ps->rd, ps->ar, "topic");

		for (uint32_t k = wire_get_count(ps->rd, 42, 42, "partitions"); k > 0; k--)
			read_partition(ps, topic);
	}
	an->n_batches = ps->kinds[0].n;
}

bool wire_batches_decode(
	struct wire_reader *rd, int16_t version, struct traffic_answer *out, struct err *err)
{
	struct traffic_answer an;

	if (!wire_pass_twice(rd, version, out->ar, WIRE_FETCH, read_answer, &an, sizeof(an), err))
		return false;
	an.ar = out->ar;
	an.kind = out->kind;
	*out = an;
	return true;
}

static void put_header(struct wire_writer *wr, const struct reported_batch *batch)
{
	static const uint8_t zeros[HEADER_BYTES];

	wire_put_i32(wr, batch->is_found ? HEADER_BYTES : 0);
	if (!batch->is_found)
		return;
	wire_put_raw(wr, zeros, AT_EPOCH);
	wire_put_i32(wr, batch->epoch);
	wire_put_i8(wr, 2);
	wire_put_raw(wr, zeros, AT_TIME_2 - AT_FORMAT - 1);
	wire_put_i64(wr, batch->newest);
}

void wire_batches_censor(struct wire_writer *wr, const struct traffic_answer *an)
{
	wire_put_i32(wr, 0);
	wire_put_i16(wr, an->error);
	wire_put_i32(wr, 0);
	wire_put_count(wr, an->n_batches, "topics");
	for (uint32_t i = 0; i < an->n_batches; i++) {
		const struct reported_batch *batch = &an->batches[i];

		wire_put_string(wr, batch->topic, "topic");
		wire_put_count(wr, 1, "partitions");
		wire_put_i32(wr, batch->partition);
		wire_put_i16(wr, batch->error);
		wire_put_i64(wr, batch->high_watermark);
		wire_put_i64(wr, UNKNOWN);
		wire_put_i64(wr, UNKNOWN);
		wire_put_null_array(wr);
		wire_put_i32(wr, UNKNOWN);
		put_header(wr, batch);
	}
}
