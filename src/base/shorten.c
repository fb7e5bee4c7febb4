/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A fork is a place at which a name first differs from another name. Two names that both show
 * their forks show their first difference. So the forks get their room first, then the words
 * around them, and then the other words.
 */
#include "base/shorten.h"

#include <string.h>

#include "base/array.h"
#include "base/ascii.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/strset.h"
#include "base/utf8.h"

enum {
	COLUMNS_MIN = 8,   /* fewer show only the start */
	CONTEXT = 3,       /* letters before a fork in a long word */
	WORD_LETTERS = 12, /* a longer word is no unit for the reader */
	READABLE = 4,      /* letters that each word with a fork gets before any is whole */
	SPARE_SHARE = 4    /* so much unused room is worth a cut within a word */
};

/* A character, with those that combine with it. */
struct short_letter {
	size_t at, columns;
	bool is_fork, is_shown;
};

struct short_span {
	size_t from, to; /* letters */
};

struct shortening {
	const char *name;
	struct short_letter *v; /* one more than `n`, for the end */
	size_t n;
	size_t tail; /* follows the last fork. Only from here on does a text grow to the left */
	size_t used, columns; /* each gap uses one column */
};

/* ---- the forks ---- */

static const char *member_at(const void *items, size_t i)
{
	return ((const char *const *)items)[i];
}

struct name_family name_family_of(const struct strset *set)
{
	return (struct name_family){ .items = set->v, .n = set->n, .name_at = member_at };
}

/* Starts at `known`, because the bytes before it are equal. */
static size_t shared_bytes(const char *a, const char *b, size_t known)
{
	while (a[known] && a[known] == b[known])
		known++;
	return known;
}

/* Narrows the members to those that share ever more bytes with the name. `is_fork` has an element
 * for each byte, and one for a member that only goes on. */
static void find_forks(const char *name, const struct name_family *family, bool *is_fork)
{
	size_t first = 0, end = family->n, known = 0;

	while (first < end) {
		const char *low = family->name_at(family->items, first);
		const char *high = family->name_at(family->items, end - 1);
		size_t by_low = shared_bytes(name, low, known),
		       by_high = shared_bytes(name, high, known);
		size_t at = by_low < by_high ? by_low : by_high;
		unsigned char byte = (unsigned char)name[at];
		bool differs = low[at] != name[at] || high[at] != name[at];

		is_fork[at] |= differs;
		if (differs && at > 0 && (byte == '\0' || low[at] == '\0'))
			is_fork[at - 1] = true; /* shows where the shorter name ends */
		if (byte == '\0')
			return;
		size_t from = first, n = end - first;

		first = from +
			lower_bound(i, n,
				(unsigned char)family->name_at(family->items, from + i)[at] < byte);
		end = from +
			lower_bound(i, n,
				(unsigned char)family->name_at(family->items, from + i)[at] <=
					byte);
		known = at + 1;
	}
}

static size_t letter_bytes(const char *text, size_t n)
{
	int32_t cp;
	size_t len = utf8_decode(text, n, &cp);

	while (len < n && (unsigned char)text[len] >= 0x80) {
		size_t more = utf8_decode(text + len, n - len, &cp);

		if (utf8_cp_columns(cp) != 0)
			break;
		len += more;
	}
	return len;
}

static void read_letters(struct shortening *cut, const struct name_family *family, bool ascii)
{
	size_t n_bytes = strlen(cut->name);
	bool *is_fork = mem_array(n_bytes + 1, sizeof(*is_fork));

	for (; family; family = family->more)
		find_forks(cut->name, family, is_fork);
	cut->v = mem_array(n_bytes + 1, sizeof(*cut->v));
	for (size_t at = 0; at < n_bytes;) {
		size_t len = letter_bytes(cut->name + at, n_bytes - at);

		cut->v[cut->n++] = (struct short_letter){ .at = at,
			.columns = utf8_columns_as(cut->name + at, len, ascii),
			.is_fork = memchr(is_fork + at, true, len) != NULL };
		if (cut->v[cut->n - 1].is_fork)
			cut->tail = cut->n;
		at += len;
	}
	cut->v[cut->n].at = n_bytes;
	mem_free(&is_fork);
}

/* ---- words ---- */

static char first_byte(const struct shortening *cut, size_t i)
{
	return cut->name[cut->v[i].at];
}

static bool is_path(const struct shortening *cut)
{
	return cut->name[0] == '/';
}

static bool is_separator(const struct shortening *cut, size_t i)
{
	return strchr(is_path(cut) ? "/" : "-._/: ,@", first_byte(cut, i)) != NULL;
}

/* The first word at or after the letter. It is empty at the end of the name. */
static struct short_span word_from(const struct shortening *cut, size_t i)
{
	while (i < cut->n && is_separator(cut, i))
		i++;
	struct short_span word = { i, i };

	while (word.to < cut->n && !is_separator(cut, word.to))
		word.to++;
	return word;
}

/* The last word that ends at or before the letter. It is empty at the start of the name. */
static struct short_span word_before(const struct shortening *cut, size_t i)
{
	while (i > 0 && is_separator(cut, i - 1))
		i--;
	struct short_span word = { i, i };

	while (word.from > 0 && !is_separator(cut, word.from - 1))
		word.from--;
	return word;
}

static bool is_empty(struct short_span span)
{
	return span.from >= span.to;
}

/* From the word's first fork to its last. A separator that is a fork counts for the next word. */
static struct short_span forks_of(const struct shortening *cut, struct short_span word)
{
	struct short_span forks = { word.to, word.from };

	for (size_t i = word.from; i < word.to; i++) {
		bool follows_fork = i == word.from && i > 0 && cut->v[i - 1].is_fork;

		if (!cut->v[i].is_fork && !follows_fork)
			continue;
		if (i < forks.from)
			forks.from = i;
		forks.to = i + 1;
	}
	return forks;
}

/* ---- showing letters ---- */

static bool begins_gap(const struct shortening *cut, size_t i)
{
	return i < cut->n && !cut->v[i].is_shown && (i == 0 || cut->v[i - 1].is_shown);
}

/* Shows all letters of the span, or else none. */
static bool show(struct shortening *cut, struct short_span span)
{
	size_t used = cut->used + (span.to < cut->n && !cut->v[span.to].is_shown);

	if (is_empty(span))
		return true;
	for (size_t i = span.from; i < span.to; i++)
		used += cut->v[i].is_shown ? 0 : cut->v[i].columns;
	for (size_t i = span.from; i <= span.to; i++)
		used -= begins_gap(cut, i);
	if (used > cut->columns)
		return false;
	for (size_t i = span.from; i < span.to; i++)
		cut->v[i].is_shown = true;
	cut->used = used;
	return true;
}

/* The last forks separate the most similar names, so they come first. */
static bool show_forks(struct shortening *cut)
{
	bool has_all = true;

	for (size_t i = cut->n; i-- > 0;)
		if (cut->v[i].is_fork)
			has_all &= show(cut, (struct short_span){ i, i + 1 });
	return has_all;
}

static void hide_all(struct shortening *cut)
{
	for (size_t i = 0; i < cut->n; i++)
		cut->v[i].is_shown = false;
	cut->used = 1;
}

/* Where a reader wants to begin: at the word's start, but after the leading zeros of a number. */
static size_t start_of(
	const struct shortening *cut, struct short_span word, struct short_span forks)
{
	while (word.from < forks.from && first_byte(cut, word.from) == '0')
		word.from++;
	if (forks.from - word.from > WORD_LETTERS)
		return forks.from - CONTEXT;
	return word.from;
}

/* Shows each word with a fork up to its last fork, and at least `n` letters of it. Skips the words
 * that are longer than `longest`. */
static void show_forked_words(struct shortening *cut, size_t n, size_t longest)
{
	for (struct short_span word = word_from(cut, 0); !is_empty(word);
		word = word_from(cut, word.to)) {
		struct short_span forks = forks_of(cut, word);

		if (is_empty(forks))
			continue;
		struct short_span part = { .from = start_of(cut, word, forks), .to = forks.to };

		if (word.to - part.from > longest)
			continue;
		if (part.to < part.from + n)
			part.to = part.from + n;
		if (part.to + 1 >= word.to)
			part.to = word.to;
		if (part.to - part.from <= 2 * (size_t)WORD_LETTERS)
			show(cut, part);
	}
}

/* Adds the leading zeros. */
static void show_numbers(struct shortening *cut)
{
	for (struct short_span word = word_from(cut, 0); !is_empty(word);
		word = word_from(cut, word.to))
		if (word.to - word.from <= WORD_LETTERS && !is_empty(forks_of(cut, word)))
			show(cut, word);
}

/* "v2" matters also if there is no other version. */
static void show_versions(struct shortening *cut)
{
	for (struct short_span word = word_from(cut, 0); !is_empty(word);
		word = word_from(cut, word.to)) {
		char second = first_byte(cut, word.from + 1);

		if (word.to - word.from <= READABLE && first_byte(cut, word.from) == 'v' &&
			ascii_is_digit(second))
			show(cut, word);
	}
}

/* Also shows the separators at the ends of the name. */
static bool show_word(struct shortening *cut, struct short_span word)
{
	if (is_empty(word_before(cut, word.from)))
		word.from = 0;
	if (is_empty(word_from(cut, word.to)))
		word.to = cut->n;
	return show(cut, word);
}

static void show_words_from_left(struct shortening *cut)
{
	struct short_span word = word_from(cut, 0);

	while (!is_empty(word) && show_word(cut, word))
		word = word_from(cut, word.to);
}

static void show_words_from_right(struct shortening *cut, size_t first)
{
	struct short_span word = word_before(cut, cut->n);

	while (!is_empty(word) && word.from >= first && show_word(cut, word))
		word = word_before(cut, word.from);
}

/* A word that takes half of the room would hide the other end. */
static void show_end(struct shortening *cut, struct short_span word)
{
	if (word.to - word.from <= cut->columns / 2)
		show_word(cut, word);
}

static void show_other_words(struct shortening *cut)
{
	show_versions(cut);
	show_end(cut, word_before(cut, cut->n));
	if (is_path(cut)) {
		show_words_from_right(cut, 0);
		return;
	}
	show_end(cut, word_from(cut, 0));
	show_numbers(cut);
	show_words_from_left(cut);
	show_words_from_right(cut, cut->tail);
}

/* Lengthens both ends in turn. */
static void show_letters(struct shortening *cut)
{
	bool has_left = true, has_right = true;

	for (size_t left = 0, right = cut->n; left < right && (has_left || has_right);) {
		has_left = has_left && show(cut, (struct short_span){ left, left + 1 });
		left += has_left;
		has_right = has_right && right > cut->tail &&
			show(cut, (struct short_span){ right - 1, right });
		right -= has_right;
	}
}

/* A gap of one column hides nothing. */
static void close_gaps(struct shortening *cut)
{
	for (size_t i = 0; i < cut->n; i++)
		if (begins_gap(cut, i) && (i + 1 == cut->n || cut->v[i + 1].is_shown))
			show(cut, (struct short_span){ i, i + 1 });
}

static void print(const struct shortening *cut, struct strbuf *out, bool ascii)
{
	for (size_t i = 0; i < cut->n; i++) {
		if (cut->v[i].is_shown)
			utf8_printable(out, cut->name + cut->v[i].at,
				cut->v[i + 1].at - cut->v[i].at, ascii);
		else if (begins_gap(cut, i))
			strbuf_put(out, ascii ? UTF8_CUT_ASCII : "…");
	}
}

size_t shorten_name(struct strbuf *out, const char *name, size_t columns,
	const struct name_family *family, bool ascii)
{
	struct shortening cut = { .name = name, .used = 1, .columns = columns };

	if (columns < COLUMNS_MIN || utf8_columns_as(name, strlen(name), ascii) <= columns)
		return utf8_clip(out, name, columns, ascii);
	read_letters(&cut, family, ascii);
	if (!show_forks(&cut)) {
		strbuf_put(out, AMBIGUOUS_MARK);
		hide_all(&cut);
		cut.used++;
		show_forks(&cut);
	}
	for (size_t n = 1; n <= READABLE; n++)
		show_forked_words(&cut, n, SIZE_MAX);
	for (size_t n = READABLE; n <= WORD_LETTERS; n++)
		show_forked_words(&cut, n, n);
	for (size_t n = READABLE; n <= WORD_LETTERS; n++)
		show_forked_words(&cut, n, SIZE_MAX);
	show_other_words(&cut);
	close_gaps(&cut);
	if (columns - cut.used > columns / SPARE_SHARE)
		show_letters(&cut);
	close_gaps(&cut);
	print(&cut, out, ascii);
	mem_free(&cut.v);
	return cut.used;
}
