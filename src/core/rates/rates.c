/* SPDX-License-Identifier: Apache-2.0 */
#include "core/rates/rates.h"

#include "base/array.h"
#include "base/map.h"
#include "core/configs/retention.h"
#include "core/traffic/answers.h"

enum { TOGETHER_MS = 2000 }; /* a size and a range of offsets count as simultaneous */

static const struct rate unknown_rate = { -1, false };

/* ---- samples ---- */

static const struct replica_growth *growth_find(
	const struct disks *ds, const struct disk_replica *re)
{
	size_t place = (size_t)(re - ds->replicas);
	size_t at = lower_bound(i, ds->n_growing, ds->growing[i].at < place);

	return at < ds->n_growing && ds->growing[at].at == place ? &ds->growing[at] : NULL;
}

bool replica_is_copy(const struct cluster *cl, int32_t broker, const struct disk_replica *re)
{
	const struct partition *pt = cluster_partition_find(cl, re->topic, re->partition);

	return re->is_future ||
		(pt && (pt->flags & PT_KNOWN) && !ids_has(pt->isr, pt->n_isr, broker));
}

/* `was` is the same replica in the broker's last answer, or NULL. */
static void sample_replica(const struct cluster *cl, const struct broker *br,
	const struct disk_replica *was, struct disks *fresh, const struct disk_replica *re)
{
	const struct replica_growth *old = was ? growth_find(br->disks, was) : NULL;
	int64_t gain = larger(re->size_bytes, 0) - (was ? larger(was->size_bytes, 0) : 0);

	if (!old && gain == 0)
		return;
	struct replica_growth growth =
		old ? *old : (struct replica_growth){ .gauge = br->disks->idle };

	growth.at = (uint32_t)(re - fresh->replicas);
	growth.is_copy = replica_is_copy(cl, br->id, re);
	growth.has_shrunk |= gain < 0;
	/* A copy is faster than the producers, so its samples say nothing about them. */
	if (!was || (old && old->is_copy && !growth.is_copy))
		growth.gauge = (struct rate_gauge){ 0 };
	else if (gain >= 0)
		gauge_add(&growth.gauge, gain, fresh->apart);
	if (gain != 0 || gauge_rate(&growth.gauge) > 0 || growth.gauge.amounts[1] > 0)
		*array_push(fresh->growing, fresh->n_growing, fresh->cap_growing) = growth;
}

static bool is_before(const struct disk_replica *a, const struct disk_replica *b)
{
	return a->partition < b->partition ||
		(a->partition == b->partition && a->is_future < b->is_future);
}

void rates_take_sizes(
	const struct cluster *cl, const struct broker *br, struct disks *fresh, mono_ms seen)
{
	const struct disks *old = br->disks;
	const struct disk_replica *was = NULL;
	size_t n_left = 0;

	fresh->seen = seen;
	if (!old || old->was_unreachable || old->broker_returned.ms || seen.ms < old->seen.ms)
		return;
	fresh->apart = mono_since(seen, old->seen);
	fresh->idle = old->idle;
	gauge_add(&fresh->idle, 0, fresh->apart);
	for (size_t i = 0; i < fresh->n_replicas; i++) {
		const struct disk_replica *re = &fresh->replicas[i];

		if (i == 0 || re->topic != re[-1].topic)
			was = disks_topic(old, re->topic, &n_left);
		for (; n_left > 0 && is_before(was, re); n_left--)
			was++;
		sample_replica(cl, br, n_left > 0 && !is_before(re, was) ? was : NULL, fresh, re);
	}
}

/* ---- bytes that retention hides ---- */

/* If Kafka deletes a segment between the two requests, this ratio is too low. */
static void pair_size(const struct traffic *tr, const struct broker *br, struct partition_log *log,
	const struct disk_replica *re)
{
	dur_ms apart = br->disks_seen.ms - log->measured.at.ms;
	int64_t n = log->range.end - log->range.start;

	if (log->range.start < 0 || n <= 0 || apart < -TOGETHER_MS || apart > TOGETHER_MS ||
		tr->round != tr->n_rounds)
		return;
	log->bytes_per_offset[tr->round % 2] = (float)re->size_bytes / (float)n;
}

static double records_rate(const struct traffic *tr, const struct partition_log *log)
{
	return log && log->sampled == tr->logs_round ? gauge_rate(&log->written) : -1;
}

/* A sample hides a deletion only if the broker deletes about as often as kafops samples. */
static double hidden_rate(const struct cluster *cl, const struct broker *br,
	const struct replica_growth *growth, const struct partition_log *log)
{
	dur_ms window = 2 * dur_longer(br->disks->apart, GAUGE_PART_MS);
	float size = log->bytes_per_offset[log->bytes_per_offset[1] > log->bytes_per_offset[0]];

	if (growth->is_copy || size <= 0 || records_rate(cl->traffic, log) < 0 ||
		br->disks_seen.ms - log->trimmed.ms > window ||
		(retention_check_interval(br) > window && gauge_rate(&growth->gauge) >= 0))
		return -1;
	return records_rate(cl->traffic, log) * (double)size;
}

void rates_update(const struct cluster *cl, const struct broker *br)
{
	struct disks *ds = br->disks;

	ds->led_per_s = ds->written_per_s = 0;
	for (size_t i = 0; i < ds->n_growing; i++) {
		struct replica_growth *growth = &ds->growing[i];
		const struct disk_replica *re = &ds->replicas[growth->at];
		const struct topic *tp = cluster_topic_find(cl, re->topic);
		const struct partition *pt = topic_partition_find(tp, re->partition);
		struct partition_log *log = log_find(cl->traffic, re->topic, re->partition);
		bool leads = !re->is_future && live_leader(pt) == br->id;

		if (log && leads && log->trimmed.ms && !retention_of(tp, br).compacts &&
			!topic_is_tiered(tp))
			pair_size(cl->traffic, br, log, re);
		double hidden = log ? hidden_rate(cl, br, growth, log) : -1;

		growth->is_estimate =
			hidden >= 0 || (growth->has_shrunk && retention_of(tp, br).compacts);
		growth->per_s = (float)(hidden >= 0 ? hidden : gauge_rate(&growth->gauge));
		ds->written_per_s += growth->per_s > 0 ? (double)growth->per_s : 0;
		ds->led_per_s += leads && growth->per_s > 0 ? (double)growth->per_s : 0;
	}
	forecast_dirs(cl, br);
}

/* ---- rates ---- */

bool broker_has_rates(const struct broker *br)
{
	return br && br->up && br->disks && br->disks_fact.know == KNOW_PRESENT &&
		br->link.state != LINK_FAILED && gauge_rate(&br->disks->idle) >= 0;
}

struct rate rate_of_replica(const struct broker *br, const struct disk_replica *re)
{
	const struct replica_growth *growth = re ? growth_find(br->disks, re) : NULL;

	if (!re || !broker_has_rates(br))
		return unknown_rate;
	return growth ? (struct rate){ (double)growth->per_s, growth->is_estimate }
		      : (struct rate){ 0 };
}

static struct rate leader_rate(
	const struct cluster *cl, const struct topic *tp, const struct partition *pt)
{
	const struct broker *br = cluster_broker_find(cl, live_leader(pt));

	if (pt->flags & PT_OFFLINE)
		return (struct rate){ 0 };
	return br ? rate_of_replica(br, disks_replica(br->disks, tp->name, pt->id, false))
		  : unknown_rate;
}

/* Each of the two sources can show alone that nothing is written. */
static struct rate partition_rate(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, bool of_records)
{
	struct rate bytes = leader_rate(cl, tp, pt);

	if (!of_records && bytes.per_s >= 0)
		return bytes;
	double records = records_rate(cl->traffic, traffic_log(cl->traffic, tp->name, pt->id));

	if (records >= 0)
		return of_records || records <= 0 ? (struct rate){ records, false } : unknown_rate;
	return bytes.per_s > 0 ? unknown_rate : bytes;
}

static struct rate sum_of(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, bool of_records)
{
	struct rate sum = tp->n_parts > 0 ? (struct rate){ 0 } : unknown_rate;

	for (size_t i = 0; i < (pt ? 1 : tp->n_parts); i++) {
		struct rate one = partition_rate(cl, tp, pt ? pt : &tp->parts[i], of_records);

		if (one.per_s < 0)
			return unknown_rate;
		sum = (struct rate){ sum.per_s + one.per_s, sum.is_estimate || one.is_estimate };
	}
	return sum;
}

struct rate rate_of_bytes(
	const struct cluster *cl, const struct topic *tp, const struct partition *pt)
{
	return sum_of(cl, tp, pt, false);
}

struct rate rate_of_records(
	const struct cluster *cl, const struct topic *tp, const struct partition *pt)
{
	return sum_of(cl, tp, pt, true);
}

bool rates_are_pending(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (br->up && br->disks_fact.know == KNOW_PRESENT &&
			gauge_rate(&br->disks->idle) < 0)
			return true;
	}
	return false;
}

wall_ms rates_seen(const struct cluster *cl)
{
	wall_ms oldest = { 0 };

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (broker_has_rates(cl->brokers[i]) &&
			(!oldest.ms || cl->brokers[i]->disks_seen.ms < oldest.ms))
			oldest = cl->brokers[i]->disks_seen;
	return oldest;
}

dur_ms dir_until_full(const struct broker *br, const struct disk_dir *dir, wall_ms now)
{
	if (!broker_has_rates(br) || dir->error || dir->until_full < 0)
		return -1;
	return dir->until_full == NEVER_MS
		? NEVER_MS
		: dur_longer(dir->until_full - dur_longer(now.ms - br->disks_seen.ms, 0), 0);
}

bool dir_is_filling(const struct broker *br, const struct disk_dir *dir)
{
	dur_ms left = dir_until_full(br, dir, br->disks_seen);

	return left >= 0 && left < FILLING_MS;
}

const char **rates_unread_topics(const struct cluster *cl, size_t *n)
{
	struct map *seen = map_new();
	const char **topics = NULL;
	size_t cap = 0;

	*n = 0;
	for (size_t b = 0; b < cl->n_brokers; b++) {
		const struct disks *ds = cl->brokers[b]->disks;

		for (size_t i = 0; ds && i < ds->n_growing; i++) {
			const struct topic *tp =
				cluster_topic_find(cl, ds->replicas[ds->growing[i].at].topic);

			if (tp && !tp->config_asked.ms && !map_set(seen, tp->name, seen))
				*array_push(topics, *n, cap) = tp->name;
		}
	}
	map_free(&seen, NULL);
	return topics;
}
