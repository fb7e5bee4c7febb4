/* SPDX-License-Identifier: Apache-2.0 */
/* Reads typed values and named fields, and reports their faults as findings of a plan. Pure. */
#ifndef CORE_REASSIGN_JSON_PLAN_JSON_READER_H
#define CORE_REASSIGN_JSON_PLAN_JSON_READER_H

#include "base/json_walk.h"
#include "core/reassign/plan.h"

enum { READER_FINDINGS_MAX = 1000, READER_UNKNOWN_MAX = 16, READER_STRING_MAX = 4096 };

struct plan_reader {
	struct plan *plan;
	struct json_walk wk;
	size_t n_found[SEVERITY_ERROR + 1]; /* above READER_FINDINGS_MAX they are only counted */
	const char *unknown[READER_UNKNOWN_MAX]; /* fields that have a warning already */
	size_t n_unknown;
	bool is_not_json;
};

struct reader_object {
	struct walk_value value;
	const char *const *names; /* of its fields; ends with NULL */
	unsigned seen;            /* a bit per name */
	int field;                /* the index of the name whose value comes next */
};

void reader_init(struct plan_reader *rd, struct plan *plan, const char *text, size_t n);
/* Reports how many findings were only counted. */
void reader_fini(struct plan_reader *rd);
void reader_report(struct plan_reader *rd, struct text_place place, enum severity severity,
	const char *kind, const char *fmt, ...) __attribute__((format(printf, 5, 6)));

/* These read the next value. `what` begins the error's sentence: "A broker id". */
bool reader_value(
	struct plan_reader *rd, enum walk_kind kind, const char *what, struct walk_value *value);
int32_t reader_number(struct plan_reader *rd, const char *what); /* -1 after an error */
/* NULL after an error. An odd character is a finding of severity `if_odd`. */
const char *reader_string(
	struct plan_reader *rd, const char *what, enum severity if_odd, struct arena *ar);
void reader_skip(struct plan_reader *rd);

/* Moves to the next known field, and reports unknown and repeated ones. */
bool reader_next_field(struct plan_reader *rd, struct reader_object *object);
/* After the last field: reports the field if it is missing. */
void reader_require(struct plan_reader *rd, const struct reader_object *object, int field);

#endif
