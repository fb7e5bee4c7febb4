/* SPDX-License-Identifier: Apache-2.0 */
/* The state of a run on its pages, and their advice. */
#include "core/run/run_check.h"
#include "tests/unit/view/moves_world.h"
#include "view/plans/plan_form.h"

static void a_stuck_run_says_so_first_and_names_the_remedy(void **state)
{
	start_run();
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "2", "3", NULL });
	assert_shows(&progress_page, "0 of 2 done, 1 moving; 1 move is stuck");
	assert_shows(&progress_page, "Target broker 4 is down. DO Start broker 4.");
	assert_shows(&progress_page, "NEXT When broker 4 starts");
}

static void a_run_says_what_it_needs(void **state)
{
	start_run();
	status.blocker = "Broker 7 is down.";
	assert_shows(&progress_page, "WHY Broker 7 is down.");
	assert_shows(&move_list, "Broker 7 is down.");
	run->mode = RUN_PAUSED;
	assert_shows(&progress_page, "stays paused after you quit");
	status.has_full_dir = true;
	assert_shows(&progress_page, "cancel-full to cancel");
	run->mode = RUN_ACTIVE;
	entry = (struct run_entry){ run->id, .argument = run->id, .run = run };
	assert_shows(&progress_page, "resume to resume");
	entry.held = HELD_BY_OTHER;
	entry.holder = "process 7 on ops2";
	assert_shows(&progress_page, "Driver: process 7 on ops2.");
	assert_lacks(&progress_page, "DRIVER");
}

static void only_a_lost_broker_or_move_is_a_reason_to_close_a_run(void **state)
{
	start_run();
	entry = (struct run_entry){ run->id, .argument = run->id, .run = run };
	set(ORDERS, "{\"version\":2,\"partitions\":{\"0\":[4,2,3],\"1\":[2,3,4]}}");
	set_part(0, PART_IN_SYNC);
	set_part(1, PART_DONE);
	run->parts[0].has_arrived = true;
	assert_shows(&progress_page, "to verify the moves and end the run");
	assert_lacks(&progress_page, "close");
	fixture_children(fx, "/brokers/ids", (const char *const[]){ "1", "2", "3", NULL });
	assert_shows(&progress_page, "If broker 4 never returns");
}

static void a_run_names_the_leader_throttle_that_slows_it(void **state)
{
	start_run();
	set("/config/brokers/1",
		"{\"version\":1,\"config\":{\"leader.replication.throttled.rate\":\"10000\"}}");
	sizes(1000, 1);
	assert_lacks(&progress_page, "SLOW");
	set("/config/topics/orders",
		"{\"version\":1,\"config\":{\"leader.replication.throttled.replicas\":\"0:1\"}}");
	sizes(1000, 2);
	assert_shows(&progress_page, "SLOW Broker 1 has a leader throttle of 9.8 KiB/s");
	assert_shows(&progress_page, ":throttles");
	run->settings.plan.throttle = 10000;
	assert_lacks(&progress_page, "SLOW");
}

static void a_run_names_the_copy_that_producers_outrun(void **state)
{
	start_run();
	for (int i = 1; i < 5; i++)
		sizes(100 * i, 10 * i);
	assert_shows(&progress_page, "SLOW orders 0: Producers write faster than broker");
	assert_shows(&progress_page, "to raise the throttle");
}

static void a_run_says_that_it_restored_an_earlier_throttle(void **state)
{
	struct run_rate rate = {
		.broker = 4, .setting = THROTTLE_FOLLOWER_RATE, .is_restored = true
	};
	const char *removed, *restored;

	start_run();
	run->ended_at = now();
	run->rates = &rate;
	run->n_rates = 1;
	removed = text_of(&progress_page);
	rate.before = "10000";
	restored = text_of(&progress_page);
	run->rates = NULL;
	run->n_rates = 0;
	assert_non_null(strstr(removed, "throttles are removed"));
	assert_non_null(strstr(restored, "restored the earlier throttle of broker 4"));
}

static void a_cancel_that_worked_says_so(void **state)
{
	start_run();
	set_part(0, PART_CANCELLED);
	set_part(1, PART_CANCELLED);
	run->ended_at = now();
	assert_string_equal(run_ended_text(&entry, ar), "Run drain-1: cancelled.");
	run->only_cancels = true;
	assert_string_equal(run_ended_text(&entry, ar), "Cancelled the move of 2 partitions.");
}

static void the_page_has_advice_only_when_needed_and_no_routine_lines(void **state)
{
	start_run();
	run_note(run, now(), SEVERITY_INFO, "Requested a step.")->kind = NOTE_REQUEST;
	run_note(run, now(), SEVERITY_INFO, "Throttling broker 4.")->kind = NOTE_RATE;
	assert_lacks(&progress_page, "NEXT");
	assert_lacks(&progress_page, "Requested");
	assert_lacks(&progress_page, "Throttling");
	set_state(-1, "1");
	assert_shows(&progress_page, "cluster UNHEALTHY");
	assert_shows(&progress_page, "1 partition offline");
}

static void the_page_of_a_run_lists_its_moving_partitions(void **state)
{
	start_run();
	sizes(1000, 400);
	assert_shows(&progress_page, "MOVING NOW");
	assert_shows(&progress_page, "orders 0    1 > 4  sender 1  [####");
	assert_shows(&progress_page, " 40% of 954 MiB");
	set_state(2, "1,2,3");
	assert_shows(&progress_page, "orders 0    1 > 4  sender 2  [####");
}

static void a_run_that_copies_nothing_says_what_it_waits_for(void **state)
{
	start_run();
	for (int i = 0; i < 4; i++)
		sizes(1000, 400);
	assert_shows(&progress_page, "%   waits for broker 4");
	assert_lacks(&progress_page, "m left");
}

static void a_read_only_console_offers_no_key_to_resume(void **state)
{
	static struct plan_form read_only = { .refusal = "Read-only." };

	start_run();
	run->mode = RUN_PAUSED;
	fx->world->form = &read_only;
	assert_shows(&progress_page, "NEXT Read-only.");
	fx->world->form = NULL;
}

static void the_gate_of_another_process_is_shown(void **state)
{
	start_run();
	entry.held = HELD_BY_OTHER;
	entry.status = NULL;
	run_note(run, now(), SEVERITY_WARNING, "Broker 7 is down.")->kind = NOTE_BLOCKED;
	assert_shows(&progress_page, "WAITING");
	assert_shows(&progress_page, "WHY Broker 7 is down.");
	run_note(run, now(), SEVERITY_INFO, "Resolved.")->kind = NOTE_UNBLOCKED;
	assert_shows(&progress_page, "RUNNING");
}

static void an_ended_run_shows_what_differs_from_the_plan(void **state)
{
	start_run();
	set_part(0, PART_DONE);
	set_part(1, PART_FAILED);
	run->parts[1].error = "The topic was deleted.";
	run->ended_at = fixture_now(fx);
	assert_shows(&progress_page, "[Run] FAILED   drain-1: 1 of 2 done, 1 failed");
	assert_shows(&progress_page, "orders 1: The topic was deleted.");
	assert_shows(&report_page, "oncall");
}

static void a_damaged_run_file_is_listed_with_its_error(void **state)
{
	start_run();
	entry = (struct run_entry){ run->id, .error = "line 3 is damaged" };
	assert_shows(&runs_list, "drain-1 unreadable ?");
	assert_shows(&progress_page, "ERROR line 3 is damaged");
	assert_shows(&report_page, "Can't read the run");
	assert_shows(&move_page, "STARTED unknown");
}

static void a_cancel_without_an_original_in_sync_is_refused(void **state)
{
	load("RP-05-api-style.zktree");
	set_state(4, "4");
	form.cancel = run_check_cancel(NULL, &(struct run_facts){ .cl = fixture_cluster(fx) });
	assert_shows(&cancel_page, "Nothing can be cancelled");
	assert_shows(&cancel_page, "ERROR orders 0: No original");
	assert_shows(&cancel_page, "REFUSED orders 0 (1 > 4");
}

static void a_cancel_does_not_count_partitions_that_have_moved(void **state)
{
	const struct run *open[1];

	start_run();
	open[0] = run;
	play("RP-08-normal.events", 4, 6);
	form.cancel = run_check_cancel(NULL,
		&(struct run_facts){ .cl = fixture_cluster(fx), .others = open, .n_others = 1 });
	assert_int_equal(form.cancel->n, 2);
	assert_shows(&cancel_page, "Cancel the move of 1 partition?");
	assert_shows(&cancel_page, "1 partition has moved already");
	assert_lacks(&cancel_page, "orders 0");
	assert_lacks(&cancel_page, "keep moving");
	struct driver *driver = driver_new(run);

	assert_true(
		driver_order(driver, &(struct run_facts){ .cl = fixture_cluster(fx), .now = now() },
			&(struct run_order){ .verb = ORDER_CANCEL }, NULL));
	driver_free(&driver);
	assert_shows(&progress_page, "Cancelling 1 partition.");
}

static void a_cancelled_run_says_that_the_replicas_are_back(void **state)
{
	start_run();
	set_part(0, PART_CANCELLED);
	set_part(1, PART_DONE);
	run->ended_at = now();
	assert_lacks(&progress_page, "original replicas");
	set(ORDERS, "{\"version\":2,\"partitions\":{\"0\":[1,2,3],\"1\":[2,3,1]}}");
	assert_shows(&progress_page,
		"CANCELLED 1 partition has its original replicas, and its preferred leader leads.");
}

static void empty_partitions_do_not_hide_a_copy(void **state)
{
	start_run();
	run->parts[1].sent_at = now();
	set_part(1, PART_COPYING);
	set(ORDERS "/partitions/1/state",
		"{\"controller_epoch\":7,\"leader\":1,\"version\":1,\"leader_epoch\":9,"
		"\"isr\":[1,2,3]}");
	set(ORDERS,
		"{\"version\":2,\"partitions\":{\"0\":[4,2,3,1],\"1\":[4,2,3,1]},"
		"\"adding_replicas\":{\"0\":[4],\"1\":[4]},"
		"\"removing_replicas\":{\"0\":[1],\"1\":[1]}}");
	report("link 1 up\nlink 4 up\ndir /d\nholds orders 0 size=0\nholds orders 1 size=9000\n"
	       "disks 1\ndir /d\nholds orders 0 size=0\nholds orders 1 size=0\ndisks 4\n");
	assert_shows(&progress_page, "MOVING NOW orders 1");
}

static void a_run_has_no_column_for_disks_of_unknown_size(void **state)
{
	start_run();
	sizes(1000, 1);
	assert_shows(&progress_page, "LEFT");
	assert_lacks(&progress_page, "DISK");
}

static void the_moves_of_another_accounts_run_get_no_time_for_the_whole(void **state)
{
	start_run();
	run_free(&run);
	throttle_target(10 * MB);
	for (int i = 1; i < 5; i++)
		sizes(1000, 10 * i);
	assert_shows(&work_list, " left");
	throttle_target(10 * MB - 3);
	sizes(1000, 50);
	assert_lacks(&work_list, " left");
	assert_lacks(&work_list, " of 954 MiB");
	assert_shows(&work_list, "930 KiB/s");
}

static const struct CMUnitTest tests[] = {
	TEST(a_stuck_run_says_so_first_and_names_the_remedy),
	TEST(a_run_says_what_it_needs),
	TEST(only_a_lost_broker_or_move_is_a_reason_to_close_a_run),
	TEST(a_run_names_the_leader_throttle_that_slows_it),
	TEST(a_run_names_the_copy_that_producers_outrun),
	TEST(a_run_says_that_it_restored_an_earlier_throttle),
	TEST(a_cancel_that_worked_says_so),
	TEST(the_page_has_advice_only_when_needed_and_no_routine_lines),
	TEST(the_page_of_a_run_lists_its_moving_partitions),
	TEST(a_run_that_copies_nothing_says_what_it_waits_for),
	TEST(a_read_only_console_offers_no_key_to_resume),
	TEST(the_gate_of_another_process_is_shown),
	TEST(an_ended_run_shows_what_differs_from_the_plan),
	TEST(a_damaged_run_file_is_listed_with_its_error),
	TEST(a_cancel_without_an_original_in_sync_is_refused),
	TEST(a_cancel_does_not_count_partitions_that_have_moved),
	TEST(a_cancelled_run_says_that_the_replicas_are_back),
	TEST(empty_partitions_do_not_hide_a_copy),
	TEST(a_run_has_no_column_for_disks_of_unknown_size),
	TEST(the_moves_of_another_accounts_run_get_no_time_for_the_whole),
};

UNIT_MAIN()
{
	return cmocka_run_group_tests(tests, NULL, NULL);
}
