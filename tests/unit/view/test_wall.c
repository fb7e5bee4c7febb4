/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "base/err.h"
#include "core/health/causes.h"
#include "core/problems/problems.h"
#include "core/timeline/store.h"
#include "src/view/overview/panes.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"
#include "view/overview/overview_views.h"

enum { BROKERS = 30, MINUTE = 60000 };

struct screen {
	struct fixture *fx;
	struct problems *problems;
	struct timeline tl;
	struct view *view;
	struct strbuf text;
};

static int begin(void **state)
{
	struct screen *sc = *state = mem_zalloc(sizeof(*sc));

	strbuf_init(&sc->text);
	for (int id = 1; id <= BROKERS; id++)
		strbuf_printf(&sc->text,
			"/brokers/ids/%d\t{\"version\":1,\"host\":\"b\",\"port\":1}\n", id);
	strbuf_put(&sc->text, "/controller\t{\"version\":1,\"brokerid\":1}\n");
	sc->fx = fixture_new();
	fixture_load_text(sc->fx, sc->text.s);
	sc->fx->world->problems = sc->problems = problems_new();
	sc->fx->world->timeline = &sc->tl;
	sc->view = view_new(&overview_page, sc->fx->world, NULL);
	return 0;
}

static int end(void **state)
{
	struct screen *sc = *state;

	view_free(&sc->view);
	problems_free(&sc->problems);
	timeline_fini(&sc->tl);
	fixture_free(&sc->fx);
	strbuf_fini(&sc->text);
	mem_free(&sc);
	return 0;
}

/* Minute 0 is two hours after the brokers started. */
static wall_ms minute(int n)
{
	return (wall_ms){ FIXTURE_START + (int64_t)(120 + n) * MINUTE };
}

static void set_offline(struct screen *sc, int at, int32_t n)
{
	timeline_put_sample(&sc->tl, (struct timeline_sample){ minute(at), .counts = { n, 0, 0 } });
}

static void add_event(struct screen *sc, int at, enum timeline_kind kind, int32_t broker)
{
	struct timeline_event ev = timeline_event_of(kind, minute(at));

	ev.broker = broker;
	timeline_close(&sc->tl, timeline_open(&sc->tl, &ev));
}

static const struct table *show(struct screen *sc, int width, int height, int at)
{
	const struct table *tb = view_table(sc->view);

	view_resize(sc->view, width);
	view_set_terminal(sc->view, height, true);
	view_update(sc->view, NULL, NULL, minute(at));
	strbuf_clear(&sc->text);
	strbuf_printf(&sc->text, "%s\n", tb->title);
	table_print(tb, (size_t)width, 0, tb->n_rows, false, &sc->text);
	return tb;
}

static void assert_shows(const struct screen *sc, const char *part)
{
	if (!strstr(sc->text.s, part))
		fail_msg("\"%s\" is not in:\n%s", part, sc->text.s);
}

static void open_pane(struct screen *sc, const struct view_type *type)
{
	view_free(&sc->view);
	sc->view = view_new(type, sc->fx->world, NULL);
}

static void the_events_fill_every_height(void **state)
{
	struct screen *sc = *state;

	for (int i = 0; i < 100; i++)
		add_event(sc, 0, TIMELINE_CONTROLLER_CHANGED, 1);
	for (int height = 17; height < 100; height++)
		assert_int_equal(show(sc, 160, height, 0)->n_rows, height);
}

static void a_broker_that_is_down_is_shown_if_not_all_fit(void **state)
{
	struct screen *sc = *state;
	const struct table *tb;

	fixture_children(sc->fx, "/brokers/topics", (const char *const[]){ "t", NULL });
	fixture_znode(sc->fx, "/brokers/topics/t", "{\"version\":1,\"partitions\":{\"0\":[77]}}");
	open_pane(sc, &broker_pane);
	tb = show(sc, 60, 4, 0);
	assert_int_equal(tb->find(tb, "broker:77"), 0);
	assert_string_equal(tb->sort_text, "31 brokers, worst first, controller 1");
}

static void a_small_outage_does_not_hide_a_larger_one(void **state)
{
	struct screen *sc = *state;

	set_offline(sc, 0, 0);
	set_offline(sc, 10, 12);
	set_offline(sc, 12, 0);
	set_offline(sc, 20, 1);
	set_offline(sc, 21, 0);
	show(sc, 80, 18, 30);
	assert_shows(sc, "12 partitions were offline from ");
	assert_shows(sc, " (2m)");
	show(sc, 80, 18, 75);
	assert_shows(sc, "1 partition was offline from ");
	assert_null(strstr(show(sc, 80, 18, 82)->title, "was offline"));
}

static void a_short_outage_does_not_hide_a_longer_one(void **state)
{
	struct screen *sc = *state;

	set_offline(sc, 0, 0);
	for (int i = 1; i <= 3; i++) {
		set_offline(sc, 10 * i, 3);
		set_offline(sc, 10 * i + (i == 2 ? 5 : 1), 0);
	}
	assert_null(strstr(show(sc, 80, 18, 40)->title, "worst"));
	assert_shows(sc, " (5m)");
}

static void an_outage_on_both_sides_of_a_gap_is_one_outage(void **state)
{
	static const int32_t counts[] = { 0, 3, -1, 3, -1, 4, 0 };
	struct screen *sc = *state;

	for (int i = 0; i < 7; i++)
		set_offline(sc, i, counts[i]);
	show(sc, 80, 18, 10);
	assert_shows(sc, "4 partitions were offline from ");
	assert_shows(sc, " (5m)");
}

static void an_outage_that_began_in_a_short_gap_hides_no_worse_one(void **state)
{
	static const int32_t counts[] = { 0, -1, 3, 0, 20, 0 };
	struct screen *sc = *state;

	for (int i = 0; i < 6; i++)
		set_offline(sc, i, counts[i]);
	show(sc, 80, 18, 10);
	assert_shows(sc, "20 partitions were offline from ");
}

static void the_headline_remembers_lost_data_for_an_hour(void **state)
{
	struct screen *sc = *state;

	add_event(sc, 0, TIMELINE_DATA_LOST, 1);
	assert_non_null(strstr(show(sc, 80, 18, 58)->title, "records may be lost"));
	fixture_znode(sc->fx, "/controller", NULL);
	assert_true(str_starts(show(sc, 80, 18, 59)->title, "UNHEALTHY   records may be lost"));
	assert_null(strstr(show(sc, 80, 18, 61)->title, "lost"));
	add_event(sc, 24 * 60, TIMELINE_DATA_LOST, 1);
	assert_null(strstr(show(sc, 80, 18, 62)->title, "lost"));
	open_pane(sc, overview_page.panes->left);
	assert_non_null(strstr(show(sc, 120, 2, 59)->title, "records may be lost"));
	show(sc, 120, 9, 59);
	assert_shows(sc, "Data loss: records may be lost");
}

static void few_rows_keep_the_problem_of_the_last_hour(void **state)
{
	struct screen *sc = *state;

	add_event(sc, 0, TIMELINE_BROKER_DOWN, 7);
	add_event(sc, 1, TIMELINE_BROKER_UP, 7);
	for (int i = 0; i < 3; i++)
		add_event(sc, 2, TIMELINE_ISR_EXPANDED, 7);
	assert_int_equal(show(sc, 80, 18, 10)->n_rows, 18);
	assert_shows(sc, "Broker 7 was down for 1m");
	assert_shows(sc, "joined the ISR");
	show(sc, 80, 18, 61);
	assert_null(strstr(sc->text.s, "Broker 7 was down"));
}

static void a_past_outage_leads_to_its_event_also_if_reconstructed(void **state)
{
	struct screen *sc = *state;
	struct timeline_event ev = timeline_event_of(TIMELINE_BROKER_UP, minute(2));
	struct view_target to = { 0 };
	struct query qu;

	ev.is_reconstructed = true;
	ev.n_partitions = ev.n_online = 3;
	timeline_close(&sc->tl, timeline_open(&sc->tl, &ev));
	add_event(sc, 3, TIMELINE_BROKER_UP, 8);
	set_offline(sc, 1, 3);
	set_offline(sc, 2, 0);
	show(sc, 80, 18, 10);
	assert_true(overview_page.enter(sc->view, "offline", &to));
	assert_ptr_equal(to.type, &event_list);
	view_free(&sc->view);
	sc->view = view_new(to.type, sc->fx->world, NULL);
	query_init(&qu);
	assert_true(query_set_text(&qu, to.filter, &(struct err){ 0 }));
	view_update(sc->view, NULL, &qu, minute(10));
	assert_int_equal(view_table(sc->view)->n_rows, 1);
}

static void an_outage_between_gaps_gets_no_exact_times(void **state)
{
	struct screen *sc = *state;

	set_offline(sc, 10, 12);
	timeline_put_unknown(&sc->tl, minute(12));
	set_offline(sc, 20, 0);
	show(sc, 120, 34, 30);
	assert_shows(sc, "12 partitions were offline before ");
	assert_shows(sc, "was 12 until ≤");
	open_pane(sc, &partition_pane);
	show(sc, 49, 4, 30);
	assert_shows(sc, "##....___");
}

static void a_broker_that_flaps_is_counted(void **state)
{
	struct screen *sc = *state;

	for (int i = 0; i < 3; i++) {
		add_event(sc, 2 * i, TIMELINE_BROKER_DOWN, 7);
		add_event(sc, 2 * i + 1, TIMELINE_BROKER_UP, 7);
	}
	show(sc, 80, 18, 10);
	assert_shows(sc, "broker 7 was down 3 times until ");
}

static void only_stops_that_do_not_overlap_are_a_rolling_restart(void **state)
{
	struct screen *sc = *state;

	for (int id = 1; id <= 20; id++) {
		add_event(sc, 2 * id, TIMELINE_BROKER_DOWN, id);
		add_event(sc, 2 * id + 1, TIMELINE_BROKER_UP, id);
	}
	show(sc, 80, 18, 42);
	assert_shows(sc, "HEALTHY   20 brokers restarted one at a time");
	add_event(sc, 43, TIMELINE_BROKER_DOWN, 21);
	add_event(sc, 44, TIMELINE_BROKER_DOWN, 22);
	add_event(sc, 45, TIMELINE_BROKER_UP, 21);
	add_event(sc, 46, TIMELINE_BROKER_UP, 22);
	show(sc, 80, 18, 50);
	assert_shows(sc, " were down");
}

static void a_fault_reads_as_ended_after_its_own_repair(void **state)
{
	struct screen *sc = *state;

	add_event(sc, 0, TIMELINE_DIR_OFFLINE, 7);
	add_event(sc, 1, TIMELINE_DIR_ONLINE, 8);
	open_pane(sc, &event_pane);
	show(sc, 80, 1, 2);
	assert_shows(sc, "! Log dir ? of broker 7 is offline");
	add_event(sc, 3, TIMELINE_DIR_ONLINE, 7);
	show(sc, 80, 1, 4);
	assert_shows(sc, "  A log dir of broker 7 was offline for 3m");
}

static void a_restart_in_a_gap_is_a_second_outage(void **state)
{
	struct screen *sc = *state;

	add_event(sc, 0, TIMELINE_BROKER_DOWN, 7);
	add_event(sc, 1, TIMELINE_BROKER_UP, 7);
	add_event(sc, 5, TIMELINE_BROKER_UP, 7);
	sc->tl.v[2]->ev.is_reconstructed = true;
	show(sc, 80, 18, 10);
	assert_shows(sc, "broker 7 was down 2 times until ");
}

static void an_earlier_start_does_not_hide_that_a_broker_was_down(void **state)
{
	struct screen *sc = *state;

	add_event(sc, 0, TIMELINE_BROKER_UP, 7);
	add_event(sc, 0, TIMELINE_BROKER_UP, 8);
	show(sc, 80, 18, 1);
	assert_shows(sc, "all up; brokers 7, 8 started by ");
	add_event(sc, 2, TIMELINE_BROKER_DOWN, 7);
	add_event(sc, 5, TIMELINE_BROKER_UP, 7);
	show(sc, 80, 18, 10);
	assert_shows(sc, "HEALTHY   broker 7 was down;");
	assert_shows(sc, " (3m)");
}

static void an_old_event_lists_its_partitions_until_it_is_dropped(void **state)
{
	struct screen *sc = *state;
	struct timeline_event ev = timeline_event_of(TIMELINE_BROKER_DOWN, minute(0));
	struct timeline_entry *en = timeline_open(&sc->tl, &ev);
	struct item it;

	for (int32_t i = 0; i < 50000; i++)
		timeline_add_row(
			&sc->tl, en, (struct timeline_row){ .partition = i, .topic = "a" });
	timeline_close(&sc->tl, en);
	while (sc->tl.n < TIMELINE_EVENTS_MAX)
		add_event(sc, 1, TIMELINE_CONTROLLER_CHANGED, 1);
	view_free(&sc->view);
	sc->view = view_new(&event_row_list, sc->fx->world, "1");
	view_update(sc->view, NULL, NULL, minute(2));
	assert_int_equal(view_table(sc->view)->n_rows, 50000);

	/* A key can arrive between an update of the world and the next frame. */
	add_event(sc, 2, TIMELINE_CONTROLLER_CHANGED, 1);
	sc->fx->world->versions.timeline++;
	it = (struct item){ .view = sc->view };
	assert_false(event_row_list.load(&it));
}

static void the_pane_of_brokers_has_only_its_table(void **state)
{
	struct screen *sc = *state;

	add_event(sc, 0, TIMELINE_BROKER_DOWN, 7);
	add_event(sc, 1, TIMELINE_BROKER_UP, 7);
	open_pane(sc, &broker_pane);
	assert_int_equal(show(sc, 60, 2 * BROKERS, 10)->n_rows, BROKERS);
}

static void each_counter_is_one_row_with_its_chart(void **state)
{
	struct screen *sc = *state;

	set_offline(sc, 0, 0);
	set_offline(sc, 10, 12);
	set_offline(sc, 12, 0);
	open_pane(sc, &partition_pane);
	for (int height = 3; height < 30; height++) {
		const struct table *tb = show(sc, 60, height, 20);
		const char *row = strstr(sc->text.s, "Offline");

		assert_int_equal(tb->find(tb, "offline"), 0);
		assert_int_equal(tb->find(tb, "under"), 2);
		assert_non_null(memmem(row, strcspn(row, "\n"), "_###", 4));
		assert_shows(sc, " max 12\n");
		assert_null(strstr(sc->text.s, "was "));
	}
}

/* It has one partition for each ISR, on the brokers 1, 2 and 3. */
static void put_topic(struct strbuf *tree, const char *name, const char *const *isrs)
{
	strbuf_printf(tree, "/brokers/topics/%s\t{\"version\":1,\"partitions\":{", name);
	for (int i = 0; isrs[i]; i++)
		strbuf_printf(tree, "%s\"%d\":[1,2,3]", i ? "," : "", i);
	strbuf_put(tree, "}}\n");
	for (int i = 0; isrs[i]; i++)
		strbuf_printf(tree,
			"/brokers/topics/%s/partitions/%d/state\t{\"controller_epoch\":1,"
			"\"leader\":1,\"version\":1,\"leader_epoch\":0,\"isr\":[%s]}\n",
			name, i, isrs[i]);
}

static void the_topic_on_its_last_copy_is_named_first(void **state)
{
	struct screen *sc = *state;

	put_topic(&sc->text, "large", (const char *const[]){ "1,2", "1,2", "1,2", NULL });
	put_topic(&sc->text, "single", (const char *const[]){ "1", NULL });
	put_topic(&sc->text, "well", (const char *const[]){ "1,2,3", NULL });
	fixture_load_text(sc->fx, sc->text.s);
	show(sc, 80, 18, 0);
	view_set_cursor(sc->view, arena_printf(sc->view->kept, "cause:%d:3:0", (int)CAUSE_LAGGING));
	show(sc, 80, 18, 0);
	assert_shows(sc, "4 under-replicated: single, large");
	open_pane(sc, &partition_pane);
	const struct table *tb = show(sc, 60, 20, 0);

	assert_true(tb->find(tb, "topic:single") < tb->find(tb, "topic:large"));
	assert_shows(sc, "under, 1 in sync");
	assert_null(strstr(sc->text.s, "well"));
}

static void a_healthy_topic_without_data_is_not_listed(void **state)
{
	struct screen *sc = *state;

	put_topic(&sc->text, "blank", (const char *const[]){ "1,2,3", NULL });
	put_topic(&sc->text, "orders", (const char *const[]){ "1,2,3", NULL });
	fixture_load_text(sc->fx, sc->text.s);
	fixture_said(sc->fx, "link 1 up\nlink 2 up\nlink 3 up");
	for (int id = 1; id <= 3; id++) {
		strbuf_clear(&sc->text);
		strbuf_printf(&sc->text,
			"dir /d\nholds blank 0 size=0\nholds orders 0 size=9\ndisks %d", id);
		fixture_said(sc->fx, sc->text.s);
	}
	open_pane(sc, &partition_pane);
	show(sc, 60, 20, 0);
	assert_shows(sc, "orders");
	assert_null(strstr(sc->text.s, "blank"));
}

/* ---- runs in the pane of events ---- */

#define RATE "follower.replication.throttled.rate"

static void add(struct screen *sc, int at, struct timeline_event ev)
{
	ev.at = minute(at);
	ev.partition = -1;
	timeline_close(&sc->tl, timeline_open(&sc->tl, &ev));
}

static void add_rate(struct screen *sc, int at, int32_t broker, const char *rate)
{
	add(sc, at,
		(struct timeline_event){ .kind = TIMELINE_CONFIG_CHANGED,
			.broker = broker,
			.name = RATE,
			.after = rate });
}

static void add_foreign_run(struct screen *sc, int from)
{
	struct timeline_event move = { .broker = BROKER_NONE, .topic = "a", .n_partitions = 2 };

	for (int at = from; at < from + 5; at++) {
		add_rate(sc, at, 2, "999997");
		move.kind = TIMELINE_MOVE_STARTED;
		add(sc, at, move);
		move.kind = TIMELINE_MOVE_ENDED;
		add(sc, at, move);
		add_event(sc, at, TIMELINE_LEADER_CHANGED, BROKER_NONE);
	}
}

static void another_accounts_run_is_one_line(void **state)
{
	struct screen *sc = *state;

	add_foreign_run(sc, 0);
	add_event(sc, 5, TIMELINE_BROKER_DOWN, 7);
	add_foreign_run(sc, 6);
	add_rate(sc, 11, 2, NULL);
	open_pane(sc, &event_pane);
	assert_int_equal(show(sc, 120, 9, 20)->n_rows, 2);
	assert_shows(sc, "Moves of a since ");
	assert_shows(sc, ": 20 ended, 11 throttle changes");
	assert_shows(sc, "Broker 7 went down");
	assert_int_equal(event_pane.lines(sc->view).most, 2);
	add_foreign_run(sc, 100);
	sc->fx->world->versions.timeline++;
	assert_int_equal(show(sc, 120, 9, 110)->n_rows, 3);
}

static void a_filter_and_status_have_each_event_of_a_run(void **state)
{
	struct screen *sc = *state;
	struct query qu = fixture_query("throttled", -1, false);

	add_foreign_run(sc, 0);
	open_pane(sc, &event_pane);
	view_update(sc->view, NULL, &qu, minute(9));
	assert_int_equal(view_table(sc->view)->n_rows, 5);
	view_free(&sc->view);
	sc->view = view_new(&overview_page, sc->fx->world, OVERVIEW_AS_TEXT);
	show(sc, 200, 5, 9);
	assert_shows(sc, RATE);
}

static void a_throttle_that_stays_after_the_moves_has_its_own_line(void **state)
{
	struct screen *sc = *state;

	add_foreign_run(sc, 0);
	fixture_children(sc->fx, "/config/brokers", (const char *const[]){ "2", NULL });
	fixture_znode(sc->fx, "/config/brokers/2",
		"{\"version\":1,\"config\":{\"" RATE "\":\"999997\"}}");
	open_pane(sc, &event_pane);
	assert_int_equal(show(sc, 120, 9, 4)->n_rows, 1);
	assert_int_equal(show(sc, 120, 9, 6)->n_rows, 2);
	assert_shows(sc, "broker 2 " RATE ": set to 999997");
}

static void a_throttle_that_holds_a_replica_back_has_its_own_line_at_once(void **state)
{
	struct screen *sc = *state;

	put_topic(&sc->text, "held", (const char *const[]){ "1,3", NULL });
	strbuf_put(&sc->text,
		"/config/brokers/2\t{\"version\":1,\"config\":{\"" RATE "\":\"999997\"}}\n"
		"/config/topics/held\t{\"version\":1,\"config\":"
		"{\"follower.replication.throttled.replicas\":\"0:2\"}}\n");
	fixture_load_text(sc->fx, sc->text.s);
	add_foreign_run(sc, 0);
	open_pane(sc, &event_pane);
	assert_int_equal(show(sc, 120, 9, 4)->n_rows, 2);
	assert_shows(sc, "broker 2 " RATE);
}

static void throttles_without_moves_are_not_folded(void **state)
{
	struct screen *sc = *state;

	for (int id = 1; id <= 4; id++)
		add_rate(sc, id, id, "1000000");
	open_pane(sc, &event_pane);
	assert_int_equal(show(sc, 120, 9, 4)->n_rows, 4);
}

static void a_known_run_has_its_start_its_last_alarm_and_its_end(void **state)
{
	struct timeline_event ev = { .kind = TIMELINE_MOVE_STARTED, .broker = BROKER_NONE };
	struct screen *sc = *state;

	ev.run = "drain-1";
	add(sc, 0, ev);
	for (int at = 1; at < 5; at++) {
		ev.kind = TIMELINE_KAFOPS_CHANGE;
		ev.after = "The throttle is now 5 MiB/s.";
		add(sc, at, ev);
		ev.kind = TIMELINE_RUN_ATTENTION;
		ev.after = "is paused";
		add(sc, at, ev);
		ev.after = NULL;
		add(sc, at, ev);
	}
	ev.kind = TIMELINE_MOVE_ENDED;
	add(sc, 5, ev);
	open_pane(sc, &event_pane);
	assert_int_equal(show(sc, 120, 9, 6)->n_rows, 3);
	assert_shows(sc, "Run drain-1 is paused");
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(the_events_fill_every_height, begin, end),
		cmocka_unit_test_setup_teardown(
			a_broker_that_is_down_is_shown_if_not_all_fit, begin, end),
		cmocka_unit_test_setup_teardown(
			a_small_outage_does_not_hide_a_larger_one, begin, end),
		cmocka_unit_test_setup_teardown(
			an_outage_between_gaps_gets_no_exact_times, begin, end),
		cmocka_unit_test_setup_teardown(
			a_short_outage_does_not_hide_a_longer_one, begin, end),
		cmocka_unit_test_setup_teardown(
			an_outage_on_both_sides_of_a_gap_is_one_outage, begin, end),
		cmocka_unit_test_setup_teardown(
			an_outage_that_began_in_a_short_gap_hides_no_worse_one, begin, end),
		cmocka_unit_test_setup_teardown(
			the_headline_remembers_lost_data_for_an_hour, begin, end),
		cmocka_unit_test_setup_teardown(
			few_rows_keep_the_problem_of_the_last_hour, begin, end),
		cmocka_unit_test_setup_teardown(
			a_past_outage_leads_to_its_event_also_if_reconstructed, begin, end),
		cmocka_unit_test_setup_teardown(
			only_stops_that_do_not_overlap_are_a_rolling_restart, begin, end),
		cmocka_unit_test_setup_teardown(
			a_fault_reads_as_ended_after_its_own_repair, begin, end),
		cmocka_unit_test_setup_teardown(a_broker_that_flaps_is_counted, begin, end),
		cmocka_unit_test_setup_teardown(a_restart_in_a_gap_is_a_second_outage, begin, end),
		cmocka_unit_test_setup_teardown(
			an_earlier_start_does_not_hide_that_a_broker_was_down, begin, end),
		cmocka_unit_test_setup_teardown(
			an_old_event_lists_its_partitions_until_it_is_dropped, begin, end),
		cmocka_unit_test_setup_teardown(the_pane_of_brokers_has_only_its_table, begin, end),
		cmocka_unit_test_setup_teardown(each_counter_is_one_row_with_its_chart, begin, end),
		cmocka_unit_test_setup_teardown(
			the_topic_on_its_last_copy_is_named_first, begin, end),
		cmocka_unit_test_setup_teardown(
			a_healthy_topic_without_data_is_not_listed, begin, end),
		cmocka_unit_test_setup_teardown(another_accounts_run_is_one_line, begin, end),
		cmocka_unit_test_setup_teardown(
			a_filter_and_status_have_each_event_of_a_run, begin, end),
		cmocka_unit_test_setup_teardown(
			a_throttle_that_stays_after_the_moves_has_its_own_line, begin, end),
		cmocka_unit_test_setup_teardown(
			a_throttle_that_holds_a_replica_back_has_its_own_line_at_once, begin, end),
		cmocka_unit_test_setup_teardown(throttles_without_moves_are_not_folded, begin, end),
		cmocka_unit_test_setup_teardown(
			a_known_run_has_its_start_its_last_alarm_and_its_end, begin, end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
