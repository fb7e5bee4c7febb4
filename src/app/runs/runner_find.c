/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the run that the operator means: by id, by path, or because it is the only open one. */
#include "runner_parts.h"

#include <stdlib.h>
#include <string.h>

#include "io/files/userfile.h"

static struct run_slot *only_open(const struct runner *rn, struct err *err)
{
	struct run_slot *found = NULL, *unreadable = NULL;
	struct strbuf ids;
	size_t n = 0;

	strbuf_init(&ids);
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
	strbuf_fini(&ids);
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
		mem_free(&rn->root);
		mem_free(&rn->folder);
		rn->root = mem_strndup(folder, (size_t)(strrchr(folder, '/') - folder) + 1);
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
				"there is no run %s in %s. Check the id, or name a run file", name,
				rn->folder);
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

struct run_slot *slot_named(struct runner *rn, const char *name, struct err *err)
{
	struct run_slot *slot = name != NULL ? folder_find(rn, name) : NULL;

	/* `name` may belong to the run, which a scan can replace. */
	if (slot == NULL) {
		folder_scan(rn, true);
		if (name == NULL && rn->error.code != ERR_NONE) {
			err_set(err, rn->error.code, "%s", rn->error.text);
			return NULL;
		}
		slot = name != NULL ? folder_find(rn, name) : only_open(rn, err);
	}
	if (slot == NULL && name != NULL)
		slot = by_path(rn, name, err);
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
