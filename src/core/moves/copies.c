/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the sizes that brokers report into bytes done, rates and times. */
#include "base/array.h"
#include "base/mem.h"
#include "core/rates/rates.h"
#include "moves_parts.h"

static int64_t larger(int64_t a, int64_t b)
{
	return a > b ? a : b;
}

bool broker_reports_sizes(const struct cluster *cl, int32_t broker)
{
	const struct broker *br = cluster_broker_find(cl, broker);

	return br && br->disks && br->disks_fact.know == KNOW_PRESENT &&
		!fact_is_old(cl, &br->disks_fact) && !cluster_broker_is_silent(cl, br);
}

bool broker_has_stopped_answering(const struct cluster *cl, int32_t broker)
{
	const struct broker *br = cluster_broker_find(cl, broker);

	return br && br->up && br->disks && cluster_broker_accepts(br) == KNOW_ABSENT;
}

int64_t copy_left(const struct copy *copy)
{
	return copy->size < 0 || copy->source_size < 0 ? -1
						       : larger(copy->source_size - copy->size, 0);
}

void copies_init(struct move *mv, const int32_t *brokers, size_t n)
{
	mv->copies = mem_array(n + 1, sizeof(*mv->copies));
	mv->n_copies = n;
	for (size_t i = 0; i < n; i++)
		mv->copies[i] =
			(struct copy){ brokers[i], brokers[i], .size = -1, .source_size = -1,
				.done = -1, .is_between_dirs = move_is_between_dirs(mv) };
}

struct copy *copy_on(const struct move *mv, int32_t broker)
{
	for (size_t i = 0; i < mv->n_copies; i++)
		if (mv->copies[i].broker == broker)
			return &mv->copies[i];
	return NULL;
}

int64_t move_copy_size(const struct move *mv, int32_t broker)
{
	const struct copy *copy = copy_on(mv, broker);

	return copy ? copy->size : -1;
}

/* The first report of a future replica already has its first burst. */
static void note_beginning(struct moves *all, const struct broker *br, struct copy *copy)
{
	struct inflow *inflow = inflow_of(all, copy->broker, copy->is_between_dirs);

	if (br->disks->apart == 0) /* the copy may be older than the first report */
		return;
	copy->meter.began = copy->seen;
	if (inflow->copied == 0)
		inflow->meter.began = copy->seen;
}

static void set_size(struct moves *all, const struct move *mv, struct copy *copy, int64_t size)
{
	struct inflow *inflow = inflow_of(all, copy->broker, copy->is_between_dirs);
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
		inflow_of(all, copy->source, copy->is_between_dirs)->sent = all->mono;
	}
	copy->size = size;
}

static int64_t writes_to(const struct moves *all, const struct move *mv)
{
	const struct topic *tp = cluster_topic_find(all->cl, mv->topic);
	const struct partition *pt = topic_partition_find(tp, mv->partition);

	return pt ? rate_whole(rate_of_bytes(all->cl, tp, pt, WINDOW_QUOTA).per_s) : -1;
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
	} else if (broker_reports_sizes(all->cl, copy->broker) &&
		br->disks_fact.seen.ms != copy->seen.ms) {
		re = disks_replica(br->disks, mv->topic, mv->partition, move_is_between_dirs(mv));
		copy->seen = br->disks_fact.seen;
		if (copy->is_between_dirs && copy->size < 0)
			note_beginning(all, br, copy);
		if (re || (copy->size < 0 && disks_unread(br->disks) == 0))
			set_size(all, mv, copy, re ? larger(re->size_bytes, 0) : 0);
		meter_add(&copy->meter, copy->seen, copy->copied);
	}
	if (copy_left(copy) >= 0)
		copy->done = larger(copy->done, copy->source_size - copy_left(copy));
}

static void follow_throttle(struct moves *all, struct copy *copy)
{
	if (copy->meter.n > 0 && throttle_has_changed(copy->metered_throttle, copy->throttle)) {
		struct inflow *inflow = inflow_of(all, copy->broker, copy->is_between_dirs);
		/* The broker's rate has counted on the entry that a poll shows only now. */
		bool was_expected = copy->metered_throttle == INT64_MAX &&
			!throttle_has_changed(inflow->throttle, copy->throttle);

		copy->meter = meter_after_burst(all->mono);
		if (!was_expected)
			inflow->meter = copy->meter;
	}
	if (copy->meter.n == 0)
		copy->metered_throttle = copy->throttle;
}

void copy_sample(struct moves *all, const struct move *mv, struct copy *copy)
{
	if (!copy->is_complete && !copy->is_blocked)
		follow_throttle(all, copy);
	read_sizes(all, mv, copy);
	if (copy->is_complete || copy->is_blocked || !broker_reports_sizes(all->cl, copy->broker)) {
		copy->meter = (struct meter){ .from = copy->meter.from };
		copy->grew = (mono_ms){ 0 };
		return;
	}
	if (!copy->grew.ms)
		copy->grew = all->mono;
	copy->writes = larger(writes_to(all, mv), 0);
	*array_push(all->running, all->n_running, all->cap_running) = copy;
}

void copies_complete(struct moves *all, struct move *mv)
{
	for (size_t i = 0; i < mv->n_copies; i++) {
		mv->copies[i].is_complete = true;
		read_sizes(all, mv, &mv->copies[i]);
	}
}

/* A broker serves its reassigned replicas evenly, and its moves between log dirs one by one. */
static struct eta copy_eta(struct moves *all, const struct copy *copy)
{
	const struct inflow *inflow = inflow_of(all, copy->broker, copy->is_between_dirs);
	int64_t limit = limit_with(larger(copy->throttle, THROTTLE_FLOOR), inflow->excess);
	wall_ms from = moves_wall(all, copy->seen);
	struct eta own = pace_eta(
		meter_pace(&copy->meter, limit, limit), from, copy_left(copy), copy->writes);
	struct eta shared =
		pace_eta(inflow_pace(inflow, inflow->throttle), from, copy->ahead, inflow->writes);

	if (copy->is_between_dirs && own.likely.ms && own.likely.ms < shared.likely.ms)
		return own;
	if (!shared.likely.ms)
		return meter_rate(&copy->meter) > 0 ? own : shared;
	return eta_later(shared, pace_eta(pace_at(limit), from, copy_left(copy), copy->writes));
}

/* Returns the rate. Only a report can show a stall: without reports, the progress is unknown. */
static int64_t rate_copy(
	struct moves *all, struct move *mv, const struct copy *copy, struct eta *eta)
{
	int64_t rate = meter_rate(&copy->meter);

	if (copy->is_blocked)
		return 0;
	if (!broker_reports_sizes(all->cl, copy->broker)) {
		move_block(mv, MOVE_UNREPORTED, copy->broker, (struct since){ 0 });
		return -1;
	}
	if (cluster_is_stale(all->cl) && !move_is_between_dirs(mv))
		return -1; /* the reassignment may have ended */
	if (move_block_if_stalled(all, mv, copy))
		return 0;
	if (broker_has_stopped_answering(all->cl, copy->source))
		return -1;
	if (rate > 0 && rate <= copy->writes)
		move_block(mv, MOVE_WRITES, copy->broker, (struct since){ 0 });
	*eta = copy_eta(all, copy);
	return meter_early_rate(&copy->meter, larger(copy->throttle, THROTTLE_FLOOR));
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
		mv->has_grown |= copy->has_grown;
	}
	if (done != mv->progress.done)
		mv->news = MOVE_NEW_BYTES;
	mv->progress.done = done;
	mv->progress.total = total;
	percent = done < 0 ? -1 : (int)((double)done * 100 / (double)larger(total, 1));
	percent = is_complete ? 100 : percent > 99 ? 99 : percent;
	mv->percent = (int)larger(mv->percent, percent);
}

/* False if each copy is empty, or has only the bytes of an old copy. */
static bool may_have_begun(const struct move *mv)
{
	for (size_t i = 0; i < mv->n_copies; i++) {
		const struct copy *copy = &mv->copies[i];
		bool is_old = copy->size > copy->source_size ||
			(copy->has_old_log && copy->size == copy->source_size);

		if (copy->is_complete || copy->has_grown || copy_left(copy) < 0 ||
			(copy->size > 0 ? !is_old : copy->source_size == 0))
			return true;
	}
	return mv->n_copies == 0;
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
	if (mv->phase == MOVE_DONE) {
		all->ended_done = disk_bytes_plus(all->ended_done, mv->progress.done);
		all->ended_total = disk_bytes_plus(all->ended_total, mv->progress.total);
	}
	if (!move_is_active(mv))
		return;
	for (size_t i = 0; i < mv->n_copies; i++) {
		struct eta eta = { 0 };

		if (mv->copies[i].is_complete)
			continue;
		rate = sum_if_known(rate, rate_copy(all, mv, &mv->copies[i], &eta));
		has_eta &= eta.likely.ms != 0;
		last = eta_later(last, eta);
	}
	mv->progress.rate = rate;
	if (has_eta && mv->blocker == MOVE_UNBLOCKED)
		mv->progress.eta = last;
	if (rate == 0 && mv->blocker == MOVE_OTHER_COPIES)
		mv->phase = MOVE_QUEUED;
	else if (mv->phase == MOVE_COPYING && mv->blocker != MOVE_UNREPORTED && !may_have_begun(mv))
		mv->phase = MOVE_SUBMITTED;
}
