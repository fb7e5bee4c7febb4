/* SPDX-License-Identifier: Apache-2.0 */
/* The journal is written. Reading it: journal_read.c. */
#include "io/files/journal.h"

#include <errno.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>

#include "base/err.h"
#include "base/fd.h"
#include "base/str.h"
#include "core/change/record.h"
#include "io/files/statefile.h"

bool journal_default_path(char out[JOURNAL_PATH_MAX], struct err *err)
{
	return statefile_path(out, JOURNAL_PATH_MAX, "journal", NULL, err) || err_wrap(err, "can't find a folder for the journal");
}

const char *journal_remedy(int error)
{
	switch (error) {
	case ENOSPC:
	case EDQUOT:
		return "Free some space there";
	case EFBIG:
		return "Raise the file size limit (ulimit -f), or move the journal away";
	case EROFS:
		return "Set XDG_STATE_HOME to a folder that you can write to";
	case EACCES:
	case EPERM:
		return "Check who owns it, or set XDG_STATE_HOME to a folder of your own";
	case ENOTDIR:
	case EISDIR:
	case EEXIST:
		return "Something else has this name. Move it away";
	case EWOULDBLOCK:
		return "Another program has locked it. fuser or lsof show which";
	default:
		return "Check the file system";
	}
}

static bool fail(const char *path, int error, struct err *err)
{
	return err_set(err, ERR_IO, "can't write to the journal %s: %s. %s", path, strerror(error), journal_remedy(error));
}

/* ---- opening ---------------------------------------------------------------------------------- */

/* Read and write: the last byte is looked at. Without O_NONBLOCK a pipe in its place would hold us. */
static int open_file(const char *path, struct err *err)
{
	enum { FLAGS = O_RDWR | O_APPEND | O_CLOEXEC | O_NOCTTY | O_NONBLOCK };
	int fd = open(path, FLAGS);
	bool is_new = fd < 0 && errno == ENOENT;
	struct err why = { 0 };

	if (is_new && !statefile_make_parents(path, &why)) {
		err_set(err, ERR_IO, "can't write to the journal %s. %s", why.text, journal_remedy(errno));
		return -1;
	}
	if (is_new)
		fd = open(path, FLAGS | O_CREAT, 0600);
	if (fd < 0 || (is_new && !statefile_sync_parent(path)))
		fail(path, errno, err);
	else if (fd_is_regular(fd))
		return fd;
	else
		err_set(err, ERR_IO, "can't write to the journal %s: it is not a regular file. Move it away", path);
	fd_close(fd);
	return -1;
}

/* ---- writing ----------------------------------------------------------------------------------- */

/* What somebody left of a line gets its end first, in the same write. */
static bool begins_anew(int fd, off_t size)
{
	char last;

	return size == 0 || (pread(fd, &last, 1, size - 1) == 1 && last == '\n');
}

static bool append(int fd, const char *path, const struct strbuf *line, struct err *err)
{
	struct stat st;
	size_t skip;
	int error;

	if (fstat(fd, &st) != 0)
		return fail(path, errno, err);
	skip = begins_anew(fd, st.st_size) ? 1 : 0; /* the line comes with a line's end before it */
	if (fd_write_all(fd, line->s + skip, line->len - skip) && fdatasync(fd) == 0)
		return true;
	error = errno;
	/* What could not be written is not sent, so none of it shall stand there. If it can't be taken back it stays: as a torn line, or as a record without an outcome. */
	if (ftruncate(fd, st.st_size) == 0)
		fdatasync(fd);
	return fail(path, error, err);
}

bool journal_check_rights(const char *path, struct err *err)
{
	char existing[JOURNAL_PATH_MAX], *slash;

	str_printf(existing, sizeof(existing), "%s", path);
	while (access(existing, W_OK) != 0) {
		slash = strrchr(existing, '/');
		if (errno != ENOENT || !slash || str_same(existing, "/"))
			return fail(path, errno, err);
		slash[slash == existing ? 1 : 0] = '\0';
	}
	return true;
}

/* Reserves the room, because the count of free blocks shows no quota. */
bool journal_check(const char *path, struct err *err)
{
	enum { ROOM_BYTES = 16 * 1024 };
	int fd = open_file(path, err), error = 0;
	struct rlimit limit;
	struct stat st;

	if (fd < 0)
		return false;
	if (fstat(fd, &st) != 0 || fallocate(fd, FALLOC_FL_KEEP_SIZE, st.st_size, ROOM_BYTES) != 0)
		error = errno == EOPNOTSUPP || errno == ENOSYS ? 0 : errno;
	else if (getrlimit(RLIMIT_FSIZE, &limit) == 0 && limit.rlim_cur <= (rlim_t)st.st_size)
		error = EFBIG;
	close(fd);
	return error == 0 || fail(path, error, err);
}

bool journal_write(const char *path, const struct record *re, struct err *err)
{
	SCOPED_STRBUF(line);
	int fd = open_file(path, err);
	bool ok;

	if (fd < 0)
		return false;
	strbuf_putc(&line, '\n');
	record_write(re, &line);
	strbuf_putc(&line, '\n');
	if (line.len > JOURNAL_LINE_MAX_BYTES || re->n_items > RECORD_ITEMS_MAX || re->n_findings > RECORD_ITEMS_MAX)
		ok = err_set(err, ERR_LIMIT, "too many topics for one journal record (%zu items, %zu bytes). Select fewer topics at a time", re->n_items, line.len);
	else
		ok = (statefile_lock(fd, LOCK_EX, JOURNAL_LOCK_MS) || fail(path, errno, err)) && append(fd, path, &line, err);
	close(fd);
	return ok;
}
