/* SPDX-License-Identifier: Apache-2.0 */
/* Plans by traffic, and what check and forecast say about traffic and about a timetable. */
#include "core/goals/goal.h"
#include "plan_world.h"
#include "tests/lib/unit.h"

/* Topic t has partitions of 100 MB. `rates` are in 100 kB/s, one digit for each partition. */
static void measure(const char *assignment, const char *rates, int seconds)
{
	fixture_plan_topic(fp, "t", assignment, 100 * MB);
	apply();
	for (int32_t i = 0; rates[i]; i++)
		fixture_plan_partition(fp, "t", i)->writes = (int64_t)(rates[i] - '0') * 100000;
	model_restart_sample(fp->fx->md);
	for (; seconds > 0; seconds -= 5)
		fixture_plan_pass(fp, 5);
	plan_check_all(check);
}

static struct forecast balance(const char *limits)
{
	struct goal goal;

	plan_check_free(&check);
	plan_free(&plan);
	plan = plan_new();
	assert_true(goal_parse(
		&goal, GOAL_REBALANCE, arena_printf(ar, "--by traffic %s", limits), ar, NULL));
	goal_plan(plan, &goal, &facts);
	check = plan_check_new(plan, &facts);
	return forecast_of(check, ar);
}

/* In 100 kB/s, for each broker. */
static const char *finals(struct forecast fc, enum broker_rate kind)
{
	const char *text = "";

	for (size_t i = 0; i < fc.n_brokers; i++)
		text = arena_printf(ar, "%s%s%d", text, i ? " " : "",
			(int)(fc.brokers[i].rates[kind].final / 100000));
	return text;
}

static const char *findings(void)
{
	return joined(plan_finding_lines(check, 3, 1000, ar));
}

CLAIM(leaders_change_before_anything_is_copied)
{
	measure("1,2 1,2 3,4 3,4", "2222", 30);
	struct forecast fc = balance("");

	assert_int_equal(fc.bytes, 0);
	assert_int_equal(plan->n, 2);
	assert_int_equal(fc.brokers[0].rates[RATE_LED].now, 400000);
	assert_string_equal(finals(fc, RATE_LED), "2 2 2 2");
	assert_string_equal(plan->goal.title, "rebalance --by traffic");
	assert_contains(joined(forecast_lines(&fc, ar)),
		"Traffic  busiest leader 391 KiB/s now, 195 KiB/s after; measured for 30s");
	assert_contains(joined(forecast_lines(&fc, ar)),
		"     2      0 B  [----------------------]   195 KiB  [###########-----------]");
}

CLAIM(busy_leaders_that_are_even_stay)
{
	measure("1,2,3 1,2,3 1,2,3 1,2,3 1,2,3 1,2,3 3,1,2 1,2,3 2,3,1", "111111444", 30);
	assert_string_equal(finals(balance(""), RATE_LED), "6 6 6 0");
	assert_int_equal(plan->n, 4);
}

/* The search is random, and each further broker gives it another course. */
CLAIM(the_changes_that_the_busiest_broker_needs_even_out_the_others)
{
	for (int32_t id = 4; id < 12; id++) {
		fixture_plan_broker(fp, id);
		measure("1,2,3 1,2,3 1,2,3 1,2,3", "2222", 30);
		assert_contains(finals(balance(""), RATE_LED), "4 2 2 0");
		assert_int_equal(plan->n, 2);
	}
}

CLAIM(the_copies_that_the_busiest_broker_needs_even_out_the_others)
{
	for (int32_t id = 4; id < 12; id++) {
		fixture_plan_broker(fp, id);
		measure("1 1 1 1 2 3", "222200", 30);
		assert_contains(finals(balance(""), RATE_WRITTEN), "4 2 2 0");
		assert_int_equal(plan->n, 2);
	}
}

CLAIM(the_smaller_of_two_busy_partitions_is_copied)
{
	measure("1 1 2 3 4", "33330", 30);
	fixture_plan_partition(fp, "t", 0)->bytes *= 2;
	fixture_plan_apply(fp);
	model_restart_sample(fp->fx->md);
	fixture_plan_pass(fp, 30);
	assert_string_equal(finals(balance(""), RATE_LED), "3 3 3 3");
	assert_int_equal(plan->n, 1);
	assert_int_equal(plan->v[0].partition, 1);
}

CLAIM(followers_move_if_brokers_write_unevenly)
{
	measure("1,2 2,1 3,1 4,1", "2222", 30);
	struct forecast fc = balance("");

	assert_string_equal(finals(fc, RATE_LED), "2 2 2 2");
	assert_string_equal(finals(fc, RATE_WRITTEN), "4 4 4 4");
	assert_int_equal(plan->n, 2);
}

CLAIM(racks_full_disks_and_limits_hold)
{
	for (int id = 1; id <= 4; id++)
		fixture_plan_broker(fp, id)->rack = id == 1 ? "a" : "b";
	measure("1,2 2,1 3,1 4,1", "2222", 30);
	balance("");
	assert_int_equal(plan->n, 0);
	assert_true(plan_has_kind(plan, "not-balanced"));
	measure("2 2 1 3 4", "33330", 30);
	assert_int_equal(balance("--max-bytes 50MB").bytes, 0);
	assert_int_equal(balance("--exclude-brokers 2").bytes, 0);
	assert_true(balance("").bytes > 0);
	fixture_plan_dirs(fp, 2, 110 * MB);
	apply();
	assert_int_equal(balance("").bytes, 0);
}

CLAIM(a_hot_partition_is_named_and_gets_its_broker_alone)
{
	measure("1,2 1,2 1,2 3,4", "9111", 30);
	struct forecast fc = balance("");

	assert_int_equal(fc.brokers[0].rates[RATE_LED].final, 900000);
	assert_contains(findings(), "Partition t-0 alone gets 879 KiB/s, but a broker's share is");
}

CLAIM(a_cluster_without_traffic_gets_no_plan)
{
	measure("1,2 1,2 3,4", "000", 30);
	balance("");
	assert_int_equal(plan->n, 0);
	assert_contains(findings(), "no traffic to balance: producers wrote 0 B/s during 30s");
}

CLAIM(a_short_sample_is_refused_or_named)
{
	measure("1,2 1,2 3,4", "222", 5);
	assert_int_equal(balance("").measured, 0);
	assert_true(plan_has_error(plan) && plan_has_kind(plan, "sample-too-short"));
	measure("1,2 1,2 3,4", "222", 10);
	balance("");
	assert_true(plan->n > 0 && plan_has_kind(plan, "sample-short"));
}

CLAIM(the_whole_sample_counts)
{
	measure("1,2 3,4", "40", 100);
	fixture_plan_partition(fp, "t", 0)->writes = 0;
	for (int i = 0; i < 20; i++)
		fixture_plan_pass(fp, 5);
	assert_int_equal(balance("").brokers[0].rates[RATE_LED].now, 200000);
}

CLAIM(any_plan_warns_if_the_busiest_broker_gets_busier)
{
	measure("1,2 3,4", "32", 30);
	set("t", 1, "4,3");
	assert_null(strstr(findings(), "busiest"));
	set("t", 1, "3,2");
	assert_contains(findings(), "Broker 2 will write 488 KiB/s. That is more than the 293");
	set("t", 1, "1,4");
	assert_contains(findings(), "Broker 1 will lead 488 KiB/s");
}

/* 100 MB go to broker 3, from 100 s before midnight on. */
CLAIM(the_forecast_follows_the_timetable)
{
	facts.settings = (struct plan_settings){ .throttle = MB / 10, .zone = "0:0" };
	facts.now.ms = INT64_C(20000) * 86400000 - 100000;
	set("t", 0, "1,3");
	assert_int_equal(forecast_of(check, ar).seconds_min, 1000 - 11);
	facts.settings.timetable = "00:00-01:00=1MB";
	assert_in_range(forecast_of(check, ar).seconds_min, 100 + 90 - 12, 100 + 90 - 11);
	assert_in_range(forecast_of(check, ar).seconds_max, 239, 240);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		WORLD_TEST(leaders_change_before_anything_is_copied),
		WORLD_TEST(busy_leaders_that_are_even_stay),
		WORLD_TEST(the_changes_that_the_busiest_broker_needs_even_out_the_others),
		WORLD_TEST(the_copies_that_the_busiest_broker_needs_even_out_the_others),
		WORLD_TEST(the_smaller_of_two_busy_partitions_is_copied),
		WORLD_TEST(followers_move_if_brokers_write_unevenly),
		WORLD_TEST(racks_full_disks_and_limits_hold),
		WORLD_TEST(a_hot_partition_is_named_and_gets_its_broker_alone),
		WORLD_TEST(a_cluster_without_traffic_gets_no_plan),
		WORLD_TEST(a_short_sample_is_refused_or_named),
		WORLD_TEST(the_whole_sample_counts),
		WORLD_TEST(any_plan_warns_if_the_busiest_broker_gets_busier),
		WORLD_TEST(the_forecast_follows_the_timetable),
	};

	return cmocka_run_group_tests_name("core/plan_traffic", tests, NULL, NULL);
}
