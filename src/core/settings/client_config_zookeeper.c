/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Reads --zk-tls-config-file: the settings zookeeper.ssl.* of Kafka's ZkConfigs (KIP-515).
 * Other settings are skipped, so the file may be a broker's server.properties.
 */
#include "client_config_parts.h"

#include <string.h>
#include <strings.h>

#include "base/str.h"
#include "base/typed.h"

#define PREFIX "zookeeper."

/* Without PREFIX, each means the same for brokers. */
static const char *const shared_keys[] = {
	"zookeeper.ssl.truststore.location",
	"zookeeper.ssl.truststore.password",
	"zookeeper.ssl.truststore.type",
	"zookeeper.ssl.keystore.location",
	"zookeeper.ssl.keystore.password",
	"zookeeper.ssl.keystore.type",
	"zookeeper.ssl.enabled.protocols",
	"zookeeper.ssl.cipher.suites",
};

static bool has_value(const struct property *pr, const char *word)
{
	return pr && typed_is(secret_reveal(&pr->value), pr->value.n, word);
}

static void warn(struct client_config *cc, const struct property *pr, const char *text)
{
	config_note(cc, pr->key_at, "%s: %s", pr->key, text);
	cc->notes[cc->n_notes - 1].is_warning = true;
}

/* ZooKeeper's own manual writes keyStore and trustStore. */
static void warn_of_spelling(struct config_build *cb, const char *missing_key)
{
	SCOPED_STRBUF(text);

	strbuf_printf(&text, "this spelling is ignored. Write %s", missing_key);
	for (size_t i = 0; i < cb->pp->n; i++) {
		if (strcasecmp(cb->pp->v[i].key, missing_key) == 0) {
			warn(cb->cc, &cb->pp->v[i], text.s);
			return;
		}
	}
}

static bool read_shared_keys(struct config_build *cb, struct err *err)
{
	for (size_t i = 0; i < sizeof(shared_keys) / sizeof(shared_keys[0]); i++) {
		const struct property *pr = properties_find(cb->pp, shared_keys[i]);
		const struct config_key *row = config_key_find(shared_keys[i] + strlen(PREFIX));

		if (!pr)
			warn_of_spelling(cb, shared_keys[i]);
		else if (pr->value.n > 0 && !config_read_as(cb, pr, row, err))
			return false;
	}
	return true;
}

/* Without a list of versions, this one is the only one. "TLS" names no version. */
static bool read_protocol(struct config_build *cb, struct err *err)
{
	const struct property *pr = properties_find(cb->pp, "zookeeper.ssl.protocol");

	if (!pr || has_value(pr, "tls") || config_has(cb, SETTING_TLS_VERSIONS))
		return true;
	return config_read_as(cb, pr, config_key_find("ssl.enabled.protocols"), err);
}

/* As in Kafka, any value but HTTPS disables the check. Only an empty value is surely meant so. */
static bool read_host_check(struct config_build *cb, struct err *err)
{
	static const char unchecked[] =
		"kafops doesn't check that a server's name fits its certificate";
	const struct property *pr =
		properties_find(cb->pp, "zookeeper.ssl.endpoint.identification.algorithm");
	const char *value;

	if (!pr)
		return true;
	if (!config_read_as(cb, pr, config_key_find(pr->key + strlen(PREFIX)), err))
		return false;
	value = config_text(cb, SETTING_CHECK_HOST);
	cb->cc->tls.must_check_host = typed_is(value, strlen(value), "https");
	if (value[0] == '\0')
		config_note(cb->cc, pr->key_at, "%s", unchecked);
	else if (!cb->cc->tls.must_check_host)
		warn(cb->cc, pr, unchecked);
	return true;
}

static void warn_of_revocation(struct config_build *cb, const char *key)
{
	const struct property *pr = properties_find(cb->pp, key);

	if (has_value(pr, "true"))
		warn(cb->cc, pr, "kafops doesn't check whether a certificate is revoked");
}

static bool read_all(struct config_build *cb, const struct properties *pp, struct err *err)
{
	struct client_tls *tls = &cb->cc->tls;
	const struct secret *password = &tls->keystore.password;

	if (!has_value(properties_find(pp, "zookeeper.ssl.client.enable"), "true"))
		return err_set(err, ERR_FORMAT,
			"the file doesn't enable TLS. Set zookeeper.ssl.client.enable=true, or "
			"connect without --zk-tls-config-file");
	cb->cc->protocol = CLIENT_SSL;
	if (!read_shared_keys(cb, err) || !read_protocol(cb, err) || !config_read_tls(cb, err))
		return false;
	/* ZooKeeper has one password for the store and its key. */
	if (secret_is_set(password))
		secret_setn(&tls->key_password, secret_reveal(password), password->n);
	warn_of_revocation(cb, "zookeeper.ssl.crl.enable");
	warn_of_revocation(cb, "zookeeper.ssl.ocsp.enable");
	return read_host_check(cb, err);
}

bool client_config_read_zookeeper(const struct properties *pp, client_fetch *fetch, void *ctx,
	struct client_config *out, struct err *err)
{
	return config_build(read_all, pp, fetch, ctx, out, err);
}
