/* SPDX-License-Identifier: Apache-2.0 */
/* Leaves out single items: by the same rule when they are added and before they are sent. */
#include "core/change/check.h"

#include "base/array.h"
#include "core/change/address_map.h"

struct command_item command_item_of(
	struct command *cm, const struct cluster *cl, struct replica_name what)
{
	const struct topic *tp = cluster_topic_find(cl, what.topic);
	struct command_item it = { .topic = arena_strdup(cm->text, what.topic),
		.partition = what.partition,
		.broker = what.broker,
		.identity = tp != NULL ? tp->identity : (struct identity){ 0 },
		.size_bytes = -1,
		.state = ITEM_PENDING };

	if (what.partition != PARTITION_NONE)
		it.name = arena_printf(cm->text, "%s:%d", what.topic, what.partition);
	return it;
}

const struct topic *command_item_topic(const struct command_item *it, const struct cluster *cl)
{
	const struct topic *tp = cluster_topic_find(cl, it->topic);

	return topic_is(tp, &it->identity) ? tp : NULL;
}

const struct command_item *command_append(
	struct command *cm, const struct cluster *cl, struct command_item *it)
{
	struct finding ob = NO_OBSTACLE;
	struct command_item *place;

	if (it->reason == NULL && cm->ops->obstacle != NULL)
		ob = cm->ops->obstacle(it, cl, command_item_topic(it, cl), cm->text);
	if (ob.kind != NULL)
		command_leave_out(it, ITEM_EXCLUDED, ob.kind, ob.text);
	if (it->reason != NULL)
		place = array_push(cm->left_out, cm->n_left_out, cm->cap_left_out);
	else
		place = array_push(cm->items, cm->n_items, cm->cap_items);
	*place = *it;
	return place;
}

static void check_obstacle(struct check *ck, const struct topic *tp)
{
	struct finding ob = ck->cm->ops->obstacle(
		ck->item, ck->cl, command_item_topic(ck->item, ck->cl), ck->out.text);

	if (ob.kind != NULL)
		check_warn(ck, ob.kind, "%s", ob.text)->skips = true;
}

void check_obstacles(struct check *ck)
{
	check_items(ck, check_obstacle, "Nothing would change.");
}

struct finding obstacle_new(const char *kind, const char *text)
{
	return (struct finding){ SEVERITY_WARNING, kind, .text = text, .skips = true };
}

struct finding obstacle_of_partition(const struct command_item *it, const struct topic *tp)
{
	if (topic_partition_find(tp, it->partition) == NULL)
		return obstacle_new("partition-changed", "The partition no longer exists.");
	if (tp->deleting)
		return obstacle_new("deleting", "The topic is being deleted.");
	return NO_OBSTACLE;
}

struct finding obstacle_of_broker(const struct cluster *cl, int32_t broker, struct arena *ar)
{
	if (cluster_broker_alive(cl, broker) != KNOW_ABSENT)
		return NO_OBSTACLE;
	return obstacle_new("broker-down", arena_printf(ar, "Broker %d is down.", broker));
}

struct finding obstacle_of_receiver(const struct cluster *cl, int32_t broker, struct arena *ar)
{
	const char *refusal = map_refusal_of_broker(cl, broker, ar);

	return refusal != NULL ? obstacle_new("broker-unchecked", refusal)
			       : obstacle_of_broker(cl, broker, ar);
}
