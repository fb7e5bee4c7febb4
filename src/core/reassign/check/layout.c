/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a layout in slices, and keeps its sums: first those of the brokers, then the shares. */
#include <string.h>

#include "base/array.h"
#include "base/minmax.h"
#include "base/str.h"
#include "layout_impl.h"

/* Larger sizes count as unknown, so that no sum can overflow. */
static const int64_t ALL_BYTES_MAX = INT64_C(1) << 54;
static const int64_t LOG_BYTES_MAX = INT64_C(1) << 42;

static int node_of(const struct plan_layout *lay, int32_t id)
{
	size_t n = (size_t)lay->n_nodes;
	size_t at = n > 0 ? (size_t)id - (size_t)lay->nodes[0].id : 0; /* most ids have no gaps */

	if (at >= n || lay->nodes[at].id != id)
		at = lower_bound(i, n, lay->nodes[i].id < id);
	return at < n && lay->nodes[at].id == id ? (int)at : NO_PLACE;
}

const struct layout_replica *replica_on(struct replica_list list, int node)
{
	for (int i = 0; i < list.n; i++)
		if (list.v[i].node == node)
			return &list.v[i];
	return NULL;
}

/* ---- brokers ---- */

static void apply_goal(struct layout_node *node, const struct goal *goal)
{
	bool is_named = goal_names(goal, node->id);

	if (goal_names_target(goal, node->id)) {
		node->is_target = true;
		node->is_relieved = false;
	}
	if (goal_excludes(goal, node->id))
		node->is_usable = false;
	if (is_named && (goal_drains_brokers(goal->kind) || goal->kind == GOAL_FREE))
		node->is_relieved = true;
	if (is_named && goal->kind == GOAL_DEMOTE)
		node->is_demoted = true;
}

static bool spares_dir(const struct plan_goal *all, int32_t broker, const char *path)
{
	for (size_t i = 0; i < all->n; i++)
		if (str_same(all->v[i].dir, path) && goal_names(&all->v[i], broker))
			return true;
	return plan_goal_excludes_dir(all, broker, path);
}

static void read_dir(struct plan_layout *lay, int node, const struct disk_dir *dir)
{
	const struct broker *br = lay->fa->cl->brokers[node];
	int32_t id = lay->nodes[node].id;
	struct volume volume = plan_volume(lay->fa, id, dir);
	bool is_usable = !dir->error && !dir->is_cordoned;
	int first = 0;

	while (!plan_dirs_share_space(lay->fa, id, dir, &br->disks->dirs[first]))
		first++;
	lay->dirs[lay->n_dirs++] = (struct layout_dir){
		.path = arena_strdup(lay->ar, dir->path),
		.node = node,
		.takes_part = is_usable && !spares_dir(&lay->plan->goal, id, dir->path),
		.disks = share_disks_of_dir(lay->fa, br, dir),
		.volume = lay->nodes[node].first_dir + first,
		.room = volume.limit < 0 ? ALL_BYTES_MAX : volume.limit - MAX(volume.used, 0),
		.other_bytes = MIN(MAX(dir->size_bytes, 0), ALL_BYTES_MAX),
	};
	lay->nodes[node].n_dirs++;
}

static void read_broker(struct plan_layout *lay, int at)
{
	const struct cluster *cl = lay->fa->cl;
	const struct broker *br = cl->brokers[at];
	struct layout_node *node = &lay->nodes[at];
	struct share_node member = { .rack = at, .disks = share_disks_of_broker(lay->fa, br) };

	node->id = br->id;
	node->is_up = cluster_broker_alive(cl, br->id) == KNOW_PRESENT;
	node->is_usable = node->is_up && !disks_are_cordoned(br->disks);
	node->has_rack = plan_rack(br) != NULL;
	node->first_dir = lay->n_dirs;
	for (size_t i = 0; i < lay->plan->goal.n; i++)
		apply_goal(node, &lay->plan->goal.v[i]);
	for (size_t i = 0; br->disks && i < br->disks->n_dirs; i++)
		read_dir(lay, at, &br->disks->dirs[i]);
	for (int i = 0; node->has_rack && i < member.rack; i++)
		if (str_same(plan_rack(br), plan_rack(cl->brokers[i])))
			member.rack = i;
	lay->members[LAYOUT_BEFORE][at] = member;
	lay->members[LAYOUT_AFTER][at] = member;
}

struct plan_layout *layout_new(const struct plan *plan, const struct plan_facts *fa)
{
	struct plan_layout *lay = mem_zalloc(sizeof(*lay));
	size_t n = fa->cl->n_brokers;
	size_t n_dirs = 0;

	lay->plan = plan;
	lay->fa = fa;
	lay->goal = plan->goal.n > 0 ? &plan->goal.v[plan->goal.n - 1] : NULL;
	if (lay->goal && !lay->goal->by_traffic)
		lay->is_balance = lay->goal->kind == GOAL_REBALANCE || lay->goal->kind == GOAL_ADD;
	lay->ar = arena_new(0);
	lay->judged = arena_new(0);
	for (size_t i = 0; i < n; i++)
		if (fa->cl->brokers[i]->disks)
			n_dirs += fa->cl->brokers[i]->disks->n_dirs;
	lay->n_nodes = (int)n;
	lay->nodes = mem_array(n + 1, sizeof(*lay->nodes));
	lay->dirs = mem_array(n_dirs + 1, sizeof(*lay->dirs));
	for (int side = 0; side < LAYOUT_SIDES; side++) {
		lay->members[side] = mem_array(n + 1, sizeof(*lay->members[side]));
		lay->heirs[side] = mem_array(n * n + 1, sizeof(*lay->heirs[side]));
	}
	for (int i = 0; i < lay->n_nodes; i++)
		read_broker(lay, i);
	return lay;
}

static void free_shares(struct plan_layout *lay)
{
	for (size_t i = 0; i < lay->n_shared; i++) {
		struct topic_spread *spread = lay->topics[i].spread;

		for (int side = 0; spread && side < LAYOUT_SIDES; side++) {
			mem_free(&spread->replicas[side]);
			mem_free(&spread->leaders[side]);
			shares_free(&spread->shares[side]);
		}
		mem_free(&lay->topics[i].spread);
	}
	for (int side = 0; side < LAYOUT_SIDES; side++) {
		shares_free(&lay->byte_shares[side]);
		shares_free(&lay->replica_shares[side]);
	}
	lay->n_shared = 0;
}

void layout_free(struct plan_layout **pp)
{
	struct plan_layout *lay = *pp;

	if (!lay)
		return;
	free_shares(lay);
	for (int side = 0; side < LAYOUT_SIDES; side++) {
		mem_free(&lay->members[side]);
		mem_free(&lay->heirs[side]);
	}
	mem_free(&lay->nodes);
	mem_free(&lay->dirs);
	mem_free(&lay->topics);
	arena_free(&lay->ar);
	arena_free(&lay->judged);
	mem_free(pp);
}

/* ---- the sums of the brokers. `sign` is 1 to add a partition, and -1 to take it back ---- */

static struct dir_sums *dir_sums_of(
	struct plan_layout *lay, const struct layout_replica *re, int side)
{
	if (re->dir == NO_PLACE)
		return &lay->nodes[re->node].sums[side].unplaced;
	return &lay->dirs[re->dir].sums[side];
}

static void count_side(
	struct plan_layout *lay, const struct layout_part *part, int side, int64_t sign)
{
	struct replica_list list = part->lists[side];

	for (int i = 0; i < list.n; i++) {
		struct node_sums *sums = &lay->nodes[list.v[i].node].sums[side];
		struct dir_sums *dir = dir_sums_of(lay, &list.v[i], side);

		sums->load.bytes += sign * part->bytes;
		sums->load.replicas += sign;
		sums->n_unsized += sign * part->is_unsized;
		dir->bytes += sign * list.v[i].bytes;
		dir->replicas += sign;
		if (i > 0)
			continue;
		sums->load.led_bytes += sign * part->bytes;
		sums->load.leaders += sign;
		sums->n_unsized_led += sign * part->is_unsized;
	}
	if (list.n > 1)
		lay->heirs[side][list.v[0].node * lay->n_nodes + list.v[1].node] += (int32_t)sign;
}

int layout_sender(const struct layout_part *part)
{
	struct replica_list before = part->lists[LAYOUT_BEFORE];
	const struct layout_replica *next = replica_on(before, part->lists[LAYOUT_AFTER].v[0].node);

	if (next && next->can_lead)
		return next->node;
	for (int i = 0; i < before.n; i++)
		if (before.v[i].can_lead)
			return before.v[i].node;
	return before.v[0].node;
}

static void count_copies(struct plan_layout *lay, const struct layout_part *part, int64_t sign)
{
	struct replica_list before = part->lists[LAYOUT_BEFORE];
	struct replica_list after = part->lists[LAYOUT_AFTER];
	bool is_changed = before.n != after.n;

	for (int i = 0; i < after.n; i++) {
		const struct layout_replica *re = &after.v[i];
		const struct layout_replica *old = replica_on(before, re->node);

		is_changed |= !old || old - before.v != i || old->dir != re->dir;
		if (old && old->dir == re->dir)
			continue;
		lay->copied += sign * re->bytes;
		lay->n_copies += sign;
		if (old)
			continue;
		lay->nodes[re->node].received += sign * part->bytes;
		lay->nodes[layout_sender(part)].sent += sign * part->bytes;
	}
	lay->n_changed += sign * is_changed;
}

static void count_loads(struct plan_layout *lay, const struct layout_part *part, int64_t sign)
{
	count_side(lay, part, LAYOUT_BEFORE, sign);
	count_side(lay, part, LAYOUT_AFTER, sign);
	if (part->lists[LAYOUT_BEFORE].v != part->lists[LAYOUT_AFTER].v)
		count_copies(lay, part, sign);
}

/* ---- the shares ---- */

static bool takes_part(const struct plan_layout *lay, const struct layout_node *node, int side)
{
	bool had_replicas = node->sums[LAYOUT_BEFORE].load.replicas > 0;
	bool has_replicas = node->sums[LAYOUT_AFTER].load.replicas > 0;

	if (side == LAYOUT_BEFORE)
		return had_replicas && (node->is_usable || node->is_relieved);
	if (!node->is_usable || node->is_relieved)
		return false;
	/* Outside a balance, a plan that empties a broker is meant to. */
	return has_replicas || node->is_target || (had_replicas && lay->is_balance);
}

static bool starts_rack(const struct share_node *members, int at)
{
	for (int i = members[at].rack; i < at; i++)
		if (members[i].takes_part && members[i].rack == members[at].rack)
			return false;
	return true;
}

static void choose_members(struct plan_layout *lay, int side)
{
	struct share_node *members = lay->members[side];
	bool has_racks = true;

	lay->n_members[side] = 0;
	lay->n_racks[side] = 0;
	for (int i = 0; i < lay->n_nodes; i++) {
		members[i].takes_part = takes_part(lay, &lay->nodes[i], side);
		members[i].stored = lay->nodes[i].sums[LAYOUT_BEFORE].load.bytes;
		if (!members[i].takes_part)
			continue;
		lay->n_members[side]++;
		lay->n_racks[side] += starts_rack(members, i);
		has_racks &= lay->nodes[i].has_rack;
	}
	if (!has_racks)
		lay->n_racks[side] = 0;
	lay->byte_shares[side] = shares_new(members, lay->n_nodes);
	lay->replica_shares[side] = shares_new(members, lay->n_nodes);
}

static void begin_shares(struct plan_layout *lay)
{
	free_shares(lay);
	lay->n_crowded = 0;
	for (int i = 0; i < lay->n_dirs; i++)
		for (int side = 0; side < LAYOUT_SIDES; side++)
			lay->dirs[i].sums[side].large_replicas = 0;
	for (int i = 0; i < lay->n_nodes; i++)
		for (int side = 0; side < LAYOUT_SIDES; side++)
			lay->nodes[i].sums[side].unplaced.large_replicas = 0;
	choose_members(lay, LAYOUT_BEFORE);
	choose_members(lay, LAYOUT_AFTER);
}

static bool is_crowded(const struct plan_layout *lay, struct replica_list list)
{
	const struct share_node *members = lay->members[LAYOUT_AFTER];
	int n_racks = 0;

	for (int i = 0; i < list.n; i++) {
		bool is_new = true;

		for (int k = 0; k < i; k++)
			is_new &= members[list.v[k].node].rack != members[list.v[i].node].rack;
		n_racks += is_new;
	}
	return n_racks < MIN(list.n, lay->n_racks[LAYOUT_AFTER]);
}

static void count_shares(struct plan_layout *lay, struct topic_spread *spread,
	const struct layout_part *part, int64_t sign)
{
	bool is_planned = part->lists[LAYOUT_BEFORE].v != part->lists[LAYOUT_AFTER].v;
	int nodes[REPLICAS_MAX];

	for (int side = 0; side < LAYOUT_SIDES; side++) {
		struct replica_list list = part->lists[side];
		bool is_free = side == LAYOUT_BEFORE || lay->is_balance;

		for (int i = 0; i < list.n; i++) {
			nodes[i] = list.v[i].node;
			if (is_planned && !is_free &&
				!replica_on(part->lists[LAYOUT_BEFORE], nodes[i]))
				nodes[i] = SHARE_UNPLACED;
		}
		if (part->bytes > 0)
			shares_add(
				lay->byte_shares[side], sign * part->bytes, nodes, list.n, is_free);
		shares_add(lay->replica_shares[side], sign, nodes, list.n, is_free);
		if (!spread)
			continue;
		shares_add(spread->shares[side], sign, nodes, list.n, is_free);
		spread->leaders[side][list.v[0].node] += sign;
		for (int i = 0; i < list.n; i++) {
			spread->replicas[side][list.v[i].node] += sign;
			dir_sums_of(lay, &list.v[i], side)->large_replicas +=
				sign * spread->is_large;
		}
	}
	if (lay->n_racks[LAYOUT_AFTER] > 1)
		lay->n_crowded += sign * is_crowded(lay, part->lists[LAYOUT_AFTER]);
}

static struct topic_spread *spread_new(
	const struct plan_layout *lay, const struct layout_topic *topic)
{
	bool coordinates = measure_topic_coordinates(topic->name);
	bool is_large = measure_topic_is_large(
		topic->n_parts, topic->bytes, lay->n_members[LAYOUT_BEFORE], lay->bytes);

	if (!is_large && !coordinates)
		return NULL;
	struct topic_spread *spread = mem_zalloc(sizeof(*spread));

	spread->is_large = is_large;
	spread->coordinates = coordinates;
	for (int side = 0; side < LAYOUT_SIDES; side++) {
		spread->replicas[side] = mem_array((size_t)lay->n_nodes + 1, sizeof(int64_t));
		spread->leaders[side] = mem_array((size_t)lay->n_nodes + 1, sizeof(int64_t));
		spread->shares[side] = shares_new(lay->members[side], lay->n_nodes);
	}
	return spread;
}

static void share_topics(struct plan_layout *lay, size_t n_partitions)
{
	for (size_t n_done = 0; lay->n_shared < lay->n_topics && n_done < n_partitions;) {
		struct layout_topic *topic = &lay->topics[lay->n_shared++];

		topic->spread = spread_new(lay, topic);
		for (size_t i = 0; i < topic->n_parts; i++)
			count_shares(lay, topic->spread, &topic->parts[i], 1);
		n_done += topic->n_parts + 1;
	}
}

void layout_update_members(struct plan_layout *lay)
{
	for (int i = 0; i < lay->n_nodes; i++) {
		bool is_member = takes_part(lay, &lay->nodes[i], LAYOUT_AFTER);

		if (is_member == lay->members[LAYOUT_AFTER][i].takes_part)
			continue;
		begin_shares(lay);
		share_topics(lay, SIZE_MAX);
		return;
	}
}

/* ---- entries ---- */

static int dir_of(const struct plan_layout *lay, const struct layout_node *node, const char *path)
{
	for (int i = node->first_dir; i < node->first_dir + node->n_dirs; i++)
		if (node->n_dirs == 1 || str_same(lay->dirs[i].path, path))
			return i;
	return NO_PLACE;
}

/* An invalid entry changes nothing. `entry` may be NULL. */
static void set_entry(
	struct plan_layout *lay, struct layout_part *part, const struct plan_entry *entry)
{
	struct replica_list present = part->lists[lay->is_past ? LAYOUT_AFTER : LAYOUT_BEFORE];
	struct replica_list *planned = &part->lists[lay->is_past ? LAYOUT_BEFORE : LAYOUT_AFTER];

	*planned = present;
	if (!entry || entry->n_replicas == 0 || entry->n_replicas > MIN(lay->n_nodes, REPLICAS_MAX))
		return;
	struct layout_replica *v = arena_alloc(lay->ar, entry->n_replicas * sizeof(*v));

	for (int i = 0; i < entry->n_replicas; i++) {
		int node = node_of(lay, entry->replicas[i]);

		if (node == NO_PLACE || ids_has(entry->replicas, (size_t)i, entry->replicas[i]))
			return;
		const struct layout_replica *old = replica_on(present, node);
		const char *path = plan_dir(entry, (size_t)i);

		v[i] = (struct layout_replica){
			.bytes = part->bytes, .node = node, .can_lead = lay->nodes[node].is_up
		};
		if (old)
			v[i] = *old;
		if (path || !old)
			v[i].dir = dir_of(lay, &lay->nodes[node], path);
	}
	*planned = (struct replica_list){ .v = v, .n = entry->n_replicas };
}

void layout_edit(struct plan_layout *lay, const char *topic, int32_t partition,
	const struct plan_entry *entry)
{
	size_t t = lower_bound(i, lay->n_topics, topic_name_cmp(lay->topics[i].name, topic) < 0);

	if (t == lay->n_topics || !str_same(lay->topics[t].name, topic))
		return;
	struct layout_topic *found = &lay->topics[t];
	size_t p = lower_bound(i, found->n_parts, found->parts[i].id < partition);

	if (p == found->n_parts || found->parts[p].id != partition)
		return;
	struct layout_part *part = &found->parts[p];

	count_loads(lay, part, -1);
	if (t < lay->n_shared)
		count_shares(lay, found->spread, part, -1);
	set_entry(lay, part, entry);
	count_loads(lay, part, 1);
	if (t < lay->n_shared)
		count_shares(lay, found->spread, part, 1);
	lay->is_judged = false;
}

/* ---- reading the cluster ---- */

/* Logs and topics have the same order, so a search for each replica isn't needed. */
static void seek_topic(struct layout_node *node, const char *topic)
{
	const struct disks *ds = node->disks;

	node->log_topic = NULL;
	while (node->next_log < ds->n_replicas) {
		const char *name = ds->replicas[node->next_log].topic;
		int order = topic_name_cmp(name, topic);

		if (order == 0)
			node->log_topic = name;
		if (order >= 0)
			return;
		while (node->next_log < ds->n_replicas &&
			ds->replicas[node->next_log].topic == name)
			node->next_log++;
	}
}

/* Sets the size to -1 if it is unknown. A replica that is being copied counts in its target dir. */
static void read_logs(
	struct plan_layout *lay, struct layout_replica *re, const char *topic, int32_t partition)
{
	struct layout_node *node = &lay->nodes[re->node];

	re->bytes = -1;
	re->dir = node->n_dirs == 1 ? node->first_dir : NO_PLACE;
	if (!node->disks)
		return;
	if (node->log_topic_at != lay->n_topics)
		seek_topic(node, topic);
	node->log_topic_at = lay->n_topics;
	for (; node->next_log < node->disks->n_replicas; node->next_log++) {
		const struct disk_replica *log = &node->disks->replicas[node->next_log];

		if (log->topic != node->log_topic || log->partition > partition)
			return;
		if (log->partition < partition || log->dir >= node->n_dirs)
			continue;
		re->dir = node->first_dir + log->dir;
		if (!log->is_future)
			re->bytes = log->size_bytes;
		int64_t *other_bytes = &lay->dirs[re->dir].other_bytes;

		*other_bytes -= MIN(MAX(log->size_bytes, 0), *other_bytes);
	}
}

/* As plan_partition_bytes. After a run, a new leader's size may be from the middle of its copy. */
static int64_t size_of(const struct plan_layout *lay, struct replica_list list, int32_t leader)
{
	int64_t most = -1;

	for (const struct layout_replica *re = list.v; re < list.v + list.n; re++) {
		if (!lay->is_past && re->bytes >= 0 && lay->nodes[re->node].id == leader)
			return re->bytes;
		most = MAX(most, re->bytes);
	}
	return most;
}

/* Returns false if the partition has no replica on a known broker. */
static bool read_part(struct plan_layout *lay, struct layout_part *part, const struct topic *tp,
	const struct partition *pt)
{
	int32_t ids[REPLICAS_MAX];
	int n_ids = partition_target(pt, ids);
	struct layout_replica *v = arena_alloc(lay->ar, (size_t)MAX(n_ids, 1) * sizeof(*v));
	struct replica_list list = { .v = v };

	for (int i = 0; i < n_ids; i++) {
		struct layout_replica *re = &v[list.n];

		re->node = node_of(lay, ids[i]);
		if (re->node == NO_PLACE)
			continue;
		re->can_lead = lay->nodes[re->node].is_up && ids_has(pt->isr, pt->n_isr, ids[i]);
		read_logs(lay, re, tp->name, pt->id);
		list.n++;
	}
	int64_t bytes = size_of(lay, list, pt->leader);

	*part = (struct layout_part){ .lists = { list, list }, .id = pt->id };
	part->is_busy = tp->deleting || pt->flags & (PT_MOVING | PT_OFFLINE);
	part->is_unsized = bytes < 0 || bytes > ALL_BYTES_MAX - lay->bytes;
	part->bytes = part->is_unsized ? 0 : bytes;
	for (struct layout_replica *re = v; re < v + list.n; re++) {
		const struct layout_node *node = &lay->nodes[re->node];

		if (re->bytes < 0 || re->bytes > LOG_BYTES_MAX)
			re->bytes = part->bytes;
		lay->lacks_sizes |= part->is_unsized && node->is_up && !node->disks;
	}
	return list.n > 0;
}

static void read_topic(struct plan_layout *lay, const struct topic *tp)
{
	const struct plan *plan = lay->plan;
	struct layout_topic *topic = array_push(lay->topics, lay->n_topics, lay->cap_topics);
	size_t at = plan_place(plan, tp->name, 0);
	size_t end = at;

	while (end < plan->n && str_same(plan->v[end].topic, tp->name))
		end++;
	*topic = (struct layout_topic){ .name = arena_strdup(lay->ar, tp->name) };
	topic->parts = arena_alloc(lay->ar, MAX(tp->n_parts, 1) * sizeof(*topic->parts));
	for (size_t i = 0; i < tp->n_parts; i++) {
		struct layout_part *part = &topic->parts[topic->n_parts];

		if (!read_part(lay, part, tp, &tp->parts[i]))
			continue;
		while (at < end && plan->v[at].partition < part->id)
			at++;
		if (at < end && plan->v[at].partition == part->id)
			set_entry(lay, part, &plan->v[at]);
		count_loads(lay, part, 1);
		topic->n_parts++;
		topic->bytes += part->bytes;
		lay->n_parts++;
		lay->bytes += part->bytes;
		lay->largest = MAX(lay->largest, part->bytes);
	}
}

/* The cluster may have changed since the last slice, so this continues by name. */
static void read_topics(struct plan_layout *lay, size_t n_partitions)
{
	const struct cluster *cl = lay->fa->cl;
	const char *last = lay->n_topics > 0 ? lay->topics[lay->n_topics - 1].name : "";
	size_t at = lower_bound(i, cl->n_topics, topic_name_cmp(cl->topics[i]->name, last) <= 0);

	for (struct layout_node *node = lay->nodes; node < lay->nodes + lay->n_nodes; node++) {
		const struct broker *br = cluster_broker_find(cl, node->id);
		const struct disks *ds = br ? br->disks : NULL;

		node->disks = ds;
		if (ds)
			node->next_log = lower_bound(i, ds->n_replicas,
				topic_name_cmp(ds->replicas[i].topic, last) <= 0);
	}
	for (size_t n_done = 0; at < cl->n_topics && n_done < n_partitions; at++) {
		read_topic(lay, cl->topics[at]);
		n_done += cl->topics[at]->n_parts + 1;
	}
	lay->is_read = at == cl->n_topics;
	if (lay->is_read)
		begin_shares(lay);
}

bool layout_work(struct plan_layout *lay, size_t n_partitions)
{
	if (!lay->is_read)
		read_topics(lay, n_partitions);
	if (lay->is_read)
		share_topics(lay, n_partitions);
	return !lay->is_read || lay->n_shared < lay->n_topics;
}

struct plan_layout *layout_of_past(const struct plan *origins, const struct plan_facts *fa)
{
	struct plan_layout *lay = layout_new(origins, fa);

	lay->is_past = true;
	layout_work(lay, SIZE_MAX);
	return lay;
}

struct layout_load layout_load_of(
	const struct plan_layout *lay, int32_t broker, enum layout_side side)
{
	int node = node_of(lay, broker);

	if (node == NO_PLACE)
		return (struct layout_load){ .bytes = -1, .led_bytes = -1 };
	const struct node_sums *sums = &lay->nodes[node].sums[side];
	struct layout_load load = sums->load;

	if (sums->n_unsized > 0)
		load.bytes = -1;
	if (sums->n_unsized_led > 0)
		load.led_bytes = -1;
	return load;
}
