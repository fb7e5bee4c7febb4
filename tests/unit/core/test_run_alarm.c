/* SPDX-License-Identifier: Apache-2.0 */
/* When a run needs a person: the driver's limits, the process, the finding and the event. */
#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "core/cluster/error_codes.h"
#include "core/health/thresholds.h"
#include "core/run/alarm.h"
#include "core/timeline/own_changes.h"
#include "core/timeline/recovery.h"
#include "tests/lib/fixture_plan.h"
#include "tests/lib/unit.h"

static struct arena *ar;
static struct fixture_plan *fp;
static struct run_facts facts;
static struct run *run;
static struct driver *driver;
static struct run_entry entry;
static bool is_forbidden; /* each request */
static const struct run_list list = { .v = &entry, .n = 1 };

/* This also lets time pass. */
static void read_cluster(void)
{
	facts.cl = fixture_plan_apply(fp);
	facts.now = fixture_now(fp->fx);
	facts.mono.ms = fp->fx->at + 1;
}

/* The run moves t:0 from broker 3 to 4, and then t:1 from 2 to 3. Each copy fills 1 % of a disk. */
static int set_up(void **state)
{
	struct run_settings settings = { .plan.parallel = 1 };
	struct plan *plan = plan_new();

	ar = arena_new(0);
	fp = fixture_plan_new(4);
	fixture_plan_dirs(fp, 1, 100000);
	fixture_plan_topic(fp, "t", "1,3 1,2", 1000);
	facts = (struct run_facts){ 0 };
	is_forbidden = false;
	read_cluster();
	plan_set(plan, &(struct plan_entry){ "t", (int32_t[]){ 1, 4 }, .n_replicas = 2 });
	plan_set(plan,
		&(struct plan_entry){ "t", (int32_t[]){ 1, 3 }, .partition = 1, .n_replicas = 2 });
	run = run_new(plan, facts.cl, &settings, facts.now);
	plan_free(&plan);
	run->process.name = "process 7 on ops1";
	driver = driver_new(run);
	entry = (struct run_entry){ .id = "drain",
		.run = run,
		.held = HELD_BY_OTHER,
		.holder = run->process.name,
		.posted = driver_status(driver) };
	return 0;
}

static int tear_down(void **state)
{
	driver_free(&driver);
	run_free(&run);
	fixture_plan_free(&fp);
	arena_free(&ar);
	return 0;
}

static const char *cause(void)
{
	const char *found = run_alarm_of(&entry, ar).cause;

	return found ? found : "none";
}

static const char *cause_after(dur_ms time)
{
	for (dur_ms end = fp->fx->at + time; fp->fx->at < end;) {
		read_cluster();
		struct command *cm = driver_step(driver, &facts);

		for (size_t i = 0; cm && i < cm->n_items; i++) {
			cm->items[i].state = is_forbidden ? ITEM_FAILED : ITEM_DONE;
			cm->items[i].kafka_error = is_forbidden ? ERROR_CLUSTER_FORBIDDEN : 0;
		}
		if (cm)
			driver_sent(driver, &facts, cm, 0, NULL);
		command_free(&cm);
	}
	return cause();
}

static void order(enum run_verb verb)
{
	assert_true(driver_order(driver, &facts, &(struct run_order){ .verb = verb }, NULL));
}

static void leave_on_purpose(void)
{
	entry.held = HELD_BY_NONE;
	entry.posted = NULL;
	run->process.name = NULL;
}

static void finish_first_partition(void)
{
	fixture_plan_topic(fp, "t", "1,4 1,2", 1000);
}

static void a_run_without_a_holder_has_lost_its_driver_unless_that_left_on_purpose(void **state)
{
	assert_string_equal(cause(), "none");
	entry.held = HELD_BY_NONE;
	assert_string_equal(cause(), "driver-died");
	run->process.failure = "No connection for 15m.";
	assert_string_equal(cause(), "driver-gave-up");
	run->ended_at = facts.now;
	assert_string_equal(cause(), "none");
	run->ended_at.ms = 0;
	leave_on_purpose();
	assert_string_equal(cause(), "none");
}

static void a_driver_that_is_stalled_or_cannot_act_needs_a_person(void **state)
{
	struct driver_status status = { .blocker = "Broker 2 is down." };

	entry.posted = &status;
	assert_string_equal(cause(), "none");
	status.has_failed = true;
	assert_string_equal(cause(), "driver-cannot-act");
	entry.is_stalled = true;
	assert_string_equal(cause(), "driver-stalled");
}

static void a_fill_limit_counts_when_no_move_can_free_the_space(void **state)
{
	fixture_plan_topic(fp, "filler", "3", 90000);
	assert_string_equal(cause_after(5000), "none");
	finish_first_partition();
	assert_string_equal(cause_after(80000), "none");
	assert_int_equal(run->by_state[PART_DONE], 1);
	assert_string_equal(cause_after(20000), "fill-limit");
	assert_non_null(strstr(run_alarm_of(&entry, ar).detail, "of broker 3 is more than"));
	order(ORDER_CONTINUE);
	assert_string_equal(cause_after(2000), "none");
}

static void a_pause_for_a_full_disk_counts_until_a_person_decides(void **state)
{
	assert_string_equal(cause_after(3000), "none");
	fixture_plan_topic(fp, "filler", "4", 96000);
	assert_string_equal(cause_after(1000), "full-disk");
	fixture_plan_topic(fp, "filler", "4", 1000);
	assert_string_equal(cause_after(2000), "full-disk");
	order(ORDER_PAUSE);
	assert_string_equal(cause_after(2000), "none");
}

static void a_broken_throttle_counts_also_after_the_driver_has_left(void **state)
{
	run->is_throttle_broken = true;
	assert_string_equal(cause_after(3000), "throttle-broken");
	assert_int_equal(driver_status(driver)->phase, DRIVER_ENDED);
	leave_on_purpose();
	assert_string_equal(cause(), "throttle-broken");
	order(ORDER_STOP);
	assert_string_equal(cause_after(1000), "none");
}

static void a_pause_that_the_brokers_refuse_counts_after_10_s(void **state)
{
	cause_after(1000);
	fixture_plan_topic(fp, "t", "1,4,3 1,2", 1000);
	fixture_plan_partition(fp, "t", 0)->adding = 2;
	fixture_plan_partition(fp, "t", 0)->removing = 4;
	assert_string_equal(cause_after(3000), "none");
	is_forbidden = true;
	order(ORDER_PAUSE);
	assert_string_equal(cause_after(5000), "none");
	cause_after(15000);
	for (int second = 0; second < 130; second++) /* also during the retries */
		assert_string_equal(cause_after(1000), "throttle-refused");
}

static void a_throttle_on_a_dead_broker_counts_until_the_run_is_closed(void **state)
{
	run->settings.plan.throttle = 1000;
	cause_after(20000);
	assert_true(run->n_rates > 0);
	fixture_znode(fp->fx, "/config/brokers/4",
		arena_printf(ar,
			"{\"version\":1,\"config\":"
			"{\"follower.replication.throttled.rate\":\"%lld\"}}",
			(long long)run->rates[0].values[0]));
	fixture_plan_broker(fp, 4)->is_down = true;
	order(ORDER_CANCEL);
	assert_string_equal(cause_after(30000), "throttle-remains");
	order(ORDER_CLOSE);
	assert_string_equal(cause_after(5000), "none");
}

static void topics_that_cannot_be_identified_need_a_person(void **state)
{
	for (size_t i = 0; i < run->n_parts; i++)
		run->parts[i].identity = (struct identity){ 0 };
	assert_string_equal(cause_after(3000), "topics-unconfirmed");
	order(ORDER_SAME_TOPICS);
	assert_string_equal(cause_after(1000), "none");
}

static void a_run_that_waits_for_a_broker_needs_no_person(void **state)
{
	fixture_plan_broker(fp, 4)->is_down = true;
	assert_string_equal(cause_after(120000), "none");
	assert_non_null(driver_status(driver)->blocker);
}

static void the_warning_leaves_the_cluster_healthy(void **state)
{
	struct health_input in = { .cl = facts.cl, .runs = &list };
	struct thresholds defaults = { 0 };

	entry.held = HELD_BY_NONE;
	struct health_report report = health_report_of(&in, ar);

	assert_int_equal(report.headline, HEADLINE_HEALTHY);
	assert_int_equal(thresholds_status(&defaults, &report), HEALTH_WARNING);
	assert_non_null(strstr(report.summary, "run drain has lost its driver"));
	assert_null(strstr(report.summary, "unfinished"));
}

static size_t events_after(struct timeline *tl, struct seen_alarms *seen, dur_ms time)
{
	for (dur_ms passed = 0; passed < time; passed += 1000) {
		tl->now.ms += 1000;
		own_changes_add_alarms(tl, &list, seen, (wall_ms){ 0 });
	}
	return timeline_count(tl);
}

static void an_alarm_and_its_end_are_one_event_each_but_a_blip_is_none(void **state)
{
	struct timeline tl = { .now = facts.now };
	struct seen_alarms seen = { 0 }, after_restart = { 0 };

	assert_int_equal(events_after(&tl, &seen, 5000), 0);
	entry.is_stalled = true;
	assert_int_equal(events_after(&tl, &seen, 2000), 0);
	entry.is_stalled = false;
	assert_int_equal(events_after(&tl, &seen, 5000), 0);
	entry.held = HELD_BY_NONE;
	assert_int_equal(events_after(&tl, &seen, 9000), 1);
	assert_int_equal(timeline_severity(timeline_at(&tl, 0)), SEVERITY_WARNING);
	assert_false(timeline_at(&tl, 0)->is_reconstructed);
	assert_int_equal(events_after(&tl, &after_restart, 9000), 1);
	assert_false(recovery_of(&tl, facts.cl, 0).has_ended);
	entry.held = HELD_BY_OTHER;
	assert_int_equal(events_after(&tl, &after_restart, 9000), 2);
	assert_true(recovery_of(&tl, facts.cl, 0).has_ended);
	timeline_fini(&tl);
}

static void an_alarm_from_before_the_first_look_has_no_exact_time(void **state)
{
	struct timeline tl = { .now = facts.now };
	struct seen_alarms seen = { 0 };

	entry.held = HELD_BY_NONE;
	assert_int_equal(events_after(&tl, &seen, 1000), 1);
	assert_true(timeline_at(&tl, 0)->is_reconstructed);
	assert_int_equal(timeline_at(&tl, 0)->from.ms, run->started_at.ms);
	timeline_fini(&tl);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_run_without_a_holder_has_lost_its_driver_unless_that_left_on_purpose),
		TEST(a_driver_that_is_stalled_or_cannot_act_needs_a_person),
		TEST(a_fill_limit_counts_when_no_move_can_free_the_space),
		TEST(a_pause_for_a_full_disk_counts_until_a_person_decides),
		TEST(a_broken_throttle_counts_also_after_the_driver_has_left),
		TEST(a_pause_that_the_brokers_refuse_counts_after_10_s),
		TEST(a_throttle_on_a_dead_broker_counts_until_the_run_is_closed),
		TEST(topics_that_cannot_be_identified_need_a_person),
		TEST(a_run_that_waits_for_a_broker_needs_no_person),
		TEST(the_warning_leaves_the_cluster_healthy),
		TEST(an_alarm_and_its_end_are_one_event_each_but_a_blip_is_none),
		TEST(an_alarm_from_before_the_first_look_has_no_exact_time),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
