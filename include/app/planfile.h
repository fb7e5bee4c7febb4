/* SPDX-License-Identifier: Apache-2.0 */
/* Plans as files. A name may begin with ~/. Waits for the disk. */
#ifndef APP_PLANFILE_H
#define APP_PLANFILE_H

#include "base/err.h"
#include "base/str.h"
#include "core/reassign/plan.h"

/* Appends the content of a regular file. ERR_NOT_FOUND: there is no such file. */
bool planfile_read(const char *path, struct strbuf *text, struct err *err);
/* The same without a limit on the entries, because each edit adds some to a draft. */
bool planfile_read_draft(const char *path, struct strbuf *text, struct err *err);
/* For batch commands: also reads a pipe, and standard input as "-". A signal ends the wait. */
bool planfile_read_stream(const char *path, struct strbuf *text, struct err *err);
/* Saves atomically, with `from` and `goal`. ERR_REFUSED: it exists, and `overwrite` is false. */
bool planfile_save(const char *path, bool overwrite, const struct plan *plan, struct err *err);

#endif
