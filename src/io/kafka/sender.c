/* SPDX-License-Identifier: Apache-2.0 */
#include "sender.h"

#include "core/change/address_map.h"
#include "forwarded.h"
#include "guarded.h"
#include "kclient_parts.h"

enum read_route sender_route(const struct kclient *kc, const struct read_row *row)
{
	if (row->type->needs_zookeeper && !kc->is_kraft)
		return VIA_GUARD;
	/* A command that reads once waits for the controller's queue anyway. */
	if (row->type->is_forwarded && (kc->is_kraft || !kc->opt.once))
		return VIA_FORWARDING;
	return VIA_LINK;
}

static void on_link_answer(void *ctx, const struct kconn_answer *answer)
{
	struct klink *ln = ctx;
	struct read_call call = call_queue_pop(&ln->calls);
	struct call_result result = { .end = CALL_LOST, .broker = ln->id, .names_broker = true };

	if (answer->err) {
		ln->has_lost = true;
		result.err = *answer->err;
	} else {
		result = request_decode(ln->kc, &call, ln->id, answer);
		ln->answer_before = ln->last_answer;
		ln->last_answer = ln->kc->now;
		kasks_end_silence(ln);
	}
	call_report(ln->kc, &call, &result);
}

static void send_on_link(struct kclient *kc, struct read_call call)
{
	struct klink *ln = klink_find(kc, call.broker);
	struct request_channel channel = { .conn = ln->conn,
		.broker = ln->id,
		.timeout = kclient_patience(kc),
		.on_answer = on_link_answer,
		.ctx = ln };
	struct call_result failure = { .end = CALL_UNSUPPORTED, .broker = ln->id };

	if (call.row->type->needs_checked_map && ln->map == LINK_MAP_UNCHECKED) {
		err_set(&failure.err, ERR_REFUSED, MAP_UNCHECKED_TEXT, ln->id);
		call_report(kc, &call, &failure);
		return;
	}
	request_submit(kc, call, &channel, &ln->calls);
	ln->is_ready = true;
}

void sender_send(struct kclient *kc, const struct read_call *call)
{
	switch (sender_route(kc, call->row)) {
	case VIA_LINK:
		if (call->is_remote)
			remote_send(klink_find(kc, call->broker), *call);
		else
			send_on_link(kc, *call);
		break;
	case VIA_GUARD:
		guarded_send(kc->guard, call);
		break;
	case VIA_FORWARDING:
		forwarded_send(kc->forwarded, call);
		break;
	}
}

void sender_withdraw(struct kclient *kc, const void *ctx)
{
	for (size_t i = 0; i < kc->n_links; i++) {
		call_queue_withdraw(&kc->links[i]->calls, ctx);
		call_queue_withdraw(&kc->links[i]->remote.calls, ctx);
	}
	guarded_withdraw(kc->guard, ctx);
	forwarded_withdraw(kc->forwarded, ctx);
}
