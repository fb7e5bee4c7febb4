/* SPDX-License-Identifier: Apache-2.0 */
/*
 * One record that the operator wants to see. The session fills it in, and bypasses the model, so
 * that the contents reach no trace, history or journal.
 */
#ifndef CORE_GROUPS_PEEK_H
#define CORE_GROUPS_PEEK_H

#include "core/groups/next.h"

#define PEEK_FORBIDDEN "The profile has peek = no, so kafops doesn't show the contents of records."

struct peek {
	const char *group; /* NULL: the operator has named the offset */
	const char *topic;
	int32_t partition;
	int64_t offset; /* -1: the group has no commit */
	enum isolation isolation;
	bool wants_contents;

	/* Only in the console. */
	bool is_isolation_chosen;
	bool is_new;      /* the console hasn't looked at the result since the last key */
	bool is_skipping; /* the check opens when the group has no members */

	/* The result. */
	bool is_fetching;
	const char *failure; /* a phrase, or NULL */
	struct log_range range;
	struct record_search search;
	const struct record_contents *contents[ISOLATIONS]; /* NULL: no record, or not wanted */
};

static inline struct next_read peek_next(const struct peek *pk, enum isolation isolation)
{
	return next_read_of(pk->offset, pk->range, &pk->search, isolation);
}

#endif
