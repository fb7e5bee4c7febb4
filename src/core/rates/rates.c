/* SPDX-License-Identifier: Apache-2.0 */
#include "core/rates/rates.h"

#include "base/array.h"
#include "base/map.h"
#include "core/configs/retention.h"
#include "core/traffic/answers.h"

enum { TOGETHER_MS = 2000 }; /* a size and a range of offsets count as simultaneous */

static const struct rate unknown_rate = { -1, false };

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

/* The last round has read the end of the log, or was narrow and has left it out. */
static bool is_sampled(const struct traffic *tr, const struct partition_log *log)
{
	return log && log->sampled >= tr->logs_round;
}

/* A sample hides a deletion only if the broker deletes about as often as kafops samples. */
static bool is_growth_hidden(const struct broker *br, const struct replica_growth *growth,
	const struct partition_log *log)
{
	dur_ms window = 2 * dur_longer(br->disks->apart, GAUGE_PART_MS);
	bool was_trimmed = br->disks_seen.ms - log->trimmed.ms <= window;

	if (growth->is_copy || !was_trimmed)
		return false;
	return retention_check_interval(br) <= window ||
		gauge_rate(&growth->gauge, WINDOW_RECENT) < 0;
}

/* By the sizes of the replica, or by its records if retention hides the growth. */
static double bytes_per_s(const struct replica_growth *growth, const struct partition_log *log,
	enum rate_window window)
{
	double records = log ? log_rate(log, window) : -1;

	if (growth->record_bytes > 0 && records >= 0)
		return records * (double)growth->record_bytes;
	return gauge_rate(&growth->gauge, window);
}

void rates_update(const struct cluster *cl, const struct broker *br)
{
	struct disks *ds = br->disks;
	const struct topic_logs *logs = NULL;
	const struct topic *tp = NULL;
	const char *topic = NULL;

	ds->led_per_s = ds->written_per_s = 0;
	for (size_t i = 0; i < ds->n_growing; i++) {
		struct replica_growth *growth = &ds->growing[i];

		if (growth->is_resting)
			continue;
		const struct disk_replica *re = &ds->replicas[growth->at];

		if (re->topic != topic) {
			topic = re->topic;
			tp = cluster_topic_find(cl, topic);
			logs = logs_find(cl->traffic, topic);
		}
		const struct partition *pt = topic_partition_find(tp, re->partition);
		struct partition_log *log = logs_partition(logs, re->partition);
		bool leads = !re->is_future && live_leader(pt) == br->id;

		if (log && leads && log->trimmed.ms && !retention_of(tp, br).compacts &&
			!topic_is_tiered(tp))
			pair_size(cl->traffic, br, log, re);
		bool has_records =
			is_sampled(cl->traffic, log) && log_rate(log, WINDOW_RECENT) >= 0;

		growth->record_bytes = 0;
		if (has_records && is_growth_hidden(br, growth, log))
			growth->record_bytes = log->bytes_per_offset[log->bytes_per_offset[1] >
				log->bytes_per_offset[0]];
		growth->is_estimate = growth->record_bytes > 0 ||
			(growth->has_shrunk && retention_of(tp, br).compacts);
		growth->per_s = (float)bytes_per_s(growth, log, WINDOW_RECENT);
		ds->written_per_s += growth->per_s > 0 ? (double)growth->per_s : 0;
		ds->led_per_s += leads && growth->per_s > 0 ? (double)growth->per_s : 0;
	}
	forecast_dirs(cl, br);
}

/* ---- rates ---- */

bool broker_has_rates(const struct broker *br)
{
	return br && br->up && br->disks && br->disks_fact.know == KNOW_PRESENT &&
		cluster_broker_accepts(br) != KNOW_ABSENT &&
		gauge_rate(&br->disks->idle, WINDOW_RECENT) >= 0;
}

struct rate rate_of_replica(const struct broker *br, const struct disk_replica *re)
{
	const struct replica_growth *growth = re ? replica_growth_find(br->disks, re) : NULL;

	if (!re || !broker_has_rates(br))
		return unknown_rate;
	return growth ? (struct rate){ (double)growth->per_s, growth->is_estimate }
		      : (struct rate){ 0 };
}

/* Only WINDOW_RECENT claims to be the present. The other windows outlast a lost connection. */
static struct rate rate_on(
	const struct cluster *cl, struct replica_name name, enum rate_window window)
{
	const struct broker *br = cluster_broker_find(cl, name.broker);

	if (!br || !br->disks || gauge_rate(&br->disks->idle, window) < 0)
		return unknown_rate;
	const struct disk_replica *re = disks_replica(br->disks, name.topic, name.partition, false);

	if (!re || window == WINDOW_RECENT)
		return rate_of_replica(br, re);
	const struct replica_growth *growth = replica_growth_find(br->disks, re);
	const struct partition_log *log = NULL;

	if (!growth)
		return (struct rate){ 0 };
	if (growth->is_copy)
		return unknown_rate;
	if (growth->is_estimate)
		log = traffic_log(cl->traffic, name.topic, name.partition);
	return (struct rate){ bytes_per_s(growth, log, window), growth->is_estimate };
}

/* A leader that has just been copied or restarted has no rate yet, but its followers may. */
static struct rate rate_by_sizes(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, enum rate_window window)
{
	struct replica_name name = { tp->name, pt->id, live_leader(pt) };

	if (pt->flags & PT_OFFLINE)
		return (struct rate){ 0 };
	struct rate rate = rate_on(cl, name, window);

	if (window == WINDOW_RECENT) /* lists agree with the leader's own figures */
		return rate;
	for (size_t i = 0; i < pt->n_isr && rate.per_s < 0; i++) {
		name.broker = pt->isr[i];
		rate = rate_on(cl, name, window);
	}
	return rate;
}

/* Each of the two sources can show alone that nothing is written. */
static struct rate partition_rate(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, enum rate_window window, bool of_records)
{
	struct rate bytes = rate_by_sizes(cl, tp, pt, window);

	if (!of_records && bytes.per_s >= 0)
		return bytes;
	const struct partition_log *log = traffic_log(cl->traffic, tp->name, pt->id);
	double records = is_sampled(cl->traffic, log) ? log_rate(log, window) : -1;

	if (records >= 0)
		return of_records || records <= 0 ? (struct rate){ records, false } : unknown_rate;
	return bytes.per_s > 0 ? unknown_rate : bytes;
}

static struct rate sum_of(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, enum rate_window window, bool of_records)
{
	struct rate sum = tp->n_parts > 0 ? (struct rate){ 0 } : unknown_rate;

	for (size_t i = 0; i < (pt ? 1 : tp->n_parts); i++) {
		struct rate one =
			partition_rate(cl, tp, pt ? pt : &tp->parts[i], window, of_records);

		if (one.per_s < 0)
			return unknown_rate;
		sum = (struct rate){ sum.per_s + one.per_s, sum.is_estimate || one.is_estimate };
	}
	return sum;
}

struct rate rate_of_bytes(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, enum rate_window window)
{
	return sum_of(cl, tp, pt, window, false);
}

struct rate rate_of_records(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, enum rate_window window)
{
	return sum_of(cl, tp, pt, window, true);
}

int64_t rate_whole(double per_s)
{
	if (per_s < 0)
		return -1;
	return per_s < (double)INT64_MAX ? (int64_t)(per_s + 0.5) : INT64_MAX;
}

int64_t broker_copy_speed(const struct broker *br)
{
	bool is_measured = br->disks && br->disks->copy_speed.highest > 0;

	return is_measured ? br->disks->copy_speed.highest : -1;
}

const struct broker *rates_missing_leader(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (br->up && br->leaders > 0 && !broker_has_rates(br))
			return br;
	}
	return NULL;
}

double cluster_inflow(const struct cluster *cl)
{
	double sum = 0;

	if (rates_missing_leader(cl) || !rates_seen(cl).ms)
		return -1;
	for (size_t i = 0; i < cl->n_brokers; i++)
		if (broker_has_rates(cl->brokers[i]))
			sum += cl->brokers[i]->disks->led_per_s;
	return sum;
}

/* Visits only the replicas that grow, so idle topics cost nothing. */
static void add_led_rates(const struct cluster *cl, const struct broker *br, struct rate *of_topic)
{
	const char *topic = NULL;
	bool is_listed = false;
	size_t at = 0;

	for (size_t i = 0; i < br->disks->n_growing; i++) {
		const struct replica_growth *growth = &br->disks->growing[i];
		const struct disk_replica *re = &br->disks->replicas[growth->at];

		if (growth->is_resting || growth->per_s <= 0 || re->is_future)
			continue;
		if (re->topic != topic)
			at = cluster_topic_place(cl, re->topic, &is_listed);
		topic = re->topic;
		if (!is_listed ||
			live_leader(topic_partition_find(cl->topics[at], re->partition)) != br->id)
			continue;
		of_topic[at].per_s += (double)growth->per_s;
		of_topic[at].is_estimate |= growth->is_estimate;
	}
}

struct rate *topic_inflows(const struct cluster *cl)
{
	struct rate *of_topic = mem_array(cl->n_topics + 1, sizeof(*of_topic));

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (broker_has_rates(cl->brokers[i]))
			add_led_rates(cl, cl->brokers[i], of_topic);
	return of_topic;
}

bool rates_are_pending(const struct cluster *cl)
{
	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (br->up && br->disks_fact.know == KNOW_PRESENT &&
			gauge_rate(&br->disks->idle, WINDOW_RECENT) < 0)
			return true;
	}
	return false;
}

wall_ms rates_seen(const struct cluster *cl)
{
	wall_ms oldest = { 0 };

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		if (!broker_has_rates(br))
			continue;
		wall_ms seen = br->disks_seen;

		if (!br->disks->is_outdated)
			seen = wall_latest(seen, br->disks->probed);
		if (!oldest.ms || seen.ms < oldest.ms)
			oldest = seen;
	}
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
			if (ds->growing[i].is_resting)
				continue;
			const struct topic *tp =
				cluster_topic_find(cl, ds->replicas[ds->growing[i].at].topic);

			if (tp && !tp->config_asked.ms && !map_set(seen, tp->name, seen))
				*array_push(topics, *n, cap) = tp->name;
		}
	}
	map_free(&seen, NULL);
	return topics;
}

/* ---- the sample for a plan ---- */

static dur_ms sample_time_of(const struct broker *br)
{
	return br->disks ? gauge_time(&br->disks->idle, WINDOW_SAMPLE) : 0;
}

/* Prefers a broker that has reported no sizes at all. */
const struct broker *rates_unsampled_broker(const struct cluster *cl)
{
	const struct broker *found = NULL;

	for (size_t i = 0; i < cl->n_brokers && (!found || found->disks); i++)
		if (cl->brokers[i]->up && sample_time_of(cl->brokers[i]) < SAMPLE_LEAST_MS)
			found = cl->brokers[i];
	return found;
}

dur_ms rates_sample_time(const struct cluster *cl)
{
	dur_ms least = -1;

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->up)
			least = dur_sooner(least, sample_time_of(cl->brokers[i]));
	return least < SAMPLE_LEAST_MS ? 0 : least;
}

void rates_restart_sample(struct cluster *cl)
{
	void *value;

	for (size_t b = 0; b < cl->n_brokers; b++) {
		struct disks *ds = cl->brokers[b]->disks;

		if (!ds)
			continue;
		gauge_restart_sample(&ds->idle);
		for (size_t i = 0; i < ds->n_growing; i++)
			gauge_restart_sample(&ds->growing[i].gauge);
	}
	for (struct map_iter it = map_iter(cl->traffic->logs); map_next(&it, NULL, &value);) {
		const struct topic_logs *logs = value;

		for (size_t i = 0; i < logs->n; i++)
			gauge_restart_sample(&logs->v[i]->written);
	}
}
