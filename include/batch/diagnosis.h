/* SPDX-License-Identifier: Apache-2.0 */
/* The part of kafops info that says how far each connection gets, and what to try. */
#ifndef BATCH_DIAGNOSIS_H
#define BATCH_DIAGNOSIS_H

#include "batch/job.h"

/* Adds an item of kafops info, and takes `value`. */
void info_put(struct batch_job *job, const char *name, json_t *value, const char *set_by);

/* Needs job->links. Makes job->closing for a table, else items. May wait, within --timeout. */
void diagnosis_make(struct batch_job *job);
/* Adds the steps of the last connection to ZooKeeper as items, unless the connection is plain. */
void diagnosis_put_zookeeper(struct batch_job *job, const struct cluster *cl);
/* Warns if the servers of --zookeeper hold different clusters. May wait, within --timeout. */
void diagnosis_compare_zookeepers(struct batch_job *job, const struct cluster *cl);

#endif
