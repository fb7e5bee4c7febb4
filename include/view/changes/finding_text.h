/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What a check found (core/change/command), for people: the same finding of several topics is one line, with the first of their names, and the replicas
 * that a deletion will wait for are summed: "Broker 3 is down. The deletion will wait for the 92 replicas there (a, b, c and 57 more)."
 * Thread: UI thread; pure.
 */
#ifndef VIEW_CHANGES_FINDING_TEXT_H
#define VIEW_CHANGES_FINDING_TEXT_H

#include <stddef.h>

struct arena;
struct cluster;
struct finding;
struct strbuf;

enum { FINDING_NAMES = 3 };

struct finding_group {
	const struct finding *first;      /* borrowed, as the names are */
	size_t n;                         /* findings */
	size_t n_replicas;                /* of them all */
	const char *names[FINDING_NAMES]; /* of the first topics; none of the command as a whole */
	size_t n_names;
};

/* The groups of v[0..n), *n_groups of them, in the order of their first ones; mem_free() them, NULL for none. */
struct finding_group *finding_groups(const struct finding *v, size_t n, size_t *n_groups);
/* Without names where it is about all of the `n_topics` topics of the command (0: always with names).
 * With `cl`, long names are shortened. `out` is appended to. */
void finding_group_text(const struct finding_group *fg, size_t n_topics, const struct cluster *cl, struct strbuf *out);

#endif
