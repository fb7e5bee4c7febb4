/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Keeps the histories of deletions (core/cluster/history) over a restart, also in read-only mode.
 * Each cluster has a private state file, memory/ID.json. If the histories need more than
 * MEMORY_MAX_BYTES, the file keeps those that changed last.
 *
 * Several processes may share the file. Each write locks FILE.lock, reads the file, merges the
 * histories (history_merge) and replaces the file atomically. It drops a deletion that has ended,
 * unless only its marker was removed or it left stray folders, and one without a topic identity.
 * A damaged file is renamed to FILE.bad-TIME. The file of a newer version stays as it is.
 * Thread: UI thread. Each write is a statefile_task.
 */
#ifndef IO_FILES_MEMORY_H
#define IO_FILES_MEMORY_H

#include <stddef.h>

#include "base/err.h"

struct deletion_history;

enum { MEMORY_MAX_BYTES = 8 * 1024 * 1024, MEMORY_LOCK_MS = 1000 };

/* Creates nothing. NULL, with ERR_USAGE: there is no state folder, or the id is too long. */
struct memory *memory_open(const char *cluster_id, struct err *err);
/* The same for ID.requests.json, the deletions that kafops requested without ZooKeeper. Older
 * versions can't read these. */
struct memory *memory_open_requests(const char *cluster_id, struct err *err);
/* Waits for the last write: up to MEMORY_LOCK_MS for the lock, and then for the disk. */
void memory_close(struct memory **pp);

/* `take` owns each history. A missing file has none, and after an error `take` wasn't called.
 * ERR_FORMAT: the file was renamed. After other errors the caller must not write. */
bool memory_read(struct memory *me, void (*take)(void *ctx, struct deletion_history *history),
	void *ctx, struct err *err) __attribute__((warn_unused_result));

/* Starts to write copies, and to drop those that have ended. Not during another write. */
void memory_write(struct memory *me, const struct deletion_history *const *v, size_t n);
bool memory_is_busy(const struct memory *me);
void memory_wait(struct memory *me);
/* False, once, if the last write has failed. True while it is in progress. */
bool memory_written(struct memory *me, struct err *err) __attribute__((warn_unused_result));

#endif
