/* SPDX-License-Identifier: Apache-2.0 */
/* The files of drafts: NAME.XXXXXX.draft, or NAME.XXXXXX.spare while the draft isn't needed. */
#include "app/draftfile.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/array.h"
#include "base/fd.h"
#include "io/files/statefile.h"

#define NEEDED ".draft"
#define SPARE ".spare"
enum { SUFFIX_LENGTH = sizeof(NEEDED) - 1 };

struct draftfile {
	int fd;
	off_t size; /* of the whole records */
	char path[PATH_MAX];
};

static bool fail(const char *path, struct err *err)
{
	return err_set(err, ERR_IO, "%s (%s)", ERRNO_TEXT(errno), path);
}

static bool folder_of(const char *cluster_id, char folder[PATH_MAX], struct err *err)
{
	return statefile_path(folder, PATH_MAX - NAME_MAX, "drafts", cluster_id, err);
}

/* On a file system without locks, every draft counts as free. */
static bool try_lock(int fd, int how)
{
	return statefile_lock(fd, how, 0) || errno != EWOULDBLOCK;
}

struct draftfile *draftfile_create(const char *cluster_id, const char *name, struct err *err)
{
	struct draftfile df = { 0 };
	char folder[PATH_MAX];

	if (!folder_of(cluster_id, folder, err))
		return NULL;
	str_printf(df.path, sizeof(df.path), "%s/%s.XXXXXX" SPARE, folder, name);
	if (!statefile_make_parents(df.path, err))
		return NULL;
	df.fd = mkostemps(df.path, SUFFIX_LENGTH, O_CLOEXEC);
	if (df.fd < 0) {
		fail(folder, err);
		return NULL;
	}
	try_lock(df.fd, LOCK_EX);
	return mem_dup(&df, sizeof(df));
}

static bool claim(int fd, const char *path, struct err *err)
{
	char start[64] = "";

	if (!try_lock(fd, LOCK_EX))
		return err_set(err, ERR_REFUSED, "it is open in another console");
	if (read(fd, start, sizeof(start) - 1) < 0)
		return fail(path, err);
	if (plan_draft_has_later_format(start))
		return err_set(err, ERR_UNSUPPORTED,
			"a later version of kafops wrote it. Use that version");
	return true;
}

struct draftfile *draftfile_open(const char *path, struct err *err)
{
	struct draftfile df = { .fd = open(path, FD_READ_FLAGS) };

	if (df.fd < 0) {
		fail(path, err);
		return NULL;
	}
	if (!claim(df.fd, path, err)) {
		close(df.fd);
		return NULL;
	}
	str_printf(df.path, sizeof(df.path), "%s", path);
	return mem_dup(&df, sizeof(df));
}

static bool copy_records(const struct draftfile *df, int fd)
{
	size_t size = (size_t)df->size;
	char *text = mem_zalloc(size + 1);
	bool is_ok = pread(df->fd, text, size, 0) == df->size && fd_write_all(fd, text, size);

	mem_free(&text);
	return is_ok;
}

/* The open file still has the content of a draft that was removed. */
static bool recreate(struct draftfile *df, struct err *err)
{
	int fd;

	if (!statefile_make_parents(df->path, err))
		return false;
	fd = open(df->path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return fail(df->path, err);
	try_lock(fd, LOCK_EX);
	if (!copy_records(df, fd)) {
		fail(df->path, err);
		unlink(df->path);
		close(fd);
		return false;
	}
	close(df->fd);
	df->fd = fd;
	return true;
}

bool draftfile_append(struct draftfile *df, const struct strbuf *text, struct err *err)
{
	if (access(df->path, F_OK) != 0 && !recreate(df, err))
		return false;
	if (lseek(df->fd, df->size, SEEK_SET) < 0 || !fd_write_all(df->fd, text->s, text->len))
		return fail(df->path, err);
	df->size += (off_t)text->len;
	return true;
}

bool draftfile_set_needed(struct draftfile *df, bool is_needed, struct err *err)
{
	char path[PATH_MAX];

	str_printf(path, sizeof(path), "%.*s%s", (int)strlen(df->path) - SUFFIX_LENGTH, df->path,
		is_needed ? NEEDED : SPARE);
	if (!str_same(path, df->path) && rename(df->path, path) != 0)
		return fail(df->path, err);
	return str_copy(df->path, sizeof(df->path), path);
}

void draftfile_close(struct draftfile **pp)
{
	if (!*pp)
		return;
	if (str_ends((*pp)->path, SPARE))
		unlink((*pp)->path);
	close((*pp)->fd);
	mem_free(pp);
}

static bool is_locked(const char *path)
{
	int fd = open(path, FD_READ_FLAGS);
	bool is_free = fd < 0 || try_lock(fd, LOCK_SH);

	fd_close(fd);
	return !is_free;
}

/* Also deletes the spare files of killed consoles. An empty file may not be locked yet. */
static void list_file(const char *path, const char *file, struct draft_list *list, struct arena *ar)
{
	struct stat st;

	if (stat(path, &st) != 0 || !S_ISREG(st.st_mode))
		return;
	if (str_ends(file, SPARE) && st.st_size > 0) {
		struct draftfile *spare = draftfile_open(path, NULL);

		draftfile_close(&spare);
	}
	if (str_ends(file, NEEDED))
		*array_push(list->v, list->n, list->cap) = (struct draft_info){
			.path = path,
			.name = arena_strndup(ar, file, strcspn(file, ".")),
			.changed = { (int64_t)st.st_mtim.tv_sec * 1000 +
				st.st_mtim.tv_nsec / 1000000 },
			.is_open = is_locked(path),
		};
}

static int newest_first(const void *a, const void *b)
{
	const struct draft_info *x = a, *y = b;

	if (x->changed.ms != y->changed.ms)
		return x->changed.ms > y->changed.ms ? -1 : 1;
	return strcmp(x->path, y->path);
}

bool draftfile_list(const char *cluster_id, const struct draftfile *own, struct draft_list *list,
	struct arena *ar, struct err *err)
{
	const struct dirent *entry;
	char folder[PATH_MAX];
	DIR *dir;

	list->n = 0;
	if (!folder_of(cluster_id, folder, err))
		return false;
	dir = opendir(folder);
	if (!dir)
		return errno == ENOENT || fail(folder, err);
	while ((entry = readdir(dir))) {
		const char *path = arena_printf(ar, "%s/%s", folder, entry->d_name);

		if (!own || !str_same(own->path, path))
			list_file(path, entry->d_name, list, ar);
	}
	closedir(dir);
	if (list->n > 1)
		qsort(list->v, list->n, sizeof(*list->v), newest_first);
	return true;
}
