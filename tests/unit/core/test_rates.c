/* SPDX-License-Identifier: Apache-2.0 */
/* Rates and the time until a log dir is full, for three partitions that get 100 kB/s each. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/mem.h"
#include "core/health/thresholds.h"
#include "core/rates/full_dirs.h"
#include "core/rates/rates.h"
#include "tests/lib/fixture_traffic.h"
#include "tests/lib/unit.h"

enum { RECORD = 1000, HOUR_S = 3600 };
#define MB INT64_C(1000000)
#define assert_near(value, expected) \
	assert_in_range( \
		(int64_t)(value), (int64_t)(expected) * 95 / 100, (int64_t)(expected) * 105 / 100)

static struct flow *fl;
static const struct cluster *cl;
static int64_t volume, segment, kept; /* the last two in records; `kept` 0: all */

static int64_t other_volume, copied; /* of a second log dir, to which partition 0 moves */
static dur_ms round_trip;
static bool splits_volume; /* partition 0 is in a second log dir on the same volume */

static void report_sizes(void)
{
	for (int32_t id = 1; id <= 2; id++) {
		struct event *ev = event_of_broker(
			EV_DISKS, id, NULL, (mono_ms){ fl->fx->at }, fixture_now(fl->fx));
		int64_t used = 0;

		for (int i = 0; i < FLOW_PARTITIONS; i++)
			used += (fl->end[i] - fl->start[i]) * RECORD;
		ev->u.disks = disks_new();
		disks_add_topic(ev->u.disks,
			disks_add_dir(
				ev->u.disks, "/d", 0, volume, volume < 0 ? -1 : volume - used),
			"orders");
		for (int i = splits_volume; i < FLOW_PARTITIONS; i++)
			disks_add_replica(
				ev->u.disks, i, false, (fl->end[i] - fl->start[i]) * RECORD, 0);
		if (splits_volume) {
			int dir = disks_add_dir(ev->u.disks, "/e", 0, volume, volume - used);

			disks_add_topic(ev->u.disks, dir, "orders");
			disks_add_replica(
				ev->u.disks, 0, false, (fl->end[0] - fl->start[0]) * RECORD, 0);
		}
		if (other_volume > 0) {
			int dir = disks_add_dir(
				ev->u.disks, "/e", 0, other_volume, other_volume - copied);

			disks_add_topic(ev->u.disks, dir, "orders");
			disks_add_replica(ev->u.disks, 0, true, copied, 1);
		}
		disks_finish(ev->u.disks);
		ev->u.disks->round_trip = round_trip;
		model_apply(fl->fx->md, ev);
	}
}

static void watch(int seconds)
{
	for (; seconds > 0; seconds -= 10) {
		flow_pass(fl, 10);
		for (int i = 0; kept > 0 && i < FLOW_PARTITIONS; i++)
			while (fl->end[i] - fl->start[i] - segment >= kept)
				fl->start[i] += segment;
		report_sizes();
		flow_round(fl);
	}
}

static void configure(int check_s, const char *overrides)
{
	for (int id = 1; id <= 2; id++)
		fixture_said(fl->fx,
			arena_printf(fl->ar,
				"settings %d log.cleanup.policy=delete log.retention.bytes=-1 "
				"log.retention.check.interval.ms=%d000 log.retention.hours=168",
				id, check_s));
	fixture_said(fl->fx, arena_printf(fl->ar, "topic-config orders %s", overrides));
}

static int set_up(void **unused)
{
	static const char *const topic = "orders";

	fl = flow_new();
	cl = fixture_cluster(fl->fx);
	fl->need.topics = &topic;
	fl->need.n_topics = 1;
	volume = 3000 * MB;
	kept = other_volume = copied = round_trip = 0;
	splits_volume = false;
	configure(300, "");
	return 0;
}

static int tear_down(void **unused)
{
	flow_free(&fl);
	return 0;
}

static struct rate bytes(void)
{
	return rate_of_bytes(cl, cluster_topic_find(cl, "orders"), NULL, WINDOW_RECENT);
}

static double bytes_in(enum rate_window window)
{
	return rate_of_bytes(cl, cluster_topic_find(cl, "orders"), NULL, window).per_s;
}

static double records(void)
{
	return rate_of_records(cl, cluster_topic_find(cl, "orders"), NULL, WINDOW_RECENT).per_s;
}

static dur_ms until_full(void)
{
	return dir_until_full(cl->brokers[0], cl->brokers[0]->disks->dirs, fixture_now(fl->fx));
}

static void one_sample_gives_no_rate(void **unused)
{
	watch(10);
	assert_true(bytes().per_s < 0 && records() < 0 && until_full() < 0);
	assert_true(rates_are_pending(cl));
	watch(10);
	assert_near(bytes().per_s, 300000);
	assert_near(records(), 300);
	assert_false(rates_are_pending(cl));
}

static void a_broker_counts_what_it_leads_and_what_it_writes(void **unused)
{
	watch(20);
	assert_near(cl->brokers[0]->disks->led_per_s, 200000);
	assert_near(cl->brokers[1]->disks->led_per_s, 100000);
	assert_near(cl->brokers[1]->disks->written_per_s, 300000);
}

static void a_new_load_shows_within_20_seconds(void **unused)
{
	watch(200);
	fl->writes_per_s[0] = 1000;
	watch(20);
	assert_near(bytes().per_s, 1200000);
	assert_near(records(), 1200);
	fl->writes_per_s[0] = fl->writes_per_s[1] = fl->writes_per_s[2] = 0;
	watch(20);
	assert_true(bytes().per_s >= 0 && bytes().per_s <= 0);
	assert_true(cl->brokers[0]->disks->growing[0].is_resting);
}

static void a_sample_keeps_a_burst_until_it_restarts(void **unused)
{
	watch(110);
	fl->writes_per_s[0] = fl->writes_per_s[1] = fl->writes_per_s[2] = 0;
	watch(200);
	assert_near(bytes_in(WINDOW_MINUTES), 0);
	assert_near(bytes_in(WINDOW_SAMPLE), 100000);
	model_restart_sample(fl->fx->md);
	assert_true(bytes_in(WINDOW_SAMPLE) < 0);
	watch(10);
	assert_int_equal(cl->brokers[0]->disks->n_growing, 0);
}

static void a_run_knows_the_writes_of_a_leader_that_was_unreachable(void **unused)
{
	watch(30);
	cl->brokers[0]->disks->was_unreachable = true;
	watch(10);
	assert_true(bytes().per_s < 0);
	assert_near(bytes_in(WINDOW_QUOTA), 300000);
}

static void a_deleted_segment_and_a_new_leader_change_no_rate(void **unused)
{
	segment = kept = 5000;
	watch(20);
	for (int i = 0; i < 30; i++) {
		int64_t at = fl->fx->at;

		flow_leaders(fl, 1 + i % 2, 1);
		fl->fx->at =
			at; /* the lines of the fixture take time, in which nothing is written */
		watch(10);
		assert_near(bytes().per_s, 300000);
		assert_near(records(), 300);
	}
}

static void begin_copy_on_broker_2(void)
{
	fixture_said(fl->fx,
		"asked\nlives 1 2\n"
		"says " OFFSETS_TOPIC " 0 leader=1 replicas=1,2 isr=1,2\n"
		"says orders 0 leader=1 replicas=1,2 isr=1,2\n"
		"says orders 1 leader=1 replicas=1,2 isr=1\n"
		"says orders 2 leader=1 replicas=1,2 isr=1,2\n"
		"metadata 1 all controller=1");
}

static void assert_rest_of_copy_is_no_write(void)
{
	fl->end[1] += 50000;
	watch(10);
	assert_in_range((int64_t)cl->brokers[1]->disks->led_per_s, 0, 100000);
	watch(10);
	assert_near(cl->brokers[1]->disks->led_per_s, 100000);
}

static void a_copy_that_ends_after_the_first_report_is_no_write(void **unused)
{
	begin_copy_on_broker_2();
	watch(10);
	flow_leaders(fl, 2, 1);
	assert_rest_of_copy_is_no_write();
}

static void a_copy_that_ends_while_a_report_travels_is_no_write(void **unused)
{
	round_trip = 2000;
	begin_copy_on_broker_2();
	watch(30);
	flow_leaders(fl, 2, 1);
	report_sizes();
	assert_rest_of_copy_is_no_write();
}

static void bytes_are_estimated_if_each_sample_hides_a_deletion(void **unused)
{
	configure(1, "retention.bytes=2000000");
	segment = 700;
	kept = 2000;
	watch(100);
	assert_near(bytes().per_s, 300000);
	assert_true(bytes().is_estimate);
	for (enum rate_window window = 0; window < RATE_WINDOWS; window++)
		assert_near(bytes_in(window), 300000);
}

static void a_disk_fills_at_the_rate_of_all_its_replicas(void **unused)
{
	watch(100);
	assert_near(until_full() / 1000, 9900);
	assert_true(dir_is_filling(cl->brokers[0], cl->brokers[0]->disks->dirs));
}

static void log_dirs_on_one_volume_fill_it_together(void **unused)
{
	splits_volume = true;
	watch(100);
	assert_near(until_full() / 1000, 9900);
	assert_near(cl->brokers[0]->disks->dirs[1].until_full / 1000, 9900);
	assert_near(cl->brokers[0]->disks->dirs[1].growth_per_s, 100000);
}

static void a_disk_needs_a_size(void **unused)
{
	volume = -1;
	watch(100);
	assert_int_equal(until_full(), -1);
	model_set_dir_sizes(fl->fx->md, &(struct dir_size){ BROKER_NONE, NULL, 333 * MB }, 1);
	watch(10);
	assert_near(until_full() / 1000, 1000);
}

static void a_disk_that_grows_until_retention_sets_in_does_not_fill(void **unused)
{
	configure(300, "retention.ms=3600000 segment.bytes=100000000");
	watch(100);
	assert_int_equal(until_full(), NEVER_MS);
	assert_near(cl->brokers[0]->disks->dirs->growth_per_s, 300000);
}

static void a_segment_can_fill_a_disk_despite_retention(void **unused)
{
	configure(300, "retention.bytes=1000000");
	watch(100);
	assert_near(until_full() / 1000, 9900);
}

static void a_topic_at_its_retention_fills_no_disk_at_any_moment(void **unused)
{
	configure(10, "retention.ms=600000 segment.bytes=10000000");
	segment = 10000;
	kept = 60000;
	volume = 240 * MB;
	flow_pass(fl, HOUR_S);
	watch(20);
	for (int i = 0; i < 30; i++) {
		watch(10);
		assert_int_equal(until_full(), NEVER_MS);
	}
}

static void at_twice_the_usual_load_only_the_excess_fills_a_disk(void **unused)
{
	configure(10, "retention.ms=3600000 segment.bytes=1000000");
	segment = 1000;
	kept = 100 * HOUR_S;
	volume = 1500 * MB;
	flow_pass(fl, 2 * HOUR_S);
	watch(10);
	kept = 0;
	fl->writes_per_s[0] = fl->writes_per_s[1] = fl->writes_per_s[2] = 200;
	watch(20);
	assert_near(cl->brokers[0]->disks->dirs->growth_per_s, 300000);
}

static void an_unknown_retention_gives_no_time(void **unused)
{
	fixture_said(fl->fx, "settings 1 min.insync.replicas=1");
	watch(30);
	assert_int_equal(until_full(), -1);
}

static void a_round_without_the_groups_leaves_them_current(void **unused)
{
	flow_group(fl, "billing");
	watch(30);
	for (enum traffic_kind kind = TRAFFIC_TOPICS_BEGUN; kind <= TRAFFIC_ROUND_ENDED; kind++)
		model_apply(fl->fx->md,
			event_traffic(kind, BROKER_NONE, NULL, (mono_ms){ fl->fx->at },
				fixture_now(fl->fx)));
	assert_int_equal(group_state_of(flow_find(fl, "billing")), GROUP_OK);
	assert_int_equal(flow_find(fl, "billing")->parts->log->range.end, 3000);
}

/* ---- the alarm ---- */

static const struct disk_dir *first_dir(void)
{
	return cl->brokers[0]->disks->dirs;
}

static struct health_report health(void)
{
	return health_report_of(&(struct health_input){ .cl = cl }, fl->ar);
}

static enum health_level level_with(struct thresholds th)
{
	struct health_report report = health();

	return thresholds_level_in(&th, &report, HEALTH_DIR_FULL);
}

static enum health_level level(void)
{
	return level_with((struct thresholds){ 0 });
}

static enum health_level level_after_sample(int per_s)
{
	for (int i = 0; i < FLOW_PARTITIONS; i++)
		fl->writes_per_s[i] = per_s;
	watch(10);
	return level();
}

static void an_hour_is_a_warning_and_a_quarter_is_critical(void **unused)
{
	volume = 1200 * MB;
	watch(350);
	assert_int_equal(level(), HEALTH_OK);
	watch(100);
	assert_int_equal(level(), HEALTH_WARNING);
	assert_string_equal(first_dir()->filler, "orders");
	watch(2600);
	assert_int_equal(level(), HEALTH_WARNING);
	watch(100);
	assert_int_equal(level(), HEALTH_CRITICAL);
}

static void a_threshold_replaces_the_level_by_a_count(void **unused)
{
	struct thresholds th = { .warning[HEALTH_DIR_FULL].is_set = true };

	volume = 100 * MB;
	watch(40);
	assert_int_equal(level(), HEALTH_CRITICAL);
	assert_int_equal(level_with(th), HEALTH_OK);
	th.warning[HEALTH_DIR_FULL].from = 2;
	assert_int_equal(level_with(th), HEALTH_WARNING);
}

static void an_unknown_size_is_neither_full_nor_fine(void **unused)
{
	volume = -1;
	watch(100);
	assert_int_equal(level(), HEALTH_OK);
	assert_true(health().of[HEALTH_DIR_FULL].is_undecided);
}

static void a_log_with_an_unknown_retention_fills_a_disk_as_measured(void **unused)
{
	fixture_said(fl->fx, "settings 1 min.insync.replicas=1\nsettings 2 min.insync.replicas=1");
	volume = 100 * MB;
	watch(30);
	assert_int_equal(level(), HEALTH_OK); /* two samples may be one burst */
	watch(10);
	assert_int_equal(level(), HEALTH_CRITICAL);
}

static void a_burst_is_no_alarm(void **unused)
{
	static const int rates[] = { 0, 9000, 1, 1, 0, 0, 1, 1, 9000, 9000, 1, 1 };

	for (size_t i = 0; i < sizeof(rates) / sizeof(rates[0]); i++)
		assert_int_equal(level_after_sample(rates[i]), HEALTH_OK);
}

static void a_time_that_hovers_does_not_flap(void **unused)
{
	volume = 1000 * MB;
	watch(40);
	for (int i = 0; i < 30; i++)
		assert_int_equal(level_after_sample(i % 10 < 7 ? 80 : 100), HEALTH_WARNING);
	for (int i = 0; i < 30; i++)
		assert_int_equal(level_after_sample(i % 3 ? 0 : 200), HEALTH_WARNING);
	watch(50);
	assert_int_equal(level(), HEALTH_OK);
}

static void a_percentage_that_hovers_does_not_flap(void **unused)
{
	static const int per_mille[] = { 949, 951, 945, 989, 991, 985, 979, 939, 949 };
	char levels[10] = "";

	flow_pass(fl, 100);
	for (int i = 0; i < 9; i++) {
		volume = 30 * MB * 1000 / per_mille[i];
		levels[i] = (char)('0' + level_after_sample(0));
	}
	assert_string_equal(levels, "011122100");
}

static void a_copy_counts_by_its_remaining_bytes(void **unused)
{
	flow_pass(fl, 1000);
	other_volume = 110 * MB;
	for (; copied < 80 * MB; copied += 10 * MB)
		assert_int_equal(level_after_sample(0), HEALTH_OK);
	other_volume = 95 * MB;
	assert_int_equal(level_after_sample(0), HEALTH_CRITICAL);
}

static void a_broker_is_read_often_only_while_a_disk_may_fill(void **unused)
{
	flow_pass(fl, 1000);
	volume = 500 * MB;
	level_after_sample(0);
	assert_true(broker_is_nearly_full(cl->brokers[0])); /* 60 %, without a rate */
	level_after_sample(0);
	assert_false(broker_is_nearly_full(cl->brokers[0]));
	level_after_sample(100);
	assert_true(broker_is_nearly_full(cl->brokers[0]));
}

static void only_a_disk_that_is_short_of_room_costs_searches(void **unused)
{
	fl->need.facts = NEED_RATES;
	watch(100);
	assert_int_equal(fl->n_subjects[TRAFFIC_BY_TIME], 0);
	volume = 500 * MB;
	watch(200);
	assert_int_equal(fl->n_subjects[TRAFFIC_BY_TIME], FLOW_PARTITIONS * (LOG_DATES + 1));
}

/* ---- retention that doesn't work ---- */

static void assert_grows_as_measured(void)
{
	assert_non_null(first_dir()->overdue);
	assert_near(first_dir()->growth_per_s, 300000);
	assert_near(until_full() / 1000, first_dir()->usable_bytes / 300000);
}

static void a_log_that_stays_past_its_size_grows_as_measured(void **unused)
{
	configure(30,
		"remote.storage.enable=true local.retention.bytes=2000000 segment.bytes=1000000");
	watch(90);
	assert_int_equal(until_full(), NEVER_MS);
	watch(20);
	assert_grows_as_measured();
	segment = 1000;
	kept = 2000;
	watch(10);
	assert_int_equal(until_full(), NEVER_MS);
}

static void a_log_that_stays_past_its_time_grows_as_measured(void **unused)
{
	configure(10, "retention.ms=20000 segment.bytes=1000000");
	watch(100);
	assert_grows_as_measured();
}

static void a_short_sample_only_suspects_retention(void **unused)
{
	configure(300, "retention.bytes=2000000 segment.bytes=1000000");
	flow_pass(fl, 1000);
	watch(30);
	assert_grows_as_measured();
	assert_int_equal(first_dir()->overdue->retention.state, RETENTION_SUSPECT);
}

static void a_new_limit_gets_two_checks(void **unused)
{
	watch(1000);
	configure(300, "retention.bytes=2000000 segment.bytes=1000000");
	watch(590);
	assert_null(first_dir()->overdue);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(one_sample_gives_no_rate),
		TEST(a_broker_counts_what_it_leads_and_what_it_writes),
		TEST(a_new_load_shows_within_20_seconds),
		TEST(a_sample_keeps_a_burst_until_it_restarts),
		TEST(a_run_knows_the_writes_of_a_leader_that_was_unreachable),
		TEST(a_deleted_segment_and_a_new_leader_change_no_rate),
		TEST(a_copy_that_ends_after_the_first_report_is_no_write),
		TEST(a_copy_that_ends_while_a_report_travels_is_no_write),
		TEST(bytes_are_estimated_if_each_sample_hides_a_deletion),
		TEST(a_disk_fills_at_the_rate_of_all_its_replicas),
		TEST(log_dirs_on_one_volume_fill_it_together),
		TEST(a_disk_needs_a_size),
		TEST(a_disk_that_grows_until_retention_sets_in_does_not_fill),
		TEST(a_segment_can_fill_a_disk_despite_retention),
		TEST(a_topic_at_its_retention_fills_no_disk_at_any_moment),
		TEST(at_twice_the_usual_load_only_the_excess_fills_a_disk),
		TEST(an_unknown_retention_gives_no_time),
		TEST(a_round_without_the_groups_leaves_them_current),
		TEST(an_hour_is_a_warning_and_a_quarter_is_critical),
		TEST(a_threshold_replaces_the_level_by_a_count),
		TEST(an_unknown_size_is_neither_full_nor_fine),
		TEST(a_log_with_an_unknown_retention_fills_a_disk_as_measured),
		TEST(a_burst_is_no_alarm),
		TEST(a_time_that_hovers_does_not_flap),
		TEST(a_percentage_that_hovers_does_not_flap),
		TEST(a_copy_counts_by_its_remaining_bytes),
		TEST(a_broker_is_read_often_only_while_a_disk_may_fill),
		TEST(only_a_disk_that_is_short_of_room_costs_searches),
		TEST(a_log_that_stays_past_its_size_grows_as_measured),
		TEST(a_log_that_stays_past_its_time_grows_as_measured),
		TEST(a_short_sample_only_suspects_retention),
		TEST(a_new_limit_gets_two_checks),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
