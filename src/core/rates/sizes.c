/* SPDX-License-Identifier: Apache-2.0 */
/* Feeds the gauges of a broker's replicas, by comparing each report of sizes with the last one. */
#include <string.h>

#include "base/array.h"
#include "core/rates/rates.h"
#include "core/throttles/throttle.h"
#include "core/throttles/throttle_effect.h"
#include "core/traffic/answers.h"
#include "rates_parts.h"

enum { SHORTEST_SAMPLE_MS = 1000 };

struct size_comparison {
	const struct cluster *cl;
	int32_t broker;
	const struct disks *last;
	struct disks *fresh;
	dur_ms probed_after; /* from the last report to the last answer about some sizes; 0: none */

	/* All lists have the same order, so one pass needs no search. */
	size_t next_replica, next_growth; /* in `last` */
	const char *topic;                /* of the last lookup */
	const struct topic *tp;

	bool *has_joined; /* for each replica of `last`; see find_joined */

	/* Of the replicas that reassignments add to the broker. */
	int64_t copied;
	bool has_copy, has_throttle;

	/* Of its other replicas that are out of sync. */
	int64_t backfilled;
	bool has_backfill;
};

/* Sets *at to the replica's place in `growing`, also if it isn't there yet. */
static bool is_growing(const struct disks *ds, const struct disk_replica *re, size_t *at)
{
	size_t place = (size_t)(re - ds->replicas);

	*at = lower_bound(i, ds->n_growing, ds->growing[i].at < place);
	return *at < ds->n_growing && ds->growing[*at].at == place;
}

const struct replica_growth *replica_growth_find(
	const struct disks *ds, const struct disk_replica *re)
{
	size_t at;

	return is_growing(ds, re, &at) ? &ds->growing[at] : NULL;
}

static bool is_copy_of(const struct partition *pt, int32_t broker, const struct disk_replica *re)
{
	return re->is_future ||
		(pt && (pt->flags & PT_KNOWN) && !ids_has(pt->isr, pt->n_isr, broker));
}

bool disk_replica_is_copy(const struct cluster *cl, int32_t broker, const struct disk_replica *re)
{
	return is_copy_of(cluster_partition_find(cl, re->topic, re->partition), broker, re);
}

static const struct topic *topic_of(struct size_comparison *cmp, const struct disk_replica *re)
{
	if (cmp->topic != re->topic)
		cmp->tp = cluster_topic_find(cmp->cl, re->topic);
	cmp->topic = re->topic;
	return cmp->tp;
}

static const struct partition *partition_of(
	struct size_comparison *cmp, const struct disk_replica *re)
{
	return topic_partition_find(topic_of(cmp, re), re->partition);
}

/* ---- the speed of copies ---- */

/* Also true if a config is unknown. */
static bool may_limit(const struct cluster *cl, const struct topic *tp, const struct partition *pt,
	int32_t broker)
{
	bool leads = broker == pt->leader;
	enum throttle_setting rate_setting = leads ? THROTTLE_LEADER_RATE : THROTTLE_FOLLOWER_RATE;
	enum throttle_setting list_setting = leads ? THROTTLE_LEADER_LIST : THROTTLE_FOLLOWER_LIST;
	struct throttle_list list;
	int64_t rate;

	if (throttle_rate_on(cl, broker, rate_setting, &rate) && rate == INT64_MAX)
		return false;
	bool is_known = throttle_list_of(tp, list_setting, &list);
	bool is_listed = is_known && throttle_list_has(&list, pt->id, broker);

	throttle_list_fini(&list);
	return is_listed || !is_known;
}

static void count_copy(struct size_comparison *cmp, const struct disk_replica *re, int64_t gain)
{
	const struct topic *tp = topic_of(cmp, re);
	const struct partition *pt = topic_partition_find(tp, re->partition);

	if (!pt || re->is_future || !ids_has(partition_adding(pt), pt->n_adding, cmp->broker))
		return;
	cmp->copied = disk_bytes_plus(cmp->copied, gain);
	cmp->has_copy = true;
	if (!cmp->has_throttle)
		cmp->has_throttle = may_limit(cmp->cl, tp, pt, cmp->broker) ||
			may_limit(cmp->cl, tp, pt, pt->leader);
}

/* A throttled rate says nothing about the broker. The first window covers only a part of a copy. */
static void measure_copies(const struct size_comparison *cmp)
{
	struct copy_speed speed = cmp->last->copy_speed;

	if (!cmp->has_copy || cmp->has_throttle)
		return;
	if (speed.time >= QUOTA_WINDOW_MS)
		gauge_add(&speed.gauge, cmp->copied, cmp->fresh->apart);
	speed.time += cmp->fresh->apart;
	speed.highest = larger(speed.highest, rate_whole(gauge_rate(&speed.gauge, WINDOW_QUOTA)));
	cmp->fresh->copy_speed = speed;
}

/* ---- replicas that catch up ---- */

/* Retention can shrink a copy that works, so any change counts as progress. */
static void count_backfill(struct size_comparison *cmp, const struct disk_replica *re, int64_t gain)
{
	if (gain == 0 || re->is_future)
		return;
	const struct partition *pt = partition_of(cmp, re);

	if (!pt || ids_has(partition_adding(pt), pt->n_adding, cmp->broker))
		return;
	cmp->backfilled = disk_bytes_plus(cmp->backfilled, gain);
	cmp->has_backfill = true;
}

static void measure_backfill(const struct size_comparison *cmp)
{
	struct backfill backfill = cmp->last->backfill;

	backfill.bytes = disk_bytes_plus(backfill.bytes, cmp->backfilled);
	backfill.idle = cmp->has_backfill ? 0 : backfill.idle + cmp->fresh->apart;
	if (backfill.bytes > 0)
		gauge_add(&backfill.gauge, cmp->backfilled, cmp->fresh->apart);
	cmp->fresh->backfill = backfill;
}

/* ---- replicas ---- */

static void keep(struct disks *fresh, const struct disk_replica *re, struct replica_growth growth)
{
	growth.at = (uint32_t)(re - fresh->replicas);
	*array_push(fresh->growing, fresh->n_growing, fresh->cap_growing) = growth;
}

static void sample_new_replica(struct size_comparison *cmp, const struct disk_replica *re)
{
	bool is_copy = is_copy_of(partition_of(cmp, re), cmp->broker, re);

	if (is_copy)
		count_backfill(cmp, re, re->size_bytes);
	if (is_copy || re->size_bytes > 0)
		keep(cmp->fresh, re, (struct replica_growth){ .is_copy = is_copy });
}

/* The replica has changed its log dir, and no report has listed its future replica. */
static bool has_moved_unseen(const struct size_comparison *cmp, const struct disk_replica *was,
	const struct disk_replica *re)
{
	bool has_same_dirs = cmp->last->n_dirs == cmp->fresh->n_dirs;

	if (was->dir == re->dir || !has_same_dirs || cmp->fresh->n_twice > 0)
		return false;
	return !disks_replica(cmp->last, re->topic, re->partition, true);
}

/* One cleaning can span several reports. A log that stays above its last peak still grows. */
static void note_peak(struct retention_watch *watch, const struct replica_growth *old,
	const struct disk_replica *was, const struct disk_replica *re)
{
	bool is_first = !old || !old->has_shrunk;

	watch->is_cycling = is_first || (float)re->size_bytes < watch->peak;
	if (is_first || old->samples[0] >= 0)
		watch->peak = (float)was->size_bytes;
}

static dur_ms time_of_gain(const struct size_comparison *cmp, const struct replica_growth *old)
{
	return cmp->fresh->apart - (old ? old->updated_after : 0);
}

static void add_sample(struct replica_growth *growth, int64_t gain, dur_ms apart)
{
	if (apart < SHORTEST_SAMPLE_MS)
		return;
	memmove(growth->samples + 1, growth->samples, (DISK_SAMPLES - 1) * sizeof(float));
	growth->samples[0] = gain < 0 ? -1 : (float)gain * 1000 / (float)apart;
}

/*
 * Reports can be a minute apart, but the free room is read in between. Returns how many times
 * faster than on average the log dir has filled since the last such reading, and at least 1.
 */
static double surge_of(const struct size_comparison *cmp, const struct disk_replica *was,
	const struct disk_replica *re)
{
	const struct disk_dir *dir = &cmp->last->dirs[was->dir];
	int64_t room = cmp->fresh->dirs[re->dir].usable_bytes;
	dur_ms since = cmp->fresh->apart - cmp->probed_after;

	if (cmp->probed_after <= 0 || since < SHORTEST_SAMPLE_MS || was->dir != re->dir)
		return 1;
	if (room < 0 || room >= dir->probed_usable || dir->probed_usable > dir->usable_bytes)
		return 1;
	double share = (double)(dir->probed_usable - room) / (double)(dir->usable_bytes - room);
	double surge = share * (double)cmp->fresh->apart / (double)since;

	return surge > 1 ? surge : 1;
}

/* For the alarm, which believes neither a single sample nor the config alone. */
static void remember_sample(const struct size_comparison *cmp, struct replica_growth *growth,
	const struct replica_growth *old, int64_t gain, dur_ms time)
{
	bool was_idle = !old && gauge_rate(&cmp->last->idle, WINDOW_RECENT) >= 0;

	if (old) {
		memcpy(growth->samples, old->samples, sizeof(growth->samples));
		growth->retention = old->retention;
	}
	add_sample(growth, gain, time);
	if (gain < 0 || was_idle)
		retention_excuse(&growth->retention, cmp->fresh->seen);
}

static const struct replica_growth *advance_to_growth(
	struct size_comparison *cmp, const struct disk_replica *was)
{
	const struct disks *last = cmp->last;
	size_t place = (size_t)(was - last->replicas);

	while (cmp->next_growth < last->n_growing && last->growing[cmp->next_growth].at < place)
		cmp->next_growth++;
	if (cmp->next_growth == last->n_growing || last->growing[cmp->next_growth].at != place)
		return NULL;
	return &last->growing[cmp->next_growth];
}

/* `was` is the same replica in the last report. */
static void sample_replica(
	struct size_comparison *cmp, const struct disk_replica *was, const struct disk_replica *re)
{
	const struct replica_growth *old = advance_to_growth(cmp, was);
	int64_t gain = larger(re->size_bytes, 0) - larger(was->size_bytes, 0);

	if (has_moved_unseen(cmp, was, re))
		cmp->fresh->moved_unseen =
			disk_bytes_plus(cmp->fresh->moved_unseen, re->size_bytes);
	if (!old && gain == 0)
		return;
	struct replica_growth growth = { .gauge = old ? old->gauge : cmp->last->idle };
	bool was_copy = old && old->is_copy;

	if (gain != 0 || was_copy)
		growth.is_copy = is_copy_of(partition_of(cmp, re), cmp->broker, re);
	if (growth.is_copy)
		count_copy(cmp, re, gain);
	if (growth.is_copy || was_copy)
		count_backfill(cmp, re, gain);
	/* A copy is faster than the producers, so its samples say nothing about them. */
	if (gain != 0 && cmp->has_joined[was - cmp->last->replicas])
		was_copy = true;
	if (was_copy && !growth.is_copy)
		growth.gauge = (struct rate_gauge){ 0 };
	else if (gain >= 0)
		gauge_add(&growth.gauge, gain, time_of_gain(cmp, old));
	dur_ms time = old && old->updated_after > 0
		? time_of_gain(cmp, old)
		: (dur_ms)((double)cmp->fresh->apart / surge_of(cmp, was, re));

	if (!was_copy)
		remember_sample(cmp, &growth, old, gain, time);
	if (gain < 0)
		note_peak(&growth.retention, old, was, re);
	else if (growth.retention.peak <= 0)
		growth.retention.peak = (float)re->size_bytes;
	growth.is_resting = gain == 0 && !gauge_has_risen(&growth.gauge, WINDOW_RECENT);
	if (!growth.is_resting)
		growth.has_shrunk = gain < 0 || (old && old->has_shrunk);

	bool has_past = gauge_has_risen(&growth.gauge, WINDOW_MINUTES) ||
		gauge_has_risen(&growth.gauge, WINDOW_SAMPLE);

	if (!growth.is_resting || growth.is_copy || has_past)
		keep(cmp->fresh, re, growth);
}

static bool is_before(const struct disk_replica *a, const struct disk_replica *b)
{
	return a->partition < b->partition ||
		(a->partition == b->partition && a->is_future < b->is_future);
}

/* As disks_topic for the last report. */
static const struct disk_replica *advance_to_topic(
	struct size_comparison *cmp, const char *topic, size_t *n)
{
	const struct disks *last = cmp->last;

	while (cmp->next_replica < last->n_replicas) {
		const struct disk_replica *first = &last->replicas[cmp->next_replica];
		size_t n_left = last->n_replicas - cmp->next_replica;
		int order = topic_name_cmp(first->topic, topic);

		if (order > 0)
			break;
		*n = 1;
		while (*n < n_left && first[*n].topic == first->topic)
			++*n;
		cmp->next_replica += *n;
		if (order == 0)
			return first;
	}
	*n = 0;
	return NULL;
}

static void sample_replicas(struct size_comparison *cmp)
{
	const struct disk_replica *was = NULL;
	size_t n_left = 0;

	for (size_t i = 0; i < cmp->fresh->n_replicas; i++) {
		const struct disk_replica *re = &cmp->fresh->replicas[i];

		if (i == 0 || re->topic != re[-1].topic)
			was = advance_to_topic(cmp, re->topic, &n_left);
		for (; n_left > 0 && is_before(was, re); n_left--)
			was++;
		if (n_left > 0 && !is_before(re, was))
			sample_replica(cmp, was, re);
		else
			sample_new_replica(cmp, re);
	}
}

/* A broker that returns may have caught up by its next report. Those bytes aren't new writes. */
static void mark_copies(struct size_comparison *cmp)
{
	for (size_t i = 0; i < cmp->fresh->n_replicas; i++) {
		const struct disk_replica *re = &cmp->fresh->replicas[i];

		if (is_copy_of(partition_of(cmp, re), cmp->broker, re))
			keep(cmp->fresh, re, (struct replica_growth){ .is_copy = true });
	}
}

/* A replica that joined its ISR after the last request may have been reported during its copy. */
static bool *find_joined(const struct cluster *cl, const struct broker *br)
{
	const struct disks *last = br->disks;
	bool *has_joined = mem_array(last->n_replicas + 1, sizeof(*has_joined));
	wall_ms asked = { br->disks_seen.ms - last->round_trip };
	uint64_t position = last->earlier_position;
	const struct transition *tr;

	while ((tr = transitions_next(&cl->transitions, &position))) {
		bool is_join = tr->kind == TRANSITION_ISR &&
			ids_has(tr->after.ids, tr->after.n_ids, br->id) &&
			!ids_has(tr->before.ids, tr->before.n_ids, br->id);

		if (!is_join || tr->at.ms <= asked.ms)
			continue;
		const struct disk_replica *re =
			disks_replica(last, tr->topic, tr->partition, false);

		if (re)
			has_joined[re - last->replicas] = true;
	}
	return has_joined;
}

void rates_take_sizes(
	const struct cluster *cl, const struct broker *br, struct disks *fresh, mono_ms seen)
{
	const struct disks *last = br->disks;
	struct size_comparison cmp = { .cl = cl, .broker = br->id, .last = last, .fresh = fresh };

	fresh->seen = seen;
	fresh->position = cl->transitions.end;
	if (!last)
		return;
	fresh->earlier_position = last->position;
	fresh->copy_speed.highest = last->copy_speed.highest;
	if (last->was_unreachable || last->broker_returned.ms || seen.ms < last->seen.ms) {
		mark_copies(&cmp);
		return;
	}
	fresh->apart = mono_since(seen, last->seen);
	if (last->probed.ms)
		cmp.probed_after = last->probed.ms - br->disks_seen.ms;
	fresh->n_samples = last->n_samples;
	if (fresh->apart >= SHORTEST_SAMPLE_MS && fresh->n_samples < DISK_SAMPLES)
		fresh->n_samples++;
	fresh->idle = last->idle;
	gauge_add(&fresh->idle, 0, fresh->apart);
	cmp.has_joined = find_joined(cl, br);
	sample_replicas(&cmp);
	mem_free(&cmp.has_joined);
	measure_copies(&cmp);
	if (br->under_followers > 0)
		measure_backfill(&cmp);
}

/* ---- between two reports ---- */

/* A replica that rests gets a gauge too, so that its first writes aren't spread over a minute. */
static struct replica_growth *growth_need(
	struct disks *ds, const struct disk_replica *re, mono_ms seen)
{
	size_t at;

	if (is_growing(ds, re, &at))
		return &ds->growing[at];
	struct replica_growth growth = { .at = (uint32_t)(re - ds->replicas), .gauge = ds->idle };

	retention_excuse(&growth.retention, seen);
	array_push(ds->growing, ds->n_growing, ds->cap_growing);
	memmove(&ds->growing[at + 1], &ds->growing[at], (ds->n_growing - 1 - at) * sizeof(growth));
	ds->growing[at] = growth;
	return &ds->growing[at];
}

void rates_take_gain(struct disks *ds, const struct disk_replica *re, int64_t gain, mono_ms seen)
{
	struct replica_growth *growth = growth_need(ds, re, seen);
	dur_ms after = dur_sooner(mono_since(seen, ds->seen), INT32_MAX);

	gauge_add(&growth->gauge, gain, after - growth->updated_after);
	add_sample(growth, gain, after - growth->updated_after);
	growth->updated_after = (int32_t)after;
	growth->is_resting = gain == 0 && !gauge_has_risen(&growth->gauge, WINDOW_RECENT);
}
