/* SPDX-License-Identifier: Apache-2.0 */
/* The bookkeeping that all files of the driver use. */
#include "core/run/driver/drive.h"

#include <string.h>

#include "core/cluster/error_codes.h"

void drive_enter(struct driver *dr, const struct run_facts *fa)
{
	dr->fa = fa;
	dr->cl = fa->cl;
	dr->now = fa->mono;
	dr->wall = fa->now;
}

const char *drive_cause(struct driver *dr, const char *why)
{
	return why && behaviour_of(dr->cl)->is_polled ? drive_text(dr, ": %s", why) : "";
}

void drive_block(struct driver *dr, const char *text)
{
	if (!dr->status.blocker && text && *text)
		dr->status.blocker = arena_strdup(dr->scratch, text);
}

struct task *drive_add_task(struct driver *dr, struct run_part *part)
{
	struct task *task =
		mem_zalloc(sizeof(*task) + part->target.n_replicas * sizeof(*task->dirs));
	size_t at = lower_bound(i, dr->n_tasks, dr->tasks[i]->part < part);

	task->part = part;
	task->added_at = dr->now;
	task->source = BROKER_NONE;
	task->early.is_sent = part->has_moved_leader;
	array_reserve(dr->tasks, dr->cap_tasks, dr->n_tasks + 1);
	memmove(&dr->tasks[at + 1], &dr->tasks[at], (dr->n_tasks++ - at) * sizeof(task));
	dr->tasks[at] = dr->task_of[part - dr->run->parts] = task;
	return task;
}

void drive_set_state(struct driver *dr, struct run_part *part, enum part_state state)
{
	dr->run->gen += part->state != state;
	dr->run->by_state[part->state]--;
	dr->run->by_state[state]++;
	part->state = state;
}

void drive_note_part(
	struct driver *dr, const struct run_part *part, enum severity severity, const char *text)
{
	run_note(dr->run, dr->wall, severity, "%s:%d: %s", part->target.topic,
		part->target.partition, text);
}

void drive_end(struct driver *dr, struct run_part *part, enum part_state state, const char *why)
{
	if (part->state >= PART_DONE)
		return;
	drive_set_state(dr, part, state);
	part->ended_at = dr->wall;
	part->is_cancelling = false;
	if (why || state == PART_DONE)
		part->error = why ? arena_strdup(dr->run->ar, why) : NULL;
	if (why && dr->run->by_state[state] <= RUN_NOTES_MAX / 10)
		drive_note_part(
			dr, part, state == PART_CANCELLED ? SEVERITY_WARNING : SEVERITY_ERROR, why);
}

void drive_cancelled_elsewhere(struct driver *dr, struct run_part *part)
{
	struct run *run = dr->run;

	part->is_cancelling = run->is_cancelled_elsewhere = true;
	part->error = part->state >= PART_COPYING || part->is_accepted || part->has_arrived
		? "The move was cancelled outside this run."
		: "The request got no answer. Either it was lost, or the move was cancelled "
		  "outside this run. To move the partition, plan it again.";
	drive_note_part(dr, part, SEVERITY_WARNING, part->error);
	if (run->mode != RUN_ACTIVE)
		return;
	run->mode = RUN_STOPPING;
	run_note(run, dr->wall, SEVERITY_WARNING, "kafops sends no more partitions.");
}

const struct broker_defaults *drive_defaults(struct driver *dr)
{
	if (!dr->defaults)
		dr->defaults = defaults_new(dr->cl);
	return dr->defaults;
}

struct broker_memo *drive_broker(struct driver *dr, int32_t id)
{
	size_t at = lower_bound(i, dr->n_brokers, dr->brokers[i]->id < id);

	if (at == dr->n_brokers || dr->brokers[at]->id != id) {
		array_insert(dr->brokers, dr->n_brokers, at);
		dr->brokers[at] = mem_zalloc(sizeof(**dr->brokers));
		dr->brokers[at]->id = id;
	}
	return dr->brokers[at];
}

/* A missing connection or controller says nothing about the request. */
static int weight_of_failure(const struct command_item *it)
{
	switch (it->kafka_error) {
	case 0:
		return it->state == ITEM_EXCLUDED;
	case ERROR_TIMED_OUT:
	case ERROR_NOT_CONTROLLER:
		return 0;
	case ERROR_TOPIC_FORBIDDEN:
	case ERROR_CLUSTER_FORBIDDEN:
		return TRIES_MAX;
	default:
		return 1;
	}
}

bool attempt_record(struct driver *dr, struct retry *at, const struct command_item *it)
{
	bool is_in_doubt =
		it->state == ITEM_UNKNOWN || it->state == ITEM_LOST || it->state == ITEM_SENT;

	if (it->state == ITEM_DONE) {
		*at = (struct retry){ { dr->now.ms + SETTLE_MS }, .answered_at = dr->now };
		return true;
	}
	at->answered_at = dr->now;
	at->is_in_doubt = is_in_doubt && weight_of_failure(it) == 0;
	at->not_before.ms = dr->now.ms + (is_in_doubt ? SETTLE_MS : RETRY_MS);
	if (at->is_in_doubt)
		at->not_before = mono_latest(at->not_before, dr->forwarded_until);
	at->n_failures += weight_of_failure(it);
	at->has_server_error = is_in_doubt && !at->is_in_doubt;
	if (at->n_failures >= TRIES_MAX) {
		at->error = arena_strdup(dr->run->ar, why_text(it->text));
	} else if (it->text && !at->is_in_doubt) {
		strbuf_clear(&dr->failure);
		strbuf_printf(&dr->failure, "Retrying the request for %s: %s", it->name, it->text);
		dr->retry_at = at->not_before;
	}
	return is_in_doubt;
}
