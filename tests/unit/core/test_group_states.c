/* SPDX-License-Identifier: Apache-2.0 */
/* Which state a group gets, how soon, and that it keeps it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/array.h"
#include "core/groups/next.h"
#include "tests/lib/fixture_traffic.h"
#include "tests/lib/unit.h"

#define BIT(state) (1u << GROUP_##state)
#define HARMLESS (BIT(UNKNOWN) | BIT(OK))

static struct flow *fl;
static struct flow_group *billing;

static int set_up(void **unused)
{
	fl = flow_new();
	billing = flow_group(fl, "billing");
	fl->need.facts |= NEED_STANDSTILLS;
	return 0;
}

static int tear_down(void **unused)
{
	flow_free(&fl);
	return 0;
}

static const struct consumer_group *judged(void)
{
	return flow_find(fl, "billing");
}

static dur_ms lasted(void)
{
	return fixture_now(fl->fx).ms - judged()->since.at.ms;
}

static dur_ms until_loss(void)
{
	return group_until_loss(fixture_cluster(fl->fx), judged(), (struct topic_filter){ 0 });
}

static void assert_keeps(enum group_state state, int seconds)
{
	billing->seen = 0;
	flow_watch(fl, seconds);
	assert_int_equal(billing->seen, 1u << state);
}

static void assert_becomes(enum group_state state, int within_s)
{
	billing->seen = 0;
	flow_watch(fl, within_s);
	assert_int_equal(judged()->state, state);
	/* A partition that has just stopped can make its group slow first. */
	assert_int_equal(
		billing->seen & ~(HARMLESS | 1u << state | (state == GROUP_STUCK ? BIT(SLOW) : 0)),
		0);
	assert_keeps(state, 300);
}

static void stop(void)
{
	billing->n_members = billing->commit_every_s = 0;
}

static void write_per_second(int n)
{
	for (int i = 0; i < FLOW_PARTITIONS; i++)
		fl->writes_per_s[i] = n;
}

static void start_again(int commit_every_s, int unwatched_s, bool refuses_tails)
{
	tear_down(NULL);
	set_up(NULL);
	billing->commit_every_s = commit_every_s;
	fl->refuses_tails = refuses_tails;
	flow_pass(fl, unwatched_s);
}

static const int intervals[] = { 1, 5, 7, 10, 13, 30, 45, 60, 100 };

#define EACH_INTERVAL(i) for (size_t i = 0; i < sizeof(intervals) / sizeof(*intervals); i++)

static void a_healthy_group_is_never_worse_at_any_interval_and_phase(void **unused)
{
	EACH_INTERVAL(i)
	for (int phase = 0; phase < 240; phase += 7) {
		start_again(intervals[i], phase, phase % 2);
		flow_watch(fl, 600);
		if (billing->seen & ~HARMLESS || judged()->state != GROUP_OK)
			fail_msg("every %d s, from %d s on: states %x", intervals[i], phase,
				billing->seen);
	}
}

static void a_healthy_group_is_never_worse_under_bursts(void **unused)
{
	EACH_INTERVAL(i)
	for (int phase = 0; phase < 60; phase += 7) {
		start_again(intervals[i], phase, phase % 2);
		for (int turn = 0; turn < 90; turn++) {
			write_per_second(turn % 17 < 2 ? 1000 : turn % 17 == 9);
			flow_watch(fl, 10);
		}
		if (billing->seen & ~HARMLESS)
			fail_msg("every %d s, from %d s on: states %x", intervals[i], phase,
				billing->seen);
	}
}

static void a_healthy_group_is_never_worse_with_a_round_a_minute(void **unused)
{
	EACH_INTERVAL(i)
	{
		start_again(intervals[i], 3, false);
		fl->need.facts = NEED_SUSPECT_PAST;
		for (int minute = 0; minute < 20; minute++) {
			flow_pass(fl, 60);
			flow_round(fl);
		}
		assert_int_equal(billing->seen & ~HARMLESS, 0);
	}
}

static void a_group_on_a_quiet_topic_is_ok(void **unused)
{
	flow_pass(fl, 100);
	write_per_second(0);
	assert_becomes(GROUP_OK, 20);
	assert_int_equal(judged()->sum.behind, 0);
}

static void a_last_transaction_marker_is_no_reason_to_be_stuck(void **unused)
{
	write_per_second(0);
	billing->stuck = 0;
	fl->aborted.to = ++fl->end[0];
	assert_becomes(GROUP_OK, 20);
	assert_int_equal(judged()->sum.lag, 1);
}

static void a_stuck_partition_shows_within_a_minute_or_three_intervals(void **unused)
{
	EACH_INTERVAL(i)
	for (int phase = 0; phase < 10; phase += 3) {
		start_again(intervals[i], 400 + phase, false);
		flow_watch(fl, 60);
		billing->stuck = 1;
		assert_becomes(GROUP_STUCK, intervals[i] <= 10 ? 60 : 4 * intervals[i] + 20);
		assert_true(judged()->parts[1].is_stuck && !judged()->parts[0].is_stuck);
	}
}

static void without_tails_a_stuck_partition_shows_too(void **unused)
{
	fl->refuses_tails = true;
	flow_watch(fl, 60);
	billing->stuck = 1;
	assert_becomes(GROUP_STUCK, 60);
}

static void the_first_start_knows_since_when_a_group_is_stuck(void **unused)
{
	flow_pass(fl, 100);
	billing->stuck = 2;
	flow_pass(fl, 3000);
	flow_watch(fl, 20);
	assert_int_equal(judged()->state, GROUP_STUCK);
	assert_true(judged()->since.exact);
	assert_in_range(lasted(), 3010000, 3030000);
	assert_in_range(judged()->sum.behind, 2900000, 3100000);
}

static void a_group_that_goes_on_is_no_longer_stuck(void **unused)
{
	billing->stuck = 0;
	flow_watch(fl, 120);
	billing->stuck = FLOW_NONE;
	flow_watch(fl, 10);
	assert_keeps(GROUP_OK, 60);
	billing->stuck = 0;
	assert_becomes(GROUP_STUCK, 60);
}

static void a_slow_group_shows_within_a_minute(void **unused)
{
	for (int reads = 10; reads <= 70; reads += 20) {
		start_again(5, 60 + reads % 7, false);
		flow_watch(fl, 60);
		billing->reads_per_s = reads;
		assert_becomes(GROUP_SLOW, 60);
		assert_in_range(group_rates_of(judged()).read, 3 * reads - 5, 3 * reads + 5);
		assert_int_equal(group_time_left(judged(), judged()->sum.lag), NEVER_MS);
	}
}

static void a_group_that_catches_up_knows_when(void **unused)
{
	billing->reads_per_s = 0;
	flow_pass(fl, 1000);
	billing->reads_per_s = 200;
	flow_pass(fl, 20);
	assert_becomes(GROUP_CATCHING_UP, 60);
	assert_in_range(group_time_left(judged(), judged()->sum.lag), 590000, 650000);
	flow_watch(fl, 640);
	assert_keeps(GROUP_OK, 60);
}

static void a_group_without_members_is_stopped_or_idle(void **unused)
{
	flow_watch(fl, 60);
	stop();
	assert_becomes(GROUP_STOPPED, 20);
	assert_in_range(lasted(), 300000, 330000);
	write_per_second(0);
	memcpy(billing->committed, fl->end, sizeof(fl->end));
	flow_watch(fl, 10);
	assert_keeps(GROUP_IDLE, 60);
}

static void one_look_shows_a_group_that_stopped_long_ago(void **unused)
{
	flow_pass(fl, 60);
	stop();
	flow_pass(fl, 600);
	flow_round(fl);
	assert_int_equal(judged()->state, GROUP_STOPPED);
	assert_int_equal(lasted(), 600000);
}

static void one_restart_raises_no_alarm(void **unused)
{
	flow_watch(fl, 60);
	billing->n_members = 0;
	flow_watch(fl, 10);
	billing->n_members = 1;
	billing->generation++;
	billing->state = "PreparingRebalance";
	flow_watch(fl, 10);
	billing->state = "Stable";
	flow_watch(fl, 120);
	assert_int_equal(billing->seen & ~HARMLESS, 0);
}

static void a_member_that_keeps_restarting_shows_although_kafka_says_stable(void **unused)
{
	flow_watch(fl, 60);
	billing->restart_every_s = 2;
	assert_becomes(GROUP_REBALANCING, 40);
	billing->restart_every_s = 0;
	flow_watch(fl, 50);
	assert_keeps(GROUP_OK, 60);
}

static void commits_show_a_restarting_member_that_the_samples_miss(void **unused)
{
	flow_watch(fl, 60);
	billing->restart_every_s = 2;
	assert_becomes(GROUP_REBALANCING, 40);
	billing->n_members = 0;
	assert_keeps(GROUP_REBALANCING, 100);
	flow_watch(fl, 60);
	assert_keeps(GROUP_OK, 60);
}

static void a_group_that_keeps_restarting_is_not_ok_at_first(void **unused)
{
	billing->restart_every_s = 2;
	flow_pass(fl, 600);
	assert_becomes(GROUP_REBALANCING, 40);
	assert_false(billing->seen & 1u << GROUP_OK);
}

static void a_reset_and_its_undo_do_not_revive_a_stopped_group(void **unused)
{
	stop();
	assert_becomes(GROUP_STOPPED, 60);
	billing->committed[0]++;
	assert_keeps(GROUP_STOPPED, 20);
	billing->committed[0]--;
	assert_keeps(GROUP_STOPPED, 60);
}

static void the_first_start_knows_since_when_a_group_rebalances(void **unused)
{
	flow_pass(fl, 600);
	wall_ms begun = fixture_now(fl->fx);

	billing->restart_every_s = 2;
	flow_pass(fl, 600);
	assert_becomes(GROUP_REBALANCING, 40);
	assert_in_range(judged()->since.at.ms, begun.ms, begun.ms + 2000);
}

static void a_rebalance_that_does_not_end_is_not_called_stuck(void **unused)
{
	flow_watch(fl, 60);
	billing->state = "PreparingRebalance";
	billing->commit_every_s = 0;
	assert_becomes(GROUP_REBALANCING, 40);
}

static void a_client_that_commits_without_being_a_member_is_alive(void **unused)
{
	billing->protocol = "";
	billing->n_members = 0;
	billing->commit_every_s = 30;
	flow_pass(fl, 100);
	assert_becomes(GROUP_OK, 60);
	assert_int_equal(judged()->type, GROUP_SIMPLE);
	stop();
	assert_becomes(GROUP_STOPPED, 120);
}

static void retention_that_overtakes_a_group_shows_in_one_look(void **unused)
{
	stop();
	flow_pass(fl, 15);
	fl->start[1] = 500;
	flow_round(fl);
	assert_int_equal(judged()->state, GROUP_LOSING_DATA);
	assert_int_equal(judged()->sum.lost, 500);
	assert_int_equal(judged()->sum.lag, 3 * 1500 - 500);
	assert_int_equal(until_loss(), 0);
}

static void the_clock_says_when_retention_by_time_overtakes_a_group(void **unused)
{
	fixture_said(fl->fx, "topic-config orders retention.ms=3600000");
	flow_watch(fl, 60);
	assert_int_equal(until_loss(), NEVER_MS);
	stop();
	flow_watch(fl, 600);
	assert_in_range(until_loss(), 2990000, 3010000);
}

static void a_reset_does_not_stop_the_clock_of_a_stopped_group(void **unused)
{
	stop();
	flow_watch(fl, 60);
	billing->committed[0] = fl->end[0];
	flow_watch(fl, 60);
	assert_int_equal(judged()->state, GROUP_STOPPED);
	assert_int_not_equal(until_loss(), NEVER_MS);
}

static void the_clock_of_a_slow_group_allows_for_its_progress(void **unused)
{
	fixture_said(fl->fx, "topic-config orders retention.ms=3600000");
	billing->reads_per_s = 50;
	flow_watch(fl, 600);
	assert_in_range(until_loss(), 6400000, 6800000);
}

static void the_clock_also_counts_retention_by_size(void **unused)
{
	stop();
	flow_watch(fl, 100);
	fixture_said(fl->fx,
		"topic-config orders retention.bytes=4000000\n"
		"dir /d\nholds orders 0 size=1000000\nholds orders 2 size=1000000\ndisks 1\n"
		"dir /d\nholds orders 1 size=1000000\ndisks 2");
	assert_in_range(until_loss(), 290000, 310000);
	fixture_said(fl->fx,
		"dir /d\nholds orders 1 size=1000000\n"
		"dir remote://bucket\nholds orders 1 size=1000000000\ndisks 2");
	assert_int_equal(until_loss(), -1);
}

static void a_partition_that_the_group_has_left_counts_for_nothing(void **unused)
{
	billing->unassigned = 2;
	fl->start[2] = 50;
	assert_becomes(GROUP_OK, 30);
	assert_true(judged()->parts[2].is_left);
	assert_int_equal(judged()->sum.lag, 0);
}

static void a_silent_leader_ends_no_alarm(void **unused)
{
	billing->stuck = 1;
	flow_watch(fl, 120);
	fl->silent_broker = 2;
	assert_keeps(GROUP_STUCK, 30);
	fl->silent_broker = 0;
	assert_keeps(GROUP_STUCK, 30);
	fl->start[1] = 10;
	assert_keeps(GROUP_LOSING_DATA, 30);
	fl->silent_broker = 2;
	assert_keeps(GROUP_LOSING_DATA, 30);
}

static void a_group_that_waited_for_its_coordinator_is_not_stuck(void **unused)
{
	flow_watch(fl, 60);
	billing->commit_every_s = 0;
	flow_leaders(fl, 2, -1);
	flow_watch(fl, 300);
	flow_leaders(fl, 2, 2);
	flow_round(fl);
	billing->commit_every_s = 5;
	flow_watch(fl, 60);
	assert_int_equal(billing->seen & ~HARMLESS, BIT(BLOCKED));
	assert_int_equal(judged()->state, GROUP_OK);
}

static void only_the_start_and_end_of_an_alarm_are_transitions(void **unused)
{
	const struct transitions *all = &fixture_cluster(fl->fx)->transitions;

	flow_watch(fl, 60);
	uint64_t before = all->end;

	billing->reads_per_s = 10;
	flow_watch(fl, 100);
	assert_int_equal(all->end, before);
	billing->restart_every_s = 2;
	flow_watch(fl, 100);
	assert_int_equal(all->end, before + 1);
}

static void rebalance_to(int n_members)
{
	billing->n_members = n_members;
	billing->restart_every_s = 1;
	flow_pass(fl, 1);
	billing->restart_every_s = 0;
}

static void the_time_before_a_restart_is_no_commit_interval(void **unused)
{
	flow_pass(fl, 5);
	stop();
	rebalance_to(0);
	flow_pass(fl, 3600);
	billing->commit_every_s = 1;
	rebalance_to(1);
	billing->commit_every_s = 0;
	assert_becomes(GROUP_STUCK, 200);
}

static void held_records_show_before_the_min_isr_is_read(void **unused)
{
	fixture_said(fl->fx,
		"lives 1 2\n"
		"says " OFFSETS_TOPIC " 0 leader=1 replicas=1,2 isr=1,2\n"
		"says orders 0 leader=1 replicas=1,2 isr=1\n"
		"says orders 1 leader=2 replicas=1,2 isr=1,2\n"
		"says orders 2 leader=1 replicas=1,2 isr=1,2\n"
		"metadata 1 all controller=1");
	flow_pass(fl, 10);
	fl->unreplicated = 7;
	flow_round(fl);
	assert_true(cluster_partition_find(fixture_cluster(fl->fx), "orders", 0)->flags &
		PT_MIN_UNKNOWN);
	assert_int_equal(judged()->parts[0].blocker, BLOCKED_BY_MIN_ISR);
}

/* The member stays, and commits nothing. */
static void pause_for(int seconds, void (*wait)(struct flow *fl, int seconds))
{
	int interval = billing->commit_every_s;

	billing->commit_every_s = 0;
	wait(fl, seconds);
	billing->commit_every_s = interval;
	wait(fl, 60);
}

static void pauses_teach_no_commit_interval(void **unused)
{
	enum { IN_TAIL, WATCHED, WITHOUT_TAILS };

	for (int way = IN_TAIL; way <= WITHOUT_TAILS; way++)
		for (int n_pauses = 1; n_pauses <= 3; n_pauses++) {
			void (*wait)(struct flow *, int) = way == IN_TAIL ? flow_pass : flow_watch;

			start_again(60, 120, way == WITHOUT_TAILS);
			wait(fl, 120);
			for (int i = 0; i < n_pauses; i++)
				pause_for(120 + i / 2 * 60, wait);
			billing->commit_every_s = 0;
			assert_becomes(GROUP_STUCK, 200);
		}
}

static void two_equal_stops_teach_no_commit_interval(void **unused)
{
	start_again(30, 120, false);
	for (int i = 0; i < 2; i++) {
		stop();
		rebalance_to(0);
		flow_pass(fl, 598);
		rebalance_to(1);
		billing->commit_every_s = 30;
		flow_pass(fl, 60);
	}
	billing->commit_every_s = 0;
	assert_becomes(GROUP_STUCK, 110);
}

static void a_group_that_always_works_with_pauses_is_not_stuck(void **unused)
{
	start_again(60, 120, false);
	for (int i = 0; i < 3; i++)
		pause_for(300, flow_pass);
	for (int i = 0; i < 3; i++)
		pause_for(300, flow_watch);
	assert_int_equal(billing->seen & ~HARMLESS, 0);
}

static void a_group_between_two_coordinators_is_not_deleted(void **unused)
{
	billing->stuck = 0;
	flow_watch(fl, 120);
	fl->n_groups = 0;
	flow_watch(fl, 10);
	assert_non_null(judged());
	fl->n_groups = 1;
	flow_leaders(fl, 2, 2);
	assert_keeps(GROUP_STUCK, 30);
	fl->n_groups = 0;
	flow_watch(fl, 20);
	assert_null(judged());
}

static const char *const kafka_4_types[] = { "consumer", "share", "streams" };

/* Each move raises the epoch, and the sample may find the members still reconciling. */
static void watch_drain(const char *type, const char *kafka_state)
{
	billing->type = type;
	flow_watch(fl, 60);
	billing->seen = 0;
	billing->state = kafka_state;
	for (int move = 0; move < 24; move++) {
		billing->epoch++;
		flow_watch(fl, 10);
	}
}

static void a_drain_leaves_a_healthy_group_of_kafka_4_ok(void **unused)
{
	for (size_t i = 0; i < 2 * array_length(kafka_4_types); i++) {
		start_again(5, 0, false);
		watch_drain(kafka_4_types[i / 2], i % 2 ? "Reconciling" : "Stable");
		assert_int_equal(billing->seen, BIT(OK));
	}
}

static void a_drain_hides_no_stuck_group_of_kafka_4(void **unused)
{
	for (size_t i = 0; i < 2 * array_length(kafka_4_types); i++) {
		start_again(5, 0, false);
		billing->stuck = 1;
		watch_drain(kafka_4_types[i / 2], i % 2 ? "Reconciling" : "Stable");
		assert_int_equal(judged()->state, GROUP_STUCK);
		assert_false(billing->seen & BIT(REBALANCING));
	}
}

static void a_reconciliation_that_does_not_end_is_a_rebalance(void **unused)
{
	billing->type = "consumer";
	flow_watch(fl, 60);
	billing->epoch++;
	billing->state = "Reconciling";
	assert_becomes(GROUP_REBALANCING, 40);
}

static void a_rebalancing_group_keeps_its_stuck_partition(void **unused)
{
	flow_watch(fl, 60);
	billing->restart_every_s = 2;
	assert_becomes(GROUP_REBALANCING, 40);
	assert_false(group_has_stuck_partition(judged()));
	billing->stuck = 1;
	assert_keeps(GROUP_REBALANCING, 60);
	assert_true(group_has_stuck_partition(judged()));
}

/* The group has acknowledged all 300 records of each partition in one batch, and has stopped. */
static void acknowledge_one_batch(void)
{
	billing->type = "share";
	billing->start_trails_by = 300;
	billing->commit_every_s = 3;
	flow_pass(fl, 3);
	write_per_second(0);
	stop();
	flow_pass(fl, 600);
}

static void a_share_group_loses_no_record_that_it_has_acknowledged(void **unused)
{
	acknowledge_one_batch();
	fl->start[0] = 300;
	assert_keeps(GROUP_IDLE, 30);
	assert_int_equal(judged()->parts[0].offset, 0);
	assert_int_equal(judged()->sum.lost, 0);
	assert_int_equal(group_next_read(&judged()->parts[1], READ_COMMITTED).kind, NEXT_NOTHING);
}

static void a_share_group_is_as_far_behind_as_its_lag_says(void **unused)
{
	acknowledge_one_batch();
	write_per_second(1);
	flow_pass(fl, 50);
	flow_round(fl);
	assert_int_equal(group_next_read(&judged()->parts[0], READ_COMMITTED).offset, 300);
	assert_in_range(judged()->sum.behind, 40000, 60000);
}

static void a_share_group_that_retention_overtakes_loses_data(void **unused)
{
	acknowledge_one_batch();
	write_per_second(1);
	flow_pass(fl, 50);
	fl->start[0] = 320;
	flow_round(fl);
	assert_int_equal(judged()->state, GROUP_LOSING_DATA);
	assert_int_equal(judged()->sum.lost, 20);
	assert_int_equal(judged()->parts[0].lag, 30);
}

static void without_its_lag_the_loss_of_a_share_group_is_unknown(void **unused)
{
	billing->hides_share_lag = true;
	acknowledge_one_batch();
	fl->start[0] = 300;
	flow_watch(fl, 30);
	assert_int_equal(billing->seen, BIT(UNKNOWN));
	assert_int_equal(judged()->parts[0].lost, -1);
	assert_int_equal(judged()->sum.behind, -1);
}

static void without_its_lag_a_share_group_that_stands_still_is_never_ok(void **unused)
{
	billing->type = "share";
	billing->hides_share_lag = true;
	billing->stuck = 1;
	assert_keeps(GROUP_UNKNOWN, 300);
}

static void an_offline_partition_blocks_its_group_without_another_sample(void **unused)
{
	flow_watch(fl, 60);
	flow_pass(fl, 2);
	flow_leaders(fl, -1, 1);
	flow_round(fl);
	assert_int_equal(judged()->state, GROUP_BLOCKED);
	assert_keeps(GROUP_BLOCKED, 60);
	flow_leaders(fl, 2, 1);
	billing->seen = 0;
	flow_watch(fl, 30);
	assert_int_equal(billing->seen & ~HARMLESS, 0);
}

static void a_dead_coordinator_blocks_its_group_without_another_sample(void **unused)
{
	flow_watch(fl, 60);
	flow_leaders(fl, 2, -1);
	flow_round(fl);
	assert_int_equal(group_state_of(judged()), GROUP_BLOCKED);
}

static void an_offline_partition_blocks_no_stopped_group(void **unused)
{
	stop();
	assert_becomes(GROUP_STOPPED, 60);
	flow_leaders(fl, -1, 1);
	assert_keeps(GROUP_STOPPED, 60);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_healthy_group_is_never_worse_at_any_interval_and_phase),
		TEST(a_healthy_group_is_never_worse_under_bursts),
		TEST(a_healthy_group_is_never_worse_with_a_round_a_minute),
		TEST(a_group_on_a_quiet_topic_is_ok),
		TEST(a_last_transaction_marker_is_no_reason_to_be_stuck),
		TEST(a_stuck_partition_shows_within_a_minute_or_three_intervals),
		TEST(without_tails_a_stuck_partition_shows_too),
		TEST(the_first_start_knows_since_when_a_group_is_stuck),
		TEST(a_group_that_goes_on_is_no_longer_stuck),
		TEST(a_slow_group_shows_within_a_minute),
		TEST(a_group_that_catches_up_knows_when),
		TEST(a_group_without_members_is_stopped_or_idle),
		TEST(one_look_shows_a_group_that_stopped_long_ago),
		TEST(one_restart_raises_no_alarm),
		TEST(a_member_that_keeps_restarting_shows_although_kafka_says_stable),
		TEST(commits_show_a_restarting_member_that_the_samples_miss),
		TEST(a_group_that_keeps_restarting_is_not_ok_at_first),
		TEST(a_reset_and_its_undo_do_not_revive_a_stopped_group),
		TEST(the_first_start_knows_since_when_a_group_rebalances),
		TEST(a_rebalance_that_does_not_end_is_not_called_stuck),
		TEST(a_client_that_commits_without_being_a_member_is_alive),
		TEST(retention_that_overtakes_a_group_shows_in_one_look),
		TEST(the_clock_says_when_retention_by_time_overtakes_a_group),
		TEST(a_reset_does_not_stop_the_clock_of_a_stopped_group),
		TEST(the_clock_of_a_slow_group_allows_for_its_progress),
		TEST(the_clock_also_counts_retention_by_size),
		TEST(a_partition_that_the_group_has_left_counts_for_nothing),
		TEST(a_silent_leader_ends_no_alarm),
		TEST(a_group_that_waited_for_its_coordinator_is_not_stuck),
		TEST(only_the_start_and_end_of_an_alarm_are_transitions),
		TEST(the_time_before_a_restart_is_no_commit_interval),
		TEST(pauses_teach_no_commit_interval),
		TEST(two_equal_stops_teach_no_commit_interval),
		TEST(a_group_that_always_works_with_pauses_is_not_stuck),
		TEST(a_group_between_two_coordinators_is_not_deleted),
		TEST(a_drain_leaves_a_healthy_group_of_kafka_4_ok),
		TEST(a_drain_hides_no_stuck_group_of_kafka_4),
		TEST(a_reconciliation_that_does_not_end_is_a_rebalance),
		TEST(a_rebalancing_group_keeps_its_stuck_partition),
		TEST(a_share_group_loses_no_record_that_it_has_acknowledged),
		TEST(a_share_group_is_as_far_behind_as_its_lag_says),
		TEST(a_share_group_that_retention_overtakes_loses_data),
		TEST(without_its_lag_the_loss_of_a_share_group_is_unknown),
		TEST(without_its_lag_a_share_group_that_stands_still_is_never_ok),
		TEST(an_offline_partition_blocks_its_group_without_another_sample),
		TEST(a_dead_coordinator_blocks_its_group_without_another_sample),
		TEST(an_offline_partition_blocks_no_stopped_group),
		TEST(held_records_show_before_the_min_isr_is_read),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
