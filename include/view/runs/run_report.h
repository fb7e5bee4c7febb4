/* SPDX-License-Identifier: Apache-2.0 */
/* The report of a run: plain text for a change ticket. Pure. */
#ifndef VIEW_RUNS_RUN_REPORT_H
#define VIEW_RUNS_RUN_REPORT_H

#include "core/run/run_list.h"

enum { REPORT_LABEL_COLUMNS = 11 };

/* Appends the ten printable lines with which the report begins. They aren't wrapped. */
void run_ticket(const struct run_entry *entry, const struct cluster *cl, struct strbuf *out);
/*
 * Appends those, and the details in 78 columns; only commands and long names are wider. Also
 * reports an open run. Unless `is_whole`, a long list of partitions is cut short.
 */
void run_report(const struct run_entry *entry, struct run_options options, const struct cluster *cl,
	bool is_whole, struct strbuf *out);
/* The report lists this finding of run_unmet under "Needs attention". */
bool run_needs_attention(const struct run *run, const struct plan_finding *unmet);
/* "kafops reassign --cluster prod WORDS RUN", to be pasted into a shell. */
const char *run_command(const struct run_entry *entry, struct run_options options,
	const char *words, struct arena *ar);
/* What keeps a run open: "2 unfinished partitions, and the throttle on broker 3 (down)". */
const char *run_left_text(const struct run *run, const struct cluster *cl, struct arena *ar);
/* The run has drained this broker, which is still empty. `br` may be NULL. */
bool run_has_emptied(const struct run *run, const struct broker *br);
/* Why a holder that is stalled matters, and what helps. */
#define RUN_STALLED_ADVICE \
	"Continue that process with kill -CONT. Or end it with kill -KILL, and resume the run."
const char *run_stalled_text(const struct run_entry *entry, struct arena *ar);
/* "orders 3: TEXT", or only the text if the finding names no partition. The result is in `ar`. */
const char *run_finding_text(const struct plan_finding *finding, struct arena *ar);
/* "12 done, 3 moving, 1 failed" */
const char *run_report_counts(const struct run *run, const struct cluster *cl, struct arena *ar);

#define RUN_CLOSE_EFFECT \
	"Closing ends the run for good. A throttle that can't be restored stays set. No more " \
	"partitions start, and stuck moves may continue unthrottled."
#define RUN_SUSPEND_WARNING \
	"the run is suspended too. Kafka keeps copying, but no partition starts, and no disk " \
	"is watched. Type fg to continue."

bool run_has_changed_throttle(const struct run *run);
/* "mean 1.0 MiB/s, peak 2.0 MiB/s", or only the mean if no peak above it was measured. */
const char *run_measured_text(const struct run *run, const struct run_rate *rate, struct arena *ar);
/* Says how many cancelled partitions have their original replicas now. NULL: none, or unknown. */
const char *run_restored_text(const struct run *run, const struct cluster *cl, struct arena *ar);

#endif
