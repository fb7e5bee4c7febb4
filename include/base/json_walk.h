/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Walks through JSON that a person wrote, without building a tree. Unlike json_read, it gives the
 * position of each value, and continues after common slips: comments, other quotes, a missing or
 * extra comma. jansson decodes every string and number that isn't plain. Pure.
 */
#ifndef BASE_JSON_WALK_H
#define BASE_JSON_WALK_H

#include "base/str.h"

struct text_place {
	uint32_t line, column; /* from 1; a column is a character */
};

enum walk_kind {
	WALK_BROKEN, /* the fault is reported already */
	WALK_OBJECT,
	WALK_LIST,
	WALK_STRING,
	WALK_INTEGER,
	WALK_OTHER /* another number, true, false or null */
};

struct walk_value {
	enum walk_kind kind;
	struct text_place place;
	int64_t n; /* an integer's value, or the number of members that were begun */
};

typedef void walk_fault_fn(void *ctx, struct text_place place, const char *fmt, va_list ap);

struct json_walk {
	const char *at, *end;    /* between documents, the caller may move `at` forward */
	walk_fault_fn *on_fault; /* gets sentences; may be NULL */
	void *ctx;
	struct strbuf text; /* the last string or field name, or another value as it was written */
	struct text_place field_place;
	bool is_lost; /* a fault has ended the walk */

	const char *counted;
	struct text_place counted_place;
};

void json_walk_init(struct json_walk *wk, const char *text, size_t n);
void json_walk_fini(struct json_walk *wk);
struct text_place json_walk_place(struct json_walk *wk);
/* Reads a scalar, or the opening bracket of a list or object. */
struct walk_value json_walk_value(struct json_walk *wk);
/* Moves to the next member's value, past a field's name. Returns false after the last member. */
bool json_walk_next(struct json_walk *wk, struct walk_value *parent);
/* Moves past the members of a list or object. Does nothing for a scalar. */
void json_walk_skip(struct json_walk *wk, const struct walk_value *value);

#endif
