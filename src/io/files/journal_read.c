/* SPDX-License-Identifier: Apache-2.0 */
/* The journal is read, a line at a time. */
#include "io/files/journal.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "base/err.h"
#include "base/fd.h"
#include "base/str.h"
#include "core/change/record.h"
#include "io/files/statefile.h"

enum { CHUNK_BYTES = 64 * 1024 };

struct reading {
	const struct journal_reader *rd;
	struct strbuf line;      /* of what has been read of it */
	uint64_t line_at;        /* where it begins */
	bool is_too_long;        /* no more of it is kept */
};

static bool fail(const char *path, int error, struct err *err)
{
	return err_set(err, ERR_IO, "can't read the journal %s: %s. %s", path, strerror(error), journal_remedy(error));
}

static void end_line(struct reading *re)
{
	struct record *record;
	struct err why = { 0 };
	bool is_wanted = re->line.len > 0 && (re->rd->wants == NULL || re->rd->wants(re->rd->ctx, re->line.s));

	if (re->is_too_long)
		err_set(&why, ERR_LIMIT, "it is longer than 16 MiB, the limit for a line");
	else if (is_wanted && record_read(re->line.s, re->line.len, &record, &why))
		re->rd->record(re->rd->ctx, record);
	if (why.code != ERR_NONE && re->rd->bad != NULL)
		re->rd->bad(re->rd->ctx, re->line_at, why.text);
	strbuf_clear(&re->line);
	re->is_too_long = false;
}

static void take(struct reading *re, const char *data, size_t n, uint64_t at)
{
	while (n > 0) {
		const char *end = memchr(data, '\n', n);
		size_t part = end != NULL ? (size_t)(end - data) : n;

		if (re->line.len + part > JOURNAL_LINE_MAX_BYTES)
			re->is_too_long = true;
		else if (!re->is_too_long)
			strbuf_putn(&re->line, data, part);
		if (end == NULL)
			return;
		end_line(re);
		at += part + 1;
		re->line_at = at;
		data += part + 1;
		n -= part + 1;
	}
}

/* How far it goes, at a moment when nobody writes, or after having waited a little for that. */
static bool size_of(int fd, struct stat *st)
{
	bool is_locked = statefile_lock(fd, LOCK_SH, JOURNAL_LOOK_MS);

	if (fstat(fd, st) != 0)
		return false;
	if (is_locked)
		flock(fd, LOCK_UN);
	return true;
}

static bool read_to(int fd, uint64_t end, struct reading *re, const char *path, struct err *err)
{
	bool ok = lseek(fd, (off_t)re->line_at, SEEK_SET) >= 0 || fail(path, errno, err);
	SCOPED_STRBUF(chunk);

	for (uint64_t at = re->line_at; ok && at < end; at += chunk.len) {
		strbuf_clear(&chunk);
		ok = fd_read(fd, end - at < CHUNK_BYTES ? (size_t)(end - at) : CHUNK_BYTES, &chunk) || fail(path, errno, err);
		if (chunk.len == 0)
			break;
		take(re, chunk.s, chunk.len, at);
	}
	return ok;
}

static bool is_another(const struct journal_place *pl, const struct stat *st)
{
	return pl->device != (uint64_t)st->st_dev || pl->inode != (uint64_t)st->st_ino || pl->offset > (uint64_t)st->st_size;
}

struct journal_place journal_tail(const char *path, uint64_t bytes)
{
	struct stat st;

	if (stat(path, &st) != 0 || (uint64_t)st.st_size <= bytes)
		return (struct journal_place){ 0 };
	return (struct journal_place){ (uint64_t)st.st_size - bytes, (uint64_t)st.st_dev, (uint64_t)st.st_ino, false };
}

bool journal_read(const char *path, struct journal_place *place, const struct journal_reader *rd, bool *is_new, struct err *err)
{
	struct reading re = { .rd = rd };
	int fd = open(path, FD_READ_FLAGS);
	struct stat st;
	bool ok = fd >= 0 || errno == ENOENT || fail(path, errno, err);

	if (fd >= 0 && !fd_is_regular(fd))
		ok = err_set(err, ERR_IO, "can't read the journal %s: it is not a regular file. Move it away", path);
	if (is_new != NULL)
		*is_new = (fd < 0 || !ok) && place->inode != 0;
	if (fd < 0 || !ok) {
		*place = (struct journal_place){ .offset = 0 };
		fd_close(fd);
		return ok;
	}
	if (!size_of(fd, &st)) {
		fd_close(fd);
		return fail(path, errno, err);
	}
	if (is_another(place, &st)) {
		if (is_new != NULL)
			*is_new = place->inode != 0;
		*place = (struct journal_place){ .device = (uint64_t)st.st_dev, .inode = (uint64_t)st.st_ino };
	}
	re.line_at = place->offset;
	strbuf_init(&re.line);
	ok = read_to(fd, (uint64_t)st.st_size, &re, path, err);
	if (ok && re.is_too_long) { /* an interrupted write never leaves such a long line */
		end_line(&re);
		re.line_at = (uint64_t)st.st_size;
	}
	place->offset = re.line_at;
	place->is_torn = re.line.len > 0;
	strbuf_fini(&re.line);
	close(fd);
	return ok;
}
