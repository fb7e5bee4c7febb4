/* SPDX-License-Identifier: Apache-2.0 */
/* Compares plans by traffic in small random clusters with an exhaustive search. */
#include <stdio.h>

#include "goalbench.h"
#include "tests/lib/fixture_plan.h"

enum { SMALL_NODES = 5, SMALL_PARTS = 9, RATE_UNIT = 2000 };

struct small_cluster {
	int n_nodes, n_parts, n_racks;
	int64_t rate[SMALL_PARTS];
	struct bench_assignment parts[SMALL_PARTS];
};

struct rates {
	int64_t led[SMALL_NODES], written[SMALL_NODES];
};

/* Which assignments count. */
struct question {
	bool copies, of_writes; /* the second: the answer is about what brokers write */
	int64_t most_led;
	int64_t best;
};

static int64_t highest(const int64_t *v)
{
	int64_t most = 0;

	for (int i = 0; i < SMALL_NODES; i++)
		most = v[i] > most ? v[i] : most;
	return most;
}

static struct rates with(struct rates sum, struct bench_assignment as, int64_t rate)
{
	sum.led[as.leader] += rate;
	for (int i = 0; i < SMALL_NODES; i++)
		sum.written[i] += has(as.nodes, i) ? rate : 0;
	return sum;
}

static struct rates rates_of(const struct small_cluster *sc, const struct bench_assignment *parts)
{
	struct rates sum = { 0 };

	for (int p = 0; p < sc->n_parts; p++)
		sum = with(sum, parts[p], sc->rate[p]);
	return sum;
}

static int count_racks(const struct small_cluster *sc, uint32_t nodes)
{
	uint32_t racks = 0;

	for (int i = 0; i < sc->n_nodes; i++)
		racks |= (uint32_t)has(nodes, i) << i % sc->n_racks;
	return __builtin_popcount(racks);
}

static bool allows(const struct small_cluster *sc, int p, uint32_t nodes)
{
	return __builtin_popcount(nodes) == __builtin_popcount(sc->parts[p].nodes) &&
		count_racks(sc, nodes) >= count_racks(sc, sc->parts[p].nodes);
}

static void search(const struct small_cluster *sc, struct question *qu, int p, struct rates sum)
{
	int64_t most = highest(qu->of_writes ? sum.written : sum.led);

	if (most >= qu->best || highest(sum.led) > qu->most_led)
		return;
	if (p == sc->n_parts) {
		qu->best = most;
		return;
	}
	for (int leader = 0; leader < sc->n_nodes; leader++)
		for (uint32_t nodes = 1; nodes < 1U << sc->n_nodes; nodes++) {
			if (!has(nodes, leader) ||
				!(qu->copies ? allows(sc, p, nodes) : nodes == sc->parts[p].nodes))
				continue;
			search(sc, qu, p + 1,
				with(sum, (struct bench_assignment){ nodes, leader }, sc->rate[p]));
			if (!qu->of_writes)
				break;
		}
}

/* Only assignments below `below` count. */
static int64_t best_of(const struct small_cluster *sc, struct question qu, int64_t below)
{
	qu.best = below;
	search(sc, &qu, 0, (struct rates){ 0 });
	return qu.best;
}

/* The rates fall, which makes the search fast. Each broker has a replica, so that it counts. */
static void choose(struct small_cluster *sc)
{
	int factor = between(1, 3), skew = between(0, 3);

	sc->n_nodes = between(3, SMALL_NODES);
	sc->n_parts = between(sc->n_nodes, sc->n_nodes == SMALL_NODES ? 7 : SMALL_PARTS - 1);
	sc->n_racks = between(0, 1) ? sc->n_nodes : between(2, 3);
	for (int p = 0; p < sc->n_parts; p++) {
		struct bench_assignment *as = &sc->parts[p];
		int64_t rate = (int64_t)between(10, 99) * RATE_UNIT << between(0, skew);
		int at = p;

		for (; at > 0 && sc->rate[at - 1] < rate; at--)
			sc->rate[at] = sc->rate[at - 1];
		sc->rate[at] = rate;
		as->nodes = 1U << (as->leader = p < sc->n_nodes ? p : between(0, 1));
		while (__builtin_popcount(as->nodes) < factor)
			as->nodes |= 1U << between(0, sc->n_nodes - 1);
		if (between(0, 1))
			as->leader = __builtin_ctz(as->nodes);
	}
}

static struct fixture_plan *describe(const struct small_cluster *sc)
{
	static const char *const racks[] = { "a", "b", "c", "d", "e" };
	struct fixture_plan *fp = fixture_plan_new(sc->n_nodes);

	for (int i = 0; i < sc->n_nodes; i++)
		fixture_plan_broker(fp, i + 1)->rack = racks[i % sc->n_racks];
	for (int p = 0; p < sc->n_parts; p++) {
		struct fixture_partition *pt = fixture_plan_partition(fp, "t", p);

		*pt = (struct fixture_partition){ .bytes = INT64_C(1) << between(20, 30),
			.writes = sc->rate[p] };
		for (int i = 0; i < sc->n_nodes; i++)
			if (has(sc->parts[p].nodes, (sc->parts[p].leader + i) % sc->n_nodes))
				pt->replicas[pt->n_replicas++] =
					(sc->parts[p].leader + i) % sc->n_nodes + 1;
	}
	return fp;
}

/* Lets 30 s pass. */
static void measure_traffic(struct fixture_plan *fp)
{
	model_restart_sample(fp->fx->md);
	fixture_plan_pass(fp, 30);
}

/* True if the plan copies. */
static bool make_plan(const struct small_cluster *sc, struct bench_assignment *after)
{
	struct fixture_plan *fp = describe(sc);
	struct plan_facts fa = { .cl = fixture_plan_apply(fp) };
	struct plan *plan = plan_new();
	bool copies = false;
	struct goal goal;

	measure_traffic(fp);
	require(goal_parse(&goal, GOAL_REBALANCE, "--by traffic", plan->ar, NULL), "it is valid");
	goal_plan(plan, &goal, &fa);
	require(!plan_has_error(plan), "a plan by traffic has no error");
	memcpy(after, sc->parts, sizeof(sc->parts));
	for (const struct plan_entry *it = plan->v; it && it < plan->v + plan->n; it++) {
		struct bench_assignment *as = &after[it->partition];

		*as = (struct bench_assignment){ .leader = it->replicas[0] - 1 };
		for (size_t i = 0; i < it->n_replicas; i++)
			as->nodes |= 1U << (it->replicas[i] - 1);
		require(allows(sc, it->partition, as->nodes), "a plan by traffic keeps the racks");
		copies |= as->nodes != sc->parts[it->partition].nodes;
	}
	plan_free(&plan);
	fixture_plan_free(&fp);
	return copies;
}

static void note_gap(double *worst, int64_t got, int64_t best)
{
	double gap = 100.0 * (double)(got - best) / (double)best;

	*worst = gap > *worst ? gap : *worst;
	require(gap <= 5, "the busiest broker is within 5 % of the best possible");
}

void run_traffic_trials(int64_t n)
{
	double worst_led = 0, worst_written = 0;

	for (int i = 0; i < n; i++) {
		struct bench_assignment after[SMALL_PARTS];
		struct small_cluster sc = { 0 };

		begin_trial(i, "small", "by traffic");
		choose(&sc);
		bool copies = make_plan(&sc, after);
		struct rates got = rates_of(&sc, after);
		int64_t led = best_of(
			&sc, (struct question){ true, .most_led = INT64_MAX }, highest(got.led));
		int64_t written = best_of(&sc, (struct question){ true, true, .most_led = led },
			highest(got.written));

		note_gap(&worst_led, highest(got.led), led);
		note_gap(&worst_written, highest(got.written), written);
		require(!copies || highest(rates_of(&sc, sc.parts).written) > written ||
				best_of(&sc, (struct question){ .most_led = INT64_MAX },
					INT64_MAX) > led,
			"nothing is copied where leaders are enough");
	}
	printf("goal_traffic_led_above_best\t%.2f\t%%\n", worst_led);
	printf("goal_traffic_written_above_best\t%.2f\t%%\n", worst_written);
}
