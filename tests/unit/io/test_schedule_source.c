/* SPDX-License-Identifier: Apache-2.0 */
#include "io/polls/schedule.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "core/cluster/metadata.h"
#include "tests/lib/unit.h"

enum { LISTED = 3, BOOTSTRAP = -2, STEP_MS = 10 };

struct cache {
	int32_t controller;
	bool lists_fourth_broker;
};

/* A console without ZooKeeper. The bootstrap server is the fourth broker. */
struct simulation {
	struct schedule *sched;
	mono_ms now;
	struct cache caches[LISTED];
	int32_t source; /* of the last Metadata */
	bool found_unregistered;
};

static void answer(struct simulation *sim, enum poll_kind kind, int32_t id)
{
	if (id == BOOTSTRAP) {
		schedule_answered(sim->sched, kind, id, 0, false, sim->now);
		sim->found_unregistered |= schedule_runs_unlisted(sim->sched, id, sim->now);
		return;
	}
	struct md_broker brokers[] = { { .id = 0 }, { .id = 1 }, { .id = 2 }, { .id = 3 } };
	struct metadata md = {
		.controller = sim->caches[id].controller,
		.brokers = brokers,
		.n_brokers = LISTED + sim->caches[id].lists_fourth_broker,
	};

	if (kind == POLL_METADATA && schedule_drop_if_old(sim->sched, id, &md, 0, sim->now))
		return;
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

static void begin(struct simulation *sim)
{
	static const int32_t ids[] = { 0, 1, 2, BOOTSTRAP };
	struct poll_times times = poll_times_alone();
	unsigned polls = 1u << POLL_METADATA | 1u << POLL_PEER_METADATA;

	*sim = (struct simulation){ .now = { 1000 } };
	sim->sched = schedule_new(&times, polls, false, 1);
	schedule_brokers(sim->sched, ids, LISTED + 1, sim->now);
	for (int i = 0; i <= LISTED; i++)
		schedule_link(sim->sched, ids[i], LINK_UP, sim->now);
	set_all_caches(sim, (struct cache){ .controller = 0, .lists_fourth_broker = true });
	run(sim, 10000);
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

UNIT_MAIN()
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_new_controller_becomes_the_source_once_its_cache_has_caught_up),
		cmocka_unit_test(a_broker_is_not_unregistered_while_another_cache_lists_it),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
