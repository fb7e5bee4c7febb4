/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the outcomes of a change in the journal into the items of its inverse. */
#include "core/change/undo.h"

#include "base/err.h"
#include "core/change/aftermath.h"
#include "core/change/check.h"
#include "core/change/joined.h"
#include "core/groups/groups.h"

void undo_put_key(struct record_item *out, const struct command_item *it)
{
	out->has_key = true;
	out->identity = it->identity;
	out->topic_id = it->identity.topic_id[0] != '\0' ? it->identity.topic_id : NULL;
	out->partition = it->partition;
	out->broker = it->broker;
	out->setting = it->setting;
	out->consumer_group = it->consumer_group;
	out->metadata = it->metadata_before;
}

static const char *copy(struct command *cm, const char *text)
{
	return text != NULL ? arena_strdup(cm->text, text) : NULL;
}

static void add_inverse(struct command *cm, const struct cluster *cl, const struct record_item *was)
{
	struct command_item it = command_item_of(
		cm, cl, (struct replica_name){ was->topic, was->partition, was->broker });
	struct identity topic = was->identity;

	str_printf(
		topic.topic_id, sizeof(topic.topic_id), "%s", was->topic_id ? was->topic_id : "");
	it.name = copy(cm, record_item_name(was));
	it.setting = copy(cm, was->setting);
	it.consumer_group = copy(cm, journaled_group(cl->traffic, was->consumer_group));
	it.before = copy(cm, was->after);
	it.after = copy(cm, was->before);
	it.metadata_after = copy(cm, was->metadata);
	it.detail = arena_printf(cm->text, "%s -> %s", it.before ? it.before : "not set",
		it.after ? it.after : "not set");
	if (identity_differs(&it.identity, &topic))
		command_leave_out(&it, ITEM_EXCLUDED, "recreated",
			"The topic was deleted and recreated after the change.");
	else if (str_same(it.after, SETTING_HIDDEN))
		command_leave_out(&it, ITEM_EXCLUDED, "unread", "The previous value is unknown.");
	else if (str_same(it.before, SETTING_HIDDEN))
		command_leave_out(&it, ITEM_EXCLUDED, "unread",
			"The value has a secret, so kafops can't tell whether it has changed "
			"since.");
	if (cm->ops->adapt_undo)
		cm->ops->adapt_undo(cm, cl, &it);
	command_append(cm, cl, &it);
}

static bool add_change(
	struct command *cm, const struct cluster *cl, const struct record *re, struct err *err)
{
	if (cl->cluster_id == NULL || !str_same(re->cluster_id, cl->cluster_id))
		return err_set(err, ERR_REFUSED,
			"The journal doesn't show that the change was made in this cluster.");
	for (const struct record_item *it = re->items; it < re->items + re->n_items; it++) {
		if (record_ops(re)->inverse != cm->ops || !it->has_key)
			return err_set(err, ERR_REFUSED, "%s can't undo a change of %s.",
				cm->ops->name, re->command ? re->command : "an unknown command");
		bool is_group = record_ops(re)->journals_offsets && !record_item_is_offset(re, it);

		if (joined_may_be_done(re, it) && !is_group)
			add_inverse(cm, cl, it);
	}
	return true;
}

bool command_has_undo(const struct command *cm)
{
	if (!cm->ops->journals_offsets)
		return cm->ops->inverse && !cm->is_undo;
	/* Only the offsets of a share group have a setting. */
	for (size_t i = 0; i < cm->n_items; i++)
		if (cm->items[i].n_offsets > 0 && !cm->items[i].offsets->setting)
			return true;
	return false;
}

struct command *command_undo(const struct command_ops *inverse, const struct record *const *records,
	size_t n, uint64_t id, const struct cluster *cl, struct err *err)
{
	struct command *cm = command_new(inverse);
	struct joined_changes all = joined_of(records, n);
	const struct record *change = joined_find(&all, id);
	bool is_ok = true;

	cm->is_undo = true;
	cm->undone = id;
	if (change && (change->phase == RECORD_INTENT || change->phase == RECORD_OUTCOME))
		is_ok = add_change(cm, cl, change, err);
	if (is_ok && change && cm->n_items + cm->n_left_out == 0 &&
		record_ops(change)->journals_offsets)
		is_ok = err_set(err, ERR_NOT_FOUND,
			"That change deleted no offsets, so there is nothing to restore.");
	joined_fini(&all);
	if (is_ok && cm->n_items + cm->n_left_out == 0)
		is_ok = err_set(err, ERR_NOT_FOUND,
			"The journal has no executed change with this id. See kafops journal.");
	if (!is_ok)
		command_free(&cm);
	return cm;
}
