/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The model's log dirs: what each broker says lies on its disks, the sizes of
 * topics that come of it, and which replicas are orphans.
 *
 * A whole answer is merged with the one before in one pass over both,
 * so that only topics whose size changed are touched.
 */
#include <string.h>

#include "base/map.h"
#include "base/mem.h"
#include "core/rates/full_dirs.h"
#include "core/rates/rates.h"
#include "model_priv.h"

/* ---- runs ----------------------------------------------------------------------------- */

/* The replicas of one name in an answer. */
struct disk_run {
	struct disk_replica *v;
	size_t n;
};

static struct disk_run run_at(const struct disks *ds, size_t at)
{
	struct disk_run r = { NULL, 0 };

	if (ds == NULL || at >= ds->n_replicas)
		return r;
	r.v = &ds->replicas[at];
	while (at + r.n < ds->n_replicas && r.v[r.n].topic == r.v[0].topic)
		r.n++;
	return r;
}

static struct disk_run run_of(const struct disks *ds, const char *name)
{
	size_t n = 0;
	const struct disk_replica *first = ds != NULL ? disks_topic(ds, name, &n) : NULL;

	return (struct disk_run){ n > 0 ? &ds->replicas[first - ds->replicas] : NULL, n };
}

/* ---- orphans -------------------------------------------------------------------------- */

/* What is known of a name that lies on disks. */
struct log_owner {
	const struct topic *tp;  /* NULL: no such topic */
	bool is_known;           /* whose the replicas are, and that they are to stay */
};

/* What is queued for deletion is nobody's orphan. */
static struct log_owner owner_of(const struct cluster *cl, const char *name)
{
	const struct topic *tp = cluster_topic_find(cl, name);
	bool is_going = tp != NULL ? tp->deleting : strset_has(&cl->zk.markers, name);

	return (struct log_owner){ tp, !is_going && cluster_owner_is_known(cl, name) };
}

static bool is_orphan(const struct log_owner *ow, int32_t partition, int32_t broker)
{
	const struct partition *pt;

	if (!ow->is_known)
		return false;
	pt = topic_partition_find(ow->tp, partition);
	return pt == NULL || !ids_has(pt->ids, (size_t)pt->n_replicas + pt->n_adding + pt->n_removing, broker);
}

static void set_orphan(struct disks *ds, struct disk_replica *dr, bool orphan)
{
	if (dr->is_orphan == orphan)
		return;
	dr->is_orphan = orphan;
	dr->orphan_polls = 0;
	ds->dirs[dr->dir].n_orphans += orphan ? 1u : (uint32_t)-1;
}

static void judge(struct disks *ds, struct disk_replica *dr, const struct log_owner *ow, int32_t broker)
{
	set_orphan(ds, dr, is_orphan(ow, dr->partition, broker));
	if (dr->origin == 0 && ow->is_known)
		dr->origin = dr->is_orphan ? DISK_ORIGIN_UNKNOWN : disk_origin(&ow->tp->identity);
}

static void reflag_run(struct model *md, struct broker *br, struct disk_run r, const struct log_owner *ow)
{
	for (size_t i = 0; i < r.n; i++)
		judge(br->disks, &r.v[i], ow, br->id);
	if (r.n > 0)
		md->bits |= CHG_DISKS;
}

void model_disks_reflag(struct model *md, const char *name)
{
	struct cluster *cl = &md->cl;
	struct log_owner ow;

	if (cl->n_disks == 0)
		return;
	ow = owner_of(cl, name);
	for (size_t i = 0; i < cl->n_brokers; i++)
		reflag_run(md, cl->brokers[i], run_of(cl->brokers[i]->disks, name), &ow);
}

void model_disks_reflag_all(struct model *md)
{
	for (size_t i = 0; i < md->cl.n_brokers; i++) {
		struct broker *br = md->cl.brokers[i];
		struct disk_run r = run_at(br->disks, 0);

		for (size_t at = r.n; r.n > 0; r = run_at(br->disks, at), at += r.n) {
			struct log_owner ow = owner_of(&md->cl, r.v[0].topic);

			reflag_run(md, br, r, &ow);
		}
	}
}

/* ---- an answer ------------------------------------------------------------------------ */

static int64_t current_bytes(struct disk_run r, uint32_t *n)
{
	int64_t sum = 0;

	for (size_t i = 0; i < r.n; i++) {
		if (r.v[i].is_future)
			continue;
		(*n)++;
		sum = disk_bytes_plus(sum, r.v[i].size_bytes);
	}
	return sum;
}

/* The size of a topic moves on by what changed on this broker. Sums wrap and unwrap alike, so nothing is lost. */
static void resize(struct model *md, const char *name, struct disk_run before, struct disk_run now)
{
	uint32_t n_before = 0, n_now = 0;
	int64_t was = current_bytes(before, &n_before), is = current_bytes(now, &n_now);
	struct topic *tp = was == is && n_before == n_now ? NULL : map_find(md->cl.topic_by_name, name);

	if (tp == NULL)
		return;
	tp->size_bytes = (int64_t)((uint64_t)tp->size_bytes + (uint64_t)is - (uint64_t)was);
	tp->n_sized += n_now - n_before;
	md->cl.n_sized = md->cl.n_sized + n_now - n_before;
	model_topic_mark(md, tp);
}

void model_disks_size_topic(struct model *md, struct topic *tp)
{
	for (size_t i = 0; md->cl.n_disks > 0 && i < md->cl.n_brokers; i++)
		resize(md, tp->name, (struct disk_run){ NULL, 0 }, run_of(md->cl.brokers[i]->disks, tp->name));
}

/* Which are orphans, and for how many answers they have been. Both runs are of one name, in one order. */
static void flag_run(struct model *md, struct disks *ds, int32_t broker, struct disk_run before, struct disk_run now)
{
	struct log_owner ow = owner_of(&md->cl, now.v[0].topic);
	size_t j = 0;

	for (size_t i = 0; i < now.n; i++) {
		struct disk_replica *dr = &now.v[i];

		judge(ds, dr, &ow, broker);
		if (!dr->is_orphan)
			continue;
		while (j < before.n && before.v[j].partition < dr->partition)
			j++;
		dr->orphan_polls = 1;
		if (j < before.n && before.v[j].partition == dr->partition && before.v[j].is_orphan)
			dr->orphan_polls = before.v[j].orphan_polls < UINT8_MAX ? (uint8_t)(before.v[j].orphan_polls + 1) : UINT8_MAX;
		if (dr->orphan_polls > 1)
			model_history_disprove(md, dr->topic);
	}
}

static bool is_same_without_orphans(struct disk_run before, struct disk_run now)
{
	if (before.n != now.n)
		return false;
	for (size_t i = 0; i < now.n; i++)
		if (before.v[i].is_orphan || before.v[i].partition != now.v[i].partition)
			return false;
	return true;
}

static void carry_over(struct disk_run before, struct disk_run now, bool has_run)
{
	for (size_t i = 0, j = 0; i < now.n; i++) {
		while (j < before.n && before.v[j].partition < now.v[i].partition)
			j++;
		if (j == before.n || before.v[j].partition != now.v[i].partition)
			continue;
		now.v[i].origin = before.v[j].origin;
		now.v[i].has_not_grown = now.v[i].size_bytes == before.v[j].size_bytes;
		now.v[i].is_volatile = before.v[j].is_volatile || (has_run && disk_has_shrunk(before.v[j].size_bytes, now.v[i].size_bytes));
	}
}

static void merge(struct model *md, struct broker *br, struct disks *fresh)
{
	const struct disks *old = br->disks;
	bool has_same_owners = old != NULL && old->last_activity.ms == md->cl.last_activity.ms;
	size_t i = 0, j = 0;

	fresh->last_activity = md->cl.last_activity;
	for (;;) {
		struct disk_run before = run_at(old, i), now = run_at(fresh, j);
		int by = before.n == 0 ? 1 : now.n == 0 ? -1 : topic_name_cmp(before.v[0].topic, now.v[0].topic);
		struct disk_run none = { NULL, 0 };

		if (before.n == 0 && now.n == 0)
			break;
		resize(md, by <= 0 ? before.v[0].topic : now.v[0].topic, by <= 0 ? before : none, by >= 0 ? now : none);
		if (by == 0)
			carry_over(before, now, !old->was_unreachable && old->broker_returned.ms == 0);
		if (by > 0 || (by == 0 && !(has_same_owners && is_same_without_orphans(before, now))))
			flag_run(md, fresh, br->id, by == 0 ? before : none, now);
		i += by <= 0 ? before.n : 0;
		j += by >= 0 ? now.n : 0;
	}
}

/* ---- dirs that fail ------------------------------------------------------------------------ */

/* The current replicas of `from` in `dir` (-1: in all) are added to those being put together. */
static void add_replicas(struct disks *to, const struct disks *from, int dir)
{
	const char *topic = NULL;
	int in = -1;

	for (size_t i = 0; i < from->n_replicas; i++) {
		const struct disk_replica *dr = &from->replicas[i];

		if (dr->is_future || (dir >= 0 && dr->dir != dir))
			continue;
		if (topic != dr->topic || in != dr->dir)
			disks_add_topic(to, disks_add_dir(to, from->dirs[dr->dir].path, 0, -1, -1), dr->topic);
		topic = dr->topic;
		in = dr->dir;
		disks_add_replica(to, dr->partition, false, dr->size_bytes, dr->lag);
	}
}

/* Nothing is listed of it any more: what lay there is kept beside, so that a deletion that begins later is known to wait for it. */
static void keep_lost(struct broker *br, const struct disk_dir *dir)
{
	struct disks *lost = disks_new();

	if (br->lost != NULL)
		add_replicas(lost, br->lost, -1);
	add_replicas(lost, br->disks, (int)(dir - br->disks->dirs));
	disks_finish(lost);
	for (struct disk_replica *dr = lost->replicas; dr != NULL && dr < lost->replicas + lost->n_replicas; dr++) {
		const struct disk_replica *was = disks_replica(br->disks, dr->topic, dr->partition, false);

		was = was != NULL ? was : disks_replica(br->lost, dr->topic, dr->partition, false);
		dr->origin = was->origin;
		dr->is_volatile = was->is_volatile;
	}
	disks_free(&br->lost);
	br->lost = lost;
	br->lost_seen = br->disks_seen;
}

static void note_failures(struct model *md, struct broker *br, struct disks *fresh)
{
	for (size_t i = 0; i < fresh->n_dirs; i++) {
		struct disk_dir *dir = &fresh->dirs[i], *was = disks_dir(br->disks, dir->path);

		if (was != NULL) {
			model_note_number(md, (struct transition){ TRANSITION_LOG_DIR, .broker = br->id, .name = dir->path }, was->error, dir->error);
			dir->last_alarm = *disk_dir_latest_alarm(was);
			dir->noted_level = was->noted_level;
		}
		if (dir->error == 0)
			continue;
		dir->failed = was != NULL && was->error != 0 ? was->failed : md->seen;
		dir->failed_epoch = was != NULL && was->error != 0 ? was->failed_epoch : cluster_controller_epoch(&md->cl);
		if (was != NULL)
			dir->recalled = was->recalled;
		if (was != NULL && was->error == 0)
			keep_lost(br, was);
	}
	if (disks_unread(fresh) == 0)
		disks_free(&br->lost);
}

static void note_level(struct model *md, const struct broker *br, struct disk_dir *dir, bool is_first)
{
	struct transition tr = { .kind = TRANSITION_LOG_DIR_FULL, .broker = br->id, .name = dir->path };
	enum dir_level level = dir_full_level(br, dir);

	if (dir->error != 0 || !br->up || level == dir->noted_level)
		return;
	dir->noted_level = level;
	if (is_first)
		return;
	struct arena *ar = arena_new(0);

	if (level != DIR_FINE)
		tr.after.text = dir_full_state(dir, ar);
	model_note(md, tr);
	arena_free(&ar);
}

/* The same disks must not count under two ids. New disks at the old address have no old replica. */
static void forget_old_id(struct model *md, const struct broker *br)
{
	for (size_t i = 0; i < md->cl.n_brokers; i++) {
		struct broker *old = md->cl.brokers[i];

		if (old->disks == NULL || cluster_broker_returned_as(&md->cl, old) != br)
			continue;
		for (size_t j = 0; old->disks != NULL && j < old->disks->n_replicas; j++) {
			const struct disk_replica *dr = &old->disks->replicas[j];

			if (disks_replica(br->disks, dr->topic, dr->partition, false) != NULL)
				model_disks_forget(md, old);
		}
	}
}

void model_disks(struct model *md, struct event *ev)
{
	struct broker *br = model_broker_need(md, ev->id);
	bool is_first = br->disks == NULL;

	model_take_fact(ev, &br->disks_fact, &br->disks_why);
	md->bits |= CHG_DISKS | CHG_BROKERS;
	md->cl.brokers_seen = ev->seen;
	if (ev->know != KNOW_PRESENT)
		return;
	model_note_shorter_copies(md, br, ev->u.disks);
	merge(md, br, ev->u.disks);
	rates_take_sizes(&md->cl, br, ev->u.disks, ev->seen);
	note_failures(md, br, ev->u.disks);
	md->cl.n_disks += is_first;
	disks_free(&br->disks);
	br->disks = ev->u.disks;
	br->disks_seen = ev->seen_wall;
	br->disks_asked = (mono_ms){ ev->seen.ms - br->disks->round_trip };
	ev->u.disks = NULL;
	for (size_t i = 0; i < br->disks->n_dirs; i++)
		br->disks->dirs[i].given_bytes = dir_size_of(md->cl.dir_sizes, md->cl.n_dir_sizes, br->id, br->disks->dirs[i].path);
	rates_update(&md->cl, br);
	for (size_t i = 0; i < br->disks->n_dirs; i++)
		note_level(md, br, &br->disks->dirs[i], is_first);
	forget_old_id(md, br);
	model_observe_disks(md, br);
}

/* ---- the sizes of some replicas, between two whole answers ----------------------------------- */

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
	for (uint32_t i = 0; i < from->n_sizes; i++)
		ds->is_outdated |= !take_size(md, ds, dir, &from->sizes[i], ev->seen);
}

/* Takes only plain growth. After any other change, the session requests a whole report. */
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
	if (ds->n_growing != n_growing) /* the log dirs point into that array */
		rates_update(&md->cl, br);
	if (ds->is_outdated) {
		md->bits |= CHG_DISKS;
		return;
	}
	for (uint32_t i = 0; i < an->n_dirs; i++)
		disks_dir(ds, an->dirs[i].path)->probed_usable = an->dirs[i].usable_bytes;
	ds->probed = ev->seen_wall;
}

/* ---- settings -------------------------------------------------------------------------------- */

void model_restart_sample(struct model *md)
{
	rates_restart_sample(&md->cl);
}

void model_set_dir_percents(struct model *md, struct dir_percents percents)
{
	md->cl.dir_percents = percents;
}

void model_set_dir_sizes(struct model *md, const struct dir_size *sizes, size_t n)
{
	md->cl.dir_sizes = sizes;
	md->cl.n_dir_sizes = n;
}

void model_disks_forget(struct model *md, struct broker *br)
{
	struct disks *none;

	mem_free(&br->disks_why);
	disks_free(&br->lost);
	br->disks_fact = (struct fact){ .know = KNOW_UNKNOWN };
	if (br->disks == NULL)
		return;
	none = disks_new();
	merge(md, br, none);
	disks_free(&none);
	disks_free(&br->disks);
	md->cl.n_disks--;
	md->bits |= CHG_DISKS;
}
