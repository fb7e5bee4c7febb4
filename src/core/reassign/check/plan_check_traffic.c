/* SPDX-License-Identifier: Apache-2.0 */
/* The rules about traffic: the busiest broker, the timetable, and the groups to give way to. */
#include "base/str.h"
#include "core/groups/readers.h"
#include "core/throttles/lag_limit.h"
#include "core/throttles/throttle_advice.h"
#include "plan_check_impl.h"

enum { BUSIER_PERCENT = 5, BUSIER_RATE = 16 << 10 };

static bool check_busiest(struct report *rp, const struct plan_check *ck, enum broker_rate kind)
{
	const struct cluster *cl = ck->fa->cl;
	struct forecast_rate most = { 0 };
	int32_t busiest = BROKER_NONE;

	for (size_t i = 0; i < cl->n_brokers; i++) {
		struct forecast_rate rate = loads_rate(ck->loads, cl->brokers[i]->id, kind);

		most.now = rate.now > most.now ? rate.now : most.now;
		if (rate.final > most.final) {
			most.final = rate.final;
			busiest = cl->brokers[i]->id;
		}
	}
	if (most.final - most.now <= BUSIER_RATE ||
		most.final - most.now <= most.now / 100 * BUSIER_PERCENT)
		return false;
	REPORT(rp, KIND_BUSIER, busiest, NULL,
		"Broker %d will %s %s/s. That is more than the %s/s of the busiest broker now.",
		busiest, kind == RATE_LED ? "lead" : "write", UNITS_BYTES(most.final),
		UNITS_BYTES(most.now));
	return true;
}

static void check_timetable(struct report *rp, const struct plan_check *ck)
{
	struct timetable tt = plan_timetable(&ck->fa->settings, (wall_ms){ 0 });

	if (timetable_unused_text(&tt, ck->scratch))
		REPORT(rp, KIND_HOURS_UNUSED, BROKER_NONE, NULL, "%s",
			timetable_unused_text(&tt, rp->ar));
	REPORT(rp, KIND_NEEDS_DRIVER, BROKER_NONE, NULL,
		"The throttle changes only while kafops drives the run. After an interrupt, "
		"it is at most %s. If kafops is killed, the rate of that moment stays.",
		throttle_rate_text(timetable_lowest(&tt), rp->ar));
}

/* The groups with one verdict. */
struct verdict_count {
	const struct consumer_group *example;
	dur_ms behind;
	size_t n;
};

static const char *others_text(struct report *rp, struct verdict_count count)
{
	return count.n > 1 ? arena_printf(rp->ar, " (and %zu more)", count.n - 1) : "";
}

static void check_groups(struct report *rp, const struct traffic *tr, const struct lag_limit *limit)
{
	struct verdict_count by[LAG_BEHIND + 1] = { 0 };
	const char *gap = tr->n_rounds ? traffic_why_incomplete(tr) : "not queried yet";
	const struct consumer_group *gr;
	bool has_match = false;

	for (size_t at = 0; (gr = lag_limit_next(limit, tr, &at)); has_match = true) {
		struct judged_lag lag = lag_limit_judge(limit, tr, gr);
		struct verdict_count *count = &by[lag.verdict];

		if (count->n++ == 0 || lag.behind > count->behind)
			*count = (struct verdict_count){ gr, lag.behind, count->n };
	}
	if (by[LAG_BEHIND].n > 0)
		REPORT(rp, KIND_GROUP_BEHIND, BROKER_NONE, NULL,
			"Group %s%s is %s behind already. Unless it catches up, the run waits "
			"for %s and then ignores it.",
			by[LAG_BEHIND].example->name, others_text(rp, by[LAG_BEHIND]),
			UNITS_DUR(by[LAG_BEHIND].behind), UNITS_DUR(LAG_PATIENCE_MS));
	if (by[LAG_UNKNOWN].n > 0)
		REPORT(rp, KIND_LAG_UNKNOWN, BROKER_NONE, NULL,
			"The lag of group %s%s is unknown: %s. The run gives way only to a known "
			"lag.",
			by[LAG_UNKNOWN].example->name, others_text(rp, by[LAG_UNKNOWN]),
			lag_failure(tr, by[LAG_UNKNOWN].example));
	if (!has_match && gap)
		REPORT(rp, KIND_LAG_UNKNOWN, BROKER_NONE, NULL,
			"The groups to give way to are unknown: %s.", gap);
	else if (!has_match)
		REPORT(rp, KIND_NO_GROUP, BROKER_NONE, NULL,
			"No group matches %.*s, so the run gives way to none. The pattern is a "
			"regular expression for the whole name.",
			limit->n_bytes, limit->text);
}

void check_traffic_rules(struct report *rp, const struct plan_check *ck)
{
	struct lag_limit limit;

	if (ck->measured > 0 && !check_busiest(rp, ck, RATE_LED))
		check_busiest(rp, ck, RATE_WRITTEN);
	if (!plan_is_paced(&ck->fa->settings) || !ck->by_mark[MARK_ADDS])
		return;
	const char *reading = lag_limit_reading(ck->fa->settings.give_way, ck->scratch);

	if (reading)
		REPORT(rp, KIND_LAG_IS_TIME, BROKER_NONE, NULL, "%s", reading);
	check_timetable(rp, ck);
	if (lag_limit_read(&limit, ck->fa->settings.give_way, NULL) && limit.groups)
		check_groups(rp, ck->fa->cl->traffic, &limit);
	lag_limit_fini(&limit);
}
