/* SPDX-License-Identifier: Apache-2.0 */
/* The text of the history file (kafops-events(5)). */
#ifndef CORE_TIMELINE_TIMELINE_TEXT_H
#define CORE_TIMELINE_TIMELINE_TEXT_H

#include "base/err.h"
#include "base/str.h"
#include "core/timeline/store.h"

/*
 * Appends what has changed after the timeline's version `since`, and notes that the history is
 * complete until `now`. With `since` 0, that is a whole file.
 */
void timeline_write(const struct timeline *tl, uint64_t since, wall_ms now, struct strbuf *out);

/* Reads one file in parts, as it grows. */
struct timeline_reader {
	uint64_t file;                /* above 0; differs for each file */
	wall_ms from, to;             /* only what happened after `from` and until `to` is taken */
	size_t offset;                /* in the file, of the next part */
	wall_ms until;                /* the history is complete until then; {0}: unknown */
	size_t n_damaged;             /* lines */
	wall_ms counts_from;          /* the timeline has its own counts until then */
	struct timeline_sample first; /* the file's counts at that time; at {0}: unknown */
};

/*
 * `text` is the file from rd->offset on, and is overwritten. An unfinished write remains for the
 * next call. ERR_FORMAT: this is no history file. ERR_UNSUPPORTED: its format is newer.
 */
bool timeline_read(
	struct timeline *tl, struct timeline_reader *rd, char *text, size_t len, struct err *err);
/* Closes the events that the writer of a file has left open. */
void timeline_close_saved(struct timeline *tl);

#endif
