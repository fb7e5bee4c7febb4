/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/utf8.h"
#include "tests/lib/unit.h"
#include "ui/action.h"
#include "ui/terminal/keymap.h"

static void no_key_is_bound_twice_in_one_place(void **state)
{
	for (enum action a = ACTION_NONE + 1; a < ACTION_COUNT; a++) {
		for (enum action b = a; b < ACTION_COUNT; b++) {
			const char *ka = keymap_row(a)->keys, *kb;
			uint64_t wa = keymap_row(a)->where, wb = keymap_row(b)->where;
			int32_t x, y;

			/* A replay's keys work on every screen. */
			wa |= wa & IN_REPLAY ? IN_ALL : 0;
			wb |= wb & IN_REPLAY ? IN_ALL : 0;
			if (a == b || !(wa & wb))
				continue;
			while (keymap_next_key(&ka, &x))
				for (kb = keymap_row(b)->keys; keymap_next_key(&kb, &y);)
					if (x == y)
						fail_msg("%s and %s share a key", keymap_row(a)->help, keymap_row(b)->help);
		}
	}
}

static void every_key_has_a_name_that_is_known(void **state)
{
	for (enum action a = ACTION_NONE + 1; a < ACTION_COUNT; a++) {
		const char *at = keymap_row(a)->keys;
		int32_t key;

		while (keymap_next_key(&at, &key))
			assert_int_not_equal(key, KEYS_NONE);
	}
}

static void every_action_has_help_and_a_way_to_it(void **state)
{
	for (enum action a = ACTION_NONE + 1; a < ACTION_COUNT; a++) {
		const struct action_row *ar = keymap_row(a);

		assert_int_equal(ar->id, a);
		assert_true(strlen(ar->help) > 5);
		assert_int_not_equal(ar->help[strlen(ar->help) - 1], '.');
		assert_true(*ar->keys || *ar->name);
		assert_true(ar->where != 0);
		assert_string_not_equal(keymap_place(ar->where), "In some places");
	}
}

static void names_are_given_once(void **state)
{
	for (enum action a = ACTION_NONE + 1; a < ACTION_COUNT; a++)
		if (*keymap_row(a)->name)
			assert_int_equal(keymap_by_name(UINT64_MAX, keymap_row(a)->name), a);
}

static void a_key_has_a_name(void **state)
{
	static const struct { int32_t key; const char *text; } keys[] = {
		{ 'x', "x" }, { 0xe4, "\xc3\xa4" }, { KEYS_F0 + 5, "F5" }, { KEYS_F0 + 12, "F12" }, { 'X' - '@', "Ctrl-X" }, { ' ', "Space" },
		{ KEYS_ENTER, "Enter" }, { KEYS_OTHER, "This key" },
	};
	char out[KEYMAP_KEY_MAX];

	for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++)
		assert_string_equal(keymap_key_text(keys[i].key, out), keys[i].text);
}

static void a_line_of_help_is_one_line(void **state)
{
	for (enum action a = ACTION_NONE + 1; a < ACTION_COUNT; a++)
		if (utf8_columns(keymap_row(a)->help) > 61)
			fail_msg("too long: %s", keymap_row(a)->help);
}

static void keys_that_tmux_screen_and_flow_control_take_are_not_used(void **state)
{
	static const int32_t taken[] = { 'A' - '@', 'B' - '@', 'S' - '@', 'Q' - '@' };

	for (size_t i = 0; i < sizeof(taken) / sizeof(taken[0]); i++)
		assert_int_equal(keymap_find(~0u, taken[i]), ACTION_NONE);
}

static void keys_are_looked_up_by_place(void **state)
{
	assert_int_equal(keymap_find(IN_TOPICS, KEYS_ENTER), ACTION_OPEN);
	assert_int_equal(keymap_find(IN_BROKERS, KEYS_ENTER), ACTION_OPEN);
	assert_int_equal(keymap_find(IN_TOPIC, KEYS_ENTER), ACTION_OPEN);
	assert_int_equal(keymap_find(IN_OVERVIEW, KEYS_ENTER), ACTION_OPEN);
	assert_int_equal(keymap_find(IN_OVERVIEW, 's'), ACTION_NONE);
	assert_int_equal(keymap_find(IN_TOPIC, '1'), ACTION_VIEW_OVERVIEW);
	assert_int_equal(keymap_find(IN_HELP, ' '), ACTION_HELP_PAGE);
	assert_int_equal(keymap_find(IN_PROMPT, KEYS_ENTER), ACTION_LINE_ACCEPT);
	assert_int_equal(keymap_find(IN_TOPIC, 'j'), ACTION_DOWN);
	assert_int_equal(keymap_find(IN_PROMPT, 'j'), ACTION_NONE);
	assert_int_equal(keymap_find(IN_HELP, KEYS_F0 + 2), ACTION_VIEW_TOPICS);
	assert_int_equal(keymap_find(IN_TOPICS, 'L' - '@'), ACTION_REPAINT);
	assert_int_equal(keymap_find(IN_TOPICS, '['), ACTION_NONE);
	assert_int_equal(keymap_find(IN_TOPICS | IN_REPLAY, '['), ACTION_REPLAY_BACK);
	assert_int_equal(keymap_find(IN_TOPICS, KEYS_NONE), ACTION_NONE);
	assert_int_equal(keymap_by_name(IN_TOPICS, "brokers"), ACTION_VIEW_BROKERS);
	assert_int_equal(keymap_by_name(IN_TOPICS, ""), ACTION_NONE);
	assert_int_equal(keymap_by_name(IN_BROKERS, "delete"), ACTION_NONE);
}

static void a_verb_fits_its_column_of_the_menu(void **state)
{
	for (enum action a = ACTION_NONE + 1; a < ACTION_COUNT; a++)
		if (utf8_columns(keymap_row(a)->label) > 24)
			fail_msg("too long: %s", keymap_row(a)->label);
}

static void each_hint_has_a_label_and_its_own_rank(void **state)
{
	for (enum action a = ACTION_NONE + 1; a < ACTION_COUNT; a++) {
		const struct action_hint *hint = &action_ops(a)->hint;

		if (strcmp(keymap_row(a)->keys, "Enter") == 0) /* it comes first, without a rank */
			continue;
		assert_int_equal(hint->rank > 0, hint->label || hint->label_of);
		for (enum action b = a + 1; hint->rank > 0 && b < ACTION_COUNT; b++)
			assert_int_not_equal(hint->rank, action_ops(b)->hint.rank);
	}
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_key_is_bound_twice_in_one_place),
		cmocka_unit_test(every_key_has_a_name_that_is_known),
		cmocka_unit_test(every_action_has_help_and_a_way_to_it),
		cmocka_unit_test(names_are_given_once),
		cmocka_unit_test(a_key_has_a_name),
		cmocka_unit_test(a_line_of_help_is_one_line),
		cmocka_unit_test(keys_that_tmux_screen_and_flow_control_take_are_not_used),
		cmocka_unit_test(keys_are_looked_up_by_place),
		cmocka_unit_test(a_verb_fits_its_column_of_the_menu),
		cmocka_unit_test(each_hint_has_a_label_and_its_own_rank),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
