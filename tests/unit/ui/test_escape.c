/* SPDX-License-Identifier: Apache-2.0 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>
#include <string.h>

#include "tests/lib/unit.h"
#include "ui/terminal/escape.h"
#include "ui/terminal/keymap.h"

static struct escape es;
static mono_ms now;
static int32_t key;

static void begin(dur_ms delay)
{
	es = (struct escape){ .delay = delay };
	now = (mono_ms){ 1000 };
	escape_begin(&es, now);
}

/* The result of the last byte, each so much later than the one before. */
static enum escape_result feed(const char *bytes, dur_ms later)
{
	enum escape_result er = ESCAPE_MORE;

	for (; *bytes && er == ESCAPE_MORE; bytes++) {
		now.ms += later;
		assert_int_equal(escape_look(&es, now, &key), ESCAPE_NO_PART);
		er = escape_take(&es, *bytes, now, &key);
	}
	assert_int_equal(*bytes, '\0');
	return er;
}

/* Esc is a key. */
static void spend(void)
{
	now.ms += es.delay;
	assert_int_equal(escape_look(&es, now, &key), ESCAPE_KEY);
	assert_int_equal(key, KEYS_ESC);
	assert_int_equal(escape_wait(&es, now), -1);
}

static void a_sequence_that_comes_in_parts_is_the_key_that_it_stands_for(void **state)
{
	static const struct { const char *bytes; int32_t key; } known[] = {
		{ "[A", KEYS_UP }, { "OB", KEYS_DOWN }, { "[1;5C", KEYS_RIGHT }, { "[D", KEYS_LEFT }, { "[F", KEYS_END }, { "OH", KEYS_HOME },
		{ "[3~", KEYS_DEL }, { "[5~", KEYS_PGUP }, { "[6;2~", KEYS_PGDN }, { "OP", KEYS_F0 + 1 }, { "[15~", KEYS_F0 + 5 },
		{ "[[B", KEYS_F0 + 2 }, { "Or", '2' }, { "Oo", '/' }, { "OM", KEYS_ENTER }, { "[24~", KEYS_F0 + 12 }, { "[99~", KEYS_OTHER }, { "[I", KEYS_NONE }, { "[12;5R", KEYS_NONE },
	};

	for (size_t i = 0; i < sizeof(known) / sizeof(known[0]); i++) {
		begin(300);
		assert_int_equal(feed(known[i].bytes, 299), ESCAPE_KEY);
		assert_int_equal(key, known[i].key);
		assert_int_equal(escape_take(&es, 'A', now, &key), ESCAPE_NO_PART);
	}
}

static void what_comes_after_its_esc_was_a_key_is_dropped(void **state)
{
	static const char *const all[] = { "[A", "[B", "OD", "[1;2A", "[5~", "[[A", "[201~" };

	for (size_t i = 0; i < sizeof(all) / sizeof(all[0]); i++) {
		begin(0);
		spend();
		assert_int_equal(feed(all[i], ESCAPE_LATE_MS - 1), ESCAPE_KEY);
		assert_int_equal(key, KEYS_NONE);
	}
}

static void a_report_and_a_paste_are_known_however_late(void **state)
{
	begin(0);
	spend();
	assert_int_equal(feed("[<", 1000), ESCAPE_MOUSE_SGR);
	assert_true(es.is_spent);
	begin(100);
	assert_int_equal(feed("[M", 0), ESCAPE_MOUSE_OLD);
	assert_false(es.is_spent);
	begin(0);
	spend();
	assert_int_equal(feed("[200~", 1000), ESCAPE_PASTE);
}

static void keys_that_are_typed_stay_keys(void **state)
{
	char held[ESCAPE_MAX];

	begin(0);
	assert_int_equal(escape_take(&es, 'q', now, &key), ESCAPE_AGAIN);
	assert_int_equal(key, KEYS_ESC);
	assert_int_equal(escape_held(&es, held), 0);
	begin(0);
	spend();
	assert_int_equal(escape_take(&es, 'q', now, &key), ESCAPE_NO_PART);
	assert_int_equal(escape_take(&es, '[', now, &key), ESCAPE_NO_PART); /* no longer behind Esc */
	begin(0);
	spend();
	now.ms += ESCAPE_LATE_MS + 1;
	assert_int_equal(escape_take(&es, '[', now, &key), ESCAPE_NO_PART);
	begin(0);
	spend();
	assert_int_equal(escape_take(&es, '[', now, &key), ESCAPE_MORE);
	now.ms += ESCAPE_LATE_MS;
	assert_int_equal(escape_look(&es, now, &key), ESCAPE_AGAIN);
	assert_int_equal(key, KEYS_NONE);
	assert_int_equal(escape_held(&es, held), 1);
	assert_int_equal(held[0], '[');
}

static void the_rest_of_a_sequence_that_does_not_end_never_becomes_keys(void **state)
{
	char held[ESCAPE_MAX];

	begin(0);
	spend();
	assert_int_equal(feed("[1;", 10), ESCAPE_MORE);
	now.ms += ESCAPE_LATE_MS;
	assert_int_equal(escape_look(&es, now, &key), ESCAPE_AGAIN);
	assert_int_equal(key, KEYS_NONE);
	assert_int_equal(escape_held(&es, held), 0);
	begin(100);
	assert_int_equal(feed("[1", 0), ESCAPE_MORE);
	assert_int_equal(escape_take(&es, 27, now, &key), ESCAPE_AGAIN);
	assert_int_equal(key, KEYS_NONE);
	assert_int_equal(escape_held(&es, held), 0);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_sequence_that_comes_in_parts_is_the_key_that_it_stands_for),
		cmocka_unit_test(what_comes_after_its_esc_was_a_key_is_dropped),
		cmocka_unit_test(a_report_and_a_paste_are_known_however_late),
		cmocka_unit_test(keys_that_are_typed_stay_keys),
		cmocka_unit_test(the_rest_of_a_sequence_that_does_not_end_never_becomes_keys),
	};

	return cmocka_run_group_tests_name("ui/terminal/escape", tests, NULL, NULL);
}
