/* SPDX-License-Identifier: Apache-2.0 */
/* The targets of a reset: as typed, as a spreadsheet saves them, and within the log. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/str.h"
#include "core/change/reset_offsets.h"
#include "tests/lib/fixture_traffic.h"
#include "tests/lib/unit.h"

#define NOW INT64_C(1767322800000) /* 2026-01-02T03:00:00Z */

static struct flow *fl;
static struct flow_group *billing;

static int set_up(void **unused)
{
	fl = flow_new();
	billing = flow_group(fl, "billing");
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
		"orders\t0\t10\norders\t1\t20\n",
	};

	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++)
		assert_string_equal(read_csv(texts[i]), "orders-0=10 orders-1=20 ");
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
		{ "", "it has no offsets" },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++)
		if (!str_starts(read_csv(cases[i][0]), cases[i][1]))
			fail_msg("%s", read_csv(cases[i][0]));
}

/* The log has the offsets 200 to 2,000, and the group stands at 1,000. */
static void stop_group(void)
{
	flow_pass(fl, 10);
	billing->n_members = billing->commit_every_s = 0;
	flow_pass(fl, 10);
	fl->start[0] = 200;
	fl->wish.focus = "billing";
}

/* The new offset, or why the partition is left out. */
static const char *reset_to(int32_t partition, int kind, int64_t n)
{
	struct command *cm = command_new(&command_reset_offsets);

	fl->wish.time.ms = kind == RESET_TIME ? n : 0;
	flow_round(fl);
	command_add_reset(cm, fixture_cluster(fl->fx), &(struct reset){ "billing", .target = { kind, n } },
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
		TEST(a_bad_file_is_refused_with_its_line),
		TEST(a_target_stays_within_the_log),
		TEST(a_partition_without_a_known_target_is_left_out),
		TEST(only_a_known_group_without_members_can_be_reset),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
