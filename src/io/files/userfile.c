/* SPDX-License-Identifier: Apache-2.0 */
/* Saves files atomically. */
#include "io/files/userfile.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>

#include "base/fd.h"
#include "io/files/statefile.h"

static bool fail(const char *path, struct err *err)
{
	return err_set(err, ERR_IO, "can't write %s: %s", path, ERRNO_TEXT(errno));
}

bool userfile_path(const char *path, char out[USERFILE_PATH_MAX], struct err *err)
{
	const char *home = getenv("HOME");
	bool at_home = str_starts(path, "~/") && home != NULL && home[0] != '\0';

	if (path[0] == '\0')
		return err_set(err, ERR_USAGE, "type the name of a file");
	if (!(at_home ? str_printf(out, USERFILE_PATH_MAX, "%s%s", home, path + 1)
		      : str_copy(out, USERFILE_PATH_MAX, path)))
		return err_set(err, ERR_USAGE, "the file name is too long");
	return true;
}

/* Follows a symbolic link. Only a regular file that isn't read-only may be replaced. */
static bool find_place(
	char full[USERFILE_PATH_MAX], const char *path, bool overwrite, struct err *err)
{
	struct stat st;
	char real[PATH_MAX];

	if (lstat(full, &st) != 0)
		return errno == ENOENT || fail(path, err);
	if (!overwrite)
		return err_set(err, ERR_REFUSED, "%s already exists", path);
	if (realpath(full, real) == NULL)
		return fail(path, err);
	if (!str_copy(full, USERFILE_PATH_MAX, real))
		return err_set(err, ERR_USAGE, "the file name is too long");
	if (stat(full, &st) != 0)
		return fail(path, err);
	if (!S_ISREG(st.st_mode))
		return err_set(err, ERR_IO, "can't write %s: not a regular file", path);
	/* For root, access() ignores the mode. */
	if (!(st.st_mode & (S_IWUSR | S_IWGRP | S_IWOTH)) ||
		(access(full, W_OK) != 0 && errno == EACCES))
		return err_set(err, ERR_IO,
			"can't write %s: the file is read-only. Choose another name", path);
	return true;
}

/* Gives the new file the group, mode and ACL of the old one. Only root can keep the owner, too. */
static bool keep_access(int fd, const char *full, const struct stat *old)
{
	static const char name[] = "system.posix_acl_access";
	char acl[4096];
	ssize_t n = getxattr(full, name, acl, sizeof(acl));
	struct stat st;

	if (fstat(fd, &st) != 0)
		return false;
	if (fchown(fd, old->st_uid, old->st_gid) != 0 && st.st_gid != old->st_gid &&
		fchown(fd, (uid_t)-1, old->st_gid) != 0)
		return false;
	if (n <= 0)
		fremovexattr(fd, name); /* the folder's default */
	else if (fsetxattr(fd, name, acl, (size_t)n, 0) != 0)
		return false;
	/* File systems without modes refuse any fchmod(). */
	return fchmod(fd, old->st_mode & 0777) == 0 || st.st_mode == old->st_mode;
}

/* Without hard links, an empty file reserves the name. */
static bool put_without_links(const char *temporary, const char *full)
{
	int fd = open(full, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);

	return fd >= 0 && close(fd) == 0 && rename(temporary, full) == 0;
}

/* link() fails if the file exists, and rename() replaces it. */
static bool put_there(
	const char *temporary, const char *full, const char *path, bool overwrite, struct err *err)
{
	bool is_ok = overwrite ? rename(temporary, full) == 0 : link(temporary, full) == 0;

	if (!is_ok && !overwrite && (errno == EPERM || errno == EOPNOTSUPP || errno == ENOSYS))
		is_ok = put_without_links(temporary, full);
	if (!is_ok && !overwrite && errno == EEXIST)
		return err_set(err, ERR_REFUSED, "%s already exists", path);
	return is_ok || fail(path, err);
}

static bool write_file(const char *full, const char *path, bool overwrite, bool is_private,
	const struct strbuf *sb, struct err *err)
{
	char temporary[USERFILE_PATH_MAX + 32];
	struct stat old;
	bool keeps_access = overwrite && !is_private && stat(full, &old) == 0, is_ok;
	int fd;

	str_printf(temporary, sizeof(temporary), "%s.%ld.new", full, (long)getpid());
	fd = open(temporary, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW,
		keeps_access || is_private ? 0600 : 0666);
	if (fd < 0)
		return fail(path, err);
	if (keeps_access && !keep_access(fd, full, &old)) {
		close(fd);
		is_ok = err_set(err, ERR_IO,
			"can't write %s: kafops can't keep its group and mode. Choose another name",
			path);
	} else {
		is_ok = (statefile_fill(fd, sb) || fail(path, err)) &&
			put_there(temporary, full, path, overwrite, err);
	}
	if (!is_ok || !overwrite)
		unlink(temporary);
	return is_ok;
}

bool userfile_save(const char *path, bool overwrite, const struct strbuf *text, struct err *err)
{
	char full[USERFILE_PATH_MAX];

	return userfile_path(path, full, err) && find_place(full, path, overwrite, err) &&
		write_file(full, path, overwrite, false, text, err);
}

bool userfile_save_private(
	const char *path, bool overwrite, const struct strbuf *text, struct err *err)
{
	char full[USERFILE_PATH_MAX];

	return userfile_path(path, full, err) && find_place(full, path, overwrite, err) &&
		write_file(full, path, overwrite, true, text, err);
}
