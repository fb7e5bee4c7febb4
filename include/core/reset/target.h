/* SPDX-License-Identifier: Apache-2.0 */
/* Where a reset of offsets leads, as the operator types it. Pure. */
#ifndef CORE_RESET_TARGET_H
#define CORE_RESET_TARGET_H

#include "base/err.h"
#include "base/mem.h"
#include "base/units.h"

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

#endif
