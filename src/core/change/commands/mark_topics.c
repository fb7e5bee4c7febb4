/* SPDX-License-Identifier: Apache-2.0 */
/* Deletes topics by markers in ZooKeeper, only where a request to Kafka can't work. */
#include "base/err.h"
#include "deletion_check.h"

static void check_way(struct check *ck, enum topic_standing standing)
{
	if (standing == TOPIC_KNOWN && ck->cl->n_links_up > 0)
		check_error(ck, "brokers-answer",
			"The brokers answer, so delete the topic through Kafka, which checks your "
			"permissions: press D in the list of topics.");
	else if (standing == TOPIC_KNOWN && ck->cl->asked_fact.know == KNOW_UNKNOWN)
		check_error(ck, "brokers-answer",
			"kafops doesn't know yet whether the brokers answer. Try again in a "
			"moment.");
}

static void check(struct check *ck)
{
	if (ck->cl->zk.markers_fact.know != KNOW_PRESENT)
		check_error(ck, "markers-unreadable",
			"kafops can't write a deletion marker: /admin/delete_topics %s.",
			check_missing(ck, &ck->cl->zk.markers_fact, ck->cl->zk.markers_why));
	deletion_check(ck, check_way);
}

/* A marker never bypasses a refusal by Kafka, nor a request that Kafka may still refuse. */
static bool allows(const struct command_item *it, wall_ms now, struct err *err)
{
	if (it->earlier.id != 0)
		return err_set(err, ERR_REFUSED,
			"%.249s: the outcome of the deletion request at %s is unknown. Wait until "
			"ten minutes after it, then check again.",
			it->name, UNITS_MOMENT(it->earlier.at, now));
	if (it->earlier.refusal != 0)
		return err_set(err, ERR_REFUSED,
			"%.249s: Kafka refused to delete this topic (error %d, %s). kafops doesn't "
			"bypass that with a deletion marker.",
			it->name, it->earlier.refusal, UNITS_MOMENT(it->earlier.refused_at, now));
	return true;
}

static struct command_words words(
	const struct command *cm, const struct command_facts *fa, struct arena *ar)
{
	struct command_words out =
		deletion_confirmation(cm, fa, ar, "write the deletion marker of", "mark");
	bool is_one = cm->n_items == 1;

	out.title = arena_printf(ar, "Write the deletion marker%s of %s", is_one ? "" : "s",
		str_counted(ar, cm->n_items, "topic"));
	out.request = "create /admin/delete_topics/<topic>, one after the other";
	out.how = arena_printf(ar,
		"kafops creates %s node /admin/delete_topics/NAME in ZooKeeper%s. The controller "
		"then deletes the topic%s. No broker checks your permissions.",
		is_one ? "the" : "a", is_one ? "" : " for each topic", is_one ? "" : "s");
	out.warning = "This bypasses Kafka's ACLs and can't be undone. All records are lost.";
	return out;
}

const struct command_ops command_mark_topics = {
	.name = "mark-topics",
	.danger = DANGER_DESTROYS,
	.effect = EFFECT_DELETES,
	.api = REQUEST_CREATE_MARKER,
	.to_zookeeper = true,
	.group = 1,
	.view = "deletions",
	.opens_view = true,
	.noun = "topic",
	.done = "queued",
	.done_long = "queued for deletion",
	.check = check,
	.words = words,
	.allows = allows,
	.evidence = deletion_shown,
};
