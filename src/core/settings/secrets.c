/* SPDX-License-Identifier: Apache-2.0 */
/* Recognises secrets by their words, because Kafka marks only its own settings as sensitive. */
#include "core/settings/secrets.h"

#include <string.h>
#include <strings.h>

#include "base/ascii.h"
#include "base/str.h"
#include "core/settings/config_keys.h"

enum { NAME_BYTES = 128 }; /* of a longer name, the end counts */

#define WORDS(...) ((const char *const[]){ __VA_ARGS__, NULL })

static bool has_any(const char *s, const char *const *words)
{
	for (; *words; words++)
		if (str_casefind(s, *words))
			return true;
	return false;
}

static bool ends_with_any(const char *s, const char *const *words)
{
	for (; *words; words++)
		if (str_ends(s, *words))
			return true;
	return false;
}

/* AccountKey, ACCOUNT_KEY and account-key all become ".account.key". */
struct dotted_name {
	char text[2 * NAME_BYTES + 2];
};

static struct dotted_name dotted(const char *start, const char *end)
{
	struct dotted_name name = { .text = "." };
	char *out = name.text + 1;

	if (end - start > NAME_BYTES)
		start = end - NAME_BYTES;
	for (const char *at = start; at < end; at++) {
		bool follows_lower = at > start && at[-1] >= 'a' && at[-1] <= 'z';

		if (follows_lower && str_lower(*at) != *at)
			*out++ = '.';
		if (*at == '-' || *at == '_')
			*out++ = '.';
		else
			*out++ = str_lower(*at);
	}
	return name;
}

static bool names_secret(const char *name)
{
	/* password.encoder.iterations, delegation.token.expiry.time.ms */
	bool is_harmless = ends_with_any(name,
		WORDS(".ms", ".seconds", ".iterations", ".algorithm", ".length", ".location",
			".type", ".class", ".provider", ".mechanism", ".enabled", ".tokenizer",
			".partition.key", ".message.key", ".record.key", ".routing.key",
			".sort.key"));

	if (is_harmless)
		return false;
	if (ends_with_any(name,
		    WORDS(".key", ".pass", "pwd", ".pem", ".certificates", ".chain", ".license",
			    ".sig", ".signature", ".authorization")))
		return true;
	return has_any(name,
		WORDS("password", "passwd", "passphrase", "pass.phrase", "secret", "credential",
			"jaas", "scram.", "token", "api.key", "apikey", "access.key", "accesskey",
			"account.key", "accountkey", "private.key", "privatekey", "user.info"));
}

/* "https://user:password@proxy" */
static bool has_login_in_url(const char *value)
{
	for (const char *at = strstr(value, "://"); at; at = strstr(at, "://")) {
		at += 3;
		if (at[strcspn(at, "@/?# ")] == '@')
			return true;
		/* After the colon comes no port, so the password has a slash. */
		const char *colon = at + strcspn(at, ":/?#,[ ");

		if (*colon == ':' && !strchr("/?#, ", colon[1 + strspn(colon + 1, "0123456789")]) &&
			colon[strcspn(colon, "@ ")] == '@')
			return true;
	}
	return false;
}

/* Whether the name of a secret comes before `sign`, which is a = or a : in `text`. */
static bool assigns_secret(const char *text, const char *sign)
{
	const char *end = sign;

	while (end > text && ascii_is_one_of(end[-1], " \t\"'\\"))
		end--;
	const char *start = end;

	while (start > text && ascii_is_alnum_or(start[-1], ".-_"))
		start--;
	struct dotted_name name = dotted(start, end);
	bool may_be_address = *sign == ':' && end == sign && sign[1] != ' ';
	bool is_in_query = start > text && ascii_is_one_of(start[-1], "?&");

	if (may_be_address) /* token-service:9092, SCRAM_IN:SASL_SSL */
		return ends_with_any(name.text, WORDS("password", "passwd", "pwd"));
	if (str_same(name.text, ".key"))
		return is_in_query;
	return names_secret(name.text);
}

bool text_has_secret(const char *text)
{
	/* This spares the long lists of throttled replicas a search. */
	if (!text || text[strspn(text, "0123456789:,")] == '\0')
		return false;
	for (const char *sign = strpbrk(text, "=:"); sign; sign = strpbrk(sign + 1, "=:"))
		if (assigns_secret(text, sign))
			return true;
	return has_login_in_url(text) ||
		has_any(text,
			WORDS("LoginModule", "PRIVATE KEY-----", "encryptedPassword", "Bearer "));
}

static bool has_secret_name(const char *key, const char *value)
{
	const char *name = config_key_without_listener(key);
	const struct config_key *row = config_key_find(name);

	if (row && row->shown == CONFIG_URL)
		return strpbrk(value, "@?") != NULL;
	if (row)
		return row->shown != CONFIG_SHOWN;
	struct dotted_name words = dotted(name, name + strlen(name));

	return names_secret(words.text);
}

bool setting_is_secret(const char *key, const char *value)
{
	if (!value || !*value || strcasecmp(value, "true") == 0 || strcasecmp(value, "false") == 0)
		return false;
	return (key && has_secret_name(key, value)) || text_has_secret(value);
}
