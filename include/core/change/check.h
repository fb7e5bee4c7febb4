/* SPDX-License-Identifier: Apache-2.0 */
/* What the commands use to check themselves. */
#ifndef CORE_CHANGE_CHECK_H
#define CORE_CHANGE_CHECK_H

#include "base/mem.h"
#include "base/str.h"
#include "core/change/command.h"

struct check {
	const struct command *cm;
	const struct cluster *cl;
	const struct command_facts *fa;
	struct command_item *item; /* that new findings are about; NULL: the whole command */
	bool names_topics;         /* a new finding has the name of its item's topic */
	void *own;                 /* for the command's use */
	struct findings out;
};

/* Adds a finding, valid until the next one. `kind` is static. */
struct finding *check_say(struct check *ck, enum severity sv, const char *kind, const char *fmt,
	...) __attribute__((format(printf, 4, 5)));
#define check_error(ck, ...) check_say(ck, SEVERITY_ERROR, __VA_ARGS__)
#define check_warn(ck, ...) check_say(ck, SEVERITY_WARNING, __VA_ARGS__)
#define check_info(ck, ...) check_say(ck, SEVERITY_INFO, __VA_ARGS__)
/* Adds a warning that ck->item harms its topic. command_check decides whether that stops it. */
struct finding *check_harm(struct check *ck, enum harm harm, const char *kind, const char *text);

/*
 * Calls `fn` for each item that the guards let pass, with its topic or NULL.
 * If none is left to send, reports `nothing`.
 */
void check_items(struct check *ck, void (*fn)(struct check *ck, const struct topic *tp),
	const char *nothing);
/* False: there is no controller that would do `task`. Warns if a request can't reach it. */
bool check_controller(struct check *ck, const char *task);
/* Sorts the ids: "broker 3", "brokers 1, 4, 7 and 12 more". */
const char *check_ids(struct arena *ar, const char *noun, struct ids *ids);
/* Why a znode isn't available: "doesn't exist". */
const char *check_missing(struct check *ck, const struct fact *fact, const char *why);

static inline bool item_begins_topic(const struct command *cm, size_t at)
{
	return at == 0 || !str_same(cm->items[at].topic, cm->items[at - 1].topic);
}

/* guards.c. command_check applies all guards to each command, by its `effect`. */
/* For a command that leaves such items out, so that the others can still be changed. */
struct finding obstacle_of_topic(const struct command *cm, const struct command_item *it,
	const struct command_facts *fa, struct arena *ar);
struct finding obstacle_of_offline(const struct command_item *it, const struct cluster *cl);
/* The first item of its topic whose setting can remove records. */
bool item_begins_removal(const struct command *cm, const struct command_item *it);

/* state_check.c. One of the guards. A command that has no `effect` and loses records calls it. */
void check_program_state(struct check *ck);

/* obstacle.c, for commands with command_ops.obstacle. */
/* A pending item. It has a name only if it is about a partition. */
struct command_item command_item_of(
	struct command *cm, const struct cluster *cl, struct replica_name what);
/* Adds the item to `items`, or to `left_out` if it has a reason or an obstacle. */
const struct command_item *command_append(
	struct command *cm, const struct cluster *cl, struct command_item *it);
/* NULL: deleted or recreated. */
const struct topic *command_item_topic(const struct command_item *it, const struct cluster *cl);
/* Skips each item that has an obstacle now. */
void check_obstacles(struct check *ck);
#define NO_OBSTACLE ((struct finding){ .kind = NULL })
struct finding obstacle_new(const char *kind, const char *text);
struct finding obstacle_of_partition(const struct command_item *it, const struct topic *tp);
struct finding obstacle_of_broker(const struct cluster *cl, int32_t broker, struct arena *ar);
/* For a request that goes to this one broker. */
struct finding obstacle_of_receiver(const struct cluster *cl, int32_t broker, struct arena *ar);

#endif
