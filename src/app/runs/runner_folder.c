/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a slot for each file in the cluster's runs folder. */
#include "runner_parts.h"

#include <stdlib.h>
#include <string.h>

#include "core/change/unsent.h"
#include "io/files/statefile.h"
#include "io/files/userfile.h"

/* Limits for the ended runs in the list. The latest run doesn't count against ENDED_BYTES. */
enum { ENDED_LISTED = 5, ENDED_BYTES = 2 * 1024 * 1024 };
/* Two changes within one tick of the file system's clock give a folder the same stamp. */
enum { STAMP_TICK_MS = 2000 };

void folder_open(struct runner *rn, const char *cluster_id)
{
	char given[USERFILE_PATH_MAX], root[PATH_MAX], id[PATH_MAX];
	SCOPED_STRBUF(path);

	rn->cluster_id = mem_strdup(cluster_id);
	rn->has_news = true;
	err_init(&rn->error);
	bool is_found = rn->opt->runs_dir != NULL
		? userfile_path(rn->opt->runs_dir, given, &rn->error)
		: statefile_path(given, sizeof(given), "runs", NULL, &rn->error);

	if (!is_found || !teamfile_resolve(given, root, &rn->error)) {
		err_wrap(&rn->error, "can't find the runs folder");
		return;
	}
	strbuf_printf(&path, "%s/%s", root, statefile_id(id, cluster_id));
	rn->folder = strbuf_take(&path);
}

void folder_close(struct runner *rn)
{
	while (rn->n_slots > 0)
		folder_remove(rn, rn->slots[rn->n_slots - 1]);
	mem_free(&rn->slots);
	mem_free(&rn->cluster_id);
	mem_free(&rn->folder);
}

bool folder_make(const struct runner *rn, struct err *err)
{
	return (statefile_make_parents(rn->folder, err) ||
		       err_wrap(err, "can't create the runs folder")) &&
		teamfile_make_folder(rn->folder, err);
}

bool folder_fail(const struct err *why, struct err *err)
{
	return err_set(err, ERR_IO, "%s",
		UNSENT(.event = why->text, .advice = "Fix the runs folder, and try again"));
}

/* ---- slots ---- */

static size_t place_of(const struct runner *rn, const char *id)
{
	return lower_bound(i, rn->n_slots, strcmp(rn->slots[i]->id, id) < 0);
}

struct run_slot *folder_find(const struct runner *rn, const char *id)
{
	size_t at = place_of(rn, id);

	return at < rn->n_slots && str_same(rn->slots[at]->id, id) ? rn->slots[at] : NULL;
}

struct run_slot *folder_add(struct runner *rn, const char *id, const char *path)
{
	struct run_slot *slot = mem_zalloc(sizeof(*slot));
	size_t at = place_of(rn, id);
	char usual[PATH_MAX];

	str_printf(usual, sizeof(usual), "%s/%s.json", rn->folder, id);
	strbuf_init(&slot->text);
	slot->id = mem_strdup(id);
	slot->path = mem_strdup(path != NULL ? path : usual);
	array_insert(rn->slots, rn->n_slots, at);
	rn->slots[at] = slot;
	return slot;
}

void folder_remove(struct runner *rn, struct run_slot *slot)
{
	size_t at = place_of(rn, slot->id);

	slot_finish_io(rn, slot, true);
	array_remove(rn->slots, rn->n_slots, at);
	if (rn->adoption.slot == slot)
		rn->adoption = (struct adoption){ 0 };
	status_forget(slot);
	driver_free(&slot->driver);
	run_free(&slot->run);
	while (slot->n_sent > 0)
		mem_free(&slot->sent[--slot->n_sent]);
	mem_free(&slot->sent);
	strbuf_fini(&slot->text);
	run_saver_fini(&slot->saver);
	mem_free(&slot->id);
	mem_free(&slot->path);
	mem_free(&slot->report_path);
	mem_free(&slot);
	rn->has_news = true;
}

/* ---- scans ---- */

void folder_refresh(struct runner *rn, struct run_slot *slot, bool waits)
{
	char path[PATH_MAX], holder[LEASE_HOLDER_MAX];
	struct file_stamp stamp;

	if (slot->lease != NULL || !slot_finish_io(rn, slot, waits))
		return;
	/* The lock first: if it is free, the file is the holder's last version. */
	bool is_stalled = lease_holder(slot_path(slot, "lock", path), holder);

	bool is_other_holder = !str_same(holder, slot->holder);

	rn->has_news |= is_other_holder || is_stalled != slot->is_stalled;
	slot->is_stalled = is_stalled;
	memcpy(slot->holder, holder, sizeof(holder));
	status_refresh(rn, slot);
	stamp = teamfile_stamp(slot->path);
	bool is_same_file = teamfile_is_same(stamp, slot->stamp);

	if (rn->opt->command == NULL && (is_other_holder || !is_same_file))
		launch_refresh_mark(slot);
	if (is_same_file)
		return;
	rn->has_news = true;
	rn->turn.settled = runner_after(rn, RUNNER_SETTLE_MS);
	slot->stamp = stamp;
	slot->has_ended = runfile_has_ended(slot->path);
	if (!slot->has_ended || slot->run != NULL || slot->is_pinned)
		slot_load(rn, slot);
	else
		err_init(&slot->error);
	/* Without its holder, the old version would look like an interrupted run. */
	slot_finish_io(rn, slot, waits || (is_other_holder && holder[0] == '\0'));
	/* A process may have taken the run since we read the lock. It would look dead. */
	if (holder[0] == '\0' && slot_is_open(slot) && slot->run->process.name != NULL)
		folder_refresh(rn, slot, waits);
}

static void read_names(struct runner *rn)
{
	struct strset names = { 0 };
	struct err err = { 0 };

	teamfile_list(rn->folder, ".json", &names, &err);
	rn->has_news |= !str_same(err.text, rn->error.text);
	rn->error = err;
	for (size_t i = rn->n_slots; i-- > 0;) {
		struct run_slot *slot = rn->slots[i];

		if (!slot->is_pinned && !strset_has(&names, strrchr(slot->path, '/') + 1))
			folder_remove(rn, slot);
	}
	for (size_t i = 0; i < names.n; i++) {
		*strrchr(names.v[i], '.') = '\0';
		if (folder_find(rn, names.v[i]) == NULL)
			folder_add(rn, names.v[i], NULL);
	}
	strset_fini(&names);
}

static int newest_file_first(const void *a, const void *b)
{
	const struct run_slot *x = *(struct run_slot *const *)a, *y = *(struct run_slot *const *)b;

	if (x->stamp.modified_ns == y->stamp.modified_ns)
		return strcmp(y->id, x->id);
	return x->stamp.modified_ns < y->stamp.modified_ns ? 1 : -1;
}

/* Loads the latest of the runs that have ended, and unloads the others. */
static void choose_ended(struct runner *rn, bool waits)
{
	struct run_slot **ended = mem_array(rn->n_slots + 1, sizeof(*ended));
	int64_t bytes = 0;
	size_t n = 0;

	for (size_t i = 0; i < rn->n_slots; i++)
		if (rn->slots[i]->has_ended && !rn->slots[i]->is_pinned)
			ended[n++] = rn->slots[i];
	qsort(ended, n, sizeof(*ended), newest_file_first);
	for (size_t i = 0; i < n; i++) {
		struct run_slot *slot = ended[i];

		bytes += i > 0 ? slot->stamp.size : 0;
		if (i >= ENDED_LISTED || bytes > ENDED_BYTES)
			run_free(&slot->run);
		else if (slot->run == NULL && slot->io == NULL && slot->error.code == ERR_NONE)
			slot_load(rn, slot);
		slot_finish_io(rn, slot, waits);
	}
	mem_free(&ended);
}

bool folder_scan(struct runner *rn, bool waits)
{
	struct file_stamp stamp = teamfile_stamp(rn->folder);
	bool is_whole = true;

	if (stamp.inode == 0 || !teamfile_is_same(stamp, rn->stamp))
		rn->stamp_seen = runner_after(rn, 0);
	rn->stamp = stamp;
	if (rn->stamp_seen.ms != 0)
		read_names(rn);
	if (rn->stamp_seen.ms < runner_after(rn, -STAMP_TICK_MS).ms)
		rn->stamp_seen.ms = 0;
	for (size_t i = 0; i < rn->n_slots; i++) {
		struct run_slot *slot = rn->slots[i];

		if (slot->has_ended && slot->run == NULL && slot->error.code == ERR_NONE)
			continue;
		folder_refresh(rn, slot, waits);
		is_whole &= slot->io == NULL;
	}
	if (rn->has_news)
		choose_ended(rn, waits);
	return is_whole;
}
