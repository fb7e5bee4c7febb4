/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the files whose names begin with what the operator has typed. Waits for the disk. */
#ifndef APP_FILE_NAMES_H
#define APP_FILE_NAMES_H

#include <limits.h>

#include "base/err.h"
#include "base/strset.h"

enum { FILE_NAMES_KEPT = 32, FILE_NAMES_READ_MAX = 500000 };

/* Names are without their folder, and the name of a folder ends with a slash. */
struct file_names {
	size_t n;
	struct strset some; /* at most FILE_NAMES_KEPT; the caller frees them */
	/* The start that all names share. It may end within a character. */
	char common[NAME_MAX + 2];
};

/* `typed` may begin with ~/. Hidden files match only a name that begins with a dot. */
bool file_names_find(const char *typed, struct file_names *out, struct err *err);

#endif
