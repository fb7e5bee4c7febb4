/* SPDX-License-Identifier: Apache-2.0 */
/* The time left of a run, and when it is unknown. */
#include "tests/unit/view/moves_world.h"

static void the_time_of_a_run_includes_waiting_partitions(void **state)
{
	start_run();
	for (int i = 0; i <= 4; i++)
		sizes(1000, 100 * i);
	assert_shows(&progress_page, "381 MiB of 1.9 GiB, 9.5 MiB/s, 2-3m left");
	set_part(1, PART_CANCELLED);
	assert_shows(&progress_page, "45-59s left");
}

enum { TINY_DONE = 20, TINY_PARTS = 220 };

static struct run tiny_run(struct run_part parts[TINY_PARTS])
{
	start_run();
	update();
	struct run many = *run;

	many.parts = parts;
	many.n_parts = TINY_PARTS;
	for (int i = 0; i < TINY_PARTS; i++) {
		parts[i] = run->parts[1];
		parts[i].bytes = 1000;
		parts[i].state = i < TINY_DONE ? PART_DONE : PART_WAITING;
		parts[i].sent_at.ms = 0;
	}
	return many;
}

static dur_ms time_left_of(const struct run *many)
{
	const struct run_entry driven = { .run = many, .held = HELD_BY_US };

	return progress_of(all, NULL, &driven, now()).sum.eta.likely.ms - now().ms;
}

static void a_leader_needs_longer_for_two_targets_than_for_one(void **state)
{
	static const int32_t without_broker_2[] = { 1, 4, 3 };

	start_run();
	set_part(0, PART_WAITING);
	dur_ms for_one = time_left_of(run);

	assert_int_equal(for_one / 1000, 2000 * MB / run->settings.plan.throttle);
	run->parts[1].original.replicas = without_broker_2;
	assert_true(time_left_of(run) < for_one * 55 / 100); /* broker 4 leads early */
	run->settings.no_elect = true;
	assert_in_range(time_left_of(run), for_one * 105 / 100, for_one * 115 / 100);
}

static void the_time_of_tiny_partitions_follows_their_recent_pace(void **state)
{
	struct run_part parts[TINY_PARTS];
	struct run many = tiny_run(parts);

	assert_int_equal(time_left_of(&many), 25000);
	for (int i = 0; i < TINY_DONE; i++)
		parts[i].sent_at.ms = now().ms - (i + 1) * INT64_C(2000);
	assert_int_equal(time_left_of(&many), 400000);
}

/* Real brokers need between two thirds of a second and a second for each partition. */
static void the_time_of_one_slot_is_within_a_quarter_of_real_paces(void **state)
{
	struct run_part parts[TINY_PARTS];
	struct run many = tiny_run(parts);

	many.settings.plan.parallel = 1;
	assert_in_range(time_left_of(&many) / (TINY_PARTS - TINY_DONE), 1000 * 3 / 4, 667 * 5 / 4);
}

static void the_pace_of_tiny_partitions_omits_their_wait_for_a_slot(void **state)
{
	struct run_part parts[TINY_PARTS];
	struct run many = tiny_run(parts);

	many.settings.plan.parallel = 2;
	dur_ms assumed = time_left_of(&many);

	parts[0].bytes = 1000000000;
	parts[0].sent_at.ms = now().ms - 45000;
	parts[0].ended_at.ms = now().ms - 2000;
	parts[1].sent_at.ms = now().ms - 1000;
	for (int i = 2; i < TINY_DONE; i++)
		parts[i].sent_at.ms = now().ms - 45000 - i * INT64_C(500);
	assert_int_equal(time_left_of(&many), assumed);
}

static void a_run_that_waits_and_copies_nothing_has_no_time(void **state)
{
	start_run();
	set_part(0, PART_WAITING);
	assert_shows(&progress_page, "m left");
	status.blocker = "Broker 4 hasn't applied the throttle yet.";
	assert_shows(&progress_page, "WAITING");
	assert_shows(&progress_page, "end unknown");
	assert_lacks(&progress_page, " left");
}

static void the_blocker_of_another_process_makes_the_end_unknown(void **state)
{
	start_run();
	entry.held = HELD_BY_OTHER;
	entry.status = NULL;
	assert_true(progress_of(all, NULL, &entry, now()).has_all_times);
	run_note(run, now(), SEVERITY_WARNING, "Broker 4 is unreachable.")->kind = NOTE_BLOCKED;
	assert_false(progress_of(all, NULL, &entry, now()).has_all_times);
}

/* Kafka still lists a broker for some seconds after it has died. */
static void assert_time_needs_answers_of(int broker)
{
	start_run();
	for (int i = 1; i <= 4; i++)
		sizes(1000, 100 * i);
	report(arena_printf(ar, "link %d failed refused\n", broker));
	assert_shows(&progress_page, "end unknown");
	assert_lacks(&progress_page, " left");
	assert_lacks(&move_list, " left");
	assert_int_equal(update()->progress.eta.likely.ms, 0);
	assert_int_equal(progress_of(all, NULL, &entry, now()).sum.rate, -1);
	sizes(1000, 500);
	assert_shows(&progress_page, "9.3 MiB/s, 117-138s left");
}

static void a_run_has_no_time_while_its_target_does_not_answer(void **state)
{
	assert_time_needs_answers_of(4);
}

static void a_run_has_no_time_while_its_leader_does_not_answer(void **state)
{
	assert_time_needs_answers_of(1);
}

static void a_run_has_no_time_if_its_target_hangs_before_the_first_copy(void **state)
{
	start_run();
	sizes(1000, 0);
	set(ORDERS, "{\"version\":2,\"partitions\":{\"0\":[1,2,3],\"1\":[2,3,1]}}");
	set_part(0, PART_WAITING);
	assert_shows(&progress_page, "m left");
	report("link 4 failed timed-out\n");
	assert_lacks(&progress_page, " left");
}

static void a_burst_does_not_shorten_the_time_left(void **state)
{
	start_run();
	run->settings.plan.throttle = MB;
	throttle_target(MB);
	for (int i = 1; i <= 4; i++)
		sizes(1000, 100 * i);
	assert_shows(&progress_page, "24-27m left");
	assert_shows(&move_page, "9-11m left");
}

static void a_copy_that_is_slower_than_its_throttle_takes_longer(void **state)
{
	start_run();
	throttle_target(12 << 20);
	for (int i = 1; i <= 8; i++)
		sizes(1000, 10 * i);
	assert_shows(&progress_page, "977 KiB/s, 2");
	assert_lacks(&progress_page, "over");
}

static void a_throttle_below_the_floor_does_not_lengthen_the_time_left(void **state)
{
	start_run();
	run->settings.plan.throttle = 10000;
	throttle_target(10000);
	sizes(1000, 400);
	assert_shows(&progress_page, "4-6h left");
}

static void a_leader_that_feeds_two_brokers_decides_the_time_left(void **state)
{
	static const int32_t other_target[] = { 5, 2, 3 };

	start_run();
	run->parts[1].target.replicas = other_target;
	sizes(1000, 400);
	assert_shows(&progress_page, "2-3m left");
}

static void the_page_has_a_bar_and_the_time_of_day_of_the_end(void **state)
{
	char first[UNITS_TEXT_MAX], last[UNITS_TEXT_MAX];
	struct eta eta;

	start_run();
	throttle_target(12 << 20);
	sizes(1000, 400);
	eta = progress_of(all, NULL, &entry, now()).sum.eta;
	assert_shows(&progress_page,
		arena_printf(ar,
			"[#########------------------------------------]  20%%   ends %.5s to %.5s",
			units_clock(first, eta.earliest),
			units_clock(last, (wall_ms){ eta.latest.ms + 59999 })));
	run->settings.plan.throttle = 10000;
	run->parts[1].bytes = 20000 * MB;
	throttle_target(10000);
	assert_shows(&progress_page, ", in 2d");
	run->mode = RUN_PAUSED;
	assert_shows(&progress_page, "end unknown");
}

static const struct CMUnitTest tests[] = {
	TEST(the_time_of_a_run_includes_waiting_partitions),
	TEST(a_leader_needs_longer_for_two_targets_than_for_one),
	TEST(the_time_of_tiny_partitions_follows_their_recent_pace),
	TEST(the_time_of_one_slot_is_within_a_quarter_of_real_paces),
	TEST(the_pace_of_tiny_partitions_omits_their_wait_for_a_slot),
	TEST(a_run_that_waits_and_copies_nothing_has_no_time),
	TEST(the_blocker_of_another_process_makes_the_end_unknown),
	TEST(a_run_has_no_time_while_its_target_does_not_answer),
	TEST(a_run_has_no_time_while_its_leader_does_not_answer),
	TEST(a_run_has_no_time_if_its_target_hangs_before_the_first_copy),
	TEST(a_burst_does_not_shorten_the_time_left),
	TEST(a_copy_that_is_slower_than_its_throttle_takes_longer),
	TEST(a_throttle_below_the_floor_does_not_lengthen_the_time_left),
	TEST(a_leader_that_feeds_two_brokers_decides_the_time_left),
	TEST(the_page_has_a_bar_and_the_time_of_day_of_the_end),
};

UNIT_MAIN()
{
	return cmocka_run_group_tests(tests, NULL, NULL);
}
