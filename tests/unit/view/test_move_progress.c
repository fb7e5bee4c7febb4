/* SPDX-License-Identifier: Apache-2.0 */
/* The bytes, the rate and the time left of a move between brokers. */
#include "tests/unit/view/moves_world.h"

static void the_time_left_skips_the_burst_and_counts_writes(void **state)
{
	load("RP-05-api-style.zktree");
	sizes(1000, 0);
	sizes(1010, 390);
	assert_int_equal(sizes(1020, 410)->progress.rate, 2 * MB);
	assert_int_equal(sizes(1030, 430)->progress.rate, 2 * MB);
	assert_in_range(update()->progress.eta.likely.ms - fixture_now(fx).ms, 590000, 600000);
	assert_shows(&move_list, "1.9 MiB/s, 7-13m left");
}

static void a_copy_that_falls_behind_has_no_end(void **state)
{
	load("RP-05-api-style.zktree");
	for (int i = 1; i < 5; i++)
		sizes(100 * i, 10 * i);
	assert_shows(&move_list, "? copying: slower than the writes");
}

static void progress_never_falls_or_passes_the_total(void **state)
{
	load("RP-05-api-style.zktree");
	sizes(100, 50);
	assert_int_equal(sizes(200, 10)->progress.done, 50 * MB);
	assert_int_equal(update()->percent, 50);
	assert_int_equal(sizes(30, 70)->progress.total, 50 * MB);
	assert_int_equal(update()->percent, 99);
}

static void old_sizes_show_their_age(void **state)
{
	load("RP-05-api-style.zktree");
	report("dir /d\ndisks 2\ndir /d\ndisks 3\n");
	sizes(100, 10);
	after(120000);
	assert_shows(&move_list, "Sizes of broker 1 are 2m old");
}

static void the_old_size_of_a_new_leader_does_not_shrink_the_move(void **state)
{
	load("RP-05-api-style.zktree");
	sizes(100, 40);
	assert_int_equal(set_state(4, "1,2,3,4")->progress.total, 100 * MB);
	assert_int_equal(update()->progress.done, 100 * MB);
}

static void the_rate_is_measured_again_after_a_large_change_of_the_throttle(void **state)
{
	load("RP-05-api-style.zktree");
	for (int i = 1; i < 6; i++)
		sizes(1000, 100 * i);
	throttle_target(MB);
	assert_int_equal(update()->progress.rate, -1);
	assert_shows(&move_list, "8-10m left");
	for (int i = 1; i < 4; i++)
		sizes(1000, 550 + 10 * i);
	assert_int_equal(update()->progress.rate, MB);
	assert_int_equal(progress_of(all, NULL, NULL, now()).sum.rate, MB);
}

static void an_old_log_on_the_target_does_not_count_for_the_rate(void **state)
{
	load("RP-05-api-style.zktree");
	for (int i = 1; i < 6; i++) {
		fx->at += 10000;
		report(arena_printf(ar,
			"link 4 up\ndir /d\nholds orders 0 size=%d0000000\nholds orders 1 "
			"size=900000000\ndisks 4\n",
			i));
		if (i == 3)
			set(ORDERS,
				"{\"version\":2,\"partitions\":{\"0\":[4,2,3,1],\"1\":[2,4]},"
				"\"adding_replicas\":{\"0\":[4],\"1\":[4]},\"removing_replicas\":{"
				"\"0\":[1]}}");
		if (i == 1)
			set(ORDERS "/partitions/1/state",
				"{\"controller_epoch\":7,\"leader\":2,\"version\":1,\"leader_"
				"epoch\":9,\"isr\":[2]}");
	}
	assert_in_range(progress_of(all, NULL, NULL, now()).sum.rate, MB / 2, MB);
}

static void times_survive_a_step_of_the_wall_clock(void **state)
{
	static const dur_ms steps[] = { 3600000, -3600000, 0 };

	load("RP-05-api-style.zktree");
	for (int i = 1; i < 6; i++)
		sizes(1000, 20 * i);
	const char *copying = text_of(&move_list);

	for (size_t i = 0; i < 3; i++) {
		clock_step = steps[i];
		assert_string_equal(text_of(&move_list), copying);
	}
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "2", "3", NULL });
	update();
	after(120000);
	for (size_t i = 0; i < 3; i++) {
		clock_step = steps[i];
		assert_shows(&move_list, "stuck 2m: broker 4 is down");
	}
}

static void whole_fetches_that_exceed_the_throttle_shorten_the_time_left(void **state)
{
	load("RP-05-api-style.zktree");
	throttle_target(120000);
	for (int i = 1; i <= 8; i++)
		sizes(76, 2 * i);
	assert_in_range(update()->progress.eta.likely.ms - now().ms, 280000, 310000);
}

static void an_early_rate_is_not_fooled_by_the_jumps_of_a_throttle(void **state)
{
	struct meter meter = { { { { 1000 }, MB }, { { 6000 }, 12 * MB } }, .n = 2 };

	assert_int_equal(meter_early_rate(&meter, INT64_MAX), 11 * MB / 5);
	assert_int_equal(meter_early_rate(&meter, MB), MB);
	assert_int_equal(meter_early_rate(&meter, 1000), MB);
	meter.v[1].bytes = MB;
	assert_int_equal(meter_early_rate(&meter, MB), -1);
}

static const struct CMUnitTest tests[] = {
	TEST(the_time_left_skips_the_burst_and_counts_writes),
	TEST(a_copy_that_falls_behind_has_no_end),
	TEST(progress_never_falls_or_passes_the_total),
	TEST(old_sizes_show_their_age),
	TEST(the_old_size_of_a_new_leader_does_not_shrink_the_move),
	TEST(the_rate_is_measured_again_after_a_large_change_of_the_throttle),
	TEST(an_old_log_on_the_target_does_not_count_for_the_rate),
	TEST(times_survive_a_step_of_the_wall_clock),
	TEST(whole_fetches_that_exceed_the_throttle_shorten_the_time_left),
	TEST(an_early_rate_is_not_fooled_by_the_jumps_of_a_throttle),
};

UNIT_MAIN()
{
	return cmocka_run_group_tests(tests, NULL, NULL);
}
