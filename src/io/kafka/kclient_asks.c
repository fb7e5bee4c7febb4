/* SPDX-License-Identifier: Apache-2.0 */
/* Sends the polls that are due, and turns their answers and failures into events. */
#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/change/address_map.h"
#include "core/cluster/metadata.h"
#include "core/settings/client_config.h"
#include "forwarded.h"
#include "guarded.h"
#include "io/clock.h"
#include "kclient_parts.h"
#include "request.h"

enum { SILENT_TIMES_LAST = 3, SILENT_LATE_MS = 1000 };

/* A refusal explains most, then a wrong protocol, and an unreachable address least. */
static int help_of(enum err_code code)
{
	return code == ERR_REFUSED                                                   ? 4
		: code == ERR_FORMAT || code == ERR_UNSUPPORTED || code == ERR_LIMIT ? 3
		: code == ERR_NONE                                                   ? 0
		: code == ERR_NET                                                    ? 1
										     : 2;
}

void kasks_note(struct kclient *kc, const struct err *err)
{
	if (help_of(err->code) > help_of(kc->best.code))
		kc->best = *err;
}

static void doubt_controller(
	struct kclient *kc, enum poll_kind kind, int32_t broker, const char *why)
{
	request_fail(kc, kind, broker, kc->opt.is_alone ? DOUBT_CONTROLLER : DOUBT_NONE, why);
}

static void tell_no_controller(struct kclient *kc, enum poll_kind kind)
{
	const struct klink *ln = klink_find(kc, kc->controller);
	char why[ERR_TEXT_MAX];

	if (ln)
		str_printf(why, sizeof(why), "%s", klink_why(ln));
	else if (!kc->has_metadata)
		str_printf(why, sizeof(why), "no broker reports which broker is the controller");
	else if (kc->controller == BROKER_NONE)
		str_printf(why, sizeof(why), "the brokers report no controller");
	else
		str_printf(why, sizeof(why), "the controller is broker %d, which is not registered",
			(int)kc->controller);
	doubt_controller(kc, kind, kc->controller, why);
}

/* Without an error, no connection was tried: the needs omit brokers without a usable listener. */
static const char *best_why(const struct kclient *kc, char out[ERR_TEXT_MAX])
{
	const char *why = kc->best.code != ERR_NONE ? kc->best.text : kc->needs.why_no_brokers;

	if (why)
		return why;
	str_printf(out, ERR_TEXT_MAX,
		"no broker is registered with a listener for security.protocol %s, and no "
		"bootstrap server is given",
		client_protocol_name(kc->opt.config->protocol));
	return out;
}

void kasks_give_up(struct kclient *kc, const struct klink *ln, unsigned kinds)
{
	char why[ERR_TEXT_MAX];

	for (enum poll_kind k = 0; k < POLL_KINDS; k++) {
		if (!((kinds & kc->opt.asks) >> k & 1) || poll_whole(k) != k)
			continue;
		if (ln)
			request_fail(kc, k, ln->id, DOUBT_NONE, klink_why(ln));
		else if (poll_types[k]->target == POLL_TO_ANY || kc->is_kraft)
			request_fail(kc, k, BROKER_NONE, DOUBT_NONE, best_why(kc, why));
		else
			tell_no_controller(kc, k);
	}
}

void kasks_settle(struct kclient *kc)
{
	/* A bootstrap server whose Metadata is unusable doesn't count. */
	bool was_reached = kc->was_answered && (kc->has_metadata || kc->needs.brokers.n > 0);
	char why[ERR_TEXT_MAX];

	if ((kc->opt.awaits_brokers && !kc->needs.has_brokers) ||
		(kc->opt.awaits_subjects && kc->opt.once && !kc->needs.has_subjects &&
			(kc->opt.awaits_brokers || kc->has_metadata)))
		return;
	kasks_give_up(kc, NULL, schedule_give_up(kc->polls));
	if (!schedule_is_first_over(kc->polls)) {
		kc->is_asked_told = false;
	} else if (!kc->is_asked_told && !klinks_find_map(kc, LINK_MAP_PENDING)) {
		kc->is_asked_told = kc->had_first_round = true;
		kclient_emit(kc,
			event_of_broker(EV_BROKERS_ASKED, BROKER_NONE,
				was_reached ? NULL : best_why(kc, why), kc->now, clock_wall()));
	}
}

/* Metadata names the controller and the brokers. */
static void take_metadata(struct kclient *kc, const struct metadata_answer *ma)
{
	const struct metadata *md = &ma->md;

	kc->controller = md->controller >= 0 ? md->controller : BROKER_NONE;
	schedule_controller(kc->polls, kc->controller);
	if (!kc->cluster_id)
		kc->cluster_id = mem_strdup_or_null(md->cluster_id);
	if (!ma->is_all)
		return;
	kc->has_metadata = true;
	if (kc->opt.judges_only)
		schedule_omit_settings(kc->polls, md);
	if (!kc->is_kraft)
		guarded_take_metadata(kc->guard, md);
	if (kc->needs.brokers.n > 0 || md->n_brokers == 0)
		return;
	address_list_clear(&kc->told);
	for (uint32_t i = 0; i < md->n_brokers; i++)
		if (md->brokers[i].id >= 0)
			address_list_add(&kc->told, md->brokers[i].id, md->brokers[i].host,
				md->brokers[i].port);
	kc->is_list_new = true;
}

/* The answer is malformed, or the broker isn't the controller. */
static void on_no_event(struct kask *as, const struct err *err)
{
	struct klink *ln = as->ln;
	struct kclient *kc = ln->kc;
	struct err named;

	if (err->code == ERR_NOT_FOUND) {
		if (!schedule_not_controller(kc->polls, as->kind, ln->id, kc->now))
			doubt_controller(
				kc, as->kind, ln->id, "the controller is moving to another broker");
		return;
	}
	named = *err;
	err_wrap(&named, "%s", kconn_name(ln->conn));
	log_put(LOG_WARN, "kclient", "%s", named.text);
	kasks_note(kc, &named);
	schedule_useless(kc->polls, as->kind, ln->id, kc->now);
	/* In the first round, another broker may give usable Metadata. */
	if (poll_whole(as->kind) != POLL_METADATA ||
		(as->kind == POLL_METADATA && kc->has_metadata))
		request_fail(kc, as->kind, klink_broker(ln), DOUBT_NONE, err->text);
}

static void on_event(struct kask *as, struct event *ev, size_t bytes)
{
	struct klink *ln = as->ln;
	struct kclient *kc = ln->kc;
	bool is_refused = ev->know == KNOW_UNREADABLE;

	if (is_refused)
		log_put(LOG_WARN, "kclient", "%s: %s", kconn_name(ln->conn), ev->why);
	if (ev->kind == EV_METADATA && !is_refused)
		take_metadata(kc, ev->u.metadata);
	schedule_answered(kc->polls, as->kind, ln->id, bytes, is_refused, kc->now);
	if (ev->kind == EV_METADATA && !(kc->opt.asks & ASK_METADATA))
		event_free(&ev); /* it only served to find the controller */
	else if (ev->kind == EV_APPLIED && !is_refused &&
		!schedule_applied(kc->polls, ln->id, ev->u.number, kc->now))
		event_free(&ev);
	else
		kclient_emit(kc, ev);
}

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

/* -1: unknown. A broker's first answer about itself may take any time, such as many log dirs. */
static dur_ms expected(const struct klink *ln, const struct kask *as)
{
	bool is_own = poll_types[as->kind]->target == POLL_TO_EACH;

	if (as == &ln->ping)
		return 0;
	return is_own || as->took > ln->kc->took[as->kind] ? as->took : ln->kc->took[as->kind];
}

static dur_ms silence_limit(const struct klink *ln, const struct kask *as)
{
	dur_ms own = as == &ln->ping ? 0 : poll_types[as->kind]->silent;

	return dur_longer(expected(ln, as) * SILENT_TIMES_LAST, own ? own : ln->kc->times.silent);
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
	dur_ms limit = kclient_patience(kc) * 11 / 10;

	if (kc->opt.patience_ms == 0 || kc->had_first_round || !kc->first_report.ms ||
		ln->state != LINK_UP || kconn_is_hearing(ln->conn))
		return (mono_ms){ 0 };
	for (int k = 0; k < POLL_KINDS; k++)
		if (ln->asks[k].is_out && ln->asks[k].took < 0 &&
			poll_types[k]->target == POLL_TO_EACH)
			return (mono_ms){ mono_latest(kc->first_report, ln->listened).ms + limit };
	return (mono_ms){ 0 };
}

mono_ms kasks_silent_at(const struct klink *ln)
{
	const struct kask *as = ln->is_silent || ln->state != LINK_UP ? NULL : oldest_out(ln);
	mono_ms from;

	if (awaits_handshake(ln)) {
		from = mono_latest(ln->listened, ln->kc->first_report);
		return (mono_ms){ from.ms + ln->kc->times.silent };
	}
	if (!as || expected(ln, as) < 0 || kconn_is_hearing(ln->conn))
		return (mono_ms){ 0 };
	from = mono_latest(mono_latest(as->asked, ln->last_answer), ln->listened);
	return (mono_ms){ from.ms + silence_limit(ln, as) };
}

void kasks_note_silence(struct klink *ln)
{
	mono_ms at = kasks_silent_at(ln), now = ln->kc->now;
	const struct kask *as;

	if (!at.ms || now.ms < at.ms)
		return;
	/* kafops itself was stopped or asleep, so the broker gets the same time again. */
	if (mono_since(now, at) > SILENT_LATE_MS) {
		ln->listened = now;
		return;
	}
	as = oldest_out(ln);
	err_init(&ln->err);
	ln->is_err_own = false;
	if (!as) {
		err_set(&ln->err, ERR_TIMEOUT, "not connected within %s",
			UNITS_LIMIT(ln->kc->times.silent));
		klink_tell(ln);
		return;
	}
	err_set(&ln->err, ERR_TIMEOUT, "no answer to %s within %s",
		wire_api_get(poll_types[as->kind]->api)->name,
		silence_limit(ln, as) < 1000 ? UNITS_LIMIT(silence_limit(ln, as))
					     : UNITS_DUR(silence_limit(ln, as)));
	log_put(LOG_WARN, "kclient", "%s: %s", kconn_name(ln->conn), ln->err.text);
	ln->is_silent = true;
	schedule_silent(ln->kc->polls, ln->id, true, now);
	klink_tell(ln);
}

/* True: the broker was silent, or its speed has changed, so the model needs a report. */
static bool note_latency(const struct kask *as)
{
	struct klink *ln = as->ln;
	bool was_silent = ln->is_silent;
	dur_ms before = ln->latency;

	ln->is_silent = false;
	if (was_silent) {
		log_put(LOG_INFO, "kclient", "%s: answers again", kconn_name(ln->conn));
		err_init(&ln->err);
		schedule_silent(ln->kc->polls, ln->id, false, ln->kc->now);
	}
	ln->kc->was_answered = true;
	ln->latency = mono_since(ln->kc->now, as->asked);
	ln->last_answer = ln->kc->now;
	return was_silent || before < 0 ||
		(before < LINK_FAST_MS) != (ln->latency < LINK_FAST_MS) ||
		(before < LINK_SLOW_MS) != (ln->latency < LINK_SLOW_MS);
}

static void note_answer(struct kask *as)
{
	struct kclient *kc = as->ln->kc;

	as->took = kc->took[as->kind] = mono_since(kc->now, as->asked);
	if (!kc->first_report.ms && poll_types[as->kind]->target == POLL_TO_EACH)
		kc->first_report = kc->now;
	if (note_latency(as) || mono_since(kc->now, as->ln->told_at) >= kc->times.tell)
		klink_tell(as->ln);
}

static void on_ping(void *ctx, const struct kconn_answer *an)
{
	struct klink *ln = ctx;

	ln->ping.is_out = false;
	if (an->err)
		ln->has_lost = true;
	else if (note_latency(&ln->ping))
		klink_tell(ln);
}

static void on_answer(void *ctx, const struct kconn_answer *an)
{
	struct kask *as = ctx;
	struct err err = { 0 };
	struct event *ev;

	as->is_out = false;
	if (an->err) {
		as->ln->has_lost = true; /* kclient_links handles the lost connection */
		return;
	}
	ev = request_decode(as->ln->kc, as->kind, as->ln->id, as->asked, an, &err);
	note_answer(as);
	if (as->ln->kc->opt.is_alone && !schedule_is_open(as->ln->kc->polls, as->kind, as->ln->id))
		event_free(&ev); /* another broker has taken over, and may have a newer answer */
	else if (ev)
		on_event(as, ev, an->n);
	else
		on_no_event(as, &err);
}

/* The broker lacks the API, or its answer could be another broker's. Reported once a connection. */
static void on_unsupported(
	struct klink *ln, enum poll_kind kind, const struct err *err, const char *why)
{
	struct kclient *kc = ln->kc;
	bool is_told = ln->unsupported >> kind & 1;
	struct event *ev;

	ln->unsupported |= 1u << kind;
	if (poll_types[kind]->api == WIRE_METADATA) {
		kasks_note(kc, err);
		schedule_useless(kc->polls, kind, ln->id, kc->now);
		return;
	}
	kc->was_answered = true;
	schedule_answered(kc->polls, kind, ln->id, 0, true, kc->now);
	if (is_told)
		return;
	ev = event_of_broker(poll_event_kind(kind), klink_broker(ln),
		poll_types[kind]->is_optional ? NULL : why, kc->now, clock_wall());
	if (poll_types[kind]->is_optional)
		ev->know = KNOW_ABSENT;
	kclient_emit(kc, ev);
}

static void ask(struct klink *ln, enum poll_kind kind)
{
	struct kclient *kc = ln->kc;
	struct kask *as = &ln->asks[kind];
	bool is_own = poll_types[kind]->target == POLL_TO_EACH;
	int16_t version;
	struct err err = { 0 };

	if (poll_types[kind]->needs_checked_map && ln->map == LINK_MAP_UNCHECKED) {
		err_set(&err, ERR_REFUSED, MAP_UNCHECKED_TEXT, ln->id);
		on_unsupported(ln, kind, &err, err.text);
		return;
	}
	if (!request_choose(kc, ln->conn, poll_types[kind]->api, &version, &err)) {
		/* The event names the broker. */
		on_unsupported(ln, kind, &err, ln->id >= 0 ? err_unwrap(err.text) : err.text);
		return;
	}
	as->asked = kc->now;
	request_encode(kc, kind, ln->id, is_own ? &as->next_subject : &kc->next_subject[kind],
		ln->conn, version);
	if (!kconn_send(ln->conn, kc->now, kclient_patience(kc), on_answer, as, &err)) {
		log_put(LOG_WARN, "kclient", "%s", err.text);
		schedule_useless(kc->polls, kind, ln->id, kc->now);
	} else {
		as->is_out = true;
	}
	ln->is_ready = true;
}

static void ping(struct klink *ln)
{
	struct kclient *kc = ln->kc;
	struct err err = { 0 };
	int16_t version;

	if (ln->state != LINK_UP || oldest_out(ln) ||
		schedule_quota_delay(kc->polls, ln->id, kc->now) > 0 ||
		!request_choose(kc, ln->conn, WIRE_API_VERSIONS, &version, &err))
		return;
	request_encode(kc, ln->ping.kind, ln->id, &ln->ping.next_subject, ln->conn, version);
	ln->ping.asked = kc->now;
	ln->ping.is_out = kconn_send(ln->conn, kc->now, kclient_patience(kc), on_ping, ln, &err);
	ln->is_ready = true;
}

/* Most brokers get a poll only every 30 s. All pings go out together, to wake the thread once. */
static void send_pings(struct kclient *kc)
{
	if (!is_console(kc) || kc->needs.is_idle || kc->times.ping == 0) {
		kc->next_ping.ms = 0;
		return;
	}
	if (kc->now.ms < kc->next_ping.ms)
		return;
	for (size_t i = 0; kc->next_ping.ms && i < kc->n_links; i++)
		ping(kc->links[i]);
	kc->next_ping.ms = kc->now.ms + kc->times.ping;
}

void kasks_send(struct kclient *kc)
{
	enum poll_kind kind;
	int32_t id;

	if (schedule_report_late_offset(kc->polls, kc->now))
		request_fail(kc, POLL_APPLIED, BROKER_NONE, DOUBT_NONE, "no answer yet");
	while (schedule_next(kc->polls, kc->now, &kind, &id)) {
		if (id != BROKER_NONE)
			ask(klink_find(kc, id), kind);
		else if (kc->is_kraft)
			forwarded_begin(kc->forwarded, kind);
		else
			guarded_begin(kc->guard, kind);
	}
	send_pings(kc);
}
