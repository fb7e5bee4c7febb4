/* SPDX-License-Identifier: Apache-2.0 */
/* Where a reset of offsets leads, as the operator types it or a file lists it. Pure. */
#ifndef CORE_TRAFFIC_RESET_H
#define CORE_TRAFFIC_RESET_H

#include "base/err.h"
#include "base/mem.h"
#include "base/units.h"

struct cluster;
struct partition_log;

enum reset_kind {
	RESET_EARLIEST,
	RESET_LATEST,
	RESET_OFFSET,
	RESET_SHIFT,
	RESET_TIME,
	RESET_SKIP_RECORD,
	RESET_CURRENT,
	RESET_DELETE
};

struct reset_target {
	enum reset_kind kind;
	int64_t n; /* the offset, the shift, or a wall_ms */
};

/* As units_parse_moment, or PT1H30M. A date with T and no zone is UTC, as in Kafka's tool. */
bool reset_parse_time(const char *text, wall_ms now, struct reset_target *out, struct err *err);
/* The same, but refuses a time of day, which looks like a duration. */
bool reset_parse_ago(const char *text, wall_ms now, struct reset_target *out, struct err *err);
/* "90 minutes". NULL: `text` is no duration. */
const char *reset_duration_text(const char *text, struct arena *ar);
/* A whole number. With `is_shift`, it may have a sign. */
bool reset_parse_number(const char *text, bool is_shift, struct reset_target *out, struct err *err);
/* For the console: earliest, latest, skip, 1200, +1, -100, or a time. */
bool reset_parse(const char *text, wall_ms now, struct reset_target *out, struct err *err);
/* "2026-01-02T02:10:00.000Z (03:10:00 local time)" */
const char *reset_time_text(wall_ms at, struct arena *ar);

/* These two need a round with traffic_wish.checks_retention. False: no, or unknown. */
bool log_has_dates(const struct partition_log *log);
bool reset_is_near_deletion(
	const struct cluster *cl, const struct partition_log *log, int64_t offset);

enum { RESET_LINES_MAX = 1000000 };

/* Sorted by topic and partition. The arena owns all of it. */
struct reset_rows {
	struct reset_row {
		const char *topic;
		int32_t partition;
		int64_t offset;
		size_t line;
	} * v;
	size_t n, n_of_others; /* rows of other groups are left out */
	size_t n_empty;        /* so are the rows of a listing that have no offset */
	const char *column;    /* that has the offsets, if the heading offers several; else NULL */
};

/*
 * Reads Kafka's CSV, with the columns [group,] topic, partition, offset. As spreadsheets save it,
 * it may have quotes, and semicolons or tabs. A heading may name more columns, in any order.
 * `text` is UTF-8 with \n (base/typed.h).
 */
bool reset_read_csv(const char *text, const char *group, struct arena *ar, struct reset_rows *out,
	struct err *err) __attribute__((warn_unused_result));

#endif
