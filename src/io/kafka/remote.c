/* SPDX-License-Identifier: Apache-2.0 */
#include "remote.h"

#include "kclient_parts.h"

enum { RETRY_MS = 5000, OPEN_MOST_MS = 60 * 60000 };

bool remote_prepare(struct klink *ln)
{
	struct remote_line *line = &ln->remote;
	struct kclient *kc = ln->kc;
	struct err err = { 0 };

	if (line->conn)
		return kconn_state(line->conn) == KCONN_READY && !remote_is_overdue(ln);
	if (kc->now.ms < line->retry_at.ms || !klogin_may_try(kc, ln->id, &err))
		return false;
	struct kconn_where where = kclient_where(kc, klink_broker(ln), ln->host, ln->port);

	line->conn = kconn_new(&where, kc->now);
	line->retry_at.ms = kc->now.ms + RETRY_MS;
	kclient_wake(kc);
	return false;
}

bool remote_is_overdue(const struct klink *ln)
{
	return ln->remote.calls.n > 0 && !ln->remote.calls.v[0].caller;
}

static void on_answer(void *ctx, const struct kconn_answer *answer)
{
	struct klink *ln = ctx;
	struct read_call call = call_queue_pop(&ln->remote.calls);
	struct call_result result = { .end = CALL_FAILED, .broker = ln->id, .names_broker = true };

	if (answer->err)
		result.err = *answer->err;
	else
		result = request_decode(ln->kc, &call, ln->id, answer);
	call_report(ln->kc, &call, &result);
}

void remote_send(struct klink *ln, struct read_call call)
{
	struct request_channel channel = { .conn = ln->remote.conn,
		.broker = ln->id,
		.timeout = OPEN_MOST_MS,
		.on_answer = on_answer,
		.ctx = ln };
	struct call_result failure;

	if (request_send(ln->kc, &call, &channel, &failure))
		call_queue_push(&ln->remote.calls, &call);
	else
		call_report(ln->kc, &call, &failure);
	kclient_wake(ln->kc);
}

void remote_turn(struct klink *ln)
{
	struct err err = { 0 };

	if (!ln->remote.conn)
		return;
	if (ln->state == LINK_FAILED) { /* a host that has died closes no connection */
		remote_close(ln);
	} else if (!kconn_on_ready(ln->remote.conn, ln->kc->now, &err)) {
		klinks_take_failure(ln->kc, ln->remote.conn, &err);
		remote_close(ln);
	}
}

void remote_close(struct klink *ln)
{
	kconn_free(&ln->remote.conn);
	call_queue_fini(&ln->remote.calls);
}
