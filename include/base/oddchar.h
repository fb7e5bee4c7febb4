/* SPDX-License-Identifier: Apache-2.0 */
/* Names the characters that chat programs and word processors put into pasted text. Pure. */
#ifndef BASE_ODDCHAR_H
#define BASE_ODDCHAR_H

#include <stddef.h>
#include <stdint.h>

struct err;

struct oddchar {
	int32_t first, last;
	char plain;       /* the character that was meant */
	const char *name; /* "a curly quote" */
};

/* NULL for any other code point. */
const struct oddchar *oddchar_of(int32_t cp);
/* The first odd character in s[0..n), and its code point. */
const struct oddchar *oddchar_find(const char *s, size_t n, int32_t *cp);
/* Returns the length of the odd character at `s` if it stands for `plain`, and else 0. */
size_t oddchar_length(const char *s, char plain);
/* Skips blanks and tabs, and the odd characters that stand for a blank. */
const char *oddchar_skip_blanks(const char *s);
/* Names the first odd character of `typed` in the error that refuses it. Returns false. */
bool oddchar_explain(const char *typed, struct err *err);

#endif
