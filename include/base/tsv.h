/* SPDX-License-Identifier: Apache-2.0 */
/* Writes and reads the cells of kafops's tab-separated files. kafops-output(5) has the format. */
#ifndef BASE_TSV_H
#define BASE_TSV_H

#include <stddef.h>

struct strbuf;

/* A spreadsheet would run a cell with this text. A negative number and a lone dash are values. */
bool tsv_is_formula(const char *text);
/* Writes \t, \n and \\, and \xNN for each other byte that is not part of a printable character. */
void tsv_put_text(struct strbuf *out, const char *text);
/* The same for a whole cell. The first byte of a formula becomes \xNN too. */
void tsv_put_cell(struct strbuf *out, const char *text);
/* Appends the text of a cell of `n` bytes. A backslash that begins no escape stays, as does \x00.
 */
void tsv_read_cell(struct strbuf *out, const char *cell, size_t n);

#endif
