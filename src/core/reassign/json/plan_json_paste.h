/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the JSON in a file, which may be pasted output of kafka-reassign-partitions. Pure. */
#ifndef CORE_REASSIGN_JSON_PLAN_JSON_PASTE_H
#define CORE_REASSIGN_JSON_PLAN_JSON_PASTE_H

#include "base/json_walk.h"
#include "core/reassign/plan_json.h"

/*
 * Moves a new walk to the document and returns PLAN_TEXT_PLAN, or reports why there is none.
 * `example` is the JSON that the error shows.
 */
enum plan_text plan_paste_find(
	struct plan *plan, struct json_walk *wk, enum plan_use use, const char *example);

#endif
