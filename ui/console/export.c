/* SPDX-License-Identifier: Apache-2.0 */
#include "ui/console/export.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "view/list/table.h"

enum { EXPORT_WIDTH = 1000 };

/* A column that grows gets only the width of its longest text. */
static void export_table(struct strbuf *out, const struct table *tb, bool ascii)
{
	struct column cols[TABLE_COLUMNS_MAX];
	size_t longest[TABLE_COLUMNS_MAX] = { 0 };
	struct table fitted = *tb;
	struct arena *ar = arena_new(0);
	SCOPED_STRBUF(text);

	for (size_t i = 0; i < tb->n_rows; i++) {
		struct row row = table_row(tb, i, ar);

		for (size_t col = 0; col < tb->n_cols; col++) {
			const char *cell = row.cells[col].text;

			if (!tb->cols[col].grows || !cell)
				continue;
			strbuf_clear(&text);
			utf8_printable(&text, cell, strlen(cell), ascii);
			if (utf8_columns(text.s) > longest[col])
				longest[col] = utf8_columns(text.s);
		}
	}
	for (size_t col = 0; col < tb->n_cols; col++) {
		size_t title = strlen(tb->cols[col].title);
		size_t width = longest[col] > title ? longest[col] : title;

		cols[col] = tb->cols[col];
		if (cols[col].is_picture)
			cols[col].need = NEED_NEVER;
		if (cols[col].grows && width > 0 && width < cols[col].max)
			cols[col].max = (uint16_t)width;
		if (cols[col].min > cols[col].max && cols[col].grows)
			cols[col].min = cols[col].max;
	}
	fitted.cols = cols;
	table_print(&fitted, EXPORT_WIDTH, 0, tb->n_rows, ascii, out);
	arena_free(&ar);
}

void export_text(struct strbuf *out, const char *about, const struct table *tb, const struct cell *head, size_t n_head,
	bool ascii)
{
	utf8_put_line(out, about, ascii);
	if (tb->title[0])
		utf8_put_line(out, tb->title, ascii);
	for (size_t i = 0; i < n_head; i++)
		utf8_put_line(out, head[i].text ? head[i].text : "", ascii);
	if (tb->n_rows)
		export_table(out, tb, ascii);
	else
		utf8_put_line(out, tb->empty, ascii);
}
