/* SPDX-License-Identifier: Apache-2.0 */
/* A part of a string, and how to cut it up. Borrowed bytes, not terminated. Thread: any (pure). */
#ifndef CORE_SETTINGS_SPAN_H
#define CORE_SETTINGS_SPAN_H

#include <stddef.h>
#include <string.h>

#include "base/ascii.h"

struct span {
	const char *s;
	size_t n;
};

/* Drops what Java's String.trim drops, except control bytes. */
static inline struct span span_trim(struct span sp)
{
	while (sp.n > 0 && ascii_is_space(sp.s[sp.n - 1]))
		sp.n--;
	while (sp.n > 0 && ascii_is_space(sp.s[0]))
		sp = (struct span){ sp.s + 1, sp.n - 1 };
	return sp;
}

/* All of it when there is no `c`. */
static inline struct span span_until(struct span sp, char c)
{
	const char *at = memchr(sp.s, c, sp.n);

	return (struct span){ sp.s, at ? (size_t)(at - sp.s) : sp.n };
}

/* What is behind `part`, a beginning of `sp`, and one separator. */
static inline struct span span_behind(struct span sp, struct span part)
{
	size_t skip = part.n < sp.n ? part.n + 1 : sp.n;

	return (struct span){ sp.s + skip, sp.n - skip };
}

static inline bool span_has(struct span sp, char c)
{
	return memchr(sp.s, c, sp.n) != NULL;
}

#endif
