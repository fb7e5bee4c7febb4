/* SPDX-License-Identifier: Apache-2.0 */
/* Draws a row of a sparkline, with blocks or in ASCII. */
#include "view/list/sparkline.h"

#include <string.h>

#include "base/mem.h"

enum { LEVELS = 8 }; /* of one row */

/* Any value above 0 must differ from "_", which is 0. */
static const char *level_sign(int level, bool is_bottom, bool is_ascii)
{
	static const char *const blocks[] = { " ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█" };
	static const char *const ascii[] = { " ", " ", "=", "=", "=", "#", "#", "#", "#" };

	if (level <= 0)
		return " ";
	if (is_bottom && level == 1)
		level = 2;
	return (is_ascii ? ascii : blocks)[level < LEVELS ? level : LEVELS];
}

/* Rounded up. */
static int level_of(const struct sparkline *line, int64_t value)
{
	int most = line->height * LEVELS - line->leaves_gap;
	double level;

	if (value <= 0 || value >= line->top)
		return value <= 0 ? 0 : most;
	level = (double)value * most / (double)line->top;
	return (int)level + (level > (int)level);
}

struct cell sparkline_cell(
	struct arena *ar, enum cell_style style, const struct sparkline *line, int y)
{
	struct cell_attr *attrs =
		arena_alloc(ar, (size_t)(line->n + 1) * strlen("█") * sizeof(*attrs));
	bool has_begun = false;
	SCOPED_STRBUF(text);

	for (int i = 0; i < line->n; i++) {
		int64_t value = line->values[i];

		has_begun |= value >= 0;
		if (y == 0 && value == 0) {
			attrs[text.len] = (struct cell_attr){ CELL_DIM, SHAPE_BASELINE };
			strbuf_putc(&text, '_');
		} else if (y == 0 && value < 0 && has_begun) {
			attrs[text.len].style = CELL_DIM;
			strbuf_putc(&text, '.');
		} else {
			int level = level_of(line, value) - y * LEVELS;

			strbuf_put(&text, level_sign(level, y == 0, line->is_ascii));
		}
	}
	return (struct cell){ .text = arena_strdup(ar, text.s),
		.style = style,
		.n_attrs = (uint32_t)text.len,
		.attrs = attrs };
}
