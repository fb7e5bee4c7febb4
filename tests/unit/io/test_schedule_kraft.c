/* SPDX-License-Identifier: Apache-2.0 */
#include "io/polls/schedule.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "tests/lib/unit.h"

enum { BROKERS = 3, TICK_MS = 500, START_MS = 1000 };

/* A console on brokers that answer at once, unless the poll hangs. */
struct scene {
	struct schedule *sched;
	mono_ms now;
	int64_t n_changes;
	int32_t stuck; /* this broker's offset stands */
	enum poll_kind hangs;
	size_t bytes[POLL_KINDS];
	dur_ms took[POLL_KINDS];
	int sent[POLL_KINDS], n_late;
	int32_t source; /* of the last Metadata */
};

static void answer(struct scene *sc, enum poll_kind kind, int32_t id)
{
	sc->sent[kind]++;
	sc->source = kind == POLL_METADATA ? id : sc->source;
	if (kind == sc->hangs)
		return;
	schedule_answered(sc->sched, kind, id, sc->bytes[kind], false,
		(mono_ms){ sc->now.ms + sc->took[kind] });
	if (kind == POLL_APPLIED)
		schedule_applied(sc->sched, id,
			id == sc->stuck ? 1 : sc->now.ms / TICK_MS + sc->n_changes, sc->now);
}

/* Counts the requests of this time only. */
static void run(struct scene *sc, dur_ms time, dur_ms change_every)
{
	enum poll_kind kind;
	int32_t id;

	memset(sc->sent, 0, sizeof(sc->sent));
	for (dur_ms i = 0; i < time; i++, sc->now.ms++) {
		sc->n_changes += change_every && i % change_every == 0;
		sc->n_late += schedule_report_late_offset(sc->sched, sc->now);
		while (schedule_next(sc->sched, sc->now, &kind, &id))
			answer(sc, kind, id);
	}
}

static int set_up(void **state)
{
	static const int32_t ids[BROKERS] = { 1, 2, 3 };
	static struct poll_subject viewed = { .topic = "t" };
	static struct scene sc;
	struct poll_times times = poll_times_alone();

	sc = (struct scene){ .now = { START_MS }, .stuck = BROKER_NONE, .hangs = POLL_KINDS };
	sc.sched = schedule_new(&times, ASK_ALL, false, 1);
	schedule_brokers(sc.sched, ids, BROKERS, sc.now);
	schedule_follow(sc.sched, &(struct needs){ .subjects[POLL_TOPICS] = { &viewed, 1 } });
	schedule_kraft(sc.sched);
	for (size_t i = 0; i < BROKERS; i++)
		schedule_link(sc.sched, ids[i], LINK_UP, sc.now);
	run(&sc, 6200, 0);
	*state = &sc;
	return 0;
}

static int tear_down(void **state)
{
	schedule_free(&((struct scene *)*state)->sched);
	return 0;
}

static void ticks_cause_no_request(void **state)
{
	struct scene *sc = *state;

	run(sc, 60000, 0);
	assert_in_range(sc->sent[POLL_METADATA], 1, 13);
	assert_in_range(sc->sent[POLL_SETTINGS], BROKERS, 3 * BROKERS);
	assert_int_equal(sc->n_late, 0);
}

static void a_change_makes_metadata_moves_and_settings_due(void **state)
{
	struct scene *sc = *state;

	run(sc, 300, 300);
	assert_in_range(sc->sent[POLL_METADATA], 1, 2);
	assert_in_range(sc->sent[POLL_REASSIGNING], 1, 2);
	assert_int_equal(sc->sent[POLL_SETTINGS], BROKERS);
	run(sc, 5000, 0); /* for brokers that have applied the change later */
	assert_int_equal(sc->sent[POLL_SETTINGS], BROKERS);
}

static void many_changes_take_a_small_share_of_a_broker(void **state)
{
	struct scene *sc = *state;
	dur_ms busy = 0;

	sc->took[POLL_METADATA] = 100;
	sc->took[POLL_TOPICS] = 4;
	sc->bytes[POLL_SETTINGS] = 200000;
	run(sc, 60000, 100);
	for (int k = 0; k < POLL_KINDS; k++)
		busy += sc->sent[k] * sc->took[k];
	assert_in_range(busy, 1, 60000 * 35 / 1000);
	assert_in_range(sc->sent[POLL_TOPICS], 60, 300);
	assert_in_range(sc->sent[POLL_SETTINGS], 8 * BROKERS, 12 * BROKERS);
}

static void a_broker_whose_offset_stands_is_left(void **state)
{
	struct scene *sc = *state;

	sc->stuck = sc->source;
	run(sc, 2500, 0);
	assert_int_not_equal(sc->source, sc->stuck);
	assert_in_range(sc->sent[POLL_QUORUM], 1, 3);
}

static void a_late_offset_is_reported_before_the_view_is_stale(void **state)
{
	struct scene *sc = *state;

	sc->hangs = POLL_APPLIED;
	run(sc, 300, 0);
	assert_int_equal(sc->n_late, 0);
	run(sc, STANDSTILL_MS - 300, 0);
	assert_in_range(sc->n_late, 4, 8);
	assert_in_range(sc->sent[POLL_QUORUM], 2, 3);
	assert_in_range(mono_since(schedule_deadline(sc->sched, sc->now), sc->now), 0, 200);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(ticks_cause_no_request),
		TEST(a_change_makes_metadata_moves_and_settings_due),
		TEST(many_changes_take_a_small_share_of_a_broker),
		TEST(a_broker_whose_offset_stands_is_left),
		TEST(a_late_offset_is_reported_before_the_view_is_stale),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
