/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Shortens a name so that it still differs from similar names: it cuts what they share, at
 * separators if it can. "payments-fraud…v1…0000000003-changelog". Pure.
 */
#ifndef BASE_SHORTEN_H
#define BASE_SHORTEN_H

#include <stddef.h>

struct strbuf;
struct strset;

/* Begins a name that has more differences than columns. No topic name has this character. */
#define AMBIGUOUS_MARK "?"

/* The names that a short name must differ from. They may include the name itself. */
struct name_family {
	const void *items; /* in the order of strcmp */
	size_t n;
	const char *(*name_at)(const void *items, size_t i);
	const struct name_family *more; /* may be NULL */
};

struct name_family name_family_of(const struct strset *set);

/*
 * Appends the printable form of `name` in at most `columns`, and returns the columns used.
 * `family` may be NULL. The cost grows only with the logarithm of its size.
 */
size_t shorten_name(struct strbuf *out, const char *name, size_t columns,
	const struct name_family *family, bool ascii);

#endif
