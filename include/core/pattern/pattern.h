/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Kafka's topic pattern: prepared as kafka-topics does (TopicFilter / IncludeList: blanks and outer quotes dropped, commas
 * become "|"), matched on the whole name by PCRE2 with JIT in bounded time. Syntax that Java and PCRE2 read
 * differently is refused, never silently reinterpreted.
 * Thread: one at a time per pattern.
 */
#ifndef CORE_PATTERN_PATTERN_H
#define CORE_PATTERN_PATTERN_H

#include <stddef.h>

struct err;
struct strbuf;
struct pattern;

enum { PATTERN_MAX_BYTES = 8192 }; /* only a list of names may be longer */

/* An empty pattern is an error too: for Kafka it matches nothing. Errors quote the pattern as it was typed. */
struct pattern *pattern_new(const char *typed, struct err *err) __attribute__((warn_unused_result));
void pattern_free(struct pattern **pp);
/* The pattern after preparation, e.g. "a|b". */
const char *pattern_prepared(const struct pattern *pn);

/* An item of a list such as "a.b,c.*" for which `is_name` holds then matches only itself. */
void pattern_pin_names(
	struct pattern *pn, bool (*is_name)(const char *item, const void *ctx), const void *ctx);

enum pattern_match { PATTERN_NO, PATTERN_YES, PATTERN_GAVE_UP };
/* PATTERN_GAVE_UP: a match limit was reached ("err" says so). */
enum pattern_match pattern_test(struct pattern *pn, const char *name, struct err *err);
/* False also if `pn` is NULL or the match gave up. */
bool pattern_matches(struct pattern *pn, const char *name);
/* Appends the first item of a list such as "a,b.*" that matches none of the sorted names. False: there is
 * none, or the pattern has groups, classes or quoting, in which a comma may not end an item. */
bool pattern_find_unmatched(
	const struct pattern *pn, const char *const *names, size_t n, struct strbuf *out);

/* A regular expression for a filter: not prepared, not anchored, and case is ignored. */
struct pattern *pattern_new_search(const char *typed, struct err *err);
/* Searches each word of `text`. After it has given up once, it gives up at once. */
enum pattern_match pattern_search(struct pattern *pn, const char *text);

/* Extends the text of a pattern, which may be empty, so that it also matches this topic. */
void pattern_add_topic(struct strbuf *text, const char *topic);

/* People type "orders*" as in a shell. Appends the pattern that was probably meant, "orders.*", to `out`. False: no star of that kind. */
bool pattern_star_meant(const char *typed, struct strbuf *out);
/* Looks for the syntax of shells, lists and string literals in a valid pattern. Returns the rule
 * that was overlooked (static), or NULL. Appends the pattern that was probably meant. */
const char *pattern_find_typo(const char *typed, struct strbuf *meant);

/* The library and its version, for `kafops --version`: "PCRE2 10.42 2022-12-11". Static storage; main thread only. */
const char *pattern_library(void);

#endif
