/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Compares what each target broker copies with the throttle, by the sizes that the broker reports.
 *
 * If a broker exceeds the throttle, kafops writes the throttle again and gives the broker one
 * partition at a time. If the broker exceeds it again, the run waits for the operator.
 */
#include "core/configs/owners.h"
#include "core/rates/rates.h"
#include "core/run/driver/drive.h"

enum {
	WINDOW_MS = 30000, /* of copying: for the peak, and for a trial */
	REPORT_MS = 20000  /* the end of a run waits so long for the last sizes */
};
static const double tolerance = 1.5;

static struct gauge *gauge_of(struct driver *dr, int32_t id, enum throttle_setting setting)
{
	return &drive_broker(dr, id)->gauges[setting == THROTTLE_DIR_RATE];
}

/* -1: the broker's last report has no such log. */
static int64_t size_of(const struct driver *dr, const struct measured_copy *copy)
{
	const struct plan_entry *target = &copy->part->target;
	struct replica_logs logs = part_logs(dr->cl, target, target->replicas[copy->replica]);
	bool is_current = copy->setting != THROTTLE_DIR_RATE ||
		str_same(logs.dir, plan_dir(target, copy->replica));
	const struct disk_replica *log = is_current ? logs.current : logs.future;

	return log ? disk_bytes_plus(0, log->size_bytes) : -1;
}

static bool has_begun(const struct task *task, size_t i, enum throttle_setting setting)
{
	const struct run_part *part = task ? task->part : NULL;

	return part && part->state != PART_WAITING && task_is_limited_by(task, i, setting) &&
		(setting != THROTTLE_DIR_RATE || task->dirs[i].has_begun ||
			(task->dirs[i].need == DIR_MOVE && !task->lacks_throttle));
}

static void end_idle_time(struct driver *dr, struct gauge *ga, int64_t throttle)
{
	dur_ms time = mono_since(dr->now, ga->from);

	ga->excess = drained(ga->excess, 0, tolerance * (double)throttle, time);
	ga->excess_over_floor =
		drained(ga->excess_over_floor, 0, tolerance * (double)throttle, time);
	ga->lead = drained(ga->lead, 0, (double)throttle, time);
	ga->from = dr->now;
	ga->from_wall = dr->wall;
	ga->judge_from.ms = ga->busy_ms = 0;
}

/* A copy earns its burst in the pause before it. Without that time, a mean would be too high. */
static void count_pause(const struct driver *dr, struct gauge *ga)
{
	dur_ms pause = ga->counted_at.ms ? mono_since(dr->now, ga->counted_at) : 0;

	ga->busy_ms += pause < QUOTA_WINDOW_MS ? pause : QUOTA_WINDOW_MS;
	ga->counted_at = dr->now;
}

static void add_copy(struct driver *dr, struct task *task, size_t i, enum throttle_setting setting)
{
	struct measured_copy copy = { task->part, i, setting,
		.broker = task->part->target.replicas[i], .leader = BROKER_NONE };
	struct gauge *ga = gauge_of(dr, copy.broker, setting);
	/* The last report may be old, so a copy that was running before counts from the next. */
	bool is_new = setting == THROTTLE_DIR_RATE ? !task->dirs[i].has_begun
						   : task->part->state == PART_SUBMITTED;

	copy.is_budgeted = task->budgeted_under && setting == THROTTLE_FOLLOWER_RATE;
	copy.size = is_new ? disk_bytes_plus(0, size_of(dr, &copy)) : -1;
	if (ga->n_copies++ == 0)
		end_idle_time(dr, ga, run_throttle(dr->run, setting));
	count_pause(dr, ga);
	*array_push(dr->copies, dr->n_copies, dr->cap_copies) = copy;
}

void measure_add_copies(struct driver *dr)
{
	for (enum throttle_setting s = THROTTLE_FOLLOWER_RATE; s <= THROTTLE_DIR_RATE; s++)
		for (size_t t = 0; t < dr->n_tasks; t++)
			for (size_t i = 0; i < dr->tasks[t]->part->target.n_replicas; i++) {
				bool *is_measured =
					&dr->tasks[t]->dirs[i].is_measured[s == THROTTLE_DIR_RATE];
				bool is_copying = run_throttle(dr->run, s) > 0 &&
					has_begun(dr->tasks[t], i, s);

				if (is_copying && !*is_measured)
					add_copy(dr, dr->tasks[t], i, s);
				*is_measured = is_copying;
			}
}

static const char *excess_text(
	struct driver *dr, const struct run_rate *rate, int64_t bytes, dur_ms time)
{
	return drive_text(dr, "Broker %d copied %s%s in %s, although the throttle was %s/s.",
		rate->broker, UNITS_BYTES(bytes),
		rate->setting == THROTTLE_DIR_RATE ? " between its log dirs" : "",
		UNITS_DUR(time + 999), UNITS_BYTES(rate->throttle));
}

static void react(struct driver *dr, struct run_rate *rate, struct gauge *ga)
{
	struct setting_memo *memo =
		setting_memo(dr, "", rate->broker, throttle_setting_name(rate->setting));
	struct run *run = dr->run;
	const char *what =
		drive_text(dr, "%s%s", excess_text(dr, rate, ga->excess_bytes, ga->excess_ms),
			memo->is_foreign ? " Another tool has set the broker's rate." : "");

	if (!rate->excess)
		rate->excess = arena_strdup(run->ar, what);
	run->gen++;
	ga->excess = ga->excess_over_floor = 0;
	ga->judge_from.ms = dr->now.ms + SETTLE_MS;
	if (dr->accepts_excess || run->is_throttle_broken)
		return;
	if (ga->trial_ms > 0 || memo->is_foreign) {
		run->is_throttle_broken = true;
		run_note(run, dr->wall, SEVERITY_ERROR, "%s%s%s", what,
			memo->is_foreign ? "" : " Writing the throttle again didn't help.",
			owner_remark(dr->cl, OWNED_CONFIGS, dr->scratch));
		return;
	}
	run_note(run, dr->wall, SEVERITY_WARNING, "%s kafops writes the throttle again.", what);
	ga->trial_ms = WINDOW_MS;
	dr->n_repairs++;
	memo->barrier.needed = dr->now;
	for (size_t t = 0; t < dr->n_tasks; t++)
		dr->tasks[t]->is_put_back |= dr->tasks[t]->part->state == PART_WAITING;
}

static void raise_peak(struct run_rate *rate, int64_t bytes, dur_ms time)
{
	int64_t mean = run_rate_mean(&(struct run_rate){ .copied = bytes, .copy_ms = time });

	rate->peak = mean > rate->peak ? mean : rate->peak;
}

/* Kafka allows a burst of one quota window, and one more fetch of each copy. */
static void judge(struct driver *dr, struct run_rate *rate, struct gauge *ga, int64_t bytes,
	int64_t listed, dur_ms time)
{
	double throttle = (double)rate->throttle;
	double fetch = (double)broker_fetch_bytes(cluster_broker_find(dr->cl, rate->broker));
	double burst = throttle * QUOTA_WINDOW_MS / 1000 + fetch * (double)ga->n_copies;
	/* Copies that began under a higher throttle keep their fetches, too. */
	double n_kept = plan_is_paced(&dr->run->settings.plan) ? (double)ga->n_copies : 1;
	/* Even one copy at a time can reach this rate, so a closed gate wouldn't help. */
	double floor = 1.1 * (throttle + n_kept * fetch * 1000 / QUOTA_WINDOW_MS);
	double limit = tolerance * throttle;

	if (ga->excess == 0)
		ga->excess_bytes = ga->excess_ms = 0;
	ga->excess_bytes = disk_bytes_plus(ga->excess_bytes, bytes);
	ga->excess_ms += time < ga->busy_ms || ga->busy_ms == 0 ? time : ga->busy_ms;
	ga->lead = drained(ga->lead, listed, throttle, time);
	ga->lead = ga->lead < burst ? ga->lead : burst;
	ga->excess = drained(ga->excess, bytes, limit, time);
	ga->excess_over_floor =
		drained(ga->excess_over_floor, bytes, floor > limit ? floor : limit, time);
	if (ga->excess > burst && ga->excess_ms > 0)
		raise_peak(rate, ga->excess_bytes, ga->excess_ms);
	if (ga->excess_over_floor > burst) {
		react(dr, rate, ga);
	} else if (ga->excess > burst && !rate->excess) {
		rate->excess = arena_printf(dr->run->ar,
			"%s Kafka can't slow a copy below one fetch in 11 s.",
			excess_text(dr, rate, ga->excess_bytes, ga->excess_ms));
		run_note(dr->run, dr->wall, SEVERITY_WARNING, "%s", rate->excess);
	} else if (ga->trial_ms > 0 && (ga->trial_ms -= ga->busy_ms) <= 0) {
		run_note(dr->run, dr->wall, SEVERITY_INFO, "The throttle of broker %d holds again.",
			rate->broker);
	}
}

/* The next report also covers time under the old throttle, which the new window leaves out. */
static void begin_raised_window(struct gauge *ga, int64_t old_throttle)
{
	ga->window_bytes = -rate_whole((double)old_throttle * (double)ga->busy_ms / 1000);
	ga->window_ms = -ga->busy_ms;
	ga->is_window_raised = true;
}

static void record(
	struct driver *dr, struct run_rate *rate, struct gauge *ga, int64_t bytes, bool has_more)
{
	rate->copied = disk_bytes_plus(rate->copied, bytes);
	rate->copy_ms = disk_bytes_plus(rate->copy_ms, ga->busy_ms);
	if (ga->window_bytes < 0)
		ga->window_bytes += bytes;
	else
		ga->window_bytes = disk_bytes_plus(ga->window_bytes, bytes);
	ga->window_ms += ga->busy_ms;
	/* The copies may end before a higher throttle has had a whole window. */
	if (ga->is_window_raised && !has_more)
		raise_peak(rate, ga->window_bytes, dur_longer(ga->window_ms, QUOTA_WINDOW_MS));
	if (ga->window_ms < WINDOW_MS)
		return;
	raise_peak(rate, ga->window_bytes, ga->window_ms);
	ga->window_bytes = ga->window_ms = 0;
	ga->is_window_raised = false;
	dr->run->gen++;
}

static void charge_leader(struct driver *dr, const struct measured_copy *copy, int64_t bytes)
{
	if (copy->is_budgeted || copy->setting != THROTTLE_FOLLOWER_RATE || copy->leader < 0)
		return;
	struct outflow *out = &drive_broker(dr, copy->leader)->outflow;

	out->reported = disk_bytes_plus(out->reported, bytes);
}

/* A broker stays behind until it has made up the shortfall, so a slow link keeps enough copies. */
static void count_shortfall(struct gauge *ga, int64_t listed, int64_t share, dur_ms time)
{
	/* After a burst, Kafka copies nothing for up to one quota window. */
	enum { BEHIND_SECONDS = 2 * QUOTA_WINDOW_SECONDS };
	static const double least_use = 0.85; /* Kafka reaches about 90 % of a rate */
	double seconds = (double)dur_sooner(time, ga->busy_ms) / 1000;

	if (share <= 0)
		return;
	ga->shortfall += least_use * seconds - (double)listed / (double)share;
	if (ga->shortfall <= 0) {
		ga->shortfall = 0;
		ga->is_behind = false;
	} else if (ga->shortfall >= BEHIND_SECONDS) {
		ga->shortfall = BEHIND_SECONDS;
		ga->is_behind = true;
	}
}

/* The end of a move between log dirs is known only from a report. */
static bool shows_end(const struct broker *br, const struct measured_copy *copy)
{
	if (!copy->ended_at.ms)
		return false;
	return copy->setting == THROTTLE_DIR_RATE || br->disks_asked.ms >= copy->ended_at.ms;
}

static void take_report(struct driver *dr, struct run_rate *rate, const struct broker *br)
{
	struct gauge *ga = gauge_of(dr, br->id, rate->setting);
	/* The monotonic clock stands still while this machine sleeps. */
	dur_ms time = mono_since(br->disks_asked, ga->from) + br->disks->round_trip;
	dur_ms by_wall = br->disks_seen.ms - ga->from_wall.ms;
	bool is_whole = true, is_judged = ga->from.ms >= ga->judge_from.ms;
	bool has_more = false;
	int64_t bytes = 0, listed = 0;

	for (struct measured_copy *copy = dr->copies; copy && copy < dr->copies + dr->n_copies;
		copy++) {
		if (copy->broker != br->id || copy->setting != rate->setting)
			continue;
		int64_t size = size_of(dr, copy);

		is_whole &= copy->size >= 0;
		if (copy->size >= 0 && size > copy->size) {
			bytes = disk_bytes_plus(bytes, size - copy->size);
			if (!copy->is_budgeted)
				listed = disk_bytes_plus(listed, size - copy->size);
			if (is_judged)
				charge_leader(dr, copy, size - copy->size);
		}
		/* A log that an offline dir hides hasn't grown when a restart shows it again. */
		copy->size = size < 0 && copy->size == 0 ? 0 : size;
		copy->is_final = shows_end(br, copy);
		has_more |= !copy->is_final;
	}
	if (is_whole && !ga->was_paused)
		record(dr, rate, ga, bytes, has_more);
	if (!ga->was_paused && rate->setting == THROTTLE_FOLLOWER_RATE)
		count_shortfall(ga, listed, drive_broker(dr, br->id)->share, time);
	ga->was_paused = false;
	if (is_judged)
		judge(dr, rate, ga, bytes, listed, time > by_wall ? time : by_wall);
	ga->busy_ms = 0;
	ga->from = br->disks_asked;
	ga->from_wall = br->disks_seen;
}

/* Counts the time in which brokers copy, and forgets copies that no report will add to. */
static void follow_copies(struct driver *dr)
{
	size_t n = 0;

	for (struct measured_copy *copy = dr->copies; copy && copy < dr->copies + dr->n_copies;
		copy++) {
		const struct task *task = dr->task_of[copy->part - dr->run->parts];
		struct gauge *ga = gauge_of(dr, copy->broker, copy->setting);

		if (!copy->ended_at.ms && ga->counted_at.ms != dr->now.ms) {
			ga->busy_ms += mono_since(dr->now, mono_latest(ga->counted_at, ga->from));
			ga->counted_at = dr->now;
		}
		if (!copy->ended_at.ms && !has_begun(task, copy->replica, copy->setting))
			copy->ended_at = dr->now;
		if (!copy->ended_at.ms && task && task->pt)
			copy->leader = task->pt->leader;
		if (copy->is_final || !run_throttle(dr->run, copy->setting) ||
			(copy->ended_at.ms &&
				(copy->part->state > PART_DONE || copy->part->is_cancelling ||
					copy->part->state == PART_WAITING ||
					drive_is_past(dr, copy->ended_at, REPORT_MS))))
			ga->n_copies--;
		else
			dr->copies[n++] = *copy;
	}
	dr->n_copies = n;
}

void measure_step(struct driver *dr)
{
	follow_copies(dr);
	for (struct run_rate *rate = dr->run->rates;
		rate && rate < dr->run->rates + dr->run->n_rates; rate++) {
		const struct broker *br = cluster_broker_find(dr->cl, rate->broker);
		struct gauge *ga = gauge_of(dr, rate->broker, rate->setting);
		int64_t throttle = run_throttle(dr->run, rate->setting);

		if (ga->n_copies == 0)
			continue;
		ga->was_paused |= dr->run->mode == RUN_PAUSED;
		if (rate->throttle != throttle) {
			if (rate->throttle)
				ga->judge_from.ms = dr->now.ms + SETTLE_MS;
			if (rate->throttle && throttle > rate->throttle)
				begin_raised_window(ga, rate->throttle);
			ga->lead = ga->excess = ga->excess_over_floor = 0;
			rate->throttle = throttle;
		}
		if (br && br->disks && br->disks_asked.ms > ga->from.ms)
			take_report(dr, rate, br);
	}
	follow_copies(dr);
}

void measure_retry(struct driver *dr)
{
	dr->n_repairs += dr->run->is_throttle_broken;
	dr->run->is_throttle_broken = false;
	for (size_t i = 0; i < dr->n_brokers; i++)
		dr->brokers[i]->gauges[0].trial_ms = dr->brokers[i]->gauges[1].trial_ms = 0;
}

bool measure_is_ahead(struct driver *dr, int32_t broker, enum throttle_setting setting)
{
	const struct gauge *ga = gauge_of(dr, broker, setting);
	double throttle = (double)run_throttle(dr->run, setting);
	double fetch = (double)broker_fetch_bytes(cluster_broker_find(dr->cl, broker));
	dur_ms time = mono_since(dr->now, ga->from);

	return throttle > 0 && !dr->accepts_excess && time < QUOTA_WINDOW_MS &&
		drained(ga->lead, 0, throttle, time) > fetch + throttle * QUOTA_WINDOW_MS / 2000;
}

bool measure_is_behind(struct driver *dr, int32_t broker)
{
	return gauge_of(dr, broker, THROTTLE_FOLLOWER_RATE)->is_behind;
}

const char *measure_gate(
	struct driver *dr, int32_t broker, enum throttle_setting setting, size_t n_admitted)
{
	const struct gauge *ga = gauge_of(dr, broker, setting);

	if (ga->trial_ms <= 0 || dr->accepts_excess || ga->n_copies + n_admitted == 0)
		return NULL;
	return drive_text(dr,
		"Broker %d has exceeded the throttle. It gets one partition at a time until the "
		"throttle holds.",
		broker);
}
