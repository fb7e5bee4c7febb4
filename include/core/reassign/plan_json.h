/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes the JSON files of kafka-reassign-partitions. Pure. */
#ifndef CORE_REASSIGN_PLAN_JSON_H
#define CORE_REASSIGN_PLAN_JSON_H

#include "base/strset.h"
#include "core/reassign/plan.h"

enum { PLAN_FILE_MAX_BYTES = 128 * 1024 * 1024, PLAN_FILE_MAX_ENTRIES = 500000 };

/* Which of the two plans that --generate prints. */
enum plan_use { PLAN_USE_NONE, PLAN_USE_CURRENT, PLAN_USE_PROPOSED };

/* What a text turned out to be. The plan has an error and no entries unless it is a plan. */
enum plan_text { PLAN_TEXT_PLAN, PLAN_TEXT_TWO_PLANS, PLAN_TEXT_TOPICS, PLAN_TEXT_UNREADABLE };

/*
 * Fills an empty plan, and reports all faults of the format there. What an entry can hold is left
 * to the check: an empty replica list, a broker named twice, a relative log dir.
 */
enum plan_text plan_read(struct plan *plan, const char *text, size_t n, enum plan_use use);
/* Reads a topics-to-move file. Reports its faults in `plan`, and returns false after an error. */
bool plan_read_topics(struct plan *plan, const char *text, size_t n, struct strset *topics);

/* Appends the plan, one entry per line. `with_origin` adds `from`, `goal` and the throttles. */
void plan_write(struct strbuf *out, const struct plan *plan, bool with_origin);

#endif
