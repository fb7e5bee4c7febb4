/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What is on a screen, without curses: columns with a width policy, rows of
 * styled cells filled only when they are looked at, a title and a reason for
 * emptiness. Prints itself as text for tests and for files.
 *
 * A table is a window on a view model: the model keeps its rows sorted and
 * filtered as keys; `fill` makes the cells of one row when asked. Cost grows with the rows on view.
 * Cell text may be hostile (topic names): whoever paints makes it printable (ui/terminal/canvas, table_print).
 * Thread: UI thread.
 */
#ifndef VIEW_LIST_TABLE_H
#define VIEW_LIST_TABLE_H

#include <stddef.h>
#include <stdint.h>

#include "view/list/cell.h"
#include "view/list/names.h"

struct arena;
struct list;
struct query;
struct strbuf;

enum { TABLE_COLUMNS_MAX = 24, TABLE_TITLE_MAX = 256, NEED_NEVER = UINT8_MAX };
enum { NAME_ROOM_MAX = 60 }; /* a name gets more only after all other columns */

struct column {
	const char *title;      /* "TOPIC", static; in columns of the screen, ASCII */
	const char *name;       /* for sort and export, "topic", static */
	bool right;             /* numbers right, names left */
	uint16_t min, max;      /* columns of the terminal; min <= max. The layout gives min first, then grows those with `grows`, in turn */
	uint16_t widest;        /* of the names, in a column that is always shown; else 0 */
	uint8_t need;           /* 0: always shown; 1, 2, ...: shown only when there is room, in this order */
	bool grows;             /* takes what is left, up to max */
	bool is_name;           /* is shortened so that names stay different */
	bool is_reason;         /* grows before less needed columns are shown */
	bool is_picture;        /* only for the screen: exports leave it out */
	bool big_first;         /* natural direction of sorting: largest first (numbers that one fears) */
	const char *heading;    /* is shown in place of the title; may be NULL */
};

struct row {
	struct cell cells[TABLE_COLUMNS_MAX];
	uint8_t style;          /* of the whole row where a cell says CELL_NORMAL */
	char mark;              /* first column: ' ', '*' selected, 'E' error */
	bool is_wide;           /* the first cell takes the whole width, and the others are empty */
};

struct table {
	const struct column *cols;
	size_t n_cols;
	size_t n_rows;
	size_t heading, heading_end;          /* this row stays in sight while those up to the end are */
	int sort_col;                         /* index into cols, -1 none */
	bool sort_desc;
	char title[TABLE_TITLE_MAX];          /* left of the title line */
	char sort_text[64];                   /* right of the title line, "by URP, then name" */
	char empty[TABLE_TITLE_MAX];          /* why there is no row */
	bool is_for_program;                  /* cells have plain numbers, for CSV and TSV */
	uint8_t title_style;
	size_t title_from, title_styled;      /* only the bytes between them get the style; 0, 0: all */
	/* Cells of row i; strings live in `ar` or longer. Only right after an update: cells are made from the cluster as it is. */
	void (*fill)(const struct table *tb, size_t i, struct row *out, struct arena *ar);
	/* The key of row i: survives sorting and filtering. Borrowed until the next update, or call where a view says so. `key` and
	 * `find` are asked at any time, the cluster may have changed since: they look at the view model's own rows alone.
	 * A row with the key "" is a gap between others: nothing stands there, and the cursor passes over it. */
	const char *(*key)(const struct table *tb, size_t i);
	/* Row of a key; n_rows when it isn't there. */
	size_t (*find)(const struct table *tb, const char *key);
	void *vm;
	struct names names;                   /* without `others` */
	struct list *list;                    /* has the other names of a column; may be NULL */
};

static inline const char *column_heading(const struct column *co)
{
	return co->heading ? co->heading : co->title;
}

/* Filling a row. Texts are borrowed. */
void row_put(struct row *ro, size_t col, const char *text, enum cell_style style);
/* Every cell and the row itself: what is in it is old. */
void row_set_old(struct row *ro);
/* The cells of row i. Clears `ar` first. */
struct row table_row(const struct table *tb, size_t i, struct arena *ar);
struct cell table_title(const struct table *tb, struct arena *ar);
/* The order and its words, from the query: `own` where no column of the table is sorted by ("worst, then name"), else "by URP,
 * then TIE", without the tie for column `tie_col`, which has none (-1: all have). */
void table_set_sort(struct table *tb, const struct query *qu, const char *own, int tie_col, const char *tie);
/* Columns that units_count takes for n. */
uint16_t table_count_columns(uint64_t n);
/* The same without commas. */
uint16_t table_number_columns(int64_t n);

/* Pure arithmetic: widths[n_cols] in terminal columns for a total `width`, 0 = not shown. One blank between
 * columns, and two where a left-aligned column follows a right-aligned one; a mark column of 2 stands before the first. Where even the columns with need 0 don't fit, those that
 * grow get less than their min, and then the last ones go. */
void table_layout(const struct table *tb, size_t width, uint16_t *widths);
/* The blanks before a column that is shown. */
size_t table_gap(const struct table *tb, const uint16_t *widths, size_t col);
/* The width from which all columns are shown. */
size_t table_wanted_columns(const struct table *tb);

/* The header line and rows first..first+count as plain text, `width` columns, printable, trailing blanks dropped. */
void table_print(const struct table *tb, size_t width, size_t first, size_t count, bool ascii, struct strbuf *out);

/* All columns and rows, as base/tsv.h writes them; first line the column names. */
void table_tsv(const struct table *tb, struct strbuf *out);
/* The same with commas and quotes. A cell that a spreadsheet would run gets a ' in front. */
void table_csv(const struct table *tb, struct strbuf *out);

/* Shortens the name, or the names in a text, for `width` columns. A text may stay too long. */
struct cell table_fit(const struct table *tb, size_t col, struct cell cell, size_t width, struct arena *ar);

#endif
