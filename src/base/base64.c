/* SPDX-License-Identifier: Apache-2.0 */
#include "base/base64.h"

#include <openssl/evp.h>
#include <string.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"

char *base64_url(char *out, const void *bytes, size_t n)
{
	EVP_EncodeBlock((unsigned char *)out, bytes, (int)n);
	out[strcspn(out, "=")] = '\0';
	for (char *at = out; (at = strpbrk(at, "+/"));)
		*at = *at == '+' ? '-' : '_';
	return out;
}

void base64_write(struct strbuf *out, const void *bytes, size_t n)
{
	char *text = mem_alloc(BASE64_SIZE(n));

	EVP_EncodeBlock((unsigned char *)text, bytes, (int)n);
	strbuf_put(out, text);
	mem_free(&text);
}

json_t *base64_json(const void *bytes, size_t n)
{
	SCOPED_STRBUF(text);

	base64_write(&text, bytes, n);
	return json_text(text.s);
}

bool base64_read(struct strbuf *out, const char *s)
{
	size_t n = strlen(s), n_digits = strcspn(s, "= \t\r\n-");

	/* OpenSSL skips blanks, takes = anywhere for a digit, and counts padding as bytes. */
	if (n - n_digits > 2 || strspn(s + n_digits, "=") < n - n_digits)
		return false;
	char *bytes = mem_alloc(n + 1);
	bool is_read =
		EVP_DecodeBlock((unsigned char *)bytes, (const unsigned char *)s, (int)n) >= 0;

	if (is_read)
		strbuf_putn(out, bytes, n_digits * 3 / 4);
	mem_free(&bytes);
	return is_read;
}

void base64_put_field(json_t *obj, const char *key, const char *data, size_t len)
{
	char key64[32];

	if (memchr(data, '\0', len) == NULL && utf8_is_valid(data, len))
		json_put(obj, key, json_text(data));
	else if (str_printf(key64, sizeof(key64), "%s64", key))
		json_put(obj, key64, base64_json(data, len));
}

bool base64_get_field(
	const json_t *obj, const char *key, struct strbuf *out, bool *found, struct err *err)
{
	char key64[32];
	const char *s = NULL, *s64 = NULL;

	*found = false;
	if (!str_printf(key64, sizeof(key64), "%s64", key) || !json_opt_str(obj, key, &s, err) ||
		!json_opt_str(obj, key64, &s64, err))
		return false;
	if (s == NULL && s64 == NULL)
		return true;
	*found = true;
	if (s != NULL)
		strbuf_put(out, s);
	else if (!base64_read(out, s64))
		return err_set(err, ERR_FORMAT, "%s: is not base64", key64);
	return true;
}
