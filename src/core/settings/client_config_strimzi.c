/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Translates the oauth.* options of Strimzi's login handler into Kafka's settings. Java:
 * JaasClientOauthLoginCallbackHandler and Config of strimzi-kafka-oauth.
 */
#include "client_config_parts.h"

#include <limits.h>
#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "jaas.h"

#define URL_OPTION "oauth.token.endpoint.uri"

static const struct client_token_names names = { .url = URL_OPTION,
	.trust = "oauth.ssl.truststore.location",
	.connect = "oauth.connect.timeout.seconds",
	.read = "oauth.read.timeout.seconds" };

/* A class that wraps Strimzi's handler has the same options. */
bool config_is_strimzi(const struct config_build *cb, const struct jaas *ja)
{
	const char *handler = config_text(cb, SETTING_LOGIN_HANDLER);

	return (handler && str_ends(handler, ".JaasClientOauthLoginCallbackHandler")) ||
		(jaas_find(ja, URL_OPTION) && !config_is_given(cb, SETTING_TOKEN_URL));
}

/* As in Strimzi, the variable OAUTH_CLIENT_ID wins over oauth.client.id. False: neither is set. */
static bool get_option(
	const struct config_build *cb, const struct jaas *ja, const char *name, struct secret *out)
{
	const struct secret *option = jaas_find(ja, name);
	char *variable = mem_strdup(name);

	secret_fini(out);
	for (char *c = variable; *c; c++)
		*c = (char)(*c == '.' ? '_' : *c - 'a' + 'A');
	if (cb->fetch && cb->fetch(cb->ctx, CLIENT_VALUE_ENV, variable, out, NULL))
		config_note(cb->cc, config_value(cb, SETTING_JAAS)->at,
			"%s comes from the environment variable %s", name, variable);
	else if (option)
		secret_set(out, secret_reveal(option));
	mem_free(&variable);
	return secret_is_set(out);
}

static bool check_flow(const struct config_build *cb, const struct jaas *ja, struct err *err)
{
	static const char *const others[][2] = { { "oauth.refresh.token" },
		{ "oauth.refresh.token.location" }, { "oauth.password.grant.username" },
		{ "oauth.client.assertion" }, { "oauth.client.assertion.location" },
		{ "oauth.client.credentials.grant.type", "client_credentials" } };
	struct secret value = { 0 };
	const char *other = NULL;

	for (size_t i = 0; i < sizeof(others) / sizeof(others[0]) && !other; i++)
		if (get_option(cb, ja, others[i][0], &value) &&
			!str_same(secret_reveal(&value), others[i][1]))
			other = others[i][0];
	secret_fini(&value);
	return !other ||
		config_fail(cb, SETTING_JAAS, ERR_UNSUPPORTED, err, "%s: " OTHER_FLOW_TEXT, other);
}

static bool translate(const struct config_build *cb, const struct jaas *ja,
	struct config_build *out, struct err *err)
{
	const struct {
		const char *name;
		enum setting setting;
		bool is_required;
	} options[] = {
		{ names.url, SETTING_TOKEN_URL, true },
		{ "oauth.client.id", SETTING_TOKEN_ID, true },
		{ "oauth.client.secret", SETTING_TOKEN_SECRET, true },
		{ "oauth.scope", SETTING_TOKEN_SCOPE, false },
		{ names.trust, SETTING_TRUST_LOCATION, false },
		{ "oauth.ssl.truststore.password", SETTING_TRUST_PASSWORD, false },
		{ "oauth.ssl.truststore.certificates", SETTING_TRUST_PEM, false },
		{ "oauth.ssl.endpoint.identification.algorithm", SETTING_CHECK_HOST, false },
	};

	for (size_t i = 0; i < sizeof(options) / sizeof(options[0]); i++) {
		struct client_value *value = &out->values[options[i].setting];

		if (get_option(cb, ja, options[i].name, &value->v))
			value->key = options[i].name;
		value->at = config_value(cb, SETTING_JAAS)->at;
		if (options[i].is_required && value->v.n == 0)
			return config_fail(cb, SETTING_JAAS, ERR_USAGE, err,
				"Strimzi's login handler needs the option %s", options[i].name);
	}
	return true;
}

static bool read_seconds(const struct config_build *cb, const struct jaas *ja, const char *name,
	dur_ms *out, struct err *err)
{
	struct secret text = { 0 };
	int64_t seconds = 0;
	bool is_ok = !get_option(cb, ja, name, &text) ||
		str_to_i64(secret_reveal(&text), INT_MIN, INT_MAX, &seconds);

	secret_fini(&text);
	if (seconds > 0)
		*out = seconds * 1000;
	return is_ok ||
		config_fail(
			cb, SETTING_JAAS, ERR_USAGE, err, "%s must be a number of seconds", name);
}

static bool read_tls(const struct config_build *options, struct err *err)
{
	struct client_token_server *server = &options->cc->login.server;

	server->skips_host_check = str_same(config_text(options, SETTING_CHECK_HOST), "");
	if (server->skips_host_check)
		config_note(options->cc, config_value(options, SETTING_CHECK_HOST)->at,
			"kafops doesn't check that the token server's name fits its certificate");
	return config_read_stores(options, &server->tls, err);
}

static bool read_server(struct config_build *cb, const struct jaas *ja, struct err *err)
{
	struct client_token_server *server = &cb->cc->login.server;
	struct config_build options = { .cc = cb->cc, .is_strimzi = true };
	bool is_ok = translate(cb, ja, &options, err) &&
		config_read_token_server(&options, &(struct jaas){ 0 }, err) &&
		read_seconds(cb, ja, names.connect, &server->connect_ms, err) &&
		read_seconds(cb, ja, names.read, &server->read_ms, err) &&
		(!server->has_tls || read_tls(&options, err));
	/* Only newer versions of Strimzi encode. Without these characters, no server needs it. */
	bool needs_encoding = strpbrk(secret_reveal(&server->id), "+%:") ||
		strpbrk(secret_reveal(&server->secret), "+%");

	server->names = &names;
	get_option(cb, ja, "oauth.audience", &server->audience);
	for (size_t i = 0; i < SETTINGS; i++)
		secret_fini(&options.values[i].v);
	return is_ok &&
		config_bool(
			cb, SETTING_TOKEN_URLENCODE, needs_encoding, &server->must_urlencode, err);
}

bool config_read_strimzi(struct config_build *cb, const struct jaas *ja, struct err *err)
{
	struct client_login *login = &cb->cc->login;
	struct secret path = { 0 };

	cb->is_strimzi = true;
	if (get_option(cb, ja, "oauth.access.token.location", &path))
		login->token_file = mem_strdup(secret_reveal(&path));
	secret_fini(&path);
	return login->token_file || get_option(cb, ja, "oauth.access.token", &login->token) ||
		(check_flow(cb, ja, err) && read_server(cb, ja, err));
}
