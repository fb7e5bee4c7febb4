/* SPDX-License-Identifier: Apache-2.0 */
/* Expands ${...} by the rules of sun.security.util.PropertyExpander. */
#include "core/settings/login_expand.h"

#include <string.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"

struct java_properties {
	const char *home, *user;
};

/* NULL if unknown. */
static const char *value_at(const struct java_properties *known, const char *at)
{
	if (str_starts(at, "${user.home}"))
		return known->home;
	if (str_starts(at, "${user.name}"))
		return known->user;
	if (str_starts(at, "${/}"))
		return "/";
	return NULL;
}

/* The error doesn't quote the property, because it may be part of a password. */
static bool expand_secret(const struct java_properties *known, const char *option,
	struct secret *value, struct err *err)
{
	struct secret out = { 0 };

	for (const char *at = secret_reveal(value); *at; at++) {
		bool is_property = str_starts(at, "${") && at[2] != '{' && strchr(at, '}');
		const char *replacement = value_at(known, at);

		if (!is_property) {
			secret_putc(&out, *at);
		} else if (replacement) {
			secret_putn(&out, replacement, strlen(replacement));
			at += strcspn(at, "}");
		} else {
			secret_fini(&out);
			return err_set(err, ERR_FORMAT,
				"the option %s uses a Java property (${...}) that kafops doesn't "
				"know. Write its value instead",
				option);
		}
	}
	if (secret_is_set(&out))
		secret_move(value, &out);
	return true;
}

static bool expand_text(
	const struct java_properties *known, const char *option, char **text, struct err *err)
{
	struct secret value = { 0 };
	bool is_ok;

	if (!*text)
		return true;
	secret_set(&value, *text);
	is_ok = expand_secret(known, option, &value, err);
	mem_free(text);
	*text = mem_strdup(secret_reveal(&value));
	secret_fini(&value);
	return is_ok;
}

bool login_expand(struct client_login *login, const char *home, const char *user, struct err *err)
{
	const struct java_properties known = { .home = home, .user = user };

	return expand_text(&known, "username", &login->username, err) &&
		expand_secret(&known, "password", &login->password, err) &&
		expand_text(&known, "principal", &login->principal, err) &&
		expand_text(&known, "keyTab", &login->keytab, err) &&
		expand_text(&known, "ticketCache", &login->ticket_cache, err);
}
