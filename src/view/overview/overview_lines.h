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
	bool is_wide;         /* the label takes the whole width */
	bool is_past;         /* the text is about an outage that has ended */
	const char *kind;     /* of an event, for the filter; else NULL */
	bool continues;       /* it belongs to the row above */
	struct cell cell;     /* a wide row's label with its styles; else a chart in place of the text */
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

/* The panes share the counters. A counter with LINES_THAT_WARN needs a person if it is degraded. */
enum { LINES_OF_PARTITIONS = 1, LINES_THAT_WARN = 2, LINES_OF_WORK = 4, LINES_ALL = 0 };

/* Without other problems. Texts go to view->kept. */
struct overview_look overview_look_of(const struct view *view, const struct overview_sums *sums);
/* `which` is one of LINES_*. Returns the number of lines. */
size_t overview_lines(const struct overview_look *lo, unsigned which, struct overview_line out[OVERVIEW_LINES_MAX]);
/* The count is zero or unknown, and there is no text. */
bool overview_line_is_empty(const struct overview_line *line);

#endif
