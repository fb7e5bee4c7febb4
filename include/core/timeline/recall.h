/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds in the timeline when the cluster's present problems began, and tells the model. A problem
 * that is there on both sides of a gap counts as one problem.
 */
#ifndef CORE_TIMELINE_RECALL_H
#define CORE_TIMELINE_RECALL_H

#include "core/model/model.h"
#include "core/timeline/store.h"

/* Of brokers and their log dirs. */
void recall_broker_times(const struct timeline *tl, struct model *md);
void recall_partition_times(const struct timeline *tl, struct model *md);

#endif
