/* SPDX-License-Identifier: Apache-2.0 */
#include "io/polls/schedule.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "base/hash.h"
#include "core/cluster/delays.h"
#include "core/cluster/metadata.h"
#include "tests/lib/unit.h"

enum { LISTED = 3, BOOTSTRAP = -2, STEP_MS = 10 };

struct cache {
	int32_t controller;
	bool lists_fourth_broker, lacks_third_broker;
	bool has_move; /* a partition has a new replica */
	bool has_new_topic;
	bool is_empty;         /* the broker has just started */
	int32_t leader, epoch; /* of a topic that all caches have */
};

/* A console without ZooKeeper. The bootstrap server is the fourth broker. */
struct simulation {
	struct schedule *sched;
	mono_ms now;
	struct cache caches[LISTED];
	int32_t source; /* of the last Metadata */
	int n_readings;
	bool found_unregistered;
};

struct request {
	enum poll_kind kind;
	int32_t id;
};

static void answer(struct simulation *sim, enum poll_kind kind, int32_t id)
{
	if (kind == POLL_REASSIGNING)
		return; /* the test answers it */
	if (id == BOOTSTRAP) {
		schedule_answered(sim->sched, kind, id, 0, false, sim->now);
		sim->found_unregistered |= schedule_runs_unlisted(sim->sched, id, sim->now);
		return;
	}
	struct md_broker brokers[] = { { .id = 0 }, { .id = 1 }, { .id = 2 }, { .id = 3 } };
	static const int32_t replicas[] = { 0, 1 };
	struct md_partition partitions[] = {
		{ .partition = 0,
			.replicas = replicas,
			.n_replicas = 1,
			.isr = replicas,
			.n_isr = 1 },
		{ .partition = 1,
			.replicas = replicas,
			.n_replicas = 2,
			.isr = replicas,
			.n_isr = 1 },
	};
	struct md_partition elected = partitions[0];
	struct md_topic topics[3] = { { .name = "e", .partitions = &elected, .n_partitions = 1 } };
	uint32_t n_topics = 1;

	elected.leader = sim->caches[id].leader;
	elected.leader_epoch = sim->caches[id].epoch;
	if (sim->caches[id].has_new_topic)
		topics[n_topics++] = (struct md_topic){
			.name = "n", .partitions = partitions, .n_partitions = 1
		};
	if (sim->caches[id].has_move)
		topics[n_topics++] = (struct md_topic){
			.name = "t", .partitions = partitions, .n_partitions = 2
		};
	struct metadata md = {
		.topics = topics,
		.n_topics = n_topics,
		.controller = sim->caches[id].controller,
		.brokers = brokers,
		.n_brokers = LISTED + sim->caches[id].lists_fourth_broker -
			sim->caches[id].lacks_third_broker,
	};

	if (sim->caches[id].is_empty)
		md = (struct metadata){ .controller = BROKER_NONE };
	if (kind == POLL_METADATA && schedule_drop_if_old(sim->sched, id, &md, 0, sim->now))
		return;
	sim->n_readings += kind == POLL_METADATA;
	schedule_answered(sim->sched, kind, id, 0, false, sim->now);
	if (kind == POLL_PEER_METADATA) {
		schedule_peer_metadata(sim->sched, id, &md, sim->now);
		return;
	}
	schedule_controller(sim->sched, md.controller);
	schedule_source_metadata(sim->sched, id, &md, true, sim->now);
	schedule_unlisted(sim->sched, BOOTSTRAP, !sim->caches[id].lists_fourth_broker);
	sim->source = id;
}

static void run(struct simulation *sim, dur_ms time)
{
	enum poll_kind kind;
	int32_t id;

	for (dur_ms passed = 0; passed < time; passed += STEP_MS) {
		while (schedule_next(sim->sched, sim->now, &kind, &id))
			answer(sim, kind, id);
		sim->now.ms += STEP_MS;
	}
}

static void set_all_caches(struct simulation *sim, struct cache cache)
{
	for (int id = 0; id < LISTED; id++)
		sim->caches[id] = cache;
}

static void connect_all(struct simulation *sim, bool once, unsigned more_polls)
{
	static const int32_t ids[] = { 0, 1, 2, BOOTSTRAP };
	struct poll_times times = poll_times_alone();
	unsigned polls = 1u << POLL_METADATA | 1u << POLL_PEER_METADATA | more_polls;

	*sim = (struct simulation){ .now = { 1000 } };
	sim->sched = schedule_new(&times, polls, once, 1);
	schedule_brokers(sim->sched, ids, LISTED + 1, sim->now);
	for (int i = 0; i <= LISTED; i++)
		schedule_link(sim->sched, ids[i], LINK_UP, sim->now);
}

static void begin(struct simulation *sim)
{
	connect_all(sim, false, 0);
	set_all_caches(sim, (struct cache){ .controller = 0, .lists_fourth_broker = true });
	run(sim, 10000);
}

/* The seed chooses the order of the answers, and which of them share a millisecond. */
static void read_once(struct simulation *sim, uint64_t seed)
{
	struct request open[2 * (LISTED + 1)];
	size_t n_open = 0;

	for (int step = 0;; step++) {
		uint64_t chance = hash_int(hash_int(HASH_START, seed), step) >> 32;
		struct request next;

		while (schedule_next(sim->sched, sim->now, &next.kind, &next.id))
			open[n_open++] = next;
		if (schedule_is_first_over(sim->sched))
			return;
		if (n_open == 0) {
			assert_true(schedule_deadline(sim->sched, sim->now).ms > 0);
			sim->now = schedule_deadline(sim->sched, sim->now);
			continue;
		}
		size_t chosen = chance / 2 % n_open;

		next = open[chosen];
		open[chosen] = open[--n_open];
		sim->now.ms += chance % 2;
		answer(sim, next.kind, next.id);
	}
}

static void a_new_controller_becomes_the_source_once_its_cache_has_caught_up(void **state)
{
	struct simulation sim;

	begin(&sim);
	sim.caches[0].controller = sim.caches[2].controller = 1;
	run(&sim, 5000);
	sim.caches[1] = (struct cache){ .controller = 1, .lists_fourth_broker = false };
	for (int i = 0; i < 50; i++) {
		run(&sim, 100);
		assert_int_not_equal(sim.source, 1);
	}
	sim.caches[1].lists_fourth_broker = true;
	run(&sim, 5000);
	assert_int_equal(sim.source, 1);
	schedule_free(&sim.sched);
}

static void a_broker_is_not_unregistered_while_another_cache_lists_it(void **state)
{
	struct simulation sim;

	begin(&sim);
	sim.caches[0].lists_fourth_broker = false;
	answer(&sim, POLL_METADATA, 0);
	run(&sim, 5000);
	assert_false(sim.found_unregistered);

	set_all_caches(&sim, (struct cache){ .controller = 0, .lists_fourth_broker = false });
	run(&sim, 5000);
	assert_true(sim.found_unregistered);
	schedule_free(&sim.sched);
}

static void a_single_reading_finds_an_unregistered_broker_in_any_order_of_answers(void **state)
{
	for (uint64_t seed = 0; seed < 600; seed++) {
		struct simulation sim;

		connect_all(&sim, true, 0);
		set_all_caches(&sim, (struct cache){ .controller = (int32_t)(seed % LISTED) });
		read_once(&sim, seed);
		if (!sim.found_unregistered)
			fail_msg("seed %d", (int)seed);
		schedule_free(&sim.sched);
	}
}

/* Broker 2 has lost ZooKeeper, and only broker 0 knows that yet. */
static void one_peer_is_enough_to_name_the_successor_of_a_lost_controller(void **state)
{
	struct simulation sim;

	connect_all(&sim, false, 0);
	set_all_caches(&sim, (struct cache){ .controller = 2 });
	run(&sim, 10000);
	assert_int_equal(sim.source, 2);
	sim.caches[0] = (struct cache){ .controller = 0, .lacks_third_broker = true };
	for (int i = 0; i < 500 && sim.source == 2; i++)
		run(&sim, STEP_MS);
	assert_int_equal(sim.source, 0);
	schedule_free(&sim.sched);
}

static void one_peer_outvotes_a_source_whose_controller_has_resigned(void **state)
{
	struct simulation sim;

	connect_all(&sim, false, 1u << POLL_REASSIGNING);
	set_all_caches(&sim, (struct cache){ .controller = 0, .lists_fourth_broker = true });
	run(&sim, 1000);
	schedule_answered(sim.sched, POLL_REASSIGNING, 0, 0, false, sim.now);
	schedule_link(sim.sched, 2, LINK_FAILED, sim.now);
	sim.caches[1].controller = 1;
	run(&sim, 10000);
	assert_int_equal(sim.source, 0);
	schedule_not_controller(sim.sched, POLL_REASSIGNING, 0, sim.now);
	run(&sim, 500);
	assert_int_equal(sim.source, 1);
	schedule_free(&sim.sched);
}

static void one_peer_with_higher_epochs_is_newer_also_if_a_topic_was_created(void **state)
{
	struct simulation sim;

	begin(&sim);
	sim.caches[2].leader = sim.caches[2].epoch = 1;
	sim.caches[2].has_new_topic = true;
	run(&sim, 5000);
	assert_int_equal(sim.source, 2);
	schedule_free(&sim.sched);
}

static void a_failed_source_is_followed_by_a_broker_that_has_agreed(void **state)
{
	for (int32_t old = 1; old <= 2; old++) {
		struct simulation sim;

		begin(&sim);
		sim.caches[old].has_new_topic = true;
		run(&sim, 5000);
		schedule_link(sim.sched, 0, LINK_FAILED, sim.now);
		run(&sim, 1500);
		assert_int_equal(sim.source, 3 - old);
		schedule_free(&sim.sched);
	}
}

static void after_a_failed_source_all_metadata_comes_before_a_part_of_it(void **state)
{
	enum { LARGE_BYTES = 10 * 1000 * 1000 };
	struct simulation sim;
	struct request next = { .kind = POLL_KINDS };

	connect_all(&sim, false, 1u << POLL_TOPICS);
	set_all_caches(&sim, (struct cache){ .controller = 0, .lists_fourth_broker = true });
	run(&sim, 10000);
	for (; next.kind != POLL_METADATA; sim.now.ms += STEP_MS)
		if (schedule_next(sim.sched, sim.now, &next.kind, &next.id) &&
			next.kind != POLL_METADATA)
			answer(&sim, next.kind, next.id);
	schedule_answered(sim.sched, POLL_METADATA, next.id, LARGE_BYTES, false, sim.now);
	schedule_link(sim.sched, next.id, LINK_FAILED, sim.now);
	mono_ms failed = sim.now;

	for (next.kind = POLL_KINDS; next.kind != POLL_METADATA; sim.now.ms += STEP_MS)
		if (schedule_next(sim.sched, sim.now, &next.kind, &next.id))
			assert_int_not_equal(next.kind, POLL_TOPICS);
	assert_in_range(mono_since(sim.now, failed), 0, 5000);
	schedule_free(&sim.sched);
}

static void a_peer_that_knows_a_successor_replaces_a_silent_source_at_once(void **state)
{
	struct simulation sim;

	begin(&sim);
	sim.caches[2].controller = 1;
	run(&sim, 5000);
	assert_false(schedule_confirmation(sim.sched).is_source_changing);
	schedule_silent(sim.sched, 0, true, sim.now);
	assert_true(schedule_confirmation(sim.sched).is_source_changing);
	run(&sim, STEP_MS);
	assert_int_equal(sim.source, 2);
	schedule_free(&sim.sched);
}

static dur_ms age_of_confirmation(struct simulation *sim)
{
	return mono_since(sim->now, schedule_confirmation(sim->sched).as_of);
}

static void a_late_peer_confirms_nothing_until_it_counts_as_silent(void **state)
{
	struct simulation sim;

	begin(&sim);
	assert_in_range(age_of_confirmation(&sim), 0, 2000);
	schedule_throttled(sim.sched, 2, 60000, sim.now);
	run(&sim, 10000);
	assert_in_range(age_of_confirmation(&sim), 10000, 12000);
	schedule_silent(sim.sched, 2, true, sim.now);
	assert_in_range(age_of_confirmation(&sim), 0, 2000);
	schedule_free(&sim.sched);
}

static void one_peer_with_an_old_fault_holds_no_confirmation_back(void **state)
{
	struct simulation sim;

	begin(&sim);
	sim.caches[2].has_move = true;
	run(&sim, 10000);
	assert_int_equal(sim.source, 0);
	assert_in_range(age_of_confirmation(&sim), 0, 2000);
	schedule_free(&sim.sched);
}

static void a_peer_with_the_same_state_confirms_also_with_higher_epochs(void **state)
{
	struct simulation sim;

	begin(&sim);
	sim.caches[2].epoch = 2;
	run(&sim, 10000);
	assert_in_range(age_of_confirmation(&sim), 0, 2000);
	schedule_free(&sim.sched);
}

static void an_empty_cache_does_not_speak_against_a_peer_that_shows_a_fault(void **state)
{
	struct simulation sim;

	begin(&sim);
	sim.caches[1].is_empty = true;
	sim.caches[2].has_move = true;
	run(&sim, 10000);
	assert_int_equal(sim.source, 2);
	schedule_free(&sim.sched);
}

static void the_answer_of_a_bootstrap_server_does_not_confirm_itself(void **state)
{
	static const int32_t ids[] = { 0, BOOTSTRAP };
	struct md_broker broker = { .id = 0 };
	struct metadata md = { .brokers = &broker, .n_brokers = 1 };
	struct poll_times times = poll_times_alone();
	struct schedule *sched = schedule_new(&times, 1u << POLL_METADATA, false, 1);
	mono_ms now = { 1000 };
	struct request request;

	schedule_brokers(sched, ids + 1, 1, now);
	schedule_link(sched, BOOTSTRAP, LINK_UP, now);
	assert_true(schedule_next(sched, now, &request.kind, &request.id));
	schedule_answered(sched, POLL_METADATA, BOOTSTRAP, 0, false, now);
	schedule_source_metadata(sched, 0, &md, true, now);
	assert_int_equal(schedule_confirmation(sched).as_of.ms, 0);
	schedule_brokers(sched, ids, 2, now); /* the only broker has no peer */
	assert_int_equal(schedule_confirmation(sched).as_of.ms, now.ms);
	schedule_free(&sched);
}

static void of_two_brokers_the_controller_wins_unless_it_lacks_a_fault(void **state)
{
	for (int has_fault = 0; has_fault <= 1; has_fault++) {
		struct simulation sim;

		begin(&sim);
		schedule_link(sim.sched, 2, LINK_FAILED, sim.now);
		sim.caches[0].controller = sim.caches[1].controller = 1;
		sim.caches[0].has_move = has_fault;
		sim.caches[1].has_new_topic = true;
		run(&sim, 10000);
		assert_int_equal(sim.source, has_fault ? 0 : 1);
		schedule_free(&sim.sched);
	}
}

static void a_new_source_with_lower_epochs_is_passed_over(void **state)
{
	for (dur_ms moment = 0; moment < 3000; moment += 100) {
		struct simulation sim;

		begin(&sim);
		run(&sim, moment);
		sim.caches[0].leader = sim.caches[0].epoch = 1;
		sim.caches[2] = sim.caches[0];
		answer(&sim, POLL_METADATA, 0);
		schedule_link(sim.sched, 0, LINK_FAILED, sim.now);
		for (int i = 0; i < 300; i++) {
			run(&sim, STEP_MS);
			assert_int_not_equal(sim.source, 1);
		}
		assert_int_equal(sim.source, 2);
		schedule_free(&sim.sched);
	}
}

static void an_outvoted_broker_is_the_last_choice_also_when_it_agrees_again(void **state)
{
	struct simulation sim;

	begin(&sim);
	sim.caches[1].has_new_topic = sim.caches[2].has_new_topic = true;
	run(&sim, 5000);
	assert_int_equal(sim.source, 1);
	sim.caches[0].has_new_topic = true;
	run(&sim, 5000);
	schedule_link(sim.sched, 1, LINK_FAILED, sim.now);
	run(&sim, 1500);
	assert_int_equal(sim.source, 2);
	schedule_free(&sim.sched);
}

static void a_source_that_changes_with_the_second_peer_is_not_outvoted(void **state)
{
	for (dur_ms moment = 5000; moment < 8000; moment += 100) {
		struct simulation sim;

		begin(&sim);
		sim.caches[1].has_new_topic = true;
		run(&sim, moment);
		sim.caches[0].has_new_topic = sim.caches[2].has_new_topic = true;
		run(&sim, 3000);
		assert_int_equal(sim.source, 0);
		schedule_free(&sim.sched);
	}
}

static void a_question_goes_to_the_peers_before_the_source(void **state)
{
	struct simulation sim;
	struct request request;
	int n_peers = 0;

	begin(&sim);
	schedule_follow(sim.sched, &(struct needs){ .question = sim.now });
	for (; schedule_next(sim.sched, sim.now, &request.kind, &request.id); n_peers++)
		assert_int_equal(request.kind, POLL_PEER_METADATA);
	assert_int_equal(n_peers, 2);
	schedule_free(&sim.sched);
}

static void a_second_question_does_not_wait_again_for_a_peer_that_differs(void **state)
{
	struct simulation sim;
	struct request request;

	begin(&sim);
	sim.caches[1].has_new_topic = true;
	schedule_follow(sim.sched, &(struct needs){ .question = sim.now });
	for (int i = 0; i < 2; i++) {
		assert_true(schedule_next(sim.sched, sim.now, &request.kind, &request.id));
		answer(&sim, request.kind, request.id);
	}
	int n_before = sim.n_readings;

	sim.now.ms += STEP_MS;
	schedule_follow(sim.sched, &(struct needs){ .question = sim.now });
	while (schedule_next(sim.sched, sim.now, &request.kind, &request.id))
		if (request.id != 1)
			answer(&sim, request.kind, request.id);
	assert_int_equal(sim.n_readings, n_before + 1);
	schedule_free(&sim.sched);
}

static void a_broker_that_all_caches_list_a_moment_later_is_not_unregistered(void **state)
{
	struct simulation sim;

	connect_all(&sim, true, 0);
	set_all_caches(&sim, (struct cache){ .lists_fourth_broker = false });
	run(&sim, CACHE_LAG_MS / 2);
	set_all_caches(&sim, (struct cache){ .lists_fourth_broker = true });
	run(&sim, 5000);
	assert_true(schedule_is_first_over(sim.sched));
	assert_false(sim.found_unregistered);
	schedule_free(&sim.sched);
}

/* A single reading has its Metadata, and waits for the list of moves. */
static void await_list(struct simulation *sim, bool has_move, dur_ms time)
{
	connect_all(sim, true, 1u << POLL_REASSIGNING);
	set_all_caches(sim, (struct cache){ .lists_fourth_broker = true, .has_move = has_move });
	run(sim, time);
	assert_true(schedule_is_open(sim->sched, POLL_REASSIGNING, 0));
	sim->n_readings = 0;
}

static void metadata_is_repeated_only_if_the_first_list_lacks_its_move(void **state)
{
	for (int n_listed = 0; n_listed <= 1; n_listed++) {
		struct simulation sim;

		await_list(&sim, true, 50);
		schedule_listed_moves(sim.sched, (size_t)n_listed, sim.now);
		schedule_answered(sim.sched, POLL_REASSIGNING, 0, 0, false, sim.now);
		run(&sim, 50);
		assert_int_equal(sim.n_readings, n_listed == 0);
		schedule_free(&sim.sched);
	}
}

static void old_metadata_is_repeated_when_its_controller_fails(void **state)
{
	for (dur_ms age = 50; age <= 2050; age += 2000) {
		struct simulation sim;

		await_list(&sim, false, age);
		schedule_link(sim.sched, 0, LINK_CONNECTING, sim.now);
		schedule_link(sim.sched, 0, LINK_FAILED, sim.now);
		run(&sim, 50);
		assert_int_equal(sim.n_readings, age > CACHE_SPREAD_MS);
		schedule_free(&sim.sched);
	}
}

static void new_metadata_is_repeated_when_its_connected_controller_fails(void **state)
{
	struct simulation sim;

	await_list(&sim, false, 50);
	schedule_link(sim.sched, 0, LINK_FAILED, sim.now);
	run(&sim, 50);
	assert_int_equal(sim.n_readings, 1);
	schedule_free(&sim.sched);
}

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_new_controller_becomes_the_source_once_its_cache_has_caught_up),
		cmocka_unit_test(a_broker_is_not_unregistered_while_another_cache_lists_it),
		cmocka_unit_test(
			a_single_reading_finds_an_unregistered_broker_in_any_order_of_answers),
		cmocka_unit_test(one_peer_is_enough_to_name_the_successor_of_a_lost_controller),
		cmocka_unit_test(one_peer_outvotes_a_source_whose_controller_has_resigned),
		cmocka_unit_test(one_peer_with_higher_epochs_is_newer_also_if_a_topic_was_created),
		cmocka_unit_test(a_failed_source_is_followed_by_a_broker_that_has_agreed),
		cmocka_unit_test(after_a_failed_source_all_metadata_comes_before_a_part_of_it),
		cmocka_unit_test(a_peer_that_knows_a_successor_replaces_a_silent_source_at_once),
		cmocka_unit_test(a_late_peer_confirms_nothing_until_it_counts_as_silent),
		cmocka_unit_test(one_peer_with_an_old_fault_holds_no_confirmation_back),
		cmocka_unit_test(a_peer_with_the_same_state_confirms_also_with_higher_epochs),
		cmocka_unit_test(an_empty_cache_does_not_speak_against_a_peer_that_shows_a_fault),
		cmocka_unit_test(the_answer_of_a_bootstrap_server_does_not_confirm_itself),
		cmocka_unit_test(of_two_brokers_the_controller_wins_unless_it_lacks_a_fault),
		cmocka_unit_test(a_new_source_with_lower_epochs_is_passed_over),
		cmocka_unit_test(an_outvoted_broker_is_the_last_choice_also_when_it_agrees_again),
		cmocka_unit_test(a_source_that_changes_with_the_second_peer_is_not_outvoted),
		cmocka_unit_test(a_question_goes_to_the_peers_before_the_source),
		cmocka_unit_test(a_second_question_does_not_wait_again_for_a_peer_that_differs),
		cmocka_unit_test(a_broker_that_all_caches_list_a_moment_later_is_not_unregistered),
		cmocka_unit_test(metadata_is_repeated_only_if_the_first_list_lacks_its_move),
		cmocka_unit_test(old_metadata_is_repeated_when_its_controller_fails),
		cmocka_unit_test(new_metadata_is_repeated_when_its_connected_controller_fails),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
