/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Files in a folder that several users may share. A new file or folder gets the group and the
 * permissions of its parent, whatever the umask. No function follows a symbolic link anywhere in a
 * path, because another user may have put it there. Thread: any. Waits for the disk.
 */
#ifndef IO_FILES_TEAMFILE_H
#define IO_FILES_TEAMFILE_H

#include <limits.h>

#include "base/err.h"
#include "base/str.h"
#include "base/strset.h"

/* Differs for each version of a file. All zero: there is no such file. */
struct file_stamp {
	int64_t inode, size, modified_ns, changed_ns;
};

/* Makes a path that the operator has chosen absolute and free of links. It needn't exist yet. */
bool teamfile_resolve(const char *path, char out[PATH_MAX], struct err *err);
/* Like open(2). A new file is private. */
int teamfile_open(const char *path, int flags);
/* Removes a file or an empty folder. */
bool teamfile_remove(const char *path);
/* Keeps teamfile_withdraw from removing the file, until the result is closed. -1: it is removed. */
int teamfile_pin(const char *path);
/* Removes a file that no process has pinned. */
bool teamfile_withdraw(const char *path);
/* The clock that stamps the files next to `path`, in seconds. On NFS, that of the server. */
int64_t teamfile_now(const char *path);
struct file_stamp teamfile_stamp(const char *path);
bool teamfile_is_same(struct file_stamp a, struct file_stamp b);
/* Sets "can't VERB PATH: REASON" from errno. ERR_NOT_FOUND: the path doesn't exist. */
bool teamfile_fail(const char *verb, const char *path, struct err *err);
/* Makes a folder, unless it exists. Its parent must exist. */
bool teamfile_make_folder(const char *path, struct err *err);
/* The names that end in `suffix`. A folder that doesn't exist is empty. */
bool teamfile_list(const char *folder, const char *suffix, struct strset *out, struct err *err);
/* Appends the first `most` bytes of a regular file. */
bool teamfile_read(const char *path, size_t most, struct strbuf *out, struct err *err);
/* Refuses a larger file with ERR_LIMIT, where teamfile_read would return its beginning. */
bool teamfile_read_whole(const char *path, size_t limit, struct strbuf *out, struct err *err);
/* Opens a new file to read and write. Returns -1 and sets errno, also if the file exists. */
int teamfile_create(const char *path);
/* Opens a file to append to it. Fails with -1 unless the file still has this stamp. */
int teamfile_open_end(const char *path, struct file_stamp stamp, struct err *err);
/* Writes and syncs a new file. A failure leaves no file. */
bool teamfile_write(const char *path, const struct strbuf *text, struct err *err);
/* Replaces `to` atomically, and syncs its folder. A failure removes `from`. */
bool teamfile_rename(const char *from, const char *to, struct err *err);
/* Both steps. The temporary file has the name `path` with this suffix. */
bool teamfile_save_via(
	const char *path, const char *suffix, const struct strbuf *text, struct err *err);
/* The same, with a suffix of this process. */
bool teamfile_save(const char *path, const struct strbuf *text, struct err *err);

#endif
