/* SPDX-License-Identifier: Apache-2.0 */
#include "io/polls/hint.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "tests/lib/unit.h"

enum { POLL_MS = 125, TICK_MS = 500, START_MS = 1000, QUIET_FROM_MS = 3000, END_MS = 8000 };

/* The time of the first hint after QUIET_FROM_MS, or 0. A `tick` of 0 means no ticks. */
static dur_ms first_hint(dur_ms tick, dur_ms change)
{
	struct hint hint = { 0 };

	for (dur_ms now = START_MS; now < END_MS; now += POLL_MS)
		if (hint_take(&hint, (tick ? now / tick : 0) + (now >= change), (mono_ms){ now }) &&
			now > QUIET_FROM_MS)
			return now;
	return 0;
}

static void ticks_are_no_changes(void **unused)
{
	assert_int_equal(first_hint(TICK_MS, END_MS), 0);
}

static void a_change_between_any_two_ticks_is_noticed_within_two_polls(void **unused)
{
	for (dur_ms change = 4000; change <= 4000 + TICK_MS; change += 10)
		assert_in_range(first_hint(TICK_MS, change), change, change + 2 * POLL_MS);
}

static void without_ticks_a_change_is_noticed_at_once(void **unused)
{
	assert_int_equal(first_hint(0, 4000), 4000);
}

static void a_change_that_looks_like_a_tick_is_noticed_when_no_tick_follows(void **unused)
{
	struct hint hint = { 0 };

	assert_true(hint_take(&hint, 7, (mono_ms){ 1000 }));
	assert_false(hint_take(&hint, 8, (mono_ms){ 1500 }));
	assert_true(hint_take(&hint, 8, (mono_ms){ 2300 }));
	assert_false(hint_take(&hint, 8, (mono_ms){ 2400 }));
}

static void a_broker_that_catches_up_gives_a_hint(void **unused)
{
	struct hint hint = { 0 };

	hint_take(&hint, 9, (mono_ms){ 1000 });
	hint_take(&hint, 8, (mono_ms){ 1100 });
	assert_false(hint.has_stepped);
	assert_true(hint_take(&hint, 9, (mono_ms){ 1600 }));
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(ticks_are_no_changes),
		cmocka_unit_test(a_change_between_any_two_ticks_is_noticed_within_two_polls),
		cmocka_unit_test(without_ticks_a_change_is_noticed_at_once),
		cmocka_unit_test(a_change_that_looks_like_a_tick_is_noticed_when_no_tick_follows),
		cmocka_unit_test(a_broker_that_catches_up_gives_a_hint),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
