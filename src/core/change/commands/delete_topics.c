/* SPDX-License-Identifier: Apache-2.0 */
/* Deletes topics by a request to the controller. */
#include "core/cluster/error_codes.h"
#include "core/deletion/deletion.h"
#include "core/select/choice.h"
#include "deletion_check.h"

static void select_topic(
	struct command *cm, const struct command_facts *fa, const struct command_subject *subject)
{
	const struct topic *tp = subject->topic;
	bool by_hand = subject->by_hand;
	struct command_item *it = command_add_topic(cm, fa->cl, tp->name, by_hand);
	enum choice_why why = choice_may(fa->po, tp, by_hand);

	/* For a single topic, the check gives the reason as an error. */
	if (why != CHOICE_OK && !subject->is_under_cursor)
		command_leave_out(it, why == CHOICE_QUEUED ? ITEM_NOT_NEEDED : ITEM_EXCLUDED,
			choice_why_word(why),
			choice_why_text(cm->text, fa->po, tp->name, by_hand, why));
}

static void check_way(struct check *ck, enum topic_standing standing)
{
	if (standing == TOPIC_MARKER_REMOVED)
		check_error(ck, "marker-removed",
			"The topic is being deleted, but its deletion marker was removed. Brokers "
			"no longer know the topic and would refuse. Write the marker again: press "
			"4, open the topic, press a.");
	if (standing == TOPIC_NEVER_ELECTED)
		check_error(ck, "never-elected",
			"No partition of this topic ever had a leader, so brokers don't know the "
			"topic and would refuse. Use the deletion marker instead: press z in the "
			"console's check.");
}

static void check(struct check *ck)
{
	const char *why;

	check_controller(ck, "delete the topics");
	if (cluster_deletion_queue(ck->cl, &why) == KNOW_UNREADABLE)
		check_warn(ck, "markers-unreadable",
			"Can't read /admin/delete_topics: %s. kafops doesn't know which topics are "
			"already queued, and can't follow these deletions.",
			why);
	deletion_check(ck, check_way);
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	struct command_words out = deletion_confirmation(cm, fa, ar, "delete", "delete");

	out.title = arena_printf(ar, "Delete %s", str_counted(ar, cm->n_items, "topic"));
	out.request =
		arena_printf(ar, "DeleteTopics to the controller, at most %u topics at a time",
			fa->po->group_topics);
	out.warning = "This can't be undone. All records are lost.";
	return out;
}

static bool is_immediate(const struct command_ops *ops, const struct cluster *cl)
{
	return ops == &command_delete_topics && behaviour_of(cl)->deletes_at_once;
}

const char *command_done(const struct command_ops *ops, const struct cluster *cl, bool is_long)
{
	if (is_immediate(ops, cl))
		return TEXT_DELETED;
	return is_long && ops->done_long != NULL ? ops->done_long : ops->done;
}

const char *command_answer_text(
	const struct command_ops *ops, const struct cluster *cl, const struct command_item *it)
{
	if (!is_immediate(ops, cl))
		return NULL;
	if (it->state == ITEM_DONE)
		return TEXT_DELETED;
	if (it->kafka_error == KAFKA_DELETION_DISABLED)
		return "deletion is disabled: delete.topic.enable is false on the active "
		       "controller. " ENABLE_ON_CONTROLLERS;
	return it->kafka_error == ERROR_UNKNOWN_PARTITION ? "the topic no longer exists" : NULL;
}

const struct command_ops command_delete_topics = {
	.name = "delete-topics",
	.danger = DANGER_DESTROYS,
	.effect = EFFECT_DELETES,
	.api = REQUEST_DELETE_TOPICS,
	.fallback = &command_mark_topics,
	.view = "deletions",
	.opens_view = true,
	.watches_use = true,
	.noun = "topic",
	.done = "queued",
	.done_long = "queued for deletion",
	.select = select_topic,
	.check = check,
	.words = words,
	.evidence = deletion_shown,
};
