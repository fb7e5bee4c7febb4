/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The settings of OAUTHBEARER: the source of the token, and the extensions. Java:
 * OAuthBearerLoginCallbackHandler and JaasOptionsUtils of kafka-clients 3.9.1, and
 * ClientCredentialsJwtRetriever of 4.1.2.
 */
#include "client_config_parts.h"

#include <limits.h>
#include <string.h>
#include <strings.h>

#include "base/mem.h"
#include "base/str.h"
#include "jaas.h"

#define LETTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
#define DIGITS "0123456789"

enum { TIMEOUT_MS = 10000, BACKOFF_MS = 100, BACKOFF_MAX_MS = 10000 };

/* ---- extensions ---- */

/* OAuthBearerClientInitialResponse.validateExtensions */
static bool add_extension(
	struct config_build *cb, enum setting from, const struct secret *pair, struct err *err)
{
	const char *text = secret_reveal(pair);
	size_t n = strspn(text, LETTERS);

	if (n == 0 || text[n] != '=' || str_starts(text, "auth="))
		return config_fail(cb, from, ERR_USAGE, err,
			"an extension needs a value, and a name of only letters other than auth");
	for (const char *c = text + n + 1; *c || c == text + n + 1; c++)
		if ((*c < ' ' || *c > '~') && (*c == '\0' || !strchr("\t\r\n", *c)))
			return config_fail(cb, from, ERR_USAGE, err,
				"the extension %.*s needs a value of printable ASCII characters",
				(int)n, text);
	secret_putn(&cb->cc->login.extensions, text, pair->n);
	secret_putc(&cb->cc->login.extensions, '\001');
	return true;
}

/* The name of the extension that a JAAS option sets, or NULL. Each handler has its own prefix. */
static const char *extension_of(const struct config_build *cb, const char *option)
{
	if (str_starts(option, "oauth.sasl.extension."))
		return option + strlen("oauth.sasl.extension.");
	if (str_starts(option, "extension_") ||
		(cb->cc->login.unsecured_claims && str_starts(option, "unsecuredLoginExtension_")))
		return strchr(option, '_') + 1;
	return NULL;
}

static bool read_extensions(struct config_build *cb, const struct jaas *ja, struct err *err)
{
	const char *list = config_text(cb, SETTING_TOKEN_EXTENSIONS);
	struct secret pair = { 0 };
	bool is_ok = true;

	for (size_t i = 0; is_ok && i < ja->n; i++) {
		const char *name = extension_of(cb, ja->v[i].name);

		if (!name)
			continue;
		secret_set(&pair, name);
		secret_putc(&pair, '=');
		secret_putn(&pair, secret_reveal(&ja->v[i].value), ja->v[i].value.n);
		is_ok = add_extension(cb, SETTING_JAAS, &pair, err);
		list = NULL; /* Kafka's form wins over librdkafka's */
	}
	while (is_ok && list && *list) {
		size_t n = strcspn(list, ",");

		config_set_trimmed(&pair, list, n);
		is_ok = pair.n == 0 || add_extension(cb, SETTING_TOKEN_EXTENSIONS, &pair, err);
		list += n + (list[n] == ',');
	}
	secret_fini(&pair);
	return is_ok;
}

/* ---- the token server ---- */

/* Ignoring one of these settings would log in differently than Kafka's tools do. */
static bool check_flow(const struct config_build *cb, struct err *err)
{
	static const struct {
		const char *prefix, *allowed[2]; /* how the key begins, and the value may end */
	} flows[] = {
		{ "sasl.login.callback.handler.class",
			{ ".OAuthBearerLoginCallbackHandler",
				".OAuthBearerUnsecuredLoginCallbackHandler" } },
		{ "sasl.login.class", { ".OAuthBearerRefreshingLogin", ".DefaultLogin" } },
		{ "sasl.oauthbearer.jwt.retriever.class",
			{ ".ClientCredentialsJwtRetriever", ".DefaultJwtRetriever" } },
		{ "sasl.oauthbearer.assertion.", { NULL } },
		{ "sasl.oauthbearer.grant.type", { "client_credentials" } },
		{ "sasl.oauthbearer.metadata.authentication.type", { "none" } },
	};

	for (size_t i = 0; i < cb->pp->n; i++) {
		const struct property *pr = &cb->pp->v[i];
		struct secret value = { 0 };
		bool is_other = false;

		config_set_trimmed(&value, secret_reveal(&pr->value), pr->value.n);
		for (size_t k = 0; k < sizeof(flows) / sizeof(flows[0]) && !is_other; k++) {
			is_other = str_starts(pr->key, flows[k].prefix);
			for (size_t j = 0; is_other && j < 2 && flows[k].allowed[j]; j++)
				is_other = !str_ends(secret_reveal(&value), flows[k].allowed[j]);
		}
		is_other = is_other && value.n > 0 && pr->later == PROPERTIES_NONE;
		secret_fini(&value);
		if (is_other)
			return err_set(err, ERR_UNSUPPORTED,
				"line %u, column %u: %s: " OTHER_FLOW_TEXT, pr->key_at.line,
				pr->key_at.column, STR_QUOTE(pr->key, 60));
	}
	return true;
}

/* Returns HOST or HOST:PORT of an http or https URL, or NULL. */
static char *address_of(const char *url)
{
	const char *begin = strstr(url, "://") + 3, *end = begin + strcspn(begin, "/?#"), *port;

	for (const char *c = url; *c; c++) {
		if ((unsigned char)*c <= ' ')
			return NULL;
		if (*c == '@' && c < end)
			begin = c + 1;
	}
	port = begin + strcspn(begin, *begin == '[' ? "]/?#" : ":/?#");
	port += *port == ']';
	if (port == begin || (port < end && port + 1 + strspn(port + 1, DIGITS) != end))
		return NULL;
	return mem_strndup(begin, (size_t)(end - begin));
}

static bool is_loopback(const char *address)
{
	bool has_brackets = *address == '[';
	char host[SERVER_HOST_MAX];

	address += has_brackets;
	return str_copyn(host, sizeof(host), address, strcspn(address, has_brackets ? "]" : ":")) &&
		host_is_loopback(host);
}

static bool read_url(struct config_build *cb, const char *url, struct err *err)
{
	struct client_token_server *server = &cb->cc->login.server;
	size_t n_notes = cb->cc->n_notes;
	char *address = NULL;
	SCOPED_STRBUF(name);

	server->has_tls = strncasecmp(url, "https://", 8) == 0;
	if (server->has_tls || strncasecmp(url, "http://", 7) == 0)
		address = address_of(url);
	if (!address)
		return config_fail(cb, SETTING_TOKEN_URL, ERR_USAGE, err,
			"write the URL as https://HOST[:PORT]/PATH%s",
			cb->is_strimzi ? "" : ", or file:///PATH for a file with the token");
	if (!server->has_tls && !is_loopback(address))
		config_note(cb->cc, config_value(cb, SETTING_TOKEN_URL)->at,
			"the client secret goes to %s without encryption. Use an https URL",
			address);
	if (cb->cc->n_notes > n_notes)
		cb->cc->notes[n_notes].is_warning = true;
	strbuf_printf(&name, "token server %s", address);
	server->name = strbuf_take(&name);
	secret_set(&server->url, url);
	mem_free(&address);
	return true;
}

/* From Kafka 4.1, a setting wins over its JAAS option. Returns false if both are empty. */
static bool read_credential(const struct config_build *cb, enum setting setting,
	const struct secret *option, struct secret *out)
{
	const struct secret *from =
		config_is_given(cb, setting) ? &config_value(cb, setting)->v : option;

	if (from)
		config_set_trimmed(out, secret_reveal(from), from->n);
	return out->n > 0;
}

static bool read_credentials(struct config_build *cb, const struct jaas *ja, struct err *err)
{
	struct client_token_server *server = &cb->cc->login.server;
	bool has_id = read_credential(cb, SETTING_TOKEN_ID, jaas_find(ja, "clientId"), &server->id);
	enum setting missing = has_id ? SETTING_TOKEN_SECRET : SETTING_TOKEN_ID;

	read_credential(cb, SETTING_TOKEN_SCOPE, jaas_find(ja, "scope"), &server->scope);
	if (has_id && read_credential(cb, missing, jaas_find(ja, "clientSecret"), &server->secret))
		return true;
	return config_fail(cb, SETTING_JAAS, ERR_USAGE, err,
		"the token server needs the option %s, or the setting %s",
		has_id ? "clientSecret" : "clientId", config_setting_name(missing));
}

static bool read_ms(const struct config_build *cb, enum setting setting, dur_ms otherwise,
	dur_ms *out, struct err *err)
{
	*out = otherwise;
	return !config_is_given(cb, setting) ||
		str_to_i64(config_text(cb, setting), 0, INT_MAX, out) ||
		config_fail(cb, setting, ERR_USAGE, err,
			"the value must be a number of milliseconds (0 to %d)", INT_MAX);
}

static bool read_tuning(const struct config_build *cb, struct err *err)
{
	struct client_token_server *server = &cb->cc->login.server;

	return config_bool(cb, SETTING_TOKEN_URLENCODE, false, &server->must_urlencode, err) &&
		read_ms(cb, SETTING_TOKEN_CONNECT_TIMEOUT, TIMEOUT_MS, &server->connect_ms, err) &&
		read_ms(cb, SETTING_TOKEN_READ_TIMEOUT, TIMEOUT_MS, &server->read_ms, err) &&
		read_ms(cb, SETTING_TOKEN_BACKOFF, BACKOFF_MS, &server->backoff_ms, err) &&
		read_ms(cb, SETTING_TOKEN_BACKOFF_MAX, BACKOFF_MAX_MS, &server->retries_ms, err);
}

bool config_read_token_server(struct config_build *cb, const struct jaas *ja, struct err *err)
{
	static const struct client_token_names names = {
		.url = "sasl.oauthbearer.token.endpoint.url",
		.trust = "ssl.truststore.location",
		.connect = "sasl.login.connect.timeout.ms",
		.read = "sasl.login.read.timeout.ms",
		.keystore = "ssl.keystore.location",
	};

	cb->cc->login.server.names = &names;
	return read_url(cb, config_text(cb, SETTING_TOKEN_URL), err) &&
		read_credentials(cb, ja, err) && read_tuning(cb, err);
}

/* The stores for the token server are JAAS options. The file's own ssl.* are for the brokers. */
static bool read_stores(struct config_build *cb, const struct jaas *ja, struct err *err)
{
	const struct client_value *ca = config_value(cb, SETTING_TOKEN_CA);
	struct config_build options = { .cc = cb->cc };

	/* The values are borrowed. */
	if (config_is_given(cb, SETTING_TOKEN_CA) && !str_same(secret_reveal(&ca->v), "probe"))
		options.values[SETTING_TRUST_LOCATION] = *ca;
	options.values[SETTING_TRUST_PEM] = *config_value(cb, SETTING_TOKEN_CA_PEM);
	for (size_t i = 0; i < ja->n; i++) {
		const struct config_key *row = config_key_find(ja->v[i].name);

		if (row)
			options.values[row->setting] = (struct client_value){ .key = row->name,
				.at = config_value(cb, SETTING_JAAS)->at,
				.v = ja->v[i].value };
	}
	return config_read_stores(&options, &cb->cc->login.server.tls, err);
}

/* ---- the source ---- */

/* KIP-768: a token endpoint that is a file: URL is a file with the token. */
static bool read_token_file(struct config_build *cb, const char *path, struct err *err)
{
	if (str_starts(path, "//")) /* then a host, which is empty or this machine */
		path = strchr(path + 2, '/');
	if (!path || *path != '/')
		return config_fail(
			cb, SETTING_TOKEN_URL, ERR_USAGE, err, "write the path as file:///PATH");
	cb->cc->login.token_file = mem_strdup(path);
	return true;
}

/* Without its handler, Java ignores the URL and makes an unsigned token. */
static bool wants_server(const struct config_build *cb)
{
	const char *handler = config_text(cb, SETTING_LOGIN_HANDLER);
	const char *method = config_text(cb, SETTING_TOKEN_METHOD);

	return (method && strcasecmp(method, "oidc") == 0) ||
		(handler && *handler && !strstr(handler, "Unsecured"));
}

static bool read_source(struct config_build *cb, const struct jaas *ja, struct err *err)
{
	const char *url = config_text(cb, SETTING_TOKEN_URL);
	struct client_login *login = &cb->cc->login;

	if (config_is_given(cb, SETTING_TOKEN_COMMAND)) {
		secret_set(&login->token_command, config_text(cb, SETTING_TOKEN_COMMAND));
		return true;
	}
	if (url && strncasecmp(url, "file:", 5) == 0)
		return read_token_file(cb, url + 5, err);
	if (config_is_strimzi(cb, ja))
		return config_read_strimzi(cb, ja, err);
	if (config_is_unsecured(ja) && !(url && wants_server(cb)))
		return config_read_unsecured(cb, ja, err);
	if (!check_flow(cb, err))
		return false;
	if (!url)
		return config_fail(cb, SETTING_TOKEN_URL, ERR_USAGE, err,
			"this setting is missing. Name the token server (https://HOST/PATH), a "
			"file with the token (file:///PATH), or a command in "
			"sasl.oauthbearer.token.command");
	return config_read_token_server(cb, ja, err) &&
		(!login->server.has_tls || read_stores(cb, ja, err));
}

bool config_read_oauth(struct config_build *cb, const struct jaas *ja, struct err *err)
{
	if (!read_source(cb, ja, err))
		return false;
	if (config_is_unsecured(ja) && !cb->cc->login.unsecured_claims)
		config_note(cb->cc, config_value(cb, SETTING_JAAS)->at,
			"kafops ignores the unsecuredLogin options: the token has another source");
	return read_extensions(cb, ja, err);
}
