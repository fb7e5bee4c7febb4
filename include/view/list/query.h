/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Filter text and sort order, parsed once and applied to any view model.
 *
 * Filter text: words separated by blanks, all must hold. A word is
 *   one of the state and filter words below (the same on screen, in batch, in the manual), or
 *   a field and a value, such as broker:3 or size>1G (view/list/condition.h), or
 *   text found anywhere in the name, ASCII case ignored; with one of QUERY_REGEX_SIGNS it is also a regular expression;
 *   !word inverts it.
 * A word that depends on what isn't known is undecided, inverted or not; so is the whole where no other word says no.
 * Words: offline unavailable-partitions, under-min under-min-isr-partitions, at-min at-min-isr-partitions,
 *   under under-replicated-partitions, deleting, moving, internal, overrides topics-with-overrides,
 *   unreadable, not-preferred, leader, follower, adding, removing, ok.
 * They mean the same in each list: for a topic, that it has such a partition; for a partition, that it is one; for a replica, also its own role.
 * A topic whose name is itself such a word is found by quoting: "ok".
 * Thread: UI thread; pure.
 */
#ifndef VIEW_LIST_QUERY_H
#define VIEW_LIST_QUERY_H

#include <stddef.h>
#include <stdint.h>

#include "core/cluster/health.h"

struct err;
struct field;
struct pattern;

enum { QUERY_TEXT_MAX = 256, QUERY_WORDS_MAX = 16 };

#define QUERY_SIGNS ":=<>"
#define QUERY_REGEX_SIGNS "\\^$*+?|()[]{}" /* no topic name has these */
enum query_field { QUERY_PLAIN, QUERY_LEADER, QUERY_BROKER, QUERY_RACK, QUERY_SIZE, QUERY_NEWEST };

struct query_word {
	bool negated;
	bool quoted;        /* plain text, whatever it says */
	uint8_t what;       /* 0: text, else a word of the table in query.c */
	enum query_field field;
	char sign[4], value[QUERY_TEXT_MAX / 2]; /* after a field's name: ">=" and "1G"; "" if too long */
	char text[QUERY_TEXT_MAX];
	struct pattern *pattern; /* lent by the list that applies the word; NULL for plain text */
};

struct query {
	char text[QUERY_TEXT_MAX];          /* as typed; "" shows all */
	struct query_word words[QUERY_WORDS_MAX];
	size_t n_words;
	int sort_col;                       /* -1: the view's own order */
	bool sort_desc;
};

void query_init(struct query *qu);
/* False (and `qu` as before) with a sentence when the text is too long or has too many words. */
bool query_set_text(struct query *qu, const char *text, struct err *err) __attribute__((warn_unused_result));
/* Next column in turn (of n), direction back to the column's natural one; the view says which columns sort. */
void query_sort_by(struct query *qu, int col, bool desc);

/* These decide one plain word. query_and applies its "!". */
enum verdict query_word_text(const struct query_word *qw, const char *text);
enum verdict query_word_topic(const struct query_word *qw, const struct topic *tp);
/* For the partitions of one topic: state words are held against the partition's own verdicts, text against its number;
 * the words about whole topics (deleting, internal, overrides) hold for each. */
enum verdict query_word_partition(const struct query_word *qw, const struct partition *pt);
/* For the replica of a partition on a broker: text is held against "topic-partition", a partition's verdict against its own, words about
 * whole topics against the topic, leader, follower, adding and removing against the replica. */
enum verdict query_word_replica(const struct query_word *qw, const struct topic *tp, const struct partition *pt, int32_t broker);

/* Combines the result of the words so far with the result of one more word. */
enum verdict query_and(enum verdict all, const struct query_word *qw, enum verdict word);

/* The same text and the same order. */
bool query_equal(const struct query *a, const struct query *b);

/* Calls back with each word of the filter language and its help, for help and manual; Kafka's own words follow the short ones.
 * Leaves out the words that a list's `own` fields, which may be NULL, give another meaning. */
void query_each_word(const struct field *own, void (*fn)(const char *word, const char *help, void *ctx), void *ctx);

#endif
