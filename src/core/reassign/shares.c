/* SPDX-License-Identifier: Apache-2.0 */
/* Finds fair shares by raising one level for all nodes, until their shares add up to the whole. */
#include "core/reassign/shares.h"

#include <string.h>

#include "base/mem.h"
#include "base/minmax.h"
#include "core/reassign/measures.h"

enum { HALVINGS = 60 }; /* enough for the precision of a double */

static const double EQUAL_SIZES = 1.1; /* disks that differ by less count as equal */
static const double HALF_FULL = 0.5;

/* What a rack must hold, and what it can hold. */
struct bounds {
	int64_t least, most;
};

struct shares {
	const struct share_node *nodes;
	int n, n_racks;
	int *n_members;        /* of each rack */
	int64_t total;         /* on the nodes that take part */
	struct bounds common;  /* of each rack */
	struct bounds *extras; /* what each rack has in addition to `common` */
};

/* ---- disks ---- */

struct share_disks share_disks_of_dir(
	const struct plan_facts *fa, const struct broker *br, const struct disk_dir *dir)
{
	const struct disks *ds = br->disks;
	struct volume vo = plan_volume(fa, br->id, dir);
	int64_t logs = dir->size_bytes;
	int64_t n_sharing = 1;

	if (dir->error || vo.total <= 0 || dir->size_bytes < 0)
		return (struct share_disks){ .size = -1 };
	for (const struct disk_dir *other = ds->dirs; other < ds->dirs + ds->n_dirs; other++)
		if (other != dir && plan_dirs_share_space(fa, br->id, dir, other)) {
			logs = disk_bytes_plus(logs, other->size_bytes);
			n_sharing++;
		}
	int64_t size = MAX(vo.total / n_sharing, 1);

	return (struct share_disks){ .size = size,
		.foreign = (MAX(vo.used, logs) - logs) / n_sharing,
		.limit = vo.limit / n_sharing,
		.least_size = size,
		.most_size = vo.total };
}

/* The log dir is empty, and the broker has another one that counts and reports the same size. */
static bool may_repeat_volume(const struct disks *ds, const struct disk_dir *dir)
{
	if (dir->size_bytes > 0 || dir->total_bytes <= 0)
		return false;
	for (const struct disk_dir *other = ds->dirs; other < ds->dirs + ds->n_dirs; other++) {
		bool counts = other->size_bytes > 0 || other < dir;

		if (counts && other->total_bytes == dir->total_bytes)
			return true;
	}
	return false;
}

struct share_disks share_disks_of_broker(const struct plan_facts *fa, const struct broker *br)
{
	const struct share_disks unknown = { .size = -1 };
	struct share_disks sum = { 0 };

	if (!br->disks || br->disks->n_dirs == 0)
		return unknown;
	for (size_t i = 0; i < br->disks->n_dirs; i++) {
		const struct disk_dir *dir = &br->disks->dirs[i];
		struct share_disks one = share_disks_of_dir(fa, br, dir);

		if (one.size < 0)
			return unknown;
		sum.size = disk_bytes_plus(sum.size, one.size);
		sum.foreign = disk_bytes_plus(sum.foreign, one.foreign);
		sum.limit = disk_bytes_plus(sum.limit, one.limit);
		if (!may_repeat_volume(br->disks, dir))
			sum.least_size = disk_bytes_plus(sum.least_size, one.size);
	}
	sum.most_size = sum.size;
	return sum;
}

static bool has_unequal_disks(const struct share_node *nodes, int n)
{
	int64_t smallest = INT64_MAX;
	int64_t largest = 0;

	for (const struct share_node *node = nodes; node < nodes + n; node++) {
		if (!node->takes_part)
			continue;
		smallest = MIN(smallest, node->disks.most_size);
		largest = MAX(largest, node->disks.least_size);
	}
	return smallest > 0 && (double)largest >= (double)smallest * EQUAL_SIZES;
}

static double bytes_at_limit(const struct share_node *node)
{
	return MAX((double)node->disks.limit - (double)node->disks.foreign, 0);
}

/* An equal share is above the limit of a node, although the nodes have room for the bytes. */
static bool equal_shares_overfill(const struct share_node *nodes, int n, int64_t bytes)
{
	double least = (double)INT64_MAX;
	double sum = 0;
	int n_members = 0;

	for (const struct share_node *node = nodes; node < nodes + n; node++) {
		if (!node->takes_part)
			continue;
		if (node->disks.size <= 0)
			return false;
		least = MIN(least, bytes_at_limit(node));
		sum += bytes_at_limit(node);
		n_members++;
	}
	return least * n_members < (double)bytes && sum >= (double)bytes;
}

static bool disks_decide(const struct share_node *nodes, int n, int64_t bytes)
{
	if (bytes <= 0)
		return false;
	return has_unequal_disks(nodes, n) || equal_shares_overfill(nodes, n, bytes);
}

static double fill_of(const struct share_node *node, int64_t stored)
{
	return ((double)stored + (double)node->disks.foreign) / (double)node->disks.size;
}

static double bytes_at(const struct share_node *node, double fill)
{
	double bytes = fill * (double)node->disks.size - (double)node->disks.foreign;

	return node->takes_part ? MAX(bytes, 0) : 0;
}

/* How full the nodes are if they store these bytes, and are equally full. */
static double common_fill(const struct share_node *nodes, int n, int64_t bytes)
{
	double low = 0;
	double high = 0;

	for (const struct share_node *node = nodes; node < nodes + n; node++)
		if (node->takes_part && (high == 0 || fill_of(node, bytes) < high))
			high = fill_of(node, bytes);
	for (int step = 0; step < HALVINGS; step++) {
		double fill = (low + high) / 2;
		double sum = 0;

		for (int i = 0; i < n; i++)
			sum += bytes_at(&nodes[i], fill);
		if (sum < (double)bytes)
			low = fill;
		else
			high = fill;
	}
	return high;
}

static void make_equal(struct share_node *nodes, int n)
{
	for (struct share_node *node = nodes; node < nodes + n; node++) {
		node->weight = 1;
		node->most = 1;
		node->is_stopped = false;
	}
}

void shares_fit_brokers(struct share_node *nodes, int n, int64_t bytes, int tolerance)
{
	make_equal(nodes, n);
	if (!disks_decide(nodes, n, bytes))
		return;
	double least_fill = common_fill(nodes, n, bytes);
	double fill = HALF_FULL;
	double margin = measure_margin(MEASURE_BYTES, tolerance);
	double *shares = mem_array((size_t)n, sizeof(*shares));
	double largest = 0;

	for (const struct share_node *node = nodes; node < nodes + n; node++)
		if (node->takes_part)
			fill = MAX(fill, fill_of(node, node->stored));
	for (struct share_node *node = nodes; node < nodes + n; node++) {
		double most = MIN(bytes_at(node, fill), bytes_at_limit(node) / (1 + margin));

		most = MAX(most, bytes_at(node, least_fill));
		node->most = MIN(most / (double)bytes, 1);
	}
	shares_divide_evenly(nodes, n, bytes, shares);
	for (int i = 0; i < n; i++)
		largest = MAX(largest, shares[i]);
	for (int i = 0; i < n; i++)
		nodes[i].is_stopped = nodes[i].takes_part && shares[i] + 1 < largest;
	mem_free(&shares);
}

void shares_fit_dirs(struct share_node *nodes, int n, int64_t bytes)
{
	make_equal(nodes, n);
	if (!disks_decide(nodes, n, bytes))
		return;
	double fill = common_fill(nodes, n, bytes);

	for (struct share_node *node = nodes; node < nodes + n; node++)
		node->weight = bytes_at(node, fill) / (double)bytes;
}

/* ---- racks ---- */

struct shares *shares_new(const struct share_node *nodes, int n)
{
	struct shares *sh = mem_zalloc(sizeof(*sh));

	sh->nodes = nodes;
	sh->n = n;
	sh->n_members = mem_array((size_t)n + 1, sizeof(*sh->n_members));
	sh->extras = mem_array((size_t)n + 1, sizeof(*sh->extras));
	for (const struct share_node *node = nodes; node < nodes + n; node++)
		if (node->takes_part && sh->n_members[node->rack]++ == 0)
			sh->n_racks++;
	return sh;
}

void shares_free(struct shares **pp)
{
	if (!*pp)
		return;
	mem_free(&(*pp)->n_members);
	mem_free(&(*pp)->extras);
	mem_free(pp);
}

void shares_clear(struct shares *sh)
{
	sh->total = 0;
	sh->common = (struct bounds){ 0 };
	memset(sh->extras, 0, (size_t)sh->n * sizeof(*sh->extras));
}

/* The replicas that one partition has in one rack. */
struct rack_use {
	int rack;
	int n_inside, n_outside; /* on nodes that take part, and on other nodes */
};

/* Returns the number of racks. Racks without a share are left out. */
static int list_racks(const struct shares *sh, const int *list, int n, struct rack_use *uses)
{
	int n_uses = 0;

	for (int i = 0; i < n; i++) {
		if (list[i] == SHARE_UNPLACED)
			continue;
		const struct share_node *node = &sh->nodes[list[i]];
		int at = 0;

		if (sh->n_members[node->rack] == 0)
			continue;
		while (at < n_uses && uses[at].rack != node->rack)
			at++;
		if (at == n_uses)
			uses[n_uses++] = (struct rack_use){ .rack = node->rack };
		if (node->takes_part)
			uses[at].n_inside++;
		else
			uses[at].n_outside++;
	}
	return n_uses;
}

void shares_add(struct shares *sh, int64_t weight, const int *list, int n, bool is_balance)
{
	struct rack_use uses[REPLICAS_MAX];
	int n_uses = list_racks(sh, list, n, uses);
	int n_unplaced = 0;
	int in_one_rack = 1;

	if (sh->n_racks == 0)
		return;
	for (int i = 0; i < n; i++)
		n_unplaced += list[i] == SHARE_UNPLACED;
	int factor = n_unplaced;

	for (int i = 0; i < n_uses; i++) {
		factor += uses[i].n_inside + uses[i].n_outside;
		in_one_rack = MAX(in_one_rack, uses[i].n_inside + uses[i].n_outside);
	}
	bool can_move = is_balance || n_unplaced > 0;
	bool is_in_each_rack = n_uses + n_unplaced >= sh->n_racks;
	int most = MAX(is_balance ? in_one_rack : 1, (factor + sh->n_racks - 1) / sh->n_racks);
	int least = is_in_each_rack ? MAX(1, factor - most * (sh->n_racks - 1)) : 0;

	if (!can_move)
		least = most = 0;
	sh->common.least += weight * least;
	sh->common.most += weight * most;
	sh->total += weight * n_unplaced;
	for (const struct rack_use *use = uses; use < uses + n_uses; use++) {
		int staying = is_balance ? 0 : use->n_inside;

		sh->extras[use->rack].least +=
			weight * (MAX(least - use->n_outside, staying) - least);
		sh->extras[use->rack].most += weight * (MAX(most - use->n_outside, staying) - most);
		sh->total += weight * use->n_inside;
	}
}

/* ---- the level ---- */

static double share_at(const struct share_node *node, double level, int64_t total)
{
	return node->takes_part ? MIN(level * node->weight, node->most * (double)total) : 0;
}

/* Writes the shares at one level, and returns their sum. `racks` has room for a sum per rack. */
static double divide_at(const struct shares *sh, double level, double *racks, double *out)
{
	double sum = 0;

	memset(racks, 0, (size_t)sh->n * sizeof(*racks));
	for (int i = 0; i < sh->n; i++) {
		out[i] = share_at(&sh->nodes[i], level, sh->total);
		racks[sh->nodes[i].rack] += out[i];
	}
	for (int i = 0; i < sh->n; i++) {
		int rack = sh->nodes[i].rack;
		double least = (double)(sh->common.least + sh->extras[rack].least);
		double most = (double)(sh->common.most + sh->extras[rack].most);

		if (out[i] > 0)
			out[i] *= MIN(MAX(racks[rack], least), most) / racks[rack];
		sum += out[i];
	}
	return sum;
}

static double rack_sum(const struct shares *sh, int rack, double level)
{
	double sum = 0;

	for (int i = rack; i < sh->n; i++)
		if (sh->nodes[i].rack == rack)
			sum += share_at(&sh->nodes[i], level, sh->total);
	return sum;
}

/* A rack that must hold more or less has its own level, at which a small disk still stops. */
static void level_rack(const struct shares *sh, int rack, double *out)
{
	double amount = 0;
	double low = 0;
	double high = (double)sh->total;
	bool has_limit = false;

	for (int i = rack; i < sh->n; i++)
		if (sh->nodes[i].rack == rack) {
			amount += out[i];
			has_limit |= sh->nodes[i].most < 1;
		}
	if (!has_limit || amount == 0)
		return;
	for (int step = 0; step < HALVINGS; step++) {
		double level = (low + high) / 2;

		if (rack_sum(sh, rack, level) < amount)
			low = level;
		else
			high = level;
	}
	double scale = amount / rack_sum(sh, rack, high);

	for (int i = rack; i < sh->n; i++)
		if (sh->nodes[i].rack == rack)
			out[i] = share_at(&sh->nodes[i], high, sh->total) * scale;
}

void shares_divide(const struct shares *sh, double *out)
{
	double *racks = mem_array((size_t)sh->n + 1, sizeof(*racks));
	double total = (double)sh->total;
	double low = 0;
	double high = total;

	for (int step = 0; step < HALVINGS; step++) {
		double level = (low + high) / 2;

		if (divide_at(sh, level, racks, out) < total)
			low = level;
		else
			high = level;
	}
	double sum = divide_at(sh, high, racks, out);

	/* Racks and disks together may leave no division. The shares still add up to the whole. */
	for (int i = 0; sum > 0 && i < sh->n; i++)
		out[i] *= total / sum;
	for (int rack = 0; rack < sh->n; rack++)
		if (sh->n_members[rack] > 1)
			level_rack(sh, rack, out);
	mem_free(&racks);
}

void shares_divide_evenly(const struct share_node *nodes, int n, int64_t total, double *out)
{
	struct shares *sh = shares_new(nodes, n);

	sh->total = total;
	sh->common.most = total;
	shares_divide(sh, out);
	shares_free(&sh);
}

void shares_divide_by_weight(const struct share_node *nodes, int n, double total, double *out)
{
	double weights = 0;

	for (int i = 0; i < n; i++)
		if (nodes[i].takes_part)
			weights += nodes[i].weight;
	for (int i = 0; weights > 0 && i < n; i++)
		if (nodes[i].takes_part)
			out[i] = total * nodes[i].weight / weights;
}

/* ---- the gap ---- */

void share_gap_add(struct share_gap *gap, int64_t value, double share)
{
	gap->surplus += MAX((double)value - share * (1 + gap->margin), 0);
	gap->lack += MAX(share * (1 - gap->margin) - (double)value, 0);
}

double share_gap_least_change(const struct share_gap *gap)
{
	return MAX(gap->surplus, gap->lack);
}
