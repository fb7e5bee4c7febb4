/* SPDX-License-Identifier: Apache-2.0 */
/* Adds, removes and changes the replica of one broker in some rows. */
#include "core/reassign/plan_cell.h"

#include <stdckdint.h>
#include <string.h>

#include "base/mem.h"
#include "core/reassign/forecast.h"

struct plan_cell plan_cell_of(const struct cluster *cl, const char *topic,
	const struct partition *pt, const struct plan_entry *entry, int32_t broker)
{
	int32_t present[REPLICAS_MAX];
	size_t n = pt ? partition_target(pt, present) : 0;
	struct plan_cell cell = { .is_present = n > 0 && ids_has(present, n, broker) };

	if (cell.is_present) {
		cell.is_planned = true;
		cell.leads = cell.leads_now = present[0] == broker;
		cell.dir_now = cluster_replica_dir(cl, broker, topic, pt->id, false);
	}
	if (entry) {
		cell.is_planned = plan_entry_has(entry, broker);
		cell.leads = cell.is_planned && entry->replicas[0] == broker;
		cell.dir = plan_dir_on(entry, broker);
	}
	return cell;
}

struct plan_cell plan_cell_at(const struct plan_editor *ed, struct plan_key key, int32_t broker)
{
	return plan_cell_of(ed->cl, key.topic,
		cluster_partition_find(ed->cl, key.topic, key.partition),
		plan_find(ed->plan, key.topic, key.partition), broker);
}

size_t plan_place_of(const int32_t *ids, size_t n, int32_t broker)
{
	size_t at = 0;

	while (at < n && ids[at] != broker)
		at++;
	return at;
}

/* ---- slots ---- */

size_t plan_slots_find(struct plan_slots slots, int32_t broker)
{
	size_t at = 0;

	while (at < slots.n && slots.v[at].from != broker && slots.v[at].to != broker)
		at++;
	return at;
}

int32_t plan_slot_broker(struct plan_slot slot)
{
	return slot.to != BROKER_NONE ? slot.to : slot.from;
}

static bool is_unpaired(struct plan_slots slots, size_t at)
{
	return at < slots.n && slots.v[at].from == BROKER_NONE;
}

/* A new replica replaces the one that had its place, or else any one that is removed. */
struct plan_slots plan_slots_of(
	const struct partition *pt, const struct plan_entry *entry, struct arena *ar)
{
	int32_t present[REPLICAS_MAX];
	size_t n_present = pt ? partition_target(pt, present) : 0;
	const int32_t *planned = entry ? entry->replicas : present;
	struct plan_slots slots = { .n = entry ? entry->n_replicas : n_present };

	slots.v = arena_alloc(ar, (slots.n + n_present + 1) * sizeof(*slots.v));
	for (size_t i = 0; i < slots.n; i++) {
		bool stays = n_present > 0 && ids_has(present, n_present, planned[i]);

		slots.v[i] = (struct plan_slot){ .from = stays ? planned[i] : BROKER_NONE,
			.to = planned[i] };
	}
	for (size_t i = 0; i < n_present; i++)
		if (is_unpaired(slots, i) && plan_slots_find(slots, present[i]) == slots.n)
			slots.v[i].from = present[i];
	for (size_t i = 0, at = 0; i < n_present; i++) {
		if (plan_slots_find(slots, present[i]) < slots.n)
			continue;
		while (at < slots.n && !is_unpaired(slots, at))
			at++;
		if (at == slots.n)
			slots.v[slots.n++].to = BROKER_NONE;
		slots.v[at].from = present[i];
	}
	return slots;
}

struct plan_slots plan_slots_at(const struct plan_editor *ed, struct plan_key key, struct arena *ar)
{
	return plan_slots_of(cluster_partition_find(ed->cl, key.topic, key.partition),
		plan_find(ed->plan, key.topic, key.partition), ar);
}

/* ---- log dirs ---- */

const struct disks *plan_disks_of(const struct cluster *cl, int32_t broker)
{
	const struct broker *br = cluster_broker_find(cl, broker);

	return br ? br->disks : NULL;
}

static bool is_usable(const struct disk_dir *dir)
{
	return dir && !dir->error && !dir->is_cordoned;
}

const char *plan_cell_next_dir(const struct plan_editor *ed, struct plan_key key, int32_t broker)
{
	const struct disks *ds = plan_disks_of(ed->cl, broker);
	struct plan_cell cell = plan_cell_at(ed, key, broker);
	const char *path = cell.dir ? cell.dir : cell.dir_now;

	if (!ds)
		return NULL;
	const struct disk_dir *last = path ? disks_dir(ds, path) : NULL;
	size_t first = last ? (size_t)(last - ds->dirs) + 1 : 0;

	for (size_t i = 0; i < ds->n_dirs; i++) {
		const struct disk_dir *dir = &ds->dirs[(first + i) % ds->n_dirs];

		if (dir != last && (is_usable(dir) || str_same(dir->path, cell.dir_now)))
			return dir->path;
	}
	return NULL;
}

static bool is_roomier(const struct forecast_dir *a, const struct forecast_dir *b)
{
	if (a->total > 0 && b->total > 0)
		return a->total - a->peak > b->total - b->peak;
	return a->peak < b->peak;
}

/* Counts the copy in the forecast, so that many rows spread over the log dirs. */
static const char *choose_dir(
	const struct plan_editor *ed, struct plan_key key, struct forecast_broker *target)
{
	const struct topic *tp = cluster_topic_find(ed->cl, key.topic);
	const struct partition *pt = topic_partition_find(tp, key.partition);
	struct forecast_dir *best = NULL;

	if (!pt || target->n_dirs < 2 || !plan_can_name_dir(key.topic, key.partition))
		return NULL;
	for (struct forecast_dir *dir = target->dirs; dir < target->dirs + target->n_dirs; dir++)
		if (is_usable(disks_dir(plan_disks_of(ed->cl, target->id), dir->path)) &&
			!plan_goal_excludes_dir(&ed->plan->goal, target->id, dir->path) &&
			(!best || is_roomier(dir, best)))
			best = dir;
	if (!best)
		return NULL;
	int64_t bytes = plan_partition_bytes(ed->cl, tp, pt);

	if (ckd_add(&best->peak, best->peak, bytes > 0 ? bytes : 1))
		best->peak = INT64_MAX;
	return best->path;
}

/* ---- edits ---- */

/* Stages the entry with the broker at `place`. With SIZE_MAX, the broker is left out. */
static void stage(struct plan_editor *ed, struct plan_entry entry, int32_t broker, size_t place,
	const char *dir)
{
	int32_t *ids = arena_alloc(ed->ar, (entry.n_replicas + 1U) * sizeof(*ids));
	const char **dirs = arena_alloc(ed->ar, (entry.n_replicas + 1U) * sizeof(*dirs));
	uint16_t n = 0;

	for (size_t i = 0; i <= entry.n_replicas; i++) {
		if (n == place) {
			dirs[n] = dir;
			ids[n++] = broker;
		}
		if (i < entry.n_replicas && entry.replicas[i] != broker) {
			dirs[n] = plan_dir(&entry, i);
			ids[n++] = entry.replicas[i];
		}
	}
	entry.replicas = ids;
	entry.dirs = dirs;
	entry.n_replicas = n;
	plan_edit_set(ed, &entry);
}

/* The first replica leads only because those before it were removed. */
static bool has_stand_in(const struct plan_entry *entry)
{
	for (size_t i = 0; i < entry->n_from; i++)
		if (plan_entry_has(entry, entry->from[i]))
			return entry->replicas[0] == entry->from[i];
	return false;
}

static size_t place_for(const struct plan_entry *entry, int32_t broker)
{
	size_t place = plan_place_of(entry->from, entry->n_from, broker);

	if (place == entry->n_from && entry->n_replicas < entry->n_from) {
		place = 0;
		while (place < entry->n_from && plan_entry_has(entry, entry->from[place]))
			place++;
	}
	if (place == 0 && !has_stand_in(entry))
		place = 1;
	return place < entry->n_from && place < entry->n_replicas ? place : entry->n_replicas;
}

static struct forecast_broker target_of(const struct plan_editor *ed, int32_t broker)
{
	const struct broker *br = cluster_broker_find(ed->cl, broker);

	if (!br)
		return (struct forecast_broker){ .id = broker };
	return forecast_of_broker(ed->check, br, ed->ar);
}

void plan_cells_add(struct plan_editor *ed, struct plan_keys rows, int32_t broker)
{
	struct forecast_broker target = target_of(ed, broker);
	struct plan_entry entry;

	for (size_t i = 0; i < rows.n; i++) {
		struct plan_cell cell = plan_cell_at(ed, rows.v[i], broker);

		if (cell.is_planned || !plan_edit_entry(ed, rows.v[i], ed->ar, &entry) ||
			entry.n_replicas >= REPLICAS_MAX)
			continue;
		const char *dir = cell.is_present ? NULL : choose_dir(ed, rows.v[i], &target);

		stage(ed, entry, broker, place_for(&entry, broker), dir);
	}
}

static bool find_with(
	struct plan_editor *ed, struct plan_key key, int32_t broker, struct plan_entry *out)
{
	return plan_edit_entry(ed, key, ed->ar, out) && plan_entry_has(out, broker);
}

void plan_cells_replace(struct plan_editor *ed, struct plan_keys rows, int32_t old, int32_t broker)
{
	struct forecast_broker target = target_of(ed, broker);
	struct plan_entry entry;

	for (size_t i = 0; i < rows.n; i++) {
		struct plan_cell cell = plan_cell_at(ed, rows.v[i], broker);

		if (cell.is_planned || !find_with(ed, rows.v[i], old, &entry))
			continue;
		size_t place = plan_place_of(entry.replicas, entry.n_replicas, old);
		int32_t *ids = arena_alloc(ed->ar, entry.n_replicas * sizeof(*ids));

		entry.replicas = memcpy(ids, entry.replicas, entry.n_replicas * sizeof(*ids));
		ids[place] = broker;
		stage(ed, entry, broker, place,
			cell.is_present ? NULL : choose_dir(ed, rows.v[i], &target));
	}
}

static bool has_other(const struct plan_entry *entry, int32_t broker)
{
	for (size_t i = 0; i < entry->n_replicas; i++)
		if (entry->replicas[i] != broker)
			return true;
	return false;
}

size_t plan_cells_remove(struct plan_editor *ed, struct plan_keys rows, int32_t broker)
{
	struct plan_entry entry;
	size_t n_last = 0;

	for (size_t i = 0; i < rows.n; i++) {
		if (!find_with(ed, rows.v[i], broker, &entry))
			continue;
		if (has_other(&entry, broker))
			stage(ed, entry, broker, SIZE_MAX, NULL);
		else
			n_last++;
	}
	return n_last;
}

void plan_cells_lead(struct plan_editor *ed, struct plan_keys rows, int32_t broker)
{
	struct plan_entry entry;

	for (size_t i = 0; i < rows.n; i++)
		if (find_with(ed, rows.v[i], broker, &entry))
			stage(ed, entry, broker, 0, plan_dir_on(&entry, broker));
}

void plan_cells_set_dir(
	struct plan_editor *ed, struct plan_keys rows, int32_t broker, const char *dir)
{
	struct plan_entry entry;

	for (size_t i = 0; i < rows.n; i++) {
		bool stays = str_same(dir, plan_cell_at(ed, rows.v[i], broker).dir_now);

		if (find_with(ed, rows.v[i], broker, &entry))
			stage(ed, entry, broker,
				plan_place_of(entry.replicas, entry.n_replicas, broker),
				stays ? NULL : dir);
	}
}
