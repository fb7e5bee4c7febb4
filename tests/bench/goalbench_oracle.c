/* SPDX-License-Identifier: Apache-2.0 */
/* What each goal asks for, written plainly, with an exhaustive search and a lower bound. */
#include <string.h>

#include "base/mem.h"
#include "base/minmax.h"
#include "goalbench.h"

enum { MEMO_SIZE = 200003, SEARCH_PARTS = 20, SEARCH_OPTIONS = 20, LEADERS_PERCENT = 6 };

struct limits {
	int64_t low, high;
};

static int count(uint32_t set)
{
	return __builtin_popcount(set);
}

static int64_t positive(int64_t value)
{
	return value > 0 ? value : 0;
}

int oracle_racks(const struct trial *tr, uint32_t nodes)
{
	uint32_t racks = 0;

	for (; nodes; nodes &= nodes - 1)
		racks |= 1u << tr->rack[__builtin_ctz(nodes)];
	return count(racks);
}

static int rack_pairs(const struct trial *tr, uint32_t nodes)
{
	int pairs = 0;

	for (; nodes; nodes &= nodes - 1)
		for (uint32_t rest = nodes & (nodes - 1); rest; rest &= rest - 1)
			pairs += tr->rack[__builtin_ctz(nodes)] == tr->rack[__builtin_ctz(rest)];
	return pairs;
}

bool oracle_allows(const struct trial *tr, int part, uint32_t nodes)
{
	uint32_t before = tr->before[part].nodes;

	if (tr->kind == GOAL_SPREAD_LEADERS)
		return nodes == before;
	if (tr->kind == GOAL_FACTOR)
		return count(nodes) == tr->factor && (!(before & ~nodes) || !(nodes & ~before));
	if (count(nodes) != count(before))
		return false;
	if (tr->kind == GOAL_REPLACE && before & tr->named && !has(nodes, tr->n_nodes - 1))
		return false;
	if (drains(tr))
		return !(nodes & tr->named) && !(before & ~nodes & ~tr->named);
	if (oracle_racks(tr, nodes) != oracle_racks(tr, before))
		return oracle_racks(tr, nodes) > oracle_racks(tr, before);
	return rack_pairs(tr, nodes) <= rack_pairs(tr, before);
}

static void add_load(const struct trial *tr, int part, struct bench_assignment as, int64_t *loads)
{
	if (tr->kind == GOAL_SPREAD_LEADERS)
		loads[as.leader]++;
	else
		for (; as.nodes; as.nodes &= as.nodes - 1)
			loads[__builtin_ctz(as.nodes)] += tr->size[part];
}

void oracle_loads(
	const struct trial *tr, const struct bench_assignment *parts, int64_t loads[NODES_MAX])
{
	memset(loads, 0, NODES_MAX * sizeof(*loads));
	for (int p = 0; p < tr->n_parts; p++)
		add_load(tr, p, parts[p], loads);
}

/* The tolerance around the mean. It includes the whole numbers next to the mean. */
static struct limits limits_of(const struct trial *tr)
{
	int64_t loads[NODES_MAX], total = 0, n = tr->n_nodes;

	oracle_loads(tr, tr->before, loads);
	for (int i = 0; i < n; i++)
		total += loads[i];
	int margin = tr->kind == GOAL_SPREAD_LEADERS ? LEADERS_PERCENT : tr->tolerance;
	struct limits li = { ((100 - margin) * total - 1) / (100 * n) + 1,
		(100 + margin) * total / (100 * n) };

	li.low = MIN(li.low, total / n);
	li.high = MAX(li.high, (total + n - 1) / n);
	return li;
}

static int64_t distance(const struct trial *tr, struct limits li, const int64_t *loads)
{
	int64_t sum = 0;

	for (int i = 0; balances(tr) && i < tr->n_nodes; i++) {
		int64_t outside = positive(loads[i] - li.high) + positive(li.low - loads[i]);

		sum += tr->kind == GOAL_SPREAD_LEADERS ? outside * outside : outside;
	}
	return sum;
}

static void add_cost(
	const struct trial *tr, int part, struct bench_assignment as, struct result *sum)
{
	if (!balances(tr))
		sum->miss += count(as.nodes) - oracle_racks(tr, as.nodes);
	if (tr->kind == GOAL_SPREAD_LEADERS)
		sum->moved += as.leader != tr->before[part].leader;
	sum->moved += tr->size[part] * count(as.nodes & ~tr->before[part].nodes);
}

struct result oracle_result(const struct trial *tr, const struct bench_assignment *parts)
{
	int64_t loads[NODES_MAX];

	oracle_loads(tr, parts, loads);
	struct result sum = { distance(tr, limits_of(tr), loads), 0 };

	for (int p = 0; p < tr->n_parts; p++)
		add_cost(tr, p, parts[p], &sum);
	return sum;
}

struct state {
	int64_t loads[6], received[6];
	struct result cost;
};

struct exhaustion {
	const struct trial *tr;
	struct limits limits;
	struct result best;
	struct result rest[SEARCH_PARTS + 1]; /* the cheapest options from each partition on */
	struct bench_assignment options[SEARCH_PARTS]
				       [SEARCH_OPTIONS + 1]; /* an empty set ends a list */
	struct visit {
		int64_t key;
		struct result cost;
	} *memo;
};

static bool is_less(struct result a, struct result b)
{
	return a.miss < b.miss || (a.miss == b.miss && a.moved < b.moved);
}

/* A balance of bytes that misses its band copies at most 50 bytes to come one byte nearer. */
static bool is_better(const struct trial *tr, struct result a, struct result b)
{
	bool both_miss = a.miss > 0 && b.miss > 0 && b.miss < INT64_MAX;

	if (!balances(tr) || tr->kind == GOAL_SPREAD_LEADERS || !both_miss)
		return is_less(a, b);
	a.miss = 50 * a.miss + a.moved;
	b.miss = 50 * b.miss + b.moved;
	return is_less(a, b);
}

/* Without sizes, the counts say all about a state. */
static bool is_repeat(struct exhaustion *ex, const struct state *st)
{
	int64_t key = 1;

	for (int i = 0; i < ex->tr->n_nodes; i++)
		key = key * 32 + st->loads[i];
	struct visit *visit = &ex->memo[key % MEMO_SIZE];

	if (visit->key == key && !is_less(st->cost, visit->cost))
		return true;
	*visit = (struct visit){ key, st->cost };
	return false;
}

static void try_all(struct exhaustion *ex, int part, const struct state *st)
{
	const struct trial *tr = ex->tr;
	struct limits so_far = { part == tr->n_parts ? ex->limits.low : 0, ex->limits.high };
	struct result least = { st->cost.miss + distance(tr, so_far, st->loads), st->cost.moved };

	least.miss += ex->rest[part].miss;
	least.moved += ex->rest[part].moved;
	if (!is_better(tr, least, ex->best) || (tr->max_bytes && least.moved > tr->max_bytes) ||
		(ex->memo && is_repeat(ex, st)))
		return;
	if (part == tr->n_parts) {
		ex->best = least;
		return;
	}
	for (const struct bench_assignment *as = ex->options[part]; as->nodes; as++) {
		struct state next = *st;
		bool fits = true;

		for (int i = 0; tr->has_volumes && i < tr->n_nodes; i++)
			if (has(as->nodes & ~tr->before[part].nodes, i))
				fits &= (next.received[i] += tr->size[part]) <= tr->room[i][0];
		add_load(tr, part, *as, next.loads);
		add_cost(tr, part, *as, &next.cost);
		if (fits)
			try_all(ex, part + 1, &next);
	}
}

struct result oracle_best(const struct trial *tr)
{
	struct exhaustion ex = { tr, limits_of(tr), .best = { INT64_MAX, 0 } };

	for (int p = 0; p < tr->n_parts; p++) {
		struct bench_assignment *option = ex.options[p];

		for (uint32_t change = 0; change < 1u << tr->n_nodes; change++) {
			uint32_t nodes = tr->before[p].nodes ^ change;

			for (int i = 0; i < tr->n_nodes && oracle_allows(tr, p, nodes); i++)
				if (tr->kind == GOAL_SPREAD_LEADERS ? has(nodes, i) : i == 0)
					*option++ = (struct bench_assignment){ nodes, i };
		}
	}
	for (int p = tr->n_parts; p-- > 0;) {
		if (!ex.options[p][0].nodes)
			return ex.best;
		ex.rest[p] = ex.best;
		for (const struct bench_assignment *as = ex.options[p]; as->nodes; as++) {
			struct result cost = ex.rest[p + 1];

			add_cost(tr, p, *as, &cost);
			if (is_less(cost, ex.rest[p]))
				ex.rest[p] = cost;
		}
	}
	if (!tr->has_sizes)
		ex.memo = mem_array(MEMO_SIZE, sizeof(*ex.memo));
	try_all(&ex, 0, &(struct state){ 0 });
	mem_free(&ex.memo);
	return ex.best;
}

/* Treats the load as a liquid that can't leave the rack, or the cluster if `rack` is -1. */
static void add_liquid_bound(const struct trial *tr, int rack, struct result *sum)
{
	struct limits li = limits_of(tr);
	int64_t loads[NODES_MAX], excess = 0, deficit = 0, spare = 0, space = 0;

	oracle_loads(tr, tr->before, loads);
	for (int i = 0; i < tr->n_nodes; i++)
		if (rack < 0 || tr->rack[i] == rack) {
			excess += positive(loads[i] - li.high);
			space += positive(li.high - loads[i]);
			deficit += positive(li.low - loads[i]);
			spare += positive(loads[i] - li.low);
		}
	int64_t miss = positive(excess - space) + positive(deficit - spare);

	sum->miss += miss;
	sum->moved += (excess > deficit ? excess : deficit) - miss;
}

struct result oracle_bound(const struct trial *tr)
{
	struct result sum = { 0, 0 };
	int racks = oracle_racks(tr, (1u << tr->n_nodes) - 1);
	bool fills_racks = balances_bytes(tr);

	for (int p = 0; p < tr->n_parts; p++) {
		uint32_t nodes = tr->before[p].nodes;
		int n = tr->kind == GOAL_FACTOR ? tr->factor : count(nodes);
		int64_t copies = positive(n - count(drains(tr) ? nodes & ~tr->named : nodes));

		if (tr->kind == GOAL_FIX_RACKS)
			copies = (n < racks ? n : racks) - oracle_racks(tr, nodes);
		sum.moved += copies * tr->size[p];
		sum.miss += balances(tr) ? 0 : positive(n - racks);
		fills_racks &= n == racks && oracle_racks(tr, nodes) == racks;
	}
	for (int rack = 0; fills_racks && rack < racks; rack++)
		add_liquid_bound(tr, rack, &sum);
	if (balances(tr) && !fills_racks)
		add_liquid_bound(tr, -1, &sum);
	return sum;
}
