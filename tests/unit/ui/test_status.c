/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>
#include <string.h>

#include "base/err.h"
#include "base/str.h"
#include "core/cluster/cluster.h"
#include "core/pattern/policy.h"
#include "tests/lib/fixture.h"
#include "tests/lib/fixture_traffic.h"
#include "tests/lib/unit.h"
#include "ui/console/status.h"

static const char tree[] =
	"/brokers/ids/1\t{\"host\":\"b1\",\"port\":9092,\"jmx_port\":-1,\"timestamp\":\"1\",\"version\":1}\n"
	"/brokers/ids/2\t{\"host\":\"b2\",\"port\":9092,\"jmx_port\":-1,\"timestamp\":\"1\",\"version\":1}\n"
	"/cluster/id\t{\"version\":\"1\",\"id\":\"mine\"}\n";

/* What is said of the brokers' side; "" for nothing. */
static const char *said_of(const struct fixture *fx)
{
	static char out[STATUS_TEXT_MAX];
	wall_ms now = fixture_now(fx);

	if (!status_broker_side(fixture_cluster(fx), (mono_ms){ 1 + fx->at }, now, out))
		out[0] = '\0';
	return out;
}

static void nothing_is_said_of_brokers_that_were_not_asked_or_answer(void **state)
{
	struct fixture *fx = fixture_new();

	fixture_load_text(fx, tree);
	assert_string_equal(said_of(fx), "");
	fixture_said(fx, "link 1 failed refused\n");
	assert_string_equal(said_of(fx), "");
	fixture_said(fx, "link 2 up\ndir /d\ndisks 2\nasked\n");
	assert_string_equal(said_of(fx), "");
	fixture_free(&fx);
}

static void a_broker_that_is_registered_but_unreachable_is_counted(void **state)
{
	struct fixture *fx = fixture_new();
	char full[STATUS_WORD_MAX], brief[STATUS_WORD_MAX];

	fixture_load_text(fx, tree);
	fixture_said(fx, "link 1 failed refused\nlink 2 up\n");
	assert_int_equal(status_brokers(fixture_cluster(fx), full, brief), CELL_WRONG);
	assert_string_equal(full, "2/2 up, 1 unreachable");
	assert_string_equal(brief, "1?/2");
	fixture_said(fx, "link 1 up\n");
	assert_int_equal(status_brokers(fixture_cluster(fx), full, brief), CELL_NORMAL);
	assert_string_equal(full, "2/2 brokers");
	fixture_free(&fx);
}

static void brokers_that_never_answered_say_why(void **state)
{
	struct fixture *fx = fixture_new();

	fixture_load_text(fx, tree);
	fixture_said(fx, "link 1 failed refused\nlink 2 failed refused\nasked broker-1:-refused\n");
	assert_string_equal(said_of(fx), "NO BROKER ANSWERS since 22:13:39: broker-1:-refused");
	fixture_free(&fx);
}

static void brokers_that_answer_no_more_do_so_since_the_last_answer(void **state)
{
	struct fixture *fx = fixture_new();

	fixture_load_text(fx, tree);
	fixture_said(fx, "link 1 up\nlink 2 up\ndir /d\ndisks 1\nasked\n");
	assert_string_equal(said_of(fx), "");
	fixture_said(fx, "link 1 failed b1:9092:-timed-out\nlink 2 connecting\n");
	assert_string_equal(said_of(fx), "NO BROKER ANSWERS since 22:13:40: b1:9092:-timed-out");
	/* Without an error nothing is wrong: connections without requests are closed. */
	fixture_said(fx, "link 1 connecting\n");
	assert_string_equal(said_of(fx), "");
	fixture_free(&fx);
}

static void brokers_of_another_cluster_are_named(void **state)
{
	struct fixture *fx = fixture_new();

	fixture_load_text(fx, tree);
	fixture_said(fx, "link 1 up\nlives 1\nmetadata 1 all controller=1 cluster=other\nasked\n");
	assert_string_equal(said_of(fx), "BROKERS OF ANOTHER CLUSTER: id other, in ZooKeeper mine. Their data is ignored");
	fixture_free(&fx);
}

/* ---- the profile ------------------------------------------------------------------ */

static void the_name_is_the_profiles_or_the_beginning_of_the_id(void **state)
{
	static char prod[] = "prod-eu", longer[] = "a-cluster-with-a-long-name";
	struct fixture *fx = fixture_new();
	char name[STATUS_WORD_MAX], brief[STATUS_WORD_MAX];
	struct policy po;

	policy_init(&po);
	status_name(fixture_cluster(fx), &po, name, brief);
	assert_string_equal(name, "?");
	fixture_load_text(fx, "/cluster/id\t{\"version\":\"1\",\"id\":\"9lkx3ABCDEF\"}\n");
	status_name(fixture_cluster(fx), &po, name, brief);
	assert_string_equal(name, "9lkx3A");
	po.profile = prod;
	status_name(fixture_cluster(fx), &po, name, brief);
	assert_string_equal(name, "prod-eu");
	assert_string_equal(brief, "prod-eu");
	po.profile = longer;
	status_name(fixture_cluster(fx), &po, name, brief);
	assert_string_equal(name, "a-cluster-with-a-long-name");
	assert_string_equal(brief, "a-cluster…");
	fixture_free(&fx);
}

static void the_server_is_the_first_host_and_a_tunnel_keeps_its_port(void **state)
{
	static const char *const cases[][2] = { { "kafka01.example:9092,kafka02.example:9092", "kafka01.example" },
		{ "SSL://kafka01:9093", "kafka01" }, { "zk1:2181/kafka", "zk1" }, { "zk1,zk2/kafka", "zk1" },
		{ "localhost:19092", "localhost:19092" } };
	char out[STATUS_TEXT_MAX];

	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		status_server(cases[i][0], out);
		assert_string_equal(out, cases[i][1]);
	}
}

static void assert_profile(const struct fixture *fx, const struct policy *po, const char *mode, const char *banner)
{
	char out[STATUS_TEXT_MAX] = "";

	assert_string_equal(status_operates(fixture_cluster(fx), po) ? "OPERATE" : "READ-ONLY", mode);
	assert_int_equal(status_other_cluster(fixture_cluster(fx), po, out), banner[0] != '\0');
	assert_string_equal(out, banner);
}

static void another_cluster_than_the_profiles_is_told_and_not_operated(void **state)
{
	static char prod[] = "prod-eu", mine[] = "mine", other[] = "other";
	struct fixture *fx = fixture_new();
	struct policy po;

	policy_init(&po);
	assert_profile(fx, &po, "READ-ONLY", "");
	po.operate = true;
	assert_profile(fx, &po, "OPERATE", "");
	po.profile = prod;
	po.expected_cluster_id = mine;
	assert_profile(fx, &po, "READ-ONLY", ""); /* not read yet */
	fixture_load_text(fx, tree);
	assert_profile(fx, &po, "OPERATE", "");
	po.expected_cluster_id = other;
	assert_profile(fx, &po, "READ-ONLY", "WRONG CLUSTER: profile \"prod-eu\" expects other, but this is mine. Changes are disabled");
	fixture_unreadable(fx, "/cluster/id", "no right");
	assert_profile(fx, &po, "READ-ONLY", "WRONG CLUSTER? Can't read its id, which profile \"prod-eu\" names (no right). Changes are disabled");
	fixture_znode(fx, "/cluster/id", NULL);
	assert_profile(fx, &po, "READ-ONLY", "WRONG CLUSTER? It has no id, but profile \"prod-eu\" expects other. Changes are disabled");
	fixture_free(&fx);
}

static void the_connection_says_how_it_is(void **state)
{
	static struct cluster cl; /* all that zktext_state looks at is set below */
	char out[STATUS_WORD_MAX];
	mono_ms now = { 100000 };

	cl.zk.conn.state = CONN_CONNECTING;
	assert_int_equal(zktext_state(&cl, now, out), CELL_BUSY);
	assert_string_equal(out, "connecting");
	cl.zk.conn.state = CONN_UP;
	cl.zk.load_done = 2;
	cl.zk.load_total = 25;
	assert_int_equal(zktext_state(&cl, now, out), CELL_BUSY);
	assert_string_equal(out, "reading 8 %");
	cl.zk.loaded = cl.zk.loaded_once = true;
	cl.zk.conn.latency = 2;
	cl.zk.conn.last_answer = (mono_ms){ 99000 };
	assert_int_equal(zktext_state(&cl, now, out), CELL_NORMAL);
	assert_string_equal(out, "live 2 ms");
	cl.zk.conn.last_answer = (mono_ms){ 92000 };
	assert_int_equal(zktext_state(&cl, now, out), CELL_BUSY);
	assert_string_equal(out, "silent 8 s");
	cl.zk.conn.state = CONN_CONNECTING;
	cl.zk.conn.last_answer = (mono_ms){ 85000 };
	assert_int_equal(zktext_state(&cl, now, out), CELL_WRONG);
	assert_string_equal(out, "STALE 15 s");
}

static void a_server_that_dropped_the_session_has_answered(void **state)
{
	static struct cluster cl;
	struct err err = { 0 };

	cl.zk.conn = (struct conn_info){ .state = CONN_CONNECTING, .loss = CONN_LOSS_DROPPED, .server = "zk2" };
	assert_false(zktext_check(&cl, "zk1,zk2", "2s", &err));
	assert_non_null(strstr(err.text, "lost its session with zk2"));
}

static void log_dirs_show_the_age_of_the_oldest_answer_from_one_minute_on(void **state)
{
	struct fixture *fx = fixture_new();
	char out[STATUS_TEXT_MAX], brief[STATUS_WORD_MAX];

	fixture_load_text(fx, tree);
	fixture_said(fx, "link 1 up\nlink 2 up\ndir /d\ndisks 1\n");
	status_dirs_age(fixture_cluster(fx), (mono_ms){ fx->at + 50000 }, out, brief);
	assert_string_equal(out, "");
	fx->at += 250000;
	fixture_said(fx, "dir /d\ndisks 2\n");
	status_dirs_age(fixture_cluster(fx), (mono_ms){ fx->at }, out, brief);
	assert_string_equal(out, "sizes and log dirs 4m old");
	assert_string_equal(brief, "sizes 4m old");
	fixture_free(&fx);
}

static void groups_in_trouble_are_counted_only_while_that_is_recent(void **state)
{
	struct flow *fl = flow_new();
	char out[STATUS_WORD_MAX];

	flow_group(fl, "billing")->stuck = 1;
	flow_watch(fl, 120);
	status_groups(fixture_cluster(fl->fx), fixture_now(fl->fx), out, (char[STATUS_WORD_MAX]){ 0 });
	assert_string_equal(out, "1 group in trouble");
	status_groups(fixture_cluster(fl->fx), (wall_ms){ fixture_now(fl->fx).ms + 600000 }, out, (char[STATUS_WORD_MAX]){ 0 });
	assert_string_equal(out, "");
	flow_free(&fl);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_connection_says_how_it_is),
		cmocka_unit_test(a_server_that_dropped_the_session_has_answered),
		cmocka_unit_test(nothing_is_said_of_brokers_that_were_not_asked_or_answer),
		cmocka_unit_test(a_broker_that_is_registered_but_unreachable_is_counted),
		cmocka_unit_test(brokers_that_never_answered_say_why),
		cmocka_unit_test(brokers_that_answer_no_more_do_so_since_the_last_answer),
		cmocka_unit_test(brokers_of_another_cluster_are_named),
		cmocka_unit_test(the_name_is_the_profiles_or_the_beginning_of_the_id),
		cmocka_unit_test(the_server_is_the_first_host_and_a_tunnel_keeps_its_port),
		cmocka_unit_test(another_cluster_than_the_profiles_is_told_and_not_operated),
		cmocka_unit_test(groups_in_trouble_are_counted_only_while_that_is_recent),
		cmocka_unit_test(log_dirs_show_the_age_of_the_oldest_answer_from_one_minute_on),
	};

	return cmocka_run_group_tests_name("ui/console/status", tests, NULL, NULL);
}
