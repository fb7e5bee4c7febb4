/* SPDX-License-Identifier: Apache-2.0 */
/* Lines of fields that tabs separate, as in both files of kafops-events(5). */
#ifndef CORE_TIMELINE_LINES_H
#define CORE_TIMELINE_LINES_H

#include "base/err.h"
#include "base/str.h"
#include "base/units.h"

enum { LINE_FIELDS_MAX = 24 };

struct saved_line {
	const char *fields[LINE_FIELDS_MAX]; /* NULL: empty or missing */
	bool is_damaged;
};

/* Each writes a tab first. `text` may be NULL. */
void line_put_text(struct strbuf *out, const char *text);
void line_put_number(struct strbuf *out, int64_t number);

/* Splits the next whole line in place, and advances *text. False: there is none. */
bool line_next(char **text, const char *end, struct saved_line *line);
/* Both mark the line as damaged if the field is no such number. */
int32_t line_number(struct saved_line *line, int field, int32_t min);
wall_ms line_time(struct saved_line *line, int field);
/* Reads the line "NAME FORMAT". ERR_UNSUPPORTED: the format is above `newest`. */
bool line_header(char **text, const char *end, const char *name, int newest, struct err *err);

#endif
