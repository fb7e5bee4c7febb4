/* SPDX-License-Identifier: Apache-2.0 */
/* The clock, random numbers, and the loop of one simulation. */
#include "tests/sim/runs/world.h"

#include <assert.h>
#include <stdio.h>

#include "base/mem.h"

enum { PATIENCE = 3600 * SECOND };

int64_t draw(struct world *w, int64_t low, int64_t high)
{
	uint64_t x = w->random += UINT64_C(0x9e3779b97f4a7c15); /* SplitMix64 */

	x = (x ^ x >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
	x = (x ^ x >> 27) * UINT64_C(0x94d049bb133111eb);
	return low + (int64_t)((x ^ x >> 31) % (uint64_t)(high - low + 1));
}

wall_ms world_wall(const struct world *w)
{
	return (wall_ms){ INT64_C(1700000000000) + w->now };
}

wall_ms process_wall(const struct world *w)
{
	return (wall_ms){ world_wall(w).ms + w->skew };
}

void trace(struct world *w, const char *fmt, ...)
{
	va_list ap;

	if (!w->is_traced)
		return;
	va_start(ap, fmt);
	printf("# %6.1f %s\n", (double)w->now / SECOND, arena_vprintf(w->ar, fmt, ap));
	va_end(ap);
}

void fail(struct world *w, const char *fmt, ...)
{
	va_list ap;

	if (w->failure)
		return;
	va_start(ap, fmt);
	w->failure = arena_vprintf(w->ar, fmt, ap);
	va_end(ap);
	trace(w, "FAILED %s", w->failure);
}

struct world *world_new(uint64_t seed, bool is_traced, bool is_polled)
{
	static const int versions[] = { KAFKA_VERSION(2, 5), KAFKA_VERSION(2, 8),
		KAFKA_VERSION(3, 9) };
	static const char *const names[TOPICS] = { "orders", "users", "unplanned", "new" };
	struct world *w = mem_zalloc(sizeof(*w));

	w->random = seed;
	w->now = TICK;
	w->ar = arena_new(0);
	w->is_traced = is_traced;
	w->is_polled = is_polled;
	w->version = versions[seed % COUNT(versions)];
	w->hides_rates = w->version == KAFKA_VERSION(2, 5) && seed % 2;
	for (int t = 0; t < TOPICS; t++)
		w->topics[t].name = names[t];
	for (int i = 0; i < PROCESSES; i++) {
		w->processes[i] = (struct process){ .w = w, .number = i + 1 };
		strbuf_init(&w->processes[i].saved_text);
	}
	return w;
}

void world_free(struct world **pp)
{
	struct world *w = *pp;

	for (int i = 0; i < PROCESSES; i++) {
		process_kill(&w->processes[i], 0);
		run_free(&w->processes[i].saved);
		strbuf_fini(&w->processes[i].saved_text);
	}
	mem_free(&w->writes);
	mem_free(&w->flights);
	mem_free(&w->notices);
	arena_free(&w->ar);
	mem_free(pp);
}

void world_schedule(struct world *w, struct action ac)
{
	assert(w->n_actions < ACTIONS);
	w->actions[w->n_actions++] = ac;
}

void world_reach(struct world *w, const struct process *pr, enum moment moment)
{
	if (pr == w->processes && !w->reached_at[moment])
		w->reached_at[moment] = w->now;
}

/* True if an action is waiting for its time. */
static bool apply_actions(struct world *w)
{
	bool is_waiting = false;

	for (size_t i = 0; i < w->n_actions; i++) {
		struct action *ac = &w->actions[i];

		if (!ac->fn || !w->reached_at[ac->moment])
			continue;
		if (w->now < w->reached_at[ac->moment] + ac->delay) {
			is_waiting = true;
			continue;
		}
		fault_apply(w, ac);
		ac->fn = NULL;
		w->last_fault_at = w->now;
	}
	return is_waiting;
}

static void check_patience(struct process *pr)
{
	const char *blocker = pr->driver ? driver_status(pr->driver)->blocker : NULL;

	if (!pr->is_finished && pr->w->now > pr->w->last_fault_at + pr->w->floor_ms + PATIENCE)
		fail(pr->w, "ends: run %d is open an hour after the last fault (%s)", pr->number,
			blocker ? blocker : "no blocker");
}

void world_run(struct world *w)
{
	trace(w, "Kafka %d.%d", w->version / 100, w->version % 100);
	/* Without ZooKeeper, no run starts if a broker hides a rate that is set. */
	EACH_BROKER (w, id)
		if (w->is_polled &&
			(w->brokers[id].config[THROTTLE_FOLLOWER_RATE] ||
				w->brokers[id].config[THROTTLE_DIR_RATE]))
			w->hides_rates = false;
	publish_cluster(w);
	EACH_BROKER (w, id)
		configs_load(w, id);
	for (bool is_busy = true; is_busy && !w->failure; w->now += TICK) {
		is_busy = apply_actions(w);
		brokers_tick(w);
		controller_tick(w);
		requests_tick(w);
		is_busy |= apply_actions(w);
		EACH_PROCESS (w, pr) {
			process_tick(pr);
			check_patience(pr);
			is_busy |= !pr->is_finished;
		}
		is_busy |= w->n_flights > 0;
		check_tick(w);
	}
	if (!w->failure)
		check_end(w);
}
