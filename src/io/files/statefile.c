/* SPDX-License-Identifier: Apache-2.0 */
/* The steps that all state files share. Each kind of file has its own format and messages. */
#include "io/files/statefile.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/mem.h"
#include "base/thread.h"
#include "io/clock.h"

/* ---- places ---- */

/* The XDG Base Directory Specification says to ignore a path that isn't absolute. */
bool statefile_path(
	char *out, size_t size, const char *name, const char *cluster_id, struct err *err)
{
	const char *state = getenv("XDG_STATE_HOME");
	bool is_set = state != NULL && state[0] == '/';
	const char *top = is_set ? state : getenv("HOME");
	char id[PATH_MAX];

	if (top == NULL || top[0] != '/')
		return err_set(
			err, ERR_USAGE, "HOME is not set. Set HOME or XDG_STATE_HOME to a folder");
	if (str_printf(out, size, "%s%s/kafops/%s%s%s", top, is_set ? "" : "/.local/state", name,
		    cluster_id ? "/" : "", cluster_id ? statefile_id(id, cluster_id) : ""))
		return true;
	return err_set(err, ERR_USAGE, "the path is too long. Set XDG_STATE_HOME to a shorter one");
}

/* Kafka's ids are base64url, but a znode can hold anything. No path has room for a cut result. */
const char *statefile_id(char out[PATH_MAX], const char *cluster_id)
{
	static const char safe[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";
	size_t n = 0;

	for (const char *at = cluster_id; *at != '\0' && n + sizeof("%FF") <= PATH_MAX; at++)
		if (strchr(safe, *at))
			out[n++] = *at;
		else
			n += (size_t)snprintf(out + n, sizeof("%FF"), "%%%02X", (unsigned char)*at);
	out[n] = '\0';
	return out;
}

const char *statefile_parent(char out[PATH_MAX], const char *path)
{
	const char *slash = strrchr(path, '/');

	return slash && str_copyn(out, PATH_MAX, path, (size_t)(slash - path) + 1) ? out : ".";
}

bool statefile_fail(const char *path, struct err *err)
{
	int error = errno;

	err_set(err, ERR_IO, "%s: %s", path, ERRNO_TEXT(error));
	errno = error;
	return false;
}

static bool make_folder(const char *path)
{
	if (mkdir(path, 0700) == 0 || errno == EEXIST || errno == EISDIR)
		return true;
	int error = errno;
	bool exists = error == EROFS && access(path, X_OK) == 0;

	errno = error;
	return exists;
}

bool statefile_make_parents(const char *path, struct err *err)
{
	char *folder = mem_strdup(path);
	bool is_ok = true;

	for (char *slash = folder; is_ok && *slash && (slash = strchr(slash + 1, '/'));) {
		*slash = '\0';
		is_ok = make_folder(folder) || statefile_fail(folder, err);
		*slash = '/';
	}
	int error = errno;

	mem_free(&folder);
	errno = error;
	return is_ok;
}

/* ---- locks and saves ---- */

bool statefile_lock(int fd, int kind, dur_ms patience)
{
	mono_ms begun = clock_mono();

	while (flock(fd, kind | LOCK_NB) != 0) {
		if (errno != EWOULDBLOCK && errno != EINTR)
			return false;
		if (patience == 0 || mono_since(clock_mono(), begun) > patience) {
			errno = EWOULDBLOCK;
			return false;
		}
		nanosleep(&(struct timespec){ .tv_nsec = 1000000 }, NULL);
	}
	return true;
}

bool statefile_fill(int fd, const struct strbuf *text)
{
	if (fd_write_all(fd, text->s, text->len) && fsync(fd) == 0)
		return close(fd) == 0;
	fd_close(fd);
	return false;
}

bool statefile_sync_folder(int fd)
{
	/* EINVAL: this file system can't sync a folder. */
	bool is_ok = fd >= 0 && (fsync(fd) == 0 || errno == EINVAL);

	fd_close(fd);
	return is_ok;
}

bool statefile_sync_parent(const char *path)
{
	char parent[PATH_MAX];

	return statefile_sync_folder(
		open(statefile_parent(parent, path), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
}

bool statefile_save(const char *path, const struct strbuf *text, struct err *err)
{
	char temporary[PATH_MAX + 8];

	str_printf(temporary, sizeof(temporary), "%s.new", path);
	int fd = open(temporary, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);

	if (fd < 0)
		return statefile_fail(temporary, err);
	bool is_ok = (statefile_fill(fd, text) || statefile_fail(temporary, err)) &&
		(rename(temporary, path) == 0 || statefile_fail(path, err));

	if (is_ok)
		statefile_sync_parent(path);
	else
		unlink(temporary);
	return is_ok;
}

/* ---- tasks ---- */

bool statefile_task_start(struct statefile_task *task, void (*work)(void *arg), void *arg)
{
	task->thread = thread_start(work, arg);
	return task->thread != NULL;
}

bool statefile_task_is_busy(const struct statefile_task *task)
{
	return task->thread != NULL && !thread_is_done(task->thread);
}

void statefile_task_wait(struct statefile_task *task)
{
	if (task->thread != NULL)
		thread_join(&task->thread);
}

bool statefile_task_finish(struct statefile_task *task, struct err *err)
{
	statefile_task_wait(task);
	bool is_ok = task->err.code == ERR_NONE || err_copy(err, &task->err);

	err_init(&task->err);
	return is_ok;
}
