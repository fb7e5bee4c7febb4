/* SPDX-License-Identifier: Apache-2.0 */
/* Against one or two of tests/peer on loopback. Times are set so that nothing sleeps. */
#include "io/kafka/kclient.h"

#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/settings/client_config.h"
#include "core/cluster/disks.h"
#include "core/cluster/event.h"
#include "core/cluster/types/ids.h"
#include "core/cluster/metadata.h"
#include "io/clock.h"
#include "io/evq.h"
#include "io/polls/schedule.h"
#include "tests/lib/peer.h"
#include "tests/lib/unit.h"
#include "tests/lib/needs.h"
#include "tests/lib/event_name.h"

/* Metadata to v5, ApiVersions to v3, DescribeConfigs to v1, DescribeLogDirs to v1, ListPartitionReassignments v0. */
#define HELLO "accept; expect ApiVersions 3; answer 0000 06 000300000005 00 001200000003 00 002000000001 00 002300000001 00 " \
	"002e00000000 00 00000000 00;"
/* The same without ListPartitionReassignments. */
#define OLD_HELLO "accept; expect ApiVersions 3; answer 0000 05 000300000005 00 001200000003 00 002000000001 00 002300000001 00 " \
	"00000000 00;"
/* A dir "/a" without replicas. */
#define DISKS_BODY "00000000 00000001 0000 0002 2f61 00000000"
#define EXPECT_DISKS "expect DescribeLogDirs 1 ffffffff;"
#define CONFIGS_BODY "00000000 00000001 0000 ffff 04 0001 33 00000001 000e 6e756d2e706172746974696f6e73 0001 38 01 04 00 00000000"
/* Broker 3 at "h":1, which is the controller; one topic "t". */
#define METADATA_BODY "00000000 00000001 00000003 0001 68 00000001 ffff 0001 63 00000003 00000001 0000 0001 74 00 00000000"
#define NO_MOVES "00 00000000 0000 00 01 00"
#define NOT_CONTROLLER "00 00000000 0029 00 01 00"

struct call {
	struct client_config config;
	struct poll_times times;
	struct kclient_options opt;
	struct broker_address at[2];
	struct peer_run peers[2];
	int n_peers;
	struct evq *q;
	struct kclient *kc;
	struct needs needs;
	struct event *heard, **end; /* that nobody waited for so far */
};

static void begin(struct call *ca, unsigned asks, const char *script, const char *script2)
{
	memset(ca, 0, sizeof(*ca));
	ca->end = &ca->heard;
	ca->config.request_timeout_ms = 15000;
	ca->times = poll_times_usual();
	ca->times.backoff_first = ca->times.backoff_most = ca->times.refused = 1;
	ca->opt = (struct kclient_options){ .config = &ca->config, .asks = asks, .once = true, .times = &ca->times };
	for (const char *const *sc = (const char *const[]){ script, script2, NULL }; *sc; sc++) {
		ca->peers[ca->n_peers] = peer_start(NULL, *sc);
		ca->at[ca->n_peers] = (struct broker_address){ 3 + ca->n_peers, "127.0.0.1", ca->peers[ca->n_peers].port };
		ca->n_peers++;
	}
}

static void start(struct call *ca)
{
	struct err err;

	err_init(&err);
	ca->q = evq_new(&err);
	ca->kc = kclient_new(&ca->opt, ca->q, &err);
	if (!ca->kc)
		fail_msg("%s", err.text);
}

/* All of its peers are registered: brokers 3 and 4. */
static void start_registered(struct call *ca)
{
	start(ca);
	need_brokers(ca->kc, &ca->needs, ca->at, (size_t)ca->n_peers);
}

static void end(struct call *ca)
{
	struct event *ev;

	assert_true(kclient_free(&ca->kc));
	needs_fini(&ca->needs);
	for (int i = 0; i < ca->n_peers; i++)
		peer_end(&ca->peers[i]);
	evq_free(&ca->q);
	while ((ev = ca->heard) != NULL) {
		ca->heard = ev->next;
		event_free(&ev);
	}
}

static void hear_more(struct call *ca)
{
	struct pollfd fd = { .fd = evq_fd(ca->q), .events = POLLIN };

	if (poll(&fd, 1, PEER_PATIENCE_MS) == 0)
		fail_msg("no event came");
	*ca->end = evq_take_some(ca->q, SIZE_MAX);
	while (*ca->end)
		ca->end = &(*ca->end)->next;
}

static bool is_it(const struct event *ev, enum event_kind kind, int32_t id, int state)
{
	return ev->kind == kind && ev->id == id && (state < 0 || (kind == EV_LINK && ev->u.link->state == state));
}

/* The next of this kind and broker (of links: in this state, unless -1); others stay for later. */
static struct event *hear_in(struct call *ca, enum event_kind kind, int32_t id, int state)
{
	struct event **at = &ca->heard, *ev;

	for (;;) {
		while ((ev = *at) != NULL) {
			if (is_it(ev, kind, id, state)) {
				*at = ev->next;
				if (!*at)
					ca->end = at;
				ev->next = NULL;
				return ev;
			}
			at = &ev->next;
		}
		hear_more(ca);
	}
}

static struct event *hear(struct call *ca, enum event_kind kind, int32_t id)
{
	return hear_in(ca, kind, id, -1);
}

static void hear_present(struct call *ca, enum event_kind kind, int32_t id)
{
	struct event *ev = hear(ca, kind, id);

	if (ev->know != KNOW_PRESENT)
		fail_msg("%s: %s", event_kind_name(kind), why_text(ev->why));
	event_free(&ev);
}

static void hear_unreadable(struct call *ca, enum event_kind kind, int32_t id, const char *says)
{
	struct event *ev = hear(ca, kind, id);

	assert_int_equal(ev->know, KNOW_UNREADABLE);
	if (!strstr(ev->why, says))
		fail_msg("%s: %s", event_kind_name(kind), ev->why);
	event_free(&ev);
}

static void hear_link(struct call *ca, int32_t id, enum link_state state)
{
	struct event *ev = hear_in(ca, EV_LINK, id, (int)state);

	event_free(&ev);
}

static bool was_heard(const struct call *ca, enum event_kind kind)
{
	for (const struct event *ev = ca->heard; ev; ev = ev->next)
		if (ev->kind == kind)
			return true;
	return false;
}

/* ---- when all goes well ------------------------------------------------------------------------ */

static void once_is_each_question_once(void **state)
{
	struct call ca;
	struct event *ev;

	begin(&ca, ASK_ALL, HELLO "expect Metadata 5 ffffffff 00;" EXPECT_DISKS "expect DescribeConfigs 1;"
	      "answer-to 2 " METADATA_BODY "; answer-to 3 " DISKS_BODY "; answer-to 4 " CONFIGS_BODY ";"
	      "expect ListPartitionReassignments 0; answer " NO_MOVES "; bye", NULL);
	start_registered(&ca);
	hear_link(&ca, 3, LINK_CONNECTING);
	hear_link(&ca, 3, LINK_UP);
	ev = hear(&ca, EV_METADATA, 3);
	assert_true(ev->u.metadata->is_all);
	assert_int_equal(ev->u.metadata->md.controller, 3);
	assert_int_equal(ev->source, SOURCE_BROKERS);
	assert_null(ev->raw);
	event_free(&ev);
	ev = hear(&ca, EV_DISKS, 3);
	assert_string_equal(ev->u.disks->dirs[0].path, "/a");
	event_free(&ev);
	ev = hear(&ca, EV_BROKER_SETTINGS, 3);
	assert_string_equal(kafka_config_find(&ev->u.config, "num.partitions"), "8");
	event_free(&ev);
	hear_present(&ca, EV_REASSIGNING, 3);
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE);
	assert_false(was_heard(&ca, EV_METADATA));
	end(&ca);
}

static void two_brokers_are_asked_side_by_side(void **state)
{
	struct call ca;

	/* Each waits with its answer until the other one was asked, too. */
	begin(&ca, ASK_DISKS, HELLO EXPECT_DISKS "pause; answer " DISKS_BODY "; bye", HELLO EXPECT_DISKS "pause; answer " DISKS_BODY "; bye");
	start_registered(&ca);
	for (int i = 0; i < 2; i++) {
		struct pollfd fd = { .fd = ca.peers[i].out, .events = POLLIN };

		assert_int_equal(poll(&fd, 1, PEER_PATIENCE_MS), 1);
	}
	peer_go_on(&ca.peers[0]);
	peer_go_on(&ca.peers[1]);
	hear_present(&ca, EV_DISKS, 3);
	hear_present(&ca, EV_DISKS, 4);
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE);
	end(&ca);
}

static void by_bootstrap(unsigned asks)
{
	char script[1024];
	struct call ca;

	begin(&ca, asks, HELLO EXPECT_DISKS "answer " DISKS_BODY "; bye", NULL);
	/* Broker 7 is at the first peer. */
	assert_true(str_printf(script, sizeof(script), HELLO "expect Metadata 5 ffffffff 00; answer 00000000 00000001 00000007 "
		"0009 3132372e302e302e31 %08x ffff 0001 63 00000007 00000001 0000 0001 74 00 00000000; bye", (unsigned)ca.peers[0].port));
	ca.peers[1] = peer_start(NULL, script);
	ca.n_peers = 2;
	ca.at[1] = (struct broker_address){ BROKER_NONE, "127.0.0.1", ca.peers[1].port };
	ca.opt.bootstrap = &ca.at[1];
	ca.opt.n_bootstrap = 1;
	start(&ca);
	hear_link(&ca, BROKER_NONE, LINK_UP);
	if (asks & ASK_METADATA)
		hear_present(&ca, EV_METADATA, BROKER_NONE);
	hear_present(&ca, EV_DISKS, 7);
	hear_link(&ca, BROKER_NONE, LINK_NONE);
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE);
	assert_false(was_heard(&ca, EV_METADATA));
	end(&ca);
}

static void a_bootstrap_server_is_asked_who_is_there_and_let_go_of(void **state)
{
	by_bootstrap(ASK_METADATA | ASK_DISKS);
}

static void a_bootstrap_server_is_asked_who_is_there_whatever_is_wanted(void **state)
{
	by_bootstrap(ASK_DISKS);
}

static void brokers_that_are_awaited_are_asked_before_the_end_is_told(void **state)
{
	struct call ca;

	begin(&ca, ASK_METADATA | ASK_DISKS, HELLO "expect Metadata 5; answer " METADATA_BODY "; pause; bye",
	      HELLO EXPECT_DISKS "answer " DISKS_BODY "; bye");
	ca.opt.bootstrap = ca.at;
	ca.opt.n_bootstrap = 1;
	ca.opt.awaits_brokers = true;
	start(&ca);
	hear_present(&ca, EV_METADATA, BROKER_NONE);
	assert_false(was_heard(&ca, EV_BROKERS_ASKED));
	need_brokers(ca.kc, &ca.needs, &ca.at[1], 1);
	peer_go_on(&ca.peers[0]);
	hear_present(&ca, EV_DISKS, 4);
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE);
	end(&ca);
}

static void brokers_that_come_later_are_asked_and_the_end_is_told_again(void **state)
{
	struct call ca;

	begin(&ca, ASK_DISKS, HELLO EXPECT_DISKS "answer " DISKS_BODY "; bye", HELLO EXPECT_DISKS "answer " DISKS_BODY "; bye");
	start(&ca);
	need_brokers(ca.kc, &ca.needs, ca.at, 1);
	hear_present(&ca, EV_DISKS, 3);
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE);
	need_brokers(ca.kc, &ca.needs, ca.at, 2);
	hear_present(&ca, EV_DISKS, 4);
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE);
	assert_false(was_heard(&ca, EV_DISKS));
	end(&ca);
}

/* The next EV_LINK of broker 3 that is up with, or without, an error; that it begins so. */
static void hear_silence(struct call *ca, bool is_silent)
{
	for (bool is_it = false; !is_it;) {
		struct event *ev = hear_in(ca, EV_LINK, 3, LINK_UP);

		is_it = (ev->u.link->error[0] != '\0') == is_silent;
		if (is_it && is_silent)
			assert_true(str_starts(ev->u.link->error, "no answer to DescribeLogDirs within "));
		event_free(&ev);
	}
}

static void begin_silence(struct call *ca, const char *script, const char *script2)
{
	begin(ca, ASK_DISKS, script, script2);
	ca->opt.once = false;
	ca->times.pace[POLL_DISKS].every = 1;
	ca->times.slow = 0;
	ca->times.pace[POLL_DISKS].bytes_per_s = 0;
	ca->times.silent = 1;
}

static void a_broker_that_hangs_is_told_long_before_the_time_out_and_when_it_answers_again(void **state)
{
	struct call ca;

	begin_silence(&ca, HELLO EXPECT_DISKS "answer " DISKS_BODY ";" EXPECT_DISKS "pause; answer " DISKS_BODY "; pause; cut", NULL);
	start_registered(&ca);
	hear_present(&ca, EV_DISKS, 3);
	hear_silence(&ca, true);
	peer_go_on(&ca.peers[0]);
	hear_present(&ca, EV_DISKS, 3);
	hear_silence(&ca, false);
	peer_go_on(&ca.peers[0]);
	end(&ca);
}

static void a_broker_that_stops_in_the_middle_of_an_answer_is_silent(void **state)
{
	struct call ca;

	begin_silence(&ca, HELLO EXPECT_DISKS "answer " DISKS_BODY ";" EXPECT_DISKS "send 0000; pause; cut", NULL);
	ca.times.silent = 200; /* the first bytes come before */
	start_registered(&ca);
	hear_silence(&ca, true);
	peer_wait_pause(&ca.peers[0]);
	peer_go_on(&ca.peers[0]);
	end(&ca);
}

static void hear_any_silence(struct call *ca)
{
	for (bool is_silent = false; !is_silent;) {
		struct event *ev = hear_in(ca, EV_LINK, 3, LINK_UP);

		is_silent = ev->u.link->error[0] != '\0';
		event_free(&ev);
	}
}

static void need_new_metadata(struct call *ca)
{
	ca->needs.metadata_from = (mono_ms){ clock_mono().ms + 1 };
	kclient_need(ca->kc, &ca->needs);
}

#define EXPECT_METADATA "expect Metadata 5 ffffffff 00;"
#define METADATA_OF_U "00000000 00000001 00000003 0001 68 00000001 ffff 0001 63 00000003 00000001 0000 0001 75 00 00000000"

/* Broker 3 can't be silent while its first DescribeConfigs is open, so the test decides when it is. */
static void an_answer_from_before_a_silence_is_not_taken_for_a_newer_one(void **state)
{
	struct call ca;

	begin(&ca, ASK_METADATA | ASK_DISKS | ASK_SETTINGS,
		HELLO EXPECT_METADATA EXPECT_DISKS "expect DescribeConfigs 1;"
		"answer-to 2 " METADATA_BODY "; answer-to 3 " DISKS_BODY ";" EXPECT_DISKS "pause;"
		EXPECT_METADATA "answer-to 4 " CONFIGS_BODY "; pause; answer-to 5 " DISKS_BODY ";"
		EXPECT_METADATA "answer-to 6 " METADATA_BODY "; answer-to 7 " METADATA_OF_U "; pause; cut",
		"pause;" HELLO EXPECT_DISKS "pause; cut");
	ca.opt.once = false;
	ca.times.is_alone = true;
	ca.times.slow = 0;
	ca.times.silent = 500;
	ca.times.pace[POLL_METADATA].every = ca.times.pace[POLL_TOPICS].every = 1000000;
	ca.times.pace[POLL_DISKS].every = 1000000;
	start_registered(&ca);
	hear_present(&ca, EV_METADATA, 3);
	hear_present(&ca, EV_DISKS, 3);
	ca.needs.sizes_from = (mono_ms){ clock_mono().ms + 1 };
	kclient_need(ca.kc, &ca.needs);
	peer_go_on(&ca.peers[1]);
	hear_link(&ca, 4, LINK_UP);
	peer_wait_pause(&ca.peers[0]);
	ca.needs.sizes_from = (mono_ms){ 0 }; /* a third request could overtake Metadata */
	need_new_metadata(&ca);
	peer_go_on(&ca.peers[0]);
	hear_any_silence(&ca);
	peer_go_on(&ca.peers[1]);
	hear_link(&ca, 4, LINK_FAILED);
	need_new_metadata(&ca);
	peer_go_on(&ca.peers[0]);
	struct event *ev = hear(&ca, EV_METADATA, 3);

	assert_string_equal(ev->u.metadata->md.topics[0].name, "u");
	event_free(&ev);
	peer_go_on(&ca.peers[0]);
	end(&ca);
}

/* For as long as it takes another one to be told. */
static void what_a_broker_has_never_answered_may_take_its_time(void **state)
{
	struct call ca;

	begin_silence(&ca, HELLO EXPECT_DISKS "answer " DISKS_BODY ";" EXPECT_DISKS "pause; cut", HELLO EXPECT_DISKS "pause; cut");
	start_registered(&ca);
	hear_silence(&ca, true);
	while (ca.heard) {
		struct event *ev = ca.heard;

		/* With a limit of 1 ms, the handshake may have been reported as late. */
		if (ev->id == 4 && ev->kind == EV_LINK && ev->u.link->state == LINK_UP)
			assert_string_equal(ev->u.link->error, "");
		ca.heard = ev->next;
		event_free(&ev);
	}
	ca.end = &ca.heard;
	for (size_t i = 0; i < 2; i++) {
		peer_wait_pause(&ca.peers[i]);
		peer_go_on(&ca.peers[i]);
	}
	end(&ca);
}

static void a_broker_that_is_not_registered_any_more_is_let_go_of(void **state)
{
	struct call ca;

	begin(&ca, ASK_DISKS, HELLO EXPECT_DISKS "answer " DISKS_BODY "; bye", HELLO EXPECT_DISKS "answer " DISKS_BODY "; pause; bye");
	start_registered(&ca);
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE);
	need_brokers(ca.kc, &ca.needs, &ca.at[1], 1);
	hear_link(&ca, 3, LINK_NONE);
	peer_end(&ca.peers[0]);
	peer_go_on(&ca.peers[1]);
	ca.peers[0] = ca.peers[1];
	ca.n_peers = 1;
	end(&ca);
}

static void a_broker_at_another_address_is_connected_to_anew(void **state)
{
	struct call ca;

	begin(&ca, ASK_DISKS, HELLO EXPECT_DISKS "answer " DISKS_BODY "; bye", HELLO EXPECT_DISKS "answer " DISKS_BODY "; bye");
	ca.opt.once = false;
	ca.times.pace[POLL_DISKS].every = 1;
	ca.times.slow = 0;
	ca.times.pace[POLL_DISKS].bytes_per_s = 0;
	start(&ca);
	need_view(ca.kc, &ca.needs, 0, false); /* the first round alone */
	need_brokers(ca.kc, &ca.needs, ca.at, 1);
	hear_present(&ca, EV_DISKS, 3);
	ca.at[1].id = 3;
	need_brokers(ca.kc, &ca.needs, &ca.at[1], 1);
	hear_link(&ca, 3, LINK_NONE);
	need_view(ca.kc, &ca.needs, 0, true);
	hear_present(&ca, EV_DISKS, 3);
	need_view(ca.kc, &ca.needs, 0, false);
	/* More answers than one may have been asked for: what comes of them is not looked at. */
	assert_true(kclient_free(&ca.kc));
	needs_fini(&ca.needs);
	peer_end(&ca.peers[0]);
	peer_stop(&ca.peers[1]);
	ca.n_peers = 0;
	end(&ca);
}

static void topics_on_view_are_asked_for_by_name_where_all_come_rarely(void **state)
{
	static const char *const topics[] = { "t", "" };
	struct call ca;
	struct event *ev;

	begin(&ca, ASK_METADATA, HELLO "expect Metadata 5 ffffffff 00; answer " METADATA_BODY "; pause;"
	      "expect Metadata 5 00000001 0001 74 00; answer " METADATA_BODY "; bye", NULL);
	ca.opt.once = false;
	ca.times.pace[POLL_METADATA].every = 1000000;
	start_registered(&ca);
	hear_present(&ca, EV_METADATA, 3);
	need_topics(ca.kc, &ca.needs, POLL_TOPICS, topics, 2);
	peer_go_on(&ca.peers[0]);
	ev = hear(&ca, EV_METADATA, 3);
	assert_false(ev->u.metadata->is_all);
	event_free(&ev);
	end(&ca);
}

/* Broker 4 is the controller by ZooKeeper, whatever Metadata says of it; the end waits for that, too. */
static void queued_topics_are_asked_for_by_name_of_the_controller_that_zookeeper_names(void **state)
{
	static const char *const topics[] = { "aa", "", "bb" };
	struct call ca;
	struct event *ev;

	begin(&ca, ASK_METADATA, HELLO "expect Metadata 5 ffffffff 00; answer " METADATA_BODY "; bye",
	      HELLO "expect Metadata 5 00000002 0002 6161 0002 6262 00; answer " METADATA_BODY "; bye");
	ca.opt.awaits_subjects = true;
	start(&ca);
	need_brokers(ca.kc, &ca.needs, ca.at, 1);
	hear_present(&ca, EV_METADATA, 3);
	need_brokers(ca.kc, &ca.needs, ca.at, 2);
	/* In the session's order. With the queue first, broker 3 may get the request. */
	need_controller(ca.kc, &ca.needs, 4);
	need_topics(ca.kc, &ca.needs, POLL_QUEUED, topics, 3);
	ev = hear(&ca, EV_METADATA, 4);
	assert_int_equal(ev->know, KNOW_PRESENT);
	assert_false(ev->u.metadata->is_all);
	event_free(&ev);
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE);
	end(&ca);
}

static void without_queued_topics_the_end_is_told_when_that_is_known(void **state)
{
	struct call ca;

	begin(&ca, ASK_METADATA, HELLO "expect Metadata 5 ffffffff 00; answer " METADATA_BODY "; bye", NULL);
	ca.opt.awaits_subjects = true;
	start_registered(&ca);
	hear_present(&ca, EV_METADATA, 3);
	assert_false(was_heard(&ca, EV_BROKERS_ASKED));
	need_topics(ca.kc, &ca.needs, POLL_QUEUED, NULL, 0);
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE);
	end(&ca);
}

static void raw_answers_are_kept_when_wanted(void **state)
{
	struct call ca;
	struct event *ev;

	begin(&ca, ASK_DISKS, HELLO EXPECT_DISKS "answer " DISKS_BODY "; bye", NULL);
	ca.opt.keep_raw = true;
	start_registered(&ca);
	ev = hear(&ca, EV_DISKS, 3);
	assert_non_null(ev->raw);
	assert_int_equal(ev->raw->kind, RAW_ANSWER);
	assert_int_equal(ev->raw->api, 35);
	assert_int_equal(ev->raw->version, 1);
	assert_int_equal(ev->raw->len, 4 + 4 + 2 + 4 + 4);
	event_free(&ev);
	end(&ca);
}

/* ---- when it doesn't ------------------------------------------------------------------------------ */

static void a_silent_broker_holds_nobody_up(void **state)
{
	struct call ca;

	begin(&ca, ASK_DISKS, HELLO EXPECT_DISKS "send 0000; pause; answer " DISKS_BODY "; bye", HELLO EXPECT_DISKS "answer " DISKS_BODY "; bye");
	/* Half an answer, then nothing, until the other one has answered; bytes that were sent belong to it no more, so it fails. */
	start_registered(&ca);
	hear_present(&ca, EV_DISKS, 4);
	assert_false(was_heard(&ca, EV_BROKERS_ASKED));
	peer_go_on(&ca.peers[0]);
	hear_unreadable(&ca, EV_DISKS, 3, "127.0.0.1:");
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE);
	end(&ca);
}

static void a_broker_that_never_answers_is_given_up_in_time(void **state)
{
	struct call ca;

	begin(&ca, ASK_DISKS, HELLO EXPECT_DISKS "bye", NULL);
	ca.config.request_timeout_ms = 1500; /* also covers the handshake */
	start_registered(&ca);
	hear_unreadable(&ca, EV_DISKS, 3, ": timed out: no answer to DescribeLogDirs within ");
	hear_link(&ca, 3, LINK_FAILED);
	hear_unreadable(&ca, EV_BROKERS_ASKED, BROKER_NONE, "broker 3: 127.0.0.1:");
	end(&ca);
}

static void with_less_patience_it_is_given_up_earlier(void **state)
{
	struct call ca;

	begin(&ca, ASK_DISKS, HELLO EXPECT_DISKS "bye", NULL);
	ca.opt.patience_ms = 1500;
	start_registered(&ca);
	hear_unreadable(&ca, EV_DISKS, 3, ": timed out: no answer to DescribeLogDirs within ");
	hear_unreadable(&ca, EV_BROKERS_ASKED, BROKER_NONE, "broker 3: 127.0.0.1:");
	end(&ca);
}

static void a_broker_that_closes_in_the_midst_of_an_answer_is_told(void **state)
{
	struct call ca;

	begin(&ca, ASK_DISKS, HELLO EXPECT_DISKS "send 0000; cut", NULL);
	start_registered(&ca);
	hear_unreadable(&ca, EV_DISKS, 3, "the broker closed the connection in the middle of an answer");
	hear_unreadable(&ca, EV_BROKERS_ASKED, BROKER_NONE, "in the middle of an answer");
	end(&ca);
}

static void an_answer_with_another_correlation_id_is_told(void **state)
{
	struct call ca;

	begin(&ca, ASK_DISKS, HELLO EXPECT_DISKS "send 00000008 00000063 00000000; bye", NULL);
	start_registered(&ca);
	hear_unreadable(&ca, EV_DISKS, 3, "correlation id");
	end(&ca);
}

static void an_answer_that_comes_twice_ends_the_connection_and_it_begins_anew(void **state)
{
	struct call ca;

	begin(&ca, ASK_DISKS, HELLO EXPECT_DISKS "answer " DISKS_BODY "; again; bye;" HELLO EXPECT_DISKS "answer " DISKS_BODY "; bye", NULL);
	ca.opt.once = false;
	start_registered(&ca);
	hear_present(&ca, EV_DISKS, 3);
	hear_link(&ca, 3, LINK_UP);
	hear_link(&ca, 3, LINK_FAILED);
	hear_link(&ca, 3, LINK_UP);
	hear_present(&ca, EV_DISKS, 3);
	end(&ca);
}

static void an_answer_of_another_shape_is_told_and_the_connection_stays(void **state)
{
	struct call ca;

	begin(&ca, ASK_DISKS | ASK_SETTINGS, HELLO EXPECT_DISKS "expect DescribeConfigs 1; answer-to 2 ffff; answer-to 3 " CONFIGS_BODY "; bye",
	      NULL);
	start_registered(&ca);
	hear_unreadable(&ca, EV_DISKS, 3, "DescribeLogDirs v1 answer: ");
	hear_present(&ca, EV_BROKER_SETTINGS, 3);
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE);
	end(&ca);
}

static void metadata_of_another_shape_is_asked_of_the_next_broker(void **state)
{
	static const char *const script = HELLO "expect Metadata 5; answer ffff; bye";
	struct call ca;

	begin(&ca, ASK_METADATA, script, script);
	ca.times.next_candidate = 1000000;
	start_registered(&ca);
	hear_unreadable(&ca, EV_METADATA, BROKER_NONE, "Metadata v5 answer: ");
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE); /* somebody was reached */
	end(&ca);
}

static void bootstrap_servers_whose_metadata_cannot_be_read_lead_to_nobody(void **state)
{
	struct call ca;

	begin(&ca, ASK_METADATA | ASK_DISKS, HELLO "expect Metadata 5; answer ffff; bye", NULL);
	ca.at[0].id = BROKER_NONE;
	ca.opt.bootstrap = ca.at;
	ca.opt.n_bootstrap = 1;
	start(&ca);
	hear_unreadable(&ca, EV_METADATA, BROKER_NONE, "Metadata v5 answer: ");
	hear_unreadable(&ca, EV_BROKERS_ASKED, BROKER_NONE, "Metadata v5 answer: ");
	end(&ca);
}

static void a_broker_that_was_lost_is_back_and_is_asked_again(void **state)
{
	struct call ca;

	begin(&ca, ASK_DISKS, HELLO EXPECT_DISKS "cut;" HELLO EXPECT_DISKS "answer " DISKS_BODY "; bye", NULL);
	ca.opt.once = false;
	start_registered(&ca);
	hear_link(&ca, 3, LINK_UP);
	hear_unreadable(&ca, EV_DISKS, 3, "the broker closed the connection");
	hear_unreadable(&ca, EV_BROKERS_ASKED, BROKER_NONE, "the broker closed the connection");
	hear_link(&ca, 3, LINK_FAILED);
	hear_link(&ca, 3, LINK_UP);
	hear_present(&ca, EV_DISKS, 3);
	end(&ca);
}

static void a_connection_that_was_lost_is_wanted_back_until_it_is_up(void **state)
{
	struct call ca;

	begin(&ca, ASK_DISKS, HELLO EXPECT_DISKS "answer " DISKS_BODY "; cut; accept; cut; accept; cut;" HELLO EXPECT_DISKS "answer " DISKS_BODY "; bye", NULL);
	ca.opt.once = false;
	ca.times.pace[POLL_DISKS].every = 1000000; /* nothing is due there */
	start_registered(&ca);
	hear_present(&ca, EV_DISKS, 3);
	hear_link(&ca, 3, LINK_UP);
	for (int i = 0; i < 3; i++)
		hear_link(&ca, 3, LINK_FAILED);
	hear_link(&ca, 3, LINK_UP);
	hear_present(&ca, EV_DISKS, 3);
	end(&ca);
}

/* How long after a failure the next attempt begins. */
static dur_ms hear_wait(struct call *ca)
{
	struct event *failed = hear_in(ca, EV_LINK, 3, LINK_FAILED), *again = hear_in(ca, EV_LINK, 3, LINK_CONNECTING);
	dur_ms wait = mono_since(again->seen, failed->seen);

	event_free(&failed);
	event_free(&again);
	return wait;
}

static void a_broker_that_closes_after_each_answer_is_connected_to_less_and_less(void **state)
{
	static const char one[] = HELLO "expect DescribeConfigs 1; answer " CONFIGS_BODY "; ";
	char script[4096];
	struct call ca;

	assert_true(str_printf(script, sizeof(script), "%scut;%scut;%scut;%sbye", one, one, one, one));
	begin(&ca, ASK_SETTINGS, script, NULL);
	ca.opt.once = false;
	ca.times.backoff_first = 20;
	ca.times.backoff_most = 1000000;
	start_registered(&ca);
	hear_link(&ca, 3, LINK_CONNECTING);
	for (dur_ms least = 18; least <= 72; least *= 2) /* jitter takes a tenth at most */
		assert_true(hear_wait(&ca) >= least);
	for (int i = 0; i < 4; i++)
		hear_present(&ca, EV_BROKER_SETTINGS, 3);
	end(&ca);
}

static void a_connection_closed_for_being_idle_is_no_failure(void **state)
{
	struct call ca;

	begin(&ca, ASK_DISKS, HELLO EXPECT_DISKS "answer " DISKS_BODY "; cut", NULL);
	ca.opt.once = false;
	ca.times.idle = 0;
	start_registered(&ca);
	hear_present(&ca, EV_DISKS, 3);
	hear_link(&ca, 3, LINK_NONE);
	for (const struct event *ev = ca.heard; ev; ev = ev->next)
		assert_false(is_it(ev, EV_LINK, 3, LINK_FAILED));
	end(&ca);
}

static void nobody_there_says_what_helps_most(void **state)
{
	struct call ca;

	/* Nobody listens at the one any more, the other is a web server. */
	begin(&ca, ASK_ALL, "accept", "accept; expect ApiVersions 3; text HTTP/1.1 400 Bad Request; bye");
	peer_stop(&ca.peers[0]);
	start_registered(&ca);
	hear_unreadable(&ca, EV_DISKS, 3, "127.0.0.1:");
	hear_unreadable(&ca, EV_BROKER_SETTINGS, 3, "127.0.0.1:");
	hear_unreadable(&ca, EV_DISKS, 4, "HTTP");
	hear_unreadable(&ca, EV_METADATA, BROKER_NONE, "HTTP");
	hear_unreadable(&ca, EV_REASSIGNING, BROKER_NONE, "no broker reports which broker is the controller");
	hear_unreadable(&ca, EV_BROKERS_ASKED, BROKER_NONE, "broker 4: 127.0.0.1:");
	ca.peers[0] = ca.peers[1];
	ca.n_peers = 1;
	end(&ca);
}

static void no_broker_at_all_is_told(void **state)
{
	struct call ca;

	begin(&ca, ASK_ALL, NULL, NULL);
	start(&ca);
	need_brokers(ca.kc, &ca.needs, NULL, 0);
	hear_unreadable(&ca, EV_BROKERS_ASKED, BROKER_NONE, "no broker is registered with a listener for security.protocol PLAINTEXT, and no bootstrap server is given");
	end(&ca);
}

static void log_dirs_that_we_may_not_see_are_told(void **state)
{
	struct call ca;

	begin(&ca, ASK_DISKS, HELLO EXPECT_DISKS "answer 00000000 00000000; bye", NULL);
	start_registered(&ca);
	hear_unreadable(&ca, EV_DISKS, 3, "no permission for DescribeLogDirs (needs DESCRIBE on the cluster)");
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE);
	end(&ca);
}

/* ---- the controller ---------------------------------------------------------------------------------- */

static void an_old_controller_has_no_list_of_reassignments(void **state)
{
	struct call ca;
	struct event *ev;

	begin(&ca, ASK_REASSIGNING, OLD_HELLO "expect Metadata 5; answer " METADATA_BODY "; bye", NULL);
	start_registered(&ca);
	ev = hear(&ca, EV_REASSIGNING, 3);
	assert_int_equal(ev->know, KNOW_ABSENT);
	event_free(&ev);
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE);
	assert_false(was_heard(&ca, EV_METADATA)); /* nobody asked for it but for that */
	end(&ca);
}

static void who_is_not_the_controller_leads_to_metadata_once_more(void **state)
{
	struct call ca;

	begin(&ca, ASK_REASSIGNING, HELLO "expect Metadata 5; answer " METADATA_BODY ";"
	      "expect ListPartitionReassignments 0; answer " NOT_CONTROLLER "; expect Metadata 5; answer " METADATA_BODY ";"
	      "expect ListPartitionReassignments 0; answer " NO_MOVES "; bye", NULL);
	start_registered(&ca);
	hear_present(&ca, EV_REASSIGNING, 3);
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE);
	end(&ca);
}

static void a_controller_that_moves_and_moves_is_told(void **state)
{
	struct call ca;

	begin(&ca, ASK_REASSIGNING, HELLO "expect Metadata 5; answer " METADATA_BODY ";"
	      "expect ListPartitionReassignments 0; answer " NOT_CONTROLLER "; expect Metadata 5; answer " METADATA_BODY ";"
	      "expect ListPartitionReassignments 0; answer " NOT_CONTROLLER "; bye", NULL);
	start_registered(&ca);
	hear_unreadable(&ca, EV_REASSIGNING, 3, "the controller is moving");
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE);
	end(&ca);
}

static void a_controller_that_is_not_registered_is_told(void **state)
{
	struct call ca;

	begin(&ca, ASK_REASSIGNING, HELLO "expect Metadata 5; answer " METADATA_BODY "; bye", NULL);
	ca.at[0].id = 5;
	start_registered(&ca);
	hear_unreadable(&ca, EV_REASSIGNING, 3, "the controller is broker 3, which is not registered");
	end(&ca);
}

/* ---- its end ---------------------------------------------------------------------------------------------- */

static void it_ends_at_once_whatever_it_waits_for(void **state)
{
	struct call ca;

	begin(&ca, ASK_ALL, "accept; expect ApiVersions 3; pause; bye", NULL);
	start(&ca);
	need_brokers(ca.kc, &ca.needs, ca.at, 1);
	hear_link(&ca, 3, LINK_CONNECTING);
	for (int i = 0; i < 100; i++) { /* it may find its inbox full */
		need_brokers(ca.kc, &ca.needs, ca.at, 1);
		need_view(ca.kc, &ca.needs, ASK_DISKS, i % 2);
	}
	assert_true(kclient_free(&ca.kc));
	needs_fini(&ca.needs);
	peer_stop(&ca.peers[0]);
	ca.n_peers = 0;
	end(&ca);
}

/* ---- logins ------------------------------------------------------------------------------------ */

#define LOGIN_VERSIONS "answer 0000 06 000300000005 00 001100000001 00 001200000003 00 002300000001 00 002400000001 00 00000000 00;"
#define LOGIN_HELLO "accept; expect ApiVersions 3;" LOGIN_VERSIONS \
	"expect SaslHandshake 1; answer 0000 00000001 0005 504c41494e; expect SaslAuthenticate 1;"
#define REFUSED "answer 003a 0003 626164 00000000 0000000000000000; bye;"
#define ACCEPTED "answer 0000 ffff 00000000 0000000000000000;"

static void hear_refused(struct call *ca, int32_t id)
{
	struct event *ev = hear_in(ca, EV_LINK, id, LINK_FAILED);

	if (!strstr(ev->u.link->error, "the broker refused the login as ops (PLAIN, sasl.jaas.config): bad. Next login in 5m"))
		fail_msg("%s", ev->u.link->error);
	assert_int_equal(ev->u.link->causes, BECAUSE_LOGIN_REFUSED | BECAUSE_LOGIN_PAUSED);
	if (!ev->u.link->is_held)
		assert_true(str_starts(ev->u.link->error + ev->u.link->reason_at, "the broker refused"));
	event_free(&ev);
}

static bool is_any_up(const struct call *ca)
{
	for (const struct event *ev = ca->heard; ev; ev = ev->next)
		if (ev->kind == EV_LINK && ev->u.link->state == LINK_UP)
			return true;
	return false;
}

/* Broker 4 is ready for a login while broker 3 holds its answer back. */
static void a_refused_login_is_sent_once_for_all_brokers_until_the_user_asks(void **state)
{
	struct call ca;

	begin(&ca, ASK_DISKS, LOGIN_HELLO "pause;" REFUSED LOGIN_HELLO ACCEPTED "pause; cut",
		"accept; expect ApiVersions 3; pause;" LOGIN_VERSIONS "pause; bye; pause");
	ca.opt.once = false;
	ca.config.protocol = CLIENT_SASL_PLAINTEXT;
	ca.config.login.mechanism = CLIENT_PLAIN;
	ca.config.login.username = mem_strdup("ops");
	secret_set(&ca.config.login.password, "pass");
	start_registered(&ca);
	peer_wait_pause(&ca.peers[0]);
	peer_wait_pause(&ca.peers[1]);
	peer_go_on(&ca.peers[1]);
	peer_wait_pause(&ca.peers[1]);
	peer_go_on(&ca.peers[1]);
	peer_go_on(&ca.peers[0]);
	hear_refused(&ca, 3);
	hear_refused(&ca, 4);
	peer_wait_pause(&ca.peers[1]);
	kclient_retry(ca.kc);
	while (!is_any_up(&ca))
		hear_more(&ca);
	peer_go_on(&ca.peers[0]);
	peer_go_on(&ca.peers[1]);
	end(&ca);
	client_login_fini(&ca.config.login);
}

/* ---- who is there --------------------------------------------------------------------------------- */

static void the_next_listener_is_tried_when_one_cant_be_reached(void **state)
{
	struct call ca;

	begin(&ca, ASK_DISKS, HELLO EXPECT_DISKS "answer " DISKS_BODY "; bye", NULL);
	start(&ca);
	ca.at[1] = ca.at[0];
	ca.at[0].port = 1; /* nothing listens there */
	need_brokers(ca.kc, &ca.needs, ca.at, 2);
	hear_present(&ca, EV_DISKS, 3);
	hear_present(&ca, EV_BROKERS_ASKED, BROKER_NONE);
	end(&ca);
}

static void zookeeper_as_a_bootstrap_server_is_named(void **state)
{
	struct call ca;

	/* "Zookeeper version: 3" */
	begin(&ca, ASK_DISKS, "accept; expect ApiVersions 3; cut; accept; send 5a6f6f6b65657065722076657273696f6e3a2033; cut", NULL);
	ca.at[0].id = BROKER_NONE;
	ca.opt.bootstrap = ca.at;
	ca.opt.n_bootstrap = 1;
	start(&ca);
	hear_unreadable(&ca, EV_BROKERS_ASKED, BROKER_NONE, ": this is a ZooKeeper server, not a Kafka broker. Use --zookeeper for it");
	end(&ca);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(once_is_each_question_once),
		cmocka_unit_test(a_refused_login_is_sent_once_for_all_brokers_until_the_user_asks),
		cmocka_unit_test(the_next_listener_is_tried_when_one_cant_be_reached),
		cmocka_unit_test(zookeeper_as_a_bootstrap_server_is_named),
		cmocka_unit_test(two_brokers_are_asked_side_by_side),
		cmocka_unit_test(a_bootstrap_server_is_asked_who_is_there_and_let_go_of),
		cmocka_unit_test(a_bootstrap_server_is_asked_who_is_there_whatever_is_wanted),
		cmocka_unit_test(brokers_that_are_awaited_are_asked_before_the_end_is_told),
		cmocka_unit_test(brokers_that_come_later_are_asked_and_the_end_is_told_again),
		cmocka_unit_test(a_broker_that_hangs_is_told_long_before_the_time_out_and_when_it_answers_again),
		cmocka_unit_test(a_broker_that_stops_in_the_middle_of_an_answer_is_silent),
		cmocka_unit_test(an_answer_from_before_a_silence_is_not_taken_for_a_newer_one),
		cmocka_unit_test(what_a_broker_has_never_answered_may_take_its_time),
		cmocka_unit_test(a_broker_that_is_not_registered_any_more_is_let_go_of),
		cmocka_unit_test(a_broker_at_another_address_is_connected_to_anew),
		cmocka_unit_test(topics_on_view_are_asked_for_by_name_where_all_come_rarely),
		cmocka_unit_test(queued_topics_are_asked_for_by_name_of_the_controller_that_zookeeper_names),
		cmocka_unit_test(without_queued_topics_the_end_is_told_when_that_is_known),
		cmocka_unit_test(raw_answers_are_kept_when_wanted),
		cmocka_unit_test(a_silent_broker_holds_nobody_up),
		cmocka_unit_test(a_broker_that_never_answers_is_given_up_in_time),
		cmocka_unit_test(with_less_patience_it_is_given_up_earlier),
		cmocka_unit_test(a_broker_that_closes_in_the_midst_of_an_answer_is_told),
		cmocka_unit_test(an_answer_with_another_correlation_id_is_told),
		cmocka_unit_test(an_answer_that_comes_twice_ends_the_connection_and_it_begins_anew),
		cmocka_unit_test(an_answer_of_another_shape_is_told_and_the_connection_stays),
		cmocka_unit_test(metadata_of_another_shape_is_asked_of_the_next_broker),
		cmocka_unit_test(bootstrap_servers_whose_metadata_cannot_be_read_lead_to_nobody),
		cmocka_unit_test(a_broker_that_was_lost_is_back_and_is_asked_again),
		cmocka_unit_test(a_connection_that_was_lost_is_wanted_back_until_it_is_up),
		cmocka_unit_test(a_broker_that_closes_after_each_answer_is_connected_to_less_and_less),
		cmocka_unit_test(a_connection_closed_for_being_idle_is_no_failure),
		cmocka_unit_test(nobody_there_says_what_helps_most),
		cmocka_unit_test(no_broker_at_all_is_told),
		cmocka_unit_test(log_dirs_that_we_may_not_see_are_told),
		cmocka_unit_test(an_old_controller_has_no_list_of_reassignments),
		cmocka_unit_test(who_is_not_the_controller_leads_to_metadata_once_more),
		cmocka_unit_test(a_controller_that_moves_and_moves_is_told),
		cmocka_unit_test(a_controller_that_is_not_registered_is_told),
		cmocka_unit_test(it_ends_at_once_whatever_it_waits_for),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
