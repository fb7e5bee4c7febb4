/* SPDX-License-Identifier: Apache-2.0 */
#include "guarded.h"

#include <poll.h>

#include "base/hash.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "io/clock.h"
#include "io/files/unanswered.h"
#include "io/net/net.h"
#include "io/polls/traffic_request.h"
#include "kclient_parts.h"
#include "kconn.h"
#include "request.h"
#include "steps.h"

enum { NOTE_RETRY_MS = 5, OVERDUE_CHECK_MS = 1000, EXIT_WAIT_MS = 500 };
static const dur_ms no_timeout = INT64_MAX / 4;

enum guarded_step {
	GUARDED_IDLE,
	GUARDED_CLAIMING, /* connecting, or waiting for the request of another process */
	GUARDED_SENT,
	GUARDED_OVERDUE
};

struct guarded {
	struct kclient *kc;
	char *cluster_id;
	uint64_t fingerprint;
	struct kconn *conn; /* to request.broker; NULL: none */
	enum guarded_step step;
	/* A poll and a request of a round can wait at the same time. They take turns. */
	bool has_poll, has_offer;
	enum poll_kind kind;
	struct traffic_subject offer, of_round;                /* only kind and broker */
	enum { FOR_POLL, FOR_ROUND, FOR_ENDED_ROUND } purpose; /* of the current or last request */
	struct unanswered_request request;
	int32_t controller; /* when the request was sent */
	mono_ms since;      /* of the request, or of the last look into the note */
	mono_ms due;        /* of the next step; {0}: it comes with the connection */
	bool must_clear;    /* the answer has come, but the note was locked */
	bool has_read_zookeeper;
	bool connects_early; /* with the first Metadata, before a poll is due */
};

struct guarded *guarded_new(struct kclient *kc)
{
	struct guarded *guard = mem_zalloc(sizeof(*guard));

	guard->kc = kc;
	guard->request.broker = BROKER_NONE;
	guard->connects_early = kc->opt.expects_configs;
	return guard;
}

/* Sums, because brokers list the same things in different orders. */
void guarded_take_metadata(struct guarded *guard, const struct metadata *md)
{
	int64_t brokers = 0, epochs = 0;

	for (uint32_t i = 0; i < md->n_brokers; i++)
		brokers += (int64_t)md->brokers[i].id + 1;
	for (uint32_t i = 0; i < md->n_topics; i++)
		for (uint32_t k = 0; k < md->topics[i].n_partitions; k++)
			epochs += (int64_t)md->topics[i].partitions[k].leader_epoch + 2;
	guard->fingerprint =
		hash_int(hash_int(hash_int(HASH_START, md->controller), brokers), epochs);
	mem_free(&guard->cluster_id);
	guard->cluster_id = mem_strdup_or_null(md->cluster_id);
	guard->request.cluster_id = guard->cluster_id;
}

static void enter(struct guarded *guard, enum guarded_step step, dur_ms wait)
{
	guard->step = step;
	guard->due = (mono_ms){ wait < 0 ? 0 : guard->kc->now.ms + wait };
}

static void report(struct guarded *guard, enum poll_kind kind, enum doubt doubt, const char *why)
{
	log_put(LOG_WARN, "kclient", "%s: %s", poll_name(poll_whole(kind)), why);
	request_fail(guard->kc, kind, guard->request.broker, doubt, why);
}

static enum wire_api current_api(const struct guarded *guard)
{
	if (guard->purpose == FOR_POLL)
		return poll_types[guard->kind]->api;
	return traffic_api(guard->of_round.kind);
}

static void end_poll(struct guarded *guard)
{
	guard->has_poll = false;
	enter(guard, GUARDED_IDLE, -1);
}

/* Ends the poll without an answer. */
static void skip(struct guarded *guard)
{
	schedule_failed(guard->kc->polls, guard->kind, guard->kc->now);
	end_poll(guard);
}

static void refuse_offer(struct guarded *guard, const char *why)
{
	log_put(LOG_WARN, "kclient", "%s: %s", traffic_kind_name(guard->offer.kind), why);
	steps_skip_kind(guard->kc, guard->offer.broker, why);
	guarded_withdraw(guard, guard->offer.broker);
}

static void fail(struct guarded *guard, enum doubt doubt, const char *why)
{
	if (guard->purpose == FOR_POLL) {
		report(guard, guard->kind, doubt, why);
		skip(guard);
		return;
	}
	if (guard->purpose == FOR_ROUND)
		refuse_offer(guard, why);
	enter(guard, GUARDED_IDLE, -1);
}

static void clear_note(struct guarded *guard)
{
	guard->must_clear = !unanswered_clear(&guard->request, guard->has_read_zookeeper);
}

static void take_round_answer(struct guarded *guard, const struct kconn_answer *answer)
{
	struct err err = { 0 };
	struct event *ev = request_decode_traffic(guard->kc, &guard->of_round, answer, &err);

	guard->has_read_zookeeper = ev && traffic_has_read_zookeeper(ev->u.traffic);
	clear_note(guard);
	enter(guard, GUARDED_IDLE, -1);
	if (guard->purpose == FOR_ENDED_ROUND) {
		event_free(&ev);
	} else if (ev) {
		guard->has_offer = false;
		steps_take_answer(guard->kc, guard->of_round.broker, ev);
	} else {
		refuse_offer(guard, err.text);
	}
}

static void take_poll_answer(struct guarded *guard, const struct kconn_answer *answer)
{
	struct kclient *kc = guard->kc;
	const struct poll_type *type = poll_types[guard->kind];
	int32_t broker = guard->request.broker;
	struct err err = { 0 };
	struct event *ev;

	ev = request_decode(kc, guard->kind, broker, guard->since, answer, &err);
	guard->has_read_zookeeper = ev && ev->know == KNOW_PRESENT && type->has_read_zookeeper &&
		type->has_read_zookeeper(ev);
	clear_note(guard);
	end_poll(guard);
	if (ev) {
		schedule_answered(kc->polls, guard->kind, broker, answer->n,
			ev->know == KNOW_UNREADABLE, kc->now);
		kclient_emit(kc, ev);
	} else if (err.code != ERR_NOT_FOUND) {
		schedule_useless(kc->polls, guard->kind, broker, kc->now);
		report(guard, guard->kind, DOUBT_NONE, err.text);
	} else if (!schedule_not_controller(kc->polls, guard->kind, broker, kc->now)) {
		report(guard, guard->kind, DOUBT_NONE,
			"the controller is moving to another broker");
	}
}

static void on_answer(void *ctx, const struct kconn_answer *answer)
{
	struct guarded *guard = ctx;

	if (answer->err)
		return; /* turn_connection gets the same error */
	if (guard->purpose == FOR_POLL)
		take_poll_answer(guard, answer);
	else
		take_round_answer(guard, answer);
}

static void send_request(struct guarded *guard, int16_t version)
{
	struct kclient *kc = guard->kc;
	struct err err = { 0 };

	if (guard->purpose == FOR_POLL)
		request_encode(kc, guard->kind, guard->request.broker,
			&kc->next_subject[guard->kind], guard->conn, version);
	else
		steps_encode(kc, guard->request.broker, guard->conn, version);
	guard->since = kc->now;
	guard->controller = kc->controller;
	if (kconn_send(guard->conn, kc->now, no_timeout, on_answer, guard, &err)) {
		enter(guard, GUARDED_SENT, kc->times.overdue);
		return;
	}
	fail(guard, DOUBT_NONE, err.text);
	guard->has_read_zookeeper = false;
	clear_note(guard);
}

static bool open_connection(struct guarded *guard, struct err *err)
{
	struct kclient *kc = guard->kc;
	const struct klink *link = klink_find(kc, guard->request.broker);
	struct kconn_where where = kclient_where(kc, link->id, link->host, link->port);

	kconn_free(&guard->conn);
	if (klogin_may_try(kc, link->id, err))
		guard->conn = kconn_new(&where, kc->now);
	return guard->conn != NULL;
}

/* Connects while the UI thread chooses the topics. The poll repeats a failure, and reports it. */
static void connect_early(struct guarded *guard)
{
	const struct klink *link = klink_find(guard->kc, guard->kc->controller);
	struct err err = { 0 };

	guard->connects_early = false;
	if (guard->step != GUARDED_IDLE || !link || guard->kc->is_kraft)
		return;
	guard->request.broker = link->id;
	open_connection(guard, &err);
}

/* The brokers that can answer: the connected one, the controller, the others. They may repeat. */
static size_t list_brokers(const struct guarded *guard, int32_t *ids)
{
	const struct kclient *kc = guard->kc;
	bool is_any = poll_types[guard->kind]->target == POLL_TO_ANY;
	size_t n = 0;

	if (guard->purpose != FOR_POLL) {
		ids[0] = guard->of_round.broker;
		return klink_find(kc, ids[0]) != NULL;
	}
	for (size_t i = 0; i < kc->n_links + 2; i++) {
		const struct klink *link = i >= 2
			? kc->links[i - 2]
			: klink_find(kc,
				  i == 0 && guard->conn ? guard->request.broker : kc->controller);

		if (link && link->id >= 0 && link->state != LINK_FAILED && !link->is_silent &&
			(is_any || link->id == kc->controller))
			ids[n++] = link->id;
	}
	return n;
}

static void fail_as_unsupported(struct guarded *guard, const char *why)
{
	if (guard->purpose != FOR_POLL) {
		fail(guard, DOUBT_NONE, err_unwrap(why));
		return;
	}
	schedule_useless(guard->kc->polls, guard->kind, guard->request.broker, guard->kc->now);
	report(guard, guard->kind, DOUBT_NONE, why);
	end_poll(guard);
}

static enum unanswered_verdict ask_note(const struct guarded *guard,
	struct unanswered_request *request, const int32_t *brokers, size_t n, struct err *err)
{
	enum unanswered_verdict verdict = unanswered_claim(request, brokers, n, err);

	if (verdict != UNANSWERED_FAILED || guard->kc->opt.is_alone)
		return verdict;
	/* A round has such a request only while kafops's own session shows that ZooKeeper works. */
	err_init(err);
	if (request->broker == brokers[0])
		return UNANSWERED_SEND;
	request->broker = brokers[0];
	return UNANSWERED_ELSEWHERE;
}

static void claim(struct guarded *guard, const int32_t *brokers, size_t n)
{
	struct kclient *kc = guard->kc;
	struct unanswered_request request = guard->request;
	struct err err = { 0 };
	int16_t version = 0;

	if (!guard->conn)
		request.broker = BROKER_NONE;
	else if (!kconn_choose(guard->conn, current_api(guard), &version, &err)) {
		fail_as_unsupported(guard, err.text);
		return;
	}
	request.sent = clock_wall();
	request.fingerprint = guard->fingerprint;
	switch (ask_note(guard, &request, brokers, n, &err)) {
	case UNANSWERED_SEND:
		guard->request = request;
		send_request(guard, version);
		break;
	case UNANSWERED_ELSEWHERE:
		guard->request = request;
		if (open_connection(guard, &err))
			enter(guard, GUARDED_CLAIMING, 0);
		else
			fail(guard, DOUBT_NONE, err.text);
		break;
	case UNANSWERED_WAIT:
		guard->since = kc->now;
		enter(guard, GUARDED_CLAIMING, NOTE_RETRY_MS);
		break;
	case UNANSWERED_LOCKED:
		enter(guard, GUARDED_CLAIMING, NOTE_RETRY_MS);
		if (mono_since(kc->now, guard->since) >= kclient_patience(kc))
			fail(guard, DOUBT_NONE, err.text);
		break;
	case UNANSWERED_OVERDUE:
		fail(guard, DOUBT_ZOOKEEPER, err.text);
		break;
	case UNANSWERED_FAILED:
		err_wrap(&err,
			"not queried, because kafops can't record the request in its state folder");
		fail(guard, DOUBT_NOT_SENT, err.text);
		break;
	}
}

static void try_to_send(struct guarded *guard)
{
	int32_t *brokers = mem_array(guard->kc->n_links + 2, sizeof(*brokers));
	size_t n = list_brokers(guard, brokers);
	bool is_poll = guard->purpose == FOR_POLL;
	bool needs_controller = is_poll && poll_types[guard->kind]->target != POLL_TO_ANY;
	dur_ms delay =
		schedule_quota_delay(guard->kc->polls, guard->request.broker, guard->kc->now);

	if (guard->conn && kconn_state(guard->conn) != KCONN_READY)
		enter(guard, GUARDED_CLAIMING, -1);
	else if (is_poll && poll_types[guard->kind]->when != POLL_ALWAYS &&
		guard->kc->needs.subjects[guard->kind].n == 0)
		skip(guard);
	else if (guard->conn && delay > 0)
		enter(guard, GUARDED_CLAIMING, delay);
	else if (n > 0)
		claim(guard, brokers, n);
	else
		fail(guard, DOUBT_NONE,
			needs_controller ? "no controller answers" : "no broker answers");
	mem_free(&brokers);
}

static void explain_overdue(const struct guarded *guard, char why[ERR_TEXT_MAX])
{
	str_printf(why, ERR_TEXT_MAX,
		"broker %d hasn't answered %s within %s. The broker needs ZooKeeper for that, so "
		"ZooKeeper may be down",
		(int)guard->request.broker, wire_api_get(current_api(guard))->name,
		UNITS_LIMIT(guard->kc->times.overdue));
}

static void report_overdue(struct guarded *guard)
{
	unsigned held = schedule_overdue(guard->kc->polls);
	char why[ERR_TEXT_MAX];

	explain_overdue(guard, why);
	for (enum poll_kind kind = 0; kind < POLL_KINDS; kind++)
		if (held >> kind & 1)
			report(guard, kind, DOUBT_ZOOKEEPER, why);
	enter(guard, GUARDED_OVERDUE, OVERDUE_CHECK_MS);
}

/* Each of these shows that ZooKeeper works, so only this broker or connection is stuck. */
static void check_overdue(struct guarded *guard)
{
	const struct kclient *kc = guard->kc;

	enter(guard, GUARDED_OVERDUE, OVERDUE_CHECK_MS);
	if (klink_find(kc, guard->request.broker) && kc->controller == guard->controller &&
		unanswered_is_open(&guard->request))
		return;
	kconn_free(&guard->conn);
	enter(guard, GUARDED_IDLE, -1); /* a poll begins again */
}

static void turn_connection(struct guarded *guard)
{
	bool is_awaited = guard->step != GUARDED_IDLE && kconn_state(guard->conn) != KCONN_READY;
	struct err err = { 0 };

	if (kconn_on_ready(guard->conn, guard->kc->now, &err)) {
		if (is_awaited && kconn_state(guard->conn) == KCONN_READY) {
			guard->since = guard->kc->now;
			enter(guard, GUARDED_CLAIMING, 0);
		}
		return;
	}
	klinks_take_failure(guard->kc, guard->conn, &err);
	kconn_free(&guard->conn);
	/* A request stays in the note, because its thread on the broker may still be blocked. */
	if (guard->step == GUARDED_OVERDUE)
		fail(guard, DOUBT_ZOOKEEPER, err.text);
	else if (guard->step == GUARDED_SENT || is_awaited)
		fail(guard, DOUBT_NONE, err.text);
}

void guarded_begin(struct guarded *guard, enum poll_kind kind)
{
	guard->kind = kind;
	guard->has_poll = true;
	if (guard->step == GUARDED_OVERDUE)
		report_overdue(guard);
}

void guarded_offer(struct guarded *guard, enum traffic_kind kind, int32_t broker)
{
	if (guard->has_offer)
		return;
	guard->has_offer = true;
	guard->offer = (struct traffic_subject){ .broker = broker, .kind = kind };
}

void guarded_withdraw(struct guarded *guard, int32_t broker)
{
	if (!guard->has_offer || guard->offer.broker != broker)
		return;
	guard->has_offer = false;
	kclient_wake(guard->kc); /* the step may have a request for another broker */
	if (guard->purpose != FOR_ROUND)
		return;
	guard->purpose = FOR_ENDED_ROUND;
	if (guard->step == GUARDED_CLAIMING) {
		kconn_free(&guard->conn);
		enter(guard, GUARDED_IDLE, -1);
	}
}

static bool can_begin(const struct guarded *guard)
{
	return guard->step == GUARDED_IDLE && (guard->has_poll || guard->has_offer);
}

/* A poll waits for an overdue answer, but a round must go on. */
static bool blocks_round(const struct guarded *guard)
{
	return guard->step == GUARDED_OVERDUE && guard->has_offer;
}

static void begin_next(struct guarded *guard)
{
	bool is_rounds_turn = !guard->has_poll || guard->purpose == FOR_POLL;

	guard->purpose = FOR_POLL;
	if (guard->has_offer && is_rounds_turn) {
		guard->purpose = FOR_ROUND;
		guard->of_round = guard->offer;
		if (guard->request.broker != guard->offer.broker)
			kconn_free(&guard->conn);
	}
	/* With ZooKeeper, a command may never request Metadata. */
	if (!guard->cluster_id)
		guard->cluster_id = mem_strdup_or_null(guard->kc->cluster_id);
	guard->request.cluster_id = guard->cluster_id;
	guard->since = guard->kc->now;
	enter(guard, GUARDED_CLAIMING, 0);
}

void guarded_turn(struct guarded *guard)
{
	char why[ERR_TEXT_MAX];

	if (guard->connects_early && guard->kc->has_metadata)
		connect_early(guard);
	if (guard->conn)
		turn_connection(guard);
	if (guard->must_clear)
		clear_note(guard);
	if (can_begin(guard))
		begin_next(guard);
	if (blocks_round(guard)) {
		explain_overdue(guard, why);
		refuse_offer(guard, why);
	}
	if (guard->must_clear || !guard->due.ms || guard->kc->now.ms < guard->due.ms)
		return;
	if (guard->step == GUARDED_CLAIMING)
		try_to_send(guard);
	else if (guard->step == GUARDED_SENT)
		report_overdue(guard);
	else
		check_overdue(guard);
}

void guarded_watch(const struct guarded *guard)
{
	struct kclient *kc = guard->kc;

	kclient_wake_at(
		kc, guard->must_clear ? (mono_ms){ kc->now.ms + NOTE_RETRY_MS } : guard->due);
	if (can_begin(guard) || blocks_round(guard))
		kclient_wake_at(kc, kc->now);
	kclient_watch(kc, guard->conn, NULL);
}

void guarded_free(struct guarded **pp)
{
	struct guarded *guard = *pp;
	mono_ms end = { clock_mono().ms + EXIT_WAIT_MS };

	while ((guard->step == GUARDED_SENT || guard->must_clear) && clock_mono().ms < end.ms) {
		struct pollfd fds[NET_FDS_MAX];

		poll(fds, guard->conn ? kconn_poll(guard->conn, fds) : 0, NOTE_RETRY_MS);
		guard->kc->now = clock_mono();
		if (guard->must_clear)
			clear_note(guard);
		else
			turn_connection(guard);
	}
	kconn_free(&guard->conn);
	mem_free(&guard->cluster_id);
	mem_free(pp);
}
