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

/* Real ticks are a little more than TICK_MS apart. Returns the time of the last sample. */
static dur_ms sample(struct hint *hint, dur_ms from, dur_ms to, dur_ms every, int n_changes)
{
	for (dur_ms now = from; now < to; now += every)
		hint_take(hint, now / (TICK_MS + 2) + n_changes, (mono_ms){ now });
	return hint->sampled.ms;
}

static void one_record_is_found_behind_a_slow_answer(void **unused)
{
	for (dur_ms blocked = 200; blocked < 5000; blocked += 37) {
		for (int n_changes = 0; n_changes <= 1; n_changes++) {
			struct hint hint = { 0 };
			dur_ms last = sample(&hint, START_MS, END_MS, POLL_MS, 0);

			sample(&hint, last + blocked, last + blocked + 1000, POLL_MS, n_changes);
			assert_int_equal(hint.changed.ms > last, n_changes);
			assert_int_equal(hint_quiet_since(&hint).ms > last, n_changes);
		}
	}
}

static void a_slow_link_shows_a_change_but_proves_no_quiet(void **unused)
{
	struct hint hint = { 0 };
	dur_ms last = sample(&hint, START_MS, 600000, 310, 0);

	assert_in_range(hint.changed.ms, 0, QUIET_FROM_MS);
	assert_in_range(hint_quiet_since(&hint).ms, last - TICK_MS, last);
	sample(&hint, last + 310, last + 2000, 310, 1);
	assert_true(hint.changed.ms > last);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(ticks_are_no_changes),
		cmocka_unit_test(a_change_between_any_two_ticks_is_noticed_within_two_polls),
		cmocka_unit_test(without_ticks_a_change_is_noticed_at_once),
		cmocka_unit_test(a_change_that_looks_like_a_tick_is_noticed_when_no_tick_follows),
		cmocka_unit_test(a_broker_that_catches_up_gives_a_hint),
		cmocka_unit_test(one_record_is_found_behind_a_slow_answer),
		cmocka_unit_test(a_slow_link_shows_a_change_but_proves_no_quiet),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
