/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the run that the operator means: by id, path or name, or as the only open one. */
#include "runner_parts.h"

#include <stdlib.h>
#include <string.h>

#include "io/files/userfile.h"

enum { MORE_TEXT_MAX = 48 }; /* of " (open), or 12 more in the runs folder" */

static struct run_slot *only_open(const struct runner *rn, struct err *err)
{
	struct run_slot *found = NULL, *unreadable = NULL;
	SCOPED_STRBUF(ids);
	size_t n = 0;

	for (size_t i = 0; i < rn->n_slots; i++) {
		if (slot_is_open(rn->slots[i])) {
			found = rn->slots[i];
			strbuf_printf(&ids, "%s%s", n++ > 0 ? ", " : "", found->id);
		} else if (rn->slots[i]->run == NULL && !rn->slots[i]->has_ended) {
			unreadable = rn->slots[i];
		}
	}
	found = n == 0 ? unreadable : n == 1 ? found : NULL;
	if (n > 1)
		err_set(err, ERR_USAGE, "%zu runs are open. Name one of them: %s", n, ids.s);
	else if (found == NULL)
		err_set(err, ERR_NOT_FOUND,
			"there is no open run in %s. For a run elsewhere, name its file",
			rn->folder);
	return found;
}

/* A file in another runs folder shares its throttles with the runs there, so we use that folder. */
static void follow_to_folder(struct runner *rn, const char *path)
{
	char *folder = mem_strndup(path, (size_t)(strrchr(path, '/') - path));
	const char *name = strrchr(rn->folder, '/');

	if (str_ends(folder, name) && !runner_is_busy(rn)) {
		while (rn->n_slots > 0)
			folder_remove(rn, rn->slots[rn->n_slots - 1]);
		mem_free(&rn->folder);
		rn->folder = mem_strdup(folder);
		rn->has_left_folder = true;
		rn->stamp = (struct file_stamp){ 0 };
		folder_scan(rn, true);
	}
	mem_free(&folder);
}

/* A copy may be outdated, so the run in the runs folder wins. */
static struct run_slot *by_path(struct runner *rn, const char *name, struct err *err)
{
	char path[USERFILE_PATH_MAX], real[PATH_MAX];
	struct run_slot *slot;
	struct run *run;

	if (!userfile_path(name, path, err))
		return NULL;
	if (realpath(path, real) == NULL) {
		if (strchr(name, '/') != NULL || str_ends(name, ".json"))
			teamfile_fail("read", name, err);
		else
			err_set(err, ERR_NOT_FOUND,
				"there is no run %s in %s. Check the name, or give a run file",
				name, rn->folder);
		return NULL;
	}
	run = runfile_read(real, rn->cluster_id, err);
	if (run == NULL)
		return NULL;
	if (folder_find(rn, run->id) == NULL)
		follow_to_folder(rn, real);
	slot = folder_find(rn, run->id);
	if (slot != NULL && slot->run == NULL && !slot->has_ended && slot->holder[0] == '\0') {
		folder_remove(rn, slot); /* damaged */
		slot = NULL;
	}
	if (slot == NULL)
		slot = folder_add(rn, run->id, real);
	run_free(&run);
	return slot;
}

static bool has_name(const struct run_slot *slot, const char *name)
{
	return run_name_length(slot->id) == strlen(name) && str_starts(slot->id, name);
}

/* Open runs first, then from the latest. An error has room for only a few ids. */
static void report_ambiguous(const struct runner *rn, const char *name, size_t n, struct err *err)
{
	SCOPED_STRBUF(text);

	strbuf_printf(&text, "%zu runs have this name. Use an id:", n);
	for (int is_open = 1; is_open >= 0; is_open--) {
		for (size_t i = rn->n_slots; i-- > 0;) {
			const struct run_slot *slot = rn->slots[i];

			if (!has_name(slot, name) || slot_is_open(slot) != is_open ||
				text.len + strlen(slot->id) > ERR_TEXT_MAX / 2 - MORE_TEXT_MAX)
				continue;
			strbuf_printf(&text, " %s%s%s", slot->id, is_open ? " (open)" : "",
				--n > 0 ? "," : "");
		}
	}
	if (n > 0)
		strbuf_printf(&text, " or %zu more in the runs folder", n);
	err_set(err, ERR_USAGE, "%s", text.s);
}

/* Runs that have ended count too, so a name never changes its meaning unnoticed. */
static struct run_slot *by_path_or_name(struct runner *rn, const char *name, struct err *err)
{
	struct err why = { 0 };
	struct run_slot *found = by_path(rn, name, &why);
	size_t n = 0;

	if (found != NULL)
		return found;
	for (size_t i = 0; i < rn->n_slots; i++) {
		if (has_name(rn->slots[i], name)) {
			found = rn->slots[i];
			n++;
		}
	}
	if (n == 0)
		err_copy(err, &why);
	else if (n > 1)
		report_ambiguous(rn, name, n, err);
	return n == 1 ? found : NULL;
}

struct run_slot *slot_named(struct runner *rn, const char *name, struct err *err)
{
	struct run_slot *slot = name != NULL ? folder_find(rn, name) : NULL;

	/* `name` may belong to the run, which a scan can replace. */
	if (slot == NULL) {
		folder_scan(rn, true);
		if (name == NULL && rn->error.code != ERR_NONE) {
			err_copy(err, &rn->error);
			return NULL;
		}
		slot = name != NULL ? folder_find(rn, name) : only_open(rn, err);
	}
	if (slot == NULL && name != NULL)
		slot = by_path_or_name(rn, name, err);
	if (slot == NULL)
		return NULL;
	if (slot->run == NULL) {
		slot_load(rn, slot);
		slot_finish_io(rn, slot, true);
	}
	folder_refresh(rn, slot, false);
	if (slot->run == NULL) {
		err_set(err, slot->error.code, "%s", slot->error.text);
		return NULL;
	}
	slot->is_pinned = true;
	return slot;
}
