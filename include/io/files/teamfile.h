/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Files in a folder that several users may share. A new file or folder gets the group and the
 * permissions of its parent, whatever the umask. Thread: any. Waits for the disk.
 */
#ifndef IO_FILES_TEAMFILE_H
#define IO_FILES_TEAMFILE_H

#include "base/err.h"
#include "base/str.h"
#include "base/strset.h"

/* Differs for each version of a file. All zero: there is no such file. */
struct file_stamp {
	int64_t inode, size, modified_ns, changed_ns;
};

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
/* Opens a new file to read and write. Returns -1 and sets errno, also if the file exists. */
int teamfile_create(const char *path);
/* Writes and syncs a new file. A failure leaves no file. */
bool teamfile_write(const char *path, const struct strbuf *text, struct err *err);
/* Replaces `to` atomically, and syncs its folder. A failure removes `from`. */
bool teamfile_rename(const char *from, const char *to, struct err *err);
/* Both steps, with a temporary file next to `path`. */
bool teamfile_save(const char *path, const struct strbuf *text, struct err *err);

#endif
