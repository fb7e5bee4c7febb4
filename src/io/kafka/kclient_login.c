/* SPDX-License-Identifier: Apache-2.0 */
/*
 * When a connection may log in. Servers count logins that they refuse, and lock the account after a
 * few. So while no connection is logged in, each login waits for the answer to the one before,
 * and the first refusal ends that for all of them: the next one tries after 5 minutes, then 10, up
 * to an hour, or when the user asks (kclient_retry). While other brokers accept the login, only the
 * one that refuses it waits so long. With several clusters, io/shared_logins extends these
 * turns to all processes.
 */
#include "base/str.h"
#include "base/units.h"
#include "core/settings/client_config.h"
#include "core/cluster/event.h"
#include "io/shared_logins.h"
#include "io/token/token.h"
#include "kclient_parts.h"
#include "kconn.h"

mono_ms klogin_due(const struct klink *ln)
{
	const struct kclient *kc = ln->kc;
	bool has_login = client_protocol_has_sasl(kc->opt.config->protocol);

	return has_login && !kc->is_login_proven ? kc->next_login : (mono_ms){ 0 };
}

static bool is_any_up(const struct kclient *kc, const struct klink *except)
{
	for (size_t i = 0; i < kc->n_links; i++)
		if (kc->links[i] != except && kc->links[i]->state == LINK_UP)
			return true;
	return false;
}

static void set_refused(struct kclient *kc, const struct err *err)
{
	pthread_mutex_lock(&kc->lock);
	kc->refused = err ? *err : (struct err){ 0 };
	pthread_mutex_unlock(&kc->lock);
}

static void pause_logins(struct kclient *kc, const struct err *why)
{
	kc->login_wait = dur_doubled(kc->login_wait, kc->times.login_first, kc->times.login_most);
	kc->next_login = (mono_ms){ kc->now.ms + kc->login_wait };
	kc->is_login_proven = false;
	set_refused(kc, why);
}

static bool has_shared_turn(struct kclient *kc, dur_ms connect_time)
{
	struct err why = { 0 };
	enum login_turn turn = shared_login_take_turn(&kc->opt.config->login, connect_time, &why);

	if (turn == LOGIN_MUST_WAIT)
		kc->login_recheck = (mono_ms){ kc->now.ms + SHARED_LOGIN_RECHECK_MS };
	if (turn == LOGIN_IS_PAUSED) {
		pause_logins(kc, &why);
		kasks_note(kc, &why);
		klinks_hold(kc, NULL, BROKER_NONE, &why);
	}
	kc->has_shared_turn = turn == LOGIN_MAY_TRY;
	return kc->has_shared_turn;
}

static void note_connect_time(struct klink *ln)
{
	if (!ln->conn || !kconn_awaits_turn(ln->conn))
		ln->connect_time = -1;
	else if (ln->connect_time < 0)
		ln->connect_time = mono_since(ln->kc->now, ln->listened);
}

void klogin_turn(struct kclient *kc)
{
	bool is_safe = kc->is_login_proven && is_any_up(kc, NULL), is_taken = false;
	size_t n_writes = kafka_write_count(kc->write);

	for (size_t i = 0; i < n_writes; i++)
		is_taken |= kconn_has_turn(kafka_write_conn(kc->write, i));
	for (size_t i = 0; i < kc->n_links; i++)
		is_taken |= kc->links[i]->conn && kconn_has_turn(kc->links[i]->conn);
	for (size_t i = 0; i < kc->n_links; i++)
		note_connect_time(kc->links[i]);
	if (kc->has_shared_turn && !is_taken)
		shared_login_undecided(&kc->opt.config->login);
	kc->has_shared_turn &= is_taken;
	kc->login_recheck = (mono_ms){ 0 };
	for (size_t i = 0; i < n_writes + kc->n_links && (is_safe || !is_taken); i++) {
		const struct klink *ln = i < n_writes ? NULL : kc->links[i - n_writes];
		struct kconn *conn = ln ? ln->conn : kafka_write_conn(kc->write, i);

		if (!conn || !kconn_awaits_turn(conn))
			continue;
		if (!is_safe && !has_shared_turn(kc, ln ? ln->connect_time : 0))
			break;
		kconn_give_turn(conn, kc->now);
		is_taken = true;
	}
	atomic_store(&kc->is_login_open, is_taken && !kc->is_login_proven);
}

bool klogin_may_try(const struct kclient *kc, int32_t broker, struct err *err)
{
	const struct klink *ln = klink_find(kc, broker);

	if (kc->refused.code != ERR_NONE && kc->now.ms < kc->next_login.ms)
		return err_set(err, ERR_REFUSED, "%s", kc->refused.text);
	if (ln && ln->login_wait > 0 && kc->now.ms < ln->retry_at.ms)
		return err_set(err, ERR_REFUSED, "%s", ln->err.text);
	return true;
}

bool kclient_is_login_refused(struct kclient *kc, struct err *err)
{
	struct err refused;

	pthread_mutex_lock(&kc->lock);
	refused = kc->refused;
	pthread_mutex_unlock(&kc->lock);
	if (refused.code != ERR_NONE)
		return !err_copy(err, &refused);
	return atomic_load(&kc->is_login_open) && !err_set(err, ERR_REFUSED, "no broker has accepted the login yet. Try again in a moment");
}

/* With a token server, only that server checks the secret. */
static bool brokers_check_secret(const struct kclient *kc)
{
	return !kc->opt.config->login.server.name;
}

void klogin_accepted(struct kclient *kc)
{
	set_refused(kc, NULL);
	if (brokers_check_secret(kc))
		shared_login_accepted(&kc->opt.config->login);
	atomic_store(&kc->is_login_open, false);
	kc->is_login_proven = true;
	kc->login_wait = 0;
}

void klogin_hold(struct kclient *kc, const struct err *why)
{
	if (brokers_check_secret(kc))
		shared_login_refused(&kc->opt.config->login, why);
	pause_logins(kc, why);
}

bool klogin_refused(struct klink *ln)
{
	struct kclient *kc = ln->kc;
	bool is_for_all = !is_any_up(kc, ln) || !kc->is_login_proven;
	struct err said = ln->err;
	dur_ms wait;

	if (is_for_all)
		klogin_hold(kc, &said);
	else
		ln->login_wait = dur_doubled(ln->login_wait, kc->times.login_first, kc->times.login_most);
	wait = is_for_all ? kc->login_wait : ln->login_wait;
	ln->retry_at = (mono_ms){ kc->now.ms + wait };
	if (!kc->opt.once) {
		err_init(&ln->err);
		err_because(&ln->err, said.code, said.causes | BECAUSE_LOGIN_PAUSED,
			"%s. Next login in %s; :reconnect tries now", said.text, UNITS_DUR(wait));
	}
	return is_for_all;
}

void klogin_retry(struct kclient *kc)
{
	token_retry();
	kc->next_login = (mono_ms){ 0 };
	for (size_t i = 0; i < kc->n_links; i++)
		kc->links[i]->retry_at = (mono_ms){ 0 };
}
