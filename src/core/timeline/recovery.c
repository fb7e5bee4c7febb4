/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the end of a fault in a later event, or else in the present state of the cluster. */
#include "core/timeline/recovery.h"

#include "base/str.h"
#include "core/cluster/health.h"

enum { ROLL_PAUSE_MS = 1800000 }; /* stops that are further apart are separate failures */

static bool ends(const struct timeline_event *later, const struct timeline_event *fault)
{
	bool has_same_broker = later->broker == fault->broker;

	switch (fault->kind) {
	case TIMELINE_BROKER_DOWN:
		return later->kind == TIMELINE_BROKER_UP && has_same_broker;
	case TIMELINE_DIR_OFFLINE:
		return later->kind == TIMELINE_DIR_ONLINE && has_same_broker &&
			str_same(later->name, fault->name);
	case TIMELINE_DIR_FULL:
	case TIMELINE_GROUP_STATE:
		return later->kind == fault->kind && has_same_broker &&
			str_same(later->name, fault->name) && !str_same(later->after, "unknown") &&
			timeline_severity(later) == SEVERITY_INFO;
	case TIMELINE_RUN_ATTENTION:
		return later->kind == fault->kind && str_same(later->run, fault->run);
	case TIMELINE_CONTROLLER_CHANGED:
		return later->kind == fault->kind && later->broker != BROKER_NONE;
	default:
		return false;
	}
}

static bool is_over_now(const struct cluster *cl, const struct timeline_event *fault)
{
	const struct broker *br = cluster_broker_find(cl, fault->broker);

	if (cluster_is_stale(cl) || !cluster_counts_are_whole(cl) || (br && !br->up))
		return false;
	if (fault->n_offline > 0 && topic_count(&cl->totals, PT_OFFLINE) > 0)
		return false;
	switch (fault->kind) {
	case TIMELINE_BROKER_SILENT:
		return br && cluster_broker_accepts(br) == KNOW_PRESENT;
	case TIMELINE_DIR_OFFLINE: /* the operator may have removed it from log.dirs */
		return br && br->disks && br->disks_seen.ms > fault->at.ms &&
			disks_offline(br->disks) == 0;
	case TIMELINE_ISR_SHRUNK:
	case TIMELINE_LEADER_CHANGED:
	case TIMELINE_PARTITION_CHANGED:
		if (br)
			return br->under_followers == 0;
		return topic_count(&cl->totals, PT_UNDER) == 0;
	default:
		return false;
	}
}

struct recovery recovery_of(const struct timeline *tl, const struct cluster *cl, size_t index)
{
	const struct timeline_event *fault = timeline_at(tl, index), *later;
	struct recovery found = { .has_ended = false };

	if (timeline_severity(fault) == SEVERITY_INFO)
		return found;
	while (!found.has_ended && (later = timeline_at(tl, ++index))) {
		found.has_ended = ends(later, fault);
		if (found.has_ended && !fault->from.ms && !later->from.ms)
			found.length = dur_longer(later->at.ms - fault->at.ms, 0);
	}
	if (!found.has_ended)
		found.has_ended = is_over_now(cl, fault);
	return found;
}

static bool continues_roll(const struct rolling_restart *roll, const struct timeline_event *stop)
{
	bool is_late = roll->to.ms && stop->at.ms - roll->to.ms > ROLL_PAUSE_MS;

	return !is_late && !ids_has(roll->brokers.v, roll->brokers.n, stop->broker);
}

struct rolling_restart rolling_restart_of(const struct timeline *tl, wall_ms since, wall_ms until)
{
	struct rolling_restart roll = { 0 };
	const struct timeline_event *ev;
	int32_t down = BROKER_NONE;
	bool is_rolling = true;

	for (size_t i = 0; is_rolling && (ev = timeline_at(tl, i)); i++) {
		bool is_stop = ev->kind == TIMELINE_BROKER_DOWN;
		bool is_inside = ev->at.ms >= since.ms && ev->at.ms <= until.ms;

		if (!is_inside || (!is_stop && ev->kind != TIMELINE_BROKER_UP))
			continue;
		if (is_stop) {
			is_rolling =
				down == BROKER_NONE && !ev->from.ms && continues_roll(&roll, ev);
			down = ev->broker;
			if (!roll.from.ms)
				roll.from = ev->at;
		} else if (ev->broker == down && !ev->from.ms) {
			ids_push(&roll.brokers, down);
			roll.to = ev->at;
			down = BROKER_NONE;
		} else {
			/* This broker was down next to the others, or at an unknown time. */
			is_rolling = !roll.from.ms && !timeline_is_unseen_restart(tl, i);
		}
	}
	if (!is_rolling || roll.brokers.n < 2) {
		ids_fini(&roll.brokers);
		return (struct rolling_restart){ 0 };
	}
	ids_sort(&roll.brokers);
	return roll;
}
