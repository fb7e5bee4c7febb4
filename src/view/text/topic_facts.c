/* SPDX-License-Identifier: Apache-2.0 */
#include "view/text/topic_facts.h"

#include <stdlib.h>

#include "base/mem.h"

bool topic_is_read(const struct topic *tp)
{
	return tp->node.know == KNOW_PRESENT;
}

bool topic_is_whole(const struct topic *tp)
{
	return topic_is_read(tp) && topic_count(&tp->counts, PT_KNOWN) == tp->n_parts;
}

bool topic_count_is_whole(const struct topic *tp, unsigned flag)
{
	if (flag == PT_MOVING) /* the assignment alone decides */
		return topic_is_read(tp);
	return !health_count_is_open(&tp->counts, flag) && topic_is_whole(tp);
}

void topic_rf_range(const struct topic *tp, int32_t *low, int32_t *high)
{
	*low = *high = tp->rf;
	for (size_t i = 0; tp->mixed_replication && i < tp->n_parts; i++) {
		int32_t rf = partition_rf(&tp->parts[i]);

		*low = rf < *low ? rf : *low;
		*high = rf > *high ? rf : *high;
	}
}

int32_t partition_live_isr(const struct partition *pt)
{
	return pt->flags & PT_OFFLINE ? 0 : (int32_t)pt->n_isr;
}

const struct partition *topic_worst(const struct topic *tp)
{
	const struct partition *worst = NULL;

	for (size_t i = 0; i < tp->n_parts; i++) {
		const struct partition *pt = &tp->parts[i];

		if (!(pt->flags & PT_KNOWN))
			continue;
		if (!worst || partition_live_isr(pt) < partition_live_isr(worst) ||
		    (partition_live_isr(pt) == partition_live_isr(worst) && partition_rf(pt) > partition_rf(worst)))
			worst = pt;
	}
	return worst;
}

size_t topic_leaders(const struct topic *tp)
{
	int32_t *ids = mem_array(tp->n_parts + 1, sizeof(*ids));
	size_t n = 0, distinct = 0;

	for (size_t i = 0; i < tp->n_parts; i++)
		if ((tp->parts[i].flags & PT_KNOWN) && tp->parts[i].leader >= 0)
			ids[n++] = tp->parts[i].leader;
	qsort(ids, n, sizeof(*ids), ids_cmp);
	for (size_t i = 0; i < n; i++)
		distinct += i == 0 || ids[i] != ids[i - 1];
	mem_free(&ids);
	return distinct;
}

bool topic_is_old(const struct cluster *cl, const struct topic *tp)
{
	if (fact_is_old(cl, &tp->node))
		return true;
	for (size_t i = 0; i < tp->n_parts; i++)
		if (fact_is_old(cl, &tp->parts[i].state))
			return true;
	return false;
}

enum topic_state partition_state(const struct partition *pt)
{
	if (pt->flags & PT_UNREADABLE)
		return TOPIC_UNREADABLE;
	if (pt->flags & PT_OFFLINE)
		return TOPIC_OFFLINE;
	if (pt->flags & PT_UNDER_MIN)
		return TOPIC_UNDER_MIN;
	if (pt->flags & PT_UNDER)
		return TOPIC_UNDER;
	if (pt->flags & PT_MOVING)
		return TOPIC_MOVING;
	return (pt->flags & PT_KNOWN) && !(pt->flags & PT_ALIVE_UNKNOWN) ? TOPIC_OK : TOPIC_UNKNOWN;
}

struct since partition_since(const struct partition *pt, enum topic_state state)
{
	if (state == TOPIC_OFFLINE)
		return pt->offline_since;
	if (state == TOPIC_UNDER_MIN)
		return pt->under_min_since;
	return state == TOPIC_UNDER ? pt->under_since : (struct since){ 0 };
}

struct since topic_since(const struct topic *tp, enum topic_state state)
{
	static const unsigned flags[TOPIC_OK + 1] = { [TOPIC_OFFLINE] = PT_OFFLINE, [TOPIC_UNDER_MIN] = PT_UNDER_MIN, [TOPIC_UNDER] = PT_UNDER };
	struct since first = { { 0 }, true };

	for (size_t i = 0; flags[state] && i < tp->n_parts; i++) {
		struct since since;

		if (!(tp->parts[i].flags & flags[state]))
			continue;
		since = partition_since(&tp->parts[i], state);
		if (since.at.ms && (!first.at.ms || since.at.ms < first.at.ms))
			first.at = since.at;
		first.exact &= since.exact;
	}
	first.exact &= first.at.ms != 0;
	return first;
}
