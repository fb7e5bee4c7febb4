/* SPDX-License-Identifier: Apache-2.0 */
#include "forwarded.h"

#include "base/log.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/quorum.h"
#include "request.h"

struct forwarded {
	struct kclient *kc;
	struct kconn *conn; /* NULL: none */
	int32_t broker;     /* of the last connection, as the schedule names it */
	size_t n_failures;  /* each one moves on to the next broker */
	unsigned due, sent; /* ASK_* */
	struct forwarded_request {
		struct forwarded *fw;
		enum poll_kind kind;
		mono_ms sent;
	} requests[POLL_KINDS];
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
	mem_free(pp);
}

static void fail(struct forwarded *fw, unsigned polls, enum doubt doubt, const char *why)
{
	struct kclient *kc = fw->kc;

	for (enum poll_kind kind = 0; kind < POLL_KINDS; kind++) {
		if (!(polls >> kind & 1))
			continue;
		log_put(LOG_WARN, "kclient", "%s: %s", poll_name(kind), why);
		request_fail(kc, kind, BROKER_NONE, doubt, why);
		schedule_answered(kc->polls, kind, BROKER_NONE, 0, doubt == DOUBT_NONE, kc->now);
	}
	fw->due &= ~polls;
	fw->sent &= ~polls;
}

static void on_answer(void *ctx, const struct kconn_answer *answer)
{
	const struct forwarded_request *request = ctx;
	struct forwarded *fw = request->fw;
	struct kclient *kc = fw->kc;
	struct err err = { 0 };

	if (answer->err)
		return; /* forwarded_turn gets the same error */
	struct event *ev =
		request_decode(kc, request->kind, fw->broker, request->sent, answer, &err);

	if (!ev) {
		fail(fw, 1u << request->kind, DOUBT_CONTROLLER, err.text);
		return;
	}
	fw->sent &= ~(1u << request->kind);
	if (ev->kind == EV_QUORUM && ev->know == KNOW_PRESENT)
		schedule_quorum(kc->polls, quorum_least_offset(&ev->u.quorum), kc->now);
	schedule_answered(kc->polls, request->kind, BROKER_NONE, answer->n,
		ev->know == KNOW_UNREADABLE && ev->doubt == DOUBT_NONE, kc->now);
	kclient_emit(kc, ev);
}

static dur_ms deadline(const struct forwarded *fw)
{
	return dur_sooner(FORWARDED_DEADLINE_MS, kclient_patience(fw->kc));
}

static void send_request(struct forwarded *fw, enum poll_kind kind)
{
	struct kclient *kc = fw->kc;
	struct err err = { 0 };
	int16_t version;

	if (!kconn_choose(fw->conn, poll_types[kind]->api, &version, &err)) {
		fail(fw, 1u << kind, DOUBT_NONE, err.text);
		return;
	}
	request_encode(kc, kind, fw->broker, &kc->next_subject[kind], fw->conn, version);
	fw->requests[kind] = (struct forwarded_request){ fw, kind, kc->now };
	fw->due &= ~(1u << kind);
	fw->sent |= 1u << kind;
	if (!kconn_send(fw->conn, kc->now, deadline(fw), on_answer, &fw->requests[kind], &err))
		fail(fw, 1u << kind, DOUBT_NONE, err.text);
}

/* Only a broker that answers other polls. */
static const struct klink *choose_link(const struct forwarded *fw)
{
	const struct kclient *kc = fw->kc;

	for (size_t i = 0; i < kc->n_links; i++) {
		const struct klink *link = kc->links[(fw->n_failures + i) % kc->n_links];

		if (link->state == LINK_UP && !link->is_silent)
			return link;
	}
	return NULL;
}

static void connect_broker(struct forwarded *fw)
{
	struct kclient *kc = fw->kc;
	const struct klink *link = choose_link(fw);
	struct err err = { 0 };

	if (!link) {
		fail(fw, fw->due, DOUBT_CONTROLLER, "no broker answers");
	} else if (!klogin_may_try(kc, link->id, &err)) {
		fail(fw, fw->due, DOUBT_CONTROLLER, err.text);
	} else {
		struct kconn_where where =
			kclient_where(kc, klink_broker(link), link->host, link->port);

		where.ready_timeout_ms = deadline(fw);
		fw->broker = link->id;
		fw->conn = kconn_new(&where, kc->now);
	}
}

static void lose_connection(struct forwarded *fw, const struct err *err)
{
	char why[ERR_TEXT_MAX];
	bool was_waiting = fw->sent && err->code == ERR_TIMEOUT;

	klinks_take_failure(fw->kc, fw->conn, err);
	kconn_free(&fw->conn);
	fw->n_failures++;
	str_printf(why, sizeof(why), "no answer from the controllers within %s",
		UNITS_LIMIT(deadline(fw)));
	fail(fw, fw->due | fw->sent, DOUBT_CONTROLLER, was_waiting ? why : err->text);
}

void forwarded_begin(struct forwarded *fw, enum poll_kind kind)
{
	fw->due |= 1u << kind;
}

void forwarded_turn(struct forwarded *fw)
{
	struct err err = { 0 };

	if (!fw->conn && fw->due)
		connect_broker(fw);
	if (!fw->conn)
		return;
	if (!kconn_on_ready(fw->conn, fw->kc->now, &err)) {
		lose_connection(fw, &err);
		return;
	}
	for (enum poll_kind kind = 0; kind < POLL_KINDS; kind++)
		if (fw->due >> kind & 1 && kconn_state(fw->conn) == KCONN_READY)
			send_request(fw, kind);
}

void forwarded_watch(const struct forwarded *fw)
{
	if (fw->due && (!fw->conn || kconn_state(fw->conn) == KCONN_READY))
		kclient_wake_at(fw->kc, fw->kc->now);
	kclient_watch(fw->kc, fw->conn, NULL);
}
