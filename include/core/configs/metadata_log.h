/* SPDX-License-Identifier: Apache-2.0 */
/* Where a KRaft node keeps the cluster's metadata log, which DescribeLogDirs doesn't list. Pure. */
#ifndef CORE_CONFIGS_METADATA_LOG_H
#define CORE_CONFIGS_METADATA_LOG_H

#include "core/cluster/cluster.h"

/*
 * Sentences about the metadata log that stays when the log dir `dir` has no replicas, or when the
 * broker has none if `dir` is NULL. NULL: the cluster needs nothing that stays there.
 */
const char *metadata_log_remark(
	const struct cluster *cl, int32_t broker, const char *dir, struct arena *ar);

#endif
