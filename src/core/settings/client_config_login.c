/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Who we are to the brokers. Kafka takes it from the options of the login
 * module in sasl.jaas.config, librdkafka from settings of their own; where both
 * are given, Kafka's counts. Java: PlainLoginModule, ScramLoginModule,
 * KerberosLogin.getServiceName of kafka-clients 3.9.1; Krb5LoginModule of JDK 17.
 */
#include "client_config_parts.h"

#include <string.h>
#include <strings.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "jaas.h"

static const char *const mechanism_names[] = {
	[CLIENT_PLAIN] = "PLAIN",
	[CLIENT_SCRAM_SHA_256] = "SCRAM-SHA-256",
	[CLIENT_SCRAM_SHA_512] = "SCRAM-SHA-512",
	[CLIENT_GSSAPI] = "GSSAPI",
	[CLIENT_OAUTHBEARER] = "OAUTHBEARER",
	[CLIENT_DIGEST_MD5] = "DIGEST-MD5",
};

#define N_MECHANISMS (sizeof(mechanism_names) / sizeof(mechanism_names[0]))

const char *client_mechanism_name(enum client_mechanism mechanism)
{
	return (size_t)mechanism < N_MECHANISMS ? mechanism_names[mechanism] : "?";
}

/* Kafka's default is GSSAPI (SaslConfigs.DEFAULT_SASL_MECHANISM). */
static bool read_mechanism(struct config_build *cb, struct err *err)
{
	const char *text = config_text(cb, SETTING_MECHANISM);

	if (config_is_msk(cb))
		text = "OAUTHBEARER";
	cb->cc->login.mechanism = CLIENT_GSSAPI;
	for (size_t i = 0; text && i <= CLIENT_OAUTHBEARER; i++)
		if (strcasecmp(text, mechanism_names[i]) == 0) {
			cb->cc->login.mechanism = (enum client_mechanism)i;
			return true;
		}
	return !text || config_fail(cb, SETTING_MECHANISM, ERR_USAGE, err, "unknown mechanism \"%s\". Use PLAIN, "
				    "SCRAM-SHA-256, SCRAM-SHA-512, GSSAPI, OAUTHBEARER or AWS_MSK_IAM", STR_QUOTE(text, 64));
}

/* The line after the value, if it looks like an option: NAME="VALUE". Otherwise 0. */
static unsigned lost_line(const struct config_build *cb, const struct client_value *cv)
{
	const struct property *next = cv->entry + 1 < cb->pp->n ? &cb->pp->v[cv->entry + 1] : NULL;

	if (!next || str_ends(secret_reveal(&cv->v), ";") || config_key_find(next->key))
		return 0;
	return strpbrk(secret_reveal(&next->value), "\"';") ? next->key_at.line : 0;
}

static bool read_jaas(struct config_build *cb, struct jaas *ja, struct err *err)
{
	const struct client_value *cv = config_value(cb, SETTING_JAAS);
	struct err why = { 0 };

	if (jaas_read(secret_reveal(&cv->v), ja, &why))
		return true;
	config_blame_blank(cv, err);
	err_wrap(&why, "line %u, column %u: %s", cv->value_at.line, cv->value_at.column, cv->key);
	if (lost_line(cb, cv) > 0)
		return err_set(err, why.code, "%s (if line %u continues the value, end the line above it with a backslash)", why.text,
			       lost_line(cb, cv));
	return err_copy(err, &why);
}

static bool check_module(const struct config_build *cb, const struct jaas *ja, const char *module, const char *other, struct err *err)
{
	if (jaas_module_is(ja, module) || (other && jaas_module_is(ja, other)))
		return true;
	return config_fail(cb, SETTING_JAAS, ERR_USAGE, err, "sasl.mechanism %s needs the login module %s, not %s",
			   client_mechanism_name(cb->cc->login.mechanism), module, STR_QUOTE(ja->module, 80));
}

static char *option(const struct jaas *ja, const char *name)
{
	const struct secret *found = jaas_find(ja, name);

	return found && found->n > 0 ? mem_strdup(secret_reveal(found)) : NULL;
}

/* As Boolean.parseBoolean, which Krb5LoginModule and ScramLoginModule use. */
static bool option_is_true(const struct jaas *ja, const char *name)
{
	const struct secret *found = jaas_find(ja, name);

	return found && strcasecmp(secret_reveal(found), "true") == 0;
}

/* ---- PLAIN, SCRAM ----------------------------------------------------------- */

/* PlainLoginModule doesn't bring Kafka's SCRAM client with it; ScramLoginModule's name and password serve PLAIN, too. */
static bool password_from_jaas(struct config_build *cb, const struct jaas *ja, struct err *err)
{
	struct client_login *lg = &cb->cc->login;
	const struct secret *password = jaas_find(ja, "password");
	bool is_plain = lg->mechanism == CLIENT_PLAIN;

	if (!check_module(cb, ja, is_plain ? "PlainLoginModule" : "ScramLoginModule",
			  is_plain ? "ScramLoginModule" : NULL, err))
		return false;
	lg->username = option(ja, "username");
	if (!lg->username || !password)
		return config_fail(cb, SETTING_JAAS, ERR_USAGE, err, "the login module needs the option %s",
				   lg->username ? "password" : "username");
	secret_setn(&lg->password, secret_reveal(password), password->n);
	lg->is_token = !is_plain && option_is_true(ja, "tokenauth");
	return true;
}

static bool password_from_settings(struct config_build *cb, struct err *err)
{
	struct client_login *lg = &cb->cc->login;
	const struct secret *password = &config_value(cb, SETTING_PASSWORD)->v;

	if (!config_has(cb, SETTING_USERNAME) && !config_has(cb, SETTING_PASSWORD))
		return config_fail(cb, SETTING_JAAS, ERR_USAGE, err, "this setting is missing. For %s, write %sLoginModule required "
				   "username=\"NAME\" password=\"PASSWORD\";", client_mechanism_name(lg->mechanism),
				   lg->mechanism == CLIENT_PLAIN ? "org.apache.kafka.common.security.plain.Plain" :
				   "org.apache.kafka.common.security.scram.Scram");
	lg->username = config_take(cb, SETTING_USERNAME);
	if (!lg->username)
		return config_fail(cb, SETTING_USERNAME, ERR_USAGE, err, "this setting is missing: the user name for the login");
	if (!config_has(cb, SETTING_PASSWORD))
		return config_fail(cb, SETTING_PASSWORD, ERR_USAGE, err, "this setting is missing: the password for the login");
	secret_setn(&lg->password, secret_reveal(password), password->n);
	return true;
}

/* ---- GSSAPI ------------------------------------------------------------------ */

/* Kafka has the service's name from the option or from the setting, and wants them alike. */
static bool read_service(struct config_build *cb, const struct jaas *ja, struct err *err)
{
	struct client_login *lg = &cb->cc->login;
	const char *setting = config_text(cb, SETTING_KRB_SERVICE);

	lg->service = option(ja, "serviceName");
	if (!lg->service)
		lg->service = config_take(cb, SETTING_KRB_SERVICE);
	else if (setting && *setting && strcmp(lg->service, setting) != 0)
		return config_fail(cb, SETTING_KRB_SERVICE, ERR_USAGE, err,
				   "serviceName in sasl.jaas.config has another value. Remove one of the two");
	if (!lg->service && ja->module)
		return config_fail(cb, SETTING_KRB_SERVICE, ERR_USAGE, err, "this setting is missing. Set it to the brokers' "
				   "Kerberos service name, usually kafka");
	if (!lg->service)
		lg->service = mem_strdup("kafka"); /* librdkafka's default */
	return true;
}

static void take_kerberos_options(const struct jaas *ja, struct client_login *lg)
{
	lg->principal = option(ja, "principal");
	lg->keytab = option(ja, "keyTab");
	lg->use_keytab = option_is_true(ja, "useKeyTab");
	if (option_is_true(ja, "useTicketCache"))
		lg->ticket_cache = option(ja, "ticketCache");
}

static bool read_kerberos(struct config_build *cb, const struct jaas *ja, struct err *err)
{
	struct client_login *lg = &cb->cc->login;

	if (ja->module && !check_module(cb, ja, "Krb5LoginModule", NULL, err))
		return false;
	if (!read_service(cb, ja, err))
		return false;
	if (ja->module) {
		take_kerberos_options(ja, lg);
	} else {
		lg->principal = config_take(cb, SETTING_KRB_PRINCIPAL);
		lg->keytab = config_take(cb, SETTING_KRB_KEYTAB);
		lg->use_keytab = lg->keytab != NULL;
	}
	if (lg->use_keytab && !lg->principal)
		return config_fail(cb, ja->module ? SETTING_JAAS : SETTING_KRB_PRINCIPAL, ERR_USAGE, err,
				   "a keytab also needs the principal");
	return true;
}

/* ---- ZooKeeper --------------------------------------------------------------------- */

/* ZooKeeper's client ignores serviceName. It has a system property, which kafops accepts as an option. */
static bool read_zookeeper_kerberos(const struct jaas *ja, struct client_login *lg, struct err *err)
{
	lg->mechanism = CLIENT_GSSAPI;
	lg->service = option(ja, "zookeeper.sasl.client.username");
	take_kerberos_options(ja, lg);
	if (lg->use_keytab && !lg->principal)
		return err_set(err, ERR_FORMAT, "section Client: a keytab also needs the option principal");
	return true;
}

/* Any module with a user and a password means DIGEST-MD5, also PlainLoginModule (SecurityUtils.createSaslClient). */
static bool read_zookeeper_password(const struct jaas *ja, struct client_login *lg, struct err *err)
{
	const struct secret *password = jaas_find(ja, "password");

	lg->mechanism = CLIENT_DIGEST_MD5;
	lg->username = option(ja, "username");
	if (!lg->username || !password)
		return err_set(err, ERR_FORMAT, "section Client: the login module needs the option %s", lg->username ? "password" : "username");
	secret_setn(&lg->password, secret_reveal(password), password->n);
	return true;
}

bool client_login_read_zookeeper(const char *text, struct client_login *out, struct err *err)
{
	struct jaas ja;
	bool is_ok;

	*out = (struct client_login){ .username = NULL };
	if (!jaas_read_file(text, "Client", &ja, err))
		return false;
	if (jaas_module_is(&ja, "Krb5LoginModule"))
		is_ok = read_zookeeper_kerberos(&ja, out, err);
	else
		is_ok = read_zookeeper_password(&ja, out, err);
	if (!out->service)
		out->service = mem_strdup("zookeeper");
	jaas_fini(&ja);
	if (!is_ok) {
		client_login_fini(out);
		*out = (struct client_login){ .username = NULL };
	}
	return is_ok;
}

/* ---- the whole -------------------------------------------------------------------- */

static void note_both(struct config_build *cb, enum setting setting)
{
	if (config_has(cb, SETTING_JAAS) && config_has(cb, setting))
		config_note(cb->cc, config_value(cb, setting)->at, "%s is ignored because sasl.jaas.config is set",
			    config_value(cb, setting)->key);
}

static void mark_ignored(struct config_build *cb, enum setting setting, bool is_used)
{
	if (config_has(cb, setting) && !is_used)
		cb->cc->settings[config_value(cb, setting)->entry].use = CLIENT_NO_MEANING;
}

/* Settings that only another way to log in reads. */
static void mark_other_ways(struct config_build *cb)
{
	const struct client_login *lg = &cb->cc->login;

	for (enum setting s = SETTING_TOKEN_ID; s <= SETTING_TOKEN_CA_PEM; s++)
		mark_ignored(cb, s, s == SETTING_TOKEN_EXTENSIONS ? lg->extensions.n > 0 :
			     lg->server.name && (!cb->is_strimzi || s == SETTING_TOKEN_URLENCODE));
	mark_ignored(cb, SETTING_TOKEN_URL, !lg->unsecured_claims && !cb->is_strimzi);
	mark_ignored(cb, SETTING_LOGIN_HANDLER, lg->server.name || cb->is_strimzi || config_is_msk(cb));
	mark_ignored(cb, SETTING_CLIENT_HANDLER, config_is_msk(cb));
}

bool config_read_login(struct config_build *cb, struct err *err)
{
	struct jaas ja = { .module = NULL };
	bool is_ok = read_mechanism(cb, err) && (!config_has(cb, SETTING_JAAS) || read_jaas(cb, &ja, err));

	if (!is_ok)
		return false;
	note_both(cb, SETTING_USERNAME);
	note_both(cb, SETTING_PASSWORD);
	note_both(cb, SETTING_KRB_PRINCIPAL);
	note_both(cb, SETTING_KRB_KEYTAB);
	switch (cb->cc->login.mechanism) {
	case CLIENT_GSSAPI:
		is_ok = read_kerberos(cb, &ja, err);
		break;
	case CLIENT_OAUTHBEARER:
		is_ok = config_is_msk(cb) ? config_read_msk(cb, &ja, err) :
			(!ja.module || check_module(cb, &ja, "OAuthBearerLoginModule", NULL, err)) && config_read_oauth(cb, &ja, err);
		break;
	default:
		is_ok = ja.module ? password_from_jaas(cb, &ja, err) : password_from_settings(cb, err);
	}
	mark_other_ways(cb);
	jaas_fini(&ja);
	return is_ok;
}
