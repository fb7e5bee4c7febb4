/* SPDX-License-Identifier: Apache-2.0 */
/* Writes and reads the history file of the events. */
#include "core/timeline/reconstruct.h"
#include "core/timeline/repeats.h"
#include "core/timeline/timeline_text.h"
#include "tests/unit/core/timeline_world.h"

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

/* Reads these lines of another process, in which spaces stand for tabs. */
static void adopt(const char *lines)
{
	struct timeline_reader rd = {
		.file = 1, .to = { INT64_MAX }, .counts_from = fixture_now(fx)
	};
	char *text = arena_printf(ar, "kafops-events 2\n%s\nuntil 1700000500000\n", lines);
	uint64_t shown = tl.version;

	for (char *space = text; (space = strchr(space, ' '));)
		*space = '\t';
	read_text(&tl, &rd, text);
	assert_int_equal(rd.n_damaged, 0);
	repeats_remove(&tl, rd.from, shown);
}

static void an_event_that_a_suspension_has_cut_gives_way_to_the_whole_one(void **unused)
{
	state("a", 0, 1, "1");
	pass(0);
	causes_end(&causes);
	adopt("event isr-shrunk 1700000400100 0 1 0 2 -1 2 2 0 0 0\n"
	      "row isr-shrunk 1700000400100 a 0 -2 -2 1,2 1\n"
	      "row isr-shrunk 1700000402000 c 0 -2 -2 1,2 1");
	assert_string_equal(
		news(), "isr-shrunk broker 2 left the ISR of 2 partitions of 2 topics\n");
}

static void a_late_poll_does_not_repeat_an_adopted_change(void **unused)
{
	fixture_said(fx, "dir /d\ndisks 1\n");
	wall_ms from = fixture_now(fx);

	adopt("event dir-offline 1700000410000 0 1 0 1 -1 0 0 0 0 0  /d");
	fx->at += 60000;
	causes_skip(&causes, from, fixture_now(fx));
	fixture_said(fx, "dir /d error=56\ndisks 1\n");
	assert_string_equal(news(), "dir-offline broker 1 /d\n");
	fixture_said(fx, "dir /d\ndisks 1\ndir /d error=56\ndisks 1\n");
	assert_string_equal(news(), "dir-online broker 1 /d\ndir-offline broker 1 /d\n");
}

static void adopted_counts_hold_from_the_start_of_the_gap(void **unused)
{
	wall_ms from = fixture_now(fx);

	timeline_put_unknown(&tl, from);
	adopt("counts 1700000100000 0 0 0 3");
	assert_int_equal(timeline_peak(&tl, MEASURE_UNDER, from, from), 3);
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
	assert_int_equal(read_text(&tl, &other, "kafops-events\t6\n"), ERR_UNSUPPORTED);
	assert_int_equal(read_text(&tl, &other, "{}\n"), ERR_FORMAT);
}

static void read_sample(const char *name, struct strbuf *text)
{
	FILE *file = fopen(fixture_case(arena_printf(ar, "../released/%s", name)), "r");

	assert_non_null(file);
	strbuf_init(text);
	for (int c = getc(file); c != EOF; c = getc(file))
		strbuf_putc(text, (char)c);
	fclose(file);
}

static void files_of_format_3_open_whole(void **unused)
{
	struct timeline_reader rd = { 1, .to = { INT64_MAX } };
	struct saved_state saved = { 0 };
	struct strbuf text;

	read_sample("bbf8009b/outage.events", &text);
	assert_int_equal(read_text(&tl, &rd, text.s), ERR_NONE);
	strbuf_fini(&text);
	assert_int_equal(rd.n_damaged, 0);
	assert_string_equal(lines_of(&tl, tl.n - 8),
		"kafops-change reset group billing, 1 offset: orders:0 (40 to 50), by oncall\n"
		"kafops-change change 1 setting: logs sink.url "
		"(https://a.example to (hidden)), by oncall\n"
		"kafops-change change 1 setting: logs retention.ms "
		"(604800000 to 3000000), by oncall\n"
		"config-changed logs sink.url: https://a.example to (hidden)\n"
		"config-changed logs retention.ms: set to 3000000\n"
		"broker-down 3 (127.0.0.1): 2 partitions changed\nbroker-up 3 (127.0.0.1)\n"
		"isr-expanded broker 3 joined the ISR of 2 partitions of 2 topics\n");
	read_sample("bbf8009b/outage.state", &text);
	assert_true(saved_state_read(&saved, &text, NULL));
	assert_string_equal(saved_state_find(&saved, SAVED_CONFIG, "logs", -1)->value,
		"retention.ms=3000000\nsink.url=(hidden)\n");
	saved_state_fini(&saved);
}

static void files_of_release_1_3_open_whole(void **unused)
{
	struct timeline_reader rd = { 1, .to = { INT64_MAX } };
	struct saved_state saved = { 0 };
	struct strbuf text;

	read_sample("4e71ef1e/drain.events", &text);
	assert_int_equal(read_text(&tl, &rd, text.s), ERR_NONE);
	strbuf_fini(&text);
	assert_int_equal(rd.n_damaged, 0);
	assert_string_equal(lines_of(&tl, 1),
		"move-started run drain-1-20270110-112620: 3 partitions, by sre1\n"
		"kafops-change run drain-1: The throttle is now 2 MB/s\n"
		"kafops-change run drain-1: The timetable is Sat-Sun=3MB, in the time zone UTC. "
		"At other times, the throttle is 2 MB/s\n");
	read_sample("4e71ef1e/drain.state", &text);
	assert_true(saved_state_read(&saved, &text, NULL));
	assert_string_equal(saved_state_find(&saved, SAVED_CONFIG, "orders", -1)->value,
		"follower.replication.throttled.replicas=0:3\n");
	saved_state_fini(&saved);
}

static void assert_shrink_and_expansion(const char *sample)
{
	struct timeline_reader rd = { 1, .to = { INT64_MAX } };
	struct strbuf text;

	read_sample(sample, &text);
	assert_int_equal(read_text(&tl, &rd, text.s), ERR_NONE);
	strbuf_fini(&text);
	assert_int_equal(rd.n_damaged, 0);
	assert_string_equal(lines_of(&tl, 1),
		"isr-shrunk t1 0: ISR 1,2 to 1\nisr-expanded t1 0: ISR 1 to 1,2\n");
}

static void a_file_of_format_2_opens_whole(void **unused)
{
	assert_shrink_and_expansion("4022dae1/shrunk.events");
}

static void a_file_of_format_4_opens_whole(void **unused)
{
	assert_shrink_and_expansion("format-4.events");
}

static void files_of_format_1_open_whole(void **unused)
{
	struct timeline_reader rd = { 1, .to = { INT64_MAX } };
	struct saved_state saved = { 0 };
	struct timeline_outage outage;
	struct strbuf text;

	read_sample("events-1/incident.events", &text);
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
	read_sample("events-1/incident.state", &text);
	assert_true(saved_state_read(&saved, &text, NULL));
	assert_string_equal(saved_state_find(&saved, SAVED_PARTITION, "busy", 0)->value, "2,3");
	assert_string_equal(saved_state_find(&saved, SAVED_CONFIG, "orders", -1)->value,
		"retention.ms=86400000\n");
	saved_state_fini(&saved);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(a_reader_that_follows_the_file_gets_each_event_once),
		TEST(what_two_processes_saw_appears_once_in_either_order),
		TEST(an_event_that_a_suspension_has_cut_gives_way_to_the_whole_one),
		TEST(a_late_poll_does_not_repeat_an_adopted_change),
		TEST(adopted_counts_hold_from_the_start_of_the_gap),
		TEST(no_event_is_read_twice_after_the_clock_has_stepped_back),
		TEST(a_damaged_line_costs_only_its_event),
		TEST(files_of_format_1_open_whole),
		TEST(a_file_of_format_2_opens_whole),
		TEST(files_of_format_3_open_whole),
		TEST(files_of_release_1_3_open_whole),
		TEST(a_file_of_format_4_opens_whole),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
