/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the replicas whose retention doesn't work, as when uploads to remote storage fail. */
#include "base/hash.h"
#include "core/traffic/answers.h"
#include "rates_parts.h"

/* However often Kafka checks, an upload to remote storage takes a moment. */
enum { LEAST_PATIENCE_MS = 8000 };

static dur_ms patience_of(const struct growing_log *log)
{
	return dur_longer(2 * dur_sooner(log->check_interval, INT32_MAX), LEAST_PATIENCE_MS);
}

dur_ms overdue_age(const struct growing_log *log)
{
	const struct retention *limits = &log->limits;
	bool rolls_by_time = segment_size(limits, log->per_s) < (double)limits->segment_bytes;
	dur_ms age = limits->local.ms + patience_of(log);

	return rolls_by_time ? age + dur_sooner(limits->segment_ms, (dur_ms)YEARS_MS) : age;
}

/* This proves nothing, because producers may have been faster before. */
static bool looks_too_old(const struct growing_log *log)
{
	double closed = log->size - segment_size(&log->limits, log->per_s);

	return log_has_time_limit(log) && closed > written_in(log->per_s, log->limits.local.ms);
}

/* ---- by the ages of the records ---- */

/* NULL if the replica has shrunk, or had another excuse, since `time` before the search. */
static const struct log_dates *dates_after_excuse(const struct growing_log *log, dur_ms time)
{
	const struct log_dates *dates = log->offsets ? log->offsets->dates : NULL;
	mono_ms excused = log->growth->retention.excused;

	if (!dates || dates->n == 0 || dates->limit != log->limits.local.ms)
		return NULL;
	if (excused.ms && dates->at.ms - log->cl->traffic->clock_offset < excused.ms + time)
		return NULL;
	return dates;
}

/* A deletion that is smaller than the writes of its sample only lowers that sample. */
static double highest_rate(const struct growing_log *log)
{
	double per_s = log->per_s;

	for (int i = 0; i < DISK_SAMPLES; i++)
		per_s = most(per_s, (double)log->growth->samples[i]);
	return per_s;
}

/* A segment that was closed by time, at a lower rate, can be much smaller than a new one. */
static bool may_hide_deletion(const struct growing_log *log)
{
	double missing_per_s = highest_rate(log) - (double)log->growth->samples[0];

	return written_in(missing_per_s, log->br->disks->apart) >
		segment_size(&log->limits, log->per_s) / 8;
}

/* The log's first offset on the disk, or a later one. */
static double local_start(const struct growing_log *log, const struct log_dates *dates)
{
	static const double certain_share = 0.8; /* both rates are estimates */
	int64_t known = log->growth->retention.local_offset;
	double records_per_s = most(log_rate(log->offsets, WINDOW_RECENT), 0);

	if (!log->is_tiered)
		return (double)dates->range.start;
	double n_local = certain_share * log->size / highest_rate(log) * records_per_s;
	double start = (double)larger(log->offsets->range.end, dates->range.end) - n_local;

	if (known > 0)
		start = least(start, (double)known);
	return most(start, (double)dates->range.start);
}

/* Records differ in size, so this needs two segments. Compaction leaves gaps in the offsets. */
static bool has_segments_before(
	const struct growing_log *log, const struct log_dates *dates, int64_t offset)
{
	double start = local_start(log, dates);
	double share = ((double)offset - start) / most((double)dates->range.end - start, 1);

	return !log->limits.compacts &&
		log->size * share > 2 * segment_size(&log->limits, log->per_s);
}

bool may_have_old_records(const struct growing_log *log)
{
	const struct log_dates *dates = dates_after_excuse(log, 0);

	if (!log->is_tiered ||
		log->size > (double)retention_peak(&log->limits, log->br, log->per_s))
		return true;
	return dates && has_segments_before(log, dates, dates->v[0].offset);
}

static bool has_overdue_records(const struct growing_log *log)
{
	const struct log_dates *dates = dates_after_excuse(log, patience_of(log));

	return dates && has_segments_before(log, dates, dates->overdue_before);
}

/* A record that is within both limits is on the disk, and stays there until the log shrinks. */
static void note_local_offset(const struct growing_log *log)
{
	struct retention_watch *watch = &log->growth->retention;
	const struct log_dates *dates = dates_after_excuse(log, 0);
	bool is_fresh = dates && dates->at.ms == log->cl->traffic->begun.ms;

	if (may_hide_deletion(log))
		watch->local_offset = 0;
	else if (is_fresh && watch->local_offset == 0 &&
		log->size < (double)log->limits.local.bytes)
		watch->local_offset = dates->v[0].offset;
}

/* ---- the verdict ---- */

static uint32_t hash_of(struct retention_limits limits)
{
	return (uint32_t)hash_term(hash_int(hash_int(HASH_START, limits.ms), limits.bytes)) | 1;
}

/* For how long a condition has been true. */
static dur_ms time_true(mono_ms *since, bool is_true, mono_ms now)
{
	if (!is_true)
		since->ms = 0;
	else if (!since->ms)
		*since = now;
	return is_true ? mono_since(now, *since) : 0;
}

void retention_excuse(struct retention_watch *watch, mono_ms now)
{
	*watch = (struct retention_watch){ .excused = now,
		.limits = watch->limits,
		.peak = watch->peak,
		.is_cycling = watch->is_cycling };
}

void judge_retention(const struct growing_log *log)
{
	struct retention_watch *watch = &log->growth->retention;
	const struct retention *limits = &log->limits;
	const struct disks *ds = log->br->disks;

	if (!log_limits_are_known(log))
		return;
	bool is_first = watch->limits == 0 && !watch->excused.ms;
	bool has_new_limits = watch->limits != 0 && watch->limits != hash_of(limits->local);
	/* Kafka pauses retention while a replica moves to another log dir. */
	bool is_moving = disks_have_futures(ds) &&
		disks_replica(ds, log->re->topic, log->re->partition, true);

	if (has_new_limits || is_moving)
		retention_excuse(watch, ds->seen);
	watch->limits = hash_of(limits->local);
	note_local_offset(log);

	double excess = log->size - (double)limits->segment_bytes - (double)limits->local.bytes;
	dur_ms large_for = time_true(&watch->large_since, excess > 0, ds->seen);
	dur_ms old_for = time_true(&watch->old_since, looks_too_old(log), ds->seen);
	bool began_too_large =
		is_first && !is_moving && excess > written_in(log->per_s, patience_of(log));

	if (large_for >= patience_of(log) || (old_for > 0 && old_for >= overdue_age(log)))
		watch->state = RETENTION_FAILS;
	else if (watch->state == RETENTION_HOLDS && (began_too_large || has_overdue_records(log)))
		watch->state = RETENTION_SUSPECT;
}

bool replica_is_overdue(const struct replica_growth *growth)
{
	return growth && growth->retention.state != RETENTION_HOLDS;
}
