/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and saves the files of plans. */
#include "app/planfile.h"

#include <errno.h>
#include <poll.h>
#include <stdint.h>
#include <string.h>
#include <sys/stat.h>

#include "app/exit.h"
#include "base/fd.h"
#include "core/reassign/plan_json.h"
#include "io/files/userfile.h"

static bool fail(struct err *err)
{
	enum err_code code = errno == ENOENT || errno == ENOTDIR ? ERR_NOT_FOUND : ERR_IO;

	return err_set(err, code, "%s", ERRNO_TEXT(errno));
}

/* Parsing and checking millions of entries takes many seconds. Counting them doesn't. */
static bool check_entries(const struct strbuf *text, struct err *err)
{
	static const char key[] = "\"topic\"";
	const char *at = text->s, *end = text->s + text->len;

	for (int n = 0; (at = memmem(at, (size_t)(end - at), key, sizeof(key) - 1)); at++)
		if (++n > PLAN_FILE_MAX_ENTRIES)
			return err_set(err, ERR_LIMIT,
				"it has more than %s entries, the limit for a plan. Split the file",
				UNITS_COUNT(PLAN_FILE_MAX_ENTRIES));
	return true;
}

static bool too_large(struct err *err)
{
	return err_set(err, ERR_LIMIT, "it is larger than %d MiB, the limit for an input file",
		PLAN_FILE_MAX_BYTES / (1024 * 1024));
}

static bool wait_for_input(int fd, struct err *err)
{
	struct pollfd fds[] = { { fd, POLLIN, 0 }, { exit_fd(), POLLIN, 0 } };

	while (exit_signal() == 0)
		if (poll(fds, 2, -1) > 0 && fds[0].revents != 0)
			return true;
	return err_set(err, ERR_IO, "interrupted");
}

static bool read_all(int fd, bool may_wait, struct strbuf *text, struct err *err)
{
	struct stat st;

	if (fstat(fd, &st) != 0)
		return fail(err);
	if (S_ISDIR(st.st_mode))
		return err_set(err, ERR_IO, "this is a folder. Name a file");
	if (!S_ISREG(st.st_mode) && !may_wait)
		return err_set(err, ERR_IO, "not a regular file");
	if (st.st_size > PLAN_FILE_MAX_BYTES)
		return too_large(err);
	while (S_ISREG(st.st_mode) || wait_for_input(fd, err)) {
		ssize_t n = fd_read_some(fd, SIZE_MAX, text);

		if (n < 0 && (errno == EINTR || errno == EAGAIN))
			continue;
		if (n <= 0)
			return n == 0 || fail(err);
		if (text->len > PLAN_FILE_MAX_BYTES)
			return too_large(err);
	}
	return false;
}

static bool read_path(const char *path, bool may_wait, struct strbuf *text, struct err *err)
{
	char full[USERFILE_PATH_MAX];
	bool is_ok;
	int fd;

	if (!userfile_path(path, full, err))
		return false;
	fd = open(full, FD_READ_FLAGS);
	is_ok = fd >= 0 ? read_all(fd, may_wait, text, err) : fail(err);
	fd_close(fd);
	return is_ok || err_wrap(err, "can't read %s", path);
}

bool planfile_read_draft(const char *path, struct strbuf *text, struct err *err)
{
	return read_path(path, false, text, err);
}

bool planfile_read(const char *path, struct strbuf *text, struct err *err)
{
	return read_path(path, false, text, err) &&
		(check_entries(text, err) || err_wrap(err, "can't read %s", path));
}

bool planfile_read_stream(const char *path, struct strbuf *text, struct err *err)
{
	if (!str_same(path, "-"))
		return read_path(path, true, text, err) &&
			(check_entries(text, err) || err_wrap(err, "can't read %s", path));
	return (read_all(STDIN_FILENO, true, text, err) && check_entries(text, err)) ||
		err_wrap(err, "can't read standard input");
}

bool planfile_save(const char *path, bool overwrite, const struct plan *plan, struct err *err)
{
	char full[USERFILE_PATH_MAX];
	SCOPED_STRBUF(text);
	struct stat st;

	if (userfile_path(path, full, NULL) && stat(full, &st) == 0 && S_ISDIR(st.st_mode))
		return err_set(err, ERR_IO, "can't write %s: this is a folder. Name a file", path);
	plan_write(&text, plan, true);
	return userfile_save(path, overwrite, &text, err);
}
