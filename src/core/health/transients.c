/* SPDX-License-Identifier: Apache-2.0 */
#include "core/health/transients.h"

#include "base/map.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "core/problems/problems.h"

enum { OLD_MS = 60000 }; /* long enough for clocks that differ */

static char in_set; /* only its address is used */

/* A state node that is missing has no time. Its topic may just have been deleted. */
static bool is_old(const struct cluster *cl, const struct partition *pt, wall_ms now)
{
	return pt->changed.ms != 0 && cluster_age(cl, pt->changed, now) >= OLD_MS;
}

/* False: the fault of a partition is certain. */
static bool add_topic(struct transients *found, const struct transients *last,
	const struct cluster *cl, const struct topic *tp, wall_ms now)
{
	if (topic_count(&tp->counts, PT_UNDER) + topic_count(&tp->counts, PT_OFFLINE) == 0)
		return true;
	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
		char key[ZNODE_NAME_MAX + UNITS_TEXT_MAX];

		if (!(pt->flags & (PT_UNDER | PT_OFFLINE)))
			continue;
		str_printf(key, sizeof(key), "%d %s", pt->id, tp->name);
		bool is_repeated = last->partitions && map_find(last->partitions, key);

		if (is_repeated || is_old(cl, pt, now))
			return false;
		map_set(found->partitions, key, &in_set);
	}
	return true;
}

/* A KRaft controller changes only if a node fails or stops. */
static bool may_be_electing(const struct cluster *cl)
{
	if (behaviour_of(cl)->has_quorum || cl->n_brokers == 0)
		return false;
	return cl->controller_fact.know == KNOW_ABSENT || cl->lacks_controller;
}

static const char *suspected_problem(const struct cluster *cl, mono_ms mono, wall_ms now)
{
	struct problems *problems = problems_new();

	problems_update(problems, cl, NULL, mono, now);
	const char *name = problems_suspected(problems);

	problems_free(&problems);
	return name;
}

bool transients_need_reading(
	struct transients *last, const struct cluster *cl, mono_ms mono, wall_ms now)
{
	if (cluster_has_failed_broker(cl))
		return false;
	struct transients found = { .partitions = map_new(),
		.lacks_controller = may_be_electing(cl),
		.suspected = suspected_problem(cl, mono, now) };
	bool is_certain = found.lacks_controller && last->lacks_controller;

	is_certain |= found.suspected && str_same(found.suspected, last->suspected);
	for (size_t i = 0; !is_certain && i < cl->n_topics; i++)
		is_certain = !add_topic(&found, last, cl, cl->topics[i], now);
	transients_fini(last);
	*last = found;
	if (is_certain)
		return false;
	return found.lacks_controller || found.suspected || map_count(found.partitions) > 0;
}

void transients_fini(struct transients *last)
{
	map_free(&last->partitions, NULL);
}
