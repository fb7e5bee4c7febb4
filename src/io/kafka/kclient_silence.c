/* SPDX-License-Identifier: Apache-2.0 */
/* Times the answers of each broker, sends pings, and decides when a broker is silent. */
#include "base/log.h"
#include "kclient_parts.h"
#include "sender.h"

enum { SILENT_TIMES_LAST = 3 };

/* Answers come in the order of the requests: the broker is working on the oldest. */
static const struct kask *oldest_out(const struct klink *ln)
{
	const struct kask *oldest = NULL;

	if (ln->ping.is_out)
		return &ln->ping; /* it is sent only while no poll is open */
	for (int k = 0; k < POLL_KINDS; k++)
		if (ln->asks[k].is_out && (!oldest || ln->asks[k].asked.ms < oldest->asked.ms))
			oldest = &ln->asks[k];
	return oldest;
}

bool kasks_is_held_by_controller(const struct klink *ln)
{
	dur_ms handshake = mono_since(ln->up_at, ln->listened);
	dur_ms waited = mono_since(ln->kc->now, mono_latest(ln->up_at, ln->last_answer));

	if (oldest_out(ln) != &ln->asks[POLL_REASSIGNING] || kconn_is_hearing(ln->conn))
		return false;
	return waited > dur_longer(handshake, ln->latency) * SILENT_TIMES_LAST;
}

static bool is_about_broker(enum poll_kind kind)
{
	return poll_types[kind]->read.target == READ_TO_EACH && kind != POLL_PEER_METADATA;
}

/* -1: unknown. A broker's first answer about itself may take any time, such as many log dirs. */
static dur_ms expected(const struct klink *ln, const struct kask *as)
{
	const dur_ms *took = ln->kc->took;

	if (as == &ln->ping)
		return 0;
	if (is_about_broker(as->kind))
		return as->took;
	if (took[as->kind] < 0) /* a part of Metadata takes no longer than the whole */
		return took[read_whole(read_of_poll(as->kind))->poll];
	return dur_longer(as->took, took[as->kind]);
}

static dur_ms silence_limit(const struct klink *ln, const struct kask *as)
{
	return dur_longer(expected(ln, as) * SILENT_TIMES_LAST, ln->kc->times.silent);
}

/* Rule L12. Other brokers take the polls before kafops reports the silence. */
static dur_ms next_limit(const struct klink *ln, const struct kask *as)
{
	dur_ms late = poll_types[as->kind]->late;
	bool may_be_late = late && as != &ln->ping && !kconn_is_hearing(ln->conn);

	if (!may_be_late || ln->answering == ANSWERS_LATE)
		return silence_limit(ln, as);
	return dur_longer(expected(ln, as) * SILENT_TIMES_LAST, late);
}

static bool is_console(const struct kclient *kc)
{
	return !kc->opt.once && kc->opt.patience_ms == 0;
}

/* Other brokers work. A login doesn't count, because it may wait for a token or a KDC. */
static bool awaits_handshake(const struct klink *ln)
{
	if (ln->state != LINK_CONNECTING || ln->id < 0 || ln->err.code != ERR_NONE)
		return false;
	return is_console(ln->kc) && ln->kc->first_report.ms && kconn_step(ln->conn) < STEP_LOGIN;
}

mono_ms kasks_too_slow_at(const struct klink *ln)
{
	const struct kclient *kc = ln->kc;
	/* A little longer than the limit of one request, which gives the better message. */
	dur_ms limit =
		kclient_patience(kc) * 11 / 10 + dur_longer(ln->asks[POLL_PEER_METADATA].took, 0);

	if (kc->opt.patience_ms == 0 || kc->had_first_round || !kc->first_report.ms ||
		ln->state != LINK_UP || kconn_is_hearing(ln->conn))
		return (mono_ms){ 0 };
	/* A broker that keeps answering is slow, not silent. */
	mono_ms from = mono_latest(mono_latest(kc->first_report, ln->listened), ln->last_answer);

	for (int k = 0; k < POLL_KINDS; k++)
		if (ln->asks[k].is_out && ln->asks[k].took < 0 && is_about_broker(k))
			return (mono_ms){ from.ms + limit };
	return (mono_ms){ 0 };
}

mono_ms kasks_silent_at(const struct klink *ln)
{
	bool is_awaited = ln->state == LINK_UP && ln->answering != ANSWERS_NOT;
	const struct kask *as = is_awaited ? oldest_out(ln) : NULL;
	mono_ms from;

	if (awaits_handshake(ln)) {
		from = mono_latest(ln->listened, ln->kc->first_report);
		return (mono_ms){ from.ms + ln->kc->times.silent };
	}
	/* Rule L3. */
	if (!as || expected(ln, as) < 0)
		return (mono_ms){ 0 };
	from = mono_latest(mono_latest(as->asked, kconn_heard(ln->conn)), ln->listened);
	return (mono_ms){ from.ms + next_limit(ln, as) };
}

/* Rule L9. */
bool kasks_is_behind_answer(const struct kclient *kc, mono_ms sent, mono_ms since)
{
	for (size_t i = 0; i < kc->n_arriving; i++) {
		const struct arriving *other = &kc->arriving[i];

		if (other->requested.ms <= sent.ms && other->heard.ms > since.ms)
			return true;
	}
	return false;
}

static bool is_behind_answer(const struct klink *ln)
{
	mono_ms since = mono_latest(ln->listened, kconn_heard(ln->conn));

	return kasks_is_behind_answer(ln->kc, kconn_requested_at(ln->conn), since);
}

/* Rule L1. */
void kasks_note_silence(struct klink *ln)
{
	mono_ms at = kasks_silent_at(ln), now = ln->kc->now;
	const struct kask *as;

	if (!at.ms || now.ms < at.ms)
		return;
	/* Rule L2. kafops couldn't listen, so the broker gets the same time again. */
	if (has_overslept(mono_since(now, at)) || is_behind_answer(ln)) {
		ln->listened = now;
		return;
	}
	as = oldest_out(ln);
	if (as && next_limit(ln, as) < silence_limit(ln, as)) {
		ln->answering = ANSWERS_LATE;
		schedule_silent(ln->kc->polls, ln->id, true, now);
		return;
	}
	err_init(&ln->err);
	ln->is_err_own = false;
	if (!as) {
		err_set(&ln->err, ERR_TIMEOUT, "not connected within %s",
			UNITS_LIMIT(ln->kc->times.silent));
		schedule_silent(ln->kc->polls, ln->id, true, now);
		klink_tell(ln);
		return;
	}
	err_set(&ln->err, ERR_TIMEOUT, "no answer to %s within %s",
		wire_api_get(poll_types[as->kind]->read.api)->name,
		silence_limit(ln, as) < 1000 ? UNITS_LIMIT(silence_limit(ln, as))
					     : UNITS_DUR(silence_limit(ln, as)));
	log_put(LOG_WARN, "kclient", "%s: %s", kconn_name(ln->conn), ln->err.text);
	ln->answering = ANSWERS_NOT;
	schedule_silent(ln->kc->polls, ln->id, true, now);
	klink_tell(ln);
}

mono_ms kasks_bypass_at(const struct klink *ln)
{
	bool is_behind_round = ln->calls.n > 0 && ln->calls.v[0].row->event == EV_TRAFFIC;
	mono_ms at = kasks_silent_at(ln);

	if (!is_behind_round || !at.ms || ln->state != LINK_UP)
		return (mono_ms){ 0 };
	return (mono_ms){ at.ms - next_limit(ln, oldest_out(ln)) / 2 };
}

static void take_bypass_result(
	struct kclient *kc, const struct read_call *call, struct call_result *result)
{
	struct klink *ln = call->ctx;

	event_free(&result->ev);
	if (result->end == CALL_ANSWERED)
		ln->listened = kc->now;
}

void kasks_bypass(struct klink *ln)
{
	static const struct read_caller caller = { .take_result = take_bypass_result };
	struct read_call call = {
		.row = read_of_poll(POLL_APPLIED), .broker = ln->id, .caller = &caller, .ctx = ln
	};
	mono_ms at = kasks_bypass_at(ln);

	if (!at.ms || ln->kc->now.ms < at.ms || !remote_connect(ln))
		return;
	if (remote_is_ready(ln) && ln->remote.calls.n == 0)
		remote_send(ln, call);
}

/* Rule L10. */
void kasks_end_silence(struct klink *ln)
{
	if (ln->answering == ANSWERS_IN_TIME)
		return;
	if (ln->answering == ANSWERS_NOT)
		log_put(LOG_INFO, "kclient", "%s: answers again", kconn_name(ln->conn));
	ln->answering = ANSWERS_IN_TIME;
	ln->listened = ln->kc->now;
	err_init(&ln->err);
	schedule_silent(ln->kc->polls, ln->id, false, ln->kc->now);
	klink_tell(ln);
}

struct kask *kasks_open(struct kask *as)
{
	as->asked = as->ln->kc->now;
	as->is_out = true;
	return as;
}

/* Rule L1. Silence counts from the last byte, so the wait behind other requests is left out. */
static dur_ms own_time(const struct klink *ln, const struct kask *as)
{
	const struct kclient *kc = ln->kc;
	dur_ms round_trip = ln->latency;

	for (size_t i = 0; i < kc->n_links; i++)
		if (kc->links[i]->state == LINK_UP)
			round_trip = dur_sooner(round_trip, kc->links[i]->latency);
	return dur_longer(
		mono_since(kc->now, mono_latest(as->asked, ln->answer_before)), round_trip);
}

bool kasks_note_answer(struct kask *as, const struct call_result *result)
{
	struct klink *ln = as->ln;
	struct kclient *kc = ln->kc;
	dur_ms before = ln->latency;

	as->is_out = false;
	if (as->kind == POLL_APPLIED)
		ln->applied_asked = as->asked;
	if (as->kind == POLL_APPLIED && result->ev && result->ev->know == KNOW_PRESENT)
		schedule_offset(kc->polls, ln->id, result->ev->u.number, kc->now);
	if (result->end != CALL_ANSWERED && result->end != CALL_UNUSABLE)
		return false;
	kc->was_answered = true;
	ln->latency = mono_since(kc->now, as->asked);
	as->took = own_time(ln, as);
	if (as != &ln->ping)
		kc->took[as->kind] = as->took;
	if (!kc->first_report.ms && is_about_broker(as->kind))
		kc->first_report = kc->now;
	bool has_other_speed = (before < LINK_FAST_MS) != (ln->latency < LINK_FAST_MS) ||
		(before < LINK_SLOW_MS) != (ln->latency < LINK_SLOW_MS);
	bool is_due = as != &ln->ping && mono_since(kc->now, ln->told_at) >= kc->times.tell;

	if (before < 0 || has_other_speed || is_due)
		klink_tell(ln);
	return true;
}

static void take_ping_result(
	struct kclient *kc, const struct read_call *call, struct call_result *result)
{
	kasks_note_answer(call->ctx, result);
	event_free(&result->ev);
}

void kasks_ping(struct klink *ln)
{
	static const struct read_caller caller = { .take_result = take_ping_result };
	struct read_call call = {
		.row = read_of_poll(POLL_APPLIED), .broker = ln->id, .caller = &caller
	};

	if (ln->state != LINK_UP || oldest_out(ln))
		return;
	call.ctx = kasks_open(&ln->ping);
	sender_send(ln->kc, &call);
}

/* Most brokers get a poll only every 30 s. All pings go out together, to wake the thread once. */
void kasks_send_pings(struct kclient *kc)
{
	if (!is_console(kc) || kc->needs.is_idle || kc->times.ping == 0) {
		kc->next_ping.ms = 0;
		return;
	}
	if (kc->now.ms < kc->next_ping.ms)
		return;
	for (size_t i = 0; kc->next_ping.ms && i < kc->n_links; i++)
		kasks_ping(kc->links[i]);
	kc->next_ping.ms = kc->now.ms + kc->times.ping;
}
