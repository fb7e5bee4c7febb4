/* SPDX-License-Identifier: Apache-2.0 */
/* Measures what each broker receives, and what its throttle allows. */
#include <stdlib.h>

#include "base/array.h"
#include "moves_parts.h"

enum {
	BURST_MS = 2000, /* a copy runs at full speed just after its throttle is raised */
	HELD_STEPS = 3,
	GAP_MS = 2 * QUOTA_WINDOW_MS /* a shorter time without copies is part of the rate */
};

static size_t place_of(const struct moves *all, int32_t broker, bool is_between_dirs)
{
	return lower_bound(i, all->n_inflows,
		all->inflows[i].broker < broker ||
			(all->inflows[i].broker == broker &&
				all->inflows[i].is_between_dirs < is_between_dirs));
}

static bool is_at(const struct moves *all, size_t at, int32_t broker, bool is_between_dirs)
{
	return at < all->n_inflows && all->inflows[at].broker == broker &&
		all->inflows[at].is_between_dirs == is_between_dirs;
}

struct inflow *inflow_of(struct moves *all, int32_t broker, bool is_between_dirs)
{
	size_t at = place_of(all, broker, is_between_dirs);

	if (!is_at(all, at, broker, is_between_dirs)) {
		array_insert(all->inflows, all->n_inflows, at);
		all->inflows[at] =
			(struct inflow){ .broker = broker, .is_between_dirs = is_between_dirs };
	}
	return &all->inflows[at];
}

const struct inflow *inflow_find(const struct moves *all, int32_t broker, bool is_between_dirs)
{
	size_t at = place_of(all, broker, is_between_dirs);

	return is_at(all, at, broker, is_between_dirs) && all->inflows[at].used.ms
		? &all->inflows[at]
		: NULL;
}

bool throttle_has_changed(int64_t before, int64_t now)
{
	return now / 2 > before || before / 2 > now;
}

struct meter meter_after_burst(mono_ms now)
{
	return (struct meter){ .from = { now.ms + BURST_MS } };
}

int64_t limit_with(int64_t limit, double excess)
{
	return limit < INT64_MAX / 2 ? limit + (int64_t)((double)limit * excess) : limit;
}

struct pace inflow_pace(const struct inflow *inflow, int64_t limit)
{
	if (!inflow || (limit == INT64_MAX && inflow->metered_throttle < INT64_MAX))
		return pace_at(limit);
	return meter_pace(
		&inflow->meter, inflow->metered_throttle, limit_with(limit, inflow->excess));
}

/* The samples from before a throttle fell would look like an excess. */
int64_t inflow_rate(const struct inflow *inflow)
{
	int64_t rate = meter_early_rate(&inflow->meter, inflow->throttle);

	if (rate > inflow->throttle && inflow->meter.v[0].at.ms <= inflow->lowered.ms)
		return meter_early_rate(&inflow->steady, inflow->throttle);
	return rate;
}

static int by_inflow_and_size(const void *a, const void *b)
{
	const struct copy *x = *(struct copy *const *)a, *y = *(struct copy *const *)b;
	int by = ids_cmp(&x->broker, &y->broker);

	by = by ? by : x->is_between_dirs - y->is_between_dirs;
	return by ? by : (copy_left(x) > copy_left(y)) - (copy_left(x) < copy_left(y));
}

int64_t floor_over_time(int64_t floor, int64_t left, int64_t largest)
{
	double lasting = largest > 0 ? (double)left / (double)largest * THROTTLE_FLOOR : 0;

	floor = lasting < (double)floor ? (int64_t)lasting : floor;
	return floor > THROTTLE_FLOOR ? floor : THROTTLE_FLOOR;
}

/* A broker moves one replica at a time between log dirs. */
static int64_t floor_of(struct copy *const *copies, size_t n)
{
	struct ids leaders = { 0 };
	size_t most;

	for (size_t i = 0; i < n; i++)
		ids_add(&leaders, copies[i]->source);
	most = copies[0]->is_between_dirs ? 1 : leaders.n * FLOOR_COPIES_PER_LEADER;
	ids_fini(&leaders);
	return THROTTLE_FLOOR * (int64_t)(n < most ? n : most);
}

/* `copies` are sorted by the bytes that they have left. */
static void add_copies(struct inflow *inflow, struct copy *const *copies, size_t n)
{
	int64_t floor = floor_of(copies, n), ahead = 0, before = 0;

	inflow->n_copies = n;
	inflow->floor = floor;
	inflow->throttle = 0;
	for (size_t i = 0; i < n; i++) {
		struct copy *copy = copies[i];
		int64_t left = disk_bytes_plus(0, copy_left(copy)), sharing = (int64_t)(n - i);

		ahead = disk_bytes_plus(ahead,
			left - before > INT64_MAX / sharing ? INT64_MAX
							    : (left - before) * sharing);
		before = left;
		copy->ahead = copy_left(copy) < 0 ? -1 : ahead;
		copy->floor = floor / (int64_t)n;
		inflow->writes = disk_bytes_plus(inflow->writes, copy->writes);
		if (copy->broker_throttle > inflow->throttle)
			inflow->throttle = copy->broker_throttle;
	}
	inflow->left = ahead;
	floor = floor_over_time(floor, ahead, before);
	inflow->throttle = floor > inflow->throttle ? floor : inflow->throttle;
}

/* A follower just below its throttle makes one more whole fetch, which can double the rate. */
static void measure_excess(struct inflow *inflow, mono_ms seen)
{
	int64_t limit = inflow->throttle, most = inflow->floor < limit ? inflow->floor : limit,
		more;

	if (llabs(limit - inflow->steady_throttle) > limit / 10) {
		if (limit < inflow->steady_throttle && inflow->steady_throttle < INT64_MAX)
			inflow->lowered = seen;
		inflow->steady = (struct meter){ .from = { seen.ms + 1 } };
		inflow->steady_throttle = limit;
	}
	meter_add(&inflow->steady, seen, inflow->copied);
	more = meter_exceeds(&inflow->steady, limit) ? meter_rate(&inflow->steady) - limit : 0;
	inflow->excess = (double)(more < most ? more : most) / (double)limit;
}

/* A small replica can change its log dir between two reports. It uses the same throttle. */
static void count_unseen_moves(const struct moves *all, struct inflow *inflow)
{
	const struct broker *br = cluster_broker_find(all->cl, inflow->broker);

	if (!inflow->is_between_dirs || !br || !br->disks)
		return;
	if (inflow->counted.ms != br->disks->seen.ms)
		inflow->copied = disk_bytes_plus(inflow->copied, br->disks->moved_unseen);
	inflow->counted = br->disks->seen;
}

static void measure(const struct moves *all, struct inflow *inflow)
{
	mono_ms seen = cluster_broker_find(all->cl, inflow->broker)->disks_fact.seen;

	if (inflow->meter.n > 0 && throttle_has_changed(inflow->metered_throttle, inflow->throttle))
		inflow->meter = meter_after_burst(all->mono);
	if (inflow->meter.n == 0 || inflow->throttle < inflow->metered_throttle)
		inflow->metered_throttle = inflow->throttle;
	count_unseen_moves(all, inflow);
	meter_add(&inflow->meter, seen, inflow->copied);
	measure_excess(inflow, seen);
	inflow->used = all->mono;
}

static int64_t step_of(mono_ms at)
{
	return at.ms / HISTORY_STEP_MS + 1;
}

/* A rate holds until the next update, unless copies were running and no update came for long. */
static int64_t rate_in_step(const struct inflow *inflow, int64_t step)
{
	int64_t last = inflow->history[inflow->last_step % HISTORY_STEPS];

	if (!inflow->first_step || step < inflow->first_step ||
		step <= inflow->last_step - HISTORY_STEPS)
		return -1;
	if (step <= inflow->last_step)
		return inflow->history[step % HISTORY_STEPS];
	return last == 0 || step - inflow->last_step <= HELD_STEPS ? last : -1;
}

static void add_to_history(const struct moves *all, struct inflow *inflow)
{
	const struct inflow before = *inflow;
	int64_t now = step_of(all->mono), *rate = &inflow->history[now % HISTORY_STEPS];

	for (int64_t step = now; step > before.last_step && step > now - HISTORY_STEPS; step--)
		inflow->history[step % HISTORY_STEPS] = rate_in_step(&before, step);
	if (inflow->used.ms) /* also in a short gap between two copies */
		*rate = inflow_rate(inflow);
	else if (!broker_reports_sizes(all->cl, inflow->broker))
		*rate = -1;
	else
		*rate = 0;
	inflow->first_step = inflow->first_step ? inflow->first_step : now;
	inflow->last_step = now;
}

void inflow_read_history(const struct moves *all, mono_ms now, struct run_lane *lane)
{
	size_t at = place_of(all, lane->broker, lane->is_between_dirs);
	bool is_known = is_at(all, at, lane->broker, lane->is_between_dirs);

	for (int i = 0; i < HISTORY_STEPS; i++)
		lane->history[i] = is_known
			? rate_in_step(&all->inflows[at], step_of(now) - HISTORY_STEPS + 1 + i)
			: -1;
}

void inflows_sample(struct moves *all)
{
	struct copy **copies = all->running;

	for (size_t i = 0; i < all->n_inflows; i++) {
		struct inflow *inflow = &all->inflows[i];

		if (inflow->n_copies > 0)
			inflow->used = all->mono;
		if (inflow->used.ms && mono_since(all->mono, inflow->used) > GAP_MS) {
			inflow->meter.n = inflow->steady.n = 0;
			inflow->copied = inflow->used.ms = 0;
		}
		if (inflow->used.ms)
			count_unseen_moves(all, inflow);
		inflow->n_copies = 0;
		inflow->left = inflow->writes = 0;
	}
	if (all->n_running > 1)
		qsort(copies, all->n_running, sizeof(struct copy *), by_inflow_and_size);
	for (size_t first = 0, end = 0; first < all->n_running; first = end) {
		struct inflow *inflow =
			inflow_of(all, copies[first]->broker, copies[first]->is_between_dirs);

		while (end < all->n_running && copies[end]->broker == inflow->broker &&
			copies[end]->is_between_dirs == inflow->is_between_dirs)
			end++;
		add_copies(inflow, copies + first, end - first);
		measure(all, inflow);
	}
	for (size_t i = 0; i < all->n_inflows; i++)
		add_to_history(all, &all->inflows[i]);
	all->n_running = 0;
}
