/* SPDX-License-Identifier: Apache-2.0 */
/* Events give the times. For a problem that is older than the events, the samples give a bound. */
#include "core/timeline/recall.h"

#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "core/timeline/causes.h"

static const unsigned flags[MEASURES] = { PT_OFFLINE, PT_UNDER_MIN, PT_UNDER };

/* No sample has been healthy since then. {0}: the last one is. */
static wall_ms unhealthy_from(const struct timeline *tl)
{
	wall_ms from = { 0 };

	for (size_t i = tl->n_samples; i-- > 0;) {
		const int32_t *counts = tl->samples[i].counts;

		if (counts[MEASURE_OFFLINE] == 0 && counts[MEASURE_UNDER] == 0)
			break;
		if ((counts[MEASURE_OFFLINE] > 0 || counts[MEASURE_UNDER] > 0) &&
			!tl->samples[i].is_reconstructed)
			from = tl->samples[i].at;
	}
	return from;
}

/* The count has had its present value since then. */
static wall_ms steady_from(const struct timeline *tl, enum timeline_measure measure, uint32_t count)
{
	wall_ms from = { 0 };

	for (size_t i = tl->n_samples; i-- > 0 && !tl->samples[i].is_reconstructed;) {
		if (tl->samples[i].counts[measure] == (int32_t)count)
			from = tl->samples[i].at;
		else if (tl->samples[i].counts[measure] >= 0)
			break;
	}
	return from;
}

static struct since time_of(const struct timeline *tl, const struct timeline_event *ev, wall_ms at)
{
	if (timeline_is_future(at, tl->now))
		return (struct since){ 0 };
	return (struct since){ at, !ev->is_reconstructed };
}

/* ---- brokers and log dirs ---- */

/* A log dir can fail in a gap or between two polls, without an event. But it changes the counts. */
static wall_ms unchanged_from(const struct timeline *tl, const struct cluster *cl)
{
	wall_ms offline = steady_from(tl, MEASURE_OFFLINE, topic_count(&cl->totals, PT_OFFLINE));
	wall_ms under = steady_from(tl, MEASURE_UNDER, topic_count(&cl->totals, PT_UNDER));

	if (!offline.ms || !under.ms || !unhealthy_from(tl).ms)
		return (wall_ms){ 0 };
	return wall_latest(offline, under);
}

/* `dir` NULL: of the broker. */
static struct since failed_since(
	const struct timeline *tl, const struct cluster *cl, int32_t broker, const char *dir)
{
	for (size_t i = tl->n; i-- > 0;) {
		const struct timeline_event *ev = &tl->v[i]->ev;

		if (ev->broker != broker || (dir && !str_same(ev->name, dir)))
			continue;
		if (ev->kind == (dir ? TIMELINE_DIR_OFFLINE : TIMELINE_BROKER_DOWN))
			return time_of(tl, ev, ev->at);
		if (ev->kind == (dir ? TIMELINE_DIR_ONLINE : TIMELINE_BROKER_UP))
			return (struct since){ 0 };
	}
	return (struct since){ dir ? unchanged_from(tl, cl) : unhealthy_from(tl), false };
}

/* A restart can hide in a gap, so only later starts count. */
static void recall_starts(const struct timeline *tl, struct model *md)
{
	struct ids done = { 0 };

	for (size_t i = tl->n; i-- > 0 && tl->v[i]->ev.kind != TIMELINE_GAP;) {
		const struct timeline_event *ev = &tl->v[i]->ev;

		if ((ev->kind != TIMELINE_BROKER_UP && ev->kind != TIMELINE_BROKER_DOWN) ||
			ids_has(done.v, done.n, ev->broker))
			continue;
		const struct broker *br = cluster_broker_find(model_cluster(md), ev->broker);

		ids_add(&done, ev->broker);
		if (ev->kind == TIMELINE_BROKER_UP && br && br->up && !br->since.ms)
			model_recall_broker(md, br->id, NULL, time_of(tl, ev, ev->at));
	}
	ids_fini(&done);
}

void recall_broker_times(const struct timeline *tl, struct model *md)
{
	const struct cluster *cl = model_cluster(md);

	if (!behaviour_of(cl)->knows_times)
		recall_starts(tl, md);
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (cluster_broker_alive(cl, br->id) == KNOW_ABSENT)
			model_recall_broker(md, br->id, NULL, failed_since(tl, cl, br->id, NULL));
		for (size_t d = 0; br->disks && d < br->disks->n_dirs; d++) {
			const char *path = br->disks->dirs[d].path;

			if (br->disks->dirs[d].error)
				model_recall_broker(
					md, br->id, path, failed_since(tl, cl, br->id, path));
		}
	}
}

/* ---- partitions ---- */

/* What the rows of one partition show, from the newest one back. */
struct onset {
	const struct topic *tp;
	const struct partition *pt;
	struct since since[MEASURES];
	unsigned open; /* the flags whose beginning is not found yet */
};

/* Without a leader, any running broker stands in for it. -1: unknown. */
static int32_t min_isr_of(const struct cluster *cl, const struct onset *onset)
{
	const struct topic *tp = onset->tp;
	const struct partition *pt = onset->pt;
	int32_t min_isr = -1;

	if (pt->leader >= 0)
		return cluster_min_isr_in_force(cl, tp, pt->leader, pt->n_replicas);
	for (size_t i = 0; min_isr < 0 && i < cl->n_brokers; i++)
		if (cl->brokers[i]->up)
			min_isr = cluster_min_isr_in_force(
				cl, tp, cl->brokers[i]->id, pt->n_replicas);
	return min_isr;
}

/* Whether the flag held with this leader and ISR. A row leaves out what didn't change. */
static enum verdict verdict_of(const struct cluster *cl, const struct onset *onset, unsigned flag,
	int32_t leader, const char *isr)
{
	int32_t enough = flag == PT_UNDER ? partition_rf(onset->pt) : min_isr_of(cl, onset);
	int32_t n = isr && *isr;

	if (flag != PT_UNDER && leader == BROKER_NONE)
		return VERDICT_YES;
	if (flag == PT_OFFLINE)
		return leader == LEADER_UNKNOWN ? VERDICT_UNDECIDED : VERDICT_NO;
	if (flag == PT_UNDER_MIN && leader >= 0 &&
		(enough == 1 || (!isr && enough > 0 && onset->pt->n_isr >= enough)))
		return VERDICT_NO;
	if (!isr || enough < 0)
		return VERDICT_UNDECIDED;
	for (; *isr; isr++)
		n += *isr == ',';
	return n < enough ? VERDICT_YES : VERDICT_NO;
}

static void take_row(const struct cluster *cl, struct onset *onset, const struct timeline_row *row,
	struct since at)
{
	for (int measure = 0; measure < MEASURES; measure++) {
		unsigned flag = flags[measure];

		if (!(onset->open & flag))
			continue;
		enum verdict before = verdict_of(cl, onset, flag, row->leader_before, row->before);
		enum verdict after = verdict_of(cl, onset, flag, row->leader_after, row->after);

		if (after == VERDICT_YES)
			onset->since[measure] =
				(struct since){ at.at, at.exact && before == VERDICT_NO };
		if (before == VERDICT_NO || after == VERDICT_NO)
			onset->open &= ~flag;
	}
}

static bool is_about_state(const struct timeline_row *row)
{
	return row->kind == TIMELINE_LEADER_CHANGED || row->kind == TIMELINE_ISR_SHRUNK ||
		row->kind == TIMELINE_ISR_EXPANDED || row->kind == TIMELINE_PARTITION_CHANGED;
}

/* `onsets` has an array for each unhealthy topic, in the order of its partitions. */
static struct onset *onset_find(const struct map *onsets, const struct timeline_row *row)
{
	struct onset *v = map_find(onsets, row->topic);

	if (!v)
		return NULL;
	const struct partition *pt = topic_partition_find(v->tp, row->partition);

	return pt ? &v[pt - v->tp->parts] : NULL;
}

static void read_rows(const struct timeline *tl, const struct cluster *cl, const struct map *onsets)
{
	wall_ms from = unhealthy_from(tl);

	for (size_t i = tl->n;
		from.ms && i-- > 0 && tl->v[i]->latest.ms >= from.ms - CAUSE_LONGEST_MS;) {
		const struct timeline_event *ev = &tl->v[i]->ev;

		if (ev->kind == TIMELINE_DATA_LOST || ev->kind == TIMELINE_KAFOPS_CHANGE)
			continue;
		for (size_t r = ev->n_rows; r-- > 0;) {
			const struct timeline_row *row = &ev->rows[r];
			struct onset *onset = onset_find(onsets, row);

			if (onset && is_about_state(row))
				take_row(cl, onset, row, time_of(tl, ev, row->at));
			else if (onset) /* it had other replicas before */
				onset->open = 0;
		}
	}
}

static void add_onsets(struct map *onsets, const struct topic *tp, struct arena *ar)
{
	if (topic_count(&tp->counts, PT_UNDER) + topic_count(&tp->counts, PT_UNDER_MIN) == 0)
		return;
	struct onset *v = arena_alloc(ar, tp->n_parts * sizeof(*v));
	unsigned any_open = 0;

	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
		unsigned open = pt->flags &
			((pt->offline_since.exact ? 0 : PT_OFFLINE) |
				(pt->under_min_since.exact ? 0 : PT_UNDER_MIN) |
				(pt->under_since.exact ? 0 : PT_UNDER));

		v[pt - tp->parts] = (struct onset){ .tp = tp, .pt = pt, .open = open };
		any_open |= open;
	}
	if (any_open)
		map_set(onsets, tp->name, v);
}

static void pass_on(const struct timeline *tl, struct model *md, const struct map *onsets,
	enum timeline_measure measure)
{
	unsigned flag = flags[measure];
	struct since steady = {
		steady_from(tl, measure, topic_count(&model_cluster(md)->totals, flag)), false
	};
	void *value;

	for (struct map_iter it = map_iter(onsets); map_next(&it, NULL, &value);) {
		const struct onset *v = value;
		const struct topic *tp = v->tp;

		for (size_t i = 0; i < tp->n_parts; i++) {
			struct since since = v[i].since[measure];

			if (since.at.ms)
				model_recall_partition(md, tp->name, v[i].pt->id, flag, since);
			if (v[i].open & flag)
				model_recall_partition(md, tp->name, v[i].pt->id, flag, steady);
		}
	}
}

void recall_partition_times(const struct timeline *tl, struct model *md)
{
	const struct cluster *cl = model_cluster(md);
	struct map *onsets = map_new();
	struct arena *ar = arena_new(0);

	for (size_t i = 0; i < cl->n_topics; i++)
		add_onsets(onsets, cl->topics[i], ar);
	if (map_count(onsets) > 0)
		read_rows(tl, cl, onsets);
	for (enum timeline_measure measure = 0; measure < MEASURES; measure++)
		pass_on(tl, md, onsets, measure);
	map_free(&onsets, NULL);
	arena_free(&ar);
}
