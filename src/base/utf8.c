/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Text is walked in pieces: one code point, or one invalid byte, with the
 * columns it takes once it is printable. Measuring, printing and clipping all
 * ask utf8_next_piece(), so that they can't disagree.
 */
#include "base/utf8.h"

#include <string.h>
#include <unictype.h>
#include <unistr.h>
#include <uniwidth.h>

#include "base/str.h"

enum piece_kind {
	PIECE_PLAIN,  /* stands for itself */
	PIECE_CARET,  /* ^X */
	PIECE_BYTE,   /* \xNN */
	PIECE_ESCAPE, /* \u{NNNN} */
	PIECE_CIRCLED /* a combining character with nothing to join */
};

struct piece {
	enum piece_kind kind;
	int32_t cp;    /* -1 for an invalid byte */
	size_t len;    /* bytes in the source */
	size_t columns;
};

static const char utf8_dotted_circle[] = "\xe2\x97\x8c";
static const char utf8_ellipsis[] = "\xe2\x80\xa6";

static bool utf8_is_plain_ascii(unsigned char c)
{
	return c >= 0x20 && c < 0x7f;
}

/* ---- code points --------------------------------------------------------- */

size_t utf8_decode(const char *s, size_t n, int32_t *cp)
{
	ucs4_t decoded = (uint8_t)s[0];
	/* Nearly all text is ASCII, and a call into a shared library is slow. */
	int length = decoded < 0x80 ? 1 : u8_mbtoucr(&decoded, (const uint8_t *)s, n);

	*cp = length > 0 ? (int32_t)decoded : -1;
	return length > 0 ? (size_t)length : 1;
}

size_t utf8_encode_cp(int32_t cp, char out[4])
{
	int length = u8_uctomb((uint8_t *)out, (ucs4_t)cp, 4);

	return length > 0 ? (size_t)length : 0;
}

size_t utf16_decode(const uint16_t *units, size_t n, int32_t *cp)
{
	ucs4_t decoded;
	int length = u16_mbtoucr(&decoded, units, n);

	*cp = length > 0 ? (int32_t)decoded : -1;
	return length > 0 ? (size_t)length : 1;
}

size_t utf16_encode(int32_t cp, uint16_t out[2])
{
	int length = u16_uctomb(out, cp < 0 ? 0xfffd : (ucs4_t)cp, 2);

	return length > 0 ? (size_t)length : 0;
}

bool utf8_is_valid(const char *s, size_t n)
{
	return !u8_check((const uint8_t *)s, n);
}

size_t utf8_bom_length(const char *s, size_t n)
{
	return n >= 3 && memcmp(s, "\ufeff", 3) == 0 ? 3 : 0;
}

/* ---- measuring ----------------------------------------------------------- */

int utf8_cp_columns(int32_t cp)
{
	const uint32_t unprintable = UC_CATEGORY_MASK_Cc | UC_CATEGORY_MASK_Cf | UC_CATEGORY_MASK_Cn |
		UC_CATEGORY_MASK_Cs | UC_CATEGORY_MASK_Zl | UC_CATEGORY_MASK_Zp;
	ucs4_t c = (ucs4_t)cp;

	if (cp < 0x80)
		return cp >= 0x20 && cp < 0x7f ? 1 : -1;
	if (cp > 0x10ffff || uc_is_general_category_withtable(c, unprintable) ||
		uc_is_property_default_ignorable_code_point(c))
		return -1;
	/* Unlike glibc and terminals, uc_width gives a column to some vowel signs of Kannada. */
	if (uc_is_general_category_withtable(c, UC_CATEGORY_MASK_Mn))
		return 0;
	return uc_width(c, "UTF-8");
}

/* Columns of \u{NNNN}: at least four digits. */
static size_t utf8_escape_columns(int32_t cp)
{
	return cp > 0xfffff ? 10 : cp > 0xffff ? 9 : 8;
}

/* Takes the piece at s[0..n), n > 0. `is_first`: nothing stands before it. */
static struct piece utf8_next_piece(const char *s, size_t n, bool is_first, bool ascii)
{
	int32_t cp;
	size_t len = utf8_decode(s, n, &cp);
	int columns = utf8_cp_columns(cp);

	if (cp < 0)
		return (struct piece){ PIECE_BYTE, cp, len, 4 };
	if (cp < 0x20 || cp == 0x7f)
		return (struct piece){ PIECE_CARET, cp, len, 2 };
	if (columns < 0 || (ascii && cp > 0x7f))
		return (struct piece){ PIECE_ESCAPE, cp, len, utf8_escape_columns(cp) };
	if (columns == 0 && is_first)
		return (struct piece){ PIECE_CIRCLED, cp, len, 1 };
	return (struct piece){ PIECE_PLAIN, cp, len, (size_t)columns };
}

/* Walks whole pieces of s[0..n) while they take at most `limit` columns.
 * Returns the bytes walked, and in *columns what they take. */
static size_t utf8_walk(const char *s, size_t n, size_t limit, bool ascii, size_t *columns)
{
	struct piece pc;
	size_t at = 0;

	*columns = 0;
	while (at < n) {
		if (utf8_is_plain_ascii((unsigned char)s[at])) {
			pc.len = 1;
			pc.columns = 1;
		} else {
			pc = utf8_next_piece(s + at, n - at, at == 0, ascii);
		}
		if (pc.columns > limit - *columns)
			break;
		*columns += pc.columns;
		at += pc.len;
	}
	return at;
}

size_t utf8_columns(const char *s)
{
	return utf8_columnsn(s, strlen(s));
}

size_t utf8_columns_as(const char *s, size_t n, bool ascii)
{
	size_t columns;

	utf8_walk(s, n, SIZE_MAX, ascii, &columns);
	return columns;
}

size_t utf8_columnsn(const char *s, size_t n)
{
	return utf8_columns_as(s, n, false);
}

size_t utf8_fit(const char *s, size_t columns)
{
	size_t used;

	return utf8_walk(s, strlen(s), columns, false, &used);
}

size_t utf8_fit_words(const char *s, size_t columns)
{
	size_t end = strcspn(s, " ");

	for (;;) {
		size_t next = end + strspn(s + end, " ");

		if (!s[next])
			return end;
		next += strcspn(s + next, " ");
		if (utf8_columnsn(s, next) > columns)
			return end;
		end = next;
	}
}

/* ---- printing ------------------------------------------------------------ */

static void utf8_print_piece(struct strbuf *out, const char *s, const struct piece *pc)
{
	switch (pc->kind) {
	case PIECE_CARET:
		strbuf_putc(out, '^');
		strbuf_putc(out, (char)(pc->cp ^ 0x40));
		break;
	case PIECE_BYTE:
		strbuf_printf(out, "\\x%02X", (unsigned)(unsigned char)s[0]);
		break;
	case PIECE_ESCAPE:
		strbuf_printf(out, "\\u{%04X}", (unsigned)pc->cp);
		break;
	case PIECE_CIRCLED:
		strbuf_put(out, utf8_dotted_circle);
		strbuf_putn(out, s, pc->len);
		break;
	case PIECE_PLAIN:
		strbuf_putn(out, s, pc->len);
		break;
	}
}

static size_t utf8_plain_run(const char *s, size_t n)
{
	size_t i = 0;

	while (i < n && utf8_is_plain_ascii((unsigned char)s[i]))
		i++;
	return i;
}

void utf8_printable(struct strbuf *out, const char *s, size_t n, bool ascii)
{
	struct piece pc;
	size_t at = 0;

	while (at < n) {
		size_t run = utf8_plain_run(s + at, n - at);

		strbuf_putn(out, s + at, run);
		at += run;
		if (at == n)
			break;
		pc = utf8_next_piece(s + at, n - at, at == 0, ascii);
		utf8_print_piece(out, s + at, &pc);
		at += pc.len;
	}
}

void utf8_put_line(struct strbuf *out, const char *s, bool ascii)
{
	utf8_printable(out, s, strlen(s), ascii);
	strbuf_putc(out, '\n');
}

size_t utf8_clip(struct strbuf *out, const char *s, size_t columns, bool ascii)
{
	size_t n = strlen(s), used;

	if (utf8_walk(s, n, columns, ascii, &used) == n) {
		utf8_printable(out, s, n, ascii);
		return used;
	}
	if (columns == 0)
		return 0;
	utf8_printable(out, s, utf8_walk(s, n, columns - 1, ascii, &used), ascii);
	strbuf_put(out, ascii ? UTF8_CUT_ASCII : utf8_ellipsis);
	return used + 1;
}

size_t utf8_begin(const char *s, size_t at)
{
	while (at > 0 && ((unsigned char)s[at] & 0xC0) == 0x80)
		at--;
	return at;
}
