/* SPDX-License-Identifier: Apache-2.0 */
/* The claims of an unsigned token (KIP-255). Java: OAuthBearerUnsecuredLoginCallbackHandler. */
#include "client_config_parts.h"

#include <limits.h>
#include <string.h>

#include "base/json.h"
#include "base/str.h"
#include "base/utf8.h"
#include "jaas.h"

#define PREFIX "unsecuredLogin"

enum { LIFE_S = 3600, LIFE_MIN_S = 3 };

bool config_is_unsecured(const struct jaas *ja)
{
	for (size_t i = 0; i < ja->n; i++)
		if (str_starts(ja->v[i].name, PREFIX) && ja->v[i].value.n > 0)
			return true;
	return false;
}

/* The first character separates the entries: ",read,write". */
static json_t *list_of(const char *text)
{
	json_t *list = json_array();
	int32_t unused;
	size_t n = *text ? utf8_decode(text, strlen(text), &unused) : 0;

	for (const char *at = text[n] ? text : NULL; at;) {
		const char *begin = at + n;

		at = memmem(begin, strlen(begin), text, n);
		json_push(list, json_stringn(begin, at ? (size_t)(at - begin) : strlen(begin)));
	}
	return list;
}

static json_t *number_of(const char *text)
{
	json_t *value = json_read(text, strlen(text), NULL);

	if (json_is_number(value))
		return value;
	json_decref(value);
	return NULL;
}

/* `name` is without PREFIX. Returns what is wrong, or NULL. */
static const char *read_option(const char *name, const char *text, json_t *claims, int64_t *life_s)
{
	json_t *(*parse)(const char *) = str_starts(name, "StringClaim_") ? json_text
		: str_starts(name, "NumberClaim_")                        ? number_of
		: str_starts(name, "ListClaim_")                          ? list_of
									  : NULL;

	if (str_same(name, "LifetimeSeconds"))
		return !*text || str_to_i64(text, LIFE_MIN_S, INT_MAX, life_s)
			? NULL
			: "must be a whole number of 3 or more";
	/* The name of the scope's claim doesn't change the token. */
	if (str_same(name, "PrincipalClaimName") || str_same(name, "ScopeClaimName") ||
		str_starts(name, "Extension_"))
		return NULL;
	if (!parse)
		return "is unknown. Correct or remove it";
	const char *claim = strchr(name, '_') + 1;

	if (str_same(claim, "iat") || str_same(claim, "exp"))
		return "can't be set. Use " PREFIX "LifetimeSeconds";
	json_t *value = parse(text);

	if (!value)
		return "must be a number";
	json_put(claims, claim, value);
	return NULL;
}

static bool read_claims(
	struct config_build *cb, const struct jaas *ja, json_t *claims, struct err *err)
{
	const struct secret *option = jaas_find(ja, PREFIX "PrincipalClaimName");
	const char *principal = option && option->n > 0 ? secret_reveal(option) : "sub";

	cb->cc->login.unsecured_life_s = LIFE_S;
	for (size_t i = 0; i < ja->n; i++) {
		const char *name = ja->v[i].name, *wrong = NULL;

		if (str_starts(name, PREFIX))
			wrong = read_option(name + strlen(PREFIX), secret_reveal(&ja->v[i].value),
				claims, &cb->cc->login.unsecured_life_s);
		if (wrong)
			return config_fail(
				cb, SETTING_JAAS, ERR_USAGE, err, "the option %s %s", name, wrong);
	}
	return json_string_length(json_object_get(claims, principal)) > 0 ||
		config_fail(cb, SETTING_JAAS, ERR_USAGE, err,
			"an unsigned token needs the option " PREFIX "StringClaim_%s", principal);
}

bool config_read_unsecured(struct config_build *cb, const struct jaas *ja, struct err *err)
{
	json_t *claims = json_object();
	bool is_ok = read_claims(cb, ja, claims, err);
	SCOPED_STRBUF(text);

	json_write(&text, claims);
	cb->cc->login.unsecured_claims = strbuf_take(&text);
	json_decref(claims);
	return is_ok;
}
