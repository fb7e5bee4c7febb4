/* SPDX-License-Identifier: Apache-2.0 */
/* The causes at the top of the overview, on a terminal of 80x24. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "core/problems/problems.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"
#include "view/overview/overview_views.h"
#include "view/polled/polled_text.h"

enum { WIDTH = 80, ROWS = 18 };

static struct fixture *fx;
static struct problems *problems;
static struct arena *ar;
static struct strbuf tree;
static struct view *view;
static const char *screen;

static int set_up(void **state)
{
	fx = fixture_new();
	fx->world->problems = problems = problems_new();
	ar = arena_new(0);
	view = view_new(&overview_page, fx->world, NULL);
	strbuf_init(&tree);
	strbuf_put(&tree, "/controller\t{\"version\":1,\"brokerid\":1,\"timestamp\":\"1\"}\n");
	for (int id = 1; id <= 3; id++)
		strbuf_printf(&tree,
			"/brokers/ids/"
			"%d\t{\"host\":\"kafka-%d.kafka-headless.streaming-production.svc.cluster."
			"local\",\"port\":9092,\"jmx_port\":-1,\"timestamp\":\"1\",\"version\":1}"
			"\n",
			id, id);
	return 0;
}

static int tear_down(void **state)
{
	view_free(&view);
	problems_free(&problems);
	fixture_free(&fx);
	arena_free(&ar);
	strbuf_fini(&tree);
	return 0;
}

/* It has one partition, and a min ISR of 2. */
static void add_topic(const char *name, const char *replicas, int leader, const char *isr)
{
	strbuf_printf(&tree, "/brokers/topics/%s\t{\"version\":1,\"partitions\":{\"0\":[%s]}}\n",
		name, replicas);
	strbuf_printf(&tree,
		"/brokers/topics/%s/partitions/0/"
		"state\t{\"controller_epoch\":1,\"leader\":%d,\"version\":1,\"leader_epoch\":0,"
		"\"isr\":[%s]}\n",
		name, leader, isr);
	strbuf_printf(&tree,
		"/config/topics/%s\t{\"version\":1,\"config\":{\"min.insync.replicas\":\"2\"}}\n",
		name);
}

static const char *printed(size_t width)
{
	struct strbuf out;

	strbuf_init(&out);
	table_print(view_table(view), width, 0, view->arg ? SIZE_MAX : ROWS, false, &out);
	return strbuf_to_arena(&out, ar);
}

/* Fails if a wider terminal would show more of a row. */
static void show(void)
{
	struct changes ch = model_changes(fx->md);

	view_set_terminal(view, ROWS, false);
	view_update(view, &ch, NULL, fixture_now(fx));
	model_changes_clear(fx->md);
	screen = printed(WIDTH);
	assert_string_equal(screen, printed(1000));
}

/* The screen has the text after that of the last call. */
static void expect(const char *text)
{
	const char *at = strstr(screen, text);

	if (at)
		screen = at + strlen(text);
	else
		fail_msg("no \"%s\" in:\n%s", text, screen);
}

static void the_broker_that_most_offline_partitions_need_comes_first(void **state)
{
	add_topic("a", "4,5", -1, "5");
	add_topic("b", "4,5", -1, "5");
	add_topic("c", "4", -1, "4");
	add_topic("d", "1,2,6", 1, "1,2");
	fixture_load_text(fx, tree.s);
	show();
	expect("Broker 5 is down");
	expect("2 offline: a, b\n    If it is lost for good");
	expect("or earlier: 1 offline\n");
	expect("or earlier: 1 under-replicated\n");
	expect("1. Start brokers 5, 4, 6, and keep their data");
}

static void causes_that_do_not_fit_are_counted_and_open_with_enter(void **state)
{
	struct view_target to = { 0 };

	for (int id = 10; id < 30; id++)
		add_topic(arena_printf(ar, "t%d", id), arena_printf(ar, "1,%d", id), 1, "1");
	fixture_load_text(fx, tree.s);
	show();
	expect("10 more causes");
	expect("Under-replicated     20");
	assert_true(overview_page.enter(view, "causes", &to));
	view_free(&view);
	view = view_new(to.type, fx->world, to.arg);
	show();
	expect("Broker 29 is down");
	view_free(&view);
	view = view_new(&overview_page, fx->world, OVERVIEW_AS_TEXT);
	show();
	expect("Broker 29 is down");
}

static void long_names_cut_no_row_and_hide_no_step(void **state)
{
	for (int i = 0; i < 20; i++)
		add_topic(
			arena_printf(ar, "%0249d", i), i < 12 ? "3" : "2", -1, i < 12 ? "3" : "2");
	fixture_load_text(fx, tree.s);
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "2", NULL });
	fixture_said(fx, arena_printf(ar, "dir /%0200d/d1 error=56\ndir /d2\ndisks 2\n", 0));
	show();
	expect("(kafka-3.kafka-headless.streaming-production.svc.cluster.local)");
	expect("12 offline:");
	expect("0/d1");
	expect("8 offline");
	expect("1. Start broker 3");
	expect("restart broker 2: 8 partitions offline until");
	expect("Offline              20");
}

static void a_leader_that_stays_in_a_failed_log_dir_is_named(void **state)
{
	add_topic("a", "2,1", 2, "2,1");
	add_topic("b", "2,1", 2, "2,1");
	fixture_load_text(fx, tree.s);
	show();
	fixture_said(fx, "dir /d1 error=56\ndir /d2\nholds b 0 size=1\ndisks 2\n");
	show();
	expect("1 with an unusable leader: a\n    Repair the disk or free space, and keep its "
	       "data");
	fixture_said(fx, "dir /d1\ndir /d2\ndisks 2\n");
	show();
	assert_null(strstr(screen, "Repair"));
}

static void a_missing_controller_explains_a_missing_election(void **state)
{
	add_topic("a", "1,2", -1, "1,2");
	add_topic("b", "4", -1, "4");
	fixture_load_text(fx, tree.s);
	show();
	expect("The controller has elected no leader\n    1 offline: a");
	fixture_znode(fx, "/controller", NULL);
	show();
	expect("The cluster has no working controller\n    1 offline: a");
	assert_null(strstr(screen, "elected no leader"));
	expect("Broker 4 is down");
}

static void a_silent_leader_is_no_reason_to_lower_min_isr(void **state)
{
	add_topic("solo", "1", 1, "1");
	fixture_load_text(fx, tree.s);
	fixture_said(fx, "link 2 up\nlink 1 failed\n");
	show();
	assert_null(strstr(screen, "Lower the"));
	expect("1 under min ISR: solo");
}

static void a_silent_leader_of_a_known_version_does_not_hide_few_replicas(void **state)
{
	add_topic("solo", "1", 1, "1");
	fixture_load_text(fx, tree.s);
	fixture_said(fx, "settings 1 inter.broker.protocol.version=2.8\n");
	fixture_said(fx, "link 2 up\nlink 1 failed\n");
	show();
	expect("fewer replicas than min.insync.replicas\n    1 under min ISR: solo");
}

static void an_assignment_can_hold_a_partition_under_min_isr(void **state)
{
	static const char move[] =
		"{\"version\":2,\"partitions\":{\"0\":[1,%d]},\"adding_replicas\":{\"0\":[%d]}}";

	add_topic("solo", "1", 1, "1");
	fixture_load_text(fx, tree.s);
	show();
	expect("fewer replicas than min.insync.replicas\n    1 under min ISR: solo");
	fixture_znode(fx, "/brokers/topics/solo", arena_printf(ar, move, 2, 2));
	show();
	expect("until their new replicas are in sync\n    1 under min ISR: solo");
	fixture_znode(fx, "/brokers/topics/solo", arena_printf(ar, move, 4, 4));
	show();
	expect("1 under min ISR: solo\n    Start broker 4");
}

static void a_change_of_the_followed_broker_is_not_shown_as_stale(void **state)
{
	struct broker source = { .id = 1, .link = { .state = LINK_FAILED, .error = "closed" } };
	struct cluster cl = { .mode = MODE_KRAFT,
		.kraft = { .broker = 1, .advanced = { 1 }, .has_advanced = true },
		.topics_fact.know = KNOW_PRESENT,
		.reassigning_fact.know = KNOW_PRESENT,
		.metadata_fact.know = KNOW_PRESENT,
		.brokers = (struct broker *[]){ &source },
		.n_brokers = 1,
		.n_links_up = 1 };
	char text[WIDTH];

	cl.kraft.quorum_fact.know = KNOW_PRESENT;
	polled_state(&cl, (mono_ms){ 300 }, text, sizeof(text));
	assert_string_equal(text, "reconnecting");
	assert_false(polled_banner(&cl, text, sizeof(text)));
	polled_state(&cl, (mono_ms){ 2300 }, text, sizeof(text));
	assert_string_equal(text, "STALE 2 s");
	cl.n_links_up = 0;
	polled_state(&cl, (mono_ms){ 300 }, text, sizeof(text));
	assert_string_equal(text, "STALE");
}

/* /d1 of broker 2 has 1 GB, of which 1 % is free. `others` lists more log dirs. */
static void show_full_dir(int megabytes_of_logs, const char *others)
{
	fixture_said(fx,
		arena_printf(ar,
			"dir /d1 total=1000000000 usable=10000000\n"
			"holds a 0 size=%d000000\n%sdisks 2\n",
			megabytes_of_logs, others));
	show();
}

static void a_target_that_dies_as_its_move_ends_is_the_only_cause(void **state)
{
	add_topic("a", "1,2,3", 1, "1,2");
	fixture_load_text(fx, tree.s);
	fixture_znode(fx, "/brokers/topics/a",
		"{\"version\":2,\"partitions\":{\"0\":[1,2,4,3]},"
		"\"adding_replicas\":{\"0\":[4]},\"removing_replicas\":{\"0\":[3]}}");
	show();
	assert_null(strstr(screen, "Broker 3"));
	expect("Broker 4 is down");
	expect("1 under-replicated: a");
}

static void a_full_log_dir_gets_a_move_only_if_there_is_room(void **state)
{
	add_topic("a", "2,1", 2, "2,1");
	fixture_load_text(fx, tree.s);
	show_full_dir(980, "dir /d2 total=1000000000 usable=500000000\n");
	assert_true(str_starts(view_table(view)->title, "AT RISK"));
	expect("Broker 2, /d1 is 99 % full\n    No other log dir");
	show_full_dir(980, "dir /d2 total=2000000000 usable=2000000000\n");
	expect("To move 133MiB away");
	expect("If that is too slow, shorten a retention, or delete records");
	expect("kafops plan --free 2:/d1=133MiB");
}

static void other_files_that_fill_a_disk_are_named(void **state)
{
	add_topic("a", "2,1", 2, "2,1");
	fixture_load_text(fx, tree.s);
	show_full_dir(2, "");
	expect("99 % full. Other files fill it\n    Kafka's logs are only 1.9 MiB of 944 MiB");
	show_full_dir(2, "dir /d2 total=1000000000 usable=10000000\nholds b 0 size=980000000\n");
	assert_null(strstr(screen, "Other files"));
	show_full_dir(600, "");
	expect("Other files take 372 MiB. After a move or a deletion, wait a minute first.");
}

static void a_log_dir_that_was_full_needs_space_and_no_rescue(void **state)
{
	add_topic("a", "2", -1, "2");
	fixture_load_text(fx, tree.s);
	show_full_dir(2, "dir /d2\n");
	for (int i = 0; i < 2; i++)
		fixture_said(fx, "dir /d1 error=56\ndir /d2\ndisks 2\n");
	show();
	expect("It was last seen 99 % full.\n    Free space");
	expect("Then restart broker 2, which ends this outage.");
	assert_null(strstr(screen, "rescue"));
}

static void a_broker_that_stopped_with_a_full_disk_needs_space(void **state)
{
	add_topic("a", "2,1", 1, "1");
	fixture_load_text(fx, tree.s);
	show_full_dir(2, "");
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "3", NULL });
	show();
	expect("/d1 was last seen 99 % full.\n    Free space");
	assert_null(strstr(screen, "is 99 % full"));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(the_broker_that_most_offline_partitions_need_comes_first),
		TEST(causes_that_do_not_fit_are_counted_and_open_with_enter),
		TEST(long_names_cut_no_row_and_hide_no_step),
		TEST(a_leader_that_stays_in_a_failed_log_dir_is_named),
		TEST(a_missing_controller_explains_a_missing_election),
		TEST(a_silent_leader_is_no_reason_to_lower_min_isr),
		TEST(a_silent_leader_of_a_known_version_does_not_hide_few_replicas),
		TEST(an_assignment_can_hold_a_partition_under_min_isr),
		TEST(a_change_of_the_followed_broker_is_not_shown_as_stale),
		TEST(a_target_that_dies_as_its_move_ends_is_the_only_cause),
		TEST(a_full_log_dir_gets_a_move_only_if_there_is_room),
		TEST(other_files_that_fill_a_disk_are_named),
		TEST(a_log_dir_that_was_full_needs_space_and_no_rescue),
		TEST(a_broker_that_stopped_with_a_full_disk_needs_space),
	};

	return cmocka_run_group_tests_name("view/overview/causes", tests, NULL, NULL);
}
