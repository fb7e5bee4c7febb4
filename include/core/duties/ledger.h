/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The index of the journal for duties. A debt is what one change has left to do for one partition,
 * replica or setting. The ledger takes the records of all clusters, oldest first. Pure.
 */
#ifndef CORE_DUTIES_LEDGER_H
#define CORE_DUTIES_LEDGER_H

#include "core/change/record.h"

/* The most urgent first. */
enum duty_kind {
	DUTY_RESET,
	DUTY_REPLICAS,
	DUTY_SETTING,
	DUTY_RESTART,
	DUTY_KINDS,
	DEBT_ELECTION = DUTY_KINDS /* no duty: a rescued partition, open until the rescue ends */
};

struct debt {
	enum duty_kind kind;
	const char *cluster_id, *topic;
	int32_t partition, broker; /* -1: none */
	/* The group, the setting or the run. NULL in a reset: groups that kafops couldn't see. */
	const char *name;
	struct identity identity; /* of the topic; for DUTY_RESTART, of the broker's registration */
	uint64_t id;              /* of the change in the journal */
	wall_ms at;
	bool is_closed;
	bool is_dismissed;

	/* What to restore: the log's end, the replication factor or the setting's value. */
	int64_t wanted;
	int64_t found;        /* the group's commit at the rescue, or the setting's lowered value */
	const char *override; /* of the setting before the change; NULL: it had none */
	const char *down;     /* the brokers that were down in the rescue: "3,4"; may be NULL */
	bool is_recreation;
};

/* All zero: empty. */
struct ledger {
	struct map *debts;
	struct map *pending; /* by id: the changes that lack an outcome */
	struct arena *ar;
	size_t n_open_resets;
};

void ledger_fini(struct ledger *ledger);
/* False: this line of the journal can't matter, so it needn't be parsed. */
bool ledger_wants(const struct ledger *ledger, const char *line);
void ledger_take(struct ledger *ledger, const struct record *re);
/* Advances *at, from 0, to the cluster's next debt, open or closed. NULL: there is none. */
const struct debt *ledger_next(const struct ledger *ledger, const char *cluster_id, size_t *at);
bool ledger_has(const struct ledger *ledger, const struct debt *like);

enum duty_state { DUTY_OPEN, DUTY_DONE, DUTY_DISMISSED };

/* The note that gives debts of one kind and one id this state. The caller adds time and user. */
struct record debts_note(const struct debt *v, size_t n, enum duty_state state, struct arena *ar);

const char *duty_kind_name(enum duty_kind kind); /* "reset-needed" */
enum duty_kind duty_kind_of(const char *name);   /* DUTY_KINDS: there is none */

#endif
