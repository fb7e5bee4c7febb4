/* SPDX-License-Identifier: Apache-2.0 */
#include "core/traffic/reset.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/str.h"
#include "base/typed.h"
#include "core/cluster/types/ids.h"

enum { TIME_TEXT_MAX = 64, CELLS_MAX = 4 };

/* ---- typed targets ---- */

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
	const char *t = strchr(text, 'T');
	bool is_utc = t && t - text == sizeof("2026-01-02") - 1 && !strpbrk(t, "Zz+-");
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
	*out = (struct reset_target){ .kind = typed_is(text, n, "latest") ? RESET_LATEST
									  : RESET_EARLIEST };
	if (out->kind == RESET_LATEST || typed_is(text, n, "earliest"))
		return true;
	/* A bare number is an offset here, never seconds. */
	if (str_copyn(word, sizeof(word), text, n) &&
		(reset_parse_number(word, *word == '+' || *word == '-', out, NULL) ||
			(strspn(word, "0123456789.,") < n &&
				reset_parse_time(word, now, out, NULL))))
		return true;
	return err_set(err, ERR_USAGE,
		"Type earliest, latest, an offset, a shift such as +1, or a time such as 2h.");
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

/* ---- files ---- */

/* Returns what follows the cell. In quotes, two quotes are one. */
static const char *read_cell(const char *at, const char *separators, struct strbuf *out)
{
	bool is_quoted = *(at += strspn(at, " ")) == '"';

	strbuf_clear(out);
	for (at += is_quoted; is_quoted && *at && *at != '\n'; at++) {
		if (*at == '"' && *++at != '"')
			break;
		strbuf_putc(out, *at);
	}
	size_t n = strcspn(at, separators), kept = n;

	while (kept > 0 && at[kept - 1] == ' ')
		kept--;
	strbuf_putn(out, at, kept);
	return at + n;
}

/* Returns the number of cells up to the last that isn't empty. */
static size_t read_line(const char *at, const char *cells[CELLS_MAX], struct arena *ar)
{
	size_t length = strcspn(at, "\n"), n = 0;
	const char *separators = memchr(at, '\t', length) ? "\t\n"
		: memchr(at, ';', length)                 ? ";\n"
							  : ",\n";
	SCOPED_STRBUF(cell);

	for (size_t i = 0;; i++, at++) {
		at = read_cell(at, separators, &cell);
		if (i < CELLS_MAX)
			cells[i] = arena_strdup(ar, cell.s);
		n = cell.len > 0 ? i + 1 : n;
		if (*at == '\n' || *at == '\0')
			return n;
	}
}

static bool read_row(const char *const *cells, size_t n, struct reset_row *row, struct err *err)
{
	if (n < 3 || n > CELLS_MAX)
		return err_set(err, ERR_FORMAT,
			"expected topic,partition,offset or group,topic,partition,offset");
	row->topic = cells[n - 3];
	row->partition = typed_number(cells[n - 2], SIZE_MAX);
	if (!row->topic[0])
		return err_set(err, ERR_FORMAT, "the topic is missing");
	if (row->partition < 0)
		return err_set(err, ERR_FORMAT,
			"\"%s\" is not a partition. The columns are [group,]topic,partition,offset",
			STR_QUOTE(cells[n - 2], 40));
	if (!str_to_i64(cells[n - 1], 0, INT64_MAX, &row->offset))
		return err_set(err, ERR_FORMAT,
			"\"%s\" is not an offset. Write all digits, without a sign, separator or "
			"exponent",
			STR_QUOTE(cells[n - 1], 40));
	return true;
}

static int row_cmp(const void *a, const void *b)
{
	const struct reset_row *x = a, *y = b;
	int order = strcmp(x->topic, y->topic);

	order = order ? order : ids_cmp(&x->partition, &y->partition);
	return order ? order : (x->line > y->line) - (x->line < y->line);
}

static bool drop_repetitions(struct reset_rows *rows, struct err *err)
{
	size_t n = 0;

	qsort(rows->v, rows->n, sizeof(*rows->v), row_cmp);
	for (const struct reset_row *row = rows->v; row < rows->v + rows->n; row++) {
		const struct reset_row *last = n > 0 ? &rows->v[n - 1] : NULL;

		if (!last || last->partition != row->partition ||
			!str_same(last->topic, row->topic))
			rows->v[n++] = *row;
		else if (last->offset != row->offset)
			return err_set(err, ERR_FORMAT,
				"lines %zu and %zu give partition %d of %s different offsets",
				last->line, row->line, row->partition, STR_QUOTE(row->topic, 80));
	}
	rows->n = n;
	return true;
}

bool reset_read_csv(const char *text, const char *group, struct arena *ar, struct reset_rows *out,
	struct err *err)
{
	size_t n_lines = 1, n_columns = 0;

	for (const char *at = text; (at = strchr(at, '\n')); at++)
		n_lines++;
	*out = (struct reset_rows){ .v = arena_alloc(ar, n_lines * sizeof(*out->v)) };
	for (size_t line = 1; *text; line++, text += strcspn(text, "\n"), text += *text == '\n') {
		const char *cells[CELLS_MAX];
		size_t n = str_starts(text, "sep=") ? 0 : read_line(text, cells, ar);

		if (n == 0 ||
			(n >= 3 && n <= CELLS_MAX && typed_is(cells[n - 2], SIZE_MAX, "partition")))
			continue;
		/* A comma in a number would turn the topic into a group. */
		if (n_columns == 3 && n == CELLS_MAX && !str_same(cells[0], group))
			return err_set(err, ERR_FORMAT,
				"line %zu has one column more than the first", line);
		n_columns = n_columns ? n_columns : n;
		out->v[out->n].line = line;
		if (!read_row(cells, n, &out->v[out->n], err))
			return err_wrap(err, "line %zu", line);
		if (n == CELLS_MAX && !str_same(cells[0], group))
			out->n_of_others++;
		else
			out->n++;
	}
	if (out->n == 0)
		return err_set(err, ERR_FORMAT, "it has no offsets%s",
			out->n_of_others > 0 ? " of this group" : "");
	return drop_repetitions(out, err);
}
