/* SPDX-License-Identifier: Apache-2.0 */
/* Frees space in a log dir: chooses the replicas, and tries the broker's other log dirs first. */
#include "base/str.h"
#include "context.h"
#include "optimise.h"

enum { ROUNDS_MAX = 8 };

/* A replica in the log dir that may move. */
struct movable_log {
	struct replica *re;
	int64_t bytes; /* of its own log */
	bool is_chosen, was_tried;
};

struct freeing {
	struct goal_context *gc;
	struct placement *pm;
	int node;
	struct movable_log *v; /* heaviest first */
	size_t n;
	int64_t movable, freed;
	bool shares_volume;          /* so another log dir of the broker is closed */
	bool may_evict, has_evicted; /* replicas on other brokers that are cordoned */
};

static bool is_anywhere(const struct replica *re)
{
	return re->node != NOWHERE;
}

static void list_movable_logs(struct freeing *fr, const struct broker *br)
{
	struct goal_context *gc = fr->gc;
	struct replicas all = placement_select(fr->pm, is_anywhere);
	size_t n_busy = 0;

	fr->v = placement_array(fr->pm, br->disks->n_replicas, struct movable_log);
	for (size_t i = 0; i < all.n; i++) {
		struct replica *re = all.v[i];
		const struct part *part = re->part;
		const char *topic = part->tp->name;

		if (re->home != fr->node || fr->n == br->disks->n_replicas ||
			!goal_may_move(gc, re))
			continue;
		const struct disk_replica *log =
			disks_replica(br->disks, topic, part->pt->id, false);
		const struct plan_entry *earlier = plan_find(&gc->earlier, topic, part->pt->id);
		const char *planned = earlier ? plan_dir_on(earlier, br->id) : NULL;

		if (!log ||
			!str_same(
				planned ? planned : br->disks->dirs[log->dir].path, gc->goal->dir))
			continue;
		if (part->tp->deleting || part->pt->flags & PT_MOVING ||
			disks_replica(br->disks, topic, part->pt->id, true)) {
			n_busy++;
			continue;
		}
		fr->v[fr->n++] = (struct movable_log){ re, .bytes = larger(log->size_bytes, 0) };
		fr->movable += larger(log->size_bytes, 0);
	}
	if (n_busy > 0 && gc->goal->bytes == GOAL_FREE_ALL)
		plan_report_broker(gc->plan, br->id, SEVERITY_WARNING, "left-out",
			"The plan leaves out %s in %s: already moving, or queued for deletion.",
			str_counted(gc->plan->ar, n_busy, "replica"), gc->goal->dir);
}

/* The broker's other log dir with the most room for the replica, or NOWHERE. */
static int other_dir(const struct freeing *fr, const struct part *part)
{
	return fr->pm->nodes[fr->node].is_open && part->can_name_dir
		? placement_best_disk(fr->pm, part, fr->node)
		: NOWHERE;
}

static bool needs_eviction(const struct freeing *fr, const struct part *part)
{
	for (const struct replica *re = part->replicas; re < part->replicas + part->n; re++)
		if (re->home != fr->node && fr->pm->nodes[re->home].is_cordoned)
			return true;
	return false;
}

/* A move to another broker would wait for a lost replica. */
static bool has_place(const struct freeing *fr, const struct replica *re)
{
	if (other_dir(fr, re->part) != NOWHERE)
		return true;
	if (goal_has_lost_replica(fr->gc, re->part) || re->part->pt->flags & PT_OFFLINE ||
		(!fr->may_evict && needs_eviction(fr, re->part)))
		return false;
	for (int node = 0; node < fr->pm->n_nodes; node++)
		if (placement_accepts(fr->pm, re, node))
			return true;
	return false;
}

/* Chooses the fewest bytes that are enough: it balances a full node with an empty node. */
static void choose(struct freeing *fr, int64_t bytes)
{
	struct disk endless = { 0 };
	struct placement two;
	size_t *index = mem_array(fr->n + 1, sizeof(*index));

	placement_init(&two, 2, fr->n);
	for (int i = 0; i < two.n_nodes; i++)
		two.nodes[i] = (struct node){
			.rack = i, .is_up = true, .is_open = true, .disks = &endless, .n_disks = 1
		};
	for (size_t i = 0; i < fr->n; i++) {
		const struct movable_log *log = &fr->v[i];

		if (log->was_tried || !has_place(fr, log->re))
			continue;
		index[two.n_parts] = i;
		struct part *part =
			placement_add_part(&two, log->re->part->tp, log->re->part->pt, 1);

		part->weight = log->bytes;
		placement_add_replica(&two, part, 0);
	}
	shed_weight(&two, bytes);
	for (size_t i = 0; i < two.n_parts; i++)
		fr->v[index[i]].is_chosen = replica_is_copy(two.parts[i].replicas);
	placement_fini(&two);
	mem_free(&index);
}

static void move_out(struct freeing *fr, struct replica *re)
{
	re->home_disk = other_dir(fr, re->part);
	if (re->home_disk == NOWHERE) {
		placement_move(fr->pm, re, NOWHERE);
		goal_evict_cordoned(fr->pm, re->part);
		fr->has_evicted |= needs_eviction(fr, re->part);
		return;
	}
	struct disk *disk = &fr->pm->nodes[fr->node].disks[re->home_disk];

	disk_take_room(disk, re->part->bytes);
	disk->bytes += re->part->bytes;
	disk->n_replicas++;
	re->part->needs_entry = true;
}

/* Returns the whole partition to its brokers unless each replica has a place. */
static bool keep_if_placed(struct placement *pm, struct part *part)
{
	bool is_placed = true;

	for (int i = 0; i < part->n; i++)
		is_placed &= is_anywhere(&part->replicas[i]);
	for (int i = 0; !is_placed && i < part->n; i++)
		placement_move(pm, &part->replicas[i], part->replicas[i].home);
	return is_placed;
}

/* Replicas that each have a place may not fit together. Returns false if none was chosen. */
static bool free_more(struct freeing *fr)
{
	bool has_chosen = false;

	choose(fr, fr->gc->goal->bytes - fr->freed);
	for (struct movable_log *log = fr->v; log < fr->v + fr->n; log++)
		if (log->is_chosen)
			move_out(fr, log->re);
	place_replicas(fr->pm);
	for (struct movable_log *log = fr->v; log < fr->v + fr->n; log++) {
		if (!log->is_chosen)
			continue;
		log->is_chosen = false;
		log->was_tried = has_chosen = true;
		if (keep_if_placed(fr->pm, log->re->part))
			fr->freed += log->bytes;
	}
	return has_chosen;
}

static void free_bytes(struct freeing *fr)
{
	const struct goal *goal = fr->gc->goal;
	char wanted[UNITS_TEXT_MAX];

	units_bytes(wanted, goal->bytes);
	if (goal->bytes > fr->movable) {
		plan_report_broker(fr->gc->plan, goal->brokers.v[0], SEVERITY_ERROR, "cannot-free",
			"Can't free %s: the replicas in %s that may move have only %s. Give a "
			"smaller size, or \"all\".",
			wanted, goal->dir, UNITS_BYTES(fr->movable));
		return;
	}
	/* An eviction copies more than it frees, so it is the last resort. */
	for (int pass = 0; pass < 2; pass++) {
		fr->may_evict = pass > 0;
		for (int i = 0; i < ROUNDS_MAX && fr->freed < goal->bytes && free_more(fr); i++)
			continue;
	}
	if (fr->freed < goal->bytes)
		plan_report_broker(fr->gc->plan, goal->brokers.v[0], SEVERITY_ERROR, "cannot-free",
			"Can't free %s: kafops found a place for only %s. The other log dirs and "
			"brokers would be more than %d %% full, have these partitions already, or "
			"may not receive replicas.%s%s Give a smaller size, or add capacity.",
			wanted, UNITS_BYTES(fr->freed), plan_fill_percent(fr->gc->fa),
			fr->shares_volume ? " A move inside the volume would free nothing." : "",
			fr->has_evicted ? " Replicas on cordoned brokers must move too." : "");
}

/* A move inside a volume frees no space. It only helps to empty the log dir. */
static void close_dirs(struct freeing *fr, const struct broker *br, const struct disk_dir *freed)
{
	const struct goal_context *gc = fr->gc;
	bool empties_dir = gc->goal->bytes == GOAL_FREE_ALL && !gc->is_by_topic;

	for (size_t i = 0; i < br->disks->n_dirs; i++) {
		const struct disk_dir *dir = &br->disks->dirs[i];
		struct disk *disk = &fr->pm->nodes[fr->node].disks[i];
		bool is_useless = !empties_dir && plan_dirs_share_space(gc->fa, br->id, freed, dir);

		fr->shares_volume |= dir != freed && is_useless;
		if (dir == freed || is_useless)
			*disk = (struct disk){
				.room = -1, .neighbour = disk->neighbour, .has_limit = true
			};
	}
}

void goal_free(struct goal_context *gc)
{
	const struct broker *br = cluster_broker_find(gc->cl, gc->goal->brokers.v[0]);
	struct freeing fr = { gc, &gc->pm, .node = (int)cluster_broker_place(gc->cl, br->id) };

	if (!goal_knows_dirs(gc, br))
		return;
	const struct disk_dir *dir = disks_dir(br->disks, gc->goal->dir);

	if (dir->error || disks_size(br->disks) > PLACEMENT_BYTES_MAX / 2) {
		plan_report_broker(gc->plan, br->id, SEVERITY_ERROR, "dirs-unknown",
			"Log dir %s of broker %d is offline or reports no valid sizes. To replace "
			"the replicas of an offline log dir, use %s.",
			dir->path, br->id,
			plan_term(gc->fa, "--replace-lost", "the goal Replace lost replicas"));
		return;
	}
	close_dirs(&fr, br, dir);
	list_movable_logs(&fr, br);
	if (gc->goal->bytes != GOAL_FREE_ALL) {
		free_bytes(&fr);
	} else {
		for (size_t i = 0; i < fr.n; i++)
			move_out(&fr, fr.v[i].re);
		place_replicas(&gc->pm);
	}
	choose_disks(&gc->pm);
}
