/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Gives a group its state. A false alarm is worse than a late one.
 *
 * The lag of a healthy group is a sawtooth as high as its commit interval, so no rule compares lag
 * with a limit. A healthy commit reaches the end that the log had at the sample before it. A group
 * whose commits don't is behind, and only then do its rates matter.
 */
#include <stdlib.h>

#include "base/array.h"
#include "core/groups/update.h"
#include "core/traffic/answers.h"

enum {
	APART_MS = 8000, /* samples that are closer make healthy groups look stuck */
	INTERVALS = 3,   /* without progress */
	LEAST_PATIENCE_MS = 30000,
	USUAL_INTERVAL_MS = 60000, /* while the group's own is unknown */
	LONE_PATIENCE_MS = 75000,  /* the same for a client that commits without being a member */
	SETTLED_MS = 180000,       /* after so long without members, one sample shows a stop */
	DISCOVERY_MS = 300000,     /* a client's default metadata.max.age.ms */
	JITTER_MS = 1000,          /* three samples can be a little less than 30 s apart */
	LONG_GAP_MS = 1000,
	TIMER_JITTER_MS = 500,
	TRUSTED_GAPS = 3,
	UNSEEN_COMMITS = 12, /* more come from a client that isn't a member */
	SURGE_TIMES = 2,
	WINDOW_MS = 40000
};

#define LAST(n) ((1u << (n)) - 1) /* the bits of the last n samples */

/* ---- the commit interval ---- */

void gaps_add(struct commit_gaps *gaps, dur_ms gap)
{
	gaps->n++;
	if (gap >= LONG_GAP_MS)
		gaps->v[gaps->n_long++ % GAPS_KEPT] = gap;
}

static bool is_same_gap(dur_ms gap, dur_ms other)
{
	return llabs(gap - other) <= larger(other / 50, TIMER_JITTER_MS);
}

/* The gap that a timer keeps. One gap of a minute is enough, as the default of Kafka Connect. */
dur_ms gaps_pace(const struct commit_gaps *gaps)
{
	dur_ms pace = gaps->n - gaps->n_long >= TRUSTED_GAPS ? LONG_GAP_MS : 0;

	for (size_t i = 0; i < GAPS_KEPT; i++) {
		int n_same = 0;

		for (size_t k = 0; k < GAPS_KEPT; k++)
			n_same += is_same_gap(gaps->v[k], gaps->v[i]);
		if (n_same >= TRUSTED_GAPS || is_same_gap(gaps->v[i], USUAL_INTERVAL_MS))
			pace = larger(pace, gaps->v[i]);
	}
	/* A sampled wait is up to a round shorter than the time between the commits. */
	if (llabs(gaps->least_apart - USUAL_INTERVAL_MS) <= USUAL_INTERVAL_MS / 5)
		pace = larger(pace, gaps->least_apart);
	/* On a quiet topic, equal waits can be a part of the interval. */
	return pace + 2 * (dur_ms)APART_MS >= gaps->least_apart ? pace : 0;
}

/* Up to about a minute, a long gap can be slow work, and delays an alarm only a little. */
static bool is_outage(dur_ms gap, dur_ms pace)
{
	return pace > 0 && gap > larger(pace, USUAL_INTERVAL_MS) * 3 / 2;
}

/* Of many gaps, the longest may be a restart. If half are long, the group works that way. */
dur_ms gaps_interval(const struct commit_gaps *gaps)
{
	dur_ms longest = gaps->n > 0 ? LONG_GAP_MS : 0, second = longest;
	dur_ms pace = gaps_pace(gaps), longest_usual = longest;
	int n_outages = 0;

	for (size_t i = 0; i < GAPS_KEPT; i++) {
		second = larger(second, dur_sooner(longest, gaps->v[i]));
		longest = larger(longest, gaps->v[i]);
		if (is_outage(gaps->v[i], pace))
			n_outages++;
		else
			longest_usual = larger(longest_usual, gaps->v[i]);
	}
	if (n_outages > 0 && n_outages < GAPS_KEPT / 2)
		return longest_usual;
	return gaps->n > TRUSTED_GAPS ? second : longest;
}

/*
 * On a quiet topic, the waits that kafops sees can be much shorter than the interval. The time
 * between two commits can't.
 */
dur_ms group_interval(const struct consumer_group *gr)
{
	dur_ms seen = gaps_interval(&gr->gaps);

	if (gr->type == GROUP_CLASSIC && gr->n_members == 0)
		seen = larger(seen, gr->past.pause);
	if (gr->past.interval > 0)
		return larger(gr->past.interval, seen);
	if (gr->gaps.n < TRUSTED_GAPS && seen <= USUAL_INTERVAL_MS)
		return 0;
	return larger(seen, dur_sooner(gr->gaps.least_apart, USUAL_INTERVAL_MS));
}

static dur_ms patience_of(const struct consumer_group *gr, dur_ms if_unknown)
{
	dur_ms interval = group_interval(gr);

	return interval > 0 ? larger(interval * INTERVALS, LEAST_PATIENCE_MS) : if_unknown;
}

dur_ms partition_patience(const struct consumer_group *gr, const struct group_partition *pa)
{
	dur_ms patience = patience_of(gr, (dur_ms)USUAL_INTERVAL_MS * INTERVALS);

	if (pa->blocker == BLOCKED_BY_NO_LEADER)
		return 0;
	if (pa->blocker == BLOCKED_BY_SHARE_START)
		return LEAST_PATIENCE_MS;
	return pa->is_unassigned ? larger(patience, DISCOVERY_MS) : patience;
}

/* ---- samples ---- */

static bool is_unreadable(const struct group_partition *pa)
{
	if (pa->offset >= 0 || pa->has_share_state)
		return pa->lag < 0;
	return pa->log->range.start < 0 || pa->log->range.end < 0;
}

/* A leader that doesn't answer ends no alarm. Nor does a share state that Kafka can't read. */
static bool stays_stuck(const struct group_partition *pa)
{
	bool lacks_state = pa->has_share_state && pa->offset < 0;
	bool has_moved = pa->offset != pa->sampled && !lacks_state;

	return pa->is_stuck && is_unreadable(pa) && !pa->is_left && !has_moved;
}

static void restart_wait(struct group_partition *pa, wall_ms now)
{
	pa->still = now;
	pa->is_start_seen = true;
	pa->is_stuck = false;
}

/* What the partitions did between two samples. */
struct sample_change {
	wall_ms now;
	dur_ms apart, gap; /* the longest wait that a commit has ended; 0: none */
	int64_t read, written;
	bool has_moved;
	bool *is_busy; /* by member, after the place of NO_MEMBER: it reads, but is behind */
};

static void take_progress(struct sample_change *ch, struct group_partition *pa, int64_t read)
{
	dur_ms waited = larger(ch->now.ms - wall_latest(pa->still, pa->busy).ms, ch->apart);
	float rate = (float)read * 1000 / (float)waited;

	if (pa->is_start_seen)
		ch->gap = larger(ch->gap, waited);
	ch->has_moved = pa->is_move_exact = true;
	pa->rate = pa->rate > 0 ? (pa->rate + rate) / 2 : rate;
	pa->moved = ch->now;
	restart_wait(pa, ch->now);
}

static void take_move(struct sample_change *ch, struct group_partition *pa)
{
	int64_t read = larger(pa->offset - pa->sampled, 0), end = pa->log->range.end;
	int64_t backlog = pa->lag - larger(end - pa->sampled_end, 0);

	pa->is_behind = backlog > MARKER_LAG && backlog > (end - pa->sampled_end) / 4;
	ch->is_busy[pa->member + 1] |= pa->is_behind;
	ch->read += pa->offset <= end ? read : 0;
	take_progress(ch, pa, read);
}

/* Where the log ends now, if its writes have stayed the same. */
static int64_t expected_end(const struct partition_log *log, wall_ms now)
{
	double seconds = (double)(now.ms - log->measured.at.ms) / 1000;
	double written = log_rate(log, WINDOW_RECENT) * seconds;

	return log->measured.offset +
		(written < (double)OFFSET_MAX ? (int64_t)written : OFFSET_MAX);
}

bool partition_keeps_up(
	const struct consumer_group *gr, const struct group_partition *pa, wall_ms now)
{
	if (gr->state != GROUP_OK || gr->n_behind > 0 || !gr->has_assignments ||
		gr->type == GROUP_SHARE || pa->member == NO_MEMBER || pa->is_unassigned)
		return false;
	if (pa->lag < 0 || pa->lost > 0 || pa->sampled < 0 || pa->sampled_end < 0 ||
		pa->blocker != BLOCKED_BY_NOTHING || log_rate(pa->log, WINDOW_RECENT) <= 0)
		return false;
	/* The judge takes no sample so soon, and few readers have committed again. */
	if (now.ms - gr->samples[gr->n_samples - 1].at.ms < APART_MS / 2)
		return pa->incoming >= pa->sampled && pa->moved.ms == gr->committed.ms;
	/* No commit shows that producers outrun the reader, so one log of each topic is read. */
	if (pa->log->partition == 0)
		return false;
	/* A commit far beyond the expected end shows that the writes have changed. */
	int64_t most =
		pa->sampled_end + SURGE_TIMES * (expected_end(pa->log, now) - pa->sampled_end);

	return pa->incoming > pa->sampled && pa->incoming >= pa->sampled_end &&
		pa->incoming <= most;
}

static void assume_move(struct sample_change *ch, struct group_partition *pa)
{
	int64_t end = larger(expected_end(pa->log, ch->now), pa->incoming);
	int64_t read = pa->incoming - pa->sampled;

	if (read == 0)
		return;
	ch->read += read;
	ch->written += larger(end - pa->sampled_end, 0);
	take_progress(ch, pa, read);
	pa->had_unread = end - pa->incoming > MARKER_LAG;
	pa->sampled = pa->incoming;
	pa->sampled_end = end;
}

static void sample_partition(struct sample_change *ch, struct group_partition *pa)
{
	int64_t end = pa->log->range.end;

	if (stays_stuck(pa))
		return;
	if (is_unreadable(pa) || pa->is_left) {
		pa->sampled_end = -1;
		pa->is_behind &= !pa->is_left;
		return;
	}
	if (pa->sampled_end < 0) {
		/* A tail can show an earlier start of the wait, unless the wait was interrupted. */
		pa->is_start_seen = pa->sampled >= 0;
		pa->still = ch->now;
		pa->is_stuck = false;
	} else if ((pa->offset < 0) != (pa->sampled < 0)) {
		restart_wait(pa, ch->now); /* the first commit, or the offset has expired */
	} else if (pa->offset != pa->sampled) {
		take_move(ch, pa);
	} else if (!pa->had_unread || !pa->has_unread) {
		restart_wait(pa, ch->now);
		pa->rate = pa->has_unread ? pa->rate : 0;
	}
	if (pa->sampled_end >= 0 && pa->offset >= 0)
		ch->written += larger(end - pa->sampled_end, 0);
	pa->is_behind &= pa->has_unread;
	pa->had_unread = pa->has_unread;
	pa->sampled = pa->offset;
	pa->sampled_end = end;
}

/* A reader that the cluster has held back gets its own time to continue. */
static void set_blocker(struct group_partition *pa, enum group_blocker blocker, wall_ms now)
{
	bool is_unknown = blocker == BLOCKED_BY_NOTHING && is_unreadable(pa) && !pa->is_left;
	/* An application that keeps failing has a pending commit now and then. */
	bool was_held =
		pa->is_blocked || (!pa->is_stuck && pa->blocker != BLOCKED_BY_PENDING_COMMIT);

	if (blocker == pa->blocker || (is_unknown && pa->is_stuck))
		return;
	if (blocker == BLOCKED_BY_NOTHING && was_held)
		restart_wait(pa, now);
	if (pa->blocker == BLOCKED_BY_NOTHING)
		pa->blocker_since = now;
	pa->blocker = blocker;
}

/*
 * Once a tail has shown the interval, only a healthy group's wait of more than one sample counts.
 * Any other long wait was a fault.
 */
static void learn_gap(struct consumer_group *gr, const struct sample_change *ch)
{
	dur_ms apart = ch->now.ms - gr->committed.ms;
	bool is_usual =
		gr->past.interval == 0 || (ch->gap > ch->apart && gr->state >= GROUP_CATCHING_UP);

	if (ch->gap > 0 && is_usual && !is_outage(ch->gap, gr->past.interval))
		gaps_add(&gr->gaps, ch->gap);
	if (ch->has_moved && gr->committed.ms &&
		(gr->gaps.least_apart == 0 || apart < gr->gaps.least_apart))
		gr->gaps.least_apart = larger(apart, ch->apart);
}

static void add_sample(struct consumer_group *gr, const struct sample_change *ch)
{
	struct group_sample last = gr->n_samples > 0 ? gr->samples[gr->n_samples - 1]
						     : (struct group_sample){ .at = ch->now };
	bool is_behind = false, is_known = gr->sum.n_unknown < gr->sum.n;

	for (const struct group_partition *pa = gr->parts; pa && pa < gr->parts + gr->n_parts;
		pa++) {
		is_behind |= pa->is_behind;
		is_known &= pa->is_left || pa->offset < 0 || pa->lag >= 0;
	}
	if (gr->n_behind == 0)
		gr->behind_from = last;
	gr->n_behind = is_behind ? gr->n_behind + ch->has_moved : 0;
	if (gr->n_samples == GROUP_SAMPLES)
		array_remove(gr->samples, gr->n_samples, 0);
	array_insert(gr->samples, gr->n_samples, gr->n_samples);
	gr->samples[gr->n_samples - 1] = (struct group_sample){ ch->now,
		is_known ? gr->sum.lag : -1, last.read + ch->read, last.written + ch->written };
}

/* A member that keeps restarting can be gone at sample after sample, but its commits show it. */
static bool has_unseen_member(const struct consumer_group *gr, const struct sample_change *ch)
{
	return gr->state == GROUP_REBALANCING && ch->has_moved && gr->n_lone_commits > 0 &&
		gr->n_lone_commits <= UNSEEN_COMMITS;
}

/*
 * From Kafka 4.1 on, a partition that changes its racks raises the epoch of each group that reads
 * its topic. During a drain, a healthy group can so be reconciling at every sample.
 */
static bool is_in_same_rebalance(const struct consumer_group *gr)
{
	return group_is_unsettled(gr) && (gr->n_samples == 0 || gr->epoch == gr->sampled_epoch);
}

void judge_sample(const struct cluster *cl, struct consumer_group *gr, wall_ms now)
{
	struct sample_change ch = { .now = now,
		.apart = gr->n_samples ? now.ms - gr->samples[gr->n_samples - 1].at.ms : 0 };
	bool has_started = (gr->state == GROUP_STOPPED || gr->is_between_runs) && gr->n_members > 0;

	gr->orphaned = (wall_ms){ 0 };
	for (size_t i = 0; i < gr->n_parts; i++)
		set_blocker(&gr->parts[i], blocker_of(cl, gr, &gr->parts[i]), now);
	if (gr->n_samples > 0 && ch.apart < APART_MS)
		return;
	ch.is_busy = mem_array(gr->n_members + 1, sizeof(*ch.is_busy));
	for (size_t i = 0; i < gr->n_parts; i++) {
		if (has_started)
			restart_wait(&gr->parts[i], now);
		if (gr->parts[i].is_assumed)
			assume_move(&ch, &gr->parts[i]);
		else
			sample_partition(&ch, &gr->parts[i]);
	}
	/* A client empties what it has fetched of one partition before it turns to the next. */
	for (size_t i = 0; i < gr->n_parts; i++)
		if (ch.is_busy[gr->parts[i].member + 1])
			gr->parts[i].busy = now;
	mem_free(&ch.is_busy);
	if (gr->n_members > 0)
		gr->n_lone_commits = 0;
	else if (ch.has_moved && (gr->memberless & LAST(1)))
		gr->n_lone_commits++;
	gr->departures = gr->departures << 1 | (gr->has_departure || has_unseen_member(gr, &ch));
	gr->unsettled = gr->unsettled << 1 | is_in_same_rebalance(gr);
	gr->sampled_epoch = gr->epoch;
	gr->memberless = gr->memberless << 1 | (gr->n_members == 0);
	gr->has_departure = false;
	learn_gap(gr, &ch);
	if (ch.has_moved)
		gr->committed = now;
	add_sample(gr, &ch);
}

/* No client can commit while its coordinator is down. */
void judge_interrupt(const struct cluster *cl, struct consumer_group *gr, wall_ms now)
{
	for (size_t i = 0; i < gr->n_parts; i++)
		if (!gr->parts[i].is_stuck && gr->state != GROUP_STOPPED)
			gr->parts[i].sampled_end = -1;
	if (!group_lacks_coordinator(cl, gr) && !share_offline_log(cl, gr)) {
		gr->orphaned = (wall_ms){ 0 };
		return;
	}
	if (!gr->orphaned.ms)
		gr->orphaned = now;
	if (group_is_running(gr)) {
		gr->state = GROUP_BLOCKED;
		gr->since = (struct since){ gr->orphaned, false };
	}
}

/* ---- rates ---- */

static bool shows_progress(const struct consumer_group *gr, size_t i)
{
	return i == 0 || gr->samples[i].read > gr->samples[i - 1].read;
}

/* From one commit to another if possible, because `read` rises in steps. */
struct group_rates group_rates_of(const struct consumer_group *gr)
{
	dur_ms window = larger(WINDOW_MS, group_interval(gr) * INTERVALS);
	const struct group_sample *v = gr->samples;

	if (gr->n_samples < 2)
		return (struct group_rates){};
	size_t to = gr->n_samples - 1;

	while (!shows_progress(gr, to) && v[gr->n_samples - 1].at.ms - v[to].at.ms < window)
		to--;
	if (to == 0 || !shows_progress(gr, to) || gr->state == GROUP_STOPPED)
		to = gr->n_samples - 1;
	size_t from = to - 1;

	while (from > 0 && v[to].at.ms - v[from].at.ms < window &&
		(gr->n_behind == 0 || v[from].at.ms > gr->behind_from.at.ms))
		from--;
	double seconds = (double)(v[to].at.ms - v[from].at.ms) / 1000;

	return (struct group_rates){ true,
		gr->state == GROUP_STOPPED ? 0 : (double)(v[to].read - v[from].read) / seconds,
		(double)(v[to].written - v[from].written) / seconds };
}

/* ---- rules ---- */

struct verdict_of_group {
	enum group_state state;
	struct since since; /* {0}: since the judge has first seen the state */
};

static wall_ms sampled_at(const struct consumer_group *gr)
{
	return gr->samples[gr->n_samples - 1].at;
}

/*
 * A wait that kafops didn't see begin lasts since the last commit, rebalance or write before it.
 * `written` is an end of the bracket of that write.
 */
static struct since waiting_since(
	const struct consumer_group *gr, const struct group_partition *pa, wall_ms written)
{
	if (pa->is_start_seen || !pa->moved.ms || !written.ms)
		return (struct since){ pa->still, pa->is_start_seen };
	wall_ms from = wall_latest(wall_latest(pa->moved, written), gr->past.rebalanced);

	if (from.ms >= pa->still.ms)
		return (struct since){ pa->still, true };
	return (struct since){ from, pa->is_move_exact || from.ms > pa->moved.ms };
}

static dur_ms least_wait(const struct consumer_group *gr, const struct group_partition *pa)
{
	return sampled_at(gr).ms -
		wall_latest(waiting_since(gr, pa, pa->unread.hi.at).at, pa->busy).ms;
}

/*
 * Some clients never commit, so a member without a commit must commit elsewhere. Old timestamps
 * don't prove that a partition is old, so one without a member must get records, or be watched.
 */
static bool owes_commit(const struct consumer_group *gr, const struct group_partition *pa)
{
	bool commits_elsewhere = gr->committed.ms > pa->still.ms;
	bool gets_records = pa->log->grew_after.ms >= pa->still.ms;
	dur_ms watched = sampled_at(gr).ms - pa->still.ms;

	if (pa->offset >= 0)
		return true;
	if (!pa->is_unassigned)
		return commits_elsewhere && gr->n_members > 0;
	return (commits_elsewhere && gets_records) || watched >= DISCOVERY_MS - JITTER_MS;
}

/* Marks the stuck partitions, and returns the start of the longest wait. {0}: there is none. */
static struct since find_stuck(struct consumer_group *gr, bool may_be_stuck)
{
	dur_ms least_seen = larger(APART_MS, group_interval(gr));
	struct since first = { 0 };

	for (size_t i = 0; i < gr->n_parts; i++) {
		struct group_partition *pa = &gr->parts[i];
		bool is_narrow = bracket_is_narrow(&pa->unread, sampled_at(gr));
		struct since since =
			waiting_since(gr, pa, is_narrow ? pa->unread.lo.at : pa->unread.hi.at);
		bool stands_still =
			pa->has_unread && pa->sampled_end >= 0 && pa->offset == pa->sampled;
		bool has_waited = least_wait(gr, pa) >= partition_patience(gr, pa) - JITTER_MS &&
			sampled_at(gr).ms - pa->still.ms >= least_seen && owes_commit(gr, pa);

		pa->is_stuck = may_be_stuck &&
			(stays_stuck(pa) || (stands_still && (has_waited || pa->is_stuck)));
		if (pa->is_stuck && (!first.at.ms || since.at.ms < first.at.ms))
			first = since;
	}
	return first;
}

/* The log shows no unread record then, so only the blocker's age counts. */
static bool hides_records(enum group_blocker blocker)
{
	return blocker == BLOCKED_BY_NO_LEADER || blocker == BLOCKED_BY_MIN_ISR ||
		blocker == BLOCKED_BY_SHARE_START;
}

/* Marks the blocked partitions, as find_stuck does. `stuck` is its result. */
static struct since find_blocked(struct consumer_group *gr, bool is_read, struct since stuck)
{
	struct since first = { 0 };

	for (size_t i = 0; i < gr->n_parts; i++) {
		struct group_partition *pa = &gr->parts[i];
		/* A round between two samples can find the blocker. */
		dur_ms lasted = larger(sampled_at(gr).ms - pa->blocker_since.ms, 0);
		/* A transaction that holds the next record is the cause, even if found late. */
		bool came_later = gr->state == GROUP_STUCK && lasted < LEAST_PATIENCE_MS &&
			pa->blocker != BLOCKED_BY_TRANSACTION;
		struct since since = stuck;

		if (hides_records(pa->blocker)) {
			since = (struct since){ pa->blocker_since, false };
			pa->is_blocked |= lasted >= partition_patience(gr, pa) - JITTER_MS;
			pa->is_blocked &= is_read;
		} else {
			pa->is_blocked =
				pa->is_stuck && pa->blocker != BLOCKED_BY_NOTHING && !came_later;
		}
		if (pa->is_blocked && (!first.at.ms || since.at.ms < first.at.ms))
			first = since;
	}
	return first;
}

/* Retention can also overtake the commit that a client has just made, or a last marker. */
static bool find_losing(struct consumer_group *gr)
{
	bool has_any = false;

	for (size_t i = 0; i < gr->n_parts; i++) {
		struct group_partition *pa = &gr->parts[i];
		bool has_just_moved = pa->moved.ms == sampled_at(gr).ms && !pa->is_behind;

		if (pa->lag >= 0 || pa->offset < 0)
			pa->is_losing =
				pa->lost > (pa->lag == 0 ? MARKER_LAG : 0) && !has_just_moved;
		pa->is_losing &= !pa->is_left;
		has_any |= pa->is_losing;
	}
	return has_any;
}

/* A group whose only member restarts all the time is Stable in most samples. */
static bool is_rebalancing(const struct consumer_group *gr)
{
	if ((gr->memberless & LAST(3)) == LAST(3) && !(gr->departures & LAST(2)))
		return false;
	if (gr->state == GROUP_REBALANCING)
		return (gr->departures & LAST(4)) || (gr->unsettled & LAST(1));
	return (gr->unsettled & LAST(3)) == LAST(3) ||
		((gr->unsettled & LAST(2)) == LAST(2) && (gr->departures || gr->n_samples == 2)) ||
		__builtin_popcount(gr->departures & LAST(5)) >= 3;
}

static enum group_state by_growth(double growth, double noise, enum group_state otherwise)
{
	return growth > noise ? GROUP_SLOW : growth < -noise ? GROUP_CATCHING_UP : otherwise;
}

/* A sample can be up to one interval after the last commit, which hides so much progress. */
static enum group_state trend_of(const struct consumer_group *gr)
{
	const struct group_sample *from = &gr->behind_from, *to = &gr->samples[gr->n_samples - 1];
	struct group_rates rates = group_rates_of(gr);
	dur_ms interval = group_interval(gr) > 0 ? group_interval(gr) : USUAL_INTERVAL_MS;
	dur_ms lasted = to->at.ms - from->at.ms;
	dur_ms window = dur_sooner(lasted, larger(WINDOW_MS, interval * INTERVALS));
	double noise = rates.read * (double)interval / 1000;
	bool has_trend = gr->state == GROUP_SLOW || gr->state == GROUP_CATCHING_UP;
	enum group_state state = has_trend                     ? gr->state
		: lasted >= WINDOW_MS || gr->state == GROUP_OK ? GROUP_OK
							       : GROUP_UNKNOWN;

	if (!has_trend)
		state = by_growth((double)(to->written - from->written - (to->read - from->read)),
			noise, state);
	return by_growth((rates.written - rates.read) * (double)window / 1000, noise, state);
}

/* Each partition with lag has moved, or hasn't waited longer than the commit interval. */
static bool looks_healthy(const struct consumer_group *gr)
{
	bool has_known = gr->sum.n_unknown < gr->sum.n;

	for (size_t i = 0; i < gr->n_parts; i++) {
		const struct group_partition *pa = &gr->parts[i];
		const struct log_range *range = &pa->log->range;
		dur_ms waited = least_wait(gr, pa);

		if (hides_records(pa->blocker) || (gr->type == GROUP_SHARE && pa->is_unassigned))
			return false;
		if (pa->is_unassigned && waited < partition_patience(gr, pa))
			continue;
		bool may_have_lag = gr->type == GROUP_SHARE
			? share_may_have_lag(pa)
			: !pa->is_left && (range->end < 0 || range->end > range->start);

		if (!has_known && may_have_lag)
			return false;
		if (pa->has_unread && waited > 0 &&
			(group_interval(gr) == 0 || !pa->moved.ms ||
				waited > group_interval(gr) + APART_MS))
			return false;
	}
	return true;
}

static enum group_state state_of_reader(const struct consumer_group *gr)
{
	bool was_reading =
		gr->state == GROUP_OK || gr->state == GROUP_SLOW || gr->state == GROUP_CATCHING_UP;
	bool was_restless = gr->past.rebalanced.ms - gr->past.restless.ms >= RESTLESS_MS &&
		gr->past.read.ms - gr->past.rebalanced.ms < RESTLESS_MS;

	/* Fewer samples can't show that members keep leaving. */
	if (gr->n_samples < (was_restless ? 4 : 2))
		return GROUP_UNKNOWN;
	if (gr->n_behind > (gr->state == GROUP_OK ? 1 : 0))
		return trend_of(gr);
	return (was_reading && gr->sum.n_unknown < gr->sum.n) || looks_healthy(gr) ? GROUP_OK
										   : GROUP_UNKNOWN;
}

/* A job has run regularly, and its next run isn't overdue on any partition. */
static bool is_between_runs(const struct consumer_group *gr)
{
	dur_ms allowed = gr->past.pause + gr->past.pause / 2;
	int64_t now = sampled_at(gr).ms;
	/* A job leaves right after its last commit. A service on a quiet topic doesn't. */
	bool has_lingered = gr->empty_since.exact &&
		gr->empty_since.at.ms - gr->committed.ms > 2 * (dur_ms)USUAL_INTERVAL_MS;

	if (gr->n_members > 0 || allowed == 0 || has_lingered || now - gr->committed.ms > allowed)
		return false;
	for (size_t i = 0; i < gr->n_parts; i++) {
		const struct group_partition *pa = &gr->parts[i];
		dur_ms waited = now - wall_latest(pa->moved, pa->unread.hi.at).ms;

		if (group_next_read(pa, READ_COMMITTED).kind == NEXT_BY_POLICY && !pa->is_left)
			return false;
		if (is_unreadable(pa) || pa->is_behind || (pa->has_unread && waited > 2 * allowed))
			return false;
	}
	return true;
}

/* What a reader would find if it started now. KNOW_PRESENT: records, or perhaps records. */
static enum know backlog_of(const struct consumer_group *gr)
{
	enum know backlog = KNOW_ABSENT;

	if (gr->type == GROUP_SHARE && gr->sum.lag > 0)
		return KNOW_PRESENT;
	if (gr->type == GROUP_SHARE)
		return share_without_lag(gr) ? KNOW_UNKNOWN : KNOW_ABSENT;
	for (size_t i = 0; i < gr->n_parts; i++) {
		enum next_kind kind = group_next_read(&gr->parts[i], READ_COMMITTED).kind;

		if (gr->parts[i].is_left || kind == NEXT_NOTHING)
			continue;
		if (kind != NEXT_UNKNOWN)
			return KNOW_PRESENT;
		backlog = KNOW_UNKNOWN;
	}
	return backlog;
}

/* GROUP_OK: a client that isn't a member commits for the group, as Flink and MirrorMaker do. */
static struct verdict_of_group judge_memberless(const struct consumer_group *gr)
{
	/* A reset and its undo are two commits, too. */
	bool is_lone = gr->type == GROUP_SIMPLE || gr->n_lone_commits > 2;
	struct since since = gr->empty_since;

	if (gr->past.emptied.ms && !since.exact)
		since = (struct since){ gr->past.emptied, true };
	else if (gr->committed.ms && (is_lone || !since.exact))
		since = (struct since){ gr->committed, true };
	else if (gr->past.from.ms && !since.exact)
		since.at = gr->past.from;
	dur_ms quiet = sampled_at(gr).ms - wall_latest(since.at, gr->committed).ms;
	bool is_seen_twice = (gr->memberless & LAST(2)) == LAST(2);
	enum know backlog = backlog_of(gr);
	bool has_lag = backlog == KNOW_PRESENT;

	if (is_lone && quiet < patience_of(gr, LONE_PATIENCE_MS) &&
		(has_lag || gr->n_lone_commits > 0))
		return (struct verdict_of_group){ .state = gr->n_lone_commits > 0 ? GROUP_OK
										  : GROUP_UNKNOWN };
	if (backlog == KNOW_UNKNOWN)
		return (struct verdict_of_group){ .state = GROUP_UNKNOWN };
	if (is_seen_twice || (gr->n_samples == 1 && (!has_lag || quiet >= SETTLED_MS)))
		return (struct verdict_of_group){ has_lag ? GROUP_STOPPED : GROUP_IDLE, since };
	return (struct verdict_of_group){ gr->state, gr->since };
}

static struct verdict_of_group verdict_of(struct consumer_group *gr, bool has_no_past)
{
	struct verdict_of_group alone = { .state = GROUP_OK };

	if (gr->n_members == 0)
		alone = judge_memberless(gr);
	gr->is_between_runs = alone.state != GROUP_IDLE && is_between_runs(gr);
	/* One sample without members may be a restart. */
	bool is_read = alone.state == GROUP_OK || alone.state == GROUP_STUCK ||
		alone.state == GROUP_BLOCKED;
	struct since stuck = find_stuck(
		gr, is_read && (has_no_past || gr->past.read.ms || gr->type == GROUP_SHARE));
	struct since blocked = find_blocked(gr, is_read, stuck);

	/* One blocked partition can hold a whole member, so each wait begins again. */
	if (gr->state == GROUP_BLOCKED && !blocked.at.ms) {
		for (size_t i = 0; i < gr->n_parts; i++)
			restart_wait(&gr->parts[i], sampled_at(gr));
		stuck = (struct since){ 0 };
	}
	if (find_losing(gr))
		return (struct verdict_of_group){ .state = GROUP_LOSING_DATA };
	if (blocked.at.ms)
		return (struct verdict_of_group){ GROUP_BLOCKED, blocked };
	if (gr->is_between_runs && !stuck.at.ms)
		return (struct verdict_of_group){ .state = GROUP_OK };
	if (is_rebalancing(gr))
		return (struct verdict_of_group){ .state = GROUP_REBALANCING };
	if (stuck.at.ms)
		return (struct verdict_of_group){ GROUP_STUCK, stuck };
	/* Without members, a reset has moved the offset. That is no recovery yet. */
	if (alone.state == GROUP_STUCK)
		return (struct verdict_of_group){ .state = GROUP_UNKNOWN };
	if (alone.state == GROUP_LOSING_DATA || alone.state == GROUP_REBALANCING)
		alone.state = GROUP_UNKNOWN;
	return is_read ? (struct verdict_of_group){ .state = state_of_reader(gr) } : alone;
}

/* The tail shows a series of rebalances that lasted until the first sample. */
static bool has_rebalanced_before(const struct consumer_group *gr)
{
	bool is_first_state =
		gr->state == GROUP_UNKNOWN || gr->samples[0].at.ms + CALM_MS > sampled_at(gr).ms;

	return is_first_state && gr->past.rebalanced.ms + CALM_MS > gr->samples[0].at.ms;
}

void judge_state(struct consumer_group *gr, bool has_no_past)
{
	struct verdict_of_group verdict = verdict_of(gr, has_no_past);
	bool has_trend = verdict.state == GROUP_SLOW || verdict.state == GROUP_CATCHING_UP;
	bool was_known = gr->state != GROUP_UNKNOWN;

	if (verdict.since.at.ms)
		gr->since = verdict.since;
	else if (verdict.state == GROUP_REBALANCING && has_rebalanced_before(gr))
		gr->since = (struct since){ gr->past.restless, false };
	else if (verdict.state != gr->state && !was_known)
		gr->since =
			(struct since){ has_trend ? gr->behind_from.at : sampled_at(gr), false };
	else if (verdict.state != gr->state)
		gr->since = (struct since){ sampled_at(gr), true };
	if (verdict.state == GROUP_REBALANCING && gr->state != GROUP_REBALANCING)
		gr->n_departures = (uint32_t)__builtin_popcount(gr->departures & LAST(5));
	gr->state = verdict.state;
}
