/* SPDX-License-Identifier: Apache-2.0 */
#include "core/removal/cut.h"

#include <string.h>

#include "base/err.h"
#include "base/minmax.h"
#include "base/str.h"
#include "base/typed.h"
#include "core/traffic/answers.h"
#include "removal_parts.h"

/* Elsewhere a bare number is seconds, and 1m is a minute. Here, that would delete almost all. */
bool cut_check_age(const char *text, struct err *err)
{
	const char *unit = text + strspn(text, "0123456789., \t");

	if (!*unit)
		return err_set(
			err, ERR_USAGE, "%s has no unit. Write 12h or 7d", STR_QUOTE(text, 40));
	if (typed_is(unit, SIZE_MAX, "m"))
		return err_set(err, ERR_USAGE, "%s could be minutes or months. Write 30min or 30d",
			STR_QUOTE(text, 40));
	return true;
}

bool cut_parse(const char *text, struct cut_target *out, struct err *err)
{
	char word[64] = "";
	size_t n = strlen(text += strspn(text, " "));

	while (n > 0 && text[n - 1] == ' ')
		n--;
	bool fits = str_copyn(word, sizeof(word), text, n);
	bool has_unit = strspn(word, "0123456789.,") < strlen(word);

	*out = (struct cut_target){ .kind = CUT_ALL };
	if (typed_is(text, n, "all"))
		return true;
	out->kind = has_unit ? CUT_OLDER : CUT_BEFORE_OFFSET;
	if (fits && has_unit && units_parse_dur(word, &out->n))
		return cut_check_age(word, err);
	if (fits && !has_unit && str_to_i64(word, 0, OFFSET_MAX, &out->n))
		return true;
	return err_set(err, ERR_USAGE, "Type all, an age such as 7d, or an offset.");
}

static enum cut_result fix_by_age(
	struct record_cut *cut, const struct partition_log *log, wall_ms now)
{
	const struct time_probe *first = log_probe_at(log, FIRST_DATE_MS);
	const struct time_probe *kept = log_probe_at(log, cut->dated_before.ms);

	if (cut->dated_before.ms <= FIRST_DATE_MS)
		return CUT_NOT_NEEDED;
	if (!first || !kept)
		return CUT_UNREAD;
	if (first->offset < 0)
		return CUT_UNDATED;
	cut->stops_at_future = kept->offset >= 0 && kept->timestamp > now.ms + CLOCK_SKEW_MS;
	/* The search came after the end was read, so it has seen all records before that end. */
	cut->new_start = kept->offset >= 0 ? MIN(kept->offset, cut->end) : cut->end;
	return CUT_FIXED;
}

enum cut_result cut_fix(struct record_cut *cut, const struct partition_log *log, wall_ms now)
{
	enum cut_result result = CUT_FIXED;

	if (!log || log->range.start < 0 || log->range.end < log->range.start)
		return CUT_UNREAD;
	cut->start = log->range.start;
	cut->end = log->range.end;
	if (cut->target.kind == CUT_BEFORE_OFFSET && cut->target.n > cut->end)
		return CUT_BEYOND_END;
	if (cut->start == cut->end)
		return CUT_NOT_NEEDED;
	if (cut->target.kind == CUT_OLDER)
		result = fix_by_age(cut, log, now);
	else
		cut->new_start = cut->target.kind == CUT_ALL ? cut->end : cut->target.n;
	if (result == CUT_FIXED && cut->new_start <= cut->start)
		return CUT_NOT_NEEDED;
	return result;
}

/* The segment with the new start stays, even if the log is then empty (UnifiedLog). */
struct freed_space cut_freed_space(const struct cluster *cl, const struct topic *tp,
	int32_t partition, int32_t broker, const struct record_cut *cut)
{
	const struct disk_replica *re =
		cluster_disk_replica(cl, broker, tp->name, partition, false, NULL);
	const struct broker *br = cluster_broker_find(cl, broker);
	struct freed_space space = { .broker = broker };

	if (!re || re->size_bytes < 0 || !br->up || topic_has_remote_data(cl, tp))
		return space;
	double share = (double)(cut->new_start - cut->start) / (double)(cut->end - cut->start);

	space.dir = &br->disks->dirs[re->dir];
	space.most = share < 1 ? (int64_t)(share * (double)re->size_bytes) : re->size_bytes;
	space.least = MAX(space.most - retention_of(tp, br).segment_bytes, 0);
	return space;
}

int64_t cut_freed_bytes(const struct cluster *cl, const struct topic *tp, int32_t partition,
	const struct record_cut *cut)
{
	const struct partition *pt = topic_partition_find(tp, partition);
	int64_t bytes = pt ? 0 : -1;

	for (size_t i = 0; pt && i < pt->n_replicas; i++) {
		struct freed_space space = cut_freed_space(cl, tp, partition, pt->ids[i], cut);

		if (!space.dir)
			return -1;
		bytes = disk_bytes_plus(bytes, space.most);
	}
	return bytes;
}

dur_ms cut_space_delay(const struct topic *tp, const struct broker *br)
{
	enum { USUAL_DELAY_MS = 60000 };
	const char *text = kafka_config_find(&tp->config, "file.delete.delay.ms");

	if (!text)
		text = broker_setting(br, "log.segment.delete.delay.ms");
	dur_ms delay = retention_limit(text, 1);

	if (delay < 0 || delay >= OFFSET_MAX)
		delay = USUAL_DELAY_MS;
	return retention_check_interval(br) + delay;
}

struct removal removal_of_cuts(const struct cluster *cl, const struct topic *tp,
	const int64_t *new_starts, const struct topic_reader *readers, struct arena *ar)
{
	struct removal out = { .is_possible = true, .is_immediate = true };
	struct kept_records kept = { .tp = tp, .from = new_starts, .moves_start = true };

	removal_add_readers(&out, cl->traffic, readers, &kept, ar);
	return out;
}
