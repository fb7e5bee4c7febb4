/* SPDX-License-Identifier: Apache-2.0 */
/* Guards topics by the `effect` of a command: protected, being deleted, offline, or being read. */
#include "guards.h"

#include "core/configs/owners.h"
#include "core/removal/removal.h"

/* The kinds and texts differ by effect, because scripts know them. */
static struct finding obstacle_of_deletion(enum topic_effect effect, const struct topic *tp)
{
	bool adds = effect == EFFECT_ADDS_PARTITIONS;

	if (!tp && adds)
		return obstacle_new("topic-changed", "The topic has just changed. Start again.");
	if (!tp)
		return obstacle_new("topic-changed", "The topic was deleted, or is not read yet.");
	if (tp->deleting && adds)
		return obstacle_new("deleting",
			"The topic is being deleted. See kafops deletions for what blocks that.");
	if (tp->deleting)
		return obstacle_new("topic-changed", "The topic is being deleted.");
	return NO_OBSTACLE;
}

/*
 * Any change of the key erases the eligible replicas and the last known leader (KAFKA-16540). Only
 * a controller that keeps such replicas lets an ISR become empty.
 */
struct finding obstacle_of_offline(const struct command_item *it, const struct cluster *cl)
{
	const struct topic *tp = command_item_topic(it, cl);

	if (!str_same(it->setting, "min.insync.replicas") || !kafka_pins_min_isr(cl, tp))
		return NO_OBSTACLE;
	return obstacle_new("offline",
		"A partition is offline. Any change of min.insync.replicas makes "
		"Kafka forget which replicas may lead, so the partition would stay "
		"offline. Start its brokers first, or see kafops rescue.");
}

struct finding obstacle_of_topic(const struct command *cm, const struct command_item *it,
	const struct command_facts *fa, struct arena *ar)
{
	struct finding ob = obstacle_of_protection(cm, it, fa, ar);

	if (ob.kind)
		return ob;
	return obstacle_of_deletion(cm->ops->effect, command_item_topic(it, fa->cl));
}

/* A deletion has its own rules for each state of a topic, and a cut has its `obstacle`. */
static struct finding blocker_of(
	const struct command *cm, const struct command_item *it, const struct cluster *cl)
{
	enum topic_effect effect = cm->ops->effect;

	if (effect == EFFECT_NONE || effect == EFFECT_DELETES || effect == EFFECT_CUTS_LOGS)
		return NO_OBSTACLE;
	struct finding ob = obstacle_of_deletion(effect, command_item_topic(it, cl));

	if (ob.kind)
		return ob;
	return obstacle_of_offline(it, cl);
}

bool item_is_blocked(
	const struct command *cm, const struct command_item *it, const struct cluster *cl)
{
	return blocker_of(cm, it, cl).kind != NULL;
}

bool item_begins_removal(const struct command *cm, const struct command_item *it)
{
	for (const struct command_item *at = it;
		at > cm->items && str_same(at[-1].topic, it->topic); at--)
		if (edit_may_remove(at[-1].setting))
			return false;
	return edit_may_remove(it->setting);
}

static bool check_state(struct check *ck, const struct command_item *it)
{
	struct finding ob = blocker_of(ck->cm, it, ck->cl);

	if (ob.kind)
		check_error(ck, ob.kind, "%s", ob.text);
	return ob.kind == NULL;
}

static void guard_edits(struct check *ck)
{
	for (size_t i = 0; i < ck->cm->n_items; i++) {
		ck->item = &ck->cm->items[i];
		if (check_state(ck, ck->item) && item_begins_removal(ck->cm, ck->item))
			check_reader_losses(ck);
	}
	ck->item = NULL;
	if (ck->cm->destroys)
		check_unseen_groups(ck);
}

static void guard_cuts(struct check *ck)
{
	for (size_t i = 0; i < ck->cm->n_items; i++) {
		ck->item = &ck->cm->items[i];
		if (item_begins_topic(ck->cm, i))
			check_reader_losses(ck);
	}
	ck->item = NULL;
	if (ck->cm->n_items > 0)
		check_unseen_groups(ck);
}

static bool guard_new_partitions(struct check *ck, const struct command_item *first)
{
	if (!check_state(ck, first))
		return false;
	check_new_partitions(ck, command_item_topic(first, ck->cl));
	return true;
}

static void check_owners(struct check *ck, enum owned_change change)
{
	for (const struct owner *ow = NULL; (ow = owner_next(ck->cl, ow));)
		if (ow->warnings[change] && ck->cm->n_items > 0)
			check_warn(ck, "owner", "%s", ow->warnings[change]);
}

bool check_guards(struct check *ck)
{
	const struct command *cm = ck->cm;

	ck->names_topics = cm->ops->effect == EFFECT_CUTS_LOGS;
	check_protection(ck);
	if (cm->ops->effect != EFFECT_NONE)
		check_program_state(ck);
	if (cm->ops->effect == EFFECT_CUTS_LOGS)
		guard_cuts(ck);
	ck->names_topics = false;
	if (cm->ops->effect == EFFECT_DELETES)
		check_owners(ck, OWNED_DELETIONS);
	if (cm->ops->effect == EFFECT_EDITS_CONFIG) {
		guard_edits(ck);
		check_owners(ck, OWNED_CONFIGS);
	}
	if (cm->ops->effect == EFFECT_ADDS_PARTITIONS)
		check_owners(ck, OWNED_PARTITIONS);
	if (cm->ops->effect == EFFECT_ADDS_PARTITIONS && cm->n_items > 0)
		return guard_new_partitions(ck, cm->items);
	return true;
}
