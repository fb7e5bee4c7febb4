/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the deletion memory, and merges our histories into it. memory_text.c has the format. */
#include "io/files/memory.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/fd.h"
#include "base/log.h"
#include "base/mem.h"
#include "core/cluster/history.h"
#include "io/clock.h"
#include "io/files/statefile.h"
#include "memory_parts.h"

enum { ID_MAX = 100, READ_MAX_BYTES = 15 * 1024 * 1024 };

/* A dismissal stays for 30 days, so that a running console doesn't write the strays back. */
static const dur_ms DISMISSAL_KEPT_MS = 30LL * 86400000;

struct memory {
	char *cluster_id;
	char path[PATH_MAX], lock_path[PATH_MAX];
	struct statefile_task task;
	struct history_list list; /* the task's */
};

static struct memory *open_named(const char *cluster_id, const char *suffix, struct err *err)
{
	struct memory *me = mem_zalloc(sizeof(*me));
	char folder[PATH_MAX], id[PATH_MAX];
	size_t length = strlen(statefile_id(id, cluster_id));

	me->cluster_id = mem_strdup(cluster_id);
	if (!statefile_path(folder, sizeof(folder), "memory", NULL, err) || length == 0 ||
		length > ID_MAX ||
		!str_printf(me->path, PATH_MAX, "%s/%s%s.json", folder, id, suffix) ||
		!str_printf(me->lock_path, PATH_MAX, "%s.lock", me->path)) {
		err_set(err, ERR_USAGE, "the cluster id can't be used as a file name");
		memory_close(&me);
	}
	return me;
}

struct memory *memory_open(const char *cluster_id, struct err *err)
{
	return open_named(cluster_id, "", err);
}

struct memory *memory_open_requests(const char *cluster_id, struct err *err)
{
	return open_named(cluster_id, ".requests", err);
}

void memory_close(struct memory **pp)
{
	if (*pp == NULL)
		return;
	memory_wait(*pp);
	mem_free(&(*pp)->cluster_id);
	mem_free(pp);
}

/* ---- reading ---- */

static bool read_text(int fd, const char *path, struct strbuf *text, struct err *err)
{
	if (fd >= 0 && !fd_is_regular(fd))
		return err_set(err, ERR_IO, "%s: not a regular file", path);
	if (fd < 0 || !fd_read(fd, READ_MAX_BYTES + 1, text))
		return statefile_fail(path, err);
	return text->len <= READ_MAX_BYTES ||
		err_set(err, ERR_LIMIT, "%s: more than %d MiB, the limit for this file", path,
			MEMORY_MAX_BYTES >> 20);
}

static void set_aside(const char *path, struct err *err)
{
	char to[PATH_MAX];

	if (!str_printf(to, sizeof(to), "%s.bad-%lld", path, (long long)(clock_wall().ms / 1000)) ||
		rename(path, to) != 0) {
		err_wrap(err, "can't read %s, and can't rename it", path);
		err->code = ERR_IO;
		return;
	}
	err_wrap(err, "kafops renamed %s to %s", path, strrchr(to, '/') + 1);
	err->code = ERR_FORMAT;
}

static bool read_file(const struct memory *me, struct history_list *out, struct err *err)
{
	int fd = open(me->path, FD_READ_FLAGS | O_NOFOLLOW);
	SCOPED_STRBUF(text);

	*out = (struct history_list){ 0 };
	if (fd < 0 && errno == ENOENT)
		return true;
	bool is_ok = read_text(fd, me->path, &text, err) &&
		memory_parse(text.s, text.len, me->cluster_id, out, err);

	fd_close(fd);
	if (is_ok)
		return true;
	if (err->code == ERR_FORMAT || err->code == ERR_LIMIT)
		set_aside(me->path, err);
	else if (err->code == ERR_UNSUPPORTED)
		err_wrap(err, "%s", me->path);
	return false;
}

bool memory_read(struct memory *me, void (*take)(void *ctx, struct deletion_history *history),
	void *ctx, struct err *err)
{
	struct history_list list;

	if (!read_file(me, &list, err))
		return false;
	for (size_t i = 0; i < list.n; i++)
		take(ctx, list.v[i]);
	mem_free(&list.v);
	return true;
}

/* ---- writing ---- */

static struct deletion_history *find_same(
	const struct history_list *list, const struct deletion_history *history)
{
	for (size_t i = 0; i < list->n; i++)
		if (history_key(list->v[i]) == history_key(history) &&
			str_same(list->v[i]->topic, history->topic))
			return list->v[i];
	return NULL;
}

/* Without the topic's identity, no later process could match the history to a deletion. */
static bool is_to_keep(const struct deletion_history *history)
{
	if (history->request.dismissed.ms != 0)
		return clock_wall().ms - history->request.dismissed.ms < DISMISSAL_KEPT_MS;
	return (history_is_live(history) || history_has_strays(history)) &&
		history_key(history) != 0;
}

/* Adds what other processes saw, and then drops what has ended. */
static void merge(struct history_list *ours, struct history_list *theirs)
{
	size_t n_kept = 0;

	ours->v = mem_realloc_array(ours->v, ours->n + theirs->n + 1, sizeof(*ours->v));
	const struct history_list own = *ours;

	for (size_t i = 0; i < theirs->n; i++) {
		struct deletion_history *same = find_same(&own, theirs->v[i]);

		if (same != NULL) {
			history_merge(same, theirs->v[i]);
		} else {
			ours->v[ours->n++] = theirs->v[i];
			theirs->v[i] = NULL;
		}
	}
	for (size_t i = 0; i < ours->n; i++)
		if (is_to_keep(ours->v[i]))
			ours->v[n_kept++] = ours->v[i];
		else
			history_free(&ours->v[i]);
	ours->n = n_kept;
}

/* Needs the lock. */
static void save_merged(struct memory *me, struct err *err)
{
	struct history_list theirs;
	SCOPED_STRBUF(text);

	if (!read_file(me, &theirs, err)) {
		if (err->code != ERR_FORMAT)
			return;
		log_put(LOG_WARN, "memory", "%s", err->text);
		err_init(err);
	}
	merge(&me->list, &theirs);
	history_list_fini(&theirs);
	if (me->list.n == 0) {
		if (unlink(me->path) != 0 && errno != ENOENT)
			statefile_fail(me->path, err);
		return;
	}
	memory_text(&text, me->cluster_id, &me->list, MEMORY_MAX_BYTES);
	statefile_save(me->path, &text, err);
}

static bool needs_write(const struct memory *me)
{
	for (size_t i = 0; i < me->list.n; i++)
		if (is_to_keep(me->list.v[i]))
			return true;
	return access(me->path, F_OK) == 0 || errno != ENOENT;
}

static void write_all(void *arg)
{
	struct memory *me = arg;
	struct err *err = &me->task.err;

	if (needs_write(me) && statefile_make_parents(me->path, err)) {
		int fd = open(me->lock_path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);

		if (fd >= 0 && statefile_lock(fd, LOCK_EX, MEMORY_LOCK_MS))
			save_merged(me, err);
		else if (fd >= 0 && errno == EWOULDBLOCK)
			err_set(err, ERR_TIMEOUT, "%s: another program has locked it",
				me->lock_path);
		else
			statefile_fail(me->lock_path, err);
		fd_close(fd);
	}
	history_list_fini(&me->list);
}

void memory_write(struct memory *me, const struct deletion_history *const *v, size_t n)
{
	assert(!memory_is_busy(me));
	statefile_task_finish(&me->task, NULL);
	me->list.v = mem_array(n + 1, sizeof(*me->list.v));
	for (size_t i = 0; i < n; i++)
		me->list.v[me->list.n++] = history_copy(v[i]);
	if (statefile_task_start(&me->task, write_all, me))
		return;
	statefile_fail("can't start a thread to write it", &me->task.err);
	history_list_fini(&me->list);
}

bool memory_is_busy(const struct memory *me)
{
	return statefile_task_is_busy(&me->task);
}

void memory_wait(struct memory *me)
{
	statefile_task_wait(&me->task);
}

bool memory_written(struct memory *me, struct err *err)
{
	return memory_is_busy(me) || statefile_task_finish(&me->task, err);
}
