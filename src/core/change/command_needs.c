/* SPDX-License-Identifier: Apache-2.0 */
/* What the session reads for a change: by its effect, by its items, and by its own `needs`. */
#include "base/mem.h"
#include "base/str.h"
#include "core/change/command.h"
#include "core/needs/need.h"
#include "core/traffic/traffic.h"

void command_need_topics(const struct command *cm, struct need need, struct need_list *list)
{
	const char **topics = mem_array(cm->n_items + 1, sizeof(*topics));
	const char *last = "";

	need.topics = topics;
	for (size_t i = 0; i < cm->n_items; i++) {
		const char *topic = cm->items[i].topic;

		if (*topic != '\0' && !str_same(topic, last))
			topics[need.n_topics++] = topic;
		last = topic;
	}
	need_add(list, need);
	mem_free(&topics);
}

/* Reading all groups before each request would load a large cluster. */
static void need_use(
	const struct command *cm, const struct command_facts *fa, struct need_list *list)
{
	enum { FEW_OFFSETS = 10000 };
	const struct traffic *tr = fa->cl->traffic;
	bool are_groups_old = fa->now.ms - tr->wide_begun.ms >= TRAFFIC_ON_VIEW_MS;
	struct need need = { .facts = NEED_OFFSETS };

	if (are_groups_old || tr->n_groups + tr->n_offsets <= FEW_OFFSETS)
		need.facts |= NEED_LAG | NEED_ZOOKEEPER_GROUPS;
	command_need_topics(cm, need, list);
}

void command_needs(const struct command *cm, const struct command_facts *fa,
	enum command_phase phase, struct need_list *list)
{
	const struct command_ops *ops = cm->ops;
	bool erases_remote_data = ops->effect == EFFECT_DELETES || ops->erases_remote_data;
	bool may_be_tiered = erases_remote_data && cluster_has_tiering(fa->cl);
	bool compares_configs = may_be_tiered || command_has_settings(cm);
	bool adds_partitions = ops->effect == EFFECT_ADDS_PARTITIONS && cm->n_items > 0;

	if (compares_configs && phase != PHASE_SELECT)
		command_need_topics(cm, (struct need){ .facts = NEED_OVERRIDES }, list);
	if (ops->effect == EFFECT_DELETES && phase == PHASE_CHECK)
		need_add(list, (struct need){ .asks = ASK_DISKS }); /* keeps the rates fresh */
	/* A topic can be recreated while a request waits for the controller's quota. */
	if ((ops->effect == EFFECT_DELETES || adds_partitions) && phase == PHASE_SEND)
		need_add(list, (struct need){ .asks = ASK_METADATA });
	if (ops->watches_use && phase == PHASE_SEND)
		need_use(cm, fa, list);
	if (adds_partitions && phase == PHASE_SELECT)
		command_need_topics(cm, (struct need){ .facts = NEED_LAG | NEED_OVERRIDES }, list);
	if (adds_partitions && phase == PHASE_CHECK)
		need_add(list, (struct need){ .facts = NEED_LAG, .every = TRAFFIC_CONFIRMING_MS });
	if (phase == PHASE_VERIFY)
		need_add(list, (struct need){ .asks = ops->refreshes });
	if (ops->needs)
		ops->needs(cm, fa, phase, list);
}
