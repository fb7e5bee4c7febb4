/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Shows a struct overview_rows as a list that isn't sorted. The rows must be the first member of
 * the view's state. it->of is a struct overview_line.
 */
#ifndef VIEW_OVERVIEW_LINE_LIST_H
#define VIEW_OVERVIEW_LINE_LIST_H

#include "overview_lines.h"

/* The members that each such struct view_type has. */
#define LINE_LIST \
	.tab = "overview", .where = IN_OVERVIEW, .fields = line_fields, .load = line_load, \
	.key = line_key, .style = line_style, .enter = line_enter

extern const struct field line_fields[];
bool line_load(struct item *it);
const char *line_key(const struct item *it, int32_t *partition);
void line_style(const struct item *it, struct row *row);
bool line_enter(const struct view *view, const char *key, struct view_target *to);
void line_close(struct view *view);
/* Explains the signs in the rows, and an empty list. */
void line_describe(struct view *view);

/* The view is for a batch command. */
bool line_list_is_text(const struct view *view);
/* The columns of a counter's label, count and mark. */
int line_indent(const struct view *view);

/* Each appends rows. A result is valid until the next call. */
void line_put_wrapped(struct view *view, struct overview_line line, size_t columns);
struct overview_line *line_put_wide(struct view *view, const char *key, struct cell cell);
void line_put_gap(struct view *view);

/* Leaves out the last clauses of a text that is too long. */
const char *line_clauses(struct arena *ar, const char *text, int columns);

#endif
