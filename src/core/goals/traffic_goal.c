/* SPDX-License-Identifier: Apache-2.0 */
/* Weighs the partitions by what producers write, and says what a balance of that can't reach. */
#include "base/str.h"
#include "context.h"
#include "core/rates/rates.h"
#include "optimise.h"

enum { TRUSTED_MS = 25000, IDLE_RATE = 1024 /* of a broker; commits alone can write so much */ };
#define RATE_MAX (INT64_C(1) << 34)

/* Rates are bytes per second. */
struct weighing {
	const struct part *hottest;
	int64_t total, displaced; /* `displaced`: of partitions without their preferred leader */
	size_t n_unknown;
};

static bool has_sample(struct goal_context *gc, dur_ms measured)
{
	const struct broker *br = rates_unsampled_broker(gc->cl);

	if (br && (!br->disks || cluster_broker_is_silent(gc->cl, br)))
		plan_report_broker(gc->plan, br->id, SEVERITY_ERROR, "traffic-unknown",
			"The traffic of broker %d is unknown, because it doesn't report its log "
			"dirs. Plan again when kafops can read them.",
			br->id);
	else if (br)
		plan_report(gc->plan, NULL, SEVERITY_ERROR, "sample-too-short",
			"A sample under %s is too short to trust. Measure for 30s or more%s.",
			UNITS_DUR(SAMPLE_LEAST_MS), plan_term(gc->fa, " (--sample)", ""));
	else if (measured < TRUSTED_MS)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "sample-short",
			"A sample of %s misses producers that write in bursts. Measure for 30s or "
			"more%s.",
			UNITS_DUR(measured + 500), plan_term(gc->fa, " (--sample)", ""));
	return !br;
}

static struct weighing weigh(struct goal_context *gc)
{
	struct placement *pm = &gc->pm;
	struct weighing we = { 0 };

	for (struct part *part = pm->parts; part < pm->parts + pm->n_parts; part++) {
		int64_t rate =
			rate_whole(rate_of_bytes(gc->cl, part->tp, part->pt, WINDOW_SAMPLE).per_s);
		int leader = part->is_fixed ? (int)plan_broker_index(gc->cl, part->pt->leader)
					    : part->replicas[0].node;

		we.n_unknown += rate < 0 && !(part->pt->flags & PT_OFFLINE);
		placement_set_weight(pm, part, rate < RATE_MAX ? larger(rate, 0) : RATE_MAX);
		if (leader == pm->n_nodes)
			continue;
		pm->nodes[leader].led += part->weight;
		we.total += pm->nodes[leader].is_up ? part->weight : 0;
		if (!part->is_fixed && part->pt->leader != part->pt->ids[0])
			we.displaced += part->weight;
		if (!we.hottest || part->weight > we.hottest->weight)
			we.hottest = part;
	}
	return we;
}

static bool is_above(const struct placement *pm, int64_t rate, int64_t mean)
{
	return (double)rate > (double)mean * (1 + pm->tolerance / 1000.0);
}

static void report_result(struct goal_context *gc, const struct weighing *we, int n_up)
{
	const struct placement *pm = &gc->pm;
	int64_t led = 0, written = 0, all_written = 0, share = we->total / n_up;

	for (const struct node *node = pm->nodes; node < pm->nodes + pm->n_nodes; node++)
		if (node->is_up) {
			led = larger(led, node->led);
			written = larger(written, node->load);
			all_written += node->load;
		}
	if (is_above(pm, we->hottest->weight, share))
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "hot-partition",
			"Partition %s-%d alone gets %s/s, but a broker's share is %s/s. No move "
			"can split it. Spread its keys, or add partitions.",
			we->hottest->tp->name, we->hottest->pt->id,
			UNITS_BYTES(we->hottest->weight), UNITS_BYTES(share));
	else if (is_above(pm, led, share) || is_above(pm, written, all_written / n_up))
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "not-balanced",
			"kafops found no plan that brings the traffic of all brokers within %g %% "
			"of the mean. Busy partitions, rack spread, full disks or your limits "
			"prevent a closer balance.",
			pm->tolerance / 10.0);
}

void goal_balance_traffic(struct goal_context *gc)
{
	dur_ms measured = rates_sample_time(gc->cl);
	int n_up = 0;

	for (int i = 0; i < gc->pm.n_nodes; i++)
		n_up += gc->pm.nodes[i].is_up;
	if (n_up == 0 || !has_sample(gc, measured))
		return;
	struct weighing we = weigh(gc);

	if (we.n_unknown > 0)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "left-out",
			"The plan leaves out %s whose traffic is unknown. Their leaders have "
			"changed or haven't answered. Plan again when the cluster is healthy.",
			str_counted(gc->plan->ar, we.n_unknown, "partition"));
	if (we.total / n_up < IDLE_RATE) {
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "no-traffic",
			"The cluster has no traffic to balance: producers wrote %s/s during %s. "
			"Plan again while they write, or balance by size.",
			UNITS_BYTES(we.total), UNITS_DUR(measured + 500));
		return;
	}
	if (we.displaced > we.total / n_up / 20)
		plan_report(gc->plan, NULL, SEVERITY_WARNING, "not-preferred",
			"%s/s go to partitions whose preferred leader doesn't lead. The plan "
			"assumes the preferred leaders. Elect them first (kafops elect).",
			UNITS_BYTES(we.displaced));
	balance_traffic(&gc->pm);
	report_result(gc, &we, n_up);
}
