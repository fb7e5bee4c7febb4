/* SPDX-License-Identifier: Apache-2.0 */
#include "decode.h"

#include <string.h>

#include "base/base64.h"
#include "base/err.h"
#include "base/json.h"
#include "base/str.h"

#define BLANKS " \t\r\n"
#define SECONDS_MAX INT64_C(253402300799) /* the end of the year 9999 */

/* Returns milliseconds, or 0 if `value` is no time. Some servers send a number as a string. */
static int64_t seconds_as_ms(const json_t *value)
{
	double seconds = json_number_value(value);
	int64_t whole;

	if (json_is_string(value) && str_to_i64(json_string_value(value), 0, INT64_MAX, &whole))
		seconds = (double)whole;
	else if (!json_is_number(value))
		return 0;
	if (seconds < 1)
		return 1;
	return seconds < (double)SECONDS_MAX ? (int64_t)(seconds * 1000) : SECONDS_MAX * 1000;
}

/* The claims of a JWT (RFC 7519), or NULL. Only the broker checks the signature. */
static json_t *read_claims(const char *text)
{
	const char *begin = strchr(text, '.'), *end = begin ? strchr(begin + 1, '.') : NULL;
	SCOPED_STRBUF(standard);
	SCOPED_STRBUF(bytes);
	json_t *claims = NULL;

	if (!end || strchr(end + 1, '.'))
		return NULL;
	for (const char *c = begin + 1; c < end; c++)
		strbuf_putc(&standard, (char)(*c == '-' ? '+' : *c == '_' ? '/' : *c));
	while (standard.len % 4 != 0)
		strbuf_putc(&standard, '=');
	if (base64_read(&bytes, standard.s))
		claims = json_read_loosely(bytes.s, bytes.len);
	return claims;
}

/* The b64token of RFC 6750 has no blanks, and a byte 01 would end its field in the login. */
static bool trim(struct secret *text, struct err *err)
{
	const char *all = secret_reveal(text), *word = all + strspn(all, BLANKS);
	size_t n = strcspn(word, BLANKS);

	if (n == 0)
		return err_set(err, ERR_FORMAT, "no token found");
	for (size_t i = 0; i < n; i++)
		if ((unsigned char)word[i] <= ' ' || (unsigned char)word[i] >= 0x7f)
			return err_set(err, ERR_FORMAT,
				"not a token: it has a character that isn't allowed");
	if (word + n + strspn(word + n, BLANKS) != all + text->n)
		return err_set(err, ERR_FORMAT, "not a token: it has more than one word");
	if (n > TOKEN_MAX_BYTES)
		return err_set(err, ERR_LIMIT, "the token has more than %d bytes", TOKEN_MAX_BYTES);
	secret_setn(text, word, n);
	return true;
}

bool token_decode(struct token *token, struct err *err)
{
	json_t *claims;
	int64_t end;

	if (!trim(&token->text, err))
		return false;
	claims = read_claims(secret_reveal(&token->text));
	end = seconds_as_ms(json_object_get(claims, "exp"));
	if (end > 0)
		token->end.ms = end;
	json_decref(claims);
	return true;
}

/* A server's own words may echo the secret in any encoding, so only these codes are passed on. */
static const char *known_error(const json_t *answer)
{
	static const char *const codes[] = { "invalid_request", "invalid_client", "invalid_grant",
		"unauthorized_client", "unsupported_grant_type", "invalid_scope",
		"invalid_resource", "invalid_target", "access_denied", "server_error",
		"temporarily_unavailable" };
	const json_t *error = json_object_get(answer, "error");
	const char *code = json_string_value(error ? error : json_object_get(answer, "errorCode"));

	for (size_t i = 0; i < sizeof(codes) / sizeof(codes[0]); i++)
		if (str_same(code, codes[i]))
			return codes[i];
	return "";
}

static bool fail_status(const char *url_setting, int status, const char *code, struct err *err)
{
	/* Java's UNRETRYABLE_HTTP_CODES */
	bool is_final =
		(status >= 400 && status <= 415 && status != 408) || status == 501 || status == 505;
	const char *advice = NULL;

	if (status >= 300 && status < 400)
		return err_set(err, ERR_REFUSED,
			"HTTP status %d. kafops follows no redirect. Write the final URL in %s",
			status, url_setting);
	if (str_same(code, "invalid_scope"))
		advice = "Check the scope";
	else if (status == 401 || str_same(code, "invalid_client"))
		advice = "Check the client id and secret";
	else if (!is_final)
		advice = "Try again later";
	else if (*code || status == 400 || status == 403)
		advice = "Check the scope, and that this client may use client credentials";
	if (!advice)
		return err_set(err, ERR_REFUSED, "HTTP status %d. Check %s", status, url_setting);
	return err_set(err, is_final ? ERR_REFUSED : ERR_NET, "HTTP status %d%s%s. %s", status,
		*code ? ", " : "", code, advice);
}

static bool take_token(const char *url_setting, const json_t *answer, wall_ms now,
	struct token *out, struct err *err)
{
	const json_t *text = json_object_get(answer, "access_token");
	int64_t life = seconds_as_ms(json_object_get(answer, "expires_in"));

	if (json_string_length(text) == 0)
		text = json_object_get(answer, "id_token");
	if (json_string_length(text) == 0)
		return err_set(err, ERR_FORMAT, "the answer %s. Check %s",
			answer ? "has no access_token" : "isn't a JSON object", url_setting);
	secret_setn(&out->text, json_string_value(text), json_string_length(text));
	/* An expires_in of 0 means that the token doesn't expire. */
	out->end.ms = life > 1 ? now.ms + life : 0;
	return true;
}

bool token_decode_answer(const char *url_setting, int status, const struct secret *body,
	wall_ms now, struct token *out, struct err *err)
{
	json_t *answer = json_read_loosely(secret_reveal(body), body->n);
	bool is_ok = status == 200 || status == 201
		? take_token(url_setting, answer, now, out, err)
		: fail_status(url_setting, status, known_error(answer), err);

	json_decref(answer);
	return is_ok;
}
