/* SPDX-License-Identifier: Apache-2.0 */
#include "core/rounds/narrow.h"

#include "base/map.h"
#include "core/groups/update.h"
#include "core/rates/rates.h"
#include "core/traffic/answers.h"
#include "rounds_parts.h"

enum { WIDE_EVERY_MS = TRAFFIC_OFF_VIEW_MS - TRAFFIC_ON_VIEW_MS / 2 };

/* Any other fact of a round is about all logs, or decides a change. */
enum {
	NEEDS_OF_NARROW_ROUNDS = NEED_AGES | NEED_PAST | NEED_SUSPECT_PAST | NEED_STANDSTILLS |
		NEED_TOPIC_SETTINGS | NEED_SIZES | NEED_ACTIVITY | NEEDS_OF_SHOWN_LOGS
};

/* ---- which rounds are narrow ---- */

static bool is_served_by_narrow_rounds(const struct need *need)
{
	unsigned others = need->facts & NEEDS_OF_ROUNDS & ~(unsigned)NEEDS_OF_NARROW_ROUNDS;

	/* Only a view repeats that need. A check must know that each log has answered. */
	if ((need->facts & NEED_OFFSETS) && need->every == 0)
		return false;
	if (need->facts & NEED_SIZES)
		others &= ~(unsigned)NEED_RATES;
	return others == 0 && !need->is_urgent && !need->group_pattern && !need->time.ms;
}

static bool may_be_narrow(
	const struct round_limits *limits, const struct cluster *cl, const struct need_list *needs)
{
	if (limits->narrow_from == 0 || cl->n_partitions < limits->narrow_from ||
		!cl->traffic->wide_begun.ms)
		return false;
	for (size_t i = 0; i < needs->n; i++)
		if (!is_served_by_narrow_rounds(&needs->v[i]))
			return false;
	return true;
}

bool round_is_narrow(const struct round_limits *limits, const struct cluster *cl,
	const struct need_list *needs, bool has_groups, wall_ms now)
{
	dur_ms age = now.ms - cl->traffic->wide_begun.ms;

	return may_be_narrow(limits, cl, needs) && age >= 0 && (!has_groups || age < WIDE_EVERY_MS);
}

bool rounds_spare_sizes(
	const struct round_limits *limits, const struct cluster *cl, const struct need_list *needs)
{
	if (!may_be_narrow(limits, cl, needs) || rates_are_pending(cl))
		return false;
	mono_ms quiet_from = cluster_quiet_from(cl);

	return quiet_from.ms && quiet_from.ms <= cl->now.ms;
}

bool needs_follow_writes(const struct traffic *tr, const struct need_list *needs)
{
	return needs_every(needs, NEED_OFFSETS) > 0 && tr->has_writes;
}

bool needs_follow_sizes(const struct traffic *tr, const struct need_list *needs)
{
	return needs_follow_writes(tr, needs) || needs_have(needs, NEED_SIZES);
}

/* Only the sum of its replicas shows how full such a log dir is. */
static bool has_given_size(const struct disks *ds)
{
	for (size_t i = 0; i < ds->n_dirs; i++)
		if (ds->dirs[i].given_bytes > 0)
			return true;
	return false;
}

bool broker_needs_reports(const struct broker *br, const struct need_list *needs)
{
	const struct need *need;

	if (br->disks && (br->disks->is_outdated || has_given_size(br->disks)))
		return true;
	for (size_t at = 0; (need = need_next(needs, NEED_SIZES, &at));)
		if (ids_has(need->brokers, need->n_brokers, br->id))
			return true;
	return false;
}

/* ---- what they read ---- */

/* A group has no partition for an empty log, but its first records must show. */
static void query_empty_logs(struct next_step *ns)
{
	void *value;

	for (struct map_iter it = map_iter(ns->tr->logs); map_next(&it, NULL, &value);) {
		const struct topic_logs *logs = value;
		const struct topic *tp = cluster_topic_find(ns->cl, logs->name);

		for (size_t i = 0; i < logs->n; i++) {
			const struct partition_log *log = logs->v[i];

			if (log->used == ns->tr->round && log->range.start >= log->range.end)
				query_range(ns, tp, log->partition);
		}
	}
}

void query_doubtful_logs(struct next_step *ns)
{
	void *value;

	query_empty_logs(ns);
	for (struct map_iter it = map_iter(ns->tr->by_name); map_next(&it, NULL, &value);) {
		const struct consumer_group *gr = value;
		bool is_named = needs_name_group(ns->needs, gr->name);

		for (size_t i = 0; gr->fetched == ns->tr->round && i < gr->n_parts; i++) {
			const struct group_partition *pa = &gr->parts[i];

			if (is_named || !partition_keeps_up(gr, pa, ns->tr->begun))
				query_range(ns, cluster_topic_find(ns->cl, pa->log->topic),
					pa->log->partition);
		}
	}
}

static void query_size(
	struct next_step *ns, const struct broker *br, const char *topic, int32_t partition)
{
	if (broker_has_rates(br) && !broker_needs_reports(br, ns->needs))
		step_add(ns,
			(struct traffic_subject){
				br->id, TRAFFIC_SIZES, .name = topic, .partition = partition });
}

static void query_topic_sizes(struct next_step *ns, const struct topic *tp)
{
	for (size_t i = 0; tp && i < tp->n_parts; i++) {
		const struct partition *pt = &tp->parts[i];

		for (size_t k = 0; k < pt->n_replicas; k++)
			query_size(ns, cluster_broker_find(ns->cl, pt->ids[k]), tp->name, pt->id);
	}
}

static bool reports_room(const struct broker *br)
{
	for (size_t i = 0; br->disks && i < br->disks->n_dirs; i++)
		if (br->disks->dirs[i].total_bytes > 0)
			return true;
	return false;
}

void query_shown_sizes(struct next_step *ns)
{
	const struct need *need;

	for (size_t at = 0; (need = need_next(ns->needs, NEED_SIZES | NEED_OFFSETS, &at));)
		for (size_t i = 0; i < need->n_topics; i++)
			query_topic_sizes(ns, cluster_topic_find(ns->cl, need->topics[i]));
	/* Any answer has the free room of all log dirs. */
	for (size_t i = 0; i < ns->cl->n_brokers; i++)
		if (reports_room(ns->cl->brokers[i]))
			query_size(ns, ns->cl->brokers[i], PROBE_TOPIC, 0);
}
