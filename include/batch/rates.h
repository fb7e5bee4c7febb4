/* SPDX-License-Identifier: Apache-2.0 */
/* How a batch command measures rates during --sample. */
#ifndef BATCH_RATES_H
#define BATCH_RATES_H

#include "batch/job.h"

/* Does nothing without --sample. A table then gets `columns` after its own. False: it failed. */
bool batch_measure(struct batch_job *job, const char *const *columns);
/* After the rounds of a sample: reads the configs that the forecast of the log dirs needs. */
void batch_finish_rates(struct batch_job *job);
/* The columns of topics and of partitions, for batch_measure. */
extern const char *const batch_topic_rate_columns[];

#endif
