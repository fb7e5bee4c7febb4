/* SPDX-License-Identifier: Apache-2.0 */
/* Records in the run that it waits at a limit which only a person can lift. */
#include "core/run/driver/drive.h"

enum {
	FREED_WITHIN_MS = 90000, /* a broker deletes a moved replica after a minute */
	REFUSED_FOR_MS = 60000,  /* a broker that restarts is unreachable for a while */
	ORDER_REFUSED_FOR_MS = 10000
};

static bool may_free_space(const struct driver *dr, int32_t broker)
{
	for (size_t i = 0; i < dr->run->n_parts; i++) {
		const struct run_part *part = &dr->run->parts[i];

		if (part->state != PART_DONE || dr->wall.ms - part->ended_at.ms > FREED_WITHIN_MS)
			continue;
		bool has_left = !plan_entry_has(&part->target, broker) || part->dirs_sent_at.ms;

		if (has_left && plan_entry_has(&part->original, broker))
			return true;
	}
	return false;
}

/* While other partitions move, the run advances, and they can free the space. */
static bool waits_for_space(const struct driver *dr)
{
	return dr->may_start && dr->lacks_room && dr->n_tasks == 0 &&
		!may_free_space(dr, dr->full_broker);
}

/* During a retry, lacks_throttle is false. Only its success ends the limit. */
static bool is_throttle_refused(const struct driver *dr)
{
	dur_ms patience = dr->run->has_open_order ? ORDER_REFUSED_FOR_MS : REFUSED_FOR_MS;

	if (!dr->unthrottled_since.ms || !drive_is_past(dr, dr->unthrottled_since, patience))
		return false;
	return dr->status.lacks_throttle || dr->run->limit == LIMIT_THROTTLE_REFUSED;
}

static enum run_limit limit_of(const struct driver *dr)
{
	const struct run *run = dr->run;
	bool is_halted = run->mode == RUN_PAUSED || run->mode == RUN_STOPPING;
	bool has_more = run->mode == RUN_ACTIVE && run->by_state[PART_WAITING] > 0;

	if (dr->status.phase == DRIVER_LEFT_OPEN)
		return LIMIT_THROTTLE_REMAINS;
	if (dr->status.has_full_dir || (run->limit == LIMIT_FULL_DISK && is_halted))
		return LIMIT_FULL_DISK;
	if (has_more && run->is_unconfirmed)
		return LIMIT_UNCONFIRMED;
	if (has_more && run->is_throttle_broken)
		return LIMIT_THROTTLE_BROKEN;
	if (is_throttle_refused(dr))
		return LIMIT_THROTTLE_REFUSED;
	return waits_for_space(dr) ? LIMIT_FILL : LIMIT_NONE;
}

void limits_record(struct driver *dr)
{
	if (dr->status.lacks_throttle)
		dr->unthrottled_since = mono_earliest(dr->unthrottled_since, dr->now);
	else if (dr->status.is_settled)
		dr->unthrottled_since.ms = 0;
	enum run_limit limit = limit_of(dr);

	if (limit == dr->run->limit)
		return;
	dr->run->limit = limit;
	dr->run->gen++;
}
