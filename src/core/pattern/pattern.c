/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A topic pattern goes three ways: prepared as Kafka does (kafka.utils.TopicFilter),
 * written anew so that Java and PCRE2 read it alike (pattern_read.c), compiled.
 */
#include "core/pattern/pattern.h"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>
#include <assert.h>
#include <stdint.h>
#include <string.h>

#include "base/array.h"
#include "base/ascii.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/strset.h"
#include "pattern_read.h"

enum {
	/* A plain pattern takes some hundred steps for one name. A hopeless one is ended within a
	 * few ms; the last two limits are for matching without JIT, which is some ten times slower. */
	MATCH_LIMIT_JIT = 500000,
	MATCH_LIMIT = 50000,
	SEARCH_LIMIT = 10000, /* a search runs with each key, over all rows */
	DEPTH_LIMIT = 10000,
	HEAP_LIMIT_KIB = 8192,
	JIT_STACK_MIN_BYTES = 32 * 1024,
	JIT_STACK_MAX_BYTES = 512 * 1024
};

struct pattern {
	char *typed, *prepared;
	struct strset names; /* of a list that is too long to compile; `code` is then NULL */
	pcre2_code *code;
	pcre2_match_data *match_data;
	pcre2_match_context *limits;
	pcre2_jit_stack *jit_stack; /* NULL without JIT */
	bool is_search, has_given_up;
};

/* ---- preparing ------------------------------------------------------------ */

static const char quotes[] = "\"'";

/* trim, comma to bar, no blanks, no quotes round it: in this order. */
static char *prepare(const char *typed)
{
	size_t n = strlen(typed), from;
	const char *s = ascii_trim(typed, &n);
	SCOPED_STRBUF(sb);

	for (size_t i = 0; i < n; i++)
		if (s[i] != ' ')
			strbuf_putc(&sb, s[i] == ',' ? '|' : s[i]);
	from = strspn(sb.s, quotes);
	for (n = sb.len; n > from && ascii_is_one_of(sb.s[n - 1], quotes); n--)
		;
	return mem_strndup(sb.s + from, n - from);
}

/* The column in `typed`, from 1, of an offset in the prepared pattern. */
static size_t typed_column(const char *typed, size_t at)
{
	size_t i = 0;

	while (typed[i] && (unsigned char)typed[i] <= ' ')
		i++;
	i += strspn(typed + i, "\"' ");
	for (; typed[i] && (at > 0 || typed[i] == ' '); i++)
		at -= typed[i] != ' ';
	return i + 1;
}

static bool rewrite(const struct pattern *pn, struct strbuf *text, struct err *err)
{
	size_t at;

	return pattern_rewrite(pn->prepared, text, &at, err) ||
	       (*pn->prepared && err_wrap(err, "pattern \"%s\", column %zu", STR_QUOTE(pn->typed, 80), typed_column(pn->typed, at)));
}

/* ---- compiling and matching ----------------------------------------------- */

static bool compile(struct pattern *pn, const struct strbuf *text, struct err *err)
{
	/* Two optimizations of 10.42 are off, for they lose matches: (?=B)(?i:|a)B does not
	 * match "B" with the one, _?(?>|c). not "_" with the other. */
	const uint32_t extent = pn->is_search ? PCRE2_CASELESS : PCRE2_ANCHORED | PCRE2_ENDANCHORED;
	const uint32_t options = extent | PCRE2_NEVER_BACKSLASH_C |
				 PCRE2_NEVER_UTF | PCRE2_NEVER_UCP | PCRE2_NO_START_OPTIMIZE |
				 PCRE2_NO_AUTO_POSSESS;
	pcre2_compile_context *context = pcre2_compile_context_create(NULL);
	PCRE2_UCHAR why[128];
	PCRE2_SIZE at;
	int code;

	assert(context);
	pcre2_set_newline(context, PCRE2_NEWLINE_ANYCRLF);
	pn->code = pcre2_compile((PCRE2_SPTR)text->s, text->len, options, &code, &at, context);
	pcre2_compile_context_free(context);
	if (pn->code)
		return true;
	pcre2_get_error_message(code, why, sizeof(why));
	return err_set(err, ERR_USAGE, "pattern \"%s\": %s", STR_QUOTE(pn->typed, 80), (const char *)why);
}

static void make_ready(struct pattern *pn)
{
	pn->match_data = pcre2_match_data_create(1, NULL);
	pn->limits = pcre2_match_context_create(NULL);
	assert(pn->match_data && pn->limits);
	pcre2_set_match_limit(pn->limits, MATCH_LIMIT);
	pcre2_set_depth_limit(pn->limits, DEPTH_LIMIT);
	pcre2_set_heap_limit(pn->limits, HEAP_LIMIT_KIB);
	if (pcre2_jit_compile(pn->code, PCRE2_JIT_COMPLETE) != 0)
		return; /* not built in, or refused by the system: it works without */
	pn->jit_stack = pcre2_jit_stack_create(JIT_STACK_MIN_BYTES, JIT_STACK_MAX_BYTES, NULL);
	assert(pn->jit_stack);
	pcre2_set_match_limit(pn->limits, MATCH_LIMIT_JIT);
	pcre2_jit_stack_assign(pn->limits, NULL, pn->jit_stack);
}

/* NULL if the text has more than names and commas. A dot is then only a dot. */
static struct pattern *new_list(const char *typed)
{
	for (const char *s = typed; *s; s++)
		if (!ascii_is_alnum_or(*s, "._-, "))
			return NULL;
	struct pattern *pn = mem_zalloc(sizeof(*pn));

	pn->typed = mem_strdup(typed);
	pn->prepared = prepare(typed);
	char *copy = mem_strdup(pn->prepared);
	const char **names = NULL;
	size_t n = 0, cap = 0;

	for (char *rest = copy; rest;)
		*array_push(names, n, cap) = strsep(&rest, "|");
	strset_fill(&pn->names, names, n);
	mem_free(&names);
	mem_free(&copy);
	return pn;
}

struct pattern *pattern_new(const char *typed, struct err *err)
{
	struct err why = { 0 };
	SCOPED_STRBUF(text);
	struct pattern *pn;

	if (strlen(typed) > PATTERN_MAX_BYTES) {
		pn = new_list(typed);
		if (!pn)
			err_set(err, ERR_LIMIT, "a pattern of %zu bytes, the limit is %d. Only a list of names may be longer", strlen(typed),
				PATTERN_MAX_BYTES);
		return pn;
	}
	pn = mem_zalloc(sizeof(*pn));
	pn->typed = mem_strdup(typed);
	pn->prepared = prepare(typed);
	if (rewrite(pn, &text, &why) && compile(pn, &text, &why)) {
		make_ready(pn);
	} else {
		err_copy(err, &why);
		pattern_free(&pn);
	}
	return pn;
}

struct pattern *pattern_new_search(const char *typed, struct err *err)
{
	struct pattern *pn = mem_zalloc(sizeof(*pn));
	SCOPED_STRBUF(text);

	pn->typed = mem_strdup(typed);
	pn->is_search = true;
	strbuf_put(&text, typed);
	if (compile(pn, &text, err)) {
		make_ready(pn);
		pcre2_set_match_limit(pn->limits, SEARCH_LIMIT);
	} else {
		pattern_free(&pn);
	}
	return pn;
}

enum pattern_match pattern_search(struct pattern *pn, const char *text)
{
	while (*text && !pn->has_given_up) {
		size_t n = strcspn(text, " ");
		int rc = pcre2_match(pn->code, (PCRE2_SPTR)text, n, 0, 0, pn->match_data, pn->limits);

		if (rc >= 0)
			return PATTERN_YES;
		pn->has_given_up = rc != PCRE2_ERROR_NOMATCH;
		text += n + strspn(text + n, " ");
	}
	return pn->has_given_up ? PATTERN_GAVE_UP : PATTERN_NO;
}

void pattern_free(struct pattern **pp)
{
	struct pattern *pn = *pp;

	if (!pn)
		return;
	pcre2_jit_stack_free(pn->jit_stack);
	pcre2_match_context_free(pn->limits);
	pcre2_match_data_free(pn->match_data);
	pcre2_code_free(pn->code);
	strset_fini(&pn->names);
	mem_free(&pn->typed);
	mem_free(&pn->prepared);
	mem_free(pp);
}

const char *pattern_prepared(const struct pattern *pn)
{
	return pn->prepared;
}

enum pattern_match pattern_test(struct pattern *pn, const char *name, struct err *err)
{
	PCRE2_UCHAR why[128];

	if (!pn->code)
		return strset_has(&pn->names, name) ? PATTERN_YES : PATTERN_NO;
	int rc = pcre2_match(pn->code, (PCRE2_SPTR)name, strlen(name), 0, 0, pn->match_data, pn->limits);

	if (rc >= 0)
		return PATTERN_YES;
	if (rc == PCRE2_ERROR_NOMATCH)
		return PATTERN_NO;
	pcre2_get_error_message(rc, why, sizeof(why));
	err_set(err, ERR_LIMIT, "can't decide whether the pattern \"%.80s\" matches \"%.80s\" (%s)",
		pn->typed, name, (const char *)why);
	return PATTERN_GAVE_UP;
}

/* ---- a star as in a shell ------------------------------------------------------- */

bool pattern_star_meant(const char *typed, struct strbuf *out)
{
	bool in_class = false, differs = false;

	for (const char *s = typed; *s; s++) {
		if (*s == '\\' && s[1]) {
			strbuf_printf(out, "%c%c", s[0], s[1]);
			s++;
			continue;
		}
		if (*s == '[' || *s == ']')
			in_class = *s == '[';
		if (*s == '*' && !in_class && s > typed && ascii_is_alnum_or(s[-1], "_-") && !(s > typed + 1 && s[-2] == '\\')) {
			strbuf_put(out, ".");
			differs = true;
		}
		strbuf_printf(out, "%c", *s);
	}
	return differs;
}

const char *pattern_library(void)
{
	static char text[64] = "PCRE2 ";
	size_t n = strlen("PCRE2 ");

	/* The longest version that PCRE2 documents has 24 characters. */
	pcre2_config(PCRE2_CONFIG_VERSION, text + n);
	return text;
}

bool pattern_matches(struct pattern *pn, const char *name)
{
	return pn && pattern_test(pn, name, NULL) == PATTERN_YES;
}

static bool matches_none(const struct pattern *list, const char *item, size_t len, const char *const *names, size_t n)
{
	char *text = mem_strndup(item, len);
	size_t at = lower_bound(i, n, strcmp(names[i], text) < 0);
	bool is_name = at < n && str_same(names[at], text);

	if (is_name || !list->code) {
		mem_free(&text);
		return !is_name;
	}
	struct err err = { 0 };
	struct pattern *pn = pattern_new(text, &err);
	bool is_unmatched = pn != NULL;

	for (size_t i = 0; i < n && is_unmatched; i++)
		is_unmatched = pattern_test(pn, names[i], NULL) == PATTERN_NO;
	pattern_free(&pn);
	mem_free(&text);
	return is_unmatched;
}

bool pattern_find_unmatched(
	const struct pattern *pn, const char *const *names, size_t n, struct strbuf *out)
{
	if (strpbrk(pn->prepared, "([") || strstr(pn->prepared, "\\Q"))
		return false;
	for (const char *item = pn->prepared; *item; item += strspn(item, "|")) {
		size_t len = strcspn(item, "|");

		if (matches_none(pn, item, len, names, n)) {
			strbuf_putn(out, item, len);
			return true;
		}
		item += len;
	}
	return false;
}

/* The length of the list's first item. A bar in a group, a class or a quotation ends no item. */
static size_t item_length(const char *list)
{
	const char *at = list;

	for (int depth = 0, classes = 0; *at && (*at != '|' || depth + classes > 0); at++) {
		if (str_starts(at, "\\Q")) {
			const char *end = strstr(at, "\\E");

			if (!end)
				return strlen(list);
			at = end + 1;
		} else if (*at == '\\' && at[1]) {
			at++;
		} else if (*at == '[') {
			classes++;
		} else if (classes > 0) {
			classes -= *at == ']';
		} else {
			depth += (*at == '(') - (*at == ')');
		}
	}
	return (size_t)(at - list);
}

void pattern_pin_names(
	struct pattern *pn, bool (*is_name)(const char *item, const void *ctx), const void *ctx)
{
	SCOPED_STRBUF(pinned);
	SCOPED_STRBUF(text);
	struct err why = { 0 };

	if (!pn->code) /* a long list has only exact names */
		return;
	for (const char *at = pn->prepared; *at;) {
		size_t n = item_length(at);
		char *item = mem_strndup(at, n);
		bool is_exact = is_name(item, ctx);

		for (const char *ch = item; *ch; ch++) {
			if (is_exact && *ch == '.')
				strbuf_putc(&pinned, '\\');
			strbuf_putc(&pinned, *ch);
		}
		mem_free(&item);
		at += n;
		if (*at == '|')
			strbuf_putc(&pinned, *at++);
	}
	if (str_same(pinned.s, pn->prepared))
		return;
	mem_free(&pn->prepared);
	pn->prepared = mem_strdup(pinned.s);
	pcre2_code_free(pn->code);
	pn->code = NULL;
	/* If the longer text doesn't compile, the pattern matches nothing. */
	if (rewrite(pn, &text, &why) && compile(pn, &text, &why) && pn->jit_stack)
		pcre2_jit_compile(pn->code, PCRE2_JIT_COMPLETE);
}

void pattern_add_topic(struct strbuf *text, const char *topic)
{
	strbuf_put(text, text->len > 0 ? "|" : "");
	for (const char *ch = topic; *ch; ch++)
		strbuf_printf(text, "%s%c", *ch == '.' ? "\\" : "", *ch);
}
