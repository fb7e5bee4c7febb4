/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds out when the records of a log expire, with a few searches by time. A search reads old
 * segments, so only the fast logs of a log dir that is short of room get one.
 */
#include <stdlib.h>

#include "base/array.h"
#include "core/rates/full_dirs.h"
#include "core/traffic/answers.h"
#include "core/traffic/step.h"
#include "rates_parts.h"

enum {
	LOGS_PER_ROUND = 70, /* about 500 searches */
	SLOWEST_PART = 500,  /* of the writes to the log dir */
	REFRESH_MOST_MS = 5 * 60 * 1000
};

static dur_ms time_between_dates(dur_ms limit)
{
	return dur_sooner(limit, DIR_ALARM_HORIZON_MS) / LOG_DATES;
}

/* ListOffsets gives the times below 1 other meanings. */
static int64_t time_of_age(const struct growing_log *log, dur_ms age)
{
	return larger(log->cl->traffic->begun.ms - age, 1);
}

static int64_t time_of_date(const struct growing_log *log, int i)
{
	dur_ms limit = log->limits.local.ms;

	return time_of_age(log, limit - i * time_between_dates(limit));
}

static const struct disk_dir *dir_of(const struct growing_log *log)
{
	return &log->br->disks->dirs[log->re->dir];
}

static bool needs_dates(const struct growing_log *log)
{
	const struct disk_dir *dir = dir_of(log);

	return dir_is_short(dir) && log->per_s * SLOWEST_PART >= dir->written_per_s &&
		!log->growth->is_copy && !replica_is_overdue(log->growth) &&
		log_has_time_limit(log);
}

bool log_lacks_dates(const struct growing_log *log)
{
	const struct partition_log *offsets = log->offsets;

	return needs_dates(log) && (!offsets || (!offsets->dates && offsets->error == 0));
}

/* ---- queries ---- */

struct due_logs {
	struct due_log {
		struct growing_log log;
		wall_ms dated; /* {0}: never, or for another limit */
		double urgency;
	} *v;
	size_t n, cap;
};

static void add_if_due(struct due_logs *due, const struct growing_log *log)
{
	const struct partition_log *offsets = log->offsets;

	if (!needs_dates(log) || !offsets || offsets->incoming.end < 0)
		return;
	dur_ms limit = log->limits.local.ms;
	double room = most((double)disk_dir_space(dir_of(log)).usable, 1);
	struct due_log one = { .log = *log, .urgency = log->per_s / room };

	if (offsets->dates && offsets->dates->limit == limit)
		one.dated = offsets->dates->at;
	dur_ms age = log->cl->traffic->begun.ms - one.dated.ms;

	if (age >= dur_sooner(time_between_dates(limit), REFRESH_MOST_MS))
		*array_push(due->v, due->n, due->cap) = one;
}

static int due_cmp(const void *a, const void *b)
{
	const struct due_log *x = a, *y = b;

	if (x->dated.ms != y->dated.ms)
		return x->dated.ms < y->dated.ms ? -1 : 1;
	return (x->urgency < y->urgency) - (x->urgency > y->urgency);
}

static void query_time(struct next_step *ns, const struct growing_log *log, int64_t time)
{
	query_log(ns, log->tp, log->re->partition, TRAFFIC_BY_TIME, time);
}

static void add_due_logs(struct due_logs *due, const struct cluster *cl, const struct broker *br)
{
	struct growing_log log = growing_log_begin(cl, br);
	const struct disks *ds = br->disks;

	for (size_t i = 0; i < ds->n_growing; i++) {
		if (!dir_is_short(&ds->dirs[ds->replicas[ds->growing[i].at].dir]))
			continue;
		growing_log_move(&log, &ds->growing[i]);
		add_if_due(due, &log);
	}
}

void query_dates(struct next_step *ns)
{
	struct due_logs due = { 0 };

	for (size_t i = 0; i < ns->cl->n_brokers; i++)
		if (broker_has_rates(ns->cl->brokers[i]))
			add_due_logs(&due, ns->cl, ns->cl->brokers[i]);
	if (due.n > LOGS_PER_ROUND)
		qsort(due.v, due.n, sizeof(*due.v), due_cmp);
	for (size_t i = 0; i < due.n && i < LOGS_PER_ROUND; i++) {
		const struct growing_log *log = &due.v[i].log;

		for (int k = 0; k < LOG_DATES; k++)
			query_time(ns, log, time_of_date(log, k));
		if (may_have_old_records(log))
			query_time(ns, log, time_of_age(log, overdue_age(log)));
	}
	mem_free(&due.v);
}

/* ---- answers ---- */

static void add_date(struct log_dates *dates, int64_t time, int64_t offset)
{
	if (dates->n == 0 || time > dates->v[dates->n - 1].at.ms)
		dates->v[dates->n++] = (struct offset_sample){ .at = { time }, .offset = offset };
}

void dates_take(const struct growing_log *log)
{
	const struct traffic *tr = log->cl->traffic;
	struct partition_log *offsets = log->offsets;

	if (!offsets || offsets->n_probes == 0 || tr->round != tr->n_rounds ||
		!log_has_time_limit(log) || offsets->range.start < 0 || offsets->range.end < 0)
		return;
	struct log_dates dates = {
		.at = tr->begun, .limit = log->limits.local.ms, .range = offsets->range
	};

	for (int i = 0; i < LOG_DATES; i++) {
		const struct time_probe *probe = log_probe_at(offsets, time_of_date(log, i));

		if (!probe)
			return;
		/* The log has no record between the time of a search and that of its result. */
		if (probe->offset >= 0) {
			add_date(&dates, probe->asked, probe->offset);
			add_date(&dates, probe->timestamp, probe->offset);
		} else if (dates.n > 0) {
			add_date(&dates, probe->asked, dates.range.end);
		}
	}
	if (dates.n > 0)
		add_date(&dates, dates.at.ms, dates.range.end);
	dates.overdue_before =
		log_offset_at(offsets, (wall_ms){ time_of_age(log, overdue_age(log)) });
	mem_free(&offsets->dates);
	offsets->dates = mem_dup(&dates, sizeof(dates));
}

/* ---- the forecast ---- */

/* Assumes even writes between two dates. `last` is the present end of the log. */
static double offset_at(const struct log_dates *dates, struct offset_sample last, wall_ms time)
{
	size_t at = lower_bound(i, dates->n, dates->v[i].at.ms < time.ms);

	if (at == 0)
		return (double)dates->v[0].offset;
	struct offset_sample before = dates->v[at - 1];
	struct offset_sample after = at < dates->n ? dates->v[at] : last;

	if (time.ms >= after.at.ms)
		return (double)after.offset;
	double share = (double)(time.ms - before.at.ms) / (double)(after.at.ms - before.at.ms);

	return (double)before.offset + share * (double)(after.offset - before.offset);
}

static struct offset_sample last_of(const struct partition_log *log, wall_ms now)
{
	int64_t end = larger(log->range.end, log->dates->range.end);

	return (struct offset_sample){ .at = now, .offset = end };
}

double dates_share_expired(const struct partition_log *log, wall_ms time, wall_ms now)
{
	struct offset_sample last = last_of(log, now);
	double n_expired = offset_at(log->dates, last, time) - (double)log->range.start;

	return most(n_expired, 0) / most((double)(last.offset - log->range.start), 1);
}

double dates_share_before(const struct partition_log *log, wall_ms from, wall_ms to, wall_ms now)
{
	struct offset_sample last = last_of(log, now);
	double first = most(offset_at(log->dates, last, from), (double)log->range.start);
	double n = (double)last.offset - first;

	if (n <= 0)
		return 1;
	return least(most(offset_at(log->dates, last, to) - first, 0) / n, 1);
}
