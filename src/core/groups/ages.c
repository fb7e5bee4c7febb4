/* SPDX-License-Identifier: Apache-2.0 */
/* The age of a record, by the samples and probes of its log. */
#include "core/groups/next.h"
#include "core/groups/update.h"
#include "core/traffic/answers.h"

enum { NARROW_MS = 12000, NARROW_PARTS = 10, FUTURE_MS = 60000 };

static void take_sample(struct bracket *br, struct offset_sample sample, int64_t offset)
{
	if (sample.offset <= offset && sample.at.ms > br->lo.at.ms)
		br->lo = sample;
	else if (sample.offset > offset && (!br->hi.at.ms || sample.at.ms < br->hi.at.ms))
		br->hi = sample;
}

/* A record dated in the future is the answer for every time, and hides all later records. */
static void take_probe(struct bracket *br, const struct time_probe *probe, int64_t offset,
	int64_t end, wall_ms now)
{
	int64_t found = probe->offset >= 0 ? probe->offset : end;
	wall_ms written = { probe->timestamp };
	bool is_dated = probe->offset >= 0 && written.ms > 0 && written.ms <= now.ms + FUTURE_MS;
	bool is_first = probe->asked == 0;

	if (found > offset && !is_first) {
		take_sample(br, (struct offset_sample){ { probe->asked }, found }, offset);
	} else if (!is_dated) {
		br->is_dateless = true;
	} else if (found >= offset) {
		/* The record itself. Compaction may have removed earlier ones. */
		br->lo = (struct offset_sample){ written, offset };
		br->hi = (struct offset_sample){ written, found + 1 };
	} else {
		take_sample(br, (struct offset_sample){ written, found }, offset);
	}
}

struct bracket bracket_narrow(struct bracket old, const struct partition_log *log, int64_t offset,
	int64_t end, wall_ms now)
{
	struct bracket br = { .is_dateless = old.is_dateless };

	if (old.hi.at.ms && old.hi.offset <= end && old.lo.offset <= end) {
		take_sample(&br, old.lo, offset);
		take_sample(&br, old.hi, offset);
	}
	for (size_t i = 0; i < log->n_samples && log->samples[i].offset <= end; i++)
		take_sample(&br, log->samples[i], offset);
	take_sample(&br, (struct offset_sample){ now, end }, offset);
	for (size_t i = 0; i < log->n_probes; i++)
		take_probe(&br, &log->probes[i], offset, end, now);
	return br;
}

bool bracket_is_narrow(const struct bracket *br, wall_ms now)
{
	return br->lo.at.ms && br->hi.at.ms &&
		br->hi.at.ms - br->lo.at.ms <=
		larger(NARROW_MS, (now.ms - br->hi.at.ms) / NARROW_PARTS);
}

/* A member without a commit may have skipped the log's records, or not. */
static bool has_unknown_position(const struct group_partition *pa, int64_t committed)
{
	return committed < 0 && pa->member != NO_MEMBER;
}

bool bracket_unread(struct bracket *out, const struct group_partition *pa, int64_t committed,
	struct log_range range, wall_ms now)
{
	struct next_read next = next_read_of(committed, range, &pa->search, READ_COMMITTED);
	int64_t offset = larger(next.offset, committed);
	bool is_dated = next.timestamp.ms > 0 && next.timestamp.ms <= now.ms;

	if (next.kind == NEXT_UNKNOWN || offset >= range.end || has_unknown_position(pa, committed))
		return false;
	*out = bracket_narrow(pa->unread, pa->log, offset, range.end, now);
	if (is_dated && !bracket_is_narrow(out, now)) {
		out->lo = (struct offset_sample){ next.timestamp, offset };
		out->hi = (struct offset_sample){ next.timestamp, offset + 1 };
	}
	return true;
}

dur_ms partition_behind(const struct group_partition *pa, wall_ms now)
{
	const struct offset_sample *lo = &pa->unread.lo, *hi = &pa->unread.hi;
	struct next_read next = group_next_read(pa, READ_COMMITTED);
	bool has_start = pa->lag > 0 || (partition_is_unclaimed(pa) && next.kind != NEXT_UNKNOWN);

	if (pa->is_assumed && pa->log->n_samples > 0)
		now = pa->log->samples[pa->log->n_samples - 1].at;
	if (pa->lag == 0 || (has_start && next.offset >= pa->log->range.end))
		return 0;
	if (!has_start || !bracket_is_narrow(&pa->unread, now))
		return -1;
	double part = (double)(larger(pa->position, next.offset) + 1 - lo->offset) /
		(double)(hi->offset - lo->offset);

	return larger(0, now.ms - lo->at.ms - (dur_ms)(part * (double)(hi->at.ms - lo->at.ms)));
}

dur_ms partition_behind_bound(const struct group_partition *pa, wall_ms now, dur_ms limit)
{
	const struct bracket *unread = &pa->unread;
	dur_ms behind = partition_behind(pa, now);

	if (pa->lag < 0 || behind >= 0)
		return behind;
	if (unread->hi.at.ms && now.ms - unread->hi.at.ms > limit)
		return now.ms - unread->hi.at.ms;
	return unread->lo.at.ms && now.ms - unread->lo.at.ms <= limit ? 0 : -1;
}
