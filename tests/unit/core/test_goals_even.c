/* SPDX-License-Identifier: Apache-2.0 */
/* How evenly the goals spread replicas and leaders. tests/long/plans/even has large clusters. */
#include "goal_world.h"
#include "src/core/goals/context.h"
#include "tests/lib/unit.h"

static void empty_partitions_spread_by_count(void **state)
{
	(void)state;
	given("----", "1 1 1 1 1 1 2 3 4", 0);
	partition(6)->bytes = partition(7)->bytes = 1000;
	make(GOAL_DRAIN, "1");
	for (int id = 2; id <= 4; id++)
		assert_int_equal(entries_with(id, 1), 2);
}

static void empty_partitions_spread_over_log_dirs_too(void **state)
{
	(void)state;
	given("--", "1 1 1 2/d2", 0);
	fixture_plan_dirs(fp, 2, 10000);
	partition(3)->bytes = 10;
	expect(GOAL_DRAIN, "1", "t0=2/d1 t1=2/d2 t2=2/d1");
}

static void replicas_are_counted_if_a_broker_reports_no_sizes(void **state)
{
	(void)state;
	given("---", "1 2 3 3", 10);
	fixture_plan_broker(fp, 3)->n_dirs = 0;
	expect(GOAL_DRAIN, "1", "t0=2 warning:planned-by-count");
}

static void a_new_broker_gets_small_replicas_if_no_others_may_move(void **state)
{
	given("---", "1,2 2,1 1,2 2,1", 1);
	fixture_plan_topic(fp, "u", "1,2 2,1 1,2 2,1 1,2 2,1 1,2 2,1", 1000000);
	make(GOAL_ADD, "3 --exclude-topic u");
	assert_int_equal(entries_with(3, 2), 4);
}

static void a_drain_heaps_no_small_replicas_on_a_light_broker(void **state)
{
	given("----", "1 1 1 1 1 1 1 1 1 1 1 1", 100);
	fixture_plan_topic(fp, "u", "2 2 2 2 2 2 3 3 3 3 3 3", 1000);
	fixture_plan_topic(fp, "v", "4 4 4 4 4 4", 500);
	make(GOAL_DRAIN, "1");
	assert_in_range(entries_with(4, 1), 4, 5);
}

static void a_small_selected_topic_gets_even_next_to_a_large_one(void **state)
{
	given("--", "1 1 1 1", 1);
	for (int i = 0; i < 4; i++)
		partition(i)->bytes = 10 * (i + 1);
	fixture_plan_topic(fp, "u", "1 2", 1000000000);
	strset_fill(&selection, (const char *[]){ "t" }, 1);
	make(GOAL_REBALANCE, "");
	assert_int_equal(entries_with(2, 1), 2);
}

static void a_copy_goes_to_the_dir_with_the_most_room_or_the_fewest_bytes(void **state)
{
	(void)state;
	given("--", "1 2", 10);
	fixture_plan_dirs(fp, 2, 0);
	expect(GOAL_DRAIN, "1", "t0=2/d2");
	fixture_plan_dirs(fp, 2, 1000);
	fixture_plan_broker(fp, 2)->volume[0] = 2000;
	expect(GOAL_DRAIN, "1", "t0=2/d1");
}

static void leaders_pass_along_a_chain_but_not_to_a_lagging_replica(void **state)
{
	(void)state;
	given("---", "1 1,2 2,3", 10);
	expect(GOAL_SPREAD_LEADERS, "", "t1=2,1 t2=3,2");
	partition(2)->out_of_sync = 2;
	expect(GOAL_SPREAD_LEADERS, "", "info:nothing-to-do");
}

static void a_new_broker_gets_its_share_of_bytes_leaders_and_empty_partitions(void **state)
{
	(void)state;
	given("---", "1,2 2,1 1,2", 10);
	fixture_plan_topic(fp, "u", "2,1 1,2 2,1", 0);
	make(GOAL_ADD, "3");
	assert_int_equal(entries_with(3, 2), 4);
	assert_int_equal(entries_with(3, 1), 2);
}

static void a_balance_comes_as_near_as_it_can(void **state)
{
	(void)state;
	given("--", "1 1", 10);
	partition(0)->bytes = 1000;
	expect(GOAL_ADD, "2", "t1=2");
}

static void given_in_two_dirs(const char *assignment, const int64_t *sizes)
{
	given("-", assignment, 1);
	fixture_plan_dirs(fp, 2, 0);
	for (int i = 0; sizes[i] > 0; i++)
		partition(i)->bytes = sizes[i];
}

static void no_replicas_swap_for_a_negligible_gain(void **state)
{
	given_in_two_dirs("1 1 1 1/d2 1/d2 1/d2 1/d2",
		(int64_t[]){ 1002532, 1002288, 1161, 3006470, 1002470, 1002348, 1161, 0 });
	expect(GOAL_BALANCE_DIRS, "1", "t4=1/d1");
}

/* Each broker has too few replicas to even out its log dirs, so no search ends early. */
static void the_brokers_share_the_steps_of_a_balance_of_log_dirs(void **state)
{
	struct goal goal;

	fp = fixture_plan_new(30);
	fixture_plan_dirs(fp, 12, 0);
	fixture_plan_fill(fp, 10, 30, 1, 1000000);
	plan = plan_new();
	assert_true(goal_parse(&goal, GOAL_BALANCE_DIRS, "1-30", plan->ar, NULL));
	struct plan_facts facts = { .cl = fixture_plan_apply(fp) };
	struct goal_context gc = { .plan = plan, .goal = &goal, .fa = &facts, .cl = facts.cl };

	goal_move_dirs(&gc);
	/* A balance has at most five searches, and each has the 400,000 steps of three brokers. */
	assert_in_range(gc.n_dir_steps, 1, 6500000);
}

static void a_replica_changes_its_broker_only_for_a_real_gain(void **state)
{
	given("--", "1 2 2", 1000000);
	partition(1)->bytes = 1000060;
	expect(GOAL_REBALANCE, "", "info:nothing-to-do");
	partition(1)->bytes = 1200000;
	expect(GOAL_REBALANCE, "", "t2=1");
}

static void a_replica_that_is_moving_between_dirs_counts_at_its_target(void **state)
{
	(void)state;
	given("-", "1 1", 100);
	fixture_plan_dirs(fp, 2, 0);
	partition(0)->future = 1;
	expect(GOAL_BALANCE_DIRS, "1", "info:nothing-to-do");
	expect(GOAL_DRAIN_DIR, "1:/d1", "t1=1/d2 warning:left-out");
}

static void the_totals_of_the_leaders_come_second_to_a_selected_topic(void **state)
{
	(void)state;
	given("--", "1,2 1,2 1,2", 10);
	fixture_plan_topic(fp, "u", "1,2", 10);
	strset_fill(&selection, (const char *[]){ "u" }, 1);
	expect(GOAL_SPREAD_LEADERS, "", "u0=2,1");
	fixture_plan_topic(fp, "u", "1,2 1,2", 10);
	make(GOAL_SPREAD_LEADERS, "");
	assert_int_equal(plan->n, 1);
	assert_int_equal(entries_with(2, 1), 1);
}

static void balancing_leaves_an_unnamed_empty_broker_empty(void **state)
{
	(void)state;
	given("----", "1 1 1 2 2 2", 10);
	make(GOAL_ADD, "3");
	assert_int_equal(entries_with(3, 1), 2);
	assert_int_equal(entries_with(4, 1), 0);
	assert_false(plan_has_finding(plan, SEVERITY_WARNING));
	fixture_plan_topic(fp, "t", "1,2 1,2 1,2 1,2 1,2 1,2", 10);
	make(GOAL_SPREAD_LEADERS, "");
	assert_int_equal(entries_with(2, 1), 3);
	assert_false(plan_has_finding(plan, SEVERITY_WARNING));
}

static void select_topic(const char *name)
{
	strset_fill(&selection, &name, 1);
}

/* How many partitions of the topic have the broker among their first `n` replicas after the plan.
 */
static int ends_with(const char *topic, int32_t broker, size_t n)
{
	const struct topic *tp = cluster_topic_find(fixture_plan_apply(fp), topic);
	int count = 0;

	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
		const struct plan_entry *entry = plan_find(plan, topic, pt->id);

		count += ids_has(entry ? entry->replicas : pt->ids, n, broker);
	}
	return count;
}

static void the_leaders_of_a_selected_topic_are_spread_although_the_totals_are_even(void **state)
{
	(void)state;
	given("---", "2,1 2,1 2,1 3,1 3,1 3,1", 10);
	fixture_plan_topic(fp, "hot", "1,2,3 1,2,3 1,2,3", 10);
	select_topic("hot");
	make(GOAL_SPREAD_LEADERS, "");
	for (int32_t id = 1; id <= 3; id++)
		assert_int_equal(ends_with("hot", id, 1), 1);
}

static void a_new_broker_gets_only_its_share_of_a_selected_topic(void **state)
{
	(void)state;
	given("----", "1,2,3 1,2,3 1,2,3", 1000);
	fixture_plan_topic(fp, "hot", "1,2 2,3 3,1 1,2 2,3 3,1", 10);
	select_topic("hot");
	make(GOAL_ADD, "4");
	for (int32_t id = 1; id <= 4; id++)
		assert_int_equal(ends_with("hot", id, 2), 3);
}

static void a_rebalance_keeps_to_its_limits(void **state)
{
	given("----", "1 1 1 1 1 1 1 2 3", 10);
	make(GOAL_REBALANCE, "");
	assert_int_equal(plan->n, 4);
	assert_int_equal(entries_with(4, 1), 0);
	make(GOAL_REBALANCE, "--exclude-brokers 3");
	assert_int_equal(entries_with(2, 1), 3);
	assert_int_equal(plan->n, 3);
	make(GOAL_REBALANCE, "--max-bytes 25");
	assert_int_equal(plan->n, 2);
	make(GOAL_REBALANCE, "--tolerance 100");
	assert_int_equal(plan->n, 1);
	make(GOAL_REBALANCE, "--to 4");
	assert_int_equal(entries_with(4, 1), plan->n);
	assert_true(plan->n > 0);
	clean_up(state);
	given("--", "1 1 1 2", 10);
	fixture_plan_broker(fp, 1)->n_dirs = 0;
	expect(GOAL_REBALANCE, "--max-bytes 25", "error:sizes-unknown warning:planned-by-count");
}

static void selected_topics_of_one_partition_even_out_the_totals(void **state)
{
	given("--", "1", 10);
	fixture_plan_topic(fp, "u", "1", 10);
	strset_fill(&selection, (const char *[]){ "t", "u" }, 2);
	make(GOAL_ADD, "2");
	assert_int_equal(plan->n, 1);
}

static void each_selected_topic_becomes_even_although_the_totals_are(void **state)
{
	given("--", "1 1 1 1", 10);
	fixture_plan_topic(fp, "u", "2 2 2 2", 10);
	fixture_plan_topic(fp, "v", "2 2 2 2", 0);
	expect(GOAL_REBALANCE, "--exclude-topic v", "info:nothing-to-do");
	strset_fill(&selection, (const char *[]){ "t", "u", "v" }, 3);
	make(GOAL_REBALANCE, "");
	assert_int_equal(ends_with("t", 1, 1), 2);
	assert_int_equal(ends_with("u", 1, 1), 2);
	assert_int_equal(ends_with("v", 1, 1), 2);
	assert_int_equal(plan->n_findings, 0);
}

/* Each topic has a large and a small partition on half of the brokers. The totals are even. */
static void many_selected_topics_move_only_their_small_replicas(void **state)
{
	enum { BROKERS = 24, TOPICS = 100 };
	char names[TOPICS][8];
	const char *selected[TOPICS];

	fp = fixture_plan_new(BROKERS);
	for (int t = 0; t < TOPICS; t++) {
		str_printf(names[t], sizeof(names[t]), "t%d", t);
		selected[t] = names[t];
		for (int p = 0; p < BROKERS; p++)
			*fixture_plan_partition(fp, names[t], p) =
				(struct fixture_partition){ .replicas = { 1 + p / 2 * 2 + t % 2 },
					.n_replicas = 1,
					.bytes = p % 2 ? 100 : 1000 };
	}
	strset_fill(&selection, selected, TOPICS);
	make(GOAL_REBALANCE, "");
	assert_int_equal(plan->n_findings, 0);
	assert_int_equal(plan->n, TOPICS * BROKERS / 2);
	for (size_t i = 0; i < plan->n; i++)
		assert_int_equal(plan->v[i].partition % 2, 1);
}

static int random_below(int n)
{
	static uint32_t state;

	state = state * 1664525 + 1013904223;
	return (int)(state >> 16) % n;
}

static void assert_even(const char *topic, int n_brokers, size_t n_first)
{
	int least = INT32_MAX, most = 0;

	for (int32_t id = 1; id <= n_brokers; id++) {
		int n = ends_with(topic, id, n_first);

		least = n < least ? n : least;
		most = n > most ? n : most;
	}
	assert_in_range(most - least, 0, 1);
}

static void random_topics_end_with_even_replicas_and_leaders(void **state)
{
	static const char *const names[] = { "t", "u", "v" };

	for (int trial = 0; trial < 10; trial++) {
		int n_brokers = 4 + random_below(7);
		uint8_t factor = 1 + random_below(3);

		fp = fixture_plan_new(n_brokers);
		for (int32_t id = 1; id < n_brokers; id++)
			*fixture_plan_partition(fp, "other", id - 1) =
				(struct fixture_partition){ { id }, .n_replicas = 1,
					.bytes = random_below(5000) };
		for (int t = 0; t < 3; t++)
			for (int p = random_below(20); p >= 0; p--) {
				struct fixture_partition *pt =
					fixture_plan_partition(fp, names[t], p);

				*pt = (struct fixture_partition){ .bytes = 100 * t };
				for (int first = random_below(3); pt->n_replicas < factor;
					pt->n_replicas++)
					pt->replicas[pt->n_replicas] =
						1 + (first + pt->n_replicas) % 3;
			}
		strset_fill(&selection, names, 3);
		make(GOAL_ADD,
			(const char *[]){ "4", "5", "6", "7", "8", "9", "10" }[n_brokers - 4]);
		for (int t = 0; t < 3; t++) {
			assert_even(names[t], n_brokers, (size_t)factor);
			assert_even(names[t], n_brokers, 1);
		}
		clean_up(state);
	}
}

static void a_topic_is_even_by_bytes_unless_its_partitions_are_alike(void **state)
{
	given("--", "1 1 1 2", 100);
	select_topic("t");
	set_sizes((int64_t[]){ 100, 100, 100, 300 }, 4);
	expect(GOAL_REBALANCE, "", "info:leaders-not-balanced info:nothing-to-do");
	clean_up(state);
	given("--", "1 1 2", 100);
	fixture_plan_topic(fp, "u", "2", 100);
	select_topic("t");
	set_sizes((int64_t[]){ 103, 102, 100 }, 3);
	expect(GOAL_REBALANCE, "", "info:nothing-to-do");
}

static void a_topic_moves_evenly_to_brokers_and_keeps_what_is_there(void **state)
{
	given("----", "1 1 3 2", 10);
	fixture_plan_topic(fp, "u", "4 4 4", 1000);
	select_topic("t");
	make(GOAL_TO, "2,4");
	assert_int_equal(plan->n, 3);
	assert_int_equal(ends_with("t", 4, 1), 2);
	fixture_plan_topic(fp, "t", "1,3 1,3 3,1 3,1", 10);
	make(GOAL_TO, "2,4");
	assert_int_equal(ends_with("t", 4, 1), 2);
	expect(GOAL_TO, "2", "error:cannot-place");
}

static void a_balance_of_one_broker_is_not_called_met(void **state)
{
	given("--", "1,2 1,2 1", 10);
	expect(GOAL_REBALANCE, "--exclude-brokers 1,2", "warning:not-balanced info:nothing-to-do");
	expect(GOAL_SPREAD_LEADERS, "--exclude-brokers 1",
		"warning:not-balanced info:nothing-to-do");
}

/* Brokers 4 to 6 lower the mean, and can't take a leader. */
static void leaders_end_even_outside_the_band_too(void **state)
{
	given("------", "3,1,2 3,1,2 3,1,2 3,1,2 3,1 3,1 3,1 3,1 1 2 4 5 6", 10);
	make(GOAL_DEMOTE, "3");
	assert_int_equal(ends_with("t", 1, 1), 5);
	clean_up(state);
	given("-----", "1,2 1,2 1,2 1,2 1,2 1,2 1,2 1,2 1,2 1,2 3 4 5", 10);
	make(GOAL_SPREAD_LEADERS, NULL);
	assert_int_equal(ends_with("t", 1, 1), 5);
	select_topic("t");
	make(GOAL_SPREAD_LEADERS, NULL);
	assert_int_equal(ends_with("t", 1, 1), 5);
}

static void an_unreachable_balance_is_not_called_met(void **state)
{
	given("--", "1 2 2", 1000);
	expect(GOAL_REBALANCE, "", "info:nothing-to-do");
	assert_null(strstr(plan->findings->text, "already met"));
	partition(0)->bytes = 2000;
	expect(GOAL_REBALANCE, "", "info:nothing-to-do");
	assert_non_null(strstr(plan->findings->text, "already met"));
}

static void a_balance_copies_nothing_that_would_stop_its_clients(void **state)
{
	given("---", "1 1 1 2 2 2", 10);
	fixture_plan_topic(fp, "u", "1,2 2,1 1,2", 10);
	for (int32_t id = 1; id <= 3; id++)
		fixture_plan_broker(fp, id)->min_isr = 2;
	make(GOAL_ADD, "3");
	assert_int_equal(ends_with("t", 3, 1), 0);
	assert_int_equal(ends_with("u", 3, 2), 3);
	assert_non_null(strstr(plan->findings->text, "6 partitions with fewer replicas than"));
	for (int32_t id = 1; id <= 3; id++)
		fixture_plan_broker(fp, id)->version = "3.6";
	make(GOAL_ADD, "3");
	assert_int_equal(plan->n_findings, 0);
}

static void the_small_copies_of_a_topic_take_turns_in_the_log_dirs(void **state)
{
	int n_in_first = 0;

	given("--", "1 1 1 1 1 1 1 1", 10);
	fixture_plan_dirs(fp, 2, 0);
	fixture_plan_topic(fp, "u", "2/d2 2/d2 2/d2 2/d2 2/d2 2/d2 2/d2 2/d2", 100000);
	make(GOAL_DRAIN, "1");
	for (size_t i = 0; i < plan->n; i++)
		n_in_first += str_same(plan_dir(&plan->v[i], 0), "/d1");
	assert_int_equal(plan->n, 8);
	assert_int_equal(n_in_first, 4);
}

static void new_leaders_even_out_the_bytes_that_they_lead(void **state)
{
	given("--", "1,2 1,2", 1000);
	fixture_plan_topic(fp, "u", "2,1 2,1", 1);
	make(GOAL_SPREAD_LEADERS, "");
	assert_int_equal(ends_with("t", 1, 1), 1);
	assert_int_equal(ends_with("u", 1, 1), 1);
}

/* Why the drain of broker 1 gives the first partition of topic t to this broker. */
static enum plan_reason reason_for(int32_t broker)
{
	struct plan_marks reasons = { 0 };
	struct goal goal;

	plan_free(&plan);
	plan = plan_new();
	assert_true(goal_parse(&goal, GOAL_DRAIN, "1", plan->ar, NULL));
	goal_plan_around(
		plan, &goal, &(struct plan_facts){ .cl = fixture_plan_apply(fp) }, NULL, &reasons);
	enum plan_reason reason = plan_marks_reason(&reasons, "t", 0, broker);

	mem_free(&reasons.v);
	return reason;
}

static void a_copy_has_the_reason_that_chose_its_broker(void **state)
{
	given("----", "4,1", 1000);
	fixture_plan_topic(fp, "u", "2", 9000);
	fixture_plan_topic(fp, "v", "3", 5000);
	assert_int_equal(reason_for(3), REASON_EVEN_BYTES);
	partition(0)->bytes = 1;
	fixture_plan_topic(fp, "v", "3 3 3 3", 1000);
	assert_int_equal(reason_for(2), REASON_EVEN_COUNTS);
	clean_up(state);
	given("----", "4,1 4,2 4,2 4,2 4,2 4,2 4,3 4,3", 1000);
	fixture_plan_topic(fp, "u", "3", 1000);
	fixture_plan_topic(fp, "v", "3 3", 1000);
	assert_int_equal(reason_for(3), REASON_EVEN_TOPIC);
}

static const struct CMUnitTest tests[] = {
	TEST(empty_partitions_spread_by_count),
	TEST(empty_partitions_spread_over_log_dirs_too),
	TEST(replicas_are_counted_if_a_broker_reports_no_sizes),
	TEST(a_new_broker_gets_small_replicas_if_no_others_may_move),
	TEST(a_drain_heaps_no_small_replicas_on_a_light_broker),
	TEST(a_small_selected_topic_gets_even_next_to_a_large_one),
	TEST(a_copy_goes_to_the_dir_with_the_most_room_or_the_fewest_bytes),
	TEST(leaders_pass_along_a_chain_but_not_to_a_lagging_replica),
	TEST(a_new_broker_gets_its_share_of_bytes_leaders_and_empty_partitions),
	TEST(a_balance_comes_as_near_as_it_can),
	TEST(no_replicas_swap_for_a_negligible_gain),
	TEST(the_brokers_share_the_steps_of_a_balance_of_log_dirs),
	TEST(a_replica_changes_its_broker_only_for_a_real_gain),
	TEST(a_replica_that_is_moving_between_dirs_counts_at_its_target),
	TEST(the_totals_of_the_leaders_come_second_to_a_selected_topic),
	TEST(balancing_leaves_an_unnamed_empty_broker_empty),
	TEST(the_leaders_of_a_selected_topic_are_spread_although_the_totals_are_even),
	TEST(a_new_broker_gets_only_its_share_of_a_selected_topic),
	TEST(a_rebalance_keeps_to_its_limits),
	TEST(selected_topics_of_one_partition_even_out_the_totals),
	TEST(each_selected_topic_becomes_even_although_the_totals_are),
	TEST(many_selected_topics_move_only_their_small_replicas),
	TEST(random_topics_end_with_even_replicas_and_leaders),
	TEST(a_topic_is_even_by_bytes_unless_its_partitions_are_alike),
	TEST(a_topic_moves_evenly_to_brokers_and_keeps_what_is_there),
	TEST(a_balance_of_one_broker_is_not_called_met),
	TEST(leaders_end_even_outside_the_band_too),
	TEST(an_unreachable_balance_is_not_called_met),
	TEST(a_balance_copies_nothing_that_would_stop_its_clients),
	TEST(the_small_copies_of_a_topic_take_turns_in_the_log_dirs),
	TEST(new_leaders_even_out_the_bytes_that_they_lead),
	TEST(a_copy_has_the_reason_that_chose_its_broker),
};

UNIT_MAIN()
{
	return cmocka_run_group_tests_name("core/goals_even", tests, NULL, NULL);
}
