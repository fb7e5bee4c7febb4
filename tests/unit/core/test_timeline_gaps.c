/* SPDX-License-Identifier: Apache-2.0 */
/* The events and times that are reconstructed after a gap. */
#include "core/timeline/recall.h"
#include "core/timeline/reconstruct.h"
#include "tests/unit/core/timeline_world.h"

static struct timeline_gap gap;

static void begin_gap(bool has_state)
{
	struct strbuf text;

	gap = (struct timeline_gap){ .from = fixture_now(fx) };
	strbuf_init(&text);
	saved_state_write(fixture_cluster(fx), NULL, gap.from, &text);
	assert_true(!has_state || saved_state_read(&gap.before, &text, NULL));
	strbuf_fini(&text);
	fx->at += 60000;
}

static const char *end_gap(void)
{
	fx->at = 1000000;
	gap.to = fixture_now(fx);
	reconstruct_gap(&tl, fx->world, &gap);
	saved_state_fini(&gap.before);
	return lines_of(&tl, 0);
}

#define GAP "gap not recorded from 22:20 to 22:30\n"
#define BETWEEN " (reconstructed, between 22:20 and 22:30)\n"

static void an_event_with_a_later_time_hides_no_change_in_a_gap(void **unused)
{
	struct timeline_event ev = timeline_event_of(
		TIMELINE_CONTROLLER_CHANGED, (wall_ms){ fixture_now(fx).ms + 3600000 });

	timeline_close(&tl, timeline_open(&tl, &ev));
	begin_gap(true);
	znode("/controller", CONTROLLER("2"));
	assert_non_null(strstr(end_gap(), "controller-changed 1 to 2"));
}

static void zookeeper_remembers_a_restart_and_what_was_offline_until_then(void **unused)
{
	struct timeline_outage outage;

	begin_gap(false);
	kill_broker_2();
	fx->at += 60000;
	start_broker_2();
	wall_ms started = fixture_now(fx);

	fx->at += 60000;
	znode("/controller", CONTROLLER("2"));
	fx->at += 60000;
	znode("/config/topics/a", CONFIG("\"x\":\"1\""));
	assert_string_equal(end_gap(),
		"broker-up 2 (kafka): 1 partition online again (reconstructed)\n"
		"partition-changed 2 partitions of a, after the start of broker 2 (reconstructed)\n"
		"controller-changed 2 was elected (reconstructed)\n"
		"config-changed a, values unknown (reconstructed)\n" GAP);
	assert_true(timeline_last_outage(&tl, MEASURE_OFFLINE, gap.from, &outage));
	assert_true(outage.peak == 1 && !outage.from.ms && outage.to.ms == started.ms);
	assert_true(outage.is_reconstructed && outage.is_end_exact);
}

static void the_partitions_of_a_dead_broker_show_when_it_died(void **unused)
{
	begin_gap(false);
	kill_broker_2();
	assert_string_equal(end_gap(),
		"broker-down 2 (kafka): 1 partition offline, 3 changed (reconstructed)\n" GAP);
	assert_int_equal(timeline_at(&tl, 0)->at.ms - gap.from.ms, 60000);
}

static void the_saved_state_adds_old_values_and_deleted_topics(void **unused)
{
	znode("/config/topics/a", CONFIG("\"x\":\"1\",\"y\":\"1\""));
	begin_gap(true);
	znode("/config/topics/a", CONFIG("\"x\":\"2\",\"y\":\"1\""));
	children("/brokers/topics", NAMES("a"));
	assert_string_equal(end_gap(),
		"config-changed a x: 1 to 2 (reconstructed)\ntopic-deleted b, 1 partition" BETWEEN
			GAP);
}

static void a_short_gap_is_an_event_only_if_something_changed(void **unused)
{
	begin_gap(true);
	gap.from = (wall_ms){ FIXTURE_START + 999600 };
	assert_string_equal(end_gap(), "");
	begin_gap(true);
	gap.from = (wall_ms){ FIXTURE_START + 999600 };
	children("/brokers/topics", NAMES("a"));
	assert_non_null(strstr(end_gap(), "gap not recorded for less than a second\n"));
}

static void a_failed_dir_does_not_get_the_time_of_an_earlier_outage(void **state)
{
	kill_broker_2();
	news();
	timeline_sample_cluster(&tl, fixture_cluster(fx), fixture_now(fx));
	fixture_free(&fx);
	fx = fixture_new();
	fx->at = 1000000;
	model_set_mode(fx->md, MODE_BROKERS);
	fixture_said(fx,
		"lives 1\nsays a 0 leader=-1 replicas=1,2 isr=1\nsays b 0 leader=-1 replicas=2 "
		"isr=2\nmetadata 1 all controller=1\nreassigning 1\ndir /d error=56\ndisks 1\n");
	recall_broker_times(&tl, fx->md);
	assert_int_equal(fixture_cluster(fx)->brokers[0]->disks->dirs->recalled.at.ms, 0);
}

static void a_new_process_has_the_times_of_the_history(void **unused)
{
	fixture_said(fx, "dir /d\ndisks 1\ndir /d error=56\ndisks 1\n");
	int64_t at = fixture_now(fx).ms;

	kill_broker_2();
	news();
	fixture_free(&fx);
	fx = fixture_new();
	fx->at = 1000000;
	model_set_mode(fx->md, MODE_BROKERS);
	fixture_said(fx,
		"lives 1\nsays a 0 leader=1 replicas=1,2 isr=1\nsays b 0 leader=-1 replicas=2 "
		"isr=2\n"
		"metadata 1 all controller=1\nreassigning 1\ndir /d error=56\ndisks 1\n");
	recall_broker_times(&tl, fx->md);
	recall_partition_times(&tl, fx->md);
	const struct cluster *cl = fixture_cluster(fx);
	const struct since times[] = { broker_known_since(cl->brokers[1]),
		disk_dir_since(cl->brokers[0]->disks->dirs), cl->topics[0]->parts->under_since,
		cl->topics[1]->parts->offline_since, cl->topics[1]->parts->under_min_since };

	for (size_t i = 0; i < sizeof(times) / sizeof(*times); i++)
		assert_int_equal(times[i].at.ms, at);
	assert_true(times[0].exact && times[1].exact && times[2].exact && times[3].exact);
}

static void a_change_that_was_recorded_after_the_saved_state_is_not_repeated(void **unused)
{
	begin_gap(true);
	kill_broker_2();
	children("/brokers/topics", NAMES("a", "b", "c"));
	const char *recorded = news();

	gap.from = (wall_ms){ FIXTURE_START + 940000 };
	assert_string_equal(end_gap(),
		arena_printf(ar, "%sgap not recorded from 22:29:00 to 22:30:00\n", recorded));
}

static void without_zookeeper_a_change_has_a_range_of_times(void **unused)
{
	model_set_mode(fx->md, MODE_BROKERS);
	fixture_said(fx,
		"lives 1 2 3\nsays a 0 leader=1 epoch=4 replicas=1,3 isr=1,3\n"
		"says b 0 leader=2 epoch=0 replicas=2 isr=2\nsays c 0 leader=1 replicas=1 isr=1 "
		"id=1\n"
		"metadata 1 all controller=1\nreassigning 1\nlink 1 up\ntopic-config a x=1\n");
	fx->at = 400000;
	begin_gap(true);
	fixture_free(&fx);
	fx = fixture_new();
	model_set_mode(fx->md, MODE_BROKERS);
	fixture_said(fx,
		"lives 1 2\nsays a 0 leader=1 epoch=5 replicas=1,3 isr=1\n"
		"says b 0 leader=2 epoch=2 replicas=2 isr=2\nsays c 0 leader=1 replicas=1 isr=1 "
		"id=2\n"
		"metadata 1 all controller=2\nreassigning 1\n");
	fx->at = 1000000;
	gap.to = fixture_now(fx);
	reconstruct_gap(&tl, fx->world, &gap);
	assert_true(reconstruct_more(&tl, fx->world, &gap, gap.to));
	fixture_said(fx, "topic-config a x=2\n");
	assert_false(reconstruct_more(&tl, fx->world, &gap, gap.to));
	saved_state_fini(&gap.before);
	assert_string_equal(lines_of(&tl, 0),
		"broker-up 2 (kafka2.example): 1 partition online again" BETWEEN
		"broker-down 3: 1 partition changed" BETWEEN "controller-changed 1 to 2" BETWEEN
		"topic-recreated c, 1 partition" BETWEEN GAP "config-changed a x: 1 to 2" BETWEEN);
}

static void a_cancelled_move_of_an_only_replica_is_no_restart(void **unused)
{
	model_set_mode(fx->md, MODE_BROKERS);
	for (int after = 0; after <= 1; after++) {
		fixture_said(fx,
			arena_printf(ar,
				"lives 1\nsays a 0 leader=1 epoch=%d replicas=1 isr=1\n"
				"says b 0 leader=1 epoch=0 replicas=1 isr=1\n"
				"metadata 1 all controller=1\nreassigning 1\n",
				2 * after));
		if (!after)
			begin_gap(true);
	}
	assert_true(str_starts(end_gap(), "partition-changed a 0"));
	assert_int_equal(timeline_peak(&tl, MEASURE_OFFLINE, gap.from, gap.to), -1);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(an_event_with_a_later_time_hides_no_change_in_a_gap),
		TEST(zookeeper_remembers_a_restart_and_what_was_offline_until_then),
		TEST(the_partitions_of_a_dead_broker_show_when_it_died),
		TEST(the_saved_state_adds_old_values_and_deleted_topics),
		TEST(a_short_gap_is_an_event_only_if_something_changed),
		TEST(a_failed_dir_does_not_get_the_time_of_an_earlier_outage),
		TEST(a_new_process_has_the_times_of_the_history),
		TEST(a_change_that_was_recorded_after_the_saved_state_is_not_repeated),
		cmocka_unit_test_setup_teardown(
			a_cancelled_move_of_an_only_replica_is_no_restart, begin_empty, end),
		cmocka_unit_test_setup_teardown(
			without_zookeeper_a_change_has_a_range_of_times, begin_empty, end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
