/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the targets of a reset of offsets from a file. Pure. */
#ifndef CORE_RESET_CSV_H
#define CORE_RESET_CSV_H

#include <stdint.h>

#include "base/err.h"
#include "base/mem.h"

/* Each offset of the group becomes an item, which takes some kB until it is printed. */
enum { RESET_LINES_MAX = 1000000, RESET_OFFSETS_MAX = 200000 };

/* Sorted by topic and partition. The arena owns all of it. */
struct reset_rows {
	struct reset_row {
		const char *topic;
		int32_t partition;
		int64_t offset;
		size_t line;
	} *v;
	size_t n, n_of_others; /* rows of other groups are left out */
	size_t n_empty;        /* so are the rows of a listing that have no offset */
	const char *column;    /* that has the offsets, if the heading leaves a doubt; else NULL */
};

/*
 * Reads Kafka's CSV, with the columns [group,] topic, partition, offset. As spreadsheets save it,
 * it may have quotes, and semicolons or tabs. A heading may name more columns, in any order.
 * Blanks may also separate the columns, if each row fits the heading.
 * A file with two columns of numbers that could be the offsets is an error.
 * Names may have the escapes of base/tsv.h.
 * `text` is UTF-8 with \n (base/typed.h).
 */
bool reset_read_csv(const char *text, const char *group, struct arena *ar, struct reset_rows *out,
	struct err *err) __attribute__((warn_unused_result));

#endif
