/* SPDX-License-Identifier: Apache-2.0 */
/* The plan that a command line requests: a goal, or a file. */
#ifndef BATCH_PLAN_REQUEST_H
#define BATCH_PLAN_REQUEST_H

#include "batch/job.h"
#include "core/goals/goal.h"
#include "core/reassign/plan_harms.h"
#include "core/throttles/lag_limit.h"

struct plan_request {
	const char *demoted_dir; /* of --demote BROKER:DIR; NULL: none */
	bool has_goal;           /* else the plan is given */
	struct goal goal;
	struct strset topics;
	struct lag_limit lag_limit; /* the session borrows its pattern */
	struct plan *plan;
	struct plan_facts facts;
	struct plan_check *ck; /* NULL until the plan is made and checked */
	size_t *listed;        /* the entries that the table shows; NULL: all */
	size_t n_listed;
};

/* Checks the options and reads the files. A fault inside a file is a finding, not a failure. */
struct plan_request *plan_request_new(const struct options *opt, struct err *err);
void plan_request_free(struct plan_request **pp);
/* Makes and checks the plan. Returns false if the cluster wasn't read, or no topic matches. */
bool plan_request_check(struct plan_request *rq, struct batch_job *job);
/* The options that accept these harms. If they have a placeholder, a note says how to fill it. */
const char *plan_consent_options(struct batch_job *job, const struct harms *harms);

/*
 * Sets the number of items. A table has the entries that change, and then the others that have a
 * warning or an error. plan_print_entry gives the index of an item's entry.
 */
void plan_print_select(struct batch_job *job);
size_t plan_print_entry(const struct batch_job *job, size_t item);
/* What `kafops plan` prints for job->plan, as the functions of an item_stream. `ctx` is the job. */
json_t *plan_print_item(void *ctx, size_t at);
void plan_print_rest(void *ctx, struct printer *pr);

#endif
