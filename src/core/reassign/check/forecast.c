/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Forecasts bytes, disk use and time from the rows of a check. Each copy passes several lanes: a
 * lane is the traffic of one broker that shares one rate. The slowest lane decides the time.
 */
#include "core/reassign/forecast.h"

#include <string.h>

#include "base/mem.h"
#include "base/str.h"
#include "core/configs/retention.h"
#include "core/rates/rates.h"
#include "core/run/small.h"
#include "core/throttles/throttle.h"
#include "plan_check_impl.h"

enum {
	BURST_SECONDS = QUOTA_WINDOW_SECONDS, /* how early or late a throttled copy can end */
	SLACK_PERCENT = 20,   /* Kafka reaches about 90 % of a rate, and no lane is always busy */
	WARM_UP_SECONDS = 10, /* a run of many partitions begins with small batches */
	LISTED_WEIGHT = 2 /* under the list "*", a small partition takes so many times as long */
};
/* With bursts and a fast controller, a slot of --parallel needs only this share of its time. */
enum { SLOTS_LEAST_PERCENT = 60 };
#define RATE_MAX (INT64_C(1) << 50)

/* A copy also passes a listed lane if its topic's present throttle list names the replica. */
enum { LANE_IN, LANE_OUT, LANE_LISTED_IN, LANE_LISTED_OUT, LANE_DIRS, LANES };

static const enum throttle_setting lane_settings[LANES] = {
	[LANE_LISTED_IN] = THROTTLE_FOLLOWER_RATE,
	[LANE_LISTED_OUT] = THROTTLE_LEADER_RATE,
	[LANE_DIRS] = THROTTLE_DIR_RATE,
};

/* Rates are bytes per second. */
struct lane {
	bool is_used;
	int64_t bytes;          /* -1: unknown */
	double writes, busiest; /* to all partitions being copied, and to the busiest one */
	double charged;         /* writes to in-sync followers that count against the rate */
	int64_t set_rate;       /* in the broker's config now; -1: none */
};

struct copy_traffic {
	struct lane lanes[LANES];
	int64_t measured;  /* the highest copy rate; -1: none */
	bool may_send;     /* more than its lanes show */
	bool has_unlisted; /* it receives a copy that no present throttle limits */
};

/* `traffic` and the forecast's brokers are in the order of the cluster's brokers. Both have one
 * more element, which takes what belongs to no broker. */
struct work {
	const struct plan_check *ck;
	const struct cluster *cl;
	struct forecast fc;
	struct copy_traffic *traffic;
	struct throttle_list leaders, followers; /* of the topic being added */
	int64_t n_partitions;                    /* that get a new replica, with their weights */
	int64_t small_under;     /* the throttle that decides which leaders move early */
	bool has_early_election; /* at least one leader moves early */
	uint32_t *n_tiered;      /* copies, by leader and then by target; NULL: none */
	uint32_t most_tiered;    /* the highest of those counts */
};

static double larger(double a, double b)
{
	return a > b ? a : b;
}

static int64_t whole(double value)
{
	return value < (double)RATE_MAX ? (int64_t)value : RATE_MAX;
}

static struct copy_traffic *traffic_of(const struct work *wk, int32_t broker)
{
	return &wk->traffic[plan_broker_index(wk->cl, broker)];
}

int64_t configured_rate(
	const struct cluster *cl, const struct broker *br, enum throttle_setting setting)
{
	const char *key = throttle_setting_name(setting);
	const char *value = kafka_config_find(&br->config, key);
	int64_t rate;

	if (!value && broker_obeys_default_rate(br) == KNOW_PRESENT)
		value = kafka_config_find(&cl->default_config, key);
	return value && str_to_i64(value, 0, RATE_MAX, &rate) ? rate : -1;
}

static void add_dirs(struct forecast_broker *out, const struct plan_check *ck,
	const struct broker *br, struct arena *ar)
{
	struct dir_use *uses = loads_use(ck->loads, ck->fa, br);

	out->n_dirs = br->disks->n_dirs;
	out->dirs = arena_alloc(ar, out->n_dirs * sizeof(*out->dirs));
	for (size_t d = 0; d < out->n_dirs; d++) {
		const struct disk_dir *dir = &br->disks->dirs[d];
		bool is_known = !dir->error && !uses[d].has_unsized;

		out->dirs[d] = (struct forecast_dir){
			.path = arena_strdup(ar, dir->path),
			.now = dir->error ? -1 : uses[d].volume.used,
			.peak = is_known ? uses[d].peak : -1,
			.final = is_known ? uses[d].final : -1,
			.total = uses[d].volume.total,
			.logs = dir->error ? -1 : dir->size_bytes,
			.final_logs = is_known ? uses[d].final_logs : -1,
		};
	}
	mem_free(&uses);
}

static void add_loads(struct forecast_broker *out, const struct plan_check *ck,
	const struct broker *br, struct arena *ar)
{
	size_t n_added = loads_count(ck->loads, br->id, STEP_ADD);
	size_t n_removed = loads_count(ck->loads, br->id, STEP_REMOVE);

	out->id = br->id;
	out->replicas_now = br->replicas;
	out->replicas_final = (uint32_t)loads_final_replicas(ck->loads, br);
	for (enum layout_side side = 0; side < LAYOUT_SIDES; side++) {
		struct layout_load load = layout_load_of(ck->layout, br->id, side);

		out->bytes[side] = load.bytes;
		out->led_bytes[side] = load.led_bytes;
	}
	out->is_affected = n_added || n_removed || loads_count(ck->loads, br->id, STEP_DIR_IN);
	for (enum broker_rate kind = 0; kind < BROKER_RATES; kind++)
		out->rates[kind] = ck->measured > 0 ? loads_rate(ck->loads, br->id, kind)
						    : (struct forecast_rate){ -1, -1 };
	if (br->disks && br->disks->n_dirs > 0)
		add_dirs(out, ck, br, ar);
}

static void add_broker(struct work *wk, size_t at)
{
	const struct broker *br = wk->cl->brokers[at];

	wk->traffic[at].measured = broker_copy_speed(br);
	for (int lane = 0; lane < LANES; lane++)
		wk->traffic[at].lanes[lane].set_rate =
			lane > LANE_OUT ? configured_rate(wk->cl, br, lane_settings[lane]) : -1;
}

/* `nth` counts the copies of this partition in the lane, from 1. */
static void add_copy(struct lane *lane, const struct log_step *step, double writes, int nth)
{
	lane->is_used = true;
	lane->bytes =
		lane->bytes < 0 || step->bytes < 0 ? -1 : disk_bytes_plus(lane->bytes, step->bytes);
	lane->writes += writes;
	lane->busiest = larger(lane->busiest, writes * nth);
}

static int32_t sender_of(
	const struct work *wk, const struct partition *pt, const struct check_row *row)
{
	return row_elects_early(wk->ck, row, wk->small_under) ? row->leader_then : pt->leader;
}

static void add_copies(
	struct work *wk, const struct partition *pt, const struct check_row *row, double writes)
{
	int32_t sender = sender_of(wk, pt, row);
	struct lane *from = traffic_of(wk, sender)->lanes;
	bool is_out_listed = from[LANE_LISTED_OUT].set_rate >= 0 &&
		throttle_list_has(&wk->leaders, pt->id, sender);
	bool waits_for_polls = wk->followers.is_all && behaviour_of(wk->cl)->is_polled;
	int nth = 0;

	for (const struct log_step *step = row->steps; step < row->steps + row->n_steps; step++) {
		struct copy_traffic *to = traffic_of(wk, step->broker);

		if (step->type == STEP_DIR_IN)
			add_copy(&to->lanes[LANE_DIRS], step, writes, 1);
		if (step->type != STEP_ADD)
			continue;
		add_copy(&to->lanes[LANE_IN], step, writes, 1);
		add_copy(&from[LANE_OUT], step, writes, ++nth);
		if (is_out_listed)
			add_copy(&from[LANE_LISTED_OUT], step, writes, nth);
		if (to->lanes[LANE_LISTED_IN].set_rate >= 0 &&
			throttle_list_has(&wk->followers, pt->id, step->broker))
			add_copy(&to->lanes[LANE_LISTED_IN], step, writes, 1);
		else if (!is_out_listed)
			to->has_unlisted = true;
	}
	wk->has_early_election |= sender != pt->leader;
	if (nth > 0)
		wk->n_partitions += waits_for_polls ? LISTED_WEIGHT : 1;
	/* Without a leader, any replica may become the source. */
	for (size_t i = 0; nth > 0 && pt->leader < 0 && i < pt->n_replicas; i++)
		traffic_of(wk, pt->ids[i])->may_send = true;
}

static void count_tiered(struct work *wk, const struct partition *pt, const struct check_row *row)
{
	size_t n = wk->cl->n_brokers + 1;

	if (!wk->n_tiered)
		wk->n_tiered = mem_array(n, n * sizeof(*wk->n_tiered));
	uint32_t *by_target = &wk->n_tiered[plan_broker_index(wk->cl, pt->leader) * n];

	for (const struct log_step *step = row->steps; step < row->steps + row->n_steps; step++) {
		uint32_t *count = &by_target[plan_broker_index(wk->cl, step->broker)];

		*count += step->type == STEP_ADD;
		if (*count > wk->most_tiered)
			wk->most_tiered = *count;
	}
}

/* Kafka doesn't delay a listed replica that is in sync, but its bytes count against the rate. */
static void charge_followers(struct work *wk, const struct partition *pt, double writes)
{
	for (size_t i = 0; i < pt->n_isr; i++) {
		if (pt->isr[i] == pt->leader)
			continue;
		if (throttle_list_has(&wk->leaders, pt->id, pt->leader))
			traffic_of(wk, pt->leader)->lanes[LANE_LISTED_OUT].charged += writes;
		if (throttle_list_has(&wk->followers, pt->id, pt->isr[i])) {
			struct lane *lanes = traffic_of(wk, pt->isr[i])->lanes;

			lanes[LANE_IN].charged += writes;
			lanes[LANE_LISTED_IN].charged += writes;
		}
	}
}

/* Returns false if the brokers fail on the list, and so apply neither it nor a later one. */
static bool read_list(
	const struct topic *tp, enum throttle_setting setting, struct throttle_list *out)
{
	if (throttle_list_fails_on(
		    kafka_config_find(&tp->config, throttle_setting_name(setting)), BROKER_NONE))
		return false;
	throttle_list_of(tp, setting, out);
	return true;
}

static void add_topic(struct work *wk, const struct topic *tp)
{
	const struct plan *plan = wk->ck->plan;
	size_t at = plan_place(plan, tp->name, 0), end = plan_place(plan, tp->name, INT32_MAX);

	if (read_list(tp, THROTTLE_LEADER_LIST, &wk->leaders))
		read_list(tp, THROTTLE_FOLLOWER_LIST, &wk->followers);
	bool has_list =
		wk->leaders.is_all || wk->followers.is_all || wk->leaders.n + wk->followers.n > 0;
	bool may_be_tiered = at < end && topic_remote_data(wk->cl, tp) != KNOW_ABSENT;

	for (size_t p = 0; p < tp->n_parts; p++) {
		const struct partition *pt = &tp->parts[p];

		while (at < end && plan->v[at].partition < pt->id)
			at++;
		bool is_planned =
			at < end && plan->v[at].partition == pt->id && wk->ck->rows[at]->n_target;

		if (!is_planned && !has_list)
			continue;
		double writes = rate_of_bytes(wk->cl, tp, pt, WINDOW_QUOTA).per_s;

		if (is_planned) {
			const struct check_row *row = wk->ck->rows[at];

			add_copies(wk, pt, row, larger(writes, 0));
			if (may_be_tiered)
				count_tiered(wk, pt, row);
			if (writes < 0 && (row->marks & (1 << MARK_ADDS | 1 << MARK_CHANGES_DIR)))
				wk->fc.knows_writes = false;
		}
		if (writes > 0)
			charge_followers(wk, pt, writes);
	}
	throttle_list_fini(&wk->leaders);
	throttle_list_fini(&wk->followers);
}

static void count_traffic(struct work *wk, int64_t small_under)
{
	const struct cluster *cl = wk->cl;

	memset(wk->traffic, 0, (cl->n_brokers + 1) * sizeof(*wk->traffic));
	mem_free(&wk->n_tiered);
	wk->n_partitions = 0;
	wk->has_early_election = false;
	wk->small_under = small_under;
	for (size_t at = 0; at < cl->n_brokers; at++)
		add_broker(wk, at);
	for (size_t i = 0; i < cl->n_topics; i++)
		add_topic(wk, cl->topics[i]);
}

/* The plan's own rate for a lane, or 0. It replaces the broker's rate for followers or log dirs. */
static int64_t own_rate(const struct work *wk, int lane, int64_t throttle)
{
	if (lane == LANE_DIRS)
		return wk->ck->fa->settings.dir_throttle;
	return lane == LANE_LISTED_OUT ? 0 : throttle;
}

struct time_range {
	double min, max; /* seconds */
};

/* Returns false if a copy can't catch up at this rate. */
static bool extend_span(struct time_range *span, const struct lane *lane, double rate)
{
	double writes = larger(lane->busiest, rate / WRITES_SHARE);

	if (rate <= lane->busiest)
		return false;
	if (lane->writes < writes)
		writes = lane->writes;
	span->min = larger(span->min, (double)lane->bytes / rate);
	span->max = larger(span->max, (double)lane->bytes / (rate - writes));
	return true;
}

struct timing {
	struct time_range copies, dir_moves;
	bool has_unknown_rate;
	bool never;
	struct forecast_limit limit; /* with `never`: the worst; else the lowest that is set */
	int64_t lowest_rate, rate_at_once;
	struct bottleneck bottleneck;
};

/* A run sends a broker only as many partitions as its rate allows, but at least one. */
static double real_rate(int lane, int64_t rate)
{
	return lane == LANE_DIRS ? (double)rate : larger((double)rate, THROTTLE_FLOOR);
}

static void consider_lane(
	struct timing *tm, const struct lane *lane, int type, struct forecast_limit limit)
{
	static const enum bottleneck_kind kinds[LANES] = {
		[LANE_IN] = BOTTLENECK_TARGET,
		[LANE_OUT] = BOTTLENECK_SENDER,
		[LANE_LISTED_IN] = BOTTLENECK_TARGET,
		[LANE_LISTED_OUT] = BOTTLENECK_SENDER,
		[LANE_DIRS] = BOTTLENECK_DIRS,
	};

	if (limit.rate > 0)
		bottleneck_consider(&tm->bottleneck,
			(struct bottleneck){ .kind = kinds[type],
				.broker = limit.broker,
				.amount = lane->bytes,
				.seconds = (double)lane->bytes / real_rate(type, limit.rate) });
}

static void time_lane(
	struct timing *tm, const struct work *wk, size_t at, int type, int64_t throttle)
{
	const struct copy_traffic *traffic = &wk->traffic[at];
	const struct lane *lane = &traffic->lanes[type];
	struct time_range *span = type == LANE_DIRS ? &tm->dir_moves : &tm->copies;
	int64_t own = own_rate(wk, type, throttle),
		needed = whole(lane->charged + lane->busiest) + 1;
	struct forecast_limit limit = { wk->cl->brokers[at]->id, own > 0 ? own : lane->set_rate,
		own > 0 ? NULL : throttle_setting_name(lane_settings[type]) };

	if (type <= LANE_OUT)
		tm->rate_at_once =
			whole(larger((double)tm->rate_at_once, lane->charged + lane->writes));
	consider_lane(tm, lane, type, limit);
	if (limit.rate < 0) {
		if (type == LANE_DIRS ||
			(type == LANE_IN && traffic->has_unlisted &&
				!extend_span(span, lane, (double)traffic->measured)))
			tm->has_unknown_rate = true;
	} else if (!extend_span(span, lane, real_rate(type, limit.rate) - lane->charged)) {
		if (needed > tm->lowest_rate) {
			tm->lowest_rate = needed;
			tm->limit = limit;
		}
		tm->never = true;
	} else if (!tm->never && limit.setting &&
		(!tm->limit.setting || limit.rate < tm->limit.rate)) {
		tm->limit = limit;
	}
}

static struct timing timing_at(const struct work *wk, int64_t throttle)
{
	/* A copy without a leader waits for one. */
	struct timing tm = { .lowest_rate = -1,
		.has_unknown_rate = wk->traffic[wk->cl->n_brokers].lanes[LANE_OUT].is_used };

	for (size_t at = 0; at < wk->cl->n_brokers; at++)
		for (int type = 0; type < LANES; type++)
			if (wk->traffic[at].lanes[type].is_used)
				time_lane(&tm, wk, at, type, throttle);
	return tm;
}

/* `speeds` are parts of the whole per second. Never 0, which means that nothing is copied. */
static double seconds_by(const struct timetable *tt, wall_ms from, const double *speeds)
{
	dur_ms time = timetable_time(tt, from, speeds, 1000);

	return (double)(time ? time : 1) / 1000;
}

/* Each row of the timetable does its part of the copies. A row that is too slow does none. */
static struct timing timing_by_timetable(const struct work *wk)
{
	struct timetable tt = plan_timetable(&wk->ck->fa->settings, wk->ck->fa->now);
	double fast[TIMETABLE_ROWS + 1] = { 0 }, slow[TIMETABLE_ROWS + 1] = { 0 };
	struct timing tm = timing_at(wk, timetable_lowest(&tt));
	bool has_slow_row = tm.never;

	for (size_t i = 0; i <= tt.n; i++) {
		struct timing row = timing_at(wk, tt.rows[i].rate);

		if (row.never || row.copies.min <= 0 || !(timetable_used(&tt) >> i & 1))
			continue;
		tm = tm.never ? row : tm;
		fast[i] = 1 / row.copies.min;
		slow[i] = 1 / row.copies.max;
	}
	if (!tm.never && tm.copies.min > 0)
		tm.copies = (struct time_range){ seconds_by(&tt, wk->ck->fa->now, fast),
			seconds_by(&tt, wk->ck->fa->now, slow) };
	tm.has_unknown_rate |= has_slow_row || tm.copies.max < 0;
	return tm;
}

static double with_slack(double seconds)
{
	return seconds > 0 ? seconds * (100 + SLACK_PERCENT) / 100 + BURST_SECONDS : 0;
}

/* How long large copies hold each slot of --parallel. Small copies run at full speed. */
static double slot_seconds_of_copies(const struct work *wk, int64_t throttle)
{
	uint32_t n_slots = wk->ck->fa->settings.parallel;
	double rate = real_rate(LANE_IN, throttle), sum = 0;

	if (n_slots == 0)
		return 0;
	for (size_t i = 0; i < wk->ck->plan->n; i++) {
		const struct check_row *row = wk->ck->rows[i];
		double seconds = 0;

		for (size_t j = 0; j < row->n_steps; j++)
			if (row->steps[j].type == STEP_ADD)
				seconds += (double)row->steps[j].bytes / rate;
		if (seconds > SMALL_COPY_SECONDS)
			sum += seconds;
	}
	return sum / n_slots;
}

/* How long partitions hold each slot before and after their copies. */
static double slot_seconds_of_moves(const struct work *wk)
{
	uint32_t n_slots = wk->ck->fa->settings.parallel;

	if (n_slots == 0)
		return 0;
	return (double)wk->n_partitions * ONE_MOVE_MOST_MS / 1000 / n_slots;
}

/* If all brokers send and receive, they wait for each other. The last copies can miss a burst. */
static int64_t early_election_seconds(const struct work *wk)
{
	return wk->has_early_election ? BURST_SECONDS : 0;
}

/* Whether the lanes that the throttle limits finish in time. */
static bool is_fast_enough(const struct work *wk, int64_t throttle, double seconds)
{
	struct time_range span = { 0 };

	for (size_t at = 0; at < wk->cl->n_brokers; at++)
		for (int type = LANE_IN; type <= LANE_OUT; type++) {
			const struct lane *lane = &wk->traffic[at].lanes[type];

			if (lane->is_used &&
				!extend_span(&span, lane, (double)throttle - lane->charged))
				return false;
		}
	return span.max <= seconds && slot_seconds_of_copies(wk, throttle) <= seconds;
}

/* If the margins and the moves between log dirs leave too little, the copies get half the time. */
static int64_t throttle_within(const struct work *wk, dur_ms within)
{
	double given = (double)within / 1000;
	double margin = (double)(BURST_SECONDS + early_election_seconds(wk));
	double left = (given - margin) * 100 / (100 + SLACK_PERCENT) -
		timing_at(wk, 0).dir_moves.max - slot_seconds_of_moves(wk);
	int64_t low = THROTTLE_FLOOR, high = RATE_MAX;

	while (low < high) {
		int64_t middle = low + (high - low) / 2;

		if (is_fast_enough(wk, middle, left >= given / 10 ? left : given / 2))
			high = middle;
		else
			low = middle + 1;
	}
	return low;
}

/* Half of the slowest target's highest rate, unless the copies couldn't catch up with that. */
static int64_t throttle_by_measure(const struct work *wk)
{
	int64_t slowest = RATE_MAX;

	for (size_t at = 0; at < wk->cl->n_brokers; at++) {
		const struct copy_traffic *traffic = &wk->traffic[at];

		if (traffic->lanes[LANE_IN].is_used && traffic->measured > 0 &&
			traffic->measured < slowest)
			slowest = traffic->measured;
	}
	if (slowest == RATE_MAX || slowest / 2 < THROTTLE_FLOOR ||
		!is_fast_enough(wk, slowest / 2, (double)RATE_MAX))
		return -1;
	return slowest / 2;
}

static void choose_throttle(struct work *wk)
{
	const struct plan_settings *settings = &wk->ck->fa->settings;
	struct forecast *fc = &wk->fc;

	fc->proposed_throttle = throttle_by_measure(wk);
	if (settings->within > 0 && fc->bytes >= 0 && wk->ck->by_mark[MARK_ADDS]) {
		fc->throttle = throttle_within(wk, settings->within);
		if (fc->proposed_throttle < 0 || fc->throttle < fc->proposed_throttle)
			fc->proposed_throttle = fc->throttle;
	}
	if (settings->throttle > 0)
		fc->throttle = settings->throttle;
}

/*
 * For --within, the throttle and the senders depend on each other. The first count has no early
 * election, which gives the highest throttle. A partition that is large under that throttle is
 * large under a lower throttle too.
 */
static void count_and_choose(struct work *wk)
{
	const struct plan_settings *settings = &wk->ck->fa->settings;

	if (settings->within <= 0 || settings->throttle > 0 ||
		!wk->ck->by_mark[MARK_ELECTS_EARLY]) {
		count_traffic(wk, settings->throttle);
		choose_throttle(wk);
		return;
	}
	count_traffic(wk, RATE_MAX);
	for (int i = 0; i < 2; i++) {
		choose_throttle(wk);
		count_traffic(wk, wk->fc.throttle);
	}
}

static void set_times(struct forecast *fc, const struct timing *tm)
{
	double least = larger(tm->copies.min, tm->dir_moves.min);

	fc->never = tm->never;
	fc->limit = tm->limit;
	fc->bottleneck = tm->bottleneck;
	fc->lowest_rate = tm->lowest_rate;
	fc->rate_at_once = fc->knows_writes ? tm->rate_at_once : -1;
	fc->seconds_min = fc->seconds_max =
		fc->bytes == 0 && !tm->never && !fc->is_blocked ? 0 : -1;
	if (tm->never || fc->is_blocked || fc->bytes <= 0 || least <= 0)
		return;
	fc->seconds_min = whole(larger(least - BURST_SECONDS, 0));
	/* A replica changes its log dir after its partition has moved. */
	if (!tm->has_unknown_rate)
		fc->seconds_max = whole(with_slack(tm->copies.max + tm->dir_moves.max));
}

/* Small partitions move while large ones copy, unless those need all of a low throttle. */
static void allow_for_partitions(struct forecast *fc, const struct cluster *cl, int64_t n)
{
	int64_t least = n / partitions_per_second(cl) / 2;
	int64_t most = n / partitions_per_second(cl) + BURST_SECONDS;

	if (fc->throttle <= 0 || fc->seconds_max < 0 || n == 0)
		return;
	bottleneck_consider(&fc->bottleneck,
		(struct bottleneck){ .kind = BOTTLENECK_CONTROLLER,
			.amount = n,
			.seconds = (double)n / partitions_per_second(cl) });
	if (fc->throttle - fc->throttle / 10 < (int64_t)WRITES_SHARE * THROTTLE_FLOOR)
		fc->seconds_max += n / partitions_per_second(cl);
	if (n > RUN_PARALLEL)
		most += WARM_UP_SECONDS;
	if (least > fc->seconds_min)
		fc->seconds_min = least;
	if (most > fc->seconds_max)
		fc->seconds_max = most;
}

/* Tiered partitions take turns, also without a throttle. */
static void allow_for_tiered(struct forecast *fc, int64_t most_tiered)
{
	int64_t n_turns = (most_tiered + TIERED_AT_ONCE - 1) / TIERED_AT_ONCE;
	int64_t least = n_turns * TIERED_LEAST_MS / 1000;

	if (n_turns < 2 || fc->never || fc->is_blocked)
		return;
	if (least > fc->seconds_min)
		fc->seconds_min = least;
	if (fc->seconds_max >= 0)
		fc->seconds_max += n_turns * TIERED_MOST_MS / 1000;
}

/* With --parallel, the partitions share that many slots, and the large ones go first. */
static void allow_for_slots(struct work *wk)
{
	struct forecast *fc = &wk->fc;

	if (wk->ck->fa->settings.parallel == 0 || fc->throttle <= 0 || fc->seconds_max < 0)
		return;
	double copies = fc->timetable ? 0 : slot_seconds_of_copies(wk, fc->throttle);
	double moves = slot_seconds_of_moves(wk);
	double least = (copies + moves) * SLOTS_LEAST_PERCENT / 100;
	double most = with_slack(copies + moves);

	bottleneck_consider(&fc->bottleneck,
		(struct bottleneck){ .kind = BOTTLENECK_PARALLEL,
			.amount = wk->ck->fa->settings.parallel,
			.seconds = copies + moves });
	fc->seconds_min = whole(larger(least, (double)fc->seconds_min));
	fc->seconds_max = whole(larger(most, (double)fc->seconds_max + moves));
}

/* If errors leave nothing to count, 0 would read as "nothing to copy". */
static int64_t total_bytes(const struct plan_check *ck)
{
	bool is_partial = ck->by_mark[MARK_INVALID] ||
		(ck->by_severity[SEVERITY_ERROR] && plan_has_error(ck->plan));

	if (ck->by_mark[MARK_UNSIZED] || ck->by_mark[MARK_UNREAD] || (is_partial && ck->bytes == 0))
		return -1;
	return sum_bytes(ck->bytes);
}

struct forecast forecast_of_traffic(const struct plan_check *ck, struct arena *ar)
{
	const struct cluster *cl = ck->fa->cl;
	struct work wk = {
		.ck = ck, .cl = cl, .fc = { .knows_writes = true, .n_brokers = cl->n_brokers }
	};
	struct timing timing;

	wk.traffic = mem_array(cl->n_brokers + 1, sizeof(*wk.traffic));
	wk.fc.brokers = arena_alloc(ar, (cl->n_brokers + 1) * sizeof(*wk.fc.brokers));
	wk.fc.bytes = total_bytes(ck);
	wk.fc.is_blocked = ck->by_mark[MARK_BLOCKED] > 0;
	wk.fc.changes_dirs = ck->by_mark[MARK_CHANGES_DIR] > 0;
	wk.fc.n_left_out = ck->by_mark[MARK_INVALID];
	for (size_t at = 0; at < cl->n_brokers; at++)
		add_loads(&wk.fc.brokers[at], ck, cl->brokers[at], ar);
	count_and_choose(&wk);
	for (size_t at = 0; at < cl->n_brokers; at++) {
		struct forecast_broker *out = &wk.fc.brokers[at];

		out->bytes_in = wk.traffic[at].lanes[LANE_IN].bytes;
		out->bytes_out =
			wk.traffic[at].may_send ? -1 : wk.traffic[at].lanes[LANE_OUT].bytes;
		out->is_affected |= out->bytes_out != 0;
		if (ck->by_mark[MARK_UNREAD])
			out->bytes_out = -1;
	}
	wk.fc.timetable = ck->fa->settings.timetable;
	wk.fc.measured = ck->measured;
	timing = wk.fc.timetable ? timing_by_timetable(&wk) : timing_at(&wk, wk.fc.throttle);
	set_times(&wk.fc, &timing);
	if (wk.fc.seconds_max > 0)
		wk.fc.seconds_max += early_election_seconds(&wk);
	allow_for_slots(&wk);
	allow_for_partitions(&wk.fc, cl, wk.n_partitions);
	allow_for_tiered(&wk.fc, wk.most_tiered);
	mem_free(&wk.n_tiered);
	mem_free(&wk.traffic);
	return wk.fc;
}

static void count_leaders(struct forecast *fc, const struct plan_check *ck, const struct topic *tp)
{
	const struct plan *plan = ck->plan;
	size_t at = plan_place(plan, tp->name, 0), end = plan_place(plan, tp->name, INT32_MAX);

	for (size_t p = 0; p < tp->n_parts; p++) {
		const struct partition *pt = &tp->parts[p];
		int32_t preferred = pt->n_replicas ? pt->ids[0] : BROKER_NONE;

		fc->brokers[plan_broker_index(ck->fa->cl, preferred)].leaders_now++;
		while (at < end && plan->v[at].partition < pt->id)
			at++;
		if (at < end && plan->v[at].partition == pt->id && ck->rows[at]->n_target)
			preferred = plan->v[at].replicas[0];
		fc->brokers[plan_broker_index(ck->fa->cl, preferred)].leaders_final++;
	}
}

struct forecast forecast_of(const struct plan_check *ck, struct arena *ar)
{
	struct forecast fc = forecast_of_traffic(ck, ar);

	for (size_t i = 0; i < ck->fa->cl->n_topics; i++)
		count_leaders(&fc, ck, ck->fa->cl->topics[i]);
	for (struct forecast_broker *br = fc.brokers; br < fc.brokers + fc.n_brokers; br++)
		br->is_affected |= br->leaders_now != br->leaders_final;
	if (knows_layout(ck) && !leaves_full_dirs(ck))
		fc.even = layout_even_text(ck->layout, ar);
	return fc;
}

struct forecast forecast_of_brokers(const struct plan_check *ck, struct arena *ar)
{
	const struct cluster *cl = ck->fa->cl;
	struct forecast fc = { .n_brokers = cl->n_brokers };

	fc.brokers = arena_alloc(ar, (cl->n_brokers + 1) * sizeof(*fc.brokers));
	for (size_t at = 0; at < cl->n_brokers; at++)
		add_loads(&fc.brokers[at], ck, cl->brokers[at], ar);
	for (size_t i = 0; i < cl->n_topics; i++)
		count_leaders(&fc, ck, cl->topics[i]);
	return fc;
}

struct forecast_broker forecast_of_broker(
	const struct plan_check *ck, const struct broker *br, struct arena *ar)
{
	struct forecast_broker loads = { .id = br->id };

	add_loads(&loads, ck, br, ar);
	return loads;
}

struct broker_bytes forecast_broker_bytes(const struct forecast_broker *br, bool is_after)
{
	struct broker_bytes bytes = { .is_whole = br->n_dirs > 0 };

	for (size_t d = 0; d < br->n_dirs; d++) {
		const struct forecast_dir *dir = &br->dirs[d];

		if (dir->logs < 0 || (is_after && dir->final < 0))
			bytes.is_whole = false;
		else if (is_after)
			bytes.known = disk_bytes_plus(bytes.known, dir->final_logs);
		else
			bytes.known = disk_bytes_plus(bytes.known, dir->logs);
	}
	return bytes;
}

void forecast_keep_throttles(struct plan_check *ck)
{
	struct arena *ar = arena_new(0);
	struct forecast fc = forecast_of_traffic(ck, ar);

	ck->plan->throttle = fc.throttle;
	ck->plan->dir_throttle = plan_names_dirs(ck->plan) ? ck->fa->settings.dir_throttle : 0;
	arena_free(&ar);
}
