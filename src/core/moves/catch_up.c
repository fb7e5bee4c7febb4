/* SPDX-License-Identifier: Apache-2.0 */
/* Compares a broker's out-of-sync replicas with their leaders, and with the throttles. */
#include "core/moves/catch_up.h"

#include "core/cluster/health.h"
#include "core/problems/under_cause.h"
#include "core/rates/rates.h"
#include "moves_parts.h"

enum { STALL_MS = 30000 }; /* the default of replica.lag.time.max.ms */

struct lagging_replicas {
	const struct cluster *cl;
	const struct broker *br;
	struct catch_up result;
	int64_t left, writes;
	/* By broker: the bytes that must pass its throttle, as the follower or as a leader. */
	int64_t *throttled;
};

bool broker_may_catch_up(const struct cluster *cl, const struct broker *br)
{
	if (!br->up || br->under_followers == 0 || !br->disks)
		return false;
	/* Sizes from before its return say nothing: the disk may have been wiped. */
	return !br->disks->broker_returned.ms && broker_reports_sizes(cl, br->id);
}

static void add_throttled(struct lagging_replicas *backlog, int32_t broker, int64_t bytes)
{
	int64_t *sum = &backlog->throttled[cluster_broker_place(backlog->cl, broker)];

	*sum = disk_bytes_plus(*sum, bytes);
}

static void add_replica(struct lagging_replicas *backlog, const struct topic *tp,
	const struct partition *pt, const struct under_lists *lists)
{
	struct under_item item = { .broker = backlog->br->id };

	under_cause_of_replica(backlog->cl, tp, pt, lists, &item);
	if (item.cause == UNDER_DIR_OFFLINE)
		return;
	backlog->result.n_replicas++;
	backlog->result.has_all_sizes &= item.has_all_bytes;
	backlog->left = disk_bytes_plus(backlog->left, item.bytes);
	backlog->writes = disk_bytes_plus(backlog->writes,
		rate_whole(rate_of_bytes(backlog->cl, tp, pt, WINDOW_QUOTA).per_s));
	if (item.sides & UNDER_FOLLOWER_LIST)
		add_throttled(backlog, item.broker, item.bytes);
	if (item.sides & UNDER_LEADER_LIST)
		add_throttled(backlog, pt->leader, item.bytes);
}

static void add_topic(struct lagging_replicas *backlog, const struct topic *tp)
{
	struct under_lists lists = under_lists_of(tp);

	for (const struct partition *pt = tp->parts; pt < tp->parts + tp->n_parts; pt++) {
		bool can_copy = (pt->flags & PT_UNDER) && !(pt->flags & PT_OFFLINE);

		if (can_copy && health_misses(pt, backlog->br->id))
			add_replica(backlog, tp, pt, &lists);
	}
	under_lists_fini(&lists);
}

/* Returns the mean rate that the throttles allow for all that is left; INT64_MAX: any. */
static int64_t find_throttle(struct lagging_replicas *backlog)
{
	double longest = 0;

	for (size_t i = 0; i < backlog->cl->n_brokers; i++) {
		int32_t id = backlog->cl->brokers[i]->id;
		enum throttle_setting setting =
			id == backlog->br->id ? THROTTLE_FOLLOWER_RATE : THROTTLE_LEADER_RATE;
		int64_t rate;

		if (backlog->throttled[i] == 0 ||
			!throttle_rate_on(backlog->cl, id, setting, &rate))
			continue;
		int64_t effective = rate > THROTTLE_FLOOR ? rate : THROTTLE_FLOOR;
		double seconds = (double)backlog->throttled[i] / (double)effective;

		if (seconds <= longest)
			continue;
		longest = seconds;
		backlog->result.throttle = rate;
		backlog->result.throttle_on = id;
	}
	return longest > 0 ? rate_whole((double)backlog->left / longest) : INT64_MAX;
}

static void forecast_end(struct lagging_replicas *backlog, int64_t limit)
{
	const struct rate_gauge *gauge = &backlog->br->disks->backfill.gauge;
	struct measured_rate measured = { .rate = rate_whole(gauge_rate(gauge, WINDOW_QUOTA)),
		.span = gauge_time(gauge, WINDOW_QUOTA) };
	struct catch_up *result = &backlog->result;

	/* Under a low throttle, each partition still gets a whole fetch in each window. */
	if (rate_exceeds(measured, limit))
		limit = INT64_MAX;
	struct pace pace = pace_of(measured, limit, limit);

	result->progress.rate = measured.rate;
	result->is_below_throttle = limit < INT64_MAX && pace.rate < limit / 2;
	result->is_outrun = measured.rate > 0 && pace.rate <= backlog->writes;
	result->progress.eta =
		pace_eta(pace, backlog->br->disks_seen, backlog->left, backlog->writes);
}

struct catch_up catch_up_of(const struct cluster *cl, const struct broker *br)
{
	struct lagging_replicas backlog = {
		.cl = cl, .br = br, .result = { .has_all_sizes = true, .throttle = INT64_MAX }
	};

	if (!broker_may_catch_up(cl, br))
		return (struct catch_up){ 0 };
	backlog.throttled = mem_array(cl->n_brokers + 1, sizeof(*backlog.throttled));
	for (size_t i = 0; i < cl->n_topics; i++)
		if (topic_count(&cl->topics[i]->counts, PT_UNDER) > 0 && !cl->topics[i]->deleting)
			add_topic(&backlog, cl->topics[i]);
	int64_t limit = find_throttle(&backlog);

	mem_free(&backlog.throttled);
	if (backlog.left == 0)
		return (struct catch_up){ 0 };
	const struct backfill *backfill = &br->disks->backfill;

	backlog.result.progress.done = backfill->bytes;
	backlog.result.progress.total = disk_bytes_plus(backfill->bytes, backlog.left);
	if (backfill->idle >= STALL_MS)
		backlog.result.stalled = backfill->idle;
	else
		forecast_end(&backlog, limit);
	return backlog.result;
}
