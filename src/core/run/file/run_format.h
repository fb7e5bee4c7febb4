/* SPDX-License-Identifier: Apache-2.0 */
/* The fields of the run file, for its writer and its reader. */
#ifndef CORE_RUN_FILE_RUN_FORMAT_H
#define CORE_RUN_FILE_RUN_FORMAT_H

#include <string.h>

#include "core/run/run.h"

enum { RUN_FILE_VERSION = 10 }; /* older versions only lack some optional fields */

enum field_type {
	FIELD_TEXT,
	FIELD_TOPIC_ID, /* of an identity */
	FIELD_BOOL,
	FIELD_I32,
	FIELD_I64,
	FIELD_TIME,
	FIELD_HEX, /* uint64_t */
	FIELD_ENUM,
	FIELD_REPLICAS, /* of a plan_entry */
	FIELD_DIRS,     /* of a plan_entry */
	FIELD_VALUES,   /* of a run_rate */
	FIELD_RECORDS   /* a pointer to structs */
};

/* A table of fields ends with a NULL name. */
struct run_field {
	const char *name;
	enum field_type type;
	size_t offset;
	bool is_required;               /* else the file omits 0, false and NULL */
	int min, max;                   /* max 0: that of the type */
	const char *const *words;       /* of an enum */
	const struct run_field *fields; /* of a record */
	size_t size, count_offset;      /* of a record, and of their number */
};

struct field_records {
	char *v;
	size_t n;
};

extern const struct run_field run_fields[];

static inline struct field_records field_records_of(const void *run, const struct run_field *field)
{
	struct field_records records;

	memcpy(&records.v, (const char *)run + field->offset, sizeof(records.v));
	memcpy(&records.n, (const char *)run + field->count_offset, sizeof(records.n));
	return records;
}

/* These two may leave out the final NUL. A field that the file omits has the value null. */
void run_write_value(const struct run *run, const struct run_field *field, struct strbuf *out);
void run_write_record(const struct run_field *list, const char *record, struct strbuf *out);

#endif
