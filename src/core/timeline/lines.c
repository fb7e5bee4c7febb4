/* SPDX-License-Identifier: Apache-2.0 */
/* Not JSON, because a console reads up to 400,000 of these lines when it starts. */
#include "lines.h"

#include <string.h>

static const int64_t LAST_MS = 253402300799999; /* the end of the year 9999 */

void line_put_text(struct strbuf *out, const char *text)
{
	strbuf_put(out, text && !*text ? "\t\\e" : "\t");
	while (text && *text) {
		size_t plain = strcspn(text, "\t\n\\");

		strbuf_putn(out, text, plain);
		text += plain;
		if (*text) {
			strbuf_put(out, *text == '\t' ? "\\t" : *text == '\n' ? "\\n" : "\\\\");
			text++;
		}
	}
}

void line_put_number(struct strbuf *out, int64_t number)
{
	strbuf_putc(out, '\t');
	strbuf_put_number(out, number);
}

static bool unescape(char *field)
{
	char *to = strchr(field, '\\');

	for (const char *from = to; from && (*to = *from) != '\0'; from++) {
		if (*from == '\\' && (!*++from || !strchr("tn\\e", *from)))
			return false;
		if (*to == '\\')
			*to = *from == 't'     ? '\t'
				: *from == 'n' ? '\n'
				: *from == 'e' ? '\0'
					       : '\\';
		to++;
	}
	return true;
}

bool line_next(char **text, const char *end, struct saved_line *line)
{
	char *field = *text, *newline = memchr(field, '\n', (size_t)(end - field));

	if (!newline)
		return false;
	*newline = '\0';
	bool has_escapes = strchr(field, '\\');

	*line = (struct saved_line){ .is_damaged = field + strlen(field) != newline };
	*text = newline + 1;
	for (int i = 0; field && i < LINE_FIELDS_MAX; i++) {
		char *tab = strchr(field, '\t');

		if (tab)
			*tab++ = '\0';
		line->fields[i] = *field ? field : NULL;
		line->is_damaged |= has_escapes && !unescape(field);
		field = tab;
	}
	line->is_damaged |= !line->fields[0];
	return true;
}

static int64_t number_of(struct saved_line *line, int field, int64_t min, int64_t max)
{
	int64_t number;

	if (line->fields[field] && str_to_i64(line->fields[field], min, max, &number))
		return number;
	line->is_damaged = true;
	return 0;
}

int32_t line_number(struct saved_line *line, int field, int32_t min)
{
	return (int32_t)number_of(line, field, min, INT32_MAX);
}

wall_ms line_time(struct saved_line *line, int field)
{
	return (wall_ms){ number_of(line, field, 0, LAST_MS) };
}

bool line_header(char **text, const char *end, const char *name, int newest, struct err *err)
{
	struct saved_line line;
	int32_t format = line_next(text, end, &line) ? line_number(&line, 1, 1) : 0;

	if (format == 0 || line.is_damaged || !str_same(line.fields[0], name))
		return err_set(err, ERR_FORMAT, "its first line is damaged");
	return format <= newest ||
		err_set(err, ERR_UNSUPPORTED, "a newer kafops wrote it, in format %d", format);
}
