/* SPDX-License-Identifier: Apache-2.0 */
/* Named scenarios. Each runs once per moment, and must also pass all of checks.c. */
#include <string.h>
#include <sys/param.h>

#include "core/run/aftermath.h"
#include "tests/sim/runs/world.h"

enum {
	ONCE = BIT(AT_START),
	MOVING = BIT(AT_ACCEPTED) | BIT(AT_COPYING),
	UNTIL_COPIED = BIT(AT_IN_SYNC) - 1,
	DIR_MOVING = BIT(AT_DIR_ACCEPTED) | BIT(AT_DIR_COPYING),
	AROUND_ELECTION = MOVING | BIT(AT_ELECTION),
	USE_PERCENT = 80,
	RANDOM_USE_PERCENT = 75
};

static void require_use(struct world *w, int least_percent)
{
	const struct process *pr = w->processes;
	int64_t allowed =
		pr->settings.plan.throttle * (pr->last_copy_at - w->reached_at[AT_START]) / SECOND;
	int64_t most = 0;

	EACH_BROKER (w, id)
		most = MAX(most, MAX(pr->traffic[id][RECEIVED].total, pr->traffic[id][SENT].total));
	w->use_percent = (int)(100 * most / allowed);
	trace(w, "the busiest broker has used %d %% of the throttle", w->use_percent);
	if (w->use_percent < least_percent)
		fail(w, "speed: the busiest broker has used %d %% of the throttle", w->use_percent);
}

static void uses_throttle(struct world *w)
{
	require_use(w, USE_PERCENT);
}

/* With random sizes, a few variants are slower. So USE_PERCENT applies to their mean. */
static void uses_throttle_with_random_sizes(struct world *w)
{
	require_use(w, RANDOM_USE_PERCENT);
}

static void lists_only_large_copies(struct world *w)
{
	EACH_PART (w, pt)
		if (pt->unlisted_bytes != (pt->bytes <= 5 * MB ? pt->bytes : 0))
			fail(w, "result: %s got %jd bytes without an entry", pt->name,
				(intmax_t)pt->unlisted_bytes);
	uses_throttle(w);
}

static void frees_disk(struct world *w, const struct action *ac)
{
	if (w->processes->saved->by_state[PART_DONE] != w->n_parts - 1)
		fail(w, "speed: the gate of %s holds other partitions back", ac->pt->name);
	w->brokers[2].dirs[1].other_bytes = 0;
}

static void frees_disk_later(struct world *w, const struct action *ac)
{
	world_schedule(w, (struct action){ .fn = frees_disk, .delay = ac->duration, .pt = ac->pt });
}

static void starts_small_before_large_ends(struct world *w)
{
	const struct run *run = w->processes->saved;
	wall_ms large_end = run_find(run, "users", 0)->ended_at;

	for (size_t i = 0; i < run->n_parts; i++)
		if (run->parts[i].sent_at.ms > large_end.ms - 10 * SECOND)
			fail(w, "speed: a small partition has waited for the large one");
}

static void starts_three_before_measuring_ends(struct world *w)
{
	const struct run *run = w->processes->saved;
	int n_early = 0;

	for (size_t i = 0; i < run->n_parts; i++)
		n_early += run->parts[i].sent_at.ms - run->started_at.ms < 10 * SECOND;
	if (n_early < 3)
		fail(w, "speed: the copies have gone one at a time");
}

static void lists_busy_copy(struct world *w)
{
	if (w->parts->unlisted_bytes > 0)
		fail(w, "unthrottled: %s has heavy writes, but no entry", w->parts->name);
}

static void lists_copies_of_second_run(struct world *w)
{
	EACH_PART (w, pt)
		if (pt->owner != w->processes && pt->unlisted_bytes > 0)
			fail(w, "unthrottled: %s doesn't share the broker's rate", pt->name);
}

static void is_cancelled(struct world *w)
{
	if (!replicas_same(&w->parts->replicas, &w->parts->original) ||
		w->processes->saved->parts->state != PART_CANCELLED)
		fail(w, "result: %s isn't cancelled", w->parts->name);
}

static void keeps_dir(struct world *w)
{
	if (w->parts->logs[3].dir != 1)
		fail(w, "result: %s has changed its log dir", w->parts->name);
}

static void keeps_foreign_target(struct world *w)
{
	struct replicas target = replicas_among(&w->parts->replicas, ~w->parts->removing);

	if (!replicas_same(&target, &w->parts->foreign_target) ||
		w->processes->saved->parts->state == PART_DONE)
		fail(w, "foreign: the run has ignored the change of %s", w->parts->name);
}

static void expect_goal_result(struct world *w, const char *text)
{
	const char *result = w->processes->saved->goal_result;

	if (!result || !strstr(result, text))
		fail(w, "result: the run reports \"%s\"", result ? result : "");
}

static void reports_empty(struct world *w)
{
	expect_goal_result(w, "is empty");
}

static void reports_new_partition(struct world *w)
{
	expect_goal_result(w, "1 new partition");
}

static void frees_shared_dir(struct world *w, const struct action *ac)
{
	w->brokers[3].dirs[2].other_bytes = 0;
}

/* For ten minutes, the log dir has room for two of its four copies. */
static void crowds_shared_dir(struct world *w, const struct action *ac)
{
	struct action end = { frees_shared_dir, ac->moment, .delay = 600 * SECOND, .pt = ac->pt };

	w->brokers[3].dirs[2].other_bytes = w->volume / 100 * 70;
	world_schedule(w, end);
}

static void swaps_followers(struct world *w, const struct action *ac)
{
	ac->pt->replicas.v[1] = ac->pt->target.v[2];
	ac->pt->replicas.v[2] = ac->pt->target.v[1];
}

static void hides_change(struct world *w, const struct action *ac)
{
	ac->pt->foreign_target = ac->pt->original;
	ac->pt->foreign_at = -ac->duration;
}

static void cancels_later(struct world *w, const struct action *ac)
{
	world_schedule(
		w, (struct action){ operator_cancels_all, ac->moment, ac->duration, .pt = ac->pt });
}

static void restarts_later(struct world *w, const struct action *ac)
{
	world_schedule(
		w, (struct action){ process_restarts, ac->moment, 7 * SECOND, .pt = ac->pt });
}

/* The target never returns in time, and the operator cancels the run. */
static void loses_target(struct world *w, const struct action *ac)
{
	target_dies(w, &(struct action){ .pt = ac->pt, .duration = 1000 * SECOND });
	w->may_fail = true;
}

/* The target is down for less than a minute, and kafops sees only the second half of that. */
static void loses_target_unseen(struct world *w, const struct action *ac)
{
	request_is_lost(w, ac);
	connections_drop(w, &(struct action){ .pt = ac->pt, .duration = 50 * SECOND });
	world_schedule(w,
		(struct action){ .fn = target_dies,
			.moment = ac->moment,
			.delay = 25 * SECOND,
			.duration = 50 * SECOND,
			.pt = ac->pt });
}

/* The target is down for 40 s, and this fault begins before it returns. */
static void delays_target(struct world *w, const struct action *ac, fault_fn *fault)
{
	target_dies(w, &(struct action){ .pt = ac->pt, .duration = 40 * SECOND });
	world_schedule(w,
		(struct action){ .fn = fault,
			.moment = ac->moment,
			.delay = 25 * SECOND,
			.duration = 50 * SECOND,
			.pt = ac->pt });
}

static void target_returns_without_leader(struct world *w, const struct action *ac)
{
	delays_target(w, ac, source_dies);
}

static void target_returns_to_hung_controller(struct world *w, const struct action *ac)
{
	delays_target(w, ac, controller_hangs);
}

static void names_lost_target(struct world *w)
{
	const struct run_part *part = w->processes->saved->parts;

	if (part->state != PART_FAILED || !strstr(part->error, "The broker is down."))
		fail(w, "result: %s is %s (%s)", w->parts->name, part_state_names[part->state],
			part->error ? part->error : "no error");
}

static void ends_partition_without_target(struct world *w)
{
	if (w->processes->saved->parts->ended_at.ms >
		w->processes->saved->started_at.ms + 500 * SECOND)
		fail(w, "ends: the cancel has waited for the lost broker");
}

static void locks_topic(struct world *w, const struct action *ac)
{
	ac->pt->topic->is_locked = w->may_fail = true;
}

static void fails_with_server_error(struct world *w)
{
	const struct run_part *part = w->processes->saved->parts;

	if (part->state != PART_FAILED || !strstr(part->error, "UNKNOWN_SERVER_ERROR"))
		fail(w, "result: %s is %s (%s)", w->parts->name, part_state_names[part->state],
			part->error ? part->error : "no error");
}

static void locked_drain(struct world *w)
{
	small_drain(w);
	w->locks_broker_configs = true;
	w->hides_rates = false;
}

static void sets_own_rate(struct world *w, const struct action *ac)
{
	struct sim_broker *br = &w->brokers[2];

	if (w->is_polled && w->hides_rates) /* a known limit, see ../README */
		return;
	br->config[THROTTLE_FOLLOWER_RATE] = br->config_before[THROTTLE_FOLLOWER_RATE] = "900000";
	configs_notify(w, 2, NULL);
	publish_broker(w, 2);
}

/* Into a minute of the other rate. */
static void clock_steps(struct world *w, const struct action *ac)
{
	w->skew += 180 * SECOND;
}

static void has_backlog(struct world *w, const struct action *ac)
{
	for (int i = 0; i < 6; i++)
		configs_lag(w, ac);
}

static void shares_one_burst(struct world *w)
{
	int64_t time = w->processes[1].last_copy_at - w->reached_at[AT_SUBMISSION];

	if (time < 9 * SECOND)
		fail(w, "rate: 20 s of the throttle were copied in %jd ms", (intmax_t)time);
}

/* The pause ends sooner than most regular reports of sizes arrive. */
static void fills_waiting(struct world *w, const struct action *ac)
{
	EACH_PART (w, pt)
		if (run_find(w->processes->saved, pt->topic->name, pt->id)->state == PART_WAITING)
			pt->bytes = 20 * MB;
	w->processes->paused_until = w->now + 4 * SECOND;
}

static void fills_waiting_in_pause(struct world *w, const struct action *ac)
{
	struct action pause = { .fn = operator_pauses, .delay = 12 * SECOND, .pt = ac->pt };

	pause.duration = ac->duration;
	world_schedule(w, pause);
	world_schedule(w, (struct action){ .fn = fills_waiting, .delay = 30 * SECOND });
}

static void copies_stall(struct world *w, const struct action *ac)
{
	w->copies_from = w->now + ac->duration;
}

static void copies_stall_for_long(struct world *w, const struct action *ac)
{
	w->copies_from = w->now + 400 * SECOND;
}

static void names_stall_in_time(struct world *w)
{
	const struct process *pr = w->processes;
	int64_t named = (pr->stuck_at - w->reached_at[AT_COPYING]) / SECOND;
	int64_t alarmed = (pr->alarm_at - w->reached_at[AT_COPYING]) / SECOND;

	if (named < 60 || named > 90 || alarmed < 300 || alarmed > 330)
		fail(w, "stall: it is named after %d s, and needs a person after %d s", (int)named,
			(int)alarmed);
	if (count_notes(pr, "No copy has grown") != 3)
		fail(w, "stall: the transcript lacks its start, its alarm or its end");
}

static void names_no_stall(struct world *w)
{
	if (w->processes->stuck_at)
		fail(w, "stall: the run has named one");
}

static void pauses_for_long(struct world *w, const struct action *ac)
{
	operator_pauses(w, &(struct action){ .duration = 400 * SECOND, .pt = ac->pt });
}

static void ignores_rates(struct world *w, const struct action *ac)
{
	w->ignores_rates = true;
}

/* One partition shows the excess, one is the trial, and one may start before a report. */
static void stops_until_continued(struct world *w)
{
	const struct run *run = w->processes->saved;
	size_t n_before = 0;

	for (size_t i = 0; i < run->n_notes; i++)
		for (size_t k = 0; str_starts(run->notes[i].text, "Resumed,") && k < run->n_parts;
			k++)
			n_before += run->parts[k].sent_at.ms < run->notes[i].at.ms;
	if (w->processes->n_stops != 1 || n_before > 4 || !run->rates->excess)
		fail(w, "result: the run stopped %d times, after %zu partitions",
			w->processes->n_stops, n_before);
}

/* The last report of sizes may take 2 s, and restoring the rates as long. */
static void ends_after_last_copy(struct world *w)
{
	const struct process *pr = w->processes;
	int64_t idle = pr->saved->ended_at.ms - world_wall(w).ms + w->now - pr->last_copy_at;

	if (idle > 5 * SECOND)
		fail(w, "speed: the run has ended %jd ms after its last copy", (intmax_t)idle);
}

static void raises_tenfold(struct world *w, const struct action *ac)
{
	process_order(w->processes, (struct run_order){ .verb = ORDER_THROTTLE, .rate = 10 * MB });
	w->processes->settings.plan.throttle = 10 * MB;
}

static void reports_raised_peak(struct world *w)
{
	int64_t peak = run_rate_peak(w->processes->saved->rates);

	if (peak < 8 * MB || peak > 11 * MB)
		fail(w, "result: the peak is %jd per second", (intmax_t)peak);
}

static void reports_measured_rate(struct world *w)
{
	const struct run_rate *rate = w->processes->saved->rates;
	int64_t mean = rate->copied * SECOND / MAX(rate->copy_ms, 1);

	if (rate->copied != 240 * MB || mean < MB * 9 / 10 || mean > MB || rate->peak < mean ||
		rate->peak > MB * 11 / 10)
		fail(w, "result: the run measured %jd bytes, at %jd and up to %jd per second",
			(intmax_t)rate->copied, (intmax_t)mean, (intmax_t)rate->peak);
}

static void successors_send(struct world *w)
{
	int64_t sent = w->processes->traffic[1][SENT].total;

	if (w->n_early_elections != 2 || sent > 20 * MB)
		fail(w, "speed: the drained broker has sent %jd bytes", (intmax_t)sent);
}

static void old_leader_sends(struct world *w)
{
	if (w->parts->replaced_leader || w->processes->saved->parts->state != PART_DONE)
		fail(w, "result: %s hasn't been copied from its old leader", w->parts->name);
}

static void names_refused_election(struct world *w)
{
	old_leader_sends(w);
	if (count_notes(w->processes, "orders:0: Broker 1 still sends") != 1)
		fail(w, "result: the run doesn't name the refused election once");
}

static void elects_once_resumed(struct world *w)
{
	if (w->n_early_elections != 2)
		fail(w, "speed: %d leaders have moved early", w->n_early_elections);
}

/* The cancel can come before the early election. */
static void leader_stays(struct world *w)
{
	is_cancelled(w);
	if (w->parts->leader != (w->parts->replaced_leader ? 2 : 1))
		fail(w, "leader: broker %d leads after the cancel", w->parts->leader);
}

static void names_new_leader(struct world *w)
{
	is_cancelled(w);
	if (w->parts->leader != 2 || count_notes(w->processes, "orders:0: After the cancel") != 1)
		fail(w, "leader: the run doesn't say that broker 2 still leads");
}

static void is_no_failure(struct world *w)
{
	names_new_leader(w);
	if (run_has_open_failure(w->parts->owner->saved))
		fail(w, "ends: a person's cancel counts as a failure");
}

static void ends_dir_move_at_last(struct world *w, const struct action *ac)
{
	ac->pt->logs[3].future_dir = 0;
}

/* The move outlasts the partition's copy. */
static void other_moves_dir(struct world *w, const struct action *ac)
{
	struct sim_log *log = &ac->pt->logs[3];

	log->future_dir = 2;
	log->future_bytes = MB;
	log->is_stalled = true;
	world_schedule(w, (struct action){ ends_dir_move_at_last, AT_IN_SYNC, .pt = ac->pt });
}

static void spares_retention(struct world *w)
{
	if (w->version < KAFKA_VERSION(3, 8))
		old_leader_sends(w);
	else if (!w->parts->replaced_leader)
		fail(w, "speed: a move between log dirs has held a harmless election back");
}

static void must_not_elect(struct world *w)
{
	leader_drain(w);
	w->processes->settings.no_elect = true;
}

/* Alone, the drained broker would need 84 s in the drain of eight, and 52 s in that of four. */
static void beats_drained_broker(struct world *w)
{
	int64_t led = 0, time = w->processes->last_copy_at - w->reached_at[AT_START];

	EACH_PART (w, pt)
		led += pt->original.v[0] == 1 ? pt->bytes : 0;
	require_use(w, 0);
	if (time > led * SECOND / w->processes->settings.plan.throttle)
		fail(w, "speed: the drain has taken %jd ms", (intmax_t)time);
}

static void targets_end_together(struct world *w)
{
	const struct run_part *parts = w->processes->saved->parts;

	if (parts[0].ended_at.ms - parts[1].ended_at.ms > 30 * SECOND)
		fail(w, "speed: the smaller copy has had too much of the rate");
}

#define EARLY_ELECTION(text, ...) \
	{ .claim = text, .layout = leader_drain, .moments = AROUND_ELECTION, .fault = __VA_ARGS__ }
#define DRAIN(text, ...) { .claim = text, .layout = small_drain, .fault = __VA_ARGS__ }
#define FINDS(text, layout_, defect_, ...) \
	{ .claim = "self-test: " text " is found", \
		.layout = layout_, \
		.moments = BIT(AT_COPYING), \
		.defect = defect_, \
		.failure = __VA_ARGS__ }

const struct scenario scenarios[] = {
	DRAIN("a drain ends as planned", NULL, .check = reports_empty, .moments = ONCE),
	DRAIN("the run finishes after a target dies", target_dies),
	DRAIN("the run finishes after a source dies", source_dies),
	DRAIN("the run finishes after the controller moves", controller_moves),
	DRAIN("the run finishes after the controller hangs", controller_hangs),
	DRAIN("a cancel outlasts a request in the controller's queue", controller_hangs,
		cancels_later, is_cancelled, BIT(AT_SUBMISSION)),
	DRAIN("a queued request outlasts a kill", controller_hangs, restarts_later,
		.moments = BIT(AT_SUBMISSION)),
	DRAIN("a lasting server error fails its partition", locks_topic,
		.check = fails_with_server_error, .moments = ONCE),
	DRAIN("no copy starts before its broker has applied the throttle", configs_lag),
	DRAIN("a kill during the barrier leaves nothing behind", configs_lag, restarts_later,
		.moments = UNTIL_COPIED),
	DRAIN("the run finishes after the clock goes back", clock_goes_back),
	DRAIN("the run finishes after the clock goes forward", clock_goes_forward),
	DRAIN("a log-dir move survives a restart of its broker", dir_mover_restarts),
	DRAIN("the run ends after the source's log dir fails", source_dir_fails),
	DRAIN("the run ends after the target's log dir fails", target_dir_fails),
	DRAIN("a log-dir move ends after its source fails", current_dir_fails),
	DRAIN("a log-dir move ends after its target fails", future_dir_fails),
	DRAIN("the run finishes next to another tool's move", other_starts_move),
	DRAIN("the run ends after another tool changes a move", other_changes_move),
	DRAIN("another tool's change stays", other_changes_move, .check = keeps_foreign_target,
		.moments = MOVING),
	DRAIN("another tool's cancel stays, in the original order", other_cancels_move,
		.check = is_cancelled, .moments = MOVING),
	DRAIN("removed throttles are set again", other_wipes_throttles),
	DRAIN("a new topic on the drained broker is reported", topic_is_created,
		.check = reports_new_partition, .moments = UNTIL_COPIED),
	DRAIN("the run ends after a topic is deleted", topic_is_deleted),
	DRAIN("a killed run resumes later", process_is_killed),
	DRAIN("a killed run resumes at once", process_restarts),
	DRAIN("a killed process's late request isn't repeated", request_is_late, process_restarts),
	DRAIN("a request that was saved but never sent is sent", request_is_lost, process_restarts),
	DRAIN("the run finishes after its connections drop", connections_drop),
	DRAIN("the run finishes with facts that lag", facts_lag),
	DRAIN("nothing is sent while the run file is unwritable", run_file_fails),
	DRAIN("nothing is sent while the journal is unwritable", journal_fails),
	DRAIN("a lost request is sent again", request_is_lost),
	DRAIN("a request with a late answer isn't repeated", answer_is_late),
	DRAIN("a request with a lost answer isn't repeated", answer_is_lost, facts_lag),
	DRAIN("a raised throttle is restored", operator_raises),
	DRAIN("a lowered throttle applies", operator_lowers),
	DRAIN("a pause holds the copies", operator_pauses),
	DRAIN("a paused run survives a kill", operator_pauses, process_restarts),
	DRAIN("a stopped run resumes", operator_stops),
	DRAIN("a cancelled run leaves nothing behind", operator_cancels_all),
	DRAIN("a cancel restores the order", operator_cancels_one, .check = is_cancelled,
		.moments = UNTIL_COPIED),
	DRAIN("a cancel survives a kill", operator_cancels_all, process_is_killed),
	DRAIN("a cancel works with a dead original", source_dies, operator_cancels_all,
		is_cancelled, MOVING),
	DRAIN("a cancel without a live original loses nothing", originals_die,
		operator_cancels_all),
	DRAIN("a cancelled log-dir move stays in its dir", operator_cancels_one, .check = keeps_dir,
		.moments = DIR_MOVING),
	{ "a log-dir move that stalls at 0 bytes is restarted", queued_dirs, epoch_rises,
		.moments = DIR_MOVING },
	{ "a move behind another tool's move isn't restarted", behind_other_move, .moments = ONCE },
	{ "nothing is sent to a target that is unreachable", two_targets, target_dies,
		.moments = MOVING },
	{ "a cancel doesn't wait for a target that died after its copy", large_copy, loses_target,
		cancels_later, ends_partition_without_target, .moments = BIT(AT_IN_SYNC) },
	{ "a broker gets few large log-dir moves at once", many_dirs, .moments = ONCE },
	{ "a list that a topic was created with holds", born_with_list, .moments = ONCE },
	{ "a list with an empty item is repaired", list_with_empty_item, .moments = ONCE },
	{ "a low throttle holds for many partitions", slow_copies, .moments = ONCE },
	{ "the brokers' answers replace config nodes that can't be read", locked_drain,
		.moments = ONCE },
	{ "another tool's rate stays, and the next copies start", one_by_one, sets_own_rate,
		.moments = BIT(AT_COPYING) },
	{ "the run measures what a broker copies", one_by_one, .check = reports_measured_rate,
		.moments = ONCE },
	{ "the peak shows a throttle that rose shortly before the end", large_copy, raises_tenfold,
		.check = reports_raised_peak, .moments = BIT(AT_COPYING), .more_rounds = 3 },
	{ "a run between log dirs ends soon after its last copy", dirs_of_four_brokers,
		.check = ends_after_last_copy, .moments = ONCE, .more_rounds = 5 },
	{ "a throttle that doesn't hold stops the run", many_waves, ignores_rates,
		.check = stops_until_continued, .moments = ONCE },
	{ "a copy stops before its disk is full", large_copy, disk_fills, .moments = UNTIL_COPIED },
	{ "copies into one log dir start only if they fit together", copies_to_one_dir,
		crowds_shared_dir, .moments = MOVING | BIT(AT_SUBMISSION) },
	{ "log-dir moves start only if they fit together", moves_to_one_dir, crowds_shared_dir,
		.moments = MOVING | BIT(AT_SUBMISSION) },
	{ "a pause holds the copies of a run without a throttle", unthrottled_copy, operator_pauses,
		.moments = MOVING | BIT(AT_SUBMISSION) },
	{ "a paused run without a throttle survives a kill", unthrottled_copy, operator_pauses,
		process_restarts, .moments = MOVING },
	{ "two runs share their throttles", two_runs, .moments = UNTIL_COPIED },
	{ "two runs restore their throttles after a kill", two_runs, process_is_killed,
		.moments = BIT(AT_RESTORE) - 1 },
	{ "drains with many leaders use 80 % of the throttle on average", wide_drain,
		.check = uses_throttle_with_random_sizes, .moments = ONCE,
		.mean_use_percent = USE_PERCENT },
	{ "writes to finished partitions don't slow the run", busy_drain, .check = uses_throttle,
		.moments = ONCE },

	FINDS("a request before the save", small_drain, SAVES_ONCE, "saved"),
	FINDS("a request before the journal", small_drain, SKIPS_JOURNAL, "journal"),
	DRAIN("self-test: an overwritten change is found", hides_change, .moments = ONCE,
		.failure = "foreign"),
	FINDS("a repeated request", small_drain, SENDS_TWICE, "twice"),
	FINDS("one move too many", copies_to_one_dir, IGNORES_PARALLEL, "parallel"),
	FINDS("an unthrottled copy", small_drain, IGNORES_LISTS, "unthrottled"),
	FINDS("a copy that is too fast", small_drain, DOUBLES_RATE, "rate"),
	FINDS("a copy that is too slow", large_copy, HALVES_RATE, "speed", .check = uses_throttle),
	FINDS("a full disk", large_copy, HIDES_FULL_DISK, "disk", .fault = disk_fills),
	FINDS("an endless run", large_copy, NEVER_COMPLETES, "ends"),
	FINDS("a leftover throttle", small_drain, LEAVES_RATE, "restored"),
	DRAIN("self-test: a wrong order is found", swaps_followers, .moments = BIT(AT_RESTORE),
		.failure = "result"),
	DRAIN("the run finishes although a broker's cache is late", cache_stalls),
	{ "no copy starts while its broker works off older configs", large_copy, has_backlog,
		.moments = BIT(AT_START) | BIT(AT_RATE) },

	{ "the throttle follows a timetable", timed_copies, .check = follows_each_step,
		.moments = ONCE },
	{ "a timetable holds after a kill", timed_copies, process_is_killed,
		.moments = MOVING | BIT(AT_RATE) },
	{ "a timetable holds after a clock step", timed_copies, clock_steps, .moments = MOVING },
	{ "a driver that quits leaves the lowest rate", timed_copies, operator_quits,
		.moments = MOVING },
	{ "the throttle falls for a slow group, and returns", polite_copies, group_is_slow,
		.check = falls_and_returns_once, .moments = MOVING },
	{ "giving way goes on after a kill", polite_copies, group_is_slow, process_is_killed,
		falls_and_returns_once, .moments = MOVING },
	{ "a group that the copies slow doesn't make the throttle swing", polite_copies,
		group_needs_bandwidth, .check = rarely_tries_again, .moments = ONCE },
	{ "a group that has stopped holds the run for 10 minutes", polite_copies, group_stops,
		.check = names_ignored_group, .moments = MOVING | ONCE },
	{ "... also after a clock step", polite_copies, group_stops, clock_goes_back,
		names_ignored_group, .moments = ONCE },
	{ "resuming overrides a group, also if no partition waits", polite_copy, group_stops,
		continues_despite_group, returns_at_once, .moments = MOVING },
	{ "a driver that quits raises no throttle that gives way", polite_copies, group_stops,
		quits_for_group, .moments = MOVING },
	{ "a deleted group releases the run", polite_copies, group_stops, group_is_deleted,
		names_deleted_group, .moments = MOVING },
	{ "a lost coordinator doesn't hold the run for ever", polite_copies, group_stops,
		coordinator_dies, names_unknown_group, .moments = MOVING },
	FINDS("an ignored timetable", timed_copies, IGNORES_PACING, "rate"),
	FINDS("an ignored group", polite_copies, IGNORES_PACING, "rate", .fault = group_stops),

	{ "a resumed run waits for a target that is down", one_by_one, target_dies, restarts_later,
		.moments = BIT(AT_RATE) | BIT(AT_LIST) },
	{ "the rate of another account's run isn't restored after its end", two_accounts,
		.moments = ONCE },
	{ "... nor after that run has removed it", two_accounts_with_one_rate, .moments = ONCE },

	{ "small partitions use the throttle without entries", small_copies,
		.check = lists_only_large_copies, .moments = ONCE },
	{ "... also next to large ones", mixed_drain, .check = lists_only_large_copies,
		.moments = ONCE },
	{ "a partition with heavy writes isn't small", small_and_busy, .check = lists_busy_copy,
		.moments = ONCE },
	{ "short copies start while the writes are measured", short_copies,
		.check = starts_three_before_measuring_ends, .moments = ONCE },
	{ "small copies of two runs share the rate", small_copies_of_two_runs,
		.check = lists_copies_of_second_run, .moments = ONCE },
	{ "a restart gives small copies no second burst", small_copies, process_restarts,
		.moments = MOVING },
	{ "small and large copies resume within the throttle", mixed_drain, process_restarts,
		.moments = MOVING },
	{ "small copies don't pile up while the controller hangs", small_copies, controller_hangs,
		.moments = MOVING },
	{ "... nor while their target is down", small_copies, target_dies, .moments = MOVING },
	{ "a lowered throttle applies to small copies", small_copies, operator_lowers,
		.moments = MOVING },
	{ "a pause holds small copies", mixed_drain, operator_pauses, .moments = MOVING },
	{ "small copies that grow during a stall get entries", growing_copies, target_dies,
		.moments = MOVING },
	{ "the gate of a large partition doesn't hold small ones", small_behind_gate,
		frees_disk_later, .moments = ONCE },
	{ "small copies go on next to a large one after a restart", small_and_one_large,
		process_restarts, .check = starts_small_before_large_ends,
		.moments = BIT(AT_IN_SYNC) },
	{ "a leader keeps the throttle if its targets exceed their shares", overshooting_targets,
		.check = uses_throttle, .moments = ONCE },
	FINDS("a burst of small copies", small_copies, RAISES_THROTTLE, "rate"),
	{ "the time before a target died doesn't count against it", new_leader, loses_target_unseen,
		.moments = BIT(AT_ELECTION) },
	{ "a driver that quits gives its small copies entries", small_copies, copies_stall,
		operator_quits, .moments = BIT(AT_SUBMISSION) | BIT(AT_ACCEPTED) },
	{ "a run leaves the copy of another account throttled", nested_accounts, .moments = ONCE },
	{ "the runs of two accounts leave no rate, whatever their sizes, order and ends",
		random_accounts, .moments = ONCE, .more_rounds = 59 },
	{ "a run that follows another gets no second burst", runs_in_a_row,
		.check = shares_one_burst, .moments = ONCE },
	{ "a partition that has just grown isn't small", small_copies, fills_waiting_in_pause,
		.moments = ONCE, .more_rounds = 2 },

	{ "the new leaders send the copies of a drain", leader_drain, .check = successors_send,
		.moments = ONCE, .more_rounds = 2 },
	{ "... but not with --no-elect", must_not_elect, .check = old_leader_sends,
		.moments = ONCE },
	{ "... nor one with a shorter log", short_successor, .check = old_leader_sends,
		.moments = ONCE },
	{ "... nor during a move between log dirs, before Kafka 3.8", leader_drain, other_moves_dir,
		operator_pauses, spares_retention, .moments = ONCE, .more_rounds = 2 },
	{ "after a refused election, the old leader sends the copy", leader_drain,
		elections_are_refused, .check = names_refused_election, .moments = ONCE },
	EARLY_ELECTION("a drain finishes after the new leader dies", successor_dies),
	EARLY_ELECTION(
		"a lost election is sent again", request_is_lost, .check = elects_once_resumed),
	EARLY_ELECTION("an election's lost answer changes no leader twice", answer_is_lost),
	EARLY_ELECTION("a late election stays within the throttle", controller_hangs),
	EARLY_ELECTION("a kill around the election loses no step", process_restarts,
		.check = elects_once_resumed),
	EARLY_ELECTION("... also if the election is lost", request_is_lost, process_is_killed),
	EARLY_ELECTION("a cancel leaves the leader where it is", operator_cancels_all,
		.check = leader_stays),
	EARLY_ELECTION(
		"... also after a kill", operator_cancels_all, process_is_killed, leader_stays),
	EARLY_ELECTION("... also if the election is late", request_is_late, operator_cancels_all,
		leader_stays),
	{ "... also another tool's cancel", leader_drain, other_cancels_move, .check = leader_stays,
		.moments = MOVING },
	{ "... and says who leads", leader_drain, operator_cancels_all, .check = names_new_leader,
		.moments = BIT(AT_COPYING) },
	{ "... which is no failure", leader_drain, operator_cancels_one, .check = is_no_failure,
		.moments = BIT(AT_COPYING) },
	{ "with Kafka's bursts, eight brokers drain faster than one can send", drain_of_eight,
		.check = beats_drained_broker, .moments = ONCE, .mean_use_percent = 50 },
	{ "... and so do four", drain_of_four, .check = beats_drained_broker, .moments = ONCE },
	{ "the targets of a leader share its rate by their backlogs", unequal_targets,
		.check = targets_end_together, .moments = ONCE },
	FINDS("an early leader with a shorter log", short_successor, HIDES_SHORT_LOG, "records"),
	FINDS("a forgotten old leader", leader_drain, FORGETS_OLD_LEADER, "leader",
		.fault = operator_cancels_all, .next_fault = process_restarts),

	{ "the time without a leader doesn't count against a replica", new_leader,
		target_returns_without_leader, .moments = BIT(AT_IN_SYNC), .more_rounds = 2 },
	{ "... nor the time in which the controller hangs", new_leader,
		target_returns_to_hung_controller, .moments = BIT(AT_IN_SYNC), .more_rounds = 2 },
	{ "a target that stays down fails its partition, with that cause", new_leader, loses_target,
		.check = names_lost_target, .moments = BIT(AT_IN_SYNC) },

	{ "a stall is named after a minute, and needs a person after five", large_copy,
		copies_stall_for_long, .check = names_stall_in_time, .moments = BIT(AT_COPYING) },
	{ "... but not a short one", large_copy, copies_stall, .check = names_no_stall,
		.moments = BIT(AT_COPYING) },
	{ "... nor one during a pause", large_copy, copies_stall_for_long, pauses_for_long,
		names_no_stall, .moments = BIT(AT_COPYING) },

	{ "a long drain keeps the throttle, and ends inside its forecast", drain_of_minutes,
		.check = ends_inside_forecast, .moments = ONCE, .more_rounds = 1 },
	{ "a long drain finishes after a sender dies", drain_of_minutes, source_dies,
		.moments = BIT(AT_COPYING) },
	{ "a target on a slow link gets enough copies to use the throttle", drain_on_slow_link,
		.check = uses_throttle, .moments = ONCE },
	{ "a stalled target leaves slots for the others", drain_with_stalled_target,
		.check = ends_other_target_first, .moments = ONCE },
	{ "with --parallel, a leader keeps the throttle if its targets exceed their shares",
		overshooting_targets_at_once, .check = uses_throttle, .moments = ONCE },
};
const size_t n_scenarios = COUNT(scenarios);
