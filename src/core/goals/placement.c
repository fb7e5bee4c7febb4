/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the sums of a placement, and knows where a replica may go. */
#include "placement.h"

#include <stdlib.h>

#include "core/reassign/plan_facts.h"
#include "core/reassign/plan_goal.h"

void placement_init(struct placement *pm, size_t n_nodes, size_t most_parts)
{
	*pm = (struct placement){ .n_nodes = (int)n_nodes,
		.budget = INT64_MAX,
		.tolerance = GOAL_TOLERANCE,
		.n_sharing = 1,
		.ar = arena_new(0) };
	pm->nodes = placement_array(pm, n_nodes, struct node);
	pm->parts = placement_array(pm, most_parts, struct part);
	for (int i = 0; i < pm->n_nodes; i++)
		pm->nodes[i].rack = i;
}

void placement_fini(struct placement *pm)
{
	arena_free(&pm->ar);
}

struct part *placement_add_part(
	struct placement *pm, const struct topic *tp, const struct partition *pt, int most_replicas)
{
	struct part *part = &pm->parts[pm->n_parts++];

	part->tp = tp;
	part->pt = pt;
	part->replicas = arena_alloc(pm->ar, (size_t)most_replicas * sizeof(*part->replicas));
	part->can_name_dir = plan_can_name_dir(tp->name, pt->id);
	return part;
}

static void count_on_node(struct placement *pm, const struct replica *re, int sign)
{
	if (re->node == NOWHERE)
		return;
	struct node *node = &pm->nodes[re->node];

	node->load += sign * re->part->weight;
	node->n_replicas += sign;
	node->n_leaders += replica_leads(re) ? sign : 0;
}

static void count(struct placement *pm, const struct replica *re, int sign)
{
	const struct part *part = re->part;

	count_on_node(pm, re, sign);
	if (!replica_is_copy(re))
		return;
	struct disk *disk = &pm->nodes[re->node].disks[re->disk];

	disk->n_empty += part->bytes == 0 ? sign : 0;
	disk->bytes += sign * part->bytes;
	disk->room -= sign * part->bytes;
	pm->budget -= sign * part->bytes;
	if (part->slack) {
		part->slack[re->node].gain -= sign * part->share;
		part->slack[re->home].give -= sign * part->share;
	}
}

struct replica *placement_add_replica(struct placement *pm, struct part *part, int home)
{
	struct replica *re = &part->replicas[part->n++];

	*re = (struct replica){ part, home, home, NOWHERE, NOWHERE, NOWHERE, .is_lost = false };
	count(pm, re, 1);
	return re;
}

void placement_set_weight(struct placement *pm, struct part *part, int64_t weight)
{
	for (int i = 0; i < part->n; i++)
		if (part->replicas[i].node != NOWHERE)
			pm->nodes[part->replicas[i].node].load += weight - part->weight;
	part->weight = weight;
}

/* A copy of all that placement_select needs, because sorted partitions are scattered in memory. */
struct sort_key {
	int64_t weight, bytes;
	struct replica *replicas;
	uint32_t part;
	uint16_t n, n_wanted;
};

static int heaviest_first(const void *a, const void *b)
{
	const struct sort_key *x = a, *y = b;

	if (x->weight != y->weight)
		return x->weight > y->weight ? -1 : 1;
	if (x->bytes != y->bytes)
		return x->bytes > y->bytes ? -1 : 1;
	return (x->part > y->part) - (x->part < y->part);
}

struct replicas placement_select(struct placement *pm, bool (*is_wanted)(const struct replica *))
{
	struct sort_key *keys = mem_array(pm->n_parts + 1, sizeof(*keys));
	size_t n_keys = 0, n = 0;

	for (uint32_t p = 0; p < pm->n_parts; p++) {
		const struct part *part = &pm->parts[p];
		uint16_t n_wanted = 0;

		for (int i = 0; i < part->n && !part->is_fixed; i++)
			n_wanted += is_wanted(&part->replicas[i]);
		if (n_wanted > 0)
			keys[n_keys++] = (struct sort_key){ part->weight, part->bytes,
				part->replicas, p, (uint16_t)part->n, n_wanted };
		n += n_wanted;
	}
	struct replicas set = { placement_array(pm, n, struct replica *), 0 };

	qsort(keys, n_keys, sizeof(*keys), heaviest_first);
	for (const struct sort_key *key = keys; key < keys + n_keys; key++)
		for (int i = 0; i < key->n; i++)
			if (key->n_wanted == key->n || is_wanted(&key->replicas[i]))
				set.v[set.n++] = &key->replicas[i];
	mem_free(&keys);
	return set;
}

void placement_put(struct placement *pm, struct replica *re, struct spot to)
{
	if (re->node == to.node && re->disk == to.disk)
		return;
	count(pm, re, -1);
	re->node = to.node;
	re->disk = to.disk;
	count(pm, re, 1);
}

void placement_move(struct placement *pm, struct replica *re, int node)
{
	struct spot to = { node, NOWHERE };

	if (node != NOWHERE && node != re->home)
		to.disk = placement_best_disk(pm, re->part, node);
	placement_put(pm, re, to);
}

void placement_set_leader(struct placement *pm, struct part *part, int leader)
{
	pm->nodes[part->replicas[part->leader].node].n_leaders--;
	pm->nodes[part->replicas[leader].node].n_leaders++;
	part->leader = leader;
}

void placement_save(struct replicas set, struct spot *spots)
{
	for (size_t i = 0; i < set.n; i++)
		spots[i] = replica_spot(set.v[i]);
}

void placement_restore(struct placement *pm, struct replicas set, const struct spot *spots)
{
	for (size_t i = 0; i < set.n; i++)
		placement_put(pm, set.v[i], spots[i]);
}

void placement_settle(struct placement *pm)
{
	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++)
		for (struct replica *re = part->replicas; re < part->replicas + part->n; re++)
			if (replica_is_copy(re)) {
				*re = (struct replica){ part, re->node, re->node, NOWHERE, re->disk,
					NOWHERE, .is_lost = false };
				part->crowding = placement_crowding(pm, part);
				part->needs_entry = true;
			}
}

struct part *placement_next_topic(const struct placement *pm, struct part *part)
{
	const struct topic *tp = part->tp;

	while (part < pm->parts + pm->n_parts && part->tp == tp)
		part++;
	return part;
}

static void count_view(struct placement *pm, const struct placement *view, int sign)
{
	for (const struct part *part = view->parts; part < view->parts + view->n_parts; part++)
		for (int i = 0; i < part->n; i++)
			count_on_node(pm, &part->replicas[i], sign);
}

void placement_open_view(
	struct placement *view, struct placement *pm, struct part *first, struct arena *ar)
{
	*view = *pm;
	view->ar = ar;
	view->parts = first;
	view->n_parts = (size_t)(placement_next_topic(pm, first) - first);
	view->nodes = placement_array(view, pm->n_nodes, struct node);
	count_view(pm, view, -1);
	for (int i = 0; i < pm->n_nodes; i++) {
		struct node *node = &view->nodes[i];

		*node = pm->nodes[i];
		node->other_load = node->load;
		node->other_leaders = node->n_leaders;
		node->load = node->n_replicas = node->n_leaders = 0;
	}
	count_view(view, view, 1);
}

void placement_close_view(struct placement *view, struct placement *pm)
{
	for (struct part *part = view->parts; part < view->parts + view->n_parts; part++)
		part->weight = pm->counts_replicas ? 1 : part->bytes;
	count_view(pm, view, 1);
	pm->budget = view->budget;
	arena_clear(view->ar);
}

bool placement_fits(const struct placement *pm, const struct part *part, struct spot spot)
{
	const struct node *node = &pm->nodes[spot.node];
	const struct disk *disk = &node->disks[spot.disk];

	return (part->can_name_dir || spot.disk == node->default_disk) &&
		(!disk->has_limit || disk->room >= part->bytes);
}

/* Empty partitions are expected to grow to the mean size, or they would all go to one disk. */
static bool is_roomier(const struct placement *pm, const struct disk *a, const struct disk *b)
{
	int64_t growth = (a->n_empty - b->n_empty) * pm->mean_bytes;

	if (a->has_limit && b->has_limit && a->room - b->room != growth)
		return a->room - b->room > growth;
	return b->bytes - a->bytes > growth;
}

int placement_best_disk(const struct placement *pm, const struct part *part, int node)
{
	const struct disk *disks = pm->nodes[node].disks;
	int best = NOWHERE;

	for (int i = 0; i < pm->nodes[node].n_disks; i++)
		if (placement_fits(pm, part, (struct spot){ node, i }) &&
			(best == NOWHERE || is_roomier(pm, &disks[i], &disks[best])))
			best = i;
	return best;
}

bool placement_is_barred(const struct part *part, int node)
{
	for (const struct barred *barred = part->barred; barred; barred = barred->next)
		if (barred->node == node)
			return true;
	return false;
}

bool placement_is_candidate(const struct placement *pm, const struct replica *re, int node)
{
	if (!pm->nodes[node].is_open || (re->only != NOWHERE && re->only != node) ||
		placement_is_barred(re->part, node))
		return false;
	for (int i = 0; i < re->part->n; i++) {
		const struct replica *other = &re->part->replicas[i];

		if (other->node == node || other->home == node ||
			(other != re && other->only == node))
			return false;
	}
	return !pm->needs_own_rack || placement_rack_mates(pm, re, node) == 0;
}

static bool is_within_limits(const struct placement *pm, const struct replica *re, int node)
{
	const struct part *part = re->part;

	if (part->slack && part->slack[node].gain < part->share)
		return false;
	return replica_is_copy(re) ||
		(part->bytes <= pm->budget &&
			(!part->slack || part->slack[re->home].give >= part->share));
}

bool placement_accepts(const struct placement *pm, const struct replica *re, int node)
{
	return placement_is_candidate(pm, re, node) && is_within_limits(pm, re, node) &&
		placement_best_disk(pm, re->part, node) != NOWHERE;
}

static bool keeps_racks(const struct placement *pm, struct replica *re, int node)
{
	if (re->part->crowding == 0)
		return placement_rack_mates(pm, re, node) == 0;
	int was = re->node;

	re->node = node;
	int64_t crowding = placement_crowding(pm, re->part);

	re->node = was;
	return crowding <= re->part->crowding;
}

bool placement_allows(const struct placement *pm, struct replica *re, int node)
{
	return node != re->node && keeps_racks(pm, re, node) &&
		(node == re->home || placement_accepts(pm, re, node));
}

bool placement_can_lead(const struct placement *pm, const struct replica *re)
{
	const struct partition *pt = re->part->pt;
	const struct node *node = &pm->nodes[re->node];

	return node->is_up && !node->is_excluded && !re->is_lost &&
		(replica_is_copy(re) || pt->n_isr == 0 || ids_has(pt->isr, pt->n_isr, node->id) ||
			!ids_has(pt->ids, pt->n_replicas, node->id));
}

int placement_rack_mates(const struct placement *pm, const struct replica *re, int node)
{
	int mates = 0;

	for (int i = 0; i < re->part->n; i++) {
		const struct replica *other = &re->part->replicas[i];

		mates += other != re && other->node != NOWHERE &&
			pm->nodes[other->node].rack == pm->nodes[node].rack;
	}
	return mates;
}

int64_t placement_crowding(const struct placement *pm, const struct part *part)
{
	int64_t repeats = 0, pairs = 0;

	for (int i = 1; i < part->n; i++) {
		int64_t before = pairs;

		for (int j = 0; j < i; j++) {
			int a = part->replicas[i].node, b = part->replicas[j].node;

			pairs += a != NOWHERE && b != NOWHERE &&
				pm->nodes[a].rack == pm->nodes[b].rack;
		}
		repeats += pairs > before;
	}
	return repeats * REPLICAS_MAX * REPLICAS_MAX + pairs;
}

int64_t placement_unevenness(const struct placement *pm)
{
	int64_t total = 0, sum = 0;
	int shift = 0;

	for (int i = 0; i < pm->n_nodes; i++)
		total += pm->nodes[i].load;
	while (total >> shift > INT32_MAX)
		shift++;
	for (int i = 0; i < pm->n_nodes; i++)
		sum += (pm->nodes[i].load >> shift) * (pm->nodes[i].load >> shift);
	return sum;
}

static struct band band_of(const struct placement *pm, bool of_leaders)
{
	int64_t total = 0, n = 0;

	for (const struct node *node = pm->nodes; node < pm->nodes + pm->n_nodes; node++)
		if (node->is_up) {
			total += of_leaders ? node->n_leaders : node->load;
			n++;
		}
	if (n == 0)
		return (struct band){ 0, 0 };
	int64_t unit = 1000 * n, whole = total / unit, rest = total % unit;
	int64_t less = 1000 - pm->tolerance, more = 1000 + pm->tolerance;
	int64_t low = whole * less + (rest * less + unit - 1) / unit;
	int64_t high = whole * more + rest * more / unit;

	return (struct band){ low < total / n ? low : total / n,
		larger(high, (total + n - 1) / n) };
}

struct band placement_load_band(const struct placement *pm)
{
	return band_of(pm, false);
}

struct band placement_leader_band(const struct placement *pm)
{
	return band_of(pm, true);
}
