/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of the disk forecast share. */
#ifndef CORE_RATES_RATES_PARTS_H
#define CORE_RATES_RATES_PARTS_H

#include <math.h>

#include "core/rates/rates.h"

static inline double least(double a, double b)
{
	return a < b ? a : b;
}

static inline double most(double a, double b)
{
	return a > b ? a : b;
}

static inline double written_in(double per_s, dur_ms time)
{
	return time == NEVER_MS ? HUGE_VAL : per_s * (double)time / 1000;
}

/* ---- ceiling.c ---- */

/* What a forecast reads of one replica. It moves along the replicas of a broker. */
struct growing_log {
	const struct cluster *cl;
	const struct broker *br;
	dur_ms check_interval;

	const struct topic *tp;
	struct retention limits;
	bool is_tiered;
	const struct topic_logs *logs;

	struct replica_growth *growth;
	const struct disk_replica *re;
	struct partition_log *offsets; /* may be NULL */
	double size, per_s;
};

struct growing_log growing_log_begin(const struct cluster *cl, const struct broker *br);
void growing_log_move(struct growing_log *log, struct replica_growth *growth);
bool log_limits_are_known(const struct growing_log *log);
bool log_has_time_limit(const struct growing_log *log);
/* The size at which a segment is closed, at this rate. */
double segment_size(const struct retention *limits, double per_s);

/* The future of a replica at one rate. */
struct rise {
	const char *topic;
	double size, per_s;
	double most_bytes; /* a ceiling that doesn't depend on retention */

	struct retention_limits limits;
	dur_ms check_interval;
	double segment;
	double segment_share; /* that the replica has on top of its limit */
	bool is_held;         /* retention has begun to delete, or may have */
	bool is_in_step;      /* with the other replicas of its topic */
	double least_extra;   /* the bytes that it will soon have on top of its time limit */

	const struct partition_log *dated; /* NULL: the ages of its records are unknown */
	wall_ms now;
};

struct rise rise_of(const struct growing_log *log, double per_s);
/* Without retention. `most_bytes` may be HUGE_VAL. */
struct rise rise_up_to(const struct disk_replica *re, double per_s, double most_bytes);
/* How much larger the replica is after `time`. Only a held replica gives less than 0. */
double rise_after(const struct rise *rise, dur_ms time);
/* What is written, minus what retention deletes in the near future. */
double rise_net_rate(const struct rise *rise);

/* ---- in_step.c ---- */

/* Sets `is_in_step` of each growing replica. */
void mark_replicas_in_step(const struct cluster *cl, const struct broker *br);

/* ---- overdue.c ---- */

void judge_retention(const struct growing_log *log);
/* The replica has shrunk, or may be past its limits for a good reason. It gets two more checks. */
void retention_excuse(struct retention_watch *watch, mono_ms now);
/* A working retention has deleted all but a segment of the records with this age. */
dur_ms overdue_age(const struct growing_log *log);
/* False: a search for that age would probably read remote storage. */
bool may_have_old_records(const struct growing_log *log);

/* ---- dates.c ---- */

/* Keeps what the last round has found about the ages of the records. */
void dates_take(const struct growing_log *log);
bool log_lacks_dates(const struct growing_log *log);
/* The records from `from` on, of which the result is the share that is older than `to`. */
double dates_share_before(const struct partition_log *log, wall_ms from, wall_ms to, wall_ms now);
/* The share of all records that are older than `time`, which must not be before the first date. */
double dates_share_expired(const struct partition_log *log, wall_ms time, wall_ms now);

#endif
