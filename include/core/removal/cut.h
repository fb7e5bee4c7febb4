/* SPDX-License-Identifier: Apache-2.0 */
/* A cut deletes the records of a partition before an offset. This is its forecast. Pure. */
#ifndef CORE_REMOVAL_CUT_H
#define CORE_REMOVAL_CUT_H

#include "core/removal/removal.h"

enum cut_kind { CUT_ALL, CUT_OLDER, CUT_BEFORE_OFFSET };

struct cut_target {
	enum cut_kind kind;
	int64_t n; /* the age in milliseconds, or the offset */
};

/* Refuses a time whose unit is missing or unclear. */
bool cut_check_age(const char *text, struct err *err);
/* For the console: all, 7d or 1200. A bare number is an offset. */
bool cut_parse(const char *text, struct cut_target *out, struct err *err);

/* The offsets are read only once, so that no later record is deleted. Until then, they are -1. */
struct record_cut {
	struct cut_target target;
	wall_ms dated_before; /* of CUT_OLDER */
	int64_t start, new_start, end;
	bool stops_at_future; /* a record that is dated in the future ends it */
};

/* A search from this time finds the first record with a timestamp. */
enum { FIRST_DATE_MS = 1 };

enum cut_result {
	CUT_FIXED,
	CUT_NOT_NEEDED,
	CUT_UNREAD,
	CUT_BEYOND_END,
	CUT_UNDATED /* by age, but no record has a timestamp */
};

/* `log` may be NULL. CUT_OLDER needs searches from `dated_before` and from FIRST_DATE_MS. */
enum cut_result cut_fix(struct record_cut *cut, const struct partition_log *log, wall_ms now);

/* Kafka deletes only whole segments, and no API shows them. So this is a range of bytes. */
struct freed_space {
	int32_t broker;
	const struct disk_dir *dir; /* NULL: the broker hasn't reported the replica */
	int64_t least, most;
};
struct freed_space cut_freed_space(const struct cluster *cl, const struct topic *tp,
	int32_t partition, int32_t broker, const struct record_cut *cut);
/* The most of all replicas. -1: unknown. */
int64_t cut_freed_bytes(const struct cluster *cl, const struct topic *tp, int32_t partition,
	const struct record_cut *cut);
/* From a cut until the broker has removed the files, at most. `br` may be NULL. */
dur_ms cut_space_delay(const struct topic *tp, const struct broker *br);

/* Only the readers. `new_starts` has an offset for each partition of the topic, or 0. */
struct removal removal_of_cuts(const struct cluster *cl, const struct topic *tp,
	const int64_t *new_starts, const struct topic_reader *readers, struct arena *ar);

/* ---- cut_file.c ---- */

struct cut_row {
	const char *topic;
	int32_t partition;
	struct cut_target target;
};

/* Sorted by topic and partition. */
struct cut_rows {
	struct cut_row *v;
	size_t n;
};

/* Reads the file of kafka-delete-records. The arena owns the rows. */
bool cut_read_json(
	const char *text, size_t n, struct arena *ar, struct cut_rows *out, struct err *err);

#endif
