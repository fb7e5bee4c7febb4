/* SPDX-License-Identifier: Apache-2.0 */
/* Checks an entry against the min ISR that is in force during its move and afterwards. */
#include "base/mem.h"
#include "base/str.h"
#include "core/cluster/health.h"
#include "core/cluster/tool_command.h"
#include "core/reassign/plan_outage.h"
#include "plan_check_impl.h"

enum { COPY_SECONDS_MAX = INT32_MAX };

/* The leader sends all copies of the partition under one throttle. */
static const char *duration_text(const struct entry_diff *df, struct arena *ar)
{
	const struct plan_settings *settings = &df->ck->fa->settings;
	int64_t bytes = plan_partition_bytes(df->cl, df->tp, df->pt);

	if (bytes < 0)
		return "for the whole copy";
	if (settings->throttle <= 0 && settings->within > 0)
		return arena_printf(ar, "for up to %s", UNITS_LIMIT(settings->within));
	if (settings->throttle <= 0)
		return arena_printf(ar, "for the whole copy of %s", UNITS_BYTES(bytes));
	int64_t rate = settings->throttle / df->n_added;
	double seconds = (double)bytes / (double)(rate > THROTTLE_FLOOR ? rate : THROTTLE_FLOOR);
	dur_ms time = (dur_ms)(seconds < COPY_SECONDS_MAX ? seconds : COPY_SECONDS_MAX) * 1000;

	return arena_printf(ar, "for %s%s",
		seconds < QUOTA_WINDOW_SECONDS ? "some seconds"
					       : arena_printf(ar, "about %s", UNITS_DUR(time)),
		df->ck->by_mark[MARK_ADDS] > 1 ? ", or longer next to other copies" : "");
}

static void check_during_move(struct report *rp, const struct entry_diff *df)
{
	const struct partition *pt = df->pt;

	if (!report_harm(rp, df, KIND_OUTAGE, df->tp->name))
		return;
	report_text(rp, BROKER_NONE, "stops clients",
		"%s move stops %s %s. It raises the min ISR in force from %d to %d before a new "
		"replica is in sync.",
		kafka_caps_min_isr(df->cl, pt->leader) == KNOW_PRESENT
			? "The"
			: "If this is Kafka 3.7 or later, the",
		kafka_stopped_clients(df->cl, pt->leader), duration_text(df, rp->ar), pt->n_isr,
		cluster_min_isr_in_force(df->cl, df->tp, pt->leader, pt->n_replicas + df->n_added));
}

/* Brokers may differ in min.insync.replicas, so a new leader alone can make a list too short. */
static void check_after_move(struct report *rp, const struct entry_diff *df)
{
	int n = df->entry->n_replicas;
	int32_t leader = df->entry->replicas[0];
	int now = cluster_min_isr_in_force(df->cl, df->tp, df->pt->leader, df->n_present);
	bool is_capped = kafka_caps_min_isr(df->cl, leader) == KNOW_PRESENT;
	bool is_worse = n < df->n_present || (!is_capped && now >= 0 && df->n_present >= now);

	if ((!is_worse && (is_capped || df->change != PLAN_MOVE)) ||
		!report_found(rp, is_worse ? KIND_BELOW_MIN_ISR : KIND_STAYS_BELOW_MIN_ISR))
		return;
	report_text(rp, BROKER_NONE, arena_printf(rp->ar, "min ISR is %d", df->min_isr),
		"The list has %s, but min.insync.replicas is %d. %s %s. Add replicas or lower the "
		"setting.",
		str_counted(rp->ar, (size_t)n, "replica"), df->min_isr,
		is_worse ? "The plan" : "The partition has too few already, which",
		is_capped ? "silently gives producers with acks=all fewer copies"
			  : "stops producers with acks=all");
}

void check_min_isr(struct report *rp, const struct entry_diff *df)
{
	if (df->stops)
		check_during_move(rp, df);
	if (df->entry->n_replicas < df->min_isr)
		check_after_move(rp, df);
}

bool is_close_to_outage(const struct entry_diff *df)
{
	return df->n_added > 0 && df->min_isr == df->n_present &&
		kafka_caps_min_isr(df->cl, df->pt->leader) == KNOW_PRESENT &&
		harm_stops(HARM_OUTAGE, df->tp->name, &df->ck->consent);
}

/* A negative value removes the override. */
static const char *config_command(
	const struct cluster *cl, const char *topic, int32_t min_isr, struct arena *ar)
{
	return tool_config_command(cl, topic,
		min_isr < 0 ? "--delete-config min.insync.replicas"
			    : arena_printf(ar, "--add-config min.insync.replicas=%d", min_isr),
		ar);
}

/* Advances `at` to the next topic. 0: the plan stops no partition of this topic. */
static int32_t shortest_stopped_list(const struct plan_check *ck, size_t *at)
{
	const struct topic_sums *topic = ck->rows[*at]->topic;
	int32_t shortest = 0;

	for (; *at < ck->n_rows && ck->rows[*at]->topic == topic; ++*at) {
		const struct check_row *row = ck->rows[*at];

		if ((row->marks & 1 << MARK_STOPS) && (!shortest || row->n_present < shortest))
			shortest = row->n_present;
	}
	return shortest;
}

struct plan_outages plan_outages_of(const struct plan_check *ck, struct arena *ar)
{
	const struct cluster *cl = ck->fa->cl;
	struct plan_outages all = { 0 };

	if (plan_stopped_partitions(ck) == 0)
		return all;
	all.v = arena_alloc(ar, ck->n_topics * sizeof(*all.v));
	for (size_t at = 0; at < ck->n_rows;) {
		const struct topic *tp = cluster_topic_find(cl, ck->plan->v[at].topic);
		int32_t shortest = shortest_stopped_list(ck, &at);

		if (!tp || shortest == 0)
			continue;
		all.v[all.n] = (struct plan_outage){ arena_strdup(ar, tp->name),
			config_command(cl, tp->name, shortest, ar),
			config_command(cl, tp->name, tp->min_isr, ar),
			!harm_stops(HARM_OUTAGE, tp->name, &ck->consent) };
		if (kafka_pins_min_isr(cl, tp))
			all.v[all.n].lower = all.v[all.n].restore = NULL;
		all.n++;
	}
	return all;
}

size_t plan_stopped_partitions(const struct plan_check *ck)
{
	return ck->by_mark[MARK_STOPS];
}
