/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the highest count of each group, from round to round. */
#include "core/timeline/unread.h"

#include "base/map.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/groups/groups.h"

static void raise_peak(int64_t *peak, const struct cluster *cl, const char *group)
{
	const struct consumer_group *gr = traffic_group(cl->traffic, group);

	if (gr && gr->sum.lost > *peak)
		*peak = gr->sum.lost;
}

void unread_update(struct unread_peaks *peaks, const struct cluster *cl)
{
	const char *group;
	void *peak;

	if (!peaks->by_group || peaks->n_rounds == cl->traffic->n_rounds)
		return;
	peaks->n_rounds = cl->traffic->n_rounds;
	for (struct map_iter it = map_iter(peaks->by_group); map_next(&it, &group, &peak);)
		raise_peak(peak, cl, group);
}

int64_t unread_take(
	struct unread_peaks *peaks, const struct cluster *cl, const struct transition *tr)
{
	if (!peaks->by_group)
		peaks->by_group = map_new();
	int64_t *earlier = map_remove(peaks->by_group, tr->name);
	int64_t peak = earlier ? *earlier : 0;

	mem_free(&earlier);
	if (str_same(tr->after.text, group_state_name(GROUP_LOSING_DATA))) {
		raise_peak(&peak, cl, tr->name);
		map_set(peaks->by_group, tr->name, mem_dup(&peak, sizeof(peak)));
	}
	return peak;
}

void unread_fini(struct unread_peaks *peaks)
{
	map_free(&peaks->by_group, map_free_block);
}
