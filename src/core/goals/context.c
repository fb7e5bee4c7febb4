/* SPDX-License-Identifier: Apache-2.0 */
/* Rules and findings that the goals for brokers and for log dirs share. */
#include "context.h"

#include "base/array.h"
#include "base/minmax.h"
#include "base/str.h"
#include "core/reassign/measures.h"

bool goal_selects(const struct goal_context *gc, const struct topic *tp)
{
	return !gc->goal->topics || strset_has(gc->goal->topics, tp->name);
}

int goal_partition_cmp(const void *a, const void *b)
{
	const struct replica_name *x = a, *y = b;
	int order = topic_name_cmp(x->topic, y->topic);

	return order ? order : ids_cmp(&x->partition, &y->partition);
}

bool goal_is_pinned(const struct goal_context *gc, const char *topic, int32_t partition)
{
	return gc->pins && plan_marks_have(gc->pins, topic, partition);
}

bool goal_selects_replica(
	const struct goal_context *gc, const char *topic, int32_t partition, int32_t broker)
{
	const struct replica_name replica = { topic, partition, broker }, *v = gc->replicas;
	size_t n = gc->goal->n_replicas,
	       at = lower_bound(i, n, goal_partition_cmp(&v[i], &replica) < 0);

	if (goal_is_pinned(gc, topic, partition))
		return false;
	for (; at < n && goal_partition_cmp(&v[at], &replica) == 0; at++)
		if (v[at].broker == BROKER_NONE || broker == BROKER_NONE || v[at].broker == broker)
			return true;
	return n == 0;
}

struct plan_entry goal_origin(const struct goal_context *gc, const struct topic *tp,
	const struct partition *pt, int32_t ids[REPLICAS_MAX])
{
	const struct plan_entry *earlier = plan_find(&gc->earlier, tp->name, pt->id);
	uint16_t n = partition_target(pt, ids);
	struct plan_entry entry = { tp->name, ids, NULL, ids, pt->id, n, .n_from = n };

	if (!earlier || earlier->n_replicas > REPLICAS_MAX)
		return entry;
	entry.replicas = earlier->replicas;
	entry.n_replicas = earlier->n_replicas;
	entry.dirs = earlier->dirs;
	return earlier->from ? *earlier : entry;
}

static void each_planned_log(
	const struct cluster *cl, const struct plan_entry *entry, pending_log_fn *fn, void *ctx)
{
	const struct topic *tp = cluster_topic_find(cl, entry->topic);
	const struct partition *pt = topic_partition_find(tp, entry->partition);

	for (size_t i = 0; pt && i < entry->n_replicas; i++) {
		const struct broker *br = cluster_broker_find(cl, entry->replicas[i]);

		if (!br || !br->disks || br->disks->n_dirs == 0)
			continue;
		const struct disk_replica *log = disks_replica(br->disks, tp->name, pt->id, false);
		const struct disk_dir *named =
			plan_dir(entry, i) ? disks_dir(br->disks, entry->dirs[i]) : NULL;
		int dir = named ? (int)(named - br->disks->dirs) : goal_default_dir(br->disks);

		if (!log || (named && log->dir != dir))
			fn(&(struct pending_log){ br, dir,
				   larger(plan_partition_bytes(cl, tp, pt), 0), LOG_ARRIVES },
				ctx);
	}
}

void goal_each_pending_log(const struct goal_context *gc, pending_log_fn *fn, void *ctx)
{
	plan_each_pending_log(gc->cl, fn, ctx);
	for (size_t i = 0; i < gc->earlier.n; i++)
		each_planned_log(gc->cl, &gc->earlier.v[i], fn, ctx);
}

int goal_default_dir(const struct disks *ds)
{
	const struct disk_dir *best = ds->dirs;

	for (const struct disk_dir *dir = ds->dirs; dir < ds->dirs + ds->n_dirs; dir++)
		if (!dir->is_cordoned && (best->is_cordoned || dir->n_replicas < best->n_replicas))
			best = dir;
	return (int)(best - ds->dirs);
}

bool goal_has_relieved(const struct goal_context *gc, int32_t broker, const char *path)
{
	if (goal_excludes_dir(gc->goal, broker, path))
		return true;
	for (size_t i = 0; i < gc->earlier.goal.n; i++) {
		const struct goal *goal = &gc->earlier.goal.v[i];

		if (goal_relieves(goal) && str_same(goal->dir, path) && goal_names(goal, broker))
			return true;
	}
	return false;
}

bool goal_skips_deletion(struct goal_context *gc, const struct topic *tp)
{
	if (!tp->deleting || gc->skipped == tp)
		return tp->deleting;
	int32_t blocker = plan_deletion_blocker(gc->cl, tp);

	gc->skipped = tp;
	plan_report(gc->plan, NULL, SEVERITY_WARNING, "left-out",
		"The plan leaves out topic %s, which is queued for deletion. %s", tp->name,
		blocker == BROKER_NONE
			? "Its replicas stay where they are until the deletion finishes."
			: arena_printf(gc->plan->ar,
				  "The deletion is waiting for broker %d, which is down. To see "
				  "what helps, run kafops deletions or open view 4.",
				  blocker));
	return true;
}

static struct disk disk_of(
	const struct goal_context *gc, const struct broker *br, const struct disk_dir *dir)
{
	struct volume vo = plan_volume(gc->fa, br->id, dir);
	struct disk disk = { dir->path, .room = -1, .has_limit = true };

	if (dir->error || dir->size_bytes > PLACEMENT_BYTES_MAX)
		return disk;
	disk.volume = share_disks_of_dir(gc->fa, br, dir);
	disk.stored = disk.bytes = dir->size_bytes;
	disk.n_replicas = (int)dir->n_replicas;
	if (dir->is_cordoned || goal_has_relieved(gc, br->id, dir->path))
		return disk;
	disk.has_limit = vo.limit >= 0;
	disk.room = disk.has_limit ? larger(vo.limit - larger(vo.used, 0), -1) : 0;
	return disk;
}

struct disk *goal_disks(struct goal_context *gc, const struct broker *br)
{
	const struct disks *ds = br->disks;
	struct disk *disks = placement_array(&gc->pm, ds->n_dirs, struct disk);

	for (size_t i = 0; i < ds->n_dirs; i++) {
		size_t first = 0;

		disks[i] = disk_of(gc, br, &ds->dirs[i]);
		while (!plan_dirs_share_space(gc->fa, br->id, &ds->dirs[i], &ds->dirs[first]))
			first++;
		if (first == i)
			continue;
		disks[i].neighbour =
			disks[first].neighbour ? disks[first].neighbour : &disks[first];
		disks[first].neighbour = &disks[i];
	}
	return disks;
}

void goal_reserve_room(struct disk *disk, int64_t bytes)
{
	for (struct disk *next = disk->neighbour; next && next != disk; next = next->neighbour)
		next->room = larger(next->room - bytes, -1);
	disk->room = larger(disk->room - bytes, -1);
	disk->bytes = MIN(disk_bytes_plus(disk->bytes, bytes), PLACEMENT_BYTES_MAX);
}

void goal_report_no_room(struct goal_context *gc, const struct plan_entry *entry,
	const struct replica *re, const char *what, const struct broker *target)
{
	bool is_sized = plan_partition_bytes(gc->cl, re->part->tp, re->part->pt) >= 0;

	if (target->disks && disks_unread(target->disks) > 0) {
		plan_report(gc->plan, entry, SEVERITY_ERROR, "cannot-place",
			"Can't place %s: broker %d reports an error for a log dir, and no other "
			"log dir can take it. Check the broker's log, then plan again.",
			what, target->id)
			->brief = "log dir error";
		return;
	}
	const char *advice = ". Free disk space or add capacity";

	if (gc->goal->n_excluded_dirs > 0)
		advice = ", or is excluded. Exclude fewer log dirs or free disk space";
	plan_report(gc->plan, entry, SEVERITY_ERROR, "cannot-place",
		"Can't place %s (%s): every log dir that could take it would be more than %d %% "
		"full%s, then plan again.",
		what, is_sized ? UNITS_BYTES(re->part->bytes) : "size unknown",
		plan_fill_percent(gc->fa), advice)
		->brief = "no room";
}

bool goal_topic_is_large(
	const struct goal_context *gc, const struct topic *tp, int64_t bytes, int64_t all_bytes)
{
	int n_brokers = 0;

	if (!measure_topic_is_large(tp->n_parts, bytes, 0, all_bytes)) /* the usual case */
		return false;
	for (size_t i = 0; i < gc->cl->n_brokers; i++)
		n_brokers += gc->cl->brokers[i]->replicas > 0;
	return measure_topic_is_large(tp->n_parts, bytes, n_brokers, all_bytes);
}
