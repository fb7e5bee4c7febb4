/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a folder for the completion of a file name. */
#include "app/file_names.h"

#include <dirent.h>
#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "base/fd.h"
#include "base/mem.h"
#include "io/files/userfile.h"

static bool fail(struct err *err)
{
	return err_set(err, ERR_IO, "%s", ERRNO_TEXT(errno));
}

static bool matches(const char *name, const char *start)
{
	if (str_same(name, ".") || str_same(name, ".."))
		return str_same(start, "..") && str_same(name, start);
	return str_starts(name, start) && (name[0] != '.' || start[0] == '.');
}

static const char *marked(DIR *dir, const char *name, struct arena *ar)
{
	struct stat st;
	bool is_folder = fstatat(dirfd(dir), name, &st, 0) == 0 && S_ISDIR(st.st_mode);

	return arena_printf(ar, "%s%s", name, is_folder ? "/" : "");
}

static void cut_to_common(char *common, const char *name)
{
	while (*common && *common == *name++)
		common++;
	*common = '\0';
}

static bool read_names(
	DIR *dir, const char *start, struct file_names *out, struct arena *ar, struct err *err)
{
	const char *kept[FILE_NAMES_KEPT];
	const struct dirent *entry;

	for (size_t n_read = 0; errno = 0, (entry = readdir(dir)); n_read++) {
		if (n_read == FILE_NAMES_READ_MAX)
			return err_set(err, ERR_LIMIT, "it has too many files");
		if (!matches(entry->d_name, start))
			continue;
		if (out->n < FILE_NAMES_KEPT)
			kept[out->n] = marked(dir, entry->d_name, ar);
		if (out->n++ == 0)
			str_printf(out->common, sizeof(out->common), "%s", kept[0]);
		else
			cut_to_common(out->common, entry->d_name);
	}
	if (errno != 0)
		return fail(err);
	strset_fill(&out->some, kept, out->n < FILE_NAMES_KEPT ? out->n : FILE_NAMES_KEPT);
	return true;
}

bool file_names_find(const char *typed, struct file_names *out, struct err *err)
{
	const char *slash = strrchr(typed, '/'), *start = slash ? slash + 1 : typed;
	struct arena *ar = arena_new(0);
	const char *folder = slash ? arena_strndup(ar, typed, (size_t)(start - typed)) : ".";
	char full[USERFILE_PATH_MAX];
	bool is_ok = userfile_path(folder, full, err);
	DIR *dir = is_ok ? opendir(full) : NULL;

	*out = (struct file_names){ 0 };
	is_ok = is_ok && (dir ? read_names(dir, start, out, ar, err) : fail(err));
	if (dir)
		closedir(dir);
	arena_free(&ar);
	return is_ok || err_wrap(err, "can't read the folder");
}
