/* SPDX-License-Identifier: Apache-2.0 */
/* How the list of moves and the overview show a run and its moves. */
#include "tests/unit/view/moves_world.h"
#include "view/overview/overview_views.h"

static void a_move_names_its_run(void **state)
{
	start_run();
	assert_shows(&move_list, "Run drain-1, running: 0 of 2 done, 1 moving; throttle 12 MiB/s");
	assert_shows(&move_page, "STARTED run drain-1 (running), by oncall on ops1");
	assert_shows(&runs_list, "drain-1 running");
}

static void a_finished_move_leaves_the_list_with_its_run(void **state)
{
	start_run();
	assert_int_equal(play("RP-08-normal.events", 4, 6)->phase, MOVE_DONE);
	set_part(0, PART_DONE);
	run->parts[0].ended_at = now();
	assert_shows(&move_list, "orders 0");
	run->ended_at = now();
	assert_lacks(&move_list, "orders 0");
	assert_lacks(&move_list, "done");
}

static void a_move_that_the_run_has_not_sent_has_no_owner(void **state)
{
	start_run();
	set_part(0, PART_CANCELLED);
	assert_shows(&move_page, "STARTED unknown");
	set_part(0, PART_WAITING);
	run->parts[0].sent_at.ms = 0;
	assert_shows(&move_page, "STARTED unknown");
}

static void a_run_without_a_process_is_named(void **state)
{
	struct run_rate rate = { .broker = 4 };

	start_run();
	assert_lacks(&overview_page, "unfinished");
	play("RP-08-normal.events", 4, 6);
	entry.held = HELD_BY_NONE;
	run->rates = &rate;
	run->n_rates = 1;
	assert_shows(&overview_page, "Run drain-1 is unfinished");
	assert_shows(&overview_page, "Its throttles are still set.");
	rate.is_restored = true;
	assert_lacks(&overview_page, "throttles are");
	run->rates = NULL;
	run->n_rates = 0;
	moves_free(&all);
	all = moves_new();
	assert_shows(&move_list, "run drain-1 isn't finished");
}

static void all_screens_show_the_numbers_of_the_run(void **state)
{
	static const struct view_type *const types[] = { &move_list, &progress_page,
		&overview_page };

	start_run();
	throttle_target(12 << 20);
	sizes(1000, 400);
	for (size_t i = 0; i < 3; i++)
		assert_shows(types[i], "381 MiB of 1.9 GiB, 2-3m left");
}

static void a_partition_that_kafka_has_moved_is_neither_moving_nor_done(void **state)
{
	start_run();
	play("RP-08-normal.events", 4, 6);
	assert_shows(&move_list, "0 of 2 done, 1 to verify;");
	assert_lacks(&move_list, "1 done");
	assert_shows(&progress_page, "0 of 2 done, 1 to verify");
	assert_shows(&runs_list, "0 of 2 done, 1 to verify");
}

static void a_run_and_other_moves_add_up_only_what_remains(void **state)
{
	start_run();
	sizes(1000, 400);
	report("link 3 up\ndir /a\nholds orders 2 size=500000000\ndir /b\nholds orders 2 "
	       "size=100000000 future\ndisks 3\n");
	assert_shows(&move_list, "2 moves: 1.9 GiB to copy");
	assert_shows(&progress_page, "381 MiB of 1.9 GiB");
}

static void totals_with_a_stuck_move_have_no_time_left(void **state)
{
	start_run();
	sizes(1000, 400);
	assert_shows(&move_list, "left");
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "2", "4", NULL });
	assert_lacks(&move_list, "left");
}

static const struct CMUnitTest tests[] = {
	TEST(a_move_names_its_run),
	TEST(a_finished_move_leaves_the_list_with_its_run),
	TEST(a_move_that_the_run_has_not_sent_has_no_owner),
	TEST(a_run_without_a_process_is_named),
	TEST(all_screens_show_the_numbers_of_the_run),
	TEST(a_partition_that_kafka_has_moved_is_neither_moving_nor_done),
	TEST(a_run_and_other_moves_add_up_only_what_remains),
	TEST(totals_with_a_stuck_move_have_no_time_left),
};

UNIT_MAIN()
{
	return cmocka_run_group_tests(tests, NULL, NULL);
}
