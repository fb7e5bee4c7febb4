/* SPDX-License-Identifier: Apache-2.0 */
/* What a plan's file doesn't hold about its rows: pins, and the reasons of the goal. Pure. */
#ifndef CORE_REASSIGN_PLAN_MARKS_H
#define CORE_REASSIGN_PLAN_MARKS_H

#include "base/json.h"
#include "core/reassign/plan.h"

/* Drafts store these numbers, so only append. */
enum plan_reason {
	REASON_NONE,

	/* Why a replica leaves its broker. */
	REASON_DRAINED,
	REASON_REPLACED,
	REASON_LOST,
	REASON_CORDONED,
	REASON_NO_TARGET,
	REASON_SURPLUS,
	REASON_SHARED_RACK,
	REASON_FREES_DIR,
	REASON_BALANCE,

	/* Why a broker gets a replica. */
	REASON_REPLACEMENT,
	REASON_ONLY_BROKER,
	REASON_BEST_RACK,
	REASON_EVEN_BYTES,
	REASON_EVEN_COUNTS,
	REASON_EVEN_TRAFFIC,

	/* Why a replica changes its log dir, other than REASON_FREES_DIR. */
	REASON_EVEN_DIRS,

	/* More reasons why a broker gets a replica. */
	REASON_EVEN_TOPIC,
	REASON_EVEN_LEADERS,
	REASON_AS_GOOD,
	PLAN_REASONS
};

/* A pin has only topic and partition. */
struct plan_mark {
	const char *topic;
	int32_t partition, broker;
	enum plan_reason reason;
};

/* Sorted by topic and partition. The owner frees `v`. */
struct plan_marks {
	struct plan_mark *v;
	size_t n, cap;
};

/* Copies the topic into `ar`. Call plan_marks_sort unless the marks come in order. */
void plan_marks_append(struct plan_marks *marks, struct plan_mark mark, struct arena *ar);
void plan_marks_sort(struct plan_marks *marks);
bool plan_marks_have(const struct plan_marks *marks, const char *topic, int32_t partition);
bool plan_marks_have_topic(const struct plan_marks *marks, const char *topic);
enum plan_reason plan_marks_reason(
	const struct plan_marks *marks, const char *topic, int32_t partition, int32_t broker);
/* Removes each of `flips` that `marks` has, and adds the others. */
void plan_marks_flip(struct plan_marks *marks, const struct plan_marks *flips);

/* {"TOPIC": [PARTITION, BROKER, REASON, PARTITION, ...]} */
void plan_marks_write(struct strbuf *out, const struct plan_marks *marks);
struct plan_marks plan_marks_read(json_t *object, struct arena *ar);

#endif
