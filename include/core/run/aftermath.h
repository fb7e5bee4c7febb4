/* SPDX-License-Identifier: Apache-2.0 */
/* What a run leaves behind: partitions that it couldn't move, and throttles. Pure. */
#ifndef CORE_RUN_AFTERMATH_H
#define CORE_RUN_AFTERMATH_H

#include "core/run/run_list.h"

struct throttle;

/* The partition has ended before its target, and no person has ordered that. */
bool run_part_has_failed(const struct run *run, const struct run_part *part);
/* Its move is cancelled, but the replicas aren't in their original order. */
bool run_part_lacks_order(const struct run_part *part, const struct cluster *cl);
/* No later run and no other tool has done what the run was to do with the partition. */
bool run_part_is_unmoved(const struct run_part *part, const struct cluster *cl, struct arena *ar);
/* The run has ended with a failed partition, and no person has closed it since. */
bool run_has_open_failure(const struct run *run);
/* The end of the latest run that has set this throttle; {0}: none has. `runs` may be NULL. */
wall_ms run_list_throttle_left_at(const struct run_list *runs, const struct throttle *to);

#endif
