/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Paints. The only place where text reaches the screen: every string is made printable (base/utf8),
 * measured, clipped and styled here, so callers may hand over what came from outside as it is.
 *
 * A frame is canvas_begin, any number of canvas_put, canvas_end: what differs from the frame before is sent.
 * In ASCII mode our own signs past ASCII become ASCII ones; others are escaped.
 * Coordinates are columns and lines from the top left corner; what lies outside is cut.
 * Thread: UI thread.
 */
#ifndef UI_TERMINAL_CANVAS_H
#define UI_TERMINAL_CANVAS_H

#include <stdint.h>

#include "view/list/cell.h"

enum canvas_style {
	STYLE_NORMAL = 0,
	STYLE_WRONG,      /* bold, red: needs a person */
	STYLE_DEGRADED,   /* bold, yellow: works, with less than it should have */
	STYLE_BUSY,       /* moving, deleting */
	STYLE_DIM,        /* zero of a count, old */
	STYLE_STRONG,     /* bold: titles, keys */
	STYLE_PLACE,      /* the one accent: where one is */
	STYLE_OPEN_TAB,   /* the accent, underlined */
	STYLE_GOOD,       /* green */
	STYLE_CHART,      /* blue */
	STYLE_RULE,       /* the lines between panes */
	STYLE_OPERATE,    /* a badge: changes are allowed */
	STYLE_BADGE_GOOD,
	STYLE_BADGE_DEGRADED,
	STYLE_BADGE_WRONG,
	STYLE_BADGE_UNKNOWN,
	STYLE_TINT,       /* bold, in a colour the operator chose: + 0 red, green, yellow, blue, magenta, cyan */
	STYLE_TINT_LAST = STYLE_TINT + 5,
	/* On the cursor's bar. Add it to another style, which shows if the terminal has 256 colours. */
	STYLE_CURSOR = 32
};

/* The characters that the terminal can show. */
enum canvas_charset {
	CHARSET_UNICODE,
	CHARSET_CONSOLE, /* the fonts of the Linux console have rules, but no parts of blocks */
	CHARSET_ASCII
};

void canvas_init(enum canvas_charset charset, bool color);
void canvas_begin(void);
void canvas_end(void);
/* The next canvas_end sends everything. */
void canvas_repaint(void);

/* Text at the left of a field of `width` columns, the rest of the field blank. Returns the columns the text took. */
int canvas_put(int x, int y, int width, unsigned style, const char *text);
/* The same at the right of the field; too long a text is cut at its end. */
int canvas_put_right(int x, int y, int width, unsigned style, const char *text);

unsigned canvas_style_of(enum cell_style style);
/* Like canvas_put, with the cell's styles and shapes. `base` is the style of its CELL_NORMAL parts.
 * STYLE_CURSOR in `base` applies to all parts. A text that is too long ends after a whole word. */
int canvas_put_cell(int x, int y, int width, unsigned base, struct cell cell);
int canvas_put_cell_right(int x, int y, int width, unsigned base, struct cell cell);

/* Rules. Where they meet, put one of ┬ ┴ ├ ┤ ┼ in STYLE_RULE; ASCII shows them as +. */
void canvas_hline(int x, int y, int width, unsigned style);
void canvas_vline(int x, int y, int height);

/* Until canvas_unclip, text is placed from the corner of this rectangle, and ends at its edges. */
void canvas_clip(int x, int y, int width, int height);
void canvas_unclip(void);

/* Columns that canvas_put would take, unclipped. */
int canvas_columns(const char *text);

/* Where the terminal's cursor stands after this frame; without a call it is hidden. */
void canvas_cursor(int x, int y);

#endif
