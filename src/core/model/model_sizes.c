/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Applies the sizes of some replicas, between two whole reports of a broker's log dirs. It takes
 * only plain growth. After any other change, the session requests a whole report.
 */
#include "base/map.h"
#include "core/rates/full_dirs.h"
#include "core/rates/rates.h"
#include "model_priv.h"

/* The dir might get an alarm, or shows another percentage. `elapsed` is since its last answer. */
static bool has_lost_room(
	const struct disk_dir *dir, const struct reported_dir *from, int64_t usable, dur_ms elapsed)
{
	if (from->total_bytes != dir->total_bytes)
		return true;
	if (dir->total_bytes <= 0 || dir->usable_bytes < 0 || usable < 0 || from->usable_bytes < 0)
		return false;
	int before = disk_percent(dir->total_bytes - dir->usable_bytes, dir->total_bytes);
	int now = disk_percent(dir->total_bytes - from->usable_bytes, dir->total_bytes);
	double lost_per_s =
		(double)(usable - from->usable_bytes) * 1000 / (double)dur_longer(elapsed, 1000);

	return now != before || dir_fills_within_horizon(dir, lost_per_s);
}

/* False: the change isn't plain growth. */
static bool take_size(struct model *md, struct disks *ds, struct disk_dir *dir,
	const struct reported_size *size, mono_ms seen)
{
	const struct disk_replica *found = disks_replica(ds, size->topic, size->partition, false);
	struct topic *tp = map_find(md->cl.topic_by_name, size->topic);

	if (!found || !tp || size->is_future || &ds->dirs[found->dir] != dir)
		return false;
	struct disk_replica *re = &ds->replicas[found - ds->replicas];

	if (re->size_bytes < 0 || size->bytes < re->size_bytes)
		return false;
	int64_t gain = size->bytes - re->size_bytes;

	if (gain >= INT64_MAX - dir->size_bytes)
		return false;
	rates_take_gain(ds, re, gain, seen);
	if (gain == 0)
		return true;
	re->size_bytes += gain;
	dir->size_bytes += gain;
	tp->size_bytes = (int64_t)((uint64_t)tp->size_bytes + (uint64_t)gain);
	model_topic_mark(md, tp);
	return true;
}

static void take_dir(struct model *md, struct broker *br, const struct reported_dir *from,
	const struct event *ev)
{
	struct disks *ds = br->disks;
	struct disk_dir *dir = disks_dir(ds, from->path);

	if (!dir || dir->error != from->error) {
		ds->is_outdated = true;
		return;
	}
	int64_t usable = ds->probed.ms ? dir->probed_usable : dir->usable_bytes;
	dur_ms elapsed = ev->seen_wall.ms - wall_latest(ds->probed, br->disks_seen).ms;

	ds->is_outdated |= has_lost_room(dir, from, usable, elapsed);
	dir->probed_usable = from->usable_bytes;
	for (uint32_t i = 0; i < from->n_sizes; i++)
		ds->is_outdated |= !take_size(md, ds, dir, &from->sizes[i], ev->seen);
}

void model_sizes(struct model *md, const struct event *ev)
{
	const struct traffic_answer *an = ev->u.traffic;
	struct broker *br = model_broker_need(md, ev->id);
	struct disks *ds = br->disks;

	if (!ds || md->cl.foreign_id || ev->seen.ms < ds->seen.ms)
		return;
	size_t n_growing = ds->n_growing;

	ds->is_outdated |= an->n_dirs != ds->n_dirs;
	for (uint32_t i = 0; i < an->n_dirs; i++)
		take_dir(md, br, &an->dirs[i], ev);
	ds->probed = ev->seen_wall;
	if (ds->n_growing != n_growing) /* the log dirs point into that array */
		rates_update(&md->cl, br);
	if (ds->is_outdated)
		md->bits |= CHG_DISKS;
}
