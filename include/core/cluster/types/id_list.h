/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a list of broker ids as people type it: "1,2", "1 2" or "1-3, 7". Pure. */
#ifndef CORE_CLUSTER_TYPES_ID_LIST_H
#define CORE_CLUSTER_TYPES_ID_LIST_H

#include "core/cluster/types/ids.h"

#define ID_LIST_LIMIT "at most 2,000 broker ids"

/* Keeps the order and the repetitions. After a failure, `out` is empty. */
bool id_list_parse(const char *text, struct ids *out);
/* True if id_list_parse refuses `text` because a range exceeds ID_LIST_LIMIT. */
bool id_list_is_too_long(const char *text);

#endif
