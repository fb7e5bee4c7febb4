/* SPDX-License-Identifier: Apache-2.0 */
/* The targets of a reset: as typed, as a spreadsheet saves them, and within the log. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>

#include "base/str.h"
#include "core/change/reset_offsets.h"
#include "core/reset/csv.h"
#include "tests/lib/casefile.h"
#include "tests/lib/fixture_traffic.h"
#include "tests/lib/unit.h"

#define NOW INT64_C(1767322800000) /* 2026-01-02T03:00:00Z */

static struct flow *fl;
static struct flow_group *billing;
static bool is_isolation_chosen;

static int set_up(void **unused)
{
	fl = flow_new();
	billing = flow_group(fl, "billing");
	is_isolation_chosen = false;
	return 0;
}

static int tear_down(void **unused)
{
	flow_free(&fl);
	return 0;
}

static void typed_targets_mean_what_they_look_like(void **unused)
{
	static const struct {
		const char *text;
		struct reset_target target;
	} cases[] = {
		{ "earliest", { RESET_EARLIEST, 0 } },
		{ " Latest ", { RESET_LATEST, 0 } },
		{ "skip", { RESET_SKIP_RECORD, 0 } },
		{ "1200", { RESET_OFFSET, 1200 } },
		{ "+1", { RESET_SHIFT, 1 } },
		{ "-100", { RESET_SHIFT, -100 } },
		{ "2h", { RESET_TIME, NOW - 7200000 } },
		{ "PT1H30M", { RESET_TIME, NOW - 5400000 } },
		{ "P1DT1S", { RESET_TIME, NOW - 86401000 } },
		{ "2026-01-02T02:00:00.000", { RESET_TIME, NOW - 3600000 } },
		{ "2026-01-02T03:00:00.000+02:00", { RESET_TIME, NOW - 7200000 } },
		{ "1970-01-01T00:00:00Z", { RESET_TIME, 1 } },
	};
	struct reset_target target;

	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++)
		if (!reset_parse(cases[i].text, (wall_ms){ NOW }, &target, NULL) ||
			target.kind != cases[i].target.kind || target.n != cases[i].target.n)
			fail_msg("%s", cases[i].text);
}

static void a_target_with_two_readings_is_refused(void **unused)
{
	static const char *const texts[] = { "", "1,200", "1.5", "P1M", "+", "+-1", "early",
		"99999999999999999999" };
	struct reset_target target;

	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++)
		if (reset_parse(texts[i], (wall_ms){ NOW }, &target, NULL))
			fail_msg("%s", texts[i]);
}

static void a_pasted_time_is_utc_in_any_local_zone(void **unused)
{
	static const char *const texts[] = { " 2026-01-02T03:00:00", "2026-01-02T03:00:00 ",
		"2026-01-02 03:00:00 UTC", "2026-01-02T03:00 utc", "2026-01-02 03:00:00,000 GMT",
		"2026-01-02 05:00:00 UTC+02:00", "1767322800000" };
	char *zone = mem_strdup_or_null(getenv("TZ"));
	const char *misread = "";
	struct reset_target target;

	setenv("TZ", "JST-9", 1);
	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++)
		if (!reset_parse_time(texts[i], (wall_ms){ NOW }, &target, NULL) || target.n != NOW)
			misread = texts[i];
	if (zone)
		setenv("TZ", zone, 1);
	else
		unsetenv("TZ");
	tzset();
	mem_free(&zone);
	assert_string_equal(misread, "");
}

/* The rows, or the error. */
static const char *read_csv(const char *text)
{
	struct reset_rows rows;
	struct err err = { 0 };
	SCOPED_STRBUF(out);

	if (!reset_read_csv(text, "billing", fl->ar, &rows, &err))
		return arena_strdup(fl->ar, err.text);
	for (size_t i = 0; i < rows.n; i++)
		strbuf_printf(&out, "%s-%d=%lld ", rows.v[i].topic, rows.v[i].partition,
			(long long)rows.v[i].offset);
	return strbuf_to_arena(&out, fl->ar);
}

static void files_from_kafka_and_from_spreadsheets_give_the_same_rows(void **unused)
{
	static const char *const texts[] = {
		"orders,1,20\norders,0,10\n",
		"billing,orders,0,10\naudit,orders,0,99\nbilling,orders,1,20",
		"sep=;\nTopic;Partition;Offset\norders;0;10;;\n;;;;\norders;1;20\n",
		"\"orders\",\"0\",\"10\"\n\n orders , 1 , 20 \norders,0,10\n",
		"Offsets of May\n\nOffset,Note,Topic,Partition\n10,,orders,0\n20,a;b,orders,1\n",
		("GROUP    TOPIC   PARTITION  CURRENT-OFFSET  LAG\nbilling  orders  0  10  7\n"
		 "billing  orders  1  20  7\nbilling  orders  2  -  -\n"),
		"orders\t0\t10\norders\t1\t20\n",
	};

	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++)
		assert_string_equal(read_csv(texts[i]), "orders-0=10 orders-1=20 ");
}

static void titles_and_cells_of_several_words_keep_their_columns(void **unused)
{
	static const char *const texts[] = {
		"Topic Name  Partition  Offset  Lag\nt0  0  17  103",
		"Topic Partition Current Offset Log End Offset Lag\nt0 0 17 120 103",
		"Consumer Group Topic Name Partition ID New Offset\nbilling t0 0 17",
		"Topic  Partition  Current Offset  Reset Offset\nt0  0  40  17",
		"TOPIC  PARTITION  CURRENT-OFFSET  CONSUMER-ID HOST CLIENT-ID\nt0  0  17  -  -  -",
		"topic   partition  offset lag\nt0 0 17 103",
		"Topic Name Partition Offset Lag\nt0\t0\t17\t103",
		"Topic  Partition  Owner Team  Offset  Lag  Time\nt0  0  web  17  103  May 5",
		("Topic  Partition  Current Offset  Lag  Note\n"
		 "t0             0              17  103"),
		("TOPIC PARTITION  CURRENT-OFFSET  LAG\n"
		 "t0 0          17              103"),
	};

	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++)
		assert_string_equal(read_csv(texts[i]), "t0-0=17 ");
}

static void a_row_whose_cells_may_have_shifted_is_refused(void **unused)
{
	static const char *const texts[] = {
		"Topic Partition Owner Team Offset Lag\nt0 0 web 17 103",
		"Topic Partition Leader Epoch Offset Lag Time\nt0 0 7 17 103 2026-01-01 10:00",
		"topic\t\tpartition\toffset\tlag\na-long-name\t0\t17\t103",
		("Topic  Partition  Offset  Lag\n"
		 "t0     0                  103"),
		("Topic  Partition  Offset  Lag  Note\n"
		 "t0     0                  103  not read"),
	};

	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++)
		if (!str_starts(read_csv(texts[i]), "line 2: its cells don't fit"))
			fail_msg("%s", read_csv(texts[i]));
	assert_true(str_starts(read_csv("Topic  Partition  Offset  Lag  Owner\n"
					"t0     0          12 345  103"),
		"line 2: \"12 345\" is not an offset"));
}

static void a_bad_file_is_refused_with_its_line(void **unused)
{
	static const char *const cases[][2] = {
		{ "orders,0,1\norders,1,9.12E+06", "line 2: \"9.12E+06\" is not an offset" },
		{ "orders;0;1,200", "line 1: \"1,200\" is not an offset" },
		{ "orders,0,-5", "line 1: \"-5\" is not an offset" },
		{ "orders,x,5", "line 1: \"x\" is not a partition" },
		{ "orders,0", "line 1: expected topic,partition,offset" },
		{ "orders,0,1\n\norders,0,2",
			"lines 1 and 3 give partition 0 of orders different" },
		{ "audit,orders,0,1", "it has no offsets of this group" },
		{ "orders,x,5\norders,1,5", "line 1: \"x\" is not a partition" },
		{ "topic,partition,offset\norders,0,1,000", "line 2: it has more columns" },
		{ "topic,partition,offset lag\norders,0,1", "line 1: the heading has no column" },
		{ "", "it has no offsets" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++)
		if (!str_starts(read_csv(cases[i][0]), cases[i][1]))
			fail_msg("%s", read_csv(cases[i][0]));
}

static const char *case_text(const char *name)
{
	char *bytes = case_read(name, &(size_t){ 0 });
	const char *text = arena_strdup(fl->ar, bytes);

	mem_free(&bytes);
	return text;
}

static void a_file_that_could_be_misread_is_refused(void **unused)
{
	assert_non_null(strstr(read_csv(case_text("R-lag-column.csv")), "such as \"lag\""));
	assert_string_equal(read_csv(case_text("R-comma-in-first-line.csv")),
		"line 1 has one column more than line 2. Does a number have a comma?");
}

static void our_own_listing_and_a_quoted_separator_are_read(void **unused)
{
	struct reset_rows rows;

	assert_string_equal(read_csv(case_text("R-own-output.tsv")), "t0-0=12345 t0-1=12345 ");
	assert_true(
		reset_read_csv(case_text("R-quoted-semicolon.csv"), "a;b", fl->ar, &rows, NULL));
	assert_int_equal(rows.v[0].offset, 50);
}

static void the_chosen_column_is_named_unless_it_has_a_namesake(void **state)
{
	struct reset_rows rows;

	assert_true(
		reset_read_csv("topic,partition,offset,lag\nt0,0,17,3", "g", fl->ar, &rows, NULL));
	assert_string_equal(rows.column, "offset");
	assert_string_equal(read_csv(case_text("R-consumer-offset-heading.csv")), "t0-0=17 ");
	assert_non_null(strstr(read_csv(case_text("R-same-heading-twice.csv")), "two columns"));
	assert_non_null(strstr(read_csv("topic,topic,partition,offset\nt0,t1,0,1"), "two columns"));
}

static void two_columns_of_numbers_that_could_be_meant_are_refused(void **unused)
{
	static const char *const texts[] = {
		"Topic,Partition,Current Offset,Reset To\nt0,0,17,120",
		"Topic,Partition,Offset,Desired Offset\nt0,0,17,120",
		"Topic,Partition,Target Offset,Desired Offset\nt0,0,17,120",
		"Topic;Partition;Rewind;Offset\nt0;0;17;17\nt0;1;1.200;17",
		"Topic,Partition,Current Offset,Lag,Wanted\nt0,0,-,-,120\nt0,1,17,3,",
		"Topic  Partition  Current Offset  Start From\nt0  0  17  120",
	};

	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++)
		if (!strstr(read_csv(texts[i]), "which column has the new offsets"))
			fail_msg("%s: %s", texts[i], read_csv(texts[i]));
	assert_string_equal(read_csv(case_text("R-second-offset-column.csv")),
		"line 2: which column has the new offsets, \"offset\" or \"reset to\"? "
		"Give that column the heading \"new offset\"");
}

static void a_column_that_cannot_be_meant_leaves_no_doubt(void **unused)
{
	static const char *const texts[] = {
		"Topic,Partition,Offset,Desired Offset,New Offset\nt0,0,40,50,17",
		"Topic,Partition,Current Offset,Ticket,Target\nt0,0,40,4711,17",
		"Topic,Partition,Current Offset,Reset To\nt0,0,17,17",
		"Topic,Partition,Offset,Note,Date\nt0,0,17,ask Kim,2026-01-02",
		",Topic,Partition,Offset,Log Start,High Watermark,Total Lag\n1,t0,0,17,5,120,103",
		("GROUP  TOPIC  PARTITION  LEADER-EPOCH  CURRENT-OFFSET  LOG-END-OFFSET  LAG  "
		 "HOST\n"
		 "billing  t0  0  4  17  120  103  10.0.0.7"),
		"Group,Topic,Partition,Offset,Reset To\naudit,t0,0,1,2\nbilling,t0,0,17,",
	};

	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++)
		assert_string_equal(read_csv(texts[i]), "t0-0=17 ");
}

static void a_file_has_a_limit_of_offsets(void **state)
{
	SCOPED_STRBUF(text);

	for (int i = 0; i <= RESET_OFFSETS_MAX; i++)
		strbuf_printf(&text, "t,%d,1\n", i);
	assert_non_null(strstr(read_csv(text.s), "more than 200,000 offsets"));
}

static void a_file_has_a_limit_of_lines(void **unused)
{
	char *text = arena_alloc(fl->ar, RESET_LINES_MAX + 2);

	memset(text, '\n', RESET_LINES_MAX + 1);
	assert_string_equal(read_csv(text), "it has more than 1,000,000 lines. Split it");
}

/* The log has the offsets 200 to 2,000, and the group stands at 1,000. */
static void stop_group(void)
{
	flow_pass(fl, 10);
	billing->n_members = billing->commit_every_s = 0;
	flow_pass(fl, 10);
	fl->start[0] = 200;
	fl->need.group = "billing";
}

/* The new offset, or why the partition is left out. */
static const char *reset_to(int32_t partition, int kind, int64_t n)
{
	struct command *cm = command_new(&command_reset_offsets);

	fl->need.time.ms = kind == RESET_TIME ? n : 0;
	flow_round(fl);
	command_add_reset(cm, fixture_cluster(fl->fx),
		&(struct reset){ "billing", .target = { kind, n },
			.is_isolation_chosen = is_isolation_chosen },
		"orders", partition);
	const char *text =
		arena_strdup(fl->ar, cm->n_items > 0 ? cm->items->after : cm->left_out->reason);

	command_free(&cm);
	return text;
}

static void a_target_stays_within_the_log(void **unused)
{
	stop_group();
	assert_string_equal(reset_to(0, RESET_EARLIEST, 0), "200");
	assert_string_equal(reset_to(0, RESET_LATEST, 0), "2000");
	assert_string_equal(reset_to(0, RESET_OFFSET, 5), "200");
	assert_string_equal(reset_to(0, RESET_SHIFT, 1), "1001");
	assert_string_equal(reset_to(0, RESET_SHIFT, INT64_MAX), "2000");
	assert_string_equal(reset_to(0, RESET_SHIFT, -INT64_MAX), "200");
	assert_string_equal(reset_to(0, RESET_TIME, fixture_now(fl->fx).ms - 4500), "1500");
	assert_string_equal(reset_to(0, RESET_TIME, fixture_now(fl->fx).ms + 60000), "2000");
}

static void a_partition_without_a_known_target_is_left_out(void **unused)
{
	stop_group();
	assert_string_equal(reset_to(0, RESET_OFFSET, 1000), "not-needed");
	assert_string_equal(reset_to(9, RESET_LATEST, 0), "unknown-partition");
	flow_leaders(fl, -1, 1);
	assert_string_equal(reset_to(1, RESET_LATEST, 0), "unread");
}

static void a_skip_needs_the_isolation_level_only_if_it_decides(void **unused)
{
	stop_group();
	fl->need.facts |= NEED_SKIPPED_RECORDS;
	fl->aborted.from = 1001;
	fl->aborted.to = 1005;
	assert_string_equal(reset_to(0, RESET_SKIP_RECORD, 0), "1001");
	fl->aborted.from = 1000;
	assert_string_equal(reset_to(0, RESET_SKIP_RECORD, 0), "isolation-unknown");
	assert_string_equal(reset_to(0, RESET_SHIFT, 1), "1001");
	fl->aborted.to = 2000;
	assert_string_equal(reset_to(0, RESET_SKIP_RECORD, 0), "isolation-unknown");
	fl->aborted.from = fl->aborted.to = 0;
	fl->open_transaction = 1000;
	assert_string_equal(reset_to(0, RESET_SKIP_RECORD, 0), "isolation-unknown");
	is_isolation_chosen = true;
	assert_string_equal(reset_to(0, RESET_SKIP_RECORD, 0), "open-transaction");
}

static void a_skip_passes_exactly_one_real_record(void **unused)
{
	stop_group();
	is_isolation_chosen = true;
	fl->need.facts |= NEED_SKIPPED_RECORDS;
	assert_string_equal(reset_to(0, RESET_SKIP_RECORD, 0), "1001");
	fl->aborted.from = 1000;
	fl->aborted.to = 1005;
	assert_string_equal(reset_to(0, RESET_SKIP_RECORD, 0), "1006");
	fl->aborted.to = 2000;
	assert_string_equal(reset_to(0, RESET_SKIP_RECORD, 0), "not-needed");
	fl->refuses_records = true;
	assert_string_equal(reset_to(0, RESET_SKIP_RECORD, 0), "unread");
	fl->start[0] = 1500;
	assert_string_equal(reset_to(0, RESET_SKIP_RECORD, 0), "no-offset");
}

static bool is_near_deletion(int64_t offset)
{
	fl->need.facts |= NEED_NEXT_DELETION;
	return reset_is_near_deletion(
		fixture_cluster(fl->fx), traffic_log(flow_round(fl), "orders", 0), offset);
}

static void a_target_that_retention_reaches_soon_is_noticed(void **unused)
{
	stop_group();
	flow_pass(fl, 3400);
	assert_false(is_near_deletion(200));
	fixture_said(fl->fx, "topic-config orders retention.ms=3600000");
	assert_true(is_near_deletion(200));
	assert_false(is_near_deletion(100000));
	fixture_said(fl->fx,
		"topic-config orders retention.bytes=1000\ndir /d\nholds orders 0 size=1000\ndisks "
		"1");
	assert_true(is_near_deletion(200));
	assert_false(is_near_deletion(100000));
}

static void an_expiry_is_fixed_only_if_kafkas_own_is_near_or_unknown(void **unused)
{
	const struct cluster *cl = fixture_cluster(fl->fx);
	const dur_ms day = 86400000;

	flow_group(fl, "old")->n_members = 0;
	flow_round(fl);
	stop_group();
	flow_round(fl);
	assert_int_equal(reset_fixed_retention(cl, "billing"), -1);
	assert_int_equal(reset_fixed_retention(cl, "new"), -1);
	assert_int_equal(reset_fixed_retention(cl, "old"), 7 * day);
	fl->fx->at += day;
	flow_round(fl);
	assert_int_equal(reset_fixed_retention(cl, "billing"), 7 * day);
}

static const char *obstacle_of(const char *group)
{
	flow_round(fl);
	return reset_obstacle(fixture_cluster(fl->fx), group, fl->ar).kind;
}

static void only_a_known_group_without_members_can_be_reset(void **unused)
{
	assert_string_equal(obstacle_of("billing"), "group-active");
	assert_string_equal(obstacle_of("biling"), "unknown-group");
	stop_group();
	assert_null(obstacle_of("billing"));
	fl->silent_broker = 1;
	assert_string_equal(obstacle_of("billing"), "group-unread");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(typed_targets_mean_what_they_look_like),
		TEST(a_target_with_two_readings_is_refused),
		TEST(files_from_kafka_and_from_spreadsheets_give_the_same_rows),
		TEST(titles_and_cells_of_several_words_keep_their_columns),
		TEST(a_row_whose_cells_may_have_shifted_is_refused),
		TEST(a_bad_file_is_refused_with_its_line),
		TEST(a_pasted_time_is_utc_in_any_local_zone),
		TEST(a_file_that_could_be_misread_is_refused),
		TEST(our_own_listing_and_a_quoted_separator_are_read),
		TEST(the_chosen_column_is_named_unless_it_has_a_namesake),
		TEST(two_columns_of_numbers_that_could_be_meant_are_refused),
		TEST(a_column_that_cannot_be_meant_leaves_no_doubt),
		TEST(a_file_has_a_limit_of_offsets),
		TEST(a_file_has_a_limit_of_lines),
		TEST(a_target_that_retention_reaches_soon_is_noticed),
		TEST(an_expiry_is_fixed_only_if_kafkas_own_is_near_or_unknown),
		TEST(a_skip_needs_the_isolation_level_only_if_it_decides),
		TEST(a_skip_passes_exactly_one_real_record),
		TEST(a_target_stays_within_the_log),
		TEST(a_partition_without_a_known_target_is_left_out),
		TEST(only_a_known_group_without_members_can_be_reset),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
