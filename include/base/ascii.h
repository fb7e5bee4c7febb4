/* SPDX-License-Identifier: Apache-2.0 */
/* Classes of ASCII characters. Those of <ctype.h> depend on the locale. */
#ifndef BASE_ASCII_H
#define BASE_ASCII_H

#include <string.h>

static inline bool ascii_is_digit(char c)
{
	return c >= '0' && c <= '9';
}

static inline bool ascii_is_letter(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

static inline bool ascii_is_space(char c)
{
	return c == ' ' || (c >= '\t' && c <= '\r');
}

static inline bool ascii_is_one_of(char c, const char *set)
{
	return c != '\0' && strchr(set, c) != NULL;
}

static inline bool ascii_is_alnum_or(char c, const char *set)
{
	return ascii_is_letter(c) || ascii_is_digit(c) || ascii_is_one_of(c, set);
}

/* Java's String.trim: drops blanks and control characters around the *n bytes at `s`. */
static inline const char *ascii_trim(const char *s, size_t *n)
{
	while (*n > 0 && (unsigned char)s[*n - 1] <= ' ')
		--*n;
	for (; *n > 0 && (unsigned char)*s <= ' '; --*n)
		s++;
	return s;
}

#endif
