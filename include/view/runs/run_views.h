/* SPDX-License-Identifier: Apache-2.0 */
/* The console's pages for runs, and the state that they show before a confirmation. Pure. */
#ifndef VIEW_RUNS_RUN_VIEWS_H
#define VIEW_RUNS_RUN_VIEWS_H

#include "view/moves/run_text.h"

/* Nothing of this has been sent. */
struct run_form {
	struct run *run;       /* for start_page: what the open plan would start; NULL: it can't */
	struct plan *findings; /* of run_check_start */
	bool is_additional;    /* the operator allows the run next to other moves */
	char cluster[VIEW_ARG_MAX]; /* its name, for the confirmation */
	const char *lifetime;       /* says whether a run outlives this console; may be NULL */
	bool has_own_folder;        /* no --runs-dir is given */

	struct plan *cancel;           /* for cancel_page: the result of run_check_cancel */
	char cancel_run[VIEW_ARG_MAX]; /* the id, if a whole run is cancelled; else "" */
	size_t n_ended;                /* partitions that have left `cancel` */
	bool cancels_all;

	bool shows_command; /* both pages show the batch command */
};

extern const struct view_type start_page, cancel_page;
/* Next to the page of a run. The overview defines it, because it has the overview's rows. */
extern const struct view_type run_health_pane;
/* The argument is a run's id. */
extern const struct view_type progress_page, report_page;

/* Writes the first findings of each kind, errors first. */
void run_put_findings(struct page *pg, const struct plan *plan);
/* Only the kinds whose worst finding has this severity. */
void run_put_findings_of(struct page *pg, const struct plan *plan, enum severity severity);
/* What is left of an open run that no process drives, and what each key does. */
const char *run_keys_text(const struct run *run, const struct cluster *cl, struct arena *ar);
/* Writes what the run leaves to the operator. */
void run_put_unmet(struct page *pg, const struct run *run, const struct cluster *cl);
/* The report of the run view->arg, and its lines for a ticket. */
void run_put_report(const struct view *view, struct strbuf *out);
void run_put_ticket(const struct view *view, const char *key, struct strbuf *out);
/*
 * Writes the table of the brokers into about `room` rows. If they don't fit, it shows those with
 * the most bytes left, and returns the others.
 */
struct run_lanes run_put_lanes(
	struct view *view, const struct run *run, struct run_lanes lanes, int room);
/* Writes the health of the run's brokers into at most `room` rows, problems first. */
void run_put_brokers(struct view *view, const struct run *run, int room);

/* A run's moves in progress. */
struct own_moves {
	const struct move **v; /* by phase */
	size_t n;
};

struct own_moves run_moves_of(const struct view *view, const struct run_entry *entry);
/* Writes the run's moves in progress into at most `room` rows, the worst first. */
void run_put_moves(struct view *view, struct own_moves own, int room);
/* "waits for broker 4", or NULL while the run makes progress. */
const char *run_wait_text(const struct run_entry *entry, struct own_moves own, struct arena *ar);
/* The number of partitions that haven't moved yet, and for which the cancel isn't refused. */
size_t run_count_cancellable(const struct plan *cancel, const struct world_facts *world);

#endif
