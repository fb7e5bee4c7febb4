/* SPDX-License-Identifier: Apache-2.0 */
#include "base/base64.h"

#include <string.h>

#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"

static const char digits_of[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
static const char url_digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

static char *encode(char *out, const char *digits, const unsigned char *bytes, size_t n)
{
	size_t n_digits = BASE64_SIZE(n) - 1;

	for (size_t i = 0; i < n_digits; i++) {
		size_t at = i * 6 / 8;
		int pair = bytes[at] << 8 | (at + 1 < n ? bytes[at + 1] : 0);

		out[i] = digits[pair >> (10 - i * 6 % 8) & 63];
	}
	out[n_digits] = '\0';
	return out;
}

char *base64_url(char *out, const void *bytes, size_t n)
{
	return encode(out, url_digits, bytes, n);
}

void base64_write(struct strbuf *out, const void *bytes, size_t n)
{
	static const char *const padding[] = { "", "==", "=" };
	char *text = encode(mem_alloc(BASE64_SIZE(n)), digits_of, bytes, n);

	strbuf_put(out, text);
	strbuf_put(out, padding[n % 3]);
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
	size_t n = strlen(s), pad = 0;

	if (n % 4 != 0)
		return false;
	while (pad < 2 && pad < n && s[n - 1 - pad] == '=')
		pad++;
	for (size_t i = 0; i < n; i += 4) {
		unsigned v = 0;
		size_t digits = i + 4 == n ? 4 - pad : 4;

		for (size_t k = 0; k < 4; k++) {
			const char *at = k < digits ? strchr(digits_of, s[i + k]) : digits_of;
			if (at == NULL || *at == '\0')
				return false;
			v = v << 6 | (unsigned)(at - digits_of);
		}
		strbuf_putc(out, (char)(v >> 16));
		if (digits > 2)
			strbuf_putc(out, (char)(v >> 8 & 255));
		if (digits > 3)
			strbuf_putc(out, (char)(v & 255));
	}
	return true;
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
