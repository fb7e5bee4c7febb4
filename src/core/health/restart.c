/* SPDX-License-Identifier: Apache-2.0 */
#include "core/health/restart.h"

#include "core/cluster/health.h"

struct restart_case {
	const struct cluster *cl;
	int32_t broker;
	const struct ids *repaired;
};

static bool serves_now(const struct restart_case *re, const struct topic *tp,
	const struct partition *pt, int32_t id)
{
	const struct broker *br = cluster_broker_find(re->cl, id);
	bool runs = br && br->up && cluster_broker_accepts(br) != KNOW_ABSENT;

	return runs && id != re->broker && !health_is_in_offline_dir(re->cl, tp, pt, id);
}

static bool works_later(const struct restart_case *re, const struct topic *tp,
	const struct partition *pt, int32_t id)
{
	if (cluster_broker_alive(re->cl, id) == KNOW_ABSENT)
		return true;
	return ids_has(re->repaired->v, re->repaired->n, id) ||
		!health_is_in_offline_dir(re->cl, tp, pt, id);
}

static bool survives_now(
	const struct restart_case *re, const struct topic *tp, const struct partition *pt)
{
	for (size_t i = 0; i < pt->n_isr; i++)
		if (serves_now(re, tp, pt, pt->isr[i]))
			return true;
	return false;
}

/* Another replica can catch up only from a leader. */
static bool survives_later(
	const struct restart_case *re, const struct topic *tp, const struct partition *pt)
{
	struct ids leaders = { .v = pt->isr, .n = pt->n_isr };
	bool has_leader = false, has_other = false;

	if (pt->flags & PT_OFFLINE)
		leaders = health_candidates(pt);
	for (size_t i = 0; i < leaders.n; i++)
		has_leader |= works_later(re, tp, pt, leaders.v[i]);
	for (size_t i = 0; i < pt->n_replicas; i++)
		has_other |= pt->ids[i] != re->broker && works_later(re, tp, pt, pt->ids[i]);
	return has_leader && has_other;
}

struct restart_outage restart_outage_of(
	const struct cluster *cl, int32_t broker, const struct ids *repaired)
{
	const struct restart_case re = { .cl = cl, .broker = broker, .repaired = repaired };
	struct restart_outage outage = { 0 };

	for (size_t t = 0; t < cl->n_topics; t++) {
		const struct topic *tp = cl->topics[t];

		for (size_t i = 0; !tp->deleting && i < tp->n_parts; i++) {
			const struct partition *pt = &tp->parts[i];

			if (!(pt->flags & PT_KNOWN) || !ids_has(pt->ids, pt->n_replicas, broker))
				continue;
			if (survives_now(&re, tp, pt))
				continue;
			outage.n_now++;
			outage.n_later += !survives_later(&re, tp, pt);
		}
	}
	return outage;
}
