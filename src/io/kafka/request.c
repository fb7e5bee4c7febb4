/* SPDX-License-Identifier: Apache-2.0 */
#include "request.h"

#include "base/log.h"
#include "io/clock.h"
#include "io/polls/traffic_request.h"
#include "wire/versions.h"

bool request_choose(const struct kclient *kc, const struct kconn *conn, enum wire_api api,
	int16_t *version, struct err *err)
{
	if (!kconn_choose(conn, api, version, err))
		return false;
	/* Versions 10 and 11 only add topic ids, which ZooKeeper has too. */
	if (api == WIRE_METADATA && !kc->opt.is_alone && (*version == 10 || *version == 11))
		*version = 9;
	if (api == WIRE_API_VERSIONS && *version > WIRE_VERSIONS_USUAL)
		*version = WIRE_VERSIONS_USUAL;
	return true;
}

void request_encode(const struct kclient *kc, enum poll_kind kind, int32_t broker, size_t *next,
	struct kconn *conn, int16_t version)
{
	const struct poll_type *type = poll_types[kind];
	const struct poll_subjects *all = &kc->needs.subjects[kind];
	struct poll_subject subjects[POLL_SUBJECTS_MAX];
	const char *topics[POLL_SUBJECTS_MAX];
	struct poll_request request = { .version = version,
		.broker = broker,
		.timeout = kclient_patience(kc),
		.subjects = subjects,
		.topics = topics,
		.is_alone = kc->opt.is_alone };

	for (size_t i = 0; i < all->n && request.n < POLL_SUBJECTS_MAX; i++) {
		*next %= all->n;
		subjects[request.n] = all->v[(*next)++];
		topics[request.n] = subjects[request.n].topic;
		request.n += type->target != POLL_TO_EACH || subjects[request.n].broker == broker;
	}
	if (request.n < POLL_SUBJECTS_MAX)
		*next = 0;
	type->encode(kconn_begin(conn, type->api, version), &request);
}

void request_take_quota(struct kclient *kc, int32_t id, const struct kconn_answer *answer)
{
	dur_ms delay = read_quota_delay(answer->api, answer->version, answer->rd);

	if (delay == 0)
		return;
	log_put(LOG_INFO, "kclient",
		"broker %d: the request quota is exceeded. kafops sends nothing for %lld ms",
		id < BROKER_NONE ? BROKER_NONE : (int)id, (long long)delay);
	schedule_throttled(kc->polls, id, delay, clock_mono());
}

struct event *request_decode(struct kclient *kc, enum poll_kind kind, int32_t id, mono_ms sent,
	const struct kconn_answer *answer, struct err *err)
{
	mono_ms now = clock_mono();
	struct poll_answer body = { .poll = kind,
		.version = answer->version,
		.broker = id < BROKER_NONE ? BROKER_NONE : id,
		.rd = answer->rd,
		.seen = now,
		.seen_wall = clock_wall(),
		.round_trip = mono_since(now, sent),
		.is_alone = kc->opt.is_alone };
	const uint8_t *bytes = answer->rd->data + answer->rd->at;
	size_t n = wire_reader_left(answer->rd);

	request_take_quota(kc, id, answer);
	struct event *ev = poll_decode(&body, err);

	kc->now = now;
	if (ev && kc->opt.keep_raw) {
		event_keep_answer(ev, wire_api_get(answer->api)->key, answer->version,
			kind == POLL_METADATA, bytes, n);
		ev->raw->is_alone = body.is_alone;
	}
	return ev;
}

struct event *request_decode_traffic(struct kclient *kc, const struct traffic_subject *first,
	const struct kconn_answer *answer, struct err *err)
{
	request_take_quota(kc, first->broker, answer);
	kc->now = clock_mono();
	struct event *ev = event_traffic(first->kind, first->broker, NULL, kc->now, clock_wall());

	if (!traffic_decode(ev, first, answer->version, answer->rd, kc->opt.keep_raw, err))
		event_free(&ev);
	return ev;
}

void request_fail(
	struct kclient *kc, enum poll_kind kind, int32_t broker, enum doubt doubt, const char *why)
{
	struct event *ev =
		event_of_broker(poll_event_kind(kind), broker, why, kc->now, clock_wall());

	ev->doubt = (uint8_t)doubt;
	kclient_emit(kc, ev);
}
