/* SPDX-License-Identifier: Apache-2.0 */
/* Faults, and what operators do. Each fault ends by itself after its duration. */
#include <string.h>

#include "tests/sim/runs/world.h"

enum { RESTART_MS = 8000 };

static const struct {
	const char *name;
	fault_fn *fn;
	bool is_harmless;
} faults[] = {
#define FAULT(name, is_harmless) { #name, name, is_harmless },
#include "tests/sim/runs/faults.def"
};

void fault_apply(struct world *w, const struct action *ac)
{
	for (size_t i = 0; i < COUNT(faults); i++)
		if (faults[i].fn == ac->fn) {
			trace(w, "FAULT %s, %s, %d s", faults[i].name, ac->pt->name,
				(int)(ac->duration / SECOND));
			w->may_fail |= !faults[i].is_harmless;
		}
	ac->fn(w, ac);
}

/* Faults often come close together, because that is where they interact. */
void faults_draw(struct world *w)
{
	struct action ac = { .moment = AT_SUBMISSION };

	for (int64_t n = draw(w, 1, 6); n > 0; n--) {
		if (draw(w, 0, 1)) {
			ac.moment = (enum moment)draw(w, 0, MOMENTS - 1);
			ac.delay = draw(w, 0, 1) ? draw(w, 0, 40 * SECOND) : 0;
		}
		ac.fn = draw(w, 0, 5) ? faults[draw(w, 0, COUNT(faults) - 1)].fn : process_restarts;
		ac.duration = draw(w, 1, 60) * SECOND;
		ac.pt = &w->parts[draw(w, 0, (int64_t)w->n_parts - 2)];
		world_schedule(w, ac);
		ac.delay += draw(w, 0, 10) * TICK;
	}
}

static void later(struct world *w, int64_t delay, struct action ac)
{
	ac.delay = w->now + delay - w->reached_at[AT_START];
	world_schedule(w, ac);
}

static int32_t target_of(const struct sim_part *pt)
{
	struct replicas added = replicas_among(&pt->target, ~replicas_mask(&pt->original));

	return added.n ? added.v[0] : pt->target.v[0];
}

/* A broker that keeps its replica, and for which the plan names a log dir. */
static int32_t dir_mover_of(const struct sim_part *pt)
{
	for (size_t i = 0; i < pt->original.n; i++)
		if (pt->target_dirs[pt->original.v[i]])
			return pt->original.v[i];
	return pt->original.v[0];
}

static int target_dir(const struct sim_part *pt, int32_t id)
{
	return pt->target_dirs[id] ? pt->target_dirs[id] : 1;
}

static void start(struct world *w, const struct action *ac)
{
	broker_start(w, ac->broker);
}

static void kill_for(struct world *w, int32_t id, int64_t duration)
{
	broker_kill(w, id);
	later(w, duration, (struct action){ .fn = start, .broker = id });
}

static void restart(struct world *w, const struct action *ac)
{
	kill_for(w, ac->broker, RESTART_MS);
}

static void fail_dir(struct world *w, const struct action *ac, int32_t id, int dir)
{
	broker_fail_dir(w, id, dir);
	later(w, ac->duration, (struct action){ .fn = restart, .broker = id });
}

void target_dies(struct world *w, const struct action *ac)
{
	kill_for(w, target_of(ac->pt), ac->duration);
}

void source_dies(struct world *w, const struct action *ac)
{
	kill_for(w, ac->pt->original.v[0], ac->duration);
}

void successor_dies(struct world *w, const struct action *ac)
{
	kill_for(w, ac->pt->target.v[0], ac->duration);
}

void elections_are_refused(struct world *w, const struct action *ac)
{
	w->refuses_elections_until = w->now + ac->duration;
}

void originals_die(struct world *w, const struct action *ac)
{
	for (size_t i = 0; i < ac->pt->original.n; i++)
		kill_for(w, ac->pt->original.v[i], ac->duration);
}

void dir_mover_restarts(struct world *w, const struct action *ac)
{
	kill_for(w, dir_mover_of(ac->pt), RESTART_MS);
}

void controller_moves(struct world *w, const struct action *ac)
{
	controller_resign(w);
}

void controller_hangs(struct world *w, const struct action *ac)
{
	w->held_until = w->controller ? w->now + 2 * ac->duration : 0;
}

/* The target's thread stands still behind an older notification, and is slow afterwards. */
void configs_lag(struct world *w, const struct action *ac)
{
	struct sim_broker *br = &w->brokers[target_of(ac->pt)];

	if (w->n_processes > 1 && w->hides_rates) /* a known limit, see ../README */
		return;
	configs_notify(w, target_of(ac->pt), NULL);
	br->next_notice_at = w->now + ac->duration / 8;
	br->slow_until = w->now + ac->duration;
}

/* Another tool submits the present replicas again. */
void epoch_rises(struct world *w, const struct action *ac)
{
	EACH_PART (w, pt)
		controller_reassign(w, pt, replicas_among(&pt->replicas, ~pt->removing));
}

void source_dir_fails(struct world *w, const struct action *ac)
{
	fail_dir(w, ac, ac->pt->original.v[0], 1);
}

void target_dir_fails(struct world *w, const struct action *ac)
{
	fail_dir(w, ac, target_of(ac->pt), target_dir(ac->pt, target_of(ac->pt)));
}

void current_dir_fails(struct world *w, const struct action *ac)
{
	fail_dir(w, ac, dir_mover_of(ac->pt), DIRS + 1 - target_dir(ac->pt, dir_mover_of(ac->pt)));
}

void future_dir_fails(struct world *w, const struct action *ac)
{
	fail_dir(w, ac, dir_mover_of(ac->pt), target_dir(ac->pt, dir_mover_of(ac->pt)));
}

static void free_disk(struct world *w, const struct action *ac)
{
	trace(w, "broker %d has room again", ac->broker);
	w->brokers[ac->broker].dirs[target_dir(ac->pt, ac->broker)].other_bytes = 0;
}

void disk_fills(struct world *w, const struct action *ac)
{
	int32_t id = target_of(ac->pt);
	int dir = target_dir(ac->pt, id);
	int64_t nearly_full = w->volume / 100 * PLAN_FULL_PERCENT - MB;

	w->brokers[id].dirs[dir].other_bytes += nearly_full - dir_used(w, id, dir);
	later(w, 3 * ac->duration, (struct action){ .fn = free_disk, .pt = ac->pt, .broker = id });
}

/* Adds a replica to the original list, in a way that no plan does. */
static void reassign_elsewhere(struct world *w, struct sim_part *pt)
{
	struct replicas target = pt->original;

	for (int32_t id = w->n_brokers; id > 0 && target.n == pt->original.n; id--)
		if (!((replicas_mask(&pt->original) | replicas_mask(&pt->target)) & BIT(id)))
			target.v[target.n++] = id;
	if (target.n > pt->original.n && pt->isr & ~pt->adding &&
		!controller_reassign(w, pt, target)) {
		pt->foreign_target = target;
		pt->foreign_at = w->now;
	}
}

void other_starts_move(struct world *w, const struct action *ac)
{
	EACH_PART (w, pt)
		if (!pt->owner)
			reassign_elsewhere(w, pt);
}

void other_changes_move(struct world *w, const struct action *ac)
{
	reassign_elsewhere(w, ac->pt);
}

void other_cancels_move(struct world *w, const struct action *ac)
{
	if (!ac->pt->foreign_target.n && ac->pt->isr & ~ac->pt->adding)
		controller_reassign(w, ac->pt, (struct replicas){ 0 });
	ac->pt->owner->impaired_at = w->now; /* the facts may be late, so it waits to be sure */
}

/* As kafka-reassign-partitions --verify does: the rates of all brokers, the lists of its topics. */
void other_wipes_throttles(struct world *w, const struct action *ac)
{
	EACH_BROKER (w, id)
		if (w->brokers[id].is_running) {
			memset(w->brokers[id].config, 0, sizeof(w->brokers[id].config));
			configs_notify(w, id, NULL);
		}
	memset(ac->pt->topic->config, 0, sizeof(ac->pt->topic->config));
	configs_notify(w, 0, ac->pt->topic);
	publish_cluster(w);
	w->were_throttles_wiped = true;
	EACH_PROCESS (w, pr)
		check_excuse(pr);
}

void topic_is_created(struct world *w, const struct action *ac)
{
	struct sim_part *pt = layout_add(w, TOPICS - 1, "1,2", NULL, 0);

	publish_topic(w, pt->topic);
	publish_state(w, pt);
}

void topic_is_deleted(struct world *w, const struct action *ac)
{
	ac->pt->topic->is_deleting = ac->pt->topic->n_parts > 0;
	publish_topic(w, ac->pt->topic);
}

void process_is_killed(struct world *w, const struct action *ac)
{
	process_kill(ac->pt->owner, ac->duration);
}

void process_restarts(struct world *w, const struct action *ac)
{
	process_kill(ac->pt->owner, 0);
}

void connections_drop(struct world *w, const struct action *ac)
{
	ac->pt->owner->cut_until = w->now + ac->duration;
}

void facts_lag(struct world *w, const struct action *ac)
{
	if (w->n_processes == 1) /* a known limit, see ../README */
		ac->pt->owner->slow_until = w->now + ac->duration;
}

void clock_goes_back(struct world *w, const struct action *ac)
{
	w->skew -= 200 * ac->duration;
}

void clock_goes_forward(struct world *w, const struct action *ac)
{
	w->skew += 200 * ac->duration;
}

void run_file_fails(struct world *w, const struct action *ac)
{
	ac->pt->owner->no_file_until = w->now + ac->duration;
}

void journal_fails(struct world *w, const struct action *ac)
{
	ac->pt->owner->no_journal_until = w->now + ac->duration;
}

void request_is_late(struct world *w, const struct action *ac)
{
	request_doom(ac->pt->owner, REQUEST_LATE);
}

void request_is_lost(struct world *w, const struct action *ac)
{
	request_doom(ac->pt->owner, REQUEST_LOST);
}

void answer_is_late(struct world *w, const struct action *ac)
{
	request_doom(ac->pt->owner, ANSWER_LATE);
}

void answer_is_lost(struct world *w, const struct action *ac)
{
	request_doom(ac->pt->owner, ANSWER_LOST);
}

static void set_throttles(struct process *pr, int64_t rate)
{
	if (process_order(pr, (struct run_order){ .verb = ORDER_THROTTLE, .rate = rate }))
		pr->settings.plan.throttle = rate;
	if (process_order(pr, (struct run_order){ .verb = ORDER_DIR_THROTTLE, .rate = rate }))
		pr->settings.plan.dir_throttle = rate;
	check_excuse(pr);
}

void operator_raises(struct world *w, const struct action *ac)
{
	set_throttles(ac->pt->owner, draw(w, 0, 2) * 11 * MB);
}

void operator_lowers(struct world *w, const struct action *ac)
{
	set_throttles(ac->pt->owner, MB);
	ac->pt->owner->was_lowered = true;
}

void operator_pauses(struct world *w, const struct action *ac)
{
	if (process_order(ac->pt->owner, (struct run_order){ .verb = ORDER_PAUSE })) {
		ac->pt->owner->paused_until = w->now + ac->duration;
		check_excuse(ac->pt->owner);
	}
}

void operator_stops(struct world *w, const struct action *ac)
{
	if (process_order(ac->pt->owner, (struct run_order){ .verb = ORDER_STOP }))
		ac->pt->owner->paused_until = 0;
}

void operator_cancels_one(struct world *w, const struct action *ac)
{
	struct sim_part *pt = ac->pt;

	pt->may_be_cancelled |= process_order(pt->owner,
		(struct run_order){
			.verb = ORDER_CANCEL, .topic = pt->topic->name, .partition = pt->id });
}

void operator_cancels_all(struct world *w, const struct action *ac)
{
	if (!process_order(ac->pt->owner, (struct run_order){ .verb = ORDER_CANCEL }))
		return;
	ac->pt->owner->paused_until = 0;
	EACH_PART (w, pt)
		pt->may_be_cancelled |= pt->owner == ac->pt->owner;
}
