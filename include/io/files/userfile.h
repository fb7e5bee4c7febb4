/* SPDX-License-Identifier: Apache-2.0 */
/* Files that the operator names. A name may begin with ~/. Waits for the disk. */
#ifndef IO_FILES_USERFILE_H
#define IO_FILES_USERFILE_H

#include "base/err.h"
#include "base/str.h"

enum { USERFILE_PATH_MAX = 1024 };

bool userfile_path(const char *path, char out[USERFILE_PATH_MAX], struct err *err);
/*
 * Writes and syncs a temporary file first, so a failure leaves the old file as it was.
 * A replaced file keeps its mode and group. A read-only file is not replaced.
 * ERR_REFUSED: the file exists, and `overwrite` is false.
 */
bool userfile_save(const char *path, bool overwrite, const struct strbuf *text, struct err *err);
/* The same with mode 0600, also for a replaced file. */
bool userfile_save_private(
	const char *path, bool overwrite, const struct strbuf *text, struct err *err);

#endif
