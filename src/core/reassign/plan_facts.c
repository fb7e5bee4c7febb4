/* SPDX-License-Identifier: Apache-2.0 */
/* Derives the facts that plans need from the cluster. */
#include "core/reassign/plan_facts.h"

#include <string.h>

#include "base/str.h"
#include "core/pattern/pattern.h"
#include "core/throttles/lag_limit.h"

/* 255, less "-", and ".<32 hex digits>-future" (Kafka's Log.logFutureDirName). */
enum { FUTURE_NAME_MAX = 214 };

enum old_copy plan_old_copy(const struct cluster *cl, const struct topic *tp,
	const struct partition *pt, int32_t broker)
{
	const struct disk_replica *log;

	/* A KRaft broker sets an old copy aside when it starts. */
	if (ids_has(pt->ids, pt->n_replicas, broker) || behaviour_of(cl)->sets_old_copies_aside)
		return OLD_COPY_NONE;
	log = cluster_disk_replica(cl, broker, tp->name, pt->id, false, NULL);
	if (!log)
		return OLD_COPY_NONE;
	if (!identity_is_known(&tp->identity))
		return OLD_COPY_UNKNOWN;
	if (log->origin == disk_origin(&tp->identity) ||
		(cl->runs.saw &&
			cl->runs.saw(cl->runs.ctx,
				(struct replica_name){ tp->name, pt->id, broker }, &tp->identity)))
		return OLD_COPY_OF_TOPIC;
	return OLD_COPY_UNKNOWN;
}

int32_t plan_deletion_blocker(const struct cluster *cl, const struct topic *tp)
{
	for (const struct partition *pt = tp->parts; pt && pt < tp->parts + tp->n_parts; pt++)
		for (size_t i = 0; i < pt->n_replicas; i++)
			if (cluster_broker_alive(cl, pt->ids[i]) == KNOW_ABSENT)
				return pt->ids[i];
	return BROKER_NONE;
}

struct plan_settings plan_settings_for(const struct plan *plan, struct plan_settings given)
{
	if (!given.is_throttle_given && given.throttle == 0 && given.within == 0)
		given.throttle = plan->throttle;
	if (!given.is_dir_throttle_given && given.dir_throttle == 0)
		given.dir_throttle = plan->dir_throttle;
	return given;
}

bool plan_read_pacing(const char *timetable, const char *give_way, struct err *err)
{
	struct timetable tt;
	struct lag_limit limit;

	if (!timetable_read(&tt, timetable, 0, err) || !lag_limit_read(&limit, give_way, err))
		return false;
	lag_limit_fini(&limit);
	return true;
}

bool plan_check_pacing(const struct plan_settings *settings, struct err *err)
{
	struct timetable tt;

	if (!plan_read_pacing(settings->timetable, settings->give_way, err))
		return false;
	if (settings->zone && !timetable_set_zone(&tt, settings->zone))
		return err_set(err, ERR_FORMAT, "the time zone is invalid");
	return settings->throttle > 0 || !plan_is_paced(settings) ||
		err_set(err, ERR_USAGE, "%s needs a throttle, such as 50MB",
			settings->timetable ? "a timetable" : "giving way");
}

struct timetable plan_timetable(const struct plan_settings *settings, wall_ms now)
{
	struct timetable tt;

	timetable_read(&tt, settings->timetable, settings->throttle, NULL);
	if (tt.n > 0 && settings->zone) {
		timetable_set_zone(&tt, settings->zone);
	} else if (tt.n > 0 && now.ms) {
		struct arena *ar = arena_new(0);

		timetable_set_zone(&tt, timetable_local_zone(now, ar));
		arena_free(&ar);
	}
	return tt;
}

struct pattern *plan_accepted_new(const struct plan_settings *settings)
{
	return settings->accept ? pattern_new(settings->accept, NULL) : NULL;
}

int plan_fill_percent(const struct plan_facts *fa)
{
	return fa->settings.fill_percent ? fa->settings.fill_percent : PLAN_FILL_PERCENT;
}

struct volume plan_volume(const struct plan_facts *fa, int32_t broker, const struct disk_dir *dir)
{
	struct volume vo = { dir->size_bytes,
		dir_size_of(fa->settings.sizes, fa->settings.n_sizes, broker, dir->path), -1 };
	struct disk_space space = disk_space_of(dir, vo.total);
	int percent = plan_fill_percent(fa);

	if (space.total == dir->total_bytes && space.usable == dir->usable_bytes && space.total > 0)
		vo = (struct volume){ space.total - space.usable, space.total, -1 };
	if (vo.total >= 0)
		vo.limit = vo.total / 100 * percent + vo.total % 100 * percent / 100;
	return vo;
}

static int volume_of(const struct plan_facts *fa, int32_t broker, const struct disk_dir *dir)
{
	return disk_volume_of(
		dir, dir_size_of(fa->settings.sizes, fa->settings.n_sizes, broker, dir->path));
}

bool plan_dirs_share_space(const struct plan_facts *fa, int32_t broker, const struct disk_dir *a,
	const struct disk_dir *b)
{
	if (a == b)
		return true;
	if (a->volume == 0 || a->volume != b->volume)
		return false;
	return volume_of(fa, broker, a) != 0 && volume_of(fa, broker, b) != 0;
}

int64_t plan_partition_bytes(
	const struct cluster *cl, const struct topic *tp, const struct partition *pt)
{
	int64_t most = cluster_replica_size(cl, pt->leader, tp->name, pt->id);

	if (most >= 0)
		return most;
	for (size_t i = 0; i < pt->n_replicas; i++) {
		int64_t bytes = cluster_replica_size(cl, pt->ids[i], tp->name, pt->id);

		most = bytes > most ? bytes : most;
	}
	return most;
}

bool plan_can_name_dir(const char *topic, int32_t partition)
{
	size_t length = strlen(topic) + 1;

	for (; partition >= 10; partition /= 10)
		length++;
	return length <= FUTURE_NAME_MAX;
}

bool plan_entry_is_outdated(const struct plan_entry *entry, const struct partition *pt)
{
	return pt && entry->from && !partition_heads_for(pt, entry->from, entry->n_from) &&
		!partition_heads_for(pt, entry->replicas, entry->n_replicas);
}

bool plan_entry_demotes(
	const struct plan_entry *entry, const struct partition *pt, const struct ids *demoted)
{
	return ids_has(demoted->v, demoted->n, pt->leader) &&
		!ids_has(demoted->v, demoted->n, entry->replicas[0]) &&
		ids_has(pt->isr, pt->n_isr, entry->replicas[0]);
}

void plan_set_with_any_dirs(
	struct plan *plan, struct plan_entry entry, const int32_t *present, size_t n)
{
	const char *dirs[REPLICAS_MAX];

	for (size_t i = 0; i < entry.n_replicas; i++)
		dirs[i] = ids_has(present, n, entry.replicas[i]) ? plan_dir(&entry, i) : NULL;
	entry.dirs = dirs;
	plan_set(plan, &entry);
}

void plan_use_any_dirs(struct plan *plan, const struct cluster *cl)
{
	for (size_t at = 0; at < plan->n; at++) {
		const struct plan_entry *entry = &plan->v[at];
		const struct partition *pt =
			cluster_partition_find(cl, entry->topic, entry->partition);

		if (pt && entry->dirs)
			plan_set_with_any_dirs(plan, *entry, pt->ids, pt->n_replicas);
	}
}

struct ids plan_unknown_racks(const struct cluster *cl)
{
	struct ids unknown = { 0 };

	for (size_t i = 0; i < cl->n_brokers; i++)
		if (cl->brokers[i]->up && !cl->brokers[i]->has_info)
			ids_push(&unknown, cl->brokers[i]->id);
	return unknown;
}

const char *plan_rack(const struct broker *br)
{
	return br && br->has_info && br->info.rack && br->info.rack[0] ? br->info.rack : NULL;
}

size_t plan_broker_index(const struct cluster *cl, int32_t id)
{
	size_t at = cluster_broker_place(cl, id);

	return at < cl->n_brokers && cl->brokers[at]->id == id ? at : cl->n_brokers;
}
