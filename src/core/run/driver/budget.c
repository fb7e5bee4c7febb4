/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Keeps small copies within the throttle by starting them at the right times.
 *
 * An entry in a follower list takes longer to write, confirm and remove than a small copy takes. So
 * a small copy gets no entry, and Kafka neither counts nor slows it. In each lane, these copies get
 * a share of the throttle, and the rates of the listed copies get the rest.
 *
 * A copy adds its bytes to the lane's debt, and the share pays the debt off. Like Kafka's own
 * burst, the debt is at most one quota window of the share. It never falls below the bytes in
 * flight, because copies that stall may all arrive at once. So the throttle also outlasts a kill.
 */
#include "core/rates/rates.h"
#include "core/run/run_counts.h"
#include "schedule.h"

enum {
	TENTHS = 10,    /* shares are coarse, because each change rewrites the brokers' rates */
	COPY_MS = 2000, /* until a small copy is in sync */
	HELD_SECONDS =
		60, /* before its second size, a log is assumed to hold so much of its writes */
	WRITES_SHARE = 4 /* a listed copy keeps so many times the rate of its producers */
};

static double seconds_of(const struct driver *dr, int64_t bytes)
{
	return (double)bytes / (double)run_throttle_now(dr->run);
}

static double debt_limit(int share)
{
	return (double)(share * QUOTA_WINDOW_SECONDS) / TENTHS;
}

/* Rounds a part of the throttle up. */
static int share_of(double part)
{
	int share = 0;

	while (share < TENTHS && share < part * TENTHS)
		share++;
	return share;
}

/* 0: a copy can't use the budget, because it is between log dirs, or others need its rate. */
static int64_t count_copies(struct driver *dr, const struct task *task)
{
	const struct run_part *part = task->part;
	const char *list =
		kafka_config_find(&task->tp->config, throttle_setting_name(THROTTLE_FOLLOWER_LIST));
	int64_t n = 0;

	if (str_same(list, "*"))
		return 0;
	for (size_t i = 0; i < part->target.n_replicas; i++) {
		enum copy_kind kind = part_copy_kind(part, i);

		if (kind == COPY_NONE)
			continue;
		if (kind == COPY_BETWEEN_DIRS ||
			drive_broker(dr, part->target.replicas[i])->shares_rate)
			return 0;
		n++;
	}
	return n;
}

/* The size of the leader's log in `ahead` from now; -1: unknown. */
static double expected_size(const struct driver *dr, const struct task *task, dur_ms ahead)
{
	struct replica_logs logs = part_logs(dr->cl, &task->part->target, task->pt->leader);

	if (!logs.current || logs.current->size_bytes < 0 ||
		logs.br->disks_fact.know != KNOW_PRESENT)
		return -1;
	/* A new leader may have been catching up at its last report. */
	const struct replica_growth *growth = replica_growth_find(logs.br->disks, logs.current);

	if (growth && growth->is_copy)
		return -1;
	double size = (double)logs.current->size_bytes;
	double writes = rate_of_replica(logs.br, logs.current).per_s;
	dur_ms age = mono_since(dr->now, logs.br->disks_asked);

	if (writes < 0 && logs.br->disks->n_samples > 0)
		writes = growth ? (double)growth->samples[0] : 0;
	if (writes < 0)
		return size + size / HELD_SECONDS * (double)age / 1000;
	return size + writes * (double)(age + ahead) / 1000;
}

/* The writes of a quota window count, so a partition with heavy writes is never small. */
static bool is_small_under(struct driver *dr, const struct task *task, double throttle)
{
	double n_copies = (double)count_copies(dr, task);
	double size = expected_size(dr, task, QUOTA_WINDOW_MS);

	return n_copies > 0 && size >= 0 && n_copies * size <= throttle * SMALL_COPY_SECONDS;
}

int64_t budget_price(struct driver *dr, const struct task *task)
{
	int64_t throttle = run_throttle_now(dr->run);

	if (!throttle || dr->run->settings.no_wait || !is_small_under(dr, task, (double)throttle))
		return -1;
	return rate_whole(expected_size(dr, task, COPY_MS));
}

bool budget_has_room(const struct driver *dr, const struct lane_use *use)
{
	const struct budget *budget = &use->lane->budget;

	return use->bytes == 0 ||
		budget->debt + seconds_of(dr, use->bytes) <= debt_limit(budget->share);
}

void budget_charge(struct driver *dr, struct task *task, int64_t price)
{
	task->price = price;
	task->budgeted_under = run_throttle_now(dr->run);
	struct lane_uses lanes = lanes_of(dr, task->part, task->pt->leader, price);

	for (size_t i = 0; i < lanes.n; i++) {
		lanes.v[i].lane->budget.debt += seconds_of(dr, lanes.v[i].bytes);
		lanes.v[i].lane->budget.in_flight += seconds_of(dr, lanes.v[i].bytes);
	}
}

int64_t budget_rest(const struct driver *dr, const struct broker_lane *lane)
{
	int64_t throttle = run_throttle_now(dr->run);

	if (lane->budget.withheld == TENTHS)
		return 0;
	return throttle - throttle / TENTHS * lane->budget.withheld;
}

/* With a share by their bytes, the small and the large partitions of a lane end together. */
static int wanted_share(const struct driver *dr, const struct lane_work *work)
{
	if (work->small_bytes == 0)
		return 0;
	if (work->large_bytes == 0)
		return TENTHS;
	if (dr->run->settings.parallel)
		return 0;
	double small = (double)work->small_bytes;
	int share = share_of(small / (small + (double)work->large_bytes));
	int least = share_of(seconds_of(dr, work->largest_small) / QUOTA_WINDOW_SECONDS);
	int64_t slowest = larger(work->most_writes, THROTTLE_FLOOR);
	int most = TENTHS - share_of(WRITES_SHARE * seconds_of(dr, slowest));

	if (most > TENTHS / 2)
		most = TENTHS / 2;
	if (least > most)
		return 0;
	if (share > most)
		return most;
	return share > least ? share : least;
}

/* The last listed copies may have used the burst of the rate that the budget takes over. */
static void raise_share(const struct driver *dr, struct budget *budget, int share)
{
	mono_ms used_at = mono_latest(budget->listed_at, dr->not_before);

	if (!drive_is_past(dr, used_at, QUOTA_WINDOW_MS)) {
		double forgotten = (double)mono_since(dr->now, used_at) / QUOTA_WINDOW_MS;

		budget->debt += debt_limit(share - budget->withheld) * (1 - forgotten);
	}
	budget->withheld = share;
}

static void adjust_share(const struct driver *dr, struct broker_lane *lane)
{
	struct budget *budget = &lane->budget;
	int wanted = wanted_share(dr, &lane->work);
	/* A lower rate takes effect late, so a share doesn't rise while a listed copy runs. */
	bool may_rise = budget->listed_at.ms != dr->now.ms;

	if (wanted > budget->withheld && may_rise)
		raise_share(dr, budget, wanted);
	int needed = share_of(budget->in_flight / QUOTA_WINDOW_SECONDS);

	if (needed < wanted)
		needed = wanted;
	if (needed < budget->withheld && budget->debt <= debt_limit(needed))
		budget->withheld = needed;
	budget->share = wanted < budget->withheld ? wanted : budget->withheld;
}

/* `in_flight` is that of the last step, so it has all copies that may have run since. */
static void pay_off(struct budget *budget, dur_ms time)
{
	budget->debt -= (double)time / 1000 * budget->withheld / TENTHS;
	if (budget->debt < budget->in_flight)
		budget->debt = budget->in_flight;
	budget->in_flight = 0;
}

/* A copy that has started may grow somewhat, because an entry would come too late for it. */
static bool stays_in_budget(struct driver *dr, const struct task *task)
{
	double throttle = (double)run_throttle_now(dr->run);

	return throttle >= (double)task->budgeted_under && is_small_under(dr, task, 2 * throttle);
}

void budget_follow(struct driver *dr, struct task *task)
{
	if (!task->budgeted_under || !task->pt || task->part->has_arrived)
		return;
	if (stays_in_budget(dr, task)) {
		task->price = rate_whole(expected_size(dr, task, COPY_MS));
		return;
	}
	task->budgeted_under = 0;
	task->is_put_back |= task->part->state == PART_WAITING;
	dr->backlog.reviewed_at.ms = 0;
}

static void count_task(struct driver *dr, const struct task *task)
{
	if (task->part->has_arrived)
		return;
	struct lane_uses lanes =
		lanes_of(dr, task->part, task->pt ? task->pt->leader : BROKER_NONE, task->price);

	for (size_t i = 0; i < lanes.n; i++) {
		struct budget *budget = &lanes.v[i].lane->budget;

		if (task->budgeted_under)
			budget->in_flight += seconds_of(dr, lanes.v[i].bytes);
		else
			budget->listed_at = dr->now;
	}
}

void budget_step(struct driver *dr)
{
	dur_ms time = mono_since(dr->now, dr->paid_at);

	dr->paid_at = dr->now;
	for (size_t i = 0; i < dr->n_brokers; i++) {
		pay_off(&dr->brokers[i]->in.budget, time);
		pay_off(&dr->brokers[i]->out.budget, time);
	}
	if (!run_throttle_now(dr->run))
		return;
	for (size_t i = 0; i < dr->n_tasks; i++)
		count_task(dr, dr->tasks[i]);
	for (size_t i = 0; i < dr->n_brokers; i++) {
		adjust_share(dr, &dr->brokers[i]->in);
		adjust_share(dr, &dr->brokers[i]->out);
	}
}
