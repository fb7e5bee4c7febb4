/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What view models say of log dirs beyond their fields (core/cluster/disks.h). Texts live in `ar`; paths and reasons come from
 * outside and may be hostile.
 * Thread: UI thread; pure.
 */
#ifndef VIEW_TEXT_DISK_TEXT_H
#define VIEW_TEXT_DISK_TEXT_H

#include <stddef.h>

#include "core/cluster/cluster.h"

struct arena;

/* Why the log dirs of a broker are not known, or not as they are now: a sentence without a full stop. NULL: they are. */
const char *broker_disks_why(const struct cluster *cl, const struct broker *br, struct arena *ar);
/* The last report; NULL if there is none, or the broker is down or refused the last request. */
const struct disks *broker_current_disks(const struct cluster *cl, const struct broker *br);
/* They are known from before, and by now it can't be asked. */
bool broker_disks_are_old(const struct cluster *cl, const struct broker *br);

/* The end of its path that tells it from the broker's other dirs, without what all of them end in: "d1" of /data/d1; "d1" of
 * /data/d1/kafka beside /data/d2/kafka, and "d1/kafka" where there is /data/d2/other as well. */
const char *disk_dir_label(const struct disks *ds, size_t dir, struct arena *ar);
/* Shortens a label so that it differs from the broker's other labels. `ds` may be NULL. */
const char *disk_label_cut(const struct disks *ds, const char *label, size_t columns, bool ascii, struct arena *ar);
/* The width of the longest label; 0 if `ds` is NULL. */
size_t disks_label_columns(const struct disks *ds, struct arena *ar);
/* "offline", "error", "online" */
const char *disk_dir_word(const struct disk_dir *dir);
/* Thousandths of the volume that are used, by whomever; -1 unknown. 1000 only when it is full. */
int disk_dir_used(const struct disk_dir *dir);
enum { DISK_FULL = 900 }; /* from this use on, a volume is marked as a problem */

/* Percent of the bytes of `current` that its future replica has, 99 at most. 100 when it has caught up (lag 0), whatever its size: a copy
 * of a compacted log can be smaller than the log. -1: unknown. */
int disk_future_percent(const struct disk_replica *current, const struct disk_replica *future);

#endif
