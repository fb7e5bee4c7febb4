/* SPDX-License-Identifier: Apache-2.0 */
/* Events from transitions, and their limits. */
#include "core/change/record.h"
#include "core/run/run_list.h"
#include "core/timeline/own_changes.h"
#include "core/timeline/reconstruct.h"
#include "core/timeline/timeline_text.h"
#include "tests/unit/core/timeline_world.h"

static void a_broker_that_dies_is_one_event_with_its_partitions(void **unused)
{
	kill_broker_2();
	pass(0);
	assert_true(timeline_at(&tl, 0)->is_open);
	assert_string_equal(
		news(), "broker-down 2 (kafka): 1 partition offline, 3 changed, 1 new leader\n");
	assert_string_equal(
		event_row_text(&timeline_at(&tl, 0)->rows[1], ar), "leader 2 to 1, ISR 2,1 to 1");
	start_broker_2();
	assert_string_equal(news(),
		"broker-up 2 (kafka): 1 partition online again\n"
		"isr-expanded broker 2 joined the ISR of 2 partitions of a\n");
}

/* A new controller first removes the dead leader, and elects another in a second write. */
static void a_dead_controller_counts_only_the_partitions_that_stay_offline(void **unused)
{
	children("/brokers/ids", NAMES("1"));
	state("a", 1, -1, "1");
	state("b", 0, -1, "2");
	pass(300);
	state("a", 1, 1, "1");
	assert_string_equal(
		news(), "broker-down 2 (kafka): 1 partition offline, 2 changed, 1 new leader\n");
	assert_string_equal(
		event_row_text(&timeline_at(&tl, 0)->rows[0], ar), "leader 2 to 1, ISR 2,1 to 1");
}

static void a_partition_that_was_offline_for_seconds_returns_in_its_own_event(void **unused)
{
	children("/brokers/ids", NAMES("1"));
	state("a", 1, -1, "1");
	pass(3000);
	state("a", 1, 1, "1");
	assert_non_null(strstr(news(), "\nleader-changed a 1: "));
}

static void a_clean_shutdown_gives_up_its_partitions_in_the_same_event(void **unused)
{
	state("a", 0, 1, "1");
	state("a", 1, 1, "1");
	pass(2000);
	children("/brokers/ids", NAMES("1"));
	assert_string_equal(news(), "broker-down 2 (kafka): 2 partitions changed, 1 new leader\n");
}

static void a_full_log_dir_is_an_event_when_its_level_changes(void **unused)
{
	static const int free_percent[] = { 50, 4, 3, 1, 50 };

	for (size_t i = 0; i < sizeof(free_percent) / sizeof(*free_percent); i++)
		fixture_said(fx,
			arena_printf(ar, "dir /d total=100 usable=%d\ndisks 2", free_percent[i]));
	assert_string_equal(news(),
		"dir-full broker 2 /d: 96 % full\ndir-full broker 2 /d: 99 % full\n"
		"dir-full broker 2 /d: no longer at risk\n");
}

static void an_isr_that_flaps_stays_in_order(void **unused)
{
	state("a", 0, 1, "1");
	state("a", 0, 1, "1,2");
	state("a", 0, 1, "1");
	assert_string_equal(news(),
		"isr-shrunk a 0: ISR 1,2 to 1\nisr-expanded a 0: ISR 1 to 1,2\n"
		"isr-shrunk a 0: ISR 1,2 to 1\n");
}

static void an_election_of_the_controller_is_one_event(void **unused)
{
	znode("/controller", NULL);
	znode("/controller", CONTROLLER("2"));
	assert_string_equal(news(), "controller-changed 1 to 2\n");
	znode("/controller", NULL);
	assert_string_equal(news(), "controller-changed 2 to none\n");
}

static void a_storm_of_elections_is_one_event(void **unused)
{
	for (int i = 0; i < 99; i++) {
		znode("/controller", NULL);
		znode("/controller", i % 2 ? CONTROLLER("1") : CONTROLLER("2"));
		pass(100);
	}
	assert_string_equal(news(), "controller-changed 1 to 2, after 98 other elections\n");
}

static void the_partitions_of_a_new_or_deleted_topic_are_no_events(void **unused)
{
	children("/brokers/topics", NAMES("a", "b", "c"));
	znode("/brokers/topics/c", TOPIC(PARTITIONS));
	znode("/brokers/topics/c/partitions/0/state", NULL);
	state("c", 0, 1, "1,2");
	assert_string_equal(news(), "topic-created c, 2 partitions\n");
	znode("/brokers/topics/b", TOPIC("\"0\":[2],\"1\":[1]"));
	assert_string_equal(news(), "partitions-added b 1: replicas 1\n");
	children("/admin/delete_topics", NAMES("a", "c"));
	state("c", 0, -1, "1");
	pass(0);
	children("/brokers/topics", NAMES("a", "b"));
	children("/admin/delete_topics", NAMES(NULL));
	assert_string_equal(news(),
		"deletion-started a and 1 more topic\ntopic-deleted c, 2 partitions\n"
		"deletion-ended a: not deleted, and no longer queued\n");
}

static void one_value_on_many_topics_is_one_event(void **unused)
{
	znode("/config/topics/a", CONFIG("\"retention.ms\":\"1\""));
	znode("/config/topics/b", CONFIG("\"retention.ms\":\"1\""));
	znode("/config/topics/b", CONFIG("\"retention.ms\":\"2\""));
	znode("/config/topics/a", CONFIG(""));
	assert_string_equal(news(),
		"config-changed a and 1 more topic retention.ms: set to 1\n"
		"config-changed b retention.ms: 1 to 2\n"
		"config-changed a retention.ms: removed, was 1\n");
}

static void a_secret_reaches_neither_an_event_nor_a_file(void **unused)
{
	struct strbuf text;

	znode("/config/brokers/1",
		CONFIG("\"ssl.key.password\":\"hunter2\",\"plugin\":\"hunter2\""));
	assert_string_equal(news(),
		"config-changed broker 1 plugin: set to ***\n"
		"config-changed broker 1 ssl.key.password: set to ***\n");
	strbuf_init(&text);
	timeline_write(&tl, 0, fixture_now(fx), &text);
	saved_state_write(fixture_cluster(fx), NULL, fixture_now(fx), &text);
	assert_null(strstr(text.s, "hunter2"));
	strbuf_fini(&text);
}

static void move_b_to_broker_1(void)
{
	znode("/brokers/topics/b",
		"{\"version\":2,\"partitions\":{\"0\":[1,2]},\"adding_replicas\":{\"0\":[1]},"
		"\"removing_replicas\":{\"0\":[2]}}");
	pass(10000);
	state("b", 0, 2, "2,1");
	state("b", 0, 1, "1");
	znode("/brokers/topics/b", TOPIC("\"0\":[1]"));
}

static void a_move_is_its_start_and_its_end(void **unused)
{
	move_b_to_broker_1();
	assert_string_equal(
		news(), "move-started b 0: replicas 2 to 1\nmove-ended b 0: replicas 2 to 1\n");
}

static void begin_to_replace_broker_2_by_3(void)
{
	children("/brokers/ids", NAMES("1", "2", "3"));
	znode("/brokers/topics/a",
		"{\"version\":2,\"partitions\":{\"0\":[1,3,2],\"1\":[2,1]},"
		"\"adding_replicas\":{\"0\":[3]},\"removing_replicas\":{\"0\":[2]}}");
	news();
}

static void an_original_replica_that_drops_out_during_its_move_is_an_event(void **unused)
{
	begin_to_replace_broker_2_by_3();
	state("a", 0, 1, "1");
	assert_string_equal(news(), "isr-shrunk a 0: ISR 1,2 to 1\n");
}

static void an_added_replica_that_a_cancel_removes_is_no_event(void **unused)
{
	begin_to_replace_broker_2_by_3();
	state("a", 0, 1, "1,2,3");
	state("a", 0, 1, "1,2");
	assert_string_equal(news(), "");
}

static void a_smaller_isr_waits_for_the_verdict_of_the_model(void **unused)
{
	struct partition *pt = fixture_cluster(fx)->topics[0]->parts;

	state("a", 0, 1, "1");
	pt->flags ^= PT_UNDER;
	assert_string_equal(news(), "");
	pt->flags ^= PT_UNDER;
	assert_string_equal(news(), "isr-shrunk a 0: ISR 1,2 to 1\n");
}

static void the_moment_between_two_controllers_is_no_problem(void **unused)
{
	znode("/controller", NULL);
	pass(500);
	assert_int_equal(timeline_severity(timeline_at(&tl, 0)), SEVERITY_INFO);
	news();
	assert_int_equal(timeline_severity(timeline_at(&tl, 0)), SEVERITY_WARNING);
}

static void silence_broker_2(void)
{
	fixture_said(fx, "link 1 up\nlink 2 up\n");
	pass(0);
	fixture_said(fx, "link 2 failed\n");
	assert_string_equal(news(), "");
}

static void a_silent_broker_is_an_event_unless_it_dies(void **unused)
{
	silence_broker_2();
	fixture_said(fx, "link 2 up\n");
	assert_true(str_starts(news(), "broker-silent 2 (kafka): no answer for at least 1"));
	silence_broker_2();
	pass(60000);
	assert_string_equal(news(), "broker-silent 2 (kafka): no answer for at least 30s\n");
	fixture_said(fx, "link 2 up\n");
	assert_string_equal(news(), "");
	assert_true(str_starts(timeline_at(&tl, timeline_count(&tl) - 1)->after, "1m"));
	silence_broker_2();
	children("/brokers/ids", NAMES("1"));
	pass(60000);
	assert_string_equal(news(), "broker-down 2 (kafka)\n");
}

static void a_silence_is_no_event_while_no_server_answers(void **unused)
{
	fixture_said(fx, "link 1 up\nlink 2 up\n");
	pass(0);
	fixture_said(fx, "link 2 failed\n");
	model_set_clock(fx->md, (mono_ms){ cluster_last_heard(fixture_cluster(fx)).ms + 1 });
	pass(60000);
	assert_string_equal(news(), "");
	fixture_said(fx, "link 1 up\n");
	pass(60000);
	assert_true(str_starts(news(), "broker-silent 2 "));
}

static void a_run_is_a_few_events_without_its_moves_and_throttles(void **unused)
{
	struct run_part part = { .target = { "b", (int32_t[]){ 1 }, .n_replicas = 1 },
		.original = { "b", (int32_t[]){ 2 }, .n_replicas = 1 } };
	struct run run = { "drain-2", .user = "oncall", .started_at = fixture_now(fx),
		.parts = &part, .n_parts = 1, .by_state[PART_DONE] = 1 };
	struct run_list runs = { &(struct run_entry){ .run = &run }, .n = 1 };
	struct record re = {
		.at = { run.started_at.ms + 1 }, .effect = "Elect 2 leaders", .who.login = "oncall"
	};

	fx->world->runs = &runs;
	own_changes_add_runs(&tl, &runs);
	znode("/config/topics/b", CONFIG("\"follower.replication.throttled.replicas\":\"0:1\""));
	move_b_to_broker_1();
	run.ended_at = fixture_now(fx);
	own_changes_add_runs(&tl, &runs);
	own_changes_add_record(&tl, &re);
	own_changes_add_record(&tl, &re);
	assert_string_equal(news(),
		"move-started run drain-2: 1 partition, by oncall\n"
		"kafops-change Elect 2 leaders, by oncall\nmove-ended run drain-2: 1 done\n");
}

static void the_counts_tell_an_outage_without_the_moment_of_the_failover(void **unused)
{
	struct timeline_outage outage;
	wall_ms healthy = fixture_now(fx);

	pass(60000);
	children("/brokers/ids", NAMES("1"));
	pass(100);
	kill_broker_2();
	pass(119900);
	start_broker_2();
	pass(60000);
	assert_true(timeline_last_outage(&tl, MEASURE_OFFLINE, healthy, &outage));
	assert_int_equal(outage.peak, 1);
	assert_int_equal(outage.from.ms - healthy.ms, 60000);
	assert_int_equal(outage.to.ms - healthy.ms, 180000);
	assert_true(outage.is_end_exact);
	assert_false(timeline_last_outage(&tl, MEASURE_OFFLINE, fixture_now(fx), &outage));
	assert_int_equal(timeline_peak(&tl, MEASURE_UNDER, healthy, fixture_now(fx)), 2);
	assert_int_equal(timeline_peak(&tl, MEASURE_UNDER, healthy, outage.from), 0);
	assert_int_equal(timeline_peak(&tl, MEASURE_UNDER, (wall_ms){ 1 }, healthy), -1);
}

static void a_slow_failover_is_no_outage_until_the_controller_is_overdue(void **unused)
{
	wall_ms healthy = fixture_now(fx);

	pass(60000);
	children("/brokers/ids", NAMES("1"));
	pass(5000);
	kill_broker_2();
	pass(60000);
	start_broker_2();
	pass(60000);
	assert_int_equal(timeline_peak(&tl, MEASURE_OFFLINE, healthy, fixture_now(fx)), 1);
	children("/brokers/ids", NAMES("2"));
	pass(60000);
	pass(1000);
	assert_int_equal(timeline_peak(&tl, MEASURE_OFFLINE, healthy, fixture_now(fx)), 2);
}

static void events_keep_their_order_when_the_clock_steps_back(void **unused)
{
	kill_broker_2();
	pass(-300000);
	assert_false(timeline_at(&tl, 0)->is_open);
	start_broker_2();
	news();
	assert_int_equal(timeline_at(&tl, 1)->kind, TIMELINE_BROKER_UP);
	assert_int_equal(
		timeline_peak(&tl, MEASURE_OFFLINE, fixture_now(fx), (wall_ms){ INT64_MAX }), 0);
}

static void brokers_that_flap_for_hours_stay_within_the_limits(void **unused)
{
	for (int i = 0; i < TIMELINE_EVENTS_MAX / 4 + 100; i++) {
		children("/brokers/ids", NAMES(NULL));
		pass(2000);
		children("/brokers/ids", NAMES("1", "2"));
		pass(2000);
	}
	assert_int_equal(timeline_count(&tl), TIMELINE_EVENTS_MAX);
	assert_int_equal(tl.n_samples, TIMELINE_SAMPLES_MAX);
	assert_int_equal(timeline_at(&tl, tl.n - 1)->kind, TIMELINE_BROKER_UP);
}

static void an_old_event_loses_its_rows_and_keeps_its_counts(void **unused)
{
	struct timeline_event ev = timeline_event_of(TIMELINE_LEADER_CHANGED, fixture_now(fx));

	for (int n_rows = 10; tl.n < 2; n_rows = TIMELINE_ROWS_MAX + 1) {
		struct timeline_entry *en = timeline_open(&tl, &ev);

		for (int i = 0; i < n_rows; i++)
			timeline_add_row(
				&tl, en, (struct timeline_row){ ev.kind, i, 1, 2, .topic = "a" });
		timeline_close(&tl, en);
	}
	assert_int_equal(timeline_at(&tl, 0)->n_rows, 0);
	assert_int_equal(timeline_at(&tl, 1)->n_rows, TIMELINE_ROWS_MAX);
	assert_string_equal(news(),
		"leader-changed 10 partitions of a\nleader-changed 200,001 partitions of a\n");
}

static void ten_thousand_leaders_at_once_are_one_event(void **unused)
{
	struct strbuf node;

	strbuf_init(&node);
	for (int i = 0; i < 10000; i++)
		strbuf_printf(&node, "%s\"%d\":[1,2]", i ? "," : "", i);
	znode("/brokers/topics/a", arena_printf(ar, TOPIC("%s"), node.s));
	strbuf_fini(&node);
	for (int leader = 1; leader <= 2; leader++) {
		start_watching();
		for (int i = 0; i < 10000; i++)
			state("a", i, leader, "1,2");
	}
	assert_string_equal(news(), "leader-changed 10,000 partitions of a\n");
}

static void an_unclean_election_accompanies_the_new_leader(void **unused)
{
	state("a", 1, -1, "2");
	news();
	epoch++;
	state("a", 1, 1, "1");
	assert_string_equal(news(),
		"leader-changed a 1: leader none to 1, ISR 2 to 1\n"
		"data-lost a 1: unclean election of broker 1, records may be lost\n");
	assert_int_equal(timeline_severity(timeline_at(&tl, tl.n - 1)), SEVERITY_ERROR);
}

static void a_run_stays_in_order_when_the_clock_steps_back(void **unused)
{
	struct run_part part = { .target = { "b", (int32_t[]){ 1 }, .n_replicas = 1 } };
	struct run run = { "r", .started_at = { fixture_now(fx).ms + 3600000 },
		.watched_until = fixture_now(fx), .parts = &part, .n_parts = 1,
		.by_state[PART_DONE] = 1 };
	struct run_list runs = { &(struct run_entry){ .run = &run }, .n = 1 };

	fx->world->runs = &runs;
	move_b_to_broker_1();
	run.ended_at = fixture_now(fx);
	own_changes_add_runs(&tl, &runs);
	assert_string_equal(news(), "move-started run r: 1 partition\nmove-ended run r: 1 done\n");
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_broker_that_dies_is_one_event_with_its_partitions),
		TEST(a_dead_controller_counts_only_the_partitions_that_stay_offline),
		TEST(a_partition_that_was_offline_for_seconds_returns_in_its_own_event),
		TEST(a_clean_shutdown_gives_up_its_partitions_in_the_same_event),
		TEST(a_full_log_dir_is_an_event_when_its_level_changes),
		TEST(an_isr_that_flaps_stays_in_order),
		TEST(an_election_of_the_controller_is_one_event),
		TEST(a_storm_of_elections_is_one_event),
		TEST(the_partitions_of_a_new_or_deleted_topic_are_no_events),
		TEST(one_value_on_many_topics_is_one_event),
		TEST(a_secret_reaches_neither_an_event_nor_a_file),
		TEST(a_move_is_its_start_and_its_end),
		TEST(an_original_replica_that_drops_out_during_its_move_is_an_event),
		TEST(an_added_replica_that_a_cancel_removes_is_no_event),
		TEST(a_smaller_isr_waits_for_the_verdict_of_the_model),
		TEST(the_moment_between_two_controllers_is_no_problem),
		TEST(a_silent_broker_is_an_event_unless_it_dies),
		TEST(a_silence_is_no_event_while_no_server_answers),
		TEST(a_run_is_a_few_events_without_its_moves_and_throttles),
		TEST(the_counts_tell_an_outage_without_the_moment_of_the_failover),
		TEST(a_slow_failover_is_no_outage_until_the_controller_is_overdue),
		TEST(events_keep_their_order_when_the_clock_steps_back),
		TEST(brokers_that_flap_for_hours_stay_within_the_limits),
		TEST(an_old_event_loses_its_rows_and_keeps_its_counts),
		TEST(ten_thousand_leaders_at_once_are_one_event),
		TEST(an_unclean_election_accompanies_the_new_leader),
		TEST(a_run_stays_in_order_when_the_clock_steps_back),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
