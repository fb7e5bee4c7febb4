/* SPDX-License-Identifier: Apache-2.0 */
/* Fair shares, and the limits of the measures of a layout. */
#include "core/reassign/measures.h"
#include "core/reassign/plan_goal.h"
#include "core/reassign/shares.h"
#include "plan_world.h"
#include "tests/lib/unit.h"

enum { NODES_MAX = 8, FREE = SHARE_UNPLACED };

static struct share_node nodes[NODES_MAX];
static int n_nodes;

/* One digit for each node: the index of the first node of its rack. */
static void use_racks(const char *racks)
{
	n_nodes = (int)strlen(racks);
	for (int i = 0; i < n_nodes; i++)
		nodes[i] = (struct share_node){
			.rack = racks[i] - '0', .takes_part = true, .disks = { .size = -1 }
		};
	shares_fit_brokers(nodes, n_nodes, 0, GOAL_TOLERANCE);
}

static const char *rounded(const double *shares)
{
	const char *text = "";

	for (int i = 0; i < n_nodes; i++)
		text = arena_printf(ar, "%s%s%.0f", text, i ? " " : "", shares[i]);
	return text;
}

static const char *divided(int64_t weight, const int *list, int n, bool is_balance)
{
	struct shares *sh = shares_new(nodes, n_nodes);
	double shares[NODES_MAX];

	shares_add(sh, 7, list, n, is_balance);
	shares_add(sh, weight, list, n, is_balance);
	shares_add(sh, -7, list, n, is_balance);
	shares_divide(sh, shares);
	shares_free(&sh);
	return rounded(shares);
}

static const char *divided_evenly(int64_t total)
{
	double shares[NODES_MAX];

	shares_divide_evenly(nodes, n_nodes, total, shares);
	return rounded(shares);
}

static void use_disk(int node, int64_t size, int64_t stored)
{
	nodes[node].disks = (struct share_disks){
		.size = size, .limit = size * 85 / 100, .least_size = size, .most_size = size
	};
	nodes[node].stored = stored;
}

CLAIM(the_brokers_of_a_small_rack_have_larger_shares)
{
	use_racks("0120");
	assert_string_equal(divided(60, (int[]){ 0, 1, 2 }, 3, true), "30 60 60 30");
	assert_string_equal(divided(60, (int[]){ 0, 1 }, 2, true), "30 30 30 30");
}

CLAIM(outside_a_balance_only_new_replicas_are_free)
{
	use_racks("0123");
	assert_string_equal(divided(60, (int[]){ 0, 1, FREE }, 3, false), "60 60 30 30");
	assert_string_equal(divided(60, (int[]){ 0, 1, 2 }, 3, true), "45 45 45 45");
}

CLAIM(a_node_that_takes_no_part_keeps_its_replica)
{
	use_racks("0123");
	nodes[0].takes_part = false;
	assert_string_equal(divided(60, (int[]){ 0, 1 }, 2, true), "0 20 20 20");
}

CLAIM(a_share_stops_where_a_small_disk_would_be_the_fullest)
{
	use_racks("01");
	use_disk(0, 1000, 600);
	use_disk(1, 4000, 1000);
	shares_fit_brokers(nodes, n_nodes, 1600, GOAL_TOLERANCE);
	assert_string_equal(divided_evenly(1600), "600 1000");
	assert_true(nodes[0].is_stopped);
	assert_false(nodes[1].is_stopped);
}

CLAIM(no_share_is_above_the_limit_while_other_brokers_have_room)
{
	use_racks("01");
	use_disk(0, 1000, 960);
	use_disk(1, 4000, 960);
	shares_fit_brokers(nodes, n_nodes, 1920, 0);
	assert_string_equal(divided_evenly(1920), "850 1070");
	shares_fit_brokers(nodes, n_nodes, 1920, GOAL_TOLERANCE);
	assert_string_equal(divided_evenly(1920), "810 1110");
	shares_fit_brokers(nodes, n_nodes, 4500, GOAL_TOLERANCE);
	assert_string_equal(divided_evenly(4500), "900 3600");
}

CLAIM(other_files_change_the_shares_of_equal_disks_only_at_the_limit)
{
	use_racks("01");
	use_disk(0, 1000, 300);
	use_disk(1, 1000, 300);
	nodes[0].disks.foreign = 500;
	shares_fit_brokers(nodes, n_nodes, 600, 0);
	assert_string_equal(divided_evenly(600), "300 300");
	nodes[0].disks.foreign = 650;
	shares_fit_brokers(nodes, n_nodes, 600, 0);
	assert_string_equal(divided_evenly(600), "200 400");
}

CLAIM(the_rack_mate_of_a_small_disk_takes_the_rest_of_its_rack)
{
	use_racks("0120");
	for (int i = 0; i < 3; i++)
		use_disk(i, 4000, 1000);
	use_disk(3, 600, 0);
	shares_fit_brokers(nodes, n_nodes, 3000, GOAL_TOLERANCE);
	assert_string_equal(divided(1000, (int[]){ 0, 1, 2 }, 3, true), "700 1000 1000 300");
}

CLAIM(a_small_disk_has_an_equal_share_until_it_is_half_full)
{
	use_racks("01");
	use_disk(0, 1000, 0);
	use_disk(1, 4000, 900);
	shares_fit_brokers(nodes, n_nodes, 900, GOAL_TOLERANCE);
	assert_string_equal(divided_evenly(900), "450 450");
	assert_false(nodes[0].is_stopped);
}

CLAIM(log_dirs_get_equally_full_unless_their_sizes_are_close)
{
	use_racks("01");
	use_disk(0, 1000, 0);
	use_disk(1, 4000, 0);
	shares_fit_dirs(nodes, n_nodes, 1500);
	assert_string_equal(divided_evenly(1500), "300 1200");
	use_disk(1, 1090, 0);
	shares_fit_dirs(nodes, n_nodes, 1500);
	assert_string_equal(divided_evenly(1500), "750 750");
}

static const char *band_text(enum measure measure, double ideal, int tolerance)
{
	struct band band = measure_band(measure, ideal, tolerance);

	return arena_printf(ar, "%d-%d", (int)band.low, (int)band.high);
}

CLAIM(a_band_follows_the_tolerance_and_has_the_nearest_whole_numbers)
{
	assert_string_equal(band_text(MEASURE_BYTES, 1000, GOAL_TOLERANCE), "950-1050");
	assert_string_equal(band_text(MEASURE_BYTES, 1000, 10), "990-1010");
	assert_string_equal(band_text(MEASURE_REPLICAS, 1000, 10), "900-1100");
	assert_string_equal(band_text(MEASURE_REPLICAS, 1000, 100), "850-1150");
	assert_string_equal(band_text(MEASURE_LEADERS, 2.5, GOAL_TOLERANCE), "2-3");
	assert_string_equal(band_text(MEASURE_TOPIC, 3.2, GOAL_TOLERANCE), "0-5");
}

CLAIM(a_goal_that_repairs_nothing_may_leave_a_measure_about_as_it_was)
{
	assert_int_equal(measure_limit_after(MEASURE_LED, 1000, GOAL_TOLERANCE, 1), 1100);
	assert_int_equal(measure_limit_after(MEASURE_LED, 1000, GOAL_TOLERANCE, 1.5), 1550);
}

CLAIM(a_large_topic_has_many_bytes_and_many_partitions)
{
	assert_true(measure_topic_is_large(6, 20, 3, 1000));
	assert_false(measure_topic_is_large(5, 20, 3, 1000));
	assert_false(measure_topic_is_large(6, 19, 3, 1000));
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		WORLD_TEST(the_brokers_of_a_small_rack_have_larger_shares),
		WORLD_TEST(outside_a_balance_only_new_replicas_are_free),
		WORLD_TEST(a_node_that_takes_no_part_keeps_its_replica),
		WORLD_TEST(a_share_stops_where_a_small_disk_would_be_the_fullest),
		WORLD_TEST(no_share_is_above_the_limit_while_other_brokers_have_room),
		WORLD_TEST(other_files_change_the_shares_of_equal_disks_only_at_the_limit),
		WORLD_TEST(the_rack_mate_of_a_small_disk_takes_the_rest_of_its_rack),
		WORLD_TEST(a_small_disk_has_an_equal_share_until_it_is_half_full),
		WORLD_TEST(log_dirs_get_equally_full_unless_their_sizes_are_close),
		WORLD_TEST(a_band_follows_the_tolerance_and_has_the_nearest_whole_numbers),
		WORLD_TEST(a_goal_that_repairs_nothing_may_leave_a_measure_about_as_it_was),
		WORLD_TEST(a_large_topic_has_many_bytes_and_many_partitions),
	};

	return cmocka_run_group_tests_name("core/shares", tests, NULL, NULL);
}
