/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Places, locks, saves and the thread for the files that outlive the program. They are in
 * $XDG_STATE_HOME/kafops, or else in ~/.local/state/kafops. teamfile.h adds the rules of a shared
 * folder, and lease.h a lock between hosts. A function without `err` sets errno on failure.
 * Thread: any, while the environment doesn't change. Waits for the disk.
 */
#ifndef IO_FILES_STATEFILE_H
#define IO_FILES_STATEFILE_H

#include <limits.h>
#include <sys/file.h>

#include "base/err.h"
#include "base/str.h"
#include "base/units.h"

/* The path of NAME, or of NAME/CLUSTER_ID. ERR_USAGE: there is no state folder, or no room. */
bool statefile_path(
	char *out, size_t size, const char *name, const char *cluster_id, struct err *err);
/* A cluster id in a form that is safe in a file name. */
const char *statefile_id(char out[PATH_MAX], const char *cluster_id);
const char *statefile_parent(char out[PATH_MAX], const char *path);
/* Sets ERR_IO and "PATH: REASON" from errno, and keeps errno. */
bool statefile_fail(const char *path, struct err *err);
/* Creates the folders above `path`, for the owner only. Also sets errno. */
bool statefile_make_parents(const char *path, struct err *err);

/* Takes a lock of flock(2), LOCK_SH or LOCK_EX. EWOULDBLOCK: it wasn't free within `patience`. */
bool statefile_lock(int fd, int kind, dur_ms patience);

/* Writes and syncs a new file, and closes `fd` in any case. */
bool statefile_fill(int fd, const struct strbuf *text);
/* Syncs and closes a folder, so that its new names are on the disk. `fd` may be a failed open. */
bool statefile_sync_folder(int fd);
bool statefile_sync_parent(const char *path);
/* Replaces a private file atomically, by way of PATH.new. The caller must exclude other writers. */
bool statefile_save(const char *path, const struct strbuf *text, struct err *err);

/* Work on a file in a thread, because a sync may take long. All zero: there is no work. */
struct statefile_task {
	struct thread *thread;
	struct err err; /* set by the work, and the thread's while the task is busy */
};

/* False: the thread can't start, and `work` wasn't called. */
bool statefile_task_start(struct statefile_task *task, void (*work)(void *arg), void *arg);
bool statefile_task_is_busy(const struct statefile_task *task);
void statefile_task_wait(struct statefile_task *task);
/* Waits for the work. False, once, if it has failed. */
bool statefile_task_finish(struct statefile_task *task, struct err *err);

#endif
