/* SPDX-License-Identifier: Apache-2.0 */
/* What must hold in every simulation, judged by the cluster and the saved run file. */
#include <string.h>
#include <sys/param.h>

#include "base/mem.h"
#include "tests/sim/runs/world.h"

/* How long a process that can see and act may take to repair a throttle. */
enum { STALL_ENDS_WITHIN_MS = 20000 }; /* for the next report of sizes, and a review */
enum { REACTION_MS = 15000 };
/* A broker may be ahead of its throttle by the bytes of this time. Kafka averages over 11 s. */
enum { BURST_SECONDS = 3 };
/* A copy of so many seconds of the throttle needs no entry in the list. */
enum { SMALL_SECONDS = 4, WINDOW_SECONDS = 11, RACE_SECONDS = 14 };
enum { LARGE_MB = 55 };

static const char *text_of(struct world *w, const struct replicas *list)
{
	return ids_text(list->v, list->n, w->ar);
}

static bool is_rate_saved(const struct run *run, const struct command_item *it)
{
	for (size_t i = 0; i < run->n_rates; i++)
		if (run->rates[i].broker == it->broker && !run->rates[i].is_restored &&
			(str_same(throttle_setting_name(run->rates[i].setting), it->setting) ||
				str_same(it->setting, SETTING_BARRIER)))
			return true;
	return false;
}

static bool is_saved(const struct run *run, const struct request *rq, const struct command_item *it)
{
	const struct run_part *part = run_find(run, it->topic, it->partition);

	if (rq->api == REQUEST_ALTER_REASSIGNMENTS)
		return part && (it->target.n ? part->state != PART_WAITING : part->is_cancelling);
	if (rq->api != REQUEST_ALTER_CONFIGS)
		return part != NULL;
	for (size_t i = 0; i < run->n_topics; i++)
		if (str_same(run->topics[i].name, it->topic))
			return true;
	return is_rate_saved(run, it);
}

void check_sent(struct process *pr, const struct request *rq, const struct command_item *it)
{
	if (pr->intent_id != rq->id)
		fail(pr->w, "journal: %s is sent without an intent", it->name);
	if (pr->saved->ended_at.ms || !is_saved(pr->saved, rq, it))
		fail(pr->w, "saved: %s is sent before the run file has it", it->name);
	if (rq->api != REQUEST_ALTER_REASSIGNMENTS)
		return;
	const struct run_part *part = run_find(pr->saved, it->topic, it->partition);

	for (size_t i = 0; part && i < it->target.n; i++)
		if (pr->polls[it->target.v[i]].link == LINK_FAILED &&
			pr->polls[pr->w->controller].link == LINK_UP &&
			!ids_has(part->original.replicas, part->original.n_replicas,
				it->target.v[i]))
			fail(pr->w, "unreachable: %s is sent to broker %d", it->name,
				it->target.v[i]);
}

/* Kafka has no conditional request, so a process can overwrite a change that it hasn't seen yet. */
void check_submission(struct world *w, struct sim_part *pt, const struct replicas *target)
{
	if (replicas_same(target, &pt->target))
		pacing_check_start(w, pt);
	if (replicas_same(target, &pt->target) && ++pt->n_submissions > 1)
		fail(w, "twice: the controller accepted %s again", pt->name);
	if (pt->foreign_target.n && w->now > pt->foreign_at + REACTION_MS && !w->is_working_off)
		fail(w, "foreign: kafops overwrote another tool's change of %s", pt->name);
	if (pt->foreign_target.n && replicas_same(target, &pt->target))
		pt->foreign_at = INT32_MAX; /* the move is the run's now, so it may cancel it */
}

static void check_early_election(struct world *w, struct sim_part *pt)
{
	const struct run_part *part = run_find(pt->owner->saved, pt->topic->name, pt->id);

	if (pt->logs[pt->replicas.v[0]].is_short)
		fail(w, "records: a short replica of %s leads before the end", pt->name);
	EACH_BROKER (w, id)
		if (pt->logs[id].future_dir && w->version < KAFKA_VERSION(3, 8))
			fail(w, "retention: %s gets a leader during a move between log dirs",
				pt->name);
	/* A fault may have moved the leader since the request. */
	if (pt->leader == pt->original.v[0] && !part->has_moved_leader && !w->were_brokers_lost)
		fail(w, "saved: the leader of %s moves before the run file has it", pt->name);
	pt->replaced_leader = pt->leader;
	w->n_early_elections++;
}

void check_election(struct world *w, struct sim_part *pt)
{
	bool is_undoing = replicas_same(&pt->replicas, &pt->original) &&
		!replicas_same(&pt->original, &pt->target);

	if (!pt->owner || pt->foreign_target.n)
		return;
	/* Another tool's cancel may have overtaken the election. */
	if (part_is_moving(pt) || (!is_undoing && !replicas_same(&pt->replicas, &pt->target)))
		check_early_election(w, pt);
	else if (is_undoing && pt->replaced_leader && !w->were_brokers_lost)
		fail(w, "leader: a cancel elects a second leader in %s", pt->name);
}

void check_discarded(struct world *w, const struct sim_part *pt, int32_t id)
{
	const struct sim_log *log = &pt->logs[id];
	int64_t rate = broker_rate(w, id, THROTTLE_DIR_RATE);

	if (log->future_bytes / (REACTION_MS / SECOND) > rate && !pt->may_be_cancelled &&
		!w->may_fail)
		fail(w, "twice: broker %d had to discard a growing copy of %s", id, pt->name);
	EACH_PART (w, other)
		if (!log->is_stalled && !pt->may_be_cancelled && !w->may_fail && !other->owner &&
			other->logs[id].future_dir)
			fail(w, "retention: the move of %s was only queued, and is cancelled",
				pt->name);
}

void check_excuse(struct process *pr)
{
	pr->excused_until = MAX(pr->excused_until, pr->w->now + REACTION_MS);
}

static int64_t throttle_of(const struct process *pr, enum direction direction)
{
	if (pr->w->now < pr->paused_until && direction != SENT)
		return RUN_PAUSE_RATE;
	if (direction != BETWEEN_DIRS && plan_is_paced(&pr->settings.plan))
		return pacing_due(pr);
	return direction == BETWEEN_DIRS ? pr->settings.plan.dir_throttle
					 : pr->settings.plan.throttle;
}

static bool must_throttle(const struct process *pr, enum direction direction)
{
	return throttle_of(pr, direction) && pr->w->now >= pr->excused_until &&
		!pr->w->ignores_rates;
}

static void count(
	struct process *pr, int32_t id, enum direction direction, int64_t bytes, bool is_limited)
{
	pr->traffic[id][direction].total += bytes;
	if (direction != BETWEEN_DIRS && (pr->was_lowered || pr->w->now < pr->paused_until))
		bytes = MAX(bytes - FLOOR_RATE * TICK / SECOND, 0);
	pr->traffic[id][direction].burst += bytes;
	if (is_limited)
		pr->traffic[id][direction].excess += bytes;
	pr->last_copy_at = pr->w->now;
}

static void check_room(struct world *w, const struct sim_part *pt, int32_t id, int dir)
{
	if (dir_used(w, id, dir) >= w->volume)
		fail(w, "disk: %s has filled %s of broker %d", pt->name, dir_paths[dir], id);
}

void check_copy(struct world *w, const struct sim_part *pt, int32_t id, int64_t bytes)
{
	if (!pt->owner || pt->foreign_target.n || !bytes)
		return;
	bool is_limited =
		pt->logs[id].is_listed && broker_rate(w, id, THROTTLE_FOLLOWER_RATE) < INT64_MAX;
	bool is_small = pt->bytes <= SMALL_SECONDS * throttle_of(pt->owner, RECEIVED);

	if (must_throttle(pt->owner, RECEIVED) && !is_limited && !is_small)
		fail(w, "unthrottled: broker %d copies %s", id, pt->name);
	count(pt->owner, id, RECEIVED, bytes, is_limited);
	if (!w->is_polled || !pt->topic->is_deleting) /* a known limit, see ../README */
		count(pt->owner, pt->leader, SENT, bytes, is_limited);
	check_room(w, pt, id, pt->logs[id].dir);
}

/* A run may give up a log-dir move that Kafka later continues, but only with a warning. */
static bool is_given_up(const struct sim_part *pt)
{
	if (!pt->owner->saved)
		return false;
	const struct run_part *part = run_find(pt->owner->saved, pt->topic->name, pt->id);

	return part && part->state == PART_FAILED && part->error &&
		strstr(part->error, "Kafka may continue the move");
}

void check_dir_copy(struct world *w, const struct sim_part *pt, int32_t id, int64_t bytes)
{
	if (!pt->owner || pt->foreign_target.n || pt->topic->is_deleting || !bytes ||
		is_given_up(pt))
		return;
	if (must_throttle(pt->owner, BETWEEN_DIRS) &&
		broker_rate(w, id, THROTTLE_DIR_RATE) == INT64_MAX)
		fail(w, "unthrottled: broker %d copies %s between log dirs", id, pt->name);
	count(pt->owner, id, BETWEEN_DIRS, bytes, true);
	check_room(w, pt, id, pt->logs[id].future_dir);
}

/* Under Kafka's quotas, whole fetches pass the limit, and a leader may win at several targets. */
static int64_t burst_of(const struct world *w, enum direction direction, int64_t rate)
{
	if (!w->has_bursts)
		return WINDOW_SECONDS * rate;
	return (direction == SENT ? RACE_SECONDS : WINDOW_SECONDS) * rate + (3 << 20);
}

/* Kafka enforces what a broker receives. What a leader sends needs a process that adjusts rates. */
static void check_rate(struct process *pr, int32_t id, enum direction direction)
{
	static const char *const verbs[] = { "receives", "sends", "copies between log dirs" };
	struct copied *tr = &pr->traffic[id][direction];
	int64_t rate = throttle_of(pr, direction);
	int64_t burst = burst_of(pr->w, direction, rate);

	tr->excess = MAX(tr->excess - rate * TICK / SECOND, 0);
	tr->burst = MAX(tr->burst - rate * TICK / SECOND, 0);
	if (!must_throttle(pr, direction) ||
		(direction == SENT && pr->w->now < pr->impaired_at + REACTION_MS))
		tr->excess = tr->burst = 0;
	/* Only Kafka's whole burst is a limit then. */
	if (pr->w->overshoot_percent > 0 || pr->w->has_bursts)
		tr->excess = 0;
	if (tr->excess > BURST_SECONDS * rate || tr->burst > burst)
		fail(pr->w, "rate: broker %d %s more than the throttle of run %d", id,
			verbs[direction], pr->number);
}

static bool has_future(const struct world *w, const struct sim_part *pt)
{
	EACH_BROKER (w, id)
		if (pt->logs[id].future_dir && replicas_mask(&pt->replicas) & BIT(id))
			return !is_given_up(pt);
	return false;
}

static void check_parallel(struct process *pr)
{
	uint32_t n = 0;

	EACH_PART (pr->w, pt)
		n += pt->owner == pr && !pt->foreign_target.n && !pt->topic->is_deleting &&
			(part_is_moving(pt) || has_future(pr->w, pt));
	if (pr->settings.plan.parallel && n > pr->settings.plan.parallel)
		fail(pr->w, "parallel: run %d moves %u partitions at once", pr->number, n);
}

static bool is_impaired(const struct process *pr)
{
	const struct world *w = pr->w;

	EACH_BROKER (w, id)
		if (!w->brokers[id].is_running || has_offline_dir(&w->brokers[id]) ||
			w->now < w->brokers[id].slow_until)
			return true;
	return (pr->saved && !pr->driver && !pr->is_finished) || !w->controller ||
		w->now < MAX(pr->cut_until, pr->slow_until) || w->now < w->held_until ||
		w->now < MAX(pr->no_file_until, pr->no_journal_until);
}

/* Retention is off for a move that waits, too. Small moves don't wait for long. */
static void check_dir_queue(struct process *pr, int32_t id)
{
	int n = 0;

	EACH_PART (pr->w, pt)
		n += pt->owner == pr && pt->logs[id].future_dir && pt->bytes > LARGE_MB * MB;
	if (n > 2)
		fail(pr->w, "retention: broker %d has %d large moves between log dirs", id, n);
}

/* Only these faults keep the copies of working brokers from growing for a minute. */
static bool may_be_stuck(const struct process *pr)
{
	const struct world *w = pr->w;

	if (w->defect == NEVER_COMPLETES)
		return true;
	return w->copies_from > 0 && w->now < w->copies_from + STALL_ENDS_WITHIN_MS;
}

static void check_stall(struct process *pr)
{
	const struct driver_status *status = pr->driver ? driver_status(pr->driver) : NULL;

	if (!status || !status->stuck)
		return;
	if (!may_be_stuck(pr))
		fail(pr->w, "stall: run %d reports: %s", pr->number, status->stuck);
	if (!pr->stuck_at)
		pr->stuck_at = pr->w->now;
	if (!pr->alarm_at && status->is_long_stuck)
		pr->alarm_at = pr->w->now;
}

void check_tick(struct world *w)
{
	pacing_tick(w);
	EACH_PROCESS (w, pr) {
		if (is_impaired(pr))
			pr->impaired_at = w->now;
		if (pr->impaired_at == w->now && w->now < pr->excused_until)
			check_excuse(pr);
		check_parallel(pr);
		check_stall(pr);
		for (int32_t id = 1; w->now % SECOND == 0 && id <= w->n_brokers; id++)
			check_dir_queue(pr, id);
		EACH_BROKER (w, id)
			for (enum direction direction = 0; direction < DIRECTIONS; direction++)
				if (pr->traffic[id][direction].burst)
					check_rate(pr, id, direction);
	}
}

/* After another tool has removed a list, a late request can bring back some of its entries. */
static bool is_part_of(struct world *w, const char *now, const char *before)
{
	const char *all = arena_printf(w->ar, ",%s,", before ? before : "");

	for (const char *entry = now; entry && *entry; entry += *entry == ',') {
		int n = (int)strcspn(entry, ",");

		if (!strstr(all, arena_printf(w->ar, ",%.*s,", n, entry)))
			return false;
		entry += n;
	}
	return true;
}

static void check_restored(
	struct world *w, const char *owner, const char *const *now, const char *const *before)
{
	for (enum throttle_setting s = 0; s < THROTTLE_SETTINGS; s++)
		if (!str_same(now[s], before[s]) &&
			!(w->were_throttles_wiped && is_part_of(w, now[s], before[s])))
			fail(w, "restored: %s of %s is \"%s\", and was \"%s\"",
				throttle_setting_name(s), owner, now[s] ? now[s] : "unset",
				before[s] ? before[s] : "unset");
}

size_t count_notes(const struct process *pr, const char *part)
{
	size_t n = 0;

	for (size_t i = 0; pr->saved && i < pr->saved->n_notes; i++)
		n += strstr(pr->saved->notes[i].text, part) != NULL;
	return n;
}

static void check_broker_restored(struct world *w, int32_t id)
{
	struct sim_broker *br = &w->brokers[id];

	check_restored(w, arena_printf(w->ar, "broker %d", id), br->config, br->config_before);
}

static void check_done(struct world *w, const struct sim_part *pt)
{
	if (!replicas_same(&pt->replicas, &pt->target))
		fail(w, "result: %s is done, but on %s", pt->name, text_of(w, &pt->replicas));
	EACH_BROKER (w, id)
		if (pt->target_dirs[id] && pt->target_dirs[id] != pt->logs[id].dir)
			fail(w, "result: %s is done, but in another log dir of broker %d", pt->name,
				id);
	if (pt->leader != pt->target.v[0] && !w->were_brokers_lost && !pt->may_be_cancelled)
		fail(w, "result: %s is done, but broker %d leads it", pt->name, pt->leader);
}

/* A lost request and two new leader epochs look like a move that was cancelled. */
static bool is_in_doubt(const struct sim_part *pt, const struct run_part *part)
{
	return pt->epoch >= 2 && part->error && strstr(part->error, "Either it was lost");
}

/* Without a lost broker, only the run changes leaders. */
static void check_leaders(struct world *w, const struct sim_part *pt, bool is_done)
{
	if (w->were_brokers_lost)
		return;
	if (pt->n_leader_changes > 1)
		fail(w, "leader: %s has had %d changes", pt->name, pt->n_leader_changes);
	if (!is_done && replicas_same(&pt->replicas, &pt->original) && pt->replaced_leader &&
		pt->leader != pt->replaced_leader && !count_notes(pt->owner, "After the cancel"))
		fail(w, "leader: %s is cancelled, and silently keeps its new leader", pt->name);
}

static void check_result(struct world *w, const struct sim_part *pt)
{
	const struct run_part *part = run_find(pt->owner->saved, pt->topic->name, pt->id);

	if (part_is_moving(pt) || has_future(w, pt))
		fail(w, "result: %s is moving after its run has ended", pt->name);
	if (!replicas_same(&pt->replicas, &pt->target) &&
		!replicas_same(&pt->replicas, &pt->original))
		fail(w, "result: %s is on %s, neither as planned nor as before", pt->name,
			text_of(w, &pt->replicas));
	check_leaders(w, pt, !part || part->state == PART_DONE);
	if (!part || part->state == PART_DONE)
		check_done(w, pt);
	else if (part->state < PART_DONE ||
		!(w->may_fail || pt->may_be_cancelled || is_in_doubt(pt, part)))
		fail(w, "result: %s is %s without need (%s)", pt->name,
			part_state_names[part->state], part->error ? part->error : "no error");
}

static void check_alarms(const struct process *pr)
{
	/* A process that can't write its files can't lower a rate either. */
	if (plan_is_paced(&pr->settings.plan) && (pr->no_file_until || pr->no_journal_until))
		return;
	for (size_t i = 0; i < pr->saved->n_rates; i++)
		if (pr->saved->rates[i].excess && !pr->excused_until && !pr->w->ignores_rates)
			fail(pr->w, "alarm: run %d reports that broker %d exceeded the throttle",
				pr->number, pr->saved->rates[i].broker);
}

void check_end(struct world *w)
{
	EACH_PROCESS (w, pr)
		check_alarms(pr);
	EACH_BROKER (w, id)
		if (w->brokers[id].has_marker)
			fail(w, "restored: broker %d has " SETTING_BARRIER, id);
	EACH_BROKER (w, id)
		check_broker_restored(w, id);
	for (int t = 0; t < TOPICS; t++)
		if (!w->topics[t].is_deleting)
			check_restored(w, w->topics[t].name, w->topics[t].config,
				w->topics[t].config_before);
	EACH_PART (w, pt)
		if (pt->owner && pt->replicas.n && !pt->topic->is_deleting && !pt->foreign_target.n)
			check_result(w, pt);
}
