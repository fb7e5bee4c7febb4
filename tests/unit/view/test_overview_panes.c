/* SPDX-License-Identifier: Apache-2.0 */
/* The overview's panes of traffic and groups, and what the panes need. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "core/problems/problems.h"
#include "core/rates/rates.h"
#include "core/timeline/store.h"
#include "src/view/overview/panes.h"
#include "tests/lib/fixture_traffic.h"
#include "tests/lib/unit.h"
#include "view/list/view_needs.h"
#include "view/overview/overview_views.h"

enum { MINUTE = 60000, MIB = 1024 * 1024 };

static struct flow *fl;
static struct timeline tl;
static struct problems *problems;
static struct view *view;

static int set_up(void **unused)
{
	fl = flow_new();
	fl->fx->world->timeline = &tl;
	fl->fx->world->problems = problems = problems_new();
	return 0;
}

static int tear_down(void **unused)
{
	view_free(&view);
	problems_free(&problems);
	timeline_fini(&tl);
	flow_free(&fl);
	return 0;
}

static const char *show(const struct view_type *type, int width, int height)
{
	SCOPED_STRBUF(out);

	view_free(&view);
	view = view_new(type, fl->fx->world, NULL);
	view_resize(view, width);
	view_set_terminal(view, height, true);
	view_update(view, NULL, NULL, fixture_now(fl->fx));
	const struct table *tb = view_table(view);

	if (tb->n_rows == 0)
		return tb->empty;
	strbuf_printf(&out, "%s: %s\n", tb->title, tb->sort_text);
	table_print(tb, (size_t)width, 0, tb->n_rows, false, &out);
	return strbuf_to_arena(&out, fl->ar);
}

static void assert_has(const char *screen, const char *part)
{
	if (!strstr(screen, part))
		fail_msg("\"%s\" is not in:\n%s", part, screen);
}

/* Both brokers have all three partitions, and each partition gets 1 MiB a second. */
static void write_for(int rounds)
{
	for (int i = 0; i < rounds; i++) {
		flow_watch(fl, 10);
		for (int broker = 1; broker <= 2; broker++) {
			long long size = fl->fx->at / 1000 * MIB;

			fixture_said(fl->fx,
				arena_printf(fl->ar,
					"dir /d\nholds orders 0 size=%lld\nholds orders 1 "
					"size=%lld\n"
					"holds orders 2 size=%lld\ndisks %d",
					size, size, size, broker));
		}
		timeline_sample_cluster(&tl, fixture_cluster(fl->fx), fixture_now(fl->fx));
	}
}

static void the_traffic_counts_each_record_once(void **unused)
{
	write_for(6);
	assert_has(show(&traffic_pane, 60, 4), "\n  3.0 MiB/s ");
	assert_has(show(&traffic_pane, 60, 4), "orders        3.0 MiB/s  ###");
}

static void a_part_of_the_traffic_is_not_shown_as_all(void **unused)
{
	write_for(6);
	fixture_said(fl->fx, "refuses-disks 2");
	assert_has(show(&traffic_pane, 80, 4), "    ?  ");
	assert_has(show(&traffic_pane, 80, 4), "Without broker 2: ");
}

static void a_missing_right_is_one_line(void **unused)
{
	fl->hides_groups = true;
	flow_round(fl);
	fixture_said(fl->fx, "refuses-disks 1\nrefuses-disks 2");
	assert_true(str_starts(show(&traffic_pane, 60, 9), "No sizes: "));
	assert_string_equal(show(&group_pane, 60, 9),
		"Unknown: this user has no permission to see all groups.");
}

static void a_chart_covers_the_known_time_up_to_an_hour(void **unused)
{
	for (int minute = 0; minute <= 200; minute++) {
		fl->fx->at += MINUTE;
		inflow_note(&tl, fixture_now(fl->fx), MIB);
		if (minute != 15)
			continue;
		assert_has(show(&traffic_pane, 60, 2), "last 15m");
		assert_has(
			show(&traffic_pane, 60, 2), "===========================================");
	}
	assert_has(show(&traffic_pane, 60, 2), "last 1h");
}

static void a_suspension_and_a_step_of_the_clock_invent_no_traffic(void **unused)
{
	wall_ms start = { FIXTURE_START }, middle = { start.ms + (dur_ms)5 * MINUTE };
	wall_ms end = { start.ms + (dur_ms)10 * MINUTE };

	inflow_note(&tl, start, 7);
	inflow_note(&tl, end, 9);
	assert_int_equal(inflow_mean(&tl, middle, middle), -1);
	inflow_note(&tl, middle, 8);
	assert_int_equal(inflow_mean(&tl, start, start), 7);
	assert_int_equal(inflow_mean(&tl, end, end), -1);
}

static void the_worst_group_is_first_and_its_chart_rises(void **unused)
{
	flow_group(fl, "billing");
	flow_group(fl, "mail")->reads_per_s = 10;
	flow_watch(fl, 120);
	const char *pane = show(&group_pane, 80, 5);

	assert_has(pane, "1 of 2 in trouble");
	assert_has(pane, "==######\n  billing ");
}

static dur_ms pace_of(const struct view_type *type)
{
	struct need_list needs = { 0 };

	show(type, 80, 5);
	view_add_needs(view, (struct row_span){ 0 }, &needs);
	dur_ms every = needs_every(&needs, NEEDS_OF_ROUNDS);

	need_list_fini(&needs);
	return every;
}

static void no_pane_delays_the_first_screen_or_hurries_an_idle_cluster(void **unused)
{
	assert_int_equal(pace_of(&group_pane), 0);
	flow_round(fl);
	assert_int_equal(pace_of(&group_pane), 30000);
	write_for(6);
	assert_int_equal(pace_of(&group_pane), 10000);
	assert_int_equal(pace_of(&traffic_pane), 10000);
}

static void assert_rows_open(const struct view_type *type, int width, int height)
{
	if (!type || type->opens)
		return;
	show(type, width, height);
	for (size_t i = 0; i < view_table(view)->n_rows; i++) {
		const char *key = view_table(view)->key(view_table(view), i);
		struct view_target to = { 0 };

		if (*key && !type->enter(view, key, &to))
			fail_msg("Enter opens nothing on %s", key);
	}
}

static void each_row_opens_a_view_at_each_size(void **unused)
{
	flow_group(fl, "mail")->reads_per_s = 10;
	write_for(12);
	flow_leaders(fl, -1, 1);
	write_for(2);
	for (const struct pane_row *row = overview_page.panes; row->left; row++)
		for (int height = 1; height < 120; height += 1 + height / 4) {
			assert_rows_open(row->left, 17 + 3 * height, height);
			assert_rows_open(row->right, 17 + 3 * height, height);
		}
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(the_traffic_counts_each_record_once),
		TEST(a_part_of_the_traffic_is_not_shown_as_all),
		TEST(a_missing_right_is_one_line),
		TEST(a_chart_covers_the_known_time_up_to_an_hour),
		TEST(a_suspension_and_a_step_of_the_clock_invent_no_traffic),
		TEST(the_worst_group_is_first_and_its_chart_rises),
		TEST(no_pane_delays_the_first_screen_or_hurries_an_idle_cluster),
		TEST(each_row_opens_a_view_at_each_size),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
