/* SPDX-License-Identifier: Apache-2.0 */
/* The report of a run that moves 60 partitions from broker 1 to broker 3. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "base/array.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/reassign/plan_goal.h"
#include "tests/lib/fixture_plan.h"
#include "tests/lib/unit.h"
#include "view/runs/run_report.h"

enum { PARTS = 60, DAY_MS = 86400000 };

static struct fixture_plan *fp;
static struct run *run;
static dur_ms clock_ms; /* since the start of the run */

static int set_up(void **state)
{
	struct run_settings settings = { .plan.throttle = 1048576 };
	struct plan *plan = plan_new();

	fp = fixture_plan_new(3);
	clock_ms = 0;
	plan->goal = plan_goal_read("drain 1", plan->ar);
	for (int32_t i = 0; i < PARTS; i++) {
		*fixture_plan_partition(fp, "orders", i) =
			(struct fixture_partition){ { 1, 2 }, .n_replicas = 2, .bytes = 1024 };
		plan_set(plan,
			&(struct plan_entry){
				"orders", (int32_t[]){ 3, 2 }, .partition = i, .n_replicas = 2 });
	}
	run = run_new(plan, fixture_plan_apply(fp), &settings, (wall_ms){ DAY_MS });
	run->user = "ana";
	run->host = "ops1";
	plan_free(&plan);
	return 0;
}

static int tear_down(void **state)
{
	run_free(&run);
	fixture_plan_free(&fp);
	return 0;
}

static void end_parts(size_t first, enum part_state end)
{
	for (size_t i = first; i < PARTS; i++) {
		run->by_state[run->parts[i].state]--;
		run->parts[i].state = end;
		run->parts[i].has_arrived = end == PART_DONE;
		run->by_state[end]++;
	}
	run->ended_at.ms = DAY_MS + 90000;
}

static bool reports(const char *text)
{
	struct strbuf out;
	bool is_found;

	strbuf_init(&out);
	run_report(&(struct run_entry){ .run = run, .argument = run->id },
		(struct run_options){ " --cluster prod", " --runs-dir /team" },
		fixture_cluster(fp->fx), true, &out);
	is_found = strstr(out.s, text) != NULL;
	strbuf_fini(&out);
	return is_found;
}

static void drain_all(void)
{
	for (int32_t i = 0; i < PARTS; i++)
		fixture_plan_partition(fp, "orders", i)->replicas[0] = 3;
	fixture_plan_apply(fp);
	end_parts(0, PART_DONE);
	run->goal_result = "Broker 1 is empty.";
}

static void the_election_tool_gets_the_option_that_all_versions_know(void **state)
{
	struct endpoint *endpoint = fixture_cluster(fp->fx)->brokers[0]->info.endpoints;

	drain_all();
	mem_free(&endpoint->protocol);
	endpoint->protocol = mem_strdup("SSL");
	assert_true(reports("--admin.config client.properties \\\n    --election-type"));
}

static void a_finished_run_says_who_moved_what_and_how_to_undo_it(void **state)
{
	drain_all();
	assert_true(reports("Started    1970-01-02 00:00:00 UTC by ana on ops1\n"
			    "Ended      1970-01-02 00:01:30 UTC, after 1m30s\n"
			    "Result     60 partitions: 60 done. Broker 1 is empty.\n"
			    "Moved      60 KiB"));
	assert_true(reports("  orders 59: 1,2 -> 3,2\n"));
	assert_true(reports("plan.json --execute --throttle 1048576\n"));
	assert_true(reports("kafka-leader-election.sh"));
	assert_true(
		reports("--runs-dir /team --undo drain-1-19700102-000000 --throttle 1048576\n"));
	assert_false(reports("Failed"));
}

static void a_drained_broker_that_has_partitions_again_is_not_called_empty(void **state)
{
	drain_all();
	fixture_plan_topic(fp, "late", "1 1", 10);
	fixture_plan_apply(fp);
	assert_true(reports("60 done. Now: Broker 1 has 2 partitions. When the run ended: Broker 1 "
			    "is empty.\n"));
}

static void kafkas_tool_gets_a_plan_without_the_log_dirs_of_added_replicas(void **state)
{
	assert_true(reports("-000000 \\\n    --any-log-dir --output plan >plan.json\n"));
}

static void the_undo_has_both_throttles_of_the_run(void **state)
{
	run->settings.plan.dir_throttle = 5;
	end_parts(0, PART_DONE);
	assert_true(reports("-000000 --throttle 1048576 --replica-alter-log-dirs-throttle 5\n"));
}

static void many_cancels_do_not_hide_a_failure(void **state)
{
	end_parts(0, PART_CANCELLED);
	assert_false(reports("--undo"));
	end_parts(PARTS - 1, PART_FAILED);
	run->parts[PARTS - 1].error = "The topic was deleted.\033[2J";
	assert_true(reports("0 done, 59 cancelled, 1 failed"));
	assert_true(reports("Failed or refused\n  orders 59: 1,2 -> 3,2\n"));
	assert_true(reports("The topic was deleted."));
	assert_false(reports("\033"));
}

static void an_open_run_names_the_throttles_that_remain(void **state)
{
	*array_push(run->rates, run->n_rates, run->cap_rates) =
		(struct run_rate){ 3, THROTTLE_FOLLOWER_RATE, .before = "7", .values = { 9 } };
	assert_false(reports("not restored"));
	fixture_children(fp->fx, "/config/brokers", (const char *const[]){ "3", NULL });
	fixture_znode(fp->fx, "/config/brokers/3",
		"{\"version\":1,\"config\":{\"follower.replication.throttled.rate\":\"9\"}}");
	assert_true(reports("broker 3, follower rate: before 7, now 9 (not restored yet)"));
	assert_true(reports("--resume drain-1-"));
	assert_false(reports("--undo"));
	end_parts(0, PART_CANCELLED);
	assert_true(reports("Needs attention\n  Broker 3 still has the run's follower."));
}

static void an_unknown_size_is_not_counted_as_zero(void **state)
{
	end_parts(0, PART_DONE);
	run->parts[0].bytes = -1;
	assert_true(reports("at least 59 KiB"));
	end_parts(1, PART_CANCELLED);
	assert_true(reports("Moved      unknown"));
}

static void the_timeline_shows_each_new_day(void **state)
{
	run_note(run, (wall_ms){ DAY_MS }, SEVERITY_INFO, "Paused.");
	run_note(run, (wall_ms){ 2 * DAY_MS + 1000 }, SEVERITY_INFO, "Continued.");
	assert_true(reports("(UTC)\n  00:00:00 Paused.\n  1970-01-03\n  00:00:01 Continued.\n"));
}

static void the_timeline_has_no_line_for_a_request(void **state)
{
	run_note(run, run->started_at, SEVERITY_INFO, "Requested a step.")->kind = NOTE_REQUEST;
	run_note(run, run->started_at, SEVERITY_INFO, "Paused.");
	assert_true(reports("(UTC)\n  00:00:00 Paused.\n"));
}

static void the_details_say_what_was_verified(void **state)
{
	assert_false(reports("verified"));
	end_parts(0, PART_DONE);
	assert_true(
		reports("Done, and verified: replicas and log dirs are as planned\n  orders 0"));
}

static void the_report_begins_with_ten_lines_for_the_ticket(void **state)
{
	static const char lines[] =
		"Run        drain-1-19700102-000000\n"
		"Cluster    abc^Jdef\n"
		"Goal       drain 1\n"
		"Started    1970-01-02 00:00:00 UTC by ana on ops1\n"
		"Ended      1970-01-02 00:01:30 UTC, after 1m30s\n"
		"Result     60 partitions: 60 done. Broker 1 is empty.\n"
		"Moved      60 KiB as sized at the start; throttle 1.0 MiB/s per broker\n"
		"Rates      682 B/s overall; fastest broker 3: mean 1.0 KiB/s, peak 2.0 KiB/s\n"
		"Offline    none during the run\n"
		"Under min  none during the run\n";
	struct strbuf ticket;

	drain_all();
	run->cluster_id = "abc\ndef";
	*array_push(run->rates, run->n_rates, run->cap_rates) =
		(struct run_rate){ 3, THROTTLE_FOLLOWER_RATE, .is_restored = true, .copied = 1024,
			.copy_ms = 1000, .peak = 2048 };
	strbuf_init(&ticket);
	run_ticket(&(struct run_entry){ .run = run }, fixture_cluster(fp->fx), &ticket);
	assert_string_equal(ticket.s, lines);
	assert_true(reports(lines));
	strbuf_fini(&ticket);
}

/* Steps the driver once a second. The brokers take no request. */
static void drive(struct driver *dr, int seconds)
{
	for (int i = 0; i < seconds; i++) {
		struct run_facts fa = { fixture_cluster(fp->fx), .now = { DAY_MS + clock_ms },
			.mono = { clock_ms + 1 } };
		struct command *cm = driver_step(dr, &fa);

		command_free(&cm);
		clock_ms += 1000;
	}
}

static void set_leader(int32_t partition, const char *leader_and_isr)
{
	char path[64], data[128];

	str_printf(path, sizeof(path), "/brokers/topics/orders/partitions/%d/state", partition);
	str_printf(data, sizeof(data),
		"{\"version\":1,\"controller_epoch\":1,\"leader_epoch\":%d,%s}", (int)clock_ms,
		leader_and_isr);
	fixture_znode(fp->fx, path, data);
}

/* The run passes through its file, as for another process. */
static void read_again(void)
{
	struct strbuf text;

	strbuf_init(&text);
	run_write(run, &text);
	run_free(&run);
	run = run_read(text.s, text.len, NULL);
	strbuf_fini(&text);
}

static void an_outage_that_has_passed_stays_in_the_ticket(void **state)
{
	struct driver *dr = driver_new(run);

	drive(dr, 10);
	set_leader(7, "\"leader\":-1,\"isr\":[1]");
	drive(dr, 6);
	set_leader(7, "\"leader\":1,\"isr\":[1,2]");
	drive(dr, 10);
	driver_free(&dr);
	end_parts(0, PART_DONE);
	read_again();
	assert_true(reports(
		"Offline    up to 1 partition, e.g. orders 7; first 00:00:10, last 00:00:15 UTC\n"
		"Under min  up to 1 partition, e.g. orders 7; first 00:00:10, last 00:00:15 UTC"));
}

static void an_outage_before_the_start_is_not_blamed_on_the_run(void **state)
{
	struct driver *dr = driver_new(run);

	set_leader(7, "\"leader\":-1,\"isr\":[1]");
	drive(dr, 3);
	driver_free(&dr);
	assert_true(reports("Offline    up to 1 partition, e.g. orders 7; first before the start"));
}

static void the_ticket_claims_nothing_for_a_time_without_kafops(void **state)
{
	struct driver *dr = driver_new(run);

	drive(dr, 10);
	driver_free(&dr);
	read_again();
	assert_true(reports("Offline    unknown: not watched since 00:00:09 UTC"));
	clock_ms += 2000;
	dr = driver_new(run);
	drive(dr, 10);
	driver_free(&dr);
	end_parts(0, PART_DONE);
	assert_true(reports("Offline    unknown: not watched for 3s of the run"));
	assert_true(reports("Rates      at least "));
	assert_false(reports("none during"));
}

static void a_suspended_driver_and_stale_data_count_as_not_watched(void **state)
{
	struct driver *dr = driver_new(run);

	drive(dr, 10);
	assert_int_equal(run->unwatched, 0);
	clock_ms += 19000;
	drive(dr, 10);
	assert_int_equal(run->unwatched, 20000);
	fixture_new_epoch(fp->fx);
	drive(dr, 2);
	fixture_loaded(fp->fx);
	drive(dr, 2);
	assert_int_equal(run->unwatched, 23000);
	driver_free(&dr);
}

static void an_unknown_min_isr_is_not_reported_as_none(void **state)
{
	struct driver *dr = driver_new(run);

	fixture_znode(fp->fx, "/config/topics/orders", "{");
	drive(dr, 10);
	run->ended_at.ms = DAY_MS + clock_ms;
	assert_true(
		reports("Under min  none during the run; topics of unknown min ISR were in sync"));
	run->ended_at.ms = 0;
	set_leader(7, "\"leader\":1,\"isr\":[1]");
	drive(dr, 10);
	driver_free(&dr);
	end_parts(0, PART_DONE);
	assert_true(reports("Offline    none during the run\n"
			    "Under min  unknown: some partitions couldn't be checked"));
}

static void the_ticket_of_an_older_run_file_claims_nothing(void **state)
{
	struct driver *dr = driver_new(run);

	run->watched_until.ms = 0;
	run->sent_at = run->started_at;
	assert_true(reports("Offline    unknown: an older kafops wrote the run file"));
	clock_ms = 60000;
	drive(dr, 3);
	driver_free(&dr);
	end_parts(0, PART_DONE);
	assert_true(reports("Offline    unknown: not watched for 1m of the run"));
}

static void the_head_has_only_the_throttle_that_applies(void **state)
{
	run->settings.plan.dir_throttle = 5;
	assert_true(reports("; throttle 1.0 MiB/s per broker\n"));
}

static void a_changed_throttle_is_not_reported_for_the_whole_run(void **state)
{
	run_note(run, run->started_at, SEVERITY_INFO, "The throttle is now 1.0 MiB/s.")->kind =
		NOTE_THROTTLE;
	assert_true(reports("; last throttle 1.0 MiB/s per broker"));
}

static void the_report_says_whether_the_throttle_held(void **state)
{
	run->rates = mem_array(1, sizeof(*run->rates));
	run->rates[run->n_rates++] = (struct run_rate){ 3, THROTTLE_FOLLOWER_RATE,
		.throttle = 1 << 20, .copied = 50 << 20, .copy_ms = 100000, .peak = 1 << 20 };
	assert_true(reports("broker 3: mean 512 KiB/s, peak 1.0 MiB/s, throttle 1.0 MiB/s (held)"));
	assert_false(reports("exceeded"));
	assert_false(reports("can't slow"));
	run->rates->throttle = 50000;
	assert_true(reports("can't slow"));
	run->rates->throttle = 1 << 20;
	run->rates->excess = "Broker 3 copied 90 MiB in 5s";
	assert_true(reports("Broker 3 copied 90 MiB") && reports("(exceeded)"));
	run_note(run, run->started_at, SEVERITY_INFO, "The throttle is now 1.0 MiB/s.")->kind =
		NOTE_THROTTLE;
	assert_false(reports("1.0 MiB/s (exceeded)"));
	assert_true(reports("(exceeded) Broker 3 copied 90 MiB"));
}

static void the_timeline_does_not_repeat_the_table_of_rates(void **state)
{
	run_note(run, run->started_at, SEVERITY_INFO, "Throttling broker 3. Its rate was 7.")
		->kind = NOTE_RATE;
	run_note(run, run->started_at, SEVERITY_INFO, "Broker 3: rate is 7, as before the run.")
		->kind = NOTE_RATE;
	run_note(run, run->started_at, SEVERITY_INFO, "Broker 2: rate is 9.");
	assert_true(reports("(UTC)\n  00:00:00 Broker 2: rate is 9.\n"));
}

static void the_mean_is_not_reported_as_a_peak(void **state)
{
	*array_push(run->rates, run->n_rates, run->cap_rates) =
		(struct run_rate){ 3, THROTTLE_FOLLOWER_RATE, .throttle = 10 << 20,
			.copied = 36 << 20, .copy_ms = 36000, .peak = 279536 };
	assert_true(reports("fastest broker 3: mean 1.0 MiB/s\n"));
	assert_false(reports("peak"));
}

static void the_peak_of_a_changed_throttle_is_a_lower_bound(void **state)
{
	*array_push(run->rates, run->n_rates, run->cap_rates) =
		(struct run_rate){ 3, THROTTLE_FOLLOWER_RATE, .throttle = 10 << 20,
			.copied = 36 << 20, .copy_ms = 36000, .peak = 2 << 20 };
	run_note(run, run->started_at, SEVERITY_INFO, "The throttle is now 10 MiB/s.")->kind =
		NOTE_THROTTLE;
	assert_true(reports("fastest broker 3: mean 1.0 MiB/s, peak at least 2.0 MiB/s"));
	assert_true(reports("  broker 3: mean 1.0 MiB/s, peak at least 2.0 MiB/s"));
}

static void a_run_that_moved_nothing_reports_what_it_had_copied(void **state)
{
	end_parts(0, PART_CANCELLED);
	assert_true(reports("Moved      no data; throttle"));
	run->parts[0].copied = run->parts[1].copied = 512;
	assert_true(reports("Moved      no data; unfinished copies reached 1.0 KiB; throttle"));
}

static void a_cancelled_partition_does_not_look_moved(void **state)
{
	end_parts(0, PART_CANCELLED);
	assert_true(reports("Cancelled\n  60 partitions have their original replicas, and their "
			    "preferred leaders"));
	assert_true(reports("  orders 0: 1,2, not moved to 3,2\n"));
	assert_false(reports("->"));
}

static void the_report_of_a_cancel_claims_only_what_the_cluster_shows(void **state)
{
	end_parts(0, PART_CANCELLED);
	fixture_plan_partition(fp, "orders", 1)->replicas[0] = 3;
	fixture_plan_apply(fp);
	clock_ms = 1000;
	set_leader(7, "\"leader\":2,\"isr\":[1,2]");
	assert_true(reports("59 of 60 partitions have their original replicas. In 1 of them,"));
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(
			a_cancelled_partition_does_not_look_moved, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			the_report_of_a_cancel_claims_only_what_the_cluster_shows, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(
			the_mean_is_not_reported_as_a_peak, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			the_peak_of_a_changed_throttle_is_a_lower_bound, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_run_that_moved_nothing_reports_what_it_had_copied, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			the_timeline_has_no_line_for_a_request, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_finished_run_says_who_moved_what_and_how_to_undo_it, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_drained_broker_that_has_partitions_again_is_not_called_empty, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(
			kafkas_tool_gets_a_plan_without_the_log_dirs_of_added_replicas, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(
			the_undo_has_both_throttles_of_the_run, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			many_cancels_do_not_hide_a_failure, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			an_open_run_names_the_throttles_that_remain, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			an_unknown_size_is_not_counted_as_zero, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			the_details_say_what_was_verified, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			the_report_begins_with_ten_lines_for_the_ticket, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			an_outage_that_has_passed_stays_in_the_ticket, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			an_outage_before_the_start_is_not_blamed_on_the_run, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			the_ticket_claims_nothing_for_a_time_without_kafops, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_suspended_driver_and_stale_data_count_as_not_watched, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			an_unknown_min_isr_is_not_reported_as_none, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			the_ticket_of_an_older_run_file_claims_nothing, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			the_head_has_only_the_throttle_that_applies, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_changed_throttle_is_not_reported_for_the_whole_run, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			the_report_says_whether_the_throttle_held, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			the_timeline_does_not_repeat_the_table_of_rates, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			the_election_tool_gets_the_option_that_all_versions_know, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(the_timeline_shows_each_new_day, set_up, tear_down),
	};

	return cmocka_run_group_tests_name("view/run_report", tests, NULL, NULL);
}
