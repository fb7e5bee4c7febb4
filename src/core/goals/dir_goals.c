/* SPDX-License-Identifier: Apache-2.0 */
/* The goals that move replicas inside a broker. The nodes of their placement are its log dirs. */
#include <stdlib.h>

#include "base/array.h"
#include "base/str.h"
#include "context.h"
#include "core/cluster/unlisted.h"
#include "optimise.h"

/* All brokers together get the steps of this many full searches. */
enum { FULL_SEARCHES = 3 };

/* Moves are collected over all brokers, because a plan is only cheap to write in order. */
struct dir_move {
	const struct topic *tp;
	const struct partition *pt;
	int32_t broker;
	const char *path; /* NULL: the replica can't be placed */
};

struct dir_context {
	struct goal_context *gc;
	struct placement *pm;
	const struct broker *br;
	int drained; /* NOWHERE: the goal is a balance */
	struct strset large_topics;
	struct dir_move *moves;
	size_t n_moves, cap_moves;
};

static void report_unknown_dir(struct goal_context *gc, const struct broker *br)
{
	SCOPED_STRBUF(paths);

	for (size_t i = 0; i < br->disks->n_dirs; i++)
		strbuf_printf(&paths, "%s%s", i ? ", " : "", br->disks->dirs[i].path);
	plan_report_broker(gc->plan, br->id, SEVERITY_ERROR, "unknown-dir",
		"Broker %d has no log dir %s. It has %s.", br->id, gc->goal->dir, paths.s);
}

static bool has_target_dir(const struct disks *ds, const char *drained)
{
	for (size_t i = 0; i < ds->n_dirs; i++)
		if (!ds->dirs[i].is_cordoned && !str_same(ds->dirs[i].path, drained))
			return true;
	return false;
}

bool goal_knows_dirs(struct goal_context *gc, const struct broker *br)
{
	struct plan *plan = gc->plan;

	if (cluster_broker_alive(gc->cl, br->id) != KNOW_PRESENT)
		plan_report_broker(plan, br->id, SEVERITY_ERROR, "broker-down",
			"Broker %d is down, so it can't move replicas between its log dirs. Start "
			"or drain the broker.",
			br->id);
	else if (!br->disks || br->disks->n_dirs == 0)
		plan_report_broker(plan, br->id, SEVERITY_ERROR, "dirs-unknown",
			"The log dirs of broker %d are unknown. Check that kafops can reach the "
			"broker and may describe the cluster.",
			br->id);
	else if (gc->goal->dir && !disks_dir(br->disks, gc->goal->dir))
		report_unknown_dir(gc, br);
	else
		return true;
	return false;
}

static bool can_move_dirs(struct goal_context *gc, const struct broker *br)
{
	struct plan *plan = gc->plan;

	if (!goal_knows_dirs(gc, br))
		return false;
	if (disks_unread(br->disks) > 0)
		plan_report_broker(plan, br->id, SEVERITY_ERROR, "dir-move-blocked",
			"Broker %d has an offline or unreadable log dir, so it can't move replicas "
			"between its log dirs. Repair the log dir or drain the broker.",
			br->id);
	else if (gc->goal->dir && br->disks->n_dirs == 1)
		plan_report_broker(plan, br->id, SEVERITY_ERROR, "cannot-place",
			"Broker %d has no other log dir. Add a log dir or drain the broker.",
			br->id);
	else if (!has_target_dir(br->disks, gc->goal->dir))
		plan_report_broker(plan, br->id, SEVERITY_ERROR, "dir-cordoned",
			"All target log dirs of broker %d are cordoned. Change its "
			"cordoned.log.dirs or drain the broker.",
			br->id);
	else if (disks_size(br->disks) > PLACEMENT_BYTES_MAX / 2)
		plan_report_broker(plan, br->id, SEVERITY_ERROR, "dirs-unknown",
			"Broker %d reports impossible sizes for its replicas. Check the broker's "
			"log.",
			br->id);
	else
		return true;
	return false;
}

/* A replica that is being copied counts in its target dir. False if the plan can't move it. */
static bool read_log(
	struct dir_context *dc, const struct disk_replica *log, const struct disk_replica *future)
{
	const struct topic *tp = cluster_topic_find(dc->gc->cl, log->topic);
	const struct partition *pt = topic_partition_find(tp, log->partition);
	int64_t bytes = larger(log->size_bytes, 0);
	int32_t ids[REPLICAS_MAX];

	if (!pt || !ids_has(ids, partition_target(pt, ids), dc->br->id)) {
		dc->pm->nodes[log->dir].load += bytes;
		dc->pm->nodes[log->dir].other_load += bytes;
		return false;
	}
	struct plan_entry origin = goal_origin(dc->gc, tp, pt, ids);
	const char *path = plan_dir_on(&origin, dc->br->id);
	const struct disk_dir *planned = path ? disks_dir(dc->br->disks, path) : NULL;
	int home = future ? future->dir : log->dir;

	if (!plan_entry_has(&origin, dc->br->id))
		return true;
	struct part *part = placement_add_part(dc->pm, tp, pt, 1);

	part->bytes = bytes;
	part->weight = dc->pm->counts_replicas ? 1 : bytes;
	part->is_of_large_topic = strset_has(&dc->large_topics, tp->name);
	part->is_fixed = !goal_selects(dc->gc, tp) ||
		!goal_selects_replica(dc->gc, tp->name, pt->id, dc->br->id);
	if (dc->drained == NOWHERE)
		part->is_fixed |=
			future || tp->deleting || pt->flags & PT_MOVING || !part->can_name_dir;
	placement_add_replica(dc->pm, part, planned ? (int)(planned - dc->br->disks->dirs) : home);
	return (!future && !part->is_fixed) || goal_is_pinned(dc->gc, tp->name, pt->id);
}

static void read_pending_log(const struct pending_log *log, void *ctx)
{
	struct dir_context *dc = ctx;

	if (log->br == dc->br && log->type == LOG_ARRIVES && log->dir >= 0)
		goal_reserve_room(dc->pm->nodes[log->dir].disks, log->bytes);
}

static void read_broker(struct dir_context *dc)
{
	const struct disks *ds = dc->br->disks;
	const struct disk_replica *end =
		ds->n_replicas ? ds->replicas + ds->n_replicas : ds->replicas;
	size_t n_left = 0;

	placement_init(dc->pm, ds->n_dirs, ds->n_replicas);
	dc->pm->tolerance = dc->gc->goal->tolerance;
	dc->pm->has_dirs_as_nodes = true;
	dc->pm->counts_replicas = disks_size(ds) == 0;
	struct disk *disks = goal_disks(dc->gc, dc->br);

	for (int i = 0; i < dc->pm->n_nodes; i++) {
		struct node *node = &dc->pm->nodes[i];

		node->is_up = node->is_open = i != dc->drained && !ds->dirs[i].is_cordoned &&
			!goal_has_relieved(dc->gc, dc->br->id, ds->dirs[i].path);
		node->n_disks = 1;
		node->default_disk = NOWHERE;
		node->disks = &disks[i];
		node->volume = node->disks->volume;
	}
	goal_each_pending_log(dc->gc, read_pending_log, dc);
	for (const struct disk_replica *log = ds->replicas; log != end; log++) {
		bool has_future = log + 1 != end && log[1].is_future &&
			log[1].partition == log->partition && log[1].topic == log->topic;

		if (!log->is_future && !read_log(dc, log, has_future ? log + 1 : NULL))
			n_left += log->dir == dc->drained &&
				!topic_is_unlisted(dc->gc->cl, log->topic);
	}
	if (n_left > 0 && dc->gc->goal->n_replicas == 0)
		plan_report_broker(dc->gc->plan, dc->br->id, SEVERITY_WARNING, "left-out",
			"The plan leaves out %s in %s: not selected, already moving "
			"away, or not assigned to broker %d. Check that the log dir is empty "
			"before you remove it.",
			str_counted(dc->gc->plan->ar, n_left, "replica"), dc->gc->goal->dir,
			dc->br->id);
}

static void drain(struct dir_context *dc)
{
	for (struct part *part = dc->pm->parts; part < dc->pm->parts + dc->pm->n_parts; part++)
		if (part->replicas->home == dc->drained && !part->is_fixed &&
			!goal_skips_deletion(dc->gc, part->tp))
			placement_move(dc->pm, part->replicas, NOWHERE);
	place_replicas(dc->pm);
}

static void balance(struct dir_context *dc)
{
	for (size_t i = 0; i < dc->br->disks->n_dirs; i++)
		if (dc->br->disks->dirs[i].is_cordoned)
			plan_report_broker(dc->gc->plan, dc->br->id, SEVERITY_WARNING,
				"dir-cordoned",
				"Log dir %s of broker %d is cordoned, so it gets no replicas. To "
				"use it, change cordoned.log.dirs.",
				dc->br->disks->dirs[i].path, dc->br->id);
	dc->pm->n_sharing = (dc->gc->goal->brokers.n + FULL_SEARCHES - 1) / FULL_SEARCHES;
	balance_replicas(dc->pm);
}

static void report_unplaced(struct dir_context *dc, const struct part *part)
{
	struct plan_entry key = part_key(part);

	if (part->can_name_dir)
		goal_report_no_room(dc->gc, &key, part->replicas, "the replica", dc->br);
	else
		plan_report(dc->gc->plan, &key, SEVERITY_ERROR, "cannot-place",
			"Can't place the replica: the topic's name is too long for a move between "
			"log dirs. Move the replica to another broker.")
			->brief = "name too long";
}

static void collect_moves(struct dir_context *dc)
{
	for (const struct part *part = dc->pm->parts; part < dc->pm->parts + dc->pm->n_parts;
		part++) {
		struct dir_move move = { part->tp, part->pt, dc->br->id, NULL };
		const struct replica *re = part->replicas;

		if (re->node == re->home)
			continue;
		if (re->node == NOWHERE)
			report_unplaced(dc, part);
		else
			move.path = dc->pm->nodes[re->node].disks->path;
		*array_push(dc->moves, dc->n_moves, dc->cap_moves) = move;
	}
}

static int move_cmp(const void *a, const void *b)
{
	const struct dir_move *x = a, *y = b;

	return x->tp == y->tp ? ids_cmp(&x->pt->id, &y->pt->id)
			      : topic_name_cmp(x->tp->name, y->tp->name);
}

/* Writes the entry of the first move's partition. Returns how many moves that took. */
static size_t write_entry(struct goal_context *gc, const struct dir_move *moves, size_t n_moves)
{
	int32_t ids[REPLICAS_MAX];
	const char *dirs[REPLICAS_MAX];
	const struct plan_entry origin = goal_origin(gc, moves->tp, moves->pt, ids);
	struct plan_entry entry = origin;
	size_t n = 1;

	while (n < n_moves && move_cmp(&moves[n], moves) == 0)
		n++;
	for (size_t i = 0; i < entry.n_replicas; i++) {
		dirs[i] = plan_dir(&entry, i);
		for (size_t m = 0; m < n; m++)
			if (moves[m].broker == entry.replicas[i])
				dirs[i] = moves[m].path;
	}
	entry.dirs = dirs;
	plan_set(gc->plan, &entry);
	if (gc->reasons)
		goal_note_dir_reasons(gc, &origin, &entry);
	return n;
}

static void find_large_topics(const struct goal_context *gc, struct strset *large)
{
	const struct cluster *cl = gc->cl;
	int64_t *bytes = mem_array(cl->n_topics + 1, sizeof(*bytes));
	const char **names = mem_array(cl->n_topics + 1, sizeof(*names));
	int64_t all_bytes = 0;
	size_t n = 0;

	for (size_t t = 0; t < cl->n_topics; t++) {
		const struct topic *tp = cl->topics[t];

		for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++)
			bytes[t] = disk_bytes_plus(
				bytes[t], larger(plan_partition_bytes(cl, tp, pt), 0));
		all_bytes = disk_bytes_plus(all_bytes, bytes[t]);
	}
	for (size_t t = 0; t < cl->n_topics; t++)
		if (goal_topic_is_large(gc, cl->topics[t], bytes[t], all_bytes))
			names[n++] = cl->topics[t]->name;
	strset_fill(large, names, n);
	mem_free(&names);
	mem_free(&bytes);
}

void goal_move_dirs(struct goal_context *gc)
{
	struct dir_context dc = { .gc = gc, .pm = &gc->pm, .drained = NOWHERE };

	find_large_topics(gc, &dc.large_topics);
	for (uint32_t i = 0; i < gc->goal->brokers.n; i++) {
		dc.br = cluster_broker_find(gc->cl, gc->goal->brokers.v[i]);
		if (!can_move_dirs(gc, dc.br))
			continue;
		if (gc->goal->dir)
			dc.drained =
				(int)(disks_dir(dc.br->disks, gc->goal->dir) - dc.br->disks->dirs);
		read_broker(&dc);
		if (gc->goal->dir)
			drain(&dc);
		else
			balance(&dc);
		collect_moves(&dc);
		gc->was_uneven |= dc.pm->was_uneven;
		gc->n_dir_steps += dc.pm->n_steps;
		placement_fini(dc.pm);
	}
	if (dc.n_moves > 0)
		qsort(dc.moves, dc.n_moves, sizeof(*dc.moves), move_cmp);
	for (size_t i = 0; i < dc.n_moves;)
		i += write_entry(gc, &dc.moves[i], dc.n_moves - i);
	mem_free(&dc.moves);
	strset_fini(&dc.large_topics);
}
