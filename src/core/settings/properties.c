/* SPDX-License-Identifier: Apache-2.0 */
/*
 * In two steps, as java.util.Properties of JDK 17 has them: LineReader.readLine
 * joins physical lines into a logical one, of characters that know their
 * place; load0 and loadConvert cut it into key and value and undo escapes.
 * Corners kept: a comment is looked for wherever the logical line is still
 * empty, so behind a lone backslash too; a backslash at the very end is
 * dropped, and a line that consists of it is an entry with an empty key.
 */
#include "core/settings/properties.h"

#include <assert.h>
#include <string.h>

#include "base/array.h"
#include "base/err.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/oddchar.h"
#include "base/str.h"
#include "base/typed.h"
#include "base/utf8.h"

/* ---- characters ----------------------------------------------------------- */

struct place_char {
	int32_t c;
	struct properties_place at;
};

struct reader {
	const char *s;
	size_t n;
	bool is_utf8;
	struct properties_place at; /* of s[0] */
};

/* A logical line. */
struct line {
	struct place_char *v; /* has room for the whole input, so that no copy of a password is left behind */
	size_t n;
};

static bool is_blank(int32_t c)
{
	return c == ' ' || c == '\t' || c == '\f';
}

static bool is_eol(int32_t c)
{
	return c == '\n' || c == '\r';
}

static bool next_char(struct reader *rd, struct place_char *ch)
{
	size_t width = 1;

	if (rd->n == 0)
		return false;
	ch->at = rd->at;
	if (rd->is_utf8)
		width = utf8_decode(rd->s, rd->n, &ch->c);
	else
		ch->c = (unsigned char)rd->s[0];
	rd->s += width;
	rd->n -= width;
	rd->at.column++;
	/* CR LF is one line's end. */
	if (ch->c == '\n' || (ch->c == '\r' && (rd->n == 0 || rd->s[0] != '\n')))
		rd->at = (struct properties_place){ rd->at.line + 1, 1 };
	return true;
}

/* ---- LineReader.readLine --------------------------------------------------- */

static void skip_comment(struct reader *rd)
{
	struct place_char ch;

	while (next_char(rd, &ch) && !is_eol(ch.c))
		;
}

/* False at the end of the input. */
static bool read_line(struct reader *rd, struct line *ln)
{
	bool at_start = true, is_continued = false, is_escaped = false;
	struct place_char ch;

	ln->n = 0;
	while (next_char(rd, &ch)) {
		if (at_start && (is_blank(ch.c) || (!is_continued && is_eol(ch.c))))
			continue;
		at_start = is_continued = false;
		if (ln->n == 0 && (ch.c == '#' || ch.c == '!')) {
			skip_comment(rd);
			at_start = true;
		} else if (!is_eol(ch.c)) {
			ln->v[ln->n++] = ch;
			is_escaped = ch.c == '\\' && !is_escaped;
		} else if (ln->n == 0) {
			at_start = true;
		} else if (!is_escaped || rd->n == 0) {
			ln->n -= is_escaped;
			return true;
		} else {
			ln->n--;
			at_start = is_continued = true;
			is_escaped = false;
			if (ch.c == '\r' && rd->s[0] == '\n' && !next_char(rd, &ch))
				assert(!"the LF that was seen");
		}
	}
	if (ln->n == 0)
		return false;
	ln->n -= is_escaped;
	return true;
}

/* ---- loadConvert ----------------------------------------------------------- */

static bool fail_at(struct properties_place at, enum err_code code, const char *what, struct err *err)
{
	return err_set(err, code, "line %u, column %u: %s", at.line, at.column, what);
}

/* The four digits behind \u, which stands at v[*i]; *i goes behind them. */
static bool read_unit(const struct place_char *v, size_t n, size_t *i, int32_t *unit, struct err *err)
{
	*unit = 0;
	for (size_t k = 0; k < 4; k++) {
		int digit = *i + 2 + k < n ? str_hex_digit(v[*i + 2 + k].c) : -1;

		if (digit < 0)
			return fail_at(v[*i].at, ERR_FORMAT, "\\u needs four hexadecimal digits. "
				       "Write a backslash as \\\\", err);
		*unit = *unit * 16 + digit;
	}
	*i += 6;
	return true;
}

/* \uXXXX at v[*i], or two of them that are a surrogate pair. */
static bool read_escape_u(const struct place_char *v, size_t n, size_t *i, int32_t *cp, struct err *err)
{
	const char *half = "half of a surrogate pair: one of \\uD800 to \\uDBFF must be followed by one of \\uDC00 to \\uDFFF";
	struct properties_place at = v[*i].at;
	int32_t low;

	if (!read_unit(v, n, i, cp, err))
		return false;
	if (*cp < 0xd800 || *cp > 0xdfff)
		return true;
	if (*cp >= 0xdc00 || *i + 1 >= n || v[*i].c != '\\' || v[*i + 1].c != 'u')
		return fail_at(at, ERR_FORMAT, half, err);
	if (!read_unit(v, n, i, &low, err))
		return false;
	utf16_decode((uint16_t[]){ (uint16_t)*cp, (uint16_t)low }, 2, cp);
	return *cp >= 0 || fail_at(at, ERR_FORMAT, half, err);
}

static int32_t unescaped(int32_t c)
{
	switch (c) {
	case 't': return '\t';
	case 'n': return '\n';
	case 'r': return '\r';
	case 'f': return '\f';
	default: return c;
	}
}

/* v[0..n) without its escapes, into `out`, which is set in any case. */
static bool convert(const struct place_char *v, size_t n, struct secret *out, struct err *err)
{
	secret_set(out, "");
	for (size_t i = 0; i < n;) {
		struct properties_place at = v[i].at;
		int32_t cp = v[i].c;

		if (cp == '\\' && i + 1 < n && v[i + 1].c == 'u') {
			if (!read_escape_u(v, n, &i, &cp, err))
				return false;
		} else if (cp == '\\') {
			assert(i + 1 < n); /* readLine leaves no backslash open */
			cp = unescaped(v[i + 1].c);
			i += 2;
		} else {
			i++;
		}
		if (cp == 0)
			return fail_at(at, ERR_FORMAT, "a setting can't contain a NUL character. Remove it, or save the file as UTF-8", err);
		secret_put_utf8(out, (uint32_t)cp);
	}
	return true;
}

/* ---- load0 ------------------------------------------------------------------ */

struct cut {
	size_t key_end;
	size_t value;
};

static struct cut cut_line(const struct line *ln)
{
	struct cut ct = { 0, ln->n };
	bool is_escaped = false, has_separator = false;

	for (; ct.key_end < ln->n; ct.key_end++) {
		int32_t c = ln->v[ct.key_end].c;

		has_separator = !is_escaped && (c == '=' || c == ':');
		if (has_separator || (!is_escaped && is_blank(c))) {
			ct.value = ct.key_end + 1;
			break;
		}
		is_escaped = c == '\\' && !is_escaped;
	}
	for (; ct.value < ln->n; ct.value++) {
		int32_t c = ln->v[ct.value].c;

		if (is_blank(c))
			continue;
		if (has_separator || (c != '=' && c != ':'))
			break;
		has_separator = true;
	}
	return ct;
}

static bool is_raw(const struct line *ln)
{
	for (size_t i = 0; i < ln->n; i++)
		if (ln->v[i].c >= 0x80)
			return true;
	return false;
}

static bool looks_blank(int32_t c)
{
	return is_blank(c) || (oddchar_of(c) && oddchar_of(c)->plain == ' ');
}

static struct properties_place stray_blank(const struct line *ln)
{
	size_t end = ln->n, n_backslashes = 0;

	while (end > 0 && looks_blank(ln->v[end - 1].c))
		end--;
	while (n_backslashes < end && ln->v[end - 1 - n_backslashes].c == '\\')
		n_backslashes++;
	return end < ln->n && n_backslashes % 2 == 1 ? ln->v[end].at : (struct properties_place){ 0, 0 };
}

/* The map holds indices plus one, for entries move when the array grows. */
static void index_entry(struct properties *pp, size_t i)
{
	void *before = map_set(pp->last, pp->v[i].key, (void *)(uintptr_t)(i + 1));

	if (before)
		pp->v[(uintptr_t)before - 1].later = i;
}

/* `end` is where the line ended, for values that are not there. */
static bool add_entry(struct properties *pp, const struct line *ln, struct properties_place begin,
		      struct properties_place end, struct err *err)
{
	struct cut ct = cut_line(ln);
	struct property *pr;
	struct secret key = { 0 };
	bool is_ok;

	if (pp->n == PROPERTIES_ENTRIES_MAX)
		return fail_at(begin, ERR_LIMIT, "more than 4096 settings", err);
	array_insert(pp->v, pp->n, pp->n); /* moves pointers to secrets, not their bytes */
	pr = &pp->v[pp->n - 1];
	pr->later = PROPERTIES_NONE;
	pr->key_at = ln->n > 0 ? ln->v[0].at : begin;
	pr->value_at = ct.value < ln->n ? ln->v[ct.value].at : end;
	pr->is_raw = is_raw(ln);
	pr->stray_blank = stray_blank(ln);
	is_ok = convert(ln->v, ct.key_end, &key, err) &&
		(key.n <= PROPERTIES_KEY_MAX ||
		 fail_at(pr->key_at, ERR_LIMIT, "the setting's name has more than 512 bytes", err)) &&
		convert(ln->v + ct.value, ln->n - ct.value, &pr->value, err);
	pr->key = mem_strdup(is_ok ? secret_reveal(&key) : "");
	secret_fini(&key);
	if (is_ok)
		index_entry(pp, pp->n - 1);
	return is_ok;
}

/* ---- the whole -------------------------------------------------------------- */

static enum properties_encoding encoding_of(const char *data, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if ((unsigned char)data[i] >= 0x80)
			return utf8_is_valid(data, n) ? PROPERTIES_UTF8 : PROPERTIES_LATIN1;
	return PROPERTIES_ASCII;
}

static bool read_entries(struct properties *pp, struct reader rd, struct err *err)
{
	size_t room = rd.n + 1;
	struct line ln = { mem_array(room, sizeof(*ln.v)), 0 };
	struct properties_place begin = rd.at;
	bool is_ok = true;

	while (is_ok && read_line(&rd, &ln)) {
		struct properties_place end = rd.at;

		/* The line's end was read: its place is behind the last character. */
		if (ln.n > 0 && end.column == 1)
			end = (struct properties_place){ ln.v[ln.n - 1].at.line, ln.v[ln.n - 1].at.column + 1 };
		is_ok = add_entry(pp, &ln, begin, end, err);
		begin = rd.at;
	}
	explicit_bzero(ln.v, room * sizeof(*ln.v));
	mem_free(&ln.v);
	return is_ok;
}

bool properties_read(const char *data, size_t n, struct properties *out, struct err *err)
{
	struct secret text = { 0 };
	bool is_ok;

	*out = (struct properties){ .v = NULL };
	if (n > PROPERTIES_INPUT_MAX_BYTES)
		return err_set(err, ERR_LIMIT, "%zu bytes; the limit for a settings file is %d", n,
			       PROPERTIES_INPUT_MAX_BYTES);
	out->has_bom = typed_decode(data, n, &text);
	struct reader rd = { .s = secret_reveal(&text), .n = text.n, .at = { 1, 1 } };

	out->encoding = encoding_of(rd.s, rd.n);
	bool was_utf16 = out->has_bom && utf8_bom_length(data, n) == 0;

	if (was_utf16 && out->encoding == PROPERTIES_LATIN1) {
		secret_fini(&text);
		return err_set(err, ERR_FORMAT, "the file begins in UTF-16, but a part of it isn't UTF-16. Save it as UTF-8");
	}
	rd.is_utf8 = out->encoding == PROPERTIES_UTF8;
	out->last = map_new();
	is_ok = read_entries(out, rd, err);
	secret_fini(&text);
	if (!is_ok)
		properties_fini(out);
	return is_ok;
}

void properties_fini(struct properties *pp)
{
	for (size_t i = 0; i < pp->n; i++) {
		mem_free(&pp->v[i].key);
		secret_fini(&pp->v[i].value);
	}
	mem_free(&pp->v);
	map_free(&pp->last, NULL);
	*pp = (struct properties){ .v = NULL };
}

const struct property *properties_find(const struct properties *pp, const char *key)
{
	void *found = map_find(pp->last, key);

	return found ? &pp->v[(uintptr_t)found - 1] : NULL;
}
