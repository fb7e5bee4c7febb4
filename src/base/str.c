/* SPDX-License-Identifier: Apache-2.0 */
/*
 * An empty strbuf points at a shared, empty text and owns nothing (cap 0):
 * that text is never written to, since other threads read it.
 */
#include "base/str.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/units.h"
#include "base/utf8.h"

enum { STRBUF_FIRST_BYTES = 64 };

char strbuf_nothing[1];

static const char cut_mark[] = "...";

/* The length of s[0..n) without an incomplete character at its end. */
static size_t whole_characters(const char *s, size_t n)
{
	size_t last = n > 0 ? utf8_begin(s, n - 1) : 0;

	return n - last < 4 && !utf8_is_valid(s + last, n - last) ? last : n;
}

bool str_copy(char *dst, size_t size, const char *src)
{
	return str_copyn(dst, size, src, SIZE_MAX);
}

bool str_copyn(char *dst, size_t size, const char *src, size_t n)
{
	size_t len;
	bool fits;

	assert(size > 0);
	/* No need to walk a long text to its end to know that it is too long. */
	len = strnlen(src, n < size ? n : size);
	fits = len < size;
	if (!fits)
		len = whole_characters(src, size - 1);
	memcpy(dst, src, len);
	dst[len] = '\0';
	return fits;
}

bool str_printf(char *dst, size_t size, const char *fmt, ...)
{
	va_list ap;
	int n;

	assert(size > 0);
	va_start(ap, fmt);
	n = vsnprintf(dst, size, fmt, ap);
	va_end(ap);
	assert(n >= 0);
	if ((size_t)n >= size)
		dst[whole_characters(dst, size - 1)] = '\0';
	return (size_t)n < size;
}

const char *str_quote(char *dst, size_t max, const char *s, size_t n)
{
	if (!str_copyn(dst, max + 1, s, n))
		memcpy(dst + strlen(dst), cut_mark, sizeof(cut_mark));
	return dst;
}

/* Moves s[0..n) to `to`, without its middle if it has more than `max` bytes. Returns the new length. */
static size_t move_ends(char *to, const char *s, size_t n, size_t max)
{
	size_t mark = sizeof(cut_mark) - 1, head, tail;

	if (n <= max) {
		memmove(to, s, n);
		return n;
	}
	head = whole_characters(s, max * 2 / 5);
	for (tail = max - head - mark; tail > 0 && (s[n - tail] & 0xc0) == 0x80;)
		tail--;
	memmove(to, s, head);
	memcpy(to + head, cut_mark, mark);
	memmove(to + head + mark, s + n - tail, tail);
	return head + mark + tail;
}

void str_copy_message(char *dst, size_t size, const char *message)
{
	enum { WORD_MOST = 240, WORD_LEAST = 60 };
	char *text = mem_strdup(message);
	size_t len = strlen(text);

	assert(size > WORD_LEAST);
	/* From the left, because a long word of the advice may be part of a command. */
	for (size_t max = WORD_MOST; max >= WORD_LEAST && len >= size; max /= 2) {
		char *to = text;

		for (const char *word = text; *word;) {
			size_t n = *word == ' ' ? 1 : strcspn(word, " ");
			size_t kept = move_ends(to, word, n, len >= size ? max : n);

			len -= n - kept;
			to += kept;
			word += n;
		}
		*to = '\0';
	}
	dst[move_ends(dst, text, len, size - 1)] = '\0';
	mem_free(&text);
}

const char *str_counted_so_far(struct arena *ar, uint64_t n, bool is_whole, const char *noun)
{
	return arena_printf(ar, "%s %s%s", UNITS_COUNT_SO_FAR((int64_t)n, is_whole), noun,
		n == 1 && is_whole ? "" : "s");
}

const char *str_counted(struct arena *ar, uint64_t n, const char *noun)
{
	return str_counted_so_far(ar, n, true, noun);
}

bool str_same(const char *a, const char *b)
{
	return a == b || (a != NULL && b != NULL && strcmp(a, b) == 0);
}

bool str_starts(const char *s, const char *prefix)
{
	return strncmp(s, prefix, strlen(prefix)) == 0;
}

bool str_ends(const char *s, const char *suffix)
{
	size_t n = strlen(s), m = strlen(suffix);

	return n >= m && memcmp(s + n - m, suffix, m) == 0;
}

int str_sentence(const char *s)
{
	const char *end = strstr(s, ". ");

	return (int)(end ? (size_t)(end - s) : strlen(s));
}

const char *str_path_tail(const char *path, size_t max)
{
	size_t len = strlen(path);
	const char *tail = path;

	if (len <= max)
		return path;
	for (const char *at = path; (at = strchr(at, '/')) != NULL && at[1] != '\0'; at++) {
		tail = at;
		if ((size_t)(path + len - at) <= max)
			break;
	}
	return tail;
}

/* By rows of the usual table. */
size_t str_distance(const char *a, const char *b)
{
	size_t rows[3][STR_DISTANCE_MAX + 1], *two = rows[0], *one = rows[1], *row = rows[2];
	size_t n = strnlen(a, STR_DISTANCE_MAX + 1), m = strnlen(b, STR_DISTANCE_MAX + 1);

	if (n > STR_DISTANCE_MAX || m > STR_DISTANCE_MAX)
		return SIZE_MAX;
	for (size_t j = 0; j <= m; j++)
		row[j] = j;
	for (size_t i = 1; i <= n; i++) {
		size_t *spare = two;

		two = one;
		one = row;
		row = spare;
		row[0] = i;
		for (size_t j = 1; j <= m; j++) {
			size_t best = one[j - 1] + (a[i - 1] != b[j - 1]);

			if (row[j - 1] + 1 < best)
				best = row[j - 1] + 1;
			if (one[j] + 1 < best)
				best = one[j] + 1;
			if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1] && two[j - 2] + 1 < best)
				best = two[j - 2] + 1;
			row[j] = best;
		}
	}
	return row[m];
}

bool str_is_near(const char *typed, const char *meant, size_t *distance)
{
	size_t n = strlen(typed), m = strlen(meant), most = m / 3 > 1 ? m / 3 : 1;

	*distance = str_distance(typed, meant);
	/* One of two letters may be wrong, not all of them. */
	return *distance <= most && *distance < m && *distance < n;
}

int str_hex_digit(int32_t c)
{
	if (c >= '0' && c <= '9')
		return c - '0';
	if (c >= 'a' && c <= 'f')
		return c - 'a' + 10;
	return c >= 'A' && c <= 'F' ? c - 'A' + 10 : -1;
}

char str_lower(char c)
{
	return c >= 'A' && c <= 'Z' ? (char)(c - 'A' + 'a') : c;
}

static bool str_case_starts(const char *s, const char *prefix)
{
	while (*prefix && str_lower(*s) == str_lower(*prefix)) {
		s++;
		prefix++;
	}
	return *prefix == '\0';
}

const char *str_casefind(const char *s, const char *needle)
{
	for (;; s++) {
		if (str_case_starts(s, needle))
			return s;
		if (*s == '\0')
			return NULL;
	}
}

bool str_to_i64(const char *s, int64_t min, int64_t max, int64_t *out)
{
	const char *digits = *s == '-' ? s + 1 : s;
	int callers_errno = errno;
	char *end;

	if (*digits < '0' || *digits > '9') /* strtoll would skip blanks and a plus */
		return false;
	errno = 0;
	int64_t v = strtoll(s, &end, 10);
	bool is_in_range = errno == 0 && v >= min && v <= max;

	errno = callers_errno;
	if (*end || !is_in_range)
		return false;
	*out = v;
	return true;
}

int32_t str_number(const char *s, size_t n)
{
	char digits[UNITS_TEXT_MAX];
	int64_t v;

	return str_copyn(digits, sizeof(digits), s, n) && str_to_i64(digits, 0, INT32_MAX, &v) ? (int32_t)v : -1;
}

/* ---- strbuf -------------------------------------------------------------- */

/* Makes room for `more` bytes and the NUL. */
static void strbuf_grow(struct strbuf *sb, size_t more)
{
	size_t need, cap = sb->cap;

	/* The sum overflows on a bug only; mem_realloc_array would not see it. */
	assert(more < SIZE_MAX / 2 && sb->len < SIZE_MAX / 2);
	need = sb->len + more + 1;
	if (need <= cap)
		return;
	cap = cap < STRBUF_FIRST_BYTES ? STRBUF_FIRST_BYTES : cap * 2;
	if (cap < need)
		cap = need;
	sb->s = mem_realloc_array(sb->cap ? sb->s : NULL, cap, 1);
	sb->cap = cap;
}

void strbuf_init(struct strbuf *sb)
{
	sb->s = strbuf_nothing;
	sb->len = 0;
	sb->cap = 0;
}

void strbuf_fini(struct strbuf *sb)
{
	if (sb->cap)
		mem_free(&sb->s);
	strbuf_init(sb);
}

void strbuf_clear(struct strbuf *sb)
{
	sb->len = 0;
	if (sb->cap)
		sb->s[0] = '\0';
}

void strbuf_put(struct strbuf *sb, const char *s)
{
	strbuf_putn(sb, s, strlen(s));
}

void strbuf_putn(struct strbuf *sb, const char *s, size_t n)
{
	if (n == 0)
		return;
	if (n >= sb->cap - sb->len)
		strbuf_grow(sb, n);
	memcpy(sb->s + sb->len, s, n);
	sb->len += n;
	sb->s[sb->len] = '\0';
}

void strbuf_putc(struct strbuf *sb, char c)
{
	if (sb->len + 1 >= sb->cap)
		strbuf_grow(sb, 1);
	sb->s[sb->len++] = c;
	sb->s[sb->len] = '\0';
}

void strbuf_put_number(struct strbuf *sb, int64_t n)
{
	char digits[20];
	size_t at = sizeof(digits);
	uint64_t rest = n < 0 ? 0 - (uint64_t)n : (uint64_t)n;

	if (n >= 0 && n <= 9) {
		strbuf_putc(sb, (char)('0' + n));
		return;
	}
	do
		digits[--at] = (char)('0' + rest % 10);
	while ((rest /= 10) > 0);
	if (n < 0)
		digits[--at] = '-';
	if (sb->len + sizeof(digits) >= sb->cap)
		strbuf_grow(sb, sizeof(digits));
	for (char *to = sb->s + sb->len; at < sizeof(digits); sb->len++)
		*to++ = digits[at++];
	sb->s[sb->len] = '\0';
}

void strbuf_put_numbers(struct strbuf *sb, const int32_t *v, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		if (i > 0)
			strbuf_putc(sb, ',');
		strbuf_put_number(sb, v[i]);
	}
}

void strbuf_printf(struct strbuf *sb, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	strbuf_vprintf(sb, fmt, ap);
	va_end(ap);
}

void strbuf_vprintf(struct strbuf *sb, const char *fmt, va_list ap)
{
	size_t room;
	va_list again;
	int n;

	/* With this room most texts fit at the first attempt. */
	strbuf_grow(sb, STRBUF_FIRST_BYTES - 1);
	room = sb->cap - sb->len;
	va_copy(again, ap);
	n = vsnprintf(sb->s + sb->len, room, fmt, ap);
	assert(n >= 0);
	if ((size_t)n >= room) {
		strbuf_grow(sb, (size_t)n);
		vsnprintf(sb->s + sb->len, (size_t)n + 1, fmt, again);
	}
	va_end(again);
	sb->len += (size_t)n;
}

void strbuf_put_shell(struct strbuf *sb, const char *s)
{
	static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.,:/=@%+";

	if (*s && *s != '=' && !s[strspn(s, plain)]) { /* zsh expands =NAME */
		strbuf_put(sb, s);
		return;
	}
	strbuf_putc(sb, '\'');
	for (; *s; s++)
		if (*s == '\'')
			strbuf_put(sb, "'\\''");
		else if (*s == '\\' && strchr("\\'", s[1])) /* fish has these escapes in quotes; also at the end */
			strbuf_put(sb, "'\\\\'");
		else
			strbuf_putc(sb, *s);
	strbuf_putc(sb, '\'');
}

void strbuf_put_option(struct strbuf *sb, const char *name, const char *value)
{
	strbuf_put(sb, name);
	strbuf_putc(sb, *value == '-' ? '=' : ' ');
	strbuf_put_shell(sb, value);
}

void str_tidy_path(char *path)
{
	char *to = path;

	for (const char *s = path + strspn(path, " \t"); *s; s++)
		if (*s != '/' || to == path || to[-1] != '/')
			*to++ = *s;
	while (to > path && (to[-1] == ' ' || to[-1] == '\t'))
		to--;
	to -= to > path + 1 && to[-1] == '/';
	*to = '\0';
}

char *strbuf_take(struct strbuf *sb)
{
	char *s = sb->cap ? sb->s : mem_strdup("");

	strbuf_init(sb);
	return s;
}

const char *strbuf_to_arena(struct strbuf *sb, struct arena *ar)
{
	const char *text = arena_strdup(ar, sb->s);

	strbuf_fini(sb);
	return text;
}
