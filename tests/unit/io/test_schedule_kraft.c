/* SPDX-License-Identifier: Apache-2.0 */
#include "io/polls/schedule.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "core/cluster/metadata.h"
#include "core/cluster/quorum.h"
#include "tests/lib/unit.h"

enum { BROKERS = 3, TICK_MS = 500, START_MS = 1000 };

/* A console on brokers that answer at once, unless the poll hangs. */
struct simulation {
	struct schedule *sched;
	mono_ms now;
	int64_t n_changes;
	int32_t stuck; /* this broker's offset stops */
	int64_t stuck_at;
	enum poll_kind hangs;
	bool has_quorum; /* its answers have an offset */
	size_t bytes[POLL_KINDS];
	dur_ms took[POLL_KINDS];
	int sent[POLL_KINDS];
	int32_t source; /* of the last Metadata */
};

static int64_t log_end(const struct simulation *sim)
{
	return sim->now.ms / TICK_MS + sim->n_changes;
}

static void answer(struct simulation *sim, enum poll_kind kind, int32_t id)
{
	int64_t applied = id == sim->stuck ? sim->stuck_at : log_end(sim);

	sim->sent[kind]++;
	sim->source = kind == POLL_METADATA ? id : sim->source;
	if (kind == sim->hangs)
		return;
	if (kind == POLL_QUORUM && sim->has_quorum)
		schedule_quorum(sim->sched, log_end(sim) - USUAL_LAG_RECORDS, sim->now, sim->now);
	schedule_answered(sim->sched, kind, id, sim->bytes[kind], false,
		(mono_ms){ sim->now.ms + sim->took[kind] });
	if (kind == POLL_APPLIED) {
		schedule_offset(sim->sched, id, applied, sim->now);
		schedule_applied(sim->sched, id, applied, sim->now);
	}
}

/* Counts the requests of this time only. */
static void run(struct simulation *sim, dur_ms time, dur_ms change_every)
{
	enum poll_kind kind;
	int32_t id;

	memset(sim->sent, 0, sizeof(sim->sent));
	for (dur_ms i = 0; i < time; i++, sim->now.ms++) {
		sim->n_changes += change_every && i % change_every == 0;
		while (schedule_next(sim->sched, sim->now, &kind, &id))
			answer(sim, kind, id);
	}
}

static int set_up(void **state)
{
	static const int32_t ids[BROKERS] = { 1, 2, 3 };
	static struct poll_subject viewed = { .topic = "t" };
	static struct simulation sim;
	struct poll_times times = poll_times_alone();

	sim = (struct simulation){
		.now = { START_MS }, .stuck = BROKER_NONE, .stuck_at = 1, .hangs = POLL_KINDS
	};
	sim.sched = schedule_new(&times, ASK_ALL, false, 1);
	schedule_brokers(sim.sched, ids, BROKERS, sim.now);
	schedule_follow(sim.sched, &(struct needs){ .subjects[POLL_TOPICS] = { &viewed, 1 } });
	schedule_kraft(sim.sched);
	for (size_t i = 0; i < BROKERS; i++)
		schedule_link(sim.sched, ids[i], LINK_UP, sim.now);
	run(&sim, 6200, 0);
	*state = &sim;
	return 0;
}

static int tear_down(void **state)
{
	schedule_free(&((struct simulation *)*state)->sched);
	return 0;
}

static void ticks_cause_no_request(void **state)
{
	struct simulation *sim = *state;

	run(sim, 60000, 0);
	assert_in_range(sim->sent[POLL_METADATA], 1, 13);
	assert_in_range(sim->sent[POLL_SETTINGS], BROKERS, 3 * BROKERS);
	assert_in_range(sim->sent[POLL_QUORUM], 18, 23);
}

static void a_change_makes_metadata_moves_and_settings_due(void **state)
{
	struct simulation *sim = *state;

	run(sim, 300, 300);
	assert_in_range(sim->sent[POLL_METADATA], 1, 2);
	assert_in_range(sim->sent[POLL_REASSIGNING], 1, 2);
	assert_int_equal(sim->sent[POLL_SETTINGS], BROKERS);
	run(sim, 5000, 0); /* for brokers that have applied the change later */
	assert_int_equal(sim->sent[POLL_SETTINGS], BROKERS);
}

static void many_changes_take_a_small_share_of_a_broker(void **state)
{
	struct simulation *sim = *state;
	dur_ms busy = 0;

	sim->took[POLL_METADATA] = 100;
	sim->bytes[POLL_METADATA] = 5000000;
	sim->took[POLL_TOPICS] = 4;
	sim->bytes[POLL_SETTINGS] = 200000;
	run(sim, 10000, 100); /* the first changes are read sooner */
	run(sim, 60000, 100);
	for (int k = 0; k < POLL_KINDS; k++)
		busy += sim->sent[k] * sim->took[k];
	assert_in_range(busy, 1, 60000 * 35 / 1000);
	assert_in_range(sim->sent[POLL_TOPICS], 60, 300);
	assert_in_range(sim->sent[POLL_SETTINGS], 8 * BROKERS, 12 * BROKERS);
}

static void slow_down(struct simulation *sim)
{
	sim->took[POLL_METADATA] = 1000;
	sim->bytes[POLL_METADATA] = 200000;
	run(sim, 30000, 0);
}

static void a_change_ends_the_rest_of_a_slow_link_but_a_storm_does_not(void **state)
{
	struct simulation *sim = *state;

	slow_down(sim);
	run(sim, 10000, 0);
	assert_int_equal(sim->sent[POLL_METADATA], 0);
	run(sim, 500, 500);
	assert_int_equal(sim->sent[POLL_METADATA], 1);
	run(sim, 300000, 100);
	assert_in_range(sim->sent[POLL_METADATA], 30, 35);
}

static void a_question_gets_one_reading_at_once(void **state)
{
	struct simulation *sim = *state;

	slow_down(sim);
	schedule_follow(sim->sched, &(struct needs){ .metadata_from = sim->now });
	run(sim, 1, 0);
	assert_int_equal(sim->sent[POLL_METADATA], 1);
	run(sim, 30000, 0);
	assert_int_equal(sim->sent[POLL_METADATA], 0);
}

/* The model drops that answer, so the question is still open. */
static void a_question_gets_another_reading_if_its_broker_was_left_meanwhile(void **state)
{
	struct simulation *sim = *state;

	slow_down(sim);
	run(sim, 64000, 100); /* uses up the early readings */
	sim->hangs = POLL_METADATA;
	schedule_follow(sim->sched, &(struct needs){ .metadata_from = sim->now });
	run(sim, 2000, 0);
	assert_int_equal(sim->sent[POLL_METADATA], 1);
	sim->stuck = sim->source;
	sim->stuck_at = sim->now.ms / TICK_MS + sim->n_changes;
	run(sim, 3000, 0);
	sim->hangs = POLL_KINDS;
	schedule_answered(
		sim->sched, POLL_METADATA, sim->stuck, sim->bytes[POLL_METADATA], false, sim->now);
	run(sim, 6000, 0);
	assert_int_equal(sim->sent[POLL_METADATA], 1);
	assert_int_not_equal(sim->source, sim->stuck);
	run(sim, 4000, 0);
	assert_int_equal(sim->sent[POLL_METADATA], 0);
}

static mono_ms ask(struct simulation *sim)
{
	sim->has_quorum = true;
	schedule_source_metadata(sim->sched, sim->source, &(struct metadata){ 0 }, true, sim->now);
	schedule_follow(sim->sched, &(struct needs){ .question = sim->now });
	return sim->now;
}

static bool is_confirmed(const struct simulation *sim, mono_ms asked)
{
	struct confirmation confirmation = schedule_confirmation(sim->sched);

	assert_true(confirmation.is_required);
	return confirmation.as_of.ms >= asked.ms;
}

static void the_quorum_confirms_a_current_source_with_one_reading(void **state)
{
	struct simulation *sim = *state;
	mono_ms asked = ask(sim);

	assert_false(is_confirmed(sim, asked));
	run(sim, 400, 0);
	assert_true(is_confirmed(sim, asked));
	assert_int_equal(sim->sent[POLL_METADATA], 1);
}

static void a_source_whose_offset_is_late_is_confirmed_only_after_it_has_caught_up(void **state)
{
	struct simulation *sim = *state;

	slow_down(sim);
	sim->hangs = POLL_APPLIED;
	run(sim, 3000, 0);
	mono_ms asked = ask(sim);

	run(sim, 4000, 0);
	assert_int_equal(sim->sent[POLL_METADATA], 1);
	assert_false(is_confirmed(sim, asked));
	sim->hangs = POLL_KINDS;
	answer(sim, POLL_APPLIED, sim->source);
	run(sim, 4000, 0);
	assert_true(is_confirmed(sim, asked));
}

static void a_failed_query_suspends_the_confirmation_until_the_next_answer(void **state)
{
	struct simulation *sim = *state;

	sim->hangs = POLL_QUORUM;
	mono_ms asked = ask(sim);

	run(sim, 200, 0);
	assert_false(is_confirmed(sim, asked));
	schedule_quorum_failed(sim->sched);
	assert_false(schedule_confirmation(sim->sched).is_required);
	schedule_quorum(sim->sched, log_end(sim) + 10, sim->now, sim->now);
	assert_false(is_confirmed(sim, asked));
}

static void a_broker_that_is_ahead_replaces_one_whose_offset_stops(void **state)
{
	struct simulation *sim = *state;
	int32_t last_in_turn = (sim->source + 1) % BROKERS + 1;

	sim->stuck = sim->source;
	sim->stuck_at = log_end(sim);
	schedule_offset(sim->sched, last_in_turn, sim->stuck_at + 1, sim->now);
	run(sim, 2500, 0);
	assert_int_equal(sim->source, last_in_turn);
}

static void a_small_cluster_with_late_answers_is_read_each_second(void **state)
{
	struct simulation *sim = *state;

	sim->took[POLL_METADATA] = 200;
	sim->bytes[POLL_METADATA] = 1000;
	run(sim, 20000, 100);
	assert_in_range(sim->sent[POLL_METADATA], 18, 20);
}

static void a_broker_whose_offset_stops_is_replaced(void **state)
{
	struct simulation *sim = *state;

	sim->stuck = sim->source;
	run(sim, 2500, 0);
	assert_int_not_equal(sim->source, sim->stuck);
	assert_in_range(sim->sent[POLL_QUORUM], 1, 3);
}

static void a_late_offset_makes_the_quorum_due(void **state)
{
	struct simulation *sim = *state;

	sim->hangs = POLL_APPLIED;
	run(sim, 300, 0);
	run(sim, STANDSTILL_MS - 300, 0);
	assert_in_range(sim->sent[POLL_QUORUM], 2, 3);
	assert_in_range(mono_since(schedule_deadline(sim->sched, sim->now), sim->now), 0, 800);
}

static void another_broker_reports_its_offset_before_it_gives_configs(void **state)
{
	struct poll_subject topic = { .topic = "t" };
	struct simulation *sim = *state;
	enum poll_kind kind;
	int32_t id;

	schedule_silent(sim->sched, sim->source, true, sim->now);
	schedule_follow(
		sim->sched, &(struct needs){ .subjects[POLL_TOPIC_CONFIGS] = { &topic, 1 } });
	while (schedule_next(sim->sched, sim->now, &kind, &id)) {
		assert_int_not_equal(kind, POLL_TOPIC_CONFIGS);
		if (kind == POLL_APPLIED)
			schedule_answered(sim->sched, kind, id, 0, false, sim->now);
	}
	run(sim, 300, 0);
	assert_int_equal(sim->sent[POLL_TOPIC_CONFIGS], 1);
}

static void a_step_to_an_offset_that_another_broker_has_reported_is_that_old(void **state)
{
	struct simulation *sim = *state;
	int64_t offset = log_end(sim) + 10;
	mono_ms first = sim->now, later = { first.ms + 3000 };

	schedule_offset(sim->sched, 2, offset, first);
	schedule_offset(sim->sched, 2, offset, later);
	schedule_offset(sim->sched, 1, offset, later);
	assert_int_equal(schedule_first_report(sim->sched, offset, later).ms, first.ms);
	schedule_offset(sim->sched, 1, offset + 1, later);
	assert_int_equal(schedule_first_report(sim->sched, offset + 1, later).ms, later.ms);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		TEST(ticks_cause_no_request),
		TEST(a_change_makes_metadata_moves_and_settings_due),
		TEST(many_changes_take_a_small_share_of_a_broker),
		TEST(a_change_ends_the_rest_of_a_slow_link_but_a_storm_does_not),
		TEST(a_question_gets_one_reading_at_once),
		TEST(a_question_gets_another_reading_if_its_broker_was_left_meanwhile),
		TEST(the_quorum_confirms_a_current_source_with_one_reading),
		TEST(a_source_whose_offset_is_late_is_confirmed_only_after_it_has_caught_up),
		TEST(a_failed_query_suspends_the_confirmation_until_the_next_answer),
		TEST(a_broker_that_is_ahead_replaces_one_whose_offset_stops),
		TEST(a_small_cluster_with_late_answers_is_read_each_second),
		TEST(a_broker_whose_offset_stops_is_replaced),
		TEST(a_step_to_an_offset_that_another_broker_has_reported_is_that_old),
		TEST(a_late_offset_makes_the_quorum_due),
		TEST(another_broker_reports_its_offset_before_it_gives_configs),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
