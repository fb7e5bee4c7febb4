/* SPDX-License-Identifier: Apache-2.0 */
/* Reads tails and single records from librdkafka's mock cluster. */
#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>
#include <librdkafka/rdkafka.h>
#include <librdkafka/rdkafka_mock.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/event.h"
#include "core/rounds/round.h"
#include "core/settings/client_config.h"
#include "io/clock.h"
#include "io/evq.h"
#include "io/kafka/kclient.h"
#include "io/rdk/rdk.h"
#include "tests/lib/unit.h"
#include "wire/buf.h"

enum { PATIENCE_MS = 20000, SHORT_MS = 500 };

/* librdkafka 2.0.2 sometimes leaks a few hundred bytes if a handle ends while it is busy. */
const char *__lsan_default_suppressions(void);
const char *__lsan_default_suppressions(void)
{
	return "leak:librdkafka.so";
}

static struct {
	rd_kafka_t *producer; /* owns the mock cluster */
	struct client_config config;
	struct broker_address server;
	struct rdk_options opt;
	struct evq *queue;
	struct event *answer;
} world;

static int set_up(void **unused)
{
	static char host[] = "127.0.0.1";

	memset(&world, 0, sizeof(world));
	world.queue = evq_new(NULL);
	world.config.tls.versions = CLIENT_TLS_1_2 | CLIENT_TLS_1_3;
	world.server = (struct broker_address){ BROKER_NONE, host, 1 };
	world.opt = (struct rdk_options){ &world.config, &world.server, 1, "test",
		.patience = PATIENCE_MS };
	return 0;
}

static bool threads_end(void)
{
	mono_ms begun = clock_mono();

	while (!rdk_are_over() && mono_since(clock_mono(), begun) < PATIENCE_MS)
		poll(NULL, 0, 1);
	return rdk_are_over();
}

static int tear_down(void **unused)
{
	assert_true(threads_end());
	if (world.answer)
		event_free(&world.answer);
	evq_free(&world.queue);
	route_fini(&world.config.route);
	if (world.producer)
		rd_kafka_destroy(world.producer);
	return 0;
}

static rd_kafka_mock_cluster_t *start_empty_cluster(void)
{
	rd_kafka_conf_t *conf = rd_kafka_conf_new();
	char text[256];

	rd_kafka_conf_set(conf, "log_level", "2", text, sizeof(text));
	rd_kafka_conf_set(conf, "test.mock.num.brokers", "2", text, sizeof(text));
	world.producer = rd_kafka_new(RD_KAFKA_PRODUCER, conf, text, sizeof(text));
	rd_kafka_mock_cluster_t *cluster = rd_kafka_handle_mock_cluster(world.producer);

	world.server.port =
		(int)strtol(strchr(rd_kafka_mock_cluster_bootstraps(cluster), ':') + 1, NULL, 10);
	return cluster;
}

static rd_kafka_mock_cluster_t *start_cluster(void)
{
	rd_kafka_mock_cluster_t *cluster = start_empty_cluster();

	assert_int_equal(rd_kafka_mock_topic_create(cluster, OFFSETS_TOPIC, 3, 1), 0);
	return cluster;
}

/* Kafka lists no partitions with this error. librdkafka 2.8 crashes if its mock does. */
static void add_forbidden_topic(rd_kafka_mock_cluster_t *cluster, const char *topic)
{
	assert_int_equal(rd_kafka_mock_topic_create(cluster, topic, 0, 1), 0);
	rd_kafka_mock_topic_set_error(cluster, topic, RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED);
}

static void produce(const void *key, size_t n_key, void *value, size_t n_value)
{
	assert_int_equal(
		rd_kafka_producev(world.producer, RD_KAFKA_V_TOPIC(OFFSETS_TOPIC),
			RD_KAFKA_V_PARTITION(1), RD_KAFKA_V_KEY((void *)(uintptr_t)key, n_key),
			RD_KAFKA_V_VALUE(value, n_value), RD_KAFKA_V_END),
		0);
	assert_int_equal(rd_kafka_flush(world.producer, PATIENCE_MS), 0);
}

/* Offset -1: a tombstone. */
static void commit(const char *group, int64_t offset)
{
	struct wire_writer key, value;

	wire_writer_init(&key, WIRE_FRAME_MAX_BYTES);
	wire_writer_init(&value, WIRE_FRAME_MAX_BYTES);
	wire_put_i16(&key, 1);
	wire_put_string(&key, group, "group");
	wire_put_string(&key, "orders", "topic");
	wire_put_i32(&key, 7);
	wire_put_i16(&value, 3);
	wire_put_i64(&value, offset);
	produce(key.data, key.n, offset < 0 ? NULL : value.data, offset < 0 ? 0 : value.n);
	wire_writer_fini(&key);
	wire_writer_fini(&value);
}

/* billing has partition 1, and quiet the empty partition 2. */
static struct traffic_step *two_groups(void)
{
	const struct traffic_subject groups[] = { { 1, TRAFFIC_PAST, 0, "billing", .partition = 1 },
		{ 1, TRAFFIC_PAST, 0, "quiet", .partition = 2 } };
	struct traffic_step step = {
		.ar = arena_new(0), .v = mem_dup(groups, sizeof(groups)), .n = 2
	};

	return mem_dup(&step, sizeof(step));
}

static struct rdk *begin_step(struct traffic_step *step, struct err *err)
{
	struct rdk *rd = rdk_connect(&world.opt, step->v->kind, world.queue, err);

	if (!rd) {
		traffic_step_free(&step);
		return NULL;
	}
	rdk_start(rd, step);
	rdk_release(rd);
	return rd;
}

static struct rdk *begin(struct err *err)
{
	return begin_step(two_groups(), err);
}

static const struct event *await(struct rdk *rd)
{
	struct pollfd fd = { .fd = evq_fd(world.queue), .events = POLLIN };

	if (world.answer)
		event_free(&world.answer);
	assert_non_null(rd);
	assert_int_equal(poll(&fd, 1, 2 * PATIENCE_MS), 1);
	world.answer = evq_take_some(world.queue, SIZE_MAX);
	rdk_end(&rd);
	assert_true(threads_end());
	return world.answer;
}

static const struct event *read_tails(void)
{
	return await(begin(NULL));
}

#define FROM(topic, id, offset) { 1, TRAFFIC_RECORDS, 0, topic, .partition = id, .number = offset }

static const struct reported_search *search(const struct traffic_subject *v, size_t n)
{
	struct traffic_step step = { .ar = arena_new(0), .v = mem_dup(v, n * sizeof(*v)), .n = n };

	await(begin_step(mem_dup(&step, sizeof(step)), NULL));
	assert_null(world.answer->why);
	assert_int_equal(world.answer->u.traffic->n_searches, n);
	return world.answer->u.traffic->searches;
}

static void assert_found(const struct reported_search *place, enum found_kind kind, int64_t offset)
{
	for (int level = 0; level < ISOLATIONS; level++) {
		assert_int_equal(place->search.found[level].kind, kind);
		assert_int_equal(place->search.found[level].offset, offset);
		assert_int_equal(place->search.found[level].timestamp.ms > 0, kind == FOUND_RECORD);
	}
}

static void each_search_of_a_step_has_its_own_result(void **unused)
{
	const struct traffic_subject v[] = { FROM(OFFSETS_TOPIC, 1, 0), FROM(OFFSETS_TOPIC, 1, 2),
		FROM(OFFSETS_TOPIC, 1, 3), FROM(OFFSETS_TOPIC, 1, 99), FROM(OFFSETS_TOPIC, 2, 0),
		FROM(OFFSETS_TOPIC, 7, 0), FROM("secret", 0, 0) };

	add_forbidden_topic(start_cluster(), "secret");
	for (int i = 0; i < 3; i++)
		commit("billing", i);
	world.opt.keeps_raw = true;
	const struct reported_search *results = search(v, sizeof(v) / sizeof(*v));

	assert_found(&results[0], FOUND_RECORD, 0);
	assert_found(&results[1], FOUND_RECORD, 2);
	assert_found(&results[2], FOUND_END, 3);
	assert_found(&results[3], FOUND_FAILURE, 0);
	assert_found(&results[4], FOUND_END, 0);
	assert_found(&results[5], FOUND_FAILURE, 0);
	assert_found(&results[6], FOUND_FORBIDDEN, 0);
	assert_null(memmem(world.answer->raw->data, world.answer->raw->len, "billing", 7));
}

static void a_dead_leader_fails_only_its_own_search(void **unused)
{
	const struct traffic_subject v[] = { FROM(OFFSETS_TOPIC, 0, 0), FROM(OFFSETS_TOPIC, 1, 0) };
	rd_kafka_mock_cluster_t *cluster = start_cluster();

	rd_kafka_mock_partition_set_leader(cluster, OFFSETS_TOPIC, 0, 2);
	rd_kafka_mock_partition_set_leader(cluster, OFFSETS_TOPIC, 1, 1);
	commit("billing", 1);
	rd_kafka_mock_broker_set_down(cluster, 2);
	world.opt.patience = RDK_PATIENCE_MS;
	const struct reported_search *results = search(v, 2);

	assert_found(&results[0], FOUND_FAILURE, 0);
	assert_found(&results[1], FOUND_RECORD, 0);
	assert_null(world.answer->u.traffic->contents[READ_COMMITTED]);
}

static void assert_fails_with(const char *part)
{
	const char *why = read_tails()->why;

	if (!why || !strstr(why, part))
		fail_msg("\"%s\" is not in: %s", part, why ? why : "NULL");
}

static void a_tail_has_only_the_commits_of_the_wanted_groups(void **unused)
{
	char junk[] = "junk";

	start_cluster();
	commit("billing", 10);
	commit("other", 11);
	produce(junk, sizeof(junk), junk, sizeof(junk));
	commit("billing", -1);
	commit("billing", 12);
	const struct traffic_answer *an = read_tails()->u.traffic;

	assert_int_equal(an->n_tails, 2);
	assert_int_equal(an->tails[0].n_records, 2);
	assert_int_equal(an->tails[0].records[0].offset, 10);
	assert_int_equal(an->tails[0].records[1].offset, 12);
	assert_int_equal(an->tails[0].records[1].partition, 7);
	assert_int_equal(an->tails[0].from.ms, an->tails[0].records[0].at.ms);
	assert_string_equal(an->tails[1].groups[0], "quiet");
	assert_int_equal(an->tails[1].from.ms, 0);
}

static void a_tail_is_read_after_its_start_and_pushed_after_its_release(void **unused)
{
	start_cluster();
	struct rdk *rd = rdk_connect(&world.opt, TRAFFIC_PAST, world.queue, NULL);

	commit("billing", 10);
	rdk_start(rd, two_groups());
	assert_true(threads_end());
	assert_null(evq_take_some(world.queue, SIZE_MAX));
	assert_false(rdk_has_failed(rd));
	rdk_release(rd);
	assert_int_equal(await(rd)->u.traffic->tails[0].n_records, 1);
}

static void a_refusal_before_the_start_ends_the_thread_and_is_kept(void **unused)
{
	add_forbidden_topic(start_empty_cluster(), OFFSETS_TOPIC);
	struct rdk *rd = rdk_connect(&world.opt, TRAFFIC_PAST, world.queue, NULL);

	assert_true(threads_end());
	assert_true(rdk_has_failed(rd));
	rdk_start(rd, two_groups());
	rdk_release(rd);
	assert_non_null(strstr(await(rd)->why, "needs READ"));
}

static void a_missing_right_is_named(void **unused)
{
	add_forbidden_topic(start_empty_cluster(), OFFSETS_TOPIC);
	assert_fails_with("needs READ on " OFFSETS_TOPIC);
}

static void a_dead_broker_is_named(void **unused)
{
	world.opt.patience = SHORT_MS;
	assert_fails_with("127.0.0.1:1");
}

static void tails_without_a_leader_fail_when_the_time_is_over(void **unused)
{
	rd_kafka_mock_cluster_t *cluster = start_cluster();

	for (int partition = 0; partition < 3; partition++)
		rd_kafka_mock_partition_set_leader(cluster, OFFSETS_TOPIC, partition, -1);
	world.opt.patience = 3 * SHORT_MS;
	assert_non_null(read_tails()->why);
}

static void with_a_proxy_librdkafka_never_connects_directly(void **unused)
{
	start_cluster();
	world.opt.patience = SHORT_MS;
	assert_true(route_set_proxy(&world.config.route, "socks5://no..such:1080", NULL));
	assert_fails_with(" via proxy no..such:1080: can't resolve the host name");
}

static void a_mapped_name_needs_no_name_server(void **unused)
{
	char map[64], host[] = "B1.invalid";

	start_cluster();
	assert_true(
		str_printf(map, sizeof(map), "b1.invalid:9092=127.0.0.1:%d", world.server.port));
	assert_true(route_add_map(&world.config.route, map, NULL));
	world.server = (struct broker_address){ BROKER_NONE, host, 9092 };
	assert_null(read_tails()->why);
}

static void a_login_that_librdkafka_lacks_is_named(void **unused)
{
	world.config.protocol = CLIENT_SASL_PLAINTEXT;
	world.config.login.mechanism = CLIENT_SCRAM_SHA_256;
	world.config.login.is_token = true;
	assert_fails_with("delegation token");
	world.config.login.mechanism = CLIENT_GSSAPI;
	world.config.login.is_token = false;
	world.config.login.use_keytab = true;
	assert_fails_with("keytab");
	world.config.protocol = CLIENT_SSL;
	world.config.tls.versions = CLIENT_TLS_1_3;
	assert_fails_with("TLS 1.2");
}

static void only_a_few_readings_run_and_none_reports_after_its_end(void **unused)
{
	struct rdk *few[RDK_RUNNING_MAX];
	struct err err = { 0 };

	for (int i = 0; i < RDK_RUNNING_MAX; i++)
		few[i] = begin(NULL);
	assert_null(begin(&err));
	assert_int_equal(err.code, ERR_LIMIT);
	for (int i = 0; i < RDK_RUNNING_MAX; i++)
		rdk_end(&few[i]);
	assert_true(threads_end());
	assert_null(evq_take_some(world.queue, SIZE_MAX));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_tail_has_only_the_commits_of_the_wanted_groups),
		TEST(each_search_of_a_step_has_its_own_result),
		TEST(a_dead_leader_fails_only_its_own_search),
		TEST(a_tail_is_read_after_its_start_and_pushed_after_its_release),
		TEST(a_refusal_before_the_start_ends_the_thread_and_is_kept),
		TEST(a_missing_right_is_named),
		TEST(a_dead_broker_is_named),
		TEST(tails_without_a_leader_fail_when_the_time_is_over),
		TEST(with_a_proxy_librdkafka_never_connects_directly),
		TEST(a_mapped_name_needs_no_name_server),
		TEST(a_login_that_librdkafka_lacks_is_named),
		TEST(only_a_few_readings_run_and_none_reports_after_its_end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
