/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A cell is a text with a style. Parts of it can have their own style, or be drawn as shapes.
 *
 * The text of a bar is "[###---]". Batch commands, exports and terminals without UTF-8 show that
 * text. Other terminals draw a shape over each byte, so both forms have the same width.
 * Thread: any; pure.
 */
#ifndef VIEW_LIST_CELL_H
#define VIEW_LIST_CELL_H

#include <stddef.h>
#include <stdint.h>

struct arena;

enum cell_style {
	CELL_NORMAL = 0,
	CELL_WRONG,    /* red: broken or lost */
	CELL_BUSY,     /* in progress; will end by itself */
	CELL_DIM,      /* zero, unknown, or of little interest */
	CELL_OLD,      /* stale; as a cell's style, it also dims all parts */
	CELL_DEGRADED, /* yellow: works, with less than it should have */
	CELL_HEADING,  /* bold */
	CELL_GOOD,     /* green */
	CELL_CHART     /* blue: a bar or chart of an amount that is neither good nor bad */
};

/* Up to SHAPE_FULL, the value counts the halves of a thick line. Blocks would touch the next row.
 */
enum cell_shape {
	SHAPE_NONE = 0,
	SHAPE_HALF,
	SHAPE_FULL,
	SHAPE_TRACK,
	SHAPE_SQUARE,
	SHAPE_BASELINE
};

/* How one byte of the text is drawn. */
struct cell_attr {
	uint8_t style; /* CELL_NORMAL: the cell's style */
	uint8_t shape;
};

struct cell {
	const char *text; /* NULL is "" */
	uint8_t style;    /* enum cell_style */
	uint32_t n_attrs; /* later bytes have the cell's style */
	const struct cell_attr *attrs;
};

static inline struct cell cell_of(enum cell_style style, const char *text)
{
	return (struct cell){ .text = text, .style = (uint8_t)style };
}

/* These append to a cell, which may be { 0 }. Each call copies the whole cell into `ar`. */
void cell_append(struct cell *cell, struct arena *ar, struct cell part);
void cell_printf(struct cell *cell, struct arena *ar, enum cell_style style, const char *fmt, ...)
	__attribute__((format(printf, 4, 5)));

/* A copy of at most `n` bytes from byte `from`, which must be within the text. */
struct cell cell_slice(struct arena *ar, struct cell cell, size_t from, size_t n);
/* Borrows `text`. Only the first occurrence of `word` gets the style. */
struct cell cell_highlight(
	struct arena *ar, const char *text, const char *word, enum cell_style style);
/* The style and shape in force at a byte. */
struct cell_attr cell_attr_at(struct cell cell, size_t at);

/* A share or a progress on a track, `columns` + 2 wide: "[###---]". It is full only if `part` has
 * reached `whole`. */
struct cell cell_meter(
	struct arena *ar, enum cell_style style, int64_t part, int64_t whole, int columns);
/* An amount to compare with other rows, without a track, `columns` wide: "###   ". */
struct cell cell_bar(
	struct arena *ar, enum cell_style style, int64_t part, int64_t whole, int columns);

#endif
