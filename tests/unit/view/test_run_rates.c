/* SPDX-License-Identifier: Apache-2.0 */
/* The brokers' rates and throttles on the page of a run. */
#include "tests/unit/view/moves_world.h"

static void a_paused_run_states_what_its_copies_still_receive(void **state)
{
	start_run();
	sizes(1000, 400);
	run->mode = RUN_PAUSED;
	assert_shows(&progress_page, "up to 93 KiB/s");
	assert_shows(&move_list, "up to 93 KiB/s");
	assert_lacks(&move_list, "1 kB/s");
	status.has_full_dir = true;
	assert_shows(&progress_page, "up to 93 KiB/s");
}

static void a_pause_that_is_only_saved_is_not_shown_as_in_force(void **state)
{
	start_run();
	sizes(1000, 400);
	run->mode = RUN_PAUSED;
	run->has_open_order = true;
	assert_shows(&progress_page, "PAUSING");
	assert_lacks(&progress_page, "] paused");
	assert_lacks(&progress_page, "stays paused");
	assert_lacks(&progress_page, "up to 93 KiB/s");
	entry.held = HELD_BY_NONE;
	assert_shows(&progress_page, "The copies may still have their rate");
}

static void a_broker_has_its_rate_against_its_throttle_and_over_time(void **state)
{
	start_run();
	throttle_target(12 << 20);
	sizes(1000, 100);
	assert_shows(&progress_page, "THROTTLE 12 MiB/s");
	assert_shows(&progress_page, "4  measuring      ");
	sizes(1000, 200);
	assert_shows(&progress_page, "4  9.5 MiB/s  [########--]  ");
	for (int i = 3; i <= 9; i++)
		sizes(1000, 100 * i);
	assert_shows(&progress_page, "4  9.5 MiB/s  [########--]  ");
	run->settings.plan.throttle = 24 << 20;
	assert_shows(&progress_page, "[########--] of 12 MiB/s");
	run->settings.plan.throttle = 12 << 20;
	assert_shows(&progress_page, "▆▆   1.0 GiB MOVING");
	run->mode = RUN_PAUSED;
	assert_shows(&progress_page, "] paused");
}

static void the_page_names_what_limits_the_run(void **state)
{
	start_run();
	throttle_target(12 << 20);
	sizes(1000, 100);
	sizes(1000, 200);
	assert_shows(&progress_page, "The limit is broker 1, which has 1.7 GiB to send.");
	run->mode = RUN_PAUSED;
	assert_lacks(&progress_page, "The limit is");
}

static void a_broker_between_two_copies_keeps_its_rate(void **state)
{
	start_run();
	for (int i = 1; i <= 9; i++)
		sizes(1000, 100 * i);
	play("RP-08-normal.events", 4, 6);
	set_part(0, PART_DONE);
	assert_shows(&progress_page, "4  9.5 MiB/s  [#");
	sizes(1000, 1000);
	sizes(1000, 1000);
	sizes(1000, 1000);
	assert_shows(&progress_page, "4          -  [----------] waiting");
}

static void a_move_that_is_seen_before_its_throttle_keeps_the_brokers_rate(void **state)
{
	start_run();
	throttle_target(12 << 20);
	set("/config/topics/orders",
		"{\"version\":1,\"config\":{\"follower.replication.throttled.replicas\":\"0:4\"}}");
	for (int i = 1; i <= 3; i++)
		sizes(1000, 100 * i);
	set(ORDERS "/partitions/1/state",
		"{\"controller_epoch\":7,\"leader\":2,\"version\":1,\"leader_epoch\":9,"
		"\"isr\":[2,3]}");
	set(ORDERS,
		"{\"version\":2,\"partitions\":{\"0\":[4,2,3,1],\"1\":[2,3,4]},"
		"\"adding_replicas\":{\"0\":[4],\"1\":[4]},\"removing_replicas\":{\"0\":[1]}}");
	assert_shows(&progress_page, "4  9.5 MiB/s  [#");
}

static void a_slow_copy_fills_one_sign_of_its_bar(void **state)
{
	start_run();
	throttle_target(12 << 20);
	for (int i = 1; i <= 3; i++)
		sizes(1000, i);
	assert_shows(&progress_page, "98 KiB/s  [#---------]");
}

static void a_lowered_throttle_does_not_show_the_earlier_rate(void **state)
{
	start_run();
	throttle_target(12 << 20);
	for (int i = 1; i <= 6; i++)
		sizes(1000, 120 * i);
	run->varied_throttle = 6 << 20;
	throttle_target(6 << 20);
	sizes(1000, 780);
	assert_shows(&progress_page, "4  measuring");
	sizes(1000, 840);
	assert_shows(&progress_page, "4  5.7 MiB/s");
	assert_int_equal(progress_of(all, NULL, &entry, now()).sum.rate, 6 * MB);
}

/* The run gives half of its throttle to broker 4, which receives 1 MB in 10 s. */
static void share_throttle(int64_t throttle)
{
	const struct run_rate rate = {
		.broker = 4, .setting = THROTTLE_FOLLOWER_RATE, .wanted = throttle / 2
	};

	start_run();
	run->varied_throttle = throttle;
	run->rates = mem_dup(&rate, sizeof(rate));
	run->n_rates = 1;
	throttle_target(rate.wanted);
	for (int i = 1; i <= 3; i++)
		sizes(1000, i);
}

static void a_rate_above_a_tiny_throttle_is_explained(void **state)
{
	share_throttle(40000);
	assert_shows(&progress_page, "98 KiB/s  [##########] at minimum");
	assert_shows(&progress_page, "Kafka can't slow a copy");
}

static void a_share_of_the_throttle_is_explained(void **state)
{
	share_throttle(400 << 10);
	assert_shows(&progress_page, "] of 200 KiB/s");
	assert_shows(&progress_page, "share the throttle");
	assert_lacks(&progress_page, "Kafka can't slow a copy");
}

static void the_page_names_only_the_throttle_in_force(void **state)
{
	start_run();
	run->settings.plan.give_way = "billing=2m";
	run->settings.plan.timetable = "00:00-01:00=1MiB";
	run->settings.plan.zone = "0:0";
	run->lag_throttle = run->varied_throttle = 6 << 20;
	assert_shows(&progress_page, "limited to");
	run->varied_throttle = 1 << 20;
	assert_lacks(&progress_page, "limited to");
	entry.is_stalled = true;
	entry.holder = "process 7 on ops2";
	assert_shows(&progress_page, "TIMETABLE Inactive");
}

static void without_a_throttle_the_bars_compare_the_brokers(void **state)
{
	start_run();
	run->settings.plan.throttle = 0;
	for (int i = 1; i <= 5; i++)
		sizes(1000, 100 * i);
	assert_shows(&progress_page, "NO THROTTLE");
	assert_shows(&progress_page, "9.5 MiB/s  [##########]  ");
}

static void moves_between_log_dirs_have_their_own_throttle(void **state)
{
	start_run();
	run->settings.plan.dir_throttle = 5 << 20;
	run->parts[1].target.dirs = (const char *[]){ NULL, "/b", NULL };
	assert_shows(&progress_page, "BROKER DIR TO DIR  THROTTLE 5.0 MiB/s");
	assert_shows(&progress_page, "2          -  [----------] waiting");
}

static void brokers_without_room_follow_the_log(void **state)
{
	const char *ids[101] = { 0 };
	struct run_part parts[100];
	struct run_part *own;

	start_run();
	for (int32_t i = 0; i < 100; i++) {
		int32_t *target = arena_alloc(ar, sizeof(*target));

		ids[i] = arena_printf(ar, "%d", *target = 100 + i);
		parts[i] = (struct run_part){ { "orders", target, .partition = 9 + i,
						      .n_replicas = 1 },
			run->parts[0].original, .bytes = (i + 1) * MB };
	}
	fixture_children(fx, "/brokers/ids", ids);
	own = run->parts;
	run->parts = parts;
	run->n_parts = 100;
	assert_shows(&progress_page, "more with fewer bytes left, below the log");
	const char *text = text_of(&progress_page);
	const char *largest = strstr(text, " 199 "), *log = strstr(text, "oncall");

	assert_true(largest && log && largest < log);
	assert_non_null(strstr(log, " 100 "));
	run->parts = own;
	run->n_parts = 2;
}

static void the_limit_comes_first_and_stays_until_the_end(void **state)
{
	start_run();
	throttle_target(12 << 20);
	set_part(1, PART_DONE);
	sizes(1000, 880);
	sizes(1000, 990);
	after(3000);
	const char *text = text_of(&progress_page);
	const char *limit = strstr(text, "The limit is broker");

	assert_non_null(limit);
	assert_true(limit < strstr(text, "RECEIVES"));
}

static void a_broker_without_a_rate_shows_no_share_of_the_throttle(void **state)
{
	start_run();
	throttle_target(1 << 20);
	sizes(1000, 10);
	assert_shows(&progress_page, "4  measuring");
	assert_lacks(&progress_page, "of 1.0 MiB/s");
}

static void a_throttle_list_that_is_polled_late_keeps_the_brokers_rate(void **state)
{
	start_run();
	throttle_target(12 << 20);
	for (int i = 1; i <= 3; i++)
		sizes(1000, 100 * i);
	for (size_t i = 0; i < fixture_cluster(fx)->n_topics; i++)
		fixture_cluster(fx)->topics[i]->config_asked = mono();
	after(1000);
	set(ORDERS "/partitions/1/state",
		"{\"controller_epoch\":7,\"leader\":1,\"version\":1,\"leader_epoch\":9,"
		"\"isr\":[1,2,3]}");
	set(ORDERS,
		"{\"version\":2,\"partitions\":{\"0\":[4,2,3,1],\"1\":[2,3,4,1]},"
		"\"adding_replicas\":{\"0\":[4],\"1\":[4]},"
		"\"removing_replicas\":{\"0\":[1],\"1\":[1]}}");
	after(9000);
	report("dir /d\nholds orders 0 size=1000000000\nholds orders 1 size=1000000000\ndisks 1\n"
	       "dir /d\nholds orders 0 size=350000000\nholds orders 1 size=50000000\ndisks 4\n");
	assert_lacks(&progress_page, "measuring");
	set("/config/topics/orders",
		"{\"version\":1,\"config\":{\"follower.replication.throttled.replicas\":"
		"\"0:4,1:4\"}}");
	assert_lacks(&progress_page, "measuring");
}

static const struct CMUnitTest tests[] = {
	TEST(a_paused_run_states_what_its_copies_still_receive),
	TEST(a_pause_that_is_only_saved_is_not_shown_as_in_force),
	TEST(a_broker_has_its_rate_against_its_throttle_and_over_time),
	TEST(the_page_names_what_limits_the_run),
	TEST(a_broker_between_two_copies_keeps_its_rate),
	TEST(a_move_that_is_seen_before_its_throttle_keeps_the_brokers_rate),
	TEST(a_slow_copy_fills_one_sign_of_its_bar),
	TEST(a_lowered_throttle_does_not_show_the_earlier_rate),
	TEST(a_rate_above_a_tiny_throttle_is_explained),
	TEST(a_share_of_the_throttle_is_explained),
	TEST(the_page_names_only_the_throttle_in_force),
	TEST(without_a_throttle_the_bars_compare_the_brokers),
	TEST(moves_between_log_dirs_have_their_own_throttle),
	TEST(brokers_without_room_follow_the_log),
	TEST(the_limit_comes_first_and_stays_until_the_end),
	TEST(a_broker_without_a_rate_shows_no_share_of_the_throttle),
	TEST(a_throttle_list_that_is_polled_late_keeps_the_brokers_rate),
};

UNIT_MAIN()
{
	return cmocka_run_group_tests(tests, NULL, NULL);
}
