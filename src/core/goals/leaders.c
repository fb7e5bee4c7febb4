/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Spreads the preferred leaders. Objective, in this order: the smallest total distance of the
 * brokers' numbers of leaders from the band, an even spread outside it, the fewest partitions
 * with another preferred leader. In the view of a topic, the distance of all topics' leaders from
 * `all_leaders` comes before the fewest partitions.
 *
 * The result is exact at any size: it is a minimum-cost flow, found by successive shortest paths.
 * An edge from broker a to broker b is a partition that a leads and b could lead. The edge costs 1
 * if it changes the partition, and -1 if it takes a change back.
 */
#include "base/array.h"
#include "optimise.h"

enum { COSTS = 3, NO_EDGE = 2 };

/* An element of a stack of edges. It is out of date if its partition has another leader now. */
struct edge {
	struct replica *to;
	uint32_t part; /* its index */
	uint32_t next; /* 0 ends the stack */
};

struct flow {
	struct placement *pm;
	struct band band;
	uint32_t *stacks; /* for each source, target and cost */
	uint64_t *pairs;  /* a bit for each source and target that has ever had an edge */
	struct edge *edges;
	int *leading; /* the node that leads each partition; saves two cache misses for each edge */
	size_t n_edges, cap_edges;
	int64_t *reach; /* the least cost of bringing one more leader to each node */
	int64_t least;  /* the cost of the cheapest path */
	bool *is_visited;
	bool squares_distances;
};

static uint32_t *stack_of(const struct flow *fl, int from, int to, int cost)
{
	return &fl->stacks[((size_t)from * (size_t)fl->pm->n_nodes + (size_t)to) * COSTS +
		(size_t)(cost + 1)];
}

static uint64_t *pairs_of(const struct flow *fl, int from, int to)
{
	return &fl->pairs[from * (fl->pm->n_nodes / 64 + 1) + to / 64];
}

/* The first target from `to` on that may have an edge, or n_nodes. One topic has few edges. */
static int next_target(const struct flow *fl, int from, int to)
{
	for (; to < fl->pm->n_nodes; to = (to | 63) + 1) {
		uint64_t bits = *pairs_of(fl, from, to) >> to % 64;

		if (bits)
			return to + __builtin_ctzll(bits);
	}
	return fl->pm->n_nodes;
}

static void add_edges(struct flow *fl, struct part *part)
{
	int from = part->replicas[part->leader].node, original = part->replicas[0].home;
	uint32_t at = (uint32_t)(part - fl->pm->parts);

	fl->leading[at] = from;
	for (struct replica *re = part->replicas; re < part->replicas + part->n; re++) {
		if (re->node == from || (re->node != original && !re->can_lead))
			continue;
		uint32_t *stack =
			stack_of(fl, from, re->node, (from == original) - (re->node == original));

		*array_push(fl->edges, fl->n_edges, fl->cap_edges) =
			(struct edge){ re, at, *stack };
		*stack = (uint32_t)fl->n_edges - 1;
		*pairs_of(fl, from, re->node) |= UINT64_C(1) << re->node % 64;
	}
}

/* The cost of the cheapest edge, which is then on top of its stack; or NO_EDGE. */
static int edge_cost(struct flow *fl, int from, int to)
{
	for (int cost = -1; cost < NO_EDGE; cost++)
		for (uint32_t *top = stack_of(fl, from, to, cost); *top;
			*top = fl->edges[*top].next)
			if (fl->leading[fl->edges[*top].part] == from)
				return cost;
	return NO_EDGE;
}

/* The cost of one leader more or fewer. A step towards the band outweighs any path. */
static int64_t node_cost(const struct flow *fl, int node, int change)
{
	const struct band *all = fl->pm->all_leaders;
	int now = fl->pm->nodes[node].n_leaders, total = now + fl->pm->nodes[node].other_leaders;
	int64_t before = band_distance(fl->band, now);
	int64_t after = band_distance(fl->band, now + change);
	int64_t steps = fl->squares_distances ? after * after - before * before : after - before;

	if (all) /* the two ends of a path can't make up for one step of the topic */
		steps = 3 * steps + band_distance(*all, total + change) -
			band_distance(*all, total);
	return steps * 2 * fl->pm->n_nodes;
}

/* Bellman and Ford's algorithm. False if no path improves the placement. */
static bool find_costs(struct flow *fl)
{
	int n = fl->pm->n_nodes;

	for (int i = 0; i < n; i++) {
		fl->reach[i] = node_cost(fl, i, -1);
		fl->is_visited[i] = false;
	}
	for (bool has_changed = true; has_changed;) {
		has_changed = false;
		for (int from = 0; from < n; from++)
			for (int to = -1; (to = next_target(fl, from, to + 1)) < n;) {
				int cost = edge_cost(fl, from, to);

				if (cost != NO_EDGE && fl->reach[from] + cost < fl->reach[to]) {
					fl->reach[to] = fl->reach[from] + cost;
					has_changed = true;
				}
			}
	}
	fl->least = 0;
	for (int i = 0; i < n; i++)
		if (fl->reach[i] + node_cost(fl, i, 1) < fl->least)
			fl->least = fl->reach[i] + node_cost(fl, i, 1);
	return fl->least < 0;
}

/* Of the next nodes on a cheapest path, the one with the fewest leaders; or NOWHERE. */
static int next_node(struct flow *fl, int from)
{
	const struct node *nodes = fl->pm->nodes;
	int best = NOWHERE;

	for (int to = -1; (to = next_target(fl, from, to + 1)) < fl->pm->n_nodes;) {
		int64_t cost = fl->reach[to] - fl->reach[from];

		if (!fl->is_visited[to] && cost < NO_EDGE &&
			(best == NOWHERE || nodes[to].n_leaders < nodes[best].n_leaders) &&
			edge_cost(fl, from, to) == cost)
			best = to;
	}
	return best;
}

/* Passes one leader along a cheapest path. A node without such a path stays visited. */
static bool pass_on(struct flow *fl, int from)
{
	fl->is_visited[from] = true;
	for (int to; (to = next_node(fl, from)) != NOWHERE;) {
		struct edge edge = fl->edges[*stack_of(fl, from, to, edge_cost(fl, from, to))];
		struct part *part = &fl->pm->parts[edge.part];

		/* In a large cluster, these cache misses take most of the time. */
		__builtin_prefetch(part);
		__builtin_prefetch(edge.to);
		__builtin_prefetch(&fl->edges[edge.next]);
		if (fl->reach[to] + node_cost(fl, to, 1) == fl->least || pass_on(fl, to)) {
			placement_set_leader(fl->pm, part, (int)(edge.to - part->replicas));
			add_edges(fl, part);
			fl->is_visited[from] = false;
			return true;
		}
	}
	return false;
}

/* Of the nodes where a cheapest path may begin, the one with the most leaders; or NOWHERE. */
static int first_node(const struct flow *fl)
{
	const struct node *nodes = fl->pm->nodes;
	int best = NOWHERE;

	for (int i = 0; i < fl->pm->n_nodes; i++)
		if (!fl->is_visited[i] && nodes[i].n_leaders > 0 &&
			(best == NOWHERE || nodes[i].n_leaders > nodes[best].n_leaders) &&
			fl->reach[i] == node_cost(fl, i, -1))
			best = i;
	return best;
}

static int64_t distance_of(const struct flow *fl)
{
	int64_t distance = 0;

	for (const struct node *node = fl->pm->nodes; node < fl->pm->nodes + fl->pm->n_nodes;
		node++)
		distance += node->is_up ? band_distance(fl->band, node->n_leaders) : 0;
	return distance;
}

static void improve(struct flow *fl)
{
	while (find_costs(fl))
		for (int from; (from = first_node(fl)) != NOWHERE;)
			pass_on(fl, from);
}

int64_t spread_leaders(struct placement *pm)
{
	struct flow fl = { .pm = pm, .band = placement_leader_band(pm), .n_edges = 1 };
	size_t n = (size_t)pm->n_nodes + 1;

	if (distance_of(&fl) == 0 && !pm->all_leaders)
		return 0;
	fl.stacks = mem_array(n * n, COSTS * sizeof(*fl.stacks));
	fl.pairs = mem_array(n, (n / 64 + 1) * sizeof(*fl.pairs));
	fl.reach = mem_array(n, sizeof(*fl.reach));
	fl.is_visited = mem_array(n, sizeof(*fl.is_visited));
	fl.leading = mem_array(pm->n_parts + 1, sizeof(*fl.leading));
	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++) {
		if (part->is_fixed || !pm->nodes[part->replicas[0].node].is_up)
			continue;
		for (struct replica *re = part->replicas; re < part->replicas + part->n; re++)
			re->can_lead = placement_can_lead(pm, re);
		add_edges(&fl, part);
	}
	improve(&fl);
	/* Squares alone would reach the same objective, but with a search for each distance. */
	fl.squares_distances = distance_of(&fl) > 1;
	if (fl.squares_distances)
		improve(&fl);
	mem_free(&fl.stacks);
	mem_free(&fl.pairs);
	mem_free(&fl.edges);
	mem_free(&fl.leading);
	mem_free(&fl.reach);
	mem_free(&fl.is_visited);
	return distance_of(&fl);
}
