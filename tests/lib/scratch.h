/* SPDX-License-Identifier: Apache-2.0 */
/* A temporary folder as the working directory of a test. */
#ifndef TESTS_LIB_SCRATCH_H
#define TESTS_LIB_SCRATCH_H

#include <fcntl.h>
#include <ftw.h>
#include <limits.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/str.h"

static char scratch[PATH_MAX];

static inline int scratch_enter(void **state)
{
	const char *tmp = getenv("TMPDIR");

	str_printf(scratch, sizeof(scratch), "%s/kafops-XXXXXX", tmp ? tmp : "/tmp");
	return mkdtemp(scratch) != NULL ? chdir(scratch) : -1;
}

static inline int scratch_remove_one(
	const char *path, const struct stat *st, int type, struct FTW *walk)
{
	return remove(path);
}

static inline int scratch_remove(const char *path)
{
	return nftw(path, scratch_remove_one, 8, FTW_DEPTH | FTW_PHYS);
}

static inline int scratch_leave(void **state)
{
	return chdir("/") != 0 || scratch_remove(scratch) != 0;
}

static inline void scratch_age(const char *path, int seconds)
{
	struct timespec at = { .tv_sec = time(NULL) - seconds }, both[] = { at, at };

	assert_int_equal(utimensat(AT_FDCWD, path, both, 0), 0);
}

static inline void scratch_write(const char *path, const char *text)
{
	FILE *file = fopen(path, "w");

	assert_true(file != NULL && fputs(text, file) >= 0 && fclose(file) == 0);
}

#endif
