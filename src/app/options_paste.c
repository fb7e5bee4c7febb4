/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Corrects a command line that was pasted from a blog or a chat, which print typographic hyphens
 * and curly quotes. A name that can really have such characters stays as typed.
 */
#include "options_parts.h"

#include <stdint.h>
#include <string.h>
#include <unistd.h>

#include "base/ascii.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/oddchar.h"
#include "base/str.h"
#include "core/configs/configs.h"

/* The options point into the corrected words as they do into argv, until the process ends. */
static struct arena *kept;

static const char *keep(const char *text)
{
	if (kept == NULL)
		kept = arena_new(0);
	return arena_strdup(kept, text);
}

static bool ends_with_quote(const char *s)
{
	enum { QUOTE_BYTES = 3 };
	size_t length = strlen(s);

	return length >= QUOTE_BYTES && oddchar_length(s + length - QUOTE_BYTES, '"') > 0;
}

static const char *without_quotes(const char *s)
{
	size_t quote = oddchar_length(s, '"');
	SCOPED_STRBUF(inner);

	if (quote == 0 || !ends_with_quote(s + quote))
		return s;
	strbuf_putn(&inner, s + quote, strlen(s) - 2 * quote);
	return keep(inner.s);
}

/* Replaces the odd hyphens in the first `n` bytes. */
static const char *with_hyphens(const char *s, size_t n)
{
	SCOPED_STRBUF(plain);

	for (size_t at = 0; s[at] != '\0';) {
		size_t length = at < n ? oddchar_length(s + at, '-') : 0;

		if (length > 0) {
			strbuf_putc(&plain, '-');
			at += length;
		} else {
			strbuf_putc(&plain, s[at++]);
		}
	}
	return plain.len == strlen(s) ? s : keep(plain.s);
}

/* Corrects a command, or an option up to its "=". A word processor makes one dash of two. */
static const char *plain_name(const char *word)
{
	const char *name = with_hyphens(word, strcspn(word, "="));
	bool has_one_dash = oddchar_length(word, '-') > 0 && name[1] >= 'a' && name[1] <= 'z';
	SCOPED_STRBUF(longer);

	if (!has_one_dash || strlen(name) <= strlen("-v"))
		return name;
	strbuf_printf(&longer, "-%s", name);
	return keep(longer.s);
}

static bool is_one_of(const char *name, const char *const *names)
{
	while (*names && !str_same(*names, name))
		names++;
	return *names != NULL;
}

/* Odd hyphens in an option's name show that the whole line was pasted: `is_pasted`. */
static const char *plain_value(const char *option, const char *value, bool is_pasted)
{
	static const char *const names[] = { "--group", "--cluster", "--expect-cluster", NULL };
	static const char *const free_texts[] = { "--add-config", "--give-way", "--output-file",
		"--record", "--log-file", "--runs-dir", NULL };
	static const char *const files[] = { "FILE", "SCHEME:FILE", "CSV", "RUN", "[RUN]", NULL };
	const char *arg = options_arg(option);
	const char *inner = without_quotes(value);
	bool is_file =
		str_same(option, "replay") || str_same(option, "--undo") || is_one_of(arg, files);
	const char *path = value;

	if (inner == value && with_hyphens(value, SIZE_MAX) == value)
		return value;
	if (str_same(option, "--zk-auth") && strchr(value, ':'))
		path = strchr(value, ':') + 1;
	if (is_file && access(path, F_OK) == 0)
		return value;
	if (is_pasted)
		return with_hyphens(inner, SIZE_MAX);
	if (is_one_of(option, names))
		return strpbrk(value, "*|[(\\") ? with_hyphens(inner, SIZE_MAX) : value;
	if (is_one_of(option, free_texts))
		return inner;
	/* A log dir or a chroot is on another host, so kafops can't look whether it exists. */
	return with_hyphens(inner, is_file ? SIZE_MAX : strcspn(inner, "/"));
}

static bool takes_brokers(const char *option)
{
	return str_same(option, "safe-to-stop") || str_same(option, "--broker") ||
		str_same(options_arg(option), "BROKERS");
}

/* The shell splits "1 2" without quotes, and also in curly quotes. Returns the last word. */
static int end_of_value(
	const char *option, const char *value, int argc, const char *const *argv, int i)
{
	size_t quote = oddchar_length(value, '"');

	if (quote > 0 && !ends_with_quote(value + quote)) {
		for (int last = i + 1; last < argc && plain_name(argv[last])[0] != '-'; last++)
			if (ends_with_quote(argv[last]))
				return last;
	}
	while (takes_brokers(option) && i + 1 < argc && ascii_is_digit(argv[i + 1][0]))
		i++;
	return i;
}

/* Corrects the value that begins in argv[*i], and moves *i to its last word. */
static const char *take_value(struct pasted_line *line, const char *option, const char *value,
	int argc, const char *const *argv, int *i)
{
	int last = end_of_value(option, value, argc, argv, *i);
	SCOPED_STRBUF(joined);

	if (last > *i) {
		strbuf_put(&joined, value);
		while (*i < last)
			strbuf_printf(&joined, " %s", argv[++*i]);
		value = keep(joined.s);
	}
	const char *plain = plain_value(option, value, line->has_odd_option);

	if (plain != value) {
		line->odd_word = value;
		line->had_quotes |= oddchar_length(value, '"') > 0;
	}
	return plain;
}

/* Corrects the word argv[*i], which is not the value of the word before it. */
static const char *take_word(
	struct pasted_line *line, const char *command, int argc, const char *const *argv, int *i)
{
	const char *word = plain_name(argv[*i]);
	const char *equals = strchr(word, '=');
	SCOPED_STRBUF(option);

	if (word[0] != '-' && command != NULL)
		return take_value(line, command, argv[*i], argc, argv, i);
	if (word != argv[*i])
		line->odd_word = argv[*i];
	if (word[0] != '-' || equals == NULL)
		return word;
	strbuf_putn(&option, word, (size_t)(equals - word));
	const char *value = take_value(line, option.s, equals + 1, argc, argv, i);

	if (value == equals + 1)
		return word;
	strbuf_printf(&option, "=%s", value);
	return keep(option.s);
}

void options_correct(int argc, const char *const *argv, struct pasted_line *line)
{
	const char *command = NULL;

	*line = (struct pasted_line){ .argv = mem_array((size_t)argc + 1, sizeof(*line->argv)) };
	for (int i = 1; i < argc; i++) {
		const char *name = plain_name(argv[i]);
		bool is_value = options_takes_value(argv[i - 1]);

		line->has_odd_option |= name != argv[i] && name[0] == '-' && !is_value;
	}
	line->argv[line->argc++] = argv[0];
	for (int i = 1; i < argc; i++) {
		const char *word = take_word(line, command, argc, argv, &i);

		line->argv[line->argc++] = word;
		if (command == NULL && options_is_command(word))
			command = word;
		if (!options_takes_value(word) || i + 1 == argc)
			continue;
		bool is_option_next = argv[i + 1][0] == '-' ||
			(line->has_odd_option && str_starts(plain_name(argv[i + 1]), "--"));

		if (!is_option_next) {
			i++;
			line->argv[line->argc++] = take_value(line, word, argv[i], argc, argv, &i);
		}
	}
}

bool options_set_offer(const char *text, struct err *err)
{
	err_init(err);
	if (strlen(text) < ERR_TEXT_MAX)
		return err_set(err, ERR_USAGE, "%s", text);
	return err_set(err, ERR_USAGE,
		"The line needs a correction, but is too long to show. Repeat it with fewer names");
}

bool options_offer_corrected(const struct pasted_line *line, struct err *err)
{
	int32_t cp;
	const struct oddchar *odd = oddchar_find(line->odd_word, strlen(line->odd_word), &cp);
	SCOPED_STRBUF(text);

	strbuf_printf(&text, "The line has %s (U+%04X), and a change needs the exact text. ",
		odd->name, (unsigned)cp);
	if (line->had_quotes)
		strbuf_put(&text,
			"The shell removes a backslash in curly quotes, so check the values. ");
	strbuf_put(&text, "Write: kafops");
	for (int i = 1; i < line->argc; i++) {
		strbuf_putc(&text, ' ');
		strbuf_put_shell(&text, config_masked(NULL, line->argv[i]));
	}
	return options_set_offer(text.s, err);
}
