/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the one change in progress. Only app/gate writes it. Console and batch read it. */
#ifndef CORE_CHANGE_CHANGE_H
#define CORE_CHANGE_CHANGE_H

#include "base/str.h"
#include "core/change/command.h"

enum change_step {
	CHANGE_NONE,
	CHANGE_CHECKED,    /* the operator reads the findings */
	CHANGE_CONFIRMING, /* the operator has accepted them, and types the answers */
	CHANGE_SENDING,    /* the intent is in the journal */
	CHANGE_DONE        /* every item has an outcome */
};

struct change {
	enum change_step step;
	struct command *cm;       /* stays until the next change begins; NULL before the first */
	struct findings findings; /* of the last check */
	struct strbuf difference; /* from the findings that the operator saw, one line each */
	const char *read_only;    /* why nothing can be sent; NULL: it can */
	bool offers_fallback;     /* the check fails, and that of cm->ops->fallback passes */
	const char *refused;      /* why the gate refused the last step; NULL: it didn't */
	size_t n_repeated;        /* bytes at its start that repeat an error of the whole command */
	bool lacks_consent;       /* that refusal is for a harm */
	const char *stopped;      /* why no more requests are sent; NULL: not stopped */
	wall_ms retry_at;         /* the end of a wait for the controller's quota; {0}: no wait */
	bool awaits_facts;        /* for the check of the next request */
	uint64_t id;              /* of the intent or the refusal in the journal; 0: none */
};

/* Begun, and not sent yet. */
static inline bool change_is_open(const struct change *cg)
{
	return cg->step == CHANGE_CHECKED || cg->step == CHANGE_CONFIRMING;
}

/* The id of the change that is being sent, or 0. */
static inline uint64_t change_running(const struct change *cg)
{
	return cg->step == CHANGE_SENDING ? cg->id : 0;
}

static inline bool change_awaits_quota(const struct change *cg)
{
	return cg->retry_at.ms != 0;
}

/* Between two requests, kafops waits until the brokers have caught up. */
static inline bool change_awaits_brokers(const struct change *cg, const struct cluster *cl)
{
	return cg->awaits_facts && cluster_is_stale(cl);
}

/* After a deletion of topics that has succeeded: a sentence about their groups, or NULL. */
static inline const char *change_leftover_groups(const struct change *cg)
{
	const struct finding *fi = findings_find(&cg->findings, GROUPS_WITHOUT_TOPICS, NULL);

	if (!fi || command_totals(cg->cm).n[ITEM_DONE] < cg->cm->n_items)
		return NULL;
	return fi->text;
}

#define TEXT_QUOTA "the controller's quota (controller_mutation_rate)"

static inline bool change_can_deselect(const struct change *cg)
{
	return cg->step == CHANGE_CHECKED && cg->cm->ops->can_deselect && cg->cm->n_items > 0;
}

#endif
