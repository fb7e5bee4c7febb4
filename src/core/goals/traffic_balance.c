/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Balances traffic: a weight is a rate. Objective, in this order: the broker that leads the most
 * comes within the tolerance, then the broker that writes the most, the fewest bytes are copied,
 * the fewest partitions change, the other brokers are even.
 * No partition's rack spread gets worse.
 *
 * A descent makes the single changes that reduce the squared excess of the brokers. The search
 * repeats it after random changes to the busiest partitions. It tries leaders alone before copies.
 */
#include <stdlib.h>
#include <string.h>

#include "optimise.h"

enum measure { LED, WRITTEN, MEASURES };
enum { COPIED = MEASURES, CHANGED, CRITERIA };
enum { TRIES = 1500, SHAKEN_PARTS = 64, SHAKES = 4, PASSES = 6, LARGE_SET = 1000 };
enum { ALL_STEPS = 4000000, STEPS_PER_PART = 40, LED_WEIGHT = 4 };

/* One replica of a partition goes to `node`, which may be its present one. `leader` then leads. */
struct shift {
	int replica, node, leader;
};

struct layout_copy {
	struct spot *spots;
	int *leaders;
	int64_t score[CRITERIA];
};

struct traffic_search {
	struct placement *pm;
	struct part **by_rate, **by_gain; /* those that may change; the gain is per byte copied */
	size_t n, n_replicas;
	int *nodes;               /* the least written first */
	int64_t limit[MEASURES];  /* enough for the objective */
	double aim[MEASURES];     /* a little lower: the excess counts from here */
	double per_aim[MEASURES]; /* 1 / aim, because a division is slow */
	int64_t budget;           /* at the start */
	uint64_t random;
	long steps;
};

static int64_t load_of(const struct traffic_search *se, enum measure by, int at)
{
	const struct node *node = &se->pm->nodes[at];

	return !node->is_up ? 0 : by == LED ? node->led : node->load;
}

static int64_t busiest(const struct traffic_search *se, enum measure by)
{
	int64_t most = se->limit[by];

	for (int node = 0; node < se->pm->n_nodes; node++)
		most = larger(most, load_of(se, by, node));
	return most;
}

static bool is_even(const struct traffic_search *se, enum measure by)
{
	return busiest(se, by) == se->limit[by];
}

static int leading(const struct part *part)
{
	return part->replicas[part->leader].node;
}

/* ---- one change ---- */

static int leading_after(const struct part *part, struct shift sh)
{
	return sh.leader == sh.replica ? sh.node : part->replicas[sh.leader].node;
}

static double squared_excess(const struct traffic_search *se, enum measure by, int64_t load)
{
	double excess = (double)load * se->per_aim[by] - 1;

	return excess > 0 ? excess * excess : 0;
}

/* If the node's load falls by `weight`, which can be negative. */
static double relief(const struct traffic_search *se, enum measure by, int node, int64_t weight)
{
	int64_t load = load_of(se, by, node);

	return squared_excess(se, by, load) - squared_excess(se, by, load - weight);
}

static double gain_between(
	const struct traffic_search *se, enum measure by, int from, int to, int64_t weight)
{
	return from == to ? 0 : relief(se, by, from, weight) + relief(se, by, to, -weight);
}

static double gain_of(const struct traffic_search *se, const struct part *part, struct shift sh)
{
	return LED_WEIGHT *
		gain_between(se, LED, leading(part), leading_after(part, sh), part->weight) +
		gain_between(se, WRITTEN, part->replicas[sh.replica].node, sh.node, part->weight);
}

/* A broker that doesn't count keeps what it has. */
static bool is_allowed(const struct placement *pm, struct part *part, struct shift sh)
{
	struct replica *re = &part->replicas[sh.replica], leader = part->replicas[sh.leader];

	leader.node = leading_after(part, sh);
	if (leader.node != leading(part) && !pm->nodes[leading(part)].is_up)
		return false;
	if (leader.node != part->replicas[0].home && !placement_can_lead(pm, &leader))
		return false;
	return sh.node == re->node ||
		(pm->nodes[re->node].is_up && pm->nodes[sh.node].is_up &&
			placement_allows(pm, re, sh.node));
}

static void apply(struct placement *pm, struct part *part, struct shift sh)
{
	pm->nodes[leading(part)].led -= part->weight;
	if (sh.node != part->replicas[sh.replica].node)
		placement_move(pm, &part->replicas[sh.replica], sh.node);
	placement_set_leader(pm, part, sh.leader);
	pm->nodes[leading(part)].led += part->weight;
}

/* ---- the descent ---- */

struct best_shift {
	struct shift sh;
	double gain;
};

static void try_leaders(
	struct traffic_search *se, struct part *part, struct shift sh, struct best_shift *best)
{
	se->steps -= part->n;
	for (int i = 0; i < part->n; i++) {
		sh.leader = (part->leader + i) % part->n;
		double gain = gain_of(se, part, sh);

		if (gain > best->gain && is_allowed(se->pm, part, sh))
			*best = (struct best_shift){ sh, gain };
	}
}

static bool apply_best(struct traffic_search *se, struct part *part, struct best_shift best)
{
	if (best.sh.node != NOWHERE)
		apply(se->pm, part, best.sh);
	return best.sh.node != NOWHERE;
}

static const struct best_shift no_shift = { .sh.node = NOWHERE, .gain = 1e-12 };

/* Passes on leaders of the brokers that lead more than `bar`. */
static bool change_leaders(struct traffic_search *se, double bar)
{
	bool has_changed = false;

	for (size_t i = 0; i < se->n; i++, se->steps--) {
		struct part *part = se->by_rate[i];
		struct best_shift best = no_shift;

		if ((double)load_of(se, LED, leading(part)) <= bar)
			continue;
		try_leaders(se, part, (struct shift){ .node = part->replicas[0].node }, &best);
		has_changed |= apply_best(se, part, best);
	}
	return has_changed;
}

/* By insertion, because one change moves only two nodes. */
static void order_nodes(struct traffic_search *se)
{
	for (int i = 1; i < se->pm->n_nodes; i++) {
		int node = se->nodes[i], at = i;

		for (; at > 0 && se->pm->nodes[se->nodes[at - 1]].load > se->pm->nodes[node].load;
			at--)
			se->nodes[at] = se->nodes[at - 1];
		se->nodes[at] = node;
	}
}

/* In a large cluster, the emptiest node that helps is good enough. */
static void try_nodes(struct traffic_search *se, struct part *part, int r, struct best_shift *best)
{
	double before = best->gain;

	for (int i = 0; i < se->pm->n_nodes && (se->n <= LARGE_SET || best->gain == before);
		i++, se->steps--)
		if (placement_allows(se->pm, &part->replicas[r], se->nodes[i]))
			try_leaders(se, part, (struct shift){ r, se->nodes[i], 0 }, best);
}

static bool copy_replicas(struct traffic_search *se)
{
	bool has_changed = false;

	order_nodes(se);
	for (size_t i = 0; i < se->n && se->steps-- > 0; i++) {
		struct part *part = se->by_gain[i];
		bool leads_too_much = load_of(se, LED, leading(part)) > se->limit[LED];
		struct best_shift best = no_shift;

		for (int r = 0; r < part->n; r++)
			if (leads_too_much ||
				load_of(se, WRITTEN, part->replicas[r].node) > se->limit[WRITTEN])
				try_nodes(se, part, r, &best);
		if (apply_best(se, part, best)) {
			has_changed = true;
			order_nodes(se);
		}
	}
	return has_changed;
}

static void descend(struct traffic_search *se, bool copies)
{
	bool has_changed = true;

	for (int round = 0; round < (copies ? 2 * PASSES : 1) && has_changed; round++) {
		for (int i = 0; i < PASSES && has_changed && !is_even(se, LED); i++)
			has_changed = change_leaders(se, (double)se->limit[LED]) ||
				change_leaders(se, se->aim[LED]);
		has_changed =
			copies && !(is_even(se, LED) && is_even(se, WRITTEN)) && copy_replicas(se);
	}
}

/* ---- the search ---- */

/* The original leader is the first choice. */
static void take_back(
	struct traffic_search *se, struct part *part, struct shift sh, const int64_t *ceiling)
{
	for (; sh.leader < part->n; sh.leader++) {
		int leader = leading_after(part, sh);

		if ((leader == leading(part) ||
			    load_of(se, LED, leader) + part->weight <= ceiling[LED]) &&
			is_allowed(se->pm, part, sh)) {
			apply(se->pm, part, sh);
			return;
		}
		if (sh.node == part->replicas[sh.replica].node)
			return;
	}
}

/* Takes back each change that the busiest brokers don't need, and scores what remains. */
static void tidy(struct traffic_search *se, int64_t score[CRITERIA])
{
	const int64_t ceiling[MEASURES] = { busiest(se, LED), busiest(se, WRITTEN) };

	score[CHANGED] = 0;
	for (size_t i = se->n; i-- > 0; se->steps--) {
		struct part *part = se->by_gain[i];

		for (int r = 0; r < part->n; r++) {
			const struct replica *re = &part->replicas[r];

			if (replica_is_copy(re) &&
				load_of(se, WRITTEN, re->home) + part->weight <= ceiling[WRITTEN])
				take_back(se, part, (struct shift){ r, re->home, 0 }, ceiling);
			score[CHANGED] += replica_is_copy(re);
		}
		if (part->leader != 0)
			take_back(se, part, (struct shift){ .node = part->replicas[0].node },
				ceiling);
		score[CHANGED] += part->leader != 0;
	}
	score[LED] = busiest(se, LED);
	score[WRITTEN] = busiest(se, WRITTEN);
	score[COPIED] = se->budget - se->pm->budget;
}

static void save(const struct traffic_search *se, struct layout_copy *to)
{
	if (!to->spots) {
		to->spots = placement_array(se->pm, se->n_replicas, struct spot);
		to->leaders = placement_array(se->pm, se->n, int);
	}
	for (size_t i = 0, at = 0; i < se->n; i++) {
		to->leaders[i] = se->by_rate[i]->leader;
		for (int r = 0; r < se->by_rate[i]->n; r++)
			to->spots[at++] = replica_spot(&se->by_rate[i]->replicas[r]);
	}
}

static void restore(struct traffic_search *se, const struct layout_copy *from)
{
	for (size_t i = 0, at = 0; i < se->n; i++, se->steps--) {
		struct part *part = se->by_rate[i];

		se->pm->nodes[leading(part)].led -= part->weight;
		for (int r = 0; r < part->n; r++)
			placement_put(se->pm, &part->replicas[r], from->spots[at++]);
		placement_set_leader(se->pm, part, from->leaders[i]);
		se->pm->nodes[leading(part)].led += part->weight;
	}
}

static void shake(struct traffic_search *se, bool copies)
{
	for (size_t n = 2 * (1 + placement_random(&se->random, SHAKES)); n > 0; n--) {
		struct part *part = se->by_rate[placement_random(
			&se->random, se->n < SHAKEN_PARTS ? se->n : SHAKEN_PARTS)];
		struct shift sh = { .replica = (int)placement_random(&se->random, (size_t)part->n),
			.leader = (int)placement_random(&se->random, (size_t)part->n) };

		sh.node = copies ? (int)placement_random(&se->random, (size_t)se->pm->n_nodes)
				 : part->replicas[sh.replica].node;
		if (is_allowed(se->pm, part, sh))
			apply(se->pm, part, sh);
	}
}

/* In a large cluster, a few changes fewer aren't worth the time. */
static bool is_good_enough(const struct traffic_search *se, const int64_t *score, bool copies)
{
	return is_even(se, LED) && (!copies || is_even(se, WRITTEN)) &&
		(se->n > (copies ? LARGE_SET : SHAKEN_PARTS) || score[CHANGED] == 0);
}

static void search(struct traffic_search *se, bool copies)
{
	struct layout_copy best = { 0 };
	int64_t score[CRITERIA];

	se->steps = ALL_STEPS + STEPS_PER_PART * (long)se->n;
	tidy(se, best.score);
	save(se, &best);
	for (int i = 0; i < TRIES && se->steps > 0 && !is_good_enough(se, best.score, copies);
		i++) {
		if (i > 0)
			shake(se, copies);
		descend(se, copies);
		tidy(se, score);
		if (ranks_before(best.score, score, CRITERIA)) {
			restore(se, &best);
		} else {
			memcpy(best.score, score, sizeof(score));
			save(se, &best);
		}
	}
}

/* A copy of the key, because the partitions are scattered in memory. */
struct gain_key {
	double gain;
	struct part *part;
};

static int highest_gain_first(const void *a, const void *b)
{
	const struct gain_key *x = a, *y = b;

	return x->gain != y->gain ? (x->gain < y->gain) - (x->gain > y->gain)
				  : (x->part > y->part) - (x->part < y->part);
}

static void sort_by_gain(struct traffic_search *se)
{
	struct gain_key *keys = mem_array(se->n, sizeof(*keys));

	for (size_t i = 0; i < se->n; i++)
		keys[i] = (struct gain_key){ (double)se->by_rate[i]->weight /
				(double)(se->by_rate[i]->bytes + 1),
			se->by_rate[i] };
	qsort(keys, se->n, sizeof(*keys), highest_gain_first);
	for (size_t i = 0; i < se->n; i++)
		se->by_gain[i] = keys[i].part;
	mem_free(&keys);
}

static bool leads_traffic(const struct replica *re)
{
	return replica_leads(re) && re->part->weight > 0;
}

/* The limit is above `least` by that share of the tolerance. */
static void set_limit(struct traffic_search *se, enum measure by, int64_t least, double share)
{
	se->limit[by] = least + (int64_t)((double)least * se->pm->tolerance / 1000 * share);
	se->aim[by] = (double)larger(se->limit[by], 1) / (1 + se->pm->tolerance / 1000.0);
	se->per_aim[by] = 1 / se->aim[by];
}

/* No broker can have less than the mean, or than the busiest partition. */
static void prepare(struct traffic_search *se)
{
	struct replicas leaders = placement_select(se->pm, leads_traffic);

	se->by_rate = placement_array(se->pm, leaders.n, struct part *);
	se->by_gain = placement_array(se->pm, leaders.n, struct part *);
	se->nodes = placement_array(se->pm, (size_t)se->pm->n_nodes, int);
	for (int node = 0; node < se->pm->n_nodes; node++)
		se->nodes[node] = node;
	for (; se->n < leaders.n; se->n++) {
		se->by_rate[se->n] = se->by_gain[se->n] = leaders.v[se->n]->part;
		se->n_replicas += (size_t)se->by_rate[se->n]->n;
	}
	for (enum measure by = 0; by < MEASURES; by++) {
		int64_t total = 0, n_up = 0;

		for (int node = 0; node < se->pm->n_nodes; node++) {
			total += load_of(se, by, node);
			n_up += se->pm->nodes[node].is_up;
		}
		set_limit(se, by,
			larger(total / larger(n_up, 1), se->n ? se->by_rate[0]->weight : 0), 1);
	}
}

static void relieve_busiest(struct traffic_search *se)
{
	struct layout_copy leaders_only = { 0 }, with_copies = { 0 };

	search(se, false);
	if (is_even(se, LED) && is_even(se, WRITTEN))
		return;
	save(se, &leaders_only);
	sort_by_gain(se);
	search(se, true);
	if (is_even(se, LED) && is_even(se, WRITTEN))
		return;
	/* The tolerance is out of reach. Copy no more than it takes to come near the best plan. */
	for (enum measure by = 0; by < MEASURES; by++)
		if (!is_even(se, by))
			set_limit(se, by, busiest(se, by), 0.5);
	save(se, &with_copies);
	restore(se, &leaders_only);
	if (!is_even(se, LED) || !is_even(se, WRITTEN))
		restore(se, &with_copies);
	search(se, true);
}

/* ---- the other brokers ---- */

/* Afterwards, `to` has less than `from` has now. */
static bool evens(
	const struct traffic_search *se, enum measure by, int from, int to, int64_t weight)
{
	return load_of(se, by, to) + weight < load_of(se, by, from);
}

static bool redirect_leader(struct traffic_search *se, struct part *part)
{
	int before = part->leader;

	for (int r = 0; r < part->n; r++) {
		struct shift sh = { .node = part->replicas[0].node, .leader = r };

		if (evens(se, LED, leading(part), part->replicas[r].node, part->weight) &&
			is_allowed(se->pm, part, sh))
			apply(se->pm, part, sh);
	}
	return part->leader != before;
}

static bool redirect_copy(struct traffic_search *se, struct part *part, int r)
{
	const struct replica *re = &part->replicas[r];
	int before = re->node;

	for (int node = 0; node < se->pm->n_nodes; node++) {
		struct shift sh = { .replica = r, .node = node, .leader = part->leader };
		bool harms_leaders = replica_leads(re) &&
			load_of(se, LED, node) + part->weight > load_of(se, LED, re->node);

		if (evens(se, WRITTEN, re->node, node, part->weight) && !harms_leaders &&
			is_allowed(se->pm, part, sh))
			apply(se->pm, part, sh);
	}
	return re->node != before;
}

/* The search scores only the busiest brokers. This gives its changes the quietest targets. */
static void even_out_changes(struct traffic_search *se)
{
	bool has_changed = true;

	for (int pass = 0; pass < PASSES && has_changed; pass++) {
		has_changed = false;
		for (size_t i = 0; i < se->n; i++) {
			struct part *part = se->by_rate[i];

			for (int r = 0; r < part->n; r++)
				if (replica_is_copy(&part->replicas[r]))
					has_changed |= redirect_copy(se, part, r);
			if (leading(part) != part->replicas[0].home)
				has_changed |= redirect_leader(se, part);
		}
	}
}

void balance_traffic(struct placement *pm)
{
	struct traffic_search se = { .pm = pm, .budget = pm->budget };

	prepare(&se);
	if (se.n == 0)
		return;
	relieve_busiest(&se);
	even_out_changes(&se);
}
