/* SPDX-License-Identifier: Apache-2.0 */
/*
 * What is left to do after a change (doc/rescue.md). A duty joins the open debts that one action
 * settles. They come from the journal and the runs, and the cluster shows which are done. Pure.
 */
#ifndef CORE_DUTIES_DUTIES_H
#define CORE_DUTIES_DUTIES_H

#include "core/duties/ledger.h"

struct run_list;

struct debt_list {
	struct debt *v;
	size_t n, cap;
};

/* The texts may be hostile. */
struct duty {
	enum duty_kind kind;
	const char *key;        /* "reset-needed:shipping" */
	struct debt_list debts; /* by topic and partition; at least one */
	wall_ms since;
	bool is_unverified; /* the cluster doesn't show whether it is done */

	const char *title;     /* without a full stop */
	const char *detail;    /* sentences */
	const char *verb;      /* "reset the group"; NULL: kafops can't do it */
	const char **commands; /* for a shell */
	size_t n_commands;
};

/* All zero: empty. */
struct duties {
	struct duty *v; /* by kind, then by key */
	size_t n, cap;
	const char *gap; /* why duties may be missing, as a sentence; else NULL */
	bool is_loading; /* the journal is still being read */
	uint64_t digest; /* of all that is shown */
	/* For the journal, because the cluster and the runs won't show them for ever. */
	struct debt_list done, unjournaled;
	struct debt_list rescues; /* all that the rescues of the last week left, also if closed */
	struct arena *ar;
};

struct duty_facts {
	const struct ledger *ledger;
	const struct run_list *runs; /* may be NULL */
	const struct cluster *cl;
	const char *cluster_id; /* also if the cluster is down */
	wall_ms groups_read;    /* when the last complete round about groups began */
	wall_ms now;
	mono_ms mono;
};

/* The result borrows from the ledger, but not from the cluster or the runs. */
struct duties duties_derive(const struct duty_facts *fa);
void duties_fini(struct duties *duties);
const struct duty *duties_find(const struct duties *duties, const char *key);
const struct duty *duties_of_group(const struct duties *duties, const char *group); /* its reset */
/* Each topic once, sorted. */
const char **duty_topics(const struct duty *duty, size_t *n, struct arena *ar);
/* What shows whether the duties are done. */
void duties_add_needs(const struct duties *duties, struct need_list *needs);

/* The group's present commit in the partition of a reset. -1: none, or unknown. */
int64_t debt_commit(const struct debt *debt, const struct cluster *cl);

/* ---- duty_text.c ---- */

/* Fills in the texts and the commands. */
void duty_describe(struct duty *duty, const struct duty_facts *fa, struct arena *ar);
/* "a", "a and b", or "a and 2 more topics". */
const char *topics_phrase(const char *const *topics, size_t n, struct arena *ar);
/* One line about one debt. */
const char *debt_text(const struct debt *debt, const struct cluster *cl, struct arena *ar);

#endif
