/* SPDX-License-Identifier: Apache-2.0 */
/* Finds moves between log dirs: the future replicas that brokers report. */
#include "base/mem.h"
#include "base/str.h"
#include "core/throttles/throttle.h"
#include "moves_parts.h"

enum { STALL_MS = 25000 }; /* a throttled copy grows at least every 11 s */

static void follow(struct moves *all, struct move *mv, bool has_offline_dir)
{
	int64_t rate;

	move_found(all, mv, MOVE_COPYING);
	if (has_offline_dir)
		move_block(mv, MOVE_DIR_OFFLINE, mv->broker, (struct since){ 0 });
	if (throttle_rate_on(all->cl, mv->broker, THROTTLE_DIR_RATE, &rate))
		mv->throttle = rate;
	mv->copies->is_blocked = move_block_if_down(all->cl, mv, mv->broker) || has_offline_dir;
	mv->copies->throttle = mv->copies->broker_throttle = mv->throttle;
	mv->copies->patience = STALL_MS;
	copy_sample(all, mv, mv->copies);
}

static bool is_unassigned(const struct cluster *cl, struct replica_name name)
{
	const struct partition *pt = cluster_partition_find(cl, name.topic, name.partition);

	return cluster_owner_is_known(cl, name.topic) &&
		!(pt && ids_has(pt->ids, pt->n_replicas, name.broker));
}

static void find_future(
	struct moves *all, const struct broker *br, const struct disk_replica *future)
{
	const struct disks *ds = br->disks;
	const struct replica_name name = { future->topic, future->partition, br->id };
	const struct disk_replica *current = disks_replica(ds, name.topic, name.partition, false);
	struct move *mv;

	if (is_unassigned(all->cl, name))
		return;
	mv = move_at(all, name);
	if (mv->round == all->round) /* a second future replica, which core/problems reports */
		return;
	if (move_has_ended(mv) || !str_same(mv->to_dir, ds->dirs[future->dir].path)) {
		move_reset(mv);
		mv->to_dir = mem_strdup(ds->dirs[future->dir].path);
		copies_init(mv, &br->id, 1);
	}
	if (current && !mv->from_dir)
		mv->from_dir = mem_strdup(ds->dirs[current->dir].path);
	mv->offset_lag = future->lag;
	follow(all, mv, !current && disks_offline(ds) > 0);
}

void dir_moves_find(struct moves *all)
{
	for (size_t b = 0; b < all->cl->n_brokers; b++) {
		const struct broker *br = all->cl->brokers[b];

		if (!disks_have_futures(br->disks))
			continue;
		for (size_t i = 0; i < br->disks->n_replicas; i++)
			if (br->disks->replicas[i].is_future)
				find_future(all, br, &br->disks->replicas[i]);
	}
}

/* A future replica in an offline dir isn't listed, but its move continues after the repair. */
void dir_move_missing(struct moves *all, struct move *mv)
{
	const struct broker *br = cluster_broker_find(all->cl, mv->broker);
	const struct disks *ds = br ? br->disks : NULL;
	const struct disk_dir *to = disks_dir(ds, mv->to_dir);
	const struct disk_replica *current = disks_replica(ds, mv->topic, mv->partition, false);

	mv->offset_lag = -1;
	if (is_unassigned(all->cl, (struct replica_name){ mv->topic, mv->partition, mv->broker }))
		move_found(all, mv, MOVE_REMOVED);
	else if (!current || (to && to->error))
		follow(all, mv, ds && disks_offline(ds) > 0);
	else
		move_found(all, mv, &ds->dirs[current->dir] == to ? MOVE_DONE : MOVE_CANCELLED);
}
