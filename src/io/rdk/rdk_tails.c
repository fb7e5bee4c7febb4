/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the tails of partitions of __consumer_offsets, and keeps the records of some groups. */
#include "base/array.h"
#include "base/map.h"
#include "core/cluster/event.h"
#include "io/clock.h"
#include "io/polls/read.h"
#include "rdk_parts.h"
#include "wire/groups.h"

/* 2,000 records have about 100 kB. */
enum { ALL_RECORDS = 60000, LEAST_RECORDS = 1000, MOST_RECORDS = 20000, WAIT_MS = 100 };

#define NO_RIGHT "this login needs READ on " OFFSETS_TOPIC

struct tail {
	int32_t partition;
	bool is_over, is_whole;
	int64_t from;
	int64_t end; /* the high watermark; 0: unknown */
	uint32_t n_groups, n_records;
	struct wire_writer records;
};

struct tail_reading {
	struct rdk *rd;
	struct tail *tails; /* sorted */
	size_t n, n_over;
	struct map *groups; /* a set */
	struct arena *scratch;
	struct err failure;
};

static struct tail *tail_of(struct tail_reading *re, int32_t partition)
{
	size_t at = lower_bound(i, re->n, re->tails[i].partition < partition);

	if (at == re->n || re->tails[at].partition != partition) {
		array_insert(re->tails, re->n, at);
		re->tails[at].partition = partition;
		wire_writer_init(&re->tails[at].records, WIRE_FRAME_MAX_BYTES);
	}
	return &re->tails[at];
}

/* Only the start of a value matters, and a large group's can have megabytes. */
static void take_record(struct tail_reading *re, struct tail *tail, const rd_kafka_message_t *msg)
{
	enum { VALUE_MAX = 2048 };
	int64_t at = rd_kafka_message_timestamp(msg, NULL);
	const char *group =
		wire_record_group((struct wire_span){ msg->key, msg->key_len }, re->scratch);

	if (tail->from <= 0)
		tail->from = at;
	if (group && msg->payload && map_find(re->groups, group)) {
		wire_put_i64(&tail->records, at);
		wire_put_bytes(&tail->records, msg->key, msg->key_len, "key");
		wire_put_bytes(&tail->records, msg->payload,
			msg->len < VALUE_MAX ? msg->len : VALUE_MAX, "value");
		tail->n_records++;
	}
	arena_clear(re->scratch);
}

/* librdkafka would report the end only after another fetch. */
static bool is_last_record(const struct rdk *rd, struct tail *tail, int64_t offset)
{
	int64_t start;

	if (tail->end <= offset)
		rd_kafka_get_watermark_offsets(
			rd->rk, OFFSETS_TOPIC, tail->partition, &start, &tail->end);
	return offset + 1 == tail->end;
}

static void take_message(struct tail_reading *re, const rd_kafka_message_t *msg)
{
	size_t at = lower_bound(i, re->n, re->tails[i].partition < msg->partition);
	struct tail *tail = &re->tails[at];

	if (at == re->n || tail->partition != msg->partition || tail->is_over)
		return;
	if (msg->err == RD_KAFKA_RESP_ERR_NO_ERROR) {
		take_record(re, tail, msg);
		if (!is_last_record(re->rd, tail, msg->offset))
			return;
	}
	tail->is_over = true;
	tail->is_whole = !msg->err || msg->err == RD_KAFKA_RESP_ERR__PARTITION_EOF;
	re->n_over++;
	if (msg->err == RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED)
		err_set(&re->failure, ERR_REFUSED, NO_RIGHT);
	else if (!tail->is_whole)
		err_set(&re->failure, ERR_NET, "%s", rd_kafka_err2str(msg->err));
}

/* A partition that starts before its leader is known waits half a second for its end offset. */
static void find_leaders(struct rdk *rd)
{
	const struct rd_kafka_metadata *md = NULL;

	while (!md && rdk_goes_on(rd))
		md = rdk_try_metadata(rd);
	if (!md)
		return;
	if (md->topic_cnt > 0 && md->topics->err == RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED)
		err_set(&rd->fatal, ERR_REFUSED, NO_RIGHT);
	rd_kafka_metadata_destroy(md);
}

/* A tail that wasn't read to its end has no records, so that its groups aren't requested again. */
static void put_tail(
	struct wire_writer *wr, const struct tail *tail, const struct traffic_step *groups)
{
	wire_put_i64(wr, tail->is_whole ? tail->from : 0);
	wire_put_count(wr, tail->n_groups, "groups");
	for (size_t i = 0; i < groups->n; i++)
		if (groups->v[i].partition == tail->partition)
			wire_put_id(wr, groups->v[i].name, "group");
	wire_put_count(wr, tail->is_whole ? tail->n_records : 0, "records");
	if (tail->is_whole)
		wire_put_raw(wr, tail->records.data, tail->records.n);
}

static void report(struct tail_reading *re)
{
	struct event *ev = NULL;
	struct wire_writer wr;
	struct wire_reader rd;
	struct read_answer answer = { .row = read_of_step(TRAFFIC_PAST),
		.broker = BROKER_NONE,
		.rd = &rd,
		.seen = clock_mono(),
		.seen_wall = clock_wall(),
		.keeps_raw = re->rd->keeps_raw };
	bool has_whole = false;

	wire_writer_init(&wr, WIRE_FRAME_MAX_BYTES);
	wire_put_count(&wr, re->n, "tails");
	for (size_t i = 0; i < re->n; i++) {
		put_tail(&wr, &re->tails[i], re->rd->step);
		has_whole |= re->tails[i].is_whole;
	}
	wire_reader_init(&rd, wr.data, wr.n, false);
	if (has_whole)
		ev = read_decode(&answer, &re->failure);
	if (ev)
		rdk_report(re->rd, ev);
	else if (re->failure.code != ERR_NONE) /* or the time is over */
		err_copy(&re->rd->fatal, &re->failure);
	wire_writer_fini(&wr);
}

static void consume(struct tail_reading *re, rd_kafka_topic_t *topic)
{
	rd_kafka_queue_t *queue = rd_kafka_queue_new(re->rd->rk);
	int64_t share = ALL_RECORDS / (int64_t)re->n;

	share = share < LEAST_RECORDS ? LEAST_RECORDS : share > MOST_RECORDS ? MOST_RECORDS : share;
	for (size_t i = 0; i < re->n; i++)
		rd_kafka_consume_start_queue(
			topic, re->tails[i].partition, RD_KAFKA_OFFSET_TAIL(share), queue);
	while (re->n_over < re->n && rdk_goes_on(re->rd)) {
		rd_kafka_message_t *msg = rd_kafka_consume_queue(queue, WAIT_MS);

		if (!msg) {
			rd_kafka_poll(re->rd->rk, 0);
			continue;
		}
		take_message(re, msg);
		rd_kafka_message_destroy(msg);
	}
	report(re);
	for (size_t i = 0; i < re->n; i++)
		rd_kafka_consume_stop(topic, re->tails[i].partition);
	rd_kafka_queue_destroy(queue);
}

static void read_step(struct rdk *rd, rd_kafka_topic_t *topic)
{
	struct tail_reading re = { rd, .groups = map_new(), .scratch = arena_new(0) };

	for (size_t i = 0; i < rd->step->n; i++) {
		tail_of(&re, rd->step->v[i].partition)->n_groups++;
		map_set(re.groups, rd->step->v[i].name, &re);
	}
	consume(&re, topic);
	while (re.n > 0)
		wire_writer_fini(&re.tails[--re.n].records);
	mem_free(&re.tails);
	map_free(&re.groups, NULL);
	arena_free(&re.scratch);
}

void rdk_read_tails(struct rdk *rd)
{
	/* An open transaction would hide all commits after it. */
	if (!rdk_open(rd, READ_UNCOMMITTED))
		return;
	rd_kafka_topic_t *topic = rd_kafka_topic_new(rd->rk, OFFSETS_TOPIC, NULL);

	if (!topic)
		return;
	find_leaders(rd);
	if (rdk_await_step(rd))
		read_step(rd, topic);
	rd_kafka_topic_destroy(topic);
}
