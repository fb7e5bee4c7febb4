/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Marked topics (core/select/choice) as a file. It is written beside its place, synced and then put there, so that what was saved before is
 * whole until the new one is.
 * A name may begin with ~/.
 * Thread: UI thread; waits for a disk.
 */
#ifndef APP_MARKFILE_H
#define APP_MARKFILE_H

#include <stddef.h>

#include "base/units.h"
#include "core/select/choice.h"

struct err;

/* ERR_REFUSED: it is there already, and `overwrite` is false. *n_left_out: names that Kafka does not allow, which are not in it. */
bool markfile_save(const char *path, bool overwrite, const struct choice *ch, const struct cluster *cl, const struct policy *po, wall_ms now,
	size_t *n_left_out, struct err *err) __attribute__((warn_unused_result));
/* Marks what it names; what came of that is in *out. On failure nothing is marked. */
bool markfile_load(const char *path, struct choice *ch, const struct cluster *cl, const struct policy *po, struct choice_loaded *out,
	struct err *err) __attribute__((warn_unused_result));

struct strbuf;
/* Saves the text of a view in the same way as a selection. */
bool markfile_export(const char *path, bool overwrite, const struct strbuf *text, struct err *err) __attribute__((warn_unused_result));
struct record_contents;
/* The same for the value of a record, with mode 0600. */
bool markfile_save_value(const char *path, bool overwrite, const struct record_contents *record, struct err *err) __attribute__((warn_unused_result));

#endif
