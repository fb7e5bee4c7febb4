/* SPDX-License-Identifier: Apache-2.0 */
#include "remote.h"

#include "base/log.h"
#include "kclient_parts.h"

enum {
	RETRY_MS = 30000,
	IDLE_MS = 60000, /* a firewall may drop an idle connection silently */
	OPEN_MOST_MS = 60 * 60000
};

bool remote_connect(struct klink *ln)
{
	struct kclient *kc = ln->kc;
	struct err err = { 0 };

	ln->remote.used_at = kc->now;
	if (ln->remote.conn)
		return true;
	if (kc->now.ms < ln->remote.retry_at.ms || !klogin_may_try(kc, ln->id, &err))
		return false;
	struct kconn_where where = kclient_where(kc, klink_broker(ln), ln->host, ln->port);

	ln->remote.conn = kconn_new(&where, kc->now);
	ln->remote.is_ready = true;
	return true;
}

bool remote_is_ready(const struct klink *ln)
{
	return ln->remote.conn && kconn_state(ln->remote.conn) == KCONN_READY;
}

bool remote_is_overdue(const struct klink *ln)
{
	return ln->remote.calls.n > 0 && !ln->remote.calls.v[0].caller;
}

static void on_answer(void *ctx, const struct kconn_answer *answer)
{
	struct klink *ln = ctx;

	if (answer->err)
		return; /* remote_turn gets the same error */
	struct read_call call = call_queue_pop(&ln->remote.calls);
	struct call_result result = request_decode(ln->kc, &call, ln->id, answer);

	call_report(ln->kc, &call, &result);
}

void remote_send(struct klink *ln, struct read_call call)
{
	struct request_channel channel = { .conn = ln->remote.conn,
		.broker = ln->id,
		.timeout = OPEN_MOST_MS,
		.on_answer = on_answer,
		.ctx = ln };

	request_submit(ln->kc, call, &channel, &ln->remote.calls);
	ln->remote.is_ready = true;
}

void remote_turn(struct klink *ln)
{
	struct remote_conn *remote = &ln->remote;
	struct kclient *kc = ln->kc;
	bool is_idle = remote->calls.n == 0 && mono_since(kc->now, remote->used_at) > IDLE_MS;
	struct err err = { 0 };

	if (!remote->conn)
		return;
	if (is_idle || ln->state == LINK_FAILED) {
		remote_close(ln);
		return;
	}
	mono_ms deadline = kconn_deadline(remote->conn);
	bool is_due = deadline.ms && kc->now.ms >= deadline.ms;

	if (!remote->is_ready && !is_due)
		return;
	remote->is_ready = false;
	if (!kconn_on_ready(remote->conn, kc->now, &err)) {
		log_put(LOG_WARN, "kclient", "%s (second connection)", err.text);
		klinks_take_failure(kc, remote->conn, &err);
		remote_close(ln);
		remote->retry_at.ms = kc->now.ms + RETRY_MS;
	}
}

void remote_close(struct klink *ln)
{
	kconn_free(&ln->remote.conn);
	call_queue_fini(&ln->remote.calls);
}
