/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Converts a file that a person wrote in any editor to UTF-8 with \n at the end of each line.
 *   It removes a byte order mark, decodes UTF-16 (Notepad's "Unicode", PowerShell's > FILE), and replaces \r\n and \r by \n.
 * With `blanks_too`, for files without passwords, it also replaces no-break and other wide spaces by a blank and curly quotation marks by ", and
 * removes invisible characters (zero-width spaces, direction marks).
 * Lines keep their numbers. Bytes that are no text stay, for the reader to name them.
 * Thread: any (pure).
 */
#ifndef BASE_TYPED_H
#define BASE_TYPED_H

#include <stddef.h>
#include <stdint.h>

struct secret;

/* Replaces what is in `out`. */
void typed_text(const char *data, size_t n, bool blanks_too, struct secret *out);

/* For typed values. Both read at most `n` bytes, and ignore blanks around the value. */
/* Whether it is `word`, in any case and with _ for -. */
bool typed_is(const char *s, size_t n, const char *word);
/* The number from 0 to INT32_MAX, or -1. */
int32_t typed_number(const char *s, size_t n);

#endif
