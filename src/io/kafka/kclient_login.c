/* SPDX-License-Identifier: Apache-2.0 */
/*
 * When a connection may log in. Servers count logins that they refuse, and lock the account after a
 * few. So as long as no broker has accepted the login, the connections try it one after the other,
 * and the first refusal ends that for all of them: the next one tries after 5 minutes, then 10, up
 * to an hour, or when the user asks (kclient_retry). While other brokers accept the login, only the
 * one that refuses it waits so long.
 */
#include "base/str.h"
#include "base/units.h"
#include "core/settings/client_config.h"
#include "core/cluster/event.h"
#include "kclient_parts.h"

mono_ms klogin_due(const struct klink *ln)
{
	const struct kclient *kc = ln->kc;
	bool has_login = client_protocol_has_sasl(kc->opt.config->protocol);

	return has_login && !kc->is_login_proven ? kc->next_login : (mono_ms){ 0 };
}

void klogin_begun(struct klink *ln)
{
	ln->kc->next_login = (mono_ms){ ln->kc->now.ms + ln->kc->times.login_apart };
}

static void set_refused(struct kclient *kc, const struct err *err)
{
	pthread_mutex_lock(&kc->lock);
	if (err)
		kc->refused = *err;
	else
		err_init(&kc->refused);
	pthread_mutex_unlock(&kc->lock);
}

bool kclient_is_login_refused(struct kclient *kc, struct err *err)
{
	struct err refused;

	pthread_mutex_lock(&kc->lock);
	refused = kc->refused;
	pthread_mutex_unlock(&kc->lock);
	if (refused.code != ERR_NONE)
		err_set(err, refused.code, "%s", refused.text);
	return refused.code != ERR_NONE;
}

void klogin_accepted(struct klink *ln)
{
	set_refused(ln->kc, NULL);
	ln->kc->is_login_proven = true;
	ln->kc->login_wait = ln->login_wait = 0;
}

void klogin_not_tried(struct klink *ln)
{
	/* It failed before or for another reason: the next one needn't wait for it. */
	ln->kc->next_login = (mono_ms){ 0 };
}

static bool is_accepted_elsewhere(const struct klink *ln)
{
	const struct kclient *kc = ln->kc;

	for (size_t i = 0; i < kc->n_links; i++)
		if (kc->links[i] != ln && kc->links[i]->state == LINK_UP)
			return true;
	return false;
}

bool klogin_refused(struct klink *ln)
{
	struct kclient *kc = ln->kc;
	bool is_for_all = !is_accepted_elsewhere(ln);
	dur_ms *wait = is_for_all ? &kc->login_wait : &ln->login_wait;
	char text[UNITS_TEXT_MAX];
	struct err said = ln->err;

	*wait = dur_doubled(*wait, kc->times.login_first, kc->times.login_most);
	ln->retry_at = (mono_ms){ kc->now.ms + *wait };
	if (is_for_all) {
		kc->is_login_proven = false;
		set_refused(kc, &said);
		kc->next_login = ln->retry_at;
	}
	if (!kc->opt.once) {
		err_init(&ln->err);
		err_set(&ln->err, said.code, "%s. Next login in %s; :reconnect tries now",
			said.text, units_dur(text, *wait));
	}
	return is_for_all;
}

void klogin_retry(struct kclient *kc)
{
	kc->next_login = (mono_ms){ 0 };
	for (size_t i = 0; i < kc->n_links; i++)
		kc->links[i]->retry_at = (mono_ms){ 0 };
}
