/* SPDX-License-Identifier: Apache-2.0 */
/* The keys of the pages Goal and Start leave long work to later, or don't repeat it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <stdlib.h>

#include "tests/lib/fixture.h"
#include "tests/lib/scratch.h"
#include "tests/lib/unit.h"
#include "ui/dispatch.h"
#include "ui/frame.h"
#include "ui/plan/planner_parts.h"
#include "ui/terminal/term.h"

static struct console co;
static char trace[PATH_MAX];

/* A frame without a terminal. */
static void show(void)
{
	while (session_drain(co.ss))
		world_record(&co.world);
	world_update(&co.world);
	struct changes changes = session_changes(co.ss);

	console_update(&co, &changes);
	world_clear_changes(&co.world);
	frame_arrange(&co);
	struct screen *sc = screens_top(&co.st);

	tablewin_sync(&sc->tw, screen_table(sc), (size_t)sc->rect.height);
	console_note_row(&co);
}

static void press(int32_t key)
{
	console_key(&co, &(struct term_event){ .key = key });
}

static bool shows_plan(void)
{
	return screens_top(&co.st)->type->where == IN_PLAN;
}

static void enter_returns_before_the_planner_and_the_next_key_is_for_the_plan(void **state)
{
	press(KEYS_ENTER);
	assert_false(shows_plan());
	assert_true(planner_catch_up(&co));
	assert_true(shows_plan());
	assert_false(planner_catch_up(&co));
}

static void the_plan_opens_without_another_key(void **state)
{
	press(KEYS_ENTER);
	background_wait(co.planner->planning.job);
	show();
	assert_true(shows_plan());
}

static void a_typed_throttle_reaches_the_run_without_making_it_again(void **state)
{
	press(KEYS_ENTER);
	planner_catch_up(&co);
	show();
	press('c');
	show();
	assert_non_null(co.runs->form.run);
	co.runs->form.run->user = "a mark";
	for (const char *key = "5MB"; *key; key++)
		press(*key);
	assert_int_equal(co.runs->form.run->settings.plan.throttle, 5000000);
	assert_non_null(co.runs->form.run->user);
}

/* Opens the page Goal for the last log dir. Its planner hasn't started yet. */
static int open_goal(void **state)
{
	static const struct options opt = { .replay_file = trace, .at = 8000 };

	console_init(&co, session_new(&opt, NULL, session_ask_all, NULL), &opt, tab_named("dirs"));
	co.width = 160;
	co.height = 50;
	show();
	press('G');
	show();
	press('R');
	return 0;
}

static int close_console(void **state)
{
	struct session *ss = co.ss;

	console_fini(&co);
	session_free(&ss);
	return 0;
}

static int set_up(void **state)
{
	if (!realpath(fixture_case("../tui/traces/disks.trace"), trace) || scratch_enter(state))
		return -1;
	return setenv("XDG_STATE_HOME", scratch, 1);
}

#define CLAIM(fn) cmocka_unit_test_setup_teardown(fn, open_goal, close_console)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		CLAIM(enter_returns_before_the_planner_and_the_next_key_is_for_the_plan),
		CLAIM(the_plan_opens_without_another_key),
		CLAIM(a_typed_throttle_reaches_the_run_without_making_it_again),
	};

	return cmocka_run_group_tests(tests, set_up, scratch_leave);
}
