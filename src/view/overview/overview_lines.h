/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The counters of the overview. They don't repeat the causes above them.
 * Thread: UI thread; pure.
 */
#ifndef VIEW_OVERVIEW_OVERVIEW_LINES_H
#define VIEW_OVERVIEW_OVERVIEW_LINES_H

#include "view/list/view.h"
#include "view/overview/overview_facts.h"

enum { OVERVIEW_LINES_MAX = 24 };

/* Counters give way to the causes in this order. The last two ranks scroll instead. */
enum overview_rank { RANK_EMPTY, RANK_GAP, RANK_BACKGROUND, RANK_REPEATED, RANK_ACTIVE, RANK_HARM };

struct overview_line {
	const char *key;      /* "" is a gap; static, the keys of view/overview/overview_views.h */
	const char *label;    /* static */
	const char *count;    /* "" where there is nothing to count */
	const char *text;     /* may be hostile */
	uint8_t count_style, text_style; /* enum cell_style */
	bool is_live;         /* never old: it is about the connection itself */
	bool is_wide;         /* the label takes the whole width, in `text_style` */
	bool is_past;         /* the text is about an outage that has ended */
	bool is_reconstructed; /* an event that has the sign r */
	bool continues;       /* it belongs to the row above */
	size_t from, to;      /* of a wide row: only these bytes of the label get the style; 0, 0: all */
	const struct view_type *opens; /* with `arg`; NULL: the key decides */
	const char *arg;
	enum overview_rank rank; /* of a counter that shows something */
};

struct overview_rows {
	struct overview_line *v;
	size_t n, cap;
};

struct overview_look {
	const struct cluster *cl;
	const struct world_facts *world; /* its deletions, moves and runs may be NULL */
	const struct overview_sums *sums;
	struct overview_dirs dirs;
	wall_ms now;
	int width;            /* of the terminal: OVERVIEW_NARROW and OVERVIEW_WIDE, view/overview/overview_views.h */
	struct arena *text;   /* takes the texts */
	const struct problem **others; /* the problems that are not among the causes */
	size_t n_others;
};

/* The bytes of `text` for one row: up to a newline, and whole words if possible. */
size_t overview_fit(const char *text, size_t columns);

/* How many. */
size_t overview_lines(const struct overview_look *lo, struct overview_line out[OVERVIEW_LINES_MAX]);

#endif
