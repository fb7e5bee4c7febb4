/* SPDX-License-Identifier: Apache-2.0 */
/* The rule for a log dir that is full, or soon will be (doc/disks.md). Pure. */
#ifndef CORE_RATES_FULL_DIRS_H
#define CORE_RATES_FULL_DIRS_H

#include "core/cluster/cluster.h"

struct arena;
struct need_list;

/* No alarm lasts while the log dir has more time than this. */
enum { DIR_ALARM_HORIZON_MS = 90 * 60 * 1000 };

/* DIR_FINE also if the size is unknown, the log dir has failed, or its broker is down. */
enum dir_level dir_full_level(const struct broker *br, const struct disk_dir *dir);
/* Of a log dir with a level: "full in 12m", "97 % full" or "too small for its copies". */
const char *dir_full_state(const struct disk_dir *dir, struct arena *ar);
/* Below 0: `a` is more urgent. */
int dir_urgency_cmp(const struct disk_dir *a, const struct disk_dir *b);

struct full_dirs {
	size_t n;
	const struct broker *broker; /* of the most urgent */
	const struct disk_dir *dir;
	bool has_unknown;   /* the size of a live broker's log dir */
	bool needs_samples; /* a log dir grows fast enough for an alarm by time */
	bool has_short, lacks_dates;
};

struct full_dirs full_dirs_of(const struct cluster *cl);

/* Without retention, the log dir would be full within DIR_ALARM_HORIZON_MS. */
bool dir_is_short(const struct disk_dir *dir);
/* The same at another rate. */
bool dir_fills_within_horizon(const struct disk_dir *dir, double per_s);
/* What a process that watches must read for the alarm, whatever it shows. */
void full_dirs_add_needs(const struct cluster *cl, struct need_list *needs);
/* The broker's log dirs need frequent polls, also in a large and quiet cluster. */
bool broker_is_nearly_full(const struct broker *br);

/* At its last report without an error, the log dir was full or about to be. */
bool dir_was_full(const struct disk_dir *dir);
/* The broker has offline log dirs, and all of them were full. `br` may be NULL. */
bool broker_ran_out_of_space(const struct broker *br);

/* The time until a log dir is full. A copy counts by the bytes that it still needs. */
struct dir_outlook {
	dur_ms left;                    /* at the present rates */
	dur_ms by_sample[DISK_SAMPLES]; /* at the rates of each single sample, soonest first */
	int n_samples;
	bool overflows; /* the copies alone don't fit */
};

/* For the forecast. `outlook` is NULL if the log dir has plenty of time. */
struct dir_alarm dir_alarm_of(
	const struct cluster *cl, const struct disk_dir *dir, const struct dir_outlook *outlook);

#endif
