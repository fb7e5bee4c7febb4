/* SPDX-License-Identifier: Apache-2.0 */
/* Gives each log dir its level. A level ends later than it begins, so that it doesn't flap. */
#include "core/rates/full_dirs.h"

#include "base/mem.h"
#include "base/str.h"
#include "core/needs/need.h"

enum { MINUTE_MS = 60000, HOUR_MS = 60 * MINUTE_MS, IMMINENT_MS = 2 * MINUTE_MS };
/* One burst of writes can span two samples. */
enum { SAMPLES_TO_BEGIN = 3, SAMPLES_TO_LAST = 2 };

static const struct {
	int percent;
	int begins, lasts; /* with this time left */
} limits[] = {
	[DIR_WARNING] = { .percent = 95, .begins = HOUR_MS, .lasts = DIR_ALARM_HORIZON_MS },
	[DIR_CRITICAL] = { .percent = 99, .begins = 15 * MINUTE_MS, .lasts = 22 * MINUTE_MS },
};

/* ---- the rule ---- */

static enum dir_level level_by_use(struct dir_percents given, int percent, enum dir_level before)
{
	for (enum dir_level level = DIR_CRITICAL; level > DIR_FINE; level--) {
		int from = given.of[level] > 0 ? given.of[level] : limits[level].percent;
		bool lasts = before >= level && percent >= from - 1;

		if (lasts || percent >= from)
			return level;
	}
	return DIR_FINE;
}

/* The time that `n` samples confirm, or all if there are fewer. */
static dur_ms confirmed_time(const struct dir_outlook *outlook, int n)
{
	if (n > outlook->n_samples)
		n = outlook->n_samples;
	return outlook->by_sample[n - 1];
}

static enum dir_level level_by_time(const struct dir_outlook *outlook, enum dir_level before)
{
	if (outlook->overflows)
		return DIR_CRITICAL;
	if (outlook->n_samples < SAMPLES_TO_LAST)
		return DIR_FINE;
	dur_ms certain = dur_longer(outlook->left, confirmed_time(outlook, SAMPLES_TO_BEGIN));
	bool may_begin = outlook->n_samples >= SAMPLES_TO_BEGIN;
	dur_ms possible = confirmed_time(outlook, SAMPLES_TO_LAST);

	for (enum dir_level level = DIR_CRITICAL; level > DIR_FINE; level--) {
		bool lasts = before >= level && possible <= limits[level].lasts;

		if (lasts || (may_begin && certain <= limits[level].begins))
			return level;
	}
	return DIR_FINE;
}

struct dir_alarm dir_alarm_of(
	const struct cluster *cl, const struct disk_dir *dir, const struct dir_outlook *outlook)
{
	struct disk_space space = disk_dir_space(dir);
	struct dir_alarm alarm = { 0 };

	/* Redpanda lists remote storage as a log dir. */
	if (dir->error || space.total <= 0 || str_starts(dir->path, "remote://"))
		return alarm;
	if (space.usable < space.total)
		alarm.percent = disk_percent(space.total - space.usable, space.total);
	alarm.by_use = level_by_use(cl->dir_percents, alarm.percent, dir->last_alarm.by_use);
	if (outlook)
		alarm.by_time = level_by_time(outlook, dir->last_alarm.by_time);
	if (alarm.by_time == DIR_FINE)
		return alarm;
	alarm.overflows = outlook->overflows;
	alarm.left = outlook->left;
	if (!alarm.overflows && alarm.left > limits[alarm.by_time].lasts) /* writes pause */
		alarm.left = confirmed_time(outlook, SAMPLES_TO_LAST);
	return alarm;
}

/* ---- its readers ---- */

static enum dir_level level_of(const struct dir_alarm *alarm)
{
	return alarm->by_use > alarm->by_time ? alarm->by_use : alarm->by_time;
}

static bool has_current_disks(const struct broker *br)
{
	return br->up && br->disks && !br->disks->broker_returned.ms;
}

enum dir_level dir_full_level(const struct broker *br, const struct disk_dir *dir)
{
	return has_current_disks(br) ? level_of(&dir->alarm) : DIR_FINE;
}

const char *dir_full_state(const struct disk_dir *dir, struct arena *ar)
{
	const struct dir_alarm *alarm = &dir->alarm;

	if (alarm->by_use > alarm->by_time || alarm->percent >= 100)
		return arena_printf(ar, "%d %% full", alarm->percent);
	if (alarm->overflows)
		return "too small for its copies";
	if (alarm->left < MINUTE_MS)
		return "full in <1m";
	if (alarm->left < HOUR_MS)
		return arena_printf(ar, "full in %s", UNITS_AGE(alarm->left));
	return arena_printf(ar, "full in %s", UNITS_DUR(alarm->left));
}

int dir_urgency_cmp(const struct disk_dir *a, const struct disk_dir *b)
{
	const struct dir_alarm *x = &a->alarm, *y = &b->alarm;

	if (level_of(x) != level_of(y))
		return (int)level_of(y) - (int)level_of(x);
	if (x->by_time != y->by_time)
		return (int)y->by_time - (int)x->by_time;
	if (x->left / MINUTE_MS != y->left / MINUTE_MS)
		return x->left < y->left ? -1 : 1;
	return y->percent - x->percent;
}

bool dir_fills_within_horizon(const struct disk_dir *dir, double per_s)
{
	int64_t room = disk_dir_space(dir).usable;

	return room >= 0 && per_s * DIR_ALARM_HORIZON_MS / 1000 > (double)room;
}

bool dir_is_short(const struct disk_dir *dir)
{
	return dir_fills_within_horizon(dir, dir->volume_written_per_s);
}

static bool may_fill_soon(const struct disk_dir *dir)
{
	if (dir->until_full < 0)
		return dir_fills_within_horizon(dir, dir->volume_growth_per_s);
	return dir->may_fill && dir->until_full <= DIR_ALARM_HORIZON_MS;
}

bool broker_is_nearly_full(const struct broker *br)
{
	/* Until a second report gives a rate, even half a disk may last only minutes. */
	enum { NEARLY_FULL_PERCENT = 85, UNMEASURED_PERCENT = 50 };

	for (size_t i = 0; has_current_disks(br) && i < br->disks->n_dirs; i++) {
		const struct disk_dir *dir = &br->disks->dirs[i];
		int percent = br->disks->n_samples > 0 ? NEARLY_FULL_PERCENT : UNMEASURED_PERCENT;

		if (dir->alarm.percent >= percent || level_of(&dir->alarm) != DIR_FINE ||
			may_fill_soon(dir))
			return true;
	}
	return false;
}

struct full_dirs full_dirs_of(const struct cluster *cl)
{
	struct full_dirs full = { 0 };

	for (size_t i = 0; i < cl->n_brokers; i++) {
		const struct broker *br = cl->brokers[i];

		full.has_unknown |= br->up && !has_current_disks(br);
		for (size_t k = 0; has_current_disks(br) && k < br->disks->n_dirs; k++) {
			const struct disk_dir *dir = &br->disks->dirs[k];

			full.has_unknown |= dir->error || disk_dir_space(dir).total <= 0;
			full.needs_samples |= may_fill_soon(dir);
			full.has_short |= dir_is_short(dir);
			full.lacks_dates |= dir->lacks_dates;
			if (dir_full_level(br, dir) == DIR_FINE)
				continue;
			full.n++;
			if (!full.dir || dir_urgency_cmp(dir, full.dir) < 0) {
				full.broker = br;
				full.dir = dir;
			}
		}
	}
	return full;
}

void full_dirs_add_needs(const struct cluster *cl, struct need_list *needs)
{
	struct full_dirs full = full_dirs_of(cl);
	struct need need = { .facts = NEED_FILLING, .every = TRAFFIC_OFF_VIEW_MS };

	if (full.needs_samples || full.lacks_dates)
		need.every = TRAFFIC_ON_VIEW_MS;
	if (full.needs_samples)
		need.facts |= NEED_RATES;
	if (full.has_short)
		need_add(needs, need);
}

bool dir_was_full(const struct disk_dir *dir)
{
	const struct dir_alarm *alarm = disk_dir_latest_alarm(dir);
	bool was_imminent = alarm->by_time == DIR_CRITICAL && alarm->left <= IMMINENT_MS;

	return alarm->by_use != DIR_FINE || was_imminent;
}

bool broker_ran_out_of_space(const struct broker *br)
{
	size_t n = 0;

	for (size_t i = 0; br && br->disks && i < br->disks->n_dirs; i++)
		n += disk_dir_is_offline(&br->disks->dirs[i]) && dir_was_full(&br->disks->dirs[i]);
	return n > 0 && n == disks_offline(br->disks);
}
