/* SPDX-License-Identifier: Apache-2.0 */
#include "dir_fillers.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/utf8.h"
#include "broker_traffic.h"
#include "core/configs/retention.h"
#include "view/text/disk_text.h"
#include "view/text/full_dir_text.h"

enum { NAMED = 3 };

static int64_t peak_of(
	const struct cluster *cl, const struct broker *br, const struct disk_replica *re)
{
	const struct replica_growth *growth = replica_growth_find(br->disks, re);
	int64_t peak = re->size_bytes;

	if (disk_replica_is_copy(cl, br->id, re))
		peak = copy_final_size(cl, re);
	else if (growth)
		peak = replica_peak(cl, br, *growth);
	return peak >= 0 && peak < re->size_bytes ? re->size_bytes : peak;
}

static const char *peak_text(const struct cluster *cl, const struct broker *br, const char *topic,
	int64_t peak, struct arena *ar)
{
	if (peak == NEVER_MS)
		return retention_of(cluster_topic_find(cl, topic), br).compacts ? "compacted"
										: "no limit";
	return peak < 0 ? NULL : arena_strdup(ar, UNITS_BYTES(peak));
}

struct value replica_peak_value(const struct item *it, const struct disk_replica *re)
{
	double per_s = rate_of_replica(it->br, re).per_s;

	if (per_s <= 0)
		return value_none(per_s >= 0);
	int64_t peak = peak_of(it->cl, it->br, re);

	return value_ranked(peak < RANK_LAST ? peak : RANK_LAST - 1, CELL_NORMAL,
		peak_text(it->cl, it->br, re->topic, peak, it->ar));
}

static int filler_cmp(const void *a, const void *b)
{
	const struct dir_filler *x = a, *y = b;
	int order = (x->lasting_per_s < y->lasting_per_s) - (x->lasting_per_s > y->lasting_per_s);

	return order ? order : strcmp(x->topic, y->topic);
}

static int name_cmp(const void *a, const void *b)
{
	return strcmp(
		(*(struct dir_filler *const *)a)->topic, (*(struct dir_filler *const *)b)->topic);
}

/* A fast topic that retention soon holds adds less than a slow one without a limit. */
static double lasting_rate(const struct dir_filler *filler, dur_ms until_full)
{
	if (!is_within_horizon(until_full) || until_full == 0 || filler->peak < 0)
		return filler->per_s;
	double most = (double)(filler->peak - filler->size) * 1000 / (double)until_full;

	return most < filler->per_s ? most : filler->per_s;
}

struct dir_fillers dir_fillers_of(
	const struct view *view, const struct broker *br, const struct disk_dir *dir)
{
	const struct disks *ds = br->disks;
	struct dir_fillers all = { arena_alloc(view->kept, (ds->n_growing + 1) * sizeof(*all.v)), 0,
		arena_alloc(view->kept, (ds->n_growing + 1) * sizeof(struct dir_filler *)) };

	for (size_t i = 0; broker_has_rates(br) && i < ds->n_growing; i++) {
		const struct disk_replica *re = &ds->replicas[ds->growing[i].at];

		if (&ds->dirs[re->dir] != dir || ds->growing[i].per_s <= 0)
			continue;
		if (all.n == 0 || !str_same(all.v[all.n - 1].topic, re->topic))
			all.v[all.n++].topic = arena_strdup(view->kept, re->topic);
		struct dir_filler *filler = &all.v[all.n - 1];
		int64_t peak = peak_of(view->cl, br, re);

		filler->per_s += (double)ds->growing[i].per_s;
		filler->size = disk_bytes_plus(filler->size, re->size_bytes);
		filler->peak = peak < 0 ? -1 : disk_bytes_plus(filler->peak, peak);
	}
	for (size_t i = 0; i < all.n; i++)
		all.v[i].lasting_per_s =
			lasting_rate(&all.v[i], dir_until_full(br, dir, view->now));
	qsort(all.v, all.n, sizeof(*all.v), filler_cmp);
	for (size_t i = 0; i < all.n; i++)
		all.by_name[i] = &all.v[i];
	qsort(all.by_name, all.n, sizeof(struct dir_filler *), name_cmp);
	return all;
}

size_t dir_filler_rank(const struct dir_fillers *all, const char *topic)
{
	size_t at = lower_bound(i, all->n, strcmp(all->by_name[i]->topic, topic) < 0);

	return at < all->n && str_same(all->by_name[at]->topic, topic)
		? (size_t)(all->by_name[at] - all->v)
		: all->n;
}

static void describe_outlook(struct view *view, const struct broker *br, const struct disk_dir *dir)
{
	dur_ms left = dir_until_full(br, dir, view->now);

	if (is_within_horizon(left))
		view_line(view, dir_is_filling(br, dir) ? CELL_DEGRADED : CELL_NORMAL,
			"Full in %s.", rate_time_text(left, view->page.text));
	else if (left == NEVER_MS)
		view_line(view, CELL_NORMAL, "Retention keeps the disk from filling.");
	else if (left >= 0)
		view_line(view, CELL_NORMAL, "Not full within %d days.", HORIZON_DAYS);
	else if (disk_dir_space(dir).total < 0)
		view_line(view, CELL_NORMAL, "The disk's size is unknown; see --log-dir-size.");
	else
		view_line(view, CELL_NORMAL, "The retention of some topics is unknown.");
	cell_printf(&view->head[view->n_head - 1], view->page.text, CELL_NORMAL,
		is_within_horizon(left) ? " What fills it:" : " What grows:");
}

void dir_fillers_describe(struct view *view, const struct dir_fillers *all, const struct broker *br,
	const struct disk_dir *dir)
{
	struct arena *ar = view->page.text;
	size_t columns = 0;
	double sum = 0;

	if (all->n == 0) {
		if (view_has_rates(view) && broker_has_rates(br))
			view_line(view, CELL_NORMAL, "No replica grows.");
		return;
	}
	const char *overdue = dir_retention_text(view->cl, br, dir, ar);

	if (overdue)
		view_line(view, CELL_DEGRADED, "%s", overdue);
	describe_outlook(view, br, dir);
	for (size_t i = 0; i < all->n; i++) {
		sum += all->v[i].per_s;
		if (i < NAMED && utf8_columns(all->v[i].topic) > columns)
			columns = utf8_columns(all->v[i].topic);
	}
	for (const struct dir_filler *one = all->v; one < all->v + all->n && one < all->v + NAMED;
		one++) {
		const char *peak = peak_text(view->cl, br, one->topic, one->peak, ar);
		struct cell line = topic_rate_cell(view, one->topic, columns, one->per_s, sum);

		cell_printf(&line, ar, CELL_NORMAL, " %8s", UNITS_BYTES(one->size));
		if (peak)
			cell_printf(&line, ar, CELL_NORMAL, ", %s%s",
				one->peak == NEVER_MS ? "" : "up to ", peak);
		view_line_cell(view, line);
	}
}

struct cell dir_meter(int used, int columns, struct arena *ar)
{
	struct cell meter =
		cell_meter(ar, used >= DISK_FULL ? CELL_WRONG : CELL_CHART, used, 1000, columns);

	/* The signs of the text are coarser than the blocks, so they are rounded. */
	meter.text = cell_meter(ar, CELL_NORMAL, used + 500 / columns, 1000, columns).text;
	return meter;
}
