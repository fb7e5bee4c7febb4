/* SPDX-License-Identifier: Apache-2.0 */
/* Narrow rounds read less than wide ones, and show the same. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "core/rates/full_dirs.h"
#include "core/rates/rates.h"
#include "core/rounds/narrow.h"
#include "tests/lib/fixture_traffic.h"
#include "tests/lib/unit.h"

enum { ROUND_S = 10, MINUTE_S = 60, SETTLED_S = 120 };

static const char *const orders = "orders";
static struct flow *fl;
static const struct cluster *cl;
static struct flow_group *billing;
static int32_t second_leader;
static bool has_unsized_dir;

static void report_sizes(int32_t id)
{
	struct event *ev =
		event_of_broker(EV_DISKS, id, NULL, (mono_ms){ fl->fx->at }, fixture_now(fl->fx));
	struct disks *ds = ev->u.disks = disks_new();

	if (has_unsized_dir)
		disks_add_dir(ds, "/a", 0, -1, -1);
	disks_add_topic(ds, disks_add_dir(ds, "/d", 0, fl->volume, flow_usable(fl)), orders);
	for (int i = 0; i < FLOW_PARTITIONS; i++)
		disks_add_replica(ds, i, false, flow_size(fl, i), 0);
	disks_finish(ds);
	model_apply(fl->fx->md, ev);
}

/* The lines of the fixture take time, in which nothing is written. */
static void poll_metadata(void)
{
	int64_t at = fl->fx->at;

	flow_leaders(fl, second_leader, 1);
	fl->fx->at = at;
	model_set_clock(fl->fx->md, (mono_ms){ at });
}

/* As the session, which requests a whole report unless the round spares it. */
static void watch(int seconds)
{
	const struct need_list *needs = &fl->declared.merged;

	for (; seconds > 0; seconds -= ROUND_S) {
		flow_pass(fl, ROUND_S);
		poll_metadata();
		bool spares = rounds_spare_sizes(&fl->limits, cl, needs) &&
			round_is_narrow(&fl->limits, cl, needs, true, fixture_now(fl->fx));

		for (size_t i = 0; i < cl->n_brokers; i++)
			if (!spares || broker_needs_reports(cl->brokers[i], needs))
				report_sizes(cl->brokers[i]->id);
		flow_round(fl);
		for (size_t i = 0; spares && i < cl->n_brokers; i++)
			if (cl->brokers[i]->disks->is_outdated)
				report_sizes(cl->brokers[i]->id);
	}
}

/* Ends with a wide round. */
static void begin(bool is_narrow, unsigned facts)
{
	if (fl)
		flow_free(&fl);
	fl = flow_new();
	cl = fixture_cluster(fl->fx);
	fixture_said(fl->fx, "asked");
	second_leader = 2;
	has_unsized_dir = false;
	fl->limits.narrow_from = is_narrow;
	fl->need = (struct need){ .facts = NEED_AGES | NEED_PAST | facts,
		.every = TRAFFIC_ON_VIEW_MS,
		.topics = &orders,
		.n_topics = 1 };
	fl->volume = INT64_C(100) * 1000 * 1000 * 1000;
	billing = flow_group(fl, "billing");
	flow_pass(fl, 3); /* so that a commit is older than each round */
	watch(SETTLED_S);
	while (cl->traffic->is_narrow)
		watch(ROUND_S);
	assert_int_equal(flow_find(fl, "billing")->state, GROUP_OK);
	if (is_narrow && facts == NEED_SIZES)
		assert_true(rounds_spare_sizes(&fl->limits, cl, &fl->declared.merged));
	fl->n_subjects[TRAFFIC_ENDS] = 0;
}

static int tear_down(void **unused)
{
	flow_free(&fl);
	return 0;
}

/* ---- groups ---- */

static void a_group_that_keeps_up_costs_one_log_between_wide_rounds(void **unused)
{
	begin(true, 0);
	billing->seen = 0;
	watch(5 * MINUTE_S);
	assert_int_equal(
		fl->n_subjects[TRAFFIC_ENDS], 5 * (FLOW_PARTITIONS - 1) + 5 * MINUTE_S / ROUND_S);
	assert_int_equal(billing->seen, 1 << GROUP_OK);
	watch(40);
	assert_in_range(flow_find(fl, "billing")->sum.behind, 0, 6000);
	assert_in_range(group_rates_of(flow_find(fl, "billing")).read, 290, 310);
}

static void the_lag_on_view_is_read_in_each_round(void **unused)
{
	begin(true, NEED_CURRENT_LAG);
	watch(30);
	assert_true(cl->traffic->is_narrow);
	assert_int_equal(flow_find(fl, "billing")->parts->log->range.end, fl->end[0]);
	assert_int_equal(flow_find(fl, "billing")->parts->offset, billing->committed[0]);
}

static void a_need_for_all_logs_keeps_the_rounds_wide(void **unused)
{
	const unsigned facts[] = { NEED_LAG, NEED_RATES, NEED_FILLING, NEED_FORECAST };

	for (size_t i = 0; i < sizeof(facts) / sizeof(*facts); i++) {
		begin(true, facts[i]);
		watch(30);
		assert_int_equal(fl->n_subjects[TRAFFIC_ENDS], 3 * FLOW_PARTITIONS);
	}
}

static void the_check_of_a_deletion_gets_wide_rounds(void **unused)
{
	begin(true, NEED_OFFSETS);
	fl->need.every = 0;
	watch(ROUND_S);
	assert_false(cl->traffic->is_narrow);
}

static void a_round_soon_after_another_reads_no_more_offsets(void **unused)
{
	begin(true, 0);
	watch(ROUND_S);
	fl->n_subjects[TRAFFIC_ENDS] = 0;
	flow_pass(fl, 1);
	flow_round(fl);
	assert_int_equal(fl->n_subjects[TRAFFIC_ENDS], 0);
}

static void a_silent_leader_leaves_no_old_lag(void **unused)
{
	begin(true, 0);
	billing->stuck = 1;
	fl->silent_broker = 2;
	watch(30);
	assert_int_equal(flow_find(fl, "billing")->parts[1].lag, -1);
}

static void get_stuck(void)
{
	billing->stuck = 1;
}

static void leave(void)
{
	billing->n_members = billing->commit_every_s = 0;
}

static void keep_restarting(void)
{
	billing->restart_every_s = 8;
}

static void slow_down(void)
{
	billing->reads_per_s = 50;
}

static void open_transaction(void)
{
	fl->open_transaction = fl->end[0];
}

static void lose_records(void)
{
	billing->stuck = 1;
	fl->start[1] = fl->end[1] += 5000;
}

static void write_faster_than_it_reads(void)
{
	billing->reads_per_s = 110;
	fl->writes_per_s[0] = fl->writes_per_s[1] = fl->writes_per_s[2] = 300;
}

static void write_faster_to_one_partition(void)
{
	billing->reads_per_s = 110;
	fl->writes_per_s[2] = 300;
}

/* The fault begins `after` seconds after a wide round. */
static int seconds_until(enum group_state state, void (*fault)(void), bool is_narrow, int after)
{
	int seconds = 0;

	begin(is_narrow, 0);
	watch(after);
	fault();
	for (; flow_find(fl, "billing")->state != state; seconds += ROUND_S) {
		assert_true(seconds < 5 * MINUTE_S);
		watch(ROUND_S);
	}
	return seconds;
}

static void assert_late_by_at_most(int seconds, enum group_state state, void (*fault)(void))
{
	for (int after = 0; after < MINUTE_S; after += ROUND_S) {
		int wide = seconds_until(state, fault, false, after);

		assert_in_range(seconds_until(state, fault, true, after), 0, wide + seconds);
	}
}

static void no_alarm_of_a_group_comes_later(void **unused)
{
	assert_late_by_at_most(0, GROUP_STUCK, get_stuck);
	assert_late_by_at_most(0, GROUP_BLOCKED, open_transaction);
	assert_late_by_at_most(0, GROUP_LOSING_DATA, lose_records);
	assert_late_by_at_most(0, GROUP_REBALANCING, keep_restarting);
}

static void a_reader_that_stops_or_slows_down_shows_no_later(void **unused)
{
	assert_late_by_at_most(0, GROUP_STOPPED, leave);
	assert_late_by_at_most(0, GROUP_SLOW, slow_down);
}

static void producers_that_outrun_a_reader_show_no_later(void **unused)
{
	assert_late_by_at_most(0, GROUP_SLOW, write_faster_than_it_reads);
}

static void one_hot_partition_shows_with_the_next_wide_round(void **unused)
{
	assert_late_by_at_most(MINUTE_S, GROUP_SLOW, write_faster_to_one_partition);
}

/* ---- sizes ---- */

static int64_t bytes_per_s(void)
{
	return rate_whole(
		rate_of_bytes(cl, cluster_topic_find(cl, orders), NULL, WINDOW_RECENT).per_s);
}

static void assert_current_size(void)
{
	int64_t size = flow_size(fl, 0) + flow_size(fl, 1) + flow_size(fl, 2);

	assert_int_equal(cluster_topic_find(cl, orders)->size_bytes, 2 * size);
	assert_int_equal(cl->brokers[0]->disks->dirs->size_bytes, size);
}

static void the_sizes_on_view_are_current_without_a_whole_report(void **unused)
{
	begin(true, NEED_SIZES);
	wall_ms reported = cl->brokers[0]->disks_seen;

	fl->writes_per_s[0] = 400;
	watch(20);
	assert_int_equal(cl->brokers[0]->disks_seen.ms, reported.ms);
	assert_current_size();
	assert_int_equal(bytes_per_s(), 600000);
	for (int i = 0; i < 8; i++) {
		watch(ROUND_S);
		assert_current_size();
		assert_int_equal(bytes_per_s(), 600000);
	}
}

static void a_topic_that_wakes_up_has_its_rate_within_20_seconds(void **unused)
{
	begin(true, NEED_SIZES);
	fl->writes_per_s[0] = fl->writes_per_s[1] = fl->writes_per_s[2] = 0;
	watch(5 * MINUTE_S + 20);
	fl->writes_per_s[0] = 100;
	watch(20);
	assert_true(cl->traffic->is_narrow);
	assert_int_equal(bytes_per_s(), 100000);
}

static void a_deleted_segment_brings_a_whole_report(void **unused)
{
	begin(true, NEED_SIZES);
	fl->start[0] = 5000;
	watch(ROUND_S);
	assert_int_equal(cl->brokers[0]->disks_seen.ms, fixture_now(fl->fx).ms);
	assert_current_size();
}

static int seconds_until_disk_alarm(bool is_narrow, int after, size_t n_on_view)
{
	int seconds = 0;

	begin(is_narrow, NEED_SIZES);
	fl->need.n_topics = n_on_view;
	watch(MINUTE_S + after);
	fl->writes_per_s[0] = 30000;
	for (; full_dirs_of(cl).n == 0; seconds += ROUND_S) {
		assert_true(seconds < 5 * MINUTE_S);
		watch(ROUND_S);
	}
	return seconds;
}

static void a_sudden_fill_is_an_alarm_no_later(void **unused)
{
	for (int after = 0; after < MINUTE_S; after += ROUND_S) {
		int wide = seconds_until_disk_alarm(false, after, 0);

		assert_in_range(seconds_until_disk_alarm(true, after, 0), 0, wide);
		assert_in_range(seconds_until_disk_alarm(true, after, 1), 0, wide);
	}
}

static void a_log_dir_without_a_size_hides_the_room_of_no_other(void **unused)
{
	begin(true, NEED_SIZES);
	fl->need.n_topics = 0;
	has_unsized_dir = true;
	for (size_t i = 0; i < cl->n_brokers; i++)
		report_sizes(cl->brokers[i]->id);
	fl->n_subjects[TRAFFIC_SIZES] = 0;
	watch(ROUND_S);
	assert_int_equal(fl->n_subjects[TRAFFIC_SIZES], cl->n_brokers);
}

static void a_broker_that_hangs_has_no_rates_while_it_is_tried_again(void **unused)
{
	begin(true, NEED_SIZES);
	assert_true(broker_has_rates(cl->brokers[0]));
	fixture_said(fl->fx, "link 1 connecting timed-out\n");
	assert_false(broker_has_rates(cl->brokers[0]));
}

static void a_cluster_with_a_fault_spares_no_sizes(void **unused)
{
	begin(true, NEED_SIZES);
	second_leader = -1;
	watch(30);
	assert_false(rounds_spare_sizes(&fl->limits, cl, &fl->declared.merged));
}

#define TEST(name) cmocka_unit_test_teardown(name, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_group_that_keeps_up_costs_one_log_between_wide_rounds),
		TEST(the_lag_on_view_is_read_in_each_round),
		TEST(a_need_for_all_logs_keeps_the_rounds_wide),
		TEST(the_check_of_a_deletion_gets_wide_rounds),
		TEST(a_round_soon_after_another_reads_no_more_offsets),
		TEST(a_silent_leader_leaves_no_old_lag),
		TEST(no_alarm_of_a_group_comes_later),
		TEST(a_reader_that_stops_or_slows_down_shows_no_later),
		TEST(producers_that_outrun_a_reader_show_no_later),
		TEST(one_hot_partition_shows_with_the_next_wide_round),
		TEST(the_sizes_on_view_are_current_without_a_whole_report),
		TEST(a_topic_that_wakes_up_has_its_rate_within_20_seconds),
		TEST(a_deleted_segment_brings_a_whole_report),
		TEST(a_sudden_fill_is_an_alarm_no_later),
		TEST(a_log_dir_without_a_size_hides_the_room_of_no_other),
		TEST(a_broker_that_hangs_has_no_rates_while_it_is_tried_again),
		TEST(a_cluster_with_a_fault_spares_no_sizes),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
