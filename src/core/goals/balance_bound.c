/* SPDX-License-Identifier: Apache-2.0 */
/* Computes the lower bounds of the exact search. */
#include "balance_bound.h"

#include <string.h>

#include "base/array.h"

enum { SUMS_MAX = 1 << 17, SUMS_BYTES_MAX = 32 << 20 };

/* Merges the sums with the same sums plus `weight`. */
static struct sums extend(struct sums old, int64_t weight, struct arena *ar)
{
	if (!old.v || old.n > SUMS_MAX || arena_used(ar) > SUMS_BYTES_MAX)
		return (struct sums){ NULL, 0 };
	int64_t *v = arena_alloc(ar, 2 * old.n * sizeof(*v));
	size_t n = 0;

	for (size_t i = 0, j = 0; j < old.n;) {
		int64_t sum = i < old.n && old.v[i] < old.v[j] + weight ? old.v[i++]
									: old.v[j++] + weight;

		if (n == 0 || v[n - 1] != sum)
			v[n++] = sum;
	}
	return (struct sums){ v, n };
}

/* The most replicas of the level's partition that the set can gain or lose. */
static int64_t most_replicas(const struct level *level, unsigned set, int direction)
{
	int64_t most = 0;

	for (int i = 0; i < level->n_options; i++) {
		int gain = __builtin_popcount(level->options[i] & set) -
			__builtin_popcount(level->home & set);

		most = larger(most, direction == INWARDS ? gain : -gain);
	}
	return most;
}

void bound_prepare(struct level *level, int n_nodes, struct arena *ar)
{
	static const int64_t zero = 0;

	for (unsigned set = 0; level->part && set < 1u << n_nodes; set++)
		level->gain[set] = level[1].gain[set] +
			most_replicas(level, set, INWARDS) * level->part->weight;
	for (int way = 0; way < DIRECTIONS; way++) {
		for (int i = 0; i < n_nodes; i++) {
			struct sums *sums = &level->sums[way][i];

			*sums = level->part ? level[1].sums[way][i] : (struct sums){ &zero, 1 };
			if (level->part && most_replicas(level, 1u << i, way) > 0)
				*sums = extend(*sums, level->part->weight, ar);
		}
	}
}

/* A node gains no more than the largest sum that fits on its disks. */
static void limit_gains(
	const struct level *level, const struct node_loads *loads, int64_t gain[EXACT_SETS])
{
	memcpy(gain, level->gain, sizeof(*gain) << loads->n);
	for (int node = 0; node < loads->n; node++) {
		struct sums sums = level->sums[INWARDS][node];
		int64_t room = loads->room[node];
		unsigned bit = 1u << node;

		if (!(loads->limited & bit) || room >= gain[bit])
			continue;
		if (sums.v)
			room = sums.v[lower_bound(i, sums.n, sums.v[i] <= room) - 1];
		for (unsigned set = bit; set < 1u << loads->n; set = (set + 1) | bit)
			gain[set] -= above(gain[set], gain[set & ~bit] + room);
	}
}

struct outlook bound_distance(const struct level *level, const struct node_loads *loads)
{
	int64_t over[EXACT_SETS], under[EXACT_SETS], gain[EXACT_SETS];
	unsigned all = (1u << loads->n) - 1;
	struct outlook outlook = { 0 };

	limit_gains(level, loads, gain);
	over[0] = under[0] = 0;
	for (unsigned set = 1; set <= all; set++) {
		int64_t load = loads->v[__builtin_ctz(set)];

		over[set] = over[set & (set - 1)] + load - loads->band.high;
		under[set] = under[set & (set - 1)] + loads->band.low - load;
		if (over[set] - gain[all & ~set] > outlook.excess) {
			outlook.excess = over[set] - gain[all & ~set];
			outlook.too_full = set;
		}
		if (under[set] - gain[set] > outlook.deficit) {
			outlook.deficit = under[set] - gain[set];
			outlook.too_empty = set;
		}
	}
	return outlook;
}

/* Replicas move whole, so a node moves at least the next possible sum. */
static int64_t round_up(struct sums sums, int64_t need)
{
	if (need == 0 || !sums.v)
		return need;
	size_t at = lower_bound(i, sums.n, sums.v[i] < need);

	return at < sums.n ? sums.v[at] : 2 * PLACEMENT_BYTES_MAX;
}

/*
 * At the outlook's distance, the set that is too full has all the excess: it gives all it can, none
 * of its nodes ends below the top of the band, and no other node ends above. The deficit mirrors
 * that.
 */
int64_t bound_copied(
	const struct level *level, const struct node_loads *loads, const struct outlook *outlook)
{
	int64_t in = 0, out = 0, into_empty = 0, out_of_full = 0, excess = 0, deficit = 0;

	for (int i = 0; i < loads->n; i++) {
		bool is_full = outlook->too_full >> i & 1, is_empty = outlook->too_empty >> i & 1;
		struct band end = loads->band;

		if (is_full)
			end = (struct band){ end.high, end.high + outlook->excess };
		else if (is_empty)
			end = (struct band){ end.low - outlook->deficit, end.low };
		*(is_empty ? &into_empty : &in) +=
			round_up(level->sums[INWARDS][i], above(end.low, loads->v[i]));
		*(is_full ? &out_of_full : &out) +=
			round_up(level->sums[OUTWARDS][i], above(loads->v[i], end.high));
		excess += is_full ? above(loads->v[i], loads->band.high) : 0;
		deficit += is_empty ? above(loads->band.low, loads->v[i]) : 0;
	}
	return larger(in + larger(into_empty, deficit - outlook->deficit),
		out + larger(out_of_full, excess - outlook->excess));
}
