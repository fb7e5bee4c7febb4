/* SPDX-License-Identifier: Apache-2.0 */
/* Where a reset of offsets leads, as the operator types it or a file lists it. Pure. */
#ifndef CORE_TRAFFIC_RESET_H
#define CORE_TRAFFIC_RESET_H

#include "base/err.h"
#include "base/mem.h"
#include "base/units.h"

struct reset_target {
	enum { RESET_EARLIEST, RESET_LATEST, RESET_OFFSET, RESET_SHIFT, RESET_TIME } kind;
	int64_t n; /* the offset, the shift, or a wall_ms */
};

/* As units_parse_moment, or PT1H30M. A date with T and no zone is UTC, as in Kafka's tool. */
bool reset_parse_time(const char *text, wall_ms now, struct reset_target *out, struct err *err);
/* A whole number. With `is_shift`, it may have a sign. */
bool reset_parse_number(const char *text, bool is_shift, struct reset_target *out, struct err *err);
/* For the console: earliest, latest, 1200, +1, -100, or a time. */
bool reset_parse(const char *text, wall_ms now, struct reset_target *out, struct err *err);
/* "2026-01-02T02:10:00.000Z (03:10:00 local time)" */
const char *reset_time_text(wall_ms at, struct arena *ar);

/* Sorted by topic and partition. The arena owns all of it. */
struct reset_rows {
	struct reset_row {
		const char *topic;
		int32_t partition;
		int64_t offset;
		size_t line;
	} * v;
	size_t n, n_of_others; /* rows of other groups are left out */
};

/*
 * Reads Kafka's CSV, with the columns [group,] topic, partition, offset. As spreadsheets save it,
 * it may have a heading, quotes, and semicolons or tabs. `text` is UTF-8 with \n (base/typed.h).
 */
bool reset_read_csv(const char *text, const char *group, struct arena *ar, struct reset_rows *out,
	struct err *err) __attribute__((warn_unused_result));

#endif
