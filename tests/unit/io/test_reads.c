/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Passes each row of the table of reads to the sender, with tests/peer as the broker. The test
 * takes the place of the kafka thread, so it can send any poll at any time, and can skip a quota's
 * delay.
 */
#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/mem.h"
#include "core/settings/client_config.h"
#include "io/clock.h"
#include "io/evq.h"
#include "src/io/kafka/forwarded.h"
#include "src/io/kafka/guarded.h"
#include "src/io/kafka/kclient_parts.h"
#include "src/io/kafka/sender.h"
#include "tests/lib/peer.h"
#include "tests/lib/unit.h"
#include "wire/configs.h"

enum { BROKER = 3, VERSION_MAX = 30, DELAY_MS = 60000 };

static const struct traffic_subject subject = { .broker = BROKER, .name = "t", .key = "k" };

struct client {
	struct kclient kc;
	struct client_config config;
	struct peer_run peer;
	const struct read_row *row;
	dur_ms skipped; /* the client's clock is so far ahead */
	int n_sent;
	bool is_waiting;
	struct call_result result;
};

#define expect(client, claim) expect_that(client, claim, #claim)

static void expect_that(const struct client *client, bool is_so, const char *claim)
{
	if (!is_so)
		fail_msg("%s: not %s", read_whole(client->row)->name, claim);
}

static void choose_subjects(
	struct kclient *kc, const struct read_call *call, struct read_request *request)
{
	struct client *client = call->ctx;

	client->n_sent++;
	request->subjects = &subject;
	request->n = 1;
}

static void take_result(
	struct kclient *kc, const struct read_call *call, struct call_result *result)
{
	struct client *client = call->ctx;

	event_free(&result->ev);
	client->result = *result;
	client->is_waiting = false;
}

static void turn(struct client *client)
{
	struct kclient *kc = &client->kc;

	kc->now.ms = clock_mono().ms + client->skipped;
	guarded_turn(kc->guard);
	forwarded_turn(kc->forwarded);
	if (sender_route(kc, client->row) != VIA_LINK)
		return;
	kc->links[0]->is_ready = true;
	klinks_turn(kc);
}

static void wait_and_turn(struct client *client)
{
	struct kclient *kc = &client->kc;

	kc->n_fds = 0;
	kc->until.ms = kc->now.ms + PEER_PATIENCE_MS;
	klinks_watch(kc);
	guarded_watch(kc->guard);
	forwarded_watch(kc->forwarded);
	poll(kc->fds, kc->n_fds, (int)dur_longer(kc->until.ms - kc->now.ms, 0));
	turn(client);
}

static int16_t newest_version(enum wire_api api)
{
	int16_t version = api == WIRE_API_VERSIONS ? 3 : VERSION_MAX;

	while (!wire_api_speaks(api, version))
		version--;
	return version;
}

/* The broker expects exactly `n` requests. Each answer is only a delay of DELAY_MS. */
static struct peer_run start_broker(const struct read_type *type, int n)
{
	enum wire_api api = type->api;
	int16_t offered = newest_version(api);
	int version = type->most_version ? type->most_version : offered;
	bool has_tags = api != WIRE_API_VERSIONS && wire_api_is_flexible(api, (int16_t)version);
	SCOPED_STRBUF(script);

	strbuf_printf(&script,
		"accept; expect ApiVersions 3; answer 0000 03 %04x0000%04x00 00030000000500 "
		"0000000000;",
		(unsigned)wire_api_get(api)->key, (unsigned)offered);
	for (int i = 0; i < n; i++)
		strbuf_printf(&script, "expect %s %d; answer %s %08x;", wire_api_get(api)->name,
			version, has_tags ? "00" : "", (unsigned)DELAY_MS);
	strbuf_put(&script, "bye");
	return peer_start(NULL, script.s);
}

static void begin(struct client *client, const struct read_row *row, bool is_kraft, int n_requests)
{
	struct kclient *kc = &client->kc;

	*client = (struct client){ .row = row, .config.request_timeout_ms = PEER_PATIENCE_MS };
	client->peer = start_broker(row->type, n_requests);
	*kc = (struct kclient){ .opt.config = &client->config,
		.times = poll_times_alone(),
		.out_lock = PTHREAD_MUTEX_INITIALIZER,
		.lock = PTHREAD_MUTEX_INITIALIZER,
		.q = evq_new(NULL),
		.now = clock_mono(),
		.is_kraft = is_kraft };
	kc->times.overdue = PEER_PATIENCE_MS;
	kc->polls = schedule_new(&kc->times, 0, false, 1);
	kc->guard = guarded_new(kc);
	kc->forwarded = forwarded_new(kc);
	address_list_add(&kc->needs.brokers, BROKER, "127.0.0.1", client->peer.port);
	klinks_take_list(kc);
	/* The peer takes one connection, and the other routes have their own. */
	if (sender_route(kc, row) == VIA_LINK)
		kc->links[0]->wants_back = true;
	else
		kc->links[0]->state = LINK_UP;
	while (kc->links[0]->state < LINK_UP)
		wait_and_turn(client);
	expect(client, kc->links[0]->state == LINK_UP);
}

static void end(struct client *client)
{
	struct kclient *kc = &client->kc;

	guarded_free(&kc->guard);
	forwarded_free(&kc->forwarded);
	klinks_free(kc);
	schedule_free(&kc->polls);
	needs_fini(&kc->needs);
	evq_free(&kc->q);
	mem_free(&kc->fds);
	mem_free(&kc->marks);
	if (client->n_sent > 0)
		peer_end(&client->peer);
	else
		peer_stop(&client->peer);
}

static void submit(struct client *client)
{
	static const struct read_caller caller = { .choose_subjects = choose_subjects,
		.take_result = take_result };
	struct read_call call = {
		.row = client->row, .broker = BROKER, .caller = &caller, .ctx = client
	};

	client->is_waiting = true;
	client->kc.now.ms = clock_mono().ms + client->skipped;
	sender_send(&client->kc, &call);
	turn(client);
}

static void await_result(struct client *client)
{
	while (client->is_waiting)
		wait_and_turn(client);
}

/* By the request, not by the row's flag: a validation, or the configs of a topic. */
static bool reads_zookeeper(const struct read_type *type)
{
	struct read_request request = { .subjects = &subject, .names = &subject.name, .n = 1 };
	struct wire_writer wr;

	if (type->api != WIRE_DESCRIBE_CONFIGS)
		return wire_api_get(type->api)->effect != WIRE_READS;
	wire_writer_init(&wr, WIRE_FRAME_MAX_BYTES);
	type->encode(&wr, &request);
	bool is_of_topic = wr.data[sizeof(int32_t)] == WIRE_RESOURCE_TOPIC;

	wire_writer_fini(&wr);
	return is_of_topic;
}

static void without_a_note_no_read_that_needs_zookeeper_is_sent(void **unused)
{
	struct client client;

	for (const struct read_row *row = read_rows; row < read_rows + READ_ROWS; row++) {
		if (!row->type->encode)
			continue;
		bool can_block = row->type->needs_zookeeper || reads_zookeeper(row->type);

		begin(&client, row, false, 1);
		client.kc.opt.is_alone = true; /* a ZooKeeper session would replace the note */
		submit(&client);
		await_result(&client);
		expect(&client, (client.n_sent == 0) == can_block);
		expect(&client, (client.result.doubt == DOUBT_NOT_SENT) == can_block);
		end(&client);
	}
}

static void check_quota(const struct read_row *row, bool is_kraft)
{
	enum wire_api api = row->type->api;
	struct client client;

	begin(&client, row, is_kraft, 2);
	submit(&client);
	await_result(&client);
	/* These answers don't begin with a delay, so it comes with another read. */
	if (api == WIRE_API_VERSIONS || api == WIRE_DESCRIBE_QUORUM)
		schedule_throttled(client.kc.polls, BROKER, DELAY_MS, client.kc.now);
	submit(&client);
	expect(&client, client.n_sent == 1);
	client.skipped = DELAY_MS;
	/* A link refuses the call. The other routes keep it until the delay is over. */
	if (sender_route(&client.kc, row) == VIA_LINK)
		submit(&client);
	turn(&client);
	await_result(&client);
	expect(&client, client.n_sent == 2);
	end(&client);
}

static void each_read_is_sent_only_after_the_delay_of_a_quota(void **unused)
{
	for (const struct read_row *row = read_rows; row < read_rows + READ_ROWS; row++) {
		if (!row->type->encode)
			continue;
		check_quota(row, false);
		check_quota(row, true);
	}
}

static void a_trace_finds_each_row_by_its_name(void **unused)
{
	for (const struct read_row *row = read_rows; row < read_rows + READ_ROWS; row++)
		if (row->name)
			assert_ptr_equal(read_find(-1, row->name), row);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(without_a_note_no_read_that_needs_zookeeper_is_sent),
		cmocka_unit_test(each_read_is_sent_only_after_the_delay_of_a_quota),
		cmocka_unit_test(a_trace_finds_each_row_by_its_name),
	};

	setenv("XDG_STATE_HOME", "/dev/null", 1);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
