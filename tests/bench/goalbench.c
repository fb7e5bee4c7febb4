/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Measures the quality of the goals' plans in random clusters.
 * Prints name TAB value TAB unit, and exits with 1 if a plan breaks a rule.
 *
 *   goalbench               1,000 small clusters and 100 large ones
 *   goalbench SMALL LARGE   so many clusters
 */
#include "goalbench.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/minmax.h"
#include "base/str.h"
#include "core/reassign/plan_json.h"
#include "tests/lib/fixture_plan.h"

static const enum goal_kind mix[] = { GOAL_ADD, GOAL_DRAIN, GOAL_ADD, GOAL_BALANCE_DIRS,
	GOAL_SPREAD_LEADERS, GOAL_ADD, GOAL_FIX_RACKS, GOAL_FACTOR, GOAL_ADD, GOAL_DRAIN_DIR,
	GOAL_REPLACE, GOAL_REBALANCE, GOAL_TO, GOAL_REBALANCE, GOAL_REPLACE_LOST };

static uint64_t seed;
static char trial_name[128];
static int n_violations;

void begin_trial(int number, const char *size, const char *goal)
{
	seed = ((uint64_t)number + 1) * UINT64_C(0x9e3779b97f4a7c15);
	str_printf(trial_name, sizeof(trial_name), "%s cluster %d (%s)", size, number, goal);
}

int between(int low, int high)
{
	seed ^= seed << 13;
	seed ^= seed >> 7;
	seed ^= seed << 17;
	return low + (int)((seed >> 11) % (uint64_t)(high - low + 1));
}

void require(bool holds, const char *claim)
{
	if (!holds && n_violations++ < 50)
		fprintf(stderr, "%s: violated: %s\n", trial_name, claim);
}

static void choose_shape(struct trial *tr, bool is_small)
{
	tr->has_sizes = moves_dirs(tr) || (tr->kind != GOAL_SPREAD_LEADERS && between(0, 3));
	tr->has_volumes = tr->has_sizes && between(0, 1);
	tr->n_nodes = is_small ? between(3, 6) : between(12, moves_dirs(tr) ? 16 : 30);
	tr->n_parts = is_small ? between(3, tr->has_sizes ? 18 - 2 * tr->n_nodes : 20)
			       : between(1000, PARTS_MAX);
	tr->n_dirs = is_small || moves_dirs(tr) ? 1 : between(1, DIRS_MAX);
	if (tr->kind == GOAL_FIX_RACKS || (!moves_dirs(tr) && between(0, 2)))
		tr->n_racks = between(2, is_small ? 3 : 4);
	for (int i = 0; i < tr->n_nodes; i++)
		tr->rack[i] = tr->n_racks ? i % tr->n_racks : i;
	tr->factor = between(1, 3);

	int n_named = tr->kind == GOAL_ADD || tr->kind == GOAL_DRAIN || tr->kind == GOAL_TO ||
			tr->kind == GOAL_REPLACE_LOST
		? between(1, is_small ? 2 : 4)
		: 1;

	tr->named = (1u << n_named) - 1;
	tr->tolerance = tr->kind == GOAL_REBALANCE && between(0, 1) ? between(2, 20) : 5;
	if (tr->kind == GOAL_REBALANCE && is_small && tr->has_sizes && between(0, 1))
		tr->max_bytes = between(1000, 30000);
	if (!is_small && tr->kind == GOAL_REPLACE && tr->n_racks)
		tr->rack[tr->n_nodes - 1] = tr->rack[0];
}

/* Later nodes get more replicas. Large clusters have sizes over three orders of magnitude. */
static void choose_partitions(struct trial *tr, bool is_small)
{
	int first = tr->kind == GOAL_ADD ? __builtin_popcount(tr->named) : 0,
	    last = tr->n_nodes - 1;
	int factor = moves_dirs(tr) ? 1 : between(is_small ? 1 : 2, 3),
	    skew = is_small ? between(0, 4) : 10;
	bool spreads = tr->kind != GOAL_FIX_RACKS && (!is_small || between(0, 1));
	uint32_t used = 0;

	for (int p = 0; p < tr->n_parts; p++) {
		struct bench_assignment *as = &tr->before[p];
		int n = is_small && !between(0, 3) ? between(1, factor) : factor;

		tr->size[p] = tr->has_sizes ? between(1000, 9999) : 1;
		tr->size[p] <<= tr->has_sizes ? between(0, skew) : 0;
		for (int tries = 0; __builtin_popcount(as->nodes) < n && tries < 200; tries++) {
			int node = between(between(0, 3) ? first : (first + last) / 2, last);

			if (spreads && tries < 100 &&
				oracle_racks(tr, as->nodes | 1u << node) ==
					oracle_racks(tr, as->nodes))
				continue;
			as->leader = as->nodes ? as->leader : node;
			as->nodes |= 1u << node;
		}
		if (tr->kind == GOAL_REPLACE_LOST && !(as->nodes & ~tr->named))
			as->nodes |= 1u << last; /* to copy from */
		used |= as->nodes;
	}
	/* A balance leaves out empty brokers that aren't named, but the oracle counts all. */
	for (int node = first; node <= last; node++)
		if (!has(used, node) && (balances_bytes(tr) || tr->kind == GOAL_SPREAD_LEADERS))
			tr->before[node % tr->n_parts].nodes |= 1u << node;
}

static void describe_partition(struct trial *tr, int p, struct fixture_partition *pt)
{
	*pt = (struct fixture_partition){ .bytes = tr->size[p] };
	for (int i = 0; i < tr->n_nodes; i++) {
		int node = (tr->before[p].leader + i) % tr->n_nodes,
		    dir = between(0, tr->n_dirs - 1);

		if (!has(tr->before[p].nodes, node))
			continue;
		pt->dirs[pt->n_replicas] = (uint8_t)(moves_dirs(tr) ? node : dir);
		pt->replicas[pt->n_replicas++] = moves_dirs(tr) ? 1 : node + 1;
		tr->room[node][dir] -= tr->size[p];
	}
}

/* The oracle knows only equal shares, so the disks of a balance all get the size of the largest. */
static void make_disks_equal(struct trial *tr, struct fixture_plan *fp)
{
	int64_t largest = 0;

	for (int pass = 0; pass < 2; pass++)
		for (int i = 0; i < tr->n_nodes * tr->n_dirs; i++) {
			int node = i / tr->n_dirs, dir = i % tr->n_dirs;
			int64_t *volume = moves_dirs(tr)
				? &fixture_plan_broker(fp, 1)->volume[node]
				: &fixture_plan_broker(fp, node + 1)->volume[dir];

			largest = MAX(largest, *volume);
			if (pass == 0)
				continue;
			tr->room[node][dir] += (largest - *volume) / 100 * 85;
			*volume = largest;
		}
}

/* Disks are tight in small clusters. In large ones, each broker has one log dir with room. */
static struct fixture_plan *describe(struct trial *tr, bool is_small)
{
	static const char *const racks[] = { "a", "b", "c", "d" };
	struct fixture_plan *fp = fixture_plan_new(moves_dirs(tr) ? 1 : tr->n_nodes);
	int64_t total = 0;

	for (int p = 0; p < tr->n_parts; p++) {
		describe_partition(tr, p, fixture_plan_partition(fp, "t", p));
		total += tr->size[p];
	}
	for (int i = 0; i < tr->n_nodes; i++) {
		struct fixture_broker *br = fixture_plan_broker(fp, moves_dirs(tr) ? 1 : i + 1);

		br->rack = tr->n_racks ? racks[tr->rack[i]] : NULL;
		br->is_down = tr->kind == GOAL_REPLACE_LOST && has(tr->named, i);
		br->n_dirs = moves_dirs(tr) ? tr->n_nodes : tr->has_sizes ? tr->n_dirs : 0;
		for (int d = 0; d < tr->n_dirs && tr->has_volumes; d++) {
			int64_t room = total *
				(is_small ? between(0, 60)
						: d ? between(0, 3)
						    : 50) /
				100;
			int64_t percent = (room - tr->room[i][d]) / 85 + 1;

			br->volume[moves_dirs(tr) ? i : d] = 100 * percent;
			tr->room[i][d] += 85 * percent;
		}
	}
	if (tr->has_volumes && balances(tr))
		make_disks_equal(tr, fp);
	return fp;
}

static void put_argument(struct strbuf *arg, const struct trial *tr)
{
	bool names_brokers =
		tr->kind == GOAL_ADD || tr->kind == GOAL_DRAIN || tr->kind == GOAL_BALANCE_DIRS;

	for (int i = 0; i < tr->n_nodes; i++)
		if (has(tr->named, i) ? names_brokers : tr->kind == GOAL_TO)
			strbuf_printf(arg, "%s%d", arg->len ? "," : "", i + 1);
	if (tr->kind == GOAL_FACTOR)
		strbuf_printf(arg, "%d", tr->factor);
	else if (tr->kind == GOAL_REPLACE)
		strbuf_printf(arg, "1=%d", tr->n_nodes);
	else if (tr->kind == GOAL_DRAIN_DIR)
		strbuf_put(arg, "1:/d1");
	else if (tr->kind == GOAL_REBALANCE)
		strbuf_printf(arg, "--tolerance %d", tr->tolerance);
	if (tr->max_bytes)
		strbuf_printf(arg, " --max-bytes %" PRId64, tr->max_bytes);
}

static struct plan *make_plan(const struct trial *tr, const struct cluster *cl, struct strbuf *json)
{
	struct plan *plan = plan_new();
	struct strset topic = { (char *[]){ (char[]){ "t" } }, 1 };
	struct strbuf arg;
	struct goal goal;

	strbuf_init(&arg);
	put_argument(&arg, tr);
	require(goal_parse(&goal, tr->kind, arg.s, plan->ar, NULL), "the goal is valid");
	strbuf_fini(&arg);
	goal.topics = tr->kind == GOAL_TO ? &topic : NULL;
	goal_plan(plan, &goal, &(struct plan_facts){ .cl = cl });
	strbuf_init(json);
	plan_write(json, plan, true);
	return plan;
}

static void apply_entry(struct trial *tr, const struct plan_entry *entry)
{
	int p = entry->partition;
	struct bench_assignment *as = &tr->after[p], was = tr->before[p];

	as->nodes = 0;
	for (size_t i = entry->n_replicas; i-- > 0;) {
		int dir =
			plan_dir(entry, i) ? (int)strtol(plan_dir(entry, i) + 2, NULL, 10) - 1 : 0;
		int node = moves_dirs(tr) ? dir : entry->replicas[i] - 1;
		int64_t *room = &tr->room[node][moves_dirs(tr) ? 0 : dir];

		require(!has(as->nodes, node), "replicas are on different brokers");
		*as = (struct bench_assignment){ as->nodes | 1u << node, node };
		if (has(was.nodes, node))
			continue;
		*room -= tr->size[p];
		require(!tr->has_volumes || *room >= 0, "no log dir passes 85 %");
		require(!tr->has_sizes || tr->n_dirs == 1 || plan_dir(entry, i),
			"a copy has a log dir");
	}
	if (!balances_bytes(tr) && tr->kind != GOAL_SPREAD_LEADERS && !moves_dirs(tr))
		require(as->leader == was.leader || (drains(tr) && has(tr->named, was.leader)),
			"the preferred leader stays");
}

static struct result judge(struct trial *tr, const struct plan *plan)
{
	for (size_t i = 0; i < plan->n_findings; i++)
		if (plan->findings[i].severity == SEVERITY_ERROR)
			return (struct result){ INT64_MAX, 0 };
	memcpy(tr->after, tr->before, sizeof(tr->after));
	for (size_t i = 0; i < plan->n; i++)
		apply_entry(tr, &plan->v[i]);
	for (int p = 0; p < tr->n_parts; p++)
		require(oracle_allows(tr, p, tr->after[p].nodes),
			"the goal allows the replica list");
	return oracle_result(tr, tr->after);
}

/* Racks can make the fair shares unequal. tests/long/plans/even judges those plans. */
static bool has_known_price(const struct trial *tr, struct result best)
{
	return !balances(tr) || (tr->n_racks == 0 && best.miss == 0);
}

/* The search is no proof, and among a few partitions one wrong choice is a large part. */
enum { SMALL_PERCENT = 20 };

/* A balance may copy 5 % more for the other measures, and 0.5 % of all data to repair one. */
static bool is_near(const struct trial *tr, struct result got, struct result best, bool is_small)
{
	int64_t all = 0;
	int64_t excess = (best.moved * (is_small ? SMALL_PERCENT : 5) + 99) / 100;

	if (!balances(tr))
		return got.miss == best.miss && got.moved == best.moved;
	for (int p = 0; p < tr->n_parts; p++)
		all += tr->size[p] * __builtin_popcount(tr->before[p].nodes);
	if (has_known_price(tr, best))
		return got.miss == 0 && got.moved <= best.moved + excess + all / 200;
	return tr->n_racks > 0 || got.miss <= best.miss + all / 10;
}

/* Returns by how many percent the plan moves more than the best plan, or than the bound. */
static double run_trial(int number, bool is_small)
{
	static struct trial tr;
	struct strbuf json, json_again;

	tr = (struct trial){ .kind = mix[(size_t)number % (sizeof(mix) / sizeof(*mix))] };
	begin_trial(number, is_small ? "small" : "large", goal_name(tr.kind));
	choose_shape(&tr, is_small);
	choose_partitions(&tr, is_small);

	struct fixture_plan *fp = describe(&tr, is_small);
	struct result best = is_small ? oracle_best(&tr) : oracle_bound(&tr);
	const struct cluster *cl = fixture_plan_apply(fp);
	struct plan *plan = make_plan(&tr, cl, &json), *again = make_plan(&tr, cl, &json_again);
	struct result got = judge(&tr, plan);
	char claim[160];

	require(str_same(json.s, json_again.s), "the same input gives the same plan");
	str_printf(claim, sizeof(claim),
		"miss %" PRId64 " and moved %" PRId64 " match %" PRId64 " and %" PRId64, got.miss,
		got.moved, best.miss, best.moved);
	require(is_near(&tr, got, best, is_small), claim);
	strbuf_fini(&json);
	strbuf_fini(&json_again);
	plan_free(&plan);
	plan_free(&again);
	fixture_plan_free(&fp);
	if (!has_known_price(&tr, best))
		return 0;
	return best.moved ? 100.0 * (double)(got.moved - best.moved) / (double)best.moved : 0;
}

static void run_trials(int64_t n, bool is_small, const char *figure)
{
	double worst = 0;

	for (int i = 0; i < n; i++) {
		double gap = run_trial(i, is_small);

		worst = gap > worst ? gap : worst;
	}
	printf("%s\t%.2f\t%%\n", figure, worst);
}

int main(int argc, char **argv)
{
	int64_t n_small = 1000, n_large = 100;

	if (argc != 1 &&
		!(argc == 3 && str_to_i64(argv[1], 0, INT32_MAX, &n_small) &&
			str_to_i64(argv[2], 0, INT32_MAX, &n_large))) {
		fputs("usage: goalbench [SMALL LARGE]\n", stderr);
		return 2;
	}
	run_trials(n_small, true, "goal_small_above_least");
	run_trials(n_large, false, "goal_large_above_bound");
	run_traffic_trials(argc == 1 ? n_small : n_small / 3);
	printf("goal_violations\t%d\tcount\n", n_violations);
	return n_violations > 0;
}
