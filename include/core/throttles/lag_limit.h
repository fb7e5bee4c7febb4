/* SPDX-License-Identifier: Apache-2.0 */
/* The groups that a run gives way to, and how far they may be behind: "billing,audit.*=2m". */
#ifndef CORE_THROTTLES_LAG_LIMIT_H
#define CORE_THROTTLES_LAG_LIMIT_H

#include "base/err.h"
#include "core/groups/groups.h"
#include "core/needs/need.h"

enum { LAG_PATIENCE_MS = 10 * 60000 }; /* with a group that doesn't improve */

/* A cleared struct matches no group. */
struct lag_limit {
	struct pattern *groups;
	dur_ms time;
	const char *text; /* borrowed; its first `n_bytes` are the groups as typed */
	int n_bytes;
};

enum lag_verdict { LAG_WITHIN, LAG_UNKNOWN, LAG_CATCHING_UP, LAG_BEHIND };

struct judged_lag {
	enum lag_verdict verdict;
	dur_ms behind; /* at least */
};

/* `text` may be NULL. */
bool lag_limit_read(struct lag_limit *limit, const char *text, struct err *err);
/* Follows the groups of a valid `text`, which may be NULL. */
void lag_limit_add_needs(const char *text, struct need_list *needs);
/* Says how a limit was read that could be a number of records, such as 1000 or 1M; else NULL. */
const char *lag_limit_reading(const char *text, struct arena *ar);
void lag_limit_fini(struct lag_limit *limit);
/* Advances *at, from 0, to the next group that matches. NULL: there is none. */
const struct consumer_group *lag_limit_next(
	const struct lag_limit *limit, const struct traffic *tr, size_t *at);
struct judged_lag lag_limit_judge(
	const struct lag_limit *limit, const struct traffic *tr, const struct consumer_group *gr);
/* Why the verdict is LAG_UNKNOWN, as a phrase. `gr` is NULL if no broker has listed the group. */
const char *lag_failure(const struct traffic *tr, const struct consumer_group *gr);

#endif
