/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Keeps small copies within the throttle by starting them at the right times.
 *
 * An entry in a follower list takes longer to write, confirm and remove than a small copy takes. So
 * a small copy gets no entry, and Kafka neither counts nor slows it. In each lane, these copies get
 * a portion of the throttle, and the rates of the listed copies get the rest.
 *
 * A copy adds its bytes to the lane's debt, and the portion pays the debt off. Like Kafka's own
 * burst, the debt is at most one quota window of the portion. It never falls below the bytes in
 * flight, because copies that stall may all arrive at once.
 *
 * A copy's price includes a quota window of its writes. A small partition still gets an entry if
 * its size is unknown, a replica moves between log dirs, another run or tool uses the target's
 * rate, the follower list is "*", or the run has --no-wait. So does a copy during which the run is
 * paused, slowed, resumed or left, and one that stalls or outgrows the burst. Large partitions go
 * first with --parallel, or if they need the whole throttle.
 */
#include "core/rates/rates.h"
#include "core/run/run_counts.h"
#include "schedule.h"

enum {
	TENTHS = 10,     /* portions are coarse, because each change rewrites the brokers' rates */
	COPY_MS = 2000,  /* until a small copy is in sync */
	STALL_MS = 30000 /* a copy that takes longer leaves the budget, and gets an entry */
};

/* How old a size may be. Large or slow reports may be older, so that they don't become a load. */
enum { SIZE_AGE_MS = 2000, SIZE_AGE_ROUND_TRIPS = 10, SIZES_PER_MS = 5 };

static double seconds_of(const struct driver *dr, int64_t bytes)
{
	return (double)bytes / (double)run_throttle_now(dr->run);
}

static double debt_limit(int portion)
{
	return (double)(portion * QUOTA_WINDOW_SECONDS) / TENTHS;
}

/* Rounds a part of the throttle up. */
static int portion_of(double part)
{
	int portion = 0;

	while (portion < TENTHS && portion < part * TENTHS)
		portion++;
	return portion;
}

/* Kafka must limit a copy between log dirs, and one whose rate others use too. */
static bool needs_kafkas_throttle(struct driver *dr, const struct task *task)
{
	const struct run_part *part = task->part;
	const char *list =
		kafka_config_find(&task->tp->config, throttle_setting_name(THROTTLE_FOLLOWER_LIST));

	for (size_t i = 0; i < part->target.n_replicas; i++) {
		enum copy_kind kind = part_copy_kind(part, i);

		if (kind == COPY_BETWEEN_DIRS)
			return true;
		if (kind != COPY_NONE && drive_broker(dr, part->target.replicas[i])->shares_rate)
			return true;
	}
	return str_same(list, "*");
}

/* Without `current` if the leader's last report says nothing about its present log. */
static struct replica_logs leader_logs(const struct driver *dr, const struct task *task)
{
	struct replica_logs logs = part_logs(dr->cl, &task->part->target, task->pt->leader);

	if (!logs.current || logs.current->size_bytes < 0 ||
		logs.br->disks_fact.know != KNOW_PRESENT ||
		cluster_broker_is_silent(dr->cl, logs.br))
		return (struct replica_logs){ 0 };
	/* A new leader may have been catching up at its last report. */
	const struct replica_growth *growth = replica_growth_find(logs.br->disks, logs.current);

	if (growth && growth->is_copy)
		return (struct replica_logs){ 0 };
	return logs;
}

static double writes_so_far(struct replica_logs logs)
{
	double writes = rate_of_replica(logs.br, logs.current).per_s;

	if (writes >= 0 || logs.br->disks->n_samples == 0)
		return writes;
	const struct replica_growth *growth = replica_growth_find(logs.br->disks, logs.current);

	return growth ? (double)growth->samples[0] : 0;
}

int64_t budget_early_writes(const struct driver *dr, const struct task *task)
{
	struct replica_logs logs = leader_logs(dr, task);

	return logs.current ? rate_whole(writes_so_far(logs)) : -1;
}

/* The size of the leader's log in `ahead` from now; -1: unknown. */
static double expected_size(const struct driver *dr, const struct task *task, dur_ms ahead)
{
	struct replica_logs logs = leader_logs(dr, task);

	if (!logs.current)
		return -1;
	double size = (double)logs.current->size_bytes;
	double writes = writes_so_far(logs);
	dur_ms age = mono_since(dr->now, logs.br->disks_asked);

	if (writes < 0)
		return size + size / UNMEASURED_SECONDS * (double)age / 1000;
	return size + writes * (double)(age + ahead) / 1000;
}

/* The writes of a quota window count, so a partition with heavy writes is never small. */
static bool is_small_under(struct driver *dr, const struct task *task, double throttle)
{
	if (needs_kafkas_throttle(dr, task))
		return false;
	double n_copies = (double)part_count_copies(task->part);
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

mono_ms budget_size_expired(const struct driver *dr, const struct task *task)
{
	if (!task->budgeted_under || !task->pt || task->part->state != PART_WAITING)
		return (mono_ms){ 0 };
	const struct broker *leader = cluster_broker_find(dr->cl, task->pt->leader);

	if (!leader || !leader->disks)
		return (mono_ms){ 0 };
	dur_ms age = dur_longer(SIZE_AGE_MS, (dur_ms)dr->cl->n_replicas / SIZES_PER_MS);

	age = dur_longer(age, SIZE_AGE_ROUND_TRIPS * leader->disks->round_trip);
	if (!drive_is_past(dr, leader->disks_asked, age))
		return (mono_ms){ 0 };
	return (mono_ms){ leader->disks_asked.ms + age };
}

bool budget_has_room(const struct driver *dr, const struct lane_use *use)
{
	const struct budget *budget = &use->lane->budget;

	return use->bytes == 0 ||
		budget->debt + seconds_of(dr, use->bytes) <= debt_limit(budget->portion);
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

	/* The last rates stay, so they must be enough for the copies to catch up. */
	if (dr->is_leaving)
		return throttle;
	if (lane->budget.withheld == TENTHS)
		return 0;
	return throttle - throttle / TENTHS * lane->budget.withheld;
}

/* With a portion by their bytes, the small and the large partitions of a lane end together. */
static int wanted_portion(const struct driver *dr, const struct lane_work *work)
{
	if (work->small_bytes == 0)
		return 0;
	if (work->large_bytes == 0 && !work->has_early_election)
		return TENTHS;
	if (dr->run->settings.plan.parallel)
		return 0;
	if (work->large_bytes == 0)
		return TENTHS - 1;
	double small = (double)work->small_bytes;
	int portion = portion_of(small / (small + (double)work->large_bytes));
	int least = portion_of(seconds_of(dr, work->largest_small) / QUOTA_WINDOW_SECONDS);
	int64_t slowest = larger(work->most_writes, THROTTLE_FLOOR);
	int most = TENTHS - portion_of(WRITES_SHARE * seconds_of(dr, slowest));

	if (most > TENTHS / 2)
		most = TENTHS / 2;
	if (least > most)
		return 0;
	if (portion > most)
		return most;
	return portion > least ? portion : least;
}

static bool has_listed_copy(const struct driver *dr, const struct budget *budget)
{
	return budget->had_listed_at.ms == dr->now.ms;
}

/* Earlier copies may have used the burst of the rate that the budget takes over. */
static void raise_portion(const struct driver *dr, struct budget *budget, int portion)
{
	mono_ms used_at = mono_latest(budget->had_listed_at, dr->burst_used_at);

	if (!drive_is_past(dr, used_at, QUOTA_WINDOW_MS)) {
		double forgotten = (double)mono_since(dr->now, used_at) / QUOTA_WINDOW_MS;

		budget->debt += debt_limit(portion - budget->withheld) * (1 - forgotten);
	}
	if (has_listed_copy(dr, budget))
		budget->raised_at = dr->now;
	budget->withheld = portion;
}

static void adjust_portion(const struct driver *dr, struct broker_lane *lane)
{
	struct budget *budget = &lane->budget;
	int wanted = wanted_portion(dr, &lane->work);
	/* While listed copies run, each rise costs a part of the burst. */
	int least_rise = budget->withheld > 0 && has_listed_copy(dr, budget) ? 2 : 1;

	if (wanted >= budget->withheld + least_rise)
		raise_portion(dr, budget, wanted);
	int needed = portion_of(budget->in_flight / QUOTA_WINDOW_SECONDS);

	if (needed < wanted)
		needed = wanted;
	if (needed < budget->withheld && budget->debt <= debt_limit(needed))
		budget->withheld = needed;
	budget->portion = wanted < budget->withheld ? wanted : budget->withheld;
}

/* `in_flight` is still from the last step, so it includes all copies that may have run since. */
static void pay_off(const struct driver *dr, struct budget *budget, dur_ms time)
{
	bool awaits_lower_rates = dr->rates_in_force_at.ms < budget->raised_at.ms;

	if (!awaits_lower_rates)
		budget->debt -= (double)time / 1000 * budget->withheld / TENTHS;
	if (budget->debt < budget->in_flight)
		budget->debt = budget->in_flight;
	budget->in_flight = 0;
}

/* The copies in flight have grown beyond the burst, or a new leader has got too many of them. */
static bool is_overdrawn(struct driver *dr, const struct task *task)
{
	struct lane_uses lanes = lanes_of(dr, task->part, task->pt->leader, 0);

	for (size_t i = 0; i < lanes.n; i++) {
		const struct budget *budget = &lanes.v[i].lane->budget;

		if (budget->in_flight > debt_limit(budget->withheld + 1))
			return true;
	}
	return false;
}

/* A copy that has started may grow somewhat, because an entry would come too late for it. */
static bool stays_in_budget(struct driver *dr, const struct task *task)
{
	double throttle = (double)run_throttle_now(dr->run);

	if (dr->is_leaving || drive_is_past(dr, task->added_at, STALL_MS) || is_overdrawn(dr, task))
		return false;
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
	struct lane_uses lanes = lanes_of_task(dr, task, task->price);

	for (size_t i = 0; i < lanes.n; i++) {
		struct budget *budget = &lanes.v[i].lane->budget;

		if (task->budgeted_under)
			budget->in_flight += seconds_of(dr, lanes.v[i].bytes);
		else
			budget->had_listed_at = dr->now;
	}
}

void budget_step(struct driver *dr)
{
	dur_ms time = mono_since(dr->now, dr->paid_at);

	dr->paid_at = dr->now;
	for (size_t i = 0; i < dr->n_brokers; i++) {
		pay_off(dr, &dr->brokers[i]->in.budget, time);
		pay_off(dr, &dr->brokers[i]->out.budget, time);
	}
	if (!run_throttle_now(dr->run))
		return;
	for (size_t i = 0; i < dr->n_tasks; i++)
		count_task(dr, dr->tasks[i]);
	for (size_t i = 0; i < dr->n_brokers; i++) {
		adjust_portion(dr, &dr->brokers[i]->in);
		adjust_portion(dr, &dr->brokers[i]->out);
	}
}
