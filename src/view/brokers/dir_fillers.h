/* SPDX-License-Identifier: Apache-2.0 */
/* What fills a log dir: its growth by topic, and where retention will hold it. */
#ifndef VIEW_BROKERS_DIR_FILLERS_H
#define VIEW_BROKERS_DIR_FILLERS_H

#include "view/list/rate_fields.h"

/* The rates of a few seconds say nothing about a later time. */
enum { HORIZON_DAYS = 30 };
#define HORIZON_MS (HORIZON_DAYS * INT64_C(86400000))

static inline bool is_within_horizon(dur_ms until_full)
{
	return until_full >= 0 && until_full <= HORIZON_MS;
}

struct dir_filler {
	const char *topic;
	double per_s;
	double lasting_per_s; /* the mean growth until the log dir is full, or else `per_s` */
	int64_t size, peak;   /* of its replicas in the log dir; `peak` as of retention_peak */
};

/* Those that add most come first. They live as long as the broker's report, in view->kept. */
struct dir_fillers {
	struct dir_filler *v;
	size_t n;
	struct dir_filler **by_name;
};

struct dir_fillers dir_fillers_of(
	const struct view *view, const struct broker *br, const struct disk_dir *dir);
/* The topic's place, or `n`. */
size_t dir_filler_rank(const struct dir_fillers *all, const char *topic);
void dir_fillers_describe(struct view *view, const struct dir_fillers *all, const struct broker *br,
	const struct disk_dir *dir);
/* The size at which retention will hold the replica. Absent if it doesn't grow. */
struct value replica_peak_value(const struct item *it, const struct disk_replica *re);
/* `used` is the result of disk_dir_used. */
struct cell dir_meter(int used, int columns, struct arena *ar);

#endif
