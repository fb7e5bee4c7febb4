/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Certificates and the rules of the connection. Java: DefaultSslEngineFactory
 * and SslConfigs of kafka-clients 3.9.1, whose refusals are kept where two
 * settings contradict each other; KIP-651 for PEM.
 */
#include "client_config_parts.h"

#include <string.h>
#include <strings.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"

static void take_secret(const struct config_build *cb, enum setting setting, struct secret *out)
{
	const struct client_value *cv = config_value(cb, setting);

	if (cv->key)
		secret_setn(out, secret_reveal(&cv->v), cv->v.n);
}

/* At most one of the two. */
static bool check_apart(const struct config_build *cb, enum setting a, enum setting b, struct err *err)
{
	if (!config_is_given(cb, a) || !config_is_given(cb, b))
		return true;
	return config_fail(cb, b, ERR_USAGE, err, "%s is also set. Remove one of the two", config_value(cb, a)->key);
}

static bool check_stores(const struct config_build *cb, struct err *err)
{
	return check_apart(cb, SETTING_TRUST_LOCATION, SETTING_TRUST_PEM, err) &&
	       check_apart(cb, SETTING_KEYSTORE_LOCATION, SETTING_KEY_PEM, err) &&
	       check_apart(cb, SETTING_KEYSTORE_LOCATION, SETTING_CHAIN_PEM, err) &&
	       check_apart(cb, SETTING_KEYSTORE_LOCATION, SETTING_KEY_LOCATION, err) &&
	       check_apart(cb, SETTING_KEYSTORE_LOCATION, SETTING_CHAIN_LOCATION, err) &&
	       check_apart(cb, SETTING_KEY_PEM, SETTING_KEY_LOCATION, err) &&
	       check_apart(cb, SETTING_CHAIN_PEM, SETTING_CHAIN_LOCATION, err);
}

/* A key and its chain, each as PEM or as a file: both or none. */
static bool check_pair(const struct config_build *cb, struct err *err)
{
	bool has_key = config_is_given(cb, SETTING_KEY_PEM) || config_is_given(cb, SETTING_KEY_LOCATION);
	bool has_chain = config_is_given(cb, SETTING_CHAIN_PEM) || config_is_given(cb, SETTING_CHAIN_LOCATION);
	bool is_pem = config_is_given(cb, SETTING_KEY_PEM) || config_is_given(cb, SETTING_CHAIN_PEM);
	enum setting key = is_pem ? SETTING_KEY_PEM : SETTING_KEY_LOCATION;
	enum setting chain = is_pem ? SETTING_CHAIN_PEM : SETTING_CHAIN_LOCATION;

	return has_key == has_chain ||
	       config_fail(cb, has_key ? key : chain, ERR_USAGE, err, "%s must be set too", config_setting_name(has_key ? chain : key));
}

bool config_read_stores(const struct config_build *cb, struct client_tls *tls, struct err *err)
{
	if (!check_stores(cb, err) || !check_pair(cb, err))
		return false;
	tls->trust.location = config_take(cb, SETTING_TRUST_LOCATION);
	tls->keystore.location = config_take(cb, SETTING_KEYSTORE_LOCATION);
	tls->key.location = config_take(cb, SETTING_KEY_LOCATION);
	tls->chain.location = config_take(cb, SETTING_CHAIN_LOCATION);
	take_secret(cb, SETTING_TRUST_PASSWORD, &tls->trust.password);
	take_secret(cb, SETTING_KEYSTORE_PASSWORD, &tls->keystore.password);
	take_secret(cb, SETTING_KEY_PASSWORD, &tls->key_password);
	if (config_is_given(cb, SETTING_TRUST_PEM))
		take_secret(cb, SETTING_TRUST_PEM, &tls->trust.pem);
	if (config_is_given(cb, SETTING_KEY_PEM))
		take_secret(cb, SETTING_KEY_PEM, &tls->key.pem);
	if (config_is_given(cb, SETTING_CHAIN_PEM))
		take_secret(cb, SETTING_CHAIN_PEM, &tls->chain.pem);
	return true;
}

/* ---- the rules of the connection ------------------------------------------------ */

/* Java's only names are HTTPS and LDAPS; nothing means no check; librdkafka says "none". */
static bool read_check_host(struct config_build *cb, struct err *err)
{
	const char *text = config_text(cb, SETTING_CHECK_HOST);

	cb->cc->tls.must_check_host = !text || strcasecmp(text, "https") == 0;
	if (cb->cc->tls.must_check_host)
		return true;
	if (*text != '\0' && strcasecmp(text, "none") != 0)
		return config_fail(cb, SETTING_CHECK_HOST, ERR_USAGE, err, "unknown value \"%s\". Use https to check the "
				   "broker's name against its certificate, or an empty value to skip this check", STR_QUOTE(text, 32));
	config_note(cb->cc, config_value(cb, SETTING_CHECK_HOST)->at, "kafops doesn't check that a broker's name fits its certificate");
	return true;
}

static bool read_verify(struct config_build *cb, struct err *err)
{
	if (!config_bool(cb, SETTING_VERIFY, true, &cb->cc->tls.must_verify, err))
		return false;
	if (!cb->cc->tls.must_verify)
		config_note(cb->cc, config_value(cb, SETTING_VERIFY)->at, "kafops doesn't check the brokers' certificates. "
			    "Any server that answers gets the password");
	return true;
}

static unsigned version_bit(const char *name, size_t n)
{
	static const struct { const char *name; unsigned bit; } versions[] = {
		{ "TLSv1", CLIENT_TLS_1_0 }, { "TLSv1.0", CLIENT_TLS_1_0 }, { "TLSv1.1", CLIENT_TLS_1_1 },
		{ "TLSv1.2", CLIENT_TLS_1_2 }, { "TLSv1.3", CLIENT_TLS_1_3 },
	};

	for (size_t i = 0; i < sizeof(versions) / sizeof(versions[0]); i++)
		if (strlen(versions[i].name) == n && strncasecmp(versions[i].name, name, n) == 0)
			return versions[i].bit;
	return 0;
}

/* Names that Java knows and nobody shall use. */
static bool is_old_version(const char *name, size_t n)
{
	return n >= 3 && strncasecmp(name, "SSL", 3) == 0;
}

static bool read_versions(struct config_build *cb, struct err *err)
{
	const char *s = config_text(cb, SETTING_TLS_VERSIONS);
	unsigned bits = 0;

	if (!s)
		return true;
	for (size_t n; *s; s += n) {
		s += strspn(s, ", \t\r\n");
		n = strcspn(s, ", \t\r\n");
		if (n > 0 && version_bit(s, n) == 0 && !is_old_version(s, n))
			return config_fail(cb, SETTING_TLS_VERSIONS, ERR_USAGE, err, "unknown TLS version \"%s\". Use TLSv1.3, "
					   "TLSv1.2, TLSv1.1 or TLSv1", STR_QUOTEN(s, n, 32));
		bits |= version_bit(s, n);
	}
	if (bits == 0)
		return config_fail(cb, SETTING_TLS_VERSIONS, ERR_USAGE, err, "no supported TLS version is listed. The usual value is TLSv1.2,TLSv1.3");
	cb->cc->tls.versions = bits;
	return true;
}

bool config_read_tls(struct config_build *cb, struct err *err)
{
	if (!config_read_stores(cb, &cb->cc->tls, err))
		return false;
	cb->cc->tls.ciphers = config_take(cb, SETTING_CIPHERS);
	return read_check_host(cb, err) && read_verify(cb, err) && read_versions(cb, err);
}
