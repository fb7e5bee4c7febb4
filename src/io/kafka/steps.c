/* SPDX-License-Identifier: Apache-2.0 */
#include "steps.h"

#include "base/array.h"
#include "base/str.h"
#include "core/rounds/round.h"
#include "guarded.h"
#include "io/clock.h"
#include "io/polls/traffic_request.h"
#include "request.h"

/* A poll waits behind the open requests. */
enum { OPEN_MAX = 32, OPEN_SUBJECTS_MAX = 400 };

/* The subjects of one broker: those before `answered` are done, those before `sent` are open. */
struct step_lane {
	int32_t broker;
	const struct traffic_subject *answered, *sent, *end;
	uint32_t n_open; /* on the link */
	mono_ms heard;   /* the broker's time to answer counts from here */
	bool was_over_quota;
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
	struct event *ev = event_traffic(first->kind, first->broker, why, kc->now, clock_wall());

	ev->know = (uint8_t)know;
	kclient_emit(kc, ev);
}

/* The answers to open requests still arrive, but only on the connection that sent them. */
static void give_up(struct kclient *kc, struct step_lane *lane, const char *why)
{
	struct klink *ln = klink_find(kc, lane->broker);

	if (ln && ln->state == LINK_UP)
		ln->n_abandoned += lane->n_open;
	guarded_withdraw(kc->guard, lane->broker);
	report(kc, lane->answered, KNOW_UNREADABLE, why);
	lane->answered = lane->sent = lane->end;
	lane->n_open = 0;
}

/* A broker answers in the order of the requests. */
static void on_answer(void *ctx, const struct kconn_answer *an)
{
	struct klink *ln = ctx;
	struct kclient *kc = ln->kc;
	struct step_lane *lane = lane_of(kc, ln->id);
	struct err err = { 0 };

	ln->has_lost |= an->err != NULL;
	if (ln->n_abandoned > 0) {
		ln->n_abandoned--;
		if (!an->err)
			request_take_quota(kc, ln->id, an);
		return;
	}
	const struct traffic_subject *first = lane->answered;

	lane->n_open--;
	if (an->err) {
		give_up(kc, lane, err_unwrap(an->err->text));
		return;
	}
	struct event *ev = request_decode_traffic(kc, first, an, &err);

	lane->heard = ln->last_answer = kc->now;
	if (ev) {
		kclient_emit(kc, ev);
		lane->answered +=
			traffic_request_size(first, (size_t)(lane->end - first), an->version);
	} else {
		give_up(kc, lane, err.text);
	}
}

void steps_encode(struct kclient *kc, int32_t broker, struct kconn *conn, int16_t version)
{
	struct step_lane *lane = lane_of(kc, broker);
	const struct traffic_subject *first = lane->sent;
	size_t n = traffic_request_size(first, (size_t)(lane->end - first), version);

	traffic_encode(kconn_begin(conn, traffic_api(first->kind), version), version, first, n);
	lane->sent += n;
}

void steps_take_answer(struct kclient *kc, int32_t broker, struct event *ev)
{
	struct step_lane *lane = lane_of(kc, broker);

	kclient_emit(kc, ev);
	lane->answered = lane->sent;
	lane->heard = kc->now;
}

void steps_skip_kind(struct kclient *kc, int32_t broker, const char *why)
{
	struct step_lane *lane = lane_of(kc, broker);
	const struct traffic_subject *first = lane->answered;

	report(kc, first, KNOW_ABSENT, why);
	while (lane->answered < lane->end && lane->answered->kind == first->kind)
		lane->answered++;
	lane->sent = lane->answered;
	lane->heard = kc->now;
}

static bool is_guarded(const struct kclient *kc, const struct traffic_subject *subject)
{
	return traffic_needs_zookeeper(subject->kind) && !kc->is_kraft;
}

/* False: nothing more can be sent now. */
static bool send_next(struct klink *ln, struct step_lane *lane)
{
	const struct traffic_subject *first = lane->sent;
	enum wire_api api = traffic_api(first->kind);
	struct err err = { 0 };
	int16_t version;

	if (is_guarded(ln->kc, first) || is_guarded(ln->kc, lane->answered)) {
		if (lane->answered == first)
			guarded_offer(ln->kc->guard, first->kind, lane->broker);
		return false;
	}
	if (!kconn_choose(ln->conn, api, &version, &err)) {
		if (lane->n_open > 0)
			return false;
		steps_skip_kind(ln->kc, lane->broker, err_unwrap(err.text));
		return true;
	}
	steps_encode(ln->kc, lane->broker, ln->conn, version);
	if (!kconn_send(ln->conn, ln->kc->now, kclient_patience(ln->kc), on_answer, ln, &err)) {
		give_up(ln->kc, lane, err_unwrap(err.text));
		return false;
	}
	lane->n_open++;
	ln->is_ready = true;
	return true;
}

/* A batch command has said how long it waits. */
static dur_ms patience(const struct kclient *kc)
{
	return kc->opt.patience_ms > 0 ? kclient_patience(kc) : kc->times.silent;
}

/* Only a bootstrap server could have named the broker. */
static const char *why_no_link(const struct kclient *kc)
{
	for (size_t i = 0; i < kc->n_links; i++)
		if (kc->links[i]->id < 0 && kc->links[i]->state == LINK_FAILED)
			return klink_why(kc->links[i]);
	return "its address is unknown";
}

/* Over its quota, a client gets a new delay with each answer. */
static bool has_room(const struct step_lane *lane)
{
	uint32_t most = lane->was_over_quota ? 1 : OPEN_MAX;

	return lane->n_open < most && lane->sent - lane->answered < OPEN_SUBJECTS_MAX;
}

static void lane_turn(struct kclient *kc, struct step_lane *lane)
{
	struct klink *ln = klink_find(kc, lane->broker);
	dur_ms delay = schedule_quota_delay(kc->polls, lane->broker, kc->now);
	bool awaits_guard = ln && ln->state == LINK_UP && is_guarded(kc, lane->answered);
	char why[ERR_TEXT_MAX];

	lane->was_over_quota |= delay > 0;
	/* The guard has time limits of its own. */
	if (delay > 0 || awaits_guard)
		lane->heard.ms = kc->now.ms + delay;
	if (!ln || ln->state == LINK_FAILED || ln->is_silent) {
		give_up(kc, lane, ln ? klink_why(ln) : why_no_link(kc));
	} else if (ln->state != LINK_UP && lane->n_open > 0) {
		give_up(kc, lane, "the connection was lost");
	} else if (delay > patience(kc)) {
		str_printf(why, sizeof(why), "this client is over its quota. Try again in %s",
			UNITS_DUR(delay));
		give_up(kc, lane, why);
	} else if (mono_since(kc->now, lane->heard) >= patience(kc)) {
		str_printf(why, sizeof(why), "no answer within %s", UNITS_LIMIT(patience(kc)));
		give_up(kc, lane, why);
	}
	while (lane->sent < lane->end && ln->state == LINK_UP && delay == 0 && has_room(lane) &&
		send_next(ln, lane))
		continue;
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
	for (size_t i = 0; i < kc->n_lanes; i++)
		if (kc->lanes[i].answered < kc->lanes[i].end)
			kclient_wake_at(kc, (mono_ms){ kc->lanes[i].heard.ms + patience(kc) });
}
