/* SPDX-License-Identifier: Apache-2.0 */
/* Draws a row of a sparkline, with blocks or in ASCII. */
#include "view/text/sparkline.h"

#include <string.h>

#include "base/mem.h"

enum { LEVELS = 8 }; /* of one row */

/* A long time without data gets a word between its dots. Returns the number of columns. */
static int put_unknown(struct strbuf *out, const int64_t *values, int columns)
{
	static const char word[] = " unknown ";
	int n = 0, length = (int)strlen(word);

	while (n < columns && values[n] < 0)
		n++;
	for (int i = 0; i < n; i++) {
		int at = i - (n - length) / 2;

		strbuf_putc(out, n > length + 1 && at >= 0 && at < length ? word[at] : '.');
	}
	return n;
}

/* Any value above 0 must differ from "_", which is 0. */
static const char *level_sign(int level, bool is_bottom, bool is_ascii)
{
	static const char *const blocks[] = { " ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█" };
	static const char *const ascii[] = { " ", " ", "=", "=", "=", "#", "#", "#", "#" };

	if (level <= 0)
		return is_bottom ? "_" : " ";
	if (is_bottom && level == 1)
		level = 2;
	return (is_ascii ? ascii : blocks)[level < LEVELS ? level : LEVELS];
}

/* Rounded up. */
static int level_of(const struct sparkline *line, int64_t value)
{
	int most = line->height * LEVELS;
	double level;

	if (value <= 0 || value >= line->top)
		return value <= 0 ? 0 : most;
	level = (double)value * most / (double)line->top;
	return (int)level + (level > (int)level);
}

void sparkline_put(struct strbuf *out, const struct sparkline *line, int y)
{
	for (int i = 0; i < line->n; i++) {
		int level = level_of(line, line->values[i]) - y * LEVELS;

		if (line->values[i] < 0 && y == 0)
			i += put_unknown(out, line->values + i, line->n - i) - 1;
		else
			strbuf_put(out, level_sign(level, y == 0, line->is_ascii));
	}
}

struct cell sparkline_cell(
	struct arena *ar, enum cell_style style, const struct sparkline *line, int y)
{
	struct cell_attr *attrs;
	SCOPED_STRBUF(text);

	sparkline_put(&text, line, y);
	attrs = arena_alloc(ar, (text.len + 1) * sizeof(*attrs));
	for (size_t i = 0; i < text.len; i++) {
		if (text.s[i] == '_')
			attrs[i] = (struct cell_attr){ CELL_DIM, SHAPE_BASELINE };
		else if (strchr(".unknown", text.s[i]))
			attrs[i].style = CELL_DIM;
	}
	return (struct cell){ .text = arena_strdup(ar, text.s),
		.style = style,
		.n_attrs = (uint32_t)text.len,
		.attrs = attrs };
}
