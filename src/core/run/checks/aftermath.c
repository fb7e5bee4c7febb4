/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the failed partitions and the throttles of a run that has ended. */
#include "core/run/aftermath.h"

#include "core/run/part.h"
#include "core/run/run_check.h"
#include "core/throttles/throttle_advice.h"

/* ---- partitions ---- */

bool run_part_has_failed(const struct run *run, const struct run_part *part)
{
	if (part->state == PART_FAILED || part->state == PART_REFUSED)
		return true;
	if (part->state != PART_CANCELLED || part->is_cancel_ordered)
		return false;
	/* The driver cancels a move that does harm. It then gives a reason, and the run goes on. */
	bool was_halted = run->mode == RUN_STOPPING || run->mode == RUN_CANCELLING;

	return part->error != NULL && !part->has_arrived && !was_halted;
}

static bool has_replica_to_remove(const struct run_part *part, const struct partition *pt)
{
	for (size_t i = 0; i < pt->n_replicas; i++) {
		bool was_there = plan_entry_has(&part->original, pt->ids[i]);

		if (was_there && !plan_entry_has(&part->target, pt->ids[i]))
			return true;
	}
	return false;
}

static bool has_new_replica(const struct run_part *part, const struct partition *pt)
{
	for (size_t i = 0; i < pt->n_replicas; i++)
		if (!plan_entry_has(&part->original, pt->ids[i]))
			return true;
	return false;
}

bool run_part_lacks_order(const struct run_part *part, const struct cluster *cl)
{
	const struct partition *pt = part_lookup(cl, &part->target);

	if (part->state != PART_FAILED || !part->is_cancel_ordered || !pt ||
		partition_is_moving(pt))
		return false;
	if (identity_differs(
		    &part->identity, &cluster_topic_find(cl, part->target.topic)->identity))
		return false;
	bool has_originals =
		pt->n_replicas == part->original.n_replicas && !has_new_replica(part, pt);

	return has_originals && !part_is_at(pt, &part->original) && !part_is_at(pt, &part->target);
}

static bool names_log_dir(const struct plan_entry *entry)
{
	for (size_t i = 0; i < entry->n_replicas; i++)
		if (plan_dir(entry, i))
			return true;
	return false;
}

bool run_part_is_unmoved(const struct run_part *part, const struct cluster *cl, struct arena *ar)
{
	const struct partition *pt = part_lookup(cl, &part->target);

	if (!pt)
		return false;
	if (identity_differs(
		    &part->identity, &cluster_topic_find(cl, part->target.topic)->identity))
		return false;
	if (part_is_at(pt, &part->target))
		return names_log_dir(&part->target) &&
			run_compare(&part->target, cl, ar).state != PART_DONE;
	/* A repair may choose other brokers than the run did. */
	return has_replica_to_remove(part, pt) || !has_new_replica(part, pt);
}

bool run_has_open_failure(const struct run *run)
{
	if (run->ended_at.ms == 0 || run->is_closed)
		return false;
	for (size_t i = 0; i < run->n_parts; i++)
		if (run_part_has_failed(run, &run->parts[i]))
			return true;
	return false;
}

/* ---- throttles ---- */

static bool has_set_rate(const struct run *run, const struct throttle *to)
{
	int64_t value = throttle_rate(to);

	for (size_t i = 0; value > 0 && i < run->n_rates; i++) {
		const struct run_rate *rate = &run->rates[i];

		if (rate->broker != to->broker || rate->setting != to->setting)
			continue;
		for (size_t k = 0; k < RUN_RATE_VALUES; k++)
			if (rate->values[k] == value)
				return true;
	}
	return false;
}

/* A run lists only the followers that it adds. */
static bool has_set_list(const struct run *run, const struct throttle *to)
{
	struct throttle_list list;

	if (to->setting != THROTTLE_FOLLOWER_LIST || run->n_rates == 0)
		return false;
	if (!throttle_list_parse(to->value, &list))
		return false;
	bool is_own = list.n > 0;

	for (size_t i = 0; is_own && i < list.n; i++) {
		const struct run_part *part = run_find(run, to->topic, list.v[i].partition);

		is_own = part && part_adds(part, list.v[i].broker);
	}
	throttle_list_fini(&list);
	return is_own;
}

wall_ms run_list_throttle_left_at(const struct run_list *runs, const struct throttle *to)
{
	for (size_t i = 0; runs && i < runs->n; i++) {
		const struct run *run = runs->v[i].run;

		if (!run || run->ended_at.ms == 0)
			continue;
		if (to->topic ? has_set_list(run, to) : has_set_rate(run, to))
			return run->ended_at;
	}
	return (wall_ms){ 0 };
}
