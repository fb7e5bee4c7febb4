/* SPDX-License-Identifier: Apache-2.0 */
#include "request.h"

#include "base/array.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/minmax.h"
#include "io/clock.h"
#include "kclient_parts.h"
#include "wire/versions.h"

void call_queue_push(struct call_queue *queue, const struct read_call *call)
{
	*array_push(queue->v, queue->n, queue->cap) = *call;
}

struct read_call call_queue_pop(struct call_queue *queue)
{
	struct read_call call = queue->v[0];

	array_remove(queue->v, queue->n, 0);
	return call;
}

void call_queue_withdraw(struct call_queue *queue, const void *ctx)
{
	for (size_t i = 0; i < queue->n; i++) {
		if (queue->v[i].ctx != ctx)
			continue;
		queue->v[i].caller = NULL;
		queue->v[i].first = NULL;
	}
}

void call_queue_fini(struct call_queue *queue)
{
	mem_free(&queue->v);
	queue->n = queue->cap = 0;
}

const char *call_why(const struct call_result *result)
{
	return result->names_broker ? err_unwrap(result->err.text) : result->err.text;
}

void call_report(struct kclient *kc, const struct read_call *call, struct call_result *result)
{
	if (call->caller)
		call->caller->take_result(kc, call, result);
	else
		event_free(&result->ev);
}

bool request_choose(const struct kclient *kc, const struct kconn *conn, enum wire_api api,
	int16_t *version, struct err *err)
{
	if (!kconn_choose(conn, api, version, err))
		return false;
	/* Versions 10 and 11 only add topic ids, which ZooKeeper has too. */
	if (api == WIRE_METADATA && !kc->opt.is_alone && (*version == 10 || *version == 11))
		*version = 9;
	if (api == WIRE_API_VERSIONS && *version > WIRE_VERSIONS_ALL_FEATURES)
		*version = WIRE_VERSIONS_ALL_FEATURES;
	return true;
}

bool request_check(const struct kclient *kc, const struct read_call *call,
	const struct request_channel *channel, int16_t *version, struct call_result *failure)
{
	*failure = (struct call_result){ .end = CALL_FAILED, .broker = channel->broker };
	if (schedule_quota_delay(kc->polls, channel->broker, kc->now) > 0)
		return err_set(&failure->err, ERR_LIMIT, "this client is over its quota");
	failure->names_broker = channel->broker >= 0;
	if (request_choose(kc, channel->conn, call->row->type->api, version, &failure->err)) {
		if (call->row->type->most_version > 0)
			*version = MIN(*version, call->row->type->most_version);
		return true;
	}
	failure->end = CALL_UNSUPPORTED;
	return false;
}

bool request_send(struct kclient *kc, struct read_call *call, const struct request_channel *channel,
	struct call_result *failure)
{
	const struct read_type *type = call->row->type;
	struct read_request request = { .broker = channel->broker,
		.timeout = kclient_patience(kc),
		.is_alone = kc->opt.is_alone };

	if (!request_check(kc, call, channel, &request.version, failure))
		return false;
	if (call->caller->choose_subjects)
		call->caller->choose_subjects(kc, call, &request);
	const char **names = mem_array(request.n + 1, sizeof(*names));

	for (size_t i = 0; i < request.n; i++)
		names[i] = request.subjects[i].name;
	request.names = names;
	type->encode(kconn_begin(channel->conn, type->api, request.version), &request);
	mem_free(&names);
	call->n_subjects = request.n;
	call->sent = kc->now;
	return kconn_send(channel->conn, kc->now, channel->timeout, channel->on_answer,
		channel->ctx, &failure->err);
}

void request_submit(struct kclient *kc, struct read_call call,
	const struct request_channel *channel, struct call_queue *sent)
{
	struct call_result failure;

	if (request_send(kc, &call, channel, &failure))
		call_queue_push(sent, &call);
	else
		call_report(kc, &call, &failure);
}

static void take_quota(struct kclient *kc, int32_t id, const struct kconn_answer *answer)
{
	dur_ms delay = read_quota_delay(answer->api, answer->version, answer->rd);

	if (delay == 0)
		return;
	log_put(LOG_INFO, "kclient",
		"broker %d: the request quota is exceeded. kafops sends nothing for %lld ms",
		id < BROKER_NONE ? BROKER_NONE : (int)id, (long long)delay);
	schedule_throttled(kc->polls, id, delay, kc->now);
}

struct call_result request_decode(struct kclient *kc, const struct read_call *call, int32_t id,
	const struct kconn_answer *answer)
{
	kc->now = clock_mono();
	struct call_result result = { .broker = id, .bytes = answer->n };
	struct read_answer body = { .row = call->row,
		.version = answer->version,
		.broker = id < BROKER_NONE ? BROKER_NONE : id,
		.rd = answer->rd,
		.first = call->first,
		.seen = kc->now,
		.seen_wall = clock_wall(),
		.round_trip = mono_since(kc->now, call->sent),
		.is_alone = kc->opt.is_alone,
		.keeps_raw = kc->opt.keep_raw };

	take_quota(kc, id, answer);
	result.ev = read_decode(&body, &result.err);
	result.end = result.ev ? CALL_ANSWERED : CALL_UNUSABLE;
	return result;
}

struct event *request_failure(
	const struct kclient *kc, const struct read_row *row, int32_t broker, const char *why)
{
	struct read_answer none = {
		.row = row, .broker = broker, .seen = kc->now, .seen_wall = clock_wall()
	};

	return read_event(&none, why);
}
