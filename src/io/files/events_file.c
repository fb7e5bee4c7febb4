/* SPDX-License-Identifier: Apache-2.0 */
/* Appended lines aren't synced. A crash of the host only makes the next gap longer. */
#include "io/files/events_file.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/mem.h"
#include "base/thread.h"
#include "io/files/lease.h"
#include "io/files/state_dir.h"
#include "io/files/teamfile.h"

enum { FILE_MAX_BYTES = 256 << 20, HEAD_BYTES = 64, CHUNK_BYTES = 65536 };

struct events_file {
	char folder[PATH_MAX], history[PATH_MAX], state[PATH_MAX], lock[PATH_MAX];
	int followed; /* stays open, so that no new file gets its inode */
	struct lease *lease;
	struct thread *thread;
	struct events_write write; /* the thread's, like `error` and `lease` */
	struct err error;
};

struct events_file *events_file_open(const char *cluster_id, struct err *err)
{
	struct events_file *ef = mem_zalloc(sizeof(*ef));
	char given[PATH_MAX];
	struct strbuf id;

	ef->followed = -1;
	strbuf_init(&id);
	state_dir_put_id(&id, cluster_id);
	if (!state_dir_path(given, sizeof(given), "events", err) ||
		!teamfile_resolve(given, ef->folder, err) ||
		!str_printf(ef->history, PATH_MAX, "%s/%s.events", ef->folder, id.s) ||
		!str_printf(ef->state, PATH_MAX, "%s/%s.state", ef->folder, id.s) ||
		!str_printf(ef->lock, PATH_MAX, "%s/%s.lock", ef->folder, id.s)) {
		err_set(err, ERR_USAGE, "the cluster id is too long for a file name");
		mem_free(&ef);
	}
	strbuf_fini(&id);
	return ef;
}

void events_file_close(struct events_file **pp)
{
	if (!*pp)
		return;
	events_file_finish(*pp, NULL);
	events_file_unlock(*pp);
	events_file_unfollow(*pp);
	mem_free(pp);
}

const char *events_file_path(const struct events_file *ef)
{
	return ef->history;
}

void events_file_unfollow(struct events_file *ef)
{
	if (ef->followed >= 0)
		close(ef->followed);
	ef->followed = -1;
}

bool events_file_follow(
	struct events_file *ef, size_t offset, struct strbuf *out, bool *is_new, struct err *err)
{
	char chunk[CHUNK_BYTES];
	struct stat st;
	ssize_t n = 0;

	*is_new = ef->followed < 0 || fstat(ef->followed, &st) != 0 ||
		(int64_t)st.st_ino != teamfile_stamp(ef->history).inode;
	if (*is_new) {
		events_file_unfollow(ef);
		ef->followed = teamfile_open(ef->history, O_RDONLY | O_NOCTTY | O_NONBLOCK);
		offset = 0;
	}
	if (ef->followed < 0 || fstat(ef->followed, &st) != 0)
		return teamfile_fail("read", ef->history, err);
	if (!S_ISREG(st.st_mode))
		return err_set(err, ERR_IO, "can't read %s: not a regular file", ef->history);
	if (st.st_size > FILE_MAX_BYTES)
		return err_set(err, ERR_IO,
			"the history is over the limit of %d MiB. To begin a new history, "
			"remove or rename this file and restart kafops: %s",
			FILE_MAX_BYTES >> 20, ef->history);
	while (offset < (size_t)st.st_size &&
		(n = pread(ef->followed, chunk, sizeof(chunk), (off_t)offset)) > 0) {
		strbuf_putn(out, chunk, (size_t)n);
		offset += (size_t)n;
	}
	return n >= 0 || teamfile_fail("read", ef->history, err);
}

bool events_file_read_head(const struct events_file *ef, struct strbuf *out, struct err *err)
{
	return teamfile_read(ef->history, HEAD_BYTES, out, err);
}

bool events_file_read_state(const struct events_file *ef, struct strbuf *out, struct err *err)
{
	return teamfile_read_whole(ef->state, FILE_MAX_BYTES, out, err);
}

bool events_file_has_writer(const struct events_file *ef)
{
	char holder[LEASE_HOLDER_MAX];

	return !ef->lease && !lease_holder(ef->lock, holder) && holder[0];
}

bool events_file_lock(struct events_file *ef, struct err *err)
{
	if (teamfile_stamp(ef->lock).inode || state_dir_make(ef->folder, err))
		ef->lease = lease_take(ef->lock, true, err);
	return ef->lease != NULL;
}

bool events_file_is_locked(const struct events_file *ef)
{
	return ef->lease != NULL;
}

void events_file_unlock(struct events_file *ef)
{
	lease_release(&ef->lease);
}

void events_file_set_aside(struct events_file *ef)
{
	char bad[PATH_MAX];

	if (str_printf(bad, sizeof(bad), "%s.bad", ef->history))
		teamfile_rename(ef->history, bad, NULL);
}

static bool append(const char *path, const struct strbuf *text, struct err *err)
{
	int fd = teamfile_open(path, O_WRONLY | O_APPEND | O_NOCTTY | O_NONBLOCK);
	bool is_ok = (fd >= 0 && fd_write_all(fd, text->s, text->len)) ||
		teamfile_fail("write", path, err);

	if (fd >= 0)
		close(fd);
	return is_ok;
}

/* The lock allows a fixed name, so a killed writer leaves no pile of temporary files. */
static bool replace(const char *path, const struct strbuf *text, struct err *err)
{
	char temporary[PATH_MAX + 8];

	str_printf(temporary, sizeof(temporary), "%s.new", path);
	teamfile_remove(temporary);
	return teamfile_write(temporary, text, err) && teamfile_rename(temporary, path, err);
}

static void write_all(void *arg)
{
	struct events_file *ef = arg;
	struct events_write *write = &ef->write;

	if (lease_renew(ef->lease, &ef->error) &&
		(write->is_whole ? replace : append)(ef->history, &write->history, &ef->error) &&
		write->state.len > 0)
		replace(ef->state, &write->state, &ef->error);
	strbuf_fini(&write->history);
	strbuf_fini(&write->state);
}

void events_file_write(struct events_file *ef, struct events_write *write)
{
	ef->write = *write;
	ef->thread = thread_start(write_all, ef);
	if (!ef->thread)
		write_all(ef);
}

bool events_file_is_busy(struct events_file *ef)
{
	return ef->thread && !thread_is_done(ef->thread);
}

bool events_file_finish(struct events_file *ef, struct err *err)
{
	if (ef->thread)
		thread_join(&ef->thread);
	bool is_ok =
		ef->error.code == ERR_NONE || err_set(err, ef->error.code, "%s", ef->error.text);

	err_init(&ef->error);
	return is_ok;
}
