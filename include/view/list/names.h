/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Fits the names of topics, groups, hosts and log dirs into a screen (base/shorten.h). A topic or
 * a group of the cluster differs from all others, so it looks the same on every screen. Pure.
 */
#ifndef VIEW_LIST_NAMES_H
#define VIEW_LIST_NAMES_H

#include "base/shorten.h"
#include "view/list/cell.h"

struct cluster;

/* All members may be zero. */
struct names {
	const struct cluster *cl;
	bool is_ascii;
	const struct strset *others; /* count only for a name that the cluster doesn't have */
};

bool names_has(struct names names, const char *name); /* as a topic or a group of the cluster */
/* Appends at most `columns`, and returns the columns used. */
size_t names_put(struct names names, struct strbuf *out, const char *name, size_t columns);
const char *names_cut(struct names names, const char *name, size_t columns, struct arena *ar);
/* The same, with blanks up to `columns`. */
const char *names_pad(struct names names, const char *name, size_t columns, struct arena *ar);
/* Shortens the long names in a text, as far as the text needs it. The text may stay too long. */
struct cell names_fit(struct names names, struct cell text, size_t columns, struct arena *ar);

#endif
