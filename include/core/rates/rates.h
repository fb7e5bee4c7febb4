/* SPDX-License-Identifier: Apache-2.0 */
/*
 * How fast topics are written and disks fill. Bytes come from the sizes in the log dirs, and
 * records from the ends that rounds sample. A log that shrinks gives no sample, so no rate is
 * negative. The model keeps one gauge for each replica, and one for the end of each partition.
 */
#ifndef CORE_RATES_RATES_H
#define CORE_RATES_RATES_H

#include "core/configs/retention.h"

enum { FILLING_MS = 24 * 60 * 60 * 1000 };
/* The sample for a plan by traffic: by default, and at least. */
enum { SAMPLE_DEFAULT_MS = 30000, SAMPLE_LEAST_MS = 8000 };

struct rate {
	double per_s;     /* -1: unknown */
	bool is_estimate; /* retention or compaction has hidden some bytes */
};

/* What producers write to a partition, or with `pt` NULL to the whole topic. */
struct rate rate_of_bytes(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, enum rate_window window);
struct rate rate_of_records(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, enum rate_window window);
/* For sums with sizes and throttles. -1 stays -1. */
int64_t rate_whole(double per_s);

/* The rates of replicas, brokers and log dirs are those of WINDOW_RECENT. */
struct rate rate_of_replica(const struct broker *br, const struct disk_replica *re);
/* The replica grows as fast as it is copied, not as producers write. */
bool disk_replica_is_copy(const struct cluster *cl, int32_t broker, const struct disk_replica *re);
/* False: the rates in br->disks and in its log dirs are unknown. */
bool broker_has_rates(const struct broker *br);
/* A live broker that leads partitions and has no rates, or NULL. */
const struct broker *rates_missing_leader(const struct cluster *cl);
/* The bytes per second that producers write to the cluster. -1: unknown. */
double cluster_inflow(const struct cluster *cl);
/* The same for each of cl->topics, without the leaders that have no rates. The caller frees it. */
struct rate *topic_inflows(const struct cluster *cl);
/* Some broker reports its log dirs, but hasn't done so for long enough. */
bool rates_are_pending(const struct cluster *cl);
/* The oldest report that the rates come from. {0}: there is none. */
wall_ms rates_seen(const struct cluster *cl);
/* Until the log dir is full at the present rates. -1: unknown. NEVER_MS: it doesn't fill. */
dur_ms dir_until_full(const struct broker *br, const struct disk_dir *dir, wall_ms now);
/* It will be full within FILLING_MS. */
bool dir_is_filling(const struct broker *br, const struct disk_dir *dir);
/* The topics that grow and whose config is not read yet. The caller frees the array. */
const char **rates_unread_topics(const struct cluster *cl, size_t *n);

/* The highest rate at which the broker has received new replicas without a throttle, or -1. */
int64_t broker_copy_speed(const struct broker *br);

/* A live broker whose WINDOW_SAMPLE is under SAMPLE_LEAST_MS, or NULL. */
const struct broker *rates_unsampled_broker(const struct cluster *cl);
/* The shortest WINDOW_SAMPLE of a live broker. 0: it is under SAMPLE_LEAST_MS. */
dur_ms rates_sample_time(const struct cluster *cl);

/* NULL: the replica's gauge is ds->idle. */
const struct replica_growth *replica_growth_find(
	const struct disks *ds, const struct disk_replica *re);

/* For the model. Call the first before `fresh` replaces br->disks, and the second afterwards. */
void rates_take_sizes(
	const struct cluster *cl, const struct broker *br, struct disks *fresh, mono_ms seen);
void rates_update(const struct cluster *cl, const struct broker *br);
/* The replica has grown by `gain` since its size was last reported. */
void rates_take_gain(struct disks *ds, const struct disk_replica *re, int64_t gain, mono_ms seen);
void rates_restart_sample(struct cluster *cl);

/* ---- the forecast ---- */

struct next_step;

/* The largest size of a replica that grows at this rate, with the special values of a limit. */
int64_t retention_peak(const struct retention *re, const struct broker *br, double per_s);
/* The same with all that is known about this replica. */
int64_t replica_peak(
	const struct cluster *cl, const struct broker *br, struct replica_growth growth);
/* A copy grows until it has the size of its leader. -1: unknown. */
int64_t copy_final_size(const struct cluster *cl, const struct disk_replica *re);
/* The bytes of the replicas that moves take out of the log dir. */
int64_t dir_leaving_bytes(
	const struct cluster *cl, const struct broker *br, const struct disk_dir *dir);
/* Retention doesn't hold the log, so it grows as measured. `growth` may be NULL. */
bool replica_is_overdue(const struct replica_growth *growth);
/* Searches for the records that expire soon. The round must have the ranges of the logs. */
void query_dates(struct next_step *ns);
/* Sets the growth of each log dir, the time until it is full, and its alarm. */
void forecast_dirs(const struct cluster *cl, const struct broker *br);

#endif
