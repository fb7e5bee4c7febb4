/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Items (JSON objects, keys in the order of kafops-output(5)) as table, tsv, or JSON in
 * the envelope. Nothing is printed before the answer is whole.
 * Thread: UI thread.
 */
#ifndef BATCH_PRINT_H
#define BATCH_PRINT_H

#include <stdio.h>

#include "app/options.h"
#include "base/json.h"
#include "base/str.h"

struct err;
struct field_set;
struct value;

struct printer {
	FILE *out;              /* NULL: only collect the text */
	struct strbuf text;     /* not yet written */
	struct strbuf messages; /* for standard error, after the text */
	int error;              /* errno of the first write that failed */
};

/* Prints `before` and the value, and takes the value. */
void print_json(struct printer *pr, const char *before, json_t *value);

/* Takes the item. A long array stores its items as text, which needs a tenth of the memory. */
void items_push(json_t *items, json_t *item);
/* Returns a new reference to the item's object, or NULL after the last item. */
json_t *items_get(const json_t *items, size_t at);

/* Makes each item when it is printed, because a JSON tree of a large answer takes hundreds of MB. */
struct item_stream {
	json_t *(*item)(void *ctx, size_t at); /* a new object */
	/* Prints what follows the items. In JSON, these are more fields of the envelope. */
	void (*put_rest)(void *ctx, struct printer *pr);
	void *ctx;
	size_t n_items;
	/* Replaces `item`, and is several times faster. The values last until the next call. */
	void (*load)(void *ctx, size_t at, struct value *values);
	const struct field_set *fields; /* of these values */
	size_t max_columns; /* of the table; a first or last cell that is too wide gets its own line */
	const char *heading; /* printable lines above the table; may be NULL */
	size_t cell_columns; /* unless 0, a wider cell widens only its own row */
};

struct envelope {
	const char *command;
	const char *cluster_id;      /* NULL unknown */
	wall_ms taken_at;
	const char *zookeeper;       /* "live", "not asked", "failed: why" */
	const char *brokers;
	bool complete;
	json_t *warnings;            /* array of strings */
	json_t *controllers;         /* NULL: the envelope has no such field */
	json_t *items;               /* for items_get; all have the same fields */
	const char *const *fields;   /* their names, NULL-terminated: the header of a tsv */
	struct item_stream stream;   /* replaces `items` if it is set */
};

/* The whole answer as one JSON object, as --output json prints it. */
json_t *envelope_json(const struct envelope *env);

/*
 * Columns of the table form: names of fields, in order, NULL-terminated; "field=TITLE" where the title is not the
 * field in capitals. tsv has every field.
 * Table: null is "-", an empty list or object blank, a number of a field that ends in _bytes has a unit. tsv: null is empty, an empty list or object "none". Lists join by
 * commas, objects as key=value (a value with commas in brackets, as kafka-configs takes it); objects within lists as
 * broker:state (table: their first two fields) or as JSON (tsv).
 * Errors: the output can't take it (closed, full): nothing more is tried.
 */
bool print_envelope(FILE *out, enum output form, const struct envelope *env, const char *const *table_fields, struct err *err) __attribute__((warn_unused_result));

/* Before something is done of which the answer would tell: whether the output takes anything. False: it is full, or a pipe that nobody reads. Nothing is
 * written; of a file on a disk that fills up until then this can't know. */
bool print_can(int fd, struct err *err) __attribute__((warn_unused_result));

#endif
