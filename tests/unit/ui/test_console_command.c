/* SPDX-License-Identifier: Apache-2.0 */
/* A command with a parameter, from its key to its check, in the console of a replay. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "app/world/loop.h"
#include "base/typed.h"
#include "tests/lib/fixture.h"
#include "tests/lib/unit.h"
#include "ui/console/tabs.h"
#include "ui/dispatch.h"
#include "ui/terminal/term.h"

static struct options opt;
static struct session *ss;
static struct console co;

static bool is_number(const char *text, struct err *err)
{
	return typed_number(text, SIZE_MAX) >= 0 || err_set(err, ERR_USAGE, "Write a number.");
}

static void select_topic(
	struct command *cm, const struct command_facts *fa, const struct command_subject *subject)
{
	command_add_topic(cm, fa->cl, subject->topic->name, true)->after =
		arena_strdup(cm->text, subject->parameter);
}

static void check(struct check *ck)
{
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	return (struct command_words){ .title = "Resize" };
}

static const struct command_parameter size = { "Size: ", "", is_number };
static const struct command_ops resize = { "resize", .parameter = &size, .noun = "topic",
	.select = select_topic, .check = check, .words = words };
static const struct command_key key = { ACTION_ELECT, &resize, &on_topics };

static void type(const char *text)
{
	for (; *text; text++)
		console_key(&co, &(struct term_event){ .key = *text == '\n' ? KEYS_ENTER : *text });
}

static int set_up(void **state)
{
	opt = (struct options){ .replay_file = fixture_case("../tui/traces/cluster.trace"),
		.at = 13000 };
	ss = session_new(&opt, NULL, session_ask_all, NULL);
	assert_non_null(ss);
	console_init(&co, ss, &opt, tab_named("topics"));
	assert_true(loop_turn(&(struct loop){ .world = &co.world }, 0));
	console_show(&co, &topic_list);
	return 0;
}

static int tear_down(void **state)
{
	console_fini(&co);
	session_free(&ss);
	return 0;
}

static void a_change_remembers_the_key_that_began_it(void **state)
{
	type("5T");
	assert_non_null(co.world.op.change->cm);
	assert_string_equal(co.world.op.change->cm->key, "T");
}

static void the_key_asks_until_the_parameter_is_valid(void **state)
{
	console_command_start(&co, &key, "");
	assert_string_equal(co.pr.question, "Size: ");
	type("x\n");
	assert_string_equal(co.mistake.text, "Write a number.");
	assert_false(console_is_confirming(&co));
	console_key(&co, &(struct term_event){ .key = KEYS_BACKSPACE });
	type("12\n");
	assert_true(console_is_confirming(&co));
	assert_string_equal(co.world.op.change->cm->items[0].after, "12");
	assert_string_equal(co.world.op.change->cm->key, "E");
}

static void a_parameter_after_the_name_needs_no_question(void **state)
{
	console_command_start(&co, &key, "x");
	assert_string_equal(co.message, "Write a number.");
	console_command_start(&co, &key, "7");
	assert_int_equal(co.pr.kind, PROMPT_NONE);
	assert_string_equal(co.world.op.change->cm->items[0].after, "7");
}

static void each_selected_topic_gets_the_parameter(void **state)
{
	type("  ");
	console_command_start(&co, &key, "7");
	assert_int_equal(co.world.op.change->cm->n_items, 2);
	assert_string_equal(co.world.op.change->cm->items[1].after, "7");
}

#define CLAIM(fn) cmocka_unit_test_setup_teardown(fn, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(
			a_change_remembers_the_key_that_began_it, set_up, tear_down),
		CLAIM(the_key_asks_until_the_parameter_is_valid),
		CLAIM(a_parameter_after_the_name_needs_no_question),
		CLAIM(each_selected_topic_gets_the_parameter),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
