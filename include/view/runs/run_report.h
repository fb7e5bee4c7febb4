/* SPDX-License-Identifier: Apache-2.0 */
/* The report of a run: plain text for a change ticket. Pure. */
#ifndef VIEW_RUNS_RUN_REPORT_H
#define VIEW_RUNS_RUN_REPORT_H

#include "core/run/run.h"

/*
 * Appends printable lines of up to 78 columns; only commands and long names are wider. Also reports
 * an open run. `cl` provides a broker's address and the leftover replicas.
 */
void run_report(const struct run *run, const struct cluster *cl, struct strbuf *out);
/* "12 done, 3 moving, 1 failed" */
const char *run_report_counts(const struct run *run, const struct cluster *cl, struct arena *ar);

#endif
