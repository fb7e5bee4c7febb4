/* SPDX-License-Identifier: Apache-2.0 */
/*
 * SaslHandshake v1 names the mechanism, then tokens go to and fro in SaslAuthenticate until we and
 * the broker are content (KIP-43, KIP-152). Again before the session ends: Kafka's clients take 85 to 95 percent
 * of its life (SaslClientAuthenticator.ReauthInfo), we take 85.
 */
#include "kconn_parts.h"

#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "core/settings/client_config.h"
#include "io/clock.h"
#include "io/net/sasl.h"
#include "io/net/sasl_first.h"
#include "io/token/token.h"
#include "wire/code.h"
#include "wire/sasl.h"
#include "wire/versions.h"

enum { MECHANISM_OFF = 33, ILLEGAL_STATE = 34, AUTHENTICATION_FAILED = 58, AGAIN_PERCENT = 85, SESSION_MAX_MS = 1 << 30 };

static const char *mechanism(const struct kconn *kc)
{
	return client_mechanism_name(kc->where.login->mechanism);
}

bool kconn_login_begin(struct kconn *kc)
{
	int16_t version;

	kc->phase = KCONN_TO_SHAKE_HANDS;
	if (!wire_api_choose(WIRE_SASL_HANDSHAKE, kc->versions->v, kc->versions->n, &version, &kc->err))
		return false;
	if (version < 1)
		return err_set(&kc->err, ERR_UNSUPPORTED, "the broker is older than Kafka 1.0, and kafops can't log in to it");
	wire_sasl_encode_handshake(kconn_begin_own(kc, WIRE_SASL_HANDSHAKE, version), version, mechanism(kc));
	return kconn_put_own(kc);
}

/* ---- tokens ------------------------------------------------------------------------------ */

static bool send_token(struct kconn *kc, const struct secret *token)
{
	int16_t version;

	if (!wire_api_choose(WIRE_SASL_AUTHENTICATE, kc->versions->v, kc->versions->n, &version, &kc->err))
		return false;
	wire_sasl_encode_token(kconn_begin_own(kc, WIRE_SASL_AUTHENTICATE, version), version, secret_reveal(token), token->n);
	return kconn_put_own(kc);
}

static bool logged_in(struct kconn *kc, int64_t lifetime_ms)
{
	const struct secret *token = sasl_login_token(kc->sasl);

	if (lifetime_ms > SESSION_MAX_MS)
		lifetime_ms = SESSION_MAX_MS;
	/* Only the token's end shortens a session. The token may not state its end, and clocks differ. */
	if (token && lifetime_ms > 0 && lifetime_ms < kc->session_ms)
		token_ends_by(token, (wall_ms){ clock_wall().ms + lifetime_ms });
	kc->session_ms = lifetime_ms;
	sasl_login_free(&kc->sasl);
	kc->again_at = (mono_ms){ lifetime_ms > 0 ? kc->now.ms + lifetime_ms * AGAIN_PERCENT / 100 : 0 };
	return kconn_up(kc);
}

static bool step(struct kconn *kc, const struct wire_span *said, int64_t lifetime_ms)
{
	struct secret token = { 0 };
	bool is_ok;

	is_ok = sasl_login_step(kc->sasl, said->s, said->n, &token, &kc->is_login_done, &kc->err);
	if (is_ok && kc->is_login_done && token.n == 0)
		is_ok = logged_in(kc, lifetime_ms);
	else if (is_ok)
		is_ok = send_token(kc, &token);
	secret_fini(&token);
	return is_ok;
}

static bool refuse_login(struct kconn *kc, const struct wire_authenticate *au)
{
	const char *user = kc->where.login->username, *message = au->message ? token_censor(au->message) : NULL;
	const struct secret *token = sasl_login_token(kc->sasl);

	if (au->error == AUTHENTICATION_FAILED && message && message[0])
		err_set(&kc->err, ERR_REFUSED, "%s", message);
	else
		wire_code_err(au->error, message, &kc->err);
	/* A broker refuses to change the principal of an open connection, so a new one may succeed. */
	if (token && kc->session_ms > 0) {
		kc->err.code = ERR_NET;
		return err_wrap(&kc->err, "the broker refused to renew the login");
	}
	kc->is_login_refused = !token || !token_refused(token, clock_wall());
	kc->err.code = kc->is_login_refused ? ERR_REFUSED : ERR_NET;
	kc->err.causes |= BECAUSE_LOGIN_REFUSED;
	return err_wrap(&kc->err, "the broker refused the login%s%s (%s, sasl.jaas.config)", user ? " as " : "", STR_QUOTE(user ? user : "", 64), mechanism(kc));
}

bool kconn_login_on_token(struct kconn *kc, int16_t version, struct wire_reader *rd)
{
	struct arena *memory = arena_new(0);
	struct wire_authenticate au;
	bool is_ok = wire_sasl_decode_token(rd, version, memory, &au, &kc->err);

	if (is_ok && au.error != WIRE_NO_ERROR) {
		is_ok = refuse_login(kc, &au);
	} else if (is_ok && kc->is_login_done) {
		is_ok = logged_in(kc, au.lifetime_ms);
	} else if (is_ok) {
		is_ok = step(kc, &au.token, au.lifetime_ms);
	}
	arena_free(&memory);
	return is_ok;
}

/* ---- the handshake ----------------------------------------------------------------------------- */

static bool refuse_mechanism(struct kconn *kc, const struct wire_handshake *hs)
{
	SCOPED_STRBUF(others);

	for (uint32_t i = 0; i < hs->n_mechanisms; i++)
		strbuf_printf(&others, "%s%s", i > 0 ? ", " : "", hs->mechanisms[i]);
	return err_set(&kc->err, ERR_REFUSED, "this port doesn't support %s. Set sasl.mechanism to one of these: %s", mechanism(kc),
		hs->n_mechanisms > 0 ? others.s : "none");
}

static bool refuse_handshake(struct kconn *kc, const struct wire_handshake *hs)
{
	if (hs->error == MECHANISM_OFF)
		return refuse_mechanism(kc, hs);
	if (hs->error == ILLEGAL_STATE && kc->session_ms > 0)
		return err_set(&kc->err, ERR_NET, "the broker refused to renew the login so soon");
	if (hs->error == ILLEGAL_STATE)
		return err_set(&kc->err, ERR_REFUSED, "this port needs no login. Set security.protocol to %s",
			       kc->where.tls ? "SSL" : "PLAINTEXT");
	wire_code_err(hs->error, NULL, &kc->err);
	return err_wrap(&kc->err, "SaslHandshake");
}

bool kconn_login_on_handshake(struct kconn *kc, int16_t version, struct wire_reader *rd)
{
	struct arena *memory = arena_new(0);
	struct wire_handshake hs;
	bool is_ok = wire_sasl_decode_handshake(rd, version, memory, &hs, &kc->err);

	if (is_ok && hs.error != WIRE_NO_ERROR)
		is_ok = refuse_handshake(kc, &hs);
	arena_free(&memory);
	if (!is_ok)
		return false;
	kc->phase = KCONN_TO_LOG_IN;
	kc->is_login_done = false;
	sasl_login_free(&kc->sasl);
	kc->first = sasl_first_begin(kc->where.login, kc->where.host, clock_wall(), &kc->err);
	return kc->first && kconn_login_on_first(kc);
}

/* ---- the first token ---------------------------------------------------------------------------- */

bool kconn_login_on_first(struct kconn *kc)
{
	struct secret token = { 0 };
	bool is_ok;

	if (!kc->first)
		return true;
	if (!sasl_first_is_done(kc->first))
		return kc->now.ms < kc->until.ms || sasl_first_fails_late(kc->first, kc->where.ready_timeout_ms, &kc->err);
	is_ok = sasl_first_take(kc->first, &kc->sasl, &token, &kc->is_login_done, &kc->err) && send_token(kc, &token);
	/* By the KDC, which counts, too, where it is asked with a key. */
	kc->is_login_refused = !is_ok && kc->where.login->use_keytab && kc->err.code == ERR_REFUSED;
	secret_fini(&token);
	sasl_first_end(&kc->first);
	return is_ok;
}
