/* SPDX-License-Identifier: Apache-2.0 */
/* The one answer to "does this run need a person?", for findings, events and scripts. Pure. */
#ifndef CORE_RUN_ALARM_H
#define CORE_RUN_ALARM_H

#include "core/run/run_list.h"

/* All members are NULL if the run needs no person. */
struct run_alarm {
	const char *cause;  /* "driver-died"; kafops-output(5) lists the causes */
	const char *brief;  /* follows "Run drain-8": "has lost its driver" */
	const char *detail; /* sentences, which may be hostile */
};

/* The texts belong to `entry` or are in `ar`. */
struct run_alarm run_alarm_of(const struct run_entry *entry, struct arena *ar);
bool run_needs_person(const struct run_entry *entry);

#endif
