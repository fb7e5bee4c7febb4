/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The brokers' word in batch answers: log dirs as they are now or why they are not known, which source a fact
 * came from, and warnings where brokers and ZooKeeper said different things.
 * Thread: UI thread; pure.
 */
#ifndef BATCH_REPORTED_H
#define BATCH_REPORTED_H

#include <stddef.h>

#include "batch/job.h"

/* What is null for want of their word is worth a warning: they were to be asked. */
bool batch_brokers_were_asked(const struct batch_job *job);

/* Why broker_current_disks has none: a clause without a full stop ("the broker is down"). It may be in job->ar. */
const char *batch_disks_why(const struct batch_job *job, const struct broker *br);

/* Warns of a broker that was to be asked, is up, and whose log dirs are not known. */
void batch_warn_disks(struct batch_job *job, const struct broker *br);
/* Warns if brokers have many topics that ZooKeeper lost. */
void batch_warn_data_loss(struct batch_job *job);

/* Topics whose sizes are not known; warned of in one sentence that names the brokers that are missing. */
struct batch_unsized {
	size_t topics;
	struct ids brokers;
};
/* True when the topic's size is known; else notes it. */
bool batch_is_sized(const struct batch_job *job, struct batch_unsized *un, const struct topic *tp);
void batch_warn_unsized(struct batch_job *job, struct batch_unsized *un); /* and empties it */

/* Names the brokers' word where it differs from the state node's for certain. */
void batch_warn_reported(struct batch_job *job, const struct topic *tp, const struct partition *pt);
void batch_warn_all_reported(struct batch_job *job, const struct topic *tp); /* one for all of a topic */

#endif
