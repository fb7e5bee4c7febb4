/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/terminal/paragraph.h"

#include <string.h>

#include "base/mem.h"
#include "base/utf8.h"
#include "ui/terminal/canvas.h"

/* The bytes of the first line. A word that is too wide, such as a path, goes on in the next line.
 */
static size_t first_line(const char *text, int width)
{
	int columns = width - 2;

	if (canvas_columns(text) <= columns)
		return strlen(text);
	size_t len = utf8_fit_words(text, (size_t)columns);

	if ((int)utf8_columnsn(text, len) > columns)
		len = utf8_fit(text, (size_t)columns);
	return len > 0 ? len : strlen(text);
}

static const char *next_line(const char *text, int width)
{
	text += first_line(text, width);
	return text + strspn(text, " ");
}

int paragraph_lines(int width, int height, const char *text)
{
	int lines = 0;

	do {
		text = next_line(text, width);
		lines++;
	} while (*text && lines < height);
	return lines;
}

int paragraph_paint(int y, int width, int height, struct cell cell)
{
	if (!cell.text)
		return 1;
	struct arena *ar = arena_new(0);
	const char *text = cell.text;
	int lines = paragraph_lines(width, height, text);

	for (int i = 0; i < lines; i++) {
		size_t len = i + 1 < lines ? first_line(text, width) : strlen(text);
		struct cell line = cell_slice(ar, cell, (size_t)(text - cell.text), len);

		canvas_put_cell(1, y + i, width - 1, STYLE_NORMAL, line);
		text = next_line(text, width);
	}
	arena_free(&ar);
	return lines;
}
