/* SPDX-License-Identifier: Apache-2.0 */
#include "view/list/page.h"

#include <string.h>

#include "base/array.h"
#include "base/utf8.h"

enum { COL_LABEL, COL_TEXT, COLS };

enum { COMMAND_MIN = 40, TEXT_MIN = 20, TEXT_MAX = 100 /* a line longer than that is hard to read */, MARGIN = 2 + 1 + 1 };

/* "WARNING", but not a key in the help. */
static bool has_caption(const struct page *pg, const struct page_row *ro)
{
	bool has_titles = *pg->cols[COL_LABEL].title;

	if (has_titles || ro->is_wide || !ro->label || !*ro->label)
		return false;
	return ro->label[strspn(ro->label, "ABCDEFGHIJKLMNOPQRSTUVWXYZ ")] == '\0';
}

static bool is_alarm(const struct page_row *ro)
{
	return ro->style == CELL_WRONG || ro->style == CELL_DEGRADED;
}

static enum cell_style label_style(const struct page *pg, const struct page_row *ro)
{
	if (has_caption(pg, ro))
		return is_alarm(ro) ? ro->style : CELL_DIM;
	return ro->is_wide ? ro->style : CELL_NORMAL;
}

/* A caption takes the colour of its paragraph. */
static enum cell_style text_style(const struct page *pg, const struct page_row *ro)
{
	if (!is_alarm(ro))
		return ro->style;
	while (ro > pg->rows && ro->label && !*ro->label && ro[-1].style == ro->style)
		ro--;
	return has_caption(pg, ro) ? CELL_NORMAL : ro->style;
}

static void page_fill(const struct table *tb, size_t i, struct row *out, struct arena *ar)
{
	const struct page_row *ro = &((const struct page *)tb->vm)->rows[i];
	struct cell *styled = &out->cells[ro->is_wide ? COL_LABEL : COL_TEXT];

	out->is_wide = ro->is_wide;
	row_put(out, COL_LABEL, ro->label, label_style(tb->vm, ro));
	row_put(out, COL_TEXT, ro->text, text_style(tb->vm, ro));
	styled->attrs = ro->attrs;
	styled->n_attrs = ro->n_attrs;
}

static const char *page_key(const struct table *tb, size_t i)
{
	return ((const struct page *)tb->vm)->rows[i].key;
}

static size_t page_find(const struct table *tb, const char *key)
{
	const struct page *pg = tb->vm;
	size_t i = 0;

	while (i < pg->n_rows && (!*key || strcmp(pg->rows[i].key, key) != 0))
		i++;
	return i;
}

void page_init(struct page *pg, uint16_t label_columns)
{
	*pg = (struct page){ .width = 80, .text = arena_new(0) };
	pg->cols[COL_LABEL] = (struct column){ "", "part", .min = label_columns, .max = label_columns };
	pg->cols[COL_TEXT] = (struct column){ "", "text", .min = TEXT_MIN, .max = TEXT_MAX + 300, .grows = true };
	pg->tb = (struct table){ .cols = pg->cols, .n_cols = COLS, .sort_col = -1, .fill = page_fill, .key = page_key, .find = page_find, .vm = pg };
}

void page_fini(struct page *pg)
{
	arena_free(&pg->text);
	mem_free(&pg->rows);
}

void page_begin(struct page *pg)
{
	arena_clear(pg->text);
	pg->n_rows = 0;
	pg->tb.heading = pg->tb.heading_end = 0;
}

void page_row(struct page *pg, const char *key, const char *label, const char *text, enum cell_style style)
{
	page_cell(pg, key, label, cell_of(style, text));
}

void page_cell(struct page *pg, const char *key, const char *label, struct cell cell)
{
	*array_push(pg->rows, pg->n_rows, pg->cap_rows) =
		(struct page_row){ key, label, cell.text, .style = cell.style, .n_attrs = cell.n_attrs, .attrs = cell.attrs };
}

size_t page_columns(const struct page *pg)
{
	int room = pg->width - MARGIN - pg->cols[COL_LABEL].min;

	return room < TEXT_MIN ? TEXT_MIN : room > TEXT_MAX ? TEXT_MAX : (size_t)room;
}

void page_text_keyed(struct page *pg, const char *key, const char *label, const char *text, enum cell_style style)
{
	page_wrap_cell(pg, key, label, cell_of(style, text));
}

void page_wrap_cell(struct page *pg, const char *key, const char *label, struct cell cell)
{
	const char *text = cell.text;
	size_t width = page_columns(pg);

	while (text && *text) {
		size_t n = utf8_fit_words(text, width), most = utf8_fit(text, width);

		n = n > most && most > 0 ? most : n; /* a topic's name may be longer than the line, and all of it is shown */

		page_cell(pg, key, label, cell_slice(pg->text, cell, (size_t)(text - cell.text), n));
		text += n + strspn(text + n, " ");
		label = key = "";
	}
}

void page_text(struct page *pg, const char *label, const char *text, enum cell_style style)
{
	page_text_keyed(pg, "", label, text, style);
}

void page_printf(struct page *pg, const char *label, enum cell_style style, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	page_text(pg, label, arena_vprintf(pg->text, fmt, ap), style);
	va_end(ap);
}

void page_wide_row(struct page *pg, const char *text, enum cell_style style)
{
	page_wide_cell(pg, "", cell_of(style, text));
}

void page_wide_cell(struct page *pg, const char *key, struct cell cell)
{
	page_cell(pg, key, cell.text, cell);
	pg->rows[pg->n_rows - 1].text = "";
	pg->rows[pg->n_rows - 1].is_wide = true;
}

void page_gap(struct page *pg)
{
	page_row(pg, "", "", "", CELL_NORMAL);
}

void page_end(struct page *pg)
{
	pg->tb.n_rows = pg->n_rows;
}

/* The bytes of a command that fit in a line, so that the lines together can be copied into a shell:
 * it is split before an argument, with a backslash, or within quotes after a comma, where a line
 * end means nothing to JSON. What has no such place is not split. */
static size_t command_fit(const char *s, size_t width, const char *starts, bool *in_quotes, bool *is_argument)
{
	size_t at = 0;
	bool quoted = *in_quotes, at_quoted = false;

	for (size_t i = 0; s[i] != '\0'; i++) {
		if (i >= width && at > 0) {
			*is_argument = !at_quoted;
			*in_quotes = at_quoted;
			return at;
		}
		if (s[i] == '\'')
			quoted = !quoted;
		if ((quoted && s[i] == ',') || (!quoted && s[i] == ' ' && s[i + 1] && strchr(starts, s[i + 1]))) {
			at = i + 1;
			at_quoted = quoted;
		}
	}
	*is_argument = false;
	return strlen(s);
}

void page_command(struct page *pg, const char *key, const char *s, const char *starts)
{
	int room = pg->width - pg->cols[COL_LABEL].min - 8;
	bool in_quotes = false;

	while (*s) {
		bool is_argument;
		size_t n = command_fit(s, room < COMMAND_MIN ? COMMAND_MIN : (size_t)room, starts,
			&in_quotes, &is_argument);

		page_row(pg, key, "",
			arena_printf(pg->text, "%.*s%s", (int)n, s, is_argument ? "\\" : ""),
			CELL_NORMAL);
		s += n;
		key = "";
	}
}
