/* SPDX-License-Identifier: Apache-2.0 */
/*
 * connect → versions → (handshake → tokens →) (check →) up; and from up to the handshake again. Each step of the opening is a request of our own, whose answer
 * leads to the next; those of the caller wait until it is up.
 */
#include "kconn.h"

#include <assert.h>
#include <poll.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/types/ids.h"
#include "core/settings/route.h"
#include "kconn_parts.h"
#include "io/net/net.h"
#include "io/net/sasl.h"
#include "io/net/sasl_first.h"
#include "wire/code.h"
#include "wire/versions.h"

enum { REQUEST_MAX_BYTES = 16 * 1024 * 1024 };

#define SOFTWARE "kafops"

/* ---- failing -------------------------------------------------------------------------- */

/* kc->err is set. It is wrapped with the address, unless the map is wrong, and then with the name. */
static void failed(struct kconn *kc)
{
	if (kc->map == LINK_MAP_WRONG)
		kconn_check_explain(kc);
	else if (!(kc->err.causes & BECAUSE_CONNECTION))
		err_wrap(&kc->err, "%s", net_name(kc->net));
	err_wrap(&kc->err, "%s", kc->name);
	kc->state = KCONN_FAILED;
	net_free(&kc->net);
	sasl_first_end(&kc->first);
	kconn_end_flights(kc, &kc->err);
}

/* If the connection is closed now. */
static bool may_lack_login(const struct kconn *kc)
{
	return (kc->phase == KCONN_TO_CHECK || kc->phase == KCONN_UP) && !kc->where.login && !kc->was_answered && kc->flying.n > 0 && kc->n_in == 0;
}

static const char *when_closed(const struct kconn *kc)
{
	if (kc->phase == KCONN_TO_SHAKE_HANDS || kc->phase == KCONN_TO_LOG_IN)
		return " during the login";
	if (may_lack_login(kc))
		return " at the first request. Does this port require a login? Check security.protocol";
	return kc->n_in > 0 ? " in the middle of an answer" : kc->flying.n > 0 ? " before it answered" : "";
}

bool kconn_closed(struct kconn *kc)
{
	if (net_step(kc->net) != STEP_KAFKA)
		return false; /* a tunnel closed it, and kc->err says so */
	err_init(&kc->err);
	if (kc->phase == KCONN_TO_HEAR_VERSIONS && !kc->where.tls && !kc->was_answered)
		return err_set(&kc->err, ERR_NET, "the server closed the connection without an answer. Does this port use TLS? Check security.protocol");
	return err_set(&kc->err, ERR_NET, "%s closed the connection%s", net_other_end(kc->net), when_closed(kc));
}

static bool fail_late(struct kconn *kc, const struct flight *fl)
{
	if (net_is_tunnel_silent(kc->net))
		return net_tunnel_late(kc->net, fl->limit_ms, &kc->err);
	return err_because(&kc->err, ERR_TIMEOUT, BECAUSE_TIME_LIMIT, "timed out: no answer to %s within %s", wire_api_get(fl->api)->name,
		       UNITS_LIMIT(fl->limit_ms));
}

/* ---- the opening ------------------------------------------------------------------------ */

struct wire_writer *kconn_begin_own(struct kconn *kc, enum wire_api api, int16_t version)
{
	kc->wr_api = api;
	kc->wr_version = version;
	wire_request_begin(&kc->wr, api, version, ++kc->wr_id, kc->where.client_id);
	return &kc->wr;
}

static bool ask_versions(struct kconn *kc, int16_t version)
{
	kc->phase = KCONN_TO_HEAR_VERSIONS;
	wire_versions_encode(kconn_begin_own(kc, WIRE_API_VERSIONS, version), version, SOFTWARE, PACKAGE_VERSION);
	return kconn_put_own(kc);
}

bool kconn_up(struct kconn *kc)
{
	if (kc->map == LINK_MAP_PENDING)
		return kconn_check_begin(kc);
	kc->phase = KCONN_UP;
	kc->state = KCONN_READY;
	return true;
}

/* What stands behind that does not matter, and is not of one form with all that pass for brokers. */
static bool is_unsupported(const struct wire_reader *rd)
{
	struct wire_reader first = *rd;

	return wire_get_i16(&first, "error code") == WIRE_UNSUPPORTED_VERSION;
}

/* A controller's listener has no Metadata. */
static bool is_controller(const struct wire_versions *vs)
{
	struct err err = { 0 };
	int16_t version;

	return wire_versions_are_kraft(vs) && !wire_api_choose(WIRE_METADATA, vs->v, vs->n, &version, &err);
}

static bool on_versions(struct kconn *kc, int16_t version, struct wire_reader *rd)
{
	struct wire_versions *vs = arena_alloc(kc->memory, sizeof(*vs));

	if (version > 0 && is_unsupported(rd))
		return ask_versions(kc, 0);
	if (!wire_versions_decode(rd, version, kc->memory, vs, &kc->err))
		return false;
	if (vs->error != WIRE_NO_ERROR) {
		wire_code_err(vs->error, NULL, &kc->err);
		return err_wrap(&kc->err, "%s", wire_api_get(WIRE_API_VERSIONS)->name);
	}
	kc->versions = vs;
	if (is_controller(vs))
		return err_set(&kc->err, ERR_UNSUPPORTED, "this is the port of a KRaft controller, not of a broker. %s",
			       kc->where.broker == BROKER_NONE ? "Use a broker's address" : "Check this broker's advertised.listeners");
	if (!kc->where.login)
		return kconn_up(kc);
	if (!kc->where.waits_for_turn)
		return kconn_login_begin(kc);
	kc->phase = KCONN_TO_GET_TURN;
	return true;
}

bool kconn_on_own(struct kconn *kc, const struct flight *fl, struct wire_reader *rd)
{
	if (kc->phase == KCONN_TO_CHECK)
		return kconn_check_on_answer(kc, fl, rd);
	if (fl->api == WIRE_SASL_HANDSHAKE)
		return kconn_login_on_handshake(kc, fl->version, rd);
	if (fl->api == WIRE_SASL_AUTHENTICATE)
		return kconn_login_on_token(kc, fl->version, rd);
	assert(fl->api == WIRE_API_VERSIONS);
	return on_versions(kc, fl->version, rd);
}

/* ---- turns --------------------------------------------------------------------------------- */

static bool is_login_due(const struct kconn *kc)
{
	if (kc->phase == KCONN_TO_GET_TURN)
		return kc->has_turn;
	return kc->phase == KCONN_UP && kc->again_at.ms && kc->now.ms >= kc->again_at.ms;
}

static bool log_in(struct kconn *kc)
{
	kc->until = (mono_ms){ kc->now.ms + kc->where.ready_timeout_ms };
	return kconn_login_begin(kc);
}

static bool turn(struct kconn *kc)
{
	const struct flight *due;

	if (kc->phase == KCONN_TO_HEAR_WHO)
		return kconn_hear_who(kc);
	if (!net_on_ready(kc->net, kc->now, &kc->err))
		return false;
	if (net_state(kc->net) != NET_OPEN)
		return true;
	if (kc->phase == KCONN_TO_CONNECT)
		kc->until = net_timeout_at(kc->net);
	if (kc->phase == KCONN_TO_CONNECT && !ask_versions(kc, WIRE_VERSIONS_USUAL))
		return false;
	if (is_login_due(kc) && !log_in(kc))
		return false;
	if (!kconn_login_on_first(kc) || !kconn_write(kc) || !kconn_read(kc) || !kconn_write(kc))
		return false;
	due = kconn_first_due(kc);
	return !due || kc->now.ms < due->until.ms || fail_late(kc, due);
}

static enum link_step step_of(const struct kconn *kc)
{
	bool is_closed = net_is_closed(kc->net);

	switch (kc->phase) {
	case KCONN_TO_CONNECT:
		return net_step(kc->net);
	case KCONN_TO_HEAR_VERSIONS: /* TLS 1.3 refuses a client's certificate after the handshake */
		return kc->where.tls && net_state(kc->net) == NET_FAILED && !is_closed ? STEP_TLS : net_step(kc->net);
	case KCONN_TO_HEAR_WHO:
		return kc->step;
	case KCONN_TO_CHECK:
		return is_closed && may_lack_login(kc) ? STEP_LOGIN : STEP_ID;
	case KCONN_UP:
		return is_closed && may_lack_login(kc) ? STEP_LOGIN : STEP_DONE;
	default:
		return STEP_LOGIN;
	}
}

bool kconn_on_ready(struct kconn *kc, mono_ms now, struct err *err)
{
	kc->now = now;
	if (kc->state != KCONN_FAILED) {
		bool is_ok = turn(kc);

		kc->step = step_of(kc);
		if (!is_ok && !kconn_ask_who(kc))
			failed(kc);
	}
	return kc->state != KCONN_FAILED || err_copy(err, &kc->err);
}

size_t kconn_poll(const struct kconn *kc, struct pollfd *fds)
{
	size_t n = kc->net ? net_poll(kc->net, fds) : 0;

	if (n == 1 && net_state(kc->net) == NET_OPEN && kconn_has_to_write(kc))
		fds[0].events |= POLLOUT;
	if (kc->first)
		fds[n++] = (struct pollfd){ .fd = sasl_first_fd(kc->first), .events = POLLIN };
	return n;
}

mono_ms kconn_deadline(const struct kconn *kc)
{
	const struct flight *due = kconn_first_due(kc);
	mono_ms other = kc->first ? kc->until : kc->phase == KCONN_UP ? kc->again_at : (mono_ms){ 0 };

	if (!kc->net)
		return (mono_ms){ 0 };
	if (net_state(kc->net) != NET_OPEN)
		return net_deadline(kc->net);
	if (kc->phase == KCONN_TO_HEAR_WHO)
		return kc->until;
	if (kc->phase == KCONN_TO_GET_TURN && kc->has_turn)
		return kc->now;
	if (other.ms && (!due || other.ms < due->until.ms))
		return other;
	return due ? due->until : (mono_ms){ 0 };
}

/* ---- requests --------------------------------------------------------------------------------- */

struct wire_release kconn_release(const struct kconn *kc)
{
	return kc->versions ? wire_release_of(kc->versions) : (struct wire_release){ 0 };
}

bool kconn_is_kraft(const struct kconn *kc)
{
	return kc->versions && wire_versions_are_kraft(kc->versions);
}

bool kconn_is_migrating(const struct kconn *kc)
{
	return kc->versions && kc->versions->is_migrating;
}

bool kconn_is_foreign(const struct kconn *kc)
{
	return kc->versions && wire_versions_are_foreign(kc->versions);
}

int64_t kconn_applied_offset(const struct kconn *kc)
{
	return kc->versions->features.epoch;
}

const struct features *kconn_features(const struct kconn *kc)
{
	return &kc->versions->features;
}

bool kconn_choose(const struct kconn *kc, enum wire_api api, int16_t *version, struct err *err)
{
	assert(kc->versions != NULL);
	return wire_api_choose(api, kc->versions->v, kc->versions->n, version, err) || err_wrap(err, "%s", kc->name);
}

struct wire_writer *kconn_begin(struct kconn *kc, enum wire_api api, int16_t version)
{
	assert(kc->versions != NULL && (kc->where.may_write || wire_api_get(api)->effect != WIRE_WRITES));
	return kconn_begin_own(kc, api, version);
}

bool kconn_send(struct kconn *kc, mono_ms now, dur_ms timeout_ms, kconn_on_answer *answer, void *ctx, struct err *err)
{
	assert(answer != NULL);
	if (kc->state == KCONN_FAILED)
		return err_copy(err, &kc->err);
	kc->now = now;
	return kconn_put(kc, timeout_ms, answer, ctx, err) || err_wrap(err, "%s", kc->name);
}

bool kconn_awaits_turn(const struct kconn *kc)
{
	return kc->state == KCONN_OPENING && kc->phase == KCONN_TO_GET_TURN && !kc->has_turn;
}

void kconn_give_turn(struct kconn *kc, mono_ms now)
{
	kc->now = now;
	kc->has_turn = true;
}

bool kconn_has_turn(const struct kconn *kc)
{
	return kc->state == KCONN_OPENING && kc->has_turn;
}

bool kconn_is_login_refused(const struct kconn *kc)
{
	return kc->is_login_refused;
}

bool kconn_is_hearing(const struct kconn *kc)
{
	return kc->n_in > 0;
}

mono_ms kconn_requested_at(const struct kconn *kc)
{
	return kc->flying.n > 0 ? kc->flying.v[0]->requested : (mono_ms){ 0 };
}

mono_ms kconn_heard(const struct kconn *kc)
{
	return kc->heard;
}

void kconn_limit_delivery(struct kconn *kc, dur_ms limit_ms)
{
	net_limit_delivery(kc->net, limit_ms);
}

size_t kconn_waiting(const struct kconn *kc)
{
	return kc->queue.n + kc->flying.n + kc->own.n;
}

enum kconn_state kconn_state(const struct kconn *kc)
{
	return kc->state;
}

enum link_step kconn_step(const struct kconn *kc)
{
	return kc->step;
}

enum link_map kconn_map(const struct kconn *kc)
{
	return kc->map;
}

bool kconn_goes_to(const struct kconn *kc, int32_t broker, const char *host, int port)
{
	return kc->where.broker == broker && kc->where.port == port && strcmp(kc->where.host, host) == 0;
}

int32_t kconn_broker(const struct kconn *kc)
{
	return kc->where.broker;
}

const char *kconn_name(const struct kconn *kc)
{
	return kc->name;
}

/* ---- life ---------------------------------------------------------------------------------------- */

struct kconn *kconn_new(const struct kconn_where *where, mono_ms now)
{
	struct kconn *kc = mem_zalloc(sizeof(*kc));

	assert(where->frame_max_bytes <= KCONN_FRAME_MAX_BYTES);
	kc->where = *where;
	kc->where.host = mem_strdup(where->host);
	kc->where.client_id = mem_strdup(where->client_id ? where->client_id : SOFTWARE);
	kc->where.frame_max_bytes = where->frame_max_bytes ? where->frame_max_bytes : KCONN_FRAME_MAX_BYTES;
	if (where->broker == BROKER_NONE)
		str_printf(kc->name, sizeof(kc->name), "bootstrap server");
	else
		str_printf(kc->name, sizeof(kc->name), "broker %d", (int)where->broker);
	if (where->cluster_id && route_is_forwarded(where->route, where->host, where->port))
		kc->map = LINK_MAP_PENDING;
	kc->was_answered = where->was_answered;
	kc->now = now;
	kc->until = (mono_ms){ now.ms + where->ready_timeout_ms };
	kc->memory = arena_new(0);
	wire_writer_init(&kc->wr, REQUEST_MAX_BYTES);
	kc->net = net_new(where->host, where->port, where->route, where->tls, where->ready_timeout_ms, now);
	if (where->lookup_timeout_ms > 0)
		net_limit_lookup(kc->net, where->lookup_timeout_ms, now);
	return kc;
}

void kconn_free(struct kconn **pp)
{
	struct kconn *kc = *pp;

	if (!kc)
		return;
	net_free(&kc->net);
	kconn_end_flights(kc, NULL);
	wire_writer_fini(&kc->wr);
	arena_free(&kc->memory);
	sasl_first_end(&kc->first);
	sasl_login_free(&kc->sasl);
	mem_free(&kc->where.host);
	mem_free(&kc->where.client_id);
	mem_free(&kc->in);
	mem_free(pp);
}
