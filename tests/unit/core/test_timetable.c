/* SPDX-License-Identifier: Apache-2.0 */
/* Which rate a timetable gives, and when. The throttle for all other times is 1 B/s. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "core/throttles/timetable.h"
#include "tests/lib/unit.h"

#define HOUR INT64_C(3600000)

static struct timetable tt;
static struct arena *ar;

static int set_up(void **unused)
{
	ar = arena_new(0);
	return 0;
}

static int tear_down(void **unused)
{
	arena_free(&ar);
	return 0;
}

static void given(const char *text)
{
	assert_true(timetable_read(&tt, text, 1, NULL));
}

/* In UTC. 2026-03-27 and 2026-10-23 are Fridays. */
static wall_ms at(const char *text)
{
	wall_ms time;

	assert_true(units_parse_moment(
		arena_printf(ar, "2026-%s:00Z", text), (wall_ms){ INT64_MAX / 4 }, &time));
	return time;
}

static int64_t rate(const char *time)
{
	return timetable_at(&tt, at(time))->rate;
}

static void assert_changes(const char *from, const char *next)
{
	assert_int_equal(timetable_next(&tt, at(from)).ms, at(next).ms);
}

/* The zone is read in Berlin, and used on a host in UTC. */
static void begin_in_berlin(void)
{
	setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3", 1);
	tzset();
	const char *zone = timetable_local_zone(at("01-05T12:00"), ar);

	setenv("TZ", "UTC", 1);
	tzset();
	assert_true(timetable_set_zone(&tt, zone));
}

static void hours_cross_midnight_and_leave_gaps(void **unused)
{
	given("22:00-06:00=200");
	assert_int_equal(rate("03-27T21:59"), 1);
	assert_int_equal(rate("03-27T22:00"), 200);
	assert_int_equal(rate("03-28T05:59"), 200);
	assert_int_equal(rate("03-28T06:00"), 1);
	assert_changes("03-27T12:00", "03-27T22:00");
	assert_changes("03-27T22:00", "03-28T06:00");
}

static void days_can_be_a_list(void **state)
{
	given("Sat,Sun=200,Mon, Wed-Thu 10:00-11:00=5");
	assert_int_equal(rate("03-27T10:30"), 1);
	assert_int_equal(rate("03-28T10:30"), 200);
	assert_int_equal(rate("03-29T10:30"), 200);
	assert_int_equal(rate("03-30T10:30"), 5);
	assert_changes("03-30T11:00", "04-01T10:00");
}

static void the_first_match_counts(void **unused)
{
	given("22:00-06:00=200, sat-SUNDAY = 300/s,Sun 10:00-11:00=5");
	assert_int_equal(rate("03-28T05:00"), 200);
	assert_int_equal(rate("03-29T10:30"), 300);
	assert_int_equal(timetable_used(&tt), 1 | 2 | 8);
	assert_changes("03-29T06:00", "03-29T22:00");
}

static void a_night_belongs_to_the_day_on_which_it_begins(void **unused)
{
	given("Sun-Fri 22:00-06:00=200");
	assert_int_equal(rate("03-28T05:00"), 200);
	assert_int_equal(rate("03-29T05:00"), 1);
	assert_changes("03-28T06:00", "03-29T22:00");
	assert_int_equal(rate("03-30T05:00"), 200);
}

static void the_lowest_rate_is_one_that_applies(void **unused)
{
	given("Mon-Fri=30,Sat-Sun=20,Mon=2");
	assert_int_equal(timetable_lowest(&tt), 20);
	given("00:00-24:00=7");
	assert_int_equal(timetable_next(&tt, at("03-27T12:00")).ms, 0);
}

static void the_night_in_spring_is_an_hour_shorter(void **unused)
{
	given("02:15-02:45=5,22:00-06:00=200");
	begin_in_berlin();
	assert_changes("03-28T12:00", "03-28T21:00");
	assert_changes("03-28T21:00", "03-29T04:00");
	assert_string_equal(timetable_clock(&tt, at("03-29T04:00"), ar), "Sun 06:00 (UTC+02:00)");
}

static void the_hour_that_repeats_in_autumn_counts_twice(void **unused)
{
	given("02:15-02:45=5,22:00-06:00=200");
	begin_in_berlin();
	assert_changes("10-24T20:00", "10-25T00:15");
	assert_changes("10-25T00:45", "10-25T01:15");
	assert_changes("10-25T01:45", "10-25T05:00");
}

static void work_takes_as_long_as_the_hours_allow(void **unused)
{
	given("22:00-06:00=200");
	assert_int_equal(
		timetable_time(&tt, at("03-27T20:00"), (double[]){ 10, 1 }, 32.0 * HOUR), 5 * HOUR);
	assert_int_equal(timetable_time(&tt, at("03-27T06:00"), (double[]){ 1, 0 }, 8000.0 * HOUR),
		24000 * HOUR);
	assert_int_equal(timetable_time(&tt, at("03-27T06:00"), (double[]){ 0, 0 }, 1), -1);
}

static void a_fault_is_quoted_with_an_example(void **unused)
{
	static const char *const cases[][2] = { { "", "is empty" }, { "Sat=1,", "is empty" },
		{ "=1", "each part" }, { "Sat", "each part" }, { "Sa=1", "Mon-Fri" },
		{ "Mon-=1", "Mon-Fri" }, { "Sat,=1", "Mon-Fri" }, { "22-06=1", "22:00-06:00" },
		{ "24:00-06:00=1", "22:00-06:00" }, { "22:60-06:00=1", "22:00-06:00" },
		{ "22:00-24:01=1", "22:00-06:00" }, { "06:00-06:00=1", "whole day" },
		{ "Sat=0", "above 0" }, { "Sat=none", "above 0" }, { "Sat=200Mb", "above 0" },
		{ "22:00\xe2\x80\x93"
		  "06:00=1",
			"22:00-06:00" } };

	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		struct err err = { 0 };

		assert_false(timetable_read(&tt, cases[i][0], 1, &err));
		if (!strstr(err.text, cases[i][1]))
			fail_msg("%s: %s", cases[i][0], err.text);
	}
	assert_false(timetable_set_zone(&tt, "0:3600 0:7200"));
	assert_false(timetable_set_zone(&tt, "Europe/Berlin"));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(hours_cross_midnight_and_leave_gaps),
		TEST(days_can_be_a_list),
		TEST(the_first_match_counts),
		TEST(a_night_belongs_to_the_day_on_which_it_begins),
		TEST(the_lowest_rate_is_one_that_applies),
		TEST(the_night_in_spring_is_an_hour_shorter),
		TEST(the_hour_that_repeats_in_autumn_counts_twice),
		TEST(work_takes_as_long_as_the_hours_allow),
		TEST(a_fault_is_quoted_with_an_example),
	};

	return cmocka_run_group_tests_name("core/timetable", tests, NULL, NULL);
}
