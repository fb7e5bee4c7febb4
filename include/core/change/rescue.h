/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The rescue of offline partitions. Pure.
 *
 * Kafka's unclean election takes the first live replica of the list. So a rescue puts the best
 * replica first, compares again, elects, and restores the order. Without a live replica, the list
 * becomes one new broker instead. The operator confirms command_rescue, whose intent in the journal
 * keeps the old order. The driver then sends each step as a command of its own. While an item's
 * order may still be changed, its outcome is missing or unknown, and the next rescue resumes it.
 */
#ifndef CORE_CHANGE_RESCUE_H
#define CORE_CHANGE_RESCUE_H

#include "core/change/record.h"
#include "core/rescue/offline.h"

struct outcome;

enum { RESCUE_NOT_NEEDED = 84 }; /* in kafka_error: the partition got a leader by itself */

/* Each item of command_rescue has one, also an item that is left out. The command owns it. */
struct rescue_choice {
	struct rescue_option option; /* as the operator saw it */
	int32_t leader;              /* to elect; BROKER_NONE: only finish an earlier rescue */
	struct ids old, order;       /* the list to restore, and the list for the election */
	struct ids
		running; /* `order` without stopped brokers, if Kafka may refuse them; else empty */
	bool reorders, is_recreation;
	bool has_dropped; /* the earlier rescue has sent `running` */
	bool has_late_order,
		has_late_election; /* of the earlier rescue: Kafka may still execute it */
	int32_t earlier_choice;
	uint64_t begun; /* the journal's id of the earlier rescue; 0: none */
};

static inline bool rescue_starts_empty(const struct rescue_choice *rc)
{
	return rc->is_recreation && rc->leader != BROKER_NONE;
}

struct rescue_request {
	bool (*wants)(void *ctx, const struct topic *tp, int32_t partition);
	void *ctx;
	const char *pattern; /* of the topics whose logs are read; borrowed; NULL: all */
	const char *exact;   /* the topic that the operator named or opened; may be NULL */
	/* RECREATE_IF_ALONE: only if the rescue has no other items. */
	enum { RECREATE_NEVER, RECREATE_ALSO, RECREATE_IF_ALONE } recreation;
	/* The journal, oldest first, and whether the process that wrote an intent still runs. */
	const struct record *const *records;
	size_t n_records;
	bool (*is_under_way)(const struct record *re, wall_ms now);
};

/* For the wanted partitions that are offline, or whose rescue is unfinished. */
struct command *command_rescue_new(const struct command_facts *fa, const struct rescue_request *rq);
/* Of the items that get a leader. */
struct rescue_sum command_rescue_sum(const struct command *cm, const struct cluster *cl);
/* By the present facts, because a topic's config can arrive after the choice. */
enum know rescue_remote_data(const struct command_item *it, const struct cluster *cl);
/* Why the choice no longer holds. `is_ordered`: Kafka must now have the same choice. */
struct finding rescue_recheck(
	const struct command_item *it, const struct cluster *cl, bool is_ordered, struct arena *ar);

/* By the name of a command in the journal or in an event, which may be NULL. */
bool rescue_is_command(const char *name);
bool rescue_is_step(const char *name);

/* ---- rescue_driver.c ---- */

/* What the driver needs next. Without any member, it waits. The caller takes the pointers. */
struct rescue_need {
	struct command *step; /* answer with rescue_driver_take before the next turn */
	bool needs_round;     /* with SURVEY_OFFLINE */
	struct outcome *end;  /* for the gate, which gives it the id */
};

/* Borrows `cm`, a command_rescue that is being sent. */
struct rescue_driver *rescue_driver_new(const struct command *cm);
void rescue_driver_free(struct rescue_driver **pp);
/* With `stop`, which says why, the driver elects no more and restores the order. */
struct rescue_need rescue_driver_turn(
	struct rescue_driver *dr, const struct cluster *cl, mono_ms now, const char *stop);
/* The step has ended. `refusal`: why the gate sent none of it; else NULL. A final one is not
 * retried. */
void rescue_driver_take(
	struct rescue_driver *dr, const struct command *step, const char *refusal, bool is_final);

#endif
