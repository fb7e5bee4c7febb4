/* SPDX-License-Identifier: Apache-2.0 */
/* Rules and findings that the goals for brokers and for log dirs share. */
#include "context.h"

bool goal_selects(const struct goal_context *gc, const struct topic *tp)
{
	return !gc->goal->topics || strset_has(gc->goal->topics, tp->name);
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

struct disk goal_disk(const struct goal_context *gc, int32_t broker, const struct disk_dir *dir)
{
	struct volume vo = plan_volume(gc->fa, broker, dir);
	struct disk disk = { dir->path, .room = -1, .has_limit = true };

	if (dir->error || dir->size_bytes > PLACEMENT_BYTES_MAX)
		return disk;
	disk.bytes = dir->size_bytes;
	if (dir->is_cordoned)
		return disk;
	disk.has_limit = vo.limit >= 0;
	disk.room = disk.has_limit ? larger(vo.limit - larger(vo.used, 0), -1) : 0;
	return disk;
}

void goal_reserve_room(struct disk *disk, int64_t bytes)
{
	disk->room = larger(disk->room - bytes, -1);
}

void goal_report_no_room(struct goal_context *gc, const struct plan_entry *entry,
	const struct replica *re, const char *what)
{
	char size[UNITS_TEXT_MAX];
	bool is_sized = plan_partition_bytes(gc->cl, re->part->tp, re->part->pt) >= 0;

	plan_report(gc->plan, entry, SEVERITY_ERROR, "cannot-place",
		"Can't place %s (%s): every log dir that could take it would be more than %d %% "
		"full. Free disk space or add capacity, then plan again.",
		what, is_sized ? units_bytes(size, re->part->bytes) : "size unknown",
		plan_fill_percent(gc->fa))
		->brief = "no room";
}

void goal_report_unbalanced(struct goal_context *gc, const char *what, const char *causes)
{
	const struct placement *pm = &gc->pm;
	char *(*format)(char[UNITS_TEXT_MAX], int64_t) =
		pm->counts_replicas ? units_count : units_bytes;
	char low[UNITS_TEXT_MAX], high[UNITS_TEXT_MAX];
	int64_t least = INT64_MAX, most = 0;

	for (const struct node *node = pm->nodes; node < pm->nodes + pm->n_nodes; node++)
		if (node->is_up) {
			least = node->load < least ? node->load : least;
			most = larger(most, node->load);
		}
	plan_report(gc->plan, NULL, SEVERITY_WARNING, "not-balanced",
		"kafops found no plan that brings all %s within 5 %% of the mean. They end with %s "
		"to %s%s. %s or partitions that may not move prevent a closer balance.",
		what, format(low, least), format(high, most),
		pm->counts_replicas ? " replicas" : "", causes);
}
