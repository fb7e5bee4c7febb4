/* SPDX-License-Identifier: Apache-2.0 */
/* Names a run, and finds the run that is responsible for a partition. */
#include "core/run/run_list.h"

#include <string.h>

#include "base/str.h"

size_t run_name_length(const char *id)
{
	size_t len = strlen(id), stamp = strlen("-20260102-030405");

	return len > stamp && str_starts(id + len - stamp, "-2") ? len - stamp : len;
}

bool run_entry_has_driver(const struct run_entry *entry)
{
	if (entry->run == NULL || entry->run->ended_at.ms != 0)
		return false;
	return entry->held != HELD_BY_NONE;
}

const struct driver_status *run_entry_status(const struct run_entry *entry)
{
	return entry->posted ? entry->posted : entry->status;
}

bool run_entry_has_blocker(const struct run_entry *entry)
{
	const struct driver_status *status = run_entry_status(entry);

	if (status)
		return status->blocker != NULL;
	return run_noted_blocker(entry->run) != NULL;
}

const char *run_entry_failure(const struct run_entry *entry)
{
	const struct driver_status *status = run_entry_status(entry);

	return status && status->has_failed ? status->blocker : NULL;
}

const char *run_entry_stuck_text(const struct run_entry *entry)
{
	const struct driver_status *status = run_entry_status(entry);

	if (!status || !run_entry_has_driver(entry) || run_entry_allows_takeover(entry))
		return NULL;
	return status->stuck;
}

bool run_entry_allows_takeover(const struct run_entry *entry)
{
	return entry->is_stalled || (entry->posted && entry->posted->cannot_act);
}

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
