/* SPDX-License-Identifier: Apache-2.0 */
/* The phases of a move between brokers, and how long the move is listed. Cases RP-*. */
#include "tests/unit/view/moves_world.h"

static void without_moves_nothing_is_due(void **state)
{
	assert_null(load("RP-13-throttle-leftover.zktree"));
	assert_false(moves_update(all, fixture_cluster(fx), NULL, mono(), fixture_now(fx)));
	assert_int_equal(moves_wait(all, mono()), -1);
	assert_shows(&move_list, "leftover throttles");
}

static void an_old_entry_is_leftover_and_not_finishing(void **state)
{
	load("RP-01-leftover.zktree");
	assert_int_equal(after(60000)->percent, -1);
	assert_shows(&move_list, "leftover-entry 1m: already as requested");
	assert_shows(&move_page, "blocks new plans");
	assert_int_equal(set("/admin/reassign_partitions", NULL)->phase, MOVE_REMOVED);
}

static void a_malformed_request_node_is_reported(void **state)
{
	assert_null(load("RP-02-malformed.zktree"));
	assert_shows(&move_list, "has no valid plan and blocks new plans");
}

static void a_move_without_sizes_is_unknown_and_never_stuck(void **state)
{
	load("RP-05-api-style.zktree");
	fx->at += 3600000;
	assert_int_equal(set_state(1, "1,2,3")->progress.done, -1);
	assert_shows(&move_page, "copying   replicas 1,2,3 to 4,2,3");
	assert_shows(&move_page, "0 of 1 new replica");
}

static void a_move_is_done_at_its_target_and_later_forgotten(void **state)
{
	assert_int_equal(play("RP-08-normal.events", 1, 3)->phase, MOVE_COPYING);
	assert_int_equal(play("RP-08-normal.events", 4, 4)->phase, MOVE_FINISHING);
	assert_shows(&move_page, "1 of 1 new replica");
	assert_int_equal(play("RP-08-normal.events", 5, 6)->percent, 100);
	assert_shows(&move_page, "done after 4s");
	assert_null(after(MOVE_KEPT_MS));
}

static void a_cancelled_move_shows_the_new_order(void **state)
{
	assert_int_equal(play("RP-11-cancelled.events", 1, 3)->phase, MOVE_CANCELLED);
	assert_shows(&move_list, "now 2,3,1");
}

static void an_entry_and_its_reassignment_are_one_move(void **state)
{
	load("fixture-a.zktree");
	assert_int_equal(set("/admin/reassign_partitions", ENTRY)->phase, MOVE_SUBMITTED);
	assert_int_equal(play("RP-08-normal.events", 2, 6)->n_steps, 4);
	assert_int_equal(set("/admin/reassign_partitions", NULL)->phase, MOVE_DONE);
	assert_null(moves_at(all, 1));
}

static void before_kafka_2_4_the_entry_is_the_move(void **state)
{
	load("fixture-a.zktree");
	set("/admin/reassign_partitions", ENTRY);
	set(ORDERS, "{\"version\":1,\"partitions\":{\"0\":[4,2,3,1]}}");
	assert_int_equal(sizes(100, 40)->percent, 40);
	set_state(4, "4,2,3");
	assert_int_equal(
		set(ORDERS, "{\"version\":1,\"partitions\":{\"0\":[4,2,3]}}")->phase, MOVE_DONE);
}

static void only_a_deleted_topic_is_removed(void **state)
{
	load("RP-05-api-style.zktree");
	fixture_unreadable(fx, ORDERS, "no permission");
	assert_false(move_has_ended(update()));
	fixture_children(fx, "/brokers/topics", (const char *const[]){ NULL });
	assert_int_equal(update()->phase, MOVE_REMOVED);
}

static void a_replica_without_bytes_is_not_copying(void **state)
{
	load("RP-05-api-style.zktree");
	sizes(100, 0);
	assert_shows(&move_list, "submitted: nothing copied yet");
	assert_lacks(&move_list, "copying");
	for (int i = 0; i < 3; i++)
		sizes(100, 0);
	assert_shows(&move_list, "no progress on 4");
	assert_int_equal(sizes(100, 1)->phase, MOVE_COPYING);
}

static void a_step_of_the_wall_clock_does_not_change_how_long_a_move_is_listed(void **state)
{
	play("RP-08-normal.events", 1, 6);
	clock_step = 3600000;
	assert_non_null(after(MOVE_KEPT_MS / 2));
	assert_shows(&move_page, "done after 4s");
	clock_step = -3600000;
	assert_null(after(MOVE_KEPT_MS / 2));
}

static const struct CMUnitTest tests[] = {
	TEST(without_moves_nothing_is_due),
	TEST(an_old_entry_is_leftover_and_not_finishing),
	TEST(a_malformed_request_node_is_reported),
	TEST(a_move_without_sizes_is_unknown_and_never_stuck),
	TEST(a_move_is_done_at_its_target_and_later_forgotten),
	TEST(a_cancelled_move_shows_the_new_order),
	TEST(an_entry_and_its_reassignment_are_one_move),
	TEST(before_kafka_2_4_the_entry_is_the_move),
	TEST(only_a_deleted_topic_is_removed),
	TEST(a_replica_without_bytes_is_not_copying),
	TEST(a_step_of_the_wall_clock_does_not_change_how_long_a_move_is_listed),
};

UNIT_MAIN()
{
	return cmocka_run_group_tests(tests, NULL, NULL);
}
