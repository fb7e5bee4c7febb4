/* SPDX-License-Identifier: Apache-2.0 */
/* Events from transitions, their limits, their file, and what is reconstructed after a gap. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <stdio.h>
#include <string.h>

#include "base/mem.h"
#include "core/change/record.h"
#include "core/run/run_list.h"
#include "core/timeline/causes.h"
#include "core/timeline/own_changes.h"
#include "core/timeline/recall.h"
#include "core/timeline/reconstruct.h"
#include "core/timeline/timeline_text.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"
#include "view/text/event_text.h"

#define BROKER \
	"{\"host\":\"kafka\",\"port\":9092,\"jmx_port\":-1,\"timestamp\":\"1\",\"version\":1}"
#define CONTROLLER(id) "{\"version\":1,\"brokerid\":" id ",\"timestamp\":\"1\"}"
#define TOPIC(partitions) "{\"version\":2,\"partitions\":{" partitions "}}"
#define CONFIG(settings) "{\"version\":1,\"config\":{" settings "}}"
#define NAMES(...) ((const char *[]){ __VA_ARGS__, NULL })
#define PARTITIONS "\"0\":[1,2],\"1\":[2,1]"

static struct fixture *fx;
static struct timeline tl;
static struct causes causes;
static struct arena *ar;
static size_t n_read;
static int epoch;

/* The fixture takes a second for each node. */
static void znode(const char *path, const char *data)
{
	fx->at -= 1000;
	fixture_znode(fx, path, data);
}

static void children(const char *path, const char *const *names)
{
	fx->at -= 1000;
	fixture_children(fx, path, names);
}

static void state(const char *topic, int partition, int leader, const char *isr)
{
	znode(arena_printf(ar, "/brokers/topics/%s/partitions/%d/state", topic, partition),
		arena_printf(ar,
			"{\"controller_epoch\":1,\"leader\":%d,\"leader_epoch\":%d,\"isr\":[%s]}",
			leader, epoch, isr));
}

static void pass(dur_ms time)
{
	causes_read(&causes, fixture_now(fx));
	timeline_sample_cluster(&tl, fixture_cluster(fx), fixture_now(fx));
	fx->at += time;
	causes_read(&causes, fixture_now(fx));
}

/* A new process, which sees only what happens from now on. */
static void start_watching(void)
{
	causes_end(&causes);
	timeline_fini(&tl);
	causes =
		(struct causes){ &tl, fx->world, .position = fixture_cluster(fx)->transitions.end };
	n_read = 0;
}

static int begin_empty(void **unused)
{
	fx = fixture_new();
	ar = arena_new(0);
	epoch = 0;
	start_watching();
	return 0;
}

/* Topic a is on both brokers, and topic b only on broker 2. It ends at 22:20:00. */
static int begin(void **unused)
{
	begin_empty(unused);
	fixture_load_text(fx,
		"/brokers/ids/1\t" BROKER "\n/brokers/ids/2\t" BROKER
		"\n/controller\t" CONTROLLER("1") "\n/brokers/topics/a\t" TOPIC(
			PARTITIONS) "\n/brokers/topics/b\t" TOPIC("\"0\":[2]") "\n");
	state("a", 0, 1, "1,2");
	state("a", 1, 2, "2,1");
	state("b", 0, 2, "2");
	epoch = 1;
	fx->at = 400000;
	start_watching();
	return 0;
}

static int end(void **unused)
{
	causes_end(&causes);
	timeline_fini(&tl);
	fixture_free(&fx);
	arena_free(&ar);
	return 0;
}

static const char *lines_of(const struct timeline *of, size_t from)
{
	const struct timeline_event *ev;
	struct strbuf out;

	strbuf_init(&out);
	for (size_t i = from; (ev = timeline_at(of, i)); i++)
		strbuf_printf(&out, "%s %s\n", timeline_kind_name(ev->kind), event_text(ev, ar));
	return strbuf_to_arena(&out, ar);
}

/* The events since the last call, when all are complete. */
static const char *news(void)
{
	size_t from = n_read;

	pass(10000);
	n_read = tl.n;
	assert_int_equal(causes_wait(&causes, fixture_now(fx)), -1);
	return lines_of(&tl, from);
}

static void kill_broker_2(void)
{
	children("/brokers/ids", NAMES("1"));
	state("a", 0, 1, "1");
	state("a", 1, 1, "1");
	state("b", 0, -1, "2");
}

static void start_broker_2(void)
{
	children("/brokers/ids", NAMES("1", "2"));
	znode("/brokers/ids/2", BROKER);
	state("b", 0, 2, "2");
	state("a", 0, 1, "1,2");
	state("a", 1, 1, "1,2");
}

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

/* ---- the file ---- */

static enum err_code read_text(struct timeline *into, struct timeline_reader *rd, const char *text)
{
	struct err err = { 0 };

	timeline_read(
		into, rd, arena_strdup(ar, text + rd->offset), strlen(text) - rd->offset, &err);
	return err.code;
}

static void a_reader_that_follows_the_file_gets_each_event_once(void **unused)
{
	struct timeline_reader rd = { 1, .to = { INT64_MAX } };
	struct timeline copy = { 0 };
	struct strbuf file;

	strbuf_init(&file);
	znode("/config/topics/a", CONFIG("\"x\":\"tab\\t, line\\n, \\\\e\",\"y\":\"\""));
	children("/brokers/ids", NAMES("1"));
	pass(0);
	timeline_write(&tl, 0, fixture_now(fx), &file);
	uint64_t written = tl.version;

	read_text(&copy, &rd, file.s);
	assert_string_equal(lines_of(&copy, 0), lines_of(&tl, 0));
	kill_broker_2();
	news();
	timeline_write(&tl, written, fixture_now(fx), &file);
	read_text(&copy, &rd, arena_strndup(ar, file.s, file.len - 3)); /* still being written */
	assert_true(timeline_at(&copy, 2)->is_open);
	read_text(&copy, &rd, file.s);
	assert_string_equal(lines_of(&copy, 0), lines_of(&tl, 0));
	assert_int_equal(copy.n_rows, tl.n_rows);
	assert_int_equal(rd.n_damaged, 0);
	assert_int_equal(rd.until.ms, fixture_now(fx).ms);
	timeline_fini(&copy);
	strbuf_fini(&file);
}

static void what_two_processes_saw_appears_once_in_either_order(void **unused)
{
	const char *file =
		"kafops-events\t1\nevent\tbroker-down\t1700000400900\t0\t1\t0\t2\t-1\t0\t0\t"
		"0\t0\t0\t\tkafka\nuntil\t1700000401000\n";

	for (int is_file_first = 0; is_file_first <= 1; is_file_first++) {
		struct timeline_reader rd = { 1, .to = { INT64_MAX } };

		children("/brokers/ids", NAMES("1", "2"));
		start_watching();
		fx->at = 400000;
		if (is_file_first)
			read_text(&tl, &rd, file);
		children("/brokers/ids", NAMES("1"));
		pass(0);
		read_text(&tl, &rd, file);
		assert_string_equal(news(), "broker-down 2 (kafka)\n");
	}
}

static void no_event_is_read_twice_after_the_clock_has_stepped_back(void **unused)
{
	struct timeline_reader rd = { 1, .to = { INT64_MAX } };
	struct strbuf file;

	kill_broker_2();
	pass(-300000);
	start_broker_2();
	news();
	size_t n = timeline_count(&tl);

	strbuf_init(&file);
	timeline_write(&tl, 0, fixture_now(fx), &file);
	read_text(&tl, &rd, file.s);
	strbuf_fini(&file);
	assert_int_equal(timeline_count(&tl), n);
}

static void a_damaged_line_costs_only_its_event(void **unused)
{
	struct timeline_reader rd = { 1, .to = { INT64_MAX } }, other = rd;

	assert_int_equal(read_text(&tl, &rd,
				 "kafops-events\t1\nevent\tbroker-down\tnoon\nrow\n"
				 "event\tof-the-future\t5\t0\t1\t0\t2\t-1\t0\t0\t0\t0\t0\n"
				 "event\tbroker-up\t6\t0\t2\t0\t2\t-1\t0\t0\t0\t0\t0\nuntil\t7\n"),
		ERR_NONE);
	assert_int_equal(rd.n_damaged, 2);
	assert_string_equal(lines_of(&tl, 0), "broker-up 2\n");
	assert_int_equal(read_text(&tl, &other, "kafops-events\t3\n"), ERR_UNSUPPORTED);
	assert_int_equal(read_text(&tl, &other, "{}\n"), ERR_FORMAT);
}

static void read_sample(const char *name, struct strbuf *text)
{
	FILE *file = fopen(fixture_case(arena_printf(ar, "../released/events-1/%s", name)), "r");

	assert_non_null(file);
	strbuf_init(text);
	for (int c = getc(file); c != EOF; c = getc(file))
		strbuf_putc(text, (char)c);
	fclose(file);
}

static void files_of_format_1_open_whole(void **unused)
{
	struct timeline_reader rd = { 1, .to = { INT64_MAX } };
	struct saved_state saved = { 0 };
	struct timeline_outage outage;
	struct strbuf text;

	read_sample("incident.events", &text);
	assert_int_equal(read_text(&tl, &rd, text.s), ERR_NONE);
	strbuf_fini(&text);
	assert_int_equal(rd.n_damaged, 0);
	assert_string_equal(lines_of(&tl, tl.n - 13),
		"gap not recorded before 06:08:19\n"
		"broker-down 3 (kafka3.example): 2 partitions offline, 9 changed, 2 new leaders\n"
		"broker-up 3 (kafka3.example): 2 partitions online again\n"
		"isr-expanded broker 3 joined the ISR of 7 partitions of 2 topics\n"
		"controller-changed 1 to 2\nisr-shrunk busy 0: ISR 2,3 to 2\n"
		"isr-expanded busy 0: ISR 2 to 2,3\ntopic-created short, 2 partitions\n"
		"move-started run plan-20261227-060916: 2 partitions, by oncall\n"
		"move-ended run plan-20261227-060916: 2 done\n"
		"config-changed orders retention.ms: set to 86400000\n"
		"deletion-started short\ntopic-deleted short, 2 partitions\n");
	assert_true(timeline_last_outage(&tl, MEASURE_OFFLINE, (wall_ms){ 1 }, &outage));
	assert_int_equal(outage.peak, 2);
	read_sample("incident.state", &text);
	assert_true(saved_state_read(&saved, &text, NULL));
	assert_string_equal(saved_state_find(&saved, SAVED_PARTITION, "busy", 0)->value, "2,3");
	assert_string_equal(saved_state_find(&saved, SAVED_CONFIG, "orders", -1)->value,
		"retention.ms=86400000\n");
	saved_state_fini(&saved);
}

/* ---- gaps ---- */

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

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_broker_that_dies_is_one_event_with_its_partitions),
		TEST(a_dead_controller_counts_only_the_partitions_that_stay_offline),
		TEST(a_partition_that_was_offline_for_seconds_returns_in_its_own_event),
		TEST(a_clean_shutdown_gives_up_its_partitions_in_the_same_event),
		TEST(an_isr_that_flaps_stays_in_order),
		TEST(an_election_of_the_controller_is_one_event),
		TEST(a_storm_of_elections_is_one_event),
		TEST(the_partitions_of_a_new_or_deleted_topic_are_no_events),
		TEST(one_value_on_many_topics_is_one_event),
		TEST(a_secret_reaches_neither_an_event_nor_a_file),
		TEST(a_move_is_its_start_and_its_end),
		TEST(a_run_is_a_few_events_without_its_moves_and_throttles),
		TEST(the_counts_tell_an_outage_without_the_moment_of_the_failover),
		TEST(a_slow_failover_is_no_outage_until_the_controller_is_overdue),
		TEST(events_keep_their_order_when_the_clock_steps_back),
		TEST(brokers_that_flap_for_hours_stay_within_the_limits),
		TEST(an_old_event_loses_its_rows_and_keeps_its_counts),
		TEST(ten_thousand_leaders_at_once_are_one_event),
		TEST(a_reader_that_follows_the_file_gets_each_event_once),
		TEST(what_two_processes_saw_appears_once_in_either_order),
		TEST(no_event_is_read_twice_after_the_clock_has_stepped_back),
		TEST(a_damaged_line_costs_only_its_event),
		TEST(files_of_format_1_open_whole),
		TEST(an_event_with_a_later_time_hides_no_change_in_a_gap),
		TEST(zookeeper_remembers_a_restart_and_what_was_offline_until_then),
		TEST(the_partitions_of_a_dead_broker_show_when_it_died),
		TEST(the_saved_state_adds_old_values_and_deleted_topics),
		TEST(a_short_gap_is_an_event_only_if_something_changed),
		TEST(an_unclean_election_accompanies_the_new_leader),
		TEST(a_run_stays_in_order_when_the_clock_steps_back),
		TEST(a_failed_dir_does_not_get_the_time_of_an_earlier_outage),
		TEST(a_new_process_has_the_times_of_the_history),
		TEST(a_change_that_was_recorded_after_the_saved_state_is_not_repeated),
		cmocka_unit_test_setup_teardown(
			without_zookeeper_a_change_has_a_range_of_times, begin_empty, end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
