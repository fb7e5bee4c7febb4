/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the files and values that a person typed, in any editor. Pure. */
#ifndef BASE_TYPED_H
#define BASE_TYPED_H

#include <stddef.h>
#include <stdint.h>

struct err;
struct secret;

/*
 * Sets `out` to the text of a file, in UTF-8. Returns whether the file begins with a byte order mark,
 * which may announce UTF-16 (Notepad's "Unicode", PowerShell's > FILE). Bytes that are no text stay,
 * for the reader to name them.
 */
bool typed_decode(const char *data, size_t n, struct secret *out);
/*
 * The same, with \n at the end of each line. Lines keep their numbers. `blanks_too` is for files
 * without passwords: wide spaces become a blank, curly quotes become ", and invisible characters
 * are removed.
 */
void typed_text(const char *data, size_t n, bool blanks_too, struct secret *out);
/* False if the text has a NUL byte, as UTF-16 without a byte order mark has. */
bool typed_check(const struct secret *text, struct err *err);

/* For typed values. Both read at most `n` bytes, and ignore blanks around the value. */
/* Whether it is `word`, in any case and with _ for -. */
bool typed_is(const char *s, size_t n, const char *word);
/* The number from 0 to INT32_MAX, or -1. */
int32_t typed_number(const char *s, size_t n);

#endif
