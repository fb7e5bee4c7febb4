/* SPDX-License-Identifier: Apache-2.0 */
/* The forecast of a plan, the measured rates behind it, and its text. */
#include "core/rates/rates.h"
#include "core/throttles/throttle_advice.h"
#include "plan_world.h"
#include "tests/lib/unit.h"

static struct forecast forecast(void)
{
	return forecast_of(check, ar);
}

static const char *forecast_text(void)
{
	struct forecast fc = forecast();

	return joined(forecast_lines(&fc, ar));
}

/* Lets both partitions of "t" grow, and the brokers report. */
static void produce(int seconds, int64_t rate)
{
	for (int p = 0; p < 2; p++)
		fixture_plan_partition(fp, "t", p)->bytes += seconds * rate;
	fp->fx->at += (seconds - 1) * INT64_C(1000);
	apply();
}

static int64_t writes(void)
{
	const struct topic *tp = cluster_topic_find(facts.cl, "t");

	return rate_whole(rate_of_bytes(facts.cl, tp, tp->parts, WINDOW_QUOTA).per_s);
}

CLAIM(the_text_shows_each_affected_broker)
{
	struct plan_totals totals;

	set("t", 0, "4,2/d2");
	totals = plan_check_totals(check);
	assert_string_equal(plan_summary_text(&totals, ar),
		"1 partition changes, 191 MiB to copy; 0 errors, 0 warnings");
	assert_string_equal(forecast_text(),
		"Copy     191 MiB to 1 broker and between log dirs, at most 1 MB/s\n"
		"Time     1m29s to 4m11s, longer if producers write (not measured)\n"
		"Limit    broker 1, which has 95 MiB to send\n\n"
		"BROKER    REPLICAS     LEADERS       BYTES   LED BYTES\n"
		"     1         1>0         1>0       95M>0       95M>0\n"
		"     2           2           1        191M         95M\n"
		"     3           1           0         95M           0\n"
		"     4         0>1         0>1       0>95M       0>95M\n\n"
		"BROKER    IN   OUT LOG DIR             NOW  PEAK   END\n"
		"     1     0   95M /d1                 10%   10%    0%\n"
		"     2     0     0 /d1                 20%   20%   10%\n"
		"                   /d2                  0%   10%   10%\n"
		"     4   95M     0 /d1                  0%   10%   10%\n");
}

CLAIM(a_throttle_is_echoed_in_the_unit_that_was_typed)
{
	assert_string_equal(throttle_rate_text(100000, ar), "100 kB/s");
	assert_string_equal(throttle_rate_text(2500000000, ar), "2.5 GB/s");
	assert_string_equal(throttle_rate_text(50 << 10, ar), "50 KiB/s");
	assert_string_equal(throttle_rate_text(500 << 10, ar), "500 KiB/s");
	assert_string_equal(throttle_rate_text(128000000, ar), "128 MB/s");
	assert_string_equal(throttle_rate_text(12 << 20, ar), "12 MiB/s");
	assert_string_equal(throttle_rate_text(500, ar), "500 B/s");
}

CLAIM(a_long_path_is_cut_with_an_ellipsis)
{
	struct forecast fc;

	set("t", 0, "4,2");
	fc = forecast();
	fc.brokers[0].dirs[0].path = "/var/lib/kafka/volumes/of-the-first-controller/data";
	fc.brokers[0].n_dirs = 1;
	assert_non_null(strstr(joined(forecast_lines(&fc, ar)), "…"));
}

CLAIM(the_console_shows_the_bytes_of_every_broker_before_and_after)
{
	struct forecast fc;

	set("t", 0, "2,1");
	fc = forecast();
	assert_null(strstr(joined(forecast_table_lines(&fc, 54, true, ar)), "BEFORE"));
	set("t", 0, "4,2");
	fc = forecast();
	fc.brokers[2].n_dirs = 0;
	assert_non_null(strstr(joined(forecast_table_lines(&fc, 54, true, ar)),
		"BROKER   BEFORE  size             AFTER\n"
		"     1   95 MiB  [#####-----]       0 B  [----------]\n"
		"     2  191 MiB  [##########]   191 MiB  [##########]\n"
		"     3        ?                       ?              \n"
		"     4      0 B  [----------]    95 MiB  [#####-----]\n"));
}

CLAIM(disk_use_is_rounded_down_as_in_the_list_of_log_dirs)
{
	fixture_plan_topic(fp, "u", "4/d2", 796 * MB);
	apply();
	set("t", 0, "1,4/d2");
	assert_non_null(strstr(forecast_text(), "79%   89%   89%"));
}

CLAIM(findings_of_one_kind_are_counted_and_wrapped)
{
	for (int p = 2; p < 135; p++)
		set("t", p, "1,2");
	assert_string_equal(joined(plan_finding_lines(check, 1, 60, ar)),
		"ERROR    t 2: Partition 2 doesn't exist. The topic has 2\n"
		"         partitions, numbered from 0.\n"
		"         and 132 more like this\n");
}

static const char *lines_about_brokers(int n_brokers)
{
	plan_check_free(&check);
	plan->n_findings = 0;
	for (int32_t id = 1; id <= n_brokers; id++)
		plan_report_broker(
			plan, id, SEVERITY_WARNING, "broker-left-out", "Broker %d was down.", id);
	check = plan_check_new(plan, &facts);
	return joined(plan_finding_lines(check, 1, 60, ar));
}

CLAIM(a_few_warnings_about_different_brokers_are_all_shown)
{
	assert_string_equal(lines_about_brokers(2),
		"WARNING  Broker 1 was down.\n"
		"WARNING  Broker 2 was down.\n");
	assert_contains(
		lines_about_brokers(9), "Broker 4 was down.\n         and 5 more like this");
}

CLAIM(any_is_the_online_dir_with_the_fewest_partitions_each_time)
{
	fixture_plan_dirs(fp, 3, 1000 * MB);
	fixture_plan_broker(fp, 4)->offline_dirs = 1 << 2;
	fixture_plan_topic(fp, "empty", "4 4 4", 0);
	fixture_plan_topic(fp, "large", "4/d2", 500 * MB);
	fixture_plan_topic(fp, "u", "1 1 1 1", 10 * MB);
	apply();
	for (int p = 0; p < 4; p++)
		set("u", p, "4");
	assert_int_equal(forecast().brokers[3].dirs[0].peak, 10 * MB);
	assert_int_equal(forecast().brokers[3].dirs[1].peak, 530 * MB);
	assert_int_equal(forecast().brokers[3].dirs[2].peak, -1);
}

CLAIM(a_leader_that_feeds_two_copies_takes_twice_as_long)
{
	set("t", 0, "3,4");
	assert_int_equal(forecast().brokers[0].bytes_out, 200 * MB);
	assert_int_equal(forecast().seconds_min, 189);
	assert_int_equal(forecast().seconds_max, 251);
}

CLAIM(many_small_partitions_take_time_by_their_number)
{
	for (int i = 0; i < 110; i++)
		fixture_plan_topic(fp, arena_printf(ar, "small%d", i), "1", 1000);
	apply();
	for (int i = 0; i < 110; i++)
		set(arena_printf(ar, "small%d", i), 0, "4");
	assert_int_equal(forecast().seconds_min, 6);
	assert_int_equal(forecast().seconds_max, 34);

	/* At this throttle, they wait for the large partition: 611 s, and 13 s for their number. */
	facts.settings.throttle = MB / 5;
	set("t", 0, "4");
	assert_int_equal(forecast().seconds_max, 624);
}

CLAIM(a_new_leader_that_is_in_sync_sends_a_large_copy)
{
	set("t", 0, "2,4");
	assert_int_equal(forecast().brokers[1].bytes_out, 100 * MB);
	assert_contains(joined(plan_finding_lines(check, 1, 200, ar)),
		"The leader changes in 1 partition, possibly as the copy begins.");
	facts.has_no_early_election = true;
	assert_int_equal(forecast().brokers[0].bytes_out, 100 * MB);
	facts.has_no_early_election = false;
	facts.settings.throttle = 50 * MB;
	assert_int_equal(forecast().brokers[0].bytes_out, 100 * MB);
	assert_null(strstr(joined(plan_finding_lines(check, 1, 80, ar)), "as the copy"));
}

CLAIM(the_note_on_early_elections_counts_all_new_leaders)
{
	set("t", 0, "2,4");
	set("t", 1, "4,2");
	assert_contains(joined(plan_finding_lines(check, 1, 200, ar)),
		"The leader changes in 2 partitions: in up to 1 as the copy begins, and in the "
		"others at the end of their moves.");
}

CLAIM(a_given_time_needs_a_lower_throttle_if_the_new_leaders_send)
{
	fixture_plan_topic(fp, "u", "1,2 1,3", 100 * MB);
	apply();
	set("u", 0, "2,3");
	set("u", 1, "3,4");
	facts.settings = (struct plan_settings){ .within = 142000 };
	assert_in_range(forecast().throttle, MB, MB + 1);
	assert_in_range(forecast().seconds_max, 141, 142);
	facts.has_no_early_election = true;
	facts.settings.within = 131000;
	assert_in_range(forecast().throttle, 2 * MB, 2 * MB + 1);
}

CLAIM(the_forecast_names_the_bottleneck)
{
	set("t", 0, "1,2/d2");
	assert_contains(forecast_text(), "broker 2, which has 95 MiB to copy between its log dirs");
	set("t", 0, "3,4");
	assert_contains(forecast_text(), "Limit    broker 1, which has 191 MiB to send");
	set("t", 0, "1,4");
	set("t", 1, "2,4");
	assert_contains(forecast_text(), "Limit    broker 4, which has 191 MiB to receive");
	set("t", 0, "1,3");
	facts.settings.parallel = 1;
	assert_contains(forecast_text(), "Limit    --parallel, which allows 1 partition at once");
	facts.settings = (struct plan_settings){ .throttle = 100 * MB };
	assert_null(strstr(forecast_text(), "Limit"));
}

CLAIM(empty_partitions_wait_for_the_controller)
{
	for (int i = 0; i < 132; i++)
		fixture_plan_topic(fp, arena_printf(ar, "empty%d", i), "1", 0);
	apply();
	set("empty0", 0, "4");
	assert_contains(forecast_text(), "no copy to wait for");
	for (int i = 0; i < 132; i++)
		set(arena_printf(ar, "empty%d", i), 0, "4");
	facts.settings.throttle = 50 * MB;
	assert_contains(forecast_text(), "Time     8s to 37s");
	assert_contains(forecast_text(), "the controller, which has 132 partitions to move");
}

CLAIM(tiered_partitions_take_turns_for_each_leader_and_target)
{
	for (int i = 0; i < 90; i++)
		fixture_plan_topic(fp, arena_printf(ar, "tiered%d", i), "1", 0);
	apply();
	facts.settings.throttle = 0;
	for (int i = 0; i < 90; i++)
		set(arena_printf(ar, "tiered%d", i), 0, "4");
	assert_int_equal(forecast().seconds_max, 0);
	for (int i = 0; i < 90; i++)
		configure(arena_printf(ar, "topics/tiered%d", i), "remote.storage.enable", "true");
	assert_int_equal(forecast().seconds_min, 15);
	assert_int_equal(forecast().seconds_max, 120);
	for (int i = 0; i < 45; i++)
		set(arena_printf(ar, "tiered%d", i), 0, "3");
	assert_int_equal(forecast().seconds_max, 60);
}

CLAIM(with_few_slots_the_times_of_large_partitions_add_up)
{
	fixture_plan_topic(fp, "u", "1 2", 100 * MB);
	apply();
	set("u", 0, "3");
	set("u", 1, "4");
	assert_int_equal(forecast().seconds_max, 131);
	facts.settings.parallel = 2;
	assert_int_equal(forecast().seconds_max, 132);
	facts.settings.parallel = 1;
	assert_int_equal(forecast().seconds_min, 121);
	assert_int_equal(forecast().seconds_max, 253);
}

CLAIM(with_few_slots_a_given_time_needs_a_higher_throttle)
{
	fixture_plan_topic(fp, "u", "1 2", 100 * MB);
	apply();
	set("u", 0, "3");
	set("u", 1, "4");
	facts.settings = (struct plan_settings){ .within = 600000, .parallel = 1 };
	assert_in_range(forecast().throttle, 400000, 420000);
	assert_in_range(forecast().seconds_max, 599, 600);
}

CLAIM(with_few_slots_each_small_partition_takes_a_second)
{
	for (int i = 0; i < 200; i++)
		fixture_plan_topic(fp, arena_printf(ar, "small%d", i), "1", 1000);
	apply();
	for (int i = 0; i < 200; i++)
		set(arena_printf(ar, "small%d", i), 0, "4");
	facts.settings.parallel = 2;
	assert_int_equal(forecast().seconds_min, 60);
	assert_int_equal(forecast().seconds_max, 131);
}

CLAIM(what_is_not_measured_is_unknown)
{
	facts.settings.throttle = 0;
	set("t", 0, "1,4");
	assert_int_equal(forecast().seconds_min, -1);
	assert_int_equal(forecast().seconds_max, -1);
	assert_int_equal(forecast().proposed_throttle, -1);
	fixture_plan_broker(fp, 5)->n_dirs = 0;
	fixture_plan_topic(fp, "u", "5", MB);
	apply();
	set("u", 0, "4/d2");
	assert_int_equal(forecast().bytes, -1);
	assert_int_equal(forecast().brokers[3].bytes_in, -1);
	assert_int_equal(forecast().brokers[3].dirs[1].peak, -1);
}

CLAIM(a_produce_rate_needs_11_seconds_and_ignores_retention)
{
	produce(10, 500);
	assert_int_equal(writes(), -1);
	produce(5, -MB);
	assert_int_equal(writes(), -1);
	produce(1, 500);
	assert_int_equal(writes(), 500);
	produce(22, 0);
	assert_int_equal(writes(), 0);
	fixture_plan_delete(fp, "t");
	fixture_plan_apply(fp);
	fixture_plan_topic(fp, "t", "1,2 2,3", 900 * MB);
	produce(20, 0);
	assert_int_equal(writes(), -1);
}

CLAIM(a_copy_slower_than_the_producers_never_ends)
{
	set("t", 0, "1,4");
	set("t", 1, "2,4");
	produce(20, MB);
	assert_true(forecast().never);
	assert_int_equal(forecast().seconds_max, -1);
	assert_int_equal(forecast().lowest_rate, MB + 1);
	facts.settings.throttle = 2 * MB;
	assert_false(forecast().never);
	assert_int_equal(forecast().seconds_max, 299);
	assert_contains(forecast_text(), "If all partitions start at once");
}

CLAIM(in_sync_followers_use_up_a_leader_throttle_that_is_already_set)
{
	facts.settings.throttle = 50 * MB;
	set("t", 0, "1,4");
	produce(20, MB);
	configure("brokers/1", "leader.replication.throttled.rate", "1500000");
	assert_false(forecast().never);
	configure("topics/t", "leader.replication.throttled.replicas", "*");
	assert_true(forecast().never);
	assert_int_equal(forecast().lowest_rate, 2 * MB + 1);
	assert_contains(forecast_text(), "leader.replication.throttled.rate is 1.4 MiB/s");
	facts.settings.throttle = 0;
	assert_null(strstr(forecast_text(), "no throttle"));
}

CLAIM(a_follower_list_of_all_replicas_uses_up_the_throttle)
{
	facts.settings.throttle = 2 * MB;
	set("t", 0, "1,3");
	produce(20, MB);
	configure("topics/t", "follower.replication.throttled.replicas", "*");
	assert_true(forecast().never);
	facts.settings.throttle = 0;
	configure("brokers/<default>", "follower.replication.throttled.rate", "3000000");
	assert_int_equal(forecast().seconds_max, 155);
}

CLAIM(within_chooses_the_lowest_throttle_that_ends_in_time)
{
	facts.settings = (struct plan_settings){ .within = 600000 };
	set("t", 0, "1,4");
	assert_in_range(forecast().seconds_max, 599, 600);
	assert_int_equal(forecast().proposed_throttle, forecast().throttle);
	facts.settings.within = 2000;
	assert_int_equal(forecast().throttle, 100 * MB);
}

CLAIM(half_of_the_highest_copy_rate_after_the_burst_is_proposed)
{
	static const int rates[] = { 0, 9, 4, 2 };

	fixture_plan_topic(fp, "u", "1,4", 500 * MB);
	fixture_plan_partition(fp, "u", 0)->adding = 1 << 1;
	for (size_t i = 0; i < sizeof(rates) / sizeof(*rates); i++) {
		fixture_plan_partition(fp, "u", 0)->copied += 11 * MB * rates[i];
		produce(11, 0);
	}
	set("t", 0, "1,4");
	assert_int_equal(forecast().proposed_throttle, 2 * MB);
	facts.settings.within = 360000;
	assert_in_range(forecast().proposed_throttle, 320000, 360000);
}

CLAIM(a_throttled_copy_says_nothing_about_an_unthrottled_one)
{
	fixture_plan_topic(fp, "u", "1,4", 500 * MB);
	fixture_plan_partition(fp, "u", 0)->adding = 1 << 1;
	apply();
	configure("topics/u", "follower.replication.throttled.replicas", "0:4");
	configure("brokers/4", "follower.replication.throttled.rate", "1000");
	for (int i = 0; i < 4; i++) {
		fixture_plan_partition(fp, "u", 0)->copied += MB;
		produce(11, 0);
	}
	facts.settings.throttle = 0;
	set("t", 0, "1,4");
	assert_int_equal(forecast().seconds_max, -1);
	assert_int_equal(forecast().proposed_throttle, -1);
}

CLAIM(a_move_that_waits_has_no_time)
{
	fixture_plan_broker(fp, 2)->is_down = true;
	apply();
	set("t", 0, "4,2");
	assert_int_equal(forecast().seconds_min, -1);
	assert_int_equal(forecast().seconds_max, -1);
}

CLAIM(what_a_future_leader_sends_is_unknown)
{
	fixture_plan_partition(fp, "t", 0)->out_of_sync = 3;
	apply();
	set("t", 0, "1,4");
	assert_int_equal(forecast().brokers[0].bytes_out, -1);
}

CLAIM(a_plan_that_could_not_be_made_has_no_figures)
{
	plan_check_free(&check);
	plan_report(plan, NULL, SEVERITY_ERROR, "not-json", "Not JSON.");
	check = plan_check_new(plan, &facts);
	assert_int_equal(forecast().bytes, -1);
	assert_int_equal(forecast().seconds_max, -1);
}

CLAIM(a_replica_that_another_move_removes_is_not_final)
{
	fixture_plan_topic(fp, "u", "1,4", MB);
	fixture_plan_partition(fp, "u", 0)->removing = 1 << 1;
	apply();
	assert_int_equal(forecast().brokers[3].replicas_final, 0);
	assert_int_equal(forecast().brokers[3].dirs[0].final, 0);
}

CLAIM(a_copy_is_never_slower_than_one_fetch_in_11_s)
{
	facts.settings.throttle = 1000;
	set("t", 0, "1,4");
	assert_in_range(forecast_of(check, ar).seconds_max, 1000, 1300);
	facts.settings = (struct plan_settings){ .within = 24 * 3600 * 1000 };
	assert_in_range(forecast_of(check, ar).throttle, 95000, 96000);
}

CLAIM(a_default_rate_limits_no_copy_before_kafka_3_9)
{
	facts.settings.dir_throttle = 0;
	fixture_plan_broker(fp, 1)->version = "2.8-IV1";
	apply();
	configure("brokers/<default>", "replica.alter.log.dirs.io.max.bytes.per.second", "400000");
	set("t", 0, "1/d2,2");
	assert_null(forecast_of(check, ar).limit.setting);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		WORLD_TEST(the_text_shows_each_affected_broker),
		WORLD_TEST(a_throttle_is_echoed_in_the_unit_that_was_typed),
		WORLD_TEST(a_long_path_is_cut_with_an_ellipsis),
		WORLD_TEST(the_console_shows_the_bytes_of_every_broker_before_and_after),
		WORLD_TEST(disk_use_is_rounded_down_as_in_the_list_of_log_dirs),
		WORLD_TEST(findings_of_one_kind_are_counted_and_wrapped),
		WORLD_TEST(a_few_warnings_about_different_brokers_are_all_shown),
		WORLD_TEST(any_is_the_online_dir_with_the_fewest_partitions_each_time),
		WORLD_TEST(a_leader_that_feeds_two_copies_takes_twice_as_long),
		WORLD_TEST(many_small_partitions_take_time_by_their_number),
		WORLD_TEST(a_new_leader_that_is_in_sync_sends_a_large_copy),
		WORLD_TEST(the_note_on_early_elections_counts_all_new_leaders),
		WORLD_TEST(a_given_time_needs_a_lower_throttle_if_the_new_leaders_send),
		WORLD_TEST(the_forecast_names_the_bottleneck),
		WORLD_TEST(empty_partitions_wait_for_the_controller),
		WORLD_TEST(tiered_partitions_take_turns_for_each_leader_and_target),
		WORLD_TEST(with_few_slots_the_times_of_large_partitions_add_up),
		WORLD_TEST(with_few_slots_each_small_partition_takes_a_second),
		WORLD_TEST(with_few_slots_a_given_time_needs_a_higher_throttle),
		WORLD_TEST(what_is_not_measured_is_unknown),
		WORLD_TEST(a_produce_rate_needs_11_seconds_and_ignores_retention),
		WORLD_TEST(a_copy_slower_than_the_producers_never_ends),
		WORLD_TEST(in_sync_followers_use_up_a_leader_throttle_that_is_already_set),
		WORLD_TEST(a_follower_list_of_all_replicas_uses_up_the_throttle),
		WORLD_TEST(within_chooses_the_lowest_throttle_that_ends_in_time),
		WORLD_TEST(half_of_the_highest_copy_rate_after_the_burst_is_proposed),
		WORLD_TEST(a_throttled_copy_says_nothing_about_an_unthrottled_one),
		WORLD_TEST(a_move_that_waits_has_no_time),
		WORLD_TEST(what_a_future_leader_sends_is_unknown),
		WORLD_TEST(a_plan_that_could_not_be_made_has_no_figures),
		WORLD_TEST(a_replica_that_another_move_removes_is_not_final),
		WORLD_TEST(a_copy_is_never_slower_than_one_fetch_in_11_s),
		WORLD_TEST(a_default_rate_limits_no_copy_before_kafka_3_9),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
