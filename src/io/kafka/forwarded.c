/* SPDX-License-Identifier: Apache-2.0 */
#include "forwarded.h"

#include "base/mem.h"
#include "base/str.h"
#include "kclient_parts.h"

struct forwarded {
	struct kclient *kc;
	struct kconn *conn; /* NULL: none */
	int32_t broker;     /* of the last connection, as the schedule names it */
	int n_retries;      /* of the open calls */
	size_t n_failures;  /* each one moves on to the next broker */
	bool is_reused;     /* the connection has had an earlier answer */
	struct call_queue due, sent;

	/* While a call is open in ZooKeeper mode. */
	uint64_t digest; /* of the partitions in Metadata, or the progress that ZooKeeper shows */
	mono_ms still_since;
	int n_still; /* answers with that digest; 0: none has come since the call */
};

struct forwarded *forwarded_new(struct kclient *kc)
{
	struct forwarded *fw = mem_zalloc(sizeof(*fw));

	fw->kc = kc;
	return fw;
}

void forwarded_free(struct forwarded **pp)
{
	kconn_free(&(*pp)->conn);
	call_queue_fini(&(*pp)->due);
	call_queue_fini(&(*pp)->sent);
	mem_free(pp);
}

static void fail(struct forwarded *fw, struct call_queue *calls, const char *why)
{
	struct call_result failure = {
		.end = CALL_FAILED, .broker = BROKER_NONE, .doubt = DOUBT_CONTROLLER
	};

	err_set(&failure.err, ERR_NET, "%s", why);
	while (calls->n > 0) {
		struct read_call call = call_queue_pop(calls);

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
	if (!result.ev)
		result.doubt = DOUBT_CONTROLLER;
	call_report(fw->kc, &call, &result);
}

/* The last answer of the fastest broker, rounded down to whole seconds. */
static dur_ms link_delay(const struct kclient *kc)
{
	dur_ms least = -1;

	for (size_t i = 0; i < kc->n_links; i++)
		if (kc->links[i]->state == LINK_UP)
			least = dur_sooner(least, kc->links[i]->latency);
	return dur_longer(least, 0) / 1000 * 1000;
}

static dur_ms deadline(const struct forwarded *fw)
{
	enum { ROUND_TRIPS = 4 }; /* of a login, or of the requests that go first */

	if (!fw->kc->is_kraft)
		return kclient_patience(fw->kc);
	return dur_sooner(
		FORWARDED_DEADLINE_MS + ROUND_TRIPS * link_delay(fw->kc), kclient_patience(fw->kc));
}

static void send_next(struct forwarded *fw)
{
	struct request_channel channel = { .conn = fw->conn,
		.broker = fw->broker,
		.timeout = deadline(fw),
		.on_answer = on_answer,
		.ctx = fw };
	struct read_call call = call_queue_pop(&fw->due);

	fw->still_since = fw->kc->now;
	if (call.caller)
		request_submit(fw->kc, call, &channel, &fw->sent);
}

/* Only a broker that answers other polls. */
static const struct klink *choose_link(const struct forwarded *fw)
{
	const struct kclient *kc = fw->kc;

	if (!kc->is_kraft)
		return klink_find(kc, fw->broker);
	const struct klink *last = NULL;

	for (size_t i = 0; i < kc->n_links; i++) {
		const struct klink *link = kc->links[(fw->n_failures + i) % kc->n_links];

		if (link->state != LINK_UP || link->is_silent)
			continue;
		if (fw->n_failures == 0 || link->id != fw->broker)
			return link;
		last = link;
	}
	return last;
}

/* The first bootstrap server can stop before any other broker is connected. */
static const struct klink *choose_next_link(const struct forwarded *fw)
{
	const struct klink *link = choose_link(fw);

	for (size_t i = 0; !link && fw->n_retries > 0 && i < fw->kc->n_links; i++) {
		const struct klink *other = fw->kc->links[(fw->n_failures + i) % fw->kc->n_links];

		if (other->err.code == ERR_NONE && other->id != fw->broker)
			link = other;
	}
	return link;
}

static void connect_broker(struct forwarded *fw, const struct klink *link)
{
	struct kclient *kc = fw->kc;
	struct err err = { 0 };

	if (!link) {
		fail(fw, &fw->due, "no broker answers");
	} else if (!klogin_may_try(kc, link->id, &err)) {
		fail(fw, &fw->due, err.text);
	} else {
		struct kconn_where where =
			kclient_where(kc, klink_broker(link), link->host, link->port);

		where.lookup_timeout_ms = where.ready_timeout_ms; /* it says nothing about Kafka */
		where.ready_timeout_ms = deadline(fw);
		fw->broker = link->id;
		fw->is_reused = false;
		fw->conn = kconn_new(&where, kc->now);
	}
}

static void send_again(struct forwarded *fw)
{
	while (fw->sent.n > 0) {
		struct read_call call = call_queue_pop(&fw->sent);

		call_queue_push(&fw->due, &call);
	}
}

/* The broker doesn't answer its own polls either. */
static bool is_broker_stalled(const struct forwarded *fw)
{
	const struct klink *link = klink_find(fw->kc, fw->broker);

	if (!link || link->is_silent || link->state == LINK_FAILED)
		return true;
	return kasks_unanswered_for(link) > mono_since(fw->kc->now, fw->sent.v[0].sent) / 2;
}

/* A KRaft broker that stops or hangs proves nothing about the controllers. */
static bool may_try_next_broker(const struct forwarded *fw, const struct err *err)
{
	enum { RETRIES_MAX = 3 };

	if (!fw->kc->is_kraft || fw->n_retries >= RETRIES_MAX)
		return false;
	if (err->code != ERR_TIMEOUT)
		return err->code == ERR_NET;
	const struct klink *next = choose_link(fw);

	return next && next->id != fw->broker && (fw->sent.n == 0 || is_broker_stalled(fw));
}

static void lose_connection(struct forwarded *fw, const struct err *err)
{
	char why[ERR_TEXT_MAX];
	bool was_waiting = fw->sent.n > 0 && err->code == ERR_TIMEOUT;

	klinks_take_failure(fw->kc, fw->conn, err);
	kconn_free(&fw->conn);
	fw->n_failures++;
	if (may_try_next_broker(fw, err)) {
		fw->n_retries++;
		send_again(fw);
		return;
	}
	str_printf(why, sizeof(why), "no answer from the controllers within %s",
		UNITS_LIMIT(deadline(fw)));
	const char *reason = was_waiting ? why : err->text;

	fail(fw, &fw->sent, reason);
	fail(fw, &fw->due, reason);
}

void forwarded_send(struct forwarded *fw, const struct read_call *call)
{
	/* The schedule has given up the calls to the previous controller. */
	if (!fw->kc->is_kraft && call->broker != fw->broker) {
		kconn_free(&fw->conn);
		fw->due.n = fw->sent.n = 0;
		fw->broker = call->broker;
	}
	if (fw->due.n + fw->sent.n == 0)
		fw->n_retries = 0;
	fw->n_still = 0;
	call_queue_push(&fw->due, call);
}

static uint64_t digest_of(const struct metadata *md)
{
	uint64_t digest = 0;

	for (uint32_t i = 0; i < md->n_topics; i++)
		for (uint32_t k = 0; k < md->topics[i].n_partitions; k++) {
			const struct md_partition *mp = &md->topics[i].partitions[k];

			digest = digest * 31 + (uint32_t)mp->leader_epoch;
			digest = digest * 31 + mp->n_replicas;
			digest = digest * 31 + mp->n_isr;
		}
	return digest;
}

static void give_up_controller(struct forwarded *fw)
{
	kconn_free(&fw->conn);
	fail(fw, &fw->sent, CONTROLLER_HANGS_TEXT);
}

static void note_progress(struct forwarded *fw, uint64_t digest)
{
	fw->digest = digest;
	fw->still_since = fw->kc->now;
	fw->n_still = 0;
}

void forwarded_take_metadata(struct forwarded *fw, const struct metadata *md)
{
	enum { LEAST_ANSWERS = 3 }; /* kafops may have been suspended between two */
	const struct kclient *kc = fw->kc;

	if (kc->is_kraft || !kc->opt.is_alone || fw->sent.n == 0)
		return;
	uint64_t digest = digest_of(md);

	if (fw->n_still == 0 || digest != fw->digest)
		note_progress(fw, digest);
	fw->n_still++;
	if (fw->n_still < LEAST_ANSWERS || mono_since(kc->now, fw->still_since) < kc->times.silent)
		return;
	give_up_controller(fw);
}

/* With ZooKeeper: when the open call shows that the controller hangs. {0}: it doesn't. */
static mono_ms hangs_at(const struct forwarded *fw)
{
	enum { SLOW_LINK_TIMES = 3 };
	const struct kclient *kc = fw->kc;
	const struct klink *link = klink_find(kc, fw->broker);

	if (kc->opt.is_alone || fw->sent.n == 0 || !link || kconn_is_hearing(fw->conn))
		return (mono_ms){ 0 };
	/* The whole broker may be paused. */
	if (fw->is_reused && link->last_answer.ms <= fw->sent.v[0].sent.ms)
		return (mono_ms){ 0 };
	dur_ms limit = dur_longer(kc->times.silent, link->latency * SLOW_LINK_TIMES);

	return (mono_ms){ fw->still_since.ms + limit };
}

static void check_progress(struct forwarded *fw)
{
	const struct kclient *kc = fw->kc;
	uint64_t progress = (uint64_t)kc->needs.controller_progress;

	if (!kc->opt.is_alone && progress != fw->digest)
		note_progress(fw, progress);
	mono_ms at = hangs_at(fw);

	if (at.ms && kc->now.ms >= at.ms)
		give_up_controller(fw);
}

void forwarded_withdraw(struct forwarded *fw, const void *ctx)
{
	call_queue_withdraw(&fw->due, ctx);
	call_queue_withdraw(&fw->sent, ctx);
}

/* The schedule wakes the thread when a quota's delay ends. */
static bool may_send(const struct forwarded *fw)
{
	return kconn_state(fw->conn) == KCONN_READY &&
		schedule_quota_delay(fw->kc->polls, fw->broker, fw->kc->now) == 0;
}

/* A KRaft broker that hasn't answered by then may have lost the controllers. {0}: none. */
static mono_ms leaves_at(const struct forwarded *fw)
{
	const struct klink *used = klink_find(fw->kc, fw->broker);

	if (!used || !fw->kc->is_kraft || fw->sent.n == 0)
		return (mono_ms){ 0 };
	dur_ms wait = STANDSTILL_CHECK_MS + 2 * used->latency;
	dur_ms before_deadline = FORWARDED_DEADLINE_MS - QUORUM_TICK_MS;

	return (mono_ms){ fw->sent.v[0].sent.ms + dur_sooner(wait, before_deadline) };
}

/* NULL: none. A slow broker would answer even later, and may lose the controllers meanwhile. */
static const struct klink *fast_link(const struct kclient *kc)
{
	for (size_t i = 0; i < kc->n_links; i++) {
		const struct klink *link = kc->links[i];
		bool is_fast = link->latency >= 0 && link->latency < LINK_FAST_MS;

		if (link->id >= 0 && link->state == LINK_UP && !link->is_silent && is_fast)
			return link;
	}
	return NULL;
}

/* The other broker that had applied most, if that is more than `used` had. NULL: none. */
static const struct klink *newer_link(const struct forwarded *fw, const struct klink *used)
{
	const struct klink *newest = NULL;
	int64_t most = kconn_applied_offset(fw->conn);

	for (size_t i = 0; most >= 0 && i < fw->kc->n_links; i++) {
		const struct klink *link = fw->kc->links[i];
		bool is_same = link->port == used->port && str_same(link->host, used->host);

		if (link->id < 0 || link->state != LINK_UP || link->is_silent || is_same)
			continue;
		if (kconn_applied_offset(link->conn) > most) {
			most = kconn_applied_offset(link->conn);
			newest = link;
		}
	}
	return newest;
}

/* NULL: none. */
static const struct klink *better_link(const struct forwarded *fw)
{
	const struct kclient *kc = fw->kc;
	const struct klink *used = klink_find(kc, fw->broker);

	/* The first requests go out before kafops knows another broker. */
	if (used && used->id < 0 && used->latency >= LINK_FAST_MS && fast_link(kc))
		return fast_link(kc);
	if (leaves_at(fw).ms && kc->now.ms >= leaves_at(fw).ms)
		return newer_link(fw, used);
	return NULL;
}

/* The requests are reads, and can repeat. */
static void move_to_better_link(struct forwarded *fw)
{
	const struct klink *next = fw->conn ? better_link(fw) : NULL;

	if (!next)
		return;
	kconn_free(&fw->conn);
	send_again(fw);
	connect_broker(fw, next);
}

/* Only a broker that gets other polls can show whose fault a missing answer is. */
static void close_idle_bootstrap(struct forwarded *fw)
{
	if (!fw->conn || fw->broker >= 0 || fw->sent.n > 0 || !fw->kc->is_kraft || fw->kc->opt.once)
		return;
	const struct klink *next = choose_link(fw);

	if (fw->is_reused && next && next->id >= 0)
		kconn_free(&fw->conn);
}

void forwarded_turn(struct forwarded *fw)
{
	struct err err = { 0 };

	close_idle_bootstrap(fw);
	move_to_better_link(fw);
	if (!fw->conn && fw->due.n > 0)
		connect_broker(fw, choose_next_link(fw));
	if (!fw->conn)
		return;
	if (!kconn_on_ready(fw->conn, fw->kc->now, &err)) {
		lose_connection(fw, &err);
		return;
	}
	while (fw->due.n > 0 && may_send(fw))
		send_next(fw);
	check_progress(fw);
}

void forwarded_watch(const struct forwarded *fw)
{
	if (fw->due.n > 0 && (!fw->conn || may_send(fw)))
		kclient_wake_at(fw->kc, fw->kc->now);
	if (leaves_at(fw).ms > fw->kc->now.ms)
		kclient_wake_at(fw->kc, leaves_at(fw));
	kclient_wake_at(fw->kc, hangs_at(fw));
	kclient_watch(fw->kc, fw->conn, NULL);
}
