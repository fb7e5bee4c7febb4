/* SPDX-License-Identifier: Apache-2.0 */
/* Keys and short texts for the subjects of events. They are made for each of many rows. */
#ifndef CORE_TIMELINE_SUBJECTS_H
#define CORE_TIMELINE_SUBJECTS_H

#include "core/cluster/cluster.h"

enum { KEY_MAX = ZNODE_NAME_MAX + 32, IDS_MAX = 128 };

/* "3 orders" */
const char *subject_key(char key[KEY_MAX], const char *topic, int32_t partition);
/* "4,5,9". A list that is too long loses its end. */
const char *subject_ids(char out[IDS_MAX], const int32_t *ids, size_t n);
bool subject_ids_have(const char *ids, int32_t id);
/* NULL: unknown. */
const char *subject_host(const struct cluster *cl, int32_t broker);
/* Why a topic that is missing may still exist, or NULL. */
const char *subject_deletion_doubt(const struct cluster *cl);
bool subject_is_throttle(const char *setting);

#endif
