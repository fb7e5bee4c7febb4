/* SPDX-License-Identifier: Apache-2.0 */
/* The part of kafops info that says how far each connection gets, and what to try. */
#ifndef BATCH_DIAGNOSIS_H
#define BATCH_DIAGNOSIS_H

struct batch_job;

/* Needs job->links. Makes job->closing for a table, else items. May wait, within --timeout. */
void diagnosis_make(struct batch_job *job);

#endif
