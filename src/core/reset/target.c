/* SPDX-License-Identifier: Apache-2.0 */
#include "core/reset/target.h"

#include <string.h>
#include <time.h>

#include "base/oddchar.h"
#include "base/str.h"
#include "base/typed.h"

enum { TIME_TEXT_MAX = 64, MINUTE_MS = 60000, HOUR_MS = 60 * MINUTE_MS };

/* ISO 8601 becomes our own form: PT1H30M is 1H30M. An M before the T would be a month. */
static bool parse_period(const char *text, dur_ms *out)
{
	const char *t = strpbrk(text, "Tt"), *month = strpbrk(text, "Mm");
	char own[TIME_TEXT_MAX];

	if (str_lower(*text) != 'p' || (month && (!t || month < t)))
		return false;
	return str_printf(own, sizeof(own), "%.*s%s", (int)strcspn(text + 1, "Tt"), text + 1,
		       t ? t + 1 : "") &&
		units_parse_dur(own, out);
}

bool reset_parse_time(const char *text, wall_ms now, struct reset_target *out, struct err *err)
{
	text = oddchar_skip_blanks(text);
	const char *t = text + strspn(text, "0123456789-");
	bool is_utc = *t == 'T' && !strpbrk(t, "ZzUuGg+-");
	char zoned[TIME_TEXT_MAX];
	dur_ms ago;
	wall_ms at;

	if (parse_period(text, &ago))
		at.ms = now.ms - ago;
	else if (!str_printf(zoned, sizeof(zoned), "%s%s", text, is_utc ? "Z" : "") ||
		!units_parse_moment(zoned, now, &at))
		return err_set(err, ERR_USAGE,
			"\"%s\" is not a time. Write 10m, PT1H30M, 02:10 or 2026-01-02T02:10:00Z",
			STR_QUOTE(text, 40));
	/* To a broker, a time below 1 means the end or the start of the log. */
	*out = (struct reset_target){ RESET_TIME, at.ms > 0 ? at.ms : 1 };
	return true;
}

bool reset_parse_ago(const char *text, wall_ms now, struct reset_target *out, struct err *err)
{
	text = oddchar_skip_blanks(text);
	if (text[strspn(text, "0123456789")] == ':')
		return err_set(err, ERR_USAGE,
			"\"%s\" could be a duration or a time of day. Write a duration as 10m or "
			"PT1H30M, or use --to-datetime",
			STR_QUOTE(text, 40));
	if (reset_parse_time(text, now, out, NULL))
		return true;
	return err_set(err, ERR_USAGE, "\"%s\" is not a duration. Write 10m, 30d or PT1H30M",
		STR_QUOTE(text, 40));
}

const char *reset_duration_text(const char *text, struct arena *ar)
{
	static const struct {
		int ms;
		const char *name;
	} units[] = { { 24 * HOUR_MS, "day" }, { HOUR_MS, "hour" }, { MINUTE_MS, "minute" },
		{ 1000, "second" }, { 1, "millisecond" } };
	size_t i = 0;
	dur_ms time;

	if (!parse_period(oddchar_skip_blanks(text), &time) && !units_parse_dur(text, &time))
		return NULL;
	while (time % units[i].ms != 0)
		i++;
	return str_counted(ar, (uint64_t)(time / units[i].ms), units[i].name);
}

bool reset_parse_number(const char *text, bool is_shift, struct reset_target *out, struct err *err)
{
	*out = (struct reset_target){ .kind = is_shift ? RESET_SHIFT : RESET_OFFSET };
	if (str_to_i64(text + (is_shift && text[0] == '+' && text[1] != '-'),
		    is_shift ? -INT64_MAX : 0, INT64_MAX, &out->n))
		return true;
	return err_set(err, ERR_USAGE, "\"%s\" is not %s", STR_QUOTE(text, 40),
		is_shift ? "a number of offsets, such as 1 or -100"
			 : "an offset. Write digits only");
}

bool reset_parse(const char *text, wall_ms now, struct reset_target *out, struct err *err)
{
	char word[TIME_TEXT_MAX] = "";
	size_t n = strlen(text += strspn(text, " "));

	while (n > 0 && text[n - 1] == ' ')
		n--;
	*out = (struct reset_target){ .kind = RESET_EARLIEST };
	if (typed_is(text, n, "latest"))
		out->kind = RESET_LATEST;
	if (typed_is(text, n, "skip"))
		out->kind = RESET_SKIP_RECORD;
	if (out->kind != RESET_EARLIEST || typed_is(text, n, "earliest"))
		return true;
	/* A bare number is an offset here, never seconds. */
	if (str_copyn(word, sizeof(word), text, n) &&
		(reset_parse_number(word, *word == '+' || *word == '-', out, NULL) ||
			(strspn(word, "0123456789.,") < n &&
				reset_parse_time(word, now, out, NULL))))
		return true;
	return err_set(err, ERR_USAGE,
		"Type skip, earliest, latest, an offset, a shift (+1), or a time (2h).");
}

const char *reset_time_text(wall_ms at, struct arena *ar)
{
	time_t seconds = (time_t)(at.ms / 1000);
	char local[TIME_TEXT_MAX] = "?";
	struct tm tm;

	if (localtime_r(&seconds, &tm))
		strftime(local, sizeof(local), "%Y-%m-%d %H:%M:%S", &tm);
	return arena_printf(ar, "%s (%s local time)", UNITS_RFC3339(at), local);
}
