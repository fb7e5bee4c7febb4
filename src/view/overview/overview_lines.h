/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The lines of the overview, from the cluster as it is: what, how many, and since when, where, of whom. Each is always there,
 * whatever its value.
 * Thread: UI thread; pure.
 */
#ifndef VIEW_OVERVIEW_OVERVIEW_LINES_H
#define VIEW_OVERVIEW_OVERVIEW_LINES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/units.h"

struct arena;
struct cluster;
struct deletions;
struct overview_dirs;
struct overview_sums;
struct overview_throttles;
struct problems;

enum { OVERVIEW_LINES_MAX = 24 };

struct overview_line {
	const char *key;      /* "" is a gap; static, the keys of view/overview/overview_views.h */
	const char *label;    /* static */
	const char *count;    /* "" where there is nothing to count */
	const char *text;     /* may be hostile */
	uint8_t count_style, text_style; /* enum cell_style */
	bool is_live;         /* never old: it is about the connection itself */
	bool is_wide;         /* the label takes the whole width, in `text_style` */
	bool is_past;         /* the text is about an outage that has ended */
};

struct overview_look {
	const struct cluster *cl;
	const struct overview_sums *sums;
	const struct overview_dirs *dirs;
	const struct overview_throttles *throttles;
	const struct problems *problems;    /* NULL: none was looked for yet */
	const struct deletions *deletions; /* NULL: only the names of the queued topics are known */
	wall_ms now;
	int width;            /* of the terminal: OVERVIEW_NARROW and OVERVIEW_WIDE, view/overview/overview_views.h */
	struct arena *text;   /* takes the texts */
	const struct moves *moves;          /* NULL: their progress is unknown */
	const struct run_list *runs;        /* may be NULL */
	size_t n_unlisted;    /* replicas on disk whose topic Metadata omits */
};

/* How many. */
size_t overview_lines(const struct overview_look *lo, struct overview_line out[OVERVIEW_LINES_MAX]);

#endif
