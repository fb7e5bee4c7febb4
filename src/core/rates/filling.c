/* SPDX-License-Identifier: Apache-2.0 */
/* Forecasts how far the replicas of a log dir will still grow. */
#include <math.h>
#include <stdlib.h>

#include "base/array.h"
#include "base/str.h"
#include "core/rates/rates.h"
#include "core/traffic/answers.h"

/* ---- the size of one replica ---- */

static double least(double a, double b)
{
	return a < b ? a : b;
}

static double written_in(double per_s, dur_ms time)
{
	return time == NEVER_MS ? HUGE_VAL : per_s * (double)time / 1000;
}

/* What retention always keeps. */
static double kept_bytes(const struct retention *re, double per_s)
{
	return least(written_in(per_s, re->local.ms),
		re->local.bytes == NEVER_MS ? HUGE_VAL : (double)re->local.bytes);
}

/* Kafka deletes only whole segments, and only at its next check. */
static double extra_bytes(const struct retention *re, const struct broker *br, double per_s)
{
	return least((double)re->segment_bytes, written_in(per_s, re->segment_ms)) +
		written_in(per_s, retention_check_interval(br));
}

int64_t retention_peak(const struct retention *re, const struct broker *br, double per_s)
{
	double peak = kept_bytes(re, per_s) + extra_bytes(re, br, per_s);

	if (re->local.ms < 0 || re->local.bytes < 0)
		return -1;
	return peak < (double)NEVER_MS / 2 ? (int64_t)peak : NEVER_MS;
}

int64_t copy_final_size(const struct cluster *cl, const struct disk_replica *re)
{
	const struct disk_replica *source = cluster_disk_replica(cl,
		live_leader(cluster_partition_find(cl, re->topic, re->partition)), re->topic,
		re->partition, false, NULL);

	return source ? source->size_bytes : -1;
}

/* ---- the future of a log dir ---- */

/* A replica grows at this rate until it has taken `room`. */
struct rise {
	double per_s, room;
};

struct dir_future {
	struct rise *v;
	size_t n, cap;
	/* The replicas that retention holds. Some are above their mean size, and some below. */
	struct rise held;
	double written;
	bool lacks_limits;
};

static void add_rise(struct dir_future *future, double per_s, double room)
{
	if (per_s > 0 && room > 0)
		*array_push(future->v, future->n, future->cap) = (struct rise){ per_s, room };
}

/* If the log's start is unknown, the alarm is late rather than false. */
static void add_limited(struct dir_future *future, const struct cluster *cl,
	const struct broker *br, const struct replica_growth *growth,
	const struct retention *limits)
{
	const struct disk_replica *re = &br->disks->replicas[growth->at];
	const struct partition_log *log = traffic_log(cl->traffic, re->topic, re->partition);
	double per_s = (double)growth->per_s, size = (double)re->size_bytes;
	double kept = kept_bytes(limits, per_s), extra = extra_bytes(limits, br, per_s);

	if (!growth->has_shrunk && log && log->range.start == 0) {
		add_rise(future, per_s, kept + extra - size);
	} else if (size < kept) { /* retention deletes at the mean rate of the past */
		add_rise(future, per_s - size / written_in(1, limits->local.ms),
			kept + extra / 2 - size);
	} else {
		future->held.per_s += per_s;
		future->held.room += extra / 2 - least(size - kept, extra);
	}
}

static void add_replica(struct dir_future *future, const struct cluster *cl,
	const struct broker *br, const struct replica_growth *growth)
{
	const struct disk_replica *re = &br->disks->replicas[growth->at];
	struct retention limits = retention_of(cluster_topic_find(cl, re->topic), br);
	double per_s = (double)growth->per_s, size = (double)re->size_bytes;

	future->written += per_s;
	if (growth->is_copy) {
		add_rise(future, per_s, (double)copy_final_size(cl, re) - size);
	} else if (retention_peak(&limits, br, per_s) < 0) {
		future->lacks_limits = true;
		add_rise(future, per_s, HUGE_VAL);
	} else if (limits.compacts && retention_peak(&limits, br, per_s) == NEVER_MS) {
		/* The cleaner starts when half of the log is new. */
		add_rise(future, per_s,
			growth->has_shrunk ? 0 : size + (double)limits.segment_bytes);
	} else {
		add_limited(future, cl, br, growth, &limits);
	}
}

static int rise_cmp(const void *a, const void *b)
{
	const struct rise *x = a, *y = b;

	return (x->room / x->per_s > y->room / y->per_s) -
		(x->room / x->per_s < y->room / y->per_s);
}

static double sum_of_rates(const struct dir_future *future)
{
	double sum = 0;

	for (size_t i = 0; i < future->n; i++)
		sum += future->v[i].per_s;
	return sum;
}

/* The rate falls each time a replica reaches its limit. */
static dur_ms time_to_take(struct dir_future *future, double bytes)
{
	double per_s = sum_of_rates(future);

	if (future->n > 1)
		qsort(future->v, future->n, sizeof(*future->v), rise_cmp);
	for (size_t i = 0; i < future->n && per_s > 0; i++) {
		if (bytes / per_s <= future->v[i].room / future->v[i].per_s)
			return time_of(bytes / per_s);
		bytes -= future->v[i].room;
		per_s -= future->v[i].per_s;
	}
	return NEVER_MS;
}

static void forecast_dir(struct disk_dir *dir, struct dir_future *future)
{
	int64_t room = disk_dir_space(dir).usable;

	dir->growth_per_s = sum_of_rates(future);
	dir->may_fill =
		room >= 0 && written_in(future->written, (dur_ms)2 * FILLING_MS) > (double)room;
	add_rise(future, future->held.per_s, future->held.room);
	dir->until_full =
		room < 0 || future->lacks_limits ? -1 : time_to_take(future, (double)room);
}

void forecast_dirs(const struct cluster *cl, const struct broker *br)
{
	const struct disks *ds = br->disks;
	struct dir_future *futures = mem_array(ds->n_dirs + 1, sizeof(*futures));

	for (size_t i = 0; i < ds->n_growing; i++)
		if (ds->growing[i].per_s > 0)
			add_replica(&futures[ds->replicas[ds->growing[i].at].dir], cl, br,
				&ds->growing[i]);
	for (size_t i = 0; i < ds->n_dirs; i++) {
		forecast_dir(&ds->dirs[i], &futures[i]);
		mem_free(&futures[i].v);
	}
	mem_free(&futures);
}
