/* SPDX-License-Identifier: Apache-2.0 */
#include "view/list/view_needs.h"

#include "base/mem.h"
#include "core/cluster/health.h"
#include "core/moves/moves.h"
#include "core/rates/full_dirs.h"

void view_add_needs(const struct view *view, struct row_span shown, struct need_list *needs)
{
	size_t n_rows = view_table(view)->n_rows;

	if (shown.first >= n_rows)
		shown.n = 0;
	else if (shown.n > n_rows - shown.first)
		shown.n = n_rows - shown.first;
	if (view->type->asks)
		need_add(needs, (struct need){ .asks = view->type->asks });
	if (view->type->needs)
		view->type->needs(view, shown, needs);
}

void need_facts(struct need_list *needs, unsigned facts)
{
	need_add(needs, (struct need){ .facts = facts, .every = TRAFFIC_ON_VIEW_MS });
}

void need_group(struct need_list *needs, const char *group)
{
	need_add(needs,
		(struct need){ .facts = NEEDS_OF_SHOWN_GROUPS,
			.every = TRAFFIC_ON_VIEW_MS,
			.group = group });
}

static void need_topics(
	struct need_list *needs, unsigned facts, const char *const *topics, size_t n)
{
	need_add(needs,
		(struct need){ .facts = NEEDS_OF_SHOWN_TOPICS | facts,
			.every = TRAFFIC_ON_VIEW_MS,
			.topics = topics,
			.n_topics = n });
}

void need_topic(struct need_list *needs, unsigned facts, const char *topic)
{
	need_topics(needs, facts, &topic, 1);
}

void need_topic_rows(
	struct need_list *needs, unsigned facts, const struct view *view, struct row_span shown)
{
	const struct table *tb = view_table(view);
	const char **topics = mem_array(shown.n + 1, sizeof(*topics));

	for (size_t i = 0; i < shown.n; i++)
		topics[i] = tb->key(tb, shown.first + i);
	need_topics(needs, facts, topics, shown.n);
	mem_free(&topics);
}

void need_broker_sizes(struct need_list *needs, unsigned facts, const int32_t *brokers, size_t n)
{
	need_add(needs,
		(struct need){ .facts = NEED_SIZES | facts,
			.every = TRAFFIC_ON_VIEW_MS,
			.brokers = brokers,
			.n_brokers = n });
}

void need_offline_logs(struct need_list *needs, const struct cluster *cl)
{
	if (topic_count(&cl->totals, PT_OFFLINE) > 0)
		need_facts(needs, NEED_OFFLINE_LOGS | NEED_LAG);
}

void view_add_verdict_needs(const struct world_facts *world, struct need_list *needs)
{
	full_dirs_add_needs(world->cl, needs);
	if (moves_totals(world->moves)->n_active > 0)
		need_add(needs, (struct need){ .asks = ASK_DISKS });
}
