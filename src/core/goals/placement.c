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
		.n_sharing = 1,
		.tolerance = GOAL_TOLERANCE,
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
	part->sender = NOWHERE;
	part->can_name_dir = plan_can_name_dir(tp->name, pt->id);
	return part;
}

void disk_take_room(struct disk *disk, int64_t bytes)
{
	disk->room -= bytes;
	for (struct disk *next = disk->neighbour; next && next != disk; next = next->neighbour)
		next->room -= bytes;
}

static void count(struct placement *pm, const struct replica *re, int sign)
{
	const struct part *part = re->part;

	if (re->node == NOWHERE)
		return;
	struct node *node = &pm->nodes[re->node];

	node->load += sign * part->weight;
	node->n_replicas += sign;
	node->n_leaders += replica_leads(re) ? sign : 0;
	if (re->disk == NOWHERE)
		return;
	struct disk *disk = &node->disks[re->disk];

	disk->n_replicas += sign;
	disk->bytes += sign * part->bytes;
	if (re->node == re->home)
		return;
	disk_take_room(disk, sign * part->bytes);
	pm->budget -= sign * part->bytes;
}

struct replica *placement_add_replica(struct placement *pm, struct part *part, int home)
{
	struct replica *re = &part->replicas[part->n++];

	*re = (struct replica){ .part = part,
		.home = home,
		.node = home,
		.disk = NOWHERE,
		.old_disk = NOWHERE,
		.home_disk = NOWHERE,
		.only = NOWHERE };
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
	struct spot to = { node, node == re->home ? re->old_disk : NOWHERE };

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

void placement_reorder(struct placement *pm, struct part *part, int from, int to)
{
	struct replica moved = part->replicas[from];

	pm->nodes[part->replicas[0].node].n_leaders--;
	for (int step = from < to ? 1 : -1; from != to; from += step)
		part->replicas[from] = part->replicas[from + step];
	part->replicas[to] = moved;
	pm->nodes[part->replicas[0].node].n_leaders++;
	part->needs_entry = true;
}

struct parts placement_parts(const struct placement *pm)
{
	return (struct parts){ .first = pm->parts, .end = pm->parts + pm->n_parts };
}

bool placement_next_topic(const struct placement *pm, struct parts *topic)
{
	struct part *end = pm->parts + pm->n_parts;

	topic->first = topic->end ? topic->end : pm->parts;
	topic->end = topic->first;
	while (topic->end < end && topic->end->tp == topic->first->tp)
		topic->end++;
	return topic->first < end;
}

bool placement_fits(const struct placement *pm, const struct part *part, struct spot spot)
{
	const struct node *node = &pm->nodes[spot.node];
	const struct disk *disk = &node->disks[spot.disk];

	return (part->can_name_dir || spot.disk == node->default_disk) &&
		(!disk->has_limit || disk->room >= part->bytes);
}

bool placement_is_small(const struct placement *pm, const struct part *part)
{
	return part->bytes <= pm->mean_bytes / 8;
}

static double fill_with(const struct disk *disk, int64_t bytes)
{
	double used = (double)disk->bytes + (double)disk->volume.foreign + (double)bytes;

	return used / (double)disk->volume.size;
}

/* Compares the disks as they would be with a copy of this size. */
static bool is_emptier(const struct disk *a, const struct disk *b, int64_t bytes, bool by_count)
{
	if (by_count && a->n_replicas != b->n_replicas)
		return a->n_replicas < b->n_replicas;
	if (a->volume.size <= 0 || b->volume.size <= 0)
		return a->bytes < b->bytes;
	if (fill_with(a, bytes) != fill_with(b, bytes))
		return fill_with(a, bytes) < fill_with(b, bytes);
	if (a->volume.size != b->volume.size)
		return a->volume.size > b->volume.size;
	return a->bytes < b->bytes;
}

int placement_best_disk(const struct placement *pm, const struct part *part, int node)
{
	const struct disk *disks = pm->nodes[node].disks;
	bool is_small = placement_is_small(pm, part);
	int best = NOWHERE;

	for (int i = 0; i < pm->nodes[node].n_disks; i++) {
		if (!placement_fits(pm, part, (struct spot){ node, i }))
			continue;
		if (best == NOWHERE || is_emptier(&disks[i], &disks[best], part->bytes, is_small))
			best = i;
	}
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

bool placement_accepts(const struct placement *pm, const struct replica *re, int node)
{
	return placement_is_candidate(pm, re, node) &&
		(replica_is_copy(re) || re->part->bytes <= pm->budget) &&
		placement_best_disk(pm, re->part, node) != NOWHERE;
}

bool placement_keeps_racks(const struct placement *pm, struct replica *re, int node)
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
	return node != re->node && !re->part->keeps_nodes && placement_keeps_racks(pm, re, node) &&
		(node == re->home || placement_accepts(pm, re, node));
}

bool placement_can_lead(const struct placement *pm, const struct replica *re)
{
	const struct partition *pt = re->part->pt;
	const struct node *node = &pm->nodes[re->node];

	return node->is_up && !node->is_excluded && !re->is_unfit &&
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
	return repeats * CROWDING_REPEAT + pairs;
}

bool placement_changes(const struct part *part)
{
	for (int i = 0; i < part->n; i++)
		if (part->replicas[i].node == NOWHERE || replica_is_copy(&part->replicas[i]))
			return true;
	return part->leader != 0 || part->needs_entry;
}

int placement_sender(const struct part *part, int leader)
{
	for (const struct replica *re = part->replicas; re < part->replicas + part->n; re++)
		if (re->node == leader && re->home == leader)
			return leader;
	return part->sender;
}

struct share_node placement_share_node(const struct placement *pm, int at)
{
	const struct node *node = &pm->nodes[at];

	return (struct share_node){ .rack = node->rack,
		.takes_part = node->is_up,
		.disks = node->volume,
		.stored = node->stored };
}
