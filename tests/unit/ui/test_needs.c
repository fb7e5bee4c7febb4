/* SPDX-License-Identifier: Apache-2.0 */
/* Views, a run and a change declare their needs to one session, and rounds serve them together. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "app/world/loop.h"
#include "core/run/driver.h"
#include "src/app/session/session_parts.h"
#include "tests/lib/fixture_traffic.h"
#include "tests/lib/unit.h"
#include "ui/console/tabs.h"
#include "ui/dispatch.h"
#include "view/groups/group_text.h"
#include "view/list/view_needs.h"

static struct options opt;
static struct session *ss;
static struct flow *fl;
static char left_pane, right_pane, the_run, the_change; /* owners */

static int set_up(void **unused)
{
	static const char *const groups[] = { "audit", "billing", "mail", "search", "shop" };

	opt = (struct options){ .replay_file = fixture_case("../tui/traces/cluster.trace"),
		.at = 13000 };
	ss = session_new(&opt, NULL, session_ask_all, NULL);
	assert_non_null(ss);
	fl = flow_new();
	fl->need = (struct need){ 0 };
	for (size_t i = 0; i < sizeof(groups) / sizeof(*groups); i++)
		flow_group(fl, groups[i]);
	flow_pass(fl, 20);
	return 0;
}

static int tear_down(void **unused)
{
	flow_free(&fl);
	session_free(&ss);
	return 0;
}

static void show_rows(
	const void *pane, const struct view_type *type, const char *arg, struct row_span rows)
{
	struct view *view = view_new(type, fl->fx->world, arg);
	struct need_list needs = { 0 };

	view_resize(view, 80);
	view_update(view, NULL, NULL, fixture_now(fl->fx));
	view_add_needs(view, rows, &needs);
	view_free(&view);
	session_declare(ss, pane, &needs);
}

static void show(const void *pane, const struct view_type *type, const char *arg)
{
	show_rows(pane, type, arg, (struct row_span){ .n = 20 });
}

static void hold_run(const char *give_way)
{
	struct run run = { .settings.plan.give_way = give_way };
	struct need_list needs = { 0 };

	run_add_needs(&run, &needs);
	session_declare(ss, &the_run, &needs);
}

static void open_reset(const char *group)
{
	struct command *cm = command_new(&command_reset_offsets);
	struct need_list needs = { 0 };

	command_add(cm, "orders", 0, BROKER_NONE, NULL)->consumer_group = group;
	command_needs(
		cm, &(struct command_facts){ .cl = fixture_cluster(fl->fx) }, PHASE_CHECK, &needs);
	command_free(&cm);
	session_declare(ss, &the_change, &needs);
}

/* The fixture's brokers answer one round with the session's needs. Returns the groups it read. */
static const char *serve(void)
{
	struct need_list needs = { 0 };
	const char *names = "";

	for (size_t i = 0; i < session_needs(ss)->n; i++)
		need_add(&needs, session_needs(ss)->v[i]);
	declarations_take(&fl->declared, ss, &needs);
	memset(fl->n_subjects, 0, sizeof(fl->n_subjects));
	const struct traffic *tr = flow_round(fl);

	for (size_t i = 0; i < tr->n_groups; i++)
		if (tr->groups[i]->is_current)
			names = arena_printf(fl->ar, "%s %s", names, tr->groups[i]->name);
	return names;
}

static dur_ms interval(void)
{
	return round_interval(fixture_cluster(fl->fx)->traffic, session_needs(ss));
}

static size_t count_polled_topics(void)
{
	return ss->live.needs.subjects[POLL_TOPICS].n;
}

static bool take_request_for_round(void)
{
	bool is_requested = ss->live.rounds.requested.ms != 0;

	ss->live.rounds.requested.ms = 0;
	return is_requested;
}

static void one_round_serves_two_views_a_run_and_a_change(void **unused)
{
	show(&left_pane, &group_page, GROUP_KEY "audit");
	show(&right_pane, &group_page, GROUP_KEY "billing");
	hold_run("ma.*=2m");
	open_reset("shop");
	assert_string_equal(serve(), " audit billing mail shop");
	assert_int_equal(ss->live.needs.often, ASK_METADATA | ASK_DISKS | ASK_SETTINGS);
	session_withdraw(ss, &left_pane);
	assert_string_equal(serve(), " billing mail shop");
}

static void two_views_get_their_own_topics(void **unused)
{
	show_rows(&left_pane, &topic_list, NULL, (struct row_span){ .first = 0, .n = 1 });
	assert_int_equal(count_polled_topics(), 1);
	show_rows(&right_pane, &topic_list, NULL, (struct row_span){ .first = 1, .n = 20 });
	assert_int_equal(count_polled_topics(), 2);
	assert_string_equal(serve(), "");
	assert_int_equal(fl->n_subjects[TRAFFIC_STARTS], FLOW_PARTITIONS + 1);
}

static void a_shared_fact_is_queried_once(void **unused)
{
	show(&left_pane, &partition_list, "orders");
	show(&right_pane, &group_page, GROUP_KEY "billing");
	serve();
	assert_int_equal(fl->n_subjects[TRAFFIC_COMMITS], fl->n_groups);
	assert_int_equal(fl->n_subjects[TRAFFIC_STARTS], FLOW_PARTITIONS);
}

static void a_costly_fact_is_read_only_for_the_group_that_needs_it(void **unused)
{
	session_need(ss, &left_pane, (struct need){ .facts = NEED_LAG });
	show(&right_pane, &group_page, GROUP_KEY "billing");
	assert_string_equal(serve(), " audit billing mail search shop");
	assert_int_equal(fl->n_subjects[TRAFFIC_PAST], 1);
}

static void the_freshest_need_sets_the_pace(void **unused)
{
	open_reset("shop");
	show(&left_pane, &group_list, NULL);
	assert_int_equal(interval(), TRAFFIC_RESETTING_MS);
	session_withdraw(ss, &the_change);
	assert_int_equal(interval(), TRAFFIC_ON_VIEW_MS);
}

static void only_a_new_subject_begins_a_round(void **unused)
{
	show(&left_pane, &group_page, GROUP_KEY "billing");
	assert_true(take_request_for_round());
	show(&left_pane, &group_page, GROUP_KEY "billing");
	show(&right_pane, &group_page, GROUP_KEY "billing");
	show(&left_pane, &topic_list, NULL);
	assert_false(take_request_for_round());
	show(&left_pane, &config_list, "orders");
	assert_true(take_request_for_round());
	show(&left_pane, &config_list, "orders");
	assert_false(take_request_for_round());
}

static void many_edits_make_short_rounds_rarer(void **unused)
{
	struct config_edit edits[600];
	struct need need = { .facts = NEED_FORECAST, .every = 3000, .edits = { edits, 600 } };

	for (size_t i = 0; i < need.edits.n; i++)
		edits[i] = (struct config_edit){ "orders", "max.message.bytes", "200" };
	session_need(ss, &left_pane, need);
	assert_int_equal(round_topics_interval(&(struct round_limits){ 0 }, fixture_cluster(fl->fx),
				 session_needs(ss)),
		30000);
}

static void a_hidden_pane_costs_nothing(void **unused)
{
	show(&left_pane, &partition_list, "orders");
	serve();
	session_withdraw(ss, &left_pane);
	serve();
	for (int kind = 0; kind < TRAFFIC_KINDS; kind++)
		assert_int_equal(fl->n_subjects[kind], 0);
	assert_int_equal(interval(), 0);
	assert_int_equal(round_topics_interval(&(struct round_limits){ 0 }, fixture_cluster(fl->fx),
				 session_needs(ss)),
		0);
	assert_int_equal(count_polled_topics(), 0);
	assert_int_equal(ss->live.needs.often, 0);
}

static void the_console_declares_only_the_view_that_it_shows(void **unused)
{
	static struct console co;

	console_init(&co, ss, &opt, tab_named("groups"));
	assert_true(loop_turn(&(struct loop){ .world = &co.world }, 0));
	console_want(&co);
	assert_int_equal(interval(), TRAFFIC_ON_VIEW_MS);
	console_open(&co, &dir_list, NULL);
	console_want(&co);
	assert_int_equal(interval(), TRAFFIC_OFF_VIEW_MS);
	assert_true(needs_have(session_needs(ss), NEED_RATES));
	console_look_away(&co);
	assert_false(needs_have(session_needs(ss), NEED_RATES));
	console_fini(&co);
}

#define CLAIM(fn) cmocka_unit_test_setup_teardown(fn, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		CLAIM(one_round_serves_two_views_a_run_and_a_change),
		CLAIM(two_views_get_their_own_topics),
		CLAIM(a_shared_fact_is_queried_once),
		CLAIM(a_costly_fact_is_read_only_for_the_group_that_needs_it),
		CLAIM(the_freshest_need_sets_the_pace),
		CLAIM(only_a_new_subject_begins_a_round),
		CLAIM(a_hidden_pane_costs_nothing),
		CLAIM(many_edits_make_short_rounds_rarer),
		CLAIM(the_console_declares_only_the_view_that_it_shows),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
