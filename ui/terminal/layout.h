/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Where things stand: the frame's lines and the panes out of a terminal's size, and the pieces of a
 * line out of its width. Pure arithmetic.
 * Thread: any.
 */
#ifndef UI_TERMINAL_LAYOUT_H
#define UI_TERMINAL_LAYOUT_H

#include <stddef.h>
#include <stdint.h>

enum { LAYOUT_WIDTH_MIN = 40, LAYOUT_HEIGHT_MIN = 10, LAYOUT_PIECES_MAX = 16 };

/* All in terminal columns and lines, from the top left corner. */
struct layout {
	int width, height;
	bool too_small;        /* nothing else below holds then */
	int status, views, title;
	int content, content_height;
	int message, keys;
};

struct layout layout_frame(int width, int height);

struct rect {
	int x, y, width, height;
};

/* A blank and a vertical rule separate two panes. */
enum { LAYOUT_DIVIDER = 2 };

/* One pane, or two side by side, under a common rule. */
struct layout_row {
	int least, most;   /* lines below the rule; with most 0, the row is left out */
	int right_columns; /* 0: only one pane */
	/* The answer, with the rule as the first line. All zero for a pane without room. */
	struct rect left, right;
};

/*
 * Fills `area` with the rows. From the top, each row gets its least lines or is left out; the first
 * takes what there is. The other lines are dealt in turn, and the last row gets those that remain.
 */
void layout_panes(struct layout_row *rows, size_t n, struct rect area);

/*
 * A piece of a line. What does not fit goes by steps, the lowest first: at step `brief_at` the piece takes its short
 * form, at step `drop_at` it is left out; 0 is never. Gaps between pieces shrink from 3 blanks to 1 before
 * anything else. A piece with `to_right` and those after it stand at the right end.
 */
struct layout_piece {
	int full, brief;            /* columns of the two forms */
	uint8_t brief_at, drop_at;
	bool to_right;
	/* the answer */
	int x;                      /* -1: left out */
	bool is_brief;
};

void layout_line(struct layout_piece *pieces, size_t n, int width);

#endif
