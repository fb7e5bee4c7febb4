/* SPDX-License-Identifier: Apache-2.0 */
/* Creates the parts of the world, and updates them in the order in which they read each other. */
#include "app/world/world.h"

#include "app/session/session.h"
#include "app/world/duty_keeper.h"
#include "app/world/recorder.h"
#include "app/world/throttle_keeper.h"
#include "base/mem.h"
#include "base/str.h"
#include "core/change/change.h"
#include "core/deletion/deletion.h"
#include "core/moves/moves.h"
#include "core/problems/problems.h"

static void note_change(struct world *world, unsigned parts)
{
	struct world_versions *versions = &world->facts.versions;

	world->changed |= parts;
	versions->problems += (parts & (WORLD_PROBLEMS | WORLD_DUTIES)) != 0;
	versions->deletions += (parts & WORLD_DELETIONS) != 0;
	versions->moves += (parts & WORLD_MOVES) != 0;
	versions->runs += (parts & WORLD_RUNS) != 0;
	versions->timeline += (parts & WORLD_EVENTS) != 0;
	versions->clusters += (parts & WORLD_CLUSTERS) != 0;
}

static void forget(struct world *world)
{
	problems_free(&world->problems);
	deletions_free(&world->deletions);
	moves_free(&world->moves);
	world->has_begun = false;
}

void world_restart(struct world *world)
{
	forget(world);
	if (world->parts & WORLD_PROBLEMS)
		world->facts.problems = world->problems = problems_new();
	if (world->parts & WORLD_DELETIONS)
		world->facts.deletions = world->op.ds = world->deletions = deletions_new();
	if (world->parts & WORLD_MOVES)
		world->facts.moves = world->moves = moves_new();
	if (world->recorder)
		recorder_restart(world->recorder);
	note_change(world, world->parts);
}

void world_record(struct world *world)
{
	if (!world->recorder)
		return;
	if (recorder_update(world->recorder))
		note_change(world, WORLD_EVENTS);
	recorder_recall(world->recorder);
}

static void infer(struct world *world)
{
	const struct cluster *cl = world->facts.cl;
	struct changes changes = session_changes(world->ss);
	const struct changes *ch = world->has_begun ? &changes : NULL;
	mono_ms mono = session_mono(world->ss);
	wall_ms now = session_now(world->ss);

	if (world->problems && problems_update(world->problems, cl, ch, mono, now))
		note_change(world, WORLD_PROBLEMS);
	if (world->deletions && deletions_update(world->deletions, cl, ch, mono, now))
		note_change(world, WORLD_DELETIONS);
	if (world->moves && moves_update(world->moves, cl, ch, mono, now))
		note_change(world, WORLD_MOVES);
	world->has_begun = true;
}

static void on_replay_step(void *ctx)
{
	world_record(ctx);
	infer(ctx);
	note_change(ctx, WORLD_CLOCK);
}

void world_open(struct world *world, const struct options *opt, struct session *ss, unsigned parts)
{
	*world = (struct world){ .facts = { .cl = session_cluster(ss), .policy = &opt->policy },
		.ss = ss,
		.parts = parts };
	world->facts.address = session_address(ss);
	if (parts & (WORLD_GATE | WORLD_RUNS | WORLD_DUTIES)) {
		operate_init(&world->op, opt, ss);
		world->facts.operate = &world->op;
	}
	if (parts & WORLD_RUNS) {
		world->runner = runner_new(opt, &world->op);
		world->facts.runs = runner_list(world->runner);
	}
	world_restart(world);
	if (parts & WORLD_EVENTS) {
		world->recorder = recorder_new(opt, ss, &world->facts);
		world->facts.timeline = recorder_timeline(world->recorder);
	}
	if (parts & WORLD_DUTIES) {
		world->duty_keeper = duty_keeper_new(world);
		world->facts.duties = duty_keeper_duties(world->duty_keeper);
	}
	if (parts & (WORLD_THROTTLES | WORLD_PROBLEMS)) {
		world->throttle_keeper = throttle_keeper_new(world);
		world->facts.throttle_notes = throttle_keeper_notes(world->throttle_keeper);
		world->op.throttle_notes = world->facts.throttle_notes;
	}
	session_on_replay_step(ss, on_replay_step, world);
}

void world_add_watchers(struct world *world, struct watchers *watchers)
{
	world->watchers = watchers;
	world->facts.clusters = watchers_rows(watchers);
}

void world_close(struct world *world)
{
	if (world->ss)
		session_on_replay_step(world->ss, NULL, NULL);
	throttle_keeper_free(&world->throttle_keeper);
	duty_keeper_free(&world->duty_keeper);
	recorder_free(&world->recorder);
	runner_free(&world->runner);
	if (world->facts.operate)
		operate_fini(&world->op);
	forget(world);
	*world = (struct world){ 0 };
}

void world_drive(struct world *world)
{
	struct changes ch = session_changes(world->ss);

	if (world->watchers && watchers_update(world->watchers))
		note_change(world, WORLD_CLUSTERS);
	if (world->runner && runner_update(world->runner, &ch))
		note_change(world, WORLD_RUNS);
}

void world_update(struct world *world)
{
	world_record(world);
	struct changes ch = session_changes(world->ss);
	bool has_news = world->op.has_news;

	infer(world);
	if (world->throttle_keeper)
		throttle_keeper_update(world->throttle_keeper);
	if (world->facts.operate) /* its checks read the deletions */
		world->verdict =
			operate_update(&world->op, world->changed & WORLD_DELETIONS ? NULL : &ch);
	if (has_news || world->op.has_news || world->verdict != GATE_OK)
		note_change(world, WORLD_GATE);
	if (world->throttle_keeper && (world->changed & WORLD_GATE))
		throttle_keeper_follow_gate(world->throttle_keeper);
	bool is_urgent = (world->changed & WORLD_GATE) || (ch.bits & (CHG_GROUPS | CHG_CONN));

	if (world->duty_keeper && duty_keeper_update(world->duty_keeper, is_urgent))
		note_change(world, WORLD_DUTIES);
}

void world_clear_changes(struct world *world)
{
	model_changes_clear(session_model(world->ss));
	world->changed = 0;
}

dur_ms world_wait(const struct world *world)
{
	struct replay_info replay = session_replay(world->ss);
	mono_ms mono = session_mono(world->ss);
	dur_ms wait = model_settle_wait(session_model(world->ss), session_now(world->ss));

	if (world->changed || world->op.has_news || session_changes(world->ss).bits)
		return 0;
	if (world->problems)
		wait = dur_sooner(wait, problems_wait(world->problems, mono));
	if (world->deletions)
		wait = dur_sooner(wait, deletions_wait(world->deletions, mono));
	if (world->moves)
		wait = dur_sooner(wait, moves_wait(world->moves, mono));
	if (world->recorder)
		wait = dur_sooner(wait, recorder_wait(world->recorder));
	if (world->duty_keeper)
		wait = dur_sooner(wait, duty_keeper_wait(world->duty_keeper));
	if (wait <= 0 || !replay.is_replay)
		return wait;
	return replay.paused || replay.speed <= 0 ? -1 : (dur_ms)((double)wait / replay.speed) + 1;
}
