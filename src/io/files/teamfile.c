/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes the files of a shared folder. */
#include "io/files/teamfile.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/array.h"
#include "base/fd.h"

enum { TO_READ = O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK, SHOWN_PATH_MAX = 130 };

bool teamfile_fail(const char *verb, const char *path, struct err *err)
{
	const char *tail = str_path_tail(path, SHOWN_PATH_MAX);
	int error = errno;
	char reason[128];

	return err_set(err, error == ENOENT ? ERR_NOT_FOUND : ERR_IO, "can't %s %s%s: %s", verb,
		tail == path ? "" : "...", tail, strerror_r(error, reason, sizeof(reason)));
}

static int64_t nanoseconds(struct timespec ts)
{
	return (int64_t)((uint64_t)ts.tv_sec * 1000000000 + (uint64_t)ts.tv_nsec);
}

struct file_stamp teamfile_stamp(const char *path)
{
	int fd = open(path, TO_READ); /* makes NFS refresh its cached attributes */
	struct stat st;

	if (fd >= 0)
		close(fd);
	if (stat(path, &st) != 0)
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
	int fd = open(parent_of(path, parent), TO_READ);
	bool is_ok = (fd >= 0 && (fsync(fd) == 0 || errno == EINVAL)) ||
		teamfile_fail("write", path, err);

	if (fd >= 0)
		close(fd);
	return is_ok;
}

bool teamfile_make_folder(const char *path, struct err *err)
{
	int fd;

	if (mkdir(path, 0700) != 0)
		return errno == EEXIST || teamfile_fail("create", path, err);
	fd = open(path, TO_READ | O_DIRECTORY | O_NOFOLLOW);
	if (fd < 0)
		return teamfile_fail("create", path, err);
	inherit(fd, path, 02775);
	close(fd);
	return sync_parent(path, err);
}

bool teamfile_list(const char *folder, const char *suffix, struct strset *out, struct err *err)
{
	DIR *dir = opendir(folder);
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
	int fd = open(path, TO_READ);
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

int teamfile_create(const char *path)
{
	int fd = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);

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
		unlink(path);
	return is_ok;
}

bool teamfile_rename(const char *from, const char *to, struct err *err)
{
	if (rename(from, to) == 0)
		return sync_parent(to, err);
	teamfile_fail("write", to, err);
	unlink(from);
	return false;
}

bool teamfile_save(const char *path, const struct strbuf *text, struct err *err)
{
	char temporary[PATH_MAX + 32];

	str_printf(temporary, sizeof(temporary), "%s.%ld.tmp", path, (long)getpid());
	unlink(temporary);
	return teamfile_write(temporary, text, err) && teamfile_rename(temporary, path, err);
}
