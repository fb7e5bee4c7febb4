/* SPDX-License-Identifier: Apache-2.0 */
#include "view/list/table.h"

#include <assert.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/tsv.h"
#include "base/units.h"
#include "base/utf8.h"
#include "list.h"
#include "view/list/query.h"

enum { NAME_ROOM_MIN = 26, TABLE_MARK_COLUMNS = 2, TABLE_GAP_COLUMNS = 1 };

/* ---- filling a row ------------------------------------------------------- */

void row_put(struct row *ro, size_t col, const char *text, enum cell_style style)
{
	assert(col < TABLE_COLUMNS_MAX);
	ro->cells[col] = cell_of(style, text);
}

void row_set_old(struct row *ro)
{
	for (size_t i = 0; i < TABLE_COLUMNS_MAX; i++)
		ro->cells[i].style = CELL_OLD;
	ro->style = CELL_OLD;
}

struct row table_row(const struct table *tb, size_t i, struct arena *ar)
{
	struct row ro = { .mark = ' ' };

	arena_clear(ar);
	tb->fill(tb, i, &ro, ar);
	return ro;
}

struct cell table_title(const struct table *tb, struct arena *ar)
{
	struct cell_attr *attrs;

	if (tb->title_styled == 0)
		return cell_of(tb->title_style, tb->title);
	attrs = arena_alloc(ar, tb->title_styled * sizeof(*attrs));
	for (size_t i = tb->title_from; i < tb->title_styled; i++)
		attrs[i].style = tb->title_style;
	return (struct cell){ .text = tb->title, .n_attrs = (uint32_t)tb->title_styled, .attrs = attrs };
}

void table_set_sort(struct table *tb, const struct query *qu, const char *own, int tie_col, const char *tie)
{
	int col = qu->sort_col >= 0 && (size_t)qu->sort_col < tb->n_cols ? qu->sort_col : -1;
	const struct column *co = &tb->cols[col < 0 ? 0 : col];

	tb->sort_col = col;
	tb->sort_desc = col >= 0 && qu->sort_desc;
	if (col < 0)
		str_printf(tb->sort_text, sizeof(tb->sort_text), "%s", own);
	else
		str_printf(tb->sort_text, sizeof(tb->sort_text), "by %s%s%s%s", co->title, tb->sort_desc != co->big_first ? " reversed" : "",
			   col == tie_col ? "" : ", then ", col == tie_col ? "" : tie);
}

uint16_t table_number_columns(int64_t n)
{
	uint16_t columns = n < 0 ? 2 : 1;

	for (; n >= 10 || n <= -10; n /= 10)
		columns++;
	return columns;
}

uint16_t table_count_columns(uint64_t n)
{
	uint16_t columns = 0;

	for (; n >= 1000; n /= 1000)
		columns += strlen(",000");
	return columns + table_number_columns((int64_t)n);
}

/* ---- layout -------------------------------------------------------------- */

size_t table_gap(const struct table *tb, const uint16_t *widths, size_t col)
{
	for (size_t before = col; before-- > 0;)
		if (widths[before] > 0)
			return TABLE_GAP_COLUMNS + (tb->cols[before].right && !tb->cols[col].right);
	return 0;
}

static size_t table_used(const struct table *tb, const uint16_t *widths)
{
	size_t used = TABLE_MARK_COLUMNS;

	for (size_t i = 0; i < tb->n_cols; i++)
		if (widths[i] > 0)
			used += table_gap(tb, widths, i) + widths[i];
	return used;
}

size_t table_wanted_columns(const struct table *tb)
{
	uint16_t widths[TABLE_COLUMNS_MAX];

	for (size_t i = 0; i < tb->n_cols; i++) {
		const struct column *co = &tb->cols[i];
		uint16_t name = co->widest < NAME_ROOM_MAX ? co->widest : NAME_ROOM_MAX;

		widths[i] = co->need == NEED_NEVER ? 0 : co->min > name ? co->min : name;
	}
	return table_used(tb, widths);
}

static void table_narrow(const struct table *tb, size_t width, uint16_t *widths, size_t col, size_t least)
{
	size_t used = table_used(tb, widths);

	if (used <= width || !tb->cols[col].grows || widths[col] <= least)
		return;
	size_t over = used - width, spare = widths[col] - least;

	widths[col] = (uint16_t)(widths[col] - (spare < over ? spare : over));
}

/* The last text gives way first, then the names, then all that grows. At last, columns go from the right. */
static void table_squeeze(const struct table *tb, size_t width, uint16_t *widths)
{
	enum { TEXT_LEAST = 14 };
	size_t last = tb->n_cols;

	while (last > 0 && widths[last - 1] == 0)
		last--;
	if (last > 0)
		table_narrow(tb, width, widths, last - 1, TEXT_LEAST);
	for (size_t i = 0; i < tb->n_cols; i++)
		if (tb->cols[i].is_name)
			table_narrow(tb, width, widths, i, NAME_ROOM_MIN);
	for (size_t i = tb->n_cols; i-- > 0;)
		table_narrow(tb, width, widths, i, TEXT_LEAST);
	for (size_t i = 0; i < tb->n_cols; i++)
		table_narrow(tb, width, widths, i, 1);
	for (size_t i = tb->n_cols; i-- > 1 && table_used(tb, widths) > width;)
		widths[i] = 0;
}

/* The hidden column that is needed most, n_cols when there is none. */
static size_t table_next_needed(const struct table *tb, const uint16_t *widths)
{
	size_t best = tb->n_cols;

	for (size_t i = 0; i < tb->n_cols; i++)
		if (widths[i] == 0 && tb->cols[i].need > 0 && tb->cols[i].need != NEED_NEVER &&
		    (best == tb->n_cols || tb->cols[i].need < tb->cols[best].need))
			best = i;
	return best;
}

/* Gives the spare room to the columns that grow, from the left. */
static void table_grow(const struct table *tb, size_t width, uint16_t *widths)
{
	size_t used = table_used(tb, widths);

	for (size_t i = 0; i < tb->n_cols && used < width; i++) {
		size_t more = width - used;

		if (!tb->cols[i].grows || widths[i] == 0)
			continue;
		if (more > (size_t)(tb->cols[i].max - widths[i]))
			more = (size_t)(tb->cols[i].max - widths[i]);
		widths[i] = (uint16_t)(widths[i] + more);
		used += more;
	}
}

void table_layout(const struct table *tb, size_t width, uint16_t *widths)
{
	size_t next;

	for (size_t i = 0; i < tb->n_cols; i++)
		widths[i] = tb->cols[i].need == 0 ? tb->cols[i].min : 0;
	table_squeeze(tb, width, widths);
	while ((next = table_next_needed(tb, widths)) < tb->n_cols) {
		widths[next] = tb->cols[next].min;
		/* Strictly in order: what is needed less doesn't slip in before. */
		if (table_used(tb, widths) > width) {
			widths[next] = 0;
			break;
		}
		if (tb->cols[next].is_reason)
			table_grow(tb, width, widths);
	}
	table_grow(tb, width, widths);
}

/* ---- text ---------------------------------------------------------------- */

static void table_put_blanks(struct strbuf *out, size_t n)
{
	while (n-- > 0)
		strbuf_putc(out, ' ');
}

/* "at most since" has a plain form; every other sign past ASCII is escaped there. */
static const char table_at_most[] = "\xe2\x89\xa4";

struct cell table_fit(const struct table *tb, size_t col, struct cell cell, size_t width, struct arena *ar)
{
	struct names names = tb->names;

	if (!cell.text || !tb->cols[col].is_name || cell.n_attrs > 0)
		return names_fit(names, cell, width, ar);
	if (utf8_columns_as(cell.text, strlen(cell.text), names.is_ascii) <= width)
		return cell;
	if (tb->list && !names_has(names, cell.text))
		names.others = list_names(tb->list, col);
	cell.text = names_cut(names, cell.text, width, ar);
	return cell;
}

/* Cell text in `width` columns, padded on the side it asks for. */
static void table_put_cell(struct strbuf *out, const char *text, size_t width, bool right, bool ascii)
{
	SCOPED_STRBUF(cell);
	size_t used = 0;

	if (ascii && width > 0 && str_starts(text, table_at_most)) {
		strbuf_putc(&cell, '<');
		text += strlen(table_at_most);
		used = 1;
	}
	used += utf8_clip(&cell, text, width - used, ascii);
	if (right)
		table_put_blanks(out, width - used);
	strbuf_putn(out, cell.s, cell.len);
	if (!right)
		table_put_blanks(out, width - used);
}

/* Drops the blanks after `from` and ends the line. */
static void table_end_line(struct strbuf *out, size_t from)
{
	while (out->len > from && out->s[out->len - 1] == ' ')
		out->s[--out->len] = '\0';
	strbuf_putc(out, '\n');
}

static void table_put_line(const struct table *tb, size_t width, const uint16_t *widths, const struct row *ro, struct arena *ar, struct strbuf *out)
{
	size_t from = out->len;
	bool ascii = tb->names.is_ascii;

	strbuf_putc(out, ro && ro->mark ? ro->mark : ' ');
	strbuf_putc(out, ' ');
	if (ro && ro->is_wide)
		table_put_cell(out, ro->cells[0].text, width - 2, false, ascii);
	for (size_t i = 0; i < tb->n_cols && !(ro && ro->is_wide); i++) {
		const char *text = ro ? ro->cells[i].text : column_heading(&tb->cols[i]);

		if (widths[i] == 0)
			continue;
		table_put_blanks(out, table_gap(tb, widths, i));
		table_put_cell(out, table_fit(tb, i, cell_of(CELL_NORMAL, text ? text : ""), widths[i], ar).text, widths[i], tb->cols[i].right, ascii);
	}
	table_end_line(out, from);
}

void table_print(const struct table *tb, size_t width, size_t first, size_t count, bool ascii, struct strbuf *out)
{
	uint16_t widths[TABLE_COLUMNS_MAX];
	struct arena *ar = arena_new(0);
	struct table shown = *tb;

	assert(tb->n_cols <= TABLE_COLUMNS_MAX);
	table_layout(tb, width, widths);
	shown.names.is_ascii = ascii;
	table_put_line(&shown, width, widths, NULL, ar, out);
	for (size_t i = first; i < tb->n_rows && i - first < count; i++) {
		struct row ro = table_row(tb, i, ar);

		table_put_line(&shown, width, widths, &ro, ar, out);
	}
	arena_free(&ar);
}

/* ---- tab separated ------------------------------------------------------- */

/* RFC 4180. Some spreadsheets split at semicolons despite the quotes, so a formula can start there too. */
static void put_csv(struct strbuf *out, const char *text)
{
	const char *quote = strpbrk(text, ",;\" ") ? "\"" : "";
	SCOPED_STRBUF(escaped);

	tsv_put_text(&escaped, text);
	strbuf_put(out, quote);
	for (const char *at = escaped.s; *at; at++) {
		bool starts_cell = at == escaped.s || at[-1] == ';';

		if (starts_cell && tsv_is_formula(at))
			strbuf_putc(out, '\'');
		if (*at == '"')
			strbuf_putc(out, '"');
		strbuf_putc(out, *at);
	}
	strbuf_put(out, quote);
}

static void put_separated(const struct table *tb, const char *separator, void (*put_cell)(struct strbuf *, const char *), struct strbuf *out)
{
	struct arena *ar = arena_new(0);
	struct table plain = *tb;

	plain.is_for_program = true;
	for (size_t i = 0; i < tb->n_cols; i++)
		if (!tb->cols[i].is_picture)
			strbuf_printf(out, "%s%s", i ? separator : "", tb->cols[i].name);
	strbuf_putc(out, '\n');
	for (size_t i = 0; i < tb->n_rows; i++) {
		struct row ro = table_row(&plain, i, ar);

		for (size_t c = 0; c < tb->n_cols; c++) {
			const char *text = ro.cells[c].text ? ro.cells[c].text : "";

			if (tb->cols[c].is_picture)
				continue;
			strbuf_put(out, c ? separator : "");
			put_cell(out, text);
		}
		strbuf_putc(out, '\n');
	}
	arena_free(&ar);
}

void table_tsv(const struct table *tb, struct strbuf *out)
{
	put_separated(tb, "\t", tsv_put_cell, out);
}

void table_csv(const struct table *tb, struct strbuf *out)
{
	put_separated(tb, ",", put_csv, out);
}
