/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The exact search for the objective of balance.c: branch and bound over the set of nodes of each
 * partition, heaviest partition first. If the budget ends first, the best plan so far counts.
 *
 * A second, shorter search visits the plans that are just as good. It prefers even loads, then
 * leaders near their band, then few changes of the preferred leader.
 */
#include <string.h>

#include "balance_bound.h"
#include "optimise.h"

enum { SEARCH_STEPS = 20000000, TIE_STEPS = 300000, SEEN_BITS = 18 };
enum { FULL_SEARCH_PARTS = 20 }; /* with more, a long search takes seconds and rarely ends */
enum { SHARING_MAX = 200 }; /* with more, preparing the searches takes longer than the searches */
enum { UNEVENNESS, LEADER_DISTANCE, LEADER_CHANGES, TIE_CRITERIA };

struct seen {
	uint64_t state;
	int64_t copied;
};

struct search {
	struct balancer *ba;
	struct placement *pm;
	int nodes[EXACT_NODES];
	unsigned tight; /* the nodes whose disks could fill up */
	struct level *levels;
	struct seen *seen;
	int seen_bits;
	int64_t budget; /* the most weight to copy */
	bool breaks_ties;
	int64_t best_tie[TIE_CRITERIA];
	long steps;
};

static void go_home(struct search *se, struct part *part)
{
	for (int i = 0; i < part->n; i++)
		placement_move(se->pm, &part->replicas[i], part->replicas[i].home);
}

/* Moves the partition from its home to `set`. On failure, some replicas may have moved. */
static bool go_to(struct search *se, const struct level *level, unsigned set)
{
	unsigned out = level->home & ~set, in = set & ~level->home;

	for (; in; in &= in - 1, out &= out - 1) {
		struct replica *re = level->part->replicas;
		int node = se->nodes[__builtin_ctz(in)];

		while (re->home != se->nodes[__builtin_ctz(out)])
			re++;
		if (!placement_accepts(se->pm, re, node))
			return false;
		placement_move(se->pm, re, node);
	}
	return true;
}

static void list_options(struct search *se, struct level *level, int n_nodes)
{
	for (int i = 0; i < n_nodes; i++)
		for (int r = 0; r < level->part->n; r++)
			level->home |= (unsigned)(level->part->replicas[r].home == se->nodes[i])
				<< i;
	int size = __builtin_popcount(level->home);

	for (int copies = 0; copies <= size; copies++)
		for (unsigned set = 0; set < 1u << n_nodes; set++) {
			if (__builtin_popcount(set) != size ||
				__builtin_popcount(set & ~level->home) != copies)
				continue;
			if (go_to(se, level, set) &&
				placement_crowding(se->pm, level->part) <= level->part->crowding)
				level->options[level->n_options++] = (uint8_t)set;
			go_home(se, level->part);
		}
}

static uint64_t mix(uint64_t state, int64_t value)
{
	state = (state ^ (uint64_t)value) * UINT64_C(0x9e3779b97f4a7c15);
	return state ^ state >> 29;
}

/* With equal weights, many paths lead to the same loads. Only the cheapest must go on. */
static bool was_seen(struct search *se, const struct level *level, const struct node_loads *loads,
	int64_t copied)
{
	uint64_t state = mix(UINT64_MAX, level - se->levels);

	for (int i = 0; i < loads->n; i++) {
		const struct node *node = &se->pm->nodes[se->nodes[i]];

		state = mix(state, loads->v[i]);
		for (int d = 0; se->tight >> i & 1 && d < node->n_disks; d++)
			state = mix(state, node->disks[d].room);
	}
	struct seen *seen = &se->seen[state >> (64 - se->seen_bits)];

	if (seen->state == state && seen->copied <= copied)
		return true;
	*seen = (struct seen){ state, copied };
	return false;
}

static bool wins_tie(struct search *se)
{
	struct placement *pm = se->pm;
	int64_t tie[TIE_CRITERIA] = { [UNEVENNESS] = placement_unevenness(pm) };

	if (tie[UNEVENNESS] > se->best_tie[UNEVENNESS])
		return false;
	se->steps -= 4 * (long)pm->n_parts;
	tie[LEADER_DISTANCE] = spread_leaders(pm);
	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++) {
		tie[LEADER_CHANGES] += part->replicas[part->leader].node != part->replicas[0].home;
		placement_set_leader(pm, part, 0);
	}
	if (!ranks_before(tie, se->best_tie, TIE_CRITERIA))
		return false;
	memcpy(se->best_tie, tie, sizeof(tie));
	return true;
}

/* A copy brings the loads at most twice its weight nearer to the band. */
static bool is_over_budget(const struct search *se, const struct node_loads *loads, int64_t copied)
{
	int64_t gap = -se->ba->best_score.distance;

	for (int i = 0; i < loads->n; i++)
		gap += band_distance(loads->band, loads->v[i]);
	return larger(gap, 0) / 2 > se->budget - copied;
}

static bool is_hopeless(const struct search *se, const struct level *level,
	const struct node_loads *loads, const struct outlook *outlook, int64_t copied)
{
	struct score best = se->ba->best_score;
	int64_t distance = outlook->excess + outlook->deficit;

	if (distance != best.distance)
		return score_is_better(best, (struct score){ distance, copied });
	best.copied += se->breaks_ties;
	return copied >= best.copied || copied + bound_copied(level, loads, outlook) >= best.copied;
}

static void search(struct search *se, const struct level *level, const struct node_loads *loads,
	const struct outlook *outlook, int64_t copied)
{
	if (!level->part) {
		struct score score = { outlook->excess + outlook->deficit, copied };

		if (score_is_better(score, se->ba->best_score) || wins_tie(se)) {
			se->ba->best_score = score;
			placement_save(se->ba->set, se->ba->best);
		}
		return;
	}
	for (int i = 0; i < level->n_options && se->steps-- > 0; i++) {
		unsigned set = level->options[i];
		struct node_loads next = *loads;
		int64_t cost = copied;

		for (unsigned in = set & ~level->home, out = level->home & ~set; in;
			in &= in - 1, out &= out - 1) {
			next.v[__builtin_ctz(in)] += level->part->weight;
			next.room[__builtin_ctz(in)] =
				above(next.room[__builtin_ctz(in)], level->part->bytes);
			next.v[__builtin_ctz(out)] -= level->part->weight;
			cost += level->part->weight;
		}
		if (is_hopeless(se, level + 1, &next, outlook, cost) ||
			is_over_budget(se, &next, cost))
			continue;
		struct outlook closer = bound_distance(level + 1, &next);

		se->steps -= 1 + (1 << loads->n) / (loads->limited ? 4 : 16);
		if (is_hopeless(se, level + 1, &next, &closer, cost))
			continue;
		se->steps -= 4;
		if (go_to(se, level, set) &&
			(se->breaks_ties || !was_seen(se, level + 1, &next, cost)))
			search(se, level + 1, &next, &closer, cost);
		go_home(se, level->part);
	}
}

/* `bytes` is the size of all partitions of the search. */
static void add_node(struct search *se, struct node_loads *loads, int index, int64_t bytes)
{
	const struct node *node = &se->pm->nodes[index];
	int at = loads->n++;

	se->nodes[at] = index;
	loads->v[at] = node->load;
	for (const struct disk *disk = node->disks; disk < node->disks + node->n_disks; disk++) {
		if (!disk->has_limit || larger(disk->room, 0) >= bytes)
			return;
		if (loads->room[at] < bytes)
			loads->room[at] += larger(disk->room, 0);
	}
	se->tight |= 1u << at;
	loads->limited = se->pm->counts_replicas ? 0 : se->tight;
}

/* False if the placement is too large. */
static bool prepare(struct search *se, struct node_loads *loads, struct arena *ar)
{
	const struct replicas set = se->ba->set;
	int64_t bytes = 0;
	int n = 0;

	se->levels = arena_alloc(ar, (EXACT_PARTS + 1) * sizeof(*se->levels));
	for (size_t i = 0; i < set.n; i++) {
		if (i > 0 && set.v[i]->part == set.v[i - 1]->part)
			continue;
		if (n == EXACT_PARTS)
			return false;
		se->levels[n++].part = set.v[i]->part;
		bytes += set.v[i]->part->bytes;
	}
	for (int i = 0; i < se->pm->n_nodes; i++) {
		if (!se->pm->nodes[i].is_up)
			continue;
		if (loads->n == EXACT_NODES)
			return false;
		add_node(se, loads, i, bytes);
	}
	for (int i = n; i >= 0; i--) {
		if (i < n)
			list_options(se, &se->levels[i], loads->n);
		bound_prepare(&se->levels[i], loads->n, ar);
	}
	if (n > FULL_SEARCH_PARTS)
		se->steps /= 10;
	se->seen_bits = SEEN_BITS;
	while (se->steps >> se->seen_bits < 4)
		se->seen_bits--;
	se->seen = arena_alloc(ar, sizeof(*se->seen) << se->seen_bits);
	return n > 0;
}

static void break_ties(
	struct search *se, const struct node_loads *loads, const struct outlook *outlook)
{
	se->breaks_ties = true;
	se->steps = TIE_STEPS / (1 + se->pm->n_sharing / 20);
	placement_restore(se->pm, se->ba->set, se->ba->best);
	wins_tie(se);
	for (const struct level *level = se->levels; level->part; level++)
		go_home(se, level->part);
	search(se, se->levels, loads, outlook, 0);
}

void balance_exactly(struct balancer *ba)
{
	if (ba->pm->n_sharing > SHARING_MAX)
		return;
	struct search se = { ba, ba->pm, .best_tie = { INT64_MAX },
		.budget = ba->pm->counts_replicas ? INT64_MAX : ba->pm->budget,
		.steps = SEARCH_STEPS / ba->pm->n_sharing };
	struct node_loads loads = { .band = ba->band };
	struct arena *ar = arena_new(0);

	if (prepare(&se, &loads, ar)) {
		struct outlook outlook = bound_distance(se.levels, &loads);

		search(&se, se.levels, &loads, &outlook, 0);
		break_ties(&se, &loads, &outlook);
	}
	arena_free(&ar);
}
