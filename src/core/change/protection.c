/* SPDX-License-Identifier: Apache-2.0 */
/* The rule for internal and protected topics. It applies to each command by its `effect`. */
#include "core/select/choice.h"
#include "guards.h"

/* The owner checks the policy at its start, even if retention would delete nothing. */
static bool ends_needed_compaction(const struct command_item *it)
{
	return item_ends_compaction(it) && topic_owner_needs(it->topic).compaction;
}

static bool can_harm(const struct command *cm, const struct command_item *it)
{
	if (cm->ops->effect != EFFECT_EDITS_CONFIG)
		return true;
	return item_removes_records(it) || ends_needed_compaction(it);
}

static enum protection protection_of(
	const struct command *cm, const struct command_item *it, const struct policy *po)
{
	return can_harm(cm, it) ? policy_protection(po, it->topic, NULL) : PROTECTION_NONE;
}

/* No profile allows these, because Kafka can't remove a partition again. */
static struct finding refuse_partitions(const struct topic *tp, struct arena *ar)
{
	struct owner_needs needs = topic_owner_needs(tp->name);

	if (tp->internal)
		return obstacle_new("internal",
			"This is an internal topic. With more partitions, Kafka would no longer "
			"find its data.");
	if (needs.one_partition && tp->n_parts == 1)
		return obstacle_new("protected",
			arena_printf(ar,
				"%s stores its state here, and needs exactly one partition. Kafka "
				"can't remove a partition again.",
				needs.owner));
	return NO_OBSTACLE;
}

struct finding obstacle_of_protection(const struct command *cm, const struct command_item *it,
	const struct command_facts *fa, struct arena *ar)
{
	const struct topic *tp = command_item_topic(it, fa->cl);
	struct finding ob = NO_OBSTACLE;

	if (tp && cm->ops->effect == EFFECT_ADDS_PARTITIONS)
		ob = refuse_partitions(tp, ar);
	if (!tp || ob.kind)
		return ob;
	enum protection protection = protection_of(cm, it, fa->po);
	enum choice_why why = choice_judge(fa->po, tp, it->by_hand, protection);
	const char *kind = choice_why_word(why);
	SCOPED_STRBUF(text);

	if (why != CHOICE_INTERNAL && why != CHOICE_PROTECTED)
		return NO_OBSTACLE;
	if (cm->ops->effect == EFFECT_DELETES)
		return obstacle_new(kind, choice_why_text(ar, fa->po, tp->name, it->by_hand, why));
	if (why == CHOICE_INTERNAL)
		strbuf_put(&text, "This is an internal topic of Kafka");
	else
		strbuf_put(&text, policy_protection_text(ar, fa->po, tp->name));
	strbuf_put(&text, ". Change it alone, by its exact name");
	if (choice_judge(fa->po, tp, true, protection) != CHOICE_OK)
		strbuf_printf(&text, ", with %s-by-hand = yes in the profile", kind);
	return obstacle_new(kind, arena_printf(ar, "%s.", text.s));
}

static void warn_of_owner(struct check *ck, const struct topic *tp)
{
	bool deletes = ck->cm->ops->effect == EFFECT_DELETES;

	if (tp->internal)
		check_warn(ck, "internal",
			"Kafka itself stores its data in this topic. %s the data of all groups, "
			"transactions or tiered topics, and can stop consumers and producers.",
			deletes ? "Deleting it loses" : "This change can lose");
	if (policy_protection(ck->fa->po, tp->name, NULL) > PROTECTION_NONE)
		check_warn(ck, "protected", "%s.",
			policy_protection_text(ck->out.text, ck->fa->po, tp->name));
	else if (!tp->internal && str_starts(tp->name, "__"))
		check_warn(ck, "reserved-name",
			"The name begins with __, so a program probably stores its state here.");
}

void check_protection(struct check *ck)
{
	const struct command *cm = ck->cm;
	const struct topic *reported = NULL;

	for (size_t i = 0; cm->ops->effect != EFFECT_NONE && i < cm->n_items; i++) {
		struct command_item *it = &cm->items[i];
		const struct topic *tp = command_item_topic(it, ck->cl);

		if (!tp || tp == reported || it->is_deselected)
			continue;
		struct finding ob = obstacle_of_protection(cm, it, ck->fa, ck->out.text);

		if (!ob.kind && !can_harm(cm, it))
			continue;
		reported = tp;
		ck->item = it->partition == PARTITION_NONE || ck->names_topics ? it : NULL;
		if (ob.kind)
			check_error(ck, ob.kind, "%s", ob.text);
		else
			warn_of_owner(ck, tp);
	}
	ck->item = NULL;
}
