/* SPDX-License-Identifier: Apache-2.0 */
#include "core/throttles/timetable.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "base/ascii.h"
#include "base/oddchar.h"
#include "base/str.h"

enum { MINUTE_MS = 60000, DAY = 24 * 60, WEEK = 7 * DAY, ALL_DAYS = 0x7f, THURSDAY = 3 };
enum { DAY_S = DAY * 60, ZONE_DAYS = 3 * 365, PROBE_DAYS = 14, EXACT_WEEKS = 26 };
#define WEEK_MS ((dur_ms)WEEK * MINUTE_MS)
#define TIME_MAX_MS 1e15

static const char *const day_names[] = { "Monday", "Tuesday", "Wednesday", "Thursday", "Friday",
	"Saturday", "Sunday" };

/* ---- reading ---- */

/* The readers move *s past what they read, and past the blanks after it. */
static bool read_sign(const char **s, char sign)
{
	if (**s != sign)
		return false;
	*s = oddchar_skip_blanks(*s + 1);
	return true;
}

static int read_day(const char **s)
{
	size_t n = 0;

	while (ascii_is_letter((*s)[n]))
		n++;
	for (int day = 0; day < 7 && n >= strlen("Mon"); day++)
		if (strncasecmp(*s, day_names[day], n) == 0) {
			*s = oddchar_skip_blanks(*s + n);
			return day;
		}
	return -1;
}

/* "Sat", "Mon-Fri" or "Mon,Wed-Fri" */
static bool read_days(const char **s, unsigned *days)
{
	*days = 0;
	do {
		int first = read_day(s), last = read_sign(s, '-') ? read_day(s) : first;

		if (first < 0 || last < 0)
			return false;
		for (*days |= 1U << last; first != last; first = (first + 1) % 7)
			*days |= 1U << first;
	} while (read_sign(s, ','));
	return true;
}

/* In minutes, up to 24:00. -1: invalid. */
static int read_clock(const char **s)
{
	size_t n = strspn(*s, "0123456789");

	if (n < 1 || n > 2 || (*s)[n] != ':' || strspn(*s + n + 1, "0123456789") != 2)
		return -1;
	int minute = str_number(*s + n + 1, 2), time = str_number(*s, n) * 60 + minute;

	*s = oddchar_skip_blanks(*s + n + strlen(":00"));
	return minute < 60 && time <= DAY ? time : -1;
}

/* Returns what is wrong, or NULL. */
static const char *read_row(const char *s, const char *end, struct timetable_row *row)
{
	char rate[UNITS_TEXT_MAX];

	*row = (struct timetable_row){ ALL_DAYS, 0, DAY, .hours = s };
	if (s == end)
		return "a part is empty. Write 22:00-06:00=200MB, and commas only between parts";
	if (ascii_is_letter(*s) && !read_days(&s, &row->days))
		return "write days as Sat,Sun or Mon-Fri";
	if (ascii_is_digit(*s)) {
		int from = read_clock(&s), to = read_sign(&s, '-') ? read_clock(&s) : -1;

		if (from < 0 || from == DAY || to < 0)
			return "write hours as 22:00-06:00";
		if (from == to)
			return "the hours are empty. For the whole day, write 00:00-24:00";
		row->from = from;
		row->length = to > from ? to - from : to - from + DAY;
	}
	row->n_bytes = (int)(s - row->hours);
	if (row->n_bytes == 0 || !read_sign(&s, '='))
		return "write each part as 22:00-06:00=200MB, Sat-Sun=200MB or Mon-Fri "
		       "09:00-17:00=20MB";
	if (!str_copyn(rate, sizeof(rate), s, (size_t)(end - s)) ||
		!units_parse_bytes(rate, &row->rate) || row->rate <= 0)
		return "write a rate above 0, such as 200MB, and a comma between the parts";
	return NULL;
}

bool timetable_read(struct timetable *tt, const char *text, int64_t throttle, struct err *err)
{
	const char *fault = NULL, *s = text, *end = text;

	*tt = (struct timetable){ .n_spans = 1 };
	for (const char *next = text; next && !fault; next = *end ? end + 1 : NULL) {
		s = oddchar_skip_blanks(next);
		end = *s == ',' ? s : s + strcspn(s, "=");
		end += strcspn(end, ",");
		fault = tt->n < TIMETABLE_ROWS ? read_row(s, end, &tt->rows[tt->n++])
					       : "a timetable has at most 24 parts";
	}
	tt->n = fault ? 0 : tt->n;
	tt->rows[tt->n] = (struct timetable_row){ ALL_DAYS, 0, DAY, .rate = throttle };
	return !fault ||
		err_set(err, ERR_USAGE, "can't read \"%s\": %s",
			STR_QUOTEN(s, (size_t)(end - s), 40), fault);
}

/* ---- the zone ---- */

static int64_t local_offset(int64_t seconds)
{
	time_t time = (time_t)seconds;
	struct tm tm;

	return localtime_r(&time, &tm) ? tm.tm_gmtoff : 0;
}

/* The text has the clock changes of the next three years (ZONE_DAYS), and no later ones. */
const char *timetable_local_zone(wall_ms now, struct arena *ar)
{
	int64_t at = now.ms / 1000 - DAY_S, end = at + (int64_t)ZONE_DAYS * DAY_S;
	int64_t offset = local_offset(at);
	SCOPED_STRBUF(zone);

	strbuf_printf(&zone, "0:%" PRId64, offset);
	for (int n = 1; at < end && n < ZONE_SPANS;) {
		int64_t before = at;

		at += (int64_t)PROBE_DAYS * DAY_S;
		if (local_offset(at) == offset)
			continue;
		while (at - before > 1) {
			int64_t middle = before + (at - before) / 2;

			*(local_offset(middle) == offset ? &before : &at) = middle;
		}
		offset = local_offset(at);
		strbuf_printf(&zone, " %" PRId64 ":%" PRId64, at, offset);
		n++;
	}
	return strbuf_to_arena(&zone, ar);
}

bool timetable_set_zone(struct timetable *tt, const char *zone)
{
	for (size_t n = 0; n < ZONE_SPANS; n++) {
		char *end;
		struct zone_span span = { .from = strtoll(zone, &end, 10) };

		if (*end != ':' || (n ? span.from <= tt->zone[n - 1].from : span.from != 0))
			return false;
		span.offset = strtoll(end + 1, &end, 10);
		if (span.offset < -DAY_S || span.offset > DAY_S || (double)span.from > TIME_MAX_MS)
			return false;
		tt->zone[n] = span;
		tt->n_spans = n + 1;
		if (!*end)
			return true;
		zone = end;
	}
	return false;
}

static size_t span_at(const struct timetable *tt, wall_ms at)
{
	size_t i = tt->n_spans - 1;

	while (i > 0 && tt->zone[i].from * 1000 > at.ms)
		i--;
	return i;
}

/* Since Monday 00:00. 1970 began on a Thursday. */
static dur_ms time_of_week(const struct timetable *tt, wall_ms at)
{
	int64_t local = at.ms + tt->zone[span_at(tt, at)].offset * 1000;

	return (local % WEEK_MS + WEEK_MS + (dur_ms)THURSDAY * DAY * MINUTE_MS) % WEEK_MS;
}

/* ---- rates ---- */

static size_t row_of_minute(const struct timetable *tt, int minute)
{
	for (size_t i = 0;; i++) {
		int shifted = (minute - tt->rows[i].from + WEEK) % WEEK;

		if (tt->rows[i].days >> shifted / DAY & 1 && shifted % DAY < tt->rows[i].length)
			return i;
	}
}

/* Until some row may begin or end. */
static int minutes_left(const struct timetable *tt, int minute)
{
	int least = DAY;

	for (size_t i = 0; i < 2 * tt->n; i++) {
		const struct timetable_row *row = &tt->rows[i / 2];
		int left = DAY - (minute + 2 * DAY - row->from - (i % 2 ? row->length : 0)) % DAY;

		least = left < least ? left : least;
	}
	return least;
}

const struct timetable_row *timetable_at(const struct timetable *tt, wall_ms at)
{
	return &tt->rows[row_of_minute(tt, (int)(time_of_week(tt, at) / MINUTE_MS))];
}

/* The same row counts until then, and perhaps longer. */
static wall_ms next_edge(const struct timetable *tt, wall_ms at)
{
	dur_ms time = time_of_week(tt, at);
	size_t next = span_at(tt, at) + 1;
	int64_t edge = at.ms - time % MINUTE_MS +
		(dur_ms)minutes_left(tt, (int)(time / MINUTE_MS)) * MINUTE_MS;

	if (next < tt->n_spans && tt->zone[next].from * 1000 < edge)
		edge = tt->zone[next].from * 1000;
	return (wall_ms){ edge };
}

/* Two weeks, because a change of the clock can skip a row once. */
wall_ms timetable_next(const struct timetable *tt, wall_ms at)
{
	int64_t rate = timetable_at(tt, at)->rate;

	for (wall_ms edge = at; tt->n > 0 && edge.ms < at.ms + 2 * WEEK_MS;) {
		edge = next_edge(tt, edge);
		if (timetable_at(tt, edge)->rate != rate)
			return edge;
	}
	return (wall_ms){ 0 };
}

uint32_t timetable_used(const struct timetable *tt)
{
	uint32_t used = 0;

	for (int minute = 0; minute < WEEK; minute += minutes_left(tt, minute))
		used |= UINT32_C(1) << row_of_minute(tt, minute);
	return used;
}

int64_t timetable_lowest(const struct timetable *tt)
{
	uint32_t used = timetable_used(tt);
	int64_t lowest = INT64_MAX;

	for (size_t i = 0; i <= tt->n; i++)
		if (used >> i & 1 && tt->rows[i].rate < lowest)
			lowest = tt->rows[i].rate;
	return lowest;
}

/* After half a year, the mean speed is exact enough. */
dur_ms timetable_time(const struct timetable *tt, wall_ms from, const double *speeds, double work)
{
	double done = 0;
	wall_ms at = from;

	while (work > 0 && at.ms < from.ms + EXACT_WEEKS * WEEK_MS) {
		double speed = speeds[timetable_at(tt, at) - tt->rows];
		wall_ms edge = next_edge(tt, at);

		if (done + speed * (double)(edge.ms - at.ms) >= work)
			return at.ms - from.ms + (dur_ms)((work - done) / speed);
		done += speed * (double)(edge.ms - at.ms);
		at = edge;
	}
	if (work <= 0)
		return 0;
	work *= (double)(at.ms - from.ms);
	return work < done * TIME_MAX_MS ? (dur_ms)(work / done) : -1;
}

const char *timetable_unused_text(const struct timetable *tt, struct arena *ar)
{
	uint32_t used = timetable_used(tt);

	for (size_t i = 0; i < tt->n; i++)
		if (!(used >> i & 1))
			return arena_printf(ar,
				"Part %zu of the timetable (%.*s) never applies, because earlier "
				"parts cover its hours. The first match counts.",
				i + 1, tt->rows[i].n_bytes, tt->rows[i].hours);
	return NULL;
}

const char *timetable_zone_text(const struct timetable *tt, wall_ms at, struct arena *ar)
{
	int offset = (int)(tt->zone[span_at(tt, at)].offset / 60);

	return offset ? arena_printf(ar, "UTC%c%02d:%02d", offset < 0 ? '-' : '+', abs(offset) / 60,
				abs(offset) % 60)
		      : "UTC";
}

const char *timetable_clock(const struct timetable *tt, wall_ms at, struct arena *ar)
{
	int minute = (int)(time_of_week(tt, at) / MINUTE_MS);

	return arena_printf(ar, "%.3s %02d:%02d (%s)", day_names[minute / DAY], minute % DAY / 60,
		minute % 60, timetable_zone_text(tt, at, ar));
}
