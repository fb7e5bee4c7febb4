/* SPDX-License-Identifier: Apache-2.0 */
/* Follows the punctuation of JSON, and explains what is wrong with it. */
#include "base/json_walk.h"

#include <string.h>

#include "base/json.h"
#include "base/oddchar.h"
#include "base/utf8.h"

enum { END = -1, OTHER = -2, LOOK_AHEAD_BYTES = 256 };

struct letter {
	int plain; /* the ASCII character that it is or looks like, END or OTHER */
	int32_t cp;
	size_t len;
};

void json_walk_init(struct json_walk *wk, const char *text, size_t n)
{
	*wk = (struct json_walk){ text, text + n, .counted = text, .counted_place = { 1, 1 } };
	strbuf_init(&wk->text);
}

void json_walk_fini(struct json_walk *wk)
{
	strbuf_fini(&wk->text);
}

struct text_place json_walk_place(struct json_walk *wk)
{
	struct text_place place = wk->counted_place;

	for (const char *p = wk->counted; p < wk->at; p++) {
		if (*p == '\n' || (*p == '\r' && (p + 1 == wk->end || p[1] != '\n')))
			place = (struct text_place){ place.line + 1, 1 };
		else
			place.column += (*p & 0xc0) != 0x80;
	}
	wk->counted = wk->at;
	return wk->counted_place = place;
}

__attribute__((format(printf, 3, 4))) static void fault(
	struct json_walk *wk, struct text_place place, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	if (wk->on_fault && !wk->is_lost)
		wk->on_fault(wk->ctx, place, fmt, ap);
	va_end(ap);
}

static inline struct letter peek(const struct json_walk *wk)
{
	struct letter le = { END, 0, 0 };

	if (wk->at == wk->end)
		return le;
	if (!(*wk->at & 0x80))
		return (struct letter){ *wk->at & 0x7f, *wk->at & 0x7f, 1 };
	le.len = utf8_decode(wk->at, (size_t)(wk->end - wk->at), &le.cp);
	le.plain = oddchar_of(le.cp) ? oddchar_of(le.cp)->plain : OTHER;
	return le;
}

/* Moves past a letter that counts as its plain form. */
static void pass(struct json_walk *wk, struct letter le)
{
	if (le.len > 1 && le.plain == ' ')
		fault(wk, json_walk_place(wk), "Found %s (U+%04X). Remove it.",
			oddchar_of(le.cp)->name, (unsigned)le.cp);
	else if (le.len > 1 && le.plain != OTHER)
		fault(wk, json_walk_place(wk), "Found %s (U+%04X). Write a plain %c instead.",
			oddchar_of(le.cp)->name, (unsigned)le.cp, le.plain);
	wk->at += le.len;
}

static bool give_up(struct json_walk *wk, const char *expected)
{
	struct text_place place = json_walk_place(wk);
	struct letter le = peek(wk);

	if (le.plain == END)
		fault(wk, place, "The text ends too early: expected %s. Was it cut off?", expected);
	else if (le.plain == '\n' || le.plain == '\r')
		fault(wk, place, "Expected %s before the end of the line.", expected);
	else if (le.cp < 0)
		fault(wk, place, "Byte 0x%02X isn't UTF-8. Retype this character.",
			*wk->at & 0xffU);
	else if (le.cp < ' ' || le.cp > '~')
		fault(wk, place, "Expected %s, found character U+%04X.", expected, (unsigned)le.cp);
	else
		fault(wk, place, "Expected %s, found '%c'.", expected, le.plain);
	wk->is_lost = true;
	return false;
}

static bool skip_comment(struct json_walk *wk)
{
	size_t left = (size_t)(wk->end - wk->at);
	bool is_block = left > 1 && memcmp(wk->at, "/*", 2) == 0;
	const char *closer = is_block ? "*/" : "\n", *found;

	if (!is_block && *wk->at != '#' && (left < 2 || wk->at[1] != '/'))
		return false;
	fault(wk, json_walk_place(wk), "JSON has no comments. Remove this comment.");
	found = memmem(wk->at, left, closer, strlen(closer));
	wk->at = found ? found + strlen(closer) : wk->end;
	return true;
}

static struct letter skip_blanks(struct json_walk *wk)
{
	for (;;) {
		struct letter le = peek(wk);

		if (le.plain == ' ' || le.plain == '\n' || le.plain == '\t' || le.plain == '\r')
			pass(wk, le);
		else if ((le.plain != '/' && le.plain != '#') || !skip_comment(wk))
			return le;
	}
}

static bool is_quote(struct letter le)
{
	return le.plain == '"' || le.plain == '\'';
}

static bool is_in_word(struct letter le)
{
	return le.plain > ' ' && le.plain <= '~' && !strchr("\"',:;=[]{}#\\", le.plain);
}

static void set_text(struct json_walk *wk, const char *s, size_t n)
{
	strbuf_clear(&wk->text);
	strbuf_putn(&wk->text, s, n);
}

static enum walk_kind decode_string(struct json_walk *wk, const char *from, struct text_place place)
{
	size_t n = (size_t)(wk->at - from);
	json_t *v = json_read(from, n, NULL);
	bool is_ok = v && strlen(json_string_value(v)) == json_string_length(v);

	if (is_ok)
		set_text(wk, json_string_value(v), json_string_length(v));
	else if (v)
		fault(wk, place, "This string contains a NUL character (\\u0000). Remove it.");
	else if (!utf8_is_valid(from, n))
		fault(wk, place, "This string isn't UTF-8. Save the file as UTF-8.");
	else
		fault(wk, place, "This string has a bad escape. Write a backslash as \\\\.");
	json_decref(v);
	return is_ok ? WALK_STRING : WALK_BROKEN;
}

/* A curly quote inside plain quotes is text if the next plain quote can end the string. */
static bool closes_string(const struct json_walk *wk, struct letter opener, struct letter le)
{
	static const char followers[] = ":,]} \t\r\n";
	size_t left = (size_t)(wk->end - wk->at);
	const char *quote;

	if (le.plain != opener.plain || le.len == 1 || opener.len > 1)
		return le.plain == opener.plain;
	quote = memchr(wk->at, '"', left < LOOK_AHEAD_BYTES ? left - 1 : LOOK_AHEAD_BYTES - 1);
	if (!quote)
		return left < LOOK_AHEAD_BYTES;
	return quote[-1] != '\\' && !strchr(followers, quote[1]);
}

/* Most of a file is plain strings, which need no decoding. */
static struct letter skip_plain_text(struct json_walk *wk)
{
	const char *p = wk->at;

	while (p != wk->end && *p > '\'' && *p <= '~' && *p != '\\')
		p++;
	wk->at = p;
	return peek(wk);
}

static enum walk_kind read_string(struct json_walk *wk, struct letter opener)
{
	struct text_place place = json_walk_place(wk);
	const char *from = wk->at;
	bool is_plain = true, is_escaped = false;
	struct letter le;

	if (opener.plain == '\'')
		fault(wk, place, "JSON has no single quotes. Write \" instead.");
	pass(wk, opener);
	le = skip_plain_text(wk);
	for (; is_escaped || !closes_string(wk, opener, le); le = peek(wk)) {
		if (le.plain >= END && le.plain < ' ') {
			give_up(wk, "a closing quote");
			return WALK_BROKEN;
		}
		is_escaped = !is_escaped && le.cp == '\\';
		is_plain &= !is_escaped && le.cp == le.plain;
		wk->at += le.len;
	}
	set_text(wk, from + opener.len, (size_t)(wk->at - from) - opener.len);
	pass(wk, le);
	if (is_plain || opener.cp != '"' || le.cp != '"')
		return WALK_STRING;
	return decode_string(wk, from, place);
}

static void read_word(struct json_walk *wk)
{
	strbuf_clear(&wk->text);
	for (struct letter le = peek(wk); is_in_word(le); le = peek(wk)) {
		if (le.plain == '/' && skip_comment(wk))
			break;
		strbuf_putc(&wk->text, (char)le.plain);
		pass(wk, le);
	}
}

static enum walk_kind decode_word(struct json_walk *wk, struct walk_value *value)
{
	const char *word = wk->text.s, *digits = word + (*word == '-');
	bool is_whole = *digits && digits[strspn(digits, "0123456789")] == '\0';
	json_t *v;

	if (is_whole && digits[0] == '0' && digits[1]) {
		fault(wk, value->place, "JSON allows no leading zero in %s. Remove it.",
			STR_QUOTE(word, 40));
		return WALK_BROKEN;
	}
	if (is_whole)
		return str_to_i64(word, INT64_MIN, INT64_MAX, &value->n) ? WALK_INTEGER
									 : WALK_OTHER;
	v = json_read(word, wk->text.len, NULL);
	if (!v) {
		fault(wk, value->place,
			"%s isn't a JSON value. Write a number, or text in double quotes.",
			STR_QUOTE(word, 40));
		return WALK_BROKEN;
	}
	json_decref(v);
	return WALK_OTHER;
}

struct walk_value json_walk_value(struct json_walk *wk)
{
	struct letter le = skip_blanks(wk);
	struct walk_value value = { WALK_BROKEN, json_walk_place(wk), 0 };

	if (le.plain == '{' || le.plain == '[') {
		value.kind = le.plain == '{' ? WALK_OBJECT : WALK_LIST;
		pass(wk, le);
	} else if (is_quote(le)) {
		value.kind = read_string(wk, le);
	} else if (is_in_word(le)) {
		read_word(wk);
		value.kind = decode_word(wk, &value);
	} else {
		give_up(wk, "a value");
	}
	return value;
}

static bool read_field_name(struct json_walk *wk, struct letter le)
{
	bool is_bare = is_in_word(le);

	wk->field_place = json_walk_place(wk);
	if (is_bare)
		read_word(wk);
	else if (is_quote(le))
		read_string(wk, le);
	else
		return give_up(wk, "a field name or '}'");
	if (is_bare)
		fault(wk, wk->field_place, "A field name needs double quotes: \"%s\".",
			STR_QUOTE(wk->text.s, 40));
	le = skip_blanks(wk);
	if (wk->is_lost || le.plain != ':')
		return give_up(wk, "':' after the field name");
	pass(wk, le);
	return true;
}

/* Returns the letter after the commas. */
static struct letter pass_commas(struct json_walk *wk, bool is_first, int closer)
{
	struct letter le = peek(wk);

	for (bool is_extra = is_first; le.plain == ','; is_extra = true) {
		struct text_place place = json_walk_place(wk);

		pass(wk, le);
		le = skip_blanks(wk);
		if (le.plain == closer)
			fault(wk, place, "JSON allows no comma before '%c'. Remove the comma.",
				closer);
		else if (is_extra)
			fault(wk, place,
				"No value comes before this comma. Add one, or remove the comma.");
	}
	return le;
}

bool json_walk_next(struct json_walk *wk, struct walk_value *parent)
{
	bool is_list = parent->kind == WALK_LIST;
	int closer = is_list ? ']' : '}';
	struct letter le;

	if (wk->is_lost)
		return false;
	le = skip_blanks(wk);
	if (le.plain == ',') {
		le = pass_commas(wk, parent->n == 0, closer);
	} else if (le.plain != closer && parent->n > 0) {
		if (!is_quote(le) && !(is_list && (le.plain == '{' || is_in_word(le))))
			return give_up(wk, is_list ? "',' or ']'" : "',' or '}'");
		fault(wk, json_walk_place(wk), "A comma is missing here.");
	}
	if (le.plain == closer) {
		pass(wk, le);
		return false;
	}
	parent->n++;
	return is_list || read_field_name(wk, le);
}

static bool has_members(const struct walk_value *value)
{
	return value->kind == WALK_LIST || value->kind == WALK_OBJECT;
}

void json_walk_skip(struct json_walk *wk, const struct walk_value *value)
{
	struct walk_value parents[JSON_DEPTH_MAX];
	size_t depth = has_members(value);

	parents[0] = *value;
	while (depth > 0 && depth < JSON_DEPTH_MAX) {
		if (json_walk_next(wk, &parents[depth - 1])) {
			parents[depth] = json_walk_value(wk);
			depth += has_members(&parents[depth]);
		} else {
			depth--;
		}
	}
	if (depth > 0) {
		fault(wk, parents[depth - 1].place, "The JSON is nested %d levels deep or more.",
			JSON_DEPTH_MAX);
		wk->is_lost = true;
	}
}
