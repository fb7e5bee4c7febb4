/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the sizes that brokers report into bytes done, rates, times and stalls. */
#include "base/array.h"
#include "base/mem.h"
#include "core/reassign/growth.h"
#include "core/throttles/throttle_effect.h"
#include "moves_parts.h"

enum { BURST_MS = 2000 }; /* a copy runs at full speed just after its throttle is raised */

static int64_t larger(int64_t a, int64_t b)
{
	return a > b ? a : b;
}

static struct eta later(struct eta a, struct eta b)
{
	return a.likely.ms > b.likely.ms ? a : b;
}

/* Valid until the next call. */
static struct inflow *inflow_of(struct moves *all, const struct move *mv, int32_t broker)
{
	bool is_between_dirs = move_is_between_dirs(mv);
	size_t at = lower_bound(i, all->n_inflows, all->inflows[i].broker < broker);

	for (; at < all->n_inflows && all->inflows[at].broker == broker; at++)
		if (all->inflows[at].is_between_dirs == is_between_dirs)
			return &all->inflows[at];
	array_insert(all->inflows, all->n_inflows, at);
	all->inflows[at] = (struct inflow){ .broker = broker, .is_between_dirs = is_between_dirs };
	return &all->inflows[at];
}

static bool is_reporting(const struct cluster *cl, int32_t broker)
{
	const struct broker *br = cluster_broker_find(cl, broker);

	return br && br->disks && br->disks_fact.know == KNOW_PRESENT &&
		!fact_is_old(cl, &br->disks_fact) && !cluster_broker_is_silent(cl, br);
}

static int64_t bytes_left(const struct copy *copy)
{
	return copy->size < 0 || copy->source_size < 0 ? -1
						       : larger(copy->source_size - copy->size, 0);
}

void copies_init(struct move *mv, const int32_t *brokers, size_t n)
{
	mv->copies = mem_array(n + 1, sizeof(*mv->copies));
	mv->n_copies = n;
	for (size_t i = 0; i < n; i++)
		mv->copies[i] = (struct copy){ brokers[i], brokers[i], .size = -1,
			.source_size = -1, .done = -1 };
}

static void set_size(struct moves *all, const struct move *mv, struct copy *copy, int64_t size)
{
	struct inflow *inflow = inflow_of(all, mv, copy->broker);
	int64_t gain = size - larger(copy->size, 0);

	copy->copied = disk_bytes_plus(copy->copied, gain);
	/* The first size of a reassigned replica can be an old log from an earlier move. */
	if (copy->size >= 0 || copy->is_complete || inflow->meter.n == 0 ||
		move_is_between_dirs(mv))
		inflow->copied = disk_bytes_plus(inflow->copied, gain);
	/* Retention can shrink a copy that works, so any change counts as growth. */
	if (copy->size >= 0 && gain != 0) {
		copy->has_grown = true;
		copy->grew = inflow->received = all->mono;
		inflow_of(all, mv, copy->source)->sent = all->mono;
	}
	copy->size = size;
}

static int64_t writes_to(const struct moves *all, const struct move *mv)
{
	const struct topic *tp = cluster_topic_find(all->cl, mv->topic);
	const struct partition *pt = topic_partition_find(tp, mv->partition);

	return pt ? growth_writes(growth_topic(all->growth, tp), (size_t)(pt - tp->parts)) : -1;
}

static void read_sizes(struct moves *all, const struct move *mv, struct copy *copy)
{
	const struct broker *br = cluster_broker_find(all->cl, copy->broker);
	const struct disk_replica *re =
		cluster_disk_replica(all->cl, copy->source, mv->topic, mv->partition, false, NULL);

	/* A new replica that now leads may last have been reported during its copy. */
	if (re &&
		re->size_bytes >= (ids_has(mv->adding.v, mv->adding.n, copy->source)
						  ? larger(copy->source_size, 0)
						  : 0))
		copy->source_size = re->size_bytes;
	if (copy->is_complete) {
		if (copy->source_size > copy->size)
			set_size(all, mv, copy, copy->source_size);
	} else if (is_reporting(all->cl, copy->broker) && br->disks_fact.seen.ms != copy->seen.ms) {
		re = disks_replica(br->disks, mv->topic, mv->partition, move_is_between_dirs(mv));
		copy->seen = br->disks_fact.seen;
		if (re || (copy->size < 0 && disks_unread(br->disks) == 0))
			set_size(all, mv, copy, re ? larger(re->size_bytes, 0) : 0);
		meter_add(&copy->meter, copy->seen, copy->copied);
	}
	if (bytes_left(copy) >= 0)
		copy->done = larger(copy->done, copy->source_size - bytes_left(copy));
}

/* The old rate says nothing about a copy whose throttle has more than doubled or halved. */
static void follow_throttle(struct moves *all, const struct move *mv, struct copy *copy)
{
	const struct meter after_burst = { .from = { all->mono.ms + BURST_MS } };

	if (copy->meter.n > 0 &&
		(copy->throttle / 2 > copy->metered_throttle ||
			copy->metered_throttle / 2 > copy->throttle))
		copy->meter = inflow_of(all, mv, copy->broker)->meter = after_burst;
	if (copy->meter.n == 0)
		copy->metered_throttle = copy->throttle;
}

void copy_sample(struct moves *all, const struct move *mv, struct copy *copy)
{
	struct inflow *inflow;

	if (!copy->is_complete && !copy->is_blocked)
		follow_throttle(all, mv, copy);
	read_sizes(all, mv, copy);
	if (copy->is_complete || copy->is_blocked || !is_reporting(all->cl, copy->broker)) {
		copy->meter.n = 0;
		copy->grew = (mono_ms){ 0 };
		return;
	}
	if (!copy->grew.ms)
		copy->grew = all->mono;
	copy->writes = larger(writes_to(all, mv), 0);
	inflow = inflow_of(all, mv, copy->broker);
	inflow->n_copies++;
	inflow->left = disk_bytes_plus(inflow->left, bytes_left(copy));
	inflow->writes = disk_bytes_plus(inflow->writes, copy->writes);
}

void copies_complete(struct moves *all, struct move *mv)
{
	for (size_t i = 0; i < mv->n_copies; i++) {
		mv->copies[i].is_complete = true;
		read_sizes(all, mv, &mv->copies[i]);
		all->finished_bytes = disk_bytes_plus(all->finished_bytes, mv->copies[i].done);
	}
}

void inflows_sample(struct moves *all)
{
	for (size_t i = 0; i < all->n_inflows; i++) {
		struct inflow *inflow = &all->inflows[i];

		if (inflow->n_copies > 0) {
			meter_add(&inflow->meter,
				cluster_broker_find(all->cl, inflow->broker)->disks_fact.seen,
				inflow->copied);
		} else {
			inflow->meter.n = 0;
			inflow->copied = 0;
		}
	}
}

static struct eta inflow_eta(const struct moves *all, const struct inflow *inflow)
{
	return meter_eta(&inflow->meter, cluster_broker_find(all->cl, inflow->broker)->disks_seen,
		inflow->left, inflow->writes);
}

static bool shares_rate(struct moves *all, const struct move *mv, const struct copy *copy)
{
	if (move_is_between_dirs(mv) || copy->throttle == INT64_MAX)
		return false;
	if (!all->sharers)
		all->sharers = throttle_sharers_of(all->cl);
	return all->sharers[cluster_broker_place(all->cl, copy->broker)].n > 0;
}

/* Brokers serve their copies in turn, so a copy may pause for long while others grow. */
static enum move_blocker stall_cause(
	struct moves *all, const struct move *mv, const struct copy *copy)
{
	mono_ms received = inflow_of(all, mv, copy->broker)->received;
	mono_ms sent = inflow_of(all, mv, copy->source)->sent;
	mono_ms others = copy->has_leader_throttle ? mono_latest(received, sent) : received;

	if (others.ms && mono_since(copy->seen, others) < copy->patience)
		return MOVE_OTHER_COPIES;
	if (bytes_left(copy) == 0 && !move_is_between_dirs(mv))
		return MOVE_NOT_IN_ISR;
	if (copy->has_leader_throttle)
		return MOVE_LEADER_THROTTLE;
	return shares_rate(all, mv, copy) ? MOVE_SHARED_RATE : MOVE_NO_GROWTH;
}

/* Returns the rate. Only a report can show a stall: without reports, the progress is unknown. */
static int64_t rate_copy(
	struct moves *all, struct move *mv, const struct copy *copy, struct eta *eta)
{
	dur_ms idle = mono_since(copy->seen, copy->grew);
	int64_t rate = meter_rate(&copy->meter);
	enum move_blocker cause;
	struct eta shared;

	if (copy->is_blocked)
		return 0;
	if (!is_reporting(all->cl, copy->broker)) {
		move_block(mv, MOVE_UNREPORTED, copy->broker, (struct since){ 0 });
		return -1;
	}
	if (cluster_is_stale(all->cl) && !move_is_between_dirs(mv))
		return -1; /* the reassignment may have ended */
	cause = stall_cause(all, mv, copy);
	if (idle >= copy->patience || (idle > 0 && copy->size == 0 && cause == MOVE_OTHER_COPIES)) {
		move_block(mv, cause, cause == MOVE_LEADER_THROTTLE ? copy->source : copy->broker,
			(struct since){ { all->now.ms - mono_since(all->mono, copy->grew) },
				copy->has_grown });
		if (cause != MOVE_OTHER_COPIES)
			inflow_of(all, mv, copy->broker)->n_copies--;
		return 0;
	}
	if (rate > 0 && rate <= copy->writes)
		move_block(mv, MOVE_WRITES, copy->broker, (struct since){ 0 });
	*eta = meter_eta(&copy->meter, cluster_broker_find(all->cl, copy->broker)->disks_seen,
		bytes_left(copy), copy->writes);
	shared = inflow_eta(all, inflow_of(all, mv, copy->broker));
	if (shared.likely.ms && shared.likely.ms < eta->likely.ms)
		*eta = shared;
	return rate;
}

static int64_t sum_if_known(int64_t a, int64_t b)
{
	return a < 0 || b < 0 ? -1 : disk_bytes_plus(a, b);
}

static void add_bytes(struct move *mv)
{
	int64_t done = 0, total = 0;
	bool is_complete = true;
	int percent;

	for (size_t i = 0; i < mv->n_copies; i++) {
		const struct copy *copy = &mv->copies[i];

		done = sum_if_known(done, copy->done);
		total = sum_if_known(total, larger(copy->source_size, copy->done));
		is_complete &= copy->is_complete;
	}
	if (done != mv->progress.done)
		mv->news = MOVE_NEW_BYTES;
	mv->progress.done = done;
	mv->progress.total = total;
	percent = done < 0 ? -1 : (int)((double)done * 100 / (double)larger(total, 1));
	percent = is_complete ? 100 : percent > 99 ? 99 : percent;
	mv->percent = (int)larger(mv->percent, percent);
}

void copies_rate(struct moves *all, struct move *mv)
{
	struct eta last = { 0 };
	bool has_eta = true;
	int64_t rate = 0;

	mv->progress.rate = -1;
	mv->progress.eta = last;
	if (!mv->copies || mv->round != all->round)
		return;
	add_bytes(mv);
	if (!move_is_active(mv))
		return;
	for (size_t i = 0; i < mv->n_copies; i++) {
		struct eta eta = { 0 };

		if (mv->copies[i].is_complete)
			continue;
		rate = sum_if_known(rate, rate_copy(all, mv, &mv->copies[i], &eta));
		has_eta &= eta.likely.ms != 0;
		last = later(last, eta);
	}
	mv->progress.rate = rate;
	if (has_eta && mv->blocker == MOVE_UNBLOCKED)
		mv->progress.eta = last;
	if (rate == 0 && mv->blocker == MOVE_OTHER_COPIES)
		mv->phase = MOVE_QUEUED;
}

void inflows_finish(struct moves *all)
{
	struct move_progress *sum = &all->totals.progress;

	mem_free(&all->sharers);
	sum->rate = -1;
	for (size_t i = 0; i < all->n_inflows; i++) {
		struct inflow *inflow = &all->inflows[i];

		if (inflow->n_copies > 0) {
			struct eta eta = inflow_eta(all, inflow);
			int64_t rate = meter_rate(&inflow->meter);

			if (rate >= 0)
				sum->rate = disk_bytes_plus(rate, sum->rate);
			sum->eta = later(sum->eta, eta);
			all->totals.has_all_times &= eta.likely.ms != 0;
		}
		inflow->n_copies = 0;
		inflow->left = inflow->writes = 0;
	}
}
