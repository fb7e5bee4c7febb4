/* SPDX-License-Identifier: Apache-2.0 */
#include "view/topics/preview_text.h"

#include <assert.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/select/preview.h"
#include "view/list/names.h"
#include "view/list/table.h"
#include "view/text/share_text.h"

static void put(struct preview_line *li, uint8_t style, const char *text)
{
	li->style = style;
	if (!str_copy(li->text, sizeof(li->text), text))
		li->text[0] = '\0';
}

/* ---- how it is read ------------------------------------------------------------------- */

static void put_reading(const struct preview *pr, struct preview_line *li)
{
	if (pr->prepared[0] == '\0') {
		put(li, CELL_DIM, "Read as in kafka-topics --topic: the whole name, a,b is a or b, .* is any text");
		return;
	}
	str_printf(li->text, sizeof(li->text), "Whole name must match, as in kafka-topics --topic: %s", pr->prepared);
	li->style = CELL_DIM;
}

/* ---- what it takes ---------------------------------------------------------------------- */

/* "60 topics (5.0 % of all), 480 partitions (2.6 %), 1.2 TiB" */
static void put_amount(const struct preview *pr, struct strbuf *sb)
{
	char topics[UNITS_TEXT_MAX], parts[UNITS_TEXT_MAX];

	share_text(topics, pr->takes.topics, pr->n_topics);
	share_text(parts, pr->takes.partitions, pr->cluster_partitions);
	if (pr->n_before > 0)
		strbuf_printf(sb, " (%s selected before)", UNITS_COUNT((int64_t)pr->n_before));
	else
		strbuf_printf(sb, " (%s of all)", topics);
	strbuf_printf(sb, ", %s partition%s (%s), %s", UNITS_COUNT((int64_t)pr->takes.partitions),
		pr->takes.partitions == 1 ? "" : "s", parts, UNITS_BYTES_SO_FAR(pr->takes.bytes, pr->takes.is_whole));
}

static void put_takes(const struct preview *pr, struct preview_line *li)
{
	SCOPED_STRBUF(sb);

	strbuf_printf(&sb, "%s topic%s", UNITS_COUNT((int64_t)pr->takes.topics), pr->takes.topics == 1 ? "" : "s");
	if (pr->is_late)
		strbuf_printf(&sb, " so far, %s of %s checked. Press Enter to check all", UNITS_COUNT((int64_t)pr->n_looked), UNITS_COUNT((int64_t)pr->n_topics));
	else if (pr->takes.topics > 0)
		put_amount(pr, &sb);
	else if (pr->n_match > 0)
		strbuf_put(&sb, " to select: the matches are not read yet");
	else
		strbuf_printf(&sb, " match, of %s", UNITS_COUNT((int64_t)pr->n_topics));
	put(li, pr->is_late ? CELL_BUSY : CELL_NORMAL, sb.s);
}

/* Broken at blanks over the lines there are. */
static void put_wrapped(struct preview_line *lines, size_t n, size_t width, uint8_t style, const char *text)
{
	for (size_t i = 0; i < n && *text; i++) {
		size_t len = i + 1 < n ? utf8_fit_words(text, width) : strlen(text);

		lines[i].style = style;
		if (!str_copyn(lines[i].text, sizeof(lines[i].text), text, len))
			lines[i].text[0] = '\0';
		text += len + strspn(text + len, " ");
	}
}

static bool fits(const char *text, size_t n, size_t width)
{
	for (; n > 0 && *text; n--) {
		size_t len = utf8_fit_words(text, width);

		if (utf8_columnsn(text, len) > width)
			return false;
		text += len + strspn(text + len, " ");
	}
	return *text == '\0';
}

/* Names from the end of all, the last one first; NULL: that is not known. */
static const char *from_end(const struct preview *pr, size_t i)
{
	if (i < pr->n_last)
		return pr->last[pr->n_last - 1 - i];
	return pr->n_first == pr->takes.topics && i < pr->n_first ? pr->first[pr->n_first - 1 - i] : NULL;
}

/* A name takes at most half a line, so that the one next to it is on view, too; what tells it from its neighbours stays. */
static void put_name(struct strbuf *sb, const struct preview *pr, const char *name, size_t width)
{
	enum { LEAST = 20 };
	size_t most = width / 2 > LEAST + 2 ? width / 2 - 2 : LEAST;

	names_put((struct names){ .cl = pr->cl }, sb, name, most);
}

/* "a b c, 56 more and z" */
static void compose_ends(const struct preview *pr, size_t n_first, size_t n_last, size_t width, struct strbuf *sb)
{
	size_t more = pr->takes.topics - n_first - n_last;

	strbuf_clear(sb);
	for (size_t i = 0; i < n_first; i++) {
		strbuf_put(sb, i > 0 ? " " : "");
		put_name(sb, pr, pr->first[i], width);
	}
	if (more > 0)
		strbuf_printf(sb, "%s %s more", n_last > 0 ? "," : " and", UNITS_COUNT((int64_t)more));
	for (size_t i = n_last; i-- > 0;) {
		strbuf_put(sb, i + 1 == n_last ? " and " : " ");
		put_name(sb, pr, from_end(pr, i), width);
	}
}

/* True: all of them stand there. */
static bool compose_names(const struct preview *pr, size_t n, size_t width, struct strbuf *sb)
{
	if (pr->takes.topics == pr->n_first) {
		compose_ends(pr, pr->n_first, 0, width, sb);
		if (fits(sb->s, n, width))
			return true;
	}
	for (size_t shown = pr->n_first + pr->n_last; shown >= 2; shown--) {
		size_t n_last = shown >= 8 ? shown / 4 : 1, n_first = shown - n_last;

		if (from_end(pr, n_last - 1) == NULL || n_first > pr->n_first || shown >= pr->takes.topics)
			continue;
		compose_ends(pr, n_first, n_last, width, sb);
		if (fits(sb->s, n, width))
			return false;
	}
	for (size_t shown = pr->n_first; shown >= 1; shown--) {
		compose_ends(pr, shown, 0, width, sb);
		if (fits(sb->s, n, width))
			return false;
	}
	return false;
}

/* "team13.evidence, 60 begin with team13.events. (team13.events.a to team13.events.z)" */
static void compose_stems(const struct preview *pr, size_t n, bool with_names, size_t width, struct strbuf *sb)
{
	size_t left = pr->takes.topics;

	strbuf_clear(sb);
	for (size_t i = 0; i < n; i++) {
		const struct preview_stem *st = &pr->stems[i];

		strbuf_put(sb, i > 0 ? ", " : "");
		if (st->n == 1)
			put_name(sb, pr, st->first, width);
		else
			strbuf_printf(sb, "%s begin with %.*s", UNITS_COUNT((int64_t)st->n), (int)st->len, st->first);
		if (st->n > 1 && with_names)
			strbuf_printf(sb, " (%s to %s)", st->first, st->last);
		left -= st->n;
	}
	if (left > 0)
		strbuf_printf(sb, " and %s more", UNITS_COUNT((int64_t)left));
}

/* Names that have few like them are told apart. False: there are none, or no room. */
static bool find_stems(const struct preview *pr, size_t width, struct strbuf *sb)
{
	if (pr->n_stems < 2 || pr->n_stems >= pr->takes.topics)
		return false;
	compose_stems(pr, pr->n_stems, true, width, sb);
	if (fits(sb->s, 1, width))
		return true;
	for (size_t n = pr->n_stems; n >= 1; n--) {
		compose_stems(pr, n, false, width, sb);
		if (fits(sb->s, 1, width))
			return n > 1 || pr->stems[0].n == 1;
	}
	return false;
}

/* Over n lines: all names if they fit; else the stems, where these say more, and behind them the first and the last names. */
static void put_names(const struct preview *pr, size_t width, struct preview_line *lines, size_t n)
{
	SCOPED_STRBUF(names);
	SCOPED_STRBUF(stems);
	size_t at = 0;

	if (!compose_names(pr, n, width, &names) && find_stems(pr, width, &stems)) {
		put(&lines[at++], CELL_NORMAL, stems.s);
		if (at < n)
			(void)compose_names(pr, n - at, width, &names);
	}
	put_wrapped(lines + at, n - at, width, CELL_NORMAL, names.s);
}

/* ---- all of it --------------------------------------------------------------------------- */

void preview_text(const struct preview *pr, size_t width, struct preview_line *lines, size_t n)
{
	size_t at = 0, hint = pr->hint[0] != '\0', n_names = n > PREVIEW_LINES ? n - PREVIEW_LINES + 1 : 1;
	SCOPED_STRBUF(sb);

	assert(n <= PREVIEW_LINES_MAX);
	memset(lines, 0, n * sizeof(*lines));
	if (n == 0)
		return;
	if (n >= PREVIEW_LINES)
		put_reading(pr, &lines[at++]);
	if (pr->is_bad || pr->is_too_complex) {
		strbuf_printf(&sb, pr->is_too_complex ? "No topic is selected: %s. Avoid a repeat inside a repeat, such as (a+)+." : "%s", pr->err.text);
		put_wrapped(lines + at, n - at, width, CELL_WRONG, sb.s);
		return;
	}
	if (pr->is_empty) {
		if (n < PREVIEW_LINES)
			put_reading(pr, &lines[0]);
		return;
	}
	put_takes(pr, &lines[at++]);
	if (at + 1 + hint < n || (at < n && !hint)) {
		put_names(pr, width, &lines[at], n_names);
		at += n_names;
	}
	if (at + hint < n) {
		choice_tally_text(&pr->struck, &sb);
		put(&lines[at], CELL_BUSY, sb.s);
		at += !hint || lines[at].text[0] != '\0';
	}
	if (hint)
		put_wrapped(lines + at, n - at, width, CELL_WRONG, pr->hint);
}
