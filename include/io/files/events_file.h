/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A cluster's history file, its saved state and their lock (kafops-events(5)). Any process reads
 * them, and the holder of the lock writes them. Thread: UI thread. Each write is a statefile_task.
 */
#ifndef IO_FILES_EVENTS_FILE_H
#define IO_FILES_EVENTS_FILE_H

#include "base/err.h"
#include "base/str.h"

struct events_write {
	struct strbuf history, state; /* an empty state isn't written */
	bool is_whole;                /* replaces the history, instead of appending to it */
};

/* Creates nothing. NULL: there is no state folder. */
struct events_file *events_file_open(const char *cluster_id, struct err *err);
/* Waits for the last write, and releases the lock. */
void events_file_close(struct events_file **pp);
const char *events_file_path(const struct events_file *ef);

/*
 * Reads the history from `offset` on. *is_new: the history is another file than at the last call,
 * and was read from its start. ERR_NOT_FOUND: there is none.
 */
bool events_file_follow(
	struct events_file *ef, size_t offset, struct strbuf *out, bool *is_new, struct err *err);
void events_file_unfollow(struct events_file *ef);
/* Enough of the history for its first line. */
bool events_file_read_head(const struct events_file *ef, struct strbuf *out, struct err *err);
bool events_file_read_state(const struct events_file *ef, struct strbuf *out, struct err *err);

/* Another process holds the lock, and isn't suspended. */
bool events_file_has_writer(const struct events_file *ef);
/* ERR_REFUSED: another process holds the lock. */
bool events_file_lock(struct events_file *ef, struct err *err);
bool events_file_is_locked(const struct events_file *ef);
/* The rest needs the lock. Only the last two may be called during a write. */
void events_file_unlock(struct events_file *ef);
/* Renames the history to NAME.bad. */
void events_file_set_aside(struct events_file *ef);
/* Starts the write, and takes its texts. */
void events_file_write(struct events_file *ef, struct events_write *write);
bool events_file_is_busy(struct events_file *ef);
/* Waits for the last write. False, once, if it failed. ERR_REFUSED: the lock was lost. */
bool events_file_finish(struct events_file *ef, struct err *err);

#endif
