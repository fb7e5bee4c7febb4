/* SPDX-License-Identifier: Apache-2.0 */
/* Passes the polls that are due to the sender, and their results to the schedule and the model. */
#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/metadata.h"
#include "core/settings/client_config.h"
#include "forwarded.h"
#include "guarded.h"
#include "io/clock.h"
#include "kclient_parts.h"
#include "sender.h"

static const char controller_moves[] = "the controller is moving to another broker";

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

static void report_failure(
	struct kclient *kc, enum poll_kind kind, int32_t broker, enum doubt doubt, const char *why)
{
	struct event *ev = request_failure(kc, read_of_poll(kind), broker, why);

	ev->doubt = (uint8_t)doubt;
	kclient_emit(kc, ev);
}

static void doubt_controller(
	struct kclient *kc, enum poll_kind kind, int32_t broker, const char *why)
{
	report_failure(kc, kind, broker, kc->opt.is_alone ? DOUBT_CONTROLLER : DOUBT_NONE, why);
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
		if (!((kinds & kc->opt.asks) >> k & 1) || !poll_name(k))
			continue;
		if (ln)
			report_failure(kc, k, ln->id, DOUBT_NONE, klink_why(ln));
		else if (poll_types[k]->read.target == READ_TO_ANY || kc->is_kraft)
			report_failure(kc, k, BROKER_NONE, DOUBT_NONE, best_why(kc, why));
		else
			tell_no_controller(kc, k);
	}
}

static bool awaits_connection(const struct kclient *kc)
{
	for (size_t i = 0; i < kc->n_links; i++)
		if (kc->links[i]->has_lost_probe)
			return true;
	return klinks_find_map(kc, LINK_MAP_PENDING);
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
	} else if (!kc->is_asked_told && !awaits_connection(kc)) {
		kc->is_asked_told = kc->had_first_round = true;
		kclient_emit(kc,
			event_of_broker(EV_BROKERS_ASKED, BROKER_NONE,
				was_reached ? NULL : best_why(kc, why), kc->now, clock_wall()));
	}
}

/* Metadata names the controller and the brokers. */
static void take_metadata(struct kclient *kc, const struct metadata_answer *ma, mono_ms asked)
{
	const struct metadata *md = &ma->md;

	kc->controller = md->controller >= 0 ? md->controller : BROKER_NONE;
	schedule_controller(kc->polls, kc->controller);
	if (!kc->cluster_id)
		kc->cluster_id = mem_strdup_or_null(md->cluster_id);
	if (!ma->is_all)
		return;
	kc->has_metadata = true;
	forwarded_take_metadata(kc->forwarded, md, asked);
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

/* BROKER_NONE: no broker in `md` advertises the link's address. */
static int32_t broker_at(const struct metadata *md, const struct klink *ln)
{
	for (uint32_t i = 0; i < md->n_brokers; i++) {
		const struct md_broker *mb = &md->brokers[i];

		if (mb->id >= 0 && mb->port == ln->port && str_same(mb->host, ln->host))
			return mb->id;
	}
	return BROKER_NONE;
}

static bool lacks_assigned_broker(const struct metadata *md)
{
	for (uint32_t i = 0; i < md->n_partitions; i++) {
		const struct md_partition *mp = &md->partitions[i];

		if (mp->leader >= 0 && mp->n_isr == mp->n_replicas)
			continue;
		for (uint32_t k = 0; k < mp->n_replicas; k++)
			if (!metadata_lists_broker(md, mp->replicas[k]))
				return true;
	}
	return false;
}

static void confirm_metadata(const struct klink *from, const struct metadata *md)
{
	struct kclient *kc = from->kc;
	int32_t id = from->id >= 0 ? from->id : broker_at(md, from);
	bool seeks_broker = kc->opt.judges && lacks_assigned_broker(md);

	schedule_source_metadata(kc->polls, id, md, kc->opt.judges, kc->now);
	for (size_t i = 0; i < kc->n_links; i++) {
		struct klink *ln = kc->links[i];

		if (ln->id >= 0)
			continue;
		ln->is_unlisted = seeks_broker && !ln->is_alias && broker_at(md, ln) == BROKER_NONE;
		schedule_unlisted(kc->polls, ln->id, ln->is_unlisted);
	}
}

/* The model ignores it, but a recording shows why kafops has believed a broker or hasn't. */
static void record_compared(struct kclient *kc, struct event *ev)
{
	ev->kind = EV_PEER_METADATA;
	if (kc->opt.keep_raw)
		kclient_emit(kc, ev);
	else
		event_free(&ev);
}

/* The model needs only the answer of a broker that the others don't list. */
static void take_peer_metadata(struct klink *ln, struct event *ev)
{
	struct kclient *kc = ln->kc;
	const struct metadata *md = &ev->u.metadata->md;

	if (ln->id >= 0) {
		bool is_own_cluster = str_same(md->cluster_id, kc->cluster_id);

		schedule_peer_metadata(kc->polls, ln->id, is_own_cluster ? md : NULL, kc->now);
		record_compared(kc, ev);
		return;
	}
	ev->id = broker_at(md, ln);
	ln->is_alias = ev->id == BROKER_NONE && md->n_brokers > 0;
	if (ev->id != BROKER_NONE && schedule_runs_unlisted(kc->polls, ln->id, kc->now))
		kclient_emit(kc, ev);
	else
		event_free(&ev);
}

/* The answer is malformed, or the broker isn't the controller. */
static void on_no_event(struct kask *as, const struct err *err)
{
	struct klink *ln = as->ln;
	struct kclient *kc = ln->kc;
	struct err named;

	if (err->code == ERR_NOT_FOUND) {
		if (!schedule_not_controller(kc->polls, as->kind, ln->id, kc->now))
			doubt_controller(kc, as->kind, ln->id, controller_moves);
		return;
	}
	named = *err;
	err_wrap(&named, "%s", kconn_name(ln->conn));
	log_put(LOG_WARN, "kclient", "%s", named.text);
	kasks_note(kc, &named);
	schedule_useless(kc->polls, as->kind, ln->id, kc->now);
	/* In the first round, another broker may give usable Metadata. */
	if (read_whole(read_of_poll(as->kind))->poll != POLL_METADATA ||
		(as->kind == POLL_METADATA && kc->has_metadata))
		report_failure(kc, as->kind, klink_broker(ln), DOUBT_NONE, err->text);
}

static void take_applied(const struct klink *ln, struct event *ev)
{
	struct kclient *kc = ln->kc;

	if (!schedule_applied(kc->polls, ln->id, ev->u.number, kc->now)) {
		event_free(&ev);
		return;
	}
	ev->quiet_since = schedule_quiet_since(kc->polls);
	ev->reached = schedule_first_report(kc->polls, ev->u.number, kc->now);
	ev->is_overtaken = schedule_is_overtaken(kc->polls, ev->u.number, kc->now);
	kclient_emit(kc, ev);
}

static void take_quorum(struct kclient *kc, const struct event *ev)
{
	mono_ms asked = { ev->seen.ms - ev->round_trip };

	if (ev->know == KNOW_PRESENT)
		schedule_quorum(kc->polls, quorum_least_offset(&ev->u.quorum), asked, kc->now);
	else
		schedule_quorum_failed(kc->polls);
}

/* An answer with a doubt is no refusal, so its poll keeps its pace. */
static void end_poll(
	struct kclient *kc, enum poll_kind kind, int32_t id, const struct event *ev, size_t bytes)
{
	bool is_refused = ev->know == KNOW_UNREADABLE && !ev->doubt;

	if (kind == POLL_REASSIGNING && ev->know == KNOW_PRESENT)
		schedule_listed_moves(kc->polls, ev->u.reassigning.n, kc->now);
	if (kind == POLL_QUORUM)
		take_quorum(kc, ev);
	schedule_answered(kc->polls, kind, id, bytes, is_refused, kc->now);
}

static void on_event(struct kask *as, struct event *ev, size_t bytes)
{
	struct klink *ln = as->ln;
	struct kclient *kc = ln->kc;
	bool is_refused = ev->know == KNOW_UNREADABLE;
	bool is_compared = as->kind == POLL_METADATA && !is_refused && kc->opt.is_alone &&
		(kc->opt.asks & ASK_METADATA);

	if (is_compared && ln->id >= 0 &&
		schedule_drop_if_old(kc->polls, ln->id, &ev->u.metadata->md, bytes, kc->now)) {
		log_put(LOG_INFO, "kclient", "%s: other brokers don't confirm its metadata",
			kconn_name(ln->conn));
		record_compared(kc, ev);
		return;
	}
	if (is_refused)
		log_put(LOG_WARN, "kclient", "%s: %s", kconn_name(ln->conn), ev->why);
	if (ev->kind == EV_METADATA && !is_refused)
		take_metadata(kc, ev->u.metadata, as->asked);
	end_poll(kc, as->kind, ln->id, ev, bytes);
	if (is_compared)
		confirm_metadata(ln, &ev->u.metadata->md);
	if (ev->kind == EV_PEER_METADATA && !is_refused)
		take_peer_metadata(ln, ev);
	else if (ev->kind == EV_METADATA && !(kc->opt.asks & ASK_METADATA))
		event_free(&ev); /* it only served to find the controller */
	else if (ev->kind == EV_APPLIED && !is_refused)
		take_applied(ln, ev);
	else
		kclient_emit(kc, ev);
}

void kasks_give_up_controller(struct klink *ln)
{
	schedule_answered(ln->kc->polls, POLL_REASSIGNING, ln->id, 0, true, ln->kc->now);
	ln->has_lost_probe = true;
}

void kasks_report_lost_probe(struct klink *ln)
{
	if (!ln->has_lost_probe)
		return;
	ln->has_lost_probe = false;
	doubt_controller(ln->kc, POLL_REASSIGNING, ln->id,
		ln->state == LINK_UP ? CONTROLLER_HANGS_TEXT : klink_why(ln));
}

/* The broker lacks the API, or its answer could be another broker's. Reported once a connection. */
static void on_unsupported(
	struct klink *ln, enum poll_kind kind, const struct err *err, const char *why)
{
	struct kclient *kc = ln->kc;
	bool is_told = ln->unsupported >> kind & 1;
	struct event *ev;

	ln->unsupported |= 1u << kind;
	if (poll_types[kind]->read.api == WIRE_METADATA) {
		kasks_note(kc, err);
		schedule_useless(kc->polls, kind, ln->id, kc->now);
		return;
	}
	kc->was_answered = true;
	schedule_answered(kc->polls, kind, ln->id, 0, true, kc->now);
	if (is_told)
		return;
	ev = request_failure(kc, read_of_poll(kind), klink_broker(ln),
		poll_types[kind]->is_optional ? NULL : why);
	if (poll_types[kind]->is_optional)
		ev->know = KNOW_ABSENT;
	kclient_emit(kc, ev);
}

/* kclient_links handles a lost connection. */
static void take_result(struct kask *as, struct call_result *result)
{
	if (result->ev)
		on_event(as, result->ev, result->bytes);
	else if (result->end == CALL_UNUSABLE)
		on_no_event(as, &result->err);
	else if (result->end == CALL_UNSUPPORTED)
		on_unsupported(as->ln, as->kind, &result->err, call_why(result));
}

static void take_link_result(
	struct kclient *kc, const struct read_call *call, struct call_result *result)
{
	struct kask *as = call->ctx;

	/* Rule L11. The poll was repeated after a silence, and the newer answer follows. */
	if (result->ev && call->sent.ms < as->asked.ms) {
		event_free(&result->ev);
		return;
	}
	bool has_answered = kasks_note_answer(as, result);

	if (has_answered && kc->opt.is_alone &&
		!schedule_is_open(kc->polls, as->kind, as->ln->id)) {
		event_free(&result->ev); /* another broker has taken over, and may be newer */
	} else if (result->end == CALL_FAILED) {
		log_put(LOG_WARN, "kclient", "%s", result->err.text);
		schedule_useless(kc->polls, as->kind, as->ln->id, kc->now);
	} else {
		take_result(as, result);
	}
}

/* `polls`: ASK_*. */
static void warn(struct kclient *kc, unsigned polls, const struct call_result *result)
{
	for (enum poll_kind kind = 0; kind < POLL_KINDS; kind++) {
		if (!(polls >> kind & 1))
			continue;
		log_put(LOG_WARN, "kclient", "%s: %s", read_whole(read_of_poll(kind))->name,
			result->err.text);
		report_failure(kc, kind, result->broker, result->doubt, result->err.text);
	}
}

static void take_guarded_result(
	struct kclient *kc, const struct read_call *call, struct call_result *result)
{
	enum poll_kind kind = call->row->poll;

	if (result->ev) {
		schedule_answered(kc->polls, kind, result->broker, result->bytes,
			result->ev->know == KNOW_UNREADABLE, kc->now);
		kclient_emit(kc, result->ev);
	} else if (result->end == CALL_OVERDUE) {
		warn(kc, schedule_overdue(kc->polls), result);
	} else if (result->end == CALL_NEEDLESS) {
		schedule_failed(kc->polls, kind, kc->now);
	} else if (result->end == CALL_FAILED) {
		schedule_failed(kc->polls, kind, kc->now);
		warn(kc, 1u << kind, result);
	} else if (result->err.code != ERR_NOT_FOUND) {
		schedule_useless(kc->polls, kind, result->broker, kc->now);
		warn(kc, 1u << kind, result);
	} else if (!schedule_not_controller(kc->polls, kind, result->broker, kc->now)) {
		report_failure(kc, kind, result->broker, result->doubt, controller_moves);
	}
}

/* The time in the controller's queue says nothing about the broker that has the request. */
static void take_forwarded_result(
	struct kclient *kc, const struct read_call *call, struct call_result *result)
{
	enum poll_kind kind = call->row->poll;
	struct klink *ln = klink_find(kc, call->broker);

	if (kc->is_kraft && result->ev) {
		end_poll(kc, kind, BROKER_NONE, result->ev, result->bytes);
		kclient_emit(kc, result->ev);
	} else if (kc->is_kraft) {
		result->broker = BROKER_NONE; /* it only passes the request on */
		if (kind == POLL_QUORUM)
			schedule_quorum_failed(kc->polls);
		schedule_answered(kc->polls, kind, BROKER_NONE, 0, !result->doubt, kc->now);
		warn(kc, 1u << kind, result);
	} else if (!ln || !schedule_is_open(kc->polls, kind, ln->id)) {
		event_free(&result->ev);
	} else if (result->end == CALL_FAILED) {
		schedule_answered(kc->polls, kind, ln->id, 0, false, kc->now);
		if (!str_same(result->err.text, CONTROLLER_HANGS_TEXT))
			schedule_unreached(kc->polls, kind);
		doubt_controller(kc, kind, ln->id, result->err.text);
	} else {
		take_result(&ln->asks[kind], result);
	}
}

/* Each request continues after the last subject of the request before it. */
static void choose_subjects(
	struct kclient *kc, const struct read_call *call, struct read_request *request)
{
	const struct poll_subjects *all = &kc->needs.subjects[call->row->poll];
	bool is_own = call->row->type->target == READ_TO_EACH;
	struct kask *as = call->ctx;
	size_t *next = as && is_own ? &as->next_subject : &kc->next_subject[call->row->poll];

	if (call->row->poll == POLL_PEER_METADATA && call->broker >= 0) {
		all = schedule_sample(kc->polls, call->broker);
		is_own = false;
	}
	request->subjects = kc->subjects;
	request->is_all = all == NULL;
	if (request->is_all)
		return;
	for (size_t i = 0; i < all->n && request->n < POLL_SUBJECTS_MAX; i++) {
		*next %= all->n;
		const struct poll_subject *subject = &all->v[(*next)++];

		if (!is_own || subject->broker == request->broker)
			kc->subjects[request->n++] =
				(struct traffic_subject){ .name = subject->topic,
					.partition = subject->partition };
	}
	if (request->n < POLL_SUBJECTS_MAX)
		*next = 0;
}

static bool lacks_subjects(const struct kclient *kc, const struct read_call *call)
{
	enum poll_kind kind = call->row->poll;

	return poll_types[kind]->when != POLL_ALWAYS && kc->needs.subjects[kind].n == 0;
}

static const struct read_caller callers[] = {
	[VIA_LINK] = { choose_subjects, lacks_subjects, take_link_result },
	[VIA_GUARD] = { choose_subjects, lacks_subjects, take_guarded_result },
	[VIA_FORWARDING] = { choose_subjects, lacks_subjects, take_forwarded_result },
};

static void ask(struct kclient *kc, enum poll_kind kind, int32_t id)
{
	struct read_call call = { .row = read_of_poll(kind), .broker = id };
	enum read_route route = sender_route(kc, call.row);

	call.caller = &callers[route];
	if (route == VIA_LINK)
		call.ctx = kasks_open(&klink_find(kc, id)->asks[kind]);
	sender_send(kc, &call);
}

void kasks_send(struct kclient *kc)
{
	enum poll_kind kind;
	int32_t id;

	while (schedule_next(kc->polls, kc->now, &kind, &id))
		ask(kc, kind, id);
	kasks_send_pings(kc);
}
