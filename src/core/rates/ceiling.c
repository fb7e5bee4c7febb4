/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The future of one replica: it grows as measured, up to the lowest of its ceilings.
 *
 *   size limit   the limit
 *   time limit   the records that haven't expired by then, and the new ones
 *   compaction   the size at which the cleaner came last, and at least the records of its lag
 *
 * Retention also keeps a segment, and what is written until its next check. A replica that stays
 * above a ceiling has disproved it, and loses it.
 */
#include "core/rates/full_dirs.h"
#include "core/traffic/answers.h"
#include "rates_parts.h"

enum { CLEANER_PAUSE_MS = 15000 }; /* the default of log.cleaner.backoff.ms */

struct growing_log growing_log_begin(const struct cluster *cl, const struct broker *br)
{
	return (struct growing_log){
		.cl = cl, .br = br, .check_interval = retention_check_interval(br)
	};
}

void growing_log_move(struct growing_log *log, struct replica_growth *growth)
{
	const struct disk_replica *re = &log->br->disks->replicas[growth->at];

	if (!log->re || log->re->topic != re->topic) {
		log->tp = cluster_topic_find(log->cl, re->topic);
		log->limits = retention_of(log->tp, log->br);
		log->is_tiered = log->tp && topic_is_tiered(log->tp);
		log->logs = logs_find(log->cl->traffic, re->topic);
	}
	log->growth = growth;
	log->re = re;
	log->offsets = logs_partition(log->logs, re->partition);
	log->size = most((double)re->size_bytes, 0);
	log->per_s = (double)growth->per_s;
}

bool log_limits_are_known(const struct growing_log *log)
{
	return log->limits.local.ms >= 0 && log->limits.local.bytes >= 0;
}

bool log_has_time_limit(const struct growing_log *log)
{
	return log_limits_are_known(log) && (double)log->limits.local.ms < YEARS_MS;
}

double segment_size(const struct retention *limits, double per_s)
{
	return least((double)limits->segment_bytes, written_in(per_s, limits->segment_ms));
}

/* ---- compaction ---- */

/* Cleanings can begin a segment apart, and a report misses the last writes before one. */
static bool is_below_last_peak(const struct growing_log *log)
{
	const struct retention_watch *watch = &log->growth->retention;
	double margin = least(segment_size(&log->limits, log->per_s), (double)watch->peak / 2) +
		written_in(log->per_s, CLEANER_PAUSE_MS + log->br->disks->apart);

	return watch->is_cycling && log->size <= (double)watch->peak + margin;
}

/* By default, the cleaner starts when half of the closed segments are new. */
static double next_cleaning(const struct growing_log *log)
{
	double segment = segment_size(&log->limits, log->per_s);
	double latest = 2 *
		((double)log->growth->retention.peak + segment +
			written_in(log->per_s, CLEANER_PAUSE_MS));
	double uncleanable = written_in(log->per_s, compaction_lag(log->tp, log->br));

	if (log->size > latest)
		return HUGE_VAL;
	return most(2 * log->size, uncleanable) + segment;
}

/* ---- retention ---- */

/* The share of the present records that the time limit deletes within `time`. */
static double expiring_share(const struct rise *rise, dur_ms time)
{
	double limit = (double)rise->limits.ms;
	double progress = (double)time / most(limit + (double)rise->check_interval, 1);

	if (!rise->dated) /* assumes even writes in the past */
		return rise->is_held ? least(progress, 1) : 1;
	wall_ms oldest = { rise->now.ms - rise->limits.ms };
	wall_ms last = { oldest.ms + (dur_ms)(progress * limit) };

	return dates_share_before(rise->dated, oldest, last, rise->now);
}

static double time_ceiling(const struct rise *rise, dur_ms time)
{
	if (rise->limits.ms == NEVER_MS)
		return HUGE_VAL;
	double share = expiring_share(rise, time);
	double extra = rise->segment * rise->segment_share;

	if (share >= 1)
		return written_in(rise->per_s, rise->limits.ms + rise->check_interval) + extra;
	if (rise->is_held) /* its present size includes such an extra */
		extra = most(extra * share, rise->least_extra);
	return rise->size * (1 - share) + written_in(rise->per_s, time) + extra;
}

static double size_ceiling(const struct rise *rise)
{
	if (rise->limits.bytes == NEVER_MS)
		return HUGE_VAL;
	return (double)rise->limits.bytes + written_in(rise->per_s, rise->check_interval) +
		rise->segment * rise->segment_share;
}

/* ---- the rise ---- */

struct rise rise_up_to(const struct disk_replica *re, double per_s, double most_bytes)
{
	return (struct rise){ .topic = re->topic,
		.size = most((double)re->size_bytes, 0),
		.per_s = per_s,
		.most_bytes = most_bytes,
		.limits = { .ms = NEVER_MS, .bytes = NEVER_MS } };
}

/* The start of a tiered log is in remote storage, so it says nothing about the disk. */
static bool is_untrimmed(const struct growing_log *log)
{
	return !log->growth->has_shrunk && !log->is_tiered && log->offsets &&
		log->offsets->range.start == 0;
}

/*
 * What the replica can gain before its oldest segment expires. A follower may still have records
 * that its leader has deleted, so the rate gives a second estimate of the expired bytes.
 */
static double rest_of_segment(const struct rise *rise, double per_s)
{
	static const double certain_share = 0.95; /* the rate is an estimate */
	wall_ms oldest = { rise->now.ms - rise->limits.ms };
	double by_dates = rise->size * dates_share_expired(rise->dated, oldest, rise->now);
	double by_rate = rise->size - certain_share * written_in(per_s, rise->limits.ms);

	return most(rise->segment - most(by_dates, by_rate), 0);
}

static void add_retention(struct rise *rise, const struct growing_log *log)
{
	const struct partition_log *offsets = log->offsets;

	rise->limits.bytes = log->limits.local.bytes;
	if (log_has_time_limit(log))
		rise->limits.ms = log->limits.local.ms;
	rise->check_interval = log->check_interval;
	rise->segment = segment_size(&log->limits, rise->per_s);
	rise->is_held = !is_untrimmed(log);
	rise->is_in_step = log->growth->is_in_step;
	/* New logs fill their segments in step. Most old logs have drifted apart. */
	rise->segment_share = rise->is_held && !rise->is_in_step ? 0.5 : 1;
	if (offsets && offsets->dates && offsets->dates->n > 0)
		rise->dated = offsets;
	rise->now = log->br->disks_seen;
	if (rise->is_in_step && rise->dated && log_has_time_limit(log) && !log->is_tiered)
		rise->least_extra = rest_of_segment(rise, log->per_s);
}

struct rise rise_of(const struct growing_log *log, double per_s)
{
	struct rise rise = rise_up_to(log->re, per_s, HUGE_VAL);
	bool is_known = log_limits_are_known(log);
	bool has_retention =
		is_known && (log_has_time_limit(log) || log->limits.local.bytes != NEVER_MS);

	if (replica_is_overdue(log->growth))
		return rise;
	if ((log->limits.compacts || !is_known) && is_below_last_peak(log))
		rise.most_bytes = log->size;
	else if (has_retention)
		add_retention(&rise, log);
	else if (log->limits.compacts)
		rise.most_bytes = next_cleaning(log);
	return rise;
}

double rise_after(const struct rise *rise, dur_ms time)
{
	double by_retention = least(size_ceiling(rise), time_ceiling(rise, time));
	double room = least(rise->most_bytes, by_retention) - rise->size;
	double written = written_in(rise->per_s, time);

	if (room >= 0)
		return least(room, written);
	/* A slow log takes long to complete the segment after which Kafka deletes one. */
	return rise->is_held ? most(room, -written) : 0;
}

double rise_net_rate(const struct rise *rise)
{
	if (rise->size >= least(rise->most_bytes, size_ceiling(rise)))
		return 0;
	if (rise->is_held && rise->size >= (double)rise->limits.bytes)
		return 0;
	if (!rise->is_held || rise->limits.ms == NEVER_MS)
		return rise->per_s;
	dur_ms soon = dur_sooner(rise->limits.ms, DIR_ALARM_HORIZON_MS) / LOG_DATES + 1;
	double deleted = rise->size * expiring_share(rise, soon + rise->check_interval);

	return most(rise->per_s - deleted / written_in(1, soon + rise->check_interval), 0);
}

/* ---- for views and checks ---- */

int64_t retention_peak(const struct retention *re, const struct broker *br, double per_s)
{
	if (re->local.ms < 0 || re->local.bytes < 0)
		return -1;
	double peak = least(written_in(per_s, re->local.ms), (double)re->local.bytes) +
		segment_size(re, per_s) + written_in(per_s, retention_check_interval(br));

	return peak < (double)NEVER_MS / 2 ? (int64_t)peak : NEVER_MS;
}

int64_t replica_peak(
	const struct cluster *cl, const struct broker *br, struct replica_growth growth)
{
	enum { STEPS = 50 };
	struct growing_log log = growing_log_begin(cl, br);

	growing_log_move(&log, &growth);
	int64_t peak = retention_peak(&log.limits, br, log.per_s);
	struct rise rise = rise_of(&log, log.per_s);

	if (replica_is_overdue(&growth))
		return NEVER_MS;
	if (!rise.dated || rise.limits.ms == NEVER_MS)
		return peak;
	/* The log is largest just before a backfill expires. */
	for (int i = 1; i <= STEPS; i++) {
		dur_ms time = (rise.limits.ms + rise.check_interval) / STEPS * i;

		peak = larger(peak, rate_whole(rise.size + rise_after(&rise, time)));
	}
	return peak;
}
