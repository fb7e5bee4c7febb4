/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes the files of a shared folder. */
#include "io/files/teamfile.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/array.h"
#include "base/fd.h"
#include "io/clock.h"

enum { TO_READ = O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK, SHOWN_PATH_MAX = 130 };

bool teamfile_fail(const char *verb, const char *path, struct err *err)
{
	const char *tail = str_path_tail(path, SHOWN_PATH_MAX);
	int error = errno;
	char reason[128];

	return err_set(err, error == ENOENT ? ERR_NOT_FOUND : ERR_IO, "can't %s %s%s: %s", verb,
		tail == path ? "" : "...", tail,
		error == ELOOP ? "the path has a link, and kafops follows none in the runs folder"
			       : strerror_r(error, reason, sizeof(reason)));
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

/* Keeps errno. */
static void close_quietly(int fd)
{
	int error = errno;

	if (fd >= 0)
		close(fd);
	errno = error;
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

		close_quietly(folder);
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

	close_quietly(folder);
	return fd;
}

bool teamfile_remove(const char *path)
{
	const char *name;
	int folder = open_parent(path, &name);
	bool is_ok = folder >= 0 &&
		(unlinkat(folder, name, 0) == 0 ||
			(errno == EISDIR && unlinkat(folder, name, AT_REMOVEDIR) == 0));

	close_quietly(folder);
	return is_ok;
}

int teamfile_pin(const char *path)
{
	int fd = teamfile_open(path, TO_READ);

	if (fd >= 0 && (flock(fd, LOCK_SH | LOCK_NB) == 0 || errno != EWOULDBLOCK) &&
		teamfile_stamp(path).inode != 0)
		return fd;
	close_quietly(fd);
	return -1;
}

bool teamfile_withdraw(const char *path)
{
	int fd = teamfile_open(path, O_RDWR | O_NOCTTY | O_NONBLOCK);
	bool is_ok = fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) == 0 && teamfile_remove(path);

	close_quietly(fd);
	return is_ok;
}

static int64_t nanoseconds(struct timespec ts)
{
	return (int64_t)((uint64_t)ts.tv_sec * 1000000000 + (uint64_t)ts.tv_nsec);
}

struct file_stamp teamfile_stamp(const char *path)
{
	int fd = teamfile_open(path, TO_READ); /* makes NFS refresh its cached attributes */
	struct stat st;

	if (fd < 0 && errno != ENOENT)
		fd = teamfile_open(path, O_PATH);
	bool exists = fd >= 0 && fstat(fd, &st) == 0;

	close_quietly(fd);
	if (!exists)
		return (struct file_stamp){ 0 };
	return (struct file_stamp){ (int64_t)st.st_ino, st.st_size, nanoseconds(st.st_mtim),
		nanoseconds(st.st_ctim) };
}

bool teamfile_is_same(struct file_stamp a, struct file_stamp b)
{
	return memcmp(&a, &b, sizeof(a)) == 0;
}

static const char *parent_of(const char *path, char out[PATH_MAX])
{
	const char *slash = strrchr(path, '/');

	return slash && str_copyn(out, PATH_MAX, path, (size_t)(slash - path) + 1) ? out : ".";
}

/* A user who can't write to the folder gets the local clock, and can't take a lock anyway. */
int64_t teamfile_now(const char *path)
{
	char parent[PATH_MAX];
	int fd = teamfile_open(parent_of(path, parent), TO_READ);
	struct stat st;
	bool is_stamped = fd >= 0 && futimens(fd, NULL) == 0 && fstat(fd, &st) == 0;

	close_quietly(fd);
	return is_stamped ? st.st_mtime : clock_wall().ms / 1000;
}

/* In a sticky folder like /tmp, and in that of a foreign group, the file stays private. */
static void inherit(int fd, const char *path, mode_t most)
{
	char parent[PATH_MAX];
	struct stat st;

	if (stat(parent_of(path, parent), &st) == 0 && !(st.st_mode & S_ISVTX) &&
		fchown(fd, (uid_t)-1, st.st_gid) == 0)
		fchmod(fd, (st.st_mode | S_IRWXU) & most);
}

static bool sync_parent(const char *path, struct err *err)
{
	char parent[PATH_MAX];
	int fd = teamfile_open(parent_of(path, parent), TO_READ);
	bool is_ok = (fd >= 0 && (fsync(fd) == 0 || errno == EINVAL)) ||
		teamfile_fail("write", path, err);

	if (fd >= 0)
		close(fd);
	return is_ok;
}

bool teamfile_make_folder(const char *path, struct err *err)
{
	const char *name;
	int folder = open_parent(path, &name), fd = -1;
	bool is_new = folder >= 0 && mkdirat(folder, name, 0700) == 0;

	if (is_new || (folder >= 0 && errno == EEXIST))
		fd = open_in(folder, name, TO_READ | O_DIRECTORY);
	close_quietly(folder);
	if (fd < 0)
		return teamfile_fail("create", path, err);
	if (is_new)
		inherit(fd, path, 02775);
	close(fd);
	return !is_new || sync_parent(path, err);
}

bool teamfile_list(const char *folder, const char *suffix, struct strset *out, struct err *err)
{
	int fd = teamfile_open(folder, TO_READ | O_DIRECTORY);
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
		close_quietly(fd);
	strset_fill(out, names, n);
	mem_free(&names);
	arena_free(&ar);
	return is_ok;
}

static bool read_up_to(int fd, size_t most, struct strbuf *out)
{
	char chunk[32 * 1024];

	while (most > 0) {
		ssize_t n = read(fd, chunk, most < sizeof(chunk) ? most : sizeof(chunk));

		if (n < 0 && errno == EINTR)
			continue;
		if (n <= 0)
			return n == 0;
		strbuf_putn(out, chunk, (size_t)n);
		most -= (size_t)n;
	}
	return true;
}

bool teamfile_read(const char *path, size_t most, struct strbuf *out, struct err *err)
{
	int fd = teamfile_open(path, TO_READ);
	struct stat st;
	bool is_ok;

	if (fd < 0)
		return teamfile_fail("read", path, err);
	if (fstat(fd, &st) == 0 && !S_ISREG(st.st_mode))
		is_ok = err_set(err, ERR_IO, "can't read %s: not a regular file", path);
	else
		is_ok = read_up_to(fd, most, out) || teamfile_fail("read", path, err);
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

bool teamfile_write(const char *path, const struct strbuf *text, struct err *err)
{
	int fd = teamfile_create(path);
	bool is_ok;

	if (fd < 0)
		return teamfile_fail("write", path, err);
	is_ok = (fd_write_all(fd, text->s, text->len) && fsync(fd) == 0) ||
		teamfile_fail("write", path, err);
	if (close(fd) != 0)
		is_ok = teamfile_fail("write", path, err);
	if (!is_ok)
		teamfile_remove(path);
	return is_ok;
}

bool teamfile_rename(const char *from, const char *to, struct err *err)
{
	const char *old_name, *new_name;
	int old_folder = open_parent(from, &old_name), new_folder = open_parent(to, &new_name);
	bool is_renamed = old_folder >= 0 && new_folder >= 0 &&
		renameat(old_folder, old_name, new_folder, new_name) == 0;

	close_quietly(old_folder);
	close_quietly(new_folder);
	if (is_renamed)
		return sync_parent(to, err);
	teamfile_fail("write", to, err);
	teamfile_remove(from);
	return false;
}

bool teamfile_save(const char *path, const struct strbuf *text, struct err *err)
{
	char temporary[PATH_MAX + 32];

	str_printf(temporary, sizeof(temporary), "%s.%ld.tmp", path, (long)getpid());
	teamfile_remove(temporary);
	return teamfile_write(temporary, text, err) && teamfile_rename(temporary, path, err);
}
