/* SPDX-License-Identifier: Apache-2.0 */
/* Decides when the history file is read, taken over, appended to and replaced. */
#ifndef APP_WORLD_ARCHIVE_H
#define APP_WORLD_ARCHIVE_H

#include "core/timeline/saved_state.h"
#include "core/timeline/timeline_text.h"

/* The writer notes at least this often that it is still recording. */
enum { ARCHIVE_HEARTBEAT_MS = 10000 };

/* Only `tl` and `cl` must be set. Without a file, all calls do nothing. */
struct archive {
	struct timeline *tl;
	const struct cluster *cl;
	const char *command_config; /* may be NULL */
	struct events_file *file;
	struct timeline_reader reader;
	uint64_t written;        /* the timeline's version in the file; 0: replace the file */
	uint64_t saved;          /* the sum of the versions in the saved state */
	size_t size, whole_size; /* of the file, now and when it was replaced */
	wall_ms until;           /* in the last write */
	mono_ms first_write, last_write, next_lock, next_state;
	bool has_write_warning;
	char warning[2 * ERR_TEXT_MAX];
};

void archive_open(struct archive *ar, const char *cluster_id);

/* Adds the file's new events from between reader.from and reader.to. */
void archive_follow(struct archive *ar);
void archive_unfollow(struct archive *ar);
bool archive_has_writer(const struct archive *ar);
/* Leaves `state` empty if there is no usable state. */
void archive_read_state(const struct archive *ar, struct saved_state *state);

/* As in a saved state. */
const char *archive_login(const struct archive *ar);
void archive_write_state(const struct archive *ar, wall_ms now, struct strbuf *out);

/* Takes the file over if it is free, and starts a write if one is due. */
void archive_save(struct archive *ar, wall_ms now, mono_ms mono);
/* Until archive_save has new events to write; -1: there are none. */
dur_ms archive_wait(const struct archive *ar, mono_ms mono);
/* Writes the rest, and lets another process take over. Waits for the disk. */
void archive_leave(struct archive *ar, wall_ms until, bool saves_state);

#endif
