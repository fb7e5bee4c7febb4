/* SPDX-License-Identifier: Apache-2.0 */
#include "base/units.h"

#include <limits.h>
#include <stdckdint.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "base/oddchar.h"
#include "base/str.h"

enum {
	SECOND_MS = 1000,
	MINUTE_MS = 60 * SECOND_MS,
	HOUR_MS = 60 * MINUTE_MS,
	DAY_MS = 24 * HOUR_MS
};

/* From here on hours say nothing, and "99d23h ago" is what a column holds. */
static const int64_t units_days_alone = 100;
static const int64_t units_year_days = 365;

/* ---- bytes and counts ---------------------------------------------------- */

static const char units_prefixes[] = "KMGTPE";

/* The amount without a sign: INT64_MIN has one, too. */
static uint64_t units_magnitude(int64_t v)
{
	return v < 0 ? -(uint64_t)v : (uint64_t)v;
}

/* Writes the number and returns its prefix, '\0' for plain bytes. A number
 * that would round to 1000 goes to the next prefix, so that three digits do. */
static char units_scale(char out[UNITS_TEXT_MAX], int64_t bytes)
{
	const char *sign = bytes < 0 ? "-" : "";
	uint64_t size = units_magnitude(bytes), unit = 1024, tenths, whole;
	size_t i = 0;

	if (size < 1000) {
		str_printf(out, UNITS_TEXT_MAX, "%s%llu", sign, (unsigned long long)size);
		return '\0';
	}
	while (size / unit >= 1000 || (size / unit == 999 && size % unit >= unit / 2)) {
		unit *= 1024;
		i++;
	}
	/* The remainder is below 2^60: ten times that fits. */
	tenths = size / unit * 10 + (size % unit * 10 + unit / 2) / unit;
	whole = size / unit + (size % unit >= unit / 2);
	if (tenths < 100)
		str_printf(out, UNITS_TEXT_MAX, "%s%llu.%llu", sign,
			   (unsigned long long)(tenths / 10), (unsigned long long)(tenths % 10));
	else
		str_printf(out, UNITS_TEXT_MAX, "%s%llu", sign, (unsigned long long)whole);
	return units_prefixes[i];
}

static char *units_append(char out[UNITS_TEXT_MAX], const char *tail)
{
	size_t n = strlen(out);

	str_printf(out + n, UNITS_TEXT_MAX - n, "%s", tail);
	return out;
}

char *units_bytes(char out[UNITS_TEXT_MAX], int64_t bytes)
{
	char tail[] = " ?iB";

	tail[1] = units_scale(out, bytes);
	return units_append(out, tail[1] ? tail : " B");
}

char *units_bytes_short(char out[UNITS_TEXT_MAX], int64_t bytes)
{
	char tail[] = "?";

	tail[0] = units_scale(out, bytes);
	return units_append(out, tail[0] ? tail : "B");
}

char *units_count(char out[UNITS_TEXT_MAX], int64_t n)
{
	char digits[UNITS_TEXT_MAX];
	size_t len, to = 0;

	str_printf(digits, sizeof(digits), "%llu", (unsigned long long)units_magnitude(n));
	len = strlen(digits);
	if (n < 0)
		out[to++] = '-';
	for (size_t i = 0; i < len; i++) {
		if (i > 0 && (len - i) % 3 == 0)
			out[to++] = ',';
		out[to++] = digits[i];
	}
	out[to] = '\0';
	return out;
}

/* `out` is the text of `n`. */
static char *units_so_far(char out[UNITS_TEXT_MAX], int64_t n, bool is_whole)
{
	if (n == 0 && !is_whole)
		out[0] = '\0';
	return is_whole ? out : units_append(out, "?");
}

char *units_count_so_far(char out[UNITS_TEXT_MAX], int64_t n, bool is_whole)
{
	return units_so_far(units_count(out, n), n, is_whole);
}

char *units_bytes_so_far(char out[UNITS_TEXT_MAX], int64_t bytes, bool is_whole)
{
	return units_so_far(units_bytes(out, bytes), bytes, is_whole);
}

/* ---- durations ----------------------------------------------------------- */

static char *units_one(char out[UNITS_TEXT_MAX], int64_t n, char unit)
{
	str_printf(out, UNITS_TEXT_MAX, "%lld%c", (long long)n, unit);
	return out;
}

/* Days, or years from two on, for "1y" would hide eleven months. */
static char *units_long(char out[UNITS_TEXT_MAX], int64_t days)
{
	if (days < 2 * units_year_days)
		return units_one(out, days, 'd');
	return units_one(out, days / units_year_days, 'y');
}

char *units_dur(char out[UNITS_TEXT_MAX], dur_ms d)
{
	long long s = d < 0 ? 0 : d / SECOND_MS;
	long long m = s / 60, h = m / 60, days = h / 24;

	if (days >= units_days_alone)
		return units_long(out, days);
	if (days > 0 && h % 24 > 0)
		str_printf(out, UNITS_TEXT_MAX, "%lldd%lldh", days, h % 24);
	else if (days == 0 && h > 0 && m % 60 > 0)
		str_printf(out, UNITS_TEXT_MAX, "%lldh%02lldm", h, m % 60);
	else if (h == 0 && m > 0 && s % 60 > 0)
		str_printf(out, UNITS_TEXT_MAX, "%lldm%02llds", m, s % 60);
	else /* the smaller unit is left out when it is zero */
		units_age(out, d);
	return out;
}

char *units_limit(char out[UNITS_TEXT_MAX], dur_ms d)
{
	long long s = d / SECOND_MS, ms = d % SECOND_MS;

	if (d > 0 && d < SECOND_MS)
		str_printf(out, UNITS_TEXT_MAX, "%lldms", ms);
	else if (ms > 0 && ms % 100 == 0)
		str_printf(out, UNITS_TEXT_MAX, "%lld.%llds", s, ms / 100);
	else if (ms > 0)
		str_printf(out, UNITS_TEXT_MAX, "%lld.%03llds", s, ms);
	else if (d >= DAY_MS ? d % HOUR_MS != 0 || d >= units_days_alone * DAY_MS : d >= HOUR_MS && d % MINUTE_MS != 0)
		str_printf(out, UNITS_TEXT_MAX, "%llds", s);
	else
		units_dur(out, d);
	return out;
}

char *units_age(char out[UNITS_TEXT_MAX], dur_ms d)
{
	if (d < 0)
		d = 0;
	if (d < MINUTE_MS)
		return units_one(out, d / SECOND_MS, 's');
	if (d < HOUR_MS)
		return units_one(out, d / MINUTE_MS, 'm');
	if (d < DAY_MS)
		return units_one(out, d / HOUR_MS, 'h');
	if (d / DAY_MS / units_year_days > 999)
		return units_one(out, 999, 'y');
	return units_long(out, d / DAY_MS);
}

/* ---- moments ------------------------------------------------------------- */

/* Splits into whole seconds, rounded down, and what is left. */
static time_t units_seconds(wall_ms at, int *ms)
{
	int64_t s = at.ms / SECOND_MS, rest = at.ms % SECOND_MS;

	if (rest < 0) {
		rest += SECOND_MS;
		s--;
	}
	*ms = (int)rest;
	return (time_t)s;
}

char *units_rfc3339(char out[UNITS_TEXT_MAX], wall_ms at)
{
	int ms;
	time_t t = units_seconds(at, &ms);
	struct tm tm;

	/* No int64_t of milliseconds has a year that an int can't hold. */
	memset(&tm, 0, sizeof(tm));
	gmtime_r(&t, &tm);
	str_printf(out, UNITS_TEXT_MAX, "%04lld-%02d-%02dT%02d:%02d:%02d.%03dZ",
		   tm.tm_year + 1900LL, tm.tm_mon + 1, tm.tm_mday,
		   tm.tm_hour, tm.tm_min, tm.tm_sec, ms);
	return out;
}

char *units_clock(char out[UNITS_TEXT_MAX], wall_ms at)
{
	int ms;
	time_t t = units_seconds(at, &ms);
	struct tm tm;

	if (at.ms == 0 || !localtime_r(&t, &tm))
		str_printf(out, UNITS_TEXT_MAX, "unknown");
	else
		str_printf(out, UNITS_TEXT_MAX, "%02d:%02d:%02d", tm.tm_hour, tm.tm_min, tm.tm_sec);
	return out;
}

char *units_moment(char out[UNITS_TEXT_MAX], wall_ms at, wall_ms now)
{
	char text[UNITS_TEXT_MAX];
	dur_ms ago;

	if (ckd_sub(&ago, now.ms, at.ms))
		ago = now.ms > at.ms ? INT64_MAX : -INT64_MAX;
	if (at.ms == 0 || (ago <= DAY_MS && ago >= -DAY_MS))
		return units_clock(out, at);
	if (ago > 0)
		str_printf(out, UNITS_TEXT_MAX, "%.6s ago", units_dur(text, ago));
	else
		str_printf(out, UNITS_TEXT_MAX, "in %.7s", units_dur(text, -ago));
	return out;
}

char *units_since(char out[UNITS_TEXT_MAX], wall_ms at, bool is_exact, wall_ms now)
{
	char text[UNITS_TEXT_MAX];

	str_printf(out, UNITS_TEXT_MAX, "%s%.20s", is_exact ? "" : "\xe2\x89\xa4", units_moment(text, at, now));
	return out;
}

/* ---- reading ------------------------------------------------------------- */

/* Reads the name of a unit, and returns its milliseconds. 0: there is no such unit. */
static int64_t units_read_time_unit(const char **s)
{
	static const struct { const char *names[5]; int64_t ms; } units[] = {
		{ { "ms", "msec" }, 1 },
		{ { "s", "sec", "secs", "second", "seconds" }, SECOND_MS },
		{ { "m", "min", "mins", "minute", "minutes" }, MINUTE_MS },
		{ { "h", "hr", "hrs", "hour", "hours" }, HOUR_MS },
		{ { "d", "day", "days" }, DAY_MS },
		{ { "w", "week", "weeks" }, 7 * DAY_MS },
	};
	const char *name = *s;
	size_t n;

	while ((**s | ' ') >= 'a' && (**s | ' ') <= 'z')
		++*s;
	n = (size_t)(*s - name);
	for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++)
		for (size_t k = 0; k < 5 && units[i].names[k]; k++)
			if (strlen(units[i].names[k]) == n && strncasecmp(units[i].names[k], name, n) == 0)
				return units[i].ms;
	return 0;
}

/* Digits at *s, at least one, as an int64_t; *s then stands behind them. */
static bool units_read_digits(const char **s, size_t max, int64_t *out, size_t *digits)
{
	char text[UNITS_TEXT_MAX];

	*digits = strspn(*s, "0123456789");
	if (*digits > max || !str_copyn(text, sizeof(text), *s, *digits))
		return false;
	*s += *digits;
	return str_to_i64(text, 0, INT64_MAX, out);
}

/* Adds one number with its unit. *unit_ms is the unit before it, or 0, and must become smaller. */
static bool units_add_time(const char **s, int64_t *unit_ms, dur_ms *sum)
{
	int64_t whole, part = 0, scale = 1, before = *unit_ms, ms;
	size_t digits = 0, unused;

	if (!units_read_digits(s, 18, &whole, &unused))
		return false;
	/* Nine digits of a week in milliseconds still fit. */
	if (**s == '.' && (++*s, !units_read_digits(s, 9, &part, &digits)))
		return false;
	*s = oddchar_skip_blanks(*s);
	*unit_ms = **s == '\0' && before == 0 ? SECOND_MS : units_read_time_unit(s);
	if (*unit_ms == 0 || (before > 0 && *unit_ms >= before) || ckd_mul(&ms, whole, *unit_ms))
		return false;
	while (digits-- > 0)
		scale *= 10;
	/* What is too fine for us must not turn into "never". */
	if (ms == 0 && part > 0 && part * *unit_ms / scale == 0)
		return false;
	return !ckd_add(&ms, ms, part * *unit_ms / scale) && !ckd_add(sum, *sum, ms);
}

bool units_parse_dur(const char *s, dur_ms *out)
{
	int64_t unit_ms = 0;
	dur_ms sum = 0;

	s = oddchar_skip_blanks(s);
	do {
		if (!units_add_time(&s, &unit_ms, &sum))
			return false;
		s = oddchar_skip_blanks(s);
	} while (*s != '\0');
	*out = sum;
	return true;
}

/* Skips "/s" or "/sec". */
static const char *units_skip_per_second(const char *s)
{
	const char *unit = *s == '/' ? oddchar_skip_blanks(s + 1) : "";

	return units_read_time_unit(&unit) == SECOND_MS ? oddchar_skip_blanks(unit) : s;
}

/* Bytes of the unit that `s` names, 0 when it names none. */
static int64_t units_unit_bytes(const char *s)
{
	static const char prefixes[] = "KkMmGgTtPp";
	const char *prefix = *s != '\0' ? strchr(prefixes, *s) : NULL;
	int64_t bytes = 1, base = 1024;

	if (prefix != NULL) {
		s++;
		if (*s == 'b' && *prefix < 'a')
			return 0;
		if (*s == 'B' || *s == 'b')
			base = 1000;
		s += *s == 'i' || *s == 'I';
		for (const char *p = prefixes; p <= prefix; p += 2)
			bytes *= base;
	}
	s += str_starts(s, "Bps") ? 3 : *s == 'B' || *s == 'b';
	return *units_skip_per_second(oddchar_skip_blanks(s)) == '\0' ? bytes : 0;
}

/* Reads the rest of "50,000,000". A single comma may be a decimal comma, so "1,500" is not read. */
static bool units_read_thousands(const char **s, size_t first_digits, int64_t *whole)
{
	int64_t group;
	size_t digits, n_groups = 0;

	if (first_digits > 3 || *whole == 0)
		return false;
	for (; **s == ','; n_groups++) {
		++*s;
		if (!units_read_digits(s, 3, &group, &digits) || digits != 3)
			return false;
		if (ckd_mul(whole, *whole, 1000) || ckd_add(whole, *whole, group))
			return false;
	}
	return n_groups >= 2;
}

bool units_parse_bytes(const char *s, int64_t *out)
{
	int64_t whole, part = 0, scale = 1, unit, bytes;
	size_t digits = 0, whole_digits;

	s = oddchar_skip_blanks(s);
	if (!units_read_digits(&s, 19, &whole, &whole_digits))
		return false;
	if (*s == ',' && !units_read_thousands(&s, whole_digits, &whole))
		return false;
	if (*s == '.' && (s++, !units_read_digits(&s, 3, &part, &digits)))
		return false;
	unit = units_unit_bytes(oddchar_skip_blanks(s));
	if (unit == 0 || (unit == 1 && digits > 0))
		return false;
	while (digits-- > 0)
		scale *= 10;
	if (ckd_mul(&bytes, whole, unit) ||
	    ckd_add(&bytes, bytes, part * unit / scale))
		return false;
	*out = bytes;
	return true;
}

/* "", "Z", "UTC" or "+02:00", after an optional fraction of a second. */
static bool parse_zone(const char *s, struct tm *tm, wall_ms *out)
{
	struct tm zone = { 0 };
	int64_t ms = 0;

	if (*s == '.' || *s == ',')
		for (int unit = 100; *++s >= '0' && *s <= '9'; unit /= 10)
			ms += (int64_t)(*s - '0') * unit;
	s = oddchar_skip_blanks(s);
	if (*s == '\0') {
		out->ms = (int64_t)mktime(tm) * 1000 + ms;
		return true;
	}
	if (str_casefind(s, "UTC") == s || str_casefind(s, "GMT") == s)
		s = oddchar_skip_blanks(s + 3);
	if (*s != '\0')
		s = strptime(s, "%z", &zone);
	out->ms = ((int64_t)timegm(tm) - zone.tm_gmtoff) * 1000 + ms;
	return s != NULL && *oddchar_skip_blanks(s) == '\0';
}

bool units_parse_epoch(const char *s, wall_ms *out)
{
	enum { EPOCH_DIGITS = 13 };
	size_t digits;

	s = oddchar_skip_blanks(s);
	return units_read_digits(&s, EPOCH_DIGITS, &out->ms, &digits) && digits == EPOCH_DIGITS && *oddchar_skip_blanks(s) == '\0';
}

bool units_parse_moment(const char *s, wall_ms now, wall_ms *out)
{
	static const char *const forms[] = { "%Y-%m-%dT%H:%M:%S", "%Y-%m-%d %H:%M:%S", "%Y-%m-%dT%H:%M", "%Y-%m-%d %H:%M", "%Y-%m-%d",
		"%H:%M:%S", "%H:%M" };
	time_t seconds = (time_t)(now.ms / 1000);
	struct tm today;
	dur_ms ago;

	s = oddchar_skip_blanks(s);
	if (units_parse_epoch(s, out))
		return true;
	if (units_parse_dur(s, &ago)) {
		out->ms = now.ms - ago;
		return true;
	}
	localtime_r(&seconds, &today);
	for (size_t i = 0; i < sizeof(forms) / sizeof(*forms); i++) {
		struct tm tm = { .tm_year = today.tm_year, .tm_mon = today.tm_mon, .tm_mday = today.tm_mday, .tm_isdst = -1 };
		const char *rest = strptime(s, forms[i], &tm);
		struct tm yesterday = tm, day = { .tm_year = tm.tm_year, .tm_mon = tm.tm_mon, .tm_mday = tm.tm_mday };

		timegm(&day); /* turns February 30 into a day of March */
		if (rest == NULL || day.tm_mday != tm.tm_mday)
			continue;
		yesterday.tm_mday--;
		return parse_zone(rest, &tm, out) && (forms[i][1] == 'Y' || out->ms <= now.ms || parse_zone(rest, &yesterday, out));
	}
	return false;
}
