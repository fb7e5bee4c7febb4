/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Derives the throttle between brokers from the time and from the lag of consumer groups.
 *
 * The timetable gives a rate. While a group is behind, a lower limit halves that rate step by step.
 * It stops at twice the producers' rate, plus Kafka's floor for each copy. Afterwards the limit
 * doubles. If a group falls behind again soon, the next rises come later, so that the throttle
 * doesn't swing: after 1 minute, then 2, and up to 16.
 */
#include <string.h>

#include "core/groups/readers.h"
#include "core/run/driver/drive.h"
#include "core/run/run_counts.h"
#include "core/throttles/throttle_advice.h"

enum {
	PACE_STEP_MS = 20000, /* a new rate needs a quota window, and then a sample of the lag */
	RELAPSE_MS = 5 * 60000,
	RISE_MOST_MS = 16 * 60000,
	PROGRESS = 2 /* a copy needs so many times the rate of its producers */
};

#define pace_note(dr, severity, ...) run_note((dr)->run, (dr)->wall, severity, __VA_ARGS__)

/* ---- groups ---- */

static void add_group(struct driver *dr, size_t at, const char *name)
{
	struct run *run = dr->run;

	array_insert(run->groups, run->n_groups, at);
	run->groups[at].name = arena_strdup(run->ar, name);
}

/* False: the run can forget the group. */
static bool update_group(struct driver *dr, struct run_group *group)
{
	const struct traffic *tr = dr->fa->traffic;
	const struct consumer_group *gr = traffic_group(tr, group->name);
	struct judged_lag lag = gr ? lag_limit_judge(&dr->lag_limit, tr, gr)
				   : (struct judged_lag){ .verdict = LAG_UNKNOWN };

	if (!gr && !traffic_why_incomplete(tr)) {
		if (run_group_blocks(group))
			pace_note(dr, SEVERITY_WARNING, "Group %s no longer exists.", group->name);
		return false;
	}
	if (lag.verdict == LAG_UNKNOWN) {
		if (!str_same(group->failure, lag_failure(tr, gr)))
			group->failure = arena_strdup(dr->run->ar, lag_failure(tr, gr));
		return true;
	}
	/* Only an improvement restarts the patience. */
	if (!group->is_behind || lag.behind < group->best - group->best / 10) {
		group->best = lag.behind;
		group->improved_at = dr->now;
	}
	group->best = group->best ? group->best : lag.behind;
	group->failure = NULL;
	group->state = group_state_name(gr->state);
	group->behind = lag.behind;
	group->is_behind = lag.verdict == LAG_BEHIND;
	return lag.verdict != LAG_WITHIN;
}

/* The transcript gets the first of each kind of gap, until none of that kind remains. */
static void note_gaps(struct driver *dr, bool has_match)
{
	struct run *run = dr->run;
	const struct run_group *unknown = NULL;
	const char *gap = traffic_why_incomplete(dr->fa->traffic);

	for (size_t i = run->n_groups; i-- > 0;)
		unknown = run->groups[i].failure ? &run->groups[i] : unknown;
	if (unknown && !dr->pacing.has_unknown)
		pace_note(dr, SEVERITY_WARNING, "The lag of group %s is unknown: %s.",
			unknown->name, unknown->failure);
	dr->pacing.has_unknown = unknown != NULL;
	if (!has_match && !unknown && !run->lacks_groups)
		pace_note(dr, SEVERITY_WARNING, "No group matches %.*s%s%s.", dr->lag_limit.n_bytes,
			dr->lag_limit.text, gap ? ". But the list of groups is incomplete: " : "",
			gap ? gap : "");
	run->lacks_groups = !has_match && !unknown;
}

static void follow_groups(struct driver *dr)
{
	const struct traffic *tr = dr->fa->traffic;
	const struct consumer_group *gr;
	struct run *run = dr->run;
	bool has_match = false;
	size_t n = 0;

	if (!tr || tr->n_rounds <= dr->pacing.round)
		return;
	dr->pacing.round = tr->n_rounds;
	dr->pacing.has_judged = true;
	for (size_t next = 0; (gr = lag_limit_next(&dr->lag_limit, tr, &next)); has_match = true) {
		size_t at =
			lower_bound(i, run->n_groups, strcmp(run->groups[i].name, gr->name) < 0);

		if ((at == run->n_groups || !str_same(run->groups[at].name, gr->name)) &&
			lag_limit_judge(&dr->lag_limit, tr, gr).verdict != LAG_WITHIN)
			add_group(dr, at, gr->name);
	}
	run->gen += run->n_groups > 0 || run->lacks_groups;
	for (size_t i = 0; i < run->n_groups; i++)
		if (update_group(dr, &run->groups[i]))
			run->groups[n++] = run->groups[i];
	run->n_groups = n;
	note_gaps(dr, has_match);
}

/* This note ends the wait in the transcript, which would else call the lag resolved. */
static void end_wait(struct driver *dr, struct run_note *note)
{
	if (!note || !dr->status.is_giving_way || run_blocking_group(dr->run))
		return;
	note->kind = NOTE_UNBLOCKED;
	strbuf_clear(&dr->noted);
}

/* The limit falls until it is at its lowest, so the time since its last fall is the time there. */
static void ignore_unimproved(struct driver *dr)
{
	struct run *run = dr->run;
	mono_ms lowered = mono_latest(dr->pacing.lowered_at, dr->began_at);
	struct run_note *note = NULL;

	for (struct run_group *group = run->groups; group && group < run->groups + run->n_groups;
		group++) {
		if (!run_group_blocks(group) ||
			!drive_is_past(
				dr, mono_latest(lowered, group->improved_at), LAG_PATIENCE_MS))
			continue;
		group->is_ignored = true;
		if (!note)
			note = pace_note(dr, SEVERITY_WARNING,
				"Group %s %s for %s. kafops ignores it until it has caught up.",
				group->name,
				group->failure ? "has had an unknown lag"
					       : "hasn't improved at the lowest throttle",
				UNITS_DUR(LAG_PATIENCE_MS));
	}
	end_wait(dr, note);
}

/* ---- the limit ---- */

/* The throttle at which each running copy still gains on its producers. INT64_MAX: none runs. */
static int64_t lowest_useful(struct driver *dr)
{
	struct rate_shares sh;
	double lowest = 0;

	schedule_shares(dr, &sh, false);
	shares_divide_rate(&sh);
	for (const struct broker_share *br = sh.brokers; br < sh.brokers + sh.n_brokers; br++) {
		double need = PROGRESS * br->writes_in + (double)br->n_in * THROTTLE_FLOOR;

		if (br->rate > 0 && need * (double)sh.throttle > lowest * (double)br->rate)
			lowest = need * (double)sh.throttle / (double)br->rate;
	}
	shares_fini(&sh);
	return lowest > 0 && lowest < (double)INT64_MAX / 2 ? (int64_t)lowest : INT64_MAX;
}

static void lower_limit(struct driver *dr)
{
	struct pacing *pa = &dr->pacing;
	int64_t rate = run_throttle_now(dr->run), lowest = lowest_useful(dr);

	/* The producers' rates waver, and a small step would only restart the patience. */
	if (lowest > rate - rate / 4)
		return;
	if (pa->raised_at.ms > pa->lowered_at.ms)
		pa->rise_every = drive_is_past(dr, pa->raised_at, RELAPSE_MS)
			? 0
			: dur_doubled(pa->rise_every, (dur_ms)3 * PACE_STEP_MS, RISE_MOST_MS);
	dr->run->lag_throttle = rate / 2 > lowest ? rate / 2 : lowest;
	pa->lowered_at = dr->now;
}

static dur_ms until_rise(const struct driver *dr)
{
	const struct pacing *pa = &dr->pacing;

	return dur_longer(pa->rise_every, PACE_STEP_MS) -
		mono_since(dr->now, mono_latest(pa->blocked_at, pa->raised_at));
}

/* An unknown lag changes nothing. */
static void adjust_limit(struct driver *dr, int64_t scheduled)
{
	struct pacing *pa = &dr->pacing;
	struct run *run = dr->run;
	bool is_known = false;

	for (size_t i = 0; i < run->n_groups; i++)
		is_known |= run_group_blocks(&run->groups[i]) && !run->groups[i].failure;
	if (run_blocking_group(run) || !pa->has_judged)
		pa->blocked_at = dr->now;
	if (is_known && pa->has_judged && drive_is_past(dr, pa->lowered_at, PACE_STEP_MS)) {
		lower_limit(dr);
	} else if (run->lag_throttle && until_rise(dr) <= 0) {
		run->lag_throttle = run->lag_throttle < scheduled / 2 ? 2 * run->lag_throttle : 0;
		pa->raised_at = dr->now;
	}
	dr->status.rises_at.ms = dr->wall.ms + until_rise(dr);
}

/* ---- the throttle ---- */

static const char *reason_of(struct driver *dr, const struct timetable *tt, int64_t rate)
{
	const struct timetable_row *row = timetable_at(tt, dr->wall);
	const struct run_group *group = run_blocking_group(dr->run);

	if (dr->is_leaving || drive_is_closing(dr))
		return "the lowest scheduled rate, because it no longer varies";
	if (rate < row->rate && group)
		return drive_text(
			dr, "because group %s is %s behind", group->name, UNITS_DUR(group->behind));
	if (rate < row->rate)
		return drive_text(
			dr, "on the way back to %s", throttle_rate_text(row->rate, dr->scratch));
	if (row->hours)
		return drive_text(dr, "by the timetable for %.*s (%s)", row->n_bytes, row->hours,
			timetable_zone_text(tt, dr->wall, dr->scratch));
	return dr->run->settings.plan.timetable ? "outside the timetable's hours" : "as you set it";
}

void pace_step(struct driver *dr)
{
	struct run *run = dr->run;
	bool is_closing = drive_is_closing(dr);

	if (!plan_is_paced(&run->settings.plan) || run->mode == RUN_PAUSED ||
		(is_closing && !run->settings.preserves_throttles))
		return;
	struct timetable tt = plan_timetable(&run->settings.plan, dr->wall);
	int64_t rate = dr->is_leaving || is_closing ? timetable_lowest(&tt)
						    : timetable_at(&tt, dr->wall)->rate;

	if (dr->lag_limit.groups && !dr->is_leaving && !is_closing) {
		follow_groups(dr);
		ignore_unimproved(dr);
		adjust_limit(dr, rate);
	}
	if (!is_closing && run->lag_throttle && run->lag_throttle < rate)
		rate = run->lag_throttle;
	if (rate == run_throttle_now(run))
		return;
	run->varied_throttle = rate;
	dr->schedule_at.ms = 0;
	pace_note(dr, SEVERITY_INFO, "The throttle is now %s, %s.",
		throttle_rate_text(rate, dr->scratch), reason_of(dr, &tt, rate))
		->kind = NOTE_THROTTLE;
}

bool pace_is_ready(const struct driver *dr)
{
	return !dr->lag_limit.groups || dr->pacing.has_judged ||
		drive_is_past(dr, dr->began_at, SETTLE_MS);
}

const char *pace_gate(struct driver *dr)
{
	const struct run_group *group = run_blocking_group(dr->run);

	dr->status.is_giving_way = group != NULL;
	return group ? drive_text(dr,
			       "Group %s is more than %s behind. No partition starts until the "
			       "group catches up.",
			       group->name, UNITS_DUR(dr->lag_limit.time))
		     : NULL;
}

void pace_override(struct driver *dr)
{
	for (struct run_group *group; (group = run_blocking_group(dr->run));)
		group->is_ignored = true;
	end_wait(dr,
		pace_note(dr, SEVERITY_WARNING,
			"Resumed. kafops ignores the groups that are behind until they have caught "
			"up."));
}

void pace_note_option(struct driver *dr, enum run_verb verb, const char *text)
{
	bool is_timetable = verb == ORDER_TIMETABLE;
	struct timetable tt = plan_timetable(&dr->run->settings.plan, dr->wall);
	const char *reading = is_timetable ? NULL : lag_limit_reading(text, dr->scratch);

	if (reading)
		pace_note(dr, SEVERITY_WARNING, "%s", reading);
	if (text && is_timetable)
		pace_note(dr, SEVERITY_INFO,
			"The timetable is %s, in the time zone %s. At other times, the throttle is "
			"%s.",
			text, timetable_zone_text(&tt, dr->wall, dr->scratch),
			throttle_rate_text(tt.rows[tt.n].rate, dr->scratch));
	else if (text)
		pace_note(dr, SEVERITY_INFO, "The run gives way to %s.", text);
	else
		pace_note(dr, SEVERITY_INFO, "The run no longer %s.",
			is_timetable ? "has a timetable" : "gives way");
}

void pace_begin(struct driver *dr, uint32_t round)
{
	lag_limit_fini(&dr->lag_limit);
	if (dr->run->settings.plan.give_way && run_has_copy(dr->run, COPY_BETWEEN_BROKERS))
		lag_limit_read(&dr->lag_limit, dr->run->settings.plan.give_way, NULL);
	dr->pacing = (struct pacing){ .round = round };
}
