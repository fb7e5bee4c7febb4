/* SPDX-License-Identifier: Apache-2.0 */
/* Brokers: logs, disks and throttled copies. Source: ReplicaManager and LogManager, 2.5 to 3.9. */
#include <stdlib.h>
#include <sys/param.h>

#include "base/mem.h"
#include "tests/sim/runs/world.h"

enum { SESSION_MS = 6000, FULL_SPEED = 50 * MB, TICKS = SECOND / TICK };
enum { UNKNOWN_PARTITION = 3, NO_REPLICA = 9, STORAGE_ERROR = 56, NO_SUCH_DIR = 57 };

const char *const dir_paths[DIRS + 1] = { NULL, "/d1", "/d2" };

static bool is_hosted(const struct sim_part *pt, int32_t id)
{
	return ids_has(pt->replicas.v, pt->replicas.n, id);
}

bool has_offline_dir(const struct sim_broker *br)
{
	return br->dirs[1].is_offline || br->dirs[2].is_offline;
}

bool replica_is_online(const struct world *w, const struct sim_part *pt, int32_t id)
{
	int dir = pt->logs[id].dir;

	return dir && w->brokers[id].is_running && !w->brokers[id].dirs[dir].is_offline;
}

int64_t dir_used(struct world *w, int32_t id, int dir)
{
	int64_t used = w->brokers[id].dirs[dir].other_bytes;

	EACH_PART (w, pt) {
		used += pt->logs[id].dir == dir ? pt->logs[id].bytes : 0;
		used += pt->logs[id].future_dir == dir ? pt->logs[id].future_bytes : 0;
	}
	return used;
}

int64_t broker_rate(const struct world *w, int32_t id, enum throttle_setting setting)
{
	const char *text = w->brokers[id].applied[setting];

	return text && !w->ignores_rates ? strtoll(text, NULL, 10) : INT64_MAX;
}

void broker_kill(struct world *w, int32_t id)
{
	if (!w->brokers[id].is_running)
		return;
	trace(w, "broker %d dies", id);
	w->brokers[id].is_running = false;
	w->brokers[id].died_at = w->now;
	w->were_brokers_lost = true;
}

static void expire_session(struct world *w, int32_t id)
{
	w->brokers[id].is_registered = false;
	publish_broker(w, id);
	if (w->controller == id)
		controller_resign(w);
}

void broker_start(struct world *w, int32_t id)
{
	struct sim_broker *br = &w->brokers[id];

	if (br->is_running)
		return;
	expire_session(w, id);
	controller_tick(w);
	br->is_running = br->is_registered = true;
	br->dirs[1].is_offline = br->dirs[2].is_offline = false;
	EACH_PART (w, pt) {
		pt->logs[id].remembered_dir = 0;
		pt->logs[id].is_stalled = pt->logs[id].lacks_retention = false;
	}
	configs_load(w, id);
	publish_broker(w, id);
}

void broker_fail_dir(struct world *w, int32_t id, int dir)
{
	struct sim_broker *br = &w->brokers[id];

	trace(w, "broker %d: %s fails", id, dir_paths[dir]);
	br->dirs[dir].is_offline = true;
	w->were_brokers_lost = true;
	if (br->dirs[1].is_offline && br->dirs[2].is_offline)
		broker_kill(w, id);
}

static void drop_future(struct sim_log *log)
{
	log->future_dir = 0;
	log->future_bytes = 0;
	log->is_stalled = false;
}

/* ReplicaManager.alterReplicaLogDirs, in its order. */
int16_t broker_move_log(struct world *w, int32_t id, struct sim_part *pt, const char *path)
{
	const struct sim_broker *br = &w->brokers[id];
	struct sim_log *log = &pt->logs[id];
	int dir = DIRS;

	while (dir && !str_same(path, dir_paths[dir]))
		dir--;
	if (!dir)
		return NO_SUCH_DIR;
	if (br->dirs[dir].is_offline || (is_hosted(pt, id) && br->dirs[log->dir].is_offline))
		return STORAGE_ERROR;
	if (log->future_dir && log->future_dir != dir && !br->dirs[log->future_dir].is_offline) {
		check_discarded(w, pt, id);
		drop_future(log);
		log->lacks_retention = true; /* KAFKA-15082 */
	}
	if (log->dir != dir && log->future_dir != dir)
		log->remembered_dir = dir;
	if (!is_hosted(pt, id) || !log->dir)
		return pt->replicas.n ? NO_REPLICA : UNKNOWN_PARTITION;
	if (log->dir == dir || log->future_dir == dir)
		return 0;
	if (has_offline_dir(br))
		return STORAGE_ERROR;
	log->future_dir = dir;
	log->remembered_dir = 0;
	if (pt == w->parts)
		world_reach(w, pt->owner, AT_DIR_ACCEPTED);
	return 0;
}

/* The remembered dir, or else the live dir with the fewest partitions. */
static void create_log(struct world *w, struct sim_part *pt, int32_t id)
{
	const struct sim_broker *br = &w->brokers[id];
	int dir = pt->logs[id].remembered_dir, count[DIRS + 1] = { 0 };

	if (br->dirs[dir].is_offline || (has_offline_dir(br) && w->version < KAFKA_VERSION(2, 7)))
		return;
	EACH_PART (w, other)
		count[other->logs[id].dir]++;
	if (!dir && has_offline_dir(br))
		dir = br->dirs[1].is_offline ? 2 : 1;
	pt->logs[id].dir = dir ? dir : count[2] < count[1] ? 2 : 1;
	pt->logs[id].remembered_dir = 0;
}

static bool can_fetch(const struct world *w, const struct sim_part *pt, int32_t id)
{
	return replica_is_online(w, pt, id) && is_hosted(pt, id) &&
		replica_is_online(w, pt, pt->leader);
}

static int64_t follower_quota(const struct world *w, int32_t id)
{
	int64_t rate = MIN(broker_rate(w, id, THROTTLE_FOLLOWER_RATE), FULL_SPEED);

	rate += rate * w->overshoot_percent / 100;
	return w->defect == DOUBLES_RATE ? 2 * rate : w->defect == HALVES_RATE ? rate / 2 : rate;
}

int64_t broker_copy(struct world *w, struct sim_part *pt, int32_t id, int64_t most)
{
	struct sim_log *log = &pt->logs[id];
	int64_t bytes = MIN(most, pt->bytes - log->bytes);

	log->bytes += bytes;
	if (pt->adding & BIT(id) && !log->was_in_sync) {
		check_copy(w, pt, id, bytes);
		pt->unlisted_bytes += log->is_listed ? 0 : bytes;
		if (pt == w->parts && log->bytes > pt->bytes / 3)
			world_reach(w, pt->owner, AT_COPYING);
	}
	return bytes;
}

/* A listed replica in the ISR is never delayed, but its bytes count against the rate. */
static void fetch(struct world *w, int32_t id)
{
	struct sim_part *copies[PARTS];
	int64_t quota = follower_quota(w, id), n = 0, n_listed = 0;

	EACH_PART (w, pt) {
		if (pt->adding & BIT(id) && !pt->logs[id].dir)
			create_log(w, pt, id);
		if (!pt->logs[id].dir || !can_fetch(w, pt, id))
			continue;
		if (pt->isr & BIT(id)) {
			pt->logs[id].bytes = pt->bytes;
			quota -= pt->logs[id].is_listed && pt->leader != id ? pt->writes : 0;
		} else {
			copies[n++] = pt;
			n_listed += pt->logs[id].is_listed;
		}
	}
	if (w->now < w->copies_from && (!w->stalled_target || w->stalled_target == id))
		return;
	if (w->copy_speed)
		quota = MIN(quota, n_listed * w->copy_speed);
	for (int64_t i = 0; i < n; i++) {
		if (!copies[i]->logs[id].is_listed)
			broker_copy(w, copies[i], id, FULL_SPEED / n / TICKS);
		else if (!w->has_bursts)
			broker_copy(w, copies[i], id, MAX(quota / n_listed, FLOOR_RATE) / TICKS);
	}
	if (w->has_bursts)
		quota_fetch(w, id, copies, n);
}

/* One partition at a time, so the others stay at 0 bytes. */
static void copy_between_dirs(struct world *w, int32_t id)
{
	EACH_PART (w, pt) {
		struct sim_log *log = &pt->logs[id];
		int64_t bytes;

		if (!log->future_dir || log->is_stalled || !replica_is_online(w, pt, id) ||
			!is_hosted(pt, id) || w->brokers[id].dirs[log->future_dir].is_offline)
			continue;
		bytes = MIN(broker_rate(w, id, THROTTLE_DIR_RATE), FULL_SPEED) / TICKS;
		bytes = MIN(bytes, log->bytes - log->future_bytes);
		log->future_bytes += bytes;
		check_dir_copy(w, pt, id, bytes);
		if (pt == w->parts && log->future_bytes > log->bytes / 3)
			world_reach(w, pt->owner, AT_DIR_COPYING);
		if (log->future_bytes == log->bytes) {
			log->dir = log->future_dir;
			drop_future(log);
			trace(w, "broker %d: %s is now in %s", id, pt->name, dir_paths[log->dir]);
		}
		return;
	}
}

void brokers_tick(struct world *w)
{
	EACH_PART (w, pt)
		if (pt->writes && replica_is_online(w, pt, pt->leader))
			pt->bytes += pt->writes / TICKS;
	EACH_BROKER (w, id) {
		const struct sim_broker *br = &w->brokers[id];

		if (br->is_running) {
			configs_tick(w, id);
			fetch(w, id);
			copy_between_dirs(w, id);
		} else if (br->is_registered && w->now >= br->died_at + SESSION_MS) {
			expire_session(w, id);
		}
	}
}
