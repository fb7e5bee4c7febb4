/* SPDX-License-Identifier: Apache-2.0 */
/* Appended lines aren't synced. A crash of the host only makes the next gap longer. */
#include "io/files/events_file.h"

#include <sys/stat.h>

#include "base/fd.h"
#include "base/mem.h"
#include "io/files/lease.h"
#include "io/files/statefile.h"
#include "io/files/teamfile.h"

enum { FILE_MAX_BYTES = 256 << 20, HEAD_BYTES = 64 };

struct events_file {
	char history[PATH_MAX], state[PATH_MAX], lock[PATH_MAX];
	int followed; /* stays open, so that no new file gets its inode */
	struct lease *lease;
	struct statefile_task task;
	struct events_write write; /* the task's, like `lease` */
};

struct events_file *events_file_open(const char *cluster_id, struct err *err)
{
	struct events_file *ef = mem_zalloc(sizeof(*ef));
	char given[PATH_MAX], folder[PATH_MAX], id[PATH_MAX];

	ef->followed = -1;
	statefile_id(id, cluster_id);
	if (!statefile_path(given, sizeof(given), "events", NULL, err) ||
		!teamfile_resolve(given, folder, err) ||
		!str_printf(ef->history, PATH_MAX, "%s/%s.events", folder, id) ||
		!str_printf(ef->state, PATH_MAX, "%s/%s.state", folder, id) ||
		!str_printf(ef->lock, PATH_MAX, "%s/%s.lock", folder, id)) {
		err_set(err, ERR_USAGE, "the cluster id is too long for a file name");
		mem_free(&ef);
	}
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
	fd_close(ef->followed);
	ef->followed = -1;
}

bool events_file_follow(
	struct events_file *ef, size_t offset, struct strbuf *out, bool *is_new, struct err *err)
{
	struct stat st;

	*is_new = ef->followed < 0 || fstat(ef->followed, &st) != 0 ||
		(int64_t)st.st_ino != teamfile_stamp(ef->history).inode;
	if (*is_new) {
		events_file_unfollow(ef);
		ef->followed = teamfile_open(ef->history, FD_READ_FLAGS);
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
	if (offset >= (size_t)st.st_size)
		return true;
	return (lseek(ef->followed, (off_t)offset, SEEK_SET) >= 0 &&
		       fd_read(ef->followed, (size_t)st.st_size - offset, out)) ||
		teamfile_fail("read", ef->history, err);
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
	if (teamfile_stamp(ef->lock).inode || statefile_make_parents(ef->lock, err))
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

	fd_close(fd);
	return is_ok;
}

/* The lock allows a fixed name, so a killed writer leaves no pile of temporary files. */
static bool replace(const char *path, const struct strbuf *text, struct err *err)
{
	return teamfile_save_via(path, ".new", text, err);
}

static void write_all(void *arg)
{
	struct events_file *ef = arg;
	struct events_write *write = &ef->write;

	if (lease_renew(ef->lease, &ef->task.err) &&
		(write->is_whole ? replace : append)(ef->history, &write->history, &ef->task.err) &&
		write->state.len > 0)
		replace(ef->state, &write->state, &ef->task.err);
	strbuf_fini(&write->history);
	strbuf_fini(&write->state);
}

void events_file_write(struct events_file *ef, struct events_write *write)
{
	ef->write = *write;
	if (!statefile_task_start(&ef->task, write_all, ef))
		write_all(ef);
}

bool events_file_is_busy(struct events_file *ef)
{
	return statefile_task_is_busy(&ef->task);
}

bool events_file_finish(struct events_file *ef, struct err *err)
{
	return statefile_task_finish(&ef->task, err);
}
