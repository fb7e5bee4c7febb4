/* SPDX-License-Identifier: Apache-2.0 */
#include "steps.h"

#include "base/array.h"
#include "base/str.h"
#include "core/traffic/round.h"
#include "io/clock.h"
#include "io/polls/traffic_request.h"

/* A poll waits behind the open requests. */
enum { OPEN_MAX = 32, OPEN_SUBJECTS_MAX = 400 };

/* The subjects of one broker: those before `answered` are done, those before `sent` are open. */
struct step_lane {
	int32_t broker;
	const struct traffic_subject *answered, *sent, *end;
	uint32_t n_open;
	mono_ms heard;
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

/* KNOW_ABSENT: the broker works, but lacks the API. */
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
		return;
	}
	const struct traffic_subject *first = lane->answered;

	lane->n_open--;
	if (an->err) {
		give_up(kc, lane, err_unwrap(an->err->text));
		return;
	}
	lane->heard = ln->last_answer = kc->now = clock_mono();
	struct event *ev = event_traffic(first->kind, ln->id, NULL, kc->now, clock_wall());

	if (traffic_decode(ev, first, an->version, an->rd, kc->opt.keep_raw, &err)) {
		kclient_emit(kc, ev);
		lane->answered +=
			traffic_request_size(first, (size_t)(lane->end - first), an->version);
	} else {
		event_free(&ev);
		give_up(kc, lane, err.text);
	}
}

/* False: nothing more can be sent now. */
static bool send_next(struct klink *ln, struct step_lane *lane)
{
	const struct traffic_subject *first = lane->sent;
	enum wire_api api = traffic_api(first->kind);
	struct err err = { 0 };
	int16_t version;

	if (!kconn_choose(ln->conn, api, &version, &err)) {
		if (lane->n_open > 0)
			return false;
		report(ln->kc, first, KNOW_ABSENT, err_unwrap(err.text));
		while (lane->sent < lane->end && lane->sent->kind == first->kind)
			lane->answered = ++lane->sent;
		return true;
	}
	size_t n = traffic_request_size(first, (size_t)(lane->end - first), version);

	traffic_encode(kconn_begin(ln->conn, api, version), version, first, n);
	if (!kconn_send(ln->conn, ln->kc->now, kclient_patience(ln->kc), on_answer, ln, &err)) {
		give_up(ln->kc, lane, err_unwrap(err.text));
		return false;
	}
	lane->sent += n;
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

static void lane_turn(struct kclient *kc, struct step_lane *lane)
{
	struct klink *ln = klink_find(kc, lane->broker);
	char why[ERR_TEXT_MAX];

	if (!ln || ln->state == LINK_FAILED || ln->is_silent) {
		give_up(kc, lane, ln ? klink_why(ln) : why_no_link(kc));
	} else if (ln->state != LINK_UP && lane->n_open > 0) {
		give_up(kc, lane, "the connection was lost");
	} else if (mono_since(kc->now, lane->heard) >= patience(kc)) {
		str_printf(why, sizeof(why), "no answer within %s", UNITS_LIMIT(patience(kc)));
		give_up(kc, lane, why);
	}
	while (lane->sent < lane->end && ln->state == LINK_UP && lane->n_open < OPEN_MAX &&
		lane->sent - lane->answered < OPEN_SUBJECTS_MAX && send_next(ln, lane))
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
