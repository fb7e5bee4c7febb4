/* SPDX-License-Identifier: Apache-2.0 */
/* Finds patterns that are valid, but don't match the topics that their author meant. */
#include "core/pattern/pattern.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"

static const char wildcard_rule[] = "The wildcard is .*, as in a regular expression";
static const char list_rule[] = "Only commas separate patterns";

/* No topic name has these characters, and they have no meaning in a pattern. */
static const char separators[] = " \t;#/\"'`";

static const struct {
	const char *typed, *meant, *rule;
} typos[] = {
	{ "\\\\", "\\", "Backslashes aren't doubled" },
	{ "\\.*", "\\..*", wildcard_rule },
	{ "%", ".*", wildcard_rule },
};

/* Kafka removes spaces, so spaces only do harm between two patterns. */
static size_t copy_separators(const char *s, struct strbuf *out, const char **rule)
{
	size_t n = strspn(s, separators);
	bool is_between = out->len > 0 && !strchr(",|({", out->s[out->len - 1]) && s[n] != '\0' &&
		!strchr(",|)*+?{}", s[n]);
	bool is_outside = out->len == 0 || s[n] == '\0';

	if (is_between)
		strbuf_putc(out, ',');
	if (is_between || strspn(s, is_outside ? " \t\"'" : " ") < n)
		*rule = is_between ? list_rule
				   : "Topic names have no quotes, slashes or semicolons";
	return n;
}

/* Copies or corrects the start of `s`, and returns the number of bytes read. */
static size_t copy_token(const char *s, struct strbuf *out, const char **rule)
{
	size_t n = *s == '[' ? strcspn(s, "]") : 1;

	for (size_t i = 0; i < sizeof(typos) / sizeof(typos[0]); i++) {
		if (str_starts(s, typos[i].typed)) {
			strbuf_put(out, typos[i].meant);
			*rule = typos[i].rule;
			return strlen(typos[i].typed);
		}
	}
	if (strchr(separators, *s))
		return copy_separators(s, out, rule);
	strbuf_putn(out, s, n);
	return n;
}

const char *pattern_find_typo(const char *typed, struct strbuf *meant)
{
	size_t n = strlen(typed);
	bool is_bracketed = typed[0] == '[' && strchr(typed, ']') == typed + n - 1;
	char *inner = is_bracketed ? mem_strndup(typed + 1, n - 2) : mem_strdup(typed);
	const char *rule = NULL;
	SCOPED_STRBUF(text);

	for (const char *s = inner; *s != '\0';)
		s += copy_token(s, &text, &rule);
	if (pattern_star_meant(text.s, meant))
		rule = wildcard_rule;
	mem_free(&inner);
	return is_bracketed ? "Brackets match a single character" : rule;
}
