/* SPDX-License-Identifier: Apache-2.0 */
/* An action applies to the row that the operator saw, while a replay changes the list. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <stdlib.h>
#include <string.h>

#include "tests/lib/fixture.h"
#include "tests/lib/scratch.h"
#include "tests/lib/unit.h"
#include "ui/dispatch.h"
#include "ui/frame.h"
#include "ui/terminal/term.h"

/* Between these times, DELETED disappears, and another topic becomes the first row. */
enum { BEFORE_MS = 15000, AFTER_MS = 25000 };
#define DELETED "mail.outbound"

static struct console co;
static char trace[PATH_MAX];

/* What a skipped frame does. */
static void update(void)
{
	while (session_drain(co.ss))
		world_record(&co.world);
	world_update(&co.world);
	struct changes changes = session_changes(co.ss);

	console_update(&co, &changes);
	world_clear_changes(&co.world);
}

/* A frame without a terminal. */
static void show(void)
{
	update();
	frame_arrange(&co);
	struct screen *sc = screens_top(&co.st);

	tablewin_sync(&sc->tw, screen_table(sc), (size_t)sc->rect.height);
	console_note_row(&co);
}

static void type(const char *text)
{
	for (; *text; text++) {
		console_key(&co, &(struct term_event){ .key = *text == '\n' ? KEYS_ENTER : *text });
		show();
	}
}

static void go_to(const char *topic)
{
	assert_true(console_move_to(&co, topic));
	show();
}

static void change_list_unseen(void)
{
	session_replay_seek(co.ss, AFTER_MS);
	update();
}

static void change_list(void)
{
	change_list_unseen();
	show();
}

static const char *checked_topic(void)
{
	if (!console_is_confirming(&co))
		return "none";
	assert_true(co.world.op.change->cm->n_items > 0);
	return co.world.op.change->cm->items->topic;
}

static void assert_refused(void)
{
	assert_string_equal(checked_topic(), "none");
	assert_string_equal(co.message, "The row is no longer listed. Nothing was done.");
}

static void an_answer_is_not_for_the_next_row(void **state)
{
	go_to(DELETED);
	type("+");
	change_list();
	type("9\n");
	assert_string_equal(checked_topic(), "none");
	assert_int_equal(co.mistake.code, ERR_NOT_FOUND);
}

static void a_command_is_not_for_the_next_row(void **state)
{
	go_to(DELETED);
	type(":delete");
	change_list();
	type("\n");
	assert_refused();
}

static void a_command_with_broker_ids_needs_no_row(void **state)
{
	go_to(DELETED);
	type(":safe-to-stop 1");
	change_list();
	type("\n");
	assert_true(console_where(&co) & IN_WHATIF);
}

static void a_command_is_not_for_a_new_first_row(void **state)
{
	type(":delete");
	change_list();
	assert_string_equal(screen_key(screens_top(&co.st)), "tmp.load-test");
	type("\n");
	assert_string_equal(checked_topic(), "__audit");
}

static void the_menu_is_not_for_the_next_row(void **state)
{
	go_to(DELETED);
	type("adelete");
	change_list();
	type("\n");
	assert_refused();
}

static void the_menu_of_a_selection_is_not_for_the_cursor(void **state)
{
	go_to(DELETED);
	type(" adelete");
	change_list();
	type("\n");
	assert_refused();
}

static void the_menu_is_not_for_another_page(void **state)
{
	type("aselect by pattern");
	console_show(&co, &broker_list);
	type("\n");
	assert_int_equal(co.pr.kind, PROMPT_MENU);
}

static void the_menu_quits_without_its_row(void **state)
{
	go_to(DELETED);
	type("aquit");
	change_list();
	type("\n");
	assert_true(co.quit);
}

static void a_key_after_a_skipped_frame_is_for_the_painted_row(void **state)
{
	go_to("audit.log");
	change_list_unseen();
	type("D");
	assert_string_equal(checked_topic(), "audit.log");
}

static void a_key_is_for_the_next_row_only_after_a_frame(void **state)
{
	go_to(DELETED);
	change_list_unseen();
	type("D");
	assert_refused();
	type("D");
	assert_true(console_is_confirming(&co));
}

static int open_console(void **state)
{
	static const struct options opt = {
		.replay_file = trace,
		.at = BEFORE_MS,
		.operate = true,
	};

	console_init(
		&co, session_new(&opt, NULL, session_ask_all, NULL), &opt, tab_named("topics"));
	co.width = 160;
	co.height = 50;
	show();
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
	if (!realpath(fixture_case("../tui/traces/marks.trace"), trace) || scratch_enter(state))
		return -1;
	return setenv("XDG_STATE_HOME", scratch, 1);
}

#define CLAIM(fn) cmocka_unit_test_setup_teardown(fn, open_console, close_console)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		CLAIM(an_answer_is_not_for_the_next_row),
		CLAIM(a_command_is_not_for_the_next_row),
		CLAIM(a_command_with_broker_ids_needs_no_row),
		CLAIM(a_command_is_not_for_a_new_first_row),
		CLAIM(the_menu_is_not_for_the_next_row),
		CLAIM(the_menu_of_a_selection_is_not_for_the_cursor),
		CLAIM(the_menu_is_not_for_another_page),
		CLAIM(the_menu_quits_without_its_row),
		CLAIM(a_key_after_a_skipped_frame_is_for_the_painted_row),
		CLAIM(a_key_is_for_the_next_row_only_after_a_frame),
	};

	return cmocka_run_group_tests(tests, set_up, scratch_leave);
}
