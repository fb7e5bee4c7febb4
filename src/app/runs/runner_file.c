/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and saves a run file. A large file gets a thread, so that keys are answered meanwhile. */
#include "runner_parts.h"

#include <string.h>
#include <unistd.h>

#include "io/files/statefile.h"

enum { HEAD_BYTES = 4096, LARGE_BYTES = 256 * 1024, FILE_MAX_BYTES = 256 * 1024 * 1024 };

struct run_io {
	struct statefile_task task;
	const struct run_slot *slot; /* the thread reads only its id, path, text and lease */
	const char *cluster_id;      /* NULL: saving */
	uint64_t gen;
	struct run *run;
	struct file_stamp stamp;
};

const char *slot_path(const struct run_slot *slot, const char *name, char out[PATH_MAX])
{
	str_printf(out, PATH_MAX, "%s.d%s%s", slot->path, name ? "/" : "", name ? name : "");
	return out;
}

long slot_holder_token(const struct run_slot *slot)
{
	char path[PATH_MAX];

	return lease_token_at(slot_path(slot, "lock", path));
}

const char *slot_sibling(const struct run_slot *slot, const char *suffix, char out[PATH_MAX])
{
	size_t stem = strlen(slot->path) - (str_ends(slot->path, ".json") ? strlen(".json") : 0);

	str_printf(out, PATH_MAX, "%.*s%s", (int)stem, slot->path, suffix);
	return out;
}

void slot_list(const struct run_slot *slot, const char *suffix, struct strset *names)
{
	struct strset all = { 0 };
	char path[PATH_MAX];

	teamfile_list(slot_path(slot, NULL, path), suffix, &all, NULL);
	const char **own = mem_array(all.n + 1, sizeof(*own));
	size_t n = 0;

	for (size_t i = 0; i < all.n; i++)
		if (str_same(all.v[i] + strspn(all.v[i], "0123456789-"), suffix))
			own[n++] = all.v[i];
	strset_fill(names, own, n);
	mem_free(&own);
	strset_fini(&all);
}

struct run *runfile_read(const char *path, const char *cluster_id, struct err *err)
{
	const char *slash = strrchr(path, '/');
	struct run *run = NULL;
	SCOPED_STRBUF(text);

	if (teamfile_read_whole(path, FILE_MAX_BYTES, &text, err)) {
		run = run_read(text.s, text.len, err);
		if (run == NULL)
			err_wrap(err, "can't read %s", slash ? slash + 1 : path);
	}
	if (run != NULL && !str_same(run->cluster_id, cluster_id)) {
		err_set(err, ERR_REFUSED,
			"run %s belongs to cluster %s, but this is cluster %s. "
			"Connect to the cluster of the run",
			run->id, run->cluster_id ? run->cluster_id : "unknown", cluster_id);
		run_free(&run);
	}
	return run;
}

bool runfile_has_ended(const char *path)
{
	static const char key[] = "\"ended_at\":";
	const char *value = NULL;
	bool has_ended = false;
	SCOPED_STRBUF(head);

	if (teamfile_read(path, HEAD_BYTES, &head, NULL))
		value = strstr(head.s, key);
	/* After a second brace, the key may be that of a partition. */
	if (value != NULL && memrchr(head.s, '{', (size_t)(value - head.s)) == head.s) {
		value += strlen(key);
		has_ended = strspn(value + strspn(value, " \""), "123456789") > 0;
	}
	return has_ended;
}

static void load(void *arg)
{
	struct run_io *io = arg;
	struct err why = { 0 };

	io->run = runfile_read(io->slot->path, io->cluster_id, &why);
	if (why.code == ERR_FORMAT)
		err_set(&io->task.err, why.code,
			"%s Check the moves and throttles, then remove the file.", why.text);
	else
		io->task.err = why;
	if (io->run == NULL || str_same(io->run->id, io->slot->id))
		return;
	err_set(&io->task.err, ERR_FORMAT,
		"%s.json is a copy of run %s. Move it out of the runs folder", io->slot->id,
		io->run->id);
	run_free(&io->run);
}

/* A process that takes over removes our temporary file. So we can never overwrite its version. */
static void save(void *arg)
{
	struct run_io *io = arg;
	char name[32], temporary[PATH_MAX];

	str_printf(name, sizeof(name), "%ld.new", (long)getpid());
	if (!teamfile_write(slot_path(io->slot, name, temporary), &io->slot->text, &io->task.err))
		return;
	if (!lease_renew(io->slot->lease, &io->task.err))
		teamfile_remove(temporary);
	else if (teamfile_rename(temporary, io->slot->path, &io->task.err))
		io->stamp = teamfile_stamp(io->slot->path);
}

/* A process that takes over begins a new file. So a late line can only reach the old one. */
static void append(void *arg)
{
	struct run_io *io = arg;
	const char *path = io->slot->path;
	struct file_stamp expected = io->stamp;
	int fd = teamfile_open_end(path, expected, &io->task.err);

	if (fd < 0)
		return;
	if (!lease_renew(io->slot->lease, &io->task.err)) {
		close(fd);
		return;
	}
	if (!statefile_fill(fd, &io->slot->text)) {
		teamfile_fail("write", path, &io->task.err);
		return;
	}
	/* The next holder may have read the file before this line. */
	if (!lease_renew(io->slot->lease, &io->task.err))
		return;
	struct file_stamp stamp = teamfile_stamp(path);

	if (stamp.inode == expected.inode &&
		stamp.size == expected.size + (int64_t)io->slot->text.len)
		io->stamp = stamp;
	else
		err_set(&io->task.err, ERR_IO, "%s was changed during the save", path);
}

static struct run_io *io_new(struct run_slot *slot)
{
	slot->io = mem_zalloc(sizeof(*slot->io));
	slot->io->slot = slot;
	return slot->io;
}

static void io_start(struct run_io *io, void (*work)(void *arg), size_t size)
{
	if (size <= LARGE_BYTES || !statefile_task_start(&io->task, work, io))
		work(io);
}

void slot_load(struct runner *rn, struct run_slot *slot)
{
	struct run_io *io;

	slot_finish_io(rn, slot, true);
	io = io_new(slot);
	io->cluster_id = rn->cluster_id;
	io->stamp = teamfile_stamp(slot->path);
	io_start(io, load, (size_t)io->stamp.size);
}

void slot_save(struct runner *rn, struct run_slot *slot)
{
	struct run_io *io;

	slot_finish_io(rn, slot, true);
	if (slot->saved_gen == slot->run->gen)
		return;
	io = io_new(slot);
	io->gen = slot->run->gen;
	io->stamp = slot->stamp;
	if (!teamfile_is_same(slot->stamp, teamfile_stamp(slot->path)))
		run_saver_fini(&slot->saver);
	enum run_save_kind kind =
		run_saver_next(&slot->saver, slot->run, RUN_APPENDS_FROM, &slot->text);

	io_start(io, kind == RUN_SAVE_WHOLE ? save : append, slot->text.len);
}

bool slot_finish_io(struct runner *rn, struct run_slot *slot, bool waits)
{
	struct run_io *io = slot->io;

	if (io == NULL)
		return true;
	if (!waits && statefile_task_is_busy(&io->task))
		return false;
	statefile_task_wait(&io->task);
	slot->error = io->task.err;
	slot->stamp = io->stamp;
	if (io->cluster_id != NULL || io->task.err.code != ERR_NONE)
		run_saver_fini(&slot->saver);
	if (io->cluster_id != NULL) {
		driver_free(&slot->driver);
		run_free(&slot->run);
		slot->run = io->run;
		slot->has_ended |= slot->run != NULL && !slot_is_open(slot);
	} else if (io->task.err.code == ERR_NONE) {
		slot->saved_gen = io->gen;
	} else if (slot->driver != NULL) {
		err_wrap(&slot->error, "nothing is sent until the run file can be saved");
	}
	if (!slot_is_open(slot))
		strbuf_fini(&slot->text);
	mem_free(&slot->io);
	rn->has_news = true;
	return true;
}

bool slot_save_now(struct runner *rn, struct run_slot *slot)
{
	slot_save(rn, slot);
	slot_finish_io(rn, slot, true);
	return slot->saved_gen == slot->run->gen;
}

bool slot_save_whole(struct runner *rn, struct run_slot *slot)
{
	bool is_saved = slot_save_now(rn, slot);
	bool has_changes = slot->saver.appended_bytes > 0;

	run_saver_fini(&slot->saver);
	if (is_saved && has_changes) {
		slot->run->gen++;
		slot_save_now(rn, slot); /* after a failure, the old file still has everything */
	}
	return is_saved;
}
