/* SPDX-License-Identifier: Apache-2.0 */
/* Joins what ZooKeeper, the brokers' metadata, their log dirs and the configs say about replicas that are out of sync. */
#include "core/problems/under_cause.h"

#include <string.h>

#include "base/array.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/assignment.h"
#include "core/cluster/cluster.h"
#include "core/cluster/health.h"
#include "core/throttles/throttle.h"

/* ---- the sum --------------------------------------------------------------------------- */

void under_causes_fini(struct under_causes *uc)
{
	mem_free(&uc->v);
	memset(uc, 0, sizeof(*uc));
}

/* Where the item stands, or would. */
static size_t place_of(const struct under_causes *uc, uint8_t cause, int32_t broker, bool *is_there)
{
	size_t low = lower_bound(i, uc->n, uc->v[i].cause < cause || (uc->v[i].cause == cause && uc->v[i].broker < broker));

	*is_there = low < uc->n && uc->v[low].cause == cause && uc->v[low].broker == broker;
	return low;
}

static void add_item(struct under_causes *uc, const struct under_item *more)
{
	bool is_there;
	size_t at = place_of(uc, more->cause, more->broker, &is_there);
	struct under_item *it;

	if (!is_there) {
		array_insert(uc->v, uc->n, at);
		uc->v[at] = *more;
		return;
	}
	it = &uc->v[at];
	it->n_partitions += more->n_partitions;
	it->sides |= more->sides;
	it->is_needed |= more->is_needed;
	it->has_all_bytes &= more->has_all_bytes;
	it->rate = more->rate < it->rate ? more->rate : it->rate;
	it->bytes += more->bytes;
}

const struct under_item *under_causes_of(const struct under_causes *uc, enum under_cause cause, size_t *n)
{
	bool is_there;
	size_t first = place_of(uc, (uint8_t)cause, INT32_MIN, &is_there);

	*n = 0;
	while (first + *n < uc->n && uc->v[first + *n].cause == cause)
		++*n;
	return *n > 0 ? &uc->v[first] : NULL;
}

bool under_causes_is_one(const struct under_causes *uc)
{
	size_t n = 0;

	for (int c = 0; c < UNDER_CAUSES; c++)
		n += uc->n_partitions[c] > 0;
	return n == 1;
}

/* ---- throttles ------------------------------------------------------------------------- */

struct under_lists under_lists_of(const struct topic *tp)
{
	struct under_lists li;

	li.is_known = throttle_list_of(tp, THROTTLE_LEADER_LIST, &li.leader);
	li.is_known &= throttle_list_of(tp, THROTTLE_FOLLOWER_LIST, &li.follower);
	return li;
}

void under_lists_fini(struct under_lists *li)
{
	throttle_list_fini(&li->leader);
	throttle_list_fini(&li->follower);
}

/* Whether a throttle limits what `broker` copies of the partition; false in *is_known where that can't be said. */
static bool is_throttled(const struct cluster *cl, const struct partition *pt, const struct under_lists *li, struct under_item *it, bool *is_known)
{
	struct replica_limit limit = replica_limit_of(cl, pt, it->broker, &li->leader, &li->follower);

	*is_known = li->is_known && limit.is_known;
	it->sides |= limit.sides;
	it->rate = limit.rate;
	return it->sides != 0;
}

/* ---- one replica ------------------------------------------------------------------------ */

/* All that a reassignment copies is there, and what it waits for is a replica that it keeps. */
static bool move_waits_for(const struct partition *pt, int32_t broker)
{
	return partition_is_moving(pt) && !partition_is_copying(pt) && !ids_has(partition_removing(pt), pt->n_removing, broker);
}

/* Its broker reports a log dir that is offline, and the replica in none of the others. */
static bool is_in_offline_dir(const struct cluster *cl, const struct topic *tp, const struct partition *pt, int32_t broker)
{
	const struct broker *br = cluster_broker_find(cl, broker);

	if (health_replica(cl, pt, broker) == REPLICA_DIR_OFFLINE)
		return true;
	return br && br->disks && disks_offline(br->disks) > 0 && !disks_replica(br->disks, tp->name, pt->id, false);
}

/* What the replica lacks of the leader's; false: not known. A broker that lists its dirs and not the replica has nothing of it. */
static bool bytes_to_copy(const struct cluster *cl, const struct topic *tp, const struct partition *pt, int32_t broker, int64_t *bytes)
{
	bool is_known;
	const struct disk_replica *from = cluster_disk_replica(cl, pt->leader, tp->name, pt->id, false, NULL);
	const struct disk_replica *to = cluster_disk_replica(cl, broker, tp->name, pt->id, false, &is_known);

	*bytes = 0;
	if (!from || !is_known)
		return false;
	*bytes = from->size_bytes - (to ? to->size_bytes : 0);
	*bytes = *bytes > 0 ? *bytes : 0;
	return true;
}

/* Entries of the request node may be moves that the topic doesn't show yet. What can't be read may be a move, too. */
static bool may_move(const struct cluster *cl, const struct topic *tp)
{
	return topic_count(&tp->counts, PT_MOVING) > 0 || cl->zk.reassign.n > 0 || znode_is_unread(cl, &cl->zk.reassign_fact) || !topic_moves_are_known(cl, tp);
}

/* Of a replica that is behind. Growth from the time when it was in sync proves no copy. */
static enum under_cause progress_cause(const struct cluster *cl, const struct topic *tp, const struct partition *pt, const struct broker *br)
{
	const struct disk_replica *dr = disks_replica(br->disks, tp->name, pt->id, false);
	int64_t previous_report = br->disks_seen.ms - br->disks->apart;
	bool was_in_sync = pt->under_since.exact && previous_report < pt->under_since.at.ms;

	if (cluster_replica_is_refused(cl, br->id, tp->name, pt->id) || cluster_topic_id_differs(cl, tp))
		return UNDER_UNKNOWN;
	if (br->disks->apart == 0)
		return UNDER_UNMEASURED;
	if (dr == NULL || dr->has_not_grown)
		return UNDER_UNKNOWN;
	return was_in_sync ? UNDER_UNMEASURED : UNDER_COPYING;
}

void under_cause_of_replica(const struct cluster *cl, const struct topic *tp, const struct partition *pt, const struct under_lists *li, struct under_item *it)
{
	const struct broker *br = cluster_broker_find(cl, it->broker);
	bool is_known;

	if (is_in_offline_dir(cl, tp, pt, it->broker)) {
		it->cause = UNDER_DIR_OFFLINE;
		return;
	}
	if (br && cluster_broker_is_silent(cl, br)) {
		it->cause = UNDER_SILENT;
		return;
	}
	it->has_all_bytes = bytes_to_copy(cl, tp, pt, it->broker, &it->bytes);
	if (is_throttled(cl, pt, li, it, &is_known)) {
		it->cause = UNDER_THROTTLED;
		it->is_needed = may_move(cl, tp);
		return;
	}
	it->cause = UNDER_UNKNOWN;
	if (br && is_known && it->has_all_bytes && it->bytes > 0)
		it->cause = progress_cause(cl, tp, pt, br);
}

static bool has_live_leader(const struct cluster *cl, const struct partition *pt)
{
	return pt->leader >= 0 && cluster_broker_alive(cl, pt->leader) != KNOW_ABSENT;
}

static void see(struct under_causes *uc, const struct under_item *it, bool seen[UNDER_CAUSES])
{
	add_item(uc, it);
	uc->n_partitions[it->cause] += !seen[it->cause];
	seen[it->cause] = true;
}

/* The leader can only be one that was in sync last: where these are down, they are the cause. */
static void see_no_leader(struct under_causes *uc, const struct cluster *cl, const struct partition *pt, bool seen[UNDER_CAUSES])
{
	struct under_item it = { .n_partitions = 1, .rate = INT64_MAX };
	struct ids candidates = health_candidates(pt);
	bool has_left_isr = pt->n_isr == 0 && behaviour_of(cl)->empties_isr;
	size_t n = 0;

	for (size_t i = 0; i < candidates.n; i++) {
		it.broker = candidates.v[i];
		if (cluster_broker_alive(cl, it.broker) == KNOW_ABSENT)
			it.cause = UNDER_BROKER_DOWN;
		else if (has_left_isr && partition_is_offline_on(pt, it.broker))
			it.cause = UNDER_DIR_OFFLINE;
		else
			continue;
		see(uc, &it, seen);
		n++;
	}
	if (n == 0 && !has_left_isr)
		see(uc, &(struct under_item){ .cause = UNDER_NO_LEADER, .broker = BROKER_NONE, .n_partitions = 1, .rate = INT64_MAX }, seen);
}

static void see_partition(struct under_causes *uc, const struct cluster *cl, const struct topic *tp, const struct partition *pt, const struct under_lists *li)
{
	bool seen[UNDER_CAUSES] = { false }, waits_for_leader = false;

	for (size_t i = 0; i < pt->n_replicas; i++) {
		struct under_item it = { .broker = pt->ids[i], .n_partitions = 1, .rate = INT64_MAX };
		enum know alive;

		if (!health_misses(pt, it.broker))
			continue;
		alive = cluster_broker_alive(cl, it.broker);
		if (alive == KNOW_ABSENT)
			it.cause = move_waits_for(pt, it.broker) ? UNDER_MOVE_WAITS : UNDER_BROKER_DOWN;
		else if (alive == KNOW_UNKNOWN)
			it.cause = UNDER_UNKNOWN;
		else if (has_live_leader(cl, pt))
			under_cause_of_replica(cl, tp, pt, li, &it);
		else {
			waits_for_leader = true;
			continue;
		}
		see(uc, &it, seen);
	}
	if (waits_for_leader)
		see_no_leader(uc, cl, pt, seen);
}

void under_causes_add_partition(struct under_causes *uc, const struct cluster *cl, const struct topic *tp, const struct partition *pt)
{
	struct under_lists li;

	if (!(pt->flags & PT_UNDER))
		return;
	li = under_lists_of(tp);
	see_partition(uc, cl, tp, pt, &li);
	under_lists_fini(&li);
}

void under_causes_add_topic(struct under_causes *uc, const struct cluster *cl, const struct topic *tp)
{
	const struct under_causes before = *uc;
	struct under_lists li;

	if (topic_count(&tp->counts, PT_UNDER) == 0)
		return;
	li = under_lists_of(tp);
	for (size_t i = 0; i < tp->n_parts; i++)
		if (tp->parts[i].flags & PT_UNDER)
			see_partition(uc, cl, tp, &tp->parts[i], &li);
	for (int c = 0; c < UNDER_CAUSES; c++)
		uc->n_topics[c] += uc->n_partitions[c] > before.n_partitions[c];
	under_lists_fini(&li);
}
