/* SPDX-License-Identifier: Apache-2.0 */
/* Adds up copies by broker. The broker that needs longest decides the time left. */
#include "core/moves/progress.h"

#include "base/mem.h"
#include "base/str.h"
#include "core/reassign/plan_facts.h"
#include "core/run/run_counts.h"
#include "core/run/small.h"
#include "core/throttles/rate_mark.h"
#include "moves_parts.h"

/* A run's throttle also limits what a leader sends. */
enum { LANE_SENT = COPY_NONE, LANE_KINDS };
/* The starts that show the pace of tiny partitions: their age, and their least number. */
enum { RECENT_MS = 60000, RECENT_LEAST = 10 };
/* Several targets usually leave this much of their leader's throttle unused. Seen: 0 to 25 %. */
enum { SHARED_UNUSED_PERCENT = 10 };

static const enum bottleneck_kind lane_kinds[LANE_KINDS] = {
	[COPY_BETWEEN_BROKERS] = BOTTLENECK_TARGET,
	[COPY_BETWEEN_DIRS] = BOTTLENECK_DIRS,
	[LANE_SENT] = BOTTLENECK_SENDER,
};

/* The copies that share one throttle. */
struct copy_lane {
	int64_t left, running_left, largest, writes, floor;
	size_t n_running;
	int64_t throttle;      /* of a run that still sets rates; 0: none */
	const struct run *run; /* whose timetable varies that throttle; NULL: none */
	int64_t wanted;        /* the rate that this run has set on the broker; 0: none */
	mono_ms seen;          /* when `left` was true */
	bool is_planned, has_work, has_started, lacks_sizes;
	bool has_small; /* such copies use the throttle, but not the rate on the broker */
	const struct copy_lane *target; /* of a leader's latest copy; NULL: none */
	bool has_several_targets;
	bool has_other_move; /* of no known run */
};

struct tally {
	const struct moves *all;
	const struct cluster *cl;
	wall_ms now;
	struct progress pr;
	struct copy_lane *lanes; /* by broker, then by kind; one more broker for the unknown ones */
	size_t n_runs, n_other_moves;
	bool is_on_hold; /* the end depends on an operator, a consumer group, a gate or a repair */
	bool is_blocked; /* a closed gate lets no partition start */
	bool has_unreachable;
};

static struct copy_lane *lane_of(struct tally *ta, int32_t broker, int kind)
{
	return &ta->lanes[plan_broker_index(ta->cl, broker) * LANE_KINDS + (size_t)kind];
}

/* `copy` is NULL if no broker reports it. */
static void add_copy(
	struct copy_lane *lane, const struct copy *copy, int64_t left, int64_t throttle)
{
	lane->left = disk_bytes_plus(lane->left, left);
	lane->largest = left > lane->largest ? left : lane->largest;
	if (throttle > 0 && (!lane->throttle || throttle < lane->throttle))
		lane->throttle = throttle;
	if (!copy || !copy->grew.ms)
		return;
	lane->n_running++;
	lane->running_left = disk_bytes_plus(lane->running_left, left);
	lane->writes = disk_bytes_plus(lane->writes, copy->writes);
	lane->floor += copy->floor;
	lane->seen = mono_latest(lane->seen, copy->seen);
}

/* `is_saved`: the sizes in the run file are current. */
static void add_state(struct tally *ta, const struct move *mv, bool is_saved)
{
	if (mv->phase == MOVE_STUCK && ta->pr.n_stuck++ == 0)
		ta->pr.stuck = mv;
	if (mv->blocker == MOVE_WRITES && !ta->pr.outrun)
		ta->pr.outrun = mv;
	ta->pr.has_all_times &= mv->blocker == MOVE_UNBLOCKED || mv->blocker == MOVE_OTHER_COPIES ||
		(mv->blocker == MOVE_UNREPORTED && is_saved);
	ta->pr.has_work = true;
	for (size_t i = 0; i < mv->n_copies; i++)
		ta->has_unreachable |= broker_has_stopped_answering(ta->cl, mv->copies[i].source);
}

/* The run ends no earlier than this part of its work. */
static void add_end(struct tally *ta, struct eta eta, struct bottleneck part)
{
	ta->pr.sum.eta = eta_later(ta->pr.sum.eta, eta);
	part.seconds = (double)(eta.likely.ms - ta->now.ms) / 1000;
	if (!eta.likely.ms || part.amount == 0)
		return;
	if (ta->pr.bottleneck.kind == BOTTLENECK_NONE) /* also if its end is overdue */
		ta->pr.bottleneck = part;
	else
		bottleneck_consider(&ta->pr.bottleneck, part);
}

/* ---- runs ---- */

/* The copy of replica `i`, also if its move was cancelled. */
static const struct copy *copy_of(const struct tally *ta, const struct run_part *part, size_t i)
{
	int32_t id = part->target.replicas[i];
	const struct move *mv = move_named(ta->all,
		(struct replica_name){ part->target.topic, part->target.partition,
			part_copy_kind(part, i) == COPY_BETWEEN_DIRS ? id : BROKER_NONE });

	if (!mv)
		return NULL;
	if (part->is_cancelling || part->state == PART_CANCELLED
			? mv->phase == MOVE_DONE
			: !move_is_active(mv) || part->state >= PART_DONE)
		return NULL;
	return copy_on(mv, id);
}

static bool will_copy(const struct run *run, const struct run_part *part)
{
	return part->state < PART_DONE && !part->is_cancelling && run->mode != RUN_CANCELLING &&
		(part->state != PART_WAITING || run->mode != RUN_STOPPING);
}

static void add_leader_throttle(struct tally *ta, const struct copy *copy, int64_t throttle)
{
	int64_t rate;

	if (!copy || !copy->has_leader_throttle ||
		!throttle_rate_on(ta->cl, copy->source, THROTTLE_LEADER_RATE, &rate))
		return;
	if (rate < (throttle > 0 ? throttle : INT64_MAX) &&
		(!ta->pr.leader_rate || rate < ta->pr.leader_rate)) {
		ta->pr.leader_rate = rate;
		ta->pr.leader = copy->source;
	}
}

static bool follows_timetable(const struct run_entry *entry)
{
	return entry->run->settings.plan.timetable && entry->held != HELD_BY_NONE;
}

/* The end of a lane. A timetable changes its limit, but no copy is faster than it can be. */
static struct eta lane_eta(const struct copy_lane *lane, struct pace pace, wall_ms from)
{
	struct eta eta = pace_eta(pace, from, lane->left, lane->writes);
	wall_ms *ends[] = { &eta.earliest, &eta.likely, &eta.latest };
	double speeds[TIMETABLE_ROWS + 1];

	if (!lane->run || !eta.likely.ms)
		return eta;
	struct timetable tt = plan_timetable(&lane->run->settings.plan, from);

	for (size_t i = 0; i <= tt.n; i++) {
		double rate = (double)pace.limit * (double)tt.rows[i].rate /
			(double)run_throttle_now(lane->run);

		rate = pace.rate < pace.limit && rate > (double)pace.rate ? (double)pace.rate
									  : rate;
		rate = rate > (double)lane->writes ? rate - (double)lane->writes : 0;
		speeds[i] = rate / (double)(pace.rate - lane->writes);
	}
	for (size_t i = 0; i < sizeof(ends) / sizeof(*ends); i++) {
		dur_ms time = timetable_time(&tt, from, speeds, (double)(ends[i]->ms - from.ms));

		if (time < 0)
			return (struct eta){ 0 };
		ends[i]->ms = from.ms + time;
	}
	return eta;
}

static void add_run_copy(struct tally *ta, const struct run_entry *entry,
	const struct run_part *part, size_t i, const struct copy *copy, int64_t left)
{
	const struct run *run = entry->run;
	enum copy_kind kind = part_copy_kind(part, i);
	int64_t throttle =
		kind == COPY_BETWEEN_DIRS ? run->settings.plan.dir_throttle : run_throttle_now(run);
	struct copy_lane *lane = lane_of(ta, part->target.replicas[i], (int)kind);

	lane->has_work = true;
	lane->has_started |= part->state != PART_WAITING;
	lane->lacks_sizes |= part->bytes < 0 && !(copy && copy_left(copy) >= 0);
	add_copy(lane, copy, left, throttle);
	add_leader_throttle(ta, copy, throttle);
	if (kind != COPY_BETWEEN_BROKERS || throttle == 0)
		return;
	int32_t sender = run_likely_sender(run, part, part->original.replicas[0]);

	if (copy && copy->source >= 0)
		sender = copy->source;
	struct copy_lane *sent = lane_of(ta, sender, LANE_SENT);

	if (part->state == PART_WAITING && part->bytes > 0)
		lane->has_small |= part->bytes / SMALL_COPY_SECONDS <= throttle;
	add_copy(sent, copy, left, throttle);
	sent->has_several_targets |= sent->target && sent->target != lane;
	sent->target = lane;
	if (follows_timetable(entry))
		lane->run = sent->run = run;
}

/*
 * A driver in another process reads the sizes at other times. Its bytes would contradict those of
 * the moves, so they count only where this process can't follow the copies.
 */
static int64_t bytes_copied(
	const struct tally *ta, const struct run_entry *entry, const struct run_part *part)
{
	bool is_followed =
		!entry->status && part->state != PART_WAITING && will_copy(entry->run, part);

	for (size_t i = 0; is_followed && i < part->target.n_replicas; i++)
		if (part_copy_kind(part, i) != COPY_NONE)
			is_followed = broker_reports_sizes(ta->cl, part->target.replicas[i]);
	if (!is_followed)
		return part_bytes_copied(part, ta->cl);
	struct run_part unsaved = *part;

	unsaved.copied = 0;
	return part_bytes_copied(&unsaved, ta->cl);
}

/*
 * A partition counts at most its planned bytes, so that the sum doesn't fall when it is done.
 * Returns the most that one of its copies has left.
 */
static int64_t add_part(
	struct tally *ta, const struct run_entry *entry, const struct run_part *part)
{
	int64_t n = (int64_t)part_count_copies(part), planned = disk_bytes_plus(0, part->bytes);
	int64_t done = bytes_copied(ta, entry, part), seen = 0, most = 0;

	for (size_t i = 0; part->state != PART_DONE && i < part->target.n_replicas; i++) {
		if (part_copy_kind(part, i) == COPY_NONE)
			continue;
		const struct copy *copy = part->state != PART_WAITING && part->sent_at.ms
			? copy_of(ta, part, i)
			: NULL;
		int64_t left =
			copy && copy_left(copy) >= 0 ? copy_left(copy) : (planned - done) / n;

		if (copy && copy->done > 0)
			seen += copy->done < planned / n ? copy->done : planned / n;
		if (!will_copy(entry->run, part) || part_copy_is_complete(part, i, ta->cl))
			continue;
		add_run_copy(ta, entry, part, i, copy, left);
		most = left > most ? left : most;
	}
	ta->pr.has_all_sizes &= part->bytes >= 0;
	ta->pr.has_work |= part->state < PART_DONE;
	ta->pr.sum.total = disk_bytes_plus(ta->pr.sum.total, planned);
	ta->pr.sum.done = disk_bytes_plus(ta->pr.sum.done, seen > done ? seen : done);
	return most;
}

static bool is_tiny(const struct tally *ta, const struct run *run, const struct run_part *part)
{
	return part->bytes >= 0 && copy_is_tiny(ta->cl, part->bytes, run_throttle_now(run));
}

/*
 * Returns how far back the pace of tiny partitions counts. With --parallel, they share their slots
 * with the others, so their pace changes whenever another partition starts or ends.
 */
static dur_ms steady_time(const struct tally *ta, const struct run *run)
{
	dur_ms time = RECENT_MS;

	if (!run->settings.plan.parallel)
		return time;
	for (const struct run_part *part = run->parts; part < run->parts + run->n_parts; part++) {
		if (is_tiny(ta, run, part))
			continue;
		time = dur_sooner(time, ta->now.ms - part->sent_at.ms);
		time = dur_sooner(time, ta->now.ms - part->ended_at.ms);
	}
	return time;
}

/* Tiny partitions take time by their number. The run's last minute shows how much. */
static void add_tiny_partitions(struct tally *ta, const struct run *run)
{
	double n_waiting = 0, n_recent = 0;
	dur_ms oldest = 0, newest = RECENT_MS, steady = steady_time(ta, run);

	for (const struct run_part *part = run->parts; part < run->parts + run->n_parts; part++) {
		dur_ms age = ta->now.ms - part->sent_at.ms;

		if (!is_tiny(ta, run, part) || part_count_copies(part) == 0)
			continue;
		if (part->state == PART_WAITING) {
			n_waiting++;
		} else if (part->sent_at.ms && age <= steady) {
			n_recent++;
			oldest = dur_longer(oldest, age);
			newest = dur_sooner(newest, age);
		}
	}
	if (n_waiting == 0)
		return;
	double ms_each = 1000.0 / partitions_per_second(ta->cl);
	uint32_t n_slots = run->settings.plan.parallel;
	struct bottleneck bottleneck = { .kind = BOTTLENECK_CONTROLLER,
		.amount = (int64_t)n_waiting };

	if (n_slots > 0 && n_slots * ms_each < ONE_MOVE_LIKELY_MS) {
		ms_each = (double)ONE_MOVE_LIKELY_MS / n_slots;
		bottleneck = (struct bottleneck){ .kind = BOTTLENECK_PARALLEL, .amount = n_slots };
	}
	if (oldest - newest >= QUOTA_WINDOW_MS && n_recent >= RECENT_LEAST)
		ms_each = (double)(oldest - newest) / (n_recent - 1);
	dur_ms time = (dur_ms)(n_waiting * ms_each);
	struct eta eta = { .earliest = { ta->now.ms + time / 2 },
		.likely = { ta->now.ms + time },
		.latest = { ta->now.ms + time + time / 4 + QUOTA_WINDOW_MS } };

	add_end(ta, eta, bottleneck);
}

/* The run copies nothing, and has named what it waits for. */
static bool is_waiting(const struct run_entry *entry, wall_ms now)
{
	const struct run *run = entry->run;

	if (!(run_entry_has_blocker(entry) || entry->error) || run->by_state[PART_COPYING] > 0)
		return false;
	/* A gate may hold one partition, while the others are between two batches. */
	for (const struct run_part *part = run->parts; part < run->parts + run->n_parts; part++)
		if (part->has_arrived && now.ms - part->sent_at.ms < QUOTA_WINDOW_MS)
			return false;
	return true;
}

static void add_run(struct tally *ta, const struct run_entry *entry)
{
	const struct run *run = entry->run;
	int64_t throttle = run_throttle_now(run), serial = 0;
	bool has_waiting = run->by_state[PART_WAITING] > 0 && run->mode == RUN_ACTIVE;

	/* With few partitions at once, their times add up. Each may begin with a burst. */
	for (size_t i = 0; i < run->n_parts; i++) {
		int64_t left = add_part(ta, entry, &run->parts[i]);

		if (left / QUOTA_WINDOW_SECONDS > throttle && run->parts[i].state == PART_WAITING)
			serial = disk_bytes_plus(serial, left - throttle * QUOTA_WINDOW_SECONDS);
	}
	if (serial > 0 && throttle > THROTTLE_FLOOR && run->settings.plan.parallel > 0 &&
		run->settings.plan.dir_throttle == 0)
		add_end(ta,
			lane_eta(&(struct copy_lane){ serial / run->settings.plan.parallel,
					 .run = follows_timetable(entry) ? run : NULL },
				pace_at(throttle), ta->now),
			(struct bottleneck){ .kind = BOTTLENECK_PARALLEL,
				.amount = run->settings.plan.parallel });
	if (has_waiting && throttle > 0)
		add_tiny_partitions(ta, run);
	for (size_t i = 0; i < run->n_rates; i++)
		if (run->rates[i].setting == THROTTLE_FOLLOWER_RATE)
			lane_of(ta, run->rates[i].broker, COPY_BETWEEN_BROKERS)->wanted =
				entry->held == HELD_BY_NONE
				? INT64_MAX
				: rate_without_mark(run->rates[i].wanted);
	ta->is_on_hold |= run->mode == RUN_PAUSED || run->mode == RUN_CANCELLING ||
		(entry->held == HELD_BY_NONE ? has_waiting : run->lag_throttle > 0);
	ta->is_on_hold |= is_waiting(entry, ta->now) || run_entry_stuck_text(entry);
	ta->pr.has_all_times &= !(has_waiting && run_entry_has_blocker(entry));
	ta->is_blocked |= run_entry_status(entry) && run_entry_status(entry)->has_closed_gate;
	ta->n_runs++;
}

/* An open run counts only while a process drives it, or one of its partitions moves. */
static bool is_under_way(const struct run_entry *entry, const struct cluster *cl)
{
	return entry->run && !entry->run->ended_at.ms && !entry->run->only_cancels &&
		(entry->held != HELD_BY_NONE || run_counts_of(entry->run, cl).moving > 0);
}

/* ---- moves ---- */

static bool is_of_run(const struct move *mv, const struct run *run)
{
	const struct run_part *part = run ? run_find(run, mv->topic, mv->partition) : NULL;

	if (!part || part->state >= PART_DONE)
		return false;
	/* The file of another process can be a moment behind the cluster. */
	return part->state != PART_WAITING ||
		(move_is_between_dirs(mv)
				? str_same(mv->to_dir, plan_dir_on(&part->target, mv->broker))
				: ids_same(mv->target.v, mv->target.n, part->target.replicas,
					  part->target.n_replicas));
}

static void add_other_move(struct tally *ta, const struct move *mv)
{
	int kind = move_is_between_dirs(mv) ? COPY_BETWEEN_DIRS : COPY_BETWEEN_BROKERS;

	for (size_t i = 0; i < mv->n_copies; i++) {
		struct copy_lane *lane = lane_of(ta, mv->copies[i].broker, kind);

		lane->has_other_move = true;
		if (!mv->copies[i].is_complete)
			add_copy(lane, &mv->copies[i], copy_left(&mv->copies[i]), 0);
	}
	ta->pr.sum.done = disk_bytes_plus(ta->pr.sum.done, mv->progress.done);
	ta->pr.sum.total = disk_bytes_plus(ta->pr.sum.total, mv->progress.total);
	ta->pr.has_all_sizes &= mv->percent >= 0;
	ta->n_other_moves++;
}

static void add_all(struct tally *ta, const struct run_list *runs)
{
	size_t n_runs = runs ? runs->n : 0;
	const struct run **counted = mem_array(n_runs + 1, sizeof(*counted));
	const struct move *mv;

	for (size_t i = 0; i < n_runs; i++)
		if (is_under_way(&runs->v[i], ta->cl)) {
			counted[ta->n_runs] = runs->v[i].run;
			add_run(ta, &runs->v[i]);
		}
	for (size_t i = 0; (mv = moves_at(ta->all, i)); i++) {
		size_t at = 0;

		if (!move_is_active(mv))
			continue;
		while (counted[at] && !is_of_run(mv, counted[at]))
			at++;
		if (!counted[at])
			add_other_move(ta, mv);
		add_state(ta, mv, false);
	}
	mem_free(&counted);
	if (ta->n_runs == 0) {
		ta->pr.sum.done = disk_bytes_plus(ta->pr.sum.done, ta->all->ended_done);
		ta->pr.sum.total = disk_bytes_plus(ta->pr.sum.total, ta->all->ended_total);
	} else if (ta->n_other_moves > 0) {
		ta->pr.sum.done = ta->pr.sum.total = -1;
	}
}

/* ---- rate and time ---- */

/* The broker's `present` rate is the run's own, and small copies come on top of it. */
static bool small_copies_use_rest(const struct copy_lane *lane, int64_t present)
{
	return lane->has_small && present >= lane->wanted && present <= lane->throttle;
}

/*
 * A run lowers a target's rate while its leaders feed other targets, and raises it afterwards.
 * A rate at the floor is from a pause that has just ended. Any other lower rate isn't the run's.
 */
static int64_t throttle_ahead(const struct copy_lane *lane, int64_t present)
{
	int64_t rate = present;

	if (lane->throttle && (lane->throttle <= present || small_copies_use_rest(lane, present)))
		rate = lane->throttle;
	else if (lane->throttle && (present >= lane->wanted || present <= lane->floor))
		rate = present + (lane->throttle - present) / 2;
	return rate > lane->floor ? rate : lane->floor;
}

/* Leaders have no throttle of their own, so they send what their targets fetch. */
static double mean_excess(const struct moves *all)
{
	double sum = 0, n = 0;

	for (size_t i = 0; i < all->n_inflows; i++)
		if (all->inflows[i].n_copies > 0 && !all->inflows[i].is_between_dirs) {
			sum += all->inflows[i].excess;
			n++;
		}
	return n > 0 ? sum / n : 0;
}

static void add_lane(struct tally *ta, struct copy_lane lane, int32_t broker, int kind)
{
	const struct inflow *inflow =
		kind == LANE_SENT ? NULL : inflow_find(ta->all, broker, kind == COPY_BETWEEN_DIRS);
	int64_t rate = inflow ? inflow_rate(inflow) : -1;
	struct bottleneck bottleneck = {
		.kind = lane_kinds[kind], .broker = broker, .amount = lane.left
	};
	struct eta eta;

	if (kind != LANE_SENT) {
		ta->pr.left = disk_bytes_plus(ta->pr.left, lane.left);
		ta->pr.floor += lane.floor;
	} else {
		lane.throttle = limit_with(lane.throttle, mean_excess(ta->all));
		if (lane.has_several_targets)
			lane.throttle -= lane.throttle / 100 * SHARED_UNUSED_PERCENT;
	}
	if (inflow && inflow->n_copies > lane.n_running) { /* other moves take their share */
		int64_t other = inflow->left - lane.running_left;

		lane.left = disk_bytes_plus(lane.left, other < lane.left ? other : lane.left);
		rate = rate < 0 ? rate : rate / (int64_t)inflow->n_copies * (int64_t)lane.n_running;
	}
	if (rate >= 0)
		ta->pr.sum.rate = disk_bytes_plus(rate, ta->pr.sum.rate);
	lane.floor = floor_over_time(lane.floor, lane.left, lane.largest);
	if (inflow && lane.seen.ms)
		lane.seen = mono_latest(lane.seen, inflow->received);
	eta = lane_eta(&lane,
		inflow_pace(inflow,
			throttle_ahead(
				&lane, inflow && inflow->n_copies ? inflow->throttle : INT64_MAX)),
		lane.seen.ms ? moves_wall(ta->all, lane.seen) : ta->now);
	add_end(ta, eta, bottleneck);
	ta->pr.has_all_times &= eta.likely.ms != 0;
	ta->has_unreachable |= broker_has_stopped_answering(ta->cl, broker);
}

/* A run marks the rates that it sets. */
static bool has_foreign_rate(const struct cluster *cl, const struct broker *br, int kind)
{
	enum throttle_setting setting =
		kind == COPY_BETWEEN_DIRS ? THROTTLE_DIR_RATE : THROTTLE_FOLLOWER_RATE;
	const char *text = NULL;
	int64_t rate = 0;

	if (!broker_own_rate(br, throttle_setting_name(setting), &text) || !text)
		return false;
	return str_to_i64(text, 0, INT64_MAX, &rate) && rate_mark_of(rate) == RATE_OF_RUN &&
		!cluster_run_of(cl, (struct replica_name){ NULL, -1, br->id });
}

static void add_lanes(struct tally *ta)
{
	struct progress *pr = &ta->pr;

	for (size_t at = 0; at <= ta->cl->n_brokers; at++)
		for (int kind = 0; kind < LANE_KINDS; kind++) {
			const struct copy_lane *lane = &ta->lanes[at * LANE_KINDS + (size_t)kind];

			if (lane->has_other_move && at < ta->cl->n_brokers)
				pr->is_partial |=
					has_foreign_rate(ta->cl, ta->cl->brokers[at], kind);
			if (lane->left > 0 || lane->n_running > 0)
				add_lane(ta, *lane,
					at < ta->cl->n_brokers ? ta->cl->brokers[at]->id
							       : BROKER_NONE,
					kind);
		}
	pr->has_all_times &= pr->has_all_sizes;
	if (ta->has_unreachable)
		pr->sum.rate = -1;
	/* The time of the other copies would promise an end. */
	if (ta->is_on_hold || ta->has_unreachable || pr->stuck || pr->is_partial) {
		pr->sum.eta = (struct eta){ 0 };
		pr->has_all_times = false;
	}
	if (!pr->has_all_times || pr->bottleneck.broker == BROKER_NONE)
		pr->bottleneck = (struct bottleneck){ .kind = BOTTLENECK_NONE };
}

/* ---- by broker ---- */

/* The broker's own rate shows a pause, a shared leader, and the throttle of another tool. */
static int64_t throttle_now(
	const struct run *run, const struct copy_lane *lane, const struct inflow *inflow, int kind)
{
	int64_t planned =
		kind == COPY_BETWEEN_DIRS ? run->settings.plan.dir_throttle : run_throttle_now(run);

	if (inflow && small_copies_use_rest(lane, inflow->throttle))
		return planned;
	if (inflow && inflow->n_copies > 0 && inflow->throttle > inflow->floor &&
		inflow->throttle < INT64_MAX)
		return inflow->throttle;
	return lane->wanted > 0 && lane->wanted < planned ? lane->wanted : planned;
}

static struct run_lane run_lane_of(struct tally *ta, const struct run *run, int32_t id, int kind)
{
	const struct copy_lane *lane = lane_of(ta, id, kind);
	const struct inflow *inflow = inflow_find(ta->all, id, kind == COPY_BETWEEN_DIRS);
	struct run_lane out = { id, kind == COPY_BETWEEN_DIRS, lane->has_work, lane->has_started,
		!lane->lacks_sizes, .left = lane->left,
		.throttle = throttle_now(run, lane, inflow, kind) };
	/* A run of small partitions is between two copies most of the time. */
	bool has_next = lane->has_work && !ta->is_on_hold && !ta->is_blocked;

	inflow_read_history(ta->all, (mono_ms){ ta->now.ms - ta->all->clock }, &out);
	out.rate = out.history[HISTORY_STEPS - 1];
	if (lane->has_started && !broker_reports_sizes(ta->cl, id))
		out.rate = -1;
	else if (inflow && (inflow->n_copies > 0 || has_next))
		out.is_measuring = out.rate < 0 && !ta->pr.stuck;
	else if (!lane->has_started)
		out.rate = 0;
	if (!lane->has_work || run->mode == RUN_PAUSED || out.throttle == 0)
		return out;
	/* A short window can have one more fetch of each copy. */
	bool is_near_floor =
		inflow && out.throttle < inflow->floor && out.rate <= 2 * inflow->floor;

	out.is_at_floor = is_near_floor && out.rate > out.throttle;
	out.shares_leader = out.throttle == lane->wanted &&
		out.throttle < lane->throttle - lane->throttle / 100;
	return out;
}

static struct run_lanes list_lanes(struct tally *ta, const struct run *run, struct arena *ar)
{
	struct run_lanes lanes = {
		.v = arena_alloc(ar, (ta->cl->n_brokers + 1) * COPY_NONE * sizeof(*lanes.v))
	};

	for (const struct run_part *part = run->parts; part && part < run->parts + run->n_parts;
		part++)
		for (size_t i = 0; i < part->target.n_replicas; i++)
			if (part_copy_kind(part, i) != COPY_NONE)
				lane_of(ta, part->target.replicas[i], (int)part_copy_kind(part, i))
					->is_planned = true;
	for (size_t at = 0; at < ta->cl->n_brokers; at++)
		for (int kind = 0; kind < COPY_NONE; kind++)
			if (ta->lanes[at * LANE_KINDS + (size_t)kind].is_planned)
				lanes.v[lanes.n++] =
					run_lane_of(ta, run, ta->cl->brokers[at]->id, kind);
	return lanes;
}

static struct tally empty_tally(const struct moves *all, wall_ms now)
{
	return (struct tally){ .all = all,
		.cl = all->cl,
		.now = now,
		.pr = { .sum.rate = -1, .has_all_sizes = true, .has_all_times = true },
		.lanes = mem_array(
			(all->cl->n_brokers + 1) * LANE_KINDS, sizeof(struct copy_lane)) };
}

/* The caller frees the lanes, which are NULL before the first update of the moves. */
static struct tally tally_of(const struct moves *all, const struct run_list *runs,
	const struct run_entry *only, wall_ms now)
{
	const struct move *mv;

	if (!all->cl)
		return (struct tally){ .pr.sum = { .done = -1, .total = -1, .rate = -1 } };
	struct tally ta = empty_tally(all, now);

	if (only)
		add_run(&ta, only);
	else
		add_all(&ta, runs);
	for (size_t i = 0; only && (mv = moves_at(all, i)); i++)
		if (move_is_active(mv) && is_of_run(mv, only->run))
			add_state(&ta, mv, only->held == HELD_BY_OTHER && ta.cl->n_disks == 0);
	add_lanes(&ta);
	return ta;
}

struct progress progress_of(const struct moves *all, const struct run_list *runs,
	const struct run_entry *only, wall_ms now)
{
	struct tally ta = tally_of(all, runs, only, now);

	mem_free(&ta.lanes);
	return ta.pr;
}

struct progress progress_by_broker(const struct moves *all, const struct run_entry *entry,
	wall_ms now, struct run_lanes *lanes, struct arena *ar)
{
	struct tally ta = tally_of(all, NULL, entry, now);

	*lanes = ta.lanes ? list_lanes(&ta, entry->run, ar) : (struct run_lanes){ 0 };
	mem_free(&ta.lanes);
	return ta.pr;
}

/* ---- groups ---- */

static bool is_of_open_run(const struct move *mv, const struct run_list *runs)
{
	for (size_t i = 0; runs && i < runs->n; i++) {
		const struct run *run = runs->v[i].run;

		if (run && !run->ended_at.ms && is_of_run(mv, run))
			return true;
	}
	return false;
}

size_t move_groups_count(const struct moves *all)
{
	return all->n_groups;
}

struct move_group move_group_at(
	const struct moves *all, size_t at, const struct run_list *runs, wall_ms now)
{
	const struct active_move_group *state = &all->groups[at];
	struct move_group group = { .has_one_route = true };
	struct tally ta = empty_tally(all, now);
	const struct move *mv, *last = NULL;

	ta.pr.sum.done = ta.pr.sum.total = state->finished;
	for (size_t i = 0; (mv = moves_at(all, i)); i++) {
		if (mv->broker != state->broker || !move_is_active(mv) || is_of_open_run(mv, runs))
			continue;
		add_other_move(&ta, mv);
		add_state(&ta, mv, false);
		group.n++;
		group.n_topics += !last || !str_same(last->topic, mv->topic);
		if (last)
			group.has_one_route &= str_same(last->from_dir, mv->from_dir) &&
				str_same(last->to_dir, mv->to_dir);
		if (!group.worst || mv->phase < group.worst->phase)
			group.worst = mv;
		last = mv;
	}
	add_lanes(&ta);
	mem_free(&ta.lanes);
	group.progress = ta.pr;
	return group;
}
