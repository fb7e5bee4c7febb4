/* SPDX-License-Identifier: Apache-2.0 */
#include "view/list/table.h"

#include <assert.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/units.h"
#include "base/utf8.h"
#include "view/list/query.h"

enum { TABLE_MARK_COLUMNS = 2, TABLE_GAP_COLUMNS = 1 };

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

/* Columns that a column takes when it joins: its own and the gap before it. */
static size_t table_cost(const struct column *co, bool is_first)
{
	return co->min + (is_first ? 0 : TABLE_GAP_COLUMNS);
}

/* Takes `over` columns from what grows, down to one each; then drops from the right, but for the first. Returns
 * the columns given up, which may be more or less than `over`. */
static size_t table_squeeze(const struct table *tb, size_t over, uint16_t *widths)
{
	size_t given = 0;

	for (size_t i = 0; i < tb->n_cols && over > 0; i++) {
		size_t spare = tb->cols[i].grows && widths[i] > 0 ? widths[i] - 1u : 0;
		size_t take = spare < over ? spare : over;

		widths[i] = (uint16_t)(widths[i] - take);
		over -= take;
		given += take;
	}
	for (size_t i = tb->n_cols; i-- > 1 && over > 0;) {
		size_t gain = widths[i] ? widths[i] + (size_t)TABLE_GAP_COLUMNS : 0;

		widths[i] = 0;
		over -= gain < over ? gain : over;
		given += gain;
	}
	return given;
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

/* Gives the spare room to the columns that grow, from the left. Returns the columns used then. */
static size_t table_grow(const struct table *tb, size_t width, size_t used, uint16_t *widths)
{
	for (size_t i = 0; i < tb->n_cols && used < width; i++) {
		size_t more = width - used;

		if (!tb->cols[i].grows || widths[i] == 0)
			continue;
		if (more > (size_t)(tb->cols[i].max - widths[i]))
			more = (size_t)(tb->cols[i].max - widths[i]);
		widths[i] = (uint16_t)(widths[i] + more);
		used += more;
	}
	return used;
}

void table_layout(const struct table *tb, size_t width, uint16_t *widths)
{
	size_t used = TABLE_MARK_COLUMNS, next;
	bool is_first = true;

	for (size_t i = 0; i < tb->n_cols; i++) {
		widths[i] = tb->cols[i].need == 0 ? tb->cols[i].min : 0;
		if (widths[i] > 0) {
			used += table_cost(&tb->cols[i], is_first);
			is_first = false;
		}
	}
	if (used > width)
		used -= table_squeeze(tb, used - width, widths);
	while ((next = table_next_needed(tb, widths)) < tb->n_cols) {
		size_t cost = table_cost(&tb->cols[next], is_first);

		/* Strictly in order: what is needed less doesn't slip in before. */
		if (used + cost > width)
			break;
		widths[next] = tb->cols[next].min;
		used += cost;
		is_first = false;
		if (tb->cols[next].is_reason)
			used = table_grow(tb, width, used, widths);
	}
	table_grow(tb, width, used, widths);
}

/* ---- text ---------------------------------------------------------------- */

static void table_put_blanks(struct strbuf *out, size_t n)
{
	while (n-- > 0)
		strbuf_putc(out, ' ');
}

/* "at most since" has a plain form; every other sign past ASCII is escaped there. */
static const char table_at_most[] = "\xe2\x89\xa4";

const char *table_cut(const struct column *co, const char *text, size_t width, size_t keep, bool ascii, char buf[TABLE_CUT_MAX])
{
	const char *tail = text;
	size_t len = strlen(text);

	if (co->is_name && width > 0 && len < TABLE_CUT_MAX && utf8_columns(text) > width) {
		SCOPED_STRBUF(sb);

		utf8_shorten(&sb, text, width, keep, ascii);
		return str_copy(buf, TABLE_CUT_MAX, sb.s) ? buf : text;
	}
	if (!co->is_path || width < 2 || (len < TABLE_CUT_MAX && utf8_columns(text) <= width))
		return text;
	if (len > TABLE_CUT_MAX / 2)
		tail += len - TABLE_CUT_MAX / 2; /* no more is on any screen, and each look at the rest costs its length */
	while (*tail != '\0' && (utf8_columns(tail) > width - 1 || ((unsigned char)*tail & 0xC0) == 0x80))
		tail++;
	return str_printf(buf, TABLE_CUT_MAX, "%s%s", ascii ? UTF8_CUT_ASCII : "\u2026", tail) ? buf : text;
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

static void table_put_line(const struct table *tb, size_t width, const uint16_t *widths, const struct row *ro, bool ascii, struct strbuf *out)
{
	size_t from = out->len;
	bool is_first = true;

	strbuf_putc(out, ro && ro->mark ? ro->mark : ' ');
	strbuf_putc(out, ' ');
	if (ro && ro->is_wide)
		table_put_cell(out, ro->cells[0].text, width - 2, false, ascii);
	for (size_t i = 0; i < tb->n_cols && !(ro && ro->is_wide); i++) {
		const char *text = ro ? ro->cells[i].text : tb->cols[i].title;
		char cut[TABLE_CUT_MAX];

		if (widths[i] == 0)
			continue;
		if (!is_first)
			table_put_blanks(out, TABLE_GAP_COLUMNS);
		is_first = false;
		table_put_cell(out, table_cut(&tb->cols[i], text ? text : "", widths[i], 0, ascii, cut), widths[i] - tb->cols[i].is_apart, tb->cols[i].right, ascii);
		table_put_blanks(out, tb->cols[i].is_apart);
	}
	table_end_line(out, from);
}

void table_print(const struct table *tb, size_t width, size_t first, size_t count, bool ascii, struct strbuf *out)
{
	uint16_t widths[TABLE_COLUMNS_MAX];
	struct arena *ar = arena_new(0);

	assert(tb->n_cols <= TABLE_COLUMNS_MAX);
	table_layout(tb, width, widths);
	table_put_line(tb, width, widths, NULL, ascii, out);
	for (size_t i = first; i < tb->n_rows && i - first < count; i++) {
		struct row ro = table_row(tb, i, ar);

		table_put_line(tb, width, widths, &ro, ascii, out);
	}
	arena_free(&ar);
}

/* ---- tab separated ------------------------------------------------------- */

void table_put_tsv(struct strbuf *out, const char *s)
{
	size_t n = strlen(s), len;

	for (size_t at = 0; at < n; at += len) {
		int32_t cp;

		len = utf8_decode(s + at, n - at, &cp);
		if (cp == '\t')
			strbuf_put(out, "\\t");
		else if (cp == '\n')
			strbuf_put(out, "\\n");
		else if (cp == '\\')
			strbuf_put(out, "\\\\");
		else if (cp >= 0 && utf8_cp_columns(cp) >= 0)
			strbuf_putn(out, s + at, len);
		else
			for (size_t i = 0; i < len; i++)
				strbuf_printf(out, "\\x%02X", (unsigned)(unsigned char)s[at + i]);
	}
}

/* Spreadsheets run a cell that starts like a formula, also after blanks or in quotes. */
static bool table_is_formula(const char *s)
{
	s += strspn(s, " ");
	return *s && strchr("=+-@\"", *s) && (*s == '"' || *s == '=' || s[1 + strspn(s + 1, "0123456789.")]);
}

/* RFC 4180. Some spreadsheets split at semicolons despite the quotes, so a formula can start there too. */
static void put_csv(struct strbuf *out, const char *text)
{
	const char *quote = strpbrk(text, ",;\" ") ? "\"" : "";
	SCOPED_STRBUF(escaped);

	table_put_tsv(&escaped, text);
	strbuf_put(out, quote);
	for (const char *at = escaped.s; *at; at++) {
		bool starts_cell = at == escaped.s || at[-1] == ';';

		if (starts_cell && table_is_formula(at))
			strbuf_putc(out, '\'');
		if (*at == '"')
			strbuf_putc(out, '"');
		strbuf_putc(out, *at);
	}
	strbuf_put(out, quote);
}

static void put_tsv(struct strbuf *out, const char *text)
{
	strbuf_put(out, table_is_formula(text) ? "'" : "");
	table_put_tsv(out, text);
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
	put_separated(tb, "\t", put_tsv, out);
}

void table_csv(const struct table *tb, struct strbuf *out)
{
	put_separated(tb, ",", put_csv, out);
}
