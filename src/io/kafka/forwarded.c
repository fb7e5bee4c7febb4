/* SPDX-License-Identifier: Apache-2.0 */
#include "forwarded.h"

#include "base/hash.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/minmax.h"
#include "base/str.h"
#include "kclient_parts.h"

/* The controller keeps the socket of each probe that it hasn't answered, so repetitions are rare.
 */
enum { PROBE_REST_LEAST_MS = 60 * 1000, PROBE_REST_MOST_MS = 5 * 60 * 1000 };
enum { OPEN_PROBE_MS = 2 * PROBE_REST_MOST_MS };

/* The open probe at a broker that Metadata no longer names as the controller. */
struct parked_probe {
	struct kconn *conn; /* NULL: none */
	int32_t broker;
	bool is_reused;
	struct read_call call;
};

struct forwarded {
	struct kclient *kc;
	struct kconn *conn;      /* NULL: none */
	int32_t broker;          /* of the last connection, as the schedule names it */
	int n_retries;           /* of the open calls */
	bool is_reused;          /* the connection has had an earlier answer */
	bool was_suspended;      /* kafops was, since the connection began or last answered */
	bool has_had_second_try; /* a suspension has excused a failure since the last answer */
	struct call_queue due, sent;

	/* In ZooKeeper mode. */
	mono_ms waits_since; /* the oldest call that has no result */
	dur_ms rest;         /* until an open probe is repeated; 0: the least */
	int64_t term;        /* of the controller; 0: unknown */
	uint64_t progress;   /* changes while the controller works */
	mono_ms progressed;  /* when kafops saw that */
	mono_ms watched;     /* `progress` shows all that happened before this time */
	struct parked_probe parked;
};

struct forwarded *forwarded_new(struct kclient *kc)
{
	struct forwarded *fw = mem_zalloc(sizeof(*fw));

	fw->kc = kc;
	fw->broker = BROKER_NONE;
	return fw;
}

void forwarded_free(struct forwarded **pp)
{
	kconn_free(&(*pp)->conn);
	kconn_free(&(*pp)->parked.conn);
	call_queue_fini(&(*pp)->due);
	call_queue_fini(&(*pp)->sent);
	mem_free(pp);
}

/* The requests that were sent stay in their queue, without a caller. */
static void fail(struct forwarded *fw, enum doubt doubt, const char *why)
{
	struct call_result failure = { .end = CALL_FAILED, .broker = BROKER_NONE, .doubt = doubt };

	err_set(&failure.err, ERR_NET, "%s", why);
	for (size_t i = 0; i < fw->sent.n; i++) {
		call_report(fw->kc, &fw->sent.v[i], &failure);
		fw->sent.v[i].caller = NULL;
	}
	while (fw->due.n > 0) {
		struct read_call call = call_queue_pop(&fw->due);

		call_report(fw->kc, &call, &failure);
	}
}

static void on_answer(void *ctx, const struct kconn_answer *answer)
{
	struct forwarded *fw = ctx;

	if (answer->err)
		return; /* forwarded_turn gets the same error */
	struct read_call call = call_queue_pop(&fw->sent);
	struct call_result result = request_decode(fw->kc, &call, fw->broker, answer);

	fw->is_reused = true;
	fw->was_suspended = fw->has_had_second_try = false;
	fw->n_retries = 0;
	fw->rest = 0;
	if (!result.ev)
		result.doubt = DOUBT_CONTROLLER;
	call_report(fw->kc, &call, &result);
}

/* Of the fastest broker. Before any answer, only the handshake shows how slow the link is. */
static dur_ms round_trip(const struct forwarded *fw)
{
	const struct klink *used = klink_find(fw->kc, fw->broker);
	dur_ms least = -1;

	for (size_t i = 0; i < fw->kc->n_links; i++)
		if (fw->kc->links[i]->state == LINK_UP)
			least = dur_sooner(least, fw->kc->links[i]->latency);
	if (least < 0 && used && used->latency < 0)
		return dur_longer(mono_since(used->up_at, used->listened), -1);
	return least < 0 && used ? used->latency : least;
}

static dur_ms deadline(const struct forwarded *fw)
{
	enum { ROUND_TRIPS = 4 }; /* of a login, or of the requests that go first */
	dur_ms whole_seconds = round_trip(fw) / 1000 * 1000;
	dur_ms patience = kclient_patience(fw->kc);

	if (!fw->kc->is_kraft)
		return patience;
	return dur_sooner(FORWARDED_DEADLINE_MS + ROUND_TRIPS * whole_seconds, patience);
}

static void fail_at_deadline(struct forwarded *fw)
{
	char why[ERR_TEXT_MAX];

	str_printf(why, sizeof(why), "no answer from the %s within %s",
		fw->kc->is_kraft ? "controllers" : "controller", UNITS_LIMIT(deadline(fw)));
	fail(fw, DOUBT_CONTROLLER, why);
}

/* The schedule wakes the thread when a quota's delay ends. */
static bool may_send(const struct forwarded *fw)
{
	bool has_open_probe = !fw->kc->is_kraft && fw->sent.n > 0;

	return kconn_state(fw->conn) == KCONN_READY && !has_open_probe &&
		schedule_quota_delay(fw->kc->polls, fw->broker, fw->kc->now) == 0;
}

static void send_next(struct forwarded *fw)
{
	/* Rule H3. */
	struct request_channel channel = { .conn = fw->conn,
		.broker = fw->broker,
		.timeout = fw->kc->is_kraft ? deadline(fw) : OPEN_PROBE_MS,
		.on_answer = on_answer,
		.ctx = fw };
	struct read_call call = call_queue_pop(&fw->due);

	fw->waits_since = fw->kc->now;
	if (call.caller)
		request_submit(fw->kc, call, &channel, &fw->sent);
}

/* The requests are reads, and can repeat. */
static void disconnect(struct forwarded *fw)
{
	kconn_free(&fw->conn);
	while (fw->sent.n > 0) {
		struct read_call call = call_queue_pop(&fw->sent);

		call_queue_push(&fw->due, &call);
	}
}

static void connect_broker(struct forwarded *fw, const struct klink *link)
{
	struct kclient *kc = fw->kc;
	struct err err = { 0 };

	if (!link) {
		fail(fw, DOUBT_NOT_SENT, "no broker answers");
	} else if (!klogin_may_try(kc, link->id, &err)) {
		fail(fw, DOUBT_NOT_SENT, err.text);
	} else {
		struct kconn_where where =
			kclient_where(kc, klink_broker(link), link->host, link->port);

		/* Rule F1. A lookup says nothing about Kafka. */
		where.lookup_timeout_ms = where.ready_timeout_ms;
		where.ready_timeout_ms = deadline(fw);
		fw->broker = link->id;
		fw->is_reused = fw->was_suspended = false;
		fw->conn = kconn_new(&where, kc->now);
	}
}

/* ---- KRaft: which broker forwards ---- */

static bool answers_polls(const struct klink *link)
{
	return link && link->state == LINK_UP && link->answering == ANSWERS_IN_TIME;
}

/* 0: the broker can't forward. After a failure, the first bootstrap server may be the only link. */
static int64_t preference(const struct forwarded *fw, const struct klink *link)
{
	enum { UNTRIED = 1, LAST_USED, OTHER };

	if (link->id == fw->broker)
		return answers_polls(link) ? LAST_USED : 0;
	if (answers_polls(link))
		return OTHER + schedule_offset_of(fw->kc->polls, link->id);
	return fw->n_retries > 0 && !link->err.code ? UNTRIED : 0;
}

/* Prefers another broker to the last one, and the one that has applied most. May be NULL. */
static struct klink *choose_link(const struct forwarded *fw)
{
	const struct kclient *kc = fw->kc;
	struct klink *best = NULL;

	if (!kc->is_kraft)
		return klink_find(kc, fw->broker);
	for (size_t i = 0; i < kc->n_links; i++)
		if (preference(fw, kc->links[i]) > (best ? preference(fw, best) : 0))
			best = kc->links[i];
	return best;
}

/* By then, working controllers have answered, and have written a tick. {0}: no request waits. */
static mono_ms late_at(const struct forwarded *fw)
{
	if (!fw->kc->is_kraft || fw->sent.n == 0)
		return (mono_ms){ 0 };
	return (mono_ms){ fw->sent.v[0].sent.ms + TICK_MOST_MS + round_trip(fw) };
}

/* The brokers have had the time to report their offsets since then. */
static mono_ms compares_at(const struct forwarded *fw)
{
	return (mono_ms){ late_at(fw).ms + SLOW_ANSWER_MS + 2 * round_trip(fw) };
}

static bool is_ahead(const struct forwarded *fw, const struct klink *other)
{
	const struct schedule *polls = fw->kc->polls;
	int64_t own = MAX(kconn_applied_offset(fw->conn), schedule_offset_of(polls, fw->broker));

	return other && own > 0 && schedule_offset_of(polls, other->id) > own;
}

/* Rules F2 and F3 of core/cluster/rules.md. */
static void leave_lagging_broker(struct forwarded *fw)
{
	const struct kclient *kc = fw->kc;

	if (!late_at(fw).ms || kc->now.ms < late_at(fw).ms)
		return;
	for (size_t i = 0; i < kc->n_links; i++)
		if (kc->links[i]->applied_asked.ms < late_at(fw).ms)
			kasks_ping(kc->links[i]);
	if (kc->now.ms < compares_at(fw).ms || fw->n_retries > 0 || !is_ahead(fw, choose_link(fw)))
		return;
	fw->n_retries++; /* slow controllers must get their whole time once */
	disconnect(fw);
}

/*
 * Only a request from after `since` counts, because a narrow link still delivers old answers when
 * the network has failed. A bootstrap server has no link of its own, so any broker speaks for it.
 */
static bool has_answered(const struct kclient *kc, const struct klink *used, mono_ms since)
{
	for (size_t i = 0; i < kc->n_links; i++) {
		bool speaks_for_it = kc->links[i] == used || used->state == LINK_NONE;

		if (speaks_for_it && kc->links[i]->applied_asked.ms >= since.ms)
			return true;
	}
	return false;
}

/* Rule F4. */
static bool blames_controllers(const struct forwarded *fw)
{
	const struct klink *used = klink_find(fw->kc, fw->broker), *other = choose_link(fw);
	mono_ms late = late_at(fw);

	if (!used || !other || !late.ms || is_ahead(fw, other))
		return false;
	bool awaits_offset = other->last_answer.ms >= late.ms && other->applied_asked.ms < late.ms;

	return has_answered(fw->kc, used, late) && !awaits_offset;
}

/* Rule F5. A failed connection, or a broker that hangs, proves nothing about the controllers. */
static void lose_connection(struct forwarded *fw, const struct err *err)
{
	enum { RETRIES_MAX = 3 };
	bool has_blame = err->code == ERR_TIMEOUT && blames_controllers(fw);

	log_put(LOG_INFO, "forwarded", "%s", err->text);
	klinks_take_failure(fw->kc, fw->conn, err);
	disconnect(fw);
	const struct klink *next = choose_link(fw);
	bool has_other = answers_polls(next) && next->id != fw->broker;
	bool may_retry = err->code == ERR_NET || (err->code == ERR_TIMEOUT && has_other);

	if (has_blame)
		fail_at_deadline(fw);
	else if (!fw->kc->is_kraft || !may_retry || fw->n_retries++ >= RETRIES_MAX)
		fail(fw, DOUBT_NOT_SENT, err->text);
}

/* ---- ZooKeeper mode: whether the controller hangs ---- */

/* Rule H2. */
static void take_progress(struct forwarded *fw, uint64_t progress, mono_ms watched)
{
	if (progress != fw->progress)
		fw->progressed = fw->kc->now;
	fw->progress = progress;
	fw->watched = watched;
}

void forwarded_take_metadata(struct forwarded *fw, const struct metadata *md, mono_ms asked)
{
	uint64_t digest = 0;

	if (fw->kc->is_kraft || !fw->kc->opt.is_alone)
		return;
	for (uint32_t i = 0; i < md->n_topics; i++)
		for (uint32_t k = 0; k < md->topics[i].n_partitions; k++) {
			const struct md_partition *mp = &md->topics[i].partitions[k];
			const uint32_t state[] = { (uint32_t)mp->leader_epoch, mp->n_replicas,
				mp->n_isr };

			digest = hash_bytes(digest, state, sizeof(state));
		}
	take_progress(fw, digest, asked);
}

/* A call waits for the open probe, or behind it. */
static bool awaits_probe(const struct forwarded *fw)
{
	return !fw->kc->is_kraft && fw->sent.n > 0 && (fw->sent.v[0].caller || fw->due.n > 0);
}

/* Without progress until then, the controller hangs. {0}: it doesn't. */
static mono_ms hangs_at(const struct forwarded *fw)
{
	enum { SLOW_LINK_TIMES = 3 };
	const struct kclient *kc = fw->kc;
	const struct klink *link = klink_find(kc, fw->broker);

	if (!awaits_probe(fw) || !link || kconn_is_hearing(fw->conn))
		return (mono_ms){ 0 };
	/* The whole broker may be paused. */
	if (fw->is_reused && link->last_answer.ms <= fw->sent.v[0].sent.ms)
		return (mono_ms){ 0 };
	dur_ms limit = dur_longer(kc->times.silent, link->latency * SLOW_LINK_TIMES);

	return (mono_ms){ mono_latest(fw->waits_since, fw->progressed).ms + limit };
}

static void park_probe(struct forwarded *fw)
{
	kconn_free(&fw->parked.conn);
	fw->parked = (struct parked_probe){ .conn = fw->conn,
		.broker = fw->broker,
		.is_reused = fw->is_reused,
		.call = call_queue_pop(&fw->sent) };
	fw->parked.call.caller = NULL;
	fw->conn = NULL;
}

/* Rule H3. An old cache can name a former controller for a moment, so the probe is kept. */
static void change_controller(struct forwarded *fw, int32_t broker)
{
	struct parked_probe resumed = { 0 };

	if (fw->parked.conn && fw->parked.broker == broker) {
		resumed = fw->parked;
		fw->parked.conn = NULL;
	}
	if (fw->sent.n > 0)
		park_probe(fw);
	kconn_free(&fw->conn);
	fw->due.n = 0; /* the schedule has given up these calls */
	fw->broker = broker;
	if (!resumed.conn)
		return;
	fw->conn = resumed.conn;
	fw->is_reused = resumed.is_reused;
	call_queue_push(&fw->sent, &resumed.call);
}

/* kafops doesn't read its socket, and the broker may have dropped it by now. */
static bool is_parked_probe_lost(const struct forwarded *fw)
{
	const struct klink *link = klink_find(fw->kc, fw->parked.broker);

	/* ZooKeeper names no former controller, so this broker would return by a new election. */
	if (!link || link->state != LINK_UP || fw->kc->needs.has_controller)
		return true;
	return mono_since(fw->kc->now, fw->parked.call.sent) >= PROBE_REST_LEAST_MS;
}

/* Rule H10. */
static void repeat_dropped_probe(struct forwarded *fw)
{
	const struct needs *needs = &fw->kc->needs;
	bool is_elected_again = needs->has_controller && needs->controller == fw->broker &&
		fw->term != 0 && needs->controller_term != fw->term;
	dur_ms rest = dur_longer(fw->rest, PROBE_REST_LEAST_MS);

	if (needs->has_controller)
		fw->term = needs->controller_term;
	if (fw->parked.conn && is_parked_probe_lost(fw))
		kconn_free(&fw->parked.conn);
	if (fw->kc->is_kraft || fw->sent.n == 0)
		return;
	if (is_elected_again) {
		disconnect(fw);
	} else if (mono_since(fw->kc->now, fw->sent.v[0].sent) >= rest) {
		fw->rest = dur_sooner(2 * rest, PROBE_REST_MOST_MS);
		disconnect(fw);
	}
}

/* Rule H1. */
static void judge_controller(struct forwarded *fw)
{
	const struct kclient *kc = fw->kc;

	if (!kc->opt.is_alone)
		take_progress(fw, (uint64_t)kc->needs.controller_progress, kc->now);
	if (hangs_at(fw).ms && fw->watched.ms >= hangs_at(fw).ms)
		fail(fw, DOUBT_CONTROLLER, CONTROLLER_HANGS_TEXT);
	else if (awaits_probe(fw) && mono_since(kc->now, fw->waits_since) >= deadline(fw))
		fail_at_deadline(fw);
}

/* ---- both ---- */

void forwarded_send(struct forwarded *fw, const struct read_call *call)
{
	if (!fw->kc->is_kraft && call->broker != fw->broker)
		change_controller(fw, call->broker);
	if (fw->due.n + fw->sent.n == 0)
		fw->n_retries = 0;
	if (!awaits_probe(fw))
		fw->waits_since = fw->kc->now;
	call_queue_push(&fw->due, call);
}

void forwarded_withdraw(struct forwarded *fw, const void *ctx)
{
	call_queue_withdraw(&fw->due, ctx);
	call_queue_withdraw(&fw->sent, ctx);
}

static bool has_woken_late(const struct kclient *kc)
{
	return kc->until.ms && has_overslept(mono_since(kc->now, kc->until));
}

/* Rule F6. The time limits have run on, although kafops didn't listen. */
static void note_suspension(struct forwarded *fw)
{
	/* A starved process wakes late again and again, and must still raise its alarm. */
	if (!has_woken_late(fw->kc) || fw->was_suspended || fw->has_had_second_try)
		return;
	fw->was_suspended = true;
	fw->waits_since = fw->kc->now;
}

void forwarded_turn(struct forwarded *fw)
{
	struct err err = { 0 };

	leave_lagging_broker(fw);
	repeat_dropped_probe(fw);
	if (!fw->conn && fw->due.n > 0)
		connect_broker(fw, choose_link(fw));
	if (!fw->conn)
		return;
	note_suspension(fw);
	if (!kconn_on_ready(fw->conn, fw->kc->now, &err)) {
		fw->has_had_second_try |= fw->was_suspended;
		if (fw->was_suspended || has_woken_late(fw->kc))
			disconnect(fw);
		else
			lose_connection(fw, &err);
		return;
	}
	while (fw->due.n > 0 && may_send(fw))
		send_next(fw);
	judge_controller(fw);
}

void forwarded_watch(const struct forwarded *fw)
{
	struct kclient *kc = fw->kc;
	mono_ms next = kc->is_kraft ? late_at(fw) : hangs_at(fw);

	if (fw->due.n > 0 && (!fw->conn || may_send(fw)))
		kclient_wake_at(kc, kc->now);
	if (kc->is_kraft && next.ms && next.ms <= kc->now.ms)
		next = compares_at(fw);
	if (next.ms > kc->now.ms)
		kclient_wake_at(kc, next);
	if (awaits_probe(fw))
		kclient_wake_at(kc, (mono_ms){ fw->waits_since.ms + deadline(fw) });
	kclient_watch(kc, fw->conn, NULL);
}
