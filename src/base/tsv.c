/* SPDX-License-Identifier: Apache-2.0 */
/* Escapes the cells of tab-separated files, and reads them back. */
#include "base/tsv.h"

#include <string.h>

#include "base/str.h"
#include "base/utf8.h"

/* Spreadsheets skip blanks and quotes before a formula. */
bool tsv_is_formula(const char *text)
{
	text += strspn(text, " ");
	if (*text == '-')
		return text[1 + strspn(text + 1, "0123456789.")] != '\0';
	return *text != '\0' && strchr("=+@\"", *text) != NULL;
}

static void put_byte(struct strbuf *out, char byte)
{
	strbuf_printf(out, "\\x%02X", (unsigned)(unsigned char)byte);
}

void tsv_put_text(struct strbuf *out, const char *text)
{
	size_t n = strlen(text);

	for (size_t at = 0, len; at < n; at += len) {
		int32_t cp;

		len = utf8_decode(text + at, n - at, &cp);
		if (cp == '\t')
			strbuf_put(out, "\\t");
		else if (cp == '\n')
			strbuf_put(out, "\\n");
		else if (cp == '\\')
			strbuf_put(out, "\\\\");
		else if (cp >= 0 && utf8_cp_columns(cp) >= 0)
			strbuf_putn(out, text + at, len);
		else
			for (size_t i = 0; i < len; i++)
				put_byte(out, text[at + i]);
	}
}

void tsv_put_cell(struct strbuf *out, const char *text)
{
	if (tsv_is_formula(text)) {
		put_byte(out, *text);
		text++;
	}
	tsv_put_text(out, text);
}

/* Reads one byte of the text from the `n` bytes at `at`. Returns how many of them it has used. */
static size_t read_byte(const char *at, size_t n, char *byte)
{
	*byte = at[0];
	if (at[0] != '\\' || n < 2)
		return 1;
	switch (at[1]) {
	case 't':
		*byte = '\t';
		return 2;
	case 'n':
		*byte = '\n';
		return 2;
	case '\\':
		return 2;
	default:
		break;
	}
	if (at[1] != 'x' || n < 4)
		return 1;
	int high = str_hex_digit(at[2]);
	int low = str_hex_digit(at[3]);

	if (high < 0 || low < 0 || high + low == 0)
		return 1;
	*byte = (char)(high * 16 + low);
	return 4;
}

void tsv_read_cell(struct strbuf *out, const char *cell, size_t n)
{
	for (size_t at = 0; at < n;) {
		char byte;

		at += read_byte(cell + at, n - at, &byte);
		strbuf_putc(out, byte);
	}
}
