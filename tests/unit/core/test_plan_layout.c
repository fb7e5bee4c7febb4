/* SPDX-License-Identifier: Apache-2.0 */
/* What the check says about the layout after a plan. The tests write the entries themselves. */
#include "core/reassign/plan_goal.h"
#include "core/reassign/plan_marks.h"
#include "plan_world.h"
#include "tests/lib/unit.h"

/* A topic with these lists, `n` times over. */
static void add_topic(const char *name, const char *lists, int n, int64_t bytes)
{
	const char *all = lists;

	while (--n > 0)
		all = arena_printf(ar, "%s %s", all, lists);
	fixture_plan_topic(fp, name, all, bytes);
}

static void aim_at(const char *goal)
{
	plan->goal = plan_goal_read(goal, plan->ar);
	apply();
}

/* Gives the list to `n` partitions, from `first` on. */
static void set_each(const char *topic, int32_t first, int32_t step, int n, const char *list)
{
	for (int i = 0; i < n; i++)
		set(topic, first + i * step, list);
}

static bool keep_finding(const struct plan_finding *finding, void *ctx)
{
	const char **text = ctx;

	if (strstr(finding->kind, "not-balanced") || str_same(finding->kind, "small-disks") ||
		str_same(finding->kind, "more-racks"))
		*text = arena_printf(ar, "%s%s %s: %s\n", *text,
			finding->severity == SEVERITY_INFO ? "note" : "warning", finding->kind,
			finding->text);
	return true;
}

static const char *said(void)
{
	const char *text = "";

	plan_check_each(check, keep_finding, &text);
	return text;
}

CLAIM(an_even_cluster_gets_no_finding)
{
	add_topic("t", "1,2 2,3 3,4 4,1 1,3 2,4 3,1 4,2 1,4 2,1 3,2 4,3", 2, MB);
	aim_at("rebalance");
	assert_string_equal(said(), "");
}

static const char *result(void)
{
	const char *even = forecast_of(check, ar).even;

	return even ? even : "";
}

CLAIM(only_a_balance_that_ends_inside_its_limits_is_called_even)
{
	add_topic("t", "1,2 2,3 3,4 4,1 1,3 2,4 3,1 4,2 1,4 2,1 3,2 4,3", 2, MB);
	aim_at("rebalance");
	assert_string_equal(result(), "even in bytes, replicas and leaders");
	aim_at("spread-leaders");
	assert_string_equal(result(), "even in leaders");
	aim_at("rebalance --exclude-brokers 4");
	assert_string_equal(result(), "even in bytes, replicas and leaders, on 3 of 4 brokers");
	aim_at("rebalance --topic t");
	assert_string_equal(result(), "");
	aim_at("fix-racks");
	assert_string_equal(result(), "");
	aim_at("rebalance");
	set_each("t", 1, 1, 3, "1,2");
	assert_string_equal(result(), "");
}

CLAIM(a_balance_names_the_topic_that_keeps_the_leaders_uneven)
{
	add_topic("t", "1,2 2,3 3,4 4,1", 1, MB);
	add_topic("lopsided", "1", 3, MB);
	for (int i = 0; i < 6; i++)
		add_topic(arena_printf(ar, "narrow-%d", i), "1", 2, MB);
	for (int i = 0; i < 5; i++)
		add_topic(arena_printf(ar, "wide-%d", i), "2,3,4 3,4,2 4,2,3", 1, MB);
	aim_at("rebalance");
	assert_contains(said(), "To even it out, plan --rebalance --topic lopsided afterwards.");
}

CLAIM(an_empty_balance_names_the_partition_that_is_larger_than_a_share)
{
	add_topic("t", "1 2 3 4", 5, MB);
	add_topic("huge", "1", 1, 200 * MB);
	aim_at("rebalance");
	assert_contains(said(),
		"note not-balanced: After the plan, broker 1 has 196 MiB, but its fair share is "
		"52 MiB. Partition huge-0 alone has 191 MiB, more than a share.");
}

CLAIM(few_large_partitions_are_a_note)
{
	add_topic("t", "1 1 2 3 4", 1, 10 * MB);
	aim_at("rebalance");
	assert_contains(said(), "note not-balanced: After the plan, broker 1 has 19 MiB");
	assert_contains(said(), "too few or too large: even t-0 (9.5 MiB) would overshoot");
}

CLAIM(the_limit_of_the_goal_is_the_cause)
{
	add_topic("t", "1 2 3", 12, 10 * MB);
	aim_at("add 4 --max-bytes 5MB");
	assert_contains(said(),
		"broker 4 has 0 B, but its fair share is 86 MiB. --max-bytes allows only 4.8 MiB, "
		"less than the replicas that would help, such as t-0 (9.5 MiB).");
	aim_at("add 4 --max-bytes 30MB");
	set_each("t", 0, 1, 3, "4");
	assert_contains(said(), "note not-balanced");
	assert_contains(said(), "--max-bytes allows only 29 MiB. Raise it");
}

CLAIM(exclusions_and_targets_are_causes)
{
	add_topic("t", "1 1 1 2 3 4", 6, MB);
	aim_at("rebalance --exclude-topic t");
	assert_contains(said(), "--exclude-topic keeps topics such as t as they are.");
	aim_at("rebalance --to 1");
	assert_contains(said(), "--to leaves out the brokers that have less.");
	aim_at("rebalance --exclude-brokers 1");
	assert_string_equal(said(), "");
}

CLAIM(a_broker_that_is_down_is_a_cause)
{
	add_topic("t", "1,4 1,4 1,4 2,3 3,2", 6, MB);
	fixture_plan_broker(fp, 4)->is_down = true;
	aim_at("rebalance");
	assert_contains(said(), "Broker 4 is down, so its partitions can't move.");
}

CLAIM(full_disks_are_a_cause)
{
	add_topic("t", "1 2 3", 12, 10 * MB);
	fixture_plan_dirs(fp, 1, 100 * MB);
	facts.settings.fill_percent = 5;
	aim_at("add 4");
	assert_contains(said(), "The disks that should get more would be over 5 % full.");
}

CLAIM(replicas_that_are_out_of_sync_are_a_cause)
{
	add_topic("t", "1,2", 12, MB);
	for (int32_t i = 0; i < 12; i++)
		fixture_plan_partition(fp, "t", i)->out_of_sync = 1 << 1;
	aim_at("spread-leaders");
	assert_contains(said(),
		"note leaders-not-balanced: After the plan, broker 1 leads 12 partitions, but its "
		"fair share is 6. Replicas that could lead are out of sync, as in t-0.");
}

CLAIM(a_small_rack_has_a_larger_share)
{
	static const char *const racks[] = { "a", "b", "c", "a" };

	for (int32_t id = 1; id <= 4; id++)
		fixture_plan_broker(fp, id)->rack = racks[id - 1];
	add_topic("t", "1,2,3 1,3,2 4,2,3 4,3,2 2,1,3 2,4,3 3,1,2 3,4,2", 3, MB);
	aim_at("rebalance");
	assert_string_equal(said(), "");
}

CLAIM(a_drain_warns_only_if_it_piles_up_replicas)
{
	add_topic("t", "1 2 3 4", 30, MB);
	aim_at("drain 1");
	set_each("t", 0, 4, 30, "3");
	assert_contains(said(),
		"warning not-balanced: After the plan, broker 3 has 57 MiB (29 MiB before), but "
		"its fair share is 38 MiB. This goal copies only what it must. To even it out, "
		"plan --rebalance afterwards.");
	set_each("t", 0, 4, 10, "2");
	set_each("t", 40, 4, 10, "4");
	assert_contains(said(), "note not-balanced: Broker 1 sends 29 MiB");
	assert_null(strstr(said(), "warning"));
}

CLAIM(pinned_rows_are_a_cause)
{
	struct plan_marks pins = { 0 };

	add_topic("t", "1 2 3 4", 30, MB);
	aim_at("rebalance");
	set_each("t", 0, 4, 30, "3");
	for (int32_t i = 0; i < 120; i += 4)
		plan_marks_append(&pins, (struct plan_mark){ .topic = "t", .partition = i }, ar);
	plan_check_watch_pins(check, &pins);
	assert_contains(said(), "warning not-balanced");
	assert_contains(said(), "Edited or pinned rows cause this");
	mem_free(&pins.v);
}

CLAIM(a_tolerance_of_zero_gets_no_advice_to_lower_it)
{
	add_topic("t", "1 2 3 4", 30, MB);
	add_topic("u", "1", 4, 1000);
	aim_at("rebalance --tolerance 0");
	assert_contains(said(), "higher --tolerance");
}

CLAIM(a_file_that_piles_up_the_leaders_of_a_topic_gets_a_warning)
{
	add_topic("t", "1,2,3 2,3,1 3,1,2", 8, 10 * MB);
	apply();
	set("t", 1, "1,2,3");
	assert_string_equal(said(), "");
	set_each("t", 1, 3, 8, "1,2,3");
	set_each("t", 0, 3, 8, "1,3,2");
	set_each("t", 2, 3, 8, "3,2,1");
	set_each("t", 1, 3, 4, "3,2,1");
	assert_contains(said(), "warning leaders-not-balanced: After the plan, broker ");
	assert_contains(said(), "plan --spread-leaders afterwards.");
	aim_at("broker-list 1,2,3");
	assert_contains(said(), "note leaders-not-balanced");
	aim_at("undo spread-leaders");
	assert_contains(said(), "note leaders-not-balanced");
	assert_contains(said(), "An undo restores the earlier layout.");
	aim_at("demote 2");
	assert_string_equal(said(), "");
}

CLAIM(the_coordinators_count_on_their_own)
{
	add_topic("t", "2,1", 12, 0);
	add_topic("__consumer_offsets", "1,2", 12, 0);
	aim_at("spread-leaders");
	assert_contains(said(),
		"broker 1 leads 12 partitions of topic __consumer_offsets, but its fair share is "
		"6.");
}

CLAIM(the_loss_of_a_broker_counts)
{
	add_topic("t", "1,2,3 2,3,1 3,1,2", 10, 0);
	aim_at("spread-leaders");
	assert_contains(said(),
		"broker 1 leads 20 partitions if broker 3 fails, but its fair share is 15.");
}

CLAIM(replicas_are_counted_if_they_are_empty)
{
	add_topic("t", "1 1 2 3 4", 6, 0);
	aim_at("rebalance");
	assert_contains(said(), "broker 1 has 12 replicas, but its fair share is 7.5.");
}

CLAIM(log_dirs_are_measured_by_their_sizes)
{
	add_topic("t", "1 1/d2", 10, 10 * MB);
	aim_at("balance-dirs 1");
	assert_string_equal(said(), "");
	fixture_plan_broker(fp, 1)->volume[1] = 4000 * MB;
	aim_at("balance-dirs 1");
	assert_contains(
		said(), "log dir /d1 of broker 1 has 95 MiB, but its fair share is 38 MiB.");
}

CLAIM(a_note_names_a_broker_with_small_disks)
{
	add_topic("t", "1 2 3", 20, 10 * MB);
	fixture_plan_dirs(fp, 1, 1000 * MB);
	aim_at("add 4");
	assert_null(strstr(said(), "small-disks"));
	fixture_plan_broker(fp, 4)->volume[0] = 100 * MB;
	aim_at("add 4");
	assert_contains(said(), "note small-disks: The share of broker 4 stops at 48 MiB");
}

CLAIM(a_note_counts_the_partitions_that_could_use_a_new_rack)
{
	static const char *const racks[] = { "a", "b", "a", "b" };

	for (int32_t id = 1; id <= 4; id++)
		fixture_plan_broker(fp, id)->rack = racks[id - 1];
	add_topic("t", "1,2,3", 10, MB);
	aim_at("add 4");
	set("t", 0, "1,2,4");
	assert_null(strstr(said(), "more-racks"));
	fixture_plan_broker(fp, 4)->rack = "c";
	apply();
	assert_contains(said(),
		"note more-racks: After the plan, 9 partitions could span more of the 3 racks.");
}

CLAIM(a_new_layout_counts_once_its_last_slice_is_read)
{
	add_topic("t", "1 2 3 4", 5, MB);
	add_topic("u", "1 2 3 4", 5, MB);
	aim_at("rebalance");
	add_topic("huge", "1", 1, 200 * MB);
	fixture_plan_apply(fp);
	plan_check_later(check);
	plan_check_finish_entries(check);
	assert_true(plan_check_work(check, 1));
	assert_string_equal(said(), "");
	set("huge", 0, "2");
	while (plan_check_work(check, 1))
		continue;
	assert_contains(said(), "broker 2 has 200 MiB (9.5 MiB before)");
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		WORLD_TEST(an_even_cluster_gets_no_finding),
		WORLD_TEST(only_a_balance_that_ends_inside_its_limits_is_called_even),
		WORLD_TEST(a_new_layout_counts_once_its_last_slice_is_read),
		WORLD_TEST(a_balance_names_the_topic_that_keeps_the_leaders_uneven),
		WORLD_TEST(an_empty_balance_names_the_partition_that_is_larger_than_a_share),
		WORLD_TEST(few_large_partitions_are_a_note),
		WORLD_TEST(the_limit_of_the_goal_is_the_cause),
		WORLD_TEST(exclusions_and_targets_are_causes),
		WORLD_TEST(a_broker_that_is_down_is_a_cause),
		WORLD_TEST(full_disks_are_a_cause),
		WORLD_TEST(replicas_that_are_out_of_sync_are_a_cause),
		WORLD_TEST(a_small_rack_has_a_larger_share),
		WORLD_TEST(a_drain_warns_only_if_it_piles_up_replicas),
		WORLD_TEST(pinned_rows_are_a_cause),
		WORLD_TEST(a_tolerance_of_zero_gets_no_advice_to_lower_it),
		WORLD_TEST(a_file_that_piles_up_the_leaders_of_a_topic_gets_a_warning),
		WORLD_TEST(the_coordinators_count_on_their_own),
		WORLD_TEST(the_loss_of_a_broker_counts),
		WORLD_TEST(replicas_are_counted_if_they_are_empty),
		WORLD_TEST(log_dirs_are_measured_by_their_sizes),
		WORLD_TEST(a_note_names_a_broker_with_small_disks),
		WORLD_TEST(a_note_counts_the_partitions_that_could_use_a_new_rack),
	};

	return cmocka_run_group_tests_name("core/plan_layout", tests, NULL, NULL);
}
