/* SPDX-License-Identifier: Apache-2.0 */
/* The write port: carries requests to the brokers and answers back, on time, late or never. */
#include <assert.h>
#include <string.h>

#include "base/array.h"
#include "base/err.h"
#include "src/io/kafka/kafka_outcome.h"
#include "tests/sim/runs/world.h"

enum { LATE_REQUEST_MS = 8000, LATE_ANSWER_MS = 25000, BACKLOG_MS = 15000 };
enum { SERVER_ERROR = -1, UNKNOWN_TOPIC = 3, NOT_CONTROLLER = 41, INVALID_REQUEST = 42 };

struct flight {
	struct process *pr;
	struct request rq;
	int32_t broker; /* 0: no connection, so nothing was sent */
	enum fate fate;
	int64_t due_at;
	int64_t skew; /* of the wall clock, when it was sent */
	bool has_arrived;
	int32_t queued_epoch; /* of the controller in whose queue it waits; 0: none */
	bool is_abandoned;    /* by a killed process; the broker still executes it */
	bool is_overtaken;    /* by a config request that was sent after it was abandoned */
	struct wire_results results;
};

static const struct wire_change *const codecs[] = {
	[REQUEST_ELECT_LEADERS] = &wire_elect_leaders,
	[REQUEST_ALTER_CONFIGS] = &wire_alter_configs,
	[REQUEST_ALTER_REASSIGNMENTS] = &wire_alter_reassignments,
	[REQUEST_ALTER_LOG_DIRS] = &wire_alter_log_dirs,
};

static struct sim_part *part_of(struct world *w, const struct command_item *it)
{
	EACH_PART (w, pt)
		if (str_same(pt->topic->name, it->topic) &&
			(pt->id == it->partition || it->partition == PARTITION_NONE))
			return pt;
	return NULL;
}

static enum throttle_setting setting_of(const struct command_item *it)
{
	enum throttle_setting setting = 0;

	while (!str_same(throttle_setting_name(setting), it->setting))
		setting++;
	return setting;
}

/* A request makes one notification for all settings of a broker. */
static int16_t alter_config(
	struct world *w, int32_t broker, const struct command_item *it, bool is_first)
{
	struct sim_topic *tp = *it->topic ? part_of(w, it)->topic : NULL;

	if (!tp && it->broker != broker)
		return INVALID_REQUEST;
	if (tp && !tp->n_parts)
		return w->version < KAFKA_VERSION(2, 8) ? SERVER_ERROR : UNKNOWN_TOPIC;
	if (tp) {
		tp->config[setting_of(it)] = it->after;
		publish_topic(w, tp);
		configs_notify(w, 0, tp);
		return 0;
	}
	if (str_same(it->setting, SETTING_BARRIER))
		w->brokers[broker].has_marker = it->after != NULL;
	else
		w->brokers[broker].config[setting_of(it)] = it->after;
	if (is_first)
		configs_notify(w, broker, NULL);
	if (w->defect == LEAVES_RATE)
		w->brokers[broker].config[THROTTLE_LEADER_RATE] = "1";
	publish_broker(w, broker);
	return 0;
}

static int16_t reassign(struct world *w, const struct command_item *it)
{
	struct sim_part *pt = part_of(w, it);
	struct replicas target = { .n = it->target.n };
	int16_t error;

	for (size_t i = 0; i < target.n; i++)
		target.v[i] = it->target.v[i];
	if (pt->topic->is_locked)
		return SERVER_ERROR;
	error = controller_reassign(w, pt, target);
	if (!error)
		check_submission(w, pt, &target);
	if (!error && pt == w->parts)
		world_reach(w, pt->owner, AT_ACCEPTED);
	return error;
}

static int16_t execute_item(struct world *w, const struct flight *fl, const struct command_item *it)
{
	if (fl->rq.api == REQUEST_ALTER_CONFIGS)
		return alter_config(w, fl->broker, it, it == fl->rq.items);
	if (fl->rq.api == REQUEST_ALTER_LOG_DIRS)
		return broker_move_log(w, fl->broker, part_of(w, it), it->after);
	if (fl->broker != w->controller)
		return NOT_CONTROLLER;
	if (fl->rq.api == REQUEST_ELECT_LEADERS)
		return controller_elect(w, part_of(w, it));
	if (w->defect == SENDS_TWICE)
		reassign(w, it);
	return reassign(w, it);
}

bool requests_are_queued(const struct world *w, int64_t at)
{
	for (size_t i = 0; i < w->n_flights; i++)
		if (w->flights[i].queued_epoch && w->flights[i].due_at <= at)
			return true;
	return false;
}

/* The client gives up, but the request stays in the queue. True: it does. */
static bool enqueue(struct world *w, size_t at)
{
	struct flight queued = w->flights[at];

	if (queued.rq.api == REQUEST_ALTER_CONFIGS || queued.rq.api == REQUEST_ALTER_LOG_DIRS ||
		queued.broker != w->controller || queued.fate == REQUEST_LOST ||
		(w->now >= w->held_until && !requests_are_queued(w, w->now)))
		return false;
	w->flights[at].has_arrived = true;
	w->flights[at].fate = ANSWER_LATE;
	queued.queued_epoch = w->controller_epoch;
	queued.due_at = w->now;
	queued.is_abandoned = queued.has_arrived = true;
	*array_push(w->flights, w->n_flights, w->cap_flights) = queued;
	return true;
}

static void work_off_queue(struct world *w)
{
	for (size_t i = 0; i < w->n_flights;) {
		struct flight fl = w->flights[i];
		bool is_lost = fl.queued_epoch != w->controller_epoch || !w->controller;

		if (!fl.queued_epoch ||
			(!is_lost &&
				(w->now < w->held_until + BACKLOG_MS ||
					!w->brokers[fl.broker].is_running))) {
			i++;
			continue;
		}
		array_remove(w->flights, w->n_flights, i);
		w->is_working_off = true;
		for (size_t k = 0; !is_lost && k < fl.rq.n; k++)
			execute_item(w, &fl, &fl.rq.items[k]);
		w->is_working_off = false;
	}
}

/* A known limit, see ../README. */
static bool is_late_across_clock_jump(const struct world *w, const struct flight *fl)
{
	return fl->rq.api == REQUEST_ALTER_CONFIGS && fl->fate == REQUEST_LATE &&
		fl->is_abandoned && w->skew > fl->skew;
}

static void arrive(struct world *w, struct flight *fl)
{
	fl->has_arrived = true;
	fl->due_at = w->now + (fl->rq.api == REQUEST_ALTER_CONFIGS ? 0 : draw(w, 1, 2) * TICK);
	if (fl->fate == REQUEST_LOST || !w->brokers[fl->broker].is_running ||
		is_late_across_clock_jump(w, fl))
		return;
	if (fl->rq.api == REQUEST_ALTER_CONFIGS && fl->fate == REQUEST_LATE && fl->is_overtaken)
		check_excuse(fl->pr); /* a known limit, see ../README */
	fl->results.v = arena_alloc(w->ar, fl->rq.n * sizeof(*fl->results.v));
	for (size_t i = 0; i < fl->rq.n; i++) {
		const struct command_item *it = &fl->rq.items[i];

		fl->results.v[fl->results.n++] = (struct wire_result){ .name = it->topic,
			.partition = it->partition,
			.error = execute_item(w, fl, it) };
	}
}

static void answer(struct world *w, const struct flight *fl)
{
	struct outcome *oc;

	if (!fl->broker)
		oc = kafka_outcome_of_all(
			&fl->rq, OUTCOME_REFUSED, "nothing was sent: no connection");
	else if (!fl->results.n || fl->fate == ANSWER_LOST || w->now < fl->pr->cut_until)
		oc = kafka_outcome_of_all(&fl->rq, OUTCOME_UNKNOWN, "sent, no answer");
	else
		oc = kafka_outcome_answered(
			codecs[fl->rq.api], &fl->rq, fl->broker, 1, &fl->results);
	for (size_t i = 0; i < oc->n; i++)
		if (oc->items[i].code != OUTCOME_DONE) {
			trace(w, "run %d: answer for %s: %s", fl->pr->number, oc->items[i].name,
				oc->items[i].text);
			fl->pr->impaired_at = w->now;
		}
	if (!gate_outcome(fl->pr->gate, oc))
		fail(w, "gate: it doesn't know its own request");
	fl->pr->step_at = w->now;
	if (fl->rq.api == REQUEST_ALTER_CONFIGS) {
		fl->pr->polls[fl->broker].changed_at = w->now;
		fl->pr->polls[fl->broker].settings_at = w->now + TICK;
		if (*fl->rq.items->topic)
			polled_hasten_configs(fl->pr);
	}
	outcome_free(&oc);
}

static int64_t delay_of(const struct flight *fl)
{
	if (fl->has_arrived)
		return fl->fate == ANSWER_LATE ? LATE_ANSWER_MS : 0;
	return fl->fate == REQUEST_LATE ? LATE_REQUEST_MS : 0;
}

void requests_tick(struct world *w)
{
	work_off_queue(w);
	for (size_t i = w->n_flights; i-- > 0;) {
		struct flight fl = w->flights[i];

		if (fl.fate != ON_TIME || fl.queued_epoch)
			fl.pr->impaired_at = w->now;
		if (fl.queued_epoch || w->now < fl.due_at + delay_of(&fl))
			continue;
		if (!fl.has_arrived) {
			if (!enqueue(w, i))
				arrive(w, &w->flights[i]);
			continue;
		}
		array_remove(w->flights, w->n_flights, i);
		if (!fl.is_abandoned)
			answer(w, &fl);
	}
}

void request_doom(struct process *pr, enum fate fate)
{
	for (size_t i = 0; i < pr->w->n_flights; i++) {
		struct flight *fl = &pr->w->flights[i];

		if (fl->pr == pr && !fl->is_abandoned &&
			(!fl->has_arrived || fate >= ANSWER_LATE)) {
			fl->fate = fate;
			return;
		}
	}
	pr->next_fate = fate;
}

void requests_abandon(struct process *pr)
{
	for (size_t i = 0; i < pr->w->n_flights; i++)
		pr->w->flights[i].is_abandoned |= pr->w->flights[i].pr == pr;
}

static struct command_item copy_item(struct arena *ar, const struct command_item *it)
{
	struct command_item copy = {
		.partition = it->partition, .broker = it->broker, .setting = it->setting
	};

	copy.name = arena_strdup(ar, it->name);
	copy.topic = arena_strdup(ar, it->topic);
	copy.after = it->after ? arena_strdup(ar, it->after) : NULL;
	copy.target.v = arena_alloc(ar, BROKERS * sizeof(*copy.target.v));
	for (; copy.target.n < it->target.n; copy.target.n++)
		copy.target.v[copy.target.n] = it->target.v[copy.target.n];
	return copy;
}

static enum moment moment_of(const struct request *rq, const struct command_item *it)
{
	if (rq->api == REQUEST_ALTER_CONFIGS)
		return *it->topic                                             ? AT_LIST
			: it->after || str_same(it->setting, SETTING_BARRIER) ? AT_RATE
									      : AT_RESTORE;
	if (rq->api == REQUEST_ALTER_LOG_DIRS)
		return AT_DIR_REQUEST;
	return rq->api == REQUEST_ELECT_LEADERS ? AT_ELECTION : AT_SUBMISSION;
}

bool request_send(void *process, const struct request *rq, struct err *err)
{
	struct process *pr = process;
	struct world *w = pr->w;
	struct command_item *items = arena_alloc(w->ar, rq->n * sizeof(*items));
	struct flight fl = { .pr = pr, .rq = *rq, .fate = pr->next_fate, .due_at = w->now + TICK };

	assert(rq->api < COUNT(codecs) && codecs[rq->api]);
	fl.broker = rq->to == TO_BROKER ? rq->broker : w->controller;
	if (!w->brokers[fl.broker].is_running || w->now < pr->cut_until)
		fl.broker = 0;
	for (size_t i = 0; i < rq->n; i++) {
		items[i] = copy_item(w->ar, &rq->items[i]);
		trace(w, "run %d: SENDS %s %s = %s", pr->number,
			gate_change(pr->gate)->cm->ops->name, items[i].name,
			items[i].after ? items[i].after : "null");
		check_sent(pr, rq, &items[i]);
		world_reach(w, pr, moment_of(rq, &items[i]));
	}
	for (size_t i = 0; rq->api == REQUEST_ALTER_CONFIGS && i < w->n_flights; i++)
		w->flights[i].is_overtaken |= w->flights[i].is_abandoned;
	fl.rq.items = items;
	fl.skew = w->skew;
	*array_push(w->flights, w->n_flights, w->cap_flights) = fl;
	pr->next_fate = ON_TIME;
	w->n_requests++;
	return true;
}
