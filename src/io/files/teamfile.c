/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes the files of a shared folder. */
#include "io/files/teamfile.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/array.h"
#include "base/fd.h"
#include "io/clock.h"
#include "io/files/statefile.h"

enum { SHOWN_PATH_MAX = 130 };

bool teamfile_fail(const char *verb, const char *path, struct err *err)
{
	const char *tail = str_path_tail(path, SHOWN_PATH_MAX);
	int error = errno;

	return err_set(err, error == ENOENT ? ERR_NOT_FOUND : ERR_IO, "can't %s %s%s: %s", verb,
		tail == path ? "" : "...", tail,
		error == ELOOP ? "the path has a link, and kafops follows none in the runs folder"
			       : ERRNO_TEXT(error));
}

bool teamfile_resolve(const char *path, char out[PATH_MAX], struct err *err)
{
	char head[PATH_MAX], real[PATH_MAX];
	size_t n = strlen(path);

	while (!str_copyn(head, sizeof(head), path, n) || !realpath(n ? head : ".", real)) {
		if (n == 0)
			return teamfile_fail("find", path, err);
		while (--n > 0 && path[n - 1] != '/')
			;
	}
	return str_printf(out, PATH_MAX, "%s%s%s", real, path[n] && real[1] ? "/" : "", path + n) ||
		err_set(err, ERR_USAGE, "the path is too long");
}

static int open_in(int folder, const char *name, int flags)
{
	int fd = openat(folder, name, flags | O_NOFOLLOW | O_CLOEXEC, 0600);
	struct stat st;

	if (fd < 0 && errno == ENOTDIR && fstatat(folder, name, &st, AT_SYMLINK_NOFOLLOW) == 0)
		errno = S_ISLNK(st.st_mode) ? ELOOP : ENOTDIR;
	return fd;
}

/* Opens one folder at a time, so that no link can appear between a check and its use. */
static int open_parent(const char *path, const char **name)
{
	int folder = open(*path == '/' ? "/" : ".", O_PATH | O_DIRECTORY | O_CLOEXEC);
	char part[PATH_MAX];

	for (const char *slash; folder >= 0 && (slash = strchr(path, '/')); path = slash + 1) {
		if (slash == path || !str_copyn(part, sizeof(part), path, (size_t)(slash - path)))
			continue;
		int next = open_in(folder, part, O_PATH | O_DIRECTORY);

		fd_close(folder);
		folder = next;
	}
	*name = path;
	return folder;
}

int teamfile_open(const char *path, int flags)
{
	const char *name;
	int folder = open_parent(path, &name);
	int fd = folder >= 0 ? open_in(folder, *name ? name : ".", flags) : -1;

	fd_close(folder);
	return fd;
}

bool teamfile_remove(const char *path)
{
	const char *name;
	int folder = open_parent(path, &name);
	bool is_ok = folder >= 0 &&
		(unlinkat(folder, name, 0) == 0 ||
			(errno == EISDIR && unlinkat(folder, name, AT_REMOVEDIR) == 0));

	fd_close(folder);
	return is_ok;
}

int teamfile_pin(const char *path)
{
	int fd = teamfile_open(path, FD_READ_FLAGS);

	if (fd >= 0 && (statefile_lock(fd, LOCK_SH, 0) || errno != EWOULDBLOCK) &&
		teamfile_stamp(path).inode != 0)
		return fd;
	fd_close(fd);
	return -1;
}

bool teamfile_withdraw(const char *path)
{
	int fd = teamfile_open(path, O_RDWR | O_NOCTTY | O_NONBLOCK);
	bool is_ok = fd >= 0 && statefile_lock(fd, LOCK_EX, 0) && teamfile_remove(path);

	fd_close(fd);
	return is_ok;
}

static int64_t nanoseconds(struct timespec ts)
{
	return (int64_t)((uint64_t)ts.tv_sec * 1000000000 + (uint64_t)ts.tv_nsec);
}

struct file_stamp teamfile_stamp(const char *path)
{
	int fd = teamfile_open(path, FD_READ_FLAGS); /* makes NFS refresh its cached attributes */
	struct stat st;

	if (fd < 0 && errno != ENOENT)
		fd = teamfile_open(path, O_PATH);
	bool exists = fd >= 0 && fstat(fd, &st) == 0;

	fd_close(fd);
	if (!exists)
		return (struct file_stamp){ 0 };
	return (struct file_stamp){ (int64_t)st.st_ino, st.st_size, nanoseconds(st.st_mtim),
		nanoseconds(st.st_ctim) };
}

bool teamfile_is_same(struct file_stamp a, struct file_stamp b)
{
	return memcmp(&a, &b, sizeof(a)) == 0;
}

/* A user who can't write to the folder gets the local clock, and can't take a lock anyway. */
int64_t teamfile_now(const char *path)
{
	char parent[PATH_MAX];
	int fd = teamfile_open(statefile_parent(parent, path), FD_READ_FLAGS);
	struct stat st;
	bool is_stamped = fd >= 0 && futimens(fd, NULL) == 0 && fstat(fd, &st) == 0;

	fd_close(fd);
	return is_stamped ? st.st_mtime : clock_wall().ms / 1000;
}

/* In a sticky folder like /tmp, and in that of a foreign group, the file stays private. */
static void inherit(int fd, const char *path, mode_t most)
{
	char parent[PATH_MAX];
	struct stat st;

	if (stat(statefile_parent(parent, path), &st) == 0 && !(st.st_mode & S_ISVTX) &&
		fchown(fd, (uid_t)-1, st.st_gid) == 0)
		fchmod(fd, (st.st_mode | S_IRWXU) & most);
}

static bool sync_parent(const char *path, struct err *err)
{
	char parent[PATH_MAX];

	return statefile_sync_folder(
		       teamfile_open(statefile_parent(parent, path), FD_READ_FLAGS)) ||
		teamfile_fail("write", path, err);
}

bool teamfile_make_folder(const char *path, struct err *err)
{
	const char *name;
	int folder = open_parent(path, &name), fd = -1;
	bool is_new = folder >= 0 && mkdirat(folder, name, 0700) == 0;

	if (is_new || (folder >= 0 && errno == EEXIST))
		fd = open_in(folder, name, FD_READ_FLAGS | O_DIRECTORY);
	fd_close(folder);
	if (fd < 0)
		return teamfile_fail("create", path, err);
	if (is_new)
		inherit(fd, path, 02775);
	close(fd);
	return !is_new || sync_parent(path, err);
}

bool teamfile_list(const char *folder, const char *suffix, struct strset *out, struct err *err)
{
	int fd = teamfile_open(folder, FD_READ_FLAGS | O_DIRECTORY);
	DIR *dir = fd >= 0 ? fdopendir(fd) : NULL;
	bool is_ok = dir != NULL || errno == ENOENT || teamfile_fail("read", folder, err);
	struct arena *ar = arena_new(0);
	const struct dirent *found;
	const char **names = NULL;
	size_t n = 0, cap = 0;

	while (dir != NULL && (found = readdir(dir)) != NULL)
		if (found->d_name[0] != '.' && str_ends(found->d_name, suffix))
			*array_push(names, n, cap) = arena_strdup(ar, found->d_name);
	if (dir != NULL)
		closedir(dir);
	else
		fd_close(fd);
	strset_fill(out, names, n);
	mem_free(&names);
	arena_free(&ar);
	return is_ok;
}

bool teamfile_read(const char *path, size_t most, struct strbuf *out, struct err *err)
{
	int fd = teamfile_open(path, FD_READ_FLAGS);
	bool is_ok;

	if (fd < 0)
		return teamfile_fail("read", path, err);
	if (!fd_is_regular(fd))
		is_ok = err_set(err, ERR_IO, "can't read %s: not a regular file", path);
	else
		is_ok = fd_read(fd, most, out) || teamfile_fail("read", path, err);
	close(fd);
	return is_ok;
}

bool teamfile_read_whole(const char *path, size_t limit, struct strbuf *out, struct err *err)
{
	if ((uint64_t)teamfile_stamp(path).size > limit)
		return err_set(err, ERR_LIMIT,
			"can't read %s: it is larger than %zu MiB, the limit for this kind of file",
			path, limit >> 20);
	return teamfile_read(path, limit, out, err);
}

int teamfile_create(const char *path)
{
	int fd = teamfile_open(path, O_RDWR | O_CREAT | O_EXCL);

	if (fd >= 0)
		inherit(fd, path, 0664);
	return fd;
}

int teamfile_open_end(const char *path, struct file_stamp stamp, struct err *err)
{
	int fd = teamfile_open(path, O_WRONLY | O_APPEND | O_NOCTTY | O_NONBLOCK);

	if (fd < 0) {
		teamfile_fail("write", path, err);
		return -1;
	}
	if (teamfile_is_same(stamp, teamfile_stamp(path)))
		return fd;
	close(fd);
	err_set(err, ERR_IO, "can't write %s: another process has changed it",
		str_path_tail(path, SHOWN_PATH_MAX));
	return -1;
}

bool teamfile_write(const char *path, const struct strbuf *text, struct err *err)
{
	int fd = teamfile_create(path);

	if (fd >= 0 && statefile_fill(fd, text))
		return true;
	teamfile_fail("write", path, err);
	if (fd >= 0)
		teamfile_remove(path);
	return false;
}

bool teamfile_rename(const char *from, const char *to, struct err *err)
{
	const char *old_name, *new_name;
	int old_folder = open_parent(from, &old_name), new_folder = open_parent(to, &new_name);
	bool is_renamed = old_folder >= 0 && new_folder >= 0 &&
		renameat(old_folder, old_name, new_folder, new_name) == 0;

	fd_close(old_folder);
	fd_close(new_folder);
	if (is_renamed)
		return sync_parent(to, err);
	teamfile_fail("write", to, err);
	teamfile_remove(from);
	return false;
}

bool teamfile_save_via(
	const char *path, const char *suffix, const struct strbuf *text, struct err *err)
{
	char temporary[PATH_MAX + 32];

	str_printf(temporary, sizeof(temporary), "%s%s", path, suffix);
	teamfile_remove(temporary);
	return teamfile_write(temporary, text, err) && teamfile_rename(temporary, path, err);
}

bool teamfile_save(const char *path, const struct strbuf *text, struct err *err)
{
	char suffix[32];

	str_printf(suffix, sizeof(suffix), ".%ld.tmp", (long)getpid());
	return teamfile_save_via(path, suffix, text, err);
}
