/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A page of text as a table: a label and a text a row, long texts wrapped at words. Rows with a key are things that can be stood on or opened; those
 * without are gaps (view/list/table).
 * Thread: UI thread.
 */
#ifndef VIEW_LIST_PAGE_H
#define VIEW_LIST_PAGE_H

#include <stddef.h>
#include <stdint.h>

#include "view/list/table.h"

struct arena;

struct page_row {
	const char *key, *label, *text;
	uint8_t style;         /* enum cell_style, of the text */
	bool is_wide;          /* the label is all of the row */
	uint32_t n_attrs;      /* of the text, or of a wide row's label */
	const struct cell_attr *attrs;
};

struct page {
	int width;             /* columns of the terminal */
	struct arena *text;    /* of all texts; cleared by page_begin */
	struct page_row *rows;
	size_t n_rows, cap_rows;
	struct column cols[2];
	struct table tb;       /* title and `empty` are the owner's to fill */
};

/* `label_columns`: room for labels. */
void page_init(struct page *pg, uint16_t label_columns);
void page_fini(struct page *pg);
/* The width of its text column. */
size_t page_columns(const struct page *pg);
/* Empty again. */
void page_begin(struct page *pg);
/* One row. Texts are borrowed until the next page_begin: static, or made in pg->text. */
void page_row(struct page *pg, const char *key, const char *label, const char *text, enum cell_style style);
/* As many rows as the text takes, the label before the first; copied. Nothing for NULL or "". */
void page_text(struct page *pg, const char *label, const char *text, enum cell_style style);
/* The same, the first of these rows with a key. */
void page_text_keyed(struct page *pg, const char *key, const char *label, const char *text, enum cell_style style);
/* page_text with a format. */
void page_printf(struct page *pg, const char *label, enum cell_style style, const char *fmt, ...) __attribute__((format(printf, 4, 5)));
/* A shell command, in rows that still work when they are copied together. The first row has the key.
 * A row can begin with an argument whose first character is in `starts`. */
void page_command(struct page *pg, const char *key, const char *command, const char *starts);
/* One row that also takes the room of the labels. The text is borrowed. */
void page_wide_row(struct page *pg, const char *text, enum cell_style style);
/* Like page_row, page_wide_row and page_text_keyed, for a text with styled parts. */
void page_cell(struct page *pg, const char *key, const char *label, struct cell cell);
void page_wide_cell(struct page *pg, const char *key, struct cell cell);
void page_wrap_cell(struct page *pg, const char *key, const char *label, struct cell cell);
void page_gap(struct page *pg);
/* Tells the table how many rows there are. */
void page_end(struct page *pg);

#endif
