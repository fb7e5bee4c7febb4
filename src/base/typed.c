/* SPDX-License-Identifier: Apache-2.0 */
#include "base/typed.h"

#include <stdint.h>
#include <string.h>

#include "base/err.h"
#include "base/oddchar.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/utf8.h"

/* Half a surrogate pair becomes a byte that isn't UTF-8, so that the reader names its place. */
static void put_utf16(const unsigned char *bytes, size_t n, bool is_big_endian, struct secret *out)
{
	size_t high = is_big_endian ? 0 : 1;

	for (size_t at = 0; at < n;) {
		uint16_t units[2];
		size_t n_units = 0;
		int32_t cp = -1;

		for (size_t from = at; n_units < 2 && from + 1 < n; from += 2)
			units[n_units++] = (uint16_t)(bytes[from + high] << 8 | bytes[from + 1 - high]);
		at += n_units > 0 ? 2 * utf16_decode(units, n_units, &cp) : 1;
		if (cp < 0)
			secret_putc(out, '\xff');
		else
			secret_put_utf8(out, (uint32_t)cp);
	}
}

bool typed_decode(const char *data, size_t n, struct secret *out)
{
	bool is_little_endian = n >= 2 && memcmp(data, "\xff\xfe", 2) == 0;
	bool is_big_endian = n >= 2 && memcmp(data, "\xfe\xff", 2) == 0;
	size_t bom = utf8_bom_length(data, n);

	secret_set(out, "");
	if (is_little_endian || is_big_endian) {
		put_utf16((const unsigned char *)data + 2, n - 2, is_big_endian, out);
		return true;
	}
	if (n > bom)
		secret_putn(out, data + bom, n - bom);
	return bom > 0;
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
	struct secret decoded = { 0 };
	bool is_after_return = false;

	typed_decode(data, n, &decoded);
	const char *text = secret_reveal(&decoded);

	secret_set(out, "");
	for (size_t at = 0, len; at < decoded.n; at += len) {
		int32_t cp;

		len = utf8_decode(text + at, decoded.n - at, &cp);
		if (cp == '\r' || cp == '\n') {
			if (cp == '\r' || !is_after_return)
				secret_putc(out, '\n');
		} else if (cp < 0x80 || !blanks_too) {
			secret_putn(out, text + at, len);
		} else if (as_typed((uint32_t)cp) != 0) {
			secret_put_utf8(out, as_typed((uint32_t)cp));
		}
		is_after_return = cp == '\r';
	}
	secret_fini(&decoded);
}

bool typed_check(const struct secret *text, struct err *err)
{
	const char *at = secret_reveal(text);
	size_t line = 1;

	if (strlen(at) == text->n)
		return true;
	for (; *at; at++)
		line += *at == '\n';
	return err_set(err, ERR_FORMAT, "line %zu has a NUL byte. Save the file as UTF-8 text", line);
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
