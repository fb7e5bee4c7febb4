/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the cluster into a placement of brokers, and that placement into a plan. */
#include "base/array.h"
#include "base/minmax.h"
#include "base/str.h"
#include "context.h"

static void read_broker(struct goal_context *gc, int at)
{
	const struct broker *br = gc->cl->brokers[at];
	const char *rack = plan_rack(br);
	struct node *node = &gc->pm.nodes[at];
	const struct goal *goal = gc->goal;
	bool is_named = goal_names_target(goal, br->id);
	int n_dirs = br->disks ? (int)br->disks->n_dirs : 0;

	node->id = br->id;
	node->is_up = cluster_broker_alive(gc->cl, br->id) == KNOW_PRESENT;
	node->is_cordoned = node->is_up && disks_are_cordoned(br->disks);
	node->is_excluded =
		goal_excludes(goal, br->id) || (goal_has_relieved(gc, br->id, NULL) && !is_named);
	node->is_open = node->is_up && !node->is_cordoned && !node->is_excluded &&
		!(br->disks && disks_offline(br->disks)) &&
		(is_named || (goal->targets.n == 0 && goal->kind != GOAL_TO));
	node->is_silent =
		gc->cl->n_disks > 0 && (!br->disks || cluster_broker_is_silent(gc->cl, br));
	for (int i = 0; rack && i < node->rack; i++)
		if (str_same(rack, plan_rack(gc->cl->brokers[i])))
			node->rack = i;
	node->volume = share_disks_of_broker(gc->fa, br);
	node->n_disks = n_dirs ? n_dirs : 1;
	node->disks = n_dirs ? goal_disks(gc, br) : placement_array(&gc->pm, 1, struct disk);
	node->default_disk = n_dirs ? goal_default_dir(br->disks) : 0;
	for (int i = 0; i < n_dirs; i++)
		node->stored = disk_bytes_plus(node->stored, node->disks[i].stored);
	if (n_dirs == 1)
		node->disks[0].path = NULL;
}

static void read_partition(struct goal_context *gc, const struct topic *tp,
	const struct partition *pt, bool is_selected)
{
	int32_t present[REPLICAS_MAX];
	struct plan_entry origin = goal_origin(gc, tp, pt, present);
	const int32_t *ids = origin.replicas;
	int nodes[REPLICAS_MAX], n = origin.n_replicas;
	bool is_valid = n > 0;

	for (int i = 0; i < n; i++) {
		nodes[i] = (int)plan_broker_index(gc->cl, ids[i]);
		is_valid &= nodes[i] < gc->pm.n_nodes;
	}
	if (!is_valid) {
		if (is_selected)
			plan_report(gc->plan, NULL, SEVERITY_WARNING, "left-out",
				"The plan leaves out %s-%d, whose replica list is invalid. Assign "
				"its replicas by hand.",
				tp->name, pt->id);
		return;
	}
	struct part *part = placement_add_part(
		&gc->pm, tp, pt, is_selected ? (int)larger(n, gc->goal->factor) : n);

	for (int i = 0; i < n; i++) {
		placement_add_replica(&gc->pm, part, nodes[i]);
		if (ids[i] == pt->leader)
			part->sender = nodes[i];
		/* Metadata shows an offline dir even if the broker's log dirs are unknown. */
		if (pt->reported && !gc->cl->brokers[nodes[i]]->disks &&
			ids_has(pt->reported->offline, pt->reported->n_offline, ids[i]))
			gc->pm.nodes[nodes[i]].is_open = false;
	}
	part->is_fixed = !is_selected;
	part->crowding = placement_crowding(&gc->pm, part);
}

static void read_pending_log(const struct pending_log *log, void *ctx)
{
	struct goal_context *gc = ctx;
	struct node *node = &gc->pm.nodes[plan_broker_index(gc->cl, log->br->id)];

	node->n_leaving += log->type == LOG_LEAVES_BROKER;
	if (log->type == LOG_ARRIVES && log->dir >= 0)
		goal_reserve_room(&node->disks[log->dir], log->bytes);
}

static int part_cmp(const struct part *part, const struct disk_replica *log)
{
	int order = topic_name_cmp(part->tp->name, log->topic);

	return order ? order : ids_cmp(&part->pt->id, &log->partition);
}

/* Until the model can mark orphans, any log may be one. */
static void bar_old_copies(struct goal_context *gc, int node)
{
	const struct broker *br = gc->cl->brokers[node];
	struct placement *pm = &gc->pm;

	for (size_t r = 0; br->disks && r < br->disks->n_replicas; r++) {
		const struct disk_replica *log = &br->disks->replicas[r];

		if (!log->is_orphan && cluster_was_read(gc->cl) && !cluster_moves_failure(gc->cl))
			continue;
		size_t at = lower_bound(i, pm->n_parts, part_cmp(&pm->parts[i], log) < 0);
		struct part *part = &pm->parts[at];

		if (at == pm->n_parts || part_cmp(part, log) != 0 ||
			plan_old_copy(gc->cl, part->tp, part->pt, br->id) != OLD_COPY_UNKNOWN)
			continue;
		struct barred *barred = arena_alloc(pm->ar, sizeof(*barred));

		*barred = (struct barred){ node, part->barred };
		part->barred = barred;
	}
}

static bool balances_sizes(const struct goal *goal)
{
	return (goal->kind == GOAL_ADD || goal->kind == GOAL_REBALANCE) && !goal->by_traffic;
}

/* The broker's logs are in the order of the partitions. */
static void read_old_disks(struct goal_context *gc, int node)
{
	const struct disks *ds = gc->cl->brokers[node]->disks;
	struct placement *pm = &gc->pm;
	size_t at = 0;

	for (size_t r = 0; ds && ds->n_dirs > 1 && r < ds->n_replicas; r++) {
		const struct disk_replica *log = &ds->replicas[r];
		size_t reach = 1;

		while (at + reach < pm->n_parts && part_cmp(&pm->parts[at + reach], log) < 0)
			reach *= 2;
		reach = MIN(reach, pm->n_parts - at);
		at += lower_bound(i, reach, part_cmp(&pm->parts[at + i], log) < 0);
		if (at == pm->n_parts || log->is_future || part_cmp(&pm->parts[at], log) != 0)
			continue;
		struct part *part = &pm->parts[at];

		for (struct replica *re = part->replicas; re < part->replicas + part->n; re++)
			if (re->home == node)
				re->disk = re->old_disk = log->dir;
	}
}

static void mark_large_topics(struct goal_context *gc, int64_t all_bytes)
{
	for (struct parts topic = { 0 }; placement_next_topic(&gc->pm, &topic);) {
		int64_t bytes = 0;

		for (const struct part *part = topic.first; part < topic.end; part++)
			bytes += part->bytes;
		bool is_large = goal_topic_is_large(gc, topic.first->tp, bytes, all_bytes);

		for (struct part *part = topic.first; part < topic.end; part++)
			part->is_of_large_topic = is_large;
	}
}

static bool is_on_unread_broker(const struct goal_context *gc, const struct part *part)
{
	for (const struct replica *re = part->replicas; re < part->replicas + part->n; re++)
		if (gc->pm.nodes[re->home].is_up && !gc->cl->brokers[re->home]->disks)
			return true;
	return false;
}

/* A partition that is new or offline has no size either, but is no reason to ignore all sizes. */
static void read_sizes(struct goal_context *gc)
{
	struct placement *pm = &gc->pm;
	int64_t total = 0, all_bytes = 0;
	size_t n_unsized = 0;

	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++) {
		int64_t bytes = plan_partition_bytes(gc->cl, part->tp, part->pt);
		int64_t n = larger(part->n, gc->goal->factor);

		if (bytes < 0 || bytes > (PLACEMENT_BYTES_MAX - total) / n) {
			n_unsized++;
			pm->counts_replicas |= is_on_unread_broker(gc, part);
			continue;
		}
		part->bytes = bytes;
		total += bytes * n;
		all_bytes += bytes;
	}
	if (pm->counts_replicas && gc->goal->max_bytes > 0)
		plan_report(gc->plan, NULL, SEVERITY_ERROR, "sizes-unknown",
			"Can't keep to %s, because some brokers haven't reported their "
			"sizes. Check that kafops can reach all brokers, or leave out the limit.",
			plan_term(gc->fa, "--max-bytes", "the field Copy up to"));
	pm->counts_replicas |= total == 0;
	if (total == 0 && n_unsized == 0 && pm->n_parts > 0 && balances_sizes(gc->goal))
		plan_report(gc->plan, NULL, SEVERITY_INFO, "no-data",
			"All partitions are empty, so the plan evens out their number.");
	pm->mean_bytes = all_bytes / larger((int64_t)pm->n_parts, 1);
	if (!pm->counts_replicas)
		mark_large_topics(gc, all_bytes);
	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++)
		placement_set_weight(pm, part, pm->counts_replicas ? 1 : part->bytes);
	if (n_unsized > 0 && !gc->goal->by_traffic && !goal_only_reorders(gc->goal->kind))
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "planned-by-count",
			"The size is unknown for %zu of %zu partitions. The plan spreads %s by "
			"replica count, not by bytes.",
			n_unsized, pm->n_parts, pm->counts_replicas ? "all partitions" : "these");
}

static void report_missing_racks(struct goal_context *gc)
{
	struct ids without = { 0 };
	bool has_racks = false;

	for (int i = 0; i < gc->pm.n_nodes; i++) {
		const struct broker *br = gc->cl->brokers[i];

		has_racks |= br->up && plan_rack(br);
		if (br->up && br->has_info && !plan_rack(br))
			ids_push(&without, br->id);
	}
	if (without.n > 0 && has_racks)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "rack-unknown",
			"Some brokers have no rack: %s. The plan assumes that they share a rack "
			"with no other broker. Set broker.rack on every broker.",
			ids_listed(&without, 10, gc->plan->ar));
	ids_fini(&without);
}

void broker_placement_read(struct goal_context *gc)
{
	const struct cluster *cl = gc->cl;

	placement_init(&gc->pm, cl->n_brokers, cl->n_partitions);
	gc->pm.tolerance = gc->goal->tolerance;
	gc->pm.wants_reasons = gc->reasons != NULL;
	for (int i = 0; i < gc->pm.n_nodes; i++)
		read_broker(gc, i);
	goal_each_pending_log(gc, read_pending_log, gc);
	for (size_t t = 0; t < cl->n_topics; t++) {
		const struct topic *tp = cl->topics[t];
		bool is_selected = goal_selects(gc, tp);

		for (size_t p = 0; p < tp->n_parts; p++)
			read_partition(gc, tp, &tp->parts[p],
				is_selected &&
					goal_selects_replica(
						gc, tp->name, tp->parts[p].id, BROKER_NONE));
	}
	read_sizes(gc);
	if (goal_only_reorders(gc->goal->kind))
		return;
	for (int i = 0; i < gc->pm.n_nodes; i++) {
		if (!gc->fa->settings.reuses_old_copies)
			bar_old_copies(gc, i);
		if (balances_sizes(gc->goal))
			read_old_disks(gc, i);
	}
	report_missing_racks(gc);
}

/* A broker that only its cordon keeps from the partition, or BROKER_NONE. */
static int32_t cordoned_outsider(const struct goal_context *gc, const struct plan_entry *entry)
{
	for (const struct node *node = gc->pm.nodes; node < gc->pm.nodes + gc->pm.n_nodes; node++)
		if (node->is_cordoned && !goal_names(gc->goal, node->id) &&
			!plan_entry_has(entry, node->id))
			return node->id;
	return BROKER_NONE;
}

/* A broker that is down counts, because its repair is the better advice. */
static bool report_too_few_brokers(struct goal_context *gc, const struct plan_entry *entry)
{
	int n_left = gc->pm.n_nodes - (int)gc->goal->brokers.n;

	if (gc->goal->kind != GOAL_DRAIN || n_left < 1 || n_left >= entry->n_replicas)
		return false;
	plan_report(gc->plan, entry, SEVERITY_ERROR, "cannot-place",
		"The partition needs %d brokers, and the drain leaves %d. Add a broker, or keep "
		"fewer replicas: %s %d %s.",
		entry->n_replicas, n_left, plan_term(gc->fa, "write --replication-factor", "type"),
		n_left, plan_term(gc->fa, "after the drained brokers", "in the field Replicas"))
		->brief = "no broker left";
	return true;
}

static void report_unplaced(
	struct goal_context *gc, const struct plan_entry *entry, const struct replica *re)
{
	char what[80] = "a new replica";

	for (int i = 0; i < re->part->n; i++) {
		if (!re->part->replicas[i].is_evicted)
			continue;
		plan_report(gc->plan, entry, SEVERITY_ERROR, "cannot-place",
			"Kafka refuses a new list that keeps a cordoned broker, and too few other "
			"brokers can take a replica. Change cordoned.log.dirs of broker %d, or add "
			"or allow more brokers.",
			gc->pm.nodes[re->part->replicas[i].home].id)
			->brief = "no broker left";
		return;
	}
	if (re->only != NOWHERE)
		str_printf(
			what, sizeof(what), "the replica on broker %d", gc->pm.nodes[re->only].id);
	else if (re->home != NOWHERE)
		str_printf(what, sizeof(what), "the replica from broker %d",
			gc->pm.nodes[re->home].id);
	for (int node = 0; node < gc->pm.n_nodes; node++)
		if (placement_is_candidate(&gc->pm, re, node)) {
			goal_report_no_room(gc, entry, re, what, gc->cl->brokers[node]);
			return;
		}
	for (const struct barred *barred = re->part->barred; barred; barred = barred->next)
		if (gc->pm.nodes[barred->node].is_open) {
			plan_report(gc->plan, entry, SEVERITY_ERROR, "cannot-place",
				"Can't place %s. Broker %d has an old copy of the partition, which "
				"may be of an earlier topic and can expose data. Stop the broker "
				"and remove the folder. If you know that the copy is of this "
				"topic, use --reuse-old-copies.",
				what, gc->pm.nodes[barred->node].id)
				->brief = "old copy";
			return;
		}
	if (gc->goal->targets.n > 0 || gc->goal->excluded.n > 0 || gc->goal->kind == GOAL_TO ||
		gc->earlier.goal.n > 0) {
		plan_report(gc->plan, entry, SEVERITY_ERROR, "cannot-place",
			"Can't place %s: every broker that the plan may use already has a replica "
			"or can't receive one. Allow more brokers (%s), then "
			"plan again.",
			what,
			plan_term(gc->fa, "--to, --exclude-brokers",
				gc->goal->kind == GOAL_TO ? "TARGET" : "MAY RECEIVE"))
			->brief = "no broker left";
		return;
	}
	int32_t cordoned = cordoned_outsider(gc, entry);

	if (cordoned != BROKER_NONE) {
		plan_report(gc->plan, entry, SEVERITY_ERROR, "cannot-place",
			"Can't place %s, because broker %d is cordoned. Remove its "
			"cordoned.log.dirs or add a broker, then plan again.",
			what, cordoned)
			->brief = "no broker left";
		return;
	}
	plan_report(gc->plan, entry, SEVERITY_ERROR, "cannot-place",
		"Can't place %s: the partition needs %d brokers. Every remaining broker already "
		"has a replica, is down or has an offline log dir. Add or repair a broker, then "
		"plan again.",
		what, re->part->n)
		->brief = "no broker left";
}

static const char *dir_of(
	const struct goal_context *gc, const struct replica *re, const struct plan_entry *origin)
{
	int disk = replica_is_copy(re) ? re->disk : re->home_disk;
	const struct node *node = &gc->pm.nodes[replica_is_copy(re) ? re->node : re->home];
	bool stays_here = gc->goal->kind == GOAL_FREE && !replica_is_copy(re);

	if (disk == NOWHERE)
		return plan_dir_on(origin, node->id);
	/* A later step may return a replica to the broker that has it now. */
	if (!re->part->can_name_dir ||
		(!stays_here && ids_has(origin->from, origin->n_from, node->id)))
		return NULL;
	return node->disks[disk].path;
}

/* A replica without a place stays where it is, so that the entry loses no data. */
static void write_partition(struct goal_context *gc, const struct part *part)
{
	int32_t ids[REPLICAS_MAX], present[REPLICAS_MAX];
	const char *dirs[REPLICAS_MAX];
	struct plan_entry origin = goal_origin(gc, part->tp, part->pt, present);
	struct plan_entry entry = { part->tp->name, ids, dirs, origin.from, part->pt->id,
		.n_from = origin.n_from };
	const struct replica *unplaced = NULL;

	for (int i = 0; i < part->n; i++) {
		/* The leader comes first, and the others keep their order. */
		const struct replica *re =
			&part->replicas[i == 0 ? part->leader : i - (i <= part->leader)];
		int node = re->node == NOWHERE ? re->home : re->node;

		if (re->node == NOWHERE)
			unplaced = re;
		if (node == NOWHERE)
			continue;
		dirs[entry.n_replicas] = dir_of(gc, re, &origin);
		ids[entry.n_replicas++] = gc->pm.nodes[node].id;
	}
	plan_set(gc->plan, &entry);
	if (gc->reasons)
		goal_note_reasons(gc, part, &origin, &entry);
	if (unplaced && !report_too_few_brokers(gc, &entry))
		report_unplaced(gc, &entry, unplaced);
}

static void report_evicted(struct goal_context *gc, int node)
{
	size_t n = 0;

	for (const struct part *part = gc->pm.parts; part < gc->pm.parts + gc->pm.n_parts; part++)
		for (const struct replica *re = part->replicas; re < part->replicas + part->n; re++)
			n += re->home == node && re->is_evicted && replica_is_copy(re);
	if (n > 0)
		plan_report_broker(gc->plan, gc->pm.nodes[node].id, SEVERITY_WARNING,
			"cordoned-moved",
			"The plan also moves %s off broker %d. All its log dirs are cordoned, so "
			"Kafka refuses a new list that keeps this broker.",
			str_counted(gc->plan->ar, n, "replica"), gc->pm.nodes[node].id);
}

void broker_placement_write(struct goal_context *gc)
{
	for (size_t i = 0; i < gc->pm.n_parts; i++)
		if (placement_changes(&gc->pm.parts[i]))
			write_partition(gc, &gc->pm.parts[i]);
	for (int node = 0; node < gc->pm.n_nodes; node++)
		if (gc->pm.nodes[node].is_cordoned)
			report_evicted(gc, node);
}
