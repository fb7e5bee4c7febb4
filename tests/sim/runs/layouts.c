/* SPDX-License-Identifier: Apache-2.0 */
/* Clusters with their plans. The named scenarios aim their faults at the first partition. */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "tests/sim/runs/world.h"

enum { ORDERS, USERS, UNPLANNED };

static struct replicas parse(const char *text, int dirs[BROKERS + 1])
{
	struct replicas list = { 0 };

	for (char *end; *text; text = end + (*end == ',')) {
		int32_t id = (int32_t)strtol(text, &end, 10);

		list.v[list.n++] = id;
		if (*end == '/')
			dirs[id] = (int)strtol(end + 1, &end, 10);
	}
	return list;
}

struct sim_part *layout_add(struct world *w, int topic, const char *now, const char *then, int mb)
{
	struct sim_part *pt = &w->parts[w->n_parts++];
	int dirs[BROKERS + 1] = { 0 };

	assert(w->n_parts <= PARTS);
	pt->topic = &w->topics[topic];
	pt->id = pt->topic->n_parts++;
	pt->name = arena_printf(w->ar, "%s:%d", pt->topic->name, pt->id);
	pt->bytes = (int64_t)mb * MB;
	pt->original = pt->replicas = parse(now, dirs);
	pt->target = then ? parse(then, pt->target_dirs) : pt->original;
	pt->owner = then ? &w->processes[w->n_processes - 1] : NULL;
	pt->leader = pt->replicas.v[0];
	pt->isr = replicas_mask(&pt->replicas);
	EACH_BROKER (w, id)
		if (pt->isr & BIT(id))
			pt->logs[id] = (struct sim_log){ .dir = dirs[id] ? dirs[id] : 1,
				.bytes = pt->bytes };
	trace(w, "%s has %d MB on %s; plan: %s", pt->name, mb, now, then ? then : "none");
	return pt;
}

void add_brokers(struct world *w, int32_t n, int64_t volume_mb)
{
	w->n_brokers = w->controller = n;
	w->controller_epoch = 1;
	w->volume = volume_mb * MB;
	EACH_BROKER (w, id)
		w->brokers[id].is_running = w->brokers[id].is_registered = true;
}

struct process *add_run(struct world *w, int64_t throttle_mb, int64_t parallel)
{
	struct process *pr = &w->processes[w->n_processes++];
	struct dir_size *size = arena_alloc(w->ar, sizeof(*size));

	*size = (struct dir_size){ BROKER_NONE, NULL, w->volume };
	pr->settings.plan = (struct plan_settings){ .sizes = size,
		.parallel = (uint32_t)parallel,
		.n_sizes = w->version < KAFKA_VERSION(3, 3),
		.throttle = throttle_mb * MB,
		.dir_throttle = throttle_mb * MB };
	trace(w, "run %d: %d MB/s, %d at once", pr->number, (int)throttle_mb, (int)parallel);
	return pr;
}

static void preset_rate(struct world *w, int32_t id, enum throttle_setting setting)
{
	w->brokers[id].config[setting] = w->brokers[id].config_before[setting] = "33000000";
}

static void preset_list(struct world *w, int topic, const char *list)
{
	w->topics[topic].config[THROTTLE_FOLLOWER_LIST] = list;
	w->topics[topic].config_before[THROTTLE_FOLLOWER_LIST] = list;
	w->topics[topic].preset_list = list;
	trace(w, "%s has the follower list \"%s\"", w->topics[topic].name, list);
}

/* The first partition passes every moment, and a plain cancel would change its order. */
void small_drain(struct world *w)
{
	add_brokers(w, 5, 10000);
	add_run(w, 4, 2);
	layout_add(w, ORDERS, "2,1,3", "4/2,3/2,2", 60)->writes = MB / 20;
	layout_add(w, ORDERS, "1,2", "5/1,2", 20);
	layout_add(w, USERS, "1,3", "4,3", 10);
	layout_add(w, USERS, "3,2,1", "2,3", 5);
	layout_add(w, UNPLANNED, "2,3", NULL, 200);
	preset_rate(w, 4, THROTTLE_FOLLOWER_RATE);
	preset_rate(w, 2, THROTTLE_LEADER_RATE);
	preset_list(w, USERS, "1:2");
}

void large_copy(struct world *w)
{
	add_brokers(w, 3, 1000);
	add_run(w, 1, 2);
	layout_add(w, ORDERS, "1,2", "3/2,2", 150);
}

/* The old leader keeps its replica, so the run must request an election. */
void new_leader(struct world *w)
{
	add_brokers(w, 3, 1000);
	add_run(w, 1, 2);
	layout_add(w, ORDERS, "1", "2,1", 20);
}

/* Drains broker 1, which leads all partitions. Brokers 2 and 3 take over. */
void leader_drain(struct world *w)
{
	add_brokers(w, 5, 10000);
	add_run(w, 2, 0);
	layout_add(w, ORDERS, "1,2,3", "2,3,4/2", 200)->writes = MB / 1000;
	layout_add(w, USERS, "1,3", "3,5", 200);
}

void short_successor(struct world *w)
{
	leader_drain(w);
	w->parts->logs[2].is_short = true;
}

void born_with_list(struct world *w)
{
	large_copy(w);
	preset_list(w, ORDERS, "*");
	w->topics[ORDERS].is_born_with_list = true;
}

/* The list names the new replica already. The run leaves it repaired. */
void list_with_empty_item(struct world *w)
{
	large_copy(w);
	preset_list(w, ORDERS, ",0:3");
	w->topics[ORDERS].config_before[THROTTLE_FOLLOWER_LIST] = "0:3";
}

/* The rate is enough for the fetches of one copy. */
void slow_copies(struct world *w)
{
	add_brokers(w, 4, 10000);
	add_run(w, 1, RUN_PARALLEL)->settings.plan.throttle = MB / 10;
	for (int i = 0; i < 12; i++)
		layout_add(w, ORDERS, "1", i % 4 ? "3" : "2", 5);
}

void one_by_one(struct world *w)
{
	add_brokers(w, 3, 10000);
	add_run(w, 1, 1);
	for (int i = 0; i < 6; i++)
		layout_add(w, ORDERS, "1", "2", 40);
}

void timed_copies(struct world *w)
{
	add_brokers(w, 3, 10000);
	add_run(w, 4, 2);
	pacing_add_timetable(w);
	for (int i = 0; i < 6; i++)
		layout_add(w, ORDERS, "1", i % 2 ? "3" : "2", 200);
}

/* At the full throttle, the run takes 10 minutes. */
void polite_copies(struct world *w)
{
	add_brokers(w, 3, 10000);
	add_run(w, 4, 1);
	pacing_add_group(w);
	w->group.may_halve = true;
	for (int i = 0; i < 4; i++)
		layout_add(w, ORDERS, "1", "2", 600);
}

void polite_copy(struct world *w)
{
	add_brokers(w, 3, 10000);
	add_run(w, 4, 1);
	pacing_add_group(w);
	layout_add(w, ORDERS, "1", "2", 2400);
}

/* Even at full speed, each copy takes as long as a report. */
void many_waves(struct world *w)
{
	add_brokers(w, 3, 10000);
	add_run(w, 1, RUN_PARALLEL);
	for (int i = 0; i < 8; i++)
		layout_add(w, ORDERS, "1", "2", 300);
}

/* The copies to broker 3 free a slot every second. */
void two_targets(struct world *w)
{
	add_brokers(w, 4, 10000);
	add_run(w, 0, 8);
	for (int i = 0; i < 40; i++)
		layout_add(w, ORDERS, "1", i % 2 ? "3" : "2", 20);
}

void many_dirs(struct world *w)
{
	add_brokers(w, 2, 10000);
	add_run(w, 2, RUN_PARALLEL);
	for (int i = 0; i < 8; i++)
		layout_add(w, ORDERS, "1,2", "1/2,2", 60);
}

void dirs_of_four_brokers(struct world *w)
{
	add_brokers(w, 4, 10000);
	add_run(w, 2, 0);
	EACH_BROKER (w, id)
		layout_add(w, ORDERS, arena_printf(w->ar, "%d", id),
			arena_printf(w->ar, "%d/2", id), 70);
}

/* Another tool's move between log dirs comes first in the broker's queue. */
void behind_other_move(struct world *w)
{
	add_brokers(w, 2, 10000);
	add_run(w, 2, 2);
	layout_add(w, UNPLANNED, "1,2", NULL, 600)->logs[1].future_dir = 2;
	layout_add(w, ORDERS, "1,2", "1/2,2", 20);
}

/* Without a throttle. The copy and the log-dir move take longer than a reaction may take. */
void unthrottled_copy(struct world *w)
{
	add_brokers(w, 3, 10000);
	add_run(w, 0, 2);
	layout_add(w, ORDERS, "1,2", "3/2,2", 2000);
	layout_add(w, USERS, "1,2", "1,2/2", 2000);
}

/* Four larger copies from the same disk take all slots. Then four go to /d2 of broker 3. */
static void add_two_waves(struct world *w, const char *now)
{
	add_brokers(w, 4, 20000);
	add_run(w, 0, 4);
	for (int i = 0; i < 4; i++)
		layout_add(w, ORDERS, now, "4/1", 2100);
	for (int i = 0; i < 4; i++)
		layout_add(w, USERS, now, "3/2", 2000);
}

void copies_to_one_dir(struct world *w)
{
	add_two_waves(w, "1");
}

void moves_to_one_dir(struct world *w)
{
	add_two_waves(w, "3/1");
}

/* The runs share a target broker and a topic. */
void two_runs(struct world *w)
{
	small_drain(w);
	add_run(w, 2, 2)->starts_at = draw(w, 2, 10) * SECOND;
	layout_add(w, ORDERS, "3,2", "3,4", (int)draw(w, 5, 100));
	layout_add(w, USERS, "2,3", "5,3/2", 20);
}

/* The second run replaces the rate of the first, and ends later. */
void two_accounts(struct world *w)
{
	add_brokers(w, 3, 10000);
	w->has_two_folders = true;
	w->hides_rates = false;
	add_run(w, 2, 1);
	layout_add(w, ORDERS, "1", "3", 100);
	add_run(w, 1, 1)->starts_at = 30 * SECOND;
	layout_add(w, USERS, "2", "3", 200);
}

/* The first run takes the rate for its own, and removes it. */
void two_accounts_with_one_rate(struct world *w)
{
	two_accounts(w);
	w->processes[1].settings = w->processes[0].settings;
	w->processes[1].excused_until = INT32_MAX;
}

/* The second run ends during the copy of the first. */
void nested_accounts(struct world *w)
{
	two_accounts(w);
	w->parts->bytes = 1000 * MB;
}

static void add_random_account(struct world *w, int topic)
{
	static fault_fn *const ends[] = { NULL, NULL, NULL, operator_cancels_all, operator_stops,
		operator_pauses, process_is_killed };
	static const char *const targets[] = { "3", "3", "3,4", "1/2" };
	int64_t throttle_mb = draw(w, 1, 3);
	struct process *pr = add_run(w, throttle_mb, draw(w, 0, 1));
	struct action end = { .fn = ends[draw(w, 0, COUNT(ends) - 1)], .moment = AT_START };

	pr->starts_at = draw(w, 0, 150) * TICK;
	pr->excused_until = INT32_MAX; /* the other run replaces or removes its rate */
	for (int64_t n = draw(w, 1, 4); n > 0; n--) {
		int64_t mb = draw(w, 0, 1) ? draw(w, 0, 3) : draw(w, 4, 40);

		end.pt =
			layout_add(w, topic, "1", targets[draw(w, 0, COUNT(targets) - 1)], (int)mb);
	}
	end.delay = draw(w, 0, 30 * SECOND);
	end.duration = draw(w, 1, 30) * SECOND;
	world_schedule(w, end);
}

/* Small copies may stall, so that the other run starts during them. */
void random_accounts(struct world *w)
{
	add_brokers(w, 4, 10000);
	w->has_two_folders = true;
	w->hides_rates = false;
	w->copies_from = draw(w, 0, 20 * SECOND);
	add_random_account(w, ORDERS);
	add_random_account(w, USERS);
}

/* Drains broker 1. All brokers lead, and all others receive. */
void wide_drain(struct world *w)
{
	add_brokers(w, 8, 100000);
	add_run(w, 10, RUN_PARALLEL);
	for (int i = 0; i < 70; i++) {
		int other = 2 + i % 7, target = 2 + (i + 1 + i / 7 % 6) % 7;
		const char *now = i % 8 ? arena_printf(w->ar, "%d,1", other)
					: arena_printf(w->ar, "1,%d", other);

		layout_add(w, i % 2, now, arena_printf(w->ar, "%d,%d", other, target),
			(int)draw(w, 50, 150));
	}
}

/* Empties broker 1, which leads one in `n_replicas` partitions. The others take equal parts. */
static void add_even_drain(struct world *w, int n_parts, int n_replicas, int mb)
{
	int n = w->n_brokers - 1, step = 0;

	w->has_bursts = true;
	add_run(w, 2, 0);
	for (int i = 0; i < n_parts; i++) {
		if (i % n == 0)
			step = (int)draw(w, 1, n - 1);
		int second = 2 + (i + (step == 1 ? 2 : 1)) % n, target = 2 + (i + step) % n;
		const char *kept = arena_printf(w->ar, "%d", 2 + i % n);

		if (n_replicas > 2)
			kept = arena_printf(w->ar, "%s,%d", kept, second);
		layout_add(w, i % 2, arena_printf(w->ar, i % n_replicas ? "%s,1" : "1,%s", kept),
			arena_printf(w->ar, "%s,%d", kept, target), mb);
	}
}

void drain_of_eight(struct world *w)
{
	add_brokers(w, 8, 1000000);
	add_even_drain(w, 42, 3, 12);
}

/* Broker 2 has twice as much to receive as broker 3. */
void unequal_targets(struct world *w)
{
	add_brokers(w, 3, 10000);
	add_run(w, 3, 2);
	layout_add(w, ORDERS, "1", "2", 600);
	layout_add(w, ORDERS, "1", "3", 300);
}

void drain_of_four(struct world *w)
{
	add_brokers(w, 4, 1000000);
	add_even_drain(w, 16, 2, 13);
}

/* The writes to all partitions together would use the whole throttle. */
void busy_drain(struct world *w)
{
	add_brokers(w, 3, 100000);
	add_run(w, 12, RUN_PARALLEL);
	for (int i = 0; i < 44; i++)
		layout_add(w, ORDERS, "2,1", "2,3", 30)->writes = 3 * MB / 10;
}

/* Drains broker 1, which leads half of the partitions. Half of the bytes are in small ones. */
void mixed_drain(struct world *w)
{
	add_brokers(w, 4, 100000);
	add_run(w, 2, 0);
	for (int i = 0; i < 78; i++) {
		int other = 2 + i % 3, target = 2 + (i + 1) % 3;

		layout_add(w, i % 2, arena_printf(w->ar, i % 2 ? "%d,1" : "1,%d", other),
			arena_printf(w->ar, "%d,%d", other, target),
			i < 6 ? 30 : (int)draw(w, 0, 5));
	}
}

void small_copies(struct world *w)
{
	add_brokers(w, 4, 10000);
	add_run(w, 2, 0);
	for (int i = 0; i < 36; i++)
		layout_add(w, ORDERS, i % 2 ? "2" : "1", "3", 5);
}

/* Too large for the budget, but each copy takes less time than measuring the writes. */
void short_copies(struct world *w)
{
	add_brokers(w, 3, 10000);
	add_run(w, 10, 0);
	for (int i = 0; i < 4; i++)
		layout_add(w, ORDERS, "1", "3", 50);
}

/* Each target stays far below the throttle, but their leader doesn't. */
void overshooting_targets(struct world *w)
{
	add_brokers(w, 4, 10000);
	add_run(w, 6, 0);
	for (int target = 2; target <= 4; target++)
		layout_add(w, ORDERS, "1", arena_printf(w->ar, "%d", target), 400);
	w->overshoot_percent = 15;
}

void overshooting_targets_at_once(struct world *w)
{
	overshooting_targets(w);
	w->processes->settings.plan.parallel = 3;
}

/* Nearly empty at first. After a stall of 40 s, they hold 30 s of the throttle. */
void growing_copies(struct world *w)
{
	add_brokers(w, 4, 10000);
	add_run(w, 4, 0);
	for (int i = 0; i < 20; i++)
		layout_add(w, ORDERS, "1", "3", 1)->writes = 3 * MB / 20;
}

/* The target of the large partition is above the fill limit. */
void small_behind_gate(struct world *w)
{
	add_brokers(w, 4, 10000);
	add_run(w, 2, 2);
	layout_add(w, ORDERS, "1", "2/1", 20);
	for (int i = 0; i < 4; i++)
		layout_add(w, ORDERS, "1", "3", 2);
	w->brokers[2].dirs[1].other_bytes = w->volume * 88 / 100;
}

void small_and_one_large(struct world *w)
{
	small_copies(w);
	layout_add(w, USERS, "1", "3", 600);
}

/* Each run fits into one burst. */
void runs_in_a_row(struct world *w)
{
	add_brokers(w, 3, 10000);
	for (int topic = ORDERS; topic <= USERS; topic++) {
		add_run(w, 2, 0)->awaits_other = topic == USERS;
		for (int i = 0; i < 4; i++)
			layout_add(w, topic, "1", "3", 5);
	}
}

void small_copies_of_two_runs(struct world *w)
{
	small_copies(w);
	/* Without ZooKeeper, the check refuses a run next to a hidden rate. */
	if (w->is_polled)
		w->hides_rates = false;
	add_run(w, 2, 0)->starts_at = 20 * SECOND;
	for (int i = 0; i < 4; i++)
		layout_add(w, USERS, "4", "3", 5);
}

/* The first partition has its turn last. By its size alone, it is still small then. */
void small_and_busy(struct world *w)
{
	add_brokers(w, 3, 100000);
	add_run(w, 20, 1);
	layout_add(w, ORDERS, "1", "2", 0)->writes = 2 * MB;
	layout_add(w, USERS, "1", "2", 420);
}

void queued_dirs(struct world *w)
{
	add_brokers(w, 2, 10000);
	add_run(w, 2, 3);
	for (int i = 0; i < 4; i++)
		layout_add(w, ORDERS, "1,2", "1/2,2", 60);
}

static const char *random_replicas(struct world *w)
{
	const char *text = "";
	unsigned used = 0;

	for (int64_t n = draw(w, 1, 4); n > 0; n--) {
		int id = (int)draw(w, 1, w->n_brokers), dir = (int)draw(w, 0, DIRS);

		if (!(used & BIT(id)))
			text = arena_printf(w->ar, "%s%s%d/%d", text, used ? "," : "", id, dir);
		used |= BIT(id);
	}
	return text;
}

/* Replaces the first replica, and the second becomes the first. NULL: that isn't possible. */
static const char *random_drain(struct world *w, const char *now)
{
	const char *rest = strchr(now, ',');
	int32_t target = (int32_t)draw(w, 1, w->n_brokers);
	int dirs[BROKERS + 1];
	struct replicas list = parse(now, dirs);

	if (!rest || ids_has(list.v, list.n, target))
		return NULL;
	return arena_printf(w->ar, "%s,%d", rest + 1, target);
}

static void add_random_run(struct world *w)
{
	int64_t throttle_mb = draw(w, 0, 5) ? draw(w, 2, 10) : 0;
	struct process *pr = add_run(w, throttle_mb, draw(w, 1, 6) % 6);

	pr->starts_at = pr->number == 1 ? 0 : draw(w, 2, 40) * SECOND;
	for (int64_t n = draw(w, 1, 6); n > 0; n--) {
		int topic = (int)draw(w, ORDERS, USERS),
		    mb = draw(w, 0, 5) ? (int)draw(w, 1, 50) : 0;
		const char *now = random_replicas(w), *then = random_replicas(w);
		const char *drained = draw(w, 0, 1) ? random_drain(w, now) : NULL;
		struct sim_part *pt = layout_add(w, topic, now, drained ? drained : then, mb);

		pt->writes = draw(w, 0, 1) * MB / 100;
	}
}

void random_layout(struct world *w)
{
	static const char *const lists[] = { "", "*", "0:1", "1:3,0:2" };

	add_brokers(w, (int32_t)draw(w, 3, 6), 10000);
	add_random_run(w);
	if (!draw(w, 0, 2))
		add_random_run(w);
	layout_add(w, UNPLANNED, "1,2", NULL, 200);
	EACH_BROKER (w, id)
		if (draw(w, 0, 1))
			preset_rate(w, id, (enum throttle_setting)draw(w, 0, THROTTLE_DIR_RATE));
	if (w->topics[ORDERS].n_parts && draw(w, 0, 1))
		preset_list(w, ORDERS, lists[draw(w, 0, COUNT(lists) - 1)]);
}
