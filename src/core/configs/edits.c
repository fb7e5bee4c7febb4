/* SPDX-License-Identifier: Apache-2.0 */
/* Reads edits of topic configs in the syntax of kafka-configs, and compares and prints values. */
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/ascii.h"
#include "base/oddchar.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/configs/configs.h"
#include "core/settings/secrets.h"

enum { QUOTED = 60 };

/* ---- parsing ---- */

static const char *trimmed(const char *s, size_t n, struct arena *ar)
{
	s = ascii_trim(s, &n);
	return arena_strndup(ar, s, n);
}

/* Up to the first comma outside brackets. */
static size_t item_length(const char *s)
{
	size_t n = 0;

	for (int depth = 0; s[n] && (s[n] != ',' || depth > 0); n++)
		depth += s[n] == '[' ? 1 : s[n] == ']' && depth > 0 ? -1 : 0;
	return n;
}

static bool has_unit(const char *value)
{
	size_t digits = strspn(value, "0123456789.");

	return digits > 0 && value[digits] != '\0';
}

/* A number with an invisible blank would count as seconds, and "M" may stand for months. */
static bool parse_time(const char *value, int64_t *ms)
{
	const char *unit = value;

	while (*unit && !ascii_is_letter(*unit))
		unit++;
	return *unit && !strchr(unit, 'M') && units_parse_dur(value, ms);
}

static bool convert_unit(struct config_edit *edit, struct arena *ar, struct err *err)
{
	bool is_time = str_ends(edit->key, ".ms");
	int64_t n;

	if ((!is_time && !str_ends(edit->key, ".bytes")) || !has_unit(edit->value))
		return true;
	if (!(is_time ? parse_time(edit->value, &n) : units_parse_bytes(edit->value, &n))) {
		const char *shown = config_masked(edit->key, edit->value);

		err_set(err, ERR_USAGE, "%s needs %s, not \"%s\"", STR_QUOTE(edit->key, QUOTED),
			is_time ? "a time such as 90m, 6h or 7d" : "a size such as 500MB or 10GiB",
			STR_QUOTE(shown, QUOTED));
		return oddchar_explain(shown, err);
	}
	edit->value = arena_printf(ar, "%lld", (long long)n);
	return true;
}

/* A mistake never quotes a value, which may be a secret. */
static bool read_added(
	const char *item, struct config_edit *edit, struct arena *ar, struct err *err)
{
	const char *equals = strchr(item, '=');

	if (!equals || text_has_secret(trimmed(item, (size_t)(equals - item), ar)))
		return err_set(err, ERR_USAGE,
			"each setting needs KEY=VALUE. Put a list in brackets: "
			"cleanup.policy=[compact,delete]");
	edit->key = trimmed(item, (size_t)(equals - item), ar);
	edit->value = trimmed(equals + 1, strlen(equals + 1), ar);
	if (edit->value[0] == '[' && !str_ends(edit->value, "]"))
		return err_set(err, ERR_USAGE, "the list of %s doesn't end with ]",
			STR_QUOTE(edit->key, QUOTED));
	if (edit->value[0] == '\0')
		return err_set(err, ERR_USAGE, "%s has no value. Write [] for an empty list",
			STR_QUOTE(edit->key, QUOTED));
	if (edit->value[0] == '[')
		edit->value = trimmed(edit->value + 1, strlen(edit->value) - 2, ar);
	return convert_unit(edit, ar, err);
}

/* The journal must be able to store the text as it is. */
static bool is_plain_text(const char *text)
{
	SCOPED_STRBUF(printable);

	utf8_printable(&printable, text, strlen(text), false);
	return str_same(printable.s, text) && printable.len <= INT16_MAX;
}

static bool read_list(const char *text, bool is_added, struct arena *ar, struct config_edits *out,
	struct err *err)
{
	for (size_t n; text; text = text[n] ? text + n + 1 : NULL) {
		struct config_edit edit = { .key = trimmed(text, n = item_length(text), ar) };

		if (!is_plain_text(edit.key))
			return err_set(err, ERR_USAGE,
				"a setting is too long, or has a control character");
		if (is_added && *edit.key && !read_added(edit.key, &edit, ar, err))
			return false;
		if (!*edit.key)
			return err_set(err, ERR_USAGE, "the name of a setting is missing");
		if (strchr(edit.key, '=') || text_has_secret(edit.key))
			return err_set(
				err, ERR_USAGE, "to remove an override, write only its name");
		out->v[out->n++] = edit;
	}
	return true;
}

static int edit_cmp(const void *a, const void *b)
{
	return strcmp(((const struct config_edit *)a)->key, ((const struct config_edit *)b)->key);
}

bool config_edits_parse(const char *added, const char *deleted, struct arena *ar,
	struct config_edits *out, struct err *err)
{
	size_t most = (added ? strlen(added) : 0) + (deleted ? strlen(deleted) : 0) + 1;

	*out = (struct config_edits){ arena_alloc(ar, most * sizeof(*out->v)), 0 };
	if (!read_list(added, true, ar, out, err) || !read_list(deleted, false, ar, out, err))
		return false;
	qsort(out->v, out->n, sizeof(*out->v), edit_cmp);
	for (size_t i = 1; i < out->n; i++)
		if (str_same(out->v[i].key, out->v[i - 1].key))
			return err_set(err, ERR_USAGE, "%s is given twice",
				STR_QUOTE(out->v[i].key, QUOTED));
	return true;
}

/* ---- values ---- */

struct config_edits config_edits_from(struct config_edits all, size_t at)
{
	struct config_edits one = { all.v + at, 1 };

	while (at + one.n < all.n && str_same(one.v[one.n].topic, one.v->topic))
		one.n++;
	return one;
}

const char *config_after(
	const struct described_topic *dt, struct config_edits edits, const char *key)
{
	const struct reported_config *config = described_config(dt, key);

	for (size_t i = 0; config && i < edits.n; i++)
		if (str_same(edits.v[i].key, key))
			return edits.v[i].value ? edits.v[i].value : config->without_override;
	return config ? config->value : NULL;
}

bool config_has_word(const char *value, const char *word)
{
	return value && str_casefind(value, word);
}

static bool are_same_numbers(const char *a, const char *b)
{
	char *a_end, *b_end;
	long double x = strtold(a, &a_end), y = strtold(b, &b_end);

	return a_end > a && b_end > b && !*a_end && !*b_end && x <= y && x >= y;
}

bool config_values_same(const char *a, const char *b)
{
	if (!a || !b)
		return a == b;
	if (are_same_numbers(a, b))
		return true;
	if (strcasecmp(a, "true") == 0 || strcasecmp(a, "false") == 0)
		return strcasecmp(a, b) == 0;
	for (;; a++, b++) {
		a += strspn(a, " ");
		b += strspn(b, " ");
		if (*a != *b || !*a)
			return *a == *b;
	}
}

const char *config_masked(const char *key, const char *value)
{
	bool is_masked = str_same(value, "***"); /* by the decoder of ZooKeeper's nodes */

	return !is_masked && setting_is_secret(key, value) ? SETTING_HIDDEN : value;
}

const char *config_value_text(const char *key, const char *value, struct arena *ar)
{
	bool is_time = str_ends(key, ".ms");
	int64_t n;

	if (!value || (!is_time && !str_ends(key, ".bytes")) ||
		!str_to_i64(value, -1, INT64_MAX, &n))
		return config_masked(key, value);
	if (n <= 0 || n == INT64_MAX)
		return n > 0 || (n < 0 && str_starts(key, "retention.")) ? "no limit" : value;
	return arena_strdup(ar,
		!is_time            ? UNITS_BYTES(n)
			: n < 60000 ? UNITS_LIMIT(n)
				    : UNITS_DUR(n));
}
