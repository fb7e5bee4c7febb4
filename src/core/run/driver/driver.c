/* SPDX-License-Identifier: Apache-2.0 */
/* One step of a run: follow the partitions, schedule more, and request the difference. */
#include <string.h>

#include "base/hash.h"
#include "core/change/address_map.h"
#include "core/run/driver/drive.h"
#include "core/run/run_counts.h"
#include "core/throttles/throttle_advice.h"

struct driver *driver_new(struct run *run)
{
	struct driver *dr = mem_zalloc(sizeof(*dr));

	dr->run = run;
	dr->scratch = arena_new(0);
	dr->settings = map_new();
	dr->unhealthy = map_new();
	dr->accepted = plan_accepted_new(&run->settings.plan);
	dr->task_of = mem_array(run->n_parts + 1, sizeof(*dr->task_of));
	dr->rate_order = run->has_open_order;
	dr->status.phase = run->ended_at.ms ? DRIVER_ENDED : DRIVER_MOVING;
	strbuf_init(&dr->noted);
	strbuf_init(&dr->gate);
	strbuf_init(&dr->failure);
	strbuf_init(&dr->stuck.text);
	backlog_init(&dr->backlog, run);
	pace_begin(dr, 0);
	if (run_noted_blocker(run))
		strbuf_put(&dr->noted, run_noted_blocker(run));
	for (size_t i = 0; i < run->n_parts; i++)
		if (run->parts[i].state != PART_WAITING && run->parts[i].state < PART_DONE)
			drive_add_task(dr, &run->parts[i]);
	return dr;
}

void driver_free(struct driver **pp)
{
	struct driver *dr = *pp;

	if (!dr)
		return;
	for (size_t i = 0; i < dr->n_tasks; i++)
		mem_free(&dr->tasks[i]);
	mem_free(&dr->tasks);
	mem_free(&dr->task_of);
	backlog_fini(&dr->backlog);
	mem_free(&dr->lanes);
	for (size_t i = 0; i < dr->n_brokers; i++)
		mem_free(&dr->brokers[i]);
	mem_free(&dr->brokers);
	mem_free(&dr->copies);
	map_free(&dr->settings, setting_memo_free);
	pattern_free(&dr->accepted);
	defaults_free(&dr->defaults);
	lag_limit_fini(&dr->lag_limit);
	map_free(&dr->unhealthy, map_free_block);
	strbuf_fini(&dr->noted);
	strbuf_fini(&dr->gate);
	strbuf_fini(&dr->failure);
	strbuf_fini(&dr->stuck.text);
	arena_free(&dr->scratch);
	mem_free(pp);
}

const struct driver_status *driver_status(const struct driver *dr)
{
	return &dr->status;
}

/* When a request of the previous process has taken effect. Its host's clock may be ahead. */
static mono_ms after_lag(const struct driver *dr, wall_ms sent_at, dur_ms lag)
{
	dur_ms age = dr->wall.ms - sent_at.ms;
	dur_ms left = age > 0 ? lag - age : lag;

	return (mono_ms){ sent_at.ms && dr->now.ms + left > 0 ? dr->now.ms + left : 0 };
}

static const char *throttle_text(struct driver *dr, const char *between, int64_t rate)
{
	const char *text = throttle_rate_text(rate, dr->scratch);

	return rate ? drive_text(dr, " Throttle between %s: %s.", between, text) : "";
}

static const char *opening_of(const struct run *run)
{
	if (!run->sent_at.ms)
		return "Started";
	return run->mode == RUN_PAUSED ? "Still paused," : "Resumed";
}

static void begin(struct driver *dr)
{
	struct run *run = dr->run;

	dr->began_at = dr->now;
	dr->note_at.ms = dr->now.ms + LAG_MS; /* the first configs may still be on their way */
	dr->not_before = after_lag(dr, run->sent_at, LAG_MS);
	dr->burst_used_at = mono_latest(dr->not_before, after_lag(dr, dr->fa->throttled_until, 0));
	dr->forwarded_until = after_lag(dr, run->unanswered_at, LAG_MS + FORWARDED_RETRY_MS);
	gates_set(dr);
	for (size_t i = 0; i < run->n_parts; i++)
		if (run->parts[i].state == PART_WAITING &&
			(run->parts[i].is_cancelling || run->mode == RUN_CANCELLING))
			drive_end(dr, &run->parts[i], PART_CANCELLED, NULL);
	if (!dr->accepts_lost_targets)
		gates_await_targets(dr);
	run->is_unconfirmed = run_unidentified(run, dr->cl) != NULL;
	for (size_t t = 0; t < dr->n_tasks; t++) {
		struct task *task = dr->tasks[t];

		task->answered_at = after_lag(dr, task->part->sent_at, LAG_MS);
		if (task->part->state < PART_COPYING && task->part->sent_at.ms &&
			!task->part->is_accepted && !part_keeps_replicas(task->part))
			dr->unanswered_at = mono_latest(dr->not_before, (mono_ms){ 1 });
		for (size_t i = 0; i < task->part->target.n_replicas; i++)
			task->dirs[i].answered_at = after_lag(dr, task->part->dirs_sent_at, LAG_MS);
	}
	run_note(run, dr->wall, SEVERITY_INFO, "%s with %s to %s.%s%s", opening_of(run),
		str_counted(dr->scratch, dr->n_tasks + run->by_state[PART_WAITING], "partition"),
		run->mode == RUN_CANCELLING ? "cancel" : "move",
		throttle_text(dr, "brokers", run_throttle_now(run)),
		throttle_text(dr, "log dirs", run->settings.plan.dir_throttle));
	if (run->settings.plan.timetable)
		pace_note_option(dr, ORDER_TIMETABLE, run->settings.plan.timetable);
	if (run->settings.plan.give_way)
		pace_note_option(dr, ORDER_GIVE_WAY, run->settings.plan.give_way);
}

static void drop_ended_tasks(struct driver *dr)
{
	size_t n = 0;

	for (size_t i = 0; i < dr->n_tasks; i++) {
		struct task *task = dr->tasks[i];

		if (task->part->state < PART_DONE && !task->is_put_back) {
			dr->tasks[n++] = task;
			continue;
		}
		if (task->is_put_back)
			dr->backlog.reviewed_at.ms = 0;
		dr->task_of[task->part - dr->run->parts] = NULL;
		dr->schedule_at.ms = 0;
		mem_free(&task);
	}
	dr->n_tasks = n;
}

static void follow_tasks(struct driver *dr)
{
	const char *full = NULL;

	for (size_t i = 0; i < dr->n_tasks; i++) {
		struct task *task = dr->tasks[i];
		bool held_slot = task->holds_slot;
		int64_t copied = part_bytes_copied(task->part, dr->cl);

		dr->run->gen += copied != task->part->copied;
		task->part->copied = copied;
		follow_task(dr, task);
		if (held_slot && !task->holds_slot)
			dr->schedule_at.ms = 0;
		if (!full)
			full = gates_full_dir(dr, task);
	}
	measure_step(dr);
	outflows_step(dr);
	drop_ended_tasks(dr);
	dr->status.has_full_dir = full != NULL;
	if (!full)
		return;
	dr->status.blocker = full;
	if (dr->run->mode != RUN_PAUSED) {
		dr->run->mode = RUN_PAUSED;
		dr->n_orders++;
		run_note(dr->run, dr->wall, SEVERITY_ERROR, "kafops has paused the run. %s", full);
	}
}

static void start_tasks(struct driver *dr)
{
	bool has_more = dr->run->mode == RUN_ACTIVE && dr->run->by_state[PART_WAITING] > 0 &&
		!dr->is_leaving && pace_is_ready(dr);
	const char *gate;

	dr->status.is_giving_way = false;
	gate = has_more ? gates_of_cluster(dr) : NULL;
	for (size_t i = 0; i < dr->n_tasks; i++)
		budget_follow(dr, dr->tasks[i]);
	drop_ended_tasks(dr);
	backlog_review(dr);
	budget_step(dr);

	dr->may_start = has_more && !gate;
	if (dr->may_start) {
		schedule_tasks(dr);
		drop_ended_tasks(dr);
	}
	dr->status.has_closed_gate =
		(gate && !dr->run->is_unconfirmed) || (dr->may_start && dr->is_at_fill_limit);
	drive_block(dr, dr->may_start ? dr->gate.s : gate);
}

/* Kafka can finish the partition's present move without kafops. */
static bool is_submitted(const struct task *task)
{
	const struct run_part *part = task->part;

	for (size_t i = 0; i < part->target.n_replicas; i++)
		if (task->dirs[i].is_copying && !task->dirs[i].has_begun)
			return false;
	return !part->is_cancelling && task->need == NEED_NOTHING && part->state >= PART_COPYING;
}

static enum driver_phase phase_of(const struct driver *dr, bool is_sending)
{
	const struct run *run = dr->run;
	bool is_busy = is_sending || dr->n_restoring > 0;
	bool may_leave = run->settings.no_wait && !is_busy && run->mode == RUN_ACTIVE;

	if (drive_is_closing(dr))
		return is_busy || dr->n_copies > 0              ? DRIVER_VERIFYING
			: dr->n_unrestorable && !run->is_closed ? DRIVER_LEFT_OPEN
								: DRIVER_ENDED;
	if (run->by_state[PART_WAITING] > 0)
		return DRIVER_MOVING;
	for (size_t i = 0; may_leave && i < dr->n_tasks; i++)
		may_leave = is_submitted(dr->tasks[i]);
	if (may_leave)
		return DRIVER_SUBMITTED;
	return run->by_state[PART_IN_SYNC] == dr->n_tasks ? DRIVER_VERIFYING : DRIVER_MOVING;
}

static void conclude(struct driver *dr)
{
	struct run *run = dr->run;
	size_t n_waiting = run->by_state[PART_WAITING];

	if (dr->status.phase == DRIVER_SUBMITTED) {
		run_note(run, dr->wall, SEVERITY_INFO,
			"All partitions are submitted. Resume the run later to finish it.");
		return;
	}
	if (n_waiting == 0 && run->mode != RUN_CANCELLING)
		run->goal_result = goal_result(run, dr->cl);
	if (dr->status.phase == DRIVER_ENDED)
		run->has_open_order = false;
	if (n_waiting == 0 && dr->status.phase == DRIVER_ENDED)
		run->ended_at = dr->wall;
	run_note(run, dr->wall, SEVERITY_INFO, "%s with %zu of %s done.",
		run->ended_at.ms ? "Ended" : "Stopped", run->by_state[PART_DONE],
		str_counted(dr->scratch, run->n_parts, "partition"));
}

static void note_end_of_blocker(struct driver *dr)
{
	if (dr->noted.len > 0 && !dr->run->is_closed)
		run_note(dr->run, dr->wall, SEVERITY_INFO, "Warning resolved: \"%.*s\"",
			str_sentence(dr->noted.s) + 1, dr->noted.s)
			->kind = NOTE_UNBLOCKED;
	strbuf_clear(&dr->noted);
	dr->noted_error = 0;
}

/* The transcript gets a blocker that lasts, once, and its end. */
static void note_blocker(struct driver *dr)
{
	const char *blocker = dr->status.has_full_dir ? NULL : dr->status.blocker;

	if (dr->is_leaving)
		return;
	if (!blocker) {
		dr->note_at.ms = dr->now.ms + LAG_MS;
		note_end_of_blocker(dr);
	} else if (!str_same(blocker, dr->noted.s) &&
		(drive_is_past(dr, dr->note_at, 0) || dr->status.phase == DRIVER_LEFT_OPEN)) {
		dr->note_at.ms = dr->now.ms + PATIENCE_MS;
		strbuf_clear(&dr->noted);
		strbuf_put(&dr->noted, blocker);
		run_note(dr->run, dr->wall, SEVERITY_WARNING, "%s", blocker)->kind = NOTE_BLOCKED;
	}
}

/* Explains stale data. An error in which only numbers change, such as a countdown, isn't new. */
static void note_link_error(struct driver *dr)
{
	const struct broker *first = NULL;
	uint64_t first_hash = 0;

	for (size_t i = 0; i < dr->cl->n_brokers; i++) {
		const struct broker *br = dr->cl->brokers[i];
		uint64_t hash = HASH_START;

		if (!br->up || !br->link.error[0])
			continue;
		for (const char *c = br->link.error; *c; c++)
			hash = *c >= '0' && *c <= '9' ? hash : hash_bytes(hash, c, 1);
		if (hash == dr->noted_error)
			return;
		if (!first) {
			first = br;
			first_hash = hash;
		}
	}
	if (!first)
		return;
	dr->noted_error = first_hash;
	run_note(dr->run, dr->wall, SEVERITY_WARNING, "Broker %d is unreachable: %s.", first->id,
		first->link.error);
}

/* An outage belongs in the report, also if it closes no gate. */
static void note_outages(struct driver *dr)
{
	for (size_t i = 0; i < dr->n_brokers; i++) {
		struct broker_memo *memo = dr->brokers[i];
		bool is_down = cluster_broker_alive(dr->cl, memo->id) != KNOW_PRESENT;

		if (is_down == memo->is_noted_down || (is_down && !memo->was_up))
			continue;
		memo->is_noted_down = is_down;
		run_note(dr->run, dr->wall, is_down ? SEVERITY_WARNING : SEVERITY_INFO,
			is_down ? "Broker %d went down." : "Broker %d is up again.", memo->id);
	}
}

/* Also called between steps, when the model may have freed task->pt. */
static bool has_copy(const struct driver *dr, const struct run_part *part)
{
	const struct partition *pt = dr->cl
		? cluster_partition_find(dr->cl, part->target.topic, part->target.partition)
		: NULL;

	for (size_t i = 0; i < part->target.n_replicas; i++)
		if (part_copies_to(part, pt, part->target.replicas[i]))
			return true;
	return false;
}

static size_t count_unlisted(const struct driver *dr)
{
	size_t n = 0;

	if (!dr->run->settings.plan.throttle)
		return 0;
	for (size_t t = 0; t < dr->n_tasks; t++) {
		const struct task *task = dr->tasks[t];

		if (task->part->state != PART_WAITING && !task->listed_at.ms &&
			has_copy(dr, task->part))
			n++;
	}
	return n;
}

bool driver_leave(struct driver *dr)
{
	dr->status.n_unlisted = count_unlisted(dr);
	dr->is_leaving = dr->status.n_unlisted > 0 || run_has_varying_rate(dr->run);
	dr->status.is_settled &= !dr->is_leaving;
	return dr->is_leaving;
}

static void report(struct driver *dr, bool is_sending)
{
	enum driver_phase before = dr->status.phase;

	dr->status.phase = phase_of(dr, is_sending);
	dr->status.n_unlisted = dr->is_leaving ? count_unlisted(dr) : 0;
	dr->status.is_settled = !is_sending && dr->n_restoring == 0 && dr->status.n_unlisted == 0;
	if (dr->status.phase < DRIVER_SUBMITTED && !drive_is_past(dr, dr->retry_at, LAG_MS))
		drive_block(dr, dr->failure.s);
	if (dr->late_broker != BROKER_NONE && dr->run->by_state[PART_COPYING] == 0)
		drive_block(dr, drive_text(dr, THROTTLE_NOT_APPLIED, dr->late_broker));
	stuck_step(dr);
	if (dr->run->is_closed)
		dr->status.blocker = NULL;
	note_blocker(dr);
	limits_record(dr);
	if (dr->run->mode == RUN_PAUSED && !dr->run->has_open_order && !drive_is_closing(dr))
		drive_block(dr, "The run is paused. It doesn't finish until you resume it.");
	dr->status.wait_reason = dr->may_start ? dr->wait_reason : NULL;
	if (dr->status.phase != before && dr->status.phase >= DRIVER_SUBMITTED)
		conclude(dr);
}

/* A run holds the folder's lock until its change of throttles is answered. */
static void note_others(struct driver *dr)
{
	uint64_t hash = 0;

	for (size_t i = 0; i < dr->fa->n_others; i++)
		hash += (uint64_t)dr->fa->others[i]->sent_at.ms;
	if (dr->fa->n_others > 0)
		dr->others_seen_at = dr->now;
	if (hash != dr->others_hash)
		dr->others_sent_at = dr->now;
	dr->others_hash = hash;
}

/* NULL: the run may send. */
static const char *why_halted(struct driver *dr)
{
	const struct cluster *cl = dr->cl;
	const char *refusal = map_refusal(cl, dr->scratch);

	if (refusal || !evidence_for(cl, EVIDENCE_FOR_RUN | EVIDENCE_TOPICS).gap)
		return refusal;
	return drive_text(dr,
		"The data from %s is stale%s. kafops sends nothing until it is up to date.",
		behaviour_of(cl)->origin, drive_cause(dr, cluster_cache_doubt(cl)));
}

struct command *driver_step(struct driver *dr, const struct run_facts *fa)
{
	struct command *cm;

	drive_enter(dr, fa);
	dr->status.blocker = NULL;
	dr->status.is_settled = dr->run->ended_at.ms != 0;
	arena_clear(dr->scratch);
	defaults_free(&dr->defaults);
	if (dr->run->ended_at.ms)
		return NULL;
	watch_cluster(dr);
	recheck_watch_brokers(dr);
	if (dr->cl->controller_fact.know == KNOW_ABSENT || cluster_controller_hangs(dr->cl))
		dr->uncontrolled_at = dr->now;
	const char *halted = why_halted(dr);

	if (halted) {
		stuck_forget(dr);
		drive_block(dr, halted);
		if (dr->began_at.ms)
			note_blocker(dr);
		if (dr->noted.len > 0 && cluster_cache_doubt(dr->cl))
			note_link_error(dr);
		return NULL;
	}
	if (!dr->began_at.ms)
		begin(dr);
	note_others(dr);
	if (!drive_is_past(dr, dr->not_before, 0))
		return NULL;
	note_outages(dr);
	requests_follow_queue(dr);
	follow_tasks(dr);
	pace_step(dr);
	start_tasks(dr);
	cm = requests_next(dr);
	orders_follow(dr);
	measure_add_copies(dr);
	needs_hasten_sizes(dr);
	if (cm) {
		dr->sent_at = dr->now;
		dr->run->sent_at = dr->wall;
		if (request_is_forwarded(dr, cm))
			dr->run->unanswered_at = dr->wall;
		dr->run->gen++;
	}
	report(dr, cm != NULL);
	return cm;
}
