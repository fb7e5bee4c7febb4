/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A throttle by weekday and time of day: "Mon-Fri 22:00-06:00=200MB,Sat-Sun=200MB". Hours across
 * midnight belong to the day on which they begin. Times are those of a clock on the wall, so an
 * hour that the clock repeats counts twice. Rates are bytes per second.
 */
#ifndef CORE_THROTTLES_TIMETABLE_H
#define CORE_THROTTLES_TIMETABLE_H

#include "base/err.h"
#include "base/mem.h"
#include "base/units.h"

enum { TIMETABLE_ROWS = 24, ZONE_SPANS = 16 };

struct timetable {
	/* The first match counts. The row at index `n` has the throttle of all other times. */
	struct timetable_row {
		unsigned days;    /* Monday is bit 0 */
		int from, length; /* minutes */
		int64_t rate;
		const char *hours; /* as typed, in the borrowed text */
		int n_bytes;
	} rows[TIMETABLE_ROWS + 1];
	size_t n;
	struct zone_span {
		int64_t from, offset; /* seconds since 1970, and ahead of UTC */
	} zone[ZONE_SPANS];
	size_t n_spans;
};

/* `text` may be NULL. The zone is UTC at first. */
bool timetable_read(struct timetable *tt, const char *text, int64_t throttle, struct err *err);
/*
 * This host's time zone for the next years, as a text that needs no zone database:
 * "0:3600 1774746000:7200".
 */
const char *timetable_local_zone(wall_ms now, struct arena *ar);
bool timetable_set_zone(struct timetable *tt, const char *zone);

const struct timetable_row *timetable_at(const struct timetable *tt, wall_ms at);
/* When the rate next changes. {0}: never. */
wall_ms timetable_next(const struct timetable *tt, wall_ms at);
/* A bit for each row that counts at some time of the week. */
uint32_t timetable_used(const struct timetable *tt);
int64_t timetable_lowest(const struct timetable *tt);
/* The time for `work`, if each millisecond of row i does speeds[i] of it. -1: it never ends. */
dur_ms timetable_time(const struct timetable *tt, wall_ms from, const double *speeds, double work);
/* A sentence about the first row that never counts, or NULL. */
const char *timetable_unused_text(const struct timetable *tt, struct arena *ar);
/* "UTC+01:00" */
const char *timetable_zone_text(const struct timetable *tt, wall_ms at, struct arena *ar);
/* "Sat 06:00 (UTC+01:00)" */
const char *timetable_clock(const struct timetable *tt, wall_ms at, struct arena *ar);

#endif
