/* SPDX-License-Identifier: Apache-2.0 */
/* Sends each kind of request of a round to tests/peer: none bypasses the guard or a quota. */
#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/err.h"
#include "base/mem.h"
#include "core/settings/client_config.h"
#include "io/evq.h"
#include "io/polls/read.h"
#include "tests/lib/needs.h"
#include "tests/lib/peer.h"
#include "tests/lib/unit.h"

enum { BROKER = 3, VERSION_MAX = 30 };

struct call {
	struct client_config config;
	struct peer_run peer;
	struct needs needs;
	struct evq *q;
	struct kclient *kc;
	char why[ERR_TEXT_MAX];
};

/* With `answer`, the broker expects exactly one request, else none. */
static void begin(struct call *call, enum wire_api api, bool is_kraft, const char *answer)
{
	struct kclient_options opt = { .config = &call->config,
		.is_alone = true,
		.may_validate = true,
		.patience_ms = PEER_PATIENCE_MS };
	int16_t version = VERSION_MAX;
	SCOPED_STRBUF(script);

	while (!wire_api_speaks(api, version))
		version--;
	strbuf_printf(&script,
		"accept; expect ApiVersions 3; answer 0000 04 %04x0000%04x00 %04x0000000100 "
		"00030000000500 0000000000;",
		(unsigned)wire_api_get(api)->key, (unsigned)version,
		(unsigned)wire_api_get(is_kraft ? WIRE_DESCRIBE_QUORUM : WIRE_API_VERSIONS)->key);
	if (answer)
		strbuf_printf(&script, "expect %s %d; answer %s %s;", wire_api_get(api)->name,
			version, wire_api_is_flexible(api, version) ? "00" : "", answer);
	strbuf_put(&script, "bye");
	*call = (struct call){ .config.request_timeout_ms = PEER_PATIENCE_MS };
	call->peer = peer_start(NULL, script.s);
	call->q = evq_new(NULL);
	call->kc = kclient_new(&opt, call->q, NULL);
	need_brokers(call->kc, &call->needs,
		&(struct broker_address){ BROKER, "127.0.0.1", call->peer.port }, 1);
}

static void end(struct call *call)
{
	assert_true(kclient_free(&call->kc));
	peer_end(&call->peer);
	needs_fini(&call->needs);
	evq_free(&call->q);
}

/* Returns why the request failed. */
static const char *run_step(struct call *call, enum traffic_kind kind)
{
	struct traffic_subject subject = {
		.broker = BROKER, .kind = kind, .name = "t", .key = "k"
	};
	struct traffic_step step = { .v = mem_dup(&subject, sizeof(subject)), .n = 1 };
	struct pollfd fd = { .fd = evq_fd(call->q), .events = POLLIN };
	bool has_ended = false;

	call->why[0] = '\0';
	kclient_send_step(call->kc, mem_dup(&step, sizeof(step)));
	while (!has_ended) {
		assert_int_equal(poll(&fd, 1, PEER_PATIENCE_MS), 1);
		for (struct event *ev = evq_take_some(call->q, SIZE_MAX), *next; ev; ev = next) {
			next = ev->next;
			if (ev->kind == EV_TRAFFIC && ev->why)
				str_copy_message(call->why, sizeof(call->why), ev->why);
			if (ev->kind == EV_TRAFFIC)
				has_ended = ev->u.traffic->kind == TRAFFIC_STEP_ENDED;
			event_free(&ev);
		}
	}
	return call->why;
}

/* The peer has only one connection, so tests/e2e/904-groups-of-kafka-4.sh has the read that takes a
 * second one. */
static bool goes_to_peer(enum traffic_kind kind)
{
	const struct read_type *type = read_of_step(kind)->type;

	return type->api != WIRE_APIS && !type->is_passed_on;
}

static void without_a_note_only_reads_that_need_no_zookeeper_are_sent(void **unused)
{
	struct call call;

	for (enum traffic_kind kind = 0; kind < TRAFFIC_KINDS; kind++) {
		enum wire_api api = read_of_step(kind)->type->api;

		if (!goes_to_peer(kind))
			continue;
		bool blocks =
			api == WIRE_DESCRIBE_CONFIGS || wire_api_get(api)->effect != WIRE_READS;

		begin(&call, api, false, blocks ? NULL : "00000000");
		assert_int_equal(strstr(run_step(&call, kind), "state folder") != NULL, blocks);
		end(&call);
	}
}

static void no_read_is_sent_during_the_delay_of_a_quota(void **unused)
{
	static const char one_minute[] = "0000ea60";
	struct call call;

	for (enum traffic_kind kind = 0; kind < TRAFFIC_KINDS; kind++) {
		if (!goes_to_peer(kind))
			continue;
		begin(&call, read_of_step(kind)->type->api, true, one_minute);
		run_step(&call, kind);
		assert_non_null(strstr(run_step(&call, kind), "over its quota"));
		end(&call);
	}
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(without_a_note_only_reads_that_need_no_zookeeper_are_sent),
		cmocka_unit_test(no_read_is_sent_during_the_delay_of_a_quota),
	};

	setenv("XDG_STATE_HOME", "/dev/null", 1);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
