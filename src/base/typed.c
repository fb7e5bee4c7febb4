/* SPDX-License-Identifier: Apache-2.0 */
#include "base/typed.h"

#include <stdint.h>
#include <string.h>

#include "base/oddchar.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/utf8.h"

enum encoding { UTF_8, UTF_16_LITTLE, UTF_16_BIG };

/* By the byte order mark; without one by the zero byte of the first character, which is ASCII in all that is read here. */
static enum encoding encoding_of(const char *data, size_t n)
{
	const unsigned char *s = (const unsigned char *)data;

	if (n < 2 || n % 2 != 0)
		return UTF_8;
	if ((s[0] == 0xff && s[1] == 0xfe) || (s[0] != 0 && s[1] == 0))
		return UTF_16_LITTLE;
	if ((s[0] == 0xfe && s[1] == 0xff) || (s[0] == 0 && s[1] != 0))
		return UTF_16_BIG;
	return UTF_8;
}

static uint32_t unit_at(const char *data, size_t at, enum encoding enc)
{
	const unsigned char *s = (const unsigned char *)data + at;

	return enc == UTF_16_LITTLE ? (uint32_t)s[0] | (uint32_t)s[1] << 8 : (uint32_t)s[1] | (uint32_t)s[0] << 8;
}

/* Half a pair is kept as such: no UTF-8, so the reader names the place. */
static size_t decode_16(const char *data, size_t n, enum encoding enc, uint32_t *cp)
{
	uint32_t low;

	*cp = unit_at(data, 0, enc);
	if (*cp < 0xd800 || *cp > 0xdbff || n < 4)
		return 2;
	low = unit_at(data, 2, enc);
	if (low < 0xdc00 || low > 0xdfff)
		return 2;
	*cp = 0x10000 + ((*cp - 0xd800) << 10) + (low - 0xdc00);
	return 4;
}

/* What it looks like, or 0 for what can't be seen. */
static uint32_t as_typed(uint32_t cp)
{
	if (cp == 0xa0 || cp == 0x1680 || (cp >= 0x2000 && cp <= 0x200a) || cp == 0x202f || cp == 0x205f || cp == 0x3000)
		return ' ';
	if (cp == 0x201c || cp == 0x201d || cp == 0x201e || cp == 0x201f)
		return '"';
	if (cp == 0xad || (cp >= 0x200b && cp <= 0x200f) || (cp >= 0x202a && cp <= 0x202e) || (cp >= 0x2060 && cp <= 0x2064) || cp == 0xfeff)
		return 0;
	return cp == 0x2010 || cp == 0x2011 ? '-' : cp;
}

void typed_text(const char *data, size_t n, bool blanks_too, struct secret *out)
{
	enum encoding enc = encoding_of(data, n);
	bool is_after_return = false;

	secret_set(out, "");
	for (size_t at = 0, len; at < n; at += len) {
		int32_t decoded = 0;
		uint32_t cp;

		if (enc != UTF_8) {
			len = decode_16(data + at, n - at, enc, &cp);
		} else {
			len = utf8_decode(data + at, n - at, &decoded);
			cp = (uint32_t)decoded;
		}
		if (at == 0 && cp == 0xfeff)
			continue;
		if (decoded < 0) {
			secret_putc(out, data[at]);
		} else if (cp == '\r' || cp == '\n') {
			if (cp == '\r' || !is_after_return)
				secret_putc(out, '\n');
		} else if (!blanks_too || as_typed(cp) != 0 || cp == 0) {
			secret_put_utf8(out, blanks_too ? as_typed(cp) : cp);
		}
		is_after_return = cp == '\r' && decoded >= 0;
	}
}

/* Only blanks are left of s[0..n) from `at` on. */
static bool ends_at(const char *s, size_t n, const char *at)
{
	const char *end = s + strnlen(s, n);

	return at <= end && oddchar_skip_blanks(at) >= end;
}

bool typed_is(const char *s, size_t n, const char *word)
{
	const char *at = oddchar_skip_blanks(s);

	for (; *word; word++, at++)
		if ((*at == '_' ? '-' : str_lower(*at)) != *word && *at != *word)
			return false;
	return ends_at(s, n, at);
}

int32_t typed_number(const char *s, size_t n)
{
	const char *at = oddchar_skip_blanks(s);
	size_t n_digits = strspn(at, "0123456789");

	return ends_at(s, n, at + n_digits) ? str_number(at, n_digits) : -1;
}
