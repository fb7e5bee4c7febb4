/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the lists that brokers can't apply, and the replicas that use up a rate. */
#include "core/throttles/throttle_effect.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"

/*
 * Kafka's validator allows empty items and blanks, but TopicConfigHandler.parseThrottledPartitions
 * doesn't. It drops the empty items at the end, and reads only the partitions of its own broker.
 */
bool throttle_list_fails_on(const char *text, int32_t broker)
{
	struct throttle_list list;
	const char *end;
	size_t n_items;

	if (!text || !throttle_list_parse(text, &list))
		return text != NULL;
	n_items = list.n;
	throttle_list_fini(&list);
	text += strspn(text, " \t\r\n");
	for (end = text + strlen(text); end > text && end[-1] <= ' ';)
		end--;
	while (end > text && end[-1] == ',')
		end--;
	while (n_items > 0 && text < end) {
		const char *stop = text + strcspn(text, ","), *colon;
		int32_t id;

		stop = stop < end ? stop : end;
		colon = memchr(text, ':', (size_t)(stop - text));
		id = colon ? str_number(colon + 1, (size_t)(stop - colon - 1)) : -1;
		if (id < 0 || (id == broker && *text <= ' '))
			return true;
		text = stop < end ? stop + 1 : end;
	}
	return false;
}

static void add_sharers(struct throttle_sharers *all, const struct cluster *cl,
	const struct topic *tp, const struct throttle_list *list)
{
	for (const struct partition *pt = tp->parts; pt && pt < tp->parts + tp->n_parts; pt++)
		for (size_t i = 0; i < pt->n_replicas; i++) {
			struct replica_name name = { tp->name, pt->id, BROKER_NONE };
			int32_t id = pt->ids[i];

			if (id == pt->leader || !throttle_list_has(list, pt->id, id) ||
				ids_has(partition_adding(pt), pt->n_adding, id) ||
				!cluster_broker_find(cl, id))
				continue;
			/* A run removes its own entry when the replica is in sync. */
			if (!list->is_all && cluster_run_of(cl, name))
				continue;
			struct throttle_sharers *sharers = &all[cluster_broker_place(cl, id)];

			if (sharers->n++ == 0)
				str_printf(sharers->topic, sizeof(sharers->topic), "%s", tp->name);
		}
}

struct throttle_sharers *throttle_sharers_of(const struct cluster *cl)
{
	struct throttle_sharers *all = mem_array(cl->n_brokers + 1, sizeof(*all));

	for (size_t i = 0; i < cl->n_brokers; i++)
		all[i].broker = cl->brokers[i]->id;
	for (size_t t = 0; t < cl->n_topics; t++) {
		struct throttle_list list;

		throttle_list_of(cl->topics[t], THROTTLE_FOLLOWER_LIST, &list);
		if (list.is_all || list.n > 0)
			add_sharers(all, cl, cl->topics[t], &list);
		throttle_list_fini(&list);
	}
	return all;
}
