/* SPDX-License-Identifier: Apache-2.0 */
/* The second round of a batch command without ZooKeeper: the topic configs that it needs. */
#ifndef BATCH_CONFIGS_H
#define BATCH_CONFIGS_H

#include "batch/job.h"

/* Metadata alone decides which topics the second round needs. */
bool batch_expects_configs(const struct batch_job *job);
/* The command needs configs only for the state of partitions. */
bool batch_judges_only(const struct batch_job *job);
/* Then this starts the second round during the first. False: it is too early for that. */
bool batch_request_configs_early(struct batch_job *job);
/* Both wait, at most --timeout, and warn if configs stay unknown. With ZooKeeper they do nothing.
 */
void batch_read_command_configs(struct batch_job *job);
void batch_read_plan_configs(struct batch_job *job, const struct plan *plan);
/* Before a balance, which leaves out the partitions that a move would stop. */
void batch_read_balance_configs(struct batch_job *job);

#endif
