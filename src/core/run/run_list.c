/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the run that is responsible for a partition. */
#include "core/run/run_list.h"

const struct run_entry *run_list_owner(
	const struct run_list *list, const char *topic, int32_t partition)
{
	const struct run_entry *later = NULL;

	for (size_t i = 0; list != NULL && i < list->n; i++) {
		const struct run *run = list->v[i].run;
		const struct run_part *part = NULL;

		if (run != NULL && run->ended_at.ms == 0)
			part = run_find(run, topic, partition);
		if (part == NULL || part->state >= PART_DONE)
			continue;
		if (part->state != PART_WAITING)
			return &list->v[i];
		later = later != NULL ? later : &list->v[i];
	}
	return later;
}
