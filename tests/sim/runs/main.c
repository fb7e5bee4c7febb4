/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the named scenarios or random simulations, and prints TAP. */
#include <stdio.h>
#include <stdlib.h>

#include "tests/sim/runs/world.h"

enum { FAULT_MS = 40000, FAILURES_SHOWN = 100 };

static bool is_polled;

static const char *const moment_names[MOMENTS] = { "start", "rate", "list", "dir request",
	"submission", "accepted", "copying", "in sync", "dir accepted", "dir copying", "election",
	"restore" };

/* A variant is a moment and a seed. The seed also chooses the Kafka version. */
static bool run_variant(int number, int variant, bool is_traced, int *use_sum)
{
	const struct scenario *sc = &scenarios[number - 1];
	struct world *w =
		world_new((unsigned)(number + variant + variant / MOMENTS), is_traced, is_polled);
	struct action ac = { .fn = sc->fault,
		.moment = (enum moment)(variant % MOMENTS),
		.duration = FAULT_MS,
		.pt = w->parts };
	bool is_ok;

	w->defect = sc->defect;
	sc->layout(w);
	world_schedule(w, ac);
	ac.fn = sc->next_fault;
	world_schedule(w, ac);
	world_run(w);
	if (!w->reached_at[ac.moment])
		fail(w, "scenario: the run never reached this moment");
	if (sc->check && !w->failure)
		sc->check(w);
	is_ok = sc->failure ? w->failure && str_starts(w->failure, sc->failure) : !w->failure;
	if (!is_ok)
		printf("# simruns scenario %d %d (%s): %s\n", number, variant,
			moment_names[ac.moment], w->failure ? w->failure : "no check failed");
	if (use_sum)
		*use_sum += w->use_percent;
	world_free(&w);
	return is_ok;
}

static bool run_scenario(int number, int rounds)
{
	const struct scenario *sc = &scenarios[number - 1];
	bool is_ok = true;
	int n = 0, use_sum = 0;

	for (int variant = 0; variant < (rounds + sc->more_rounds) * MOMENTS; variant++) {
		if (sc->moments && !(sc->moments & BIT(variant % MOMENTS)))
			continue;
		is_ok &= run_variant(number, variant, false, &use_sum);
		n++;
	}
	if (use_sum < n * sc->mean_use_percent) {
		printf("# speed: the variants have used %d %% of the throttle\n", use_sum / n);
		return false;
	}
	return is_ok;
}

static bool run_scenarios(int rounds, int first, int step)
{
	bool are_ok = true;
	int n = 0;

	for (int number = first; number <= (int)n_scenarios; number += step) {
		bool is_ok = run_scenario(number, rounds);

		printf("%s %d - %s\n", is_ok ? "ok" : "not ok", ++n, scenarios[number - 1].claim);
		are_ok &= is_ok;
	}
	printf("1..%d\n", n);
	return are_ok;
}

static void draw_pacing(struct world *w)
{
	static fault_fn *const faults[] = { group_is_slow, group_stops, group_is_deleted,
		coordinator_dies };

	w->skew = draw(w, 60, 180) * SECOND; /* most runs end before the first step */
	pacing_add_timetable(w);
	pacing_add_group(w);
	w->group.behind = draw(w, 0, 30) * SECOND;
	for (size_t i = 0; i < COUNT(faults); i++)
		if (i == 0 || !draw(w, 0, 3))
			world_schedule(w,
				(struct action){ faults[i], AT_START, draw(w, 0, 10 * SECOND),
					draw(w, 1, 60) * SECOND, .pt = w->parts });
}

static bool run_seeds(int n, int first, bool is_traced)
{
	/* Seeds that have found a bug. A change of the simulator may change what they do. */
	static const int old_bugs[] = { 301, 1767, 2123, 2387, 2986, 5303, 12611, 16876, 3599, 6919,
		13987, 4218, 5333, 9584, 13877, 13861, 16652, 5370, 703976, 701716, 1701028,
		2716652, 6004278, 6004876, 6005510, 6015709, 6108210, 6204340, 6227245, 6230835,
		6306523, 6216120 };
	int n_old = is_traced ? 0 : (int)COUNT(old_bugs);
	size_t n_requests = 0;
	int n_failed = 0, n_early = 0;

	printf("1..1\n");
	for (int i = 0; i < n + n_old && n_failed < FAILURES_SHOWN; i++) {
		int seed = i < n ? first + i : old_bugs[i - n];
		struct world *w = world_new((uint64_t)seed, is_traced, is_polled);

		random_layout(w);
		faults_draw(w);
		if (seed % 5 == 0 && w->processes->settings.plan.throttle)
			draw_pacing(w);
		world_run(w);
		if (w->failure)
			printf("# simruns seed %d: %s\n", seed, w->failure);
		n_failed += w->failure != NULL;
		n_requests += w->n_requests;
		n_early += w->n_early_elections;
		world_free(&w);
	}
	printf("%s 1 - the checks hold in %d simulations with random faults (%zu requests, "
	       "%d early elections)\n",
		n_failed ? "not ok" : "ok", n + n_old, n_requests, n_early);
	return !n_failed;
}

/* Prints the time of each drain, divided by its floor. */
static bool run_drains(int32_t n_brokers, int n, int first)
{
	bool are_ok = true;

	for (int seed = first; seed < first + n; seed++) {
		struct world *w = world_new((uint64_t)seed, false, is_polled);

		drain_of_an_hour(w, n_brokers);
		world_run(w);
		ends_inside_forecast(w);
		if (w->failure)
			printf("seed %d: %s\n", seed, w->failure);
		else
			printf("%.3f\n",
				(double)(w->now - w->reached_at[AT_START]) / (double)w->floor_ms);
		are_ok &= !w->failure;
		world_free(&w);
	}
	return are_ok;
}

[[noreturn]] static void usage(void)
{
	fputs("usage: simruns scenarios ROUNDS         run each scenario at each moment\n"
	      "       simruns part NUMBER              run one third of them once (1 to 3)\n"
	      "       simruns scenario NUMBER VARIANT  trace one of these runs\n"
	      "       simruns seeds COUNT FIRST        run random simulations\n"
	      "       simruns seed SEED                trace one of them\n"
	      "       simruns drains BROKERS COUNT FIRST\n"
	      "                                        time drains of an hour\n"
	      "Put `polled` first to give kafops only the brokers' answers.\n",
		stderr);
	exit(2);
}

static int number_of(const char *text, int64_t low, int64_t high)
{
	int64_t number;

	if (!str_to_i64(text, low, high, &number))
		usage();
	return (int)number;
}

int main(int argc, char **argv)
{
	enum { MOST = INT32_MAX / MOMENTS, THIRDS = 3 };

	setvbuf(stdout, NULL, _IOLBF, 0);
	is_polled = argc > 1 && str_same(argv[1], "polled");
	argc -= is_polled;
	argv += is_polled;
	if (argc == 3 && str_same(argv[1], "scenarios"))
		return !run_scenarios(number_of(argv[2], 1, MOST), 1, 1);
	if (argc == 3 && str_same(argv[1], "part"))
		return !run_scenarios(1, number_of(argv[2], 1, THIRDS), THIRDS);
	if (argc == 4 && str_same(argv[1], "scenario"))
		return !run_variant(number_of(argv[2], 1, (int64_t)n_scenarios),
			number_of(argv[3], 0, MOST), true, NULL);
	if (argc == 4 && str_same(argv[1], "seeds"))
		return !run_seeds(number_of(argv[2], 1, MOST), number_of(argv[3], 0, MOST), false);
	if (argc == 3 && str_same(argv[1], "seed"))
		return !run_seeds(1, number_of(argv[2], 0, MOST), true);
	if (argc == 5 && str_same(argv[1], "drains"))
		return !run_drains(number_of(argv[2], 8, BROKERS), number_of(argv[3], 1, MOST),
			number_of(argv[4], 0, MOST));
	usage();
}
