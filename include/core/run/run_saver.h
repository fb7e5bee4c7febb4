/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Decides what a save of a run writes. Pure.
 *
 * A run is saved before each request. With whole files, the bytes written would grow with the
 * square of its size, so most saves of a large run append one line with the changes. Saving less
 * often wouldn't do: each copy changes rates and lists, which must be in the file before they are
 * sent, and which other runs read there.
 */
#ifndef CORE_RUN_RUN_SAVER_H
#define CORE_RUN_RUN_SAVER_H

#include "core/run/run.h"

enum { RUN_APPENDS_FROM = 100 }; /* partitions */

enum run_save_kind {
	RUN_SAVE_WHOLE,  /* the text replaces the file */
	RUN_SAVE_CHANGES /* the text is appended to the file */
};

/* What the file holds. Starts as all zero. */
struct run_saver {
	struct saved_field *fields; /* NULL: unknown, so the next save is whole */
	size_t whole_bytes, appended_bytes;
};

/*
 * Replaces `out` with the text of the next save, and assumes that the save succeeds. The file of
 * a run with fewer partitions than `appends_from` is always whole.
 */
enum run_save_kind run_saver_next(
	struct run_saver *saver, const struct run *run, size_t appends_from, struct strbuf *out);
/* Also call it after a failed save, and if the file was changed by other means. */
void run_saver_fini(struct run_saver *saver);

#endif
