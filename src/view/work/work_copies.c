/* SPDX-License-Identifier: Apache-2.0 */
/* What copies data, in the progress pane: runs, the moves of other tools, and catch-ups. */
#include "base/array.h"
#include "view/moves/catch_up_text.h"
#include "view/runs/run_views.h"
#include "view/work/work.h"

/* "3 stuck: broker 4 is down" */
static const char *stuck_text(const struct view *view, const struct progress *pr, size_t n_moves)
{
	const char *why = move_advice(view->cl, pr->stuck, view->kept).brief;

	if (n_moves == 1)
		return arena_printf(view->kept, "stuck: %s", why);
	return arena_printf(view->kept, "%s stuck: %s", UNITS_COUNT((int64_t)pr->n_stuck), why);
}

static struct work_item *add_copy(
	struct works *all, const struct view *view, const char *kind, const struct progress *pr)
{
	struct work_item *work = array_push(all->v, all->n, all->cap);

	*work = (struct work_item){ .kind = kind,
		.state = WORK_RUNNING,
		.n = 1,
		.amount = progress_bytes_text(pr, view->kept),
		.status = progress_pace_text(pr, view->now, view->kept) };
	if (pr->has_all_sizes) {
		work->done = pr->sum.done;
		work->total = pr->sum.total;
	}
	if (pr->has_all_sizes && pr->sum.total == 0)
		work->amount = "no data to copy";
	return work;
}

static void add_run(struct works *all, const struct view *view, const struct run_entry *entry)
{
	struct arena *ar = view->kept;
	const struct run *run = entry->run;
	struct progress pr = progress_of(view->world->moves, NULL, entry, view->now);
	struct cell state = run_entry_state(entry);
	struct work_item *work = add_copy(all, view, "run", &pr);

	work->key = arena_printf(ar, "run:%s", entry->id);
	work->name = run_entry_name(entry, ar);
	work->done = run_percent(run, &pr);
	work->total = 100;
	work->detail = run_done_text(run, view->cl, ar);
	work->opens = &progress_page;
	work->arg = arena_strdup(ar, entry->id);
	if (state.style != CELL_BUSY)
		work->state = WORK_HELD;
	if (pr.stuck && run->mode != RUN_PAUSED) {
		work->state = WORK_STUCK;
		work->status = stuck_text(view, &pr, run->n_parts);
	} else if (work->state == WORK_HELD || run->mode != RUN_ACTIVE || !work->status) {
		work->status = state.text;
	}
}

void works_add_runs(struct works *all, const struct view *view)
{
	const struct run_entry *entry;

	for (size_t i = 0; (entry = run_entry_open_at(view->world->runs, i)); i++)
		add_run(all, view, entry);
}

static const char *group_name(const struct move_group *group, struct arena *ar)
{
	const struct move *mv = group->worst;

	if (move_is_between_dirs(mv) && group->has_one_route)
		return arena_printf(ar, "broker %d, %s to %s", mv->broker,
			move_dir_name(ar, mv->from_dir, mv->to_dir),
			move_dir_name(ar, mv->to_dir, mv->from_dir));
	if (move_is_between_dirs(mv))
		return arena_printf(ar, "broker %d", mv->broker);
	if (group->n == 1)
		return arena_printf(ar, "%s-%d", mv->topic, mv->partition);
	if (group->n_topics == 1)
		return arena_strdup(ar, mv->topic);
	return str_counted(ar, group->n_topics, "topic");
}

static const char *group_detail(const struct move_group *group, struct arena *ar)
{
	const struct move *mv = group->worst;

	if (group->n > 1)
		return str_counted(ar, group->n, "partition");
	if (move_is_between_dirs(mv))
		return arena_printf(ar, "%s-%d", mv->topic, mv->partition);
	return move_route_text(mv, ar);
}

static void add_group(struct works *all, const struct view *view, const struct move_group *group)
{
	struct arena *ar = view->kept;
	const struct move *mv = group->worst;
	const char *kind = move_is_between_dirs(mv) ? "log dir" : "reassign";
	struct work_item *work = add_copy(all, view, kind, &group->progress);

	work->key = arena_printf(ar, "moves:%d", mv->broker);
	work->name = group_name(group, ar);
	work->detail = group_detail(group, ar);
	if (group->progress.is_partial) {
		work->total = 0;
		work->amount = str_counted(ar, group->n, "move");
		work->detail = "of a run, so more may follow";
	}
	if (group->n == 1) {
		work->opens = &move_page;
		work->arg = arena_strdup(ar, mv->key);
	} else {
		work->opens = &move_list;
		work->row = arena_strdup(ar, mv->key);
	}
	if (group->progress.stuck) {
		work->state = WORK_STUCK;
		work->status = stuck_text(view, &group->progress, group->n);
	} else if (move_style(mv) == CELL_DEGRADED) {
		work->state = WORK_HELD;
		work->status = move_advice(view->cl, mv, ar).brief;
	}
	if (!work->status)
		work->status = move_phase_name(mv->phase);
}

void works_add_moves(struct works *all, const struct view *view)
{
	const struct world_facts *world = view->world;

	for (size_t i = 0; world->moves && i < move_groups_count(world->moves); i++) {
		struct move_group group = move_group_at(world->moves, i, world->runs, view->now);

		if (group.n > 0)
			add_group(all, view, &group);
	}
}

void works_add_catch_ups(struct works *all, const struct view *view)
{
	struct arena *ar = view->kept;

	for (size_t i = 0; i < view->cl->n_brokers; i++) {
		const struct broker *br = view->cl->brokers[i];
		struct catch_up catch_up = catch_up_of(view->cl, br);

		if (catch_up.n_replicas == 0)
			continue;
		struct progress pr = catch_up_progress(&catch_up);
		struct work_item *work = add_copy(all, view, "catch-up", &pr);

		work->key = arena_printf(ar, "broker:%d", br->id);
		work->name = arena_printf(ar, "broker %d", br->id);
		work->status = catch_up_pace_text(&catch_up, view->now, ar);
		work->detail = catch_up_throttle_text(&catch_up, br->id, ar);
		work->opens = &broker_replica_list;
		work->arg = arena_printf(ar, "%d", br->id);
		if (catch_up.stalled > 0)
			work->state = WORK_STUCK;
		else if (catch_up.is_outrun)
			work->state = WORK_HELD;
	}
}
