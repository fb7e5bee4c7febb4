/* SPDX-License-Identifier: Apache-2.0 */
#include "steps.h"

#include "base/array.h"
#include "base/log.h"
#include "base/str.h"
#include "core/rounds/round.h"
#include "io/clock.h"
#include "sender.h"

/* A poll waits behind the open requests. */
enum { OPEN_MAX = 32, OPEN_SUBJECTS_MAX = 400 };

/* The subjects of one broker: those before `answered` are done, those before `sent` are open. */
struct step_lane {
	int32_t broker;
	const struct traffic_subject *answered, *sent, *end;
	uint32_t n_open; /* on the link */
	mono_ms heard;   /* the broker's time to answer counts from here */
	bool was_over_quota;
	bool must_drain;   /* the next request waits for all open ones */
	bool lacks_remote; /* the second connection has failed, so the link takes its requests */
};

static struct step_lane *lane_of(const struct kclient *kc, int32_t broker)
{
	size_t at = lower_bound(i, kc->n_lanes, kc->lanes[i].broker < broker);

	return at < kc->n_lanes && kc->lanes[at].broker == broker &&
			kc->lanes[at].answered < kc->lanes[at].end
		? &kc->lanes[at]
		: NULL;
}

void steps_begin(struct kclient *kc, struct traffic_step *step)
{
	kc->step = step;
	for (const struct traffic_subject *at = step->v; at < step->v + step->n; at++) {
		if (at == step->v || at->broker != at[-1].broker) {
			array_insert(kc->lanes, kc->n_lanes, kc->n_lanes);
			kc->lanes[kc->n_lanes - 1] =
				(struct step_lane){ at->broker, at, at, .heard = kc->now };
		}
		kc->lanes[kc->n_lanes - 1].end = at + 1;
	}
}

bool steps_need(const struct kclient *kc, int32_t broker)
{
	return lane_of(kc, broker) != NULL;
}

void steps_end(struct kclient *kc)
{
	traffic_step_free(&kc->step);
	mem_free(&kc->lanes);
	kc->n_lanes = 0;
}

/* KNOW_ABSENT: the broker works, but can't get this kind of request. */
static void report(
	struct kclient *kc, const struct traffic_subject *first, enum know know, const char *why)
{
	struct event *ev = request_failure(kc, read_of_step(first->kind), first->broker, why);

	ev->know = (uint8_t)know;
	kclient_emit(kc, ev);
}

static void withdraw(struct kclient *kc, struct step_lane *lane)
{
	sender_withdraw(kc, lane);
	lane->n_open = 0;
	if (kc->off_link != lane)
		return;
	kc->off_link = NULL;
	kclient_wake(kc); /* another lane may be waiting for that */
}

static void give_up(struct kclient *kc, struct step_lane *lane, const char *why)
{
	withdraw(kc, lane);
	report(kc, lane->answered, KNOW_UNREADABLE, why);
	lane->answered = lane->sent = lane->end;
}

/* Reports the reason, and goes on with the next kind of read. */
static void skip_kind(struct kclient *kc, struct step_lane *lane, const char *why)
{
	const struct traffic_subject *first = lane->answered;

	report(kc, first, KNOW_ABSENT, why);
	while (lane->answered < lane->end && lane->answered->kind == first->kind)
		lane->answered++;
	lane->sent = lane->answered;
	lane->heard = kc->now;
}

/* Whether a request with the `n` subjects from `first` also takes the next one. */
static bool takes_next(const struct read_type *type, const struct traffic_subject *first, size_t n)
{
	const struct traffic_subject *next = first + n;
	size_t most = type->most_subjects ? type->most_subjects : READ_NAMES_MAX;
	bool continues_edits = next->key && next->number > 0; /* of one topic */

	return next->kind == first->kind && next->time == first->time &&
		(n < most || continues_edits);
}

static void choose_subjects(
	struct kclient *kc, const struct read_call *call, struct read_request *request)
{
	const struct read_type *type = call->row->type;
	struct step_lane *lane = call->ctx;
	bool takes_many = request->version >= type->many_since;
	size_t n = 1;

	while (takes_many && call->first + n < lane->end && takes_next(type, call->first, n))
		n++;
	request->subjects = call->first;
	request->n = n;
	lane->sent = call->first + n;
}

static void take_answer(struct kclient *kc, const struct read_call *call, struct event *ev)
{
	struct step_lane *lane = call->ctx;

	kclient_emit(kc, ev);
	lane->answered += call->n_subjects;
	lane->heard = kc->now;
}

static void take_link_result(
	struct kclient *kc, const struct read_call *call, struct call_result *result)
{
	struct step_lane *lane = call->ctx;

	lane->n_open--;
	if (result->ev)
		take_answer(kc, call, result->ev);
	else if (result->end != CALL_UNSUPPORTED)
		give_up(kc, lane, call_why(result));
	else if (lane->n_open > 0)
		lane->must_drain = true; /* so that the events keep their order */
	else
		skip_kind(kc, lane, call_why(result));
}

/* The broker's link still works. Unlike a poll, a round can't wait for an overdue answer. */
static void take_off_link_result(
	struct kclient *kc, const struct read_call *call, struct call_result *result)
{
	if (result->ev) {
		kc->off_link = NULL;
		take_answer(kc, call, result->ev);
		return;
	}
	log_put(LOG_WARN, "kclient", "%s: %s", call->row->name, call_why(result));
	skip_kind(kc, call->ctx, call_why(result));
	withdraw(kc, call->ctx);
}

static const struct read_caller on_link = {
	.choose_subjects = choose_subjects,
	.take_result = take_link_result,
};

static const struct read_caller off_link = {
	.choose_subjects = choose_subjects,
	.take_result = take_off_link_result,
};

static bool goes_on_link(const struct kclient *kc, const struct traffic_subject *subject)
{
	return sender_route(kc, read_of_step(subject->kind)) == VIA_LINK;
}

static bool is_remote(const struct kclient *kc, const struct step_lane *lane,
	const struct traffic_subject *subject)
{
	const struct read_type *type = read_of_step(subject->kind)->type;
	bool spares_link = kc->step->has_tiering || kc->step->deadline.ms != 0;

	return !lane->lacks_remote && (type->is_passed_on || (type->reads_remote && spares_link));
}

static void send_next(struct kclient *kc, struct step_lane *lane)
{
	struct read_call call = { .row = read_of_step(lane->sent->kind),
		.broker = lane->broker,
		.ctx = lane,
		.first = lane->sent,
		.is_remote = is_remote(kc, lane, lane->sent) };

	if (goes_on_link(kc, lane->sent)) {
		call.caller = &on_link;
		lane->n_open++;
	} else {
		call.caller = &off_link;
		kc->off_link = lane;
	}
	lane->must_drain = false;
	sender_send(kc, &call);
}

/* A batch command has said how long it waits. */
static dur_ms patience(const struct kclient *kc)
{
	return kc->opt.patience_ms > 0 ? kclient_patience(kc) : kc->times.silent;
}

/*
 * The whole round waits for a request that the broker has passed on, so a longer --timeout doesn't
 * extend that wait. Otherwise a deletion's check would run out of time for all other groups.
 */
static dur_ms lane_patience(const struct kclient *kc, const struct step_lane *lane)
{
	enum { SLOW_LINK_TIMES = 3 };
	const struct klink *ln = klink_find(kc, lane->broker);
	bool is_passed_on = read_of_step(lane->answered->kind)->type->is_passed_on;

	if (!is_passed_on || !ln || !remote_is_ready(ln) || kconn_is_hearing(ln->remote.conn))
		return patience(kc);
	return dur_sooner(
		patience(kc), dur_longer(kc->times.silent, ln->latency * SLOW_LINK_TIMES));
}

/* Only a bootstrap server could have named the broker. */
static const char *why_no_link(const struct kclient *kc)
{
	for (size_t i = 0; i < kc->n_links; i++)
		if (kc->links[i]->id < 0 && kc->links[i]->state == LINK_FAILED)
			return klink_why(kc->links[i]);
	return "its address is unknown";
}

static bool may_send(const struct kclient *kc, const struct step_lane *lane)
{
	if (kc->off_link == lane)
		return false;
	/* Only one at a time, so that polls get their turn at the guard. */
	if (!goes_on_link(kc, lane->sent))
		return !kc->off_link && lane->n_open == 0;
	/* The answers of two connections could overtake each other. */
	if (is_remote(kc, lane, lane->sent) != is_remote(kc, lane, lane->answered))
		return false;
	if (is_remote(kc, lane, lane->sent) && !remote_is_ready(klink_find(kc, lane->broker)))
		return false;
	/* Over its quota, a client gets a new delay with each answer. */
	if (lane->was_over_quota || lane->must_drain)
		return lane->n_open == 0;
	return lane->n_open < OPEN_MAX && lane->sent - lane->answered < OPEN_SUBJECTS_MAX;
}

static bool is_late(const struct kclient *kc, const struct step_lane *lane)
{
	return mono_since(kc->now, lane->heard) >= lane_patience(kc, lane);
}

static bool is_past_deadline(const struct kclient *kc)
{
	return kc->step->deadline.ms != 0 && kc->now.ms >= kc->step->deadline.ms;
}

static void follow_remote(struct kclient *kc, struct step_lane *lane, struct klink *ln)
{
	bool has_failed = !remote_connect(ln);

	if (has_failed || (is_late(kc, lane) && !remote_is_ready(ln))) {
		withdraw(kc, lane);
		lane->lacks_remote = true;
		lane->sent = lane->answered;
		lane->heard = kc->now;
	} else if (is_late(kc, lane) || remote_is_overdue(ln)) {
		bool is_passed_on = read_of_step(lane->answered->kind)->type->is_passed_on;

		withdraw(kc, lane);
		skip_kind(kc, lane,
			is_passed_on ? "its coordinator is waiting for another broker"
				     : "a search by time has no answer");
	}
}

static void lane_turn(struct kclient *kc, struct step_lane *lane)
{
	struct klink *ln = klink_find(kc, lane->broker);
	dur_ms delay = schedule_quota_delay(kc->polls, lane->broker, kc->now);
	bool is_off_link = ln && ln->state == LINK_UP && !goes_on_link(kc, lane->answered);
	char why[ERR_TEXT_MAX];

	lane->was_over_quota |= delay > 0;
	/* The other routes have time limits of their own. */
	if (delay > 0 || is_off_link)
		lane->heard.ms = kc->now.ms + delay;
	if (!ln || ln->state == LINK_FAILED || ln->answering == ANSWERS_NOT) {
		give_up(kc, lane, ln ? klink_why(ln) : why_no_link(kc));
	} else if (ln->state != LINK_UP && lane->n_open > 0) {
		give_up(kc, lane, "the connection was lost");
	} else if (is_past_deadline(kc)) {
		withdraw(kc, lane);
		skip_kind(kc, lane, "a search by time has no answer");
	} else if (delay > patience(kc)) {
		str_printf(why, sizeof(why), "this client is over its quota. Try again in %s",
			UNITS_DUR(delay));
		give_up(kc, lane, why);
	} else if (ln->state == LINK_UP && is_remote(kc, lane, lane->answered)) {
		follow_remote(kc, lane, ln);
	} else if (is_late(kc, lane)) {
		str_printf(why, sizeof(why), "no answer within %s", UNITS_LIMIT(patience(kc)));
		give_up(kc, lane, why);
	}
	while (lane->sent < lane->end && ln->state == LINK_UP && delay == 0 && may_send(kc, lane))
		send_next(kc, lane);
}

void steps_turn(struct kclient *kc)
{
	bool is_over = true;

	for (struct step_lane *lane = kc->lanes; lane && lane < kc->lanes + kc->n_lanes; lane++) {
		if (lane->answered < lane->end)
			lane_turn(kc, lane);
		is_over &= lane->answered == lane->end;
	}
	if (!kc->step || !is_over)
		return;
	steps_end(kc);
	kclient_emit(
		kc, event_traffic(TRAFFIC_STEP_ENDED, BROKER_NONE, NULL, kc->now, clock_wall()));
}

void steps_watch(struct kclient *kc)
{
	if (kc->step && kc->step->deadline.ms != 0)
		kclient_wake_at(kc, kc->step->deadline);
	for (size_t i = 0; i < kc->n_lanes; i++) {
		const struct step_lane *lane = &kc->lanes[i];

		if (lane->answered < lane->end)
			kclient_wake_at(kc, (mono_ms){ lane->heard.ms + lane_patience(kc, lane) });
	}
}
