/* SPDX-License-Identifier: Apache-2.0 */
/* When a move is stuck, and which blocker its list and its page name. */
#include "tests/unit/view/moves_world.h"
#include "view/overview/overview_views.h"

static void a_throttled_copy_may_pause_for_15_s(void **state)
{
	load("RP-05-api-style.zktree");
	set("/config/topics/orders",
		"{\"version\":1,\"config\":{\"leader.replication.throttled.replicas\":\"0:1\"}}");
	set("/config/brokers/1",
		"{\"version\":1,\"config\":{\"leader.replication.throttled.rate\":\"1000\"}}");
	sizes(100, 10);
	assert_int_equal(sizes(100, 10)->phase, MOVE_COPYING);
	assert_int_equal(sizes(100, 10)->blocker, MOVE_LEADER_THROTTLE);
	assert_int_equal(update()->waits_for, 1);
	assert_int_equal(sizes(100, 11)->phase, MOVE_COPYING);
}

static void a_stalled_copy_names_the_list_that_shares_its_rate(void **state)
{
	load("RP-05-api-style.zktree");
	set("/config/topics/orders",
		"{\"version\":1,\"config\":{\"follower.replication.throttled.replicas\":\"*\"}}");
	set("/config/brokers/4",
		"{\"version\":1,\"config\":{\"follower.replication.throttled.rate\":\"1000\"}}");
	sizes(100, 10);
	sizes(100, 10);
	assert_int_equal(sizes(100, 10)->phase, MOVE_STUCK);
	assert_shows(&move_list, "rate is shared on 4");
}

static void each_blocker_names_its_broker(void **state)
{
	load("RP-05-api-style.zktree");
	assert_int_equal(set_state(1, "1,2,4")->phase, MOVE_WAITING);
	assert_shows(&move_list, "3 is out of sync");
	set_state(1, "1,2,3,4");
	after(30000);
	assert_shows(&move_list, "controller 2 is idle");
	set_state(-1, "1");
	assert_shows(&move_list, "no leader, needs 1");
	set_state(1, "1,2,3");
	sizes(100, 90);
	for (int i = 0; i < 4; i++)
		sizes(100, 100);
	assert_shows(&move_list, "4 isn't in the ISR");
	report("dir /d error=56\ndisks 4\n");
	assert_shows(&move_list, "log dir offline on 4");
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "2", "3", NULL });
	assert_shows(&move_list, "broker 4 is down");
}

static void a_dead_leader_with_a_successor_is_no_blocker_at_first(void **state)
{
	load("RP-05-api-style.zktree");
	set_state(1, "1,2,3");
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "2", "3", "4", NULL });
	assert_int_equal(update()->phase, MOVE_COPYING);
	assert_int_equal(after(10000)->phase, MOVE_STUCK);
	assert_shows(&move_list, "leader 1 is down");
	assert_int_equal(set_state(2, "2,3")->phase, MOVE_COPYING);
}

static void the_deletion_of_its_topic_is_not_blamed_on_a_broker(void **state)
{
	load("RP-05-api-style.zktree");
	fixture_children(fx, "/admin/delete_topics", (const char *const[]){ "orders", NULL });
	assert_int_equal(set_state(-1, "1")->waits_for, BROKER_NONE);
	assert_shows(&move_list, "topic is being deleted");
}

static void a_stale_isr_makes_no_move_stuck(void **state)
{
	load("RP-05-api-style.zktree");
	fixture_new_epoch(fx);
	for (int i = 0; i < 6; i++)
		assert_int_equal(sizes(100, 100)->phase, MOVE_COPYING);
}

static void a_replica_that_stays_is_not_called_a_target(void **state)
{
	load("RP-05-api-style.zktree");
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "2", "4", NULL });
	assert_shows(&move_page, "Broker 3 is down. The partition keeps its replica there");
	assert_lacks(&move_page, "another target");
}

static void a_move_that_is_stuck_on_an_old_copy_names_it(void **state)
{
	load("RP-05-api-style.zktree");
	assert_int_equal(sizes(1, 3)->phase, MOVE_SUBMITTED);
	for (int i = 0; i < 4; i++)
		sizes(1, 3);
	assert_shows(&move_list, "old copy on 4");
	assert_shows(&move_page, "earlier topic");
}

static void a_replica_that_its_broker_refuses_is_not_copying(void **state)
{
	load("RP-05-api-style.zktree");
	set_state(1, "1,2");
	sizes(100, 40);
	report("link 3 up\ndir /d\nholds orders 0 size=7 lag=-1\ndisks 3\n");
	assert_lacks(&overview_page, "copying");
	assert_shows(&move_list, "3 refuses its replica");
}

static void a_replica_that_is_being_created_is_not_refused(void **state)
{
	static const char unused[] = "link 4 up\ndir /d\nholds orders 0 size=0 lag=-1\ndisks 4\n";

	load("fixture-a.zktree");
	fx->at += 60000;
	set(ORDERS,
		"{\"version\":2,\"partitions\":{\"0\":[4,2,3,1]},\"adding_replicas\":{\"0\":[4]},"
		"\"removing_replicas\":{\"0\":[1]}}");
	after(200);
	assert_int_equal(report(unused)->blocker, MOVE_UNBLOCKED);
	assert_int_equal(after(10000)->blocker, MOVE_UNBLOCKED);
	assert_int_equal(report(unused)->blocker, MOVE_REFUSED);
}

static const struct move *stall_with_config(const char *config, int copy_mb)
{
	set("/config/topics/orders", arena_printf(ar, "{\"version\":1,\"config\":{%s}}", config));
	for (int i = 0; i < 4; i++)
		sizes(100, copy_mb);
	return update();
}

static void a_stalled_copy_names_segments_that_a_batch_can_exceed(void **state)
{
	static const char small[] = "\"segment.bytes\":\"1000\",\"max.message.bytes\":\"2000\"";
	static const char usual[] = "\"segment.bytes\":\"2000\",\"max.message.bytes\":\"2012\"";

	load("RP-05-api-style.zktree");
	sizes(100, 0);
	sizes(100, 10);
	assert_int_equal(stall_with_config(small, 10)->blocker, MOVE_SMALL_SEGMENTS);
	assert_shows(&move_list, "check segment.bytes");
	assert_int_equal(stall_with_config(usual, 10)->blocker, MOVE_NO_GROWTH);
}

static void only_a_copy_that_has_not_begun_waits_for_remote_storage(void **state)
{
	static const char tiered[] = "\"remote.storage.enable\":\"true\"";

	load("RP-05-api-style.zktree");
	assert_int_equal(stall_with_config(tiered, 0)->blocker, MOVE_REMOTE_STORAGE);
	assert_shows(&move_list, "check remote storage");
	assert_int_equal(stall_with_config(tiered, 10)->blocker, MOVE_NO_GROWTH);
}

static void a_move_without_a_controller_stays_stuck(void **state)
{
	load("RP-05-api-style.zktree");
	set_state(1, "1,2,3,4");
	set("/controller", NULL);
	assert_int_equal(after(30000)->blocker, MOVE_NO_CONTROLLER);
	assert_int_equal(set_state(2, "1,2,3,4")->blocker, MOVE_NO_CONTROLLER);
	assert_shows(&move_list, "no controller");
}

/* Returns the page's table, from its first row on. */
static const char *table_of_causes(void)
{
	size_t size;
	char *page = case_read("../../doc/stuck-moves.md", &size);
	const char *rule = strstr(page, "|---|---|---|\n");

	assert_non_null(rule);
	const char *table = arena_strdup(ar, strchr(rule, '\n'));

	mem_free(&page);
	return table;
}

static void the_manual_has_one_row_for_each_blocker(void **state)
{
	const char *table = table_of_causes();
	const char *row_below = table + strlen(table);
	int n_rows = 0;

	load("RP-05-api-style.zktree");
	throttle_target(1000);
	set("/config/topics/orders",
		"{\"version\":1,\"config\":{\"follower.replication.throttled.replicas\":\"*\"}}");
	struct move mv = *update();

	mv.waits_for = 4;
	for (mv.blocker = MOVE_UNBLOCKED + 1; mv.blocker < MOVE_BLOCKERS; mv.blocker++) {
		struct move_advice advice = move_advice(fixture_cluster(fx), &mv, ar);
		const char *shown = mv.blocker == MOVE_OTHER_COPIES ? move_phase_name(MOVE_QUEUED)
								    : advice.brief;

		if (!shown || !advice.why || !advice.next || !advice.help)
			fail_msg("move_text.c lacks a text for blocker %d", mv.blocker);
		const char *row = strstr(table, arena_printf(ar, "| `%s` |", shown));

		if (!row)
			fail_msg("doc/stuck-moves.md has no row for `%s`", shown);
		if (row >= row_below)
			fail_msg("doc/stuck-moves.md must list `%s` higher up", shown);
		row_below = row;
	}
	for (const char *row = strstr(table, "\n| "); row; row = strstr(row + 1, "\n| "))
		n_rows++;
	assert_int_equal(n_rows, MOVE_BLOCKERS - 1);
}

static const struct CMUnitTest tests[] = {
	TEST(a_throttled_copy_may_pause_for_15_s),
	TEST(a_stalled_copy_names_the_list_that_shares_its_rate),
	TEST(each_blocker_names_its_broker),
	TEST(a_dead_leader_with_a_successor_is_no_blocker_at_first),
	TEST(the_deletion_of_its_topic_is_not_blamed_on_a_broker),
	TEST(a_stale_isr_makes_no_move_stuck),
	TEST(a_replica_that_stays_is_not_called_a_target),
	TEST(a_move_that_is_stuck_on_an_old_copy_names_it),
	TEST(a_replica_that_its_broker_refuses_is_not_copying),
	TEST(a_replica_that_is_being_created_is_not_refused),
	TEST(a_stalled_copy_names_segments_that_a_batch_can_exceed),
	TEST(only_a_copy_that_has_not_begun_waits_for_remote_storage),
	TEST(a_move_without_a_controller_stays_stuck),
	TEST(the_manual_has_one_row_for_each_blocker),
};

UNIT_MAIN()
{
	return cmocka_run_group_tests(tests, NULL, NULL);
}
