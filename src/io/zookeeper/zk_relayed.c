/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Turns the relay's reports into the state of the connection. Behind the relay, this replaces
 * zk_log.c, because the library sees each failure only as a closed socket.
 */
#include "zk_parts.h"

#include "base/log.h"
#include "base/str.h"
#include "zk_relay.h"

enum { REJECTED_PAUSE_MS = 5000, PAUSE_TEXT_BYTES = 24 };

/* In a message, `silence` follows the server's name. */
static const struct {
	const char *title, *silence;
} steps[LINK_STEPS] = {
	[STEP_NONE] = { "the start", "hasn't answered" },
	[STEP_PROXY] = { "the proxy", "is behind a proxy that hasn't answered" },
	[STEP_NAME] = { "the name", "has no address yet: the name server hasn't answered" },
	[STEP_TCP] = { "TCP", "hasn't accepted the connection" },
	[STEP_TLS] = { "TLS", "hasn't answered the TLS handshake" },
	[STEP_KAFKA] = { "the session", "hasn't answered the request for a session" },
	[STEP_LOGIN] = { "the login",
		"hasn't completed the login. With Kerberos, check that the KDC answers" },
	[STEP_DONE] = { "the session", "hasn't answered" },
};

/* The settings or the certificates are wrong, so a quick retry would fail again. */
static bool is_rejection(const struct zk_relay_report *report)
{
	enum err_code code = report->err.code;

	if (code == ERR_NET)
		return report->step == STEP_TLS;
	return code == ERR_REFUSED || code == ERR_FORMAT || code == ERR_UNSUPPORTED;
}

static void set_failure(struct zk *zk, const struct zk_relay_report *report)
{
	const struct err *err = &report->err;
	const char *reason = err->text;
	enum link_step step = report->step;
	SCOPED_STRBUF(text);

	if (err->causes & BECAUSE_CONNECTION)
		reason = err_unwrap(reason);
	/* TLS 1.3 refuses a certificate after the handshake. */
	if (err->causes & BECAUSE_CLIENT_CERTIFICATE)
		step = STEP_TLS;
	strbuf_printf(&text, "failed at %s: %s", steps[step].title, reason);
	zk_reword(zk->conn.error, sizeof(zk->conn.error) - PAUSE_TEXT_BYTES, text.s);
	zk->conn.cause = CONN_CAUSE_OTHER;
	zk->conn.step = (uint8_t)step;
	zk_set_server(zk, zk->tried);
	log_put(LOG_WARN, "zk", "%s %s", zk->conn.server, zk->conn.error);
}

static void on_failure(struct zk *zk, const struct zk_relay_report *report)
{
	bool is_unreachable = report->err.code == ERR_NET && report->step <= STEP_TCP;
	bool is_login_refused = report->err.causes & BECAUSE_LOGIN_REFUSED;
	bool have_all_rejected; /* except for those that are down */

	/* A server that is down must not hide why another has rejected the connection. */
	if (is_rejection(report) || zk->relayed.rejections == 0)
		set_failure(zk, report);
	zk->conn.tries++;
	zk->failures++;
	zk->refusals += is_unreachable || is_rejection(report);
	zk->relayed.rejections += is_rejection(report);
	have_all_rejected = zk->relayed.rejections > 0 && zk->refusals >= zk->addrs.n;
	if (is_login_refused || have_all_rejected) {
		zk->relayed.is_rejected = true;
		zk->conn.is_refused = true;
		zk->is_lost = true;
		zk_tell_conn(zk);
	} else {
		zk_tell_failure(zk);
	}
	pthread_cond_signal(&zk->changed);
}

void zk_relayed_set_silence(struct zk *zk)
{
	zk->conn.step = (uint8_t)zk->relayed.step;
	zk_set_error(zk, CONN_CAUSE_OTHER, steps[zk->relayed.step].silence);
}

/* A step is shown only if it takes long, and if no attempt has failed yet. */
static void on_progress(struct zk *zk)
{
	if (zk->conn.tries > 0 || zk->conn.is_refused)
		return;
	zk_set_server(zk, zk->tried);
	zk_relayed_set_silence(zk);
	zk_tell_later(zk);
}

static void on_report(void *ctx, const struct zk_relay_report *report)
{
	struct zk *zk = ctx;
	bool is_connecting;

	pthread_mutex_lock(&zk->lock);
	is_connecting = zk->h && !atomic_load(&zk->h->is_closing) && !zk->is_lost &&
		zk->conn.state == CONN_CONNECTING;
	if (is_connecting) {
		zk->tried = 1 + report->server;
		zk->relayed.step = report->step;
		if (report->err.code != ERR_NONE)
			on_failure(zk, report);
		else
			on_progress(zk);
	}
	pthread_mutex_unlock(&zk->lock);
}

bool zk_relayed_start(struct zk *zk, struct err *err)
{
	zk->relay = zk_relay_new(&zk->opt, on_report, zk, &zk->addrs, err);
	return zk->relay != NULL;
}

dur_ms zk_relayed_pause(struct zk *zk)
{
	return dur_longer(REJECTED_PAUSE_MS, zk_relay_login_pause(zk->relay));
}
