/* SPDX-License-Identifier: Apache-2.0 */
#include "guarded.h"

#include <poll.h>

#include "base/array.h"
#include "base/hash.h"
#include "base/mem.h"
#include "io/clock.h"
#include "io/files/unanswered.h"
#include "io/net/net.h"
#include "kclient_parts.h"

enum { NOTE_RETRY_MS = 5, OVERDUE_CHECK_MS = 1000, EXIT_WAIT_MS = 500 };
static const dur_ms no_timeout = INT64_MAX / 4;

enum guarded_step {
	GUARDED_IDLE,
	GUARDED_CLAIMING, /* connecting, or waiting for the request of another process */
	GUARDED_SENT,
	GUARDED_OVERDUE,
	GUARDED_LAST_WAIT /* it is overdue, although ZooKeeper works */
};

struct guarded {
	struct kclient *kc;
	char *cluster_id;
	uint64_t fingerprint;
	struct kconn *conn; /* to request.broker; NULL: none */
	enum guarded_step step;
	struct call_queue calls; /* the first one is in progress, unless the guard is idle */
	struct unanswered_request request;
	int32_t controller; /* when the request was sent */
	mono_ms since;      /* of the last look into the note */
	mono_ms due;        /* of the next step; {0}: it comes with the connection */
	dur_ms took;        /* the last answer */
	bool must_clear;    /* the answer has come, but the note was locked */
	bool has_read_zookeeper;
	bool connects_early; /* with the first Metadata, before a poll is due */
};

static bool is_unreachable(const void *ctx, int32_t broker)
{
	const struct klink *link = klink_find(ctx, broker);

	return link && link->state == LINK_FAILED;
}

struct guarded *guarded_new(struct kclient *kc)
{
	struct guarded *guard = mem_zalloc(sizeof(*guard));

	guard->kc = kc;
	guard->request.broker = BROKER_NONE;
	guard->request.is_unreachable = is_unreachable;
	guard->request.ctx = kc;
	guard->request.only_looks = kc->opt.only_looks;
	guard->request.started = clock_wall();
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

static void end_call(struct guarded *guard, struct call_result *result)
{
	struct read_call call = call_queue_pop(&guard->calls);

	enter(guard, GUARDED_IDLE, -1);
	call_report(guard->kc, &call, result);
}

static void fail(struct guarded *guard, enum doubt doubt, const char *why)
{
	struct call_result failure = {
		.end = CALL_FAILED, .broker = guard->request.broker, .doubt = doubt
	};

	err_set(&failure.err, ERR_NET, "%s", why);
	end_call(guard, &failure);
}

static void clear_note(struct guarded *guard)
{
	guard->must_clear = !unanswered_clear(&guard->request, guard->has_read_zookeeper);
}

static void on_answer(void *ctx, const struct kconn_answer *answer)
{
	struct guarded *guard = ctx;

	if (answer->err)
		return; /* turn_connection gets the same error */
	const struct read_call *call = &guard->calls.v[0];
	const struct read_type *type = call->row->type;
	struct call_result result = request_decode(guard->kc, call, guard->request.broker, answer);
	bool has_payload = result.ev && result.ev->know == KNOW_PRESENT;

	guard->has_read_zookeeper =
		has_payload && type->has_read_zookeeper && type->has_read_zookeeper(result.ev);
	guard->took = mono_since(guard->kc->now, call->sent);
	clear_note(guard);
	end_call(guard, &result);
}

static void send_request(struct guarded *guard, const struct request_channel *channel)
{
	struct kclient *kc = guard->kc;
	struct call_result failure;

	guard->controller = kc->controller;
	if (request_send(kc, &guard->calls.v[0], channel, &failure)) {
		enter(guard, GUARDED_SENT, kc->times.overdue);
		return;
	}
	end_call(guard, &failure);
	guard->has_read_zookeeper = false;
	clear_note(guard);
}

/* A call in progress fails if the login is held back. */
static void open_connection(struct guarded *guard)
{
	struct kclient *kc = guard->kc;
	const struct klink *link = klink_find(kc, guard->request.broker);
	struct kconn_where where = kclient_where(kc, link->id, link->host, link->port);
	struct err err = { 0 };

	kconn_free(&guard->conn);
	if (klogin_may_try(kc, link->id, &err))
		guard->conn = kconn_new(&where, kc->now);
	else if (guard->step != GUARDED_IDLE)
		fail(guard, DOUBT_NONE, err.text);
}

/* Connects while the UI thread chooses the topics. The poll repeats a failure, and reports it. */
static void connect_early(struct guarded *guard)
{
	const struct klink *link = klink_find(guard->kc, guard->kc->controller);

	guard->connects_early = false;
	if (guard->step != GUARDED_IDLE || !link || guard->kc->is_kraft)
		return;
	guard->request.broker = link->id;
	open_connection(guard);
}

/* The brokers that can answer: the connected one, the controller, the others. They may repeat. */
static size_t list_brokers(const struct guarded *guard, int32_t *ids)
{
	const struct kclient *kc = guard->kc;
	const struct read_call *call = &guard->calls.v[0];
	bool is_any = call->row->type->target == READ_TO_ANY;
	size_t n = 0;

	if (call->broker != BROKER_NONE) {
		ids[0] = call->broker;
		return klink_find(kc, ids[0]) != NULL;
	}
	for (size_t i = 0; i < kc->n_links + 2; i++) {
		const struct klink *link = i >= 2
			? kc->links[i - 2]
			: klink_find(kc,
				  i == 0 && guard->conn ? guard->request.broker : kc->controller);

		if (!link || link->id < 0 || link->state == LINK_FAILED)
			continue;
		if (link->answering == ANSWERS_IN_TIME && (is_any || link->id == kc->controller))
			ids[n++] = link->id;
	}
	return n;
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

/* After a slow answer, another kafops process may send first. */
static dur_ms yield_time(const struct guarded *guard)
{
	enum { SLOW_MS = 500, YIELD_MS = 100 };

	return guard->took >= SLOW_MS ? YIELD_MS : 0;
}

static void await_turn(struct guarded *guard, int32_t broker)
{
	guard->since = guard->kc->now;
	enter(guard, GUARDED_CLAIMING, NOTE_RETRY_MS + yield_time(guard));
	if (guard->conn)
		return;
	/* Without a connection, kafops would miss its turn. */
	guard->request.broker = broker;
	open_connection(guard);
}

static void claim(struct guarded *guard, const int32_t *brokers, size_t n)
{
	struct kclient *kc = guard->kc;
	struct unanswered_request request = guard->request;
	struct err err = { 0 };
	struct request_channel channel = { .conn = guard->conn,
		.broker = request.broker,
		.timeout = no_timeout,
		.on_answer = on_answer,
		.ctx = guard };
	struct call_result failure;
	int16_t version;

	if (!guard->conn)
		request.broker = BROKER_NONE;
	else if (!request_check(kc, &guard->calls.v[0], &channel, &version, &failure)) {
		end_call(guard, &failure);
		return;
	}
	request.sent = clock_wall();
	request.fingerprint = guard->fingerprint;
	switch (ask_note(guard, &request, brokers, n, &err)) {
	case UNANSWERED_SEND:
		guard->request = request;
		send_request(guard, &channel);
		break;
	case UNANSWERED_ELSEWHERE:
		guard->request = request;
		enter(guard, GUARDED_CLAIMING, 0);
		open_connection(guard);
		break;
	case UNANSWERED_WAIT:
		await_turn(guard, brokers[0]);
		break;
	case UNANSWERED_LOCKED:
		enter(guard, GUARDED_CLAIMING, NOTE_RETRY_MS);
		if (mono_since(kc->now, guard->since) >= kclient_patience(kc))
			fail(guard, DOUBT_NONE, err.text);
		break;
	case UNANSWERED_OVERDUE:
		fail(guard, DOUBT_ZOOKEEPER, err.text);
		break;
	case UNANSWERED_NEW_FOLDER:
		fail(guard, DOUBT_NOT_SENT, err.text);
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
	const struct read_call *call = &guard->calls.v[0];
	bool needs_controller = call->row->type->target == READ_TO_CONTROLLER;
	dur_ms delay =
		schedule_quota_delay(guard->kc->polls, guard->request.broker, guard->kc->now);

	if (guard->conn && kconn_state(guard->conn) != KCONN_READY)
		enter(guard, GUARDED_CLAIMING, -1);
	else if (call->caller->is_needless && call->caller->is_needless(guard->kc, call))
		end_call(guard, &(struct call_result){ .end = CALL_NEEDLESS });
	else if (guard->conn && delay > 0)
		enter(guard, GUARDED_CLAIMING, delay);
	else if (n > 0)
		claim(guard, brokers, n);
	else
		fail(guard, DOUBT_NONE,
			needs_controller ? "no controller answers" : "no broker answers");
	mem_free(&brokers);
}

static void report_overdue(struct guarded *guard, const struct read_call *call)
{
	struct call_result result = {
		.end = CALL_OVERDUE, .broker = guard->request.broker, .doubt = DOUBT_ZOOKEEPER
	};

	err_set(&result.err, ERR_TIMEOUT,
		"broker %d hasn't answered %s within %s. The broker needs ZooKeeper for that, so "
		"ZooKeeper may be down",
		(int)result.broker, wire_api_get(guard->calls.v[0].row->type->api)->name,
		UNITS_LIMIT(guard->kc->times.overdue));
	call_report(guard->kc, call, &result);
}

static void become_overdue(struct guarded *guard)
{
	const struct kclient *kc = guard->kc;
	mono_ms waits_since = { guard->due.ms - kc->times.overdue };

	if (kasks_is_behind_answer(kc, guard->calls.v[0].sent, waits_since)) {
		enter(guard, GUARDED_SENT, kc->times.overdue);
		return;
	}
	enter(guard, GUARDED_OVERDUE, OVERDUE_CHECK_MS);
	for (size_t i = 0; i < guard->calls.n; i++)
		report_overdue(guard, &guard->calls.v[i]);
}

static bool is_overdue(const struct guarded *guard)
{
	return guard->step == GUARDED_OVERDUE || guard->step == GUARDED_LAST_WAIT;
}

static void check_overdue(struct guarded *guard)
{
	const struct kclient *kc = guard->kc;
	bool is_open = unanswered_is_open(&guard->request);
	bool is_listed = klink_find(kc, guard->request.broker);

	/* A new controller, a lost broker or a cleared note shows that ZooKeeper works. */
	if (is_open && is_listed && kc->controller == guard->controller) {
		enter(guard, GUARDED_OVERDUE, OVERDUE_CHECK_MS);
		return;
	}
	/* After a lost network, the answer that clears the note can follow new Metadata. */
	if (is_open && is_listed && guard->step == GUARDED_OVERDUE) {
		enter(guard, GUARDED_LAST_WAIT, OVERDUE_CHECK_MS);
		return;
	}
	kconn_free(&guard->conn);
	enter(guard, GUARDED_IDLE, -1); /* the call begins again */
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
	if (is_overdue(guard))
		fail(guard, DOUBT_ZOOKEEPER, err.text);
	else if (guard->step == GUARDED_SENT || is_awaited)
		fail(guard, DOUBT_NONE, err.text);
}

void guarded_send(struct guarded *guard, const struct read_call *call)
{
	call_queue_push(&guard->calls, call);
	if (is_overdue(guard))
		report_overdue(guard, call);
}

void guarded_withdraw(struct guarded *guard, const void *ctx)
{
	call_queue_withdraw(&guard->calls, ctx);
	if (guard->step == GUARDED_CLAIMING && !guard->calls.v[0].caller) {
		kconn_free(&guard->conn);
		enter(guard, GUARDED_IDLE, -1);
	}
}

/* A request that was sent stays, because it may block a thread of the broker. */
static void drop_withdrawn(struct guarded *guard)
{
	size_t n_in_progress = guard->step != GUARDED_IDLE;

	for (size_t i = guard->calls.n; i-- > n_in_progress;)
		if (!guard->calls.v[i].caller)
			array_remove(guard->calls.v, guard->calls.n, i);
}

static bool can_begin(const struct guarded *guard)
{
	return guard->step == GUARDED_IDLE && guard->calls.n > 0;
}

static void begin_next(struct guarded *guard)
{
	int32_t broker = guard->calls.v[0].broker;

	if (broker != BROKER_NONE && broker != guard->request.broker)
		kconn_free(&guard->conn);
	/* With ZooKeeper, a command may never request Metadata. */
	if (!guard->cluster_id)
		guard->cluster_id = mem_strdup_or_null(guard->kc->cluster_id);
	guard->request.cluster_id = guard->cluster_id;
	guard->since = guard->kc->now;
	enter(guard, GUARDED_CLAIMING, yield_time(guard));
}

void guarded_turn(struct guarded *guard)
{
	if (guard->connects_early && guard->kc->has_metadata)
		connect_early(guard);
	if (guard->conn)
		turn_connection(guard);
	if (guard->must_clear)
		clear_note(guard);
	drop_withdrawn(guard);
	if (can_begin(guard))
		begin_next(guard);
	if (guard->must_clear || !guard->due.ms || guard->kc->now.ms < guard->due.ms)
		return;
	if (guard->step == GUARDED_CLAIMING)
		try_to_send(guard);
	else if (guard->step == GUARDED_SENT)
		become_overdue(guard);
	else
		check_overdue(guard);
}

void guarded_watch(const struct guarded *guard)
{
	struct kclient *kc = guard->kc;

	kclient_wake_at(
		kc, guard->must_clear ? (mono_ms){ kc->now.ms + NOTE_RETRY_MS } : guard->due);
	if (can_begin(guard))
		kclient_wake_at(kc, kc->now);
	kclient_watch(kc, guard->conn, NULL);
}

/* Two requests that stay in the note would make a slow cluster stale for a minute. */
static dur_ms exit_wait(const struct kclient *kc)
{
	enum { SPARE_MS = 100 };
	dur_ms slowest = 0;

	for (size_t i = 0; i < kc->n_links; i++)
		slowest = dur_longer(slowest, kc->links[i]->latency);
	return dur_sooner(EXIT_WAIT_MS + slowest, KCLIENT_FREE_WAIT_MS - SPARE_MS);
}

void guarded_free(struct guarded **pp)
{
	struct guarded *guard = *pp;
	mono_ms end = { clock_mono().ms + exit_wait(guard->kc) };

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
	call_queue_fini(&guard->calls);
	mem_free(&guard->cluster_id);
	mem_free(pp);
}
