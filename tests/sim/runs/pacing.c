/* SPDX-License-Identifier: Apache-2.0 */
/* A timetable, a consumer group to give way to, and the rate that is due by both. */
#include <string.h>
#include <sys/param.h>

#include "core/throttles/lag_limit.h"
#include "tests/sim/runs/world.h"

enum { MINUTE = 60 * SECOND, FIRST_SLOW = 22 * 60 + 15, N_SLOW = 24, SLOW_RATE = MB };
enum {
	LIMIT_MS = 20 * SECOND,
	ROUND_MS = 10 * SECOND,
	TURN_MS = 15 * SECOND,
	FALL_MS = 30 * SECOND
};

/* The simulation begins at 22:13:20 UTC. The run's zone is an hour ahead of that. */
void pacing_add_timetable(struct world *w)
{
	const char *text = "";

	for (int i = 0, minute = FIRST_SLOW + 60; i < N_SLOW; i++, minute += 2)
		text = arena_printf(w->ar, "%s%s%d:%02d-%d:%02d=%d", text, i ? "," : "",
			minute / 60 % 24, minute % 60, (minute + 1) / 60 % 24, (minute + 1) % 60,
			SLOW_RATE);
	w->processes->settings.plan.timetable = text;
	w->processes->settings.plan.zone = "0:3600";
	w->processes->was_lowered = true;
}

void pacing_add_group(struct world *w)
{
	w->processes->settings.plan.give_way = "bill.*=20s";
	w->processes->was_lowered = true;
}

static int64_t scheduled_rate(const struct process *pr)
{
	int64_t minute = process_wall(pr->w).ms / MINUTE % (24 * 60) - FIRST_SLOW;
	bool is_slow = minute >= 0 && minute < 2 * N_SLOW && minute % 2 == 0;

	return pr->settings.plan.timetable && is_slow ? SLOW_RATE : pr->settings.plan.throttle;
}

/* ---- the group ---- */

void group_is_slow(struct world *w, const struct action *ac)
{
	w->group.slow_until = w->now + 3 * ac->duration;
}

void group_stops(struct world *w, const struct action *ac)
{
	w->group.slow_until = INT64_MAX;
}

void quits_for_group(struct world *w, const struct action *ac)
{
	w->group.when_lowered = operator_quits;
}

static void overrides_group(struct world *w, const struct action *ac)
{
	w->group.is_overridden = true;
	process_order(w->processes, (struct run_order){ .verb = ORDER_CONTINUE });
}

void continues_despite_group(struct world *w, const struct action *ac)
{
	w->group.when_lowered = overrides_group;
}

void group_is_deleted(struct world *w, const struct action *ac)
{
	w->group.deleted_at = w->now + 2 * ac->duration;
}

void coordinator_dies(struct world *w, const struct action *ac)
{
	w->group.unknown_at = w->now + 2 * ac->duration;
}

void group_needs_bandwidth(struct world *w, const struct action *ac)
{
	w->group.tolerates = 3 * MB;
}

static int64_t highest_rate(struct world *w)
{
	int64_t most = 0;

	EACH_PART (w, pt)
		EACH_BROKER (w, id)
			if (pt->owner && pt->adding & BIT(id))
				most = MAX(most, broker_rate(w, id, THROTTLE_FOLLOWER_RATE));
	return most;
}

static bool is_past(const struct world *w, int64_t at)
{
	return at && w->now >= at;
}

/* The group has one partition. A bracket of a second holds the time of its next record. */
static void end_round(struct world *w, bool falls_behind)
{
	static char name[] = "billing", failure[] = "broker 2 is down";
	static struct partition_log log;
	static struct group_partition part;
	static struct consumer_group group, *groups[] = { &group };
	static struct traffic traffic;
	wall_ms now = process_wall(w), written = { now.ms - w->group.behind };
	bool is_known = !is_past(w, w->group.unknown_at);
	uint32_t round = (uint32_t)(w->now / ROUND_MS);

	log.range.end = w->group.behind;
	part = (struct group_partition){ &log, .lag = w->group.behind,
		.unread = { .lo.at.ms = written.ms - SECOND, .hi = { written, .offset = 1 } } };
	group = (struct consumer_group){ name, .is_current = is_known,
		.failure = is_known ? NULL : failure, .parts = &part, .n_parts = 1,
		.state = falls_behind ? GROUP_SLOW : GROUP_CATCHING_UP };
	traffic = (struct traffic){ round, round, now, now, .groups = groups,
		.n_groups = !is_past(w, w->group.deleted_at) };
	w->group.traffic = &traffic;
}

/* ---- the rate that is due ---- */

/* From this time on, kafops must have lowered the throttle and must start nothing. 0: never. */
static int64_t giving_way_from(const struct world *w)
{
	const struct process *pr = w->processes;
	int64_t since = MAX(w->group.over_since, pr->impaired_at);

	if (!w->group.over_since || w->now - w->group.over_since > LAG_PATIENCE_MS)
		return 0;
	return MAX(since, w->reached_at[AT_START]) + FALL_MS;
}

void pacing_check_start(struct world *w, const struct sim_part *pt)
{
	if (pt->owner == w->processes && is_past(w, giving_way_from(w)) && !w->is_working_off)
		fail(w, "way: %s starts although the group is behind", pt->name);
}

void pacing_tick(struct world *w)
{
	struct process *pr = w->processes;
	struct sim_group *gr = &w->group;
	bool falls_behind =
		w->now < gr->slow_until || (gr->tolerates && highest_rate(w) > gr->tolerates);
	int64_t rate = scheduled_rate(pr);

	gr->behind = MAX(gr->behind + (falls_behind ? TICK : -TICK), 0);
	if (!falls_behind || gr->behind <= LIMIT_MS || !pr->settings.plan.give_way ||
		is_past(w, gr->deleted_at) || is_past(w, gr->unknown_at) || gr->is_overridden)
		gr->over_since = 0;
	else if (!gr->over_since)
		gr->over_since = w->now;
	if (gr->when_lowered && pr->driver && pr->run->lag_throttle &&
		pr->run->lag_throttle <= SLOW_RATE) {
		gr->when_lowered(w, NULL);
		gr->when_lowered = NULL;
	}
	if (w->now % ROUND_MS == 0)
		end_round(w, falls_behind);
	if (rate >= pr->due || !pr->due || !pr->saved)
		pr->due_at = w->now;
	if (pr->due_at == w->now || w->now >= MAX(pr->due_at, pr->impaired_at) + TURN_MS)
		pr->due = rate;
}

/* The layout has one copy at a time, without writes, so nothing keeps the throttle from falling. */
int64_t pacing_due(const struct process *pr)
{
	bool must_halve = pr->w->group.may_halve && is_past(pr->w, giving_way_from(pr->w));

	return must_halve ? MIN(pr->due, pr->settings.plan.throttle / 2) : pr->due;
}

/* ---- the ends of scenarios ---- */

void falls_and_returns_once(struct world *w)
{
	if (count_notes(w->processes, "because group billing") < 2 ||
		count_notes(w->processes, "as you set it") != 1)
		fail(w, "way: the throttle hasn't fallen and returned once");
}

void rarely_tries_again(struct world *w)
{
	size_t n = count_notes(w->processes, "because group billing");

	if (n < 2 || n > 12)
		fail(w, "way: the throttle fell %zu times", n);
}

void names_ignored_group(struct world *w)
{
	if (count_notes(w->processes, "billing hasn't improved") != 1)
		fail(w, "way: the run doesn't say that it ignores the group");
}

void returns_at_once(struct world *w)
{
	if (count_notes(w->processes, "hasn't improved") ||
		count_notes(w->processes, "as you set it") != 1)
		fail(w, "way: the run still gives way after the operator has resumed it");
}

void names_deleted_group(struct world *w)
{
	if (count_notes(w->processes, "billing no longer exists") != 1)
		fail(w, "way: the run doesn't name the deleted group");
}

void names_unknown_group(struct world *w)
{
	if (!count_notes(w->processes, "billing is unknown: broker 2") ||
		!count_notes(w->processes, "has had an unknown lag"))
		fail(w, "way: the run doesn't name the unknown group");
}

void follows_each_step(struct world *w)
{
	if (count_notes(w->processes, "by the timetable") < 3 ||
		count_notes(w->processes, "outside the timetable") < 3)
		fail(w, "speed: the run hasn't followed the timetable");
}

/* ---- quitting ---- */

void operator_quits(struct world *w, const struct action *ac)
{
	if (w->processes->driver && driver_leave(w->processes->driver))
		w->processes->is_leaving = true;
	else
		fail(w, "quit: the driver has no last throttle to set");
}

static void check_copies_left(struct world *w)
{
	EACH_PART (w, pt)
		EACH_BROKER (w, id) {
			if (!(pt->adding & ~pt->isr & BIT(id)))
				continue;
			if (!pt->logs[id].is_listed)
				fail(w, "quit: the copy of %s has no entry", pt->name);
			if (broker_rate(w, id, THROTTLE_FOLLOWER_RATE) < w->processes->due / 5)
				fail(w, "quit: broker %d keeps a rate that is too low", id);
		}
}

void pacing_check_left(struct process *pr)
{
	if (!plan_is_paced(&pr->settings.plan)) {
		check_copies_left(pr->w);
		return;
	}
	EACH_BROKER (pr->w, id) {
		const char *rate = pr->w->brokers[id].config[THROTTLE_FOLLOWER_RATE];

		if (rate && strtoll(rate, NULL, 10) > SLOW_RATE)
			fail(pr->w, "quit: broker %d keeps the rate %s", id, rate);
	}
}
