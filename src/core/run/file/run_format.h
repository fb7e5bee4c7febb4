/* SPDX-License-Identifier: Apache-2.0 */
/* The fields of the run file, for its writer and its reader. */
#ifndef CORE_RUN_FILE_RUN_FORMAT_H
#define CORE_RUN_FILE_RUN_FORMAT_H

#include "core/run/run.h"

enum { RUN_FILE_VERSION = 9 }; /* older versions only lack some optional fields */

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

extern const struct run_field run_fields[];

#endif
