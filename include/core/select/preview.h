/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What a topic pattern would mark, looked up while it is being typed: which topics match, what they hold, and what
 * is struck out and why (core/select/choice).
 *
 * Names and what they hold are kept side by side, so that a look costs little more than the matches: 100,000 names
 * in some 10 ms. A look is cut off when the caller says that it is late, or at once when one name is too much for the pattern
 * (PATTERN_GAVE_UP): of what is cut off nothing can be marked.
 * Thread: UI thread; pure, the caller has the clock.
 */
#ifndef CORE_SELECT_PREVIEW_H
#define CORE_SELECT_PREVIEW_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "core/select/choice.h"

struct changes;
struct cluster;
struct policy;
struct previewer;
struct strbuf;

enum { PREVIEW_HINT_MAX = 1024 };

/* What the pattern means for one topic. */
enum preview_role {
	PREVIEW_NONE,
	PREVIEW_NEW,      /* Enter selects it */
	PREVIEW_SELECTED, /* it was selected before, and may match too */
	PREVIEW_UNREAD    /* it matches, but can't be selected yet */
};

struct preview {
	uint64_t version;           /* rises with each look */
	const uint8_t *roles;       /* [n_topics] enum preview_role, as the cluster's topics; borrowed until the next update */
	bool is_empty;              /* nothing has been typed */
	bool is_bad;                /* no pattern: `err` says where and why */
	bool is_too_complex;        /* cut off at a name that is too much for it: `err` names it */
	bool is_late;               /* cut off by the clock: the counts are of the first n_looked names */
	struct err err;
	size_t n_topics, n_looked;  /* names there are; looked at */
	size_t n_match;             /* names that match, struck out or not */
	struct choice_totals takes; /* the selection after Enter: the matches, and what was selected before */
	size_t n_new;               /* of `takes`: not selected before */
	struct choice_tally struck; /* those that a deletion leaves out */
	char hint[PREVIEW_HINT_MAX]; /* one sentence: a name that takes more as a pattern, a pattern that needs ".*", a "*" that was meant as ".*"; "" none */
};

/* `before` is the present selection, and may be NULL. All three are borrowed until previewer_free. */
struct previewer *previewer_new(const struct cluster *cl, const struct policy *po, const struct choice *before);
void previewer_free(struct previewer **pp);
/* Takes what changed (NULL: anything may have). True when a look may find otherwise now. With every change, before the next look. */
bool previewer_update(struct previewer *pv, const struct changes *changes);
/* `is_late` is asked every few names. */
void previewer_look(struct previewer *pv, const char *typed, bool (*is_late)(void *ctx), void *ctx, struct preview *out);
/* Marks what the last look found; *n: how many newly. False, and nothing is marked: it was cut off, or the list of topics has changed since. */
bool previewer_mark(const struct previewer *pv, struct choice *ch, size_t *n) __attribute__((warn_unused_result));

/* For a pattern that matches no name: how many names start with its text (at_start), or else contain it, and the pattern for them, appended to
 * `meant`. 0: none does, or the pattern is more than text. */
size_t preview_part_meant(const struct cluster *cl, const char *prepared, bool *at_start, struct strbuf *meant);

#endif
