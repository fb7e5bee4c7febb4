/* SPDX-License-Identifier: Apache-2.0 */
/* The table of characters that look like ASCII, or like nothing. */
#include "base/oddchar.h"

#include <string.h>

#include "base/err.h"
#include "base/utf8.h"

static const struct oddchar table[] = {
	{ 0x00a0, 0x00a0, ' ', "a no-break space" },
	{ 0x00ad, 0x00ad, ' ', "an invisible soft hyphen" },
	{ 0x2000, 0x200a, ' ', "a typographic space" },
	{ 0x200b, 0x200d, ' ', "an invisible zero-width character" },
	{ 0x200e, 0x200f, ' ', "an invisible direction mark" },
	{ 0x2010, 0x2011, '-', "a typographic hyphen" },
	{ 0x2012, 0x2015, '-', "a long dash" },
	{ 0x2018, 0x201f, '"', "a curly quote" },
	{ 0x2028, 0x202e, ' ', "an invisible character" },
	{ 0x202f, 0x202f, ' ', "a no-break space" },
	{ 0x2033, 0x2033, '"', "a curly quote" },
	{ 0x2060, 0x2064, ' ', "an invisible character" },
	{ 0x2212, 0x2212, '-', "a long dash" },
	{ 0x3000, 0x3000, ' ', "a full-width space" },
	{ 0xfeff, 0xfeff, ' ', "a byte order mark" },
	{ 0xff0c, 0xff0c, ',', "a full-width comma" },
	{ 0xff1a, 0xff1a, ':', "a full-width colon" },
};

const struct oddchar *oddchar_of(int32_t cp)
{
	for (size_t i = 0; i < sizeof(table) / sizeof(*table) && cp >= table[i].first; i++)
		if (cp <= table[i].last)
			return &table[i];
	return NULL;
}

const struct oddchar *oddchar_find(const char *s, size_t n, int32_t *cp)
{
	const struct oddchar *odd = NULL;

	for (size_t at = 0; at < n && !odd; odd = oddchar_of(*cp))
		at += utf8_decode(s + at, n - at, cp);
	return odd;
}

size_t oddchar_length(const char *s, char plain)
{
	int32_t cp;

	if (*s == '\0')
		return 0;
	size_t length = utf8_decode(s, strnlen(s, 4), &cp);
	const struct oddchar *odd = oddchar_of(cp);

	return odd && odd->plain == plain ? length : 0;
}

const char *oddchar_skip_blanks(const char *s)
{
	for (;;) {
		bool is_plain_blank = *s == ' ' || *s == '\t';
		size_t length = is_plain_blank ? 1 : oddchar_length(s, ' ');

		if (length == 0)
			return s;
		s += length;
	}
}

bool oddchar_explain(const char *typed, struct err *err)
{
	int32_t cp;
	const struct oddchar *odd = oddchar_find(typed, strlen(typed), &cp);
	struct err before;
	bool has_stop;

	if (!odd || !err)
		return false;
	before = *err;
	has_stop = strchr(".?", before.text[strlen(before.text) - 1]) != NULL;
	err_init(err);
	return err_set(err, before.code, "%s%s The text has %s (U+%04X)%s", before.text,
		has_stop ? "" : ".", odd->name, (unsigned)cp, has_stop ? "." : "");
}
